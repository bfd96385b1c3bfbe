//! Stock on hand, bundles and locations, as orders move them.

use std::sync::{Arc, Mutex};

use axum::routing::post;
use axum::{Json, Router};
use serde_json::{Value, json};
use testkit::eventually;
use tokio::net::TcpListener;

use super::{Desk, SOON, assert_refused, get};
use crate::support::after_sale::one_unit;
use crate::support::drafts::{address_of, eur};
use crate::support::stock::bundle_input;

/// Needs a zone for Germany. Most of the time is spent waiting, so the cases of each group run at once.
pub async fn check(desk: &mut Desk) {
    tokio::join!(
        Box::pin(a_count_keeps_sold_units_sold(desk)),
        Box::pin(an_edit_needs_only_its_net_change(desk)),
        Box::pin(fewer_units_than_the_least_quantity_are_sold_out_everywhere(desk)),
        Box::pin(a_bundle_moves_its_components_as_sold(desk)),
    );
    let harbour = desk.admin.create_location(json!({"name": "Harbour"})).await;
    tokio::join!(
        Box::pin(an_order_takes_one_unit_from_each_of_two_places(desk, &harbour)),
        Box::pin(a_pickup_leaves_its_location_and_a_workshop_keeps_a_return_off_sale(desk, &harbour)),
    );
    Box::pin(a_change_of_a_component_reaches_its_bundle(desk)).await;
}

/// A confirmed order of one line.
struct Sale<'a> {
    desk: &'a Desk,
    id: Value,
    unit: Value,
}

impl<'a> Sale<'a> {
    async fn of(desk: &'a Desk, product: &str, quantity: u32) -> Sale<'a> {
        Sale::with(desk, json!({"productId": product, "quantity": quantity}), &Value::Null).await
    }

    async fn with(desk: &'a Desk, line: Value, shipping_method: &Value) -> Sale<'a> {
        let shopper = desk.admin.signed_in(service::Role::User);
        let cart = shopper.mutate("AddToCart", "cart { id }", line).await["cart"]["id"].take();
        let input = json!({"cartId": cart, "paymentMethod": "pm_card_visa", "shippingAddress": address_of("Ines"),
            "shippingMethodId": shipping_method});
        let id = shopper.mutate("Checkout", "order { id }", input).await["order"]["id"].take();
        let order = id.as_str().expect("an id");
        assert_eq!(shopper.order_in(order, &["CONFIRMED", "COMPENSATED"], SOON).await["failureCode"], Value::Null);
        Sale { desk, unit: one_unit(&shopper.items_of(order).await[0]["id"]), id }
    }

    /// Returns the input for one unit, with a further field.
    fn input(&self, field: &str, value: &Value) -> Value {
        json!({"orderId": self.id, "items": self.unit, field: value})
    }

    /// Ships one unit, and returns the parcel.
    async fn ship(&self, location: &Value) -> Value {
        let input = self.input("locationId", location);
        self.desk.admin.mutate("CreateFulfillment", "fulfillment { id locationId }", input).await["fulfillment"].take()
    }

    /// Takes one unit back, and restocks it.
    async fn take_back(&self, location: &Value) {
        let (admin, request) = (&self.desk.admin, self.input("reason", &json!("CHANGED_MIND")));
        let id = admin.mutate("RequestReturn", "return { id }", request).await["return"]["id"].take();
        admin.mutate("ApproveReturn", "", json!({"id": id})).await;
        admin.mutate("ReceiveReturn", "", json!({"id": id, "restock": true, "locationId": location})).await;
    }
}

async fn a_count_keeps_sold_units_sold(desk: &Desk) {
    let (admin, saddle) = (&desk.admin, desk.admin.create_product("Saddle", "80.00", 11).await);
    let sale = Sale::of(desk, &saddle, 4).await;
    admin.count(&saddle, 13).await;
    admin.wait_for_stock(&saddle, [13, 4, 9]).await;

    sale.ship(&Value::Null).await;
    admin.wait_for_stock(&saddle, [12, 3, 9]).await;
    let shipped = desk.get(&format!("order(id: {}) {{ shippedStock {{ productId quantity }} }}", sale.id)).await;
    assert_eq!(shipped["shippedStock"], json!([{"productId": saddle, "quantity": 1}]));
    let overtaken = json!({"items": [{"productId": saddle, "onHand": 13, "expectedOnHand": 13}]});
    assert_refused(admin, "CountStock", overtaken, "STOCK_CHANGED").await;

    admin.count(&saddle, 1).await;
    let found = desk
        .get(&format!(r#"product(id: "{saddle}") {{ inStock stock {{ shortOrders {{ orderId quantity }} }} }}"#))
        .await;
    assert_eq!(found, json!({"inStock": false, "stock": {"shortOrders": [{"orderId": sale.id, "quantity": 2}]}}));
    let order = format!("order(id: {}) {{ stockShortages {{ name quantity }} }}", sale.id);
    assert_eq!(desk.get(&order).await["stockShortages"], json!([{"name": "Saddle", "quantity": 2}]));
    admin.count(&saddle, 3).await;
    assert_eq!(desk.get(&order).await["stockShortages"], json!([]));
}

async fn an_edit_needs_only_its_net_change(desk: &Desk) {
    let (admin, ring) = (&desk.admin, desk.admin.create_product("Ring", "90.00", 1).await);
    let engraved = |name: &str, quantity: u32| json!({"productId": ring, "quantity": quantity, "metadata": [{"key": "engraving", "value": name}]});
    let sale = Sale::with(desk, engraved("Ana", 1), &Value::Null).await;
    let edit = |quantity: u32| json!({"orderId": sale.id, "add": [engraved("Anna", quantity)], "remove": sale.unit});
    assert_refused(admin, "EditOrder", edit(2), "OUT_OF_STOCK").await;
    admin.mutate("EditOrder", "", edit(1)).await;
    admin.wait_for_stock(&ring, [1, 1, 0]).await;
    admin.mutate("CreateFulfillment", "", json!({"orderId": sale.id})).await;
    admin.wait_for_stock(&ring, [0, 0, 0]).await;
}

async fn fewer_units_than_the_least_quantity_are_sold_out_everywhere(desk: &Desk) {
    let (admin, public) = (&desk.admin, desk.shop.client());
    let id = admin.create_product("Perry", "2.00", 4).await;
    let text = async |path: &str| public.download(path).await.text().await.expect("a body");
    let sold_out = (json!("SOLD_OUT"), "out_of_stock", "OutOfStock");
    for (rule, (availability, in_feed, in_markup)) in [
        (json!({"min": 10}), sold_out.clone()),
        (json!({"min": 4}), (json!("IN_STOCK"), "in_stock", "InStock")),
        (json!({"step": 6}), sold_out),
    ] {
        admin.mutate("UpdateProductGroup", "", json!({"id": id, "quantityRule": rule})).await;
        let in_stock = availability == "IN_STOCK";
        let product = get(&public, &format!(r#"product(id: "{id}") {{ inStock availability }}"#)).await;
        assert_eq!(product, json!({"inStock": in_stock, "availability": availability}), "{rule}");
        for grouped in [false, true] {
            let list =
                format!(r#"products(filter: {{q: "perry", inStock: true, grouped: {grouped}}}) {{ totalCount }}"#);
            assert_eq!(get(&public, &list).await["totalCount"], u8::from(in_stock), "{rule}");
        }
        eventually(SOON, || async {
            let (feed, page) = (text("/feeds/google.xml").await, text("/products/perry").await);
            let item = feed.split("<item>").find(|item| item.contains("Perry")).unwrap_or_default();
            let agree = item.contains(&format!("<g:availability>{in_feed}<"))
                && page.contains(&format!("schema.org/{in_markup}"));
            if agree { Ok(()) } else { Err(format!("{rule}: {item} {page}")) }
        })
        .await;
    }
}

async fn a_bundle_moves_its_components_as_sold(desk: &Desk) {
    let admin = &desk.admin;
    let (cup, tin) = (admin.create_product("Cup", "5.00", 30).await, admin.create_product("Tin", "4.00", 30).await);
    let bundle = admin.create_bundle("Gift box", "18.00", &[(&cup, 3)]).await;
    let (sale, cancelled) = (Sale::of(desk, &bundle, 4).await, Sale::of(desk, &bundle, 1).await);
    admin.mutate("SetBundle", "", bundle_input(&bundle, &[(&cup, 1), (&tin, 2)])).await;
    admin.wait_for_stock(&cup, [30, 15, 15]).await;
    let items = format!("order(id: {}) {{ items {{ components {{ name quantity }} }} }}", sale.id);
    desk.wait_for(&items, json!({"items": [{"components": [{"name": "Cup", "quantity": 3}]}]})).await;

    admin.mutate("CancelOrder", "", json!({"id": cancelled.id})).await;
    admin.wait_for_stock(&cup, [30, 12, 18]).await;
    sale.ship(&Value::Null).await;
    admin.wait_for_stock(&cup, [27, 9, 18]).await;
    for (restock, stock) in [(true, [27, 6, 21]), (false, [24, 3, 21])] {
        admin.mutate("CancelOrderItems", "", sale.input("restock", &json!(restock))).await;
        admin.wait_for_stock(&cup, stock).await;
    }
    admin.mutate("EditOrder", "", json!({"orderId": sale.id, "add": [{"productId": bundle, "quantity": 1}]})).await;
    admin.wait_for_stock(&cup, [24, 6, 18]).await;
    sale.take_back(&Value::Null).await;
    admin.wait_for_stock(&cup, [27, 6, 21]).await;
    admin.wait_for_stock(&tin, [30, 0, 30]).await;

    let history =
        format!(r#"product(id: "{cup}") {{ stockMovements {{ edges {{ node {{ kind change orderId }} }} }} }}"#);
    let moved = |kind: &str, change: i32| json!({"node": {"kind": kind, "change": change, "orderId": sale.id}});
    let edges = desk.get(&history).await["stockMovements"]["edges"].take();
    let expected = [moved("RESTOCKED", 3), moved("WRITTEN_OFF", -3), moved("SHIPPED", -3)];
    assert!(edges.as_array().is_some_and(|edges| edges.starts_with(&expected) && edges.len() == 4), "{edges}");
}

async fn an_order_takes_one_unit_from_each_of_two_places(desk: &Desk, harbour: &Value) {
    let (admin, lamp) = (&desk.admin, desk.admin.create_product("Lamp", "30.00", 1).await);
    admin.mutate("CountStock", "", json!({"items": [{"productId": lamp, "locationId": harbour, "onHand": 1}]})).await;
    let sale = Sale::of(desk, &lamp, 2).await;
    let both = json!({"orderId": sale.id, "locationId": harbour});
    assert_refused(admin, "CreateFulfillment", both, "INSUFFICIENT_STOCK").await;
    let parcel = sale.ship(harbour).await;
    assert_eq!(admin.wait_for_stock(&lamp, [1, 1, 0]).await[..2], [1, 0]);
    assert_refused(admin, "CreateFulfillment", sale.input("locationId", harbour), "INSUFFICIENT_STOCK").await;

    admin.mutate("CancelFulfillment", "", json!({"id": parcel["id"]})).await;
    assert_eq!(admin.wait_for_stock(&lamp, [2, 2, 0]).await[..2], [1, 1]);
    admin.mutate("ShipOrder", "", json!({"id": sale.id})).await;
    assert_eq!(admin.wait_for_stock(&lamp, [0, 0, 0]).await[..2], [0, 0]);
}

async fn a_pickup_leaves_its_location_and_a_workshop_keeps_a_return_off_sale(desk: &Desk, harbour: &Value) {
    let (admin, bell) = (&desk.admin, desk.admin.create_product("Bell", "9.00", 5).await);
    let workshop = admin.create_location(json!({"name": "Workshop", "sellsOnline": false})).await;
    admin.mutate("CountStock", "", json!({"items": [{"productId": bell, "locationId": harbour, "onHand": 2}]})).await;
    let pickup =
        json!({"countryCode": "DE", "name": "Harbour", "price": eur("9.00"), "pickup": true, "locationId": harbour});
    let method = admin.mutate("CreateShippingMethod", "shippingMethod { id }", pickup).await;
    let sale = Sale::with(desk, json!({"productId": bell, "quantity": 1}), &method["shippingMethod"]["id"]).await;
    assert_eq!(sale.ship(&Value::Null).await["locationId"], *harbour);
    assert_eq!(admin.wait_for_stock(&bell, [6, 0, 6]).await, [5, 1, 0]);

    sale.take_back(&workshop).await;
    eventually(SOON, || async {
        let stock = admin.stock_of(&bell).await;
        assert_eq!(stock["available"], 6, "the returned unit is on sale");
        if stock["levels"][2]["onHand"] == 1 { Ok(()) } else { Err(stock.to_string()) }
    })
    .await;
}

async fn a_change_of_a_component_reaches_its_bundle(desk: &mut Desk) {
    let (admin, public) = (desk.admin.clone(), desk.shop.client());
    admin.mutate("UpdateShop", "", json!({"reminders": {"backInStock": true}})).await;
    let received = Arc::<Mutex<Vec<Value>>>::default();
    let url = receive_webhooks(Arc::clone(&received)).await;
    admin.mutate("CreateWebhook", "", json!({"url": url, "events": ["inventory.changed"]})).await;
    let whisk = admin.create_product("Whisk", "7.00", 2).await;
    let bundle = admin.create_bundle("Matcha set", "12.00", &[(&whisk, 2)]).await;
    let in_feed = async |cursor: &Value, units: u32| {
        let feed = format!("productChanges(after: {cursor}) {{ cursor changes {{ id product {{ stockQuantity }} }} }}");
        let change = json!({"id": bundle, "product": {"stockQuantity": units}});
        eventually(SOON, || async {
            let page = get(&admin, &feed).await;
            let has_it = page["changes"].as_array().is_some_and(|changes| changes.contains(&change));
            if has_it { Ok(page["cursor"].clone()) } else { Err(page.to_string()) }
        })
        .await
    };
    let cursor = in_feed(&Value::Null, 1).await;

    let order = Sale::of(desk, &whisk, 1).await.id;
    in_feed(&cursor, 0).await;
    eventually(SOON, || async {
        let received = received.lock().expect("not poisoned");
        let has_it = received.iter().any(|data| data["id"] == *bundle && data["stockQuantity"] == 0);
        if has_it { Ok(()) } else { Err(format!("{received:?}")) }
    })
    .await;

    let request = json!({"productId": bundle, "email": "waiting@example.com"});
    eventually(SOON, || public.try_mutate("RequestStockNotification", "", request.clone())).await;
    let token = desk.token_in("back-in-stock request").await;
    public.mutate("ConfirmStockNotification", "", json!({"token": token})).await;
    admin.mutate("CancelOrder", "", json!({"id": order})).await;
    loop {
        let email = desk.mail.next_email().await;
        if email.to == ["waiting@example.com"] {
            assert!(email.text.contains("Matcha set"), "{}", email.text);
            return;
        }
    }
}

/// Starts a webhook receiver, and returns its URL.
async fn receive_webhooks(received: Arc<Mutex<Vec<Value>>>) -> String {
    let webhook = move |Json(mut body): Json<Value>| async move {
        received.lock().expect("not poisoned").push(body["data"].take());
    };
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
    let url = format!("http://{}/", listener.local_addr().expect("an address"));
    tokio::spawn(axum::serve(listener, Router::new().route("/", post(webhook))).into_future());
    url
}
