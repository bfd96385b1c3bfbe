//! The settings that another shop has, in Prost's terms.

use std::collections::BTreeMap;

use cart_client::shipping::{MAX_NAME_CHARS, ShippingTerms, Surcharges};
use cart_client::taxes::SetTaxRate;
use cart_client::{Rate, Region};
use domain::{Currency, Money, Percent, TaxCategory};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use service::Error;

/// The name of the zone for all other countries.
pub const REST_OF_WORLD: &str = "Rest of the world";

/// Tells the merchant how to replace [`no_delivery`].
pub const TO_DELIVER: &str = "To deliver, give the zone's method a price, and clear its limit to shipping classes.";

/// The settings that an import wants to save.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Settings {
    /// The shop software.
    pub format: String,
    /// The site that states them. `None` for a proposal, which removes no zone or rate.
    pub site: Option<String>,
    /// Parts of the shop's settings as JSON, each with its label.
    pub values: Vec<(String, Value)>,
    /// `None` unless all of it is known.
    pub tariff: Option<Tariff>,
    /// The names of zones that the source has, but none of whose methods can move.
    pub unreadable_zones: Vec<String>,
    /// The labels of settings that cannot move, each with the reason.
    pub left_out: Vec<(String, String)>,
    pub notices: Vec<String>,
    /// The orders that support a proposed zone or rate, by its label.
    #[serde(default)]
    pub evidence: BTreeMap<String, String>,
}

impl Settings {
    pub fn set(&mut self, label: &str, value: Value) {
        self.values.push((label.to_owned(), value));
    }

    pub fn leave_out(&mut self, label: impl Into<String>, reason: impl Into<String>) {
        self.left_out.push((label.into(), reason.into()));
    }
}

#[derive(Debug, Serialize, Deserialize)]
pub struct Tariff {
    pub currency: Currency,
    pub zones: Vec<Zone>,
    pub rates: Vec<TaxRule>,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct TaxRule {
    pub rate: SetTaxRate,
    /// Whether it is also charged on other taxes.
    pub is_compound: bool,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Zone {
    pub name: String,
    /// Sorted. The rest of the world is a zone by itself.
    pub countries: Vec<Region>,
    pub rate: Rate,
    /// The default comes first. Never empty, and no more than cart allows.
    pub methods: Vec<ShippingTerms>,
}

impl Zone {
    pub fn label(&self) -> String {
        format!("Zone {}", self.name)
    }

    /// Errors: 422 if cart would refuse its countries, its rate or a method.
    pub fn check(&self) -> Result<(), Error> {
        service::validate(&self.rate)?;
        self.countries.iter().try_for_each(|country| country.checked().map(drop))?;
        self.methods.iter().try_for_each(|terms| terms.clone().checked(self.rate.shipping.currency()).map(drop))
    }
}

/// A name as cart stores it: one trimmed line. Zones and methods are found again by their names.
pub fn stored_name(name: &str, max_chars: usize) -> String {
    let line: String = name.trim().chars().take(max_chars).map(|c| if c.is_control() { ' ' } else { c }).collect();
    line.trim().to_owned()
}

/// A method that has only a name and a price.
pub fn plain_method(name: Option<&str>, price: Money) -> ShippingTerms {
    let name = name.map(|name| stored_name(name, MAX_NAME_CHARS));
    ShippingTerms {
        name: name.map(|name| if name.is_empty() { "Shipping".to_owned() } else { name }),
        pickup: false,
        pickup_place: None,
        location_id: None,
        description: None,
        price,
        free_from: None,
        surcharges: None,
        min_weight_grams: None,
        max_weight_grams: None,
        min_subtotal: None,
        max_subtotal: None,
        min_days: None,
        max_days: None,
        regions: Vec::new(),
        excluded_regions: Vec::new(),
        postal_codes: Vec::new(),
        excluded_postal_codes: Vec::new(),
    }
}

/// A method that no cart can use. A zone needs a method, and a shop without zones ships everywhere for free.
pub fn no_delivery(currency: Currency) -> ShippingTerms {
    let surcharges = Some(Surcharges { listed_classes_only: true, ..Surcharges::default() });
    ShippingTerms { surcharges, ..plain_method(None, Money::zero(currency)) }
}

/// The terms of a zone whose tax comes from tax rates. Sales from the EU to countries outside it are exports.
pub fn zone_rate<'a>(default: &ShippingTerms, home: &str, countries: impl Iterator<Item = &'a String>) -> Rate {
    let is_in_eu = |code: &str| {
        addresses::VatArea::of(code.get(..2).unwrap_or(code), None, None, None).state_for_goods().is_some()
    };
    let mut countries = countries.peekable();
    let exports = is_in_eu(home) && countries.peek().is_some() && !countries.any(|code| is_in_eu(code));
    Rate {
        shipping: default.price,
        free_from: default.free_from,
        tax_percent: Percent::ZERO,
        tax_included: false,
        shipping_tax: None,
        shipping_excludes_tax: None,
        shipping_tax_class: None,
        tax_category: exports.then_some(TaxCategory::Export),
        exemption_reason: None,
    }
}
