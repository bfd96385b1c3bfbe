//! Data that a command or a customer erases after a backup, and consent that an import withdraws.

use serde_json::json;
use service::Role;
use testkit::eventually;

use super::SOON;
use crate::support::drafts::{address_of, eur};
use crate::support::imported::import_one;
use crate::support::{Client, Shop, oracle};

const EMAIL: &str = "wren@example.com";
const OLD_ROWS: &str = "INSERT INTO orders.withdrawals (id, name, order_number, email, emailed)
        VALUES (gen_random_uuid(), 'Wren', '1', 'sender@example.com', false);
    INSERT INTO orders.invoices (id, kind, series, sequence, number, issued_on, order_id, order_number, user_id, buyer_name, currency, net, tax, total, document, has_xml)
        SELECT id, 'invoice', 'OLD', 1, 'OLD-1', '2015-12-31', id, '1', id, 'Wren', 'EUR', 1, 0, 1, '{}', false FROM gen_random_uuid() id";
const ROWS: [&str; 12] = [
    "users.users u WHERE u::text LIKE '%leaver@example.com%'",
    "orders.customers WHERE email = 'leaver@example.com'",
    "orders.orders WHERE customer_note = 'Wren leaves'",
    "orders.withdrawals WHERE name = 'Wren'",
    "orders.invoices WHERE buyer_name = 'Wren'",
    "orders.draft_orders WHERE email = 'wren@example.com'",
    "orders.order_tags WHERE tags = '{Wren}'",
    "orders.orders JOIN cart.redemptions ON order_id = id WHERE shipping_address IS NOT NULL",
    "orders.customers WHERE email = 'imported@example.com' AND consent_at IS NOT NULL",
    "payments.refunds WHERE reason = 'Wren'",
    "cart.redemptions WHERE email_hash <> ''",
    "cart.customer_tags WHERE tags = '{Wren}'",
];

async fn import_consent(shop: &Shop, consent: serde_json::Value) {
    import_one(shop, "customers", json!({"email": "imported@example.com", "newsletter_consent": consent})).await;
}

async fn wait_for_rows(shop: &Shop, expected: i64) {
    let owner = shop.database.owner().await;
    for rows in ROWS {
        eventually(SOON, || async {
            let found = oracle::count(&owner, &format!("SELECT count(*) FROM {rows}")).await;
            if found == expected { Ok(()) } else { Err(format!("{found} in {rows}")) }
        })
        .await;
    }
}

/// Creates the data, and returns an order that is still to be shipped.
pub async fn create(shop: &Shop, admin: &Client, product: &str) -> String {
    let shopper = shop.client().as_guest("buyer@example.com").await;
    let cart = shopper.cart_with_code(product, &admin.create_code("10", 1).await).await;
    let order = shopper.checkout(&cart, "pm_card_visa").await;
    shopper.order_in(&order, &["CONFIRMED"], SOON).await;
    admin.mutate("TagOrders", "", json!({"orderIds": [order], "add": ["Wren"]})).await;
    admin.mutate("RefundPayment", "", json!({"paymentId": order, "amount": eur("1.00"), "reason": "Wren"})).await;
    let leaver = shop.client().as_guest("leaver@example.com").await;
    let input = json!({"cartId": leaver.cart_with(product, 1).await, "paymentMethod": "pm_card_chargeDeclined",
        "shippingAddress": address_of("Wren"), "note": "Wren leaves"});
    let declined = leaver.mutate("Checkout", "order { id }", input).await;
    leaver.order_in(declined["order"]["id"].as_str().expect("an id"), &["COMPENSATED"], SOON).await;
    admin.draft(EMAIL, json!({})).await;
    admin.mutate("CreateCustomer", "", json!({"email": "tagged@example.com", "tags": ["Wren"]})).await;
    import_consent(shop, json!(true)).await;
    shop.database.owner().await.batch_execute(OLD_ROWS).await.expect("add rows to erase");
    wait_for_rows(shop, 1).await;
    order
}

pub async fn erase(shop: &Shop, admin: &Client, order: &str) {
    let shipped = admin.mutate("ShipOrder", "order { customer { id } }", json!({"id": order})).await;
    let user = shipped["order"]["customer"]["id"].as_str().expect("an id");
    shop.database.owner().await.batch_execute("UPDATE orders.withdrawals SET done_at = now()").await.expect("update");
    for [data, of] in [
        ["orders", user],
        ["discount-uses", user],
        ["withdrawals", "sender@example.com"],
        ["invoices", "--before=2016-01-01"],
    ] {
        shop.run(&["erase", data, of, "--yes"]);
    }
    // The backup has this customer's draft, but not their record.
    let created = admin.mutate("CreateCustomer", "customer { id }", json!({"email": EMAIL})).await;
    admin.mutate("EraseCustomer", "", created["customer"].clone()).await;
    let tagged = admin.graphql(r#"{ customers(tag: "Wren") { edges { node { id } } } }"#, json!({})).await;
    admin.mutate("EraseCustomer", "", tagged["customers"]["edges"][0]["node"].clone()).await;
    import_consent(shop, json!(false)).await;
    let leaver = "SELECT id FROM users.users WHERE email = 'leaver@example.com'";
    let leaver = shop.database.owner().await.query_one(leaver, &[]).await.expect("a guest").get(0);
    shop.client().signed_in_as(leaver, Role::User).mutate("DeleteAccount", "", json!({})).await;
    wait_for_rows(shop, 0).await;
}

pub async fn assert_kept(shop: &Shop, order: &str) {
    wait_for_rows(shop, 0).await;
    shop.client().signed_in(Role::Admin).mutate("ShipOrder", "", json!({"id": order})).await;
}
