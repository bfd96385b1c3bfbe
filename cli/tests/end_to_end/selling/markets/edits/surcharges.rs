//! Shoppers' inputs and their surcharges, from the cart to an edit.

use serde_json::{Value, json};

use super::super::{buy, change, create_list, get, pay, shown, total_of};
use super::{Desk, units};
use crate::support::drafts::eur;

pub async fn cases(desk: &Desk) {
    values_are_checked_whenever_they_or_the_inputs_change(desk).await;
    the_reservation_refuses_a_higher_surcharge_and_takes_a_lower_one(desk).await;
    a_swap_pays_only_for_further_inputs(desk).await;
    surcharges_count_towards_the_minimum_of_a_discount(desk).await;
    a_value_from_before_its_input_is_corrected_for_free(desk).await;
    a_surcharge_is_converted_and_added_to_the_tier_price(desk).await;
}

/// Gives a product an engraving at this surcharge, and gift wrap for 2 EUR.
async fn set_inputs(desk: &Desk, variant: &str, surcharge: &str, max_length: u32) {
    let product = get(&desk.admin, &format!(r#"product(id: "{variant}") {{ group {{ id }} }}"#)).await;
    let inputs = json!([
        {"key": "name", "label": "Engraving", "type": "TEXT", "required": true, "maxLength": max_length,
            "surcharge": eur(surcharge)},
        {"key": "gift", "label": "Gift wrap", "type": "BOOLEAN", "surcharge": eur("2")},
    ]);
    desk.admin.mutate("SetProductInputs", "", json!({"groupId": product["group"]["id"], "inputs": inputs})).await;
}

fn engraved(variant: &str, name: &str, is_wrapped: bool) -> Value {
    let metadata = json!([{"key": "name", "value": name}, {"key": "gift", "value": is_wrapped.to_string()}]);
    json!({"productId": variant, "quantity": 1, "metadata": metadata})
}

/// Returns a cart with two engraved units, of which the second is wrapped.
async fn two_mugs(desk: &Desk, variant: &str) -> Value {
    let mut second = engraved(variant, "Ben", true);
    second["cartId"] = change(&desk.shopper, "AddToCart", engraved(variant, "Anna", false)).await["id"].take();
    change(&desk.shopper, "AddToCart", second).await
}

async fn values_are_checked_whenever_they_or_the_inputs_change(desk: &Desk) {
    let [mug] = desk.variants(["10.00"]).await;
    set_inputs(desk, &mug, "3", 4).await;
    for refused in [units(&mug, 1), engraved(&mug, " ", false), engraved(&mug, "Annabel", false)] {
        assert!(desk.shopper.try_mutate("AddToCart", "", refused).await.is_err());
    }
    let cart = two_mugs(desk, &mug).await;
    assert_eq!(shown(&cart["total"]), "28.00 EUR");
    let update = |key, value| json!({"cartId": cart["id"], "itemId": cart["items"][0]["id"], "metadata": [{"key": key, "value": value}]});
    assert!(desk.shopper.try_mutate("UpdateCartMetadata", "", update("name", "")).await.is_err());
    assert_eq!(shown(&change(&desk.shopper, "UpdateCartMetadata", update("gift", "true")).await["total"]), "30.00 EUR");
    set_inputs(desk, &mug, "3", 3).await;
    assert!(pay(&desk.shopper, &cart, "DE", None).await.contains("ITEM_INPUTS_CHANGED"));

    let mut agreed = engraved(&mug, "Ben", true);
    agreed["unitPrice"] = eur("7");
    let draft = desk
        .admin
        .draft(
            "mugs@example.com",
            json!({"items": [engraved(&mug, "Ada", false), agreed],
        "shippingAddress": super::super::address_in("DE")}),
        )
        .await;
    let order = json!({"id": desk.admin.complete(&draft, "paid").await});
    let order = desk.read(&order, "total { amount } items { details { surcharge { amount } } }").await;
    assert_eq!(order["total"]["amount"], "20.00");
    assert_eq!(order["items"][0]["details"], json!([{"surcharge": {"amount": "3.00"}}]));
}

async fn the_reservation_refuses_a_higher_surcharge_and_takes_a_lower_one(desk: &Desk) {
    let [mug] = desk.variants(["10.00"]).await;
    set_inputs(desk, &mug, "3", 9).await;
    let cart = two_mugs(desk, &mug).await;
    set_inputs(desk, &mug, "4", 9).await;
    assert_eq!(pay(&desk.shopper, &cart, "DE", None).await, "PRICE_CHANGED");
    assert_eq!(total_of(&desk.shopper, &cart).await, "30.00 EUR");
    set_inputs(desk, &mug, "1", 9).await;
    let order = buy(&desk.shopper, &cart, "DE", None).await.expect("a confirmed order");
    assert_eq!(shown(&order["total"]), "24.00 EUR");
    assert_eq!(
        desk.read(&order, "items { details { label text surcharge { amount } } }").await["items"][1]["details"],
        json!([{"label": "Engraving", "text": "Ben", "surcharge": {"amount": "1.00"}},
            {"label": "Gift wrap", "text": "Yes", "surcharge": {"amount": "2.00"}}])
    );
}

async fn a_swap_pays_only_for_further_inputs(desk: &Desk) {
    let [small, large] = desk.variants(["10.00", "13.00"]).await;
    set_inputs(desk, &small, "3", 9).await;
    desk.discount(&[&small, &large], json!({"percent": "50"})).await;
    let order = buy(&desk.shopper, &two_mugs(desk, &small).await, "DE", None).await.expect("a confirmed order");
    assert_eq!(shown(&order["total"]), "14.00 EUR");
    set_inputs(desk, &small, "5", 9).await;
    assert_eq!(desk.edit(&order, &[(0, 1)], &[engraved(&small, "Anne", false)]).await, "0.00");
    assert_eq!(desk.edit(&order, &[(2, 1)], &[units(&large, 1)]).await, "1.50");
    assert_eq!(desk.edit(&order, &[(3, 1)], &[engraved(&large, "Anne", true)]).await, "1.00");
    assert_eq!(desk.edit(&order, &[(1, 1)], &[engraved(&small, "Ben", false)]).await, "-1.00");
    assert_eq!(desk.edit(&order, &[], &[engraved(&small, "Cleo", false)]).await, "7.50");
    let blank = json!({"orderId": order["id"], "add": [units(&small, 1)]});
    assert!(desk.admin.try_mutate("EditOrder", "", blank).await.is_err());
}

async fn surcharges_count_towards_the_minimum_of_a_discount(desk: &Desk) {
    let [mug] = desk.variants(["10.00"]).await;
    set_inputs(desk, &mug, "3", 9).await;
    desk.discount(&[&mug], json!({"percent": "50", "minSubtotal": eur("41")})).await;
    let order = buy(&desk.shopper, &two_mugs(desk, &mug).await, "DE", None).await.expect("a confirmed order");
    assert_eq!(shown(&order["total"]), "28.00 EUR");
    assert_eq!(desk.edit(&order, &[], &[engraved(&mug, "Cleo", false)]).await, "6.50");
}

async fn a_value_from_before_its_input_is_corrected_for_free(desk: &Desk) {
    let [mug] = desk.variants(["10.00"]).await;
    let order = buy(&desk.shopper, &two_mugs(desk, &mug).await, "DE", None).await.expect("a confirmed order");
    let open = two_mugs(desk, &mug).await;
    set_inputs(desk, &mug, "3", 9).await;
    assert_eq!(desk.edit(&order, &[(0, 1)], &[engraved(&mug, "Anne", false)]).await, "0.00");
    assert_eq!(pay(&desk.shopper, &open, "DE", None).await, "PRICE_CHANGED");
    assert_eq!(pay(&desk.shopper, &open, "DE", None).await, "28.00 EUR");
}

async fn a_surcharge_is_converted_and_added_to_the_tier_price(desk: &Desk) {
    let [mug] = desk.variants(["10.00"]).await;
    set_inputs(desk, &mug, "3.01", 9).await;
    let yen = create_list(&desk.admin, "JPY", json!({"exchangeRate": "160"})).await;
    let tier = create_list(&desk.admin, "JPY", json!({"percentOff": "10", "minQuantity": 2})).await;
    let cart = two_mugs(desk, &mug).await;
    change(&desk.shopper, "SetCartMarket", json!({"cartId": cart["id"], "currencyCode": "JPY"})).await;
    assert_eq!(pay(&desk.shopper, &cart, "DE", None).await, "4164 JPY", "2 x (1440 + 482) + 320");
    for id in [tier, yen] {
        desk.admin.mutate("DeletePriceList", "", json!({"id": id})).await;
    }
}
