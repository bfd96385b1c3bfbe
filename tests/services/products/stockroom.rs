//! The stock on hand, locations, incoming stock and bundles.

mod late_reports;

use domain::{LocationId, OrderEditId, OrderUnits, ProductUnits, QuantityRule};
use events::{Draft, StockReservationFailed};
use products_client::bundles::{BundlesApi, NewComponent, SetBundle};
use products_client::locations::{LocationFields, LocationsApi};
use products_client::order_stock::{AddedUnits, GiveBackStock, OrderStockApi, TakeStock, UnitsReport};
use products_client::stockroom::{
    CountResult, CountStock, CountedUnits, CreateIncomingStock, ProductQuantity, ReceiveStock, ReceivedUnits,
    StockMovementKind, StockroomApi, TransferStock,
};
use products_client::sync::{ProductSyncApi, SkuUpdate, SkuUpdates};
use products_client::{GroupsApi, Product, ProductFilter, ProductsApi, StockPolicy, UpdateGroup, UpdateProduct};
use service::{Error, PageQuery};

use crate::products::support::{Order, Shop, euros};

impl Shop {
    /// On hand, committed and available. Also checks that the received units add up.
    async fn figures(&self, product: &Product) -> (i32, i32, i32) {
        self.stock_of(product.id).await;
        let stock = self.products.stock_of_products(&self.admin, &[product.id]).await.unwrap().remove(0);
        (stock.on_hand, stock.committed, stock.available)
    }

    async fn count(&self, product: &Product, on_hand: i32, expected_on_hand: Option<i32>) -> CountResult {
        let items = vec![CountedUnits { product_id: product.id, location_id: None, on_hand, expected_on_hand }];
        self.products.count_stock(&self.admin, CountStock { items, reason: None }).await.unwrap().remove(0)
    }

    async fn apply(&self, draft: Draft) {
        self.publish(vec![draft]).await;
        self.settle().await;
    }

    async fn sell(&self, lines: &[(&Product, u32)]) -> Order {
        let order = Order::new();
        self.apply(order.placed(lines)).await;
        order
    }

    /// Reports lines with their ordered, shipped, cancelled, restocked and written-off units.
    async fn report(&self, order: &Order, version: i64, lines: &[(&Product, [u32; 5])]) {
        let line =
            |&(product, [ordered, shipped, cancelled, restocked, written_off]): &(&Product, [u32; 5])| ProductUnits {
                product_id: product.id,
                ordered,
                shipped,
                cancelled,
                restocked,
                written_off,
                locations: vec![],
            };
        let orders =
            vec![OrderUnits { order_id: order.id, version, lines: lines.iter().map(line).collect(), moves: vec![] }];
        self.products.report_units(&self.admin, UnitsReport { orders, is_last_of_all: false }).await.unwrap();
    }

    async fn bundle(&self, bundle: &Product, parts: &[(&Product, i32)]) -> Result<Product, Error> {
        let components = parts.iter().map(|(part, quantity)| NewComponent { product_id: part.id, quantity: *quantity });
        self.products.set_bundle(&self.admin, bundle.id, SetBundle { components: components.collect() }).await
    }

    async fn current(&self, product: &Product) -> Product {
        self.products.product(&self.anyone, product.id).await.unwrap()
    }

    async fn set_policy(&self, product: &Product, policy: StockPolicy) {
        self.update(product.id, UpdateProduct { stock_policy: Some(policy), ..Default::default() }).await.unwrap();
    }
}

#[tokio::test]
async fn a_count_never_offers_sold_units() {
    let shop = Shop::with_consumers(1).await;
    let saddle = shop.product("SADDLE", 12).await;
    let (older, newer) = (shop.sell(&[(&saddle, 3)]).await, shop.sell(&[(&saddle, 1)]).await);
    assert_eq!(shop.count(&saddle, 13, Some(12)).await.change, 1);
    assert_eq!(shop.figures(&saddle).await, (13, 4, 9));
    assert_eq!(shop.current(&saddle).await.stock_quantity, 9);

    // A late and a repeated report change nothing, and a parcel that left makes the count ask again.
    for (version, shipped) in [(6, 1), (5, 2), (6, 1)] {
        shop.report(&older, version, &[(&saddle, [3, shipped, 0, 0, 0])]).await;
    }
    assert_eq!(&*shop.count(&saddle, 13, Some(13)).await.error.unwrap().error, "stock_changed");
    assert_eq!(shop.figures(&saddle).await, (12, 3, 9));

    // An ERP does not know of open orders.
    let items = vec![SkuUpdate { sku: saddle.sku.clone(), on_hand: Some(5), ..Default::default() }];
    assert!(shop.products.update_by_sku(&shop.admin, SkuUpdates { items, reason: None }).await.unwrap()[0].changed);
    assert_eq!(shop.figures(&saddle).await, (5, 3, 2));

    let short = shop.count(&saddle, 1, None).await.stock.unwrap();
    let orders = Vec::from_iter(short.short_orders.iter().map(|it| (it.order_id, it.quantity)));
    assert_eq!((short.available, orders), (-2, vec![(older.id, 1), (newer.id, 1)]));
    assert!(!shop.current(&saddle).await.in_stock);
    // Writing off a unit that is missing already does not lower the stock again.
    shop.report(&newer, 5, &[(&saddle, [1, 0, 1, 0, 1])]).await;
    assert_eq!(shop.figures(&saddle).await, (1, 2, -1));
    shop.adjust(saddle.id, 1).await.unwrap();
    let oversell = "UPDATE catalog.products SET stock_quantity = -1 WHERE id = $1";
    assert!(shop.owner.execute(oversell, &[&saddle.id]).await.is_err(), "the constraint guards again");

    let history = shop.products.stock_movements(&shop.admin, saddle.id, &PageQuery::default()).await.unwrap().items;
    assert_eq!(history.iter().map(|it| it.change).sum::<i32>(), 2);
    let parcel = history.iter().find(|it| it.kind == StockMovementKind::Shipped).unwrap();
    assert_eq!((parcel.change, parcel.order_id), (-1, Some(older.id)));

    let cap = shop.product("CAP", 0).await;
    shop.set_policy(&cap, StockPolicy::Untracked).await;
    let (order, failed) = (shop.sell(&[(&cap, 4)]).await, shop.sell(&[(&cap, 2)]).await);
    shop.apply(failed.release()).await;
    shop.set_policy(&cap, StockPolicy::Tracked).await;
    shop.count(&cap, 13, None).await;
    assert_eq!(shop.figures(&cap).await, (13, 4, 9));
    shop.apply(order.release()).await;
    assert_eq!(shop.figures(&cap).await, (13, 0, 13));

    // An edit that replaces the last unit needs no other, and its abandonment leaves the order as it was.
    let ring = shop.product("RING", 1).await;
    let order = shop.sell(&[(&ring, 1)]).await;
    for is_kept in [false, true] {
        let lines = vec![AddedUnits { product_id: ring.id, quantity: 1, ordered_before: 1 }];
        let (order_id, edit_id) = (order.id, OrderEditId::new());
        let removed = vec![ProductQuantity { product_id: ring.id, quantity: 1 }];
        shop.products.take_stock(&shop.admin, TakeStock { order_id, edit_id, lines, removed }).await.unwrap();
        assert_eq!(shop.figures(&ring).await, (1, 1, 0));
        if is_kept {
            shop.report(&order, 6, &[(&ring, [2, 0, 1, 1, 0])]).await;
        } else {
            shop.products.give_back_stock(&shop.admin, GiveBackStock { order_id, edit_id }).await.unwrap();
        }
        assert_eq!(shop.figures(&ring).await, (1, 1, 0));
    }
    shop.apply(order.release()).await;
    assert_eq!(shop.figures(&ring).await, (1, 0, 1));
}

#[tokio::test]
async fn a_bundle_has_the_stock_of_its_components_as_they_were_sold() {
    let shop = Shop::with_consumers(1).await;
    let (tea, cup, gift) = (shop.product("TEA", 7).await, shop.product("CUP", 9).await, shop.product("BOX", 50).await);
    let made = shop.bundle(&gift, &[(&tea, 1), (&cup, 1), (&tea, 1)]).await.unwrap();
    assert_eq!((made.stock_quantity, made.components[0].quantity, made.components.len()), (3, 2, 2));
    assert_eq!(shop.adjust(gift.id, 1).await.unwrap_err().code, "product_is_bundle");
    assert_eq!(&*shop.count(&gift, 1, None).await.error.unwrap().error, "product_is_bundle");
    assert_eq!(shop.bundle(&cup, &[(&gift, 1)]).await.unwrap_err().code, "validation_failed");
    assert_eq!(shop.bundle(&cup, &[(&tea, 1)]).await.unwrap_err().code, "product_in_bundle");
    assert_eq!(shop.products.delete_product(&shop.admin, tea.id).await.unwrap_err().code, "product_in_bundle");

    // Together, the bundles and the loose units need one more than there is.
    shop.sell(&[(&gift, 3), (&tea, 2)]).await;
    assert_eq!(shop.published::<StockReservationFailed>().await.len(), 1);
    let order = shop.sell(&[(&gift, 2), (&tea, 1)]).await;
    assert_eq!((shop.figures(&tea).await, shop.current(&gift).await.stock_quantity), ((7, 5, 2), 1));
    let in_stock = ProductFilter { in_stock: Some(true), ..Default::default() };
    assert_eq!(shop.listed(&in_stock).await.len(), 3);
    shop.sell(&[(&tea, 1)]).await;
    assert!(!shop.current(&gift).await.in_stock);
    assert_eq!(shop.listed(&in_stock).await, ["Product CUP", "Product TEA"]);
    shop.set_policy(&tea, StockPolicy::Backorder).await;
    assert_eq!(shop.current(&gift).await.availability(), products_client::Availability::Backorder);

    shop.bundle(&gift, &[(&cup, 5)]).await.unwrap();
    shop.report(&order, 5, &[(&gift, [2, 1, 1, 1, 0]), (&tea, [1, 1, 0, 0, 0])]).await;
    assert_eq!((shop.figures(&tea).await, shop.figures(&cup).await), ((4, 1, 3), (8, 0, 8)));
    shop.report(&order, 6, &[(&gift, [2, 1, 1, 2, 0]), (&tea, [1, 1, 0, 1, 0])]).await;
    assert_eq!((shop.figures(&tea).await, shop.figures(&cup).await), ((7, 1, 6), (9, 0, 9)));
    assert_eq!(shop.stock_of(gift.id).await.available, 0);
    assert!(!shop.bundle(&gift, &[]).await.unwrap().in_stock);
}

#[tokio::test]
async fn stock_arrives_moves_and_is_valued() {
    let shop = Shop::with_consumers(1).await;
    let (api, admin, tea) = (&shop.products, &shop.admin, shop.product("TEA", 4).await);
    let fields = |name: Option<&str>, sells_online| LocationFields {
        name: name.map(str::to_owned),
        sells_online,
        address: None,
    };
    let (main, store) = (api.locations(admin).await.unwrap()[0].id, fields(Some("Store"), None));
    let (store, again) =
        (api.create_location(admin, store.clone()).await.unwrap().id, api.create_location(admin, store).await);
    assert_eq!(again.unwrap_err().code, "location_already_exists");
    let at = |postal_code: &str| {
        let address = serde_json::json!({"full_name": " Depot ", "line1": "Kai 1", "city": "Kiel",
            "postal_code": postal_code, "country_code": "de"});
        api.update_location(admin, store, json::from_value(serde_json::json!({"address": address})).unwrap())
    };
    assert_eq!(at("241").await.unwrap_err().code, "validation_failed");
    at("24103").await.unwrap();
    api.update_location(admin, store, fields(Some("Store"), None)).await.unwrap();
    let address = api.locations(admin).await.unwrap().remove(1).address.unwrap();
    assert_eq!([address.full_name, address.country_code], ["Depot", "DE"]);
    api.update_location(admin, store, json::from_str(r#"{"address": null}"#).unwrap()).await.unwrap();
    assert_eq!(api.locations(admin).await.unwrap()[1].address, None);
    let items = |quantity| vec![ProductQuantity { product_id: tea.id, quantity }];
    let transfer = |from_location_id: LocationId, to_location_id, quantity| {
        api.transfer_stock(admin, TransferStock { from_location_id, to_location_id, items: items(quantity) })
    };
    transfer(main, store, 3).await.unwrap();
    assert_eq!(api.delete_location(admin, store).await.unwrap_err().code, "location_in_use");

    let order = shop.sell(&[(&tea, 2)]).await;
    let offline = || api.update_location(admin, store, fields(None, Some(false)));
    assert_eq!(offline().await.unwrap_err().code, "insufficient_stock");
    shop.report(&order, 5, &[(&tea, [2, 2, 0, 0, 0])]).await;
    offline().await.unwrap();
    assert_eq!(shop.figures(&tea).await, (0, 0, 0));

    shop.set_policy(&tea, StockPolicy::Backorder).await;
    let expected_on = chrono::Utc::now().date_naive() + chrono::Days::new(9);
    let due =
        api.create_incoming_stock(admin, CreateIncomingStock { location_id: None, expected_on, items: items(10) });
    let id = due.await.unwrap()[0].id;
    assert_eq!(shop.current(&tea).await.expected_on, Some(expected_on));
    let receive = |quantity| api.receive_stock(admin, ReceiveStock { items: vec![ReceivedUnits { id, quantity }] });
    assert_eq!(receive(Some(4)).await.unwrap()[0].quantity, 6);
    assert_eq!((shop.figures(&tea).await, shop.current(&tea).await.expected_on), ((4, 0, 4), None));

    let change =
        UpdateProduct { cost: Some(Some(euros("1.25"))), low_stock_threshold: Some(Some(3)), ..Default::default() };
    shop.update(tea.id, change).await.unwrap();
    let csv = api.export_stock(admin, &Default::default()).await.unwrap().csv;
    let rows =
        ["TEA,,Product TEA,Main location,4,4,0,4,6,1.25,5.00,EUR", "TEA,,Product TEA,Store,2,2,,,0,1.25,2.50,EUR"];
    assert_eq!(Vec::from_iter(csv.lines().skip(1)), rows);
    let low = |low_stock| ProductFilter { low_stock: Some(low_stock), ..Default::default() };
    assert_eq!((shop.listed(&low(true)).await.len(), shop.listed(&low(false)).await.len()), (0, 1));

    // Four units cannot be bought in sixes.
    shop.set_policy(&tea, StockPolicy::Tracked).await;
    let sixes =
        UpdateGroup { quantity_rule: Some(Some(QuantityRule { min: 6, max: None, step: 6 })), ..Default::default() };
    assert!(!api.update_group(admin, tea.group_id, sixes).await.unwrap().in_stock);
    let sold_out = ProductFilter { in_stock: Some(false), ..Default::default() };
    assert!(!shop.current(&tea).await.in_stock && shop.listed(&sold_out).await.len() == 1);
    assert_eq!(receive(None).await.unwrap()[0].quantity, 0);
    assert!(shop.current(&tea).await.in_stock && shop.listed(&sold_out).await.is_empty());
    assert_eq!(receive(None).await.unwrap_err().code, "incoming_stock_not_found");
}
