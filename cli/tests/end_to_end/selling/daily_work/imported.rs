use serde_json::{Value, json};
use service::Role;
use testkit::eventually;
use uuid::Uuid;

use super::customers::{PASSWORD, register};
use super::{Desk, Processes, SOON, get};
use crate::support::imported::{batch, euros, order, send};
use crate::support::{Client, oracle};

/// Previews, sends and repeats a batch, which must have the same effects each time. Returns those.
async fn import(desk: &Desk, kind: &str, source: &str, records: &Value) -> Vec<String> {
    let mut body = batch(&Uuid::now_v7().to_string(), source, records);
    let mut runs = Vec::new();
    for dry_run in [true, false, false] {
        body["batch"]["dry_run"] = json!(dry_run);
        runs.push(send(&desk.shop, kind, &body).await);
    }
    runs.dedup();
    assert_eq!(runs.len(), 1, "{runs:?}");
    runs.remove(0)
}

async fn own_numbers(shopper: &Client) -> Vec<Value> {
    let found = get(shopper, "myImportedOrders { edges { node { number note } } }").await;
    let edges = found["edges"].as_array().expect("edges");
    assert!(edges.iter().all(|edge| edge["node"]["note"].is_null()));
    edges.iter().map(|edge| edge["node"]["number"].clone()).collect()
}

async fn verify(desk: &mut Desk, shopper: &Client) {
    shopper.mutate("RequestEmailVerification", "", json!({})).await;
    let address = get(shopper, "me { email }").await["email"].take();
    let email = desk.email_to(address.as_str().expect("an address"), "Confirm your email").await;
    shopper.mutate("VerifyEmail", "", json!({"token": super::token_of(&email)})).await;
}

#[tokio::test]
async fn importing_again_updates_history_and_keeps_edits_and_erasures() {
    let desk = Desk::open(Processes::One).await;
    let mut orders = json!([
        order(1, json!({"payment": "PARTIALLY_REFUNDED", "refunded": euros("5.00")})),
        order(10, json!({"email": "INES@example.com", "payment": "PENDING"})),
        order(3, json!({"email": null, "phone": "+1 202 555 0100", "billing_address": null})),
        order(4, json!({"email": null, "billing_address": null, "note": null, "is_cancelled": true})),
        order(5, json!({"placed_at": "1970-01-01T00:00:00Z"})),
    ]);
    let mut customers = json!([
        {"email": "ines@example.com", "name": "Ines Probst", "tags": ["vip"], "newsletter_consent": true},
        {"name": "Otto", "phone": "+12025550100"},
        {"email": "eva@example.com", "newsletter_consent": true},
        {},
    ]);
    assert_eq!(
        import(&desk, "orders", "shopify", &orders).await,
        ["created", "created", "created", "created", "refused"]
    );
    assert_eq!(desk.list("customers(newsletterConsent: true)", "id").await.len(), 0);
    assert_eq!(import(&desk, "customers", "shopify", &customers).await, ["created", "created", "created", "refused"]);
    assert_eq!(import(&desk, "customers", "shopify", &customers).await[..3], ["unchanged"; 3]);
    assert_eq!(desk.list("customers(newsletterConsent: true)", "id").await.len(), 2);
    assert_eq!(desk.list(r#"customers(q: "otto", minOrders: 1)"#, "email").await, [""]);
    for (text, found) in
        [("1", &["#1"][..]), ("#10", &["#10"]), ("prob", &["#10", "#1"]), ("Ines@example.com", &["#10", "#1"])]
    {
        assert_eq!(desk.list(&format!(r#"importedOrders(q: "{text}")"#), "number").await, found, "{text}");
    }

    let owner = desk.shop.database.owner().await;
    let cart_has = async |rows: &str| {
        let sql = format!("SELECT count(*) FROM cart.customer_tags WHERE {rows}");
        (oracle::count(&owner, &sql).await == 1).then_some(()).ok_or(sql)
    };
    eventually(SOON, || cart_has("keys = '{ines@example.com}' AND tags = '{vip}'")).await;

    let [_, otto, ines] = &desk.list("customers", "id").await[..] else { panic!("three customers") };
    let edit = json!({"id": ines, "email": "i@example.com", "name": "Ines P.", "tags": [], "newsletterConsent": false});
    desk.admin.mutate("UpdateCustomer", "", edit).await;
    customers[0]["tags"] = json!(["vip", "trade"]);
    customers[0]["name"] = json!("I. Probst");
    customers[0]["note"] = json!("Calls");
    customers[2]["newsletter_consent"] = json!(false);
    orders[0]["refunded"] = euros("0.00");
    orders[1]["payment"] = json!("PAID");
    orders[2]["payment"] = json!("PENDING");
    orders[3]["is_cancelled"] = json!(false);
    assert_eq!(import(&desk, "customers", "shopify", &customers).await[..3], ["changed", "unchanged", "changed"]);
    assert_eq!(import(&desk, "orders", "shopify", &orders).await[..3], ["unchanged", "changed", "unchanged"]);
    let of_another_shop = json!([order(1, json!({"placed_at": "2020-01-01T00:00:00Z"}))]);
    assert_eq!(import(&desk, "orders", "shopify", &of_another_shop).await, ["refused"]);
    assert_eq!(
        desk.get(&format!(
            "customer(id: {ines}) {{ email name note tags importedOrderCount totalSpent {{ amount }} }}"
        ))
        .await,
        json!({"email": "i@example.com", "name": "Ines P.", "note": "Calls", "tags": ["trade"], "importedOrderCount": 2,
            "totalSpent": [{"amount": "35.00"}]})
    );
    assert_eq!(desk.list("customers(newsletterConsent: true)", "id").await.len(), 0);
    assert!(desk.get(&format!("customerData(id: {ines})")).await.as_str().unwrap().contains("Ring twice"));
    eventually(SOON, || cart_has("keys = '{i@example.com}' AND tags = '{trade}'")).await;
    desk.admin.mutate("UpdateCustomer", "", json!({"id": otto, "tags": ["phone"]})).await;
    let buyer = "ARRAY(SELECT user_id::text FROM orders.imported_orders WHERE record ->> 'number' = '#3')";
    cart_has(&format!("keys && {buyer} AND tags = '{{phone}}'")).await.unwrap();
    oracle::holds(&desk.shop, 0, SOON).await;

    for id in [ines, otto] {
        desk.admin.mutate("EraseCustomer", "", json!({"id": id})).await;
    }
    orders[1]["is_cancelled"] = json!(true);
    orders[4] = order(5, json!({}));
    assert_eq!(import(&desk, "customers", "shopify", &customers).await[..2], ["skipped"; 2]);
    assert_eq!(
        import(&desk, "orders", "shopify", &orders).await[1..],
        ["changed", "unchanged", "unchanged", "created"]
    );
    assert_eq!(desk.list("customers", "email").await, ["eva@example.com"]);
    let traces = r"SELECT count(*) FROM (
            SELECT o::text FROM orders.imported_orders o UNION ALL SELECT b::text FROM orders.imported_buyers b) AS rows (text)
        WHERE text ~* 'ines|probst|otto|ring twice|\+1 ?202'";
    let effects = "SELECT count(*) FROM (SELECT FROM orders.orders UNION ALL SELECT FROM orders.sales
        UNION ALL SELECT FROM orders.events UNION ALL SELECT FROM orders.mails) AS rows";
    for sql in [traces, effects, "SELECT count(*) FROM cart.customer_tags"] {
        assert_eq!(oracle::count(&owner, sql).await, 0, "{sql}");
    }
    assert_eq!(
        desk.get(
            r#"importedOrderReport(to: "2024-05-05") { totals { orders net { amount } } months { month paidOrders } }"#
        )
        .await,
        json!({"totals": [{"orders": 4, "net": {"amount": "55.00"}}], "months": [{"month": "2024-05-01", "paidOrders": 3}]})
    );

    // A new address in the source takes over the consent, but not against a withdrawal in Prost.
    let subscribers = "customers(newsletterConsent: true)";
    let at = |email: &str| json!([{"source_id": "9", "email": email, "newsletter_consent": true}]);
    for email in ["a@example.com", "b@example.com"] {
        import(&desk, "customers", "shopify", &at(email)).await;
        assert_eq!(desk.list(subscribers, "email").await, [email]);
        assert_eq!(desk.list("customers", "email").await.len(), 2);
    }
    let id = desk.list(subscribers, "id").await.remove(0);
    desk.admin.mutate("UpdateCustomer", "", json!({"id": id, "newsletterConsent": false})).await;
    import(&desk, "customers", "shopify", &at("c@example.com")).await;
    assert_eq!(desk.list(subscribers, "email").await, [""; 0]);
}

#[tokio::test]
async fn imported_orders_need_a_verified_address_or_the_account_that_placed_them() {
    let mut desk = Desk::open(Processes::One).await;
    let orders = json!([
        order(1, json!({"customer_source_id": "7", "email": "billing@example.com"})),
        order(2, json!({})),
        order(3, json!({"email": "eva@example.com"})),
    ]);
    import(&desk, "orders", "woocommerce", &orders).await;
    import(&desk, "customers", "woocommerce", &json!([{"source_id": "7", "email": "ines@example.com"}])).await;
    let passwords = json!([{"email": "ines@example.com", "hash": "$P$BsaltsaltsymqwwX7QbKmxXPMeoRtO1"}]);
    import(&desk, "passwords", "woocommerce", &passwords).await;

    let eva = register(&desk, "eva@example.com", "eva").await;
    assert_eq!(own_numbers(&eva).await, [""; 0]);
    verify(&mut desk, &eva).await;
    assert_eq!(own_numbers(&eva).await, ["#3"]);
    assert!(get(&eva, "exportMyData").await.as_str().unwrap().contains("#3"));

    let id = desk.list(r#"users(q: "ines@")"#, "id").await[0].as_str().unwrap().parse().unwrap();
    let ines = desk.shop.client().signed_in_as(id, Role::User);
    assert_eq!(own_numbers(&ines).await, ["#1"]);
    for (email, numbers) in [("other@example.com", &["#1"][..]), ("ines@example.com", &["#2", "#1"])] {
        ines.mutate("UpdateProfile", "", json!({"email": email, "currentPassword": "example-password"})).await;
        verify(&mut desk, &ines).await;
        assert_eq!(own_numbers(&ines).await, numbers, "{email}");
    }
    for (shopper, password) in [(eva, PASSWORD), (ines, "example-password")] {
        shopper.mutate("DeleteAccount", "", json!({"password": password})).await;
    }
    let erased = json!({"node": {"email": null}});
    desk.wait_for("importedOrders { edges { node { email } } }", json!({"edges": [erased, erased, erased]})).await;
}
