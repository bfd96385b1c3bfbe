//! Tests of the client's types. As unit tests, they would compile the whole crate a second time.

use domain::{Currency, Money};
use garde::Validate;
use products_client::{
    ContentUnit, CreateProduct, MAX_DESCRIPTION_CHARS, MAX_IMAGES, NetContent, Precondition, ProductOption,
    UpdateProduct,
};

fn euros(amount: &str) -> Money {
    Money::parse(amount, Currency::EUR).unwrap()
}

#[test]
fn null_and_absent_are_told_apart() {
    let change: UpdateProduct = serde_json::from_str(r#"{"description": null, "name": "Tea"}"#).unwrap();
    assert_eq!(change, UpdateProduct { description: Some(None), name: Some("Tea".into()), ..Default::default() });
    assert_eq!(serde_json::to_string(&change).unwrap(), r#"{"name":"Tea","description":null}"#);
}

#[test]
fn a_request_without_new_fields_serialises_as_released() {
    let json = serde_json::to_value(CreateProduct::new("Tea", "T", euros("1.00"))).unwrap();
    let mut fields: Vec<_> = json.as_object().unwrap().keys().collect();
    fields.sort();
    assert_eq!(fields, ["name", "price", "sku", "stock_quantity"]);
}

#[test]
fn values_are_checked() {
    let good = CreateProduct {
        image_url: Some("/images/cof-1.svg".into()),
        images: vec!["/images/cof-1-detail.svg".into()],
        slug: Some("抹茶-2".into()),
        ..CreateProduct::new("Espresso", "Tyre 700/28 - Black", euros("9.90"))
    };
    assert!(good.validate().is_ok());
    let options = |names: &[&str]| Some(names.iter().map(|name| ProductOption::new(*name, "x")).collect());
    let bad = [
        CreateProduct { name: "  ".into(), ..good.clone() },
        CreateProduct { name: "x".repeat(201), ..good.clone() },
        CreateProduct { sku: String::new(), ..good.clone() },
        CreateProduct { sku: " a".into(), ..good.clone() },
        CreateProduct { sku: "a\nb".into(), ..good.clone() },
        CreateProduct { price: euros("-0.01"), ..good.clone() },
        CreateProduct { price: euros("100000000.01"), ..good.clone() },
        CreateProduct { stock_quantity: -1, ..good.clone() },
        CreateProduct { image_url: Some("javascript:alert(1)".into()), ..good.clone() },
        CreateProduct { image_url: Some("//evil.example/a.png".into()), ..good.clone() },
        CreateProduct { images: vec!["data:text/html,x".into()], ..good.clone() },
        CreateProduct { images: vec!["/a.png".into(); MAX_IMAGES + 1], ..good.clone() },
        CreateProduct { tax_class: Some("x".repeat(101)), ..good.clone() },
        CreateProduct { tax_class: Some("a\nb".into()), ..good.clone() },
        CreateProduct { slug: Some("a/b".into()), ..good.clone() },
        CreateProduct { options: options(&["Size", "size"]), ..good.clone() },
        CreateProduct { options: options(&["a", "b", "c", "d"]), ..good.clone() },
    ];
    for product in bad {
        assert!(product.validate().is_err(), "{product:?}");
    }
    let blank = UpdateProduct { name: Some(" ".into()), ..Default::default() };
    let long = Some(Some("x".repeat(MAX_DESCRIPTION_CHARS + 1)));
    let long = UpdateProduct { description: long, ..Default::default() };
    let script = UpdateProduct { image_url: Some(Some("data:text/html,x".into())), ..Default::default() };
    let scripts = UpdateProduct { images: Some(vec!["javascript:1".into()]), ..Default::default() };
    for change in [blank, long, script, scripts] {
        assert!(change.validate().is_err(), "{change:?}");
    }
}

#[test]
fn an_etag_round_trips_as_a_precondition() {
    assert_eq!(Precondition::parse("\"7.12\""), Some(Precondition::Representation(7, 12)));
    assert_eq!(Precondition::parse(" * "), Some(Precondition::Exists));
    for header in ["7", "W/\"7.1\"", "\"abc\"", "\"\"", ""] {
        assert_eq!(Precondition::parse(header), None, "{header}");
    }
    let (version, representation) = (Precondition::Version(3), Precondition::Representation(3, 0));
    let any_of = Precondition::AnyOf(vec![version.clone(), representation.clone()]);
    assert_eq!(Precondition::parse("\"3\",W/\"7.1\", \"a,b\", \"3.0\""), Some(any_of.clone()));
    for seen in [version, representation, Precondition::Exists, any_of] {
        assert_eq!(Precondition::parse(&seen.header()), Some(seen));
    }
}

#[test]
fn unit_prices_are_per_base_unit_and_rounded_half_up() {
    for (price, currency, amount, unit, expected) in [
        ("8.90", "EUR", "250", ContentUnit::G, ("35.60", ContentUnit::Kg)),
        ("9.99", "EUR", "750", ContentUnit::Ml, ("13.32", ContentUnit::L)),
        ("0.05", "EUR", "2", ContentUnit::Item, ("0.03", ContentUnit::Item)),
        ("1000", "JPY", "0.72", ContentUnit::L, ("1389", ContentUnit::L)),
    ] {
        let price = Money::parse(price, currency.parse().unwrap()).unwrap();
        let (price, unit) = NetContent { amount: amount.parse().unwrap(), unit }.unit_price(price).unwrap();
        assert_eq!((price.amount().as_str(), unit), expected);
    }
}
