//! Shipping zones (`Destination` in the API): shipping rate and tax per country.

use cart_client::markets::MarketsApi;
use cart_client::zones::ZonesApi;
use cart_client::{Percent, Region, ShippingTax};
use gateway_core::errors::fault;
use graphql::{ComplexObject, Context, Object, Result, SimpleObject};
use service::Error;

use crate::scope::Scope;

/// A shipping zone: the shipping rate and tax for one country, or for the rest of the world, in one currency.
#[derive(Debug, SimpleObject)]
#[graphql(complex)]
pub struct Destination(#[graphql(flatten)] pub cart_client::Destination);

#[ComplexObject]
impl Destination {
    /// ISO 3166-1 alpha-2 country code, e.g. DE; null for the rest of the world.
    fn country_code(&self) -> Option<String> {
        let region = self.0.country_code;
        (region != Region::Elsewhere).then(|| region.to_string())
    }

    /// Whether `taxPercent`, or a tax rate that applies somewhere in the zone, is above 0.
    fn charges_tax(&self) -> bool {
        self.0.rate.tax_percent != Percent::ZERO || self.0.taxed_by_rates
    }

    /// How shipping is taxed.
    fn shipping_tax(&self) -> ShippingTax {
        self.0.rate.shipping_tax.unwrap_or_default()
    }

    /// Whether tax is added to shipping prices although `taxIncluded` is true.
    fn shipping_excludes_tax(&self) -> bool {
        self.0.rate.shipping_excludes_tax == Some(true)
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
