//! A shop that charges as WooCommerce does: the same net prices everywhere, net shipping prices, prices per item and
//! shipping class, and a code for one country.

use axum::routing::post;
use axum::{Json, Router};
use cart::CartConfig;
use cart_client::discounts::{CartCodesApi, DiscountsApi, EnteredCode};
use cart_client::markets::{MarketsApi, TaxedProduct};
use cart_client::quotes::QuotesApi;
use cart_client::shipping::ShippingApi;
use cart_client::staff_orders::StaffOrdersApi;
use cart_client::taxes::TaxesApi;
use cart_client::zones::ZonesApi;
use cart_client::{AddItem, CartApi, CheckoutCart, Quote, SendTo};
use domain::{Address, CartId, Currency, Market, ProductId, ProductPrice, ShippingMethodId};
use events::ProductCreated;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use service::{Caller, Error, Role};

use crate::cart::support::{Shop, checkout, created, default_config, eur, listen, refusal};

fn read<T: DeserializeOwned>(value: Value) -> T {
    serde_json::from_value(value).expect("valid")
}

fn with(mut object: Value, fields: Value) -> Value {
    object.as_object_mut().expect("an object").extend(fields.as_object().expect("an object").clone());
    object
}

fn rate(shipping: &str) -> Value {
    json!({"shipping": eur(shipping), "tax_percent": "0", "tax_included": true, "shipping_tax": "highest_rate",
        "shipping_excludes_tax": true})
}

fn address(country: &str) -> Address {
    let (city, region, postal_code) = match country {
        "US" => ("San Francisco", Some("CA"), "94103"),
        "AT" => ("Wien", None, "1010"),
        "CH" => ("Zürich", None, "8001"),
        _ => ("Berlin", None, "10115"),
    };
    read(json!({"full_name": "Ada", "line1": "Street 1", "city": city, "region_code": region,
        "postal_code": postal_code, "country_code": country}))
}

fn to(country: &str) -> CheckoutCart {
    CheckoutCart { shipping_address: address(country), ..checkout() }
}

/// Returns the items, shipping, total and tax.
fn figures(quote: &Quote) -> [String; 4] {
    let items = quote.breakdown.as_ref().expect("a breakdown").items_total;
    [items, quote.charges.shipping_total, quote.total, quote.charges.included_tax].map(|amount| amount.amount())
}

/// A seller in Berlin, whose prices include tax.
struct Fixture {
    shop: Shop,
    admin: Caller,
}

impl Fixture {
    async fn open() -> Fixture {
        let vies = listen(Router::new().route("/", post(async || Json(json!({"valid": true}))))).await;
        let config = CartConfig { vies_url: Some(format!("http://{vies}")), ..default_config() };
        let seller =
            read(json!({"country_code": "DE", "postal_code": "10115", "city": "Berlin", "vat_id": "DE123456789"}));
        config.shop.set(shop_settings::Shop {
            seller,
            same_net_prices: true,
            reverse_charge: true,
            ..Default::default()
        });
        let shop = Shop::open_with(config).await;
        let it = Fixture { admin: shop.someone(Role::Admin), shop };
        for (country, shipping) in [("DE", "4.12"), ("CH", "12"), ("*", "25")] {
            it.set_zone(country, rate(shipping)).await;
        }
        let union = json!({"country_codes": ["AT", "FR", "NL"], "rate": rate("9.90")});
        it.shop.pricing.set_zone(&it.admin, read(union)).await.expect("saved");
        it.set_surcharges("DE", json!({"classes": [{"shipping_class": "Bulky", "price": eur("10")}]}))
            .await
            .expect("saved");
        it.set_surcharges("CH", json!({"item_price": eur("2")})).await.expect("saved");
        for rate in [
            json!({"country_code": "DE", "percent": "19"}),
            json!({"country_code": "DE", "percent": "7", "tax_class": "reduced-rate"}),
            json!({"country_code": "AT", "percent": "20"}),
            json!({"country_code": "AT", "percent": "10", "tax_class": "reduced-rate"}),
            // Without this, a class that has no rate at an address would get the standard one.
            json!({"percent": "0", "tax_class": "reduced-rate"}),
            json!({"country_code": "US", "region_code": "CA", "percent": "7.25", "taxes_shipping": false}),
            json!({"country_code": "US", "region_code": "CA", "postal_codes": ["941*"], "cities": ["SAN FRANCISCO"],
                "percent": "1.375", "priority": 2, "taxes_shipping": false}),
        ] {
            it.shop.pricing.set_tax_rate(&it.admin, read(rate)).await.expect("saved");
        }
        it
    }

    async fn set_zone(&self, country: &str, rate: Value) -> cart_client::Rate {
        self.shop.pricing.set_destination(&self.admin, read(json!(country)), read(rate)).await.expect("saved").rate
    }

    /// Changes the default method of a country.
    async fn set_surcharges(&self, country: &str, surcharges: Value) -> Result<ShippingMethodId, Error> {
        let methods = self.shop.pricing.shipping_methods(&self.admin).await?;
        let id = methods.iter().find(|it| it.country_code.to_string() == country).expect("a zone").id;
        Ok(self.shop.pricing.update_shipping_method(&self.admin, id, read(json!({"surcharges": surcharges}))).await?.id)
    }

    async fn product(&self, price: &str, tax_class: Option<&str>, shipping_class: Option<&str>) -> ProductId {
        let (tax_class, shipping_class) = (tax_class.map(str::to_owned), shipping_class.map(str::to_owned));
        let event = ProductCreated { tax_class, shipping_class, ..created(ProductId::new(), price) };
        self.shop.deliver_event(&event, 1).await;
        event.product_id
    }

    /// Fills the cart of a new shopper.
    async fn cart(&self, lines: &[(ProductId, i32)]) -> (Caller, CartId) {
        let (ada, mut cart_id) = (self.shop.shopper(), None);
        for &(product_id, quantity) in lines {
            let add = AddItem { cart_id, product_id, quantity, metadata: Vec::new() };
            cart_id = Some(self.shop.carts.add_item(&ada, add).await.expect("added").id);
        }
        (ada, cart_id.expect("a line"))
    }

    async fn quote(&self, (ada, cart): &(Caller, CartId), country: &str) -> Quote {
        self.shop.carts.quote(ada, *cart, &SendTo::address(&address(country))).await.expect("quoted")
    }

    async fn shipping(&self, lines: &[(ProductId, i32)], country: &str) -> String {
        self.quote(&self.cart(lines).await, country).await.charges.shipping_total.amount()
    }

    async fn add_code(&self, (ada, cart): &(Caller, CartId), code: &str) {
        self.shop.carts.apply_code(ada, *cart, EnteredCode { code: code.to_owned() }).await.expect("applied");
    }
}

#[tokio::test]
async fn carts_cost_what_they_cost_in_woocommerce() {
    let it = Fixture::open().await;
    let free = json!({"target": "shipping", "percent": "100", "code": "freeship", "country_codes": ["de"]});
    it.shop.discounts.create_discount(&it.admin, read(free)).await.unwrap();
    let (book, table) =
        (it.product("19.95", Some("reduced-rate"), None).await, it.product("1299", None, Some("bulky")).await);
    let (shirt, cap, glasses) = (it.shop.product("18").await, it.shop.product("16").await, it.shop.product("90").await);
    for (lines, country, expected) in [
        (&[(book, 1)][..], "DE", ["19.95", "4.41", "24.36", "1.60"]),
        (&[(book, 1), (shirt, 1)], "DE", ["37.95", "4.90", "42.85", "4.96"]),
        (&[(book, 1), (shirt, 1)], "AT", ["38.66", "11.88", "50.54", "6.87"]),
        (&[(book, 1), (shirt, 1)], "US", ["35.08", "25.00", "60.08", "1.31"]),
        (&[(glasses, 1)], "CH", ["75.63", "14.00", "89.63", "0.00"]),
        (&[(table, 1)], "DE", ["1299.00", "16.80", "1315.80", "210.08"]),
        (&[(cap, 1)], "AT", ["16.14", "11.88", "28.02", "4.67"]),
        (&[(cap, 1)], "DE", ["16.00", "0.00", "16.00", "2.55"]),
        // The exact amount is 161.34, and ten times the price of one is 161.40.
        (&[(cap, 10)], "AT", ["161.30", "11.88", "173.18", "28.86"]),
    ] {
        let cart = it.cart(lines).await;
        if lines[0].0 == cap {
            it.add_code(&cart, "freeship").await;
        }
        let quote = it.quote(&cart, country).await;
        assert_eq!(figures(&quote), expected, "{country}");
        let options = it.shop.carts.shipping_options(&cart.0, &SendTo::address(&address(country)), &[cart.1]).await;
        assert_eq!(options.unwrap()[0].options[0].price, quote.charges.shipping_total);

        let order = it.shop.carts.checkout(&cart.0, cart.1, to(country)).await.unwrap();
        let items: i64 = order.lines.iter().map(|line| line.unit_price.minor() * i64::from(line.quantity)).sum();
        assert_eq!((Some(pricing::breakdown_of(&order).unwrap()), items), (quote.breakdown, eur(expected[0]).minor()));
    }
}

#[tokio::test]
async fn a_code_for_other_countries_names_them() {
    let it = Fixture::open().await;
    let terms =
        |codes: Value| read(json!({"target": "order", "percent": "50", "code": "HALF", "country_codes": codes}));
    assert_eq!(refusal(it.shop.discounts.create_discount(&it.admin, terms(json!(["XX"]))).await), "validation_failed");
    it.shop.discounts.create_discount(&it.admin, terms(json!(["uk", "de", "DE"]))).await.unwrap();
    let cart = it.cart(&[(it.shop.product("16").await, 1)]).await;
    it.add_code(&cart, "half").await;

    let unknown = it.shop.carts.cart_prices(&cart.0, &[cart.1], false).await.unwrap().remove(0).discount_codes;
    assert_eq!((unknown[0].problem_code.as_deref(), unknown[0].blocks_checkout), (Some("discount_country"), false));
    assert_eq!(unknown[0].country_codes, ["DE", "GB"]);
    assert_eq!(it.quote(&cart, "AT").await.discount_codes, unknown);
    let home = it.quote(&cart, "DE").await;
    assert_eq!((home.total, home.discount_codes[0].problem_code.as_deref()), (eur("12.90"), None));
}

#[tokio::test]
async fn shipping_classes_are_charged_once_each_or_only_the_most_expensive() {
    let it = Fixture::open().await;
    let (table, vase) = (it.product("5", None, Some("Very bulky")).await, it.product("5", None, Some("fragile")).await);
    let (cap, other) = (it.shop.product("5").await, it.product("5", None, Some("standard")).await);
    let download = ProductCreated { needs_no_shipping: true, ..created(ProductId::new(), "5") };
    it.shop.deliver_event(&download, 1).await;
    let surcharges = json!({"item_price": eur("1"), "classes": [{"shipping_class": "very-bulky", "price": eur("10")},
        {"shipping_class": " Fragile", "price": eur("3"), "item_price": eur("4")}, {"price": eur("0.50")}]});
    it.set_surcharges("CH", surcharges.clone()).await.unwrap();
    let all = [(table, 2), (vase, 2), (cap, 1), (download.product_id, 3)];
    assert_eq!(it.shipping(&all, "CH").await, "38.50");
    assert_eq!(it.shipping(&[(other, 1)], "CH").await, "13.00");
    it.set_surcharges("CH", with(surcharges, json!({"highest_class_only": true}))).await.unwrap();
    assert_eq!(it.shipping(&all, "CH").await, "28.00");
    it.set_zone("CH", with(rate("12"), json!({"free_from": eur("30")}))).await;
    assert_eq!([it.shipping(&all, "CH").await, it.shipping(&[(table, 7)], "CH").await], ["0.00", "29.00"]);

    let twice = json!([{"shipping_class": "A b", "price": eur("1")}, {"shipping_class": "a-b", "price": eur("2")}]);
    let dollar = json!({"amount": "1", "currency": "USD"});
    for invalid in [json!({"classes": twice}), json!({"item_price": eur("-1")}), json!({"item_price": dollar})] {
        assert_eq!(refusal(it.set_surcharges("CH", invalid).await), "validation_failed");
    }
    it.set_surcharges("CH", Value::Null).await.unwrap();
    assert_eq!(it.shipping(&[(table, 1)], "CH").await, "12.00");
}

#[tokio::test]
async fn a_zone_keeps_how_it_taxes_shipping_until_that_is_changed() {
    let it = Fixture::open().await;
    let (book, shirt) = (it.product("10.70", Some("reduced-rate"), None).await, it.shop.product("11.90").await);
    let set = async |country: &str, fields: Value| {
        let rate = json!({"shipping": eur("9.90"), "tax_percent": "0", "tax_included": true});
        let saved = it.set_zone(country, with(rate, fields)).await;
        (saved.shipping_excludes_tax, saved.shipping_tax_class)
    };
    set("DE", json!({"shipping_tax_class": " Standard"})).await;
    assert_eq!(set("DE", json!({})).await, (Some(true), Some("standard".to_owned())));
    assert_eq!(it.shipping(&[(book, 1)], "DE").await, "11.78");
    assert_eq!(set("DE", json!({"shipping_tax_class": " ", "shipping_tax": "proportional"})).await, (Some(true), None));
    let split = it.quote(&it.cart(&[(book, 1), (shirt, 1)]).await, "DE").await.breakdown.unwrap().shipping_parts;
    assert_eq!(split.iter().map(|part| part.gross.minor() - part.tax.minor()).sum::<i64>(), 990);

    // Austria leaves its zone, with a copy of the surcharges.
    it.set_surcharges("FR", json!({"item_price": eur("1")})).await.unwrap();
    assert_eq!(set("AT", json!({"shipping_excludes_tax": false})).await, (None, None));
    assert_eq!(it.shipping(&[(shirt, 1)], "AT").await, "10.90");
    let zones = it.shop.pricing.destinations(&it.admin).await.unwrap();
    let shared = zones.iter().filter(|zone| zone.zone_id.is_some());
    assert_eq!(
        Vec::from_iter(shared.map(|it| (it.rate.shipping_excludes_tax, it.has_surcharges))),
        [(Some(true), true); 2]
    );
}

#[tokio::test]
async fn an_order_abroad_is_checked_and_lowered_by_its_catalogue_prices() {
    let it = Fixture::open().await;
    let ten_off = json!({"target": "order", "amount": eur("10"), "min_subtotal": eur("76")});
    it.shop.discounts.create_discount(&it.admin, read(ten_off)).await.unwrap();
    let product_id = it.shop.product("90").await;
    for (country, vat_id, unit_price, total, lowered) in [
        ("CH", None, "75.63", "89.63", "64.00"),
        ("AT", None, "90.76", "92.64", "61.88"),
        ("AT", Some("ATU12345678"), "75.63", "77.20", "51.57"),
    ] {
        let cart = it.cart(&[(product_id, 1)]).await;
        let input = CheckoutCart { vat_id: vat_id.map(str::to_owned), ..to(country) };
        let order = it.shop.carts.checkout(&cart.0, cart.1, input).await.unwrap();
        assert_eq!([order.lines[0].unit_price, order.total], [unit_price, total].map(eur));
        assert_eq!(
            (order.catalogue_lines()[0].unit_price, it.quote(&cart, country).await.total),
            (eur("90"), order.total)
        );
        assert!(order.pricing_context().same_net_prices);
        let lower = ProductPrice { product_id, unit_price: eur("59.50"), surcharges: Vec::new() };
        assert_eq!(pricing::with_lower_prices(&order, &[lower]).unwrap().total, eur(lowered));
    }
}

#[tokio::test]
async fn gift_cards_pickups_and_prices_by_staff_stay_as_they_are() {
    let it = Fixture::open().await;
    let (glasses, card) =
        (it.shop.product("90").await, it.product("50", Some(domain::GIFT_CARD_TAX_CLASS), None).await);
    let cart = it.cart(&[(glasses, 1), (card, 1)]).await;
    assert_eq!(figures(&it.quote(&cart, "CH").await)[..2], ["125.63", "14.00"]);
    let pickup = json!({"country_code": "DE", "name": "Shop", "pickup": true, "price": eur("0")});
    let pickup = it.shop.pricing.create_shipping_method(&it.admin, read(pickup)).await.unwrap();
    let collected = SendTo { shipping_method_id: Some(pickup.id), ..SendTo::address(&address("CH")) };
    assert_eq!(it.shop.carts.quote(&cart.0, cart.1, &collected).await.unwrap().total, eur("140"));

    it.shop.catalogue.put(products_client::Product::new(glasses, "Glasses", "GLASSES", eur("90")));
    let items = json!([{"product_id": glasses, "quantity": 1}, {"product_id": glasses, "quantity": 1, "unit_price": eur("90")}]);
    let terms = json!({"items": items, "shipping_address": address("AT"), "shipping_price": eur("5")});
    let draft = it.shop.carts.price_order(&it.admin, None, read(terms)).await.unwrap();
    let agreed = pricing::gross_prices::consumer_lines(&draft.snapshot);
    assert_eq!([agreed[0].unit_price, agreed[1].unit_price, draft.snapshot.total], ["90.76", "90", "185.76"].map(eur));
    assert_eq!(draft.shipping_methods[0].terms.price, eur("11.88"));
}

#[tokio::test]
async fn an_advertised_price_has_the_tax_of_its_country() {
    let it = Fixture::open().await;
    for (country, expected) in [
        ("DE", json!({"percent": "19", "shipping_percent": "19"})),
        ("AT", json!({"percent": "19", "local_percent": "20", "shipping_percent": "20"})),
        ("CH", json!({"percent": "19", "local_percent": "0", "shipping_percent": "0"})),
    ] {
        let visitor =
            it.shop.anonymous().in_market(Market { country_code: Some(country.to_owned()), currency: None }, None);
        let product = TaxedProduct { currency: Currency::EUR, tax_class: None };
        assert_eq!(it.shop.carts.included_tax(&visitor, &product).await.unwrap(), read(expected));
    }
}
