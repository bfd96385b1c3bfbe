//! Compensation: fails each step of the order saga and repeats each compensation.

use std::time::Duration;

use serde_json::Value;
use service::Role;
use testkit::eventually;
use uuid::Uuid;

use crate::event_flow::messages::{place_sample_orders, state_without_events};
use crate::support::{Client, Shop, Transport, oracle};

const SOON: Duration = Duration::from_secs(60);

/// Each compensation, and the rows that record its reply.
const COMPENSATIONS: [(&str, &str); 3] = [
    ("RefundRequested", "payments.events WHERE event_type = 'PaymentRefunded'"),
    ("ReleaseRequested", "catalog.events WHERE event_type = 'StockReleased'"),
    ("ReopenRequested", "cart.events WHERE event_type = 'CartReopened'"),
];

/// Makes every charge fail with an unknown outcome.
const BREAK_PROVIDER: &str = "CREATE FUNCTION public.fail() RETURNS trigger LANGUAGE plpgsql AS
        'BEGIN RAISE ''the provider is down''; END';
    CREATE TRIGGER fail BEFORE INSERT ON payments.test_provider_charges FOR EACH ROW
        EXECUTE FUNCTION public.fail()";

/// Repeats each compensation of this type under a new event id, as orders does after a timeout. Returns their number.
pub async fn repeat_compensation(shop: &Shop, event_type: &str) -> i64 {
    let sql = "SELECT DISTINCT ON (aggregate_id) exchange, routing_key, envelope::text
               FROM orders.events WHERE event_type = $1";
    let rows = shop.database.owner().await.query(sql, &[&event_type]).await.expect("read the compensations");
    for row in &rows {
        let mut envelope: Value = serde_json::from_str(row.get(2)).expect("JSON");
        envelope["event_id"] = Uuid::now_v7().to_string().into();
        shop.publish(row.get(0), &[(row.get(1), &envelope.to_string())]).await;
    }
    i64::try_from(rows.len()).expect("a few")
}

/// Waits until the order is compensated, and checks its failure code.
async fn is_compensated(shopper: &Client, order: &str, code: &str) {
    let order = shopper.order_in(order, &["COMPENSATED"], SOON).await;
    assert_eq!(order["failureCode"], code, "{order}");
}

/// Causes a stock refusal, a declined payment, a cancellation, and a payment that stays unanswered until the order
/// expires.
async fn each_step_fails(shop: &Shop) {
    let last = shop.client().signed_in(Role::Admin).create_product("The last cup", "6.00", 1).await;
    let shopper = shop.client().signed_in(Role::User);
    let cart = shopper.cart_with(&last, 2).await;
    let refused = shopper.checkout(&cart, "pm_card_visa").await;
    is_compensated(&shopper, &refused, "OUT_OF_STOCK").await;
    place_sample_orders(shop).await;

    let owner = shop.database.owner().await;
    owner.batch_execute(BREAK_PROVIDER).await.expect("break the provider");
    let cart = shopper.cart_with(&last, 1).await;
    let late = shopper.checkout(&cart, "pm_card_visa").await;
    shopper.order_in(&late, &["INVENTORY_RESERVED"], SOON).await;
    let expire = "UPDATE orders.saga_states SET expires_at = now() WHERE order_id = $1";
    let id: Uuid = late.parse().expect("an id");
    owner.execute(expire, &[&id]).await.expect("expire the order");
    shopper.order_in(&late, &["FAILED"], SOON).await;
    let repair = "DROP TRIGGER fail ON payments.test_provider_charges";
    owner.batch_execute(repair).await.expect("repair the provider");
    is_compensated(&shopper, &late, "EXPIRED").await;
}

#[tokio::test]
async fn every_failed_step_is_compensated_and_repeats_change_nothing() {
    let shop = Shop::in_one_process(Transport::Postgres).await;
    each_step_fails(&shop).await;
    oracle::holds(&shop, 0, SOON).await;
    let before = state_without_events(&shop).await;

    let owner = shop.database.owner().await;
    for (compensation, replies) in COMPENSATIONS {
        let count = format!("SELECT count(*) FROM {replies}");
        let before_repeat = oracle::count(&owner, &count).await;
        let repeated = repeat_compensation(&shop, compensation).await;
        assert!(repeated > 0, "no {compensation} was published");
        eventually(SOON, || async {
            match oracle::count(&owner, &count).await - before_repeat {
                again if again == repeated => Ok(()),
                again => Err(format!("{compensation}: {again} replies to {repeated} repeats")),
            }
        })
        .await;
    }
    oracle::holds(&shop, 0, SOON).await;
    assert_eq!(state_without_events(&shop).await, before, "repeated compensations change nothing");
}
