//! Mutations of shipping zones (`Destination` in the API).

use cart_client::zones::{CountryTax, SetZone, ZonesApi};
use cart_client::{CartClient, Rate, Region, ShippingTax};
use domain::TaxCategory;
use gateway_core::errors::{UserError, settle};
use gateway_core::scalars::{MoneyInput, id_of};
use gateway_shop::pricing::destinations::{Destination, region};
use gateway_shop::scope::Scope;
use graphql::{Context, Decimal, ID, InputObject, Object, Result, SimpleObject};
use service::Error;

use super::zone_warnings::{ZoneWarning, kept_apart, warnings};

/// Input for `setDestination`. Replaces any existing zone for the same country and currency.
#[derive(Debug, InputObject)]
pub struct SetDestinationInput {
    /// ISO 3166-1 alpha-2 country code, e.g. DE; UK means GB. Omit it for the rest of the world.
    country_code: Option<String>,
    #[graphql(flatten)]
    rate: RateInput,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `setDestinations`.
#[derive(Debug, InputObject)]
pub struct SetDestinationsInput {
    /// 1 to 300 ISO 3166-1 alpha-2 country codes.
    country_codes: Vec<String>,
    /// The zone to replace. Its countries that are not listed are removed.
    zone_id: Option<ID>,
    /// The zone's name, up to 100 characters. If omitted, a zone keeps its name; a blank removes it.
    name: Option<String>,
    #[graphql(flatten)]
    rate: RateInput,
    /// The countries whose tax rate is not `taxPercent`.
    tax_percents: Option<Vec<CountryTaxInput>>,
    /// Whether listed countries that left this zone for terms of their own return to it. By default they stay apart.
    rejoin: Option<bool>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// The tax rate of one country in a zone.
#[derive(Debug, InputObject)]
pub struct CountryTaxInput {
    /// ISO 3166-1 alpha-2 country code.
    country_code: String,
    /// The tax rate in percent, 0 to 100, with up to four decimal places.
    tax_percent: Decimal,
}

/// The shipping and tax rates of a zone.
#[derive(Debug, InputObject)]
pub struct RateInput {
    /// The shipping rate. The zone applies to carts in this currency. One in the shop's currency is also converted for
    /// other carts.
    shipping: MoneyInput,
    /// The minimum subtotal for free shipping. If omitted, there is no such threshold.
    free_from: Option<MoneyInput>,
    /// The tax rate in percent, 0 to 100, with up to four decimal places.
    tax_percent: Decimal,
    /// Whether prices include tax. If false, tax is added to the prices and to shipping.
    tax_included: bool,
    /// How shipping is taxed. If omitted, an existing zone keeps its value, and a new one gets PROPORTIONAL.
    shipping_tax: Option<ShippingTax>,
    /// Whether tax is added to shipping prices although `taxIncluded` is true. If omitted, a zone keeps its value.
    shipping_excludes_tax: Option<bool>,
    /// The tax class whose rate all shipping has, unless it is UNTAXED. A blank removes it. If omitted, a zone keeps it.
    shipping_tax_class: Option<String>,
    /// Why `taxPercent` is 0: ZERO, EXEMPT or EXPORT. If omitted, a zone that stays at 0 keeps its category and reason.
    tax_category: Option<TaxCategory>,
    /// The legal reason that invoices state, up to 200 characters. Required for EXEMPT, and optional for EXPORT.
    exemption_reason: Option<String>,
}

impl RateInput {
    fn parse(self) -> Result<Rate, Error> {
        let invalid = |error: String| Error::invalid("tax_percent", "invalid", error);
        Ok(Rate {
            shipping: self.shipping.money("shipping")?,
            free_from: self.free_from.map(|limit| limit.money("free_from")).transpose()?,
            tax_percent: self.tax_percent.0.parse().map_err(invalid)?,
            tax_included: self.tax_included,
            shipping_tax: self.shipping_tax,
            shipping_excludes_tax: self.shipping_excludes_tax,
            shipping_tax_class: self.shipping_tax_class,
            tax_category: self.tax_category,
            exemption_reason: self.exemption_reason,
        })
    }
}

/// Input for `removeDestinations`.
#[derive(Debug, InputObject)]
pub struct RemoveDestinationsInput {
    /// The `zoneId` of the zone's countries.
    zone_id: ID,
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

/// The result of `setDestination`.
#[derive(Debug, SimpleObject)]
pub struct SetDestinationPayload {
    /// The saved shipping zone; null if there are userErrors.
    destination: Option<Destination>,
    /// The problems that the saved zone has.
    warnings: Vec<ZoneWarning>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// The result of `setDestinations`.
#[derive(Debug, SimpleObject)]
pub struct SetDestinationsPayload {
    /// The zone's countries; null if there are userErrors.
    destinations: Option<Vec<Destination>>,
    /// The problems that the saved zone has.
    warnings: Vec<ZoneWarning>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// The result of `removeDestinations`.
#[derive(Debug, SimpleObject)]
pub struct RemoveDestinationsPayload {
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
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
    /// no tax. Once it has a zone, it ships only to its zones. A country that gets other shipping terms than its
    /// zone of many countries becomes a zone of its own, with copies of the methods.
    async fn set_destination(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The zone's country, shipping rate and tax.")] input: SetDestinationInput,
    ) -> Result<SetDestinationPayload> {
        let scope = Scope::of_mutation(ctx);
        let set = async {
            let caller = scope.caller_for(CartClient::SET_DESTINATION, input.idempotency_key.as_deref())?;
            let rate = input.rate.parse()?;
            scope.clients.cart.set_destination(&caller, region(input.country_code.as_deref())?, rate).await
        };
        let (saved, user_errors) = settle(set.await)?;
        let warnings = warnings(ctx, saved.as_slice()).await;
        Ok(SetDestinationPayload { destination: saved.map(Destination), warnings, user_errors })
    }

    /// Saves countries as one shipping zone with shared methods (SETTINGS_WRITE). They leave their former zones in this
    /// currency, and a zone that is listed completely brings its shipping methods along. A country that left this
    /// zone for terms of its own stays apart, with a warning, unless `rejoin` is true.
    async fn set_destinations(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The zone's countries, shipping rate and tax.")] input: SetDestinationsInput,
    ) -> Result<SetDestinationsPayload> {
        let scope = Scope::of_mutation(ctx);
        let set = async {
            let caller = scope.caller_for(CartClient::SET_ZONE, input.idempotency_key.as_deref())?;
            let tax = |it: &CountryTaxInput| {
                Ok(CountryTax { country_code: it.country_code.parse()?, tax_percent: it.tax_percent.0.parse()? })
            };
            let countries: Result<Vec<Region>, String> = input.country_codes.iter().map(|code| code.parse()).collect();
            let taxes: Result<Vec<CountryTax>, String> = input.tax_percents.iter().flatten().map(tax).collect();
            let zone = SetZone {
                zone_id: input.zone_id.map(|id| id_of(&id, "zone_id")).transpose()?,
                name: input.name,
                rejoin: input.rejoin.unwrap_or_default(),
                country_codes: countries.map_err(|_| {
                    Error::invalid("country_codes", "invalid", "must be two-letter country codes, such as DE")
                })?,
                rate: input.rate.parse()?,
                tax_percents: taxes.map_err(|error| Error::invalid("tax_percents", "invalid", error))?,
            };
            scope.clients.cart.set_zone(&caller, zone).await
        };
        let (saved, user_errors) = settle(set.await)?;
        let mut warnings = warnings(ctx, saved.as_deref().unwrap_or_default()).await;
        warnings.extend(saved.as_deref().and_then(|saved| kept_apart(&input.country_codes, saved)));
        let destinations = saved.map(|saved| saved.into_iter().map(Destination).collect());
        Ok(SetDestinationsPayload { destinations, warnings, user_errors })
    }

    /// Removes all countries of a shipping zone, and its methods (SETTINGS_WRITE).
    async fn remove_destinations(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The zone to remove.")] input: RemoveDestinationsInput,
    ) -> Result<RemoveDestinationsPayload> {
        let scope = Scope::of_mutation(ctx);
        let remove = async {
            let caller = scope.caller_for(CartClient::REMOVE_ZONE, input.idempotency_key.as_deref())?;
            scope.clients.cart.remove_zone(&caller, id_of(&input.zone_id, "zone_id")?).await
        };
        let (_, user_errors) = settle(remove.await)?;
        Ok(RemoveDestinationsPayload { user_errors })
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
            let invalid = |error: domain::MoneyError| Error::invalid("currency_code", "invalid", error.to_string());
            let currency = input.currency_code.parse().map_err(invalid)?;
            scope.clients.cart.remove_destination(&caller, region(input.country_code.as_deref())?, currency).await
        };
        let (_, user_errors) = settle(remove.await)?;
        Ok(RemoveDestinationPayload { user_errors })
    }
}
