//! The customers and staff of an upgraded 0.6.0 shop. The snapshots' README lists them.

use serde_json::json;
use service::Role;
use testkit::eventually;

use super::{PASSWORD, TIMEOUT, log_in};
use crate::support::{Shop, oracle};

pub async fn assert_customers_are_joined(shop: &Shop) {
    for (name, count) in [("vera", 1), ("uma", 0)] {
        let client = log_in(shop, &format!("{name}@example.com"), PASSWORD).await;
        for address in [format!("{name}@example.com"), format!("{name}@new.example")] {
            client.mutate("UpdateProfile", "", json!({"email": address})).await;
            let data = client.graphql("{ guestOrders { edges { node { id } } } }", json!({})).await;
            assert_eq!(data["guestOrders"]["edges"].as_array().map(Vec::len), Some(count), "{address}");
        }
    }
    let admin = shop.client().signed_in(Role::Admin);
    let query = r#"{ customers(q: "gus@") { edges { node { newsletterConsentAt } } } retention { isConfirmed } }"#;
    let data = admin.graphql(query, json!({})).await;
    assert!(data["customers"]["edges"][0]["node"]["newsletterConsentAt"].is_string(), "{data}");
    assert_eq!(data["retention"]["isConfirmed"], false);

    // The release closed Dora's account, and left her order as it was.
    admin.mutate("UpdateShop", "", json!({"returns": {"days": 0}})).await;
    let (owner, kept) = (
        shop.database.owner().await,
        "SELECT count(shipping_address) FROM orders.orders
        WHERE user_id IN (SELECT id FROM users.users WHERE closed_on_request)",
    );
    eventually(TIMEOUT, || async { (oracle::count(&owner, kept).await == 0).then_some(()).ok_or(kept.to_owned()) })
        .await;
    oracle::holds(shop, 0, TIMEOUT).await;
}

/// Finn has the unedited Fulfilment role, and Rita one that the merchant made.
pub async fn assert_who_reads_reports(shop: &Shop) {
    for (email, status) in [("finn@example.com", 403), ("rita@example.com", 200)] {
        let file = log_in(shop, email, PASSWORD).await.book_file("orders.csv?from=2027-01-01&to=2027-01-31").await;
        assert_eq!(file.status(), status, "{email}");
    }
}
