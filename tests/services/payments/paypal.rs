//! PayPal provider tests against a stateful fake PayPal server.

use std::sync::Arc;

use domain::{Address, Money, RefundId, Tracking};
use payments::{
    Charge, ChargeOutcome, PageRequest, PayPal, PayPalConfig, PaymentProvider, Providers, Reversal, ReversalOutcome,
    UnknownOutcome,
};
use payments_client::hosted::HostedPaymentsApi;
use payments_client::paypal::PayPalApi;
use payments_client::protection::{DeliveryReport, PaymentNotice, ProtectionApi, UnshippedOrders};
use payments_client::{CreateRefund, DisputeStatus, Payment, PaymentFlag, PaymentStatus, PaymentsApi};
use serde_json::{Value, json};
use service::Env;
use testkit::{PayPalPeer, TestDatabase, eventually};
use tokio_util::sync::CancellationToken;

use crate::payments::stripe::reqwest_client;
use crate::payments::stripe::webhooks::address;
use crate::payments::support::{
    Order, SOON, Shop, admin, charge, euro, fast_polling, migrations, page, page_id, test_provider,
};

fn config(peer: &PayPalPeer) -> PayPalConfig {
    PayPalConfig::from_env(&Env::map(peer.settings())).unwrap().unwrap()
}

/// Calls a control route; see [`PayPalPeer`].
async fn control(peer: &PayPalPeer, name: &str, form: &[(&str, &str)]) -> Value {
    let response = reqwest_client().post(format!("{}/_config/{name}", peer.url())).form(form).send().await.unwrap();
    response.error_for_status().unwrap().json().await.unwrap()
}

fn code(outcome: Result<ChargeOutcome, UnknownOutcome>) -> String {
    let Ok(ChargeOutcome::Declined { code, .. }) = outcome else { panic!("{outcome:?}") };
    code
}

/// The provider without a worker, so that a test decides each call.
struct Fixture {
    paypal: PayPal,
    peer: PayPalPeer,
    test: TestDatabase,
}

impl Fixture {
    async fn new() -> Fixture {
        let (test, peer) = (TestDatabase::reused(&migrations()).await, PayPalPeer::start().await);
        Fixture { paypal: PayPal::new(&config(&peer), test.database("payments", "payments")).unwrap(), peer, test }
    }

    async fn poll(&self, charge: &Charge) -> Result<ChargeOutcome, UnknownOutcome> {
        self.paypal.hosted_page(charge, &page()).await
    }

    /// Returns a charge that the shopper has approved, and PayPal's id. All charges have the same order number.
    async fn approved(&self, outcome: &str) -> (Charge, String) {
        let charge = charge("paypal");
        let id = page_id(self.poll(&charge).await);
        control(&self.peer, "approve", &[("id", &id), ("outcome", outcome)]).await;
        (charge, id)
    }

    async fn set(&self, name: &str, value: &str) {
        control(&self.peer, "settings", &[(name, value)]).await;
    }

    async fn fail(&self, path: &str, how: &str) {
        control(&self.peer, "faults", &[("path", path), ("how", how)]).await;
    }

    async fn net(&self) -> i64 {
        control(&self.peer, "books", &[]).await["net"].as_i64().unwrap()
    }
}

async fn open_shop() -> (Shop, PayPalPeer) {
    let Fixture { paypal, peer, test } = Fixture::new().await;
    (
        Shop::open_on(test, fast_polling(), |database| Providers::new(test_provider(database)).and(Arc::new(paypal)))
            .await,
        peer,
    )
}

/// Approves an order's page and returns from it. Returns PayPal's id.
async fn approve(shop: &Shop, peer: &PayPalPeer, order: &Order, form: &[(&str, &str)]) -> String {
    let id = shop.open_page(order).await.rsplit('=').next().unwrap().to_owned();
    control(peer, "approve", &[&[("id", id.as_str())][..], form].concat()).await;
    shop.service.check_payment(&admin(), order.id).await.unwrap();
    id
}

async fn payment_when(shop: &Shop, order: &Order, is_ready: impl Fn(&Payment) -> bool) -> Payment {
    eventually(SOON, || async {
        let payment = shop.shown(order).await;
        if is_ready(&payment) { Ok(payment) } else { Err(format!("{payment:?}")) }
    })
    .await
}

fn recipient(line1: &str, country: &str) -> Address {
    let fields =
        json!({"full_name": "Ada", "line1": line1, "city": "Berlin", "postal_code": "10115", "country_code": country});
    serde_json::from_value(fields).unwrap()
}

fn page_to(line1: &str, country: &str) -> PageRequest {
    PageRequest { ship_to: Some(Box::new(recipient(line1, country))), ..page() }
}

#[tokio::test]
async fn each_payment_of_an_order_is_captured_once_after_its_request_id_is_forgotten() {
    let it = Fixture::new().await;
    for (hours, net) in [("10", 1250), ("20", 2500)] {
        let (charge, _) = it.approved("pay").await;
        it.fail("/capture", "lose").await;
        it.poll(&charge).await.unwrap_err();
        it.set("hours", hours).await;
        let outcome = it.poll(&charge).await;
        assert!(matches!(outcome, Ok(ChargeOutcome::Captured { .. })), "{outcome:?}");
        assert_eq!((it.paypal.void(&charge).await, it.net().await), (outcome, net));
    }
}

#[tokio::test]
async fn a_voided_payment_is_never_captured() {
    let it = Fixture::new().await;
    for charge in [charge("paypal"), it.approved("pay").await.0] {
        assert_eq!(it.paypal.void(&charge).await, Ok(ChargeOutcome::Voided));
        assert_eq!(it.poll(&charge).await, Ok(ChargeOutcome::Voided));
    }

    // This void commits after the poll has read the order as open and approved.
    let ((charge, _), voider) = (it.approved("pay").await, it.test.owner().await);
    voider.batch_execute("BEGIN; UPDATE payments.paypal_orders SET state = 'voided'").await.unwrap();
    let commit = async {
        let blocked = "SELECT FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))";
        eventually(SOON, || async { voider.query_one(blocked, &[]).await.map_err(|error| error.to_string()) }).await;
        voider.batch_execute("COMMIT").await.unwrap();
    };
    tokio::join!(it.poll(&charge), commit).0.unwrap_err();
    assert_eq!((it.poll(&charge).await, it.net().await), (Ok(ChargeOutcome::Voided), 0));
}

#[tokio::test]
async fn a_void_reports_a_capture_that_is_in_flight() {
    let it = Fixture::new().await;
    let (charge, _) = it.approved("pay").await;
    it.fail("/capture", "late").await;
    it.poll(&charge).await.unwrap_err();
    let outcome = it.paypal.void(&charge).await;
    control(&it.peer, "complete", &[]).await;
    assert!(matches!(outcome, Ok(ChargeOutcome::Captured { .. })), "{outcome:?}");
    assert_eq!(it.net().await, 1250);
}

#[tokio::test]
async fn a_pending_capture_is_processing_until_paypal_decides() {
    let it = Fixture::new().await;
    let (charge, id) = it.approved("delay").await;
    assert_eq!(it.poll(&charge).await, Ok(ChargeOutcome::Processing));
    assert_eq!(it.paypal.void(&charge).await, Ok(ChargeOutcome::Processing));
    control(&it.peer, "settle", &[("id", &id), ("outcome", "failed")]).await;
    assert_eq!(code(it.poll(&charge).await), "PAYMENT_DECLINED");
}

#[tokio::test]
async fn a_lapsed_order_is_replaced_unless_its_capture_had_begun() {
    let it = Fixture::new().await;
    let ((open, first), (begun, _)) = (it.approved("pay").await, it.approved("pay").await);
    it.fail("/capture", "late").await;
    it.poll(&begun).await.unwrap_err();
    it.set("hours", "4").await;
    let second = page_id(it.poll(&open).await);
    assert!(second != first && second == page_id(it.poll(&open).await));

    // Another account cannot find the order either, whether or not it was captured.
    let owner = it.test.owner().await;
    let swap_account = "UPDATE payments.paypal_orders SET client_id = reverse(client_id)";
    owner.batch_execute(swap_account).await.unwrap();
    it.paypal.void(&begun).await.unwrap_err();
    owner.batch_execute(swap_account).await.unwrap();
    assert_eq!(it.poll(&begun).await, Ok(ChargeOutcome::Voided));
}

#[tokio::test]
async fn a_check_does_not_fail_on_an_order_of_a_previous_account() {
    let it = Fixture::new().await;
    let (charge, id) = it.approved("pay").await;
    it.poll(&charge).await.unwrap();
    for is_previous in [false, true] {
        it.fail(&id, "PERMISSION_DENIED").await;
        assert_eq!(it.paypal.activity(charge.key, charge.amount.currency()).await.is_ok(), is_previous);
        it.test.owner().await.batch_execute("UPDATE payments.paypal_orders SET client_id = 'previous'").await.unwrap();
    }
}

#[tokio::test]
async fn a_refusal_is_final_and_keeps_no_money() {
    let it = Fixture::new().await;
    let (declined, id) = it.approved("refuse").await;
    assert_eq!(code(it.poll(&declined).await), "PAYMENT_DECLINED");
    control(&it.peer, "approve", &[("id", &id), ("outcome", "pay")]).await;
    let (changed, id) = it.approved("pay").await;
    control(&it.peer, "approve", &[("id", &id), ("outcome", "pay"), ("amount", "1.00")]).await;
    let in_currency =
        |code: &str| Charge { amount: Money::parse("12.50", code.parse().unwrap()).unwrap(), ..charge("paypal") };
    for (charge, expected) in
        [(declined, "PAYMENT_DECLINED"), (changed, "AMOUNT_MISMATCH"), (in_currency("RON"), "PAYMENT_UNAVAILABLE")]
    {
        assert_eq!([code(it.poll(&charge).await), code(it.poll(&charge).await)], [expected; 2]);
    }
    assert_eq!(it.net().await, 0);
}

#[tokio::test]
async fn a_refund_is_paid_once_whether_it_is_late_or_its_request_id_is_forgotten() {
    let it = Fixture::new().await;
    let (charge, _) = it.approved("pay").await;
    it.poll(&charge).await.unwrap();
    let reversal = |amount| Reversal { key: RefundId::new(), charge: charge.key, amount: euro(amount), resends: 0 };
    for (how, hours, net) in [("late", "0", 1150), ("lose", "1100", 1050)] {
        let reversal = reversal("1.00");
        it.fail("/refund", how).await;
        it.paypal.refund(&reversal).await.unwrap_err();
        it.set("hours", hours).await;
        assert!(matches!(it.paypal.refund(&reversal).await, Ok(ReversalOutcome::Reversed { .. })));
        control(&it.peer, "complete", &[]).await;
        assert_eq!(it.net().await, net, "{how}");
    }
    assert!(matches!(it.paypal.refund(&reversal("11.00")).await, Ok(ReversalOutcome::Refused { .. })));

    // Without the order's list of refunds, one of unknown age needs an admin.
    it.set("paid_orders", "gone").await;
    it.paypal.refund(&reversal("1.00")).await.unwrap_err();
    it.paypal.refund(&Reversal { resends: 1, ..reversal("1.00") }).await.unwrap();
    assert_eq!(it.net().await, 950);
}

#[tokio::test]
async fn webhooks_drive_a_payment_and_its_refunds_and_all_traffic_fits_the_official_sdk() {
    let ((shop, peer), shutdown) = (open_shop().await, CancellationToken::new());
    shop.stop_polling().await;
    let url = address(&shop, &shutdown).await.replace("stripe", "paypal");
    control(&peer, "settings", &[("webhook", &url)]).await;
    shop.service.test_paypal_connection(&admin()).await.unwrap();
    control(&peer, "faults", &[("path", "/orders"), ("how", "PAYEE_ACCOUNT_RESTRICTED")]).await;
    assert!(
        shop.service.test_paypal_connection(&admin()).await.unwrap_err().message.contains("PAYEE_ACCOUNT_RESTRICTED")
    );
    for signature in ["", "a\nb\nc\nd\ne"] {
        let refused = shop.service.receive_paypal_event(&admin(), signature, "{}".into()).await.unwrap_err();
        assert!(refused.message.contains("signature"), "{refused:?}");
    }

    let order = Order::new("paypal", "12.50");
    let url = shop.open_page(&order).await;
    let id = ("id", url.rsplit('=').next().unwrap());
    let returned = reqwest_client().post(&url).form(&[("outcome", "delay")]).send().await.unwrap();
    assert!(
        returned.headers()["location"].to_str().unwrap().contains(&format!("/orders/{}?payment=returned", order.id))
    );
    shop.wait_for_event(&order, "PaymentDelayed", 1).await;
    control(&peer, "settle", &[id, ("outcome", "succeeded")]).await;
    shop.wait_for_event(&order, "PaymentProcessed", 1).await;
    control(&peer, "refund", &[id, ("amount", "2.50")]).await;
    shop.wait_for_event(&order, "PaymentRefunded", 1).await;

    control(&peer, "settings", &[("refunds", "PENDING")]).await;
    shop.request_refund(&order).await;
    eventually(SOON, || async {
        let books = control(&peer, "books", &[]).await;
        if books["net"] == 0 { Ok(()) } else { Err(books.to_string()) }
    })
    .await;
    assert_eq!(shop.status(&order).await, "partially_refunded");
    control(&peer, "settle", &[id, ("outcome", "succeeded")]).await;
    shop.wait_for_event(&order, "PaymentRefunded", 2).await;
    let shown = shop.shown(&order).await;
    assert_eq!((shown.status, shown.refunds.len(), shown.test), (PaymentStatus::Refunded, 2, true));
    assert_eq!(shown.flags(), [PaymentFlag::RefundedAtProvider]);

    let mut traffic = control(&peer, "traffic", &[]).await.as_array().unwrap().clone();
    let typos = ["cancel_url", "PAY_NOW"]
        .map(|word| json!([traffic[0][0], traffic[0][1].as_str().unwrap().replace(word, "typo")]));
    traffic.extend(typos);
    let misfits = PayPalPeer::misfits(&json!(traffic).to_string()).await;
    assert!(misfits.len() == 2 && misfits.iter().all(|misfit| misfit.contains("typo")), "{misfits:#?}");
    shutdown.cancel();
    shop.close().await;
}

#[tokio::test]
async fn paypal_has_the_latest_address_and_one_tracker_for_each_parcel() {
    let (it, charge) = (Fixture::new().await, charge("paypal"));
    let id = page_id(it.paypal.hosted_page(&charge, &page_to("Weg 1", "DE")).await);
    control(&it.peer, "approve", &[("id", &id), ("outcome", "pay")]).await;
    it.paypal.hosted_page(&charge, &page_to("Weg 2", "DE")).await.unwrap();
    let report = async |parcels: &[(&str, &str)]| {
        let parcels =
            parcels.iter().map(|it| Tracking { carrier: it.0.to_owned(), number: it.1.to_owned(), url: None });
        let report = DeliveryReport { address: recipient("Weg 2", "DE"), parcels: parcels.collect() };
        it.paypal.report_delivery(charge.key, &report).await
    };
    it.fail("/track", "lose").await;
    report(&[("DHL", "typo")]).await.unwrap_err();
    for (parcels, expected) in [
        (&[("DHL", "0034 1")][..], json!(["DE_DHL 00341"])),
        (&[("DHL", "0034 1"), ("Bike", "ü/2")], json!(["Bike ü2", "DE_DHL 00341"])),
        (&[("UPS", "0034 1")], json!(["UPS 00341"])),
        (&[], json!([])),
    ] {
        report(parcels).await.unwrap();
        report(parcels).await.unwrap();
        let delivery = control(&it.peer, "delivery", &[("id", &id)]).await;
        assert_eq!((&delivery["parcels"], &delivery["address"]["address_line_1"]), (&expected, &json!("Weg 2")));
    }
    let traffic = control(&it.peer, "traffic", &[]).await.to_string();
    assert_eq!(traffic.matches("orderTrackerRequest").count(), 4);
    assert_eq!(PayPalPeer::misfits(&traffic).await, [""; 0]);
}

#[tokio::test]
async fn an_address_that_paypal_refuses_does_not_stop_the_payment() {
    let it = Fixture::new().await;
    let without_state = page_id(it.paypal.hosted_page(&charge("paypal"), &page_to("Main St", "US")).await);
    let (charge, page) = (charge("paypal"), page_to("Weg 1", "DE"));
    let id = page_id(it.paypal.hosted_page(&charge, &page).await);
    control(&it.peer, "approve", &[("id", &id), ("outcome", "pay")]).await;
    it.fail("/capture", "SHIPPING_ADDRESS_INVALID").await;
    for id in [without_state, page_id(it.paypal.hosted_page(&charge, &page).await)] {
        assert_eq!(control(&it.peer, "delivery", &[("id", &id)]).await["preference"], "NO_SHIPPING");
    }
}

#[tokio::test]
async fn a_shopper_can_approve_again_up_to_four_times_and_pays_once() {
    let it = Fixture::new().await;
    for (last, net) in [("decline", 0), ("pay", 1250)] {
        let (charge, _) = it.approved("decline").await;
        for outcome in ["challenge", "decline", "challenge", last] {
            let id = page_id(it.poll(&charge).await);
            assert_eq!(page_id(it.poll(&charge).await), id);
            control(&it.peer, "approve", &[("id", &id), ("outcome", outcome)]).await;
        }
        let is_declined = matches!(it.poll(&charge).await, Ok(ChargeOutcome::Declined { .. }));
        assert_eq!((is_declined, it.net().await), (net == 0, net));
    }
}

#[tokio::test]
async fn the_merchant_hears_of_a_refused_account_and_of_a_payment_to_accept() {
    let (shop, peer) = open_shop().await;
    let problem = async || payments::action_needed(&shop.database).await.unwrap().unwrap_or_default();
    let (refused, limit) = (Order::new("paypal", "12.50"), "TRANSACTION_RECEIVING_LIMIT_EXCEEDED");
    control(&peer, "faults", &[("path", "/capture"), ("how", limit)]).await;
    approve(&shop, &peer, &refused, &[("outcome", "pay")]).await;
    assert_eq!(shop.wait_for_event(&refused, "PaymentFailed", 1).await["code"], "PAYMENT_UNAVAILABLE");
    assert!(problem().await.contains(limit));

    let (held, reason) = (Order::new("paypal", "12.50"), "RECEIVING_PREFERENCE_MANDATES_MANUAL_ACTION");
    let id = approve(&shop, &peer, &held, &[("outcome", "delay"), ("reason", reason)]).await;
    shop.wait_for_event(&held, "PaymentDelayed", 1).await;
    assert_eq!(shop.service.payments_to_review(&admin()).await.unwrap()[0].notices, [PaymentNotice::AcceptAtProvider]);
    assert!(problem().await.contains(reason));
    control(&peer, "settle", &[("id", &id), ("outcome", "succeeded")]).await;
    shop.wait_for_event(&held, "PaymentProcessed", 1).await;
    assert_eq!((problem().await, shop.shown(&held).await.notices), (String::new(), Vec::new()));
    shop.close().await;
}

#[tokio::test]
async fn a_dispute_is_found_without_a_webhook_and_booked_through_its_appeal() {
    let ((shop, peer), shutdown) = (open_shop().await, CancellationToken::new());
    let (order, url) = (Order::new("paypal", "12.50"), address(&shop, &shutdown).await.replace("stripe", "paypal"));
    let id = approve(&shop, &peer, &order, &[("outcome", "pay")]).await;
    shop.wait_for_event(&order, "PaymentProcessed", 1).await;
    control(&peer, "settings", &[("webhook", &url), ("dispute_events", "off")]).await;
    for (stage, outcome, status, refunded) in [
        ("INQUIRY", "", DisputeStatus::Inquiry, "0"),
        ("CHARGEBACK", "", DisputeStatus::Open, "12.50"),
        ("CHARGEBACK", "RESOLVED_BUYER_FAVOUR", DisputeStatus::Closed, "0"),
        ("CHARGEBACK", "", DisputeStatus::Open, "12.50"),
        ("CHARGEBACK", "RESOLVED_WITH_PAYOUT", DisputeStatus::Won, "0"),
        ("PRE_ARBITRATION", "", DisputeStatus::Open, "12.50"),
        ("PRE_ARBITRATION", "RESOLVED_BUYER_FAVOUR", DisputeStatus::Lost, "5.00"),
    ] {
        control(&peer, "dispute", &[("id", &id), ("stage", stage), ("outcome", outcome), ("amount", refunded)]).await;
        let is_booked =
            |it: &Payment| it.disputes.iter().any(|it| it.status == status) && it.refunded == euro(refunded);
        let flags = payment_when(&shop, &order, is_booked).await.flags();
        let stands = !matches!(status, DisputeStatus::Won | DisputeStatus::Closed);
        assert_eq!(flags, Vec::from_iter(stands.then_some(PaymentFlag::Disputed)));
        control(&peer, "settings", &[("dispute_events", "on"), ("disputes", "forbidden")]).await;
    }
    shutdown.cancel();
    shop.close().await;
}

#[tokio::test]
async fn unshipped_and_recent_orders_are_read_again_in_batches() {
    let (shop, peer) = open_shop().await;
    let (orders, mut ids) = (Vec::from_iter((0..12).map(|_| Order::new("paypal", "12.50"))), Vec::new());
    for order in &orders {
        ids.push(approve(&shop, &peer, order, &[("outcome", "pay")]).await);
    }
    for order in &orders {
        shop.wait_for_event(order, "PaymentProcessed", 1).await;
    }
    let until = async |condition: &str| {
        let sql = format!("SELECT WHERE {condition}");
        eventually(SOON, || async { shop.owner.query_one(&sql, &[]).await.map_err(|_| sql.clone()) }).await;
    };
    until("NOT EXISTS (SELECT FROM payments.payment_checks)").await;
    for id in &ids[..2] {
        control(&peer, "refund", &[("id", id), ("amount", "2.50")]).await;
    }
    let (shipped, unshipped) = (&orders[0], &orders[1]);
    shop.service.report_unshipped_orders(&admin(), UnshippedOrders { order_ids: vec![unshipped.id] }).await.unwrap();
    shop.poll(&["unshipped_orders"]).await;
    let found = payment_when(&shop, unshipped, |it| it.refunded == euro("2.50")).await;
    assert_eq!((found.flags(), shop.shown(shipped).await.flags()), (vec![PaymentFlag::RefundedAtProvider], vec![]));

    shop.poll(&["recent_payments"]).await;
    until(&format!("EXISTS (SELECT FROM payments.provider_polls WHERE last_payment = '{}')", orders[2].id)).await;
    payment_when(&shop, shipped, |it| it.refunded == euro("2.50")).await;

    control(&peer, "settings", &[("disputes", "forbidden"), ("page_size", "1")]).await;
    for id in &ids[2..4] {
        control(&peer, "dispute", &[("id", id)]).await;
    }
    shop.poll_until_problem(&["disputes"], Some("cannot read: paypal (disputes)")).await;
    control(&peer, "settings", &[("disputes", "readable")]).await;
    shop.owner
        .batch_execute("UPDATE payments.provider_polls SET read_until = now() - interval '1 year'")
        .await
        .unwrap();
    shop.poll_until_problem(&["disputes"], None).await;
    for order in &orders[2..4] {
        payment_when(&shop, order, |it| it.refunded == order.amount).await;
    }
    shop.close().await;
}

#[tokio::test]
async fn forints_are_charged_and_refunded_in_whole_units_and_add_up() {
    let (shop, peer) = open_shop().await;
    let forints = |amount| Money::parse(amount, "HUF".parse().unwrap()).unwrap();
    let order = Order { amount: forints("14241.50"), ..Order::new("paypal", "1.00") };
    let id = approve(&shop, &peer, &order, &[("outcome", "pay")]).await;
    let paid = payment_when(&shop, &order, |it| it.captured == order.amount).await;
    assert_eq!(paid.rounding, Some(forints("0.50")));
    let refunds = [("4656.67", 958_400), ("4656.67", 492_800), ("0.10", 492_800), ("0.10", 492_700)];
    for (count, (amount, net)) in (1..).zip(refunds) {
        let refund =
            CreateRefund { amount: Some(forints(amount)), reason: "damaged".to_owned(), ..CreateRefund::default() };
        shop.service.refund(&admin(), paid.id, refund).await.unwrap();
        shop.wait_for_event(&order, "PaymentRefunded", count).await;
        let shown = shop.shown(&order).await;
        assert_eq!(control(&peer, "books", &[]).await["net"], net);
        assert_eq!(shown.captured.minor() - shown.refunded.minor() - shown.rounding.unwrap().minor(), net);
    }
    control(&peer, "refund", &[("id", &id), ("amount", "4927")]).await;
    shop.owner.batch_execute("UPDATE payments.payment_checks SET due_at = now()").await.unwrap();
    let shown = payment_when(&shop, &order, |it| it.status == PaymentStatus::Refunded).await;
    assert_eq!((shown.refunds.len(), shown.rounding), (5, None));
    shop.close().await;
}

#[tokio::test]
async fn a_page_that_was_closed_for_the_cart_takes_no_money() {
    let ((shop, peer), order) = (open_shop().await, Order::new("paypal", "12.50"));
    let url = shop.open_page(&order).await;
    shop.service.close_payment_page(&admin(), order.id).await.unwrap();
    assert_eq!(shop.wait_for_event(&order, "PaymentFailed", 1).await["code"], "BACK_TO_CART");
    control(&peer, "approve", &[("id", url.rsplit('=').next().unwrap()), ("outcome", "pay")]).await;
    let test = shop.close().await;
    let paypal = PayPal::new(&config(&peer), test.database("payments", "payments")).unwrap();
    let late = Charge { key: domain::PaymentId(order.id.uuid()), order_id: order.id, ..charge("paypal") };
    assert_eq!(paypal.hosted_page(&late, &page()).await, Ok(ChargeOutcome::Voided));
    assert_eq!(control(&peer, "books", &[]).await["net"], 0);
}
