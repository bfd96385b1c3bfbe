use std::sync::Arc;
use std::time::Duration;

use payments::{
    Charge, ChargeOutcome, PaymentProvider, Payments, PaymentsConfig, Providers, Reversal, ReversalOutcome,
    TestProvider, UnknownOutcome,
};
use service::async_methods;
use service::jobs::Jobs;
use testkit::eventually;
use tokio_util::sync::CancellationToken;

use crate::payments::support::{Order, SOON, Shop, default_config, fast_polling, short_leases};

fn captured(calls: i32) -> Vec<(String, i32)> {
    vec![("captured".to_owned(), calls)]
}

#[tokio::test]
async fn a_valid_card_is_charged_once_and_the_result_is_published() {
    let shop = Shop::open().await;
    let order = Order::new("pm_card_visa", "12.99");
    let request = order.payment_requested();
    let cause = request.envelope.event_id;
    shop.send(vec![request]).await;

    let published = shop.wait_for_event(&order, "PaymentProcessed", 1).await;
    assert_eq!(published["amount"]["amount"], "12.99");
    let (_, envelope) = shop.events_of(&order).await.remove(0);
    assert_eq!(envelope["correlation_id"], order.correlation.to_string());
    assert_eq!(envelope["causation_id"], cause.to_string());
    assert_eq!(envelope["aggregate_version"], 1);
    shop.wait_until_idle().await;
    assert_eq!(shop.provider_charges(&order).await, captured(1));
    assert_eq!(shop.events_of(&order).await.len(), 1, "the duplicate changed nothing");
    shop.close().await;
}

#[tokio::test]
async fn a_declined_card_and_an_unknown_method_fail_with_a_message_for_the_shopper() {
    let shop = Shop::open().await;
    for (method, code) in
        [("pm_card_chargeDeclined", "PAYMENT_DECLINED"), ("pm_card_of_mars", "INVALID_PAYMENT_METHOD")]
    {
        let order = Order::new(method, "5.00");
        shop.request(&order).await;
        let published = shop.wait_for_event(&order, "PaymentFailed", 1).await;
        assert_eq!(published["code"], code);
        assert!(published["reason"].as_str().unwrap().ends_with('.'));
        assert_eq!(shop.status(&order).await, "declined");
        assert_eq!(shop.net(&order).await, "0.00");
    }
    shop.close().await;
}

/// No consumer ran until after the order's deadline.
#[tokio::test]
async fn an_order_past_its_deadline_is_not_charged() {
    let shop = Shop::open().await;
    let due_at = chrono::Utc::now() - Duration::from_secs(120);
    let late = Order { due_at, ..Order::new("pm_card_visa", "5.00") };
    let in_time = Order::new("pm_card_visa", "6.00");
    shop.send(vec![late.payment_requested(), in_time.payment_requested()]).await;
    shop.wait_for_event(&in_time, "PaymentProcessed", 1).await;
    assert_eq!(shop.wait_for_event(&late, "PaymentFailed", 1).await["code"], "EXPIRED");
    shop.request_refund(&late).await;
    assert_eq!(shop.wait_for_event(&late, "PaymentRefunded", 1).await["complete"], true);
    shop.wait_until_idle().await;
    assert_eq!((shop.status(&late).await.as_str(), shop.provider_charges(&late).await), ("failed", Vec::new()));
    shop.close().await;
}

/// The provider was not called until after the order's deadline.
#[tokio::test]
async fn an_order_that_expires_while_pending_is_not_charged_but_an_earlier_charge_is_published() {
    let shop = Shop::open().await;
    let due_at = chrono::Utc::now() - Duration::from_secs(120);
    let [uncharged, charged] = [(); 2].map(|()| Order { due_at, ..Order::new("pm_card_visa", "6.00") });
    let charge = "INSERT INTO payments.test_provider_charges (key, order_id, amount, currency, payment_method, status)
                  VALUES ($1, $1, 6, 'EUR', 'pm_card_visa', 'captured')";
    shop.owner.execute(charge, &[&charged.id]).await.unwrap();
    for order in [&uncharged, &charged] {
        store_leased_payment(&shop, order).await;
    }
    assert_eq!(shop.wait_for_event(&uncharged, "PaymentFailed", 1).await["code"], "EXPIRED");
    assert_eq!(shop.provider_charges(&uncharged).await, [("voided".to_owned(), 1)]);
    shop.wait_for_event(&charged, "PaymentProcessed", 1).await;
    assert_eq!((shop.status(&charged).await.as_str(), shop.net(&charged).await.as_str()), ("captured", "6.00"));
    shop.close().await;
}

/// The database lost its last seconds, and the events of the last minutes were sent again.
#[tokio::test]
async fn a_payment_lost_by_the_database_is_requested_again_and_charged_once() {
    let shop = Shop::open().await;
    let order = Order::new("pm_card_visa", "8.00");
    shop.request(&order).await;
    shop.wait_for_event(&order, "PaymentProcessed", 1).await;
    shop.owner.execute("DELETE FROM payments.payments", &[]).await.unwrap();
    shop.request(&order).await;
    shop.wait_for_event(&order, "PaymentProcessed", 2).await;
    assert_eq!(shop.provider_charges(&order).await, captured(2));
    shop.close().await;
}

#[tokio::test]
async fn slow_lost_and_failed_responses_each_end_in_one_charge() {
    let shop = Shop::open().await;
    for (method, calls) in [("pm_test_slow", 1), ("pm_test_timeout", 2), ("pm_test_error", 3)] {
        let order = Order::new(method, "7.50");
        shop.request(&order).await;
        shop.wait_for_event(&order, "PaymentProcessed", 1).await;
        assert_eq!(shop.provider_charges(&order).await, captured(calls), "{method}");
        assert_eq!(shop.net(&order).await, "7.50");
    }
    shop.close().await;
}

#[tokio::test]
async fn a_zero_total_is_paid_without_the_provider() {
    let shop = Shop::open().await;
    let order = Order::new("pm_card_visa", "0.00");
    shop.request(&order).await;
    shop.wait_for_event(&order, "PaymentProcessed", 1).await;
    assert_eq!(shop.provider_charges(&order).await, []);
    shop.close().await;
}

#[tokio::test]
async fn a_repeated_payment_request_gets_a_new_reply_and_no_second_charge() {
    let shop = Shop::open().await;
    let paid = Order::new("pm_card_visa", "3.00");
    let refused = Order::new("pm_card_chargeDeclined", "3.00");
    shop.send(vec![paid.payment_requested(), refused.payment_requested()]).await;
    shop.wait_for_event(&paid, "PaymentProcessed", 1).await;
    shop.wait_for_event(&refused, "PaymentFailed", 1).await;

    let again = paid.payment_requested();
    let cause = again.envelope.event_id;
    shop.send(vec![again, refused.payment_requested()]).await;
    shop.wait_for_event(&paid, "PaymentProcessed", 2).await;
    shop.wait_for_event(&refused, "PaymentFailed", 2).await;
    assert_eq!(shop.events_of(&paid).await[1].1["causation_id"], cause.to_string());
    assert_eq!(shop.provider_charges(&paid).await, captured(1));
    shop.close().await;
}

#[tokio::test]
async fn two_hundred_orders_through_two_slots_are_each_charged_once() {
    let shop = Shop::open_with(PaymentsConfig { concurrency: 2, ..fast_polling() }, |provider| provider).await;
    let methods = ["pm_card_visa", "pm_card_chargeDeclined", "pm_card_visa", "pm_test_timeout"];
    let orders: Vec<Order> = (0..200).map(|n| Order::new(methods[n % methods.len()], "1.00")).collect();
    shop.send(orders.iter().map(Order::payment_requested).collect()).await;
    eventually(SOON, || async {
        let row = shop
            .owner
            .query_one("SELECT count(DISTINCT aggregate_id) AS published, count(*) AS events FROM payments.events", &[])
            .await
            .unwrap();
        let (published, events): (i64, i64) = (row.get("published"), row.get("events"));
        assert_eq!(published, events, "each order gets one event");
        if published == 200 { Ok(()) } else { Err(format!("{published} of 200 orders have an event")) }
    })
    .await;
    let row = shop
        .owner
        .query_one(
            "SELECT count(*) FILTER (WHERE status = 'captured') AS captured, count(*) AS charges
             FROM payments.test_provider_charges",
            &[],
        )
        .await
        .unwrap();
    assert_eq!((row.get::<_, i64>("captured"), row.get::<_, i64>("charges")), (150, 200));
    shop.close().await;
}

#[tokio::test]
async fn a_poison_message_is_dead_lettered_alone() {
    let shop = Shop::open().await;
    let healthy: Vec<Order> = (0..5).map(|_| Order::new("pm_card_visa", "1.00")).collect();
    let poison = Order::new("pm_card_visa", "-1.00");
    let mut drafts: Vec<_> = healthy.iter().map(Order::payment_requested).collect();
    drafts.insert(2, poison.payment_requested());
    shop.send(drafts).await;
    for order in &healthy {
        shop.wait_for_event(order, "PaymentProcessed", 1).await;
        assert_eq!(shop.provider_charges(order).await, captured(1));
    }
    shop.wait_until_idle().await;
    assert_eq!((shop.events_of(&poison).await, shop.provider_charges(&poison).await), (vec![], vec![]));
    let depths = shop.test.transport(&shop.database).depths().await.unwrap();
    let dead: Vec<i64> =
        depths.iter().filter(|depth| depth.service == payments::SERVICE).map(|depth| depth.dead).collect();
    assert_eq!(dead, [2], "only the two deliveries of the poison message");
    shop.close().await;
}

/// Stores a payment whose lease then expires, as if its process had died after the commit.
async fn store_leased_payment(shop: &Shop, order: &Order) {
    let payment = "
        INSERT INTO payments.payments (id, order_id, user_id, amount, currency, payment_method, provider, status,
            correlation_id, lease, next_attempt_at, due_at)
        VALUES ($1, $1, $2, 6, 'EUR', 'pm_card_visa', 'test', 'pending', $3, gen_random_uuid(),
            now() + interval '300 milliseconds', $4)";
    shop.owner.execute(payment, &[&order.id, &order.user, &order.correlation, &order.due_at]).await.unwrap();
}

#[tokio::test]
async fn the_sweep_finds_a_payment_with_an_expired_lease() {
    let shop = Shop::open().await;
    let order = Order::new("pm_card_visa", "6.00");
    store_leased_payment(&shop, &order).await;
    shop.wait_for_event(&order, "PaymentProcessed", 1).await;
    assert_eq!(shop.provider_charges(&order).await, captured(1));
    shop.close().await;
}

/// Charges and never responds, which simulates a process that is killed between charge and record.
struct Hanging(Arc<dyn PaymentProvider>);

#[async_methods]
impl PaymentProvider for Hanging {
    fn name(&self) -> &str {
        self.0.name()
    }
    async fn charge(&self, charge: &Charge) -> Result<ChargeOutcome, UnknownOutcome> {
        self.0.charge(charge).await?;
        std::future::pending().await
    }
    async fn void(&self, charge: &Charge) -> Result<ChargeOutcome, UnknownOutcome> {
        self.0.void(charge).await
    }
    async fn refund(&self, reversal: &Reversal) -> Result<ReversalOutcome, UnknownOutcome> {
        self.0.refund(reversal).await
    }
}

#[tokio::test]
async fn a_crash_between_charge_and_record_results_in_one_charge_and_its_event() {
    let config = PaymentsConfig { call_timeout: Duration::from_secs(3600), ..short_leases() };
    let dying = Shop::open_with(config, |provider| Arc::new(Hanging(provider))).await;
    let order = Order::new("pm_card_visa", "99.00");
    dying.request(&order).await;
    eventually(SOON, || async {
        if dying.provider_charges(&order).await == captured(1) { Ok(()) } else { Err("not charged yet".to_owned()) }
    })
    .await;
    assert_eq!(dying.status(&order).await, "pending");
    assert_eq!(dying.events_of(&order).await, []);

    let database = dying.test.database("payments", "payments");
    let provider = Arc::new(TestProvider::new(database.clone(), Duration::ZERO));
    let restarted = Payments::new(database, Providers::new(provider), fast_polling());
    let shutdown = CancellationToken::new();
    let background = tokio::spawn(payments::background(restarted, Jobs::new("payments", shutdown.clone())));
    dying.wait_for_event(&order, "PaymentProcessed", 1).await;
    let charges = dying.provider_charges(&order).await;
    assert_eq!(charges.len(), 1);
    assert_eq!(dying.net(&order).await, "99.00");
    shutdown.cancel();
    background.await.unwrap();
}

#[tokio::test]
async fn a_graceful_shutdown_records_calls_in_progress() {
    let shop =
        Shop::open_with(PaymentsConfig { sweep: Duration::from_secs(3600), ..default_config() }, |provider| provider)
            .await;
    let order = Order::new("pm_test_slow", "2.00");
    shop.request(&order).await;
    eventually(SOON, || async {
        let row = shop
            .owner
            .query_opt("SELECT lease FROM payments.payments WHERE order_id = $1", &[&order.id])
            .await
            .unwrap();
        if row.is_some() { Ok(()) } else { Err("no intent yet".to_owned()) }
    })
    .await;
    let test = shop.close().await;
    let owner = test.owner().await;
    let row = owner.query_one("SELECT status, lease FROM payments.payments", &[]).await.unwrap();
    let (status, lease): (String, Option<uuid::Uuid>) = (row.get("status"), row.get("lease"));
    // A call that had begun is recorded. Otherwise the next process finds the payment.
    assert!(matches!((status.as_str(), lease), ("captured", None) | ("pending", _)), "{status} {lease:?}");
}
