//! Shipping zones of many countries.

use cart_client::quotes::QuotesApi;
use cart_client::shipping::{ShippingApi, UpdateShippingMethod};
use cart_client::staff_orders::StaffOrdersApi;
use cart_client::taxes::TaxesApi;
use cart_client::zones::{SetZone, ZonesApi};
use cart_client::{Rate, Region, SendTo};
use domain::{Currency, Money, ShippingMethodId};
use serde_json::{from_value, json};
use service::{Caller, Role};

use crate::cart::support::{Shop, eur, refusal};

fn zone(countries: &[&str]) -> SetZone {
    let rate = json!({"shipping": eur("5"), "tax_percent": "10", "tax_included": false});
    from_value(json!({"country_codes": countries, "rate": rate})).expect("valid")
}

fn with_french_tax(zone: SetZone) -> SetZone {
    SetZone { tax_percents: from_value(json!([{"country_code": "FR", "tax_percent": "20"}])).expect("valid"), ..zone }
}

async fn add_method(shop: &Shop, admin: &Caller, country: &str, name: &str) -> ShippingMethodId {
    let method = from_value(json!({"country_code": country, "name": name, "price": eur("10")})).expect("valid");
    shop.pricing.create_shipping_method(admin, method).await.expect("accepted").id
}

async fn methods(shop: &Shop) -> String {
    let methods = shop.pricing.shipping_methods(&shop.anonymous()).await.expect("accepted").into_iter();
    let described =
        methods.map(|it| it.terms.name.unwrap_or(format!("{} {}", it.country_code, it.terms.price.amount())));
    Vec::from_iter(described).join(", ")
}

#[tokio::test]
async fn countries_share_methods_that_outlast_any_of_them() {
    let shop = Shop::open().await;
    let (api, admin, ada) = (shop.over_http().await, shop.someone(Role::Admin), shop.shopper());
    let named = SetZone { name: Some("EU".to_owned()), ..with_french_tax(zone(&["at", "FR"])) };
    let zone_id = api.set_zone(&admin, named).await.unwrap()[0].zone_id;
    let express = add_method(&shop, &admin, "FR", "Express").await;
    let cart = shop.cart_with(&ada, shop.product("10.00").await, 1).await.id;
    let total = async |country: &str| {
        let to = SendTo { shipping_method_id: Some(express), ..SendTo::country(country.parse().unwrap()) };
        api.quote(&ada, cart, &to).await.unwrap().total
    };
    assert_eq!([total("AT").await, total("FR").await], [eur("22"), eur("24")]);
    let price = UpdateShippingMethod { price: Some(eur("6")), ..UpdateShippingMethod::default() };
    api.update_shipping_method(&admin, ShippingMethodId(zone_id.unwrap()), price).await.unwrap();
    assert_eq!(methods(&shop).await, "AT 6.00, Express, FR 6.00, Express");

    api.remove_destination(&admin, Region::Country(*b"AT"), Currency::EUR).await.unwrap();
    assert_eq!(total("FR").await, eur("24"));
    let saved = api.set_zone(&admin, SetZone { zone_id, ..zone(&["IT", "ES"]) }).await.unwrap();
    assert!(saved.iter().all(|it| (it.zone_id, it.zone_name.as_deref()) == (zone_id, Some("EU"))));
    assert_eq!(methods(&shop).await, "ES 5.00, Express, IT 5.00, Express");

    let mut francs = SetZone { zone_id, ..zone(&["IT"]) };
    francs.rate.shipping = Money::zero("CHF".parse().unwrap());
    for invalid in [zone(&[]), zone(&["*"]), zone(&["EU"]), zone(&["GB", "uk"]), with_french_tax(zone(&["IT"])), francs]
    {
        assert_eq!(refusal(api.set_zone(&admin, invalid).await), "validation_failed");
    }
    api.remove_zone(&admin, zone_id.unwrap()).await.unwrap();
    assert_eq!(methods(&shop).await, "");
    assert_eq!(refusal(api.set_zone(&admin, SetZone { zone_id, ..zone(&["IT"]) }).await), "destination_not_found");
}

#[tokio::test]
async fn merged_zones_bring_their_methods_and_a_country_that_leaves_takes_none() {
    let shop = Shop::open().await;
    let admin = shop.someone(Role::Admin);
    for (country, method) in [("AT", "Express"), ("BE", "Express"), ("FR", "Freight")] {
        shop.pricing.set_destination(&admin, country.parse().unwrap(), zone(&[]).rate).await.unwrap();
        add_method(&shop, &admin, country, method).await;
    }
    shop.pricing.set_zone(&admin, zone(&["FR", "BE", "AT"])).await.unwrap();
    shop.pricing.set_zone(&admin, zone(&["AT", "BE"])).await.unwrap();
    assert_eq!(methods(&shop).await, "AT 5.00, BE 5.00, FR 5.00, Express, Freight");
    Box::pin(places_stay_in_their_country(&shop, &admin)).await;
}

async fn places_stay_in_their_country(shop: &Shop, admin: &Caller) {
    let api = &shop.pricing;
    let update = async |id: ShippingMethodId, changes: serde_json::Value| {
        api.update_shipping_method(admin, id, from_value(changes).expect("valid")).await.expect("valid");
    };
    let mut ids = Vec::new();
    for (country, code) in [("DE", "26465...26579"), ("IT", "80073")] {
        let id =
            ShippingMethodId(api.set_zone(admin, zone(&[country])).await.expect("valid")[0].zone_id.expect("valid"));
        update(id, json!({"excluded_postal_codes": [code]})).await;
        update(add_method(shop, admin, country, "Islands").await, json!({"postal_codes": [code]})).await;
        ids.push(id);
    }
    let rate = Rate { shipping: eur("7"), ..zone(&[]).rate };
    let merged = SetZone { zone_id: Some(ids[0].uuid()), rate, ..zone(&["DE", "IT"]) };
    update(ids[1], json!({"postal_codes": ["00*"]})).await;
    assert!(api.destinations(admin).await.expect("valid").iter().any(|it| it.is_local));
    assert_eq!(refusal(api.set_zone(admin, merged.clone()).await), "default_method_is_local");
    update(ids[1], json!({"postal_codes": []})).await;
    api.set_zone(admin, merged.clone()).await.expect("valid");
    let mut found = api.shipping_methods(admin).await.expect("valid");
    found.retain(|it| it.country_code.to_string() == "DE");
    let places = ["DE-26465...26579", "IT-80073"];
    assert_eq!(found[0].terms.price, eur("7"));
    assert_eq!(found[0].terms.excluded_postal_codes, places);
    assert_eq!(Vec::from_iter(found.iter().flat_map(|it| it.terms.postal_codes.clone())), places);

    // No Dutch code has five digits.
    update(ids[0], json!({"excluded_postal_codes": ["80073"]})).await;
    api.set_zone(admin, SetZone { zone_id: merged.zone_id, ..zone(&["NL"]) }).await.expect("valid");
    update(ids[0], json!({"price": eur("8")})).await;

    // The default does not serve this address, and the first other method needs a higher subtotal.
    update(ids[0], json!({"excluded_postal_codes": ["1791*"]})).await;
    update(add_method(shop, admin, "NL", "Large").await, json!({"min_subtotal": eur("50")})).await;
    add_method(shop, admin, "NL", "Small").await;
    let address = json!({"full_name": "Ada", "line1": "Street 1", "city": "Den Burg", "postal_code": "1791 AA",
        "country_code": "NL"});
    for (discount, expected) in [("10", "Large"), ("20", "Small")] {
        let items = json!([{"name": "Tea", "unit_price": eur("60"), "quantity": 1}]);
        let terms = json!({"items": items, "shipping_address": address, "discount": {"amount": eur(discount)}});
        let priced = shop.carts.price_order(admin, None, from_value(terms).expect("valid")).await.expect("valid");
        assert_eq!(priced.breakdown.shipping_method.expect("valid").name.as_deref(), Some(expected));
    }
}

#[tokio::test]
async fn a_country_with_terms_of_its_own_is_a_zone_that_outlasts_saving_the_larger_one() {
    let shop = Shop::open().await;
    let (api, admin, union) = (&shop.pricing, shop.someone(Role::Admin), zone(&["AT", "BE", "DE", "FR", "IT"]));
    let zone_id = api.set_zone(&admin, union.clone()).await.unwrap()[0].zone_id;
    add_method(&shop, &admin, "FR", "Express").await;
    let taxed = Rate { tax_percent: "20".parse().unwrap(), ..union.rate.clone() };
    assert_eq!(api.set_destination(&admin, Region::FR, taxed).await.unwrap().zone_id, zone_id);
    // Austria's row has the zone's methods.
    let rate = Rate { shipping: eur("4"), free_from: Some(eur("100")), ..union.rate.clone() };
    assert_eq!(api.set_destination(&admin, "AT".parse().unwrap(), rate.clone()).await.unwrap().zone_id, None);
    api.set_zone(&admin, SetZone { rate, ..zone(&["BE"]) }).await.unwrap();
    let as_released = "UPDATE cart.destinations SET shipping = 3, updated_at = now() WHERE country_code = 'DE'";
    shop.testbed.owner().await.batch_execute(as_released).await.unwrap();

    for again in [SetZone { zone_id, ..union.clone() }, union.clone(), SetZone { zone_id, ..zone(&["FR", "IT"]) }] {
        let saved = api.set_zone(&admin, again).await.unwrap();
        assert_eq!(Vec::from_iter(saved.iter().map(|it| it.zone_id)), [zone_id; 2]);
        assert_eq!(
            methods(&shop).await,
            "AT 4.00, Express, BE 4.00, DE 3.00, Express, FR 5.00, Express, IT 5.00, Express"
        );
    }
    assert_eq!(api.set_zone(&admin, SetZone { zone_id, rejoin: true, ..union }).await.unwrap().len(), 5);
}

#[tokio::test]
async fn a_correction_to_an_excluded_territory_changes_the_tax() {
    let shop = Shop::open().await;
    let (api, admin) = (&shop.pricing, shop.someone(Role::Admin));
    api.set_zone(&admin, zone(&["DE"])).await.unwrap();
    for (postal_code, same) in [("80331", true), ("27498", false)] {
        let to = json!({"country_code": "DE", "postal_code": postal_code});
        let places = json!({"from": {"country_code": "DE"}, "to": to, "tax_classes": [], "currency": "EUR"});
        assert_eq!(api.compare_taxes(&admin, from_value(places).unwrap()).await.unwrap().same, same);
    }
}
