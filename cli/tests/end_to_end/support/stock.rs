//! Client operations for stock, locations and bundles. All of them need an admin.

use std::time::Duration;

use serde_json::{Value, json};
use testkit::eventually;

use super::Client;

const SOON: Duration = Duration::from_secs(60);

/// Returns the input that gives a bundle these quantities of these variants.
pub fn bundle_input(bundle: &str, components: &[(&str, u32)]) -> Value {
    let components = components.iter().map(|(id, quantity)| json!({"productId": id, "quantity": quantity}));
    json!({"productId": bundle, "components": Vec::from_iter(components)})
}

impl Client {
    /// Creates a bundle, and returns its id.
    pub async fn create_bundle(&self, name: &str, price: &str, components: &[(&str, u32)]) -> String {
        let bundle = self.create_product(name, price, 0).await;
        self.mutate("SetBundle", "", bundle_input(&bundle, components)).await;
        bundle
    }

    /// Returns the new location's id.
    pub async fn create_location(&self, input: Value) -> Value {
        self.mutate("CreateLocation", "location { id }", input).await["location"]["id"].take()
    }

    /// Returns a variant's stock.
    pub async fn stock_of(&self, product: &str) -> Value {
        let query = "query($id: ID!) { product(id: $id) {
            stock { onHand committed available complete levels { locationId onHand } } } }";
        self.graphql(query, json!({"id": product})).await["product"]["stock"].take()
    }

    /// Waits until a variant has these units on hand, committed and available. Returns the units at each location.
    pub async fn wait_for_stock(&self, product: &str, expected: [i64; 3]) -> Vec<i64> {
        eventually(SOON, || async {
            let stock = self.stock_of(product).await;
            let found = ["onHand", "committed", "available"].map(|field| stock[field].as_i64());
            if found != expected.map(Some) || stock["complete"] != true {
                return Err(format!("expected {expected:?}: {stock}"));
            }
            Ok(stock["levels"].as_array().into_iter().flatten().filter_map(|level| level["onHand"].as_i64()).collect())
        })
        .await
    }

    /// Records a count at the default location once counts are accepted.
    pub async fn count(&self, product: &str, on_hand: u32) {
        let input = json!({"items": [{"productId": product, "onHand": on_hand}]});
        eventually(SOON, || self.try_mutate("CountStock", "", input.clone())).await;
    }
}
