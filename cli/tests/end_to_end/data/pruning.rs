//! Order retention: old orders are deleted with their stock reservations, unless money is still owed. A deleted
//! product keeps its files only for orders.

use std::time::Duration;

use serde_json::json;
use service::Role;
use testkit::{eventually, id_of_days_ago};
use tokio_postgres::Client;

use crate::support::{self, Shop, oracle};

const SOON: Duration = Duration::from_secs(60);

/// Settings that keep orders for a year and check them continuously.
pub const SETTINGS: &[(&str, &str)] = &[("ORDERS_KEPT_DAYS", "365"), ("ORDERS_RECONCILE_INTERVAL_S", "1")];

/// Returns SQL that ages an order and its payment by over a year. Ids contain a timestamp, so it also replaces the id
/// everywhere.
pub fn aged(order: &str) -> String {
    let (old, then) = (id_of_days_ago(366), "now() - interval '366 days'");
    format!(
        "SET session_replication_role = replica;
         UPDATE orders.orders SET id = '{old}', created_at = {then}, updated_at = {then} WHERE id = '{order}';
         UPDATE payments.payments SET updated_at = {then} WHERE order_id = '{order}';
         DO $$ DECLARE part regclass; BEGIN
             FOR part IN SELECT oid FROM pg_class JOIN pg_attribute ON attrelid = oid
                 WHERE relkind = 'r' AND attname = 'order_id'
             LOOP EXECUTE format('UPDATE %s SET order_id = %L WHERE order_id = %L', part, '{old}', '{order}'); END LOOP;
         END $$;"
    )
}

async fn until_left(owner: &Client, orders: i64, past_sales: i64) {
    let sql = "SELECT ARRAY[(SELECT count(*) FROM orders.orders), (SELECT count(*) FROM catalog.order_holds),
        coalesce((SELECT quantity FROM catalog.past_sales), 0)]";
    eventually(SOON, || async {
        let left: Vec<i64> = owner.query_one(sql, &[]).await.expect("count").get(0);
        if left == [orders, orders, past_sales] { Ok(()) } else { Err(format!("orders, holds, past sales: {left:?}")) }
    })
    .await;
}

/// Deletes a sold product and two others, each with a file.
async fn only_unsold_files_are_pruned(admin: &support::Client, owner: &Client, sold: &str) {
    let (recent, unsold) = (admin.create_product("New", "1.00", 1).await, admin.create_product("Old", "1.00", 1).await);
    let mut files = Vec::new();
    for id in [sold, &recent, &unsold] {
        files.push(format!("/downloads/product-files/{}", admin.attach_file(id, "Book.pdf", b"Tea").await));
        admin.mutate("DeleteProduct", "", json!({"id": id})).await;
    }
    let age = format!("UPDATE catalog.products SET deleted_at = now() - interval '25 hours' WHERE id <> '{recent}'");
    owner.batch_execute(&age).await.expect("a day passes");
    eventually(SOON, || async {
        let status = admin.download(&files[2]).await.status();
        if status == 404 { Ok(()) } else { Err(status.to_string()) }
    })
    .await;
    for kept in &files[..2] {
        assert_eq!(admin.download(kept).await.status(), 200);
    }
}

#[tokio::test]
async fn an_old_order_is_deleted_once_its_payment_is_settled() {
    let shop = Shop::with_settings(SETTINGS, None).await;
    let (admin, shopper) = (shop.client().signed_in(Role::Admin), shop.client().signed_in(Role::User));
    let tea = admin.create_product("Sencha", "1.00", 50).await;
    let shipped = async |quantity| {
        let order = shopper.checkout(&shopper.cart_with(&tea, quantity).await, "pm_card_visa").await;
        shopper.order_in(&order, &["CONFIRMED"], SOON).await;
        let ship = "mutation($id: ID!) { shipOrder(input: {id: $id}) { userErrors { code } } }";
        admin.graphql(ship, json!({ "id": order })).await;
        order
    };
    let [settled, unpaid, refund_due, touched] =
        [shipped(1).await, shipped(2).await, shipped(4).await, shipped(8).await];
    oracle::holds(&shop, 0, SOON).await;

    let owner = shop.database.owner().await;
    only_unsold_files_are_pruned(&admin, &owner, &tea).await;
    let year = [&settled, &unpaid, &refund_due, &touched].map(|order| aged(order)).concat();
    let troubles = format!(
        "UPDATE payments.payments SET status = 'declined', captured = 0 WHERE id = '{unpaid}';
         INSERT INTO payments.refunds (id, payment_id, amount, currency, reason, status)
             VALUES (gen_random_uuid(), '{refund_due}', 2, 'EUR', 'broken', 'failed'),
                    (gen_random_uuid(), '{refund_due}', 1, 'EUR', 'late', 'succeeded');
         UPDATE payments.payments SET updated_at = now() WHERE id = '{touched}'"
    );
    owner.batch_execute(&(year + &troubles)).await.expect("a year passes");
    until_left(&owner, 3, 1).await;

    let settle = "UPDATE payments.refunds SET amount = 2;
        UPDATE payments.payments SET status = 'captured', captured = amount, updated_at = now() - interval '31 days'";
    owner.batch_execute(settle).await.expect("all is settled");
    until_left(&owner, 0, 15).await;
}
