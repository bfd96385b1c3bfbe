//! Simulated shopper: one keep-alive connection, and one WebSocket for order status updates.

use std::time::{Duration, Instant};

use futures_util::{SinkExt, StreamExt};
use serde_json::{Value, json};
use tokio::net::TcpStream;
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::tungstenite::client::IntoClientRequest;
use tokio_tungstenite::tungstenite::protocol::WebSocketConfig;
use tokio_tungstenite::{MaybeTlsStream, WebSocketStream, connect_async_with_config};
use uuid::Uuid;

use super::connection::{Connection, Failure, TIMEOUT, failed};

const ADD: &str = "mutation A($i: AddToCartInput!) { addToCart(input: $i) { cart { id } userErrors { code } } }";
const CHECKOUT: &str = "mutation C($i: CheckoutInput!) { checkout(input: $i) { order { id } userErrors { code } } }";
const APPLY: &str = "mutation D($i: ApplyDiscountCodeInput!) { applyDiscountCode(input: $i) { userErrors { code } } }";
/// Adds two lines, applies a code and checks out, in this order.
const FINISH_WITH_CODE: &str =
    "mutation F($a: AddToCartInput!, $b: AddToCartInput!, $d: ApplyDiscountCodeInput!, $i: CheckoutInput!) {
    a: addToCart(input: $a) { userErrors { code } } b: addToCart(input: $b) { userErrors { code } }
    applyDiscountCode(input: $d) { userErrors { code } } checkout(input: $i) { order { id } userErrors { code } } }";
const FINISH: &str = "mutation G($a: AddToCartInput!, $b: AddToCartInput!, $i: CheckoutInput!) {
    a: addToCart(input: $a) { userErrors { code } } b: addToCart(input: $b) { userErrors { code } }
    checkout(input: $i) { order { id } userErrors { code } } }";
const WATCH: &str = "subscription S($id: ID!) { orderStatus(orderId: $id) { status } }";

/// Creates a cart with one unit of `product`, and returns its id.
pub async fn fill_cart(line: &mut Connection, product: &str) -> Result<String, Failure> {
    let data = line.ask(ADD, &json!({"i": {"productId": product, "quantity": 1, "idempotencyKey": key()}})).await?;
    text(&data["addToCart"]["cart"]["id"]).ok_or_else(|| data.to_string())
}

/// Checks out a cart, and returns the order id.
pub async fn check_out(line: &mut Connection, cart: &str) -> Result<String, Failure> {
    let data = line.ask(CHECKOUT, &json!({"i": checkout_input(cart)})).await?;
    text(&data["checkout"]["order"]["id"]).ok_or_else(|| data.to_string())
}

/// Applies a discount code to a cart.
pub async fn apply_code(line: &mut Connection, cart: &str, code: &str) -> Result<(), Failure> {
    accepted(&line.ask(APPLY, &json!({"i": {"cartId": cart, "code": code, "idempotencyKey": key()}})).await?)
}

fn checkout_input(cart: &str) -> Value {
    json!({"cartId": cart, "paymentMethod": "pm_card_visa", "idempotencyKey": key(), "shippingAddress": {
        "fullName": "Load Test", "line1": "1 Bench Road", "city": "Berlin", "postalCode": "10115", "countryCode": "DE"}})
}

/// Fails if any mutation in a response has a user error.
fn accepted(data: &Value) -> Result<(), Failure> {
    let is_clean = |payload: &Value| payload["userErrors"].as_array().is_some_and(Vec::is_empty);
    if data.as_object().is_some_and(|payloads| payloads.values().all(is_clean)) {
        Ok(())
    } else {
        Err(data.to_string())
    }
}

/// A shopper's discount code and shipping method.
#[derive(Clone)]
pub struct Choices {
    /// The discount code.
    pub code: String,
    /// Id of the shipping method.
    pub shipping_method: String,
}

/// Returns a new idempotency key. The storefront sends one with every mutation.
fn key() -> Uuid {
    Uuid::now_v7()
}

/// A signed-in shopper with an HTTP connection and a WebSocket.
pub struct Shopper {
    line: Connection,
    socket: WebSocketStream<MaybeTlsStream<TcpStream>>,
    subscriptions: u64,
}

impl Shopper {
    /// Opens both connections, authenticated with `token`.
    pub async fn enter(gateway: &str, token: &str) -> Result<Shopper, Failure> {
        let url = format!("{}/graphql", gateway.replacen("http", "ws", 1));
        let mut request = url.into_client_request().map_err(failed)?;
        let protocol = "graphql-transport-ws".parse().map_err(failed)?;
        request.headers_mut().insert("sec-websocket-protocol", protocol);
        // A small buffer keeps the load generator's CPU use low.
        let config = WebSocketConfig::default().read_buffer_size(4096);
        let (mut socket, _) = connect_async_with_config(request, Some(config), false).await.map_err(failed)?;
        let init = json!({"type": "connection_init", "payload": {"authorization": format!("Bearer {token}")}});
        socket.send(Message::text(init.to_string())).await.map_err(failed)?;
        let line = Connection::open(gateway, Some(token)).await?;
        let mut shopper = Shopper { line, socket, subscriptions: 0 };
        match shopper.message().await? {
            message if message["type"] == "connection_ack" => Ok(shopper),
            message => Err(message.to_string()),
        }
    }

    /// Creates a cart with one unit of `product`, and returns its id.
    pub async fn fill_cart(&mut self, product: &str) -> Result<String, Failure> {
        fill_cart(&mut self.line, product).await
    }

    /// Checks out and waits until CONFIRMED. Returns how long that took since `due`.
    pub async fn buy(&mut self, cart: &str, due: Instant) -> Result<Duration, Failure> {
        let order = check_out(&mut self.line, cart).await?;
        self.wait_for(&order).await?;
        Ok(due.elapsed())
    }

    /// Adds two products, applies the choices and checks out, all in one request. Waits until CONFIRMED.
    pub async fn add_and_buy(
        &mut self,
        cart: &str,
        products: [&str; 2],
        choices: Option<&Choices>,
    ) -> Result<(), Failure> {
        let [a, b] = products.map(|product| json!({"cartId": cart, "productId": product, "idempotencyKey": key()}));
        let mut variables = json!({"a": a, "b": b, "i": checkout_input(cart)});
        if let Some(choices) = choices {
            variables["d"] = json!({"cartId": cart, "code": choices.code, "idempotencyKey": key()});
            variables["i"]["shippingMethodId"] = json!(choices.shipping_method);
        }
        let data = self.line.ask(if choices.is_some() { FINISH_WITH_CODE } else { FINISH }, &variables).await?;
        accepted(&data)?;
        let order = text(&data["checkout"]["order"]["id"]).ok_or_else(|| data.to_string())?;
        self.wait_for(&order).await
    }

    async fn wait_for(&mut self, order: &str) -> Result<(), Failure> {
        tokio::time::timeout(TIMEOUT, self.until_confirmed(order))
            .await
            .map_err(|_| format!("order {order} was not confirmed in {TIMEOUT:?}"))?
    }

    async fn until_confirmed(&mut self, order: &str) -> Result<(), Failure> {
        self.subscriptions += 1;
        let id = self.subscriptions.to_string();
        let subscribe = json!({"id": id, "type": "subscribe", "payload": {"query": WATCH, "variables": {"id": order}}});
        self.socket.send(Message::text(subscribe.to_string())).await.map_err(failed)?;
        let mut status = String::new();
        loop {
            let message = self.message().await?;
            match message["type"].as_str() {
                Some("next") => {
                    let seen = &message["payload"]["data"]["orderStatus"]["status"];
                    status = text(seen).ok_or_else(|| message.to_string())?;
                }
                Some("complete") if status == "CONFIRMED" => return Ok(()),
                Some("ping") => self.socket.send(Message::text(r#"{"type":"pong"}"#)).await.map_err(failed)?,
                _ => return Err(format!("order {order}: {status}: {message}")),
            }
        }
    }

    async fn message(&mut self) -> Result<Value, Failure> {
        loop {
            match self.socket.next().await {
                Some(Ok(Message::Text(text))) => return serde_json::from_str(&text).map_err(failed),
                Some(Ok(Message::Close(frame))) => return Err(format!("the socket was closed: {frame:?}")),
                Some(Ok(_)) => {}
                Some(Err(error)) => return Err(failed(error)),
                None => return Err("the socket ended".to_owned()),
            }
        }
    }
}

fn text(value: &Value) -> Option<String> {
    value.as_str().map(str::to_owned)
}
