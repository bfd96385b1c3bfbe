//! Simulated guest: buys with the storefront's own GraphQL documents, on new connections as a new visitor does.

use serde::Deserialize;
use serde_json::{Value, json};
use uuid::Uuid;

use super::connection::{Connection, Failure, failed};
use super::journey::{Choices, accepted, checkout_input};
use super::order_socket::OrderSocket;

/// The storefront's documents.
#[derive(Deserialize)]
pub struct Storefront {
    add_to_cart: String,
    apply_code: String,
    charges: String,
    continue_as_guest: String,
    checkout: String,
    order: String,
    order_status: String,
}

impl Storefront {
    /// Today's documents. `./prost generate` writes the file.
    pub const CURRENT: &str = include_str!("storefront.json");
    /// Documents with only the fields of 0.2.0, which every later release accepts too.
    pub const COMPARABLE: &str = include_str!("storefront-0.2.0.json");

    /// Parses one of the two sets.
    pub fn load(documents: &str) -> Result<Storefront, Failure> {
        json::from_str(documents).map_err(failed)
    }

    /// Makes one purchase, from the empty cart to CONFIRMED.
    pub async fn purchase(&self, gateway: &str, products: [&str; 3], choices: &Choices) -> Result<(), Failure> {
        let connection = &mut Connection::open(gateway, None).await?;
        let mut cart = Value::Null;
        for product in products {
            let input = json!({"cartId": cart, "productId": product, "quantity": 1});
            cart = mutate(connection, &self.add_to_cart, input).await?["addToCart"]["cart"]["id"].take();
        }
        mutate(connection, &self.apply_code, json!({"cartId": cart, "code": choices.code})).await?;

        let mut input = checkout_input(text(&cart)?);
        let address = &input["shippingAddress"];
        // The document of 0.2.0 takes the address in parts.
        let place = json!({"cartId": cart, "address": address, "countryCode": address["countryCode"], "regionCode": null,
            "postalCode": address["postalCode"], "city": address["city"], "shippingMethodId": choices.shipping_method});
        let total = connection.ask(&self.charges, &place).await?["cart"]["charges"]["total"].take();
        input["expectedTotal"] = json!({"amount": total["amount"], "currencyCode": total["currencyCode"]});
        input["shippingMethodId"] = json!(choices.shipping_method);

        let email = format!("{}@prost.example", Uuid::new_v4().simple());
        let guest = mutate(connection, &self.continue_as_guest, json!({"email": email})).await?;
        let token = text(&guest["continueAsGuest"]["token"])?;
        connection.log_in(token)?;
        let order = mutate(connection, &self.checkout, input).await?["checkout"]["order"]["id"].take();
        if connection.ask(&self.order, &json!({"id": order})).await?["order"]["status"] == "CONFIRMED" {
            return Ok(());
        }
        OrderSocket::open(gateway, token).await?.wait_for(&self.order_status, text(&order)?).await
    }
}

/// Sends a mutation with a new idempotency key. Fails on a user error.
async fn mutate(connection: &mut Connection, document: &str, mut input: Value) -> Result<Value, Failure> {
    input["idempotencyKey"] = json!(Uuid::new_v4());
    let data = connection.ask(document, &json!({"input": input})).await?;
    accepted(&data).map(|()| data)
}

fn text(value: &Value) -> Result<&str, Failure> {
    value.as_str().ok_or_else(|| format!("expected a string, but got {value}"))
}
