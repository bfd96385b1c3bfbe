//! The oracle's own books of the stock. They start from the orders, and use none of the products service's totals.

use serde_json::{Value, json};
use service::{Claims, Role, TokenKeys};
use tokio_postgres::Client;

use crate::support::Shop;
use crate::support::client::http;

/// Defines `units`: each order's totals per variant, with bundles replaced by their contents as sold. Releases before
/// 0.2.0 stored no parcels, so a shipped order counts as shipped in full.
macro_rules! with_units {
    () => {
        "WITH units AS (
             SELECT o.id AS order_id, o.status, o.status IN ('CONFIRMED', 'SHIPPED', 'DELIVERED') AS is_sold,
                    coalesce((part ->> 'product_id')::uuid, i.product_id) AS product_id,
                    sum(n * i.quantity) AS ordered, sum(n * i.cancelled) AS cancelled,
                    sum(n * CASE WHEN o.status IN ('SHIPPED', 'DELIVERED') THEN i.quantity - i.cancelled ELSE i.shipped END) AS shipped,
                    sum(n * i.restocked) AS restocked, sum(n * i.written_off) AS written_off
             FROM orders.orders o JOIN orders.order_items i ON i.order_id = o.id
             LEFT JOIN catalog.order_holds h ON h.order_id = o.id
             LEFT JOIN LATERAL jsonb_path_query(h.bundles, '$[*] ? (@.product_id == $id).components[*]',
                                                jsonb_build_object('id', i.product_id)) AS part ON true
             CROSS JOIN LATERAL coalesce((part ->> 'quantity')::int, 1) AS n
             WHERE NOT (o.entered_by IS NOT NULL AND i.sku IS NULL) -- a custom line
             GROUP BY 1, 2, 3, 4) "
    };
}
pub(super) use with_units;

/// Defines `books`: each variant's committed units, and those on hand at all locations together.
///
/// Cancelled units that were not restocked are written off, so shipped + cancelled - restocked have left. Units that were
/// sold untracked were never received: they count as on hand only while they are committed. The history repeats the
/// write-offs of a cancelled order, and is their only record once the order is deleted.
macro_rules! with_books {
    () => {
        concat!(
            with_units!(),
            ", entries (product_id, on_hand, committed) AS (
                 SELECT product_id, change, 0::bigint FROM catalog.inventory_history WHERE NOT has_movements
                     AND reason NOT IN (SELECT 'refunded without restocking, order ' || id FROM orders.orders)
                 UNION ALL SELECT product_id, change, 0 FROM catalog.stock_movements WHERE order_id IS NULL OR kind = 'counted'
                 UNION ALL SELECT product_id, -quantity, 0 FROM catalog.past_sales
                 UNION ALL SELECT product_id, CASE WHEN r.id IS NULL THEN unshipped ELSE u.restocked - shipped - cancelled END, unshipped
                 FROM units u LEFT JOIN catalog.inventory_reservations r USING (order_id, product_id),
                 LATERAL (SELECT CASE WHEN is_sold THEN ordered - shipped - cancelled ELSE 0 END AS unshipped) rest),
             books AS (
                 SELECT p.id, coalesce(sum(on_hand), 0)::bigint AS on_hand, coalesce(sum(committed), 0)::bigint AS committed
                 FROM catalog.products p LEFT JOIN entries ON product_id = p.id GROUP BY p.id) "
        )
    };
}

/// These rules assume that the others hold.
pub const RULES: &[(&str, &str)] = &[
    (
        "no stock report is waiting",
        "SELECT order_id::text FROM orders.stock_reports UNION ALL SELECT 'the backfill' FROM catalog.stock_backfill",
    ),
    (
        "committed = the unshipped units of confirmed orders, per product",
        concat!(
            with_books!(),
            "SELECT concat_ws(' ', id, stated, 'for', committed) FROM books, catalog.committed_units(id) AS stated
             WHERE stated <> committed"
        ),
    ),
    (
        "on hand = receipts + counts + adjustments - parcels + restocked returns - write-offs, per product",
        concat!(
            with_books!(),
            "SELECT concat_ws(' ', id, stated, 'for', on_hand) FROM books JOIN catalog.products p USING (id),
             LATERAL (SELECT stock_quantity + catalog.committed_units(p.id) + coalesce(sum(s.on_hand), 0) AS stated
                      FROM catalog.stock_levels s JOIN catalog.locations l ON l.id = location_id
                      WHERE product_id = p.id AND NOT sells_online) everywhere
             WHERE stated <> on_hand"
        ),
    ),
    (
        "a further location has the units of its movements",
        "SELECT product_id || ' at ' || location_id FROM (
             SELECT product_id, location_id, change FROM catalog.stock_movements
             WHERE location_id IN (SELECT id FROM catalog.locations WHERE NOT is_default)
             UNION ALL SELECT product_id, location_id, -on_hand FROM catalog.stock_levels) entries
         GROUP BY product_id, location_id HAVING sum(change) <> 0",
    ),
];

const COUNTED: &str = concat!(
    with_books!(),
    "SELECT id::text, on_hand, committed FROM books JOIN catalog.products USING (id) WHERE deleted_at IS NULL AND NOT is_bundle"
);

/// Compares the books with `GET /stock`. While the products service is stopped, only the rules apply.
pub async fn agrees_with_api(shop: &Shop, owner: &Client) -> Result<(), String> {
    let keys = TokenKeys::new(shop.setting("JWT_SECRET"), None).expect("a valid secret");
    let token =
        keys.sign(&Claims::new(domain::UserId::new(), "oracle@example.com", "oracle", Role::Admin)).expect("sign");
    let (http, books) = (http(), owner.query(COUNTED, &[]).await.map_err(|error| format!("the books: {error:?}"))?);
    for rows in books.chunks(100) {
        let ids: Vec<&str> = rows.iter().map(|row| row.get("id")).collect();
        let request = http.get(format!("{}/stock?ids={}", shop.url("products"), ids.join(",")));
        let stocks: Vec<Value> =
            match request.bearer_auth(token.reveal()).send().await.and_then(|it| it.error_for_status()) {
                Ok(response) => response.json().await.map_err(|error| error.to_string())?,
                Err(error) if error.is_connect() => return Ok(()),
                Err(error) => return Err(error.to_string()),
            };
        for (row, id) in rows.iter().zip(ids) {
            let stock = stocks.iter().find(|stock| stock["product_id"] == id).unwrap_or(&Value::Null);
            let number = |value: &Value| value.as_i64().unwrap_or_default();
            let on_hand: i64 = stock["levels"].as_array().into_iter().flatten().map(|it| number(&it["on_hand"])).sum();
            let available = number(&stock["on_hand"]) - row.get::<_, i64>("committed");
            let expected = json!([row.get::<_, i64>("on_hand"), row.get::<_, i64>("committed"), available, true]);
            if json!([on_hand, stock["committed"], stock["available"], stock["complete"]]) != expected {
                return Err(format!(
                    "the API has another stock than the books, which have {expected} for {id}: {stock}"
                ));
            }
        }
    }
    Ok(())
}
