//! Client operations for discounts.

use std::time::Duration;

use serde_json::{Value, json};
use testkit::eventually;
use uuid::Uuid;

use super::Client;

/// A discount code with a usage limit.
#[derive(Clone)]
pub struct Code {
    pub discount: String,
    pub text: String,
}

impl Client {
    /// Runs the mutation whose input type is `name` + `Input`, and returns its payload. Panics on a user error.
    pub async fn mutate(&self, name: &str, fields: &str, input: Value) -> Value {
        self.try_mutate(name, fields, input).await.unwrap_or_else(|error| panic!("{name}: {error}"))
    }

    /// Like `mutate`, but returns any error.
    pub async fn try_mutate(&self, name: &str, fields: &str, input: Value) -> Result<Value, String> {
        let mutation = format!("{}{}", name[..1].to_lowercase(), &name[1..]);
        let selection = format!("{fields} userErrors {{ code message }}");
        let query = format!("mutation($input: {name}Input!) {{ {mutation}(input: $input) {{ {selection} }} }}");
        let payload = self.try_graphql(&query, json!({"input": input})).await?[mutation.as_str()].take();
        if payload["userErrors"] == json!([]) { Ok(payload) } else { Err(payload.to_string()) }
    }

    /// Creates a new code for a percentage off the order. Needs an admin.
    pub async fn create_code(&self, percent: &str, limit: usize) -> Code {
        let text = Uuid::new_v4().simple().to_string();
        let input = json!({"code": text, "target": "ORDER", "percent": percent, "usageLimit": limit});
        let payload = self.mutate("CreateDiscount", "discount { id }", input).await;
        Code { discount: payload["discount"]["id"].as_str().expect("an id").to_owned(), text }
    }

    /// Returns a new cart with one unit of `product` and the code.
    pub async fn cart_with_code(&self, product: &str, code: &Code) -> String {
        let cart = self.cart_with(product, 1).await;
        self.mutate("ApplyDiscountCode", "", json!({"cartId": cart, "code": code.text})).await;
        cart
    }

    /// Waits until a code has this number of uses. Needs an admin.
    pub async fn wait_for_uses(&self, code: &Code, uses: usize) {
        let query = "query($id: ID!) { discount(id: $id) { usageCount } }";
        eventually(Duration::from_secs(60), || async {
            let data = self.try_graphql(query, json!({"id": code.discount})).await?;
            if data["discount"]["usageCount"] == uses { Ok(()) } else { Err(format!("expected {uses} uses: {data}")) }
        })
        .await;
    }
}
