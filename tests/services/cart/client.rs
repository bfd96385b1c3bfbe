//! Tests of the client's types. As unit tests, they would compile the whole crate a second time.

use cart_client::order_edits::EditTerms;
use cart_client::quotes::{CodeStatus, below_quantity, below_subtotal};
use cart_client::{Rate, Region};
use domain::Money;
use garde::Validate;
use service::Error;

#[test]
fn a_region_is_a_country_or_everywhere_else() {
    for (text, shown) in [("DE", "DE"), ("gb", "GB"), ("*", "*")] {
        assert_eq!(text.parse::<Region>().unwrap().to_string(), shown);
    }
    for text in ["", "D", "DEU", "Ö", "1E", "**"] {
        assert!(text.parse::<Region>().is_err(), "{text}");
    }
}

#[test]
fn a_rate_is_in_one_currency_and_takes_nothing_back() {
    let rate = |shipping: &str, free_from: &str| {
        let json = serde_json::json!({"tax_percent": "19", "tax_included": true,
            "shipping": {"amount": shipping, "currency": "EUR"},
            "free_from": {"amount": "50", "currency": free_from}});
        serde_json::from_value::<Rate>(json).unwrap().validate()
    };
    assert!(rate("4.90", "EUR").is_ok());
    assert!(rate("-4.90", "EUR").is_err());
    assert!(rate("4.90", "USD").is_err());
}

#[test]
fn the_context_must_be_an_object() {
    let read = |context| json::from_str::<EditTerms>(&format!(r#"{{"context": {context}, "variants": []}}"#));
    assert!(read(r#"{"home_vat": true}"#).unwrap().context.home_vat);
    for list in ["[]", "[[]]"] {
        assert!(read(list).unwrap_err().to_string().contains("invalid type: sequence"));
    }
}

#[test]
fn a_refused_code_has_the_minimum_of_its_error() {
    let code = "BUY at least 9 MUGS";
    let minimums = |error: Error| CodeStatus::refused(code, &error).map(|it| (it.min_subtotal, it.min_quantity));
    let thirty = Money::parse("30.00", domain::Currency::EUR).unwrap();
    assert_eq!(minimums(below_subtotal(code, thirty)), Some((Some(thirty), None)));
    assert_eq!(minimums(below_quantity(code, 3)), Some((None, Some(3))));
    assert_eq!(minimums(Error::conflict("discount_expired", code)), Some((None, None)));
    assert_eq!(minimums(Error::conflict("cart_not_active", code)), None);
}
