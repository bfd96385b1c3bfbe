//! Tests of shipping methods, and of quotes and checkouts that combine them with discounts and tax rates.

use cart_client::discounts::{CartCodesApi, DiscountTerms, DiscountsApi, EnteredCode};
use cart_client::quotes::{QuotesApi, ShippingLimit};
use cart_client::shipping::{CreateShippingMethod, MAX_METHODS, ShippingApi, UpdateShippingMethod};
use cart_client::taxes::{SetTaxRate, TaxesApi};
use cart_client::zones::ZonesApi;
use cart_client::{AddItem, CartApi, CartStatus, CheckoutCart, Quote, Rate, Region, SendTo, ShippingTax};
use domain::{CartId, Currency, DiscountTarget, ProductId, ShippingMethodId};
use events::ProductCreated;
use products_client::Product;
use serde_json::{Value, json};
use service::{Caller, Role};

use crate::cart::support::{STORE, Shop, checkout, created, default_config, eur, refusal};

/// A zone with 19 % tax included that ships for 4.90 EUR, and for free from 50 EUR.
fn rate() -> Rate {
    Rate {
        shipping: eur("4.90"),
        free_from: Some(eur("50.00")),
        tax_percent: "19".parse().expect("a percentage"),
        tax_included: true,
        shipping_tax: None,
        shipping_excludes_tax: None,
        shipping_tax_class: None,
        tax_category: None,
        exemption_reason: None,
    }
}

/// Returns a shop with one zone, its admin and a shopper.
async fn open() -> (Shop, Caller, Caller) {
    let shop = Shop::open().await;
    let (admin, ada) = (shop.someone(Role::Admin), shop.shopper());
    shop.pricing.set_destination(&admin, Region::GB, rate()).await.expect("set");
    (shop, admin, ada)
}

/// Builds a method for 9.90 EUR, with these fields replaced.
fn express(fields: Value) -> CreateShippingMethod {
    let mut method = json!({"country_code": "GB", "name": "Express", "price": eur("9.90")});
    method.as_object_mut().expect("an object").extend(fields.as_object().expect("an object").clone());
    serde_json::from_value(method).expect("a method")
}

async fn add_method(shop: &Shop, admin: &Caller, fields: Value) -> ShippingMethodId {
    shop.pricing.create_shipping_method(admin, express(fields)).await.expect("created").id
}

async fn product(shop: &Shop, price: &str, edit: impl FnOnce(&mut ProductCreated)) -> ProductId {
    let mut event = created(ProductId::new(), price);
    edit(&mut event);
    shop.deliver_event(&event, 1).await;
    event.product_id
}

fn percent_off(target: DiscountTarget, percent: &str, code: Option<&str>) -> DiscountTerms {
    DiscountTerms { percent: percent.parse().ok(), code: code.map(str::to_owned), ..DiscountTerms::new(target) }
}

async fn quote(api: &impl CartApi, caller: &Caller, cart: CartId, method: Option<ShippingMethodId>) -> Option<Quote> {
    let to = SendTo { shipping_method_id: method, ..SendTo::country(Region::GB) };
    api.quotes(caller, &to, &[cart], false).await.expect("quoted").remove(0).quote
}

/// Returns the price and the violated limit of each option.
async fn options(api: &impl QuotesApi, caller: &Caller, cart: CartId) -> Vec<(domain::Money, Option<ShippingLimit>)> {
    let options =
        api.shipping_options(caller, &SendTo::country(Region::GB), &[cart]).await.expect("quoted").remove(0).options;
    options.into_iter().map(|option| (option.price, option.unavailable_reason)).collect()
}

fn by(method: ShippingMethodId) -> CheckoutCart {
    CheckoutCart { shipping_method_id: Some(method), ..checkout() }
}

#[tokio::test]
async fn the_worked_example_costs_the_same_in_quote_and_checkout() {
    let (shop, admin, ada) = open().await;
    let http = shop.over_http().await;
    let reduced = SetTaxRate {
        country_code: Some("GB".to_owned()),
        tax_class: Some("reduced-rate".to_owned()),
        ..SetTaxRate::new("7".parse().expect("a percentage"))
    };
    shop.pricing.set_tax_rate(&admin, reduced).await.expect("set");
    shop.discounts
        .create_discount(&admin, percent_off(DiscountTarget::Order, "10", Some("TEN")))
        .await
        .expect("created");
    let mug = shop.product("9.99").await;
    let book = product(&shop, "12.50", |book| book.tax_class = Some("Reduced rate".to_owned())).await;
    let cart = shop.cart_with(&ada, mug, 3).await;
    let add = AddItem { cart_id: Some(cart.id), product_id: book, quantity: 1, metadata: Vec::new() };
    let cart = shop.carts.add_item(&ada, add).await.expect("added");
    shop.carts.apply_code(&ada, cart.id, EnteredCode { code: "ten".to_owned() }).await.expect("applied");

    let goods = http.cart_prices(&ada, &[cart.id], false).await.expect("priced").remove(0);
    assert_eq!((goods.discount_total, goods.subtotal), (eur("4.25"), eur("38.22")));
    let quote = quote(&http, &ada, cart.id, None).await.expect("served");
    let breakdown = quote.breakdown.expect("a breakdown");
    assert_eq!((quote.total, quote.item_ids), (eur("43.12"), Vec::from_iter(cart.items.iter().map(|item| item.id))));
    assert_eq!(Vec::from_iter(breakdown.shipping_parts.iter().map(|part| part.gross)), [eur("3.35"), eur("1.55")]);
    assert_eq!(Vec::from_iter(breakdown.tax_lines.iter().map(|line| line.amount)), [eur("4.84"), eur("0.84")]);

    let order = CheckoutCart { expected_total: Some(eur("43.12")), ..checkout() };
    let begun = http.checkout(&ada, cart.id, order).await.expect("begun");
    assert_eq!((begun.total, begun.breakdown.as_deref()), (eur("43.12"), Some(&breakdown)));
    assert_eq!(Vec::from_iter(begun.lines.iter().map(|line| line.discount)), [Some(eur("3.00")), Some(eur("1.25"))]);
}

#[tokio::test]
async fn a_method_outside_its_limits_is_refused_and_never_swapped() {
    let (shop, admin, ada) = open().await;
    let http = shop.over_http().await;
    let exact = json!({"min_weight_grams": 1000, "max_weight_grams": 1000, "min_subtotal": eur("20"),
        "max_subtotal": eur("20")});
    let exact = add_method(&shop, &admin, exact).await;
    let mut unavailable = vec![ShippingMethodId::new()];
    let mut expected = vec![(eur("4.90"), None), (eur("9.90"), None)];
    for (fields, limit) in [
        (json!({"min_weight_grams": 1001}), ShippingLimit::MinWeight),
        (json!({"max_weight_grams": 999}), ShippingLimit::MaxWeight),
        (json!({"min_subtotal": eur("20.01")}), ShippingLimit::MinSubtotal),
        (json!({"max_subtotal": eur("19.99")}), ShippingLimit::MaxSubtotal),
    ] {
        unavailable.push(add_method(&shop, &admin, fields).await);
        expected.push((eur("9.90"), Some(limit)));
    }
    shop.pricing.set_destination(&admin, Region::Elsewhere, rate()).await.expect("set");
    unavailable.push(add_method(&shop, &admin, json!({"country_code": "*"})).await);
    let tea = product(&shop, "10.00", |tea| tea.weight_grams = Some(500)).await;
    let cart = shop.cart_with(&ada, tea, 2).await.id;

    assert_eq!(options(&http, &ada, cart).await, expected);
    for method in unavailable {
        assert_eq!(quote(&http, &ada, cart, Some(method)).await, None);
        assert_eq!(refusal(http.checkout(&ada, cart, by(method)).await), "shipping_method_unavailable");
    }
    let default = http.shipping_methods(&ada).await.expect("listed")[0].id;
    let light = UpdateShippingMethod { max_weight_grams: Some(Some(1)), ..UpdateShippingMethod::default() };
    http.update_shipping_method(&admin, default, light).await.expect("updated");
    assert_eq!(refusal(http.checkout(&ada, cart, checkout()).await), "shipping_method_unavailable");
    assert_eq!(shop.get(&ada, cart).await.status, CartStatus::Active);
    assert_eq!(http.checkout(&ada, cart, by(exact)).await.expect("begun").total, eur("29.90"));
}

#[tokio::test]
async fn free_shipping_counts_the_subtotal_after_discounts() {
    let (shop, admin, ada) = open().await;
    let cart = shop.cart_with(&ada, shop.product("50.00").await, 1).await.id;
    assert_eq!(options(&*shop.carts, &ada, cart).await, [(eur("0"), None)]);
    shop.discounts.create_discount(&admin, percent_off(DiscountTarget::Order, "10", None)).await.expect("created");
    assert_eq!(options(&*shop.carts, &ada, cart).await, [(eur("4.90"), None)]);

    let half = percent_off(DiscountTarget::Shipping, "50", Some("HALF"));
    shop.discounts.create_discount(&admin, half).await.expect("created");
    shop.carts.apply_code(&ada, cart, EnteredCode { code: "HALF".to_owned() }).await.expect("applied");
    let goods = shop.carts.cart_prices(&ada, &[cart], false).await.expect("priced").remove(0);
    assert_eq!(goods.discount_codes[0].problem_code, None, "a shipping code applies before there is an address");
    assert_eq!(options(&*shop.carts, &ada, cart).await, [(eur("2.45"), None)]);
    assert_eq!(shop.carts.checkout(&ada, cart, checkout()).await.expect("begun").total, eur("47.45"));
}

#[tokio::test]
async fn pickup_is_stored_with_the_checkout_and_downloads_cost_no_shipping() {
    let (shop, admin, ada) = open().await;
    let pickup = json!({"name": "Shop", "pickup": true, "description": "Mill Lane 1", "price": eur("0")});
    let pickup = add_method(&shop, &admin, pickup).await;
    let cart = shop.cart_with(&ada, shop.product("11.90").await, 1).await.id;
    let begun = shop.carts.checkout(&ada, cart, by(pickup)).await.expect("begun");
    assert_eq!((begun.total, begun.due().included_tax), (eur("11.90"), eur("1.90")));
    let method = begun.breakdown.expect("a breakdown").shipping_method.expect("a method");
    assert_eq!((method.id, method.pickup, method.description.as_deref()), (pickup, true, Some("Mill Lane 1")));

    let download = product(&shop, "11.90", |download| download.needs_no_shipping = true).await;
    let cart = shop.cart_with(&ada, download, 1).await.id;
    assert!(options(&*shop.carts, &ada, cart).await.is_empty());
    assert!(!shop.carts.cart_prices(&ada, &[cart], false).await.expect("priced")[0].requires_shipping);
    let begun = shop.carts.checkout(&ada, cart, by(ShippingMethodId::new())).await.expect("the method is ignored");
    assert_eq!((begun.total, begun.breakdown.expect("a breakdown").shipping_method), (eur("11.90"), None));
}

#[tokio::test]
async fn a_weight_limit_fetches_the_details_that_the_read_model_lacks() {
    let (shop, admin, ada) = open().await;
    let letter = add_method(&shop, &admin, json!({"max_weight_grams": 100})).await;
    let mut carts = Vec::new();
    for _ in 0..2 {
        // The event of an earlier release has no details.
        let id = product(&shop, "5.00", |tea| tea.group_id = None).await;
        shop.catalogue.put(Product { version: 1, weight_grams: Some(500), ..Product::new(id, "Tea", "T", eur("5")) });
        carts.push(shop.cart_with(&ada, id, 1).await.id);
    }
    assert_eq!(quote(&*shop.carts, &ada, carts[0], Some(letter)).await, None);
    assert_eq!(refusal(shop.carts.checkout(&ada, carts[1], by(letter)).await), "shipping_method_unavailable");
}

#[tokio::test]
async fn a_zone_keeps_its_rule_for_tax_on_shipping() {
    let (shop, admin, ada) = open().await;
    let untaxed = Rate { shipping_tax: Some(ShippingTax::Untaxed), ..rate() };
    shop.pricing.set_destination(&admin, Region::GB, untaxed.clone()).await.expect("set");
    assert_eq!(shop.pricing.set_destination(&admin, Region::GB, rate()).await.expect("set").rate, untaxed);
    let cart = shop.cart_with(&ada, shop.product("11.90").await, 1).await.id;
    let begun = shop.carts.checkout(&ada, cart, checkout()).await.expect("begun");
    assert_eq!((begun.total, begun.due().included_tax), (eur("16.80"), eur("1.90")));
}

#[tokio::test]
async fn the_reason_for_a_zone_without_tax_applies_to_goods_and_shipping() {
    use domain::TaxCategory::{Exempt, Export};

    let (shop, admin, ada) = open().await;
    let set = async |rate| shop.pricing.set_destination(&admin, Region::GB, rate).await;
    let untaxed = || Rate { tax_percent: domain::Percent::ZERO, ..rate() };
    let reason = Some("Small business".to_owned());
    for invalid in [
        Rate { tax_category: Some(Export), ..rate() },
        Rate { tax_category: Some(Exempt), ..untaxed() },
        Rate { exemption_reason: reason.clone(), ..untaxed() },
    ] {
        assert_eq!(refusal(set(invalid).await), "validation_failed");
    }
    set(Rate { tax_category: Some(Exempt), exemption_reason: reason.clone(), ..untaxed() }).await.expect("set");
    let product = shop.product("11.90").await;
    for rule in [ShippingTax::Proportional, ShippingTax::HighestRate, ShippingTax::Untaxed] {
        set(Rate { shipping_tax: Some(rule), ..untaxed() }).await.expect("keeps the reason");
        let cart = shop.cart_with(&ada, product, 1).await.id;
        let price = shop.carts.checkout(&ada, cart, checkout()).await.expect("begun").breakdown.expect("priced");
        let [tax] = &price.tax_lines[..] else { panic!("{rule:?}: {:?}", price.tax_lines) };
        assert_eq!((tax.rate.category, &tax.rate.exemption_reason, tax.net), (Exempt, &reason, eur("16.80")));
    }
    set(rate()).await.expect("taxed");
    assert_eq!(set(untaxed()).await.expect("set").rate.tax_category, None);
}

#[tokio::test]
async fn admins_manage_the_methods_of_a_zone() {
    let (shop, admin, _) = open().await;
    let http = shop.over_http().await;
    let express_id = add_method(&shop, &admin, json!({"min_days": 1, "max_days": 2})).await;
    let clear = UpdateShippingMethod { min_days: Some(None), ..UpdateShippingMethod::default() };
    let updated = http.update_shipping_method(&admin, express_id, clear).await.expect("updated");
    assert_eq!((updated.terms.min_days, updated.terms.max_days), (None, Some(2)));
    let listed = http.shipping_methods(&shop.anonymous()).await.expect("public");
    assert_eq!((listed.len(), listed[0].is_default, &listed[1]), (2, true, &updated));

    let raised = UpdateShippingMethod { price: Some(eur("5.90")), ..UpdateShippingMethod::default() };
    http.update_shipping_method(&admin, listed[0].id, raised).await.expect("updated");
    assert_eq!(http.destinations(&admin).await.expect("listed")[0].rate, Rate { shipping: eur("5.90"), ..rate() });
    assert_eq!(refusal(http.delete_shipping_method(&admin, listed[0].id).await), "shipping_method_is_default");
    http.delete_shipping_method(&admin, express_id).await.expect("deleted");
    assert_eq!(refusal(http.delete_shipping_method(&admin, express_id).await), "shipping_method_not_found");
    assert_eq!(shop.number("SELECT count(*) FROM operator_acts WHERE action LIKE 'shipping_method.%'").await, 4);

    for (fields, field) in [
        (json!({"name": " "}), "name"),
        (json!({"price": eur("-1")}), "price"),
        (json!({"free_from": {"amount": "5", "currency": "USD"}}), "free_from"),
        (json!({"min_weight_grams": -1}), "min_weight_grams"),
        (json!({"min_days": 3, "max_days": 2}), "max_days"),
    ] {
        let refused = http.create_shipping_method(&admin, express(fields)).await.expect_err("refused");
        assert_eq!(refused.fields[0].field, field);
    }
    let no_zone = http.create_shipping_method(&admin, express(json!({"country_code": "FR"}))).await;
    assert_eq!(refusal(no_zone), "destination_not_found");
    for _ in 1..MAX_METHODS {
        add_method(&shop, &admin, json!({})).await;
    }
    assert_eq!(refusal(http.create_shipping_method(&admin, express(json!({}))).await), "too_many_shipping_methods");
    http.remove_destination(&admin, Region::GB, Currency::EUR).await.expect("removed");
    assert_eq!(shop.number("SELECT count(*) FROM shipping_methods").await, 0);
}

#[tokio::test]
async fn an_empty_cart_is_quoted_with_shipping_and_its_tax() {
    let (shop, _, ada) = open().await;
    let cart = shop.cart_with(&ada, shop.product("10.00").await, 1).await;
    shop.carts.remove_item(&ada, cart.items[0].id).await.expect("removed");
    let Quote { charges, total, breakdown, .. } = quote(&*shop.carts, &ada, cart.id, None).await.expect("served");
    assert_eq!((charges.shipping_total, charges.included_tax, total), (eur("4.90"), eur("0.78"), eur("4.90")));
    assert!(breakdown.expect("a breakdown").lines.is_empty());
}

/// Returns a shop in Utah that ships to the US for free, with 7.25 % tax there and 4 % in New York.
async fn open_in_utah() -> (Shop, Caller, Caller) {
    let mut settings = shop_settings::Shop::default();
    (settings.seller.country_code, settings.seller.postal_code) = (Some("US".to_owned()), Some("84101".to_owned()));
    let config = default_config();
    config.shop.set(settings);
    let shop = Shop::open_with(config).await;
    let (admin, ada) = (shop.someone(Role::Admin), shop.shopper());
    let zone = Rate { shipping: eur("0"), tax_percent: domain::Percent::ZERO, tax_included: false, ..rate() };
    shop.pricing.set_destination(&admin, "US".parse().expect("a country"), zone).await.expect("set");
    let rates = "US,UT,,,7.25,,1,0,1,\nUS,NY,,,4,,1,0,1,";
    shop.pricing.import_tax_rates(&admin, rates.into(), Default::default()).await.expect("imported");
    (shop, admin, ada)
}

fn to_zip(postal_code: &str) -> CheckoutCart {
    let mut input = checkout();
    (input.shipping_address.country_code, input.shipping_address.postal_code) = ("US".into(), postal_code.into());
    input
}

#[tokio::test]
async fn pickup_is_taxed_at_its_place_and_needs_no_zone_for_the_shopper() {
    let (shop, admin, ada) = open_in_utah().await;
    let pickup = add_method(&shop, &admin, json!({"country_code": "US", "pickup": true, "price": eur("0")})).await;
    let tea = shop.product("100.00").await;
    let collect = async |input: CheckoutCart| {
        let cart = shop.cart_with(&ada, tea, 1).await.id;
        let input = CheckoutCart { shipping_method_id: Some(pickup), ..input };
        let begun = shop.carts.checkout(&ada, cart, input).await.expect("begun");
        (begun.due().tax_total, begun.pickup_region().and_then(|at| at.region_code.clone()).expect("a region"))
    };
    assert_eq!(collect(to_zip("97201")).await, (eur("7.25"), "UT".to_owned()));
    assert_eq!(collect(checkout()).await, (eur("7.25"), "UT".to_owned()), "from London");

    let change = |place: Value| serde_json::from_value(json!({"pickup_place": place})).expect("changes");
    let unknown = change(json!({"country_code": "US", "region_code": "Bavaria"}));
    assert_eq!(refusal(shop.pricing.update_shipping_method(&admin, pickup, unknown).await), "validation_failed");
    let branch = change(json!({"country_code": "US", "region_code": "New York"}));
    shop.pricing.update_shipping_method(&admin, pickup, branch).await.expect("changed");
    assert_eq!(collect(checkout()).await, (eur("4.00"), "NY".to_owned()));

    for vague in [json!({"country_code": "US"}), json!({"country_code": "CH", "postal_code": "8001"})] {
        shop.pricing.update_shipping_method(&admin, pickup, change(vague)).await.expect("changed");
        let cart = shop.cart_with(&ada, tea, 1).await.id;
        let input = CheckoutCart { shipping_method_id: Some(pickup), ..to_zip("84101") };
        let begun = shop.carts.checkout(&ada, cart, input).await.expect("begun");
        assert_eq!(begun.due().tax_total, eur("7.25"), "without a region or a zone, the shopper's address decides");
    }
    let branch = change(json!({"country_code": "US", "region_code": "NY"}));
    shop.pricing.update_shipping_method(&admin, pickup, branch).await.expect("changed");

    let cart = shop.cart_with(&ada, tea, 1).await.id;
    assert_eq!(options(shop.carts.as_ref(), &ada, cart).await, [(eur("0"), None)]);
    assert_eq!(refusal(shop.carts.checkout(&ada, cart, checkout()).await), "destination_not_served");
}

#[tokio::test]
async fn only_a_pickup_method_has_a_location() {
    let (shop, admin, _) = open().await;
    for (fields, code) in [
        (json!({"location_id": STORE}), "validation_failed"),
        (json!({"pickup": true, "location_id": domain::LocationId::new()}), "location_not_found"),
    ] {
        assert_eq!(refusal(shop.pricing.create_shipping_method(&admin, express(fields)).await), code);
    }
    let id = add_method(&shop, &admin, json!({"pickup": true, "location_id": STORE})).await;
    for (changes, expected) in [(json!({"name": "Store"}), Some(STORE)), (json!({"pickup": false}), None)] {
        let changes = serde_json::from_value(changes).expect("changes");
        shop.pricing.update_shipping_method(&admin, id, changes).await.expect("changed");
        assert_eq!(shop.pricing.shipping_methods(&admin).await.expect("listed")[1].terms.location_id, expected);
    }
}

#[tokio::test]
async fn a_pickup_abroad_and_a_delivery_are_different_orders() {
    let (shop, admin, ada) = open_in_utah().await;
    let home = shop.pricing.shipping_methods(&admin).await.expect("listed")[0].id;
    let pickup = serde_json::from_value(json!({"pickup": true})).expect("changes");
    shop.pricing.update_shipping_method(&admin, home, pickup).await.expect("changed");
    shop.pricing.set_destination(&admin, Region::GB, rate()).await.expect("set");
    let cart = shop.cart_with(&ada, shop.product("100.00").await, 1).await.id;
    shop.carts
        .checkout(&ada, cart, CheckoutCart { shipping_method_id: Some(home), ..checkout() })
        .await
        .expect("begun");
    assert_eq!(refusal(shop.carts.checkout(&ada, cart, checkout()).await), "cart_has_open_order");
}

#[tokio::test]
async fn an_address_without_a_region_gets_that_of_its_postal_code_or_is_refused() {
    let (shop, _, ada) = open_in_utah().await;
    let cart = shop.cart_with(&ada, shop.product("100.00").await, 1).await.id;
    let refused = shop.carts.checkout(&ada, cart, to_zip("06390")).await.expect_err("Connecticut or New York");
    assert_eq!(refused.fields[0].field, "shipping_address.region_code");
    let begun = shop.carts.checkout(&ada, cart, to_zip("10001")).await.expect("begun");
    assert_eq!((begun.due().tax_total, begun.shipping_address.region_code.as_deref()), (eur("4.00"), Some("NY")));
    assert_eq!(shop.carts.checkout(&ada, cart, to_zip("10001")).await.expect("repeated"), begun);
}
