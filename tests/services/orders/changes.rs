//! The change feed of orders.

use domain::{OrderId, OrderStatus};
use orders_client::changes::OrderChangesApi;
use orders_client::{OrdersApi, ShipOrder};
use service::changes::ChangeQuery;

use crate::orders::support::Shop;

/// Reads the only page, and advances the cursor.
async fn changes(shop: &Shop, query: &mut ChangeQuery) -> Vec<(OrderId, OrderStatus)> {
    let page = shop.orders.order_changes(&shop.admin, query).await.unwrap();
    assert!(!page.has_more);
    query.cursor = Some(page.cursor);
    page.orders.iter().map(|order| (order.id, order.status)).collect()
}

#[tokio::test]
async fn the_feed_lists_every_change_even_if_it_commits_late() {
    let shop = Shop::open().await;
    let mut query = ChangeQuery::default();
    assert!(changes(&shop, &mut query).await.is_empty());
    let first = shop.order_in(OrderStatus::Confirmed).await.id();
    let second = shop.order_in(OrderStatus::Confirmed).await.id();
    shop.wait_until_idle().await;
    assert_eq!(changes(&shop, &mut query).await, [(first, OrderStatus::Confirmed), (second, OrderStatus::Confirmed)]);

    let late = shop.test.owner().await;
    late.batch_execute("BEGIN").await.unwrap();
    late.execute("UPDATE orders.orders SET shipping_address = NULL WHERE id = $1", &[&first]).await.unwrap();
    shop.orders.ship(&shop.admin, second, ShipOrder::default()).await.unwrap();
    assert_eq!(changes(&shop, &mut query).await, [(second, OrderStatus::Shipped)]);
    late.batch_execute("COMMIT").await.unwrap();
    assert_eq!(changes(&shop, &mut query).await, [(first, OrderStatus::Confirmed)]);

    let opened = "INSERT INTO orders.returns (id, order_id, number, status, reason, created_at, updated_at)
        VALUES (gen_random_uuid(), $1, 'R-1', 'REQUESTED', 'OTHER', now(), now())";
    late.execute(opened, &[&second]).await.unwrap();
    assert_eq!(changes(&shop, &mut query).await, [(second, OrderStatus::Shipped)]);
    assert!(changes(&shop, &mut query).await.is_empty());
}
