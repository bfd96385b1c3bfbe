//! Mutations of shipping zones (`Destination` in the API).

use cart_client::zones::{SetZone, ZonesApi};
use cart_client::{CartClient, Rate, Region};
use domain::Currency;
use gateway_core::errors::UserError;
use gateway_macros::mutations;
use gateway_shop::pricing::destinations::Destination;
use gateway_shop::scope::Scope;
use graphql::{Context, SimpleObject};
use service::{Caller, Error};
use uuid::Uuid;

use super::zone_warnings::{ZoneWarning, kept_apart, warnings};

/// The result of `setDestination`.
#[derive(Default, SimpleObject)]
struct SetDestinationPayload {
    /// The saved shipping zone; null if there are userErrors.
    destination: Option<Destination>,
    /// The problems that the saved zone has.
    warnings: Vec<ZoneWarning>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// The result of `setDestinations`.
#[derive(Default, SimpleObject)]
struct SetDestinationsPayload {
    /// The zone's countries; null if there are userErrors.
    destinations: Option<Vec<Destination>>,
    /// The problems that the saved zone has.
    warnings: Vec<ZoneWarning>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// Shipping zone mutations.
#[derive(Default)]
pub struct DestinationMutations;

#[mutations]
impl DestinationMutations {
    /// Creates or replaces a shipping zone (SETTINGS_WRITE). A shop without zones ships everywhere for free and charges
    /// no tax. Once it has a zone, it ships only to its zones. A country that gets other shipping terms than its zone
    /// of many countries becomes a zone of its own, with copies of the methods. Replaces any existing zone for the same
    /// country and currency.
    #[mutation(CartClient::SET_DESTINATION)]
    async fn set_destination(
        ctx: &Context<'_>,
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "ISO 3166-1 alpha-2 country code, e.g. DE; UK means GB. Omit it for the rest of the \
                             world.")]
        country_code: Option<Region>,
        input: Rate,
    ) -> Result<SetDestinationPayload, Error> {
        let saved =
            scope.clients.cart.set_destination(caller, country_code.unwrap_or(Region::Elsewhere), input).await?;
        let warnings = warnings(ctx, std::slice::from_ref(&saved)).await;
        Ok(SetDestinationPayload { destination: Some(Destination(saved)), warnings, user_errors: Vec::new() })
    }

    /// Saves countries as one shipping zone with shared methods (SETTINGS_WRITE). They leave their former zones in this
    /// currency, and a zone that is listed completely brings its shipping methods along. A country that left this
    /// zone for terms of its own stays apart, with a warning, unless `rejoin` is true.
    #[mutation(CartClient::SET_ZONE)]
    async fn set_destinations(
        ctx: &Context<'_>,
        scope: &Scope,
        caller: &Caller,
        input: SetZone,
    ) -> Result<SetDestinationsPayload, Error> {
        let countries = input.country_codes.clone();
        let saved = scope.clients.cart.set_zone(caller, input).await?;
        let mut warnings = warnings(ctx, &saved).await;
        warnings.extend(kept_apart(&countries, &saved));
        let destinations = Some(saved.into_iter().map(Destination).collect());
        Ok(SetDestinationsPayload { destinations, warnings, user_errors: Vec::new() })
    }

    /// Removes all countries of a shipping zone, and its methods (SETTINGS_WRITE).
    #[mutation(CartClient::REMOVE_ZONE)]
    async fn remove_destinations(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The `zoneId` of the zone's countries.")] zone_id: Uuid,
    ) -> Result<(), Error> {
        scope.clients.cart.remove_zone(caller, zone_id).await.map(drop)
    }

    /// Removes a shipping zone (SETTINGS_WRITE). Carts in its currency can no longer be shipped to that country, unless
    /// a zone for the rest of the world applies.
    #[mutation(CartClient::REMOVE_DESTINATION)]
    async fn remove_destination(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The zone's ISO 3166-1 alpha-2 country code. Omit it for the rest of the world.")]
        country_code: Option<Region>,
        #[graphql(desc = "The ISO 4217 currency code of the zone's shipping rate.")] currency_code: Currency,
    ) -> Result<(), Error> {
        scope
            .clients
            .cart
            .remove_destination(caller, country_code.unwrap_or(Region::Elsewhere), currency_code)
            .await
            .map(drop)
    }
}
