//! GraphQL types, queries and mutations for shipping zones (`Destination` in the API): shipping rate and tax per
//! country.

use async_graphql::{Context, Enum, InputObject, Object, Result, SimpleObject};
use cart_client::CartApi;
use cart_client::CartClient;
use cart_client::{Percent, Rate, Region};
use service::Error;

use crate::errors::{UserError, fault, payload, settle};
use crate::scalars::{DateTime, Decimal, Money, MoneyInput};
use crate::scope::Scope;

/// A shipping zone: the shipping rate and tax for one country, or for the rest of the world, in one currency.
#[derive(Debug)]
pub struct Destination(cart_client::Destination);

/// A shipping zone: the shipping rate and tax for one country, or for the rest of the world, in one currency.
#[Object]
impl Destination {
    /// ISO 3166-1 alpha-2 country code, e.g. DE; null for the rest of the world.
    async fn country_code(&self) -> Option<String> {
        let region = self.0.country_code;
        (region != Region::Elsewhere).then(|| region.to_string())
    }

    /// The shipping rate. The zone applies to carts in this currency.
    async fn shipping(&self) -> Money {
        Money(self.0.rate.shipping)
    }

    /// The minimum subtotal for free shipping; null if there is no such threshold.
    async fn free_from(&self) -> Option<Money> {
        self.0.rate.free_from.map(Money)
    }

    /// The tax rate in percent, e.g. "19".
    async fn tax_percent(&self) -> Decimal {
        Decimal(self.0.rate.tax_percent.to_string())
    }

    /// Whether `taxPercent`, or a tax rate that applies somewhere in the zone, is above 0.
    async fn charges_tax(&self) -> bool {
        self.0.rate.tax_percent != Percent::ZERO || self.0.taxed_by_rates
    }

    /// Whether prices include tax. If false, tax is added to the prices and to shipping.
    async fn tax_included(&self) -> bool {
        self.0.rate.tax_included
    }

    /// How shipping is taxed.
    async fn shipping_tax(&self) -> ShippingTax {
        self.0.rate.shipping_tax.unwrap_or_default().into()
    }

    /// When the zone was last updated.
    async fn updated_at(&self) -> DateTime {
        DateTime(self.0.updated_at)
    }
}

/// How a shipping zone taxes shipping.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[graphql(remote = "cart_client::ShippingTax")]
pub enum ShippingTax {
    /// Shipping is split among the goods' tax rates, by their net amounts.
    Proportional,
    /// All shipping has the highest rate in the cart.
    HighestRate,
    /// Shipping is not taxed.
    Untaxed,
}

/// Shipping zone queries.
#[derive(Default)]
pub struct DestinationQueries;

#[Object]
impl DestinationQueries {
    /// All shipping zones, sorted by country, with the rest of the world last. If there are none, the shop ships
    /// everywhere for free and charges no tax.
    async fn destinations(&self, ctx: &Context<'_>) -> Result<Vec<Destination>> {
        let scope = Scope::of(ctx);
        let found = scope.clients.cart.destinations(&scope.caller).await.map_err(fault)?;
        Ok(found.into_iter().map(Destination).collect())
    }
}

/// Input for `setDestination`. Replaces any existing zone for the same country and currency.
#[derive(Debug, InputObject)]
pub struct SetDestinationInput {
    /// ISO 3166-1 alpha-2 country code, e.g. DE; UK means GB. Omit it for the rest of the world.
    country_code: Option<String>,
    /// The shipping rate. The zone applies to carts in this currency.
    shipping: MoneyInput,
    /// The minimum subtotal for free shipping. If omitted, there is no such threshold.
    free_from: Option<MoneyInput>,
    /// The tax rate in percent, 0 to 100, with up to three decimal places.
    tax_percent: Decimal,
    /// Whether prices include tax. If false, tax is added to the prices and to shipping.
    tax_included: bool,
    /// How shipping is taxed. If omitted, an existing zone keeps its value, and a new one gets PROPORTIONAL.
    shipping_tax: Option<ShippingTax>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `removeDestination`.
#[derive(Debug, InputObject)]
pub struct RemoveDestinationInput {
    /// The zone's ISO 3166-1 alpha-2 country code. Omit it for the rest of the world.
    country_code: Option<String>,
    /// The ISO 4217 currency code of the zone's shipping rate.
    currency_code: String,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `setDestination`.
    SetDestinationPayload {
        /// The saved shipping zone; null if there are userErrors.
        destination: Destination
    }
}

/// The result of `removeDestination`.
#[derive(Debug, SimpleObject)]
pub struct RemoveDestinationPayload {
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// Shipping zone mutations.
#[derive(Default)]
pub struct DestinationMutations;

#[Object]
impl DestinationMutations {
    /// Creates or replaces a shipping zone (SETTINGS_WRITE). A shop without zones ships everywhere for free and charges
    /// no tax. Once it has a zone, it ships only to its zones.
    async fn set_destination(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The zone's country, shipping rate and tax.")] input: SetDestinationInput,
    ) -> Result<SetDestinationPayload> {
        let scope = Scope::of_mutation(ctx);
        let set = async {
            let caller = scope.caller_for(CartClient::SET_DESTINATION, input.idempotency_key.as_deref())?;
            let invalid = |error: String| Error::invalid("tax_percent", "invalid", error);
            let rate = Rate {
                shipping: input.shipping.money("shipping")?,
                free_from: input.free_from.map(|limit| limit.money("free_from")).transpose()?,
                tax_percent: input.tax_percent.0.parse().map_err(invalid)?,
                tax_included: input.tax_included,
                shipping_tax: input.shipping_tax.map(Into::into),
            };
            scope.clients.cart.set_destination(&caller, region(input.country_code.as_deref())?, rate).await
        };
        SetDestinationPayload::new(set.await.map(Destination))
    }

    /// Removes a shipping zone (SETTINGS_WRITE). Carts in its currency can no longer be shipped to that country, unless
    /// a zone for the rest of the world applies.
    async fn remove_destination(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The zone's country and currency.")] input: RemoveDestinationInput,
    ) -> Result<RemoveDestinationPayload> {
        let scope = Scope::of_mutation(ctx);
        let remove = async {
            let caller = scope.caller_for(CartClient::REMOVE_DESTINATION, input.idempotency_key.as_deref())?;
            let invalid = |error: events::MoneyError| Error::invalid("currency_code", "invalid", error.to_string());
            let currency = input.currency_code.parse().map_err(invalid)?;
            scope.clients.cart.remove_destination(&caller, region(input.country_code.as_deref())?, currency).await
        };
        let (_, user_errors) = settle(remove.await)?;
        Ok(RemoveDestinationPayload { user_errors })
    }
}

/// Parses a country code argument. `None` means the rest of the world.
pub fn region(country_code: Option<&str>) -> Result<Region, Error> {
    let invalid = |error: String| Error::invalid("country_code", "invalid", error);
    country_code.map_or(Ok(Region::Elsewhere), |code| code.parse().map_err(invalid))
}
