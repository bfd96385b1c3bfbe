//! Shipping zones of many countries, which share their shipping methods.

use domain::{Currency, Percent};
use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error};
use uuid::Uuid;

use crate::{CartClient, Destination, DestinationList, InCurrency, Rate, Region};

/// Request to create or replace a zone of many countries.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct SetZone {
    /// The zone to replace. Its countries that are not listed are removed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub zone_id: Option<Uuid>,
    /// The zone's name, up to 100 characters. If omitted, a zone keeps its name; a blank removes it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(chars, max = 100)))]
    pub name: Option<String>,
    /// 1 to 300 ISO 3166-1 alpha-2 country codes.
    #[garde(length(min = 1, max = 300))]
    #[schema(value_type = Vec<String>, max_length = 2)]
    pub country_codes: Vec<Region>,
    /// The shipping and tax rates.
    #[graphql(flatten)]
    pub rate: Rate,
    /// The countries whose tax rate is not that of `rate`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[garde(length(max = 300))]
    pub tax_percents: Vec<CountryTax>,
    /// Whether listed countries that left this zone for terms of their own return to it. By default they stay apart.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub rejoin: bool,
}

/// The tax rate of one country in a zone.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "CountryTaxInput")]
pub struct CountryTax {
    /// ISO 3166-1 alpha-2 country code.
    #[schema(value_type = String, pattern = "^[A-Za-z]{2}$", examples("FR"))]
    pub country_code: Region,
    /// The tax rate in percent, 0 to 100, with up to four decimal places.
    pub tax_percent: Percent,
}

/// Manages shipping zones. They are read as one destination per country.
#[service::api(client = CartClient, tag = "destinations")]
pub trait ZonesApi: Send + Sync {
    /// Lists the shipping zones with their shipping and tax rates.
    // If there are none, the shop ships everywhere for free and without tax.
    #[get("/destinations", public, id = "list_destinations", list = DestinationList)]
    async fn destinations(&self, caller: &Caller) -> Result<Vec<Destination>, Error>;

    /// Sets the rates of a country, or of the rest of the world (`*`), for carts in the currency of `shipping`
    /// ({access}). A country that gets other terms than its zone of many countries becomes a zone of its own.
    // Once any shipping zone exists, the shop ships only to its zones.
    #[put("/destinations/{country_code}", staff(SettingsWrite))]
    async fn set_destination(
        &self,
        caller: &Caller,
        #[param(String, pattern = "^([A-Za-z]{2}|[*])$")] country_code: Region,
        rate: Rate,
    ) -> Result<Destination, Error>;

    /// Removes a shipping zone ({access}).
    #[delete("/destinations/{country_code}", staff(SettingsWrite))]
    async fn remove_destination(
        &self,
        caller: &Caller,
        #[param(String, pattern = "^([A-Za-z]{2}|[*])$")] country_code: Region,
        #[query(InCurrency.currency)] currency: Currency,
    ) -> Result<(), Error>;

    /// Saves countries as one zone ({access}). They leave their former zones in this currency, and a zone that is listed
    /// completely brings its shipping methods along. See `rejoin` for the exception.
    #[put("/zones", staff(SettingsWrite), list = DestinationList,
        errors(404 = "`destination_not_found`", 409 = "`too_many_shipping_methods`, `default_method_is_local`"))]
    async fn set_zone(&self, caller: &Caller, input: SetZone) -> Result<Vec<Destination>, Error>;

    /// Removes all countries of a zone, and its shipping methods ({access}).
    #[delete("/zones/{id}", staff(SettingsWrite))]
    async fn remove_zone(&self, caller: &Caller, id: Uuid) -> Result<(), Error>;
}
