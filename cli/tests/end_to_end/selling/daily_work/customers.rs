use serde_json::{Value, json};

use super::{Desk, Processes, SOON, assert_refused, get, token_of};
use crate::support::after_sale::one_unit;
use crate::support::{Client, oracle};

const VISA: &str = "pm_card_visa";
pub const PASSWORD: &str = "a long enough password";

pub async fn register(desk: &Desk, email: &str, username: &str) -> Client {
    let input = json!({"email": email, "username": username, "password": PASSWORD});
    let registered = desk.shop.client().mutate("RegisterUser", "token", input).await;
    desk.shop.client().with_token(registered["token"].as_str().expect("a token"))
}

#[tokio::test]
async fn a_customer_has_the_orders_of_one_address_until_erased() {
    let desk = Desk::open(Processes::One).await;
    let admin = &desk.admin;
    let first = desk.buy("jm@example.com", "Jörg Müller", VISA).await;
    let cancelled = desk.buy("JM@Example.com", "Oma Erna", VISA).await;
    desk.buy("jm@example.com", "Jörg Müller", "pm_card_chargeDeclined").await;
    let mistyped = desk.buy("jm@exmaple.com", "J. Miller", VISA).await;
    oracle::holds(&desk.shop, 0, SOON).await;
    for text in ["muller", "MÜLL jorg", "JM@exa", "erna"] {
        assert_eq!(desk.list(&format!(r#"customers(q: "{text}")"#), "orderCount").await, [2], "{text}");
    }
    let [typo, id] = &desk.list("customers", "id").await[..] else { panic!("two customers, and no staff") };
    let totals = format!("customer(id: {id}) {{ name orderCount totalSpent {{ amount }} }}");
    let expected = |orders: u32, spent: &str| json!({"name": "Jörg Müller", "orderCount": orders, "totalSpent": [{"amount": spent}]});
    admin.mutate("CancelOrder", "", json!({"id": cancelled})).await;
    let unit = one_unit(&admin.items_of(&first).await[0]["id"]);
    admin.mutate("CancelOrderItems", "", json!({"orderId": first, "items": unit})).await;
    desk.wait_for(&totals, expected(1, "8.00")).await;

    // Tags change on all of the customers, or on none.
    let tags = format!("customersByIds(ids: [{id}, {typo}]) {{ tags }}");
    admin.mutate("TagCustomers", "", json!({"customerIds": [id, typo], "add": ["VIP", "Fair"]})).await;
    admin.mutate("TagCustomers", "", json!({"customerIds": [typo], "remove": ["vip"]})).await;
    let many = Vec::from_iter((0..19).map(|n| format!("tag {n}")));
    assert_refused(admin, "TagCustomers", json!({"customerIds": [id, typo], "add": many}), "TOO_MANY_TAGS").await;
    let unknown = json!({"customerIds": [id, first], "add": ["Lost"]});
    assert_refused(admin, "TagCustomers", unknown, "CUSTOMER_NOT_FOUND").await;
    assert_eq!(desk.get(&tags).await, json!([{"tags": ["Fair"]}, {"tags": ["Fair", "VIP"]}]));
    assert_eq!(desk.list(r#"customers(tag: "vip")"#, "email").await, ["jm@example.com"]);
    admin.mutate("TagCustomers", "", json!({"customerIds": [id], "remove": ["VIP", "Fair"]})).await;

    // Correcting an address merges two customers, with what staff entered.
    let entered = json!({"id": typo, "note": "Ring twice", "tags": ["Café", " cafe"], "newsletterConsent": false});
    admin.mutate("UpdateCustomer", "", entered).await;
    assert_eq!(desk.list("customers(newsletterConsent: true)", "email").await, ["jm@example.com"]);
    admin.draft("jm@exmaple.com", json!({})).await;
    desk.shop.client().as_guest("jm@example.com").await;
    let corrected = json!({"id": typo, "email": "jm@example.com"});
    let merged = admin.mutate("UpdateCustomer", "customer { id note tags newsletterConsentAt }", corrected).await;
    assert_eq!(
        merged["customer"],
        json!({"id": id, "note": "Ring twice", "tags": ["Café"], "newsletterConsentAt": null})
    );
    assert_eq!(desk.get(&totals).await, expected(2, "24.00"));
    assert_eq!(desk.list(r#"customers(tag: "CAFE", minOrders: 2, hasAccount: false)"#, "orderCount").await, [2]);
    assert_eq!(
        desk.list(&format!("orders(customerId: {id}, view: ALL)"), "id").await,
        [&*mistyped, &cancelled, &first]
    );
    assert_refused(admin, "CreateCustomer", json!({"email": "Jm@example.com"}), "CUSTOMER_EXISTS").await;
    let copy: Value =
        serde_json::from_str(desk.get(&format!("customerData(id: {id})")).await.as_str().unwrap()).unwrap();
    assert_eq!(copy["customer"]["note"], "Ring twice");
    assert_eq!(copy["purchases"]["orders"].as_array().unwrap().len(), 4);
    oracle::holds(&desk.shop, 0, SOON).await;

    let owner = desk.shop.database.owner().await;
    let addresses = "SELECT count(shipping_address) FROM orders.orders";
    assert_refused(admin, "EraseCustomer", json!({"id": id}), "CUSTOMER_HAS_OPEN_ORDERS").await;
    assert_eq!(oracle::count(&owner, addresses).await, 4);
    admin.mutate("ShipOrders", "", json!({"orders": [{"orderId": first}, {"orderId": mistyped}]})).await;
    admin.mutate("EraseCustomer", "", json!({"id": id})).await;
    desk.wait_for("customers { edges { cursor } }", json!({"edges": []})).await;
    assert_eq!(oracle::count(&owner, addresses).await, 0);
    assert_eq!(desk.list("draftOrders", "email").await, [""; 0]);
    assert_eq!(oracle::count(&owner, "SELECT count(*) FROM users.users WHERE email ILIKE 'jm@%'").await, 0);
}

#[tokio::test]
async fn only_a_verified_address_shows_its_guest_orders() {
    let mut desk = Desk::open(Processes::One).await;
    let order = desk.buy("Ines@example.com", "Ines Probst", VISA).await;
    desk.buy("otto@example.com", "Otto Probst", VISA).await;
    let (ines, other) =
        (register(&desk, "ines@example.com", "ines").await, register(&desk, "eva@example.com", "eva").await);
    let list = "guestOrders { edges { node { id token } } }";
    let own = "orders { edges { node { id } } }";
    let as_guest = desk.admin.complete(&desk.admin.draft("ines@example.com", json!({})).await, "paid").await;
    oracle::holds(&desk.shop, 0, SOON).await;
    for field in [list, own] {
        assert_eq!(get(&ines, field).await["edges"], json!([]));
    }

    let export =
        async || -> Value { serde_json::from_str(get(&ines, "exportMyData").await.as_str().unwrap()).unwrap() };
    let record = desk.list(r#"customers(q: "ines@")"#, "id").await.remove(0);
    desk.admin.mutate("UpdateCustomer", "", json!({"id": record, "note": "Rude", "newsletterConsent": true})).await;
    let copy = export().await;
    assert_eq!((&copy["customer"], &copy["guest_orders"]), (&Value::Null, &json!([])));

    ines.mutate("RequestEmailVerification", "", json!({})).await;
    let token = json!({"token": token_of(&desk.email_to("ines@example.com", "Confirm your email").await)});
    assert_refused(&other, "VerifyEmail", token.clone(), "INVALID_VERIFICATION_TOKEN").await;
    ines.mutate("VerifyEmail", "", token.clone()).await;
    let copy = export().await;
    assert!(copy["customer"]["newsletter_consent_at"].is_string() && !copy.to_string().contains("Rude"), "{copy}");
    assert_eq!(copy["guest_orders"][1]["id"], order);
    let found = get(&ines, list).await["edges"].take();
    assert_eq!(Vec::from_iter(found.as_array().unwrap().iter().map(|edge| &edge["node"]["id"])), [&as_guest, &order]);
    let linked = format!(r#"linkedOrder(id: "{order}", token: {}) {{ status }}"#, found[1]["node"]["token"]);
    assert_eq!(get(&ines, &linked).await["status"], "CONFIRMED");
    let by_phone = desk.admin.complete(&desk.admin.draft("ines@example.com", json!({})).await, "paid").await;
    assert_eq!(get(&ines, own).await["edges"], json!([{"node": {"id": by_phone}}]));

    // The proof and the link do not carry over to another address, but the guest orders do.
    ines.mutate("UpdateProfile", "", json!({"email": "otto@example.com", "currentPassword": PASSWORD})).await;
    let listed = get(&ines, list).await["edges"].take();
    assert_eq!(Vec::from_iter(listed.as_array().unwrap().iter().map(|edge| &edge["node"]["id"])), [&as_guest, &order]);
    assert_refused(&ines, "VerifyEmail", token, "INVALID_VERIFICATION_TOKEN").await;
    // The other customer stays apart, also if staff move the account.
    assert_eq!(desk.list(r#"customers(q: "otto@")"#, "orderCount").await, [1]);
    let id = get(&ines, "me { id }").await["id"].take();
    let moved =
        desk.admin.mutate("UpdateCustomer", "customer { id }", json!({"id": id, "email": "i@example.com"})).await;
    assert_eq!(
        desk.list(&format!("orders(customerId: {})", moved["customer"]["id"]), "id").await,
        [by_phone, as_guest, order]
    );
    for _ in 0..3 {
        other.mutate("RequestEmailVerification", "", json!({})).await;
    }
    assert_refused(&other, "RequestEmailVerification", json!({}), "too many").await;

    // A record follows its only account, and ends with it.
    let record = format!("customer(id: {}) {{ email }}", desk.list(r#"customers(q: "eva")"#, "id").await[0]);
    other.mutate("UpdateProfile", "", json!({"email": "e@example.com", "currentPassword": PASSWORD})).await;
    desk.wait_for(&record, json!({"email": "e@example.com"})).await;
    other.mutate("DeleteAccount", "", json!({"password": PASSWORD})).await;
    desk.wait_for(&record, Value::Null).await;
    oracle::holds(&desk.shop, 0, SOON).await;
}
