//! Stock for order edits, and longer reservations. `stock_of` checks the stock invariant each time.

use chrono::{TimeDelta, Utc};
use domain::OrderEditId;
use events::{Draft, ReservationExtensionRequested};
use products_client::order_stock::{AddedUnits, GiveBackStock, OrderStockApi, TakeStock};
use products_client::{CreateProduct, Product, ProductsApi, StockPolicy, UpdateProduct};

use crate::products::support::{Order, Shop, new_product, stock};

async fn hear(shop: &Shop, event: Draft) {
    shop.publish(vec![event]).await;
    shop.settle().await;
}

/// Each line has the added units and those that the order had before.
fn edit(order: &Order, lines: &[(&Product, u32, u32)]) -> TakeStock {
    let lines = lines.iter().map(|&(product, quantity, ordered_before)| AddedUnits {
        product_id: product.id,
        quantity,
        ordered_before,
    });
    TakeStock { order_id: order.id, edit_id: OrderEditId::new(), lines: lines.collect(), removed: Vec::new() }
}

async fn take(shop: &Shop, edit: &TakeStock) -> Result<(), String> {
    shop.products.take_stock(&shop.admin, edit.clone()).await.map_err(|error| error.code.into_owned())
}

async fn give_back(shop: &Shop, edit: &TakeStock) {
    let request = GiveBackStock { order_id: edit.order_id, edit_id: edit.edit_id };
    shop.products.give_back_stock(&shop.admin, request).await.unwrap();
}

#[tokio::test]
async fn an_edit_takes_all_its_units_once_and_they_follow_the_order() {
    let shop = Shop::with_consumers(1).await;
    let (tea, cup, order) = (shop.product("TEA", 5).await, shop.product("CUP", 1).await, Order::new());
    let stocks = async || [shop.stock_of(tea.id).await, shop.stock_of(cup.id).await];
    hear(&shop, order.placed(&[(&tea, 2)])).await;
    assert_eq!(take(&shop, &edit(&order, &[(&tea, 1, 2), (&cup, 2, 0)])).await.unwrap_err(), "out_of_stock");

    let [undone, late, kept] = [(); 3].map(|()| edit(&order, &[(&tea, 1, 2), (&cup, 1, 0)]));
    take(&shop, &undone).await.unwrap();
    for abandoned in [&undone, &undone, &late] {
        give_back(&shop, abandoned).await;
        assert_eq!(take(&shop, abandoned).await.unwrap_err(), "order_not_editable");
        assert_eq!(stocks().await, [stock(3, 2, 0), stock(1, 0, 0)]);
    }

    assert!(shop.products.product(&shop.anyone, cup.id).await.unwrap().in_stock);
    assert_eq!(tokio::join!(take(&shop, &kept), take(&shop, &kept)), (Ok(()), Ok(())));
    assert!(!shop.products.product(&shop.anyone, cup.id).await.unwrap().in_stock);
    hear(&shop, order.confirmed()).await;
    assert_eq!(stocks().await, [stock(2, 0, 3), stock(0, 0, 1)]);

    hear(&shop, order.release()).await;
    give_back(&shop, &kept).await;
    assert_eq!(take(&shop, &edit(&order, &[(&tea, 1, 3)])).await.unwrap_err(), "order_not_editable");
    assert_eq!(stocks().await, [stock(5, 0, 0), stock(1, 0, 0)]);
}

#[tokio::test]
async fn units_sold_before_tracking_began_are_restocked_beside_added_ones() {
    let shop = Shop::with_consumers(1).await;
    let tea = shop.create(CreateProduct { stock_policy: Some(StockPolicy::Untracked), ..new_product("TEA", 5) }).await;
    let order = Order::new();
    hear(&shop, order.placed(&[(&tea, 2)])).await;
    take(&shop, &edit(&order, &[(&tea, 1, 2)])).await.unwrap();
    shop.update(tea.id, UpdateProduct { stock_policy: Some(StockPolicy::Tracked), ..Default::default() })
        .await
        .unwrap();
    hear(&shop, order.restock(&tea, 2)).await;
    take(&shop, &edit(&order, &[(&tea, 1, 3)])).await.unwrap();
    assert_eq!(shop.stock_of(tea.id).await, stock(6, 2, 0));
    for _ in 0..2 {
        hear(&shop, order.restock(&tea, 4)).await;
        assert_eq!(shop.stock_of(tea.id).await, stock(8, 0, 0));
    }
}

#[tokio::test]
async fn a_reservation_outlasts_the_latest_payment_deadline() {
    let shop = Shop::with_consumers(1).await;
    let (tea, order) = (shop.product("TEA", 5).await, Order::new());
    hear(&shop, order.placed(&[(&tea, 2)])).await;
    for days in [20, 10] {
        let request = ReservationExtensionRequested { order_id: order.id, due_at: Utc::now() + TimeDelta::days(days) };
        hear(&shop, Draft::new(&request, 2, order.correlation_id, "orders")).await;
    }
    let sql = "SELECT expires_at > now() + interval '480 hours' FROM catalog.inventory_reservations";
    assert!(shop.owner.query_one(sql, &[]).await.unwrap().get::<_, bool>(0));
}
