//! Counts that overtake the reports of parcels and restocks.

use domain::{LocationId, LocationUnits, OrderUnits, ProductUnits, UnitsMove};
use products_client::locations::{LocationFields, LocationsApi};
use products_client::order_stock::{OrderStockApi, UnitsReport};
use products_client::stockroom::{CountStock, CountedUnits, ProductQuantity, StockroomApi, TransferStock};
use products_client::sync::{ProductSyncApi, SkuUpdate, SkuUpdates};
use products_client::{Product, StockPolicy};

use crate::products::support::{Order, Shop};

/// An order of one product, as the orders service knows it.
struct Sale<'a> {
    shop: &'a Shop,
    order: Order,
    units: ProductUnits,
    moves: Vec<UnitsMove>,
}

impl<'a> Sale<'a> {
    async fn of(shop: &'a Shop, product: &Product, ordered: u32) -> Sale<'a> {
        let [shipped, cancelled, restocked, written_off] = [0; 4];
        let units = ProductUnits {
            product_id: product.id,
            ordered,
            shipped,
            cancelled,
            restocked,
            written_off,
            locations: vec![],
        };
        Sale { shop, order: shop.sell(&[(product, ordered)]).await, units, moves: Vec::new() }
    }

    /// Shipped, restocked and wrote off units a minute ago, without reporting them.
    fn change(&mut self, location_id: Option<LocationId>, [shipped, restocked, written_off]: [i32; 3]) {
        let units = &mut self.units;
        units.shipped = units.shipped.saturating_add_signed(shipped);
        units.restocked += restocked.unsigned_abs();
        units.written_off += written_off.unsigned_abs();
        units.cancelled = units.written_off;
        let at = |location_id| LocationUnits { location_id, shipped: units.shipped, restocked: units.restocked };
        units.locations = Vec::from_iter(location_id.map(at));
        let (version, product_id) = (self.moves.len() as i64 + 1, units.product_id);
        let moved = UnitsMove { version, age_ms: 60_000, product_id, location_id, shipped, restocked, written_off };
        self.moves.push(moved);
    }

    /// Reports the totals only, as an event or release 0.5.0 does.
    async fn report_totals(&self) {
        self.send(Vec::new()).await;
    }

    /// Reports twice, because a repetition must change nothing.
    async fn report(&self) {
        for _ in 0..2 {
            self.send(self.moves.clone()).await;
        }
    }

    async fn send(&self, moves: Vec<UnitsMove>) {
        let (order_id, version) = (self.order.id, self.moves.len() as i64);
        let orders = vec![OrderUnits { order_id, version, lines: vec![self.units.clone()], moves }];
        let report = UnitsReport { orders, is_last_of_all: false };
        assert!(self.shop.products.report_units(&self.shop.admin, report).await.unwrap().has_read_moves);
    }
}

impl Shop {
    async fn sync(&self, product: &Product, on_hand: i32, expected_on_hand: Option<i32>) -> Option<String> {
        let item =
            SkuUpdate { sku: product.sku.clone(), on_hand: Some(on_hand), expected_on_hand, ..Default::default() };
        let mut results =
            self.products.update_by_sku(&self.admin, SkuUpdates { items: vec![item], reason: None }).await.unwrap();
        results.remove(0).error.map(|error| error.error.to_string())
    }

    async fn levels(&self, product: &Product) -> Vec<i32> {
        self.stock_of(product.id).await;
        let stock = self.products.stock_of_products(&self.admin, &[product.id]).await.unwrap().remove(0);
        stock.levels.iter().map(|level| level.on_hand).collect()
    }
}

#[tokio::test]
async fn what_happened_before_a_count_is_not_applied_to_it_again() {
    let shop = Shop::with_consumers(1).await;
    let saddle = shop.product("SADDLE", 20).await;
    let mut sale = Sale::of(&shop, &saddle, 5).await;
    sale.change(None, [5, 0, 0]);
    assert_eq!(shop.count(&saddle, 15, Some(20)).await.change, -5);
    sale.report().await;
    assert_eq!(shop.figures(&saddle).await, (15, 0, 15));

    // The parcel is cancelled, and the totals arrive before their times.
    sale.change(None, [-5, 0, 0]);
    assert_eq!(shop.sync(&saddle, 20, None).await, None);
    sale.report_totals().await;
    sale.report().await;
    assert_eq!(shop.figures(&saddle).await, (20, 5, 15));

    // A count after the totals needs no correction.
    sale.change(None, [5, 0, 0]);
    sale.report_totals().await;
    shop.count(&saddle, 14, None).await;
    sale.report().await;
    assert_eq!(shop.figures(&saddle).await, (14, 0, 14));

    // A count without a difference includes the first return, but not the second.
    sale.change(None, [0, 2, 0]);
    shop.count(&saddle, 14, None).await;
    sale.change(None, [0, 1, 0]);
    sale.moves.last_mut().unwrap().age_ms = 0;
    sale.report().await;
    assert_eq!(shop.figures(&saddle).await, (15, 0, 15));

    let (tea, gift) = (shop.product("TEA", 9).await, shop.product("BOX", 0).await);
    shop.bundle(&gift, &[(&tea, 2)]).await.unwrap();
    let mut sale = Sale::of(&shop, &gift, 3).await;
    sale.change(None, [2, 0, 1]);
    shop.count(&tea, 3, None).await;
    sale.report().await;
    assert_eq!(shop.figures(&tea).await, (3, 0, 3), "the count's shortage must not give the written-off units back");

    // The release of the order has brought the cancelled parcel back before the count.
    let bell = shop.product("BELL", 4).await;
    let mut sale = Sale::of(&shop, &bell, 3).await;
    sale.change(None, [3, 0, 0]);
    sale.report().await;
    sale.change(None, [-3, 0, 0]);
    shop.apply(sale.order.release()).await;
    shop.count(&bell, 5, None).await;
    sale.report().await;
    assert_eq!(shop.figures(&bell).await, (5, 0, 5));

    let cap = shop.product("CAP", 0).await;
    shop.set_policy(&cap, StockPolicy::Untracked).await;
    let mut sale = Sale::of(&shop, &cap, 4).await;
    sale.change(None, [3, 0, 0]);
    shop.set_policy(&cap, StockPolicy::Tracked).await;
    shop.count(&cap, 13, None).await;
    sale.report().await;
    assert_eq!(shop.figures(&cap).await, (13, 1, 12));
}

#[tokio::test]
async fn a_count_includes_only_the_units_that_left_its_location() {
    let shop = Shop::with_consumers(1).await;
    let (api, admin) = (&shop.products, &shop.admin);
    let fields = LocationFields { name: Some("Store".to_owned()), sells_online: None, address: None };
    let (main, store) =
        (api.locations(admin).await.unwrap()[0].id, api.create_location(admin, fields).await.unwrap().id);
    // The main location has 2 units and the store 10. A parcel of 5 leaves, and then 1 unit moves to the main one.
    let cases = [
        (Some(store), store, 4, [3, 4]),
        (Some(store), main, 4, [4, 4]),
        (None, main, 1, [1, 6]),
        (None, store, 6, [1, 6]),
    ];
    for (number, (named, counted, on_hand, expected)) in cases.into_iter().enumerate() {
        let tea = shop.product(&format!("TEA-{number}"), 12).await;
        let transfer = async |from_location_id, to_location_id, quantity| {
            let items = vec![ProductQuantity { product_id: tea.id, quantity }];
            api.transfer_stock(admin, TransferStock { from_location_id, to_location_id, items }).await.unwrap();
        };
        transfer(main, store, 10).await;
        let earlier = "UPDATE catalog.stock_movements SET created_at = now() - interval '1 hour'";
        shop.owner.batch_execute(earlier).await.unwrap();
        let mut sale = Sale::of(&shop, &tea, 5).await;
        sale.change(named, [5, 0, 0]);
        transfer(store, main, 1).await;
        let items =
            vec![CountedUnits { product_id: tea.id, location_id: Some(counted), on_hand, expected_on_hand: None }];
        api.count_stock(admin, CountStock { items, reason: None }).await.unwrap();
        sale.report().await;
        assert_eq!(shop.levels(&tea).await, expected, "case {number}");
    }
}

/// The recipe of `docs/developers/sync.md`.
#[tokio::test]
async fn a_sync_that_reads_its_precondition_before_its_snapshot_keeps_a_later_parcel() {
    let shop = Shop::with_consumers(1).await;
    for is_reported in [true, false] {
        let tea = shop.product(&format!("TEA-{is_reported}"), 10).await;
        let mut sale = Sale::of(&shop, &tea, 7).await;
        let expected = shop.levels(&tea).await[0];
        let snapshot = 10;
        sale.change(None, [7, 0, 0]);
        if is_reported {
            sale.report_totals().await;
        }
        let refusal = shop.sync(&tea, snapshot, Some(expected)).await;
        assert_eq!(refusal.as_deref(), is_reported.then_some("stock_changed"));
        sale.report().await;
        assert_eq!(shop.figures(&tea).await, (3, 0, 3));
    }
}
