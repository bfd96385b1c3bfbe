//! Fulfilments, bulk shipping and order notes.

use std::sync::Arc;

use axum::http::StatusCode;
use axum::routing::{get, put};
use axum::{Json, Router};
use domain::{Address, FulfillmentId, MetadataChange, OrderId, OrderStatus, Tracking};
use orders::OrdersConfig;
use orders::after_sale::fulfillments::Fulfillments;
use orders::after_sale::fulfillments::tracking_files::TrackingFiles;
use orders_client::fulfillments::{
    CreateFulfillment, Fulfillment, FulfillmentStatus, FulfillmentsApi, OrderToShip, ShipOrders, UpdateFulfillment,
};
use orders_client::metadata::{OrderMetadataApi, UpdateOrderMetadata};
use orders_client::notes::{AddOrderNote, OrderNotesApi};
use orders_client::tracking_files::{TrackingFilesApi, TrackingRowStatus};
use orders_client::{CorrectAddress, DeliverOrder, ItemQuantity, Order, OrdersApi, ShipOrder};
use payments_client::PaymentsApi;
use serde_json::json;
use service::Error;

use crate::orders::payments::FakePayments;
use crate::orders::support::{Checkout, Shop, default_config, refusal, with_key};

async fn open(config: OrdersConfig) -> (Shop, Arc<Fulfillments>) {
    let shop = Shop::closed(config).await;
    shop.consume(&shop.orders);
    let api = Fulfillments::new(shop.orders.clone());
    (shop, api)
}

fn tracking(number: &str) -> Tracking {
    Tracking { carrier: "DHL".to_owned(), number: number.to_owned(), url: None }
}

/// Ships units of the first line item, of which the order has two.
async fn ship_coffee(shop: &Shop, it: &Checkout, quantity: u32, number: &str) -> Result<Fulfillment, Error> {
    let item_id = shop.order(it).await.items[0].id.unwrap();
    let items = Some(vec![ItemQuantity { item_id, quantity }]);
    let input = CreateFulfillment { items, tracking: Some(tracking(number)), ..Default::default() };
    let api = Fulfillments::new(shop.orders.clone());
    Ok(api.create_fulfillment(&shop.admin, it.id(), input).await?.fulfillment)
}

/// Returns the shipped and unshipped units of each line item.
fn counts(order: &Order) -> Vec<(u32, u32)> {
    order.items.iter().map(|item| item.units.unwrap()).map(|units| (units.shipped, units.unshipped)).collect()
}

fn note(text: &str) -> AddOrderNote {
    AddOrderNote { text: text.to_owned() }
}

#[tokio::test]
async fn an_order_ships_in_parcels_with_one_email_each() {
    let (shop, api) = open(OrdersConfig { sends_email: true.into(), ..default_config() }).await;
    let it = shop.order_in(OrderStatus::Confirmed).await;
    let first = ship_coffee(&shop, &it, 1, "1").await.unwrap();
    let order = shop.order(&it).await;
    assert_eq!((order.status, order.cancellable), (OrderStatus::Confirmed, false));
    assert_eq!(order.fulfillment_status, Some(FulfillmentStatus::PartiallyFulfilled));
    assert_eq!(counts(&order), [(1, 1), (0, 1)]);
    assert_eq!(refusal(ship_coffee(&shop, &it, 2, "2").await), "quantity_unavailable");
    assert_eq!(refusal(shop.orders.deliver(&shop.admin, it.id(), Default::default()).await), "order_not_deliverable");

    let rest = ShipOrder { tracking: Some(tracking("2")), ..ShipOrder::default() };
    let order = shop.orders.ship(&shop.admin, it.id(), rest).await.unwrap();
    assert_eq!((order.status, order.fulfillment_status), (OrderStatus::Shipped, Some(FulfillmentStatus::Fulfilled)));
    assert_eq!(counts(&order), [(2, 0), (1, 0)]);
    assert_eq!(shop.event_types(&it).await.iter().filter(|event| *event == "OrderShipped").count(), 1);
    assert_eq!(shop.number("SELECT count(*) FROM orders.mails WHERE template = 'parcel_shipped'").await, 2);
    assert_eq!(shop.number("SELECT count(*) FROM orders.mails WHERE template = 'order_shipped'").await, 0);

    let change = UpdateFulfillment { tracking: tracking("1b") };
    let order = api.update_fulfillment(&shop.admin, first.id, change).await.unwrap();
    assert_eq!(order.tracking, Some(tracking("2")), "the order shows its newest parcel");
    let parcels = api.fulfillments(&shop.user(it.0.user_id), &[it.id()]).await.unwrap();
    assert_eq!(parcels[0], Fulfillment { tracking: Some(tracking("1b")), ..first });
    assert_eq!((parcels.len(), parcels[1].number, parcels[1].items.len()), (2, 2, 2));
    assert!(api.fulfillments(&shop.shopper(), &[it.id()]).await.unwrap().is_empty());
}

#[tokio::test]
async fn each_change_that_concerns_a_warehouse_publishes_an_event_with_its_own_version() {
    let (shop, api) = open(default_config()).await;
    let it = shop.order_in(OrderStatus::Confirmed).await;
    let (admin, id) = (&shop.admin, it.id());
    let shipping_address = Address { line1: "Ockham Park 1".to_owned(), ..it.0.shipping_address.clone() };
    let correction = CorrectAddress { shipping_address, billing_address: None };
    // Neither the repeated correction nor private metadata is announced.
    for _ in 0..2 {
        shop.orders.correct_address(&shop.user(it.0.user_id), id, correction.clone()).await.unwrap();
    }
    let change = || vec![MetadataChange::set("engraving", "For Ada")];
    let private = UpdateOrderMetadata { private_metadata: change(), ..Default::default() };
    for input in [private, UpdateOrderMetadata { metadata: change(), ..Default::default() }] {
        shop.orders.update_metadata(admin, id, input).await.unwrap();
    }
    let parcel = ship_coffee(&shop, &it, 1, "1").await.unwrap();
    api.update_fulfillment(admin, parcel.id, UpdateFulfillment { tracking: tracking("1b") }).await.unwrap();
    api.cancel_fulfillment(admin, parcel.id).await.unwrap();
    for number in ["2", "2b"] {
        let input = ShipOrder { tracking: Some(tracking(number)), ..ShipOrder::default() };
        shop.orders.ship(admin, id, input).await.unwrap();
    }

    let events = shop.events_of(&it).await;
    let types: Vec<&str> = events[3..].iter().map(|(event_type, _)| event_type.as_str()).collect();
    assert_eq!(types[..5], ["OrderUpdated"; 5]);
    assert_eq!(types[5..], ["OrderShipped", "OrderUpdated"]);
    let versions = events.iter().map(|(_, envelope)| envelope["aggregate_version"].as_i64());
    assert!(versions.is_sorted_by(|earlier, later| earlier < later), "{events:?}");
}

#[tokio::test]
async fn a_fulfillment_cancelled_twice_counts_once() {
    let (shop, api) = open(default_config()).await;
    let it = shop.order_in(OrderStatus::Confirmed).await;
    let first = ship_coffee(&shop, &it, 1, "1").await.unwrap();
    let second = api.create_fulfillment(&shop.admin, it.id(), CreateFulfillment::default()).await.unwrap().fulfillment;
    let cancel = async |id: FulfillmentId| api.cancel_fulfillment(&shop.admin, id).await;
    let (once, twice) = tokio::join!(cancel(second.id), cancel(second.id));
    let order = once.unwrap();
    assert_eq!(twice.unwrap(), order);
    assert_eq!((order.status, order.shipped_at, &order.tracking), (OrderStatus::Confirmed, None, &first.tracking));
    assert_eq!(counts(&order), [(1, 1), (0, 1)]);
    assert_eq!(shop.number("SELECT count(*) FROM orders.operator_acts WHERE action = 'fulfillment.cancel'").await, 1);
    let change = UpdateFulfillment { tracking: tracking("2") };
    assert_eq!(refusal(api.update_fulfillment(&shop.admin, second.id, change).await), "fulfillment_cancelled");

    let order = cancel(first.id).await.unwrap();
    assert_eq!((order.cancellable, order.tracking), (true, None));
    let third = api.create_fulfillment(&shop.admin, it.id(), CreateFulfillment::default()).await.unwrap().fulfillment;
    assert_eq!(third.number, 3);
    shop.orders.deliver(&shop.admin, it.id(), Default::default()).await.unwrap();
    assert_eq!(refusal(cancel(third.id).await), "fulfillment_not_cancellable");
    assert_eq!(refusal(cancel(FulfillmentId::new()).await), "fulfillment_not_found");
}

#[tokio::test]
async fn either_the_cancellation_or_the_first_parcel_wins() {
    let (shop, api) = open(default_config()).await;
    for _ in 0..5 {
        let it = shop.order_in(OrderStatus::Confirmed).await;
        let item_id = shop.order(&it).await.items[0].id.unwrap();
        let input =
            CreateFulfillment { items: Some(vec![ItemQuantity { item_id, quantity: 1 }]), ..Default::default() };
        let (shipped, cancelled) =
            tokio::join!(api.create_fulfillment(&shop.admin, it.id(), input), shop.cancel(&it, None));
        let parcels = api.fulfillments(&shop.admin, &[it.id()]).await.unwrap().len();
        if shipped.is_ok() {
            assert_eq!(refusal(cancelled), "order_not_cancellable");
            assert_eq!((shop.status(&it).await, parcels), (OrderStatus::Confirmed, 1));
        } else {
            assert_eq!(refusal(shipped), "order_not_shippable");
            assert_eq!(cancelled.unwrap().fulfillment_status, Some(FulfillmentStatus::NothingToShip));
            assert_eq!((shop.status(&it).await, parcels), (OrderStatus::Cancelling, 0));
        }
    }
}

#[tokio::test]
async fn an_order_that_the_previous_release_shipped_has_one_fulfillment() {
    let (shop, api) = open(default_config()).await;
    let it = shop.order_in(OrderStatus::Confirmed).await;
    let shipped_before = r#"UPDATE orders.saga_states SET status = 'SHIPPED';
        UPDATE orders.orders SET status = 'SHIPPED', shipped_at = now();
        INSERT INTO orders.parcels SELECT id, '{"carrier": "DHL", "number": "1"}' FROM orders.orders"#;
    shop.owner.batch_execute(shipped_before).await.unwrap();
    let parcels = async || api.fulfillments(&shop.admin, &[it.id()]).await.unwrap();
    let [implicit] = <[Fulfillment; 1]>::try_from(parcels().await).unwrap();
    assert_eq!((implicit.id.uuid(), implicit.number, implicit.items.len()), (it.id().uuid(), 1, 2));
    assert_eq!(implicit.tracking, Some(tracking("1")));
    assert_eq!(counts(&shop.order(&it).await), [(2, 0), (1, 0)]);

    api.update_fulfillment(&shop.admin, implicit.id, UpdateFulfillment { tracking: tracking("2") }).await.unwrap();
    let order = api.cancel_fulfillment(&shop.admin, implicit.id).await.unwrap();
    assert_eq!((order.status, counts(&order)), (OrderStatus::Confirmed, vec![(0, 2), (0, 1)]));
    let next = ship_coffee(&shop, &it, 2, "3").await.unwrap();
    let stored = parcels().await;
    let cancelled_at = Some(stored[0].cancelled_at.unwrap());
    assert_eq!(stored, [Fulfillment { tracking: Some(tracking("2")), cancelled_at, ..implicit }, next]);
}

#[tokio::test]
async fn each_order_of_a_bulk_shipment_succeeds_or_fails_alone() {
    let (shop, api) = open(default_config()).await;
    let (good, moved) = (shop.order_in(OrderStatus::Confirmed).await, shop.order_in(OrderStatus::Confirmed).await);
    let unpaid = shop.order_in(OrderStatus::Pending).await;
    let entry = |order_id| OrderToShip {
        order_id,
        tracking: Some(tracking("1")),
        expected_address_stamp: None,
        ship_anyway: false,
    };
    let twice = ShipOrders { orders: vec![entry(good.id()), entry(good.id())], location_id: None };
    assert_eq!(refusal(api.ship_orders(&shop.admin, twice).await), "validation_failed");

    let outdated = OrderToShip { expected_address_stamp: Some("00000000".to_owned()), ..entry(moved.id()) };
    let input = ShipOrders {
        orders: vec![entry(unpaid.id()), outdated, entry(good.id()), entry(OrderId::new())],
        location_id: None,
    };
    let keyed = with_key(&shop.admin, "bulk-1");
    let shipped = api.ship_orders(&keyed, input.clone()).await.unwrap();
    let codes: Vec<Option<&str>> = shipped.results.iter().map(|it| Some(&*it.error.as_ref()?.error)).collect();
    assert_eq!(codes, [Some("order_not_shippable"), Some("address_changed"), None, Some("order_not_found")]);
    assert_eq!(api.ship_orders(&keyed, input).await.unwrap(), shipped);
    assert_eq!((shop.status(&good).await, shop.status(&moved).await), (OrderStatus::Shipped, OrderStatus::Confirmed));
    assert_eq!(shop.number("SELECT count(*) FROM orders.fulfillments").await, 1);
    payments_learns_which_paypal_orders_are_unshipped(&shop, moved.id()).await;
    a_disputed_order_is_handed_over_only_if_confirmed(&shop).await;
}

async fn payments_learns_which_paypal_orders_are_unshipped(shop: &Shop, unshipped: OrderId) {
    shop.owner.batch_execute("UPDATE orders.orders SET payment_method = 'paypal'").await.unwrap();
    let (sender, mut reports) = tokio::sync::mpsc::unbounded_channel();
    let receive = move |Json(list): Json<serde_json::Value>| {
        sender.send(list).unwrap();
        std::future::ready(StatusCode::NO_CONTENT)
    };
    let orders = shop.replica_with_payments(Router::new().route("/unshipped-orders", put(receive))).await;
    let mut sent = None;
    for expected in [Some(json!({"order_ids": [unshipped]})), None] {
        orders.report_unshipped(&shop.admin, &mut sent).await.unwrap();
        assert_eq!(reports.try_recv().ok(), expected);
    }
}

async fn a_disputed_order_is_handed_over_only_if_confirmed(shop: &Shop) {
    let mut it = crate::orders::prices::discounted(shop, "10", "0");
    it.0.breakdown.as_mut().unwrap().shipping_method.as_mut().unwrap().pickup = true;
    crate::orders::prices::confirm(shop, &it).await;
    let (admin, id) = (&shop.admin, it.id());
    let mut payments = FakePayments::of(shop).payments_of_orders(admin, &[id]).await.unwrap();
    let dispute = json!([{"reference": "dp_1", "amount": payments[0].amount, "status": "open", "reason": "fraudulent",
        "created_at": payments[0].created_at}]);
    payments[0].disputes = serde_json::from_value(dispute).unwrap();
    let routes = Router::new().route("/payments/by-orders", get(move || std::future::ready(Json(payments.clone()))));
    let routes = routes.fallback(async || Error::not_found("not_found", "no such route"));
    let previous_release = shop.replica_with_payments(routes).await;
    let list = json!({"revision": uuid::Uuid::new_v4(), "order_ids": [id]});
    let routes = Router::new().route("/disputed-orders", get(move || std::future::ready(Json(list.clone()))));
    let current = shop.replica_with_payments(routes).await;
    let orders = shop.replica_with_payments(Router::new().fallback(async || StatusCode::SERVICE_UNAVAILABLE)).await;
    let api = Fulfillments::new(orders.clone());

    assert_eq!(refusal(current.ship(admin, id, ShipOrder::default()).await), "payment_disputed", "before any poll");
    previous_release.poll_disputes(admin).await.unwrap();
    assert_eq!(refusal(previous_release.ship(admin, id, ShipOrder::default()).await), "payment_disputed");
    assert_eq!(refusal(orders.ship(admin, id, ShipOrder::default()).await), "unavailable", "no list is stored");

    current.poll_disputes(admin).await.unwrap();
    assert_eq!(refusal(orders.poll_disputes(admin).await), "unavailable");
    let undisputed = shop.order_in(OrderStatus::Confirmed).await;
    let numbers = [shop.order(&it).await.number_or_short(), shop.order(&undisputed).await.number_or_short()];
    let file = format!("order,carrier,tracking number\n{},DHL,1\n{},DHL,2\n", numbers[0], numbers[1]);
    let files = TrackingFiles::new(orders.clone());
    let rows = files.preview_tracking_file(admin, file.into(), Default::default()).await.unwrap();
    assert_eq!([rows[0].status, rows[1].status], [TrackingRowStatus::NeedsReview, TrackingRowStatus::Ready]);
    orders.ship(admin, undisputed.id(), ShipOrder::default()).await.unwrap();
    assert_eq!(refusal(orders.ship(admin, id, ShipOrder::default()).await), "payment_disputed");
    assert_eq!(refusal(api.create_fulfillment(admin, id, CreateFulfillment::default()).await), "payment_disputed");
    for (ship_anyway, expected) in [(false, Some("payment_disputed")), (true, None)] {
        let orders = vec![OrderToShip { order_id: id, tracking: None, expected_address_stamp: None, ship_anyway }];
        let result = api.ship_orders(admin, ShipOrders { orders, location_id: None }).await.unwrap().results.remove(0);
        assert_eq!(result.error.as_ref().map(|it| &*it.error), expected);
    }
    orders.ship(admin, id, ShipOrder { tracking: Some(tracking("2")), ..ShipOrder::default() }).await.unwrap();

    assert_eq!(refusal(orders.deliver(admin, id, DeliverOrder::default()).await), "payment_disputed");
    orders.deliver(admin, id, DeliverOrder { ship_anyway: true }).await.unwrap();
}

#[tokio::test]
async fn tracking_and_notes_are_erased_with_the_address() {
    let (shop, api) = open(OrdersConfig { addresses_kept_days: Some(0), ..default_config() }).await;
    let (notes, it) = (&shop.orders, shop.order_in(OrderStatus::Confirmed).await);
    let first = ship_coffee(&shop, &it, 1, "1").await.unwrap();
    notes.add_note(&shop.admin, it.id(), note("Ring twice")).await.unwrap();
    let kept = "SELECT (SELECT count(tracking) FROM orders.fulfillments) + (SELECT count(*) FROM orders.parcels)
                     + (SELECT count(*) FROM orders.order_notes)";
    assert_eq!(shop.orders.forget_addresses().await.unwrap(), 0, "units are left to ship");
    assert_eq!(shop.number(kept).await, 3);

    shop.orders.ship(&shop.admin, it.id(), ShipOrder::default()).await.unwrap();
    assert_eq!(shop.orders.forget_addresses().await.unwrap(), 1);
    assert_eq!(shop.number(kept).await, 0);
    assert_eq!(refusal(api.cancel_fulfillment(&shop.admin, first.id).await), "order_address_erased");
    assert_eq!(refusal(notes.add_note(&shop.admin, it.id(), note("Too late")).await), "order_address_erased");
}

#[tokio::test]
async fn notes_are_validated_and_limited() {
    let shop = Shop::open().await;
    let (notes, it) = (&shop.orders, shop.order_in(OrderStatus::Confirmed).await);
    let add = async |text: &str| notes.add_note(&shop.admin, it.id(), note(text)).await;
    let added = add(" <b>Gift</b>\nNo invoice ").await.unwrap();
    assert_eq!(added.text, "<b>Gift</b>\nNo invoice");
    assert_eq!(notes.notes(&shop.admin, &[it.id()]).await.unwrap(), std::slice::from_ref(&added));
    assert_eq!(refusal(add(" ").await), "validation_failed");
    assert_eq!(refusal(add(&"ä".repeat(2001)).await), "validation_failed");

    let fill = "INSERT INTO orders.order_notes (id, order_id, text, author)
                SELECT gen_random_uuid(), $1::uuid, 'x', 'admin' FROM generate_series(1, 199)";
    shop.owner.execute(fill, &[&it.id()]).await.unwrap();
    assert_eq!(refusal(add("One more").await), "too_many_notes");
    notes.delete_note(&shop.admin, added.id).await.unwrap();
    assert_eq!(refusal(notes.delete_note(&shop.admin, added.id).await), "note_not_found");
    add(&"ä".repeat(2000)).await.unwrap();
}
