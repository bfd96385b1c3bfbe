//! Published events, as received by an external consumer that knows only the AsyncAPI document.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::time::Duration;

use events::topology::EVENTS;
use jsonschema::{Draft, Validator};
use serde_json::{Value, json};
use service::Role;
use testkit::{Heard, Outsider, PayPalPeer, eventually};

use crate::data::pruning;
use crate::paying::paypal::control;
use crate::support::after_sale::one_unit;
use crate::support::client::http;
use crate::support::{Shop, Transport};

const SOON: Duration = Duration::from_secs(60);

#[tokio::test]
async fn an_external_consumer_receives_every_event_as_documented() {
    let paypal = PayPalPeer::start().await;
    let shop = Shop::over(Transport::Rabbit, &[pruning::SETTINGS, &paypal.settings()[..]].concat(), None).await;
    let response = http().get(format!("{}/asyncapi.json", shop.url("gateway"))).send().await.expect("a response");
    let document: Value = response.json().await.expect("JSON");
    let broker = shop.broker.as_ref().expect("over RabbitMQ");
    let outsider = Outsider::bound(broker, &keys(&document)).await;

    Box::pin(cause_every_event(&shop, &paypal)).await;

    let missing: RefCell<BTreeSet<&str>> = RefCell::new(EVENTS.iter().map(|event| event.event_type).collect());
    eventually(SOON, || async {
        while let Some(message) = outsider.hear().await {
            missing.borrow_mut().remove(assert_documented(&message, &document).as_str());
        }
        let missing = missing.borrow();
        if missing.is_empty() { Ok(()) } else { Err(format!("never received: {missing:?}")) }
    })
    .await;
}

/// Every exchange and key that the document names.
fn keys(document: &Value) -> Vec<(String, String)> {
    let text = |value: &Value| value.as_str().expect("a text").to_owned();
    let of_channel = |channel: &Value| {
        let exchange = channel["bindings"]["amqp"]["exchange"]["name"].clone();
        let keys = channel["parameters"]["routing_key"]["enum"].as_array().cloned().unwrap_or_default();
        keys.into_iter().map(move |key| (text(&exchange), text(&key))).collect::<Vec<_>>()
    };
    document["channels"].as_object().expect("channels").values().flat_map(of_channel).collect()
}

/// Asserts that the document allows this message on its exchange, and returns its event type.
fn assert_documented(received: &Heard, document: &Value) -> String {
    let body: Value = serde_json::from_slice(&received.body).expect("JSON");
    let text = |field: &str| body[field].as_str().unwrap_or_else(|| panic!("no {field}: {body}"));
    let name = format!("{}.v{}", text("event_type"), text("version"));
    let message = &document["channels"][&received.exchange]["messages"][&name];
    assert_eq!(message["$ref"], format!("#/components/messages/{name}"), "{} may come from there", received.exchange);
    let message = &document["components"]["messages"][&name];
    assert_eq!(message["x-routing-key"], received.routing_key);
    assert_eq!(message["contentType"], received.content_type);
    assert_valid(&format!("#/components/messages/{name}/payload"), &body, document);
    let headers = received.traceparent.as_ref().map(|trace| json!({ "traceparent": trace })).unwrap_or(json!({}));
    assert_valid("#/components/schemas/Headers", &headers, document);
    assert_eq!(
        (received.message_id.as_str(), received.correlation_id.as_str()),
        (text("event_id"), text("correlation_id"))
    );
    text("event_type").to_owned()
}

fn assert_valid(reference: &str, value: &Value, document: &Value) {
    let schema = json!({ "allOf": [{ "$ref": reference }], "components": document["components"] });
    let options = jsonschema::options().with_draft(Draft::Draft202012).should_validate_formats(true);
    let schema: Validator = options.build(&schema).expect("a schema");
    schema.validate(value).unwrap_or_else(|error| panic!("{reference}: {error}: {value}"));
}

/// Causes every kind of event: shipped, declined, cancelled and out-of-stock orders, a refund that is taken back, a
/// return, store credit, an edit, a delayed payment, a cleared cart, a deleted order,
/// and a test order that an older release confirmed.
async fn cause_every_event(shop: &Shop, paypal: &PayPalPeer) {
    let (admin, shopper) = (shop.client().signed_in(Role::Admin), shop.client().signed_in(Role::User));
    let (tea, gone) = (admin.create_product("Oolong", "4.20", 50).await, admin.create_product("Pu-erh", "9", 0).await);
    let change = |name: &str, input: Value| {
        let kind = name[..1].to_uppercase() + &name[1..];
        let query = format!("mutation($input: {kind}Input!) {{ {name}(input: $input) {{ userErrors {{ code }} }} }}");
        let (admin, name) = (&admin, name.to_owned());
        async move {
            let response = admin.graphql(&query, json!({ "input": input })).await;
            assert_eq!(response[&name]["userErrors"], json!([]), "{name}");
        }
    };
    let buy = async |product: &str, method: &str, end: &str| {
        let order = shopper.checkout(&shopper.cart_with(product, 1).await, method).await;
        shopper.order_in(&order, &[end], SOON).await;
        order
    };
    change("updateProduct", json!({"id": tea, "name": "Oolong, light"})).await;
    let cart = shop.client().cart_with(&tea, 1).await;
    let filled =
        shop.client().graphql("query($id: ID!) { cart(id: $id) { items { id } } }", json!({ "id": cart })).await;
    change("updateCartItem", json!({"itemId": filled["cart"]["items"][0]["id"], "quantity": 2})).await;
    change("clearCart", json!({ "cartId": cart })).await;
    let shipped = buy(&tea, "pm_card_visa", "CONFIRMED").await;
    let tracking = json!({"carrier": "DHL", "number": "00340434161094042557"});
    change("shipOrder", json!({"id": shipped, "tracking": tracking})).await;
    change("deliverOrder", json!({"id": shipped})).await;
    let payment = async || {
        let query = "query($id: ID!) { order(id: $id) { payments { id refunds { id } } } }";
        admin.graphql(query, json!({"id": shipped})).await["order"]["payments"][0].clone()
    };
    let transferred = json!({"paymentId": payment().await["id"], "reason": "transferred", "returnedElsewhere": true});
    change("refundPayment", transferred).await;
    let booked = payment().await;
    let mistaken = json!({"paymentId": booked["id"], "refundId": booked["refunds"][0]["id"], "reason": "not sent"});
    change("takeBackRefund", mistaken).await;
    Box::pin(admin.sell_and_take_back(&shopper, &tea)).await;
    let edited = buy(&tea, "pm_card_visa", "CONFIRMED").await;
    let items = one_unit(&admin.items_of(&edited).await[0]["id"]);
    change("editOrder", json!({"orderId": edited, "add": [{"productId": tea, "quantity": 1}]})).await;
    eventually(SOON, || admin.try_mutate("MarkOrderPaid", "", json!({"orderId": edited}))).await;
    change("refundOrderItems", json!({"orderId": edited, "items": items, "destination": "STORE_CREDIT"})).await;

    let delayed = buy(&tea, "paypal", "INVENTORY_RESERVED").await;
    let page = eventually(SOON, || async {
        let data =
            shopper.try_graphql("query($id: ID!) { order(id: $id) { paymentUrl } }", json!({"id": delayed})).await?;
        data["order"]["paymentUrl"].as_str().map(str::to_owned).ok_or_else(|| data.to_string())
    })
    .await;
    control(paypal.url(), "approve", &[("id", page.rsplit('=').next().expect("an id")), ("outcome", "delay")]).await;
    change("checkPayment", json!({"orderId": delayed})).await;

    buy(&tea, "pm_card_chargeDeclined", "COMPENSATED").await;
    let sold_out = buy(&gone, "pm_card_visa", "COMPENSATED").await;
    change("createDiscount", json!({"target": "ORDER", "percent": "10"})).await;
    let cancelled = buy(&tea, "pm_card_visa", "CONFIRMED").await;
    change("cancelOrder", json!({"id": cancelled, "reason": "by mistake"})).await;
    shopper.order_in(&cancelled, &["CANCELLED"], SOON).await;
    let owner = shop.database.owner().await;
    owner.batch_execute(&pruning::aged(&sold_out)).await.expect("a year passes");
    owner.batch_execute("UPDATE orders.orders SET test = false").await.expect("the marks can be removed");
}
