//! Quantity rules, unlisted and related products, and margins, in a shop whose prices include 20 % tax.

use chrono::{Days, Utc};
use serde_json::{Value, json};

use super::{Desk, SOON, assert_refused, get};
use crate::support::after_sale::one_unit;
use crate::support::drafts::{address_of, eur};

pub async fn check(desk: &Desk) {
    Box::pin(margins_use_the_cost_at_the_time_of_sale(desk)).await;
    Box::pin(quantity_rules_hold_from_cart_to_checkout(desk)).await;
    Box::pin(related_products_keep_their_order_and_unlisted_ones_sell_only_by_link(desk)).await;
}

async fn margins_use_the_cost_at_the_time_of_sale(desk: &Desk) {
    let id = desk.admin.create_product("Jug", "12", 20).await;
    let set_cost = |cost: Value| desk.admin.mutate("UpdateProduct", "", json!({"id": id, "cost": cost}));
    let guest = desk.shop.client().as_guest("cleo@example.com").await;
    let buy = async |units: u32| {
        let order = guest.checkout(&guest.cart_with(&id, units).await, "pm_card_visa").await;
        guest.order_in(&order, &["CONFIRMED"], SOON).await;
        order
    };
    buy(1).await;
    set_cost(eur("4")).await;
    let order = buy(4).await;
    desk.admin.mutate("CancelOrder", "", json!({"id": buy(2).await})).await;
    let unit = one_unit(&desk.admin.items_of(&order).await[0]["id"]);
    set_cost(eur("7")).await;
    let edit = json!({"orderId": order, "add": [{"productId": id, "quantity": 1}]});
    desk.admin.mutate("EditOrder", "", edit).await;
    desk.admin.mutate("MarkOrderPaid", "", json!({"orderId": order})).await;
    desk.admin.mutate("CreateFulfillment", "", json!({"orderId": order})).await;
    for restock in [true, false] {
        desk.admin.mutate("RefundOrderItems", "", json!({"orderId": order, "items": unit, "restock": restock})).await;
    }
    let copy = desk
        .admin
        .mutate("DuplicateProductGroup", "product { cost { amount } }", json!({"id": id, "name": "Pot"}))
        .await;
    assert_eq!(copy["product"]["cost"]["amount"], "7.00");
    set_cost(Value::Null).await;

    let (from, to) = (Utc::now().date_naive() - Days::new(1), Utc::now().date_naive() + Days::new(1));
    let report = |fields: &str| format!(r#"marginReport(from: "{from}", to: "{to}") {{ {fields} }}"#);
    let [sales, cost, profit] = ["30.00", "19.00", "11.00"].map(|amount| json!({"amount": amount}));
    let total = report("total { netSales { amount } cost { amount } profit { amount } }");
    desk.wait_for(&total, json!([{"total": {"netSales": sales, "cost": cost, "profit": profit}}])).await;
    let found = desk.get(&report("products { name margin { salesWithoutCost { amount } } }")).await;
    let jug = json!({"name": "Jug", "margin": {"salesWithoutCost": {"amount": "10.00"}}});
    assert!(found[0]["products"].as_array().expect("products").contains(&jug), "{found}");
}

async fn quantity_rules_hold_from_cart_to_checkout(desk: &Desk) {
    let id = desk.admin.create_product("Cider", "2", 100).await;
    let set_rule = |rule: Value| desk.admin.mutate("UpdateProductGroup", "", json!({"id": id, "quantityRule": rule}));
    set_rule(json!({"step": 6, "max": 18})).await;
    let guest = desk.shop.client().as_guest("dan@example.com").await;
    assert_refused(&guest, "AddToCart", json!({"productId": id, "quantity": 1}), "at least 6").await;
    let cart = guest.cart_with(&id, 12).await;
    for (quantity, reason) in [(1, "a multiple of 6, not 13"), (12, "at most 18, not 24")] {
        let metadata = json!([{"key": "note", "value": "another line"}]);
        let input = json!({"cartId": cart, "productId": id, "quantity": quantity, "metadata": metadata});
        assert_refused(&guest, "AddToCart", input, reason).await;
    }
    let anonymous = desk.shop.client().cart_with(&id, 12).await;
    let merged = guest.mutate("MergeCart", "cart { items { id quantity } }", json!({"cartId": anonymous})).await;
    let line = &merged["cart"]["items"][0];
    assert_eq!(line["quantity"], 18);
    assert_refused(&guest, "UpdateCartItem", json!({"itemId": line["id"], "quantity": 7}), "a multiple of 6").await;

    set_rule(json!({"max": 2})).await;
    guest.mutate("UpdateCartItem", "", json!({"itemId": line["id"], "quantity": 3})).await;
    let checkout = json!({"cartId": cart, "paymentMethod": "pm_card_visa", "shippingAddress": address_of("Dan")});
    assert_refused(&guest, "Checkout", checkout, "QUANTITY_NOT_ALLOWED").await;
    set_rule(Value::Null).await;
    guest.checkout(&cart, "pm_card_visa").await;
}

async fn related_products_keep_their_order_and_unlisted_ones_sell_only_by_link(desk: &Desk) {
    let kettle = desk.admin.create_product("Kettle", "30", 5).await;
    let samovar = desk.admin.create_product("Samovar", "90", 5).await;
    let guest = desk.shop.client().as_guest("eva@example.com").await;
    let related = format!(r#"product(id: "{kettle}") {{ related {{ name }} }}"#);
    assert_refused(&desk.admin, "UpdateProductGroup", json!({"id": kettle, "relatedIds": [kettle]}), "itself").await;
    desk.admin.mutate("UpdateProductGroup", "", json!({"id": kettle, "relatedIds": [samovar, desk.product]})).await;
    assert_eq!(get(&guest, &related).await["related"], json!([{"name": "Samovar"}, {"name": "Assam"}]));

    desk.admin.mutate("UpdateProductGroup", "", json!({"id": samovar, "unlisted": true})).await;
    assert_eq!(get(&guest, &related).await["related"], json!([{"name": "Assam"}]));
    desk.admin.mutate("UpdateShop", "", json!({"home": {"featuredProductIds": [samovar, kettle]}})).await;
    let sections = get(&guest, "sections { products { name } }").await.to_string();
    assert!(sections.contains("Kettle") && !sections.contains("Samovar"), "{sections}");
    let count = |filter: &str| format!(r#"products(filter: {{q: "samovar" {filter}}}) {{ totalCount }}"#);
    assert_eq!(get(&guest, &count("")).await["totalCount"], 0);
    assert_eq!(desk.get(&count("includeUnlisted: true")).await["totalCount"], 1);
    assert_eq!(get(&guest, r#"productGroup(slug: "samovar") { name }"#).await["name"], "Samovar");
    let order = guest.checkout(&guest.cart_with(&samovar, 1).await, "pm_card_visa").await;
    guest.order_in(&order, &["CONFIRMED"], SOON).await;
}
