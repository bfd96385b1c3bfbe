//! Tests of the places that a method serves, from the merchant's text to the address.

use cart_client::Region;
use cart_client::shipping::ShippingTerms;
use cart_client::taxes::Place;
use serde_json::{Value, from_value, json};
use service::Error;

fn terms(zone: &str, mut places: Value) -> Result<ShippingTerms, Error> {
    (places["pickup"], places["price"]) = (json!(false), json!(domain::Money::zero("EUR".parse().unwrap())));
    let zone: Vec<Region> = zone.split(' ').map(|code| code.parse().unwrap()).collect();
    let checked = from_value::<ShippingTerms>(places).unwrap().with_checked_places(&zone, None)?;
    assert_eq!(checked.clone().with_checked_places(&zone, None).unwrap(), checked, "saving again changes nothing");
    Ok(checked)
}

/// Takes `country/region/postal code`.
fn serves(terms: &ShippingTerms, place: &str) -> bool {
    let mut parts = place.split('/');
    let country_code = parts.next().unwrap().parse().unwrap();
    let mut next = || parts.next().filter(|part| !part.is_empty()).map(str::to_owned);
    terms.serves(&Place { country_code, region_code: next(), postal_code: next(), city: None })
}

#[test]
fn a_pattern_respects_the_two_parts_of_a_postal_code() {
    for (zone, pattern, inside, outside) in [
        ("GB", "PH42*", "GB//PH42 4RL,GB//ph424rl,GB//PH42", "GB//PH4 2AA,GB//PH42AA,GB"),
        ("GB", "PH4*", "GB//PH4 2AA,GB//PH42 4RL", "GB//PH5 2AA"),
        ("GB", "ph4 *", "GB//PH42AA", "GB//PH42 4RL"),
        ("GB", "PH4 2*", "GB//PH4 2AA", "GB//PH42 4RL,GB//PH4 1AA"),
        ("GB", "PH4 2A*", "GB//PH4 2AA", "GB//PH4 2BA"),
        ("GB", "PH42 4*", "GB//PH42 4RL", "GB//PH42 1RL"),
        ("GB", "SW1 *", "GB//SW1A 1AA", "GB//SW11 1AA"),
        ("GB", "SW1A 1*", "GB//SW1A1AA", "GB//SW1A 2AA"),
        ("GB", "PH41...PH44", "GB//PH43 4RN", "GB//PH4 3AA"),
        ("GB", "PA1 ... PA9", "GB//PA2 0AA", "GB//PA20 0AA"),
        ("GB", "PH4 1*...PH4 3*", "GB//PH4 2AA", "GB//PH42 4RL"),
        ("GG", "GY10*", "GG//GY10 1SA", "GG//GY1 0AA"),
        ("IM", "IM99*", "IM//IM99 1AA", "IM//IM9 9AA"),
        ("GB JE", "JE2 *", "JE//JE2 3AB,GB//JE2 3AB", "JE//JE3 3AB"),
        ("NL", "1012 A*", "NL//1012AB", "NL//1012 BA"),
        ("CA", "K1A 0*", "CA//k1a0b1", "CA//K1A 1B1"),
        ("US", "90210", "US//90210-1234", "US//90211"),
        ("AT CH", "10*", "AT//1010,CH//CH-1003", "AT//2010"),
        ("AT CH", "CH-10*", "CH//1003", "AT//1010"),
        ("*", "NO-9170...9178", "NO//9171", "DK//9171,*"),
    ] {
        let only = terms(zone, json!({"postal_codes": [pattern]})).unwrap();
        let except = terms(zone, json!({"excluded_postal_codes": [pattern]})).unwrap();
        for (places, is_inside) in [(inside, true), (outside, false)] {
            for place in places.split(',') {
                assert_eq!(
                    [serves(&only, place), serves(&except, place)],
                    [is_inside, !is_inside],
                    "{pattern} {place}"
                );
            }
        }
    }
}

#[test]
fn a_region_is_named_or_follows_from_the_postal_code() {
    let islands = terms("US", json!({"regions": ["hawaii", "US-AK", "HI", " "], "excluded_postal_codes": ["967*"]}));
    let (islands, mainland) = (islands.unwrap(), terms("US", json!({"excluded_regions": ["HI"]})).unwrap());
    assert_eq!(islands.regions, ["HI", "AK"]);
    for (place, expected) in [
        ("US/Hawaii", [true, false]),
        ("US//96813", [true, false]),
        ("US/HI/96720", [false, false]),
        ("US/CA/96813", [true, false]),
        ("US/CA/90210", [false, true]),
        ("US", [false, true]),
    ] {
        assert_eq!([serves(&islands, place), serves(&mainland, place)], expected, "{place}");
    }
    let california = terms("US", json!({"regions": ["CA"]})).unwrap();
    assert_eq!([serves(&california, "US/CA/90210"), serves(&california, "US/CA/96813")], [true, false]);
    let west = terms("AU US", json!({"regions": ["Washington"]})).unwrap();
    assert_eq!([serves(&west, "US/WA"), serves(&west, "AU/WA")], [true, false]);
}

#[test]
fn an_entry_that_cannot_match_is_refused() {
    for (zone, field, entry, reason) in [
        ("US", "regions", "ZZ", "exactly one region"),
        ("AU US", "excluded_regions", "WA", "exactly one region"),
        ("*", "regions", "HI", "such as US-HI"),
        ("DE", "regions", "BY", "use postal codes"),
        ("GB", "postal_codes", "PH42", "end a prefix with *"),
        ("DE", "excluded_postal_codes", "*", "not a postal code"),
    ] {
        let error = terms(zone, json!({field: [entry]})).unwrap_err();
        assert!(error.fields[0].field == field && error.fields[0].message.contains(reason), "{error:?}");
    }
}
