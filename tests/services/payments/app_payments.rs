//! Payment apps as providers.

mod double;

use std::sync::Arc;
use std::time::Instant;

use ::app_registry::AppRegistry;
use apps::api::{AppsApi, CreateApp, UpdateApp};
use apps::{AppsConfig, Capability, Replica};
use domain::{AppId, PaymentId, payment_method};
use double::Double;
use payments::{Payments, PaymentsConfig, Providers};
use payments_client::accounts::{AccountsApi, PayBalance};
use payments_client::hosted::HostedPaymentsApi;
use payments_client::{CreateRefund, PaymentStatus, PaymentsApi, RefundOrigin};
use secrets::Keyring;
use serde_json::{Value, json};
use service::TokenKeys;
use service::guarded_client::Hosts;
use shop_settings::CurrentShop;
use testkit::eventually;
use tokio_util::sync::CancellationToken;

use crate::payments::support::{Order, SOON, Shop, admin, euro, fast_polling, test_provider};
use crate::payments::{accounts, gift_cards};

const KEY: &str = "the key of this shop, of 32 bytes or more";

/// A shop with one app in test mode, which reads a page only after a callback. Another replica manages the app.
struct Fixture {
    shop: Shop,
    settings: CurrentShop,
    registry: Arc<AppRegistry>,
    app: Double,
    id: AppId,
}

impl Fixture {
    async fn new() -> Fixture {
        let keyring = Keyring::of_jwt_secret(KEY);
        let apps = AppsConfig { hosts: Hosts::Any, keyring: keyring.clone() };
        let config = PaymentsConfig { apps, backend_url: Some("https://api.test".to_owned()), ..fast_polling() };
        let (shop, app) = (Shop::open_with(config.clone(), |provider| provider).await, Double::start().await);
        shop.stop_polling().await;
        let (database, settings) = (shop.database.clone(), config.shop.clone());
        let other = Payments::new(database.clone(), Providers::new(test_provider(&database)), config);
        // It shares the registry's table, so it has every version already.
        let cart = Arc::new(Replica { database, keyring, revise: |_| Box::pin(async { Ok(()) }) });
        let registry = other.app_registry(cart, TokenKeys::new(KEY, None).unwrap());
        let (name, url, capabilities) = ("Wallet".to_owned(), app.url.clone(), vec![Capability::Payment]);
        let created =
            registry.create_app(&admin(), CreateApp { name, url, capabilities, ..CreateApp::default() }).await;
        Fixture { shop, settings, registry, app, id: created.unwrap().app.id }
    }

    fn order(&self) -> Order {
        Order::new(&payment_method::of_app(self.id), "20.00")
    }

    /// Returns an order, and the page that its shopper sees.
    async fn open(&self) -> (Order, usize) {
        let order = self.order();
        self.shop.request(&order).await;
        let page = self.page_of(PaymentId(order.id.uuid())).await;
        (order, page)
    }

    async fn page_of(&self, id: PaymentId) -> usize {
        let url = eventually(SOON, || async {
            self.shop.service.payment(&admin(), id).await.ok().and_then(|it| it.payment_url).ok_or("no page".to_owned())
        })
        .await;
        url.rsplit('/').next().unwrap().parse().unwrap()
    }

    async fn paid(&self) -> (Order, usize) {
        let (order, page) = self.open().await;
        self.set(page, "/status", json!("paid")).await;
        self.shop.wait_for_event(&order, "PaymentProcessed", 1).await;
        (order, page)
    }

    /// Changes a page at the provider, which calls back three times.
    async fn set(&self, page: usize, pointer: &str, value: Value) {
        *self.app.books().pages[page].pointer_mut(pointer).unwrap() = value;
        let key = serde_json::from_value(self.app.books().pages[page]["key"].clone()).unwrap();
        for _ in 0..3 {
            self.shop.service.app_payment_callback(&admin(), key).await.unwrap();
        }
    }

    async fn cancel(&self, order: &Order) {
        self.shop.request_refund(order).await;
        self.shop.wait_for_event(order, "PaymentRefunded", 1).await;
    }

    async fn failure(&self, order: &Order) -> String {
        self.shop.wait_for_event(order, "PaymentFailed", 1).await;
        self.shop.shown(order).await.failure_code.unwrap()
    }

    async fn wait_for_requests(&self, kind: &str, count: usize) {
        eventually(SOON, || async {
            (self.app.requests(kind).len() >= count).then_some(()).ok_or(format!("no {kind}"))
        })
        .await;
    }

    async fn update(&self, change: UpdateApp) -> Result<(), String> {
        self.registry.update_app(&admin(), self.id, change).await.map(drop).map_err(|error| error.code.to_string())
    }

    async fn leave_test_mode(&self) -> Result<(), String> {
        self.update(UpdateApp { test_mode: Some(false), ..UpdateApp::default() }).await?;
        eventually(SOON, || async {
            let apps = self.shop.service.provider_status(&admin()).await.unwrap().apps;
            apps.iter().any(|app| !app.test).then_some(()).ok_or(format!("{apps:?}"))
        })
        .await;
        Ok(())
    }

    async fn live() -> Fixture {
        let it = Fixture::new().await;
        it.app.books().has_live_key = true;
        it.leave_test_mode().await.unwrap();
        it
    }

    async fn delete(&self) -> Result<(), String> {
        self.registry.delete_app(&admin(), self.id).await.map_err(|error| error.code.to_string())
    }
}

fn eur(amount: &str) -> Value {
    json!({"amount": amount, "currencyCode": "EUR"})
}

fn refund_of(amount: &str) -> CreateRefund {
    CreateRefund { amount: Some(euro(amount)), reason: "damaged".to_owned(), ..CreateRefund::default() }
}

#[tokio::test]
async fn lost_responses_cause_one_charge_and_one_refund() {
    let it = Fixture::new().await;
    it.app.books().lose = vec!["payment.create", "payment.get", "payment.refund"];
    let (order, page) = it.paid().await;
    let (payment, creates) = (it.shop.shown(&order).await, it.app.requests("payment.create"));
    assert_eq!((payment.method_name(), payment.test, page), (Some("Wallet"), true, 1));
    assert_eq!((creates.len(), &creates[0]), (2, &creates[1]));
    assert_eq!(creates[0]["callbackUrl"], format!("https://api.test/webhooks/apps/{}", payment.id));

    it.cancel(&order).await;
    assert_eq!((it.app.refunds(page), it.app.requests("payment.refund").len()), (vec![eur("20.00")], 2));
    let events = Vec::from_iter(it.shop.events_of(&order).await.into_iter().map(|(name, _)| name));
    assert_eq!(events, ["PaymentProcessed", "PaymentRefunded"]);
}

#[tokio::test]
async fn a_late_page_replaces_neither_the_stored_one_nor_a_void() {
    let (it, late) = (Fixture::new().await, CancellationToken::new());
    let (retried, cancelled) = (it.order(), it.order());
    for (count, order) in [(1, &retried), (2, &cancelled)] {
        it.app.books().delay = Some(late.clone());
        it.shop.request(order).await;
        it.wait_for_requests("payment.create", count).await;
    }
    it.app.books().lose = vec!["payment.void"; 100];
    it.shop.request_refund(&cancelled).await;
    it.shop.wait_until_idle().await;
    let expire_leases = "UPDATE payments.payments SET next_attempt_at = now()";
    it.shop.owner.batch_execute(expire_leases).await.unwrap();
    assert_eq!(it.page_of(PaymentId(retried.id.uuid())).await, 2);
    it.shop.wait_for_event(&cancelled, "PaymentRefunded", 1).await;

    late.cancel();
    let test = it.shop.close().await;
    let stored = "SELECT string_agg(reference, ' ') FROM payments.app_payments";
    assert_eq!(test.owner().await.query_one(stored, &[]).await.unwrap().get::<_, &str>(0), "2");
}

#[tokio::test]
async fn callbacks_confirm_nothing_and_cause_at_most_one_call_a_second() {
    let it = Fixture::new().await;
    let started = Instant::now();
    let (order, page) = it.open().await;
    it.shop.service.app_payment_callback(&admin(), PaymentId::new()).await.unwrap();
    eventually(SOON, || async {
        it.set(page, "/status", json!("open")).await;
        (it.app.requests("payment.get").len() >= 2).then_some(()).ok_or("not read twice".to_owned())
    })
    .await;
    assert!(it.app.requests("payment.get").len() as u64 <= started.elapsed().as_secs());
    assert_eq!(it.shop.status(&order).await, "pending");
}

#[tokio::test]
async fn a_void_whose_response_is_lost_still_finds_the_money() {
    let it = Fixture::new().await;
    let (order, page) = it.open().await;
    it.app.books().pages[page]["status"] = json!("paid");
    it.app.books().lose = vec!["payment.void"];
    it.cancel(&order).await;
    assert_eq!(it.app.refunds(page), [eur("20.00")]);
}

#[tokio::test]
async fn money_after_a_void_is_refunded_before_the_app_can_be_deleted() {
    let it = Fixture::new().await;
    it.app.books().cannot_cancel = true;
    let ((order, page), (unpaid, unpaid_page)) = (it.open().await, it.open().await);
    it.cancel(&order).await;
    it.cancel(&unpaid).await;
    it.set(page, "/status", json!("paid")).await;
    it.shop.wait_for_event(&order, "PaymentRefunded", 2).await;
    assert_eq!(it.app.refunds(page), [eur("20.00")]);

    assert_eq!(it.delete().await.unwrap_err(), "app_has_open_payments");
    it.set(unpaid_page, "/status", json!("voided")).await;
    eventually(SOON, || it.delete()).await;
}

#[tokio::test]
async fn disabling_a_dead_app_releases_its_orders_and_it_can_be_deleted_after_a_month() {
    let it = Fixture::new().await;
    let (order, page) = it.open().await;
    it.app.books().lose = ["payment.void", "payment.get"].repeat(1000);
    it.shop.request_refund(&order).await;
    it.wait_for_requests("payment.void", 2).await;
    it.update(UpdateApp { enabled: Some(false), ..UpdateApp::default() }).await.unwrap();
    it.shop.wait_for_event(&order, "PaymentRefunded", 1).await;
    assert_eq!(it.delete().await.unwrap_err(), "app_has_open_payments");

    let age = "UPDATE payments.app_payments SET created_at = now() - interval '31 days'";
    it.shop.owner.batch_execute(age).await.unwrap();
    it.set(page, "/status", json!("open")).await;
    eventually(SOON, || it.delete()).await;
}

#[tokio::test]
async fn the_shops_refund_is_recorded_once_if_the_app_lists_it_without_its_key() {
    let it = Fixture::new().await;
    let (order, page) = it.paid().await;
    it.app.books().lose = vec!["payment.refund"; 1000];
    let own = it.shop.service.refund(&admin(), PaymentId(order.id.uuid()), refund_of("5.00")).await.unwrap();
    let listed =
        |reference: String, amount| json!({"reference": reference, "status": "succeeded", "amount": eur(amount)});
    it.set(page, "/refunds", json!([listed(own.id.to_string(), "5.00"), listed("dashboard".to_owned(), "1.00")])).await;
    it.shop.wait_for_event(&order, "PaymentRefunded", 1).await;
    assert_eq!(it.shop.shown(&order).await.refunded, euro("1.00"));
    it.app.books().lose.clear();
    it.shop.wait_for_event(&order, "PaymentRefunded", 2).await;
    assert_eq!(it.shop.shown(&order).await.refunded, euro("6.00"));
}

#[tokio::test]
async fn money_after_a_decline_is_refunded() {
    let it = Fixture::new().await;
    let (order, page) = it.open().await;
    it.app.books().pages[page]["message"] = json!("Your wallet is empty.");
    it.set(page, "/status", json!("failed")).await;
    assert_eq!(it.failure(&order).await, "PAYMENT_DECLINED");
    assert_eq!(it.shop.shown(&order).await.failure_reason.unwrap(), "Your wallet is empty.");
    it.set(page, "/status", json!("paid")).await;
    it.wait_for_requests("payment.refund", 1).await;
    assert_eq!(it.app.refunds(page), [eur("20.00")]);
}

#[tokio::test]
async fn a_balance_that_is_paid_twice_is_refunded_once() {
    let it = Fixture::new().await;
    it.app.books().cannot_cancel = true;
    let (order, _) = it.paid().await;
    let mut pages = Vec::new();
    for refunded in ["20.00", "2.00"] {
        accounts::refund(&it.shop, &order, "45.00", refunded).await;
        let request = PayBalance { payment_method: order.method.clone(), language: None, shipping_address: None };
        pages.push(it.page_of(it.shop.service.pay_balance(&admin(), order.id, request).await.unwrap().id).await);
    }
    it.set(pages[1], "/status", json!("paid")).await;
    accounts::reaches(&it.shop, &order, "0.00", &["captured 20.00 0.00", "failed 5.00 0.00", "captured 3.00 0.00"])
        .await;
    it.set(pages[0], "/status", json!("paid")).await;
    eventually(SOON, || async {
        let all = it.shop.service.payments_of_orders(&admin(), &[order.id]).await.unwrap();
        let sums = all.iter().fold((0, 0), |sums, it| (sums.0 + it.captured.minor(), sums.1 + it.refunded.minor()));
        (sums == (2800, 500)).then_some(()).ok_or(format!("{sums:?}"))
    })
    .await;
    let sent = (0..3).flat_map(|page| it.app.refunds(page));
    assert_eq!(sent.map(|it| euro(it["amount"].as_str().unwrap()).minor()).sum::<i64>(), 500);
}

#[tokio::test]
async fn a_wrong_amount_or_currency_is_refunded_and_confirms_nothing() {
    let it = Fixture::new().await;
    it.app.books().delays_refunds = true;
    for paid in [eur("19.99"), json!({"amount": "2000", "currencyCode": "JPY"})] {
        let (order, page) = it.open().await;
        it.app.books().lose = vec!["payment.refund"];
        it.app.books().pages[page]["amount"] = paid.clone();
        it.set(page, "/status", json!("paid")).await;
        assert_eq!(it.failure(&order).await, "AMOUNT_MISMATCH");
        assert_eq!(it.app.refunds(page), [paid]);
        assert_eq!(it.delete().await.unwrap_err(), "app_has_open_payments");
        it.set(page, "/refunds/0/status", json!("succeeded")).await;
    }
    eventually(SOON, || it.delete()).await;
}

#[tokio::test]
async fn a_test_key_cannot_pay_a_real_order() {
    let it = Fixture::live().await;
    let (order, page) = it.open().await;
    it.app.books().pages[page]["test"] = json!(true);
    it.set(page, "/status", json!("paid")).await;
    it.wait_for_requests("payment.get", 2).await;
    assert_eq!(it.shop.status(&order).await, "pending");

    it.app.books().has_live_key = false;
    let next = it.order();
    it.shop.request(&next).await;
    it.wait_for_requests("payment.create", 3).await;
    assert_eq!(it.shop.shown(&next).await.payment_url, None);
}

#[tokio::test]
async fn a_live_shop_takes_an_app_only_after_it_has_left_test_mode() {
    let it = Fixture::new().await;
    let ((old, _), (open, page), refused) = (it.paid().await, it.open().await, it.order());
    it.settings.set(shop_settings::Shop { live: true, ..Default::default() });
    it.set(page, "/status", json!("open")).await;
    it.shop.request(&refused).await;
    assert_eq!([it.failure(&open).await, it.failure(&refused).await], ["PAYMENT_UNAVAILABLE"; 2]);
    assert_eq!(it.app.books().pages.len(), 2);
    assert!(payments::missing_method(&it.shop.service).is_some());

    it.leave_test_mode().await.unwrap();
    it.app.books().has_live_key = true;
    assert!(!it.shop.shown(&it.paid().await.0).await.test);
    assert_eq!(payments::missing_method(&it.shop.service), None);
    assert!(it.registry.clone().problem().await.unwrap().unwrap().contains("set SHOP_URL"));
    it.cancel(&old).await;
    assert!(it.app.requests("payment.refund").is_empty());
}

#[tokio::test]
async fn a_refund_at_the_provider_is_recorded_once_and_leaves_only_the_rest() {
    let it = Fixture::new().await;
    let (order, page) = it.paid().await;
    it.set(page, "/refunds", json!([{"reference": "dashboard", "status": "succeeded", "amount": eur("5.00")}])).await;
    it.shop.wait_for_event(&order, "PaymentRefunded", 1).await;
    it.shop.request_refund(&order).await;
    it.shop.wait_for_event(&order, "PaymentRefunded", 2).await;
    assert_eq!(it.app.refunds(page), [eur("5.00"), eur("15.00")]);
    let origins = Vec::from_iter(it.shop.shown(&order).await.refunds.into_iter().map(|refund| refund.origin));
    assert_eq!(origins, [RefundOrigin::Provider, RefundOrigin::Shop]);
}

#[tokio::test]
async fn an_app_is_asked_only_for_the_rest_after_a_gift_card() {
    let it = Fixture::new().await;
    let (order, card) = (it.order(), gift_cards::create(&it.shop, "8.00").await);
    let cards = gift_cards::resolve(&it.shop, &order, &[&card.code]).await;
    let pay = async { it.set(it.page_of(PaymentId(order.id.uuid())).await, "/status", json!("paid")).await };
    assert_eq!(tokio::join!(gift_cards::pay(&it.shop, &order, &cards, &[]), pay).0, "PaymentProcessed");
    it.shop.request_refund(&order).await;
    accounts::reaches(&it.shop, &order, "0.00", &["refunded 12.00 12.00", "refunded 8.00 8.00"]).await;
    assert_eq!(it.app.requests("payment.create")[0]["amount"], eur("12.00"));
    assert_eq!(it.app.refunds(0), [eur("12.00")]);
}

#[tokio::test]
async fn a_disabled_app_finishes_its_payments_and_a_deleted_one_keeps_its_name() {
    let it = Fixture::live().await;
    let ((order, page), refused) = (it.open().await, it.order());
    assert_eq!(it.delete().await.unwrap_err(), "app_has_open_payments");
    it.update(UpdateApp { enabled: Some(false), ..UpdateApp::default() }).await.unwrap();
    it.shop.request(&refused).await;
    assert_eq!(it.failure(&refused).await, "PAYMENT_UNAVAILABLE");
    it.set(page, "/status", json!("paid")).await;
    it.shop.wait_for_event(&order, "PaymentProcessed", 1).await;

    let id = PaymentId(order.id.uuid());
    it.app.books().delays_refunds = true;
    it.shop.service.refund(&admin(), id, refund_of("5.00")).await.unwrap();
    it.wait_for_requests("payment.refund", 1).await;
    assert_eq!(it.delete().await.unwrap_err(), "app_has_open_payments");
    it.set(page, "/refunds/0/status", json!("succeeded")).await;
    eventually(SOON, || it.delete()).await;

    it.shop.request_refund(&order).await;
    let reason = eventually(SOON, || async {
        it.shop.shown(&order).await.refunds.into_iter().find_map(|it| it.failure_reason).ok_or("not refused".to_owned())
    })
    .await;
    assert!(reason.starts_with("the app Wallet was deleted"), "{reason}");
    let refusal = it.shop.service.refund(&admin(), id, refund_of("15.00")).await.unwrap_err();
    assert_eq!(refusal.code, "payment_provider_missing");
    it.shop
        .service
        .refund(&admin(), id, CreateRefund { returned_elsewhere: true, ..refund_of("15.00") })
        .await
        .unwrap();
    let payment = it.shop.shown(&order).await;
    assert_eq!((payment.status, payment.method_name()), (PaymentStatus::Refunded, Some("Wallet")));
    assert_eq!((it.app.requests("payment.create").len(), it.app.refunds(page)), (1, vec![eur("5.00")]));
}
