//! The disputed orders of an upgraded shop of 0.5.0 or later. None of them has shipped.

use serde_json::{Value, json};
use service::Role;

use crate::support::{Client, Shop};

/// The tags of the orders whose dispute is undecided or lost. The recorded changes ship the one whose dispute was won.
const DISPUTED: [&str; 3] = ["dispute-inquiry", "dispute-open", "dispute-lost"];

async fn order_with(admin: &Client, tag: &str) -> Value {
    let query = "query($tag: String) { orders(tag: $tag) { edges { node { id } } } }";
    admin.graphql(query, json!({"tag": tag})).await["orders"]["edges"][0]["node"]["id"].take()
}

pub async fn assert_shipping_is_refused(shop: &Shop) {
    let admin = shop.client().signed_in(Role::Admin);
    for tag in DISPUTED {
        let id = order_with(&admin, tag).await;
        for (mutation, input) in [("ShipOrder", json!({"id": id})), ("CreateFulfillment", json!({"orderId": id}))] {
            let refusal = admin.try_mutate(mutation, "", input).await.expect_err(tag);
            assert!(refusal.contains("PAYMENT_DISPUTED"), "{mutation} of {tag}: {refusal}");
        }
    }
}

pub async fn ship_anyway(shop: &Shop) {
    let admin = shop.client().signed_in(Role::Admin);
    for tag in DISPUTED {
        let input = json!({"id": order_with(&admin, tag).await, "shipAnyway": true});
        assert_eq!(admin.mutate("ShipOrder", "order { status }", input).await["order"]["status"], "SHIPPED", "{tag}");
    }
}
