//! Orders for untracked variants, backorders and drafts. `stock_of` checks the stock invariant each time.

use domain::StockRefusal;
use events::{StockReleased, StockReservationFailed, StockReserved};
use products_client::{CreateProduct, Product, ProductsApi, StockPolicy, UpdateProduct};

use crate::products::support::{Order, Shop, new_product, stock};

async fn with_policy(shop: &Shop, policy: StockPolicy, units: i32) -> Product {
    shop.create(CreateProduct { stock_policy: Some(policy), ..new_product("TEA", units) }).await
}

fn tracked() -> UpdateProduct {
    UpdateProduct { stock_policy: Some(StockPolicy::Tracked), ..Default::default() }
}

#[tokio::test]
async fn an_untracked_sale_moves_no_stock_even_if_it_is_cancelled_after_tracking_began() {
    let shop = Shop::with_consumers(1).await;
    let tea = with_policy(&shop, StockPolicy::Untracked, 0).await;
    assert!(tea.in_stock);
    let order = Order::new();
    for event in [order.placed(&[(&tea, 7)]), order.confirmed()] {
        shop.publish(vec![event]).await;
        shop.settle().await;
    }
    assert_eq!(shop.published::<StockReserved>().await[0].lines, []);
    assert!(!shop.update(tea.id, tracked()).await.unwrap().in_stock);
    shop.publish(vec![order.release()]).await;
    shop.settle().await;
    assert_eq!((shop.published::<StockReleased>().await.len(), shop.dead_letters().await), (1, 0));
    assert_eq!(shop.stock_of(tea.id).await, stock(0, 0, 0));
}

#[tokio::test]
async fn a_backorder_is_counted_until_a_delivery_covers_it() {
    let shop = Shop::with_consumers(1).await;
    let tea = with_policy(&shop, StockPolicy::Backorder, 2).await;
    let (kept, cancelled) = (Order::new(), Order::new());
    shop.publish(vec![kept.placed(&[(&tea, 5)]), cancelled.placed(&[(&tea, 4)])]).await;
    shop.settle().await;
    shop.publish(vec![kept.confirmed(), cancelled.release()]).await;
    shop.settle().await;
    assert_eq!(shop.stock_of(tea.id).await, stock(-3, 0, 5));
    let shown = shop.products.product(&shop.anyone, tea.id).await.unwrap();
    assert_eq!((shown.stock_quantity, shown.backordered_quantity, shown.in_stock), (0, 3, true));

    assert_eq!(shop.update(tea.id, tracked()).await.unwrap_err().code, "insufficient_stock");
    assert_eq!(shop.adjust(tea.id, -1).await.unwrap_err().code, "insufficient_stock");
    shop.adjust(tea.id, 10).await.unwrap();
    assert_eq!(shop.update(tea.id, tracked()).await.unwrap().stock_quantity, 7);
    assert_eq!(shop.stock_of(tea.id).await, stock(7, 0, 5));
}

#[tokio::test]
async fn a_draft_cannot_be_reserved() {
    let shop = Shop::with_consumers(1).await;
    let tea = shop.create(CreateProduct { draft: Some(true), ..new_product("TEA", 5) }).await;
    shop.publish(vec![Order::new().placed(&[(&tea, 1)])]).await;
    shop.settle().await;
    assert_eq!(shop.published::<StockReservationFailed>().await[0].refusal, StockRefusal::ProductUnavailable);
    assert_eq!(shop.stock_of(tea.id).await, stock(5, 0, 0));
}
