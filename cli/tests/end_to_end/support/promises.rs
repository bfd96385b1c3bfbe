//! Checks that the final state of each order matches the responses its shopper received.

use std::collections::BTreeMap;

use tokio_postgres::Client;
use uuid::Uuid;

use super::Shop;

/// An order that the API reported to a shopper.
#[derive(Debug)]
pub struct Promise {
    pub order: Uuid,
    pub reported: Reported,
    /// Whether the shopper disconnected at least once before the response.
    pub disconnected: bool,
}

/// The last order status that a shopper received.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reported {
    /// The order was placed.
    Placed,
    /// The order was confirmed, and the shopper never asked to cancel it.
    Confirmed,
    /// The cancellation was accepted.
    Cancelled,
    /// The order was placed, and the outcome of a cancellation is unknown to the shopper.
    PerhapsCancelled,
}

/// Asserts that all promises were kept. Call it once the shop is idle.
pub async fn are_kept(shop: &Shop, promises: &[Promise]) {
    let broken = broken(&shop.database.owner().await, promises).await;
    assert!(broken.is_empty(), "{broken:#?}");
}

/// Returns the broken promises: missing orders, orders that ended differently than reported, and carts bought twice.
pub async fn broken(owner: &Client, promises: &[Promise]) -> Vec<String> {
    let ids: Vec<Uuid> = promises.iter().map(|promise| promise.order).collect();
    let rows = owner.query("SELECT id, status FROM orders.orders WHERE id = ANY ($1)", &[&ids]).await;
    let found: BTreeMap<Uuid, String> =
        rows.expect("read orders").iter().map(|row| (row.get("id"), row.get("status"))).collect();
    let twice = "SELECT cart_id::text FROM orders.orders WHERE status IN ('CONFIRMED', 'SHIPPED', 'DELIVERED')
                 GROUP BY cart_id HAVING count(*) > 1";
    let twice = owner.query(twice, &[]).await.expect("read carts");
    let orders = promises.iter().filter_map(|promise| {
        let Promise { order, reported, .. } = promise;
        let status = found.get(order).map(String::as_str);
        (!reported.is_kept_by(status))
            .then(|| format!("{order} was reported as {reported:?}, and is {}", status.unwrap_or("gone")))
    });
    orders.chain(twice.iter().map(|row| format!("cart {} was bought twice", row.get::<_, &str>(0)))).collect()
}

impl Reported {
    fn is_kept_by(self, status: Option<&str>) -> bool {
        match self {
            Reported::Placed | Reported::PerhapsCancelled => status.is_some(),
            Reported::Confirmed => matches!(status, Some("CONFIRMED" | "SHIPPED" | "DELIVERED")),
            Reported::Cancelled => matches!(status, Some("CANCELLED" | "COMPENSATED")),
        }
    }
}
