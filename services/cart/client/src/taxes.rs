//! Tax rates by place and tax class, and their import from WooCommerce's CSV format.

use std::time::Duration;

use axum::body::Bytes;
use domain::{Address, Currency, Percent, TaxCategory, TaxRateId};
use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::server::UploadRoute;
use service::{Caller, Error, Page, PageQuery};

use crate::{CartClient, Region};

/// Maximum number of tax rates in a shop.
pub const MAX_TAX_RATES: usize = 100_000;

/// Limits of `POST /tax-rate-imports`.
pub const TAX_RATE_UPLOAD: UploadRoute =
    UploadRoute { path: "/tax-rate-imports", limit_bytes: 16_000_000, timeout: Duration::from_secs(300) };

/// The parts of an address that decide its tax.
#[derive(
    Debug,
    Clone,
    PartialEq,
    Eq,
    Hash,
    Serialize,
    Deserialize,
    ToSchema,
    Validate,
    graphql::SimpleObject,
    Bounds,
    InputObject,
)]
#[serde(deny_unknown_fields)]
#[schema(as = TaxPlace)]
#[graphql(name = "PickupPlace", input_name = "PickupPlaceInput")]
pub struct Place {
    /// ISO 3166-1 alpha-2 country code. In a tax lookup, `*` is the rest of the world.
    #[garde(skip)]
    #[schema(value_type = String, pattern = r"^([A-Za-z]{2}|\*)$", example = "US")]
    pub country_code: Region,
    /// State or province: its code without the country, or its name; up to 100 characters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, max = 100))]
    pub region_code: Option<String>,
    /// Postal code, up to 20 characters in any case and spacing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, max = 20))]
    pub postal_code: Option<String>,
    /// City or town, up to 100 characters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, max = 100))]
    pub city: Option<String>,
}

impl Place {
    /// Returns the place's standing under the EU's VAT rules.
    pub fn vat_area(&self) -> addresses::VatArea {
        let country = self.country_code.to_string();
        addresses::VatArea::of(&country, self.postal_code.as_deref(), self.region_code.as_deref(), self.city.as_deref())
    }

    /// Returns the place of an address; `None` if its country code is malformed. `UK` becomes `GB`.
    pub fn of(address: &Address) -> Option<Place> {
        let country: Region = address.country_code.trim().parse().ok()?;
        let filled = |text: &str| Some(text.trim().to_owned()).filter(|text| !text.is_empty());
        Some(Place {
            country_code: if country == Region::UK { Region::GB } else { country },
            region_code: address.region_code.as_deref().and_then(filled),
            postal_code: filled(&address.postal_code),
            city: filled(&address.city),
        })
    }
}

/// A tax rate. For each priority the most specific matching rate applies, and the priorities add up.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[schema(as = StoredTaxRate)]
pub struct TaxRate {
    /// The rate's id.
    pub id: TaxRateId,
    /// ISO 3166-1 alpha-2 code; null for every country.
    pub country_code: Option<String>,
    /// State or province code, without the country; null for every region.
    pub region_code: Option<String>,
    /// Postal codes, prefixes (902*) and ranges (90210...90215); empty for all.
    pub postal_codes: Vec<String>,
    /// Cities; empty for all.
    pub cities: Vec<String>,
    /// The tax class, in lower case with hyphens, e.g. reduced-rate.
    pub tax_class: String,
    /// Rates of different priority add up.
    pub priority: u16,
    /// The rate in percent, e.g. "19".
    pub percent: Percent,
    /// The name shown to shoppers, e.g. VAT.
    pub name: Option<String>,
    /// The VAT category.
    pub category: TaxCategory,
    /// The legal reason why no tax is charged.
    pub exemption_reason: Option<String>,
    /// Whether the rate also applies to shipping.
    pub taxes_shipping: bool,
}

/// Request to create a tax rate, or to replace the one with the same place, class and priority.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct SetTaxRate {
    /// The rate to replace. Needed only to change a rate's place, class or priority.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub id: Option<TaxRateId>,
    /// Two-letter country code; absent or `*` for every country.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(pattern = r"^([A-Za-z]{2}|\*)$", example = "DE")]
    pub country_code: Option<String>,
    /// State or province: its code, such as `CA` or `US-CA`, or its name. Absent for every region.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 100)]
    pub region_code: Option<String>,
    /// Up to 5,000 postal codes, prefixes (`902*`) and ranges (`90210...90215`), each up to 100 characters. Absent for
    /// all.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 5000, max_length = 100)]
    pub postal_codes: Vec<String>,
    /// Up to 5,000 cities, each up to 100 characters. Absent for all.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 5000, max_length = 100)]
    pub cities: Vec<String>,
    /// The tax class, up to 100 characters; standard by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 100)]
    pub tax_class: Option<String>,
    /// 0 to 10,000; 1 by default. Rates of different priority add up.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 10000)]
    pub priority: Option<i32>,
    /// The rate in percent, 0 to 100, with up to four decimal places.
    pub percent: Percent,
    /// The name shown to shoppers, e.g. VAT; up to 200 characters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 200)]
    pub name: Option<String>,
    /// The VAT category. Default: `standard`, or `zero` at 0 %.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub category: Option<TaxCategory>,
    /// The legal reason why no tax is charged, up to 200 characters. Required for an exemption, and optional for
    /// exports.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 200)]
    pub exemption_reason: Option<String>,
    /// Whether the rate also applies to shipping. Default: true.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub taxes_shipping: Option<bool>,
}

impl SetTaxRate {
    /// Returns a request for the standard class in every country, with all defaults.
    pub fn new(percent: Percent) -> SetTaxRate {
        SetTaxRate {
            id: None,
            country_code: None,
            region_code: None,
            postal_codes: Vec::new(),
            cities: Vec::new(),
            tax_class: None,
            priority: None,
            percent,
            name: None,
            category: None,
            exemption_reason: None,
            taxes_shipping: None,
        }
    }
}

/// A tax rate that was just saved.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SavedTaxRate {
    /// The rate.
    pub tax_rate: TaxRate,
    /// The sum of all rates that apply in the rate's place, or in the first of its places. Absent only in the response
    /// of an earlier release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub resulting_percent: Option<Percent>,
    /// Reasons why it may not apply as intended, in English.
    pub warnings: Vec<String>,
}

/// Filter of the list of tax rates.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct TaxRateFilter {
    /// Only the rates of this country. `*` selects the rates that name no country.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(value_type = Option<String>, pattern = r"^([A-Za-z]{2}|\*)$")]
    pub country_code: Option<Region>,
}

/// The tax classes that products can use.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TaxClassList {
    /// `standard`, `zero-rate`, and then the other classes that have a rate.
    pub items: Vec<String>,
}

/// Options of a tax rate import.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams, InputObject)]
#[into_params(parameter_in = Query)]
pub struct TaxImportOptions {
    /// Whether to delete all existing rates first. Default: false.
    #[serde(default)]
    #[param(required = false)]
    pub replace: bool,
}

/// The result of a tax rate import.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TaxImport {
    /// Number of rates that were created or overwritten.
    pub imported: u32,
    /// Things to check, in English. At most 100 name a line.
    pub warnings: Vec<String>,
}

/// Request to compare the taxes of two places.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct CompareTaxes {
    /// The first place.
    #[garde(dive)]
    pub from: Place,
    /// The second place.
    #[garde(dive)]
    pub to: Place,
    /// The tax classes to compare, each up to 100 characters. Empty means the standard class.
    #[garde(length(max = 100), inner(length(chars, max = 100)))]
    #[schema(max_length = 100)]
    pub tax_classes: Vec<String>,
    /// The currency, which selects the shipping zones.
    #[garde(skip)]
    #[schema(value_type = String, pattern = "^[A-Z]{3}$", example = "EUR")]
    pub currency: Currency,
}

/// The result of comparing the taxes of two places.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TaxComparison {
    /// True if today's rates tax goods and shipping equally in both places.
    pub same: bool,
}

/// Manages tax rates.
#[service::api(client = CartClient, tag = "taxes")]
pub trait TaxesApi: Send + Sync {
    /// Lists tax rates by country, then region, then age ({access}).
    #[get("/tax-rates", staff(SettingsRead), id = "list_tax_rates")]
    async fn tax_rates(
        &self,
        caller: &Caller,
        filter: &TaxRateFilter,
        page: &PageQuery,
    ) -> Result<Page<TaxRate>, Error>;

    /// Lists the tax classes ({access}).
    #[get("/tax-classes", staff(SettingsRead, CatalogueRead, OrdersWrite), id = "list_tax_classes")]
    async fn tax_classes(&self, caller: &Caller) -> Result<TaxClassList, Error>;

    /// Creates a tax rate, or replaces the one with the same place, class and priority ({access}).
    // With an `id`: 404 `tax_rate_not_found`, 409 `tax_rate_exists`.
    #[post("/tax-rates", staff(SettingsWrite), errors(404 = "`tax_rate_not_found`",
        409 = "`tax_rate_exists`, `too_many_tax_rates`"))]
    async fn set_tax_rate(&self, caller: &Caller, input: SetTaxRate) -> Result<SavedTaxRate, Error>;

    /// Removes a tax rate ({access}).
    #[delete("/tax-rates/{id}", staff(SettingsWrite))]
    async fn remove_tax_rate(&self, caller: &Caller, #[param(Uuid)] id: TaxRateId) -> Result<(), Error>;

    /// Imports all rates of a CSV or xlsx file in WooCommerce's format, or none ({access}). The body is the file, up
    /// to 16 MB.
    #[post("/tax-rate-imports", staff(SettingsWrite), timeout = TAX_RATE_UPLOAD.timeout,
        errors(409 = "`too_many_tax_rates`", 422 = "`validation_failed`, with one entry in `fields` per invalid line"))]
    async fn import_tax_rates(
        &self,
        caller: &Caller,
        #[file("text/csv")] file: Bytes,
        #[query] options: TaxImportOptions,
    ) -> Result<TaxImport, Error>;

    /// Checks whether two places have the same taxes. Changes nothing. The orders service uses it for address corrections.
    #[post("/tax-comparisons", signed_in, ignores_key, idempotent)]
    async fn compare_taxes(&self, caller: &Caller, input: CompareTaxes) -> Result<TaxComparison, Error>;
}
