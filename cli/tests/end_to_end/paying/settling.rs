//! Amounts below Stripe's minimum, and trial orders. The product costs 12.50, and the sticker 0.30.

use std::time::Duration;

use serde_json::{Value, json};
use service::Role;
use testkit::eventually;

use crate::faults::chaos::mixed::checkout_input;
use crate::support::Shop;
use crate::support::client::Client;
use crate::support::drafts::eur;

const SOON: Duration = Duration::from_secs(30);

async fn reaches(admin: &Client, order: &Value, fields: &str, expected: Value) {
    eventually(SOON, || async {
        let found = admin.try_graphql(&format!("{{ order(id: {order}) {{ {fields} }} }}"), json!({})).await?;
        if found["order"] == expected { Ok(()) } else { Err(format!("{found} is not {expected}")) }
    })
    .await;
}

async fn has_documents(admin: &Client, order: &Value, expected: &[(&str, &str)]) {
    let documents =
        Vec::from_iter(expected.iter().map(|(kind, total)| json!({"kind": kind, "total": {"amount": total}})));
    reaches(admin, order, "invoices { kind total { amount } }", json!({"invoices": documents})).await;
}

async fn is_refused(admin: &Client, mutation: &str, input: Value, code: &str) {
    eventually(SOON, || async {
        let error = admin.try_mutate(mutation, "", input.clone()).await.expect_err(mutation);
        if error.contains(code) { Ok(()) } else { Err(error) }
    })
    .await;
}

async fn add(admin: &Client, order: &Value, product: &str) {
    admin.mutate("EditOrder", "", json!({"orderId": order, "add": [{"productId": product, "quantity": 1}]})).await;
}

async fn draft(admin: &Client, product: &str) -> Value {
    admin.draft("ines@reader.test", json!({"items": [{"productId": product, "quantity": 1}]})).await
}

pub async fn a_gift_card_leaves_the_minimum_charge(admin: &Client, product: &str) -> Value {
    let card =
        || async { admin.mutate("CreateGiftCard", "code", json!({"amount": eur("12.20")})).await["code"].take() };
    let input = json!({"id": draft(admin, product).await, "paymentMethod": "hosted", "giftCardCodes": [card().await]});
    let linked = admin.mutate("CompleteDraftOrder", "order { giftCardTotal { amount } }", input).await;
    assert_eq!(linked["order"]["giftCardTotal"]["amount"], "12.00");

    let (shopper, code) = (admin.signed_in(Role::User), card().await);
    let input = checkout_input(&json!(shopper.cart_with(product, 1).await), "pm_card_visa", &[&code]);
    let order = shopper.mutate("Checkout", "order { id }", input).await["order"]["id"].take();
    let expected = json!({"status": "CONFIRMED", "giftCardTotal": {"amount": "12.00"}});
    reaches(admin, &order, "status giftCardTotal { amount }", expected).await;
    let fields = "giftCard { balance { amount } minimumCharges { paymentMethod amount { amount } } }";
    let minimums = json!([{"paymentMethod": "hosted", "amount": {"amount": "0.50"}}]);
    let checked = shopper.mutate("CheckGiftCard", fields, json!({"code": code})).await;
    assert_eq!(checked["giftCard"], json!({"balance": {"amount": "0.20"}, "minimumCharges": minimums}));
    order
}

pub async fn a_small_balance_is_waived(admin: &Client, order: &Value, sticker: &str) {
    add(admin, order, sticker).await;
    is_refused(admin, "PayOrderBalance", json!({"orderId": order, "paymentMethod": "hosted"}), "BALANCE_TOO_SMALL")
        .await;
    let waive = |seen| json!({"orderId": order, "expectedBalanceDue": eur(seen)});
    is_refused(admin, "WaiveOrderBalance", waive("0.20"), "BALANCE_CHANGED").await;
    admin.mutate("WaiveOrderBalance", "", waive("0.30")).await;
    is_refused(admin, "WaiveOrderBalance", waive("0.30"), "NOTHING_DUE").await;
    has_documents(admin, order, &[("INVOICE", "12.50"), ("INVOICE", "0.30"), ("CREDIT_NOTE", "0.30")]).await;
    let expected = json!({"paymentStatus": "PAID", "refunds": [{"items": [{"name": "Sticker"}]}]});
    reaches(admin, order, "paymentStatus refunds { items { name } }", expected).await;
}

pub async fn a_trial_order_becomes_a_test(admin: &Client, product: &str, sticker: &str) {
    let order = &json!(admin.complete(&draft(admin, product).await, "paid").await);
    has_documents(admin, order, &[("INVOICE", "12.50")]).await;
    add(admin, order, sticker).await;
    let on_test_page = json!({"orderId": order, "paymentMethod": "hosted"});
    is_refused(admin, "PayOrderBalance", on_test_page, "PAYMENT_METHOD_UNAVAILABLE").await;
    admin.mutate("WaiveOrderBalance", "", json!({"orderId": order})).await;
    let documents = [("INVOICE", "12.50"), ("INVOICE", "0.30"), ("CREDIT_NOTE", "0.30"), ("CREDIT_NOTE", "12.50")];
    has_documents(admin, order, &documents[..3]).await;
    for _ in 0..2 {
        let marked = admin.mutate("MarkOrderAsTest", "order { test }", json!({"orderId": order})).await;
        assert_eq!(marked["order"]["test"], true);
        has_documents(admin, order, &documents).await;
    }
    let history = admin.graphql(&format!("{{ orderHistory(orderId: {order}) {{ kind }} }}"), json!({})).await;
    assert_eq!(history.to_string().matches("order.mark_as_test").count(), 1);
}

pub async fn a_real_gift_card_is_refused_with_a_test_key(shop: &Shop, admin: &Client, product: &str) {
    let code = admin.mutate("CreateGiftCard", "code", json!({"amount": eur("5.00")})).await["code"].take();
    let make_real = "UPDATE payments.gift_cards SET test = false WHERE amount = 5";
    shop.database.owner().await.batch_execute(make_real).await.expect("make the card real");
    let shopper = admin.signed_in(Role::User);
    let input = checkout_input(&json!(shopper.cart_with(product, 1).await), "hosted", &[&code]);
    is_refused(&shopper, "Checkout", input, "PAYMENT_METHOD_UNAVAILABLE").await;
    let input = json!({"id": draft(admin, product).await, "paymentMethod": "hosted", "giftCardCodes": [code]});
    is_refused(admin, "CompleteDraftOrder", input, "PAYMENT_METHOD_UNAVAILABLE").await;
}
