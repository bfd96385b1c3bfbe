//! Refunds by line item, cancelled units, and the sync with the payments service.

use std::sync::Arc;

use domain::{OrderItemId, OrderStatus, StockLine};
use events::{Draft, StockRestocked};
use futures_util::future::join_all;
use orders::OrdersConfig;
use orders::after_sale::refunds::Refunds;
use orders_client::refunds::{
    CancelOrderItems, ItemAmount, OrderRefund, OrderRefundStatus, PreviewRefund, RefundOrderItems, RefundsApi,
};
use orders_client::{ItemQuantity, OrdersApi, ShipOrder};
use serde_json::{Value, json};

use crate::orders::payments::FakePayments;
use crate::orders::prices::{confirm, discounted, discounted_at, plain};
use crate::orders::support::{Checkout, Shop, default_config, eur, refusal, with_key};

struct Fixture {
    shop: Shop,
    payments: Arc<FakePayments>,
    refunds: Arc<Refunds>,
    it: Checkout,
}

impl Fixture {
    /// Starts a shop with one confirmed order.
    async fn with(checkout: impl FnOnce(&Shop) -> Checkout) -> Fixture {
        let shop = Shop::closed(OrdersConfig { sends_email: true.into(), ..default_config() }).await;
        shop.consume(&shop.orders);
        let it = checkout(&shop);
        confirm(&shop, &it).await;
        let payments = FakePayments::of(&shop);
        Fixture { refunds: payments.feature(), shop, payments, it }
    }

    /// Three units for 26.97, a book for 11.25 and shipping for 4.90: 43.12 including tax.
    async fn discounted() -> Fixture {
        Fixture::with(|shop| discounted(shop, "10", "4.90")).await
    }

    /// Names these quantities of the order's lines.
    fn units(&self, quantities: &[u32]) -> Vec<ItemQuantity> {
        let lines = self.it.0.lines.iter().zip(quantities).filter(|(_, quantity)| **quantity > 0);
        let id = |product_id| OrderItemId::of(self.it.id(), product_id);
        lines.map(|(line, &quantity)| ItemQuantity { item_id: id(line.product_id), quantity }).collect()
    }

    fn input(&self, quantities: &[u32]) -> RefundOrderItems {
        RefundOrderItems { items: self.units(quantities), ..RefundOrderItems::default() }
    }

    async fn refund(&self, input: RefundOrderItems) -> OrderRefund {
        self.refunds.refund_items(&self.shop.admin, self.it.id(), input).await.unwrap().refund.unwrap()
    }

    async fn refused(&self, input: RefundOrderItems) -> String {
        refusal(self.refunds.refund_items(&self.shop.admin, self.it.id(), input).await)
    }

    async fn ship(&self) {
        self.shop.orders.ship(&self.shop.admin, self.it.id(), ShipOrder::default()).await.unwrap();
    }

    async fn ledger(&self) -> Vec<OrderRefund> {
        self.refunds.refunds_of_orders(&self.shop.admin, &[self.it.id()]).await.unwrap()
    }

    /// Returns the sums of the amounts and taxes of the succeeded refunds.
    async fn totals(&self) -> [String; 2] {
        let ledger = self.ledger().await;
        let done = || ledger.iter().filter(|refund| refund.status == OrderRefundStatus::Succeeded);
        let amount = done().fold(eur("0"), |sum, refund| sum.plus(refund.amount).unwrap());
        let tax = done().fold(eur("0"), |sum, refund| sum.plus(refund.tax).unwrap());
        [amount.amount(), tax.amount()]
    }

    async fn published(&self, event_type: &str) -> Vec<Value> {
        let events = self.shop.events_of(&self.it).await.into_iter().filter(|(found, _)| found == event_type);
        events.map(|(_, envelope)| envelope["payload"].clone()).collect()
    }

    /// Runs the worker once, as if every check were due.
    async fn run_worker(&self) {
        self.shop.owner.batch_execute("UPDATE orders.sale_checks SET due_at = now()").await.unwrap();
        self.refunds.sync_due().await.unwrap();
    }

    async fn open_checks(&self) -> i64 {
        self.shop.number("SELECT count(*) FROM orders.sale_checks").await
    }
}

#[tokio::test]
async fn a_refund_matches_its_preview_and_is_made_once_per_key() {
    let sale = Fixture::discounted().await;
    let (shop, id) = (&sale.shop, sale.it.id());
    let preview = PreviewRefund { items: sale.units(&[1]), ..PreviewRefund::default() };
    let preview = sale.refunds.preview_refund(&shop.admin, id, preview).await.unwrap();
    assert_eq!((preview.amount, preview.tax, preview.refundable_shipping), (eur("8.99"), eur("1.44"), eur("4.90")));
    assert_eq!((preview.cancelled_quantity, preview.cancels_order), (1, false));
    assert!(sale.ledger().await.is_empty());

    let reason = Some("broken".to_owned());
    let input = RefundOrderItems { reason, expected_amount: Some(preview.amount), ..sale.input(&[1]) };
    let admin = with_key(&shop.admin, "refund-of-one-unit-5c1b7e0d");
    let first = sale.refunds.refund_items(&admin, id, input.clone()).await.unwrap();
    assert_eq!(sale.refunds.refund_items(&admin, id, input).await.unwrap(), first);
    assert_eq!(first.refund.as_ref().unwrap().items, preview.items);
    assert_eq!(sale.ledger().await, Vec::from_iter(first.refund));

    let own = sale.refunds.refunds_of_orders(&shop.user(sale.it.0.user_id), &[id]).await.unwrap();
    assert_eq!((own.len(), own[0].reason.as_deref()), (1, None));
    assert!(sale.refunds.refunds_of_orders(&shop.shopper(), &[id]).await.unwrap().is_empty());

    let emails = format!("SELECT data FROM orders.{} WHERE template = 'order_refunded'", mail::TABLE);
    let data: Value = shop.owner.query_one(&emails, &[]).await.unwrap().get(0);
    let item_id = OrderItemId::of(id, sale.it.0.lines[0].product_id);
    assert_eq!(data["refund"]["cancelled"], json!([{ "item_id": item_id, "name": "Morning Coffee", "quantity": 1 }]));
}

#[tokio::test]
async fn a_refund_to_record_later_waits_for_staff_without_looking_unsettled() {
    let sale = Fixture::with(|shop| {
        let mut it = discounted(shop, "10", "4.90");
        it.0.payment_method = domain::payment_method::BANK_TRANSFER.to_owned();
        it
    })
    .await;
    sale.refund(RefundOrderItems { record_later: true, ..sale.input(&[1]) }).await;
    let is_old_after_a_check = async || {
        let age = "UPDATE orders.sale_checks SET attempts = 10, created_at = now() - interval '2 hours'";
        sale.shop.owner.batch_execute(age).await.unwrap();
        sale.run_worker().await;
        sale.shop.number("SELECT count(*) FROM orders.sale_checks WHERE created_at < now() - interval '1 hour'").await
            == 1
    };
    assert!(is_old_after_a_check().await, "payments has not answered");
    let requests = sale.published("ItemRefundRequested").await;
    assert_eq!(requests.iter().map(|request| request["record_later"] == true).collect::<Vec<_>>(), [true, true]);

    sale.payments.receive(&sale.shop, &sale.it).await;
    assert!(!is_old_after_a_check().await);
    assert_eq!((sale.ledger().await[0].status, sale.open_checks().await), (OrderRefundStatus::Pending, 1));
    sale.payments.settle(&sale.shop, &sale.it).await;
    assert_eq!(sale.ledger().await[0].status, OrderRefundStatus::Succeeded);
}

#[tokio::test]
async fn a_refused_refund_changes_nothing() {
    let sale = Fixture::discounted().await;
    for (input, code) in [
        (sale.input(&[]), "validation_failed"),
        (sale.input(&[4]), "quantity_unavailable"),
        (RefundOrderItems { only_shipped: true, ..sale.input(&[1]) }, "quantity_unavailable"),
        (RefundOrderItems { record_later: true, ..sale.input(&[1]) }, "validation_failed"),
        (RefundOrderItems { items: sale.units(&[1]).repeat(2), ..sale.input(&[]) }, "validation_failed"),
        (RefundOrderItems { reason: Some("x".repeat(501)), ..sale.input(&[1]) }, "validation_failed"),
        (RefundOrderItems { expected_amount: Some(eur("9.99")), ..sale.input(&[1]) }, "refund_amount_changed"),
    ] {
        assert_eq!(sale.refused(input).await, code);
    }
    sale.ship().await;
    let rest = sale.refunds.cancel_items(&sale.shop.admin, sale.it.id(), CancelOrderItems::default()).await;
    assert_eq!(refusal(rest), "nothing_to_cancel");
    assert!(sale.ledger().await.is_empty());

    let unpaid = sale.shop.order_in(OrderStatus::InventoryReserved).await;
    let early = sale.refunds.cancel_items(&sale.shop.admin, unpaid.id(), CancelOrderItems::default()).await;
    assert_eq!(refusal(early), "order_not_refundable");
}

#[tokio::test]
async fn parallel_refunds_never_exceed_what_was_paid() {
    let sale = Fixture::discounted().await;
    sale.ship().await;
    let input = RefundOrderItems { refund_shipping: true, ..sale.input(&[1]) };
    let attempts = (0..8).map(|_| sale.refunds.refund_items(&sale.shop.admin, sale.it.id(), input.clone()));
    let results = join_all(attempts).await;
    let refused: Vec<String> = results.into_iter().filter(Result::is_err).map(refusal).collect();
    assert_eq!(refused, ["quantity_unavailable"; 5]);
    sale.payments.settle(&sale.shop, &sale.it).await;
    assert_eq!(sale.payments.refunded(&sale.it).await, eur("31.87"), "three units, and the shipping once");
    assert_eq!(sale.totals().await[0], "31.87");
}

#[tokio::test]
async fn cancelling_two_of_three_units_and_then_the_rest_returns_money_and_stock_once() {
    let sale = Fixture::discounted().await;
    let (shop, id) = (&sale.shop, sale.it.id());
    let two = CancelOrderItems { items: Some(sale.units(&[2])), ..CancelOrderItems::default() };
    let part = sale.refunds.cancel_items(&shop.admin, id, two).await.unwrap();
    assert_eq!((part.order.status, part.refund.unwrap().amount), (OrderStatus::Confirmed, eur("17.98")));
    assert_eq!(sale.published("OrderUpdated").await.len(), 1, "before the refund succeeds");

    let preview = PreviewRefund { cancel: true, ..PreviewRefund::default() };
    let preview = sale.refunds.preview_refund(&shop.admin, id, preview).await.unwrap();
    assert_eq!((preview.amount, preview.shipping), (eur("25.14"), eur("4.90")));
    assert_eq!((preview.cancelled_quantity, preview.cancels_order), (2, true));
    let reason = Some("suspected fraud".to_owned());
    let rest = CancelOrderItems { reason, expected_amount: Some(preview.amount), ..CancelOrderItems::default() };
    let rest = sale.refunds.cancel_items(&shop.admin, id, rest).await.unwrap();
    assert_eq!((rest.order.status, rest.refund), (OrderStatus::Cancelling, None));

    sale.payments.settle(shop, &sale.it).await;
    shop.deliver_events(vec![sale.it.released()]).await;
    assert_eq!(shop.status(&sale.it).await, OrderStatus::Cancelled);
    assert_eq!(sale.totals().await, ["43.12".to_owned(), rest.order.included_tax.unwrap().amount()]);
    let [restock] = &sale.published("RestockRequested").await[..] else { panic!("one restock") };
    assert_eq!(restock["lines"], json!([{ "product_id": sale.it.0.lines[0].product_id, "quantity": 2 }]));
    assert_eq!(sale.published("ReleaseRequested").await.len(), 1);
    for (table, expected) in [("timeline", 0), ("operator_acts", 1)] {
        let sql = format!("SELECT count(*) FROM orders.{table} t WHERE t::text LIKE '%suspected fraud%'");
        assert_eq!(shop.number(&sql).await, expected, "only staff read the reason: {table}");
    }
}

#[tokio::test]
async fn cancelling_everything_without_restocking_refunds_shipping_and_releases_no_stock() {
    let sale = Fixture::discounted().await;
    let preview = PreviewRefund { cancel: true, restock: Some(false), ..PreviewRefund::default() };
    let preview = sale.refunds.preview_refund(&sale.shop.admin, sale.it.id(), preview).await.unwrap();
    assert_eq!((preview.amount, preview.cancels_order), (eur("43.12"), false));
    let lost = CancelOrderItems { restock: Some(false), ..CancelOrderItems::default() };
    let done = sale.refunds.cancel_items(&sale.shop.admin, sale.it.id(), lost).await.unwrap();
    assert_eq!(done.refund.unwrap().amount, eur("43.12"));
    sale.payments.settle(&sale.shop, &sale.it).await;
    assert!(sale.published("ReleaseRequested").await.is_empty());
    let [request] = &sale.published("RestockRequested").await[..] else { panic!("one write-off") };
    let all = sale.it.0.lines.iter().map(|line| json!({ "product_id": line.product_id, "quantity": line.quantity }));
    assert_eq!((&request["lines"], &request["written_off"]), (&json!([]), &all.collect::<Value>()));
}

#[tokio::test]
async fn a_cancellation_does_not_release_units_that_were_refunded_without_restocking() {
    let sale = Fixture::discounted().await;
    sale.refund(sale.input(&[1])).await;
    sale.refund(RefundOrderItems { restock: true, ..sale.input(&[1, 1]) }).await;
    sale.shop.cancel(&sale.it, None).await.unwrap();
    sale.payments.settle(&sale.shop, &sale.it).await;
    let [release] = &sale.published("ReleaseRequested").await[..] else { panic!("one release") };
    assert_eq!(release["written_off"], json!([{ "product_id": sale.it.0.lines[0].product_id, "quantity": 1 }]));
}

#[tokio::test]
async fn the_address_of_an_order_with_nothing_to_ship_is_erased() {
    let shop = Shop::closed(OrdersConfig { addresses_kept_days: Some(0), ..default_config() }).await;
    shop.consume(&shop.orders);
    let it = plain(&shop);
    confirm(&shop, &it).await;
    let payments = FakePayments::of(&shop);
    let sale = Fixture { refunds: payments.feature(), shop, payments, it };
    sale.refund(sale.input(&[2])).await;
    assert_eq!(sale.shop.orders.forget_addresses().await.unwrap(), 0, "a unit is left to ship");
    sale.refund(sale.input(&[0, 1])).await;
    assert_eq!(sale.shop.orders.forget_addresses().await.unwrap(), 1);
    let order = sale.shop.order(&sale.it).await;
    assert_eq!((order.status, order.shipping_address), (OrderStatus::Confirmed, None));
}

#[tokio::test]
async fn a_plain_refund_and_then_everything_by_line_add_up_to_the_total() {
    let sale = Fixture::with(plain).await;
    sale.ship().await;
    sale.payments.refund_amount(&sale.it, "5.00").await;
    let rest = sale.refund(RefundOrderItems { refund_shipping: true, ..sale.input(&[2, 1]) }).await;
    assert_eq!(rest.amount, eur("27.32"), "the pending plain refund counts");
    sale.payments.settle(&sale.shop, &sale.it).await;
    assert_eq!(sale.totals().await, ["32.32", "2.94"]);
    assert_eq!(sale.open_checks().await, 0);
    assert_eq!(sale.refused(RefundOrderItems { refund_shipping: true, ..sale.input(&[]) }).await, "nothing_to_refund");
}

#[tokio::test]
async fn an_amount_on_one_line_reduces_only_the_refund_of_its_last_unit() {
    let sale = Fixture::discounted().await;
    sale.ship().await;
    let item_id = sale.units(&[1])[0].item_id;
    let on_first_line = |amount: &str, units: &[u32]| RefundOrderItems {
        amounts: vec![ItemAmount { item_id, amount: eur(amount) }],
        ..sale.input(units)
    };
    for (input, code) in [
        (on_first_line("26.98", &[]), "refund_exceeds_captured"),
        (on_first_line("0", &[]), "validation_failed"),
        (on_first_line("1", &[1]), "validation_failed"),
    ] {
        assert_eq!(sale.refused(input).await, code);
    }
    let scratch = sale.refund(on_first_line("5.00", &[])).await;
    assert_eq!((scratch.amount, scratch.tax, scratch.items[0].quantity), (eur("5.00"), eur("0.80"), 0));
    assert_eq!(sale.refund(sale.input(&[0, 1])).await.amount, eur("11.25"));
    assert_eq!(sale.refund(sale.input(&[2])).await.amount, eur("17.98"));
    assert_eq!(sale.refund(sale.input(&[1])).await.amount, eur("3.99"));
}

#[tokio::test]
async fn an_order_that_the_previous_release_stored_and_shipped_is_refunded_by_line() {
    let sale = Fixture::with(plain).await;
    let released = "UPDATE orders.orders
            SET priced_subtotal = NULL, price_details = NULL, status = 'SHIPPED', shipped_at = now();
        UPDATE orders.order_items SET gross = NULL, tax = NULL, tax_percent = NULL, tax_category = NULL;
        UPDATE orders.saga_states SET status = 'SHIPPED'";
    sale.shop.owner.batch_execute(released).await.unwrap();
    let one = sale.refund(RefundOrderItems { only_shipped: true, ..sale.input(&[1]) }).await;
    assert_eq!((one.amount, one.tax), (eur("10.99"), eur("1.00")));
    let rest = sale.refund(RefundOrderItems { refund_shipping: true, ..sale.input(&[1, 1]) }).await;
    assert_eq!(rest.shipping, eur("5.39"));
    sale.payments.settle(&sale.shop, &sale.it).await;
    assert_eq!(sale.totals().await, ["32.32", "2.94"]);
    assert_eq!(sale.shop.status(&sale.it).await, OrderStatus::Shipped);
}

#[tokio::test]
async fn the_units_of_a_failed_refund_are_refunded_again_but_restocked_once() {
    let sale = Fixture::discounted().await;
    sale.ship().await;
    let input = RefundOrderItems { restock: true, ..sale.input(&[3]) };
    let first = sale.refund(input.clone()).await;
    sale.payments.fail(&sale.shop, &sale.it, first.id).await;
    let failed = sale.ledger().await.remove(0);
    assert_eq!((failed.status, failed.failure_reason.is_some()), (OrderRefundStatus::Failed, true));

    assert_eq!(sale.refund(input).await.amount, first.amount);
    sale.payments.settle(&sale.shop, &sale.it).await;
    assert_eq!(sale.totals().await[0], "26.97");
    assert_eq!(sale.published("RestockRequested").await.len(), 1);
    assert_eq!(sale.published("OrderItemsRefunded").await.len(), 1);
}

#[tokio::test]
async fn the_worker_repeats_requests_until_both_services_have_replied() {
    let sale = Fixture::discounted().await;
    sale.refund(RefundOrderItems { restock: true, ..sale.input(&[1]) }).await;
    for expected in [1, 1, 1, 2] {
        sale.run_worker().await;
        assert_eq!(sale.published("ItemRefundRequested").await.len(), expected);
        assert_eq!(sale.published("RestockRequested").await.len(), expected);
    }
    let requests = sale.published("ItemRefundRequested").await;
    assert_eq!(requests[0], requests[1]);

    sale.payments.settle(&sale.shop, &sale.it).await;
    assert_eq!(sale.open_checks().await, 1, "the restock has no reply yet");
    let lines = vec![StockLine { product_id: sale.it.0.lines[0].product_id, quantity: 1 }];
    let reply = StockRestocked { order_id: sale.it.id(), lines };
    sale.shop.deliver_events(vec![Draft::new(&reply, 2, sale.it.0.correlation_id, "products")]).await;
    sale.run_worker().await;
    assert_eq!(sale.open_checks().await, 0);
}

#[tokio::test]
async fn the_order_and_the_tax_report_state_each_tax_and_its_refunds() {
    use domain::{AppliedRate, TaxComponent};
    use orders_client::tax_report::{TaxPeriod, TaxReportApi};

    let tax =
        |name: &str, percent: &str| TaxComponent { name: Some(name.to_owned()), percent: percent.parse().unwrap() };
    let rate = |percent: &str, components| AppliedRate { components, ..AppliedRate::plain(percent.parse().unwrap()) };
    let rates = [rate("12.0625", vec![tax("GST", "5"), tax("PST", "7.0625")]), rate("5", vec![tax("GST", "5")])];
    let sale = Fixture::with(|shop| discounted_at(shop, "10", "0", rates.clone())).await;
    let (shop, today) = (&sale.shop, chrono::Utc::now().date_naive());
    shop.load_settings(shop_settings::Shop::default());
    let stated = |name: &Option<String>, percent: domain::Percent, net: domain::Money, tax: domain::Money| {
        format!("{} {percent}: {} of {}", name.as_deref().unwrap(), tax.amount(), net.amount())
    };
    let report = async || {
        let period = TaxPeriod { from: today.pred_opt().unwrap(), to: today.succ_opt().unwrap() };
        let rows = shop.client().await.tax_report(&shop.admin, period).await.unwrap().rows;
        let (pst, gst) = (&rows[0], &rows[1]);
        assert_eq!((Some(gst.net), pst.net.minor(), pst.gross), (gst.taxable, 0, pst.tax), "each sale counts once");
        [gst, pst].map(|row| stated(&row.name, row.percent.unwrap(), row.taxable.unwrap(), row.tax)).to_vec()
    };
    let order = shop.order(&sale.it).await;
    assert_eq!(order.items[0].tax_rate.as_ref(), Some(&rates[0]));
    let taxes =
        Vec::from_iter(order.tax_lines.iter().map(|it| stated(&it.rate.name, it.rate.percent, it.net, it.amount)));
    assert_eq!(taxes, ["GST 5: 1.74 of 34.78", "PST 7.0625: 1.70 of 24.07"]);
    assert_eq!(report().await, taxes);

    sale.ship().await;
    sale.refund(sale.input(&[1])).await;
    sale.payments.settle(shop, &sale.it).await;
    assert_eq!(report().await, ["GST 5: 1.34 of 26.76", "PST 7.0625: 1.13 of 16.05"]);
}
