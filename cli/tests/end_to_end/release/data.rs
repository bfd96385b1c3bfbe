//! Data compatibility: the databases of a release migrate, finish their orders in flight, and keep selling.

mod continuous;
mod disputes;
mod people;
mod retries;
mod stock;

use std::time::Duration;

use chrono::{DateTime, Utc};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use service::Role;
use testkit::{connect, eventually};
use uuid::Uuid;

use super::snapshot::Snapshot;
use super::time_shift::{Ids, shift};
use crate::support::after_sale::one_unit;
use crate::support::app::App;
use crate::support::{Client, Shop, Transport, oracle};

const TIMEOUT: Duration = Duration::from_secs(60);
/// The password of every account that `snapshot.py` registers.
const PASSWORD: &str = "an example password";

/// Empties a database. The services' roles belong to the server, so they stay for the dump's grants.
const DROP_SCHEMAS: &str = "DO $$ DECLARE name text; BEGIN
        FOR name IN SELECT nspname FROM pg_namespace WHERE nspname !~ '^(pg_|information_schema$)' LOOP
            EXECUTE format('DROP SCHEMA %I CASCADE', name);
        END LOOP;
    END $$;
    CREATE SCHEMA public";

/// Recreates the daily partitions of `events`, which a dump omits, with the release's own function.
const CREATE_PARTITIONS: &str = "DO $$ DECLARE name regproc; BEGIN
        FOR name IN SELECT oid FROM pg_proc WHERE proname = 'keep_event_partitions' LOOP
            EXECUTE format('SELECT %s(7, 30)', name);
        END LOOP;
    END $$";

/// Wrong results that a release recorded: its version, the recorded text, and the right one.
const CORRECTIONS: &[(&str, &str, &str)] = &[
    // A customer's total included 20.40 that was still due.
    ("0.3.0", r#""amount": "113.70""#, r#""amount": "93.30""#),
    // A swapped unit and a further one on other terms shared a line, at their average price.
    ("0.3.0", r#", {"added": [{"quantity": 2}]}"#, r#", {"added": [{"quantity": 1}, {"quantity": 1}]}"#),
    // A bundle had no weight. Getting that of its contents is a change of the product.
    ("0.5.0", r#"15, "inStock": true, "version": 2"#, r#"15, "inStock": true, "version": 3"#),
];

/// The ends of the recorded lists of permissions that gain REPORTS_READ: those of admins, API keys and the merchant's own
/// roles. The built-in roles do not.
const READERS_OF_REPORTS: [&str; 3] = [r#""SYSTEM_WRITE""#, r#"["ORDERS_READ", "ORDERS_WRITE""#, r#"["ORDERS_READ""#];

/// The API's responses after the release itself had finished the dump's orders.
#[derive(Deserialize)]
struct Recording {
    /// Password of every account.
    password: String,
    responses: Vec<Response>,
    /// Mutations of the release's data that must still succeed.
    #[serde(default)]
    changes: Vec<Response>,
    /// The responses once those have taken effect.
    #[serde(default)]
    outcomes: Vec<Response>,
}

#[derive(Deserialize)]
struct Response {
    email: String,
    query: String,
    data: Value,
}

/// Computes the `derived_ids` of `responses.json`. In each list, an id is the UUIDv5 namespace of the rest.
fn derived_ids(responses: &str) -> Vec<String> {
    let mut responses: Value = serde_json::from_str(responses).expect("JSON");
    let lists: Option<Vec<Vec<Uuid>>> = serde_json::from_value(responses["derived_ids"].take()).expect("lists of ids");
    let derive = |ids: Vec<Uuid>| ids.into_iter().rev().reduce(|name, space| Uuid::new_v5(&space, name.as_bytes()));
    lists.into_iter().flatten().filter_map(derive).map(String::from).collect()
}

/// Restores both dumps as if they had been made just now, and returns the JSON file `recording` with the same times
/// and ids.
async fn restore<T: DeserializeOwned>(shop: &Shop, snapshot: &Snapshot, ids: Ids, recording: &str) -> T {
    let text = load([shop.database.owner_url(), shop.analytics_url()], snapshot, ids, recording).await;
    serde_json::from_str(&text).expect("a recording")
}

/// Like [`restore`], for the URLs of the main and the analytics database.
async fn load(urls: [&str; 2], snapshot: &Snapshot, ids: Ids, recording: &str) -> String {
    let dumped_at = snapshot.json("responses.json")["dumped_at"].take();
    let dumped_at: DateTime<Utc> = serde_json::from_value(dumped_at).expect("a time");
    let now = Utc::now();
    let shifted = |file: &str| shift(&snapshot.text(file), dumped_at.naive_utc(), now.naive_utc(), ids);
    let (old, new) = (derived_ids(&snapshot.text("responses.json")), derived_ids(&shifted("responses.json")));
    let read = |file: &str| old.iter().zip(&new).fold(shifted(file), |text, (old, new)| text.replace(old, new));
    for (url, file) in urls.into_iter().zip(["prost.sql", "analytics.sql"]) {
        let owner = connect(url).await;
        for sql in [DROP_SCHEMAS, &read(file), CREATE_PARTITIONS] {
            owner.batch_execute(sql).await.unwrap_or_else(|error| panic!("restore {file}: {error:?}"));
        }
    }
    let corrections = CORRECTIONS.iter().filter(|(version, ..)| *version == snapshot.version());
    let text = corrections.fold(read(recording), |text, (_, wrong, right)| text.replace(wrong, right));
    let readers = READERS_OF_REPORTS.iter().filter(|_| recording == "responses.json");
    readers.fold(text, |text, end| text.replace(&format!("{end}]"), &format!(r#"{end}, "REPORTS_READ"]"#)))
}

/// Guards against a dump that would pass because it has no unfinished work.
async fn assert_has_unfinished_work(shop: &Shop) {
    let owner = shop.database.owner().await;
    // PENDING and PAYMENT_PROCESSED are never stored: an order passes through them within one transaction.
    assert!(oracle::count(&owner, "SELECT count(DISTINCT status) FROM orders.orders").await >= 9);
    for rows in ["orders.saga_states WHERE status = 'STUCK'", "messaging.messages", "cart.outbox"] {
        assert!(oracle::count(&owner, &format!("SELECT count(*) FROM {rows}")).await > 0, "the dump has no {rows}");
    }
}

async fn log_in(shop: &Shop, email: &str, password: &str) -> Client {
    let login = "mutation($input: LoginUserInput!) { loginUser(input: $input) { token userErrors { message } } }";
    let data = shop.client().graphql(login, json!({"input": {"email": email, "password": password}})).await;
    shop.client().with_token(data["loginUser"]["token"].as_str().unwrap_or_else(|| panic!("{email}: {data}")))
}

async fn changed_responses(shop: &Shop, password: &str, recorded: &[Response]) -> Vec<String> {
    let mut changed = Vec::new();
    for responses in recorded.chunk_by(|one, next| one.email == next.email) {
        let client = log_in(shop, &responses[0].email, password).await;
        for Response { query, data, .. } in responses {
            let current = client.graphql(query, json!({})).await;
            if current != *data {
                changed.push(format!("{query}\n    was {data}\n    is  {current}"));
            }
        }
    }
    changed
}

/// A customer of the release buys one of its products.
async fn buy(shop: &Shop, password: &str) {
    let customer = log_in(shop, "ada@example.com", password).await;
    let found = customer.graphql("{ products(sort: NAME) { edges { node { id } } } }", json!({})).await;
    let product = found["products"]["edges"][0]["node"]["id"].as_str().expect("a product");
    let order = customer.checkout(&customer.cart_with(product, 1).await, "pm_card_visa").await;
    customer.order_in(&order, &["CONFIRMED"], TIMEOUT).await;
}

/// Adds a unit to a confirmed order of the release, and ships it in two parcels. Then refunds it, and one that the release
/// shipped, unit by unit.
async fn ship_and_refund(shop: &Shop) {
    let (admin, owner) = (shop.client().signed_in(Role::Admin), shop.database.owner().await);
    let largest = "SELECT id::text FROM orders.orders WHERE status = $1 ORDER BY total DESC LIMIT 1";
    let confirmed: String = owner.query_one(largest, &[&"CONFIRMED"]).await.expect("a confirmed order").get(0);
    let shipped: String = owner.query_one(largest, &[&"SHIPPED"]).await.expect("a shipped order").get(0);

    let first_product = "SELECT product_id::text FROM orders.order_items WHERE order_id::text = $1 ORDER BY id LIMIT 1";
    let product: String = owner.query_one(first_product, &[&confirmed]).await.expect("a line").get(0);
    admin.mutate("EditOrder", "", json!({"orderId": confirmed, "add": [{"productId": product, "quantity": 1}]})).await;
    let first_unit = one_unit(&admin.items_of(&confirmed).await[0]["id"]);
    for (items, status) in [(first_unit, "PARTIALLY_FULFILLED"), (Value::Null, "FULFILLED")] {
        let input = json!({"orderId": confirmed, "items": items});
        let payload = admin.mutate("CreateFulfillment", "order { fulfillmentStatus }", input).await;
        assert_eq!(payload["order"]["fulfillmentStatus"], status);
    }
    for order in [confirmed, shipped] {
        let mut refunds_shipping = true;
        for item in admin.items_of(&order).await {
            for _ in 0..item["quantity"].as_u64().expect("a quantity") {
                let input = json!({"orderId": order, "items": one_unit(&item["id"]), "restock": true,
                                   "refundShipping": refunds_shipping});
                admin.mutate("RefundOrderItems", "", input).await;
                refunds_shipping = false;
            }
        }
        let sums =
            "SELECT concat_ws(' ', sum(r.amount), sum(r.tax)), concat_ws(' ', o.total, o.tax_total + o.included_tax)
                    FROM orders.orders o JOIN orders.order_refunds r ON r.order_id = o.id
                    WHERE o.id::text = $1 GROUP BY o.id";
        let row = owner.query_one(sums, &[&order]).await.expect("sum the refunds");
        assert_eq!(row.get::<_, &str>(0), row.get::<_, &str>(1), "amount and tax, refunded and paid for {order}");
    }
}

/// The release's sales keep their day, and those of the test provider become test orders, in the reports too.
async fn assert_earlier_sales(shop: &Shop) {
    let (owner, analytics) = (shop.database.owner().await, connect(shop.analytics_url()).await);
    let wrong = "SELECT count(*) FROM orders.sales s JOIN orders.orders o ON o.id = s.order_id
        JOIN payments.payments p ON p.order_id = o.id
        WHERE o.status IN ('SHIPPED', 'DELIVERED')
          AND (s.sold_at <> o.created_at OR s.test <> o.test OR o.test <> (p.provider = 'test' AND p.amount > 0))";
    let reported = "SELECT count(*) FROM reports WHERE name LIKE '%:test'";
    eventually(TIMEOUT, || async {
        match (oracle::count(&owner, wrong).await, oracle::count(&analytics, reported).await) {
            (0, 1..) => Ok(()),
            counts => Err(format!("wrong sales, and test rows in the reports: {counts:?}")),
        }
    })
    .await;
}

async fn migrate_and_sell(version: &str) -> Shop {
    let snapshot = Snapshot::of(version);
    let mut shop = Shop::stopped(Transport::Postgres).await;
    let mut recording: Recording = restore(&shop, &snapshot, Ids::Shifted, "responses.json").await;
    assert_has_unfinished_work(&shop).await;
    let partly_shipped = if version == "0.4.0" { Some(stock::ship_in_part(&shop).await) } else { None };
    let has_disputes = matches!(version, "0.5.0" | "0.6.0");

    shop.run(&["migrate", "up"]);
    if has_disputes {
        assert_read_models_are_filled(&shop).await;
    }
    shop.start_with("all", &[("WEBHOOKS_ALLOW_PRIVATE", "true"), ("ORDERS_RECONCILE_INTERVAL_S", "2")]);
    shop.ready().await;
    // This comes first, because staff can ship as soon as the shop is ready.
    if has_disputes {
        disputes::assert_shipping_is_refused(&shop).await;
    }
    if version == "0.5.0" {
        let owner = shop.database.owner().await;
        let unweighed = "SELECT count(*) FROM catalog.products WHERE is_bundle AND contents_weight IS NULL";
        let is_done = || async { oracle::count(&owner, unweighed).await == 0 };
        eventually(TIMEOUT, || async { is_done().await.then_some(()).ok_or_else(|| unweighed.to_owned()) }).await;
    }
    // The oracle requires empty queues and outboxes, no dead letters, and a final status for every order.
    oracle::holds(&shop, 0, TIMEOUT).await;
    if let Some(order) = &partly_shipped {
        stock::follows_the_release(&shop, order).await;
        recording.responses.retain(|response| !response.query.contains(order));
    }
    snapshot.assert_compatible(&changed_responses(&shop, &recording.password, &recording.responses).await);

    // Later releases record their sales themselves.
    if matches!(version, "0.1.0" | "0.2.0") {
        assert_earlier_sales(&shop).await;
    }

    Box::pin(ship_and_refund(&shop)).await;
    buy(&shop, &recording.password).await;
    snapshot.assert_compatible(&changed_responses(&shop, &recording.password, &recording.changes).await);
    oracle::holds(&shop, 0, TIMEOUT).await;
    snapshot.assert_compatible(&changed_responses(&shop, &recording.password, &recording.outcomes).await);
    shop
}

#[tokio::test]
async fn the_data_of_0_1_0_migrates_and_keeps_selling() {
    Box::pin(migrate_and_sell("0.1.0")).await;
}

#[tokio::test]
async fn the_data_of_0_2_0_migrates_and_keeps_selling() {
    Box::pin(migrate_and_sell("0.2.0")).await;
}

#[tokio::test]
async fn the_data_of_0_3_0_migrates_and_keeps_selling() {
    Box::pin(migrate_and_sell("0.3.0")).await;
}

#[tokio::test]
async fn the_data_of_0_4_0_migrates_and_keeps_selling_and_serving_its_files() {
    let shop = Box::pin(migrate_and_sell("0.4.0")).await;
    assert_serves_download(&shop).await;
}

#[tokio::test]
async fn the_data_of_0_5_0_migrates_and_keeps_selling_with_its_disputes_and_customer_tags() {
    let shop = Box::pin(migrate_and_sell("0.5.0")).await;
    assert_serves_download(&shop).await;
    disputes::ship_anyway(&shop).await;
    assert_apps_get_customer_tags(&shop).await;
}

#[tokio::test]
async fn the_data_of_0_6_0_migrates_and_keeps_selling_with_its_card_holds_and_guest_orders() {
    let shop = Box::pin(migrate_and_sell("0.6.0")).await;
    assert_serves_download(&shop).await;
    disputes::ship_anyway(&shop).await;
    assert_apps_get_customer_tags(&shop).await;
    people::assert_customers_are_joined(&shop).await;
    people::assert_who_reads_reports(&shop).await;
}

/// Cart and orders must not wait for another service of this release.
async fn assert_read_models_are_filled(shop: &Shop) {
    let owner = shop.database.owner().await;
    for rows in [
        "cart.customer_tags, cart.customer_tag_feed WHERE is_complete AND 'ada@example.com' = ANY (keys) AND tags = '{vip,wholesale}'",
        "orders.disputed_orders WHERE cardinality(order_ids) = 3",
    ] {
        assert_eq!(oracle::count(&owner, &format!("SELECT count(*) FROM {rows}")).await, 1, "{rows}");
    }
}

async fn assert_serves_download(shop: &Shop) {
    let query = r#"{ orders(tag: "reviewed") { edges { node { downloads { url } } } } }"#;
    let data = shop.client().signed_in(Role::Admin).graphql(query, json!({})).await;
    let url = data["orders"]["edges"][0]["node"]["downloads"][0]["url"].as_str().expect("a download");
    assert_eq!(shop.client().download(url).await.text().await.expect("a body"), "Steep for two minutes.");
}

/// The release has tagged the customer that [`buy`] logs in as.
async fn assert_apps_get_customer_tags(shop: &Shop) {
    let (app, admin) = (App::start().await, shop.client().signed_in(Role::Admin));
    app.connect(&admin, &["CHECKOUT_RULES"]).await;
    let tags = eventually(TIMEOUT, || async {
        buy(shop, PASSWORD).await;
        let request = app.books().validated.pop().ok_or("the app got no checkout")?;
        Ok(request["customer"]["tags"].clone())
    });
    assert_eq!(tags.await, json!(["vip", "wholesale"]));
}

/// Restores the dumps with their original ids, and migrates them. The shop is stopped.
async fn upgraded(snapshot: &Snapshot) -> (Shop, retries::Recording) {
    let mut shop = Shop::stopped(Transport::Postgres).await;
    let recording: retries::Recording = restore(&shop, snapshot, Ids::Kept, "retries.json").await;
    shop.change_setting("JWT_SECRET", Some(recording.jwt_secret.as_str()));
    shop.run(&["migrate", "up"]);
    (shop, recording)
}

/// Restores the release's backup, and compares it with the [`upgraded`] dump in the basic tables and in `further_rows`.
async fn restore_backup(snapshot: &Snapshot, dumped: &Shop, further_rows: &[&str]) -> Shop {
    let mut shop = Shop::stopped(Transport::Postgres).await;
    shop.change_setting("JWT_SECRET", Some(dumped.setting("JWT_SECRET")));
    shop.run(&["restore", "--yes", &snapshot.path("backup.zip").to_string_lossy()]);

    let (dumped, restored) = (dumped.database.owner().await, shop.database.owner().await);
    let basic_rows = [
        "id, status, total, shipping_address FROM orders.orders",
        "order_id, product_id, quantity, price FROM orders.order_items",
        "order_id FROM orders.sales",
        "id, number FROM orders.invoices",
        "id, status, amount FROM payments.payments",
        "id, name, price, stock_quantity FROM catalog.products",
        "id, email, password_hash FROM users.users",
        "id, status, total FROM cart.carts",
    ];
    for rows in basic_rows.iter().chain(further_rows) {
        let sql = format!("SELECT array_agg(r::text ORDER BY r::text) FROM (SELECT {rows}) r");
        let expected: Vec<String> = dumped.query_one(&sql, &[]).await.expect(rows).get(0);
        assert_eq!(restored.query_one(&sql, &[]).await.expect(rows).get::<_, Vec<String>>(0), expected, "{rows}");
    }
    shop
}

/// A secret is encrypted for its row's id, so it is unreadable in a shop whose ids are shifted.
fn assert_secrets_are_readable(shop: &Shop, count: u32) {
    let status = shop.run(&["secrets", "status"]);
    let encrypted = format!("Encrypted with this key: {count}\n");
    assert!(status.contains(&encrypted) && status.contains("Unreadable: 0\n"), "{status}");
}

fn assert_export_changes_nothing(shop: &Shop, snapshot: &Snapshot, variants: u32) {
    let import = shop.run(&["import", "--yes", &snapshot.path("products.csv").to_string_lossy()]);
    assert!(import.contains(&format!(" 0 changed, {variants} unchanged, 0 skipped")), "{import}");
}

const ROWS_SINCE_0_3_0: [&str; 5] = [
    "id, customer_group_id, revision FROM catalog.price_lists",
    "id, balance FROM payments.gift_cards",
    "id, order_id FROM orders.order_edits",
    "id, email, tags FROM orders.customers",
    "id, total FROM orders.imported_orders",
];
const ROWS_SINCE_0_4_0: [&str; 6] = [
    "id, rating, status, reply FROM catalog.reviews",
    "id, product_id, upload_id FROM catalog.product_files",
    "file, md5(bytes) FROM catalog.pictures",
    "id, slug, markdown FROM cart.posts",
    "id, name, capabilities FROM payments.apps",
    // A restore cancels the other reminders.
    "id, kind, email FROM orders.reminders WHERE mail_id IS NOT NULL OR kind = 'back_in_stock'",
];
const ROWS_SINCE_0_5_0: [&str; 11] = [
    "customer_id, keys, tags FROM cart.customer_tags",
    "unnest(order_ids) FROM orders.disputed_orders",
    "id, name, sells_online, address FROM catalog.locations",
    "product_id, location_id, on_hand FROM catalog.stock_levels",
    "id, change, kind FROM catalog.stock_movements",
    "id, quantity FROM catalog.incoming_stock",
    "bundle_id, component_id, quantity FROM catalog.bundle_components",
    "id, status, delivery_status, md5(pdf) FROM orders.labels",
    "payment_id, reference, status FROM payments.disputes",
    "file, md5(content) FROM cart.fonts",
    "issuer, subject, user_id FROM users.identities",
];
const ROWS_SINCE_0_6_0: [&str; 7] = [
    "id, hold, hold_lost, was_held FROM orders.orders",
    "id, may_hold, held FROM payments.payments",
    "order_id, product_id, shipped FROM orders.stock_moves",
    "product_id, location_id FROM catalog.stock_counts",
    "customer_id FROM orders.tag_changes",
    "user_id, is_proven FROM users.identities",
    "id, email_verified, closed_on_request, permissions FROM users.users",
];

/// This snapshot has no product export.
async fn restore_and_retry_0_2_0() {
    let snapshot = Snapshot::of("0.2.0");
    let (dumped, recording) = Box::pin(upgraded(&snapshot)).await;
    Box::pin(restore_backup(&snapshot, &dumped, &[])).await;
    Box::pin(retries::repeat(&snapshot, dumped, &recording)).await;
}

/// Checks the backup with its secrets, the product export and the retries. They share one upgrade of the dumps.
async fn restore_and_retry(version: &str, further_rows: &[&str], secrets: u32, variants: u32) {
    let snapshot = Snapshot::of(version);
    let (dumped, recording) = Box::pin(upgraded(&snapshot)).await;
    let restored = Box::pin(restore_backup(&snapshot, &dumped, further_rows)).await;
    assert_secrets_are_readable(&restored, secrets);
    assert_export_changes_nothing(&restored, &snapshot, variants);
    Box::pin(retries::repeat(&snapshot, dumped, &recording)).await;
}

#[tokio::test]
async fn the_backup_the_export_and_the_retries_of_a_release_match_its_dump() {
    let rows_of_0_4_0 = [&ROWS_SINCE_0_3_0[..], &ROWS_SINCE_0_4_0].concat();
    let rows_of_0_5_0 = [&rows_of_0_4_0[..], &ROWS_SINCE_0_5_0].concat();
    Box::pin(restore_and_retry("0.6.0", &[&rows_of_0_5_0[..], &ROWS_SINCE_0_6_0].concat(), 14, 17)).await;
    if testkit::is_exhaustive() {
        Box::pin(restore_and_retry("0.5.0", &rows_of_0_5_0, 14, 17)).await;
        Box::pin(restore_and_retry("0.4.0", &rows_of_0_4_0, 10, 14)).await;
        Box::pin(restore_and_retry("0.3.0", &ROWS_SINCE_0_3_0, 6, 10)).await;
        Box::pin(restore_and_retry_0_2_0()).await;
    }
}

/// Each release has its own test of migration, so that they run in parallel.
#[test]
fn every_snapshot_has_data_tests() {
    let mut versions: Vec<String> = Snapshot::all().iter().map(Snapshot::version).collect();
    versions.sort_unstable();
    assert_eq!(
        versions,
        ["0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0"],
        "add the release's tests to data.rs and data/continuous.rs"
    );
}
