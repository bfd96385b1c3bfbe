//! The prices of swapped and added units.

mod app_discounts;
mod like_a_cart;
mod shipping;
mod surcharges;
mod with_app;

use serde_json::{Value, json};
use service::Role;
use uuid::Uuid;

use super::{SOON, add, buy, change, create_group, create_list, get, text};
use crate::support::drafts::eur;
use crate::support::{Client, Shop, oracle};

struct Desk {
    admin: Client,
    shopper: Client,
}

#[tokio::test]
async fn edits_are_priced_in_the_context_of_their_order() {
    let vies = super::drafts::start_vies().await;
    let shop = Shop::with_settings(&[("WEBHOOKS_ALLOW_PRIVATE", "true"), ("CART_VIES_URL", &vies)], None).await;
    let desk = Desk { admin: shop.client().signed_in(Role::Admin), shopper: shop.client().signed_in(Role::User) };
    for (country, included) in [("DE", true), ("AT", false)] {
        let zone = json!({"countryCode": country, "shipping": eur("0"), "taxPercent": "19", "taxIncluded": included});
        desk.admin.mutate("SetDestination", "", zone).await;
    }
    Box::pin(app_discounts::cases(&desk, shop.client())).await;
    Box::pin(like_a_cart::cases(&desk)).await;
    a_fixed_amount_is_kept_and_not_given_again(&desk).await;
    free_units_swap_evenly(&desk).await;
    a_swap_survives_the_old_variant_and_its_discount(&desk).await;
    a_clearance_or_a_recommended_price_does_not_raise_the_difference(&desk).await;
    added_units_get_the_best_percentages(&desk).await;
    engravings_follow_their_units(&desk).await;
    Box::pin(surcharges::cases(&desk)).await;
    Box::pin(shipping::cases(&desk)).await;
    a_later_sale_leaves_a_swap_even_and_tiers_count_the_order(&desk).await;
    the_percentage_of_a_deleted_list_reduces_each_difference(&desk).await;
    Box::pin(with_app::cases(&desk)).await;
    oracle::holds(&shop, 0, SOON).await;
    // The oracle needs each order's draft.
    shipping::a_price_set_in_a_draft_outlives_the_draft(&desk).await;
}

impl Desk {
    /// Creates one product with a variant for each price.
    async fn variants<const N: usize>(&self, prices: [&str; N]) -> [String; N] {
        let (mut group, mut ids) = (Value::Null, Vec::new());
        for (size, price) in prices.into_iter().enumerate() {
            let input = json!({"name": "Shirt", "sku": Uuid::new_v4(), "price": eur(price), "stockQuantity": 50,
                "groupId": group, "options": [{"name": "Size", "value": size.to_string()}]});
            let created = self.admin.mutate("CreateProduct", "product { id group { id } }", input).await;
            group = created["product"]["group"]["id"].clone();
            ids.push(text(&created["product"]["id"]).to_owned());
        }
        ids.try_into().expect("one per price")
    }

    async fn discount(&self, products: &[&str], mut terms: Value) -> Value {
        (terms["target"], terms["productIds"]) = (json!("PRODUCT"), json!(products));
        self.admin.mutate("CreateDiscount", "discount { id }", terms).await["discount"]["id"].take()
    }

    async fn order(&self, product: &str, quantity: i64, code: Option<&str>, country: &str) -> Value {
        let cart = add(&self.shopper, &Value::Null, product, quantity).await;
        if let Some(code) = code {
            change(&self.shopper, "ApplyDiscountCode", json!({"cartId": cart["id"], "code": code})).await;
        }
        buy(&self.shopper, &cart, country, None).await.expect("a confirmed order")
    }

    async fn read(&self, order: &Value, fields: &str) -> Value {
        get(&self.admin, &format!("order(id: {}) {{ {fields} }}", order["id"])).await
    }

    /// Removes units of the lines at these positions, adds others, and returns the difference.
    async fn edit(&self, order: &Value, remove: &[(usize, u32)], add: &[Value]) -> String {
        let lines = self.read(order, "items { id }").await;
        let remove =
            remove.iter().map(|&(at, quantity)| json!({"itemId": lines["items"][at]["id"], "quantity": quantity}));
        let input = json!({"orderId": order["id"], "remove": Vec::from_iter(remove), "add": add});
        let done = self.admin.mutate("EditOrder", "edit { difference { amount } }", input).await;
        text(&done["edit"]["difference"]["amount"]).to_owned()
    }
}

fn units(product: &str, quantity: u32) -> Value {
    json!({"productId": product, "quantity": quantity})
}

async fn a_fixed_amount_is_kept_and_not_given_again(desk: &Desk) {
    let [tiny, small, large] = desk.variants(["5.00", "20.00", "100.00"]).await;
    desk.discount(&[], json!({"code": "TEN", "amount": eur("10")})).await;
    let order = desk.order(&small, 1, Some("TEN"), "DE").await;
    assert_eq!(desk.edit(&order, &[(0, 1)], &[units(&large, 1)]).await, "80.00");
    assert_eq!(desk.edit(&order, &[(1, 1)], &[units(&small, 2)]).await, "-60.00");
    assert_eq!(desk.edit(&order, &[(3, 1)], &[]).await, "-20.00");
    assert_eq!(desk.edit(&order, &[(2, 1)], &[units(&tiny, 1)]).await, "-10.00", "no price falls below zero");
    assert_eq!(desk.edit(&order, &[(4, 1)], &[units(&small, 1)]).await, "10.00", "the whole code applies again");
}

async fn free_units_swap_evenly(desk: &Desk) {
    let [small, medium, large] = desk.variants(["10.00"; 3]).await;
    desk.discount(&[&small], json!({"percent": "100", "buyXGetY": {"buyQuantity": 2, "getQuantity": 1}})).await;
    let totals = "current { itemsTotal { amount } discounts { amount { amount } } taxLines { amount { amount } } }";
    for country in ["DE", "AT"] {
        let order = desk.order(&small, 3, None, country).await;
        let before = desk.read(&order, totals).await;
        assert_eq!(desk.edit(&order, &[(0, 3)], &[units(&medium, 3)]).await, "0.00");
        assert_eq!(desk.edit(&order, &[(1, 2)], &[units(&small, 1), units(&large, 1)]).await, "0.00");
        assert_eq!(desk.edit(&order, &[(1, 1), (2, 1), (3, 1)], &[units(&large, 3)]).await, "0.00");
        assert_eq!(desk.read(&order, totals).await, before);
    }
}

async fn a_swap_survives_the_old_variant_and_its_discount(desk: &Desk) {
    let [medium, large, huge] = desk.variants(["40.00", "40.00", "60.00"]).await;
    let id = desk.discount(&[], json!({"code": "QUARTER", "percent": "25"})).await;
    let order = desk.order(&medium, 1, Some("QUARTER"), "AT").await;
    desk.admin.mutate("UpdateDiscount", "", json!({"id": id, "disabled": true})).await;
    desk.admin.mutate("UpdateProduct", "", json!({"id": medium, "draft": true})).await;
    assert_eq!(desk.edit(&order, &[(0, 1)], &[units(&large, 1)]).await, "0.00");
    desk.admin.mutate("DeleteProduct", "", json!({"id": large})).await;
    assert_eq!(desk.edit(&order, &[(1, 1)], &[units(&huge, 1)]).await, "17.85", "15.00 and tax");
    assert_eq!(desk.edit(&order, &[], &[units(&huge, 1)]).await, "53.55", "45.00 and tax");
}

async fn a_clearance_or_a_recommended_price_does_not_raise_the_difference(desk: &Desk) {
    let [medium, large, huge] = desk.variants(["40.00", "40.00", "45.00"]).await;
    let order = desk.order(&medium, 1, None, "DE").await;
    desk.admin.mutate("UpdateProduct", "", json!({"id": medium, "price": eur("25")})).await;
    desk.admin.mutate("UpdateProduct", "", json!({"id": huge, "compareAtPrice": eur("70")})).await;
    assert_eq!(desk.edit(&order, &[(0, 1)], &[units(&large, 1)]).await, "0.00");
    assert_eq!(desk.edit(&order, &[(1, 1)], &[units(&huge, 1)]).await, "5.00");
    assert_eq!(desk.edit(&order, &[(2, 1)], &[units(&large, 1)]).await, "-5.00");
}

async fn added_units_get_the_best_percentages(desk: &Desk) {
    let [cup, pot] = desk.variants(["20.00", "50.00"]).await;
    desk.discount(&[&cup, &pot], json!({"percent": "25", "minSubtotal": eur("60"), "combinable": true})).await;
    desk.discount(&[&pot], json!({"percent": "90", "usageLimit": 5})).await;
    desk.discount(&[], json!({"code": "ALSO", "percent": "10", "combinable": true})).await;
    desk.discount(&[], json!({"code": "ALONE", "percent": "30", "combinable": false})).await;
    for (code, price) in [(None, "37.50"), (Some("ALSO"), "33.75"), (Some("ALONE"), "35.00")] {
        let order = desk.order(&cup, 1, code, "DE").await;
        assert_eq!(desk.edit(&order, &[], &[units(&pot, 1)]).await, price);
        assert_eq!(desk.edit(&order, &[(1, 1)], &[]).await, format!("-{price}"));
        let special = json!({"productId": pot, "quantity": 2, "unitPrice": eur("7")});
        assert_eq!(desk.edit(&order, &[], &[special]).await, "14.00");
    }
}

async fn engravings_follow_their_units(desk: &Desk) {
    let [red, blue] = desk.variants(["10.00"; 2]).await;
    let named = |name: &str| json!([{"key": "name", "value": name}]);
    let mut cart = Value::Null;
    for name in ["Anna", "Ben"] {
        let input = json!({"cartId": cart["id"], "productId": red, "metadata": named(name)});
        cart = change(&desk.shopper, "AddToCart", input).await;
    }
    let order = buy(&desk.shopper, &cart, "DE", None).await.expect("a confirmed order");
    let job = json!({"orderId": order["id"], "itemId": order["items"][1]["id"], "privateMetadata": named("job 7")});
    desk.admin.mutate("UpdateOrderMetadata", "", job).await;
    assert_eq!(desk.edit(&order, &[(1, 1), (0, 1)], &[units(&blue, 2)]).await, "0.00");
    let bens = desk.read(&order, "items { id }").await["items"][3]["id"].take();
    let renamed = json!({"productId": red, "quantity": 1, "metadata": named("Benno"), "replacesItemId": bens});
    assert_eq!(desk.edit(&order, &[(2, 1), (3, 1)], &[renamed, units(&red, 1)]).await, "0.00");
    let read = desk.read(&order, "items { metadata { key value } privateMetadata { key value } }").await;
    assert_eq!(read["items"][3], read["items"][1]);
    assert_eq!(read["items"][4], json!({"metadata": named("Benno"), "privateMetadata": named("job 7")}));
    assert_eq!(read["items"][5], json!({"metadata": named("Anna"), "privateMetadata": []}));

    assert_eq!(desk.edit(&order, &[(5, 1), (4, 1)], &[units(&red, 1), units(&blue, 1)]).await, "0.00");
    let read = desk.read(&order, "items { metadata { key value } }").await;
    assert_eq!(read["items"][6]["metadata"], named("Anna"), "the first added line replaces the first removed one");
}

async fn a_later_sale_leaves_a_swap_even_and_tiers_count_the_order(desk: &Desk) {
    let [small, medium, large, sock] = desk.variants(["50.00", "50.00", "50.00", "10.00"]).await;
    let order = desk.order(&small, 1, None, "DE").await;
    let sale = json!({"endsAt": "2999-01-01T00:00:00Z", "prices": [{"productId": medium, "amount": "35"}]});
    create_list(&desk.admin, "EUR", sale).await;
    desk.admin.mutate("UpdateProduct", "", json!({"id": large, "price": eur("30"), "compareAtPrice": eur("50")})).await;
    assert_eq!(desk.edit(&order, &[(0, 1)], &[units(&medium, 1)]).await, "0.00");
    assert_eq!(desk.edit(&order, &[(1, 1)], &[units(&large, 1)]).await, "0.00");

    create_list(&desk.admin, "EUR", json!({"minQuantity": 10, "prices": [{"productId": sock, "amount": "8"}]})).await;
    let order = desk.order(&sock, 10, None, "DE").await;
    assert_eq!(desk.edit(&order, &[], &[units(&sock, 2)]).await, "16.00");
    assert_eq!(desk.edit(&order, &[(0, 5)], &[]).await, "-40.00");
    assert_eq!(desk.edit(&order, &[], &[units(&sock, 2)]).await, "20.00");
}

async fn the_percentage_of_a_deleted_list_reduces_each_difference(desk: &Desk) {
    let [small, medium, large] = desk.variants(["40.00", "50.00", "70.00"]).await;
    let (group, member) = create_group(&desk.admin, "trade").await;
    let list = create_list(&desk.admin, "EUR", json!({"customerGroupId": group, "percentOff": "20"})).await;
    let shopper = desk.admin.signed_in_as(member, Role::User);
    let order =
        buy(&shopper, &add(&shopper, &Value::Null, &small, 1).await, "DE", None).await.expect("a confirmed order");
    assert_eq!(desk.edit(&order, &[], &[units(&small, 1)]).await, "32.00");
    desk.admin.mutate("DeletePriceList", "", json!({"id": list})).await;
    assert_eq!(desk.edit(&order, &[(0, 1), (1, 1)], &[units(&medium, 2)]).await, "16.00");
    assert_eq!(desk.edit(&order, &[(2, 1)], &[units(&large, 1)]).await, "16.00");
}
