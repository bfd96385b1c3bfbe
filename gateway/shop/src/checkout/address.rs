//! Queries for each country's address rules.

use addresses::Field;
use graphql::{Enum, Object, SimpleObject};

/// An address field whose use depends on the country.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
pub enum CountryFieldName {
    /// `Address.city`.
    City,
    /// `Address.regionCode`.
    Region,
    /// `Address.postalCode`.
    PostalCode,
}

/// How a country uses an address field.
#[derive(Debug, SimpleObject)]
pub struct CountryField {
    /// The field.
    name: CountryFieldName,
    /// The country's term for the field, as a key to translate: e.g. city, post_town, state, prefecture, postal or zip.
    label: String,
    /// Whether the country's postal service requires the field. The API accepts an address without a region anyway.
    required: bool,
}

/// A state, province or similar.
#[derive(Debug, SimpleObject)]
pub struct CountryRegion {
    /// The value for `Address.regionCode`.
    code: String,
    /// The name in Latin script.
    name: String,
    /// The name in the country's own script.
    native_name: String,
    /// The text on a parcel: an abbreviation or the name.
    printed: String,
}

/// A country or territory, with its address rules.
#[derive(Debug)]
pub struct Country(&'static addresses::Country);

/// A country or territory, with its address rules. They are derived from Google's address data (CC BY 4.0).
#[Object]
impl Country {
    /// ISO 3166-1 alpha-2 country code, e.g. DE.
    fn code(&self) -> &str {
        self.0.code
    }

    /// The English name.
    fn name(&self) -> &str {
        self.0.name
    }

    /// Those of city, region and postal code that the country's addresses have, in the order in which they are written.
    fn fields(&self) -> Vec<CountryField> {
        let describe = |field: Field| CountryField {
            name: match field {
                Field::City => CountryFieldName::City,
                Field::Region => CountryFieldName::Region,
                Field::PostalCode => CountryFieldName::PostalCode,
            },
            label: self.0.label(field).to_owned(),
            required: self.0.requires(field),
        };
        self.0.fields().map(describe).collect()
    }

    /// The lines of an address, with placeholders: %N name, %O company, %A street lines, %C city, %S region, %Z postal
    /// code.
    fn layout(&self) -> Vec<String> {
        self.0.layout.split('|').map(str::to_owned).collect()
    }

    /// A regular expression that matches a valid postal code, once it is in upper case and has only letters and digits.
    /// Null if the country has no postal codes.
    fn postal_code_pattern(&self) -> Option<String> {
        self.0.postal_code_pattern()
    }

    /// A valid postal code; null if the country has none.
    fn postal_code_example(&self) -> Option<&str> {
        Some(self.0.postal_code_example).filter(|example| !example.is_empty())
    }

    /// The states or provinces; empty if there is no list.
    #[graphql(complexity = "5 * child_complexity")]
    fn regions(&self) -> Vec<CountryRegion> {
        let describe = |region: addresses::Region| CountryRegion {
            code: region.code.to_owned(),
            name: region.name.to_owned(),
            native_name: region.native_name.to_owned(),
            printed: region.printed.to_owned(),
        };
        self.0.regions().map(describe).collect()
    }
}

/// Country queries.
#[derive(Default)]
pub struct CountryQueries;

#[Object]
impl CountryQueries {
    /// All countries that an address can have, sorted by code. `destinations` says where the shop ships.
    #[graphql(complexity = "20 * child_complexity")]
    fn countries(&self) -> Vec<Country> {
        addresses::countries().iter().map(Country).collect()
    }

    /// A country's address rules; null if there is no such country.
    fn country(
        &self,
        #[graphql(desc = "ISO 3166-1 alpha-2 country code, in any case; UK means GB.")] code: String,
    ) -> Option<Country> {
        addresses::country(&code).map(Country)
    }
}
