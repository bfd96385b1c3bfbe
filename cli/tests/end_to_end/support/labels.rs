//! Client operations for shipping labels. All of them need an admin.

use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, json};
use testkit::eventually;

use super::Client;
use super::app::App;

const SOON: Duration = Duration::from_secs(60);
const SHIPPING: &str = "query($id: ID!) { order(id: $id) { status labels { id status needsAttention message }
    fulfillments { cancelledAt deliveryStatus tracking { number } } } }";

fn list(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

impl Client {
    /// Connects the app for real orders' labels, and gives the seller an address, which is not enough for invoices.
    pub async fn turn_labels_on(&self, app: &App) {
        let seller = json!({"company": "Teahouse GmbH", "line1": "Teeweg 1", "city": "Berlin", "postalCode": "10115",
                            "countryCode": "DE"});
        self.mutate("UpdateShop", "", json!({"seller": seller})).await;
        let input = json!({"name": "Labels", "url": app.url, "capabilities": ["LABELS"], "testMode": false});
        self.mutate("CreateApp", "", input).await;
    }

    /// Enters a paid order for one unit, and waits until it can be shipped.
    pub async fn order_to_ship(&self, product: &str) -> String {
        let draft = self.draft("parcel@example.com", json!({"items": [{"productId": product, "quantity": 1}]})).await;
        let order = self.complete(&draft, "paid").await;
        self.order_in(&order, &["CONFIRMED"], SOON).await;
        order
    }

    /// Starts to buy a label for each order.
    pub async fn buy_labels(&self, orders: &[&String]) {
        let orders = Vec::from_iter(orders.iter().map(|order| json!({"orderId": order, "weightGrams": 500})));
        let (fields, input) = ("results { label { status } userErrors { message } }", json!({"orders": orders}));
        // The orders service may not have the seller's address yet.
        let bought = eventually(SOON, || self.try_mutate("BuyLabels", fields, input.clone())).await;
        assert!(list(&bought["results"]).all(|result| result["label"]["status"] == "PENDING"), "{bought}");
    }

    /// Waits until an order's labels have these states, and returns the id of the last.
    pub async fn labels_in(&self, order: &str, states: &[&str]) -> Value {
        eventually(SOON, || async {
            let found = self.try_graphql(SHIPPING, json!({"id": order})).await?["order"].take();
            let labels = Vec::from_iter(list(&found["labels"]));
            let last = labels.last().filter(|_| labels.iter().map(|label| &label["status"]).eq(states));
            last.map(|label| label["id"].clone()).ok_or_else(|| format!("not {states:?}: {found}"))
        })
        .await
    }

    /// Repeats the app's callback until the order's last parcel has this status.
    pub async fn track_until(&self, order: &str, label: &Value, status: &str) {
        let callback = format!("/webhooks/labels/{}", label.as_str().expect("an id"));
        eventually(SOON, || async {
            let request = self.without_token().request_to(Method::POST, &callback).body("ignored");
            assert_eq!(request.send().await.expect("a response").status(), 200);
            let found = self.try_graphql(SHIPPING, json!({"id": order})).await?["order"].take();
            let is_there = list(&found["fulfillments"]).last().is_some_and(|parcel| parcel["deliveryStatus"] == status);
            if is_there { Ok(()) } else { Err(found.to_string()) }
        })
        .await;
    }

    /// Waits until the order's labels have these states, the app has sold exactly these labels, and the valid ones are
    /// the order's live parcels. Returns the id of the last label.
    pub async fn labels_agree(&self, app: &App, order: &str, states: &[&str]) -> Value {
        let label = self.labels_in(order, states).await;
        eventually(SOON, || async {
            let found = self.try_graphql(SHIPPING, json!({"id": order})).await?["order"].take();
            let live = list(&found["fulfillments"]).filter(|parcel| parcel["cancelledAt"].is_null());
            let voided = states.iter().filter(|state| **state == "VOIDED").map(|_| None);
            let numbers = live.map(|parcel| parcel["tracking"]["number"].as_str().map(str::to_owned));
            let (recorded, sold) = (Vec::from_iter(voided.chain(numbers)), app.books().carrier.sold_for(order));
            let agrees = recorded == sold && sold.len() == states.len();
            if agrees { Ok(()) } else { Err(format!("the app sold {sold:?} for {found}")) }
        })
        .await;
        label
    }
}
