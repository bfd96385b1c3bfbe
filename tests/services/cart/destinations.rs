//! Tests of shipping zones, quotes and taxes.

use cart_client::zones::ZonesApi;
use cart_client::{Cart, CartApi, CartStatus, CheckoutCart, Rate, Region, SendTo};
use domain::{CartId, Charges, Currency, Money};
use events::CartCheckoutInitiated;
use futures_util::future::join_all;
use service::{Caller, Error, Role};

use crate::cart::support::{Shop, checkout, eur, refusal, with_key};

const GERMANY: Region = Region::Country(*b"DE");

/// A rate with free shipping from 50 EUR.
fn rate(shipping: &str, tax_percent: &str, tax_included: bool) -> Rate {
    let tax_percent = tax_percent.parse().expect("a percentage");
    Rate {
        shipping: eur(shipping),
        free_from: Some(eur("50.00")),
        tax_percent,
        tax_included,
        shipping_tax: None,
        shipping_excludes_tax: None,
        shipping_tax_class: None,
        tax_category: None,
        exemption_reason: None,
    }
}

fn to(country: &str) -> CheckoutCart {
    let mut input = checkout();
    country.clone_into(&mut input.shipping_address.country_code);
    let example = addresses::country(country).expect("a country").postal_code_example;
    example.clone_into(&mut input.shipping_address.postal_code);
    input
}

/// Sets up two zones: Germany with tax included, and the rest of the world with a different tax added.
async fn shop_with_zones() -> (Shop, Caller) {
    let shop = Shop::open().await;
    let admin = shop.someone(Role::Admin);
    for (region, rate) in [(GERMANY, rate("4.90", "19", true)), (Region::Elsewhere, rate("15.00", "8.875", false))] {
        shop.pricing.set_destination(&admin, region, rate).await.expect("set");
    }
    (shop, admin)
}

async fn cart_of(shop: &Shop, caller: &Caller, price: &str) -> Cart {
    let product = shop.product(price).await;
    shop.cart_with(caller, product, 1).await
}

fn amounts(begun: &CartCheckoutInitiated) -> [String; 4] {
    let Charges { shipping_total, tax_total, included_tax } = begun.charges.expect("published");
    [shipping_total, tax_total, included_tax, begun.total].map(Money::amount)
}

#[tokio::test]
async fn a_checkout_costs_what_was_quoted_for_its_country() {
    let (shop, _) = shop_with_zones().await;
    let (http, ada) = (shop.over_http().await, shop.shopper());
    for (country, price, expected) in [
        ("de", "14.14", ["4.90", "0.00", "3.04", "19.04"]),
        ("DE", "50.00", ["0.00", "0.00", "7.98", "50.00"]),
        ("US", "10.00", ["15.00", "2.22", "0.00", "27.22"]),
    ] {
        let cart = cart_of(&shop, &ada, price).await;
        let region = country.parse().expect("a country");
        let quoted =
            http.quotes(&ada, &SendTo::country(region), &[cart.id, CartId::new()], false).await.expect("quoted");
        let [of_cart] = quoted.as_slice() else { panic!("{quoted:?}") };
        let quote = of_cart.quote.clone().expect("the country is served");
        let order = CheckoutCart { expected_total: Some(quote.total), ..to(country) };
        let begun = http.checkout(&ada, cart.id, order).await.expect("begun");
        assert_eq!((amounts(&begun), begun.charges), (expected.map(str::to_owned), Some(quote.charges)), "{country}");
        let (_, event): (_, CartCheckoutInitiated) = shop.latest().await;
        assert_eq!(event, begun);
        assert_eq!(shop.get(&ada, cart.id).await.total, eur(price), "the cart's own total is the sum of its lines");
    }
}

#[tokio::test]
async fn a_shop_without_zones_ships_everywhere_for_free() {
    let shop = Shop::open().await;
    let ada = shop.shopper();
    let cart = cart_of(&shop, &ada, "9.00").await;
    let quoted = shop.carts.quotes(&ada, &SendTo::country(GERMANY), &[cart.id], false).await.expect("quoted");
    assert_eq!(quoted[0].quote.as_ref().map(|quote| quote.total), Some(eur("9.00")));
    let begun = shop.carts.checkout(&ada, cart.id, to("DE")).await.expect("begun");
    assert_eq!((begun.charges, begun.total), (None, eur("9.00")));
}

#[tokio::test]
async fn checkout_is_rejected_for_a_country_without_a_zone() {
    let (shop, admin) = shop_with_zones().await;
    let ada = shop.shopper();
    shop.pricing.remove_destination(&admin, Region::Elsewhere, Currency::EUR).await.expect("removed");
    let cart = cart_of(&shop, &ada, "9.00").await;
    let refused = shop.carts.checkout(&ada, cart.id, to("at")).await.expect_err("refused");
    assert_eq!((refused.code.as_ref(), refused.status.as_u16()), ("destination_not_served", 409));
    assert!(refused.message.contains("AT"), "{}", refused.message);
    assert_eq!(shop.get(&ada, cart.id).await.status, CartStatus::Active);
    assert_eq!(
        shop.carts.quotes(&ada, &SendTo::country(Region::Country(*b"AT")), &[cart.id], false).await.expect("requested")
            [0]
        .quote,
        None
    );

    let dollars =
        Rate { shipping: Money::parse("5", "USD".parse().unwrap()).unwrap(), free_from: None, ..rate("1", "0", true) };
    shop.pricing.set_destination(&admin, Region::Country(*b"AT"), dollars).await.expect("set");
    assert_eq!(refusal(shop.carts.checkout(&ada, cart.id, to("AT")).await), "destination_not_served", "it is in euros");
    shop.carts.checkout(&ada, cart.id, to("DE")).await.expect("begun");
}

#[tokio::test]
async fn uk_means_gb_and_unknown_countries_are_refused() {
    let (shop, admin) = shop_with_zones().await;
    let ada = shop.shopper();
    let cart = cart_of(&shop, &ada, "10.00").await;
    let set = shop.pricing.set_destination(&admin, Region::UK, rate("2.00", "20", false)).await.expect("set");
    assert_eq!(set.country_code, Region::GB);

    let unknown = Region::Country(*b"XX");
    assert_eq!(refusal(shop.pricing.set_destination(&admin, unknown, rate("1", "0", true)).await), "validation_failed");
    assert_eq!(
        refusal(shop.carts.quotes(&ada, &SendTo::country(unknown), &[cart.id], false).await),
        "validation_failed"
    );
    let wrong = domain::Address { postal_code: "hello".to_owned(), ..to("AU").shipping_address };
    let order = CheckoutCart { billing_address: Some(wrong), ..to("UK") };
    let refused = shop.carts.checkout(&ada, cart.id, order).await.expect_err("refused");
    assert_eq!(refused.fields[0].field, "billing_address.postal_code");

    let begun = shop.carts.checkout(&ada, cart.id, to("uk")).await.expect("begun");
    assert_eq!((begun.shipping_address.country_code.as_str(), begun.total), ("GB", eur("14.40")));
    shop.pricing.remove_destination(&admin, Region::UK, Currency::EUR).await.expect("removed");
}

#[tokio::test]
async fn checkout_is_rejected_if_the_rate_changed_since_the_quote() {
    let (shop, admin) = shop_with_zones().await;
    let ada = shop.shopper();
    let (earlier, cart) = (cart_of(&shop, &ada, "10.00").await, cart_of(&shop, &ada, "10.00").await);
    let order = |total| CheckoutCart { expected_total: Some(eur(total)), ..to("DE") };
    shop.carts.checkout(&ada, earlier.id, order("14.90")).await.expect("begun, and the rate is cached");
    shop.pricing.set_destination(&admin, GERMANY, rate("5.90", "19", true)).await.expect("set");
    let refused = shop.carts.checkout(&ada, cart.id, order("14.90")).await.expect_err("refused");
    assert_eq!(refused.code, "cart_changed");
    assert!(refused.message.contains("15.90 EUR"), "{}", refused.message);
    shop.carts.checkout(&ada, cart.id, order("15.90")).await.expect("begun");
}

#[tokio::test]
async fn concurrent_checkouts_to_two_countries_each_pay_their_own_rate() {
    let (shop, _) = shop_with_zones().await;
    for _ in 0..5 {
        let ada = shop.shopper();
        let cart = cart_of(&shop, &ada, "10.00").await;
        let results =
            join_all(["US", "DE", "US", "DE"].map(|country| shop.carts.checkout(&ada, cart.id, to(country)))).await;
        let begun: Vec<_> = results.iter().flatten().collect();
        assert!(begun.len() == 2 && begun[0] == begun[1], "one order: {results:?}");
        assert!(
            results.iter().filter_map(|it| it.as_ref().err()).all(|error: &Error| error.code == "cart_has_open_order")
        );
        let total = if begun[0].shipping_address.country_code == "DE" { "14.90" } else { "27.22" };
        assert_eq!(begun[0].total, eur(total));
    }
}

#[tokio::test]
async fn admins_manage_shipping_zones_and_anyone_can_read_them() {
    let (shop, admin) = shop_with_zones().await;
    let (http, anonymous) = (shop.over_http().await, shop.anonymous());
    let keyed = with_key(&admin, "austria");
    let set = http.set_destination(&keyed, Region::Country(*b"AT"), rate("9.90", "20", true)).await.expect("set");
    let again = http.set_destination(&keyed, Region::Country(*b"AT"), rate("9.90", "20", true)).await;
    assert_eq!(again.expect("the same response"), set);
    let listed = http.destinations(&anonymous).await.expect("public");
    let regions: Vec<String> = listed.iter().map(|found| found.country_code.to_string()).collect();
    assert_eq!((regions, &listed[0]), (["AT", "DE", "*"].map(str::to_owned).to_vec(), &set));

    let keyed = with_key(&admin, "elsewhere");
    for _ in 0..2 {
        http.remove_destination(&keyed, Region::Elsewhere, Currency::EUR).await.expect("a repeated removal succeeds");
    }
    let gone = http.remove_destination(&admin, Region::Elsewhere, Currency::EUR).await;
    assert_eq!(refusal(gone), "destination_not_found");
    let refused = http.set_destination(&shop.shopper(), GERMANY, rate("0", "0", true)).await.expect_err("refused");
    assert_eq!(refused.status.as_u16(), 403);
    assert_eq!(refusal(http.set_destination(&admin, GERMANY, rate("-1", "0", true)).await), "validation_failed");

    let db = shop.database.read().await.expect("connected");
    let entries = db.query("SELECT action, reason FROM operator_acts ORDER BY id", &[]).await.expect("read");
    let event: Vec<(String, String)> = entries.iter().map(|entry| (entry.get("action"), entry.get("reason"))).collect();
    assert_eq!(event[0].1, "DE: 4.90 EUR, free shipping from 50.00 EUR, 19 % tax included");
    assert_eq!((event.len(), event[3].clone()), (4, ("destination.remove".to_owned(), "*, EUR".to_owned())));
}
