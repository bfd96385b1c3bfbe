//! The stock on hand of an upgraded 0.4.0 shop, also while a process of that release still writes.

use super::TIMEOUT;
use crate::support::{Shop, oracle};

/// The dump's paid order of three red mugs, of which none has shipped.
const ORDER: &str =
    "SELECT order_id::text FROM orders.order_items WHERE sku = 'MUG-RED' AND quantity = 3 AND cancelled = 0";
const MUG: &str = "SELECT id::text FROM catalog.products WHERE sku = 'MUG-RED'";

/// Returns the statements with which 0.4.0 stores a parcel of one unit.
fn parcel(order: &str, number: u32) -> String {
    format!(
        "WITH parcel AS (INSERT INTO orders.fulfillments (id, order_id, number)
                         VALUES (gen_random_uuid(), '{order}', {number}) RETURNING id)
         INSERT INTO orders.fulfillment_items (fulfillment_id, product_id, quantity)
         SELECT parcel.id, product_id, 1 FROM parcel, orders.order_items WHERE order_id = '{order}';
         UPDATE orders.order_items SET shipped = shipped + 1 WHERE order_id = '{order}';
         UPDATE orders.orders SET has_parcels = true, version = version + 1 WHERE id = '{order}'"
    )
}

/// The dump has no partly shipped order, so this makes one before the upgrade. Returns its id.
pub async fn ship_in_part(shop: &Shop) -> String {
    let owner = shop.database.owner().await;
    let order: String = owner.query_one(ORDER, &[]).await.expect("one such order").get(0);
    owner.batch_execute(&format!("SET search_path = orders; {}", parcel(&order, 1))).await.expect("ship a unit");
    order
}

pub async fn follows_the_release(shop: &Shop, order: &str) {
    let (admin, owner) = (shop.client().signed_in(service::Role::Admin), shop.database.owner().await);
    let mug: String = owner.query_one(MUG, &[]).await.expect("the mug").get(0);
    // Of 100 mugs, three have shipped, and one of those came back.
    admin.wait_for_stock(&mug, [98, 17, 81]).await;

    owner.batch_execute(&format!("SET search_path = orders; {}", parcel(order, 2))).await.expect("ship a unit");
    admin.wait_for_stock(&mug, [97, 16, 81]).await;
    // The recorded responses expect the available stock, so the second change restores it.
    for (available, change) in [(70, -11), (81, 11)] {
        let set_stock = format!(
            "SET search_path = catalog;
             UPDATE products SET stock_quantity = {available}, change_position = NULL WHERE id = '{mug}';
             INSERT INTO inventory_history (id, product_id, change, stock_quantity, reason, actor)
             VALUES (gen_random_uuid(), '{mug}', {change}, {available}, 'Counted', 'seed')"
        );
        owner.batch_execute(&set_stock).await.expect("set the stock");
        admin.wait_for_stock(&mug, [available + 16, 16, available]).await;
    }
    oracle::holds(shop, 0, TIMEOUT).await;
}
