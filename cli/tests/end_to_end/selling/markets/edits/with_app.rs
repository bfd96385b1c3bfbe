//! Edits, address corrections and drafts with an app whose replies depend on prices, addresses and codes.

use axum::routing::post;
use axum::{Json, Router};
use serde_json::{Value, json};
use tokio::net::TcpListener;

use super::{Desk, SOON, text, units};
use crate::support::Client;
use crate::support::drafts::{draft_input, eur};

/// Taxes a unit with 10 %, from 100.00 with 20 %, and nothing at the postal code 6691. Ships for 5.00, to 9900 for 9.00,
/// and with a code for 1.00. Refuses a PO box, more than 3 units, and a depot without a VAT ID.
async fn app(Json(request): Json<Value>) -> Json<Value> {
    let (data, to) = (&request["data"], &request["data"]["shippingAddress"]);
    let lines = data["lines"].as_array().expect("lines").iter();
    let tax = |line: &Value| {
        let percent = match text(&line["unitPrice"]["amount"]).len() {
            _ if to["postalCode"] == "6691" => "0",
            ..6 => "10",
            _ => "20",
        };
        json!({"id": line["id"], "rates": [{"name": "VAT", "percent": percent}]})
    };
    let rate = |price| json!({"options": [{"id": "bike", "name": "Bike", "price": eur(price)}]});
    let count: u64 = lines.clone().filter_map(|line| line["quantity"].as_u64()).sum();
    Json(match text(&request["type"]) {
        "tax.rates" => json!({"lines": Vec::from_iter(lines.map(tax)), "shipping": {"rates": []}}),
        "shipping.rates" if data["discountCodes"][0] == "CLUB" && data["customer"]["email"].is_string() => rate("1"),
        "shipping.rates" => rate(if to["postalCode"] == "9900" { "9" } else { "5" }),
        _ if to["line1"] == "PO box"
            || count > 3
            || (to["line1"] == "Depot" && data["customer"]["vatId"].is_null()) =>
        {
            json!({"errors": [{"message": format!("No {}.", text(&data["source"]))}]})
        }
        _ => json!({"errors": []}),
    })
}

pub async fn cases(desk: &Desk) {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
    let url = format!("http://{}", listener.local_addr().expect("an address"));
    tokio::spawn(axum::serve(listener, Router::new().route("/", post(app))).into_future());
    an_island_has_its_own_method(desk).await;
    let input = json!({"name": "All", "url": url, "capabilities": ["TAX", "SHIPPING_RATES", "CHECKOUT_RULES"]});
    desk.admin.mutate("CreateApp", "", input).await;
    added_units_are_taxed_at_their_own_price(desk).await;
    a_new_address_keeps_the_rules_the_tax_and_the_rate(desk).await;
    a_draft_is_completed_on_its_saved_terms(desk).await;
    a_quote_needs_exactly_one_country(desk).await;
    rules_see_the_vat_id_of_an_order(desk).await;
}

/// Runs without the app, and leaves the zone with only its default method.
async fn an_island_has_its_own_method(desk: &Desk) {
    let (Desk { admin, shopper }, [product]) = (desk, desk.variants(["50.00"]).await);
    let (cart, island) = (shopper.cart_with(&product, 1).await, address("Insel 1", "7141"));
    let options = async |to: Value| {
        let query =
            "query($id: ID!, $to: QuoteAddressInput) { cart(id: $id) { shippingOptions(address: $to) { id } } }";
        shopper.graphql(query, json!({"id": cart, "to": to})).await["cart"]["shippingOptions"].take()
    };
    let earlier = options(island.clone()).await;
    for method in &earlier.as_array().expect("options")[1..] {
        admin.mutate("DeleteShippingMethod", "", method.clone()).await;
    }
    let default = &earlier[0]["id"];
    admin.mutate("UpdateShippingMethod", "", json!({"id": default, "excludedPostalCodes": ["714*"]})).await;
    let ferry = json!({"countryCode": "AT", "name": "Ferry", "price": eur("19"), "postalCodes": ["714*"]});
    let ferry = admin.mutate("CreateShippingMethod", "shippingMethod { id }", ferry).await["shippingMethod"].take();
    assert_eq!(options(island.clone()).await, json!([ferry]));
    assert_eq!(options(json!({"countryCode": "AT"})).await, json!([{"id": default}]));

    let input = |to: &Value| json!({"cartId": cart, "paymentMethod": "pm_card_visa", "shippingAddress": to});
    assert_refused(shopper, "Checkout", input(&island), "SHIPPING_METHOD_UNAVAILABLE").await;
    let order = shopper.mutate("Checkout", "order { id }", input(&address("Ring 1", "1010"))).await["order"].take();
    shopper.order_in(text(&order["id"]), &["CONFIRMED"], SOON).await;
    let to = |line1, postal_code| json!({"id": order["id"], "shippingAddress": address(line1, postal_code)});
    assert_refused(shopper, "CorrectOrderAddress", to("Insel 1", "7141"), "SHIPPING_METHOD_UNAVAILABLE").await;
    shopper.mutate("CorrectOrderAddress", "", to("Ring 2", "1020")).await;
    admin.mutate("CorrectOrderAddress", "", to("Insel 1", "7141")).await;
    shopper.mutate("CorrectOrderAddress", "", to("Insel 2", "7141")).await;

    let draft = draft_input("ines@example.com", json!({"items": [units(&product, 1)], "shippingAddress": island}));
    let fields = "draftOrder { prices { shippingMethod { id: methodId } shippingMethods { id } } }";
    let prices = admin.mutate("CreateDraftOrder", fields, draft).await["draftOrder"]["prices"].take();
    assert_eq!(prices, json!({"shippingMethod": ferry, "shippingMethods": [ferry]}));

    admin.mutate("DeleteShippingMethod", "", ferry).await;
    admin.mutate("UpdateShippingMethod", "", json!({"id": default, "excludedPostalCodes": []})).await;
}

async fn a_quote_needs_exactly_one_country(desk: &Desk) {
    let shopper = desk.admin.signed_in(service::Role::User);
    let cart = shopper.cart_with(&desk.admin.create_product("Bell", "5.00", 1).await, 1).await;
    let query = "query($id: ID!, $part: String, $whole: QuoteAddressInput) {
        cart(id: $id) { shippingOptions(countryCode: $part, address: $whole) { name } } }";
    for (part, whole, expected) in [
        (Some("at"), None, "Bike"),
        (None, Some("AT"), "Bike"),
        (Some("at"), Some("AT"), "Bike"),
        (None, None, "give `countryCode` or `address`"),
        (Some("DE"), Some("AT"), "differs from `address`"),
    ] {
        let variables = json!({"id": cart, "part": part, "whole": whole.map(|code| json!({"countryCode": code}))});
        let response = format!("{:?}", shopper.try_graphql(query, variables).await);
        assert!(response.contains(expected), "{response}");
    }
}

fn address(line1: &str, postal_code: &str) -> Value {
    json!({"fullName": "Ada", "line1": line1, "city": "Wien", "postalCode": postal_code, "countryCode": "AT"})
}

async fn assert_refused(client: &Client, mutation: &str, input: Value, reason: &str) {
    let error = client.try_mutate(mutation, "", input).await.expect_err("refused");
    assert!(error.contains(reason), "{error}");
}

async fn added_units_are_taxed_at_their_own_price(desk: &Desk) {
    let [small, medium, large] = desk.variants(["50.00", "50.00", "100.00"]).await;
    let order = desk.order(&small, 1, None, "AT").await;
    assert_eq!(desk.edit(&order, &[(0, 1)], &[units(&medium, 1)]).await, "0.00");
    assert_eq!(desk.edit(&order, &[(1, 1)], &[units(&large, 1)]).await, "65.00");
    let reduced = json!({"productId": large, "quantity": 1, "unitPrice": eur("80")});
    assert_eq!(desk.edit(&order, &[], &[reduced]).await, "88.00");

    let more = json!({"orderId": order["id"], "add": [units(&small, 2)], "idempotencyKey": "two more"});
    assert_refused(&desk.admin, "EditOrder", more.clone(), "No edit.").await;
    assert_eq!(desk.edit(&order, &[(2, 1)], &[]).await, "-120.00");
    desk.admin.mutate("EditOrder", "", more).await;

    // One variant at two prices: added in either order, and then swapped.
    let order = desk.order(&small, 1, None, "AT").await;
    let reduced = json!({"productId": large, "quantity": 1, "unitPrice": eur("80")});
    assert_eq!(desk.edit(&order, &[], &[reduced.clone(), units(&large, 1)]).await, "208.00");
    assert_eq!(desk.edit(&order, &[(1, 1), (2, 1)], &[]).await, "-208.00");
    assert_eq!(desk.edit(&order, &[], &[units(&large, 1), reduced]).await, "208.00");
    assert_eq!(desk.edit(&order, &[(3, 1)], &[units(&small, 1)]).await, "-65.00");
}

async fn a_new_address_keeps_the_rules_the_tax_and_the_rate(desk: &Desk) {
    let (Desk { admin, shopper }, [product]) = (desk, desk.variants(["50.00"]).await);
    let (cart, home) = (shopper.cart_with(&product, 1).await, address("Ring 1", "1010"));
    let query = "query($id: ID!, $to: QuoteAddressInput) { cart(id: $id) { shippingOptions(address: $to) { id } } }";
    let bike = shopper.graphql(query, json!({"id": cart, "to": home})).await["cart"]["shippingOptions"][1]["id"].take();
    let input =
        json!({"cartId": cart, "paymentMethod": "pm_card_visa", "shippingAddress": home, "shippingMethodId": bike});
    let order = shopper.mutate("Checkout", "order { id shippingMethod { appOptionId } }", input).await["order"].take();
    assert_eq!(order["shippingMethod"]["appOptionId"], "bike");
    shopper.order_in(text(&order["id"]), &["CONFIRMED"], SOON).await;

    let to = |line1, postal_code| json!({"id": order["id"], "shippingAddress": address(line1, postal_code)});
    assert_refused(shopper, "CorrectOrderAddress", to("PO box", "1010"), "No cart.").await;
    assert_refused(admin, "CorrectOrderAddress", to("Dorf 1", "6691"), "ORDER_TAX_FIXED").await;
    assert_refused(shopper, "CorrectOrderAddress", to("Berg 1", "9900"), "SHIPPING_METHOD_UNAVAILABLE").await;
    shopper.mutate("CorrectOrderAddress", "", to("Ring 2", "1020")).await;
    admin.mutate("CorrectOrderAddress", "", to("Berg 1", "9900")).await;
}

async fn a_draft_is_completed_on_its_saved_terms(desk: &Desk) {
    let (admin, email, [product]) = (&desk.admin, "ines@example.com", desk.variants(["50.00"]).await);
    desk.discount(&[&product], json!({"code": "CLUB", "amount": eur("10")})).await;
    let mut terms =
        json!({"items": [units(&product, 1)], "discountCodes": ["CLUB"], "shippingAddress": address("PO box", "1010")});
    let fields = "draftOrder { id prices { shippingMethods { id } } }";
    let draft = admin.mutate("CreateDraftOrder", fields, draft_input(email, terms.clone())).await["draftOrder"].take();
    assert_refused(admin, "CompleteDraftOrder", json!({"id": draft["id"], "paymentMethod": "paid"}), "No draft.").await;

    terms["shippingAddress"] = address("Ring 1", "1010");
    terms["shippingMethodId"] = draft["prices"]["shippingMethods"][1]["id"].clone();
    let order = admin.complete(&admin.draft(email, terms).await, "paid").await;
    assert_eq!(admin.order_in(&order, &["CONFIRMED"], SOON).await["total"]["amount"], "45.00");
}

/// Leaves reverse charge turned on.
async fn rules_see_the_vat_id_of_an_order(desk: &Desk) {
    let (admin, [product]) = (&desk.admin, desk.variants(["50.00"]).await);
    let settings = json!({"reverseCharge": true, "seller": {"countryCode": "DE", "vatId": "DE123456789"}});
    admin.mutate("UpdateShop", "", settings).await;
    let to_depot = async |vat_id: Option<&str>| {
        let terms =
            json!({"items": [units(&product, 1)], "shippingAddress": address("Ring 1", "1010"), "vatId": vat_id});
        let order = admin.complete(&admin.draft("ines@example.com", terms).await, "paid").await;
        admin.order_in(&order, &["CONFIRMED"], SOON).await;
        json!({"id": order, "shippingAddress": address("Depot", "1010")})
    };
    assert_refused(admin, "CorrectOrderAddress", to_depot(None).await, "No edit.").await;
    let business = to_depot(Some("ATU12345675")).await;
    admin.mutate("CorrectOrderAddress", "", business.clone()).await;
    assert_eq!(desk.edit(&business, &[], &[units(&product, 1)]).await, "50.00");
}
