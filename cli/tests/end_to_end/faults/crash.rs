//! Crash recovery: after kill -9 during eighty checkouts, every order finishes and the invariants hold.

mod discounts;
mod hosted;
mod invoices;
mod labels;
mod providers;
mod webhooks;

use std::cell::Cell;
use std::time::Duration;

use crate::faults::chaos::after_sale::{mutate, process_return, ship};
use crate::faults::chaos::stockroom::Stockroom;
use crate::faults::compensation::repeat_compensation;
use crate::support::after_sale::one_unit;
use crate::support::shop::SERVICES;
use crate::support::{Client, Shop, Transport, oracle};
use rand::SeedableRng;
use rand::rngs::SmallRng;
use serde_json::json;
use service::Role;
use tokio::task::JoinSet;

const ORDERS: usize = 80;
const UNITS: u32 = 60;
const BUNDLE_ORDERS: u64 = 6;
/// CONTRACT: every interrupted order ends within 60 s of the services being ready again.
const RECOVERY: Duration = Duration::from_secs(60);

/// Starts checkouts that retry through faults. Each returns its acknowledged order.
async fn shoppers(shop: &Shop) -> JoinSet<String> {
    let product = shop.client().signed_in(Role::Admin).create_product("Crash test", "3.00", UNITS).await;
    let mut shoppers = JoinSet::new();
    for number in 0..ORDERS {
        let (shopper, product) = (shop.client().signed_in(Role::User), product.clone());
        shoppers.spawn(async move { buy(&shopper, &product, number).await });
    }
    shoppers
}

/// Starts orders of three bundles, which staff ship, write off and take back while they count the goods.
async fn stockroom_work(shop: &Shop) -> JoinSet<()> {
    let admin = shop.client().signed_in(Role::Admin);
    let parts = [admin.create_product("Cup", "1.00", 200).await, admin.create_product("Lid", "1.00", 200).await];
    let stockroom = Stockroom::open(&admin, &parts, None).await;
    let mut work = JoinSet::new();
    for seed in 0..BUNDLE_ORDERS {
        let (admin, stockroom) = (admin.clone(), stockroom.clone());
        let shopper = admin.signed_in(Role::User);
        let cart = shopper.cart_with(&stockroom.bundle, 3).await;
        work.spawn(async move {
            let random = &mut SmallRng::seed_from_u64(seed);
            let order = check_out(&shopper, &cart, "pm_card_visa", "bundles").await;
            let found = testkit::eventually(RECOVERY * 2, || async {
                let query = "query($id: ID!) { order(id: $id) { status items { id } } }";
                let found = shopper.try_graphql(query, json!({"id": order})).await?;
                if found["order"]["status"] == "CONFIRMED" { Ok(found) } else { Err(found.to_string()) }
            })
            .await;
            let unit = json!({"orderId": order, "items": one_unit(&found["order"]["items"][0]["id"])});
            stockroom.work(&admin, random).await;
            assert!(ship(&admin, unit.clone(), &stockroom, random).await.is_object(), "order {order} did not ship");
            stockroom.work(&admin, random).await;
            let write_off = json!({"orderId": order, "items": unit["items"], "restock": false});
            mutate(&admin, "CancelOrderItems", "", write_off, random).await;
            let request = json!({"orderId": order, "items": unit["items"], "reason": "DAMAGED"});
            let requested = mutate(&shopper, "RequestReturn", "return { id }", request, random).await;
            Box::pin(process_return(&admin, &requested["return"]["id"], &stockroom, random)).await;
        });
    }
    work
}

async fn buy(shopper: &Client, product: &str, number: usize) -> String {
    let method = if number.is_multiple_of(10) { "pm_card_chargeDeclined" } else { "pm_card_visa" };
    let key = format!("checkout {number}");
    let cart = retry(|| async {
        let data = shopper
            .try_graphql(
                "mutation($input: AddToCartInput!) { addToCart(input: $input) { cart { id } } }",
                serde_json::json!({"input": {"productId": product, "quantity": 1}}),
            )
            .await?;
        data["addToCart"]["cart"]["id"].as_str().map(str::to_owned).ok_or_else(|| data.to_string())
    })
    .await;
    check_out(shopper, &cart, method, &key).await
}

async fn check_out(shopper: &Client, cart: &str, method: &str, key: &str) -> String {
    retry(|| async {
        let payload = shopper.try_checkout(cart, method, Some(key)).await?;
        payload["order"]["id"].as_str().map(str::to_owned).ok_or_else(|| payload.to_string())
    })
    .await
}

async fn retry<F: Future<Output = Result<String, String>>>(request: impl FnMut() -> F) -> String {
    testkit::eventually(Duration::from_secs(90), request).await
}

/// Asserts that every acknowledged order exists and has finished, and that the oracle holds.
async fn settles(shop: &Shop, shoppers: JoinSet<String>) {
    let promised = shoppers.join_all().await;
    oracle::holds(shop, 0, RECOVERY).await;
    let owner = shop.database.owner().await;
    let ids: Vec<uuid::Uuid> = promised.iter().map(|id| id.parse().expect("an id")).collect();
    let row = owner
        .query_one(
            "SELECT count(*) AS found, count(*) FILTER (WHERE status = 'CONFIRMED') AS confirmed FROM orders.orders WHERE id = ANY ($1)",
            &[&ids],
        )
        .await
        .expect("count orders");
    assert_eq!(row.get::<_, i64>("found"), ORDERS as i64, "an acknowledged order is missing");
    // A declined buyer's brief reservation may fail another order, but stock is never oversold.
    let confirmed = row.get::<_, i64>("confirmed");
    assert!((i64::from(UNITS) - (ORDERS / 10) as i64..=i64::from(UNITS)).contains(&confirmed), "{confirmed} confirmed");
}

/// Waits until at least this many orders are stored.
async fn wait_for_orders(shop: &Shop, orders: i64) {
    wait_for_rows(shop, "orders.orders", orders).await;
}

async fn wait_for_rows(shop: &Shop, table: &str, rows: i64) {
    let owner = shop.database.owner().await;
    testkit::eventually(Duration::from_secs(60), || async {
        let stored = oracle::count(&owner, &format!("SELECT count(*) FROM {table}")).await;
        if stored >= rows { Ok(()) } else { Err(format!("{stored} rows in {table}")) }
    })
    .await;
}

async fn every_service_is_killed(transport: Transport) {
    let mut shop = Shop::in_processes(transport).await;
    let (work, shoppers) = (stockroom_work(&shop).await, shoppers(&shop).await);
    for (round, service) in SERVICES.iter().enumerate() {
        wait_for_orders(&shop, 8 * round as i64).await;
        shop.crash(service);
        shop.start(service);
    }
    // These kills hit the reports of parcels, and the restocks.
    for (table, service) in [("orders.fulfillments", "products"), ("orders.returns", "orders")] {
        wait_for_rows(&shop, table, 2).await;
        shop.crash(service);
        shop.start(service);
    }
    shop.ready().await;
    work.join_all().await;
    settles(&shop, shoppers).await;
}

#[tokio::test]
async fn orders_survive_a_kill_of_each_service_on_postgres() {
    every_service_is_killed(Transport::Postgres).await;
}

#[tokio::test]
async fn orders_survive_a_kill_of_each_service_on_rabbitmq() {
    every_service_is_killed(Transport::Rabbit).await;
}

#[tokio::test]
async fn a_shutdown_under_load_loses_nothing() {
    let mut shop = Shop::in_one_process(Transport::Postgres).await;
    let shoppers = shoppers(&shop).await;
    wait_for_orders(&shop, 24).await;
    shop.end("all", nix::sys::signal::Signal::SIGTERM);
    shop.start("all");
    shop.ready().await;
    settles(&shop, shoppers).await;
}

/// Longer than the first two retry delays, so a consumer that blamed the message would dead-letter it.
const OUTAGE_S: u64 = 15;

#[tokio::test]
async fn a_database_outage_creates_no_dead_letters() {
    let shop = Shop::on_own_postgres(Transport::Rabbit).await;
    let shoppers = shoppers(&shop).await;
    wait_for_orders(&shop, 24).await;
    let postgres = shop.postgres.as_ref().expect("a private PostgreSQL");
    postgres.kill();
    // A fixed sleep, because the length of the outage is the subject of the test.
    tokio::time::sleep(Duration::from_secs(OUTAGE_S)).await;
    postgres.revive().await;
    shop.ready().await;
    settles(&shop, shoppers).await;
    a_checkout_without_a_key_survives_the_loss_of_its_connection(&shop).await;
}

/// Blocks each checkout in its last statements.
pub(super) const LOCK_CHECKOUTS: &str = "BEGIN; LOCK cart.saga_states IN SHARE MODE";

/// Waits until [`LOCK_CHECKOUTS`] blocks a checkout, and returns the id of its server process.
pub(super) async fn blocked_checkout(owner: &tokio_postgres::Client) -> i32 {
    let sql = "SELECT pid FROM pg_stat_activity
               WHERE wait_event_type = 'Lock' AND query LIKE '%INSERT INTO saga_states%' AND application_name = 'prost-cart'";
    testkit::eventually(RECOVERY, || async {
        let rows = owner.query(sql, &[]).await.expect("read the activity");
        rows.first().map(|row| row.get(0)).ok_or_else(|| "no checkout is blocked".to_owned())
    })
    .await
}

async fn a_checkout_without_a_key_survives_the_loss_of_its_connection(shop: &Shop) {
    let product = shop.client().signed_in(Role::Admin).create_product("Interrupted", "3.00", 1).await;
    let shopper = shop.client().signed_in(Role::User);
    let cart = shopper.cart_with(&product, 1).await;
    let (locker, owner) = (shop.database.owner().await, shop.database.owner().await);
    locker.batch_execute(LOCK_CHECKOUTS).await.expect("lock the checkouts");
    let interrupt = async {
        let pid = blocked_checkout(&owner).await;
        owner.execute("SELECT pg_terminate_backend($1, 5000)", &[&pid]).await.expect("end the connection");
        locker.batch_execute("COMMIT").await.expect("unlock");
    };
    let (order, ()) = tokio::join!(shopper.checkout(&cart, "pm_card_visa"), interrupt);
    shopper.order_in(&order, &["CONFIRMED"], RECOVERY).await;
}

/// Consecutive failures of one refund.
const FAILURES: i64 = 50;

/// Makes the provider fail fifty times, and removes the delay between attempts.
const FAIL: &str = "CREATE SEQUENCE public.failures;
    GRANT USAGE ON SEQUENCE public.failures TO PUBLIC;
    CREATE FUNCTION public.fail() RETURNS trigger LANGUAGE plpgsql AS $$
        BEGIN IF nextval('public.failures') <= 50 THEN RAISE 'the provider is down'; END IF; RETURN NEW; END $$;
    CREATE TRIGGER fail BEFORE INSERT ON payments.test_provider_refunds FOR EACH ROW EXECUTE FUNCTION public.fail();
    CREATE FUNCTION public.hurry() RETURNS trigger LANGUAGE plpgsql AS $$
        BEGIN NEW.next_attempt_at := now(); RETURN NEW; END $$;
    CREATE TRIGGER hurry BEFORE UPDATE ON payments.refunds FOR EACH ROW WHEN (NEW.lease IS NULL)
        EXECUTE FUNCTION public.hurry();";

#[tokio::test]
async fn a_refund_succeeds_once_after_fifty_failures_and_kills_of_orders() {
    let mut shop = Shop::in_processes(Transport::Postgres).await;
    let product = shop.client().signed_in(Role::Admin).create_product("Returned", "3.00", 1).await;
    let shopper = shop.client().signed_in(Role::User);
    let cart = shopper.cart_with(&product, 1).await;
    let order = shopper.checkout(&cart, "pm_card_visa").await;
    shopper.order_in(&order, &["CONFIRMED"], RECOVERY).await;
    let owner = shop.database.owner().await;
    owner.batch_execute(FAIL).await.expect("let refunds fail");
    let cancel = "mutation($input: CancelOrderInput!) { cancelOrder(input: $input) { order { status } } }";
    shopper.graphql(cancel, serde_json::json!({"input": {"id": order}})).await;
    let seen = Cell::new(-1);
    for failures in [5, 15, 30, FAILURES] {
        testkit::eventually(RECOVERY, || async {
            let failed = oracle::count(&owner, "SELECT coalesce(max(attempts), 0)::bigint FROM payments.refunds").await;
            if failed > seen.replace(failed) {
                // Wakes the refund worker.
                repeat_compensation(&shop, "RefundRequested").await;
            }
            if failed >= failures { Ok(()) } else { Err(format!("the refund failed {failed} times")) }
        })
        .await;
        shop.crash("orders");
        shop.start("orders");
    }
    shop.ready().await;
    shopper.order_in(&order, &["CANCELLED"], RECOVERY).await;
    oracle::holds(&shop, 0, RECOVERY).await;
    let back = "SELECT count(*) FROM payments.refunds WHERE status = 'succeeded' AND attempts >= 50";
    assert_eq!(oracle::count(&owner, back).await, 1, "one refund succeeds after all failures");
    assert_eq!(oracle::count(&owner, "SELECT count(*) FROM payments.refunds").await, 1);
    assert_eq!(oracle::count(&owner, "SELECT count(*) FROM payments.test_provider_refunds").await, 1);
}
