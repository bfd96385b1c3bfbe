//! Mutations of shipping zones (`Destination` in the API).

use async_graphql::{Context, InputObject, Object, Result, SimpleObject};
use cart_client::{CartApi, CartClient, Rate};
use gateway_core::errors::{UserError, settle};
use gateway_core::payload;
use gateway_core::scalars::{Decimal, MoneyInput};
use gateway_shop::pricing::destinations::{Destination, ShippingTax, region};
use gateway_shop::pricing::prices::TaxCategory;
use gateway_shop::scope::Scope;
use service::Error;

/// Input for `setDestination`. Replaces any existing zone for the same country and currency.
#[derive(Debug, InputObject)]
pub struct SetDestinationInput {
    /// ISO 3166-1 alpha-2 country code, e.g. DE; UK means GB. Omit it for the rest of the world.
    country_code: Option<String>,
    /// The shipping rate. The zone applies to carts in this currency.
    shipping: MoneyInput,
    /// The minimum subtotal for free shipping. If omitted, there is no such threshold.
    free_from: Option<MoneyInput>,
    /// The tax rate in percent, 0 to 100, with up to four decimal places.
    tax_percent: Decimal,
    /// Whether prices include tax. If false, tax is added to the prices and to shipping.
    tax_included: bool,
    /// How shipping is taxed. If omitted, an existing zone keeps its value, and a new one gets PROPORTIONAL.
    shipping_tax: Option<ShippingTax>,
    /// Why `taxPercent` is 0: ZERO, EXEMPT or EXPORT. If omitted, a zone that stays at 0 keeps its category and reason.
    tax_category: Option<TaxCategory>,
    /// The legal reason that invoices state, up to 200 characters. Required for EXEMPT, and optional for EXPORT.
    exemption_reason: Option<String>,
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
                tax_category: input.tax_category.map(Into::into),
                exemption_reason: input.exemption_reason,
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
