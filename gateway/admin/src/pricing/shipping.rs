//! Mutations of shipping methods.

use cart_client::CartClient;
use cart_client::shipping::{
    ClassPrice, CreateShippingMethod, ShippingApi, ShippingMethod, Surcharges, UpdateShippingMethod,
};
use cart_client::taxes::Place;
use gateway_core::errors::{UserError, settle};
use gateway_core::payload;
use gateway_core::scalars::{MoneyInput, id_of, optional_id};
use gateway_shop::pricing::destinations::region;
use gateway_shop::scope::Scope;
use graphql::{Context, ID, InputObject, MaybeUndefined, Object, Result, SimpleObject};

/// Input for `createShippingMethod`. All limits are inclusive.
#[derive(Debug, InputObject)]
pub struct CreateShippingMethodInput {
    /// The zone's ISO 3166-1 alpha-2 country code. Omit it for the rest of the world.
    country_code: Option<String>,
    /// The name shown to the shopper, 1 to 100 characters.
    name: String,
    /// Whether the shopper collects the order; false by default.
    pickup: Option<bool>,
    /// The place at which a pickup is taxed; the seller's address by default.
    pickup_place: Option<PickupPlaceInput>,
    /// The location whose stock a pickup takes.
    location_id: Option<ID>,
    /// Text for the shopper, such as the pickup address and opening hours; up to 500 characters.
    description: Option<String>,
    /// The price. Its currency selects the zone.
    price: MoneyInput,
    /// Prices per item and per shipping class, which are added to `price`.
    surcharges: Option<ShippingSurchargesInput>,
    /// The subtotal after discounts from which the method is free.
    free_from: Option<MoneyInput>,
    /// The minimum weight of the shipped items, in grams. A product without a weight counts as 0.
    min_weight_grams: Option<i32>,
    /// The maximum weight of the shipped items, in grams.
    max_weight_grams: Option<i32>,
    /// The minimum subtotal after discounts.
    min_subtotal: Option<MoneyInput>,
    /// The maximum subtotal after discounts.
    max_subtotal: Option<MoneyInput>,
    /// The shortest estimated delivery time, 0 to 365 business days.
    min_days: Option<i32>,
    /// The longest estimated delivery time, 0 to 365 business days.
    max_days: Option<i32>,
    /// Up to 500 regions that the method is limited to, by code or name, such as `HI` or `US-HI`.
    regions: Option<Vec<String>>,
    /// Up to 500 regions where the method is unavailable, by code or name.
    excluded_regions: Option<Vec<String>>,
    /// Up to 5,000 postal codes that the method is limited to, such as `90210`, `902*`, `90210...90215` or, for one
    /// country of a zone, `US-902*`.
    postal_codes: Option<Vec<String>>,
    /// Up to 5,000 postal codes, prefixes or ranges where the method is unavailable.
    excluded_postal_codes: Option<Vec<String>>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `updateShippingMethod`. An omitted field keeps its value, and null clears it.
#[derive(Debug, InputObject)]
pub struct UpdateShippingMethodInput {
    /// The method's id.
    id: ID,
    /// The name shown to the shopper, up to 100 characters. Only that of a default method can be cleared.
    name: MaybeUndefined<String>,
    /// Whether the shopper collects the order.
    pickup: Option<bool>,
    /// The place at which a pickup is taxed; null for the seller's address.
    pickup_place: MaybeUndefined<PickupPlaceInput>,
    /// The location whose stock a pickup takes; null for none.
    location_id: MaybeUndefined<ID>,
    /// Text for the shopper, such as the pickup address and opening hours; up to 500 characters.
    description: MaybeUndefined<String>,
    /// The price, in the zone's currency.
    price: Option<MoneyInput>,
    /// Prices per item and per shipping class, which are added to `price`.
    surcharges: MaybeUndefined<ShippingSurchargesInput>,
    /// The subtotal after discounts from which the method is free.
    free_from: MaybeUndefined<MoneyInput>,
    /// The minimum weight of the shipped items, in grams. A product without a weight counts as 0.
    min_weight_grams: MaybeUndefined<i32>,
    /// The maximum weight of the shipped items, in grams.
    max_weight_grams: MaybeUndefined<i32>,
    /// The minimum subtotal after discounts.
    min_subtotal: MaybeUndefined<MoneyInput>,
    /// The maximum subtotal after discounts.
    max_subtotal: MaybeUndefined<MoneyInput>,
    /// The shortest estimated delivery time, 0 to 365 business days.
    min_days: MaybeUndefined<i32>,
    /// The longest estimated delivery time, 0 to 365 business days.
    max_days: MaybeUndefined<i32>,
    /// Up to 500 regions that the method is limited to, by code or name, such as `HI` or `US-HI`; `[]` clears them.
    regions: MaybeUndefined<Vec<String>>,
    /// Up to 500 regions where the method is unavailable, by code or name; `[]` clears them.
    excluded_regions: MaybeUndefined<Vec<String>>,
    /// Up to 5,000 postal codes that the method is limited to, such as `90210`, `902*`, `90210...90215` or, for one
    /// country of a zone, `US-902*`; `[]` clears them.
    postal_codes: MaybeUndefined<Vec<String>>,
    /// Up to 5,000 postal codes, prefixes or ranges where the method is unavailable; `[]` clears them.
    excluded_postal_codes: MaybeUndefined<Vec<String>>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// The amounts that a cart's contents add to the price of a shipping method. Free shipping waives them too.
#[derive(Debug, InputObject)]
pub struct ShippingSurchargesInput {
    /// The price of each shipped unit.
    item_price: Option<MoneyInput>,
    /// The prices of up to 100 shipping classes. Each class in the cart is charged once.
    #[graphql(default = [])]
    classes: Vec<ShippingClassPriceInput>,
    /// Whether only the most expensive class in the cart is charged.
    #[graphql(default = false)]
    highest_class_only: bool,
    /// Whether the method is available only to carts that have one of `classes`. Without any, no cart can use it.
    #[graphql(default = false)]
    listed_classes_only: bool,
}

/// The price of shipping products of one class.
#[derive(Debug, InputObject)]
pub struct ShippingClassPriceInput {
    /// The shipping class, up to 100 characters in any letter case. Omit it for products that have none.
    shipping_class: Option<String>,
    /// The price per order.
    price: MoneyInput,
    /// The price of each unit of this class.
    item_price: Option<MoneyInput>,
}

/// The parts of a pickup address that decide its tax.
#[derive(Debug, InputObject)]
pub struct PickupPlaceInput {
    /// ISO 3166-1 alpha-2 country code.
    country_code: String,
    /// State or province: its code or name, up to 100 characters.
    region_code: Option<String>,
    /// Postal code, up to 20 characters.
    postal_code: Option<String>,
    /// City or town, up to 100 characters.
    city: Option<String>,
}

/// Input for `deleteShippingMethod`.
#[derive(Debug, InputObject)]
pub struct DeleteShippingMethodInput {
    /// The method's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `createShippingMethod`.
    CreateShippingMethodPayload {
        /// The new method; null if there are userErrors.
        shipping_method: ShippingMethod
    }
}

payload! {
    /// The result of `updateShippingMethod`.
    UpdateShippingMethodPayload {
        /// The updated method; null if there are userErrors.
        shipping_method: ShippingMethod
    }
}

/// The result of `deleteShippingMethod`.
#[derive(Debug, SimpleObject)]
pub struct DeleteShippingMethodPayload {
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// Shipping method mutations.
#[derive(Default)]
pub struct ShippingMutations;

#[Object]
impl ShippingMutations {
    /// Adds a shipping method to an existing shipping zone (SETTINGS_WRITE). A zone has at most 20 methods.
    async fn create_shipping_method(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The method and its zone.")] input: CreateShippingMethodInput,
    ) -> Result<CreateShippingMethodPayload> {
        let scope = Scope::of_mutation(ctx);
        let create = async {
            let caller = scope.caller_for(CartClient::CREATE_SHIPPING_METHOD, input.idempotency_key.as_deref())?;
            let method = CreateShippingMethod {
                country_code: region(input.country_code.as_deref())?,
                name: input.name,
                pickup: input.pickup.unwrap_or_default(),
                pickup_place: place(input.pickup_place.as_ref())?,
                location_id: location(input.location_id.as_ref())?,
                description: input.description,
                price: input.price.money("price")?,
                surcharges: surcharges(input.surcharges.as_ref())?,
                free_from: money(input.free_from.as_ref(), "free_from")?,
                min_weight_grams: input.min_weight_grams,
                max_weight_grams: input.max_weight_grams,
                min_subtotal: money(input.min_subtotal.as_ref(), "min_subtotal")?,
                max_subtotal: money(input.max_subtotal.as_ref(), "max_subtotal")?,
                min_days: input.min_days,
                max_days: input.max_days,
                regions: input.regions.unwrap_or_default(),
                excluded_regions: input.excluded_regions.unwrap_or_default(),
                postal_codes: input.postal_codes.unwrap_or_default(),
                excluded_postal_codes: input.excluded_postal_codes.unwrap_or_default(),
            };
            scope.clients.cart.create_shipping_method(&caller, method).await
        };
        CreateShippingMethodPayload::new(create.await)
    }

    /// Changes a shipping method (SETTINGS_WRITE). Orders keep the method as it was at checkout.
    async fn update_shipping_method(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The method and its changes.")] input: UpdateShippingMethodInput,
    ) -> Result<UpdateShippingMethodPayload> {
        let scope = Scope::of_mutation(ctx);
        let update = async {
            let caller = scope.caller_for(CartClient::UPDATE_SHIPPING_METHOD, input.idempotency_key.as_deref())?;
            let id = id_of(&input.id, "id")?;
            let changes = UpdateShippingMethod {
                name: input.name.into(),
                pickup: input.pickup,
                pickup_place: input.pickup_place.as_opt_ref().map(place).transpose()?,
                location_id: input.location_id.as_opt_ref().map(location).transpose()?,
                description: input.description.into(),
                price: money(input.price.as_ref(), "price")?,
                surcharges: input.surcharges.as_opt_ref().map(surcharges).transpose()?,
                free_from: changed_money(&input.free_from, "free_from")?,
                min_weight_grams: input.min_weight_grams.into(),
                max_weight_grams: input.max_weight_grams.into(),
                min_subtotal: changed_money(&input.min_subtotal, "min_subtotal")?,
                max_subtotal: changed_money(&input.max_subtotal, "max_subtotal")?,
                min_days: input.min_days.into(),
                max_days: input.max_days.into(),
                regions: changed_list(input.regions),
                excluded_regions: changed_list(input.excluded_regions),
                postal_codes: changed_list(input.postal_codes),
                excluded_postal_codes: changed_list(input.excluded_postal_codes),
            };
            scope.clients.cart.update_shipping_method(&caller, id, changes).await
        };
        UpdateShippingMethodPayload::new(update.await)
    }

    /// Deletes a shipping method (SETTINGS_WRITE). A zone's default method is deleted only with its zone.
    async fn delete_shipping_method(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The method to delete.")] input: DeleteShippingMethodInput,
    ) -> Result<DeleteShippingMethodPayload> {
        let scope = Scope::of_mutation(ctx);
        let delete = async {
            let caller = scope.caller_for(CartClient::DELETE_SHIPPING_METHOD, input.idempotency_key.as_deref())?;
            scope.clients.cart.delete_shipping_method(&caller, id_of(&input.id, "id")?).await
        };
        let (_, user_errors) = settle(delete.await)?;
        Ok(DeleteShippingMethodPayload { user_errors })
    }
}

fn location(id: Option<&ID>) -> Result<Option<domain::LocationId>, service::Error> {
    optional_id(id, "location_id")
}

fn place(input: Option<&PickupPlaceInput>) -> Result<Option<Place>, service::Error> {
    let Some(input) = input else { return Ok(None) };
    let invalid = |error: String| service::Error::invalid("pickup_place.country_code", "invalid", error);
    Ok(Some(Place {
        country_code: input.country_code.parse().map_err(invalid)?,
        region_code: input.region_code.clone(),
        postal_code: input.postal_code.clone(),
        city: input.city.clone(),
    }))
}

fn surcharges(input: Option<&ShippingSurchargesInput>) -> Result<Option<Surcharges>, service::Error> {
    let Some(input) = input else { return Ok(None) };
    let class = |it: &ShippingClassPriceInput| {
        let (price, item_price) = (it.price.money("surcharges")?, money(it.item_price.as_ref(), "surcharges")?);
        Ok(ClassPrice { shipping_class: it.shipping_class.clone(), price, item_price })
    };
    Ok(Some(Surcharges {
        item_price: money(input.item_price.as_ref(), "surcharges")?,
        classes: input.classes.iter().map(class).collect::<Result<_, service::Error>>()?,
        highest_class_only: input.highest_class_only,
        listed_classes_only: input.listed_classes_only,
    }))
}

fn money(input: Option<&MoneyInput>, field: &str) -> Result<Option<domain::Money>, service::Error> {
    input.map(|input| input.money(field)).transpose()
}

fn changed_list(input: MaybeUndefined<Vec<String>>) -> Option<Vec<String>> {
    let change: Option<Option<Vec<String>>> = input.into();
    change.map(Option::unwrap_or_default)
}

fn changed_money(
    input: &MaybeUndefined<MoneyInput>,
    field: &str,
) -> Result<Option<Option<domain::Money>>, service::Error> {
    input.as_opt_ref().map(|input| money(input, field)).transpose()
}
