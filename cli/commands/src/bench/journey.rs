//! Simulated shopper: one keep-alive connection, and one WebSocket for order status updates.

use std::time::{Duration, Instant};

use serde_json::{Value, json};
use uuid::Uuid;

use super::connection::{Connection, Failure};
use super::order_socket::OrderSocket;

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

/// Returns a `CheckoutInput` with a test card and an address in Berlin.
pub fn checkout_input(cart: &str) -> Value {
    json!({"cartId": cart, "paymentMethod": "pm_card_visa", "idempotencyKey": key(), "shippingAddress": {
        "fullName": "Load Test", "line1": "1 Bench Road", "city": "Berlin", "postalCode": "10115", "countryCode": "DE"}})
}

/// Fails if any mutation in a response has a user error.
pub fn accepted(data: &Value) -> Result<(), Failure> {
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
    socket: OrderSocket,
}

impl Shopper {
    /// Opens both connections, authenticated with `token`.
    pub async fn enter(gateway: &str, token: &str) -> Result<Shopper, Failure> {
        Ok(Shopper {
            socket: OrderSocket::open(gateway, token).await?,
            line: Connection::open(gateway, Some(token)).await?,
        })
    }

    /// Creates a cart with one unit of `product`, and returns its id.
    pub async fn fill_cart(&mut self, product: &str) -> Result<String, Failure> {
        fill_cart(&mut self.line, product).await
    }

    /// Checks out and waits until CONFIRMED. Returns how long that took since `due`.
    pub async fn buy(&mut self, cart: &str, due: Instant) -> Result<Duration, Failure> {
        let order = check_out(&mut self.line, cart).await?;
        self.socket.wait_for(WATCH, &order).await?;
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
        self.socket.wait_for(WATCH, &order).await
    }
}

fn text(value: &Value) -> Option<String> {
    value.as_str().map(str::to_owned)
}
