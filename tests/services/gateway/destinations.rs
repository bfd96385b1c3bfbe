//! Tests of shipping zones and cart charges.

use serde_json::{Value, json};
use service::Role;

use crate::gateway::support::Running;

#[tokio::test]
async fn charges_of_many_carts_are_one_call_per_country() {
    let running = Running::new();
    let admin = running.shop.token(Role::Admin);
    let query = "{ users { edges { node { cart {
        de: charges(countryCode: \"de\") { shippingTotal { amount } taxTotal { amount } total { amount } }
        nowhere: charges(countryCode: \"AQ\") { total { amount } } } } } } }";
    let response = running.post(query, Some(&admin)).await;
    let edges = response["data"]["users"]["edges"].as_array().expect("users");
    let amount = |amount: &str| json!({"amount": amount});
    let charges = json!({"shippingTotal": amount("4.90"), "taxTotal": amount("0.00"), "total": amount("154.90")});
    assert_eq!(edges.len(), 2, "{response}");
    for edge in edges {
        assert_eq!(edge["node"]["cart"], json!({"de": charges, "nowhere": null}));
    }
    assert_eq!(running.shop.take_calls(), ["users", "active_carts_of_users", "quotes", "quotes"]);
}

#[tokio::test]
async fn the_charges_of_a_cart_state_each_tax() {
    let running = Running::new();
    let admin = running.shop.token(Role::Admin);
    let query = "{ users { edges { node { cart {
        charges(countryCode: \"CA\") { taxLines { name percent amount { amount } } } } } } } }";
    let response = running.post(query, Some(&admin)).await;
    let tax = |name: &str, percent: &str, amount: &str| json!({"name": name, "percent": percent, "amount": {"amount": amount}});
    let charges = &response["data"]["users"]["edges"][0]["node"]["cart"]["charges"];
    assert_eq!(charges["taxLines"], json!([tax("GST", "5", "6.00"), tax("PST", "7", "8.40")]), "{response}");
}

#[tokio::test]
async fn admins_set_and_remove_shipping_zones() {
    let running = Running::new();
    let set = |country: &str, percent: &str| {
        format!(
            "mutation {{ setDestination(input: {{countryCode: {country}, taxPercent: \"{percent}\", taxIncluded: false,
            shipping: {{amount: \"4.9\", currencyCode: \"USD\"}}}}) {{
            destination {{ countryCode shipping {{ amount }} taxPercent }} userErrors {{ code field }} }} }}"
        )
    };
    let shopper = running.shop.token(Role::User);
    let refused = running.post(&set("\"US\"", "8.875"), Some(&shopper)).await;
    assert_eq!(refused["errors"][0]["extensions"]["code"], "FORBIDDEN");

    let admin = running.shop.token(Role::Admin);
    for (country, shown) in [("\"us\"", json!("US")), ("null", Value::Null)] {
        let response = running.post(&set(country, "8.875"), Some(&admin)).await;
        let destination = json!({"countryCode": shown, "shipping": {"amount": "4.90"}, "taxPercent": "8.875"});
        assert_eq!(response["data"]["setDestination"], json!({"destination": destination, "userErrors": []}));
    }
    for (country, percent, field) in [("\"USA\"", "8", "countryCode"), ("\"US\"", "108", "taxPercent")] {
        let response = running.post(&set(country, percent), Some(&admin)).await;
        let errors = json!([{"code": "VALIDATION_FAILED", "field": [field]}]);
        assert_eq!(response["data"]["setDestination"], json!({"destination": null, "userErrors": errors}));
    }
    let remove = "mutation { removeDestination(input: {currencyCode: \"EUR\"}) { userErrors { code } } }";
    let response = running.post(remove, Some(&admin)).await;
    assert_eq!(response["data"]["removeDestination"]["userErrors"], json!([{"code": "DESTINATION_NOT_FOUND"}]));
}

#[tokio::test]
async fn address_rules_of_a_country_are_public() {
    let query = r#"{ countries { code } uk: country(code: "uk") { code } none: country(code: "XX") { code }
        qa: country(code: "QA") { postalCodePattern fields { name } }
        us: country(code: "US") { fields { name label required } regions { code name } } }"#;
    let response = Running::new().post(query, None).await;
    let data = &response["data"];
    assert!(data["countries"].as_array().is_some_and(|all| all.len() >= 249), "{response}");
    assert_eq!((&data["uk"], &data["none"]), (&json!({"code": "GB"}), &Value::Null));
    assert_eq!(data["qa"], json!({"postalCodePattern": null, "fields": [{"name": "CITY"}]}));
    assert_eq!(data["us"]["fields"][1], json!({"name": "REGION", "label": "state", "required": true}));
    assert_eq!(data["us"]["regions"][0], json!({"code": "AL", "name": "Alabama"}));
}
