//! Unit tests of the cart rules.

mod taxation;

use std::collections::HashSet;

use cart_client::payment_terms::with_payment_terms;
use cart_client::shipping::ShippingMethod;
use cart_client::{Destination, Rate, Region};
use domain::{Address, CartItemId, Percent};
use proptest::prelude::*;
use uuid::Uuid;

use super::*;
use crate::catalogue::CatalogueProduct;
use crate::pricing::shipping::tariff::AppTerms;
use crate::pricing::taxes::TaxTable;

fn product(number: u8, minor: i64) -> CatalogueProduct {
    CatalogueProduct {
        id: ProductId(Uuid::from_u128(u128::from(number))),
        name: format!("Tea {number}"),
        sku: format!("T-{number}"),
        price: Money::from_minor(minor, Currency::EUR).unwrap(),
        image_url: None,
        version: 1,
        deleted: false,
        rules: Default::default(),
    }
}

fn cart_of(lines: &[(u8, i64, i32)]) -> StoredCart {
    let mut cart = StoredCart::new(CartId::new(), None, Currency::EUR);
    for (number, minor, quantity) in lines {
        cart.add(&product(*number, *minor), *quantity, &[]).unwrap();
    }
    cart
}

fn to_london() -> CheckoutCart {
    let address = serde_json::json!({"full_name": "Ada", "line1": "Street 1", "city": "London",
        "postal_code": "SW1Y 4JH", "country_code": "GB"});
    serde_json::from_value(serde_json::json!({"payment_method": "pm_card_visa", "shipping_address": address})).unwrap()
}

/// A zone that ships for 4.90 EUR, and for free from 50 EUR.
fn zone(country_code: Region, tax_percent: Percent, tax_included: bool) -> Zone {
    let euros = |minor| Money::from_minor(minor, Currency::EUR).unwrap();
    let rate = Rate {
        shipping: euros(490),
        free_from: Some(euros(5_000)),
        tax_percent,
        tax_included,
        shipping_tax: None,
        shipping_excludes_tax: None,
        shipping_tax_class: None,
        tax_category: None,
        exemption_reason: None,
    };
    let id = Uuid::now_v7();
    let method = serde_json::json!({"id": id, "country_code": country_code, "is_default": true, "pickup": false,
        "price": rate.shipping, "free_from": rate.free_from});
    let method: ShippingMethod = serde_json::from_value(method).unwrap();
    Zone {
        id,
        destination: Destination {
            country_code,
            rate,
            taxed_by_rates: false,
            has_surcharges: false,
            is_local: false,
            zone_id: None,
            zone_name: None,
            updated_at: chrono::Utc::now(),
        },
        methods: vec![method],
        left_zone_id: None,
    }
}

fn snapshot(cart: &StoredCart, zones: &[Zone]) -> Result<CartCheckoutInitiated, Error> {
    let (taxes, shop, rates) =
        (&TaxTable::default(), &shop_settings::Shop::default(), &domain::ExchangeRates::default());
    cart.snapshot(
        UserId::new(),
        to_london(),
        Tariff { zones, taxes, shop, rates, apps: AppTerms::NONE, has_tax_app: false, currency: Currency::EUR },
        &[],
    )
}

/// Returns shipping, added tax, included tax and total of a cart with one unit, shipped to London.
fn due(zone: Zone, minor: i64) -> Result<[String; 4], Error> {
    let checkout = snapshot(&cart_of(&[(1, minor, 1)]), &[zone])?;
    let due = checkout.due();
    Ok([due.shipping_total, due.tax_total, due.included_tax, checkout.total].map(Money::amount))
}

#[test]
fn a_zone_charges_shipping_and_tax() {
    let due = |percent: &str, included, minor| due(zone(Region::GB, percent.parse().unwrap(), included), minor);
    assert_eq!(due("0", true, 4_999).unwrap(), ["4.90", "0.00", "0.00", "54.89"]);
    assert_eq!(due("0", true, 5_000).unwrap(), ["0.00", "0.00", "0.00", "50.00"]);
    assert_eq!(due("19", true, 1_414).unwrap(), ["4.90", "0.00", "3.04", "19.04"]);
    assert_eq!(due("8.875", false, 1_000).unwrap(), ["4.90", "1.32", "0.00", "16.22"]);
    assert_eq!(due("50", false, 11).unwrap(), ["4.90", "2.51", "0.00", "7.52"], "half a cent is rounded up");
    assert_eq!(due("19", false, Money::MAX_MINOR).unwrap_err().code, "total_too_large");
}

#[test]
fn a_method_for_listed_classes_refuses_other_carts() {
    let shipping = |details: ProductDetails| {
        let mut zone = zone(Region::GB, Percent::ZERO, true);
        let surcharges = serde_json::json!({"listed_classes_only": true,
            "classes": [{"shipping_class": "Bulky", "price": {"amount": "49.00", "currency": "EUR"}}]});
        zone.methods[0].terms.surcharges = Some(serde_json::from_value(surcharges).unwrap());
        let checkout = snapshot(&with_details(cart_of(&[(1, 100, 1)]), details), &[zone]);
        checkout.map_or_else(|error| error.code.to_string(), |it| it.due().shipping_total.amount())
    };
    let class = |name: &str| ProductDetails { shipping_class: Some(name.to_owned()), ..ProductDetails::default() };
    let download = ProductDetails { needs_no_shipping: true, ..ProductDetails::default() };
    let refused = "shipping_method_unavailable";
    assert_eq!(
        [class("bulky"), class("small"), ProductDetails::default(), download].map(shipping),
        ["53.90", refused, refused, "0.00"]
    );
}

#[test]
fn a_stored_uk_zone_serves_gb() {
    assert!(due(zone(Region::UK, Percent::ZERO, true), 100).is_ok());
    let elsewhere = due(zone(Region::Country(*b"IE"), Percent::ZERO, true), 100);
    assert_eq!(elsewhere.unwrap_err().code, "destination_not_served");
}

#[test]
fn merging_keeps_each_code_once_up_to_the_limit() {
    let with =
        |codes: &[&str]| StoredCart { codes: codes.iter().map(|&code| code.to_owned()).collect(), ..cart_of(&[]) };
    let merged = with(&["A", "B", "C"]).merged_with(&with(&["a", "D", "E", "F"])).unwrap();
    assert_eq!(merged.codes, ["A", "B", "C", "D", "E"]);
}

fn check_sums(cart: &Cart) {
    let mut total = 0;
    for item in &cart.items {
        assert!((1..=MAX_QUANTITY).contains(&item.quantity), "{item:?}");
        assert_eq!(item.line_total.minor(), item.unit_price.minor() * i64::from(item.quantity));
        total += item.line_total.minor();
    }
    assert_eq!(cart.total.minor(), total);
    assert_eq!(cart.item_count, cart.items.iter().map(|item| i64::from(item.quantity)).sum::<i64>());
    let products: HashSet<ProductId> = cart.items.iter().map(|item| item.product_id).collect();
    assert_eq!(products.len(), cart.items.len(), "one line per product");
}

#[derive(Debug, Clone)]
enum Step {
    Add(u8, i64, i32),
    Set(usize, i32),
    Remove(usize),
    Clear,
}

fn step() -> impl Strategy<Value = Step> {
    prop_oneof![
        6 => (0..8_u8, 0..100_000_i64, 1..=MAX_QUANTITY).prop_map(|(product, minor, quantity)| Step::Add(product, minor, quantity)),
        3 => (0..8_usize, 1..=MAX_QUANTITY).prop_map(|(line, quantity)| Step::Set(line, quantity)),
        2 => (0..8_usize).prop_map(Step::Remove),
        1 => Just(Step::Clear),
    ]
}

proptest! {
    #[test]
    fn totals_are_correct_after_any_sequence_of_changes(steps in prop::collection::vec(step(), 0..40)) {
        let mut cart = cart_of(&[]);
        for step in steps {
            let mut next = cart.clone();
            let line = |index: usize| next.cart.items.get(index).map_or(CartItemId(Uuid::nil()), |item| item.id);
            let done = match step {
                Step::Add(number, minor, quantity) => next.add(&product(number, minor), quantity, &[]).map(drop),
                Step::Set(index, quantity) => { let id = line(index); next.set_quantity(id, quantity, None).map(drop) }
                Step::Remove(index) => { let id = line(index); next.remove(id) }
                Step::Clear => next.clear(),
            };
            // A refused change is never stored.
            if done.is_ok() {
                cart = next;
            }
            check_sums(&cart.cart);
        }
    }

    #[test]
    fn lower_prices_never_raise_an_amount_and_the_amounts_add_up(
        lines in prop::collection::btree_map(0..6_u8, (0..5_000_i64, 0..5_000_i64, 1..4_i32), 1..6),
        thousandths in 0..30_000_u32,
        tax_included: bool,
        has_rate: bool,
    ) {
        let euros = |minor| Money::from_minor(minor, Currency::EUR).unwrap();
        let tax_percent = Percent::from_thousandths(thousandths).unwrap();
        let zones = [zone(Region::Elsewhere, tax_percent, tax_included)];
        let cart = cart_of(&Vec::from_iter(lines.iter().map(|(number, line)| (*number, line.0, line.2))));
        let mut agreed = snapshot(&cart, &zones).unwrap();
        prop_assert_eq!(&agreed.breakdown, &None, "a plain checkout has the fields of earlier releases");
        let rate = agreed.tax_rate.unwrap();
        agreed.tax_rate = has_rate.then_some(rate);
        let price = |(number, line): (&u8, &(i64, i64, i32))| {
            ProductPrice { product_id: product(*number, 0).id, unit_price: euros(line.1), surcharges: Vec::new()}
        };

        let lowered = with_lower_prices(&agreed, &Vec::from_iter(lines.iter().map(price))).unwrap();

        let subtotal: i64 = lines.values().map(|(old, new, quantity)| old.min(new) * i64::from(*quantity)).sum();
        let charged: i64 = lowered.lines.iter().map(|line| line.unit_price.minor() * i64::from(line.quantity)).sum();
        let due = lowered.due();
        prop_assert_eq!(charged, subtotal);
        prop_assert_eq!(due.shipping_total, agreed.due().shipping_total);
        prop_assert_eq!(lowered.total.minor(), subtotal + due.shipping_total.minor() + due.tax_total.minor());
        prop_assert!(lowered.total.minor() <= agreed.total.minor());
        let (base, rate) = (subtotal + due.shipping_total.minor(), i64::from(thousandths));
        let whole = if tax_included { 100_000 + rate } else { 100_000 };
        let exact = (2 * base * rate + whole) / (2 * whole);
        prop_assert!((due.tax_total.minor() + due.included_tax.minor() - exact).abs() <= i64::from(!has_rate));
    }

    #[test]
    fn merging_loses_nothing(
        one in prop::collection::btree_map(0..12_u8, (0..10_000_i64, 1..=MAX_QUANTITY), 0..12),
        other in prop::collection::btree_map(0..12_u8, (0..10_000_i64, 1..=MAX_QUANTITY), 0..12),
    ) {
        let lines = |map: &std::collections::BTreeMap<u8, (i64, i32)>| {
            cart_of(&map.iter().map(|(number, (minor, quantity))| (*number, *minor, *quantity)).collect::<Vec<_>>())
        };
        let wanted = |number| [&one, &other].iter().filter_map(|map| map.get(&number)).map(|line| line.1).sum::<i32>();
        let merged = lines(&one).merged_with(&lines(&other));
        if (0..12).any(|number| wanted(number) > MAX_QUANTITY) {
            prop_assert_eq!(merged.unwrap_err().code, "quantity_too_large");
            return Ok(());
        }
        let merged = merged.unwrap();
        check_sums(&merged.cart);
        for number in 0..12 {
            let id = product(number, 0).id;
            let found = merged.cart.items.iter().find(|item| item.product_id == id).map_or(0, |item| item.quantity);
            prop_assert_eq!(found, wanted(number));
        }
    }
}

#[test]
fn incompatible_carts_are_not_merged() {
    let many = |from: u8, to: u8| cart_of(&(from..to).map(|number| (number, 100, 1)).collect::<Vec<_>>());
    assert_eq!(many(0, 60).merged_with(&many(50, 100)).unwrap().cart.items.len(), 100);
    assert_eq!(many(0, 60).merged_with(&many(60, 101)).unwrap_err().code, "cart_full");
    let mut yen = StoredCart::new(CartId::new(), None, Currency::EUR);
    let price = Money::parse("500", "JPY".parse().unwrap()).unwrap();
    yen.add(&CatalogueProduct { price, ..product(1, 1) }, 1, &[]).unwrap();
    assert_eq!(many(0, 2).merged_with(&yen).unwrap_err().code, "currency_mismatch");
    assert_eq!(many(0, 0).merged_with(&yen).unwrap().cart.total, price);
}

#[test]
fn adding_units_updates_the_line_to_the_current_price() {
    let mut cart = cart_of(&[(1, 500, 2)]);
    let item = cart.add(&product(1, 600), 1, &[]).unwrap();
    assert_eq!((item.quantity, item.unit_price.minor(), cart.cart.total.minor()), (3, 600, 1800));
    let changed = cart.set_quantity(item.id, 1, None).unwrap();
    assert_eq!(changed.unit_price.minor(), 600, "a new quantity does not change the price");
}

#[test]
fn a_line_takes_a_new_price_in_the_currency_of_its_cart() {
    let mut cart = cart_of(&[(1, 500, 2)]);
    let line = cart.cart.items[0].id;
    let changed = cart.set_quantity(line, 2, Some(product(1, 600).price)).unwrap();
    assert_eq!((changed.quantity, changed.unit_price.minor(), cart.cart.total.minor()), (2, 600, 1200));
    let yen = Money::parse("500", "JPY".parse().unwrap()).unwrap();
    assert_eq!(cart.set_quantity(line, 2, Some(yen)).unwrap_err().code, "currency_mismatch");
}

#[test]
fn an_overflowing_total_is_rejected() {
    let mut cart = cart_of(&[]);
    let refused = cart.add(&product(1, Money::MAX_MINOR), 2, &[]).unwrap_err();
    assert_eq!(refused.code, "total_too_large");
}

#[test]
fn the_checkout_result_depends_on_the_cart_status() {
    let user = UserId::new();
    let order = OrderId::new();
    let of = |status, order_id, user_id| {
        let mut cart = cart_of(&[(1, 100, 1)]);
        (cart.cart.status, cart.order_id, cart.cart.user_id) = (status, order_id, user_id);
        cart
    };
    let code = |cart: StoredCart| cart.checkout(user).unwrap_err().code.into_owned();
    for owner in [None, Some(user)] {
        assert_eq!(of(CartStatus::Active, None, owner).checkout(user).unwrap(), Checkout::Begin);
        assert_eq!(of(CartStatus::Abandoned, None, owner).checkout(user).unwrap(), Checkout::Begin);
    }
    let begun = of(CartStatus::CheckingOut, Some(order), Some(user));
    assert_eq!(begun.checkout(user).unwrap(), Checkout::Begun(order));
    assert_eq!(code(of(CartStatus::Ordered, Some(order), Some(user))), "cart_already_ordered");
    let empty = StoredCart::new(CartId::new(), Some(user), Currency::EUR);
    assert_eq!(code(empty), "cart_empty");
    for status in CartStatus::ALL {
        assert_eq!(code(of(status, Some(order), Some(UserId::new()))), "cart_not_found");
    }
}

#[test]
fn only_its_own_order_can_change_a_cart_in_checkout() {
    let (current, earlier) = (OrderId::new(), OrderId::new());
    for status in CartStatus::ALL {
        for order_id in [Some(current), Some(earlier), None] {
            let cart = CartState { cart_id: CartId::new(), status, order_id, version: 4 };
            let applies = status == CartStatus::CheckingOut && order_id == Some(current);

            let mut confirmed = cart.clone();
            assert_eq!(confirmed.confirm(current), applies);
            let ordered = CartState { status: CartStatus::Ordered, version: 5, ..cart.clone() };
            assert_eq!(confirmed, if applies { ordered } else { cart.clone() });

            let mut reopened = cart.clone();
            assert_eq!(reopened.reopen(current), applies);
            let active = CartState { status: CartStatus::Active, order_id: None, version: 5, ..cart.clone() };
            assert_eq!(reopened, if applies { active } else { cart });
        }
    }
}

#[test]
fn the_address_is_normalised_before_it_is_stored() {
    let address = Address {
        full_name: " Ada ".to_owned(),
        company: None,
        line1: "Street 1".to_owned(),
        line2: Some("  ".to_owned()),
        city: "London".to_owned(),
        region_code: None,
        postal_code: " N1 ".to_owned(),
        country_code: "gb".to_owned(),
        phone: Some(" 123 ".to_owned()),
    };
    let tidied = address.tidy();
    assert_eq!((tidied.full_name.as_str(), tidied.line2, tidied.postal_code.as_str()), ("Ada", None, "N1"));
    assert_eq!((tidied.country_code.as_str(), tidied.phone.as_deref()), ("GB", Some("123")));
}

fn with_details(mut cart: StoredCart, details: ProductDetails) -> StoredCart {
    cart.details.insert(cart.cart.items[0].product_id, details);
    cart
}

fn gift_card() -> ProductDetails {
    ProductDetails { tax_class: Some(domain::GIFT_CARD_TAX_CLASS.to_owned()), ..ProductDetails::default() }
}

fn britain() -> Zone {
    zone("GB".parse().unwrap(), "20".parse().unwrap(), true)
}

fn ordered(cart: &StoredCart, zone: Zone) -> Result<CartCheckoutInitiated, Error> {
    snapshot(cart, &[zone])
}

#[test]
fn a_key_that_reads_like_an_input_is_refused() {
    use domain::{MetadataChange, ProductInput};
    let mut mug = product(1, 1_200);
    let surcharge = Money::from_minor(300, Currency::EUR).ok();
    let input = ProductInput { key: "text_1".into(), label: "Engraving".into(), surcharge, ..Default::default() };
    let mut older = cart_of(&[]);
    older.add(&mug, 1, &[MetadataChange::set("Engraving", "Anna")]).unwrap();
    mug.rules.inputs = vec![input];
    let add = |key: &str| cart_of(&[]).add(&mug, 1, &[MetadataChange::set(key, "Anna")]);
    for key in ["Engraving", "engraving", " ENGRAVING: ", "En\u{200b}gravíng", "Ｅngraving", "Text 1"] {
        assert_eq!(add(key).unwrap_err().fields[0].field, "metadata", "{key}");
    }
    assert_eq!(["text_1", "gift_note"].map(|key| add(key).unwrap().unit_price.minor()), [1_500, 1_200]);

    let older = with_details(older, ProductDetails { rules: mug.rules.clone(), ..ProductDetails::default() });
    assert_eq!(ordered(&older, britain()).unwrap_err().code, "item_inputs_changed");
}

#[test]
fn an_order_buys_up_to_twenty_gift_cards_without_tax_or_shipping() {
    let buy = |quantity| ordered(&with_details(cart_of(&[(1, 100, quantity)]), gift_card()), britain());
    let breakdown = buy(20).unwrap().breakdown.unwrap();
    assert_eq!((breakdown.total.minor(), breakdown.tax_lines.len(), breakdown.requires_shipping()), (2_000, 0, false));
    assert_eq!(buy(21).unwrap_err().code, "too_many_gift_cards");
}

#[test]
fn a_gift_card_in_another_currency_is_debited_at_the_shops_rate_and_buys_no_cards() {
    let kronor = |minor| Money::from_minor(minor, "SEK".parse().unwrap()).unwrap();
    let rate = domain::SellerRate { currency: Currency::EUR, rate: 11.into() };
    let rates = domain::ExchangeRates::from_iter([(kronor(0).currency(), rate)]);
    let (id, proof) = (domain::GiftCardId::new(), uuid::Uuid::nil());
    let card = domain::GiftCardUse { id, proof, amount: kronor(220_000), debit: Some(kronor(1)) };
    let pay = |cart: &StoredCart| {
        let checkout = CartCheckoutInitiated { gift_cards: vec![card], ..ordered(cart, britain()).unwrap() };
        with_payment_terms(checkout, &shop_settings::Shop::default(), None, &rates)
    };
    let tea = cart_of(&[(1, 10_000, 1)]);
    assert_eq!(pay(&tea).unwrap().gift_cards[0].debit, Some(kronor(110_000)));
    assert_eq!(pay(&with_details(tea, gift_card())).unwrap_err().code, "gift_card_currency");
}

#[test]
fn gift_cards_leave_nothing_or_the_minimum_charge_also_after_a_price_falls() {
    let cents = |minor| Money::from_minor(minor, Currency::EUR).unwrap();
    let unpaid = ordered(&cart_of(&[(1, 10_000, 1)]), britain()).unwrap();
    let pay = |balances: [i64; 2]| {
        let card = |minor| domain::GiftCardUse {
            id: domain::GiftCardId::new(),
            proof: uuid::Uuid::nil(),
            amount: cents(minor),
            debit: None,
        };
        let (gift_cards, minimum_charge) = (balances.map(card).to_vec(), Some(cents(50)));
        let checkout = CartCheckoutInitiated { gift_cards, minimum_charge, ..unpaid.clone() };
        with_payment_terms(checkout, &shop_settings::Shop::default(), None, &domain::ExchangeRates::default()).unwrap()
    };
    let shares = |checkout: CartCheckoutInitiated| [0, 1].map(|at| checkout.gift_cards[at].amount.minor());
    assert_eq!(shares(pay([9_000, 1_200])), [9_000, 1_000]);
    assert_eq!(shares(pay([9_000, 970])), [9_000, 950]);
    assert_eq!(shares(pay([9_980, 10])), [9_950, 0]);
    let lower = domain::ProductPrice {
        product_id: unpaid.lines[0].product_id,
        unit_price: cents(9_510),
        surcharges: Vec::new(),
    };
    let lowered = ::pricing::with_lower_prices(&pay([9_000, 500]), &[lower]).unwrap();
    assert_eq!(shares(lowered), [9_000, 460]);
}

#[test]
fn paying_later_depends_on_delivery_country_total_and_goods() {
    let methods = |cart: &StoredCart, zone: Zone, country: &str| {
        let max_total = Some(Money::from_minor(10_000, Currency::EUR).unwrap());
        let cash_on_delivery =
            shop_settings::CashOnDelivery { enabled: true, country_codes: vec![country.to_owned()], max_total };
        let shop = shop_settings::Shop { cash_on_delivery, pay_at_pickup: true, ..Default::default() };
        let checkout = ordered(cart, zone).unwrap();
        let passes = |method: &&str| {
            let checkout = CartCheckoutInitiated { payment_method: (*method).to_owned(), ..checkout.clone() };
            with_payment_terms(checkout, &shop, None, &domain::ExchangeRates::default()).is_ok()
        };
        ["cash_on_delivery", "pay_at_pickup"].into_iter().filter(passes).collect::<String>()
    };
    let pickup = || {
        let mut zone = britain();
        zone.methods[0].terms.pickup = true;
        zone
    };
    let tea = cart_of(&[(1, 10_000, 1)]);
    assert_eq!(methods(&tea, britain(), "GB"), "cash_on_delivery");
    assert_eq!(methods(&tea, pickup(), "GB"), "pay_at_pickup");
    assert_eq!(methods(&tea, britain(), "DE"), "");
    assert_eq!(methods(&cart_of(&[(1, 10_001, 1)]), britain(), "GB"), "");
    let download = with_details(tea, ProductDetails { needs_no_shipping: true, ..ProductDetails::default() });
    for cart in [download, with_details(cart_of(&[(1, 100, 1), (2, 100, 1)]), gift_card())] {
        assert_eq!([methods(&cart, britain(), "GB"), methods(&cart, pickup(), "GB")], ["", ""]);
    }
}
