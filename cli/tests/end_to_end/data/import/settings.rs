//! Moving a shop's settings, and the proof that its orders would cost the same.

use serde_json::{Value, json};
use service::Role;
use testkit::WooCommerce;

use super::import;
use crate::support::{Client, Shop, Transport, client};

const PROOF: &str = "{ moveProof { orderCount sameCount differences { cause countryCode setting orderCount was { amount } wouldBe { amount } } }
    setup { warnings { code } } }";

/// Returns the proof, and whether going live would warn of it.
async fn proof(admin: &Client) -> (Value, bool) {
    let mut data = admin.graphql(PROOF, json!({})).await;
    (data["moveProof"].take(), data["setup"].to_string().contains("MOVE_DIFFERENCES"))
}

/// Changes the method with this name. Returns the causes and countries of the differences that then name it.
async fn blamed_after(admin: &Client, name: &str, mut changes: Value) -> Vec<String> {
    let methods = admin.graphql("{ shippingMethods { id name } }", json!({})).await["shippingMethods"].take();
    changes["id"] = methods.as_array().expect("a list").iter().find(|it| it["name"] == name).expect(name)["id"].clone();
    admin.mutate("UpdateShippingMethod", "", changes).await;
    let differences = proof(admin).await.0["differences"].take();
    let blaming = differences.as_array().expect("a list").iter().filter(|it| it["setting"] == name);
    blaming.map(|it| format!("{} {} {}", it["orderCount"], it["cause"], it["countryCode"]).replace('"', "")).collect()
}

/// Returns the total of one unit with the default method; null if the shop does not ship there.
async fn charge(shopper: &Client, sku: &str, country: &str) -> Value {
    let found = shopper.graphql("{ products(first: 50) { edges { node { id sku } } } }", json!({})).await;
    let product = found["products"]["edges"].as_array().expect("edges").iter().find(|edge| edge["node"]["sku"] == sku);
    let cart = shopper.cart_with(product.and_then(|edge| edge["node"]["id"].as_str()).expect(sku), 1).await;
    let query = "query($id: ID!, $to: String!) { cart(id: $id) { charges(countryCode: $to) { total { amount } } } }";
    shopper.graphql(query, json!({"id": cart, "to": country})).await["cart"]["charges"]["total"]["amount"].take()
}

fn method(id: u32, title: &str, kind: &str, settings: &Value) -> Value {
    let settings =
        settings.as_object().expect("an object").iter().map(|(name, value)| (name.clone(), json!({"value": value})));
    json!({"id": id, "order": id, "title": title, "method_id": kind, "enabled": true, "settings": Value::from_iter(settings)})
}

/// Changes the source, and moves it. Returns what the command prints.
async fn run(shop: &Shop, source: &WooCommerce, lists: Value) -> String {
    client::http().post(&source.url).json(&json!({"lists": lists})).send().await.expect("configure");
    let key = [("WOOCOMMERCE_KEY", WooCommerce::KEY), ("WOOCOMMERCE_SECRET", WooCommerce::SECRET)];
    let mut command = shop.command(&["import", "--yes", "--all-lines", &source.url]);
    let output = command.envs(key).env("PRODUCTS_IMAGE_HOSTS", "any").output().expect("run prost");
    String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned()
}

fn abroad() -> Value {
    let order = |id: u32, country: &str, [tax, shipping, shipping_tax, total, total_tax]: [&str; 5]| {
        json!({"id": id, "billing": {"city": "Town", "country": country}, "shipping": {"city": "Town", "country": country},
            "line_items": [{"name": "Tea", "sku": "TEA", "quantity": 1, "subtotal": "10.0840", "total": "10.0840", "subtotal_tax": tax, "total_tax": tax}],
            "shipping_lines": [{"method_title": "Parcel"}], "shipping_total": shipping, "shipping_tax": shipping_tax, "total": total, "total_tax": total_tax})
    };
    let collected = json!({"id": 1004, "shipping_total": "0", "shipping_tax": "0", "total": "24.00", "total_tax": "3.83",
        "shipping_lines": [{"method_id": "pickup_location", "method_title": "Market", "total": "0"}]});
    json!({
        "taxes": [{"id": 1, "country": "DE", "rate": "19.0000", "name": "VAT"},
            {"id": 2, "country": "DE", "rate": "7.0000", "name": "VAT", "class": "reduced-rate"},
            {"id": 3, "country": "AT", "rate": "20.0000", "name": "USt."},
            {"id": 4, "country": "Atlantis", "rate": "5.0000"}],
        "shipping/zones": [{"id": 0}, {"id": 1, "name": "Germany"}, {"id": 2, "name": "Europe", "order": 1}],
        "shipping/zones/1/methods": [method(1, "Free", "free_shipping", &json!({"requires": "min_amount", "min_amount": "50"})),
            method(2, "Flat rate", "flat_rate", &json!({"cost": "4,20", "class_cost_7": "10"})),
            method(3, "Courier", "table_rate", &json!({})),
            method(5, "Freight", "flat_rate", &json!({"cost": "", "class_cost_7": "49"}))],
        "shipping/zones/2/locations": [{"code": "EU", "type": "continent"}],
        "shipping/zones/2/methods": [method(4, "Parcel", "flat_rate", &json!({"cost": "8 + 2 * [qty]"}))],
        "data/continents/eu": {"code": "EU", "countries": [{"code": "AT"}, {"code": "CH"}, {"code": "DE"}, {"code": "FR"}]},
        "payment_gateways": [{"id": "bacs", "enabled": true, "settings": {"instructions": {"value": "Pay within 7 days."}}},
            {"id": "stripe", "title": "Card", "enabled": true, "settings": {"secret_key": {"value": "never-stored"}}}],
        "products": [{"id": 11, "name": "Tea", "sku": "TEA", "regular_price": "12"},
            {"id": 15, "name": "Book", "sku": "BOOK", "regular_price": "10.70", "tax_class": "reduced-rate"},
            {"id": 16, "name": "Table", "sku": "TABLE", "regular_price": "119", "shipping_class": "bulky"}],
        "orders": [{"id": 1001}, collected, order(1002, "AT", ["2.02", "10", "2", "24.10", "4.02"]), order(1003, "CH", ["0", "10", "0", "20.08", "0"])],
    })
}

#[tokio::test]
async fn a_woocommerce_shop_charges_the_same_and_the_proof_names_a_changed_rate() {
    let (shop, source) = (Shop::in_one_process(Transport::Postgres).await, WooCommerce::start().await);
    let (admin, shopper) = (shop.client().signed_in(Role::Admin), shop.client().signed_in(Role::User));
    let run = async |lists| run(&shop, &source, lists).await;
    admin.mutate("UpdateShop", "", json!({"seller": {"email": "own@example.com"}})).await;

    let text = run(abroad()).await;
    for expected in [
        "4 of the latest 4 orders would cost the same",
        "Market becomes a pickup method: 1 of the latest 4 orders used it",
        "The tax class reduced-rate has no rate in AT",
        "Shipping method Courier in Germany: A plugin calculates it",
        "Payment method Card",
        "Contact email: The version that was set in Prost is kept",
        "Tax rate for Atlantis (standard): It cannot be saved: `Atlantis` is not a country",
        "WooCommerce did not send its reviews",
    ] {
        assert!(text.contains(expected), "{expected} is not in {text}");
    }
    let carts = [("BOOK", "DE"), ("TABLE", "DE"), ("TEA", "AT"), ("BOOK", "AT"), ("TABLE", "CH"), ("TEA", "FR")];
    let mut totals = Vec::new();
    for (sku, country) in carts {
        totals.push(charge(&shopper, sku, country).await);
    }
    assert_eq!(json!(totals), json!(["15.19", "135.90", "24.10", "20.00", "110.00", null]));
    assert!(!proof(&admin).await.1);

    admin.mutate("SetTaxRate", "", json!({"countryCode": "AT", "percent": "25", "name": "USt."})).await;
    let difference = json!({"cause": "TAX", "countryCode": "AT", "setting": "USt. 25 %", "orderCount": 1,
        "was": {"amount": "4.02"}, "wouldBe": {"amount": "5.02"}});
    let expected = json!({"orderCount": 4, "sameCount": 3, "differences": [difference]});
    assert_eq!(proof(&admin).await, (expected, true));

    // The source's changes are followed, but not over the merchant's rate.
    let mut later = abroad();
    later["taxes"] = json!([later["taxes"][0], {"id": 3, "country": "AT", "rate": "21.0000", "name": "USt."}]);
    later["shipping/zones/2/methods"] = json!([method(4, "Parcel", "flat_rate", &json!({"cost": "20"}))]);
    let text = run(later).await;
    assert!(text.contains("1 order to Switzerland: shipping was 10.00, and would be 20.00"), "{text}");
    assert_eq!([charge(&shopper, "TEA", "AT").await, charge(&shopper, "BOOK", "DE").await], ["37.60", "14.90"]);

    // A list that cannot be read removes nothing.
    let text = run(json!({"shipping/zones/2/locations": [{"code": "AS", "type": "continent"}]})).await;
    assert!(text.contains("WooCommerce did not send all of their settings"), "{text}");
    assert_eq!(charge(&shopper, "TEA", "AT").await, "37.60");

    // The proof notices a method that gives delivery away, although no order used it for that.
    let freight = |is_limited: bool| {
        let bulky = json!({"shippingClass": "bulky", "price": {"amount": "49", "currencyCode": "EUR"}});
        json!({"surcharges": {"classes": [bulky], "listedClassesOnly": is_limited}})
    };
    let given_away = ["1 CHEAPER_METHOD DE", "1 PICKUP DE"];
    for (name, wrong, right) in
        [("Freight", freight(false), freight(true)), ("Market", json!({"pickup": false}), json!({"pickup": true}))]
    {
        let mut blamed = blamed_after(&admin, name, wrong).await;
        blamed.sort();
        assert_eq!(blamed, given_away, "{name}");
        assert_eq!(blamed_after(&admin, name, right).await, [""; 0], "{name}");
    }
}

#[tokio::test]
async fn the_merchants_tax_stays_and_a_zone_of_most_states_is_their_country() {
    let (shop, source) = (Shop::in_one_process(Transport::Postgres).await, WooCommerce::start().await);
    let (admin, shopper) = (shop.client().signed_in(Role::Admin), shop.client().signed_in(Role::User));
    let free = json!({"amount": "0", "currencyCode": "EUR"});
    for country in ["DE", "FR"] {
        let zone = json!({"countryCode": country, "shipping": free, "taxPercent": "10", "taxIncluded": false});
        admin.mutate("SetDestination", "", zone).await;
    }
    admin.mutate("SetTaxRate", "", json!({"countryCode": "DE", "percent": "10"})).await;
    let states = addresses::country("US").expect("a country").regions().skip(2);
    let mut lists = json!({
        "settings/general": [{"id": "woocommerce_currency", "value": "EUR"}, {"id": "woocommerce_calc_taxes", "value": "yes"},
            {"id": "woocommerce_default_country", "value": "US:CA"}],
        "settings/tax": [{"id": "woocommerce_prices_include_tax", "value": "no"}],
        "taxes": [{"id": 1, "country": "DE", "rate": "10", "priority": 2}, {"id": 2, "country": "FR", "rate": "20"}],
        "shipping/zones/0/methods": [method(1, "World", "flat_rate", &json!({"cost": "35"}))],
        "shipping/zones/1/locations": Value::from_iter(states.map(|it| json!({"code": format!("US:{}", it.code), "type": "state"}))),
        "shipping/zones/1/methods": [method(2, "Ground", "flat_rate", &json!({"cost": "5"}))],
        "products": [{"id": 11, "name": "Tea", "sku": "TEA", "regular_price": "10"},
            {"id": 15, "name": "Book", "sku": "BOOK", "regular_price": "10", "tax_class": "reduced-rate"}],
    });
    for _ in 0..2 {
        let text = run(&shop, &source, lists.clone()).await;
        let mut totals = Vec::new();
        for (sku, country) in [("TEA", "DE"), ("TEA", "FR"), ("BOOK", "FR"), ("TEA", "US"), ("TEA", "JP")] {
            totals.push(charge(&shopper, sku, country).await);
        }
        assert_eq!(totals, ["11.00", "11.00", "11.00", "15.00", "45.00"], "{text}");
        // A zone stays although its only method can no longer move.
        lists["shipping/zones/1/methods"] = json!([method(2, "Ground", "table_rate", &json!({}))]);
    }
}

#[tokio::test]
async fn zones_and_rates_are_proposed_from_shopify_orders() {
    let shop = Shop::in_one_process(Transport::Postgres).await;
    let admin = shop.client().signed_in(Role::Admin);
    let mut file = "Name,Email,Financial Status,Currency,Subtotal,Shipping,Taxes,Total,Shipping Method,Created at,Lineitem quantity,\
        Lineitem name,Lineitem price,Shipping Name,Shipping City,Shipping Province,Shipping Country\n"
        .to_owned();
    for (number, (price, shipping, tax, total, place)) in [
        ("20.00", "4.90", "3.98", "24.90", ",DE"),
        ("45.00", "4.90", "7.97", "49.90", ",DE"),
        ("52.00", "0", "8.30", "52.00", ",DE"),
        ("80.00", "0", "12.77", "80.00", ",DE"),
        ("100.00", "15.00", "7.25", "122.25", "CA,US"),
        ("40.00", "15.00", "2.90", "57.90", "CA,US"),
        ("40.00", "15.00", "0", "55.00", "OR,US"),
    ]
    .into_iter()
    .enumerate()
    {
        file += &format!(
            "#{number},a@example.com,paid,EUR,{price},{shipping},{tax},{total},Standard,2024-05-01,1,Cap,{price},Ada,Town,{place}\n"
        );
    }
    assert_eq!(import(&shop, &file, &["--yes"]).0, Some(0));
    let (before, warns) = proof(&admin).await;
    assert_eq!((&before["sameCount"], warns), (&json!(0), true), "{before}");

    let preview = shop.run(&["import", "--propose-zones", "--dry-run"]);
    for expected in ["Standard 4.90 EUR, free over 50.00 EUR", "19 %", "7.25 %, not on shipping", "4 of 4 orders"] {
        assert!(preview.contains(expected), "{expected} is not in {preview}");
    }
    assert_eq!(proof(&admin).await.0, before);
    shop.run(&["import", "--propose-zones", "--yes"]);
    assert_eq!(proof(&admin).await, (json!({"orderCount": 7, "sameCount": 7, "differences": []}), false));
    assert!(shop.run(&["import", "--propose-zones", "--yes"]).contains("0 settings created, 0 changed"));

    // Two orders were collected, and one had a code in the name of its method.
    let file = "Name,Financial Status,Shipping,Taxes,Total,Shipping Method,Created at,Lineitem quantity,Lineitem name,\
        Lineitem price,Billing Country,Shipping Country\n\
        #7,paid,0,3.19,20,Old Town shop,2024-05-01,1,Cap,20,DE,\n\
        #8,paid,0,3.19,20,Old Town shop,2024-05-01,1,Cap,20,DE,\n\
        #9,paid,0,3.19,20,Free with STAFF40,2024-05-01,1,Cap,20,DE,DE\n";
    assert_eq!(import(&shop, file, &["--yes"]).0, Some(0));
    let text = shop.run(&["import", "--propose-zones", "--yes"]);
    assert!(
        text.contains("Old Town shop 0.00 EUR (pickup)") && text.contains("Free with STAFF40 to Germany"),
        "{text}"
    );
    let blamed = blamed_after(&admin, "Old Town shop", json!({"pickup": false})).await;
    assert!(blamed.contains(&"2 PICKUP DE".to_owned()), "{blamed:?}");
    assert_eq!(blamed_after(&admin, "Old Town shop", json!({"pickup": true})).await, [""; 0]);
    let free = json!({"amount": "0", "currencyCode": "EUR"});
    admin
        .mutate("CreateShippingMethod", "", json!({"countryCode": "DE", "name": "Free with STAFF40", "price": free}))
        .await;
    let blamed = blamed_after(&admin, "Free with STAFF40", json!({"price": free})).await;
    assert!(blamed.contains(&"2 CHEAPER_METHOD DE".to_owned()), "{blamed:?}");

    // Cart refuses rates that exceed 100 %, so the new country is not saved either.
    let file = "Name,Financial Status,Shipping,Taxes,Total,Shipping Method,Created at,Lineitem quantity,Lineitem name,\
        Lineitem price,Shipping Province,Shipping Country,Tax 1 Name,Tax 2 Name\n\
        #10,paid,20,48,88,Standard,2024-05-02,1,Cap,20,BC,CA,One 60%,Other 60%\n";
    assert_eq!(import(&shop, file, &["--yes"]).0, Some(0));
    let zones = async || admin.graphql("{ destinations { countryCode shipping { amount } } }", json!({})).await;
    let saved = zones().await;
    let output = shop.command(&["import", "--propose-zones", "--yes"]).output().expect("run prost");
    let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    assert!(text.contains("No zone or rate was saved"), "{text}");
    assert_eq!(zones().await, saved);
    let preview = shop.run(&["import", "--propose-zones", "--dry-run"]);
    assert!(preview.contains("CA: Standard 20.00 EUR"), "{preview}");
}
