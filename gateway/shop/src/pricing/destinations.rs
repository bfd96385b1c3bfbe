//! Shipping zones (`Destination` in the API): shipping rate and tax per country.

use cart_client::markets::MarketsApi;
use cart_client::zones::ZonesApi;
use cart_client::{Percent, Region, ShippingTax};
use events::{Money, TaxCategory};
use gateway_core::errors::fault;
use graphql::{Context, DateTime, Decimal, ID, Object, Result};
use service::Error;

use crate::scope::Scope;

/// A shipping zone: the shipping rate and tax for one country, or for the rest of the world, in one currency.
#[derive(Debug)]
pub struct Destination(pub cart_client::Destination);

/// A shipping zone: the shipping rate and tax for one country, or for the rest of the world, in one currency.
#[Object]
impl Destination {
    /// ISO 3166-1 alpha-2 country code, e.g. DE; null for the rest of the world.
    fn country_code(&self) -> Option<String> {
        let region = self.0.country_code;
        (region != Region::Elsewhere).then(|| region.to_string())
    }

    /// The id that the countries of one zone share; null unless `setDestinations` saved the country.
    fn zone_id(&self) -> Option<ID> {
        self.0.zone_id.map(|id| id.to_string().into())
    }

    /// The name of the zone of many countries; null if it has none.
    fn zone_name(&self) -> Option<&str> {
        self.0.zone_name.as_deref()
    }

    /// The shipping rate. The zone applies to carts in this currency. One in the shop's currency is also converted for
    /// other carts.
    fn shipping(&self) -> Money {
        self.0.rate.shipping
    }

    /// Whether the default method adds prices per item or shipping class to `shipping`.
    fn has_surcharges(&self) -> bool {
        self.0.has_surcharges
    }

    /// The minimum subtotal for free shipping; null if there is no such threshold.
    fn free_from(&self) -> Option<Money> {
        self.0.rate.free_from
    }

    /// The tax rate in percent, e.g. "19".
    fn tax_percent(&self) -> Decimal {
        Decimal(self.0.rate.tax_percent.to_string())
    }

    /// Whether `taxPercent`, or a tax rate that applies somewhere in the zone, is above 0.
    fn charges_tax(&self) -> bool {
        self.0.rate.tax_percent != Percent::ZERO || self.0.taxed_by_rates
    }

    /// Whether prices include tax. If false, tax is added to the prices and to shipping.
    fn tax_included(&self) -> bool {
        self.0.rate.tax_included
    }

    /// How shipping is taxed.
    fn shipping_tax(&self) -> ShippingTax {
        self.0.rate.shipping_tax.unwrap_or_default()
    }

    /// Whether tax is added to shipping prices although `taxIncluded` is true.
    fn shipping_excludes_tax(&self) -> bool {
        self.0.rate.shipping_excludes_tax == Some(true)
    }

    /// The tax class whose rate all shipping has, unless it is UNTAXED; null if the goods decide the rate.
    fn shipping_tax_class(&self) -> Option<&str> {
        self.0.rate.shipping_tax_class.as_deref()
    }

    /// Why `taxPercent` is 0; null if it is above 0, or no reason is recorded.
    fn tax_category(&self) -> Option<TaxCategory> {
        self.0.rate.tax_category
    }

    /// The legal reason for charging no tax, which invoices state.
    fn exemption_reason(&self) -> Option<&str> {
        self.0.rate.exemption_reason.as_deref()
    }

    /// When the zone was last updated.
    fn updated_at(&self) -> DateTime {
        self.0.updated_at
    }
}

/// Shipping zone queries.
#[derive(Default)]
pub struct DestinationQueries;

#[Object]
impl DestinationQueries {
    /// All shipping zones, sorted by country, with the rest of the world last. If there are none, the shop ships
    /// everywhere for free and charges no tax.
    async fn destinations(
        &self,
        ctx: &Context<'_>,
        #[graphql(
            default = false,
            desc = "Whether to append the zones that serve other currencies, with converted amounts."
        )]
        converted: bool,
    ) -> Result<Vec<Destination>> {
        let scope = Scope::of(ctx);
        let mut found = scope.clients.cart.destinations(&scope.caller).await.map_err(fault)?;
        if converted {
            match scope.clients.cart.converted_destinations(&scope.caller).await {
                // A cart service of the previous release lacks the route, and converts nothing.
                Err(error) if error.is_not_found() => {}
                zones => found.extend(zones.map_err(fault)?),
            }
        }
        Ok(found.into_iter().map(Destination).collect())
    }
}

/// Parses a country code argument. `None` means the rest of the world.
pub fn region(country_code: Option<&str>) -> Result<Region, Error> {
    let invalid = |error: String| Error::invalid("country_code", "invalid", error);
    country_code.map_or(Ok(Region::Elsewhere), |code| code.parse().map_err(invalid))
}
