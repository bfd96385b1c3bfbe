//! Postal addresses, checked against the rules of their country.

use addresses::Field;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::rules::filled;

/// A postal address.
#[derive(
    Debug,
    Clone,
    Default,
    PartialEq,
    Eq,
    Serialize,
    Deserialize,
    ToSchema,
    garde::Validate,
    graphql::SimpleObject,
    graphql::InputObject,
)]
#[graphql(complex, input_name = "AddressInput")]
pub struct Address {
    /// The recipient's full name.
    #[garde(custom(filled), custom(no_link), length(chars, max = 200))]
    #[schema(examples("Ada Lovelace"), min_length = 1, max_length = 200)]
    pub full_name: String,
    /// The recipient's company.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(no_link), length(chars, max = 200)))]
    #[schema(examples("Analytical Engines Ltd"), max_length = 200)]
    pub company: Option<String>,
    /// Street and house number.
    #[garde(custom(filled), custom(no_link), length(chars, max = 200))]
    #[schema(examples("12 St James's Square"), min_length = 1, max_length = 200)]
    pub line1: String,
    /// Second address line, e.g. apartment or floor.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(no_link), length(chars, max = 200)))]
    #[schema(examples("Second floor"), max_length = 200)]
    pub line2: Option<String>,
    /// City or town. May be empty where the country does not require one.
    #[garde(custom(city_in(&self.country_code)), custom(no_link), length(chars, max = 100))]
    #[schema(examples("London"), max_length = 100)]
    pub city: String,
    /// State or province: its ISO 3166-2 code without the country, such as `OR`, or its name. The query `countries`
    /// lists the codes. Never required.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(no_link), length(chars, max = 100)))]
    #[schema(examples("LND"), max_length = 100)]
    pub region_code: Option<String>,
    /// Postal code, in any case and spacing. May be empty where the country does not require one.
    #[garde(custom(postal_code_in(&self.country_code)), length(chars, max = 20))]
    #[schema(examples("SW1Y 4JH"), max_length = 20)]
    pub postal_code: String,
    /// ISO 3166-1 alpha-2 country code, e.g. DE. As input, UK means GB.
    #[garde(custom(known_country))]
    #[schema(examples("GB"), pattern = "^[A-Za-z]{2}$")]
    pub country_code: String,
    /// The recipient's phone number, for the carrier.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(chars, max = 40)))]
    #[schema(examples("+44 20 7946 0000"), max_length = 40)]
    pub phone: Option<String>,
}

#[graphql::ComplexObject]
impl Address {
    /// The lines of the address in its country's layout, without the country's name and the phone number.
    fn formatted(&self) -> Vec<String> {
        self.lines()
    }
}

impl Address {
    /// Normalises the address for storage: trims whitespace, drops empty optional fields, and gives the country and a
    /// known region their standard codes.
    #[must_use]
    pub fn tidy(self) -> Address {
        let trim = |text: String| text.trim().to_owned();
        let extra = |text: Option<String>| text.map(trim).filter(|text| !text.is_empty());
        let country = addresses::country(&self.country_code);
        let standard = |text: String| country.and_then(|it| it.region(&text)).map_or(text, |it| it.code.to_owned());
        Address {
            full_name: trim(self.full_name),
            company: extra(self.company),
            line1: trim(self.line1),
            line2: extra(self.line2),
            city: trim(self.city),
            region_code: extra(self.region_code).map(standard),
            postal_code: trim(self.postal_code),
            country_code: country.map_or(self.country_code, |it| it.code.to_owned()),
            phone: extra(self.phone),
        }
    }

    /// Replaces a missing or unknown region with that of the postal code, if the code lies in only one.
    #[must_use]
    pub fn with_derived_region(mut self) -> Address {
        let Some(country) = addresses::country(&self.country_code) else { return self };
        if self.region_code.as_deref().and_then(|text| country.region(text)).is_none()
            && let [region] = country.regions_at(&self.postal_code)[..]
        {
            self.region_code = Some(region.code.to_owned());
        }
        self
    }

    /// Returns the lines of the address in its country's layout, without the country's name.
    pub fn lines(&self) -> Vec<String> {
        addresses::format(&addresses::Parts {
            name: &self.full_name,
            company: self.company.as_deref().unwrap_or_default(),
            line1: &self.line1,
            line2: self.line2.as_deref().unwrap_or_default(),
            city: &self.city,
            region_code: self.region_code.as_deref().unwrap_or_default(),
            postal_code: &self.postal_code,
            country_code: &self.country_code,
        })
    }

    /// Returns whether both addresses are in one country. A stored address may have `UK` for `GB`.
    pub fn is_in_country_of(&self, other: &Address) -> bool {
        let standard = |address: &Address| addresses::country(&address.country_code).map(|it| it.code);
        self.country_code == other.country_code || (standard(self).is_some() && standard(self) == standard(other))
    }
}

/// Rejects links, because emails quote the address and anyone can cause such an email to be sent.
fn no_link(text: &str, _: &()) -> garde::Result {
    if text.contains("://") { Err(garde::Error::new("must not contain a link")) } else { Ok(()) }
}

fn known_country(code: &str, _: &()) -> garde::Result {
    match addresses::country(code) {
        Some(_) => Ok(()),
        None => Err(garde::Error::new("must be the two-letter ISO 3166-1 code of a country, such as DE")),
    }
}

fn city_in(country_code: &str) -> impl FnOnce(&str, &()) -> garde::Result + use<> {
    let is_required = addresses::country(country_code).is_none_or(|country| country.requires(Field::City));
    move |city: &str, context: &()| if is_required { filled(city, context) } else { Ok(()) }
}

fn postal_code_in(country_code: &str) -> impl FnOnce(&str, &()) -> garde::Result + use<> {
    let country = addresses::country(country_code);
    move |code: &str, context: &()| match country {
        Some(country) if !country.accepts_postal_code(code) => {
            let (name, example) = (country.name, country.postal_code_example);
            let or_empty = if country.requires(Field::PostalCode) { "" } else { ", or empty" };
            Err(garde::Error::new(format!("must be a valid postal code for {name}, such as {example}{or_empty}")))
        }
        _ => no_link(code, context),
    }
}

#[cfg(test)]
mod tests {
    use garde::Validate;
    use serde_json::json;

    use super::*;

    fn address(city: &str, postal_code: &str, country_code: &str) -> Address {
        let json = json!({"full_name": "Ada", "line1": "1 Way", "city": city, "postal_code": postal_code,
            "country_code": country_code});
        serde_json::from_value(json).unwrap()
    }

    #[test]
    fn an_address_follows_the_rules_of_its_country() {
        for (city, postal_code, country_code, refused) in [
            ("Doha", "", "QA", ""),
            ("Doha", "n/a", "QA", ""),
            ("Sydney", "hello", "AU", "postal_code"),
            ("Sydney", "", "AU", "postal_code"),
            ("Sydney", " 20 00", "au", ""),
            ("London", "sw1y4jh", "UK", ""),
            ("", "546080", "SG", ""),
            (" ", "10115", "DE", "city"),
            ("Town", "1", "XX", "country_code"),
        ] {
            let report = address(city, postal_code, country_code).validate().err();
            let fields: String = report.iter().flat_map(|it| it.iter()).map(|(path, _)| path.to_string()).collect();
            assert_eq!(fields, refused, "{city} {postal_code} {country_code}");
        }
    }

    #[test]
    fn an_address_gets_standard_codes_and_its_countrys_layout() {
        let stored = address("London", "SW1Y 4JH", "UK");
        assert_eq!(stored.clone().tidy().country_code, "GB");
        assert!(stored.is_in_country_of(&stored.clone().tidy()));

        let portland = Address { region_code: Some(" oregon".to_owned()), ..address("Portland", "97201", "us") }.tidy();
        assert_eq!(portland.region_code.as_deref(), Some("OR"));
        assert_eq!(portland.lines(), ["Ada", "1 Way", "Portland, OR 97201"]);
        assert!(!stored.is_in_country_of(&portland));
    }

    /// Address fingerprints and idempotency keys hash this text.
    #[test]
    fn an_address_without_optional_fields_serialises_as_released() {
        let released = r#"{"full_name":"Ada","line1":"1 Way","city":"Town","postal_code":"1","country_code":"XX"}"#;
        assert_eq!(serde_json::to_string(&address("Town", "1", "XX")).unwrap(), released);
    }
}
