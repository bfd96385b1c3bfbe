//! Customers who unsubscribe, leave their group or are erased after a backup.

use serde_json::{Value, json};
use uuid::Uuid;

use crate::support::{Client, Shop};

const RECORDS: &str =
    "SELECT string_agg(split_part(email, '@', 1) || ' ' || (consent_at IS NOT NULL), ', ' ORDER BY email)
    FROM orders.customers WHERE email LIKE '%@later.example.com'";

/// Creates subscribers and group members. Returns the mutations to run after the backup.
pub async fn create(shop: &Shop, admin: &Client) -> Vec<(&'static str, Value)> {
    let address = |name: &str| format!("{name}@later.example.com");
    let mut ids = Vec::new();
    for name in ["first", "second", "erased", "merged", "unsubscribed", "reader"] {
        let input = json!({"email": address(name), "newsletterConsent": true});
        ids.push(admin.mutate("CreateCustomer", "customer { id }", input).await["customer"]["id"].take());
    }
    let group = admin.mutate("CreateCustomerGroup", "customerGroup { id }", json!({"name": "Trade"})).await;
    let accounts = "SELECT id FROM users.users WHERE username IN ('careful', 'removed') ORDER BY username";
    let rows = shop.database.owner().await.query(accounts, &[]).await.expect("read the accounts");
    let members: Vec<Uuid> = rows.iter().map(|row| row.get(0)).collect();
    for member in &members {
        admin
            .mutate("SetCustomerGroup", "", json!({"accountId": member, "groupId": group["customerGroup"]["id"]}))
            .await;
    }
    vec![
        ("UpdateCustomer", json!({"id": ids[0], "email": address("second")})),
        ("UpdateCustomer", json!({"id": ids[1], "email": address("erased")})),
        ("EraseCustomer", json!({"id": ids[2]})),
        ("UpdateCustomer", json!({"id": ids[3], "email": address("unsubscribed")})),
        ("UpdateCustomer", json!({"id": ids[4], "newsletterConsent": false})),
        ("SetCustomerGroup", json!({"accountId": members[1], "groupId": null})),
    ]
}

pub async fn assert_kept(shop: &Shop) {
    let owner = shop.database.owner().await;
    let members =
        "SELECT string_agg(username, ', ') FROM catalog.customer_group_members JOIN users.users ON id = user_id";
    for (query, expected) in [(RECORDS, "merged false, reader true, unsubscribed false"), (members, "careful")] {
        assert_eq!(owner.query_one(query, &[]).await.expect("read the customers").get::<_, &str>(0), expected);
    }
}
