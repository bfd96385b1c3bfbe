//! The guests and accounts of an upgraded 0.6.0 shop that share an email address. The snapshots' README lists them.

use serde_json::json;

use super::{PASSWORD, log_in};
use crate::support::Shop;

pub async fn assert_only_a_verified_account_sees_guest_orders(shop: &Shop) {
    for (email, count) in [("vera@example.com", 1), ("uma@example.com", 0)] {
        let client = log_in(shop, email, PASSWORD).await;
        let data = client.graphql("{ guestOrders { edges { node { id } } } }", json!({})).await;
        assert_eq!(data["guestOrders"]["edges"].as_array().map(Vec::len), Some(count), "{email}");
    }
}
