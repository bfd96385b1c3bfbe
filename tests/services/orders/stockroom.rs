//! Reports of units and the locations of parcels, with a stub for the products service.

use std::sync::atomic::{AtomicBool, Ordering::SeqCst};
use std::sync::{Arc, Mutex};

use axum::routing::get;
use axum::{Json, Router};
use domain::{LocationId, LocationUnits, OrderId, OrderStatus, OrderUnits, SoldBundle};
use orders::after_sale::fulfillments::Fulfillments;
use orders::after_sale::links::Links;
use orders::after_sale::refunds::Refunds;
use orders::after_sale::returns::Returns;
use orders::after_sale::stockroom::Stockroom;
use orders::{Orders, Peers};
use orders_client::fulfillments::{CreateFulfillment, FulfillmentsApi, OrderToShip, ShipOrders};
use orders_client::refunds::{RefundOrderItems, RefundsApi};
use orders_client::returns::{ApproveReturn, ReceiveReturn, RequestReturn, ReturnsApi};
use orders_client::{ItemQuantity, OrdersApi, ShipOrder};
use products_client::order_stock::{
    GiveBackStock, OrderStockApi, ParcelCheck, ShortParcel, TakeStock, UnitsReceipt, UnitsReport,
};
use serde_json::json;
use service::{Caller, Error, async_methods};
use uuid::Uuid;

use crate::orders::payments::{FakePayments, keys};
use crate::orders::prices::{confirm, discounted};
use crate::orders::support::{Checkout, Shop, eur, listen, refusal, with_key};

/// The only location. It has three units of each product.
const STORE: LocationId = LocationId(Uuid::max());

#[derive(Default)]
struct Products {
    reports: Mutex<Vec<UnitsReport>>,
    /// An order whose reports fail.
    broken: Mutex<Option<OrderId>>,
    needs_all: AtomicBool,
    has_lost_store: AtomicBool,
    /// Whether it ignores moves, like release 0.5.0.
    is_old: AtomicBool,
}

#[async_methods]
impl OrderStockApi for Products {
    async fn take_stock(&self, _: &Caller, _: TakeStock) -> Result<(), Error> {
        unreachable!("no order is edited")
    }

    async fn give_back_stock(&self, _: &Caller, _: GiveBackStock) -> Result<(), Error> {
        unreachable!("no order is edited")
    }

    async fn sold_bundles(&self, _: &Caller, _: OrderId) -> Result<Vec<SoldBundle>, Error> {
        unreachable!("no order is edited")
    }

    async fn report_units(&self, _: &Caller, input: UnitsReport) -> Result<UnitsReceipt, Error> {
        if input.orders.iter().any(|it| Some(it.order_id) == *self.broken.lock().unwrap()) {
            return Err(Error::internal("broken"));
        }
        self.needs_all.fetch_and(!input.is_last_of_all, SeqCst);
        self.reports.lock().unwrap().push(input);
        Ok(UnitsReceipt { needs_all: self.needs_all.load(SeqCst), has_read_moves: !self.is_old.load(SeqCst) })
    }

    async fn check_parcels(&self, _: &Caller, input: ParcelCheck) -> Result<Vec<ShortParcel>, Error> {
        if input.location_id != STORE || self.has_lost_store.load(SeqCst) {
            return Err(Error::not_found("location_not_found", "location not found"));
        }
        let (mut taken, mut short) = (0, Vec::new());
        for parcel in input.parcels {
            taken += parcel.lines.iter().map(|line| line.quantity).max().unwrap_or(0);
            short.extend((taken > 3).then(|| ShortParcel { order_id: parcel.order_id, message: "short".to_owned() }));
        }
        Ok(short)
    }
}

impl Products {
    /// Takes the reports, each as its orders.
    fn reported(&self) -> Vec<(Vec<OrderId>, bool)> {
        let ids = |it: UnitsReport| (it.orders.iter().map(|it| it.order_id).collect(), it.is_last_of_all);
        self.reports.lock().unwrap().drain(..).map(ids).collect()
    }

    fn last(&self) -> OrderUnits {
        self.reports.lock().unwrap().iter().rev().find_map(|it| it.orders.first()).unwrap().clone()
    }

    /// Links an instance to this stub, and to a cart service whose method of `pickup` belongs to the store.
    /// Without a `pickup`, cart is down.
    async fn stockroom(self: &Arc<Self>, shop: &Shop, pickup: Option<&Checkout>) -> Stockroom {
        let method = |it: &Checkout| {
            json!({"id": it.0.breakdown.as_ref().unwrap().shipping_method.as_ref().unwrap().id, "country_code": "DE",
                "is_default": false, "pickup": true, "location_id": STORE, "price": eur("0")})
        };
        let methods = pickup.map(|it| Json(json!({"items": [method(it)]}))).ok_or(axum::http::StatusCode::BAD_GATEWAY);
        let routes = Router::new().route("/shipping-methods", get(move || std::future::ready(methods.clone())));
        let cart = Arc::new(cart_client::CartClient::http(&listen(routes).await).unwrap());
        Stockroom::new(shop.database.clone(), self.clone(), cart, keys())
    }

    async fn orders(self: &Arc<Self>, shop: &Shop, pickup: Option<&Checkout>) -> Arc<Orders> {
        shop.replica_with(Peers { stockroom: Some(self.stockroom(shop, pickup).await), ..Peers::default() })
    }
}

async fn queued(shop: &Shop) -> i64 {
    shop.number("SELECT count(*) FROM orders.stock_reports").await
}

/// Returns the shipped, cancelled and restocked units of an order's first product, and those at the store.
fn counts(units: &OrderUnits, it: &Checkout) -> ([u32; 3], Option<[u32; 2]>) {
    let line = units.lines.iter().find(|line| line.product_id == it.0.lines[0].product_id).unwrap();
    let at_store = |at: &LocationUnits| [at.shipped, at.restocked];
    ([line.shipped, line.cancelled, line.restocked], line.locations.first().map(at_store))
}

#[tokio::test]
async fn unfinished_orders_are_reported_on_request_and_later_only_changes() {
    let (shop, products) = (Shop::open().await, Arc::<Products>::default());
    let (open, old) = (shop.order_in(OrderStatus::Confirmed).await, shop.order_in(OrderStatus::Confirmed).await);
    let broken = shop.order_in(OrderStatus::Confirmed).await;
    shop.order_in(OrderStatus::Cancelled).await;
    assert_eq!(queued(&shop).await, 0, "a purchase queues nothing");
    let stockroom = products.stockroom(&shop, None).await;
    stockroom.send_due().await.unwrap();
    assert_eq!(products.reported(), [(vec![], false)], "a start only asks whether all orders are needed");

    // An earlier release ships without counting units.
    let ship = "UPDATE orders.orders SET status = 'SHIPPED' WHERE id = ANY ($1)";
    shop.owner.execute(ship, &[&vec![old.id(), broken.id()]]).await.unwrap();
    *products.broken.lock().unwrap() = Some(broken.id());
    products.needs_all.store(true, SeqCst);
    stockroom.send_due().await.unwrap();
    assert_eq!(counts(&products.reports.lock().unwrap()[0].orders[0], &old), ([2, 0, 0], None));
    assert_eq!(
        products.reported(),
        [(vec![old.id()], false), (vec![], false), (vec![open.id()], false), (vec![], true)]
    );
    assert_eq!(queued(&shop).await, 1);

    *products.broken.lock().unwrap() = None;
    shop.owner.batch_execute("UPDATE orders.stock_reports SET due_at = now()").await.unwrap();
    stockroom.send_due().await.unwrap();
    assert_eq!((products.reported(), queued(&shop).await), (vec![(vec![broken.id()], false)], 0));
}

#[tokio::test]
async fn parcels_and_restocks_name_their_locations() {
    let (shop, products) = (Shop::open().await, Arc::<Products>::default());
    let (it, admin) = (discounted(&shop, "10", "4.90"), &shop.admin);
    confirm(&shop, &it).await;
    let orders = products.orders(&shop, None).await;
    let (parcels, item_id) = (Fulfillments::new(orders.clone()), shop.order(&it).await.items[0].id.unwrap());
    let units = |quantity| vec![ItemQuantity { item_id, quantity }];
    let from =
        |location| CreateFulfillment { items: Some(units(2)), location_id: Some(location), ..Default::default() };
    assert_eq!(
        refusal(parcels.create_fulfillment(admin, it.id(), from(LocationId::new())).await),
        "location_not_found"
    );

    let keyed = with_key(admin, "parcel");
    let created = parcels.create_fulfillment(&keyed, it.id(), from(STORE)).await.unwrap();
    assert_eq!((counts(&products.last(), &it), queued(&shop).await), (([2, 0, 0], Some([2, 0])), 0));
    assert_eq!((products.last().version, created.fulfillment.location_id), (created.order.version, Some(STORE)));
    let shown = parcels.fulfillments(&shop.user(created.order.user_id), &[it.id()]).await.unwrap();
    assert_eq!(shown[0].location_id, None);
    products.has_lost_store.store(true, SeqCst);
    assert_eq!(parcels.create_fulfillment(&keyed, it.id(), from(STORE)).await.unwrap(), created);
    products.has_lost_store.store(false, SeqCst);
    parcels.cancel_fulfillment(admin, created.fulfillment.id).await.unwrap();
    assert_eq!(counts(&products.last(), &it), ([0, 0, 0], None));
    assert!(products.last().version > created.order.version);
    parcels.create_fulfillment(admin, it.id(), from(STORE)).await.unwrap();

    let restocked = async || {
        let events = shop.events_of(&it).await;
        let (_, request) = events.iter().rfind(|(name, _)| name == "RestockRequested").unwrap();
        let units: OrderUnits = serde_json::from_value(request["payload"]["units"].clone()).unwrap();
        assert_eq!(units.version, shop.order(&it).await.version);
        counts(&units, &it)
    };
    let payments = FakePayments::of(&shop);
    let refunds = Refunds::new(orders.clone(), payments.clone(), keys());
    let refund =
        |restock| RefundOrderItems { items: units(2), restock, location_id: Some(STORE), ..Default::default() };
    assert_eq!(refusal(refunds.refund_items(admin, it.id(), refund(false)).await), "validation_failed");
    refunds.refund_items(admin, it.id(), refund(true)).await.unwrap();
    assert_eq!(restocked().await, ([2, 1, 2], Some([2, 1])), "the unshipped unit never left its shelf");

    let returns = Returns::new(
        Links::new(orders, crate::orders::returns::users().await, keys()),
        payments,
        crate::orders::returns::products().await,
    );
    let request: RequestReturn = serde_json::from_value(json!({"items": units(1), "reason": "OTHER"})).unwrap();
    let id = returns.request_return(admin, it.id(), request).await.unwrap().id;
    returns.approve_return(admin, id, ApproveReturn::default()).await.unwrap();
    let at = |location| ReceiveReturn { restock: true, location_id: Some(location), ..Default::default() };
    assert_eq!(refusal(returns.receive_return(admin, id, at(LocationId::new())).await), "location_not_found");
    returns.receive_return(admin, id, at(STORE)).await.unwrap();
    assert_eq!((restocked().await, queued(&shop).await), (([2, 1, 3], Some([2, 2])), 0));
    assert_eq!(counts(&products.last(), &it), ([2, 1, 3], Some([2, 2])), "reported before the response");
}

#[tokio::test]
async fn late_reports_have_their_moves_until_these_are_read() {
    let (shop, products) = (Shop::open().await, Arc::<Products>::default());
    let (it, admin) = (discounted(&shop, "10", "4.90"), &shop.admin);
    confirm(&shop, &it).await;
    let (orders, stockroom) = (products.orders(&shop, None).await, products.stockroom(&shop, None).await);
    let (parcels, item_id) = (Fulfillments::new(orders.clone()), shop.order(&it).await.items[0].id.unwrap());
    let units = |quantity| vec![ItemQuantity { item_id, quantity }];
    let ship = |quantity, location_id| {
        let parcel = CreateFulfillment { items: Some(units(quantity)), location_id, ..Default::default() };
        parcels.create_fulfillment(admin, it.id(), parcel)
    };
    let waiting = async || shop.number("SELECT count(*) FROM orders.stock_moves").await;
    let first = ship(1, None).await.unwrap();
    assert_eq!(
        (products.last().moves, waiting().await),
        (vec![], 0),
        "a count cannot include a parcel before its response"
    );

    *products.broken.lock().unwrap() = Some(it.id());
    parcels.cancel_fulfillment(admin, first.fulfillment.id).await.unwrap();
    let second = ship(2, Some(STORE)).await.unwrap();
    let refunds = Refunds::new(orders.clone(), FakePayments::of(&shop), keys());
    let written_off = RefundOrderItems { items: units(1), ..Default::default() };
    let restocked = RefundOrderItems { restock: true, location_id: Some(STORE), ..written_off.clone() };
    for refund in [written_off, restocked] {
        refunds.refund_items(admin, it.id(), refund).await.unwrap();
    }
    *products.broken.lock().unwrap() = None;
    let earlier = "UPDATE orders.stock_moves SET made_at = made_at - interval '40 seconds'";
    shop.owner.batch_execute(earlier).await.unwrap();

    products.is_old.store(true, SeqCst);
    stockroom.send_due().await.unwrap();
    assert_eq!(queued(&shop).await, 1);
    // An instance of release 0.5.0 reports the totals, and leaves the moves.
    shop.owner.batch_execute("DELETE FROM orders.stock_reports").await.unwrap();
    products.is_old.store(false, SeqCst);
    products.reported();
    stockroom.send_due().await.unwrap();
    let moves = products.last().moves;
    assert_eq!(
        Vec::from_iter(moves.iter().map(|it| (it.location_id, [it.shipped, it.restocked, it.written_off]))),
        [(None, [-1, 0, 0]), (Some(STORE), [2, 0, 0]), (None, [0, 0, 1]), (Some(STORE), [0, 1, 0])]
    );
    assert_eq!(moves[1].version, second.order.version);
    assert!(moves.iter().all(|it| (40_000..100_000).contains(&it.age_ms)), "{moves:?}");
    assert_eq!((queued(&shop).await, waiting().await), (0, 0));
}

#[tokio::test]
async fn a_pickup_takes_the_stock_of_its_location_while_that_exists() {
    let (shop, products) = (Shop::open().await, Arc::<Products>::default());
    let (mut first, mut second) = (discounted(&shop, "10", "0"), discounted(&shop, "10", "0"));
    let method = first.0.breakdown.as_mut().unwrap().shipping_method.as_mut().unwrap();
    method.pickup = true;
    second.0.breakdown.as_mut().unwrap().shipping_method = Some(method.clone());
    for it in [&first, &second] {
        confirm(&shop, it).await;
    }
    let orders = products.orders(&shop, Some(&first)).await;
    let entry = |order_id| OrderToShip { order_id, tracking: None, expected_address_stamp: None, ship_anyway: false };
    let both = ShipOrders { orders: vec![entry(first.id()), entry(second.id())], location_id: None };
    let results = Fulfillments::new(orders.clone()).ship_orders(&shop.admin, both).await.unwrap().results;
    let codes = Vec::from_iter(results.iter().map(|it| Some(&*it.error.as_ref()?.error)));
    assert_eq!(codes, [None, Some("insufficient_stock")]);
    assert_eq!(counts(&products.last(), &first), ([3, 0, 0], Some([3, 0])));

    let mut third = discounted(&shop, "10", "0");
    let chosen = third.0.breakdown.as_mut().unwrap().shipping_method.as_mut().unwrap();
    (chosen.pickup, chosen.location_id) = (true, Some(STORE));
    confirm(&shop, &third).await;
    let without_cart = products.orders(&shop, None).await;
    without_cart.ship(&shop.admin, third.id(), ShipOrder::default()).await.unwrap();
    assert_eq!(counts(&products.last(), &third), ([3, 0, 0], Some([3, 0])), "the location of its checkout");

    products.has_lost_store.store(true, SeqCst);
    orders.ship(&shop.admin, second.id(), ShipOrder::default()).await.unwrap();
    assert_eq!(counts(&products.last(), &second), ([3, 0, 0], None));
}
