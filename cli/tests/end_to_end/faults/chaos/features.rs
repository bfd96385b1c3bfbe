//! Counts what the random load has exercised, so that no invariant holds for lack of cases.

use tokio_postgres::Client;

use crate::support::oracle;

/// Enough orders for the load to include every common step.
pub const VARIED_ORDERS: usize = 250;
/// Enough orders for the steps that depend on a race or on an earlier order.
const MANY_ORDERS: usize = 1_000;

/// A description, the number of orders from which it must occur, and its rows.
const FEATURES: &[(&str, usize, &str)] = &[
    ("stock counts that changed the stock", VARIED_ORDERS, "catalog.stock_movements WHERE kind = 'counted'"),
    ("orders with a bundle", VARIED_ORDERS, "catalog.order_holds WHERE bundles IS NOT NULL"),
    (
        "of these confirmed",
        MANY_ORDERS,
        "catalog.order_holds JOIN orders.orders o ON o.id = order_id
         WHERE bundles IS NOT NULL AND o.status IN ('CONFIRMED', 'SHIPPED', 'DELIVERED')",
    ),
    ("card holds", VARIED_ORDERS, "payments.payments WHERE held IS NOT NULL"),
    ("of these captured", MANY_ORDERS, "payments.payments WHERE held IS NOT NULL AND captured > 0"),
    ("of these released", MANY_ORDERS, "payments.payments WHERE held IS NOT NULL AND status = 'failed'"),
    ("labels bought", VARIED_ORDERS, "orders.labels WHERE reference IS NOT NULL"),
    ("of these on a parcel", MANY_ORDERS, "orders.labels WHERE status = 'BOUGHT'"),
    ("of these voided", MANY_ORDERS, "orders.labels WHERE status = 'VOIDED'"),
    (
        "keys of the discount app spent",
        VARIED_ORDERS,
        "cart.redemptions WHERE starts_with(single_use_code, 'app:') AND state = 'confirmed'",
    ),
    (
        "of these after a failed or cancelled order had held them",
        MANY_ORDERS,
        "cart.redemptions WHERE starts_with(single_use_code, 'app:') AND state = 'confirmed'
         AND single_use_code IN (SELECT single_use_code FROM cart.redemptions WHERE state = 'released')",
    ),
];

/// Returns a line for each feature, with its count. Panics if one is missing that a load of `orders` must have.
pub async fn assert_occurred(owner: &Client, orders: usize) -> Vec<String> {
    let (mut lines, mut is_missing) = (Vec::new(), false);
    for (feature, from_orders, rows) in FEATURES {
        let count = oracle::count(owner, &format!("SELECT count(*) FROM {rows}")).await;
        is_missing |= count == 0 && orders >= *from_orders;
        lines.push(format!("{count:>5} {feature}"));
    }
    assert!(!is_missing, "the load of {orders} orders lacked a feature: {lines:#?}");
    lines
}
