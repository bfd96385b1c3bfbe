//! Price lists through GraphQL: the product page, the cart, the order and the payment agree.

mod amounts;
mod carts;
mod drafts;
mod edits;
mod lines;
mod random;
mod sales;

use std::time::Duration;

use domain::{Currency, Money, UserId};
use serde_json::{Value, json};
use service::Role;

use crate::support::Client;

const SOON: Duration = Duration::from_secs(60);
const MONEY: &str = "{ amount currencyCode }";
const CART: &str = "{ id total { amount currencyCode } items { id name unitPrice { amount currencyCode } } }";

/// Returns an amount as text, such as `8.50 CHF`.
fn shown(money: &Value) -> String {
    format!("{} {}", text(&money["amount"]), text(&money["currencyCode"]))
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_else(|| panic!("{value} is not a string"))
}

fn decimal(cents: i64) -> String {
    Money::from_minor(cents, Currency::EUR).expect("in range").amount()
}

fn address_in(country: &str) -> Value {
    let postal_code = match country {
        "DE" => "10115",
        "LI" => "9490",
        _ => "1201",
    };
    json!({"fullName": "Ada", "line1": "Street 1", "city": "Town", "postalCode": postal_code, "countryCode": country})
}

async fn get(client: &Client, field: &str) -> Value {
    client.graphql(&format!("{{ it: {field} }}"), json!({})).await["it"].take()
}

async fn create_list(admin: &Client, currency: &str, mut input: Value) -> Value {
    (input["name"], input["currencyCode"]) = (json!("List"), json!(currency));
    admin.mutate("CreatePriceList", "priceList { id }", input).await["priceList"]["id"].take()
}

/// Creates a customer group that sees net prices, and returns its id and a member's.
async fn create_group(admin: &Client, name: &str) -> (Value, UserId) {
    let input = json!({"name": name, "showNetPrices": true});
    let group = admin.mutate("CreateCustomerGroup", "customerGroup { id }", input).await["customerGroup"]["id"].take();
    let input = json!({"email": format!("{name}@example.com"), "username": name, "password": "a long trade password"});
    let member = admin.signed_in(Role::User).mutate("RegisterUser", "user { id }", input).await["user"]["id"].take();
    admin.mutate("SetCustomerGroup", "", json!({"accountId": member, "groupId": group})).await;
    (group, text(&member).parse().expect("an id"))
}

async fn change(shopper: &Client, mutation: &str, input: Value) -> Value {
    shopper.mutate(mutation, &format!("cart {CART}"), input).await["cart"].take()
}

/// Adds a product to a cart, or to a new one for `Value::Null`.
async fn add(shopper: &Client, cart: &Value, product: &str, quantity: i64) -> Value {
    change(shopper, "AddToCart", json!({"cartId": cart["id"], "productId": product, "quantity": quantity})).await
}

async fn total_of(shopper: &Client, cart: &Value) -> String {
    shown(&get(shopper, &format!("cart(id: {}) {CART}", cart["id"])).await["total"])
}

async fn page_price(shopper: &Client, product: &str) -> String {
    shown(&get(shopper, &format!(r#"product(id: "{product}") {{ price {MONEY} }}"#)).await["price"])
}

/// Checks out, and returns the confirmed order, whose total was captured. Errors: the refusal or the failure code.
async fn buy(shopper: &Client, cart: &Value, country: &str, expected: Option<&Value>) -> Result<Value, String> {
    let input = json!({"cartId": cart["id"], "paymentMethod": "pm_card_visa", "shippingAddress": address_in(country),
        "expectedTotal": expected});
    let id = shopper.try_mutate("Checkout", "order { id }", input).await?["order"]["id"].take();
    if let Some(code) =
        shopper.order_in(text(&id), &["CONFIRMED", "DELIVERED", "COMPENSATED"], SOON).await["failureCode"].as_str()
    {
        return Err(code.to_owned());
    }
    let fields =
        format!("id total {MONEY} items {{ id name }} shippingMethod {{ name }} payments {{ captured {MONEY} }}");
    let order = get(&shopper.signed_in(Role::Admin), &format!("order(id: {id}) {{ {fields} }}")).await;
    assert_eq!(order["payments"], json!([{"captured": order["total"]}]));
    Ok(order)
}

/// Like [`buy`], and returns the amount paid or the error.
async fn pay(shopper: &Client, cart: &Value, country: &str, expected: Option<&Value>) -> String {
    buy(shopper, cart, country, expected).await.map_or_else(|error| error, |order| shown(&order["total"]))
}
