//! Shipping methods. Each belongs to a shipping zone, whose own shipping rate is its default method.

mod areas;
mod checks;

use domain::{LocationId, Money, MoneyError, ShippingMethodId, tax_class_key};
use graphql::InputObject;
use graphql::input::null_clears;
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::taxes::Place;
use crate::{CartClient, Region};

/// Maximum number of shipping methods in a zone, including its default.
pub const MAX_METHODS: usize = 20;
/// Maximum length of a name, in characters.
pub const MAX_NAME_CHARS: usize = 100;
/// Maximum length of a description, in characters.
pub const MAX_DESCRIPTION_CHARS: usize = 500;
/// Maximum weight limit, in grams.
pub const MAX_WEIGHT_GRAMS: i32 = 1_000_000_000;
/// Maximum delivery estimate, in business days.
pub const MAX_DAYS: i32 = 365;
/// Maximum number of shipping classes with a price in one method.
pub const MAX_CLASS_PRICES: usize = 100;
/// Maximum number of regions in one list of a method.
pub const MAX_REGIONS: usize = 500;
/// Maximum number of postal code patterns in one list of a method.
pub const MAX_POSTAL_CODES: usize = 5000;

/// The amounts that a cart's contents add to the price of a shipping method, in its currency. Free shipping waives them
/// too.
#[derive(
    Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject, InputObject,
)]
#[serde(default, deny_unknown_fields)]
#[graphql(name = "ShippingSurcharges", input_name = "ShippingSurchargesInput")]
pub struct Surcharges {
    /// The price of each shipped unit.
    pub item_price: Option<Money>,
    /// The prices of up to 100 shipping classes. Each class in the cart is charged once.
    #[schema(max_items = 100)]
    #[graphql(default = [])]
    pub classes: Vec<ClassPrice>,
    /// Whether only the most expensive class in the cart is charged.
    #[graphql(default = false)]
    pub highest_class_only: bool,
    /// Whether the method is available only to carts that have one of `classes`. Without any, no cart can use it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[graphql(default = false)]
    pub listed_classes_only: bool,
}

/// The price of shipping products of one class.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject, InputObject)]
#[serde(deny_unknown_fields)]
#[graphql(name = "ShippingClassPrice", input_name = "ShippingClassPriceInput")]
pub struct ClassPrice {
    /// The class, up to 100 characters in any letter case; null for products that have none.
    #[schema(max_length = 100)]
    pub shipping_class: Option<String>,
    /// The price per order.
    pub price: Money,
    /// The price of each unit of this class.
    pub item_price: Option<Money>,
}

impl ClassPrice {
    /// Returns the number of units of this class.
    fn units(&self, lines: &[(Option<&str>, u32)]) -> u32 {
        let key = self.shipping_class.as_deref().map(tax_class_key);
        lines.iter().filter(|(own, _)| own.map(tax_class_key) == key).map(|(_, units)| units).sum()
    }
}

impl Surcharges {
    /// Returns all amounts.
    pub fn amounts_mut(&mut self) -> impl Iterator<Item = &mut Money> {
        let classes = self.classes.iter_mut().flat_map(|class| class.item_price.iter_mut().chain([&mut class.price]));
        self.item_price.iter_mut().chain(classes)
    }
}

/// The name, price and limits of a shipping method. All limits are inclusive.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct ShippingTerms {
    /// The name shown to the shopper; null for a default method that has none.
    pub name: Option<String>,
    /// Whether the shopper collects the order.
    pub pickup: bool,
    /// The place at which a pickup is taxed; null for the seller's address.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pickup_place: Option<Place>,
    /// The id of the location whose stock a pickup takes; null if it has none. A deleted location counts as none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub location_id: Option<LocationId>,
    /// Text for the shopper, such as the pickup address and opening hours.
    pub description: Option<String>,
    /// The price, in the zone's currency.
    pub price: Money,
    /// Prices per item and per shipping class, which are added to `price`; null if there are none. Free shipping waives
    /// them too.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub surcharges: Option<Surcharges>,
    /// The subtotal after discounts from which the method is free.
    pub free_from: Option<Money>,
    /// The minimum weight of the shipped items, in grams.
    pub min_weight_grams: Option<i32>,
    /// The maximum weight of the shipped items, in grams.
    pub max_weight_grams: Option<i32>,
    /// The minimum subtotal after discounts.
    pub min_subtotal: Option<Money>,
    /// The maximum subtotal after discounts.
    pub max_subtotal: Option<Money>,
    /// The shortest estimated delivery time, in business days.
    pub min_days: Option<i32>,
    /// The longest estimated delivery time, in business days.
    pub max_days: Option<i32>,
    /// The codes of the regions that the method is limited to, such as `HI`, or `US-HI` in a zone of many countries;
    /// empty for all.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub regions: Vec<String>,
    /// The codes of the regions where the method is unavailable.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub excluded_regions: Vec<String>,
    /// The postal codes that the method is limited to, such as `90210`, `902*` or `90210...90215`; empty for all.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub postal_codes: Vec<String>,
    /// The postal codes where the method is unavailable, with the same patterns.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub excluded_postal_codes: Vec<String>,
}

impl ShippingTerms {
    /// Returns whether the method's shipping classes allow the shipped lines, each given as its class and quantity.
    pub fn allows_classes(&self, lines: &[(Option<&str>, u32)]) -> bool {
        let limit = self.surcharges.as_ref().filter(|it| it.listed_classes_only);
        limit.is_none_or(|it| it.classes.iter().any(|class| class.units(lines) > 0))
    }

    /// Returns the price with its surcharges for the shipped lines, each given as its shipping class and quantity.
    pub fn price_for(&self, lines: &[(Option<&str>, u32)]) -> Result<Money, MoneyError> {
        let Some(surcharges) = &self.surcharges else { return Ok(self.price) };
        let with_units =
            |price: Money, each: Option<Money>, units| each.map_or(Ok(price), |it| it.times(units)?.plus(price));
        let mut classes = Vec::new();
        for class in &surcharges.classes {
            let units = class.units(lines);
            if units > 0 {
                classes.push(with_units(class.price, class.item_price, units)?);
            }
        }
        if surcharges.highest_class_only {
            classes = Vec::from_iter(classes.into_iter().max_by_key(|price| price.minor()));
        }
        let base = with_units(self.price, surcharges.item_price, lines.iter().map(|(_, units)| units).sum())?;
        classes.into_iter().try_fold(base, Money::plus)
    }
}

/// A shipping method of a shipping zone. All limits are inclusive.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(complex)]
pub struct ShippingMethod {
    /// The method's id.
    pub id: ShippingMethodId,
    /// The zone's ISO 3166-1 alpha-2 country code, or `*` for the rest of the world.
    #[schema(value_type = String, pattern = r"^([A-Z]{2}|\*)$", examples("DE"))]
    #[graphql(skip)]
    pub country_code: Region,
    /// Whether the method applies if a checkout names none. Its price is the zone's shipping rate.
    pub is_default: bool,
    /// Name, price and limits.
    #[serde(flatten)]
    #[graphql(flatten)]
    pub terms: ShippingTerms,
}

#[graphql::ComplexObject]
impl ShippingMethod {
    /// The zone's ISO 3166-1 alpha-2 country code; null for the rest of the world.
    fn country_code(&self) -> Option<Region> {
        Some(self.country_code).filter(|region| *region != Region::Elsewhere)
    }
}

/// All shipping methods of the shop.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ShippingMethodList {
    /// The methods, sorted like their zones. Each zone's default comes first, then the oldest. A method that
    /// countries share is listed for each, with the same id.
    pub items: Vec<ShippingMethod>,
}

/// Request to add a shipping method to the zone with this country and the price's currency.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct CreateShippingMethod {
    /// The zone's ISO 3166-1 alpha-2 country code, or `*` for the rest of the world, which is GraphQL's default.
    #[schema(value_type = String, pattern = "^([A-Za-z]{2}|[*])$", examples("DE"))]
    #[graphql(with = or_elsewhere)]
    pub country_code: Region,
    /// The name shown to the shopper, 1 to 100 characters.
    #[schema(min_length = 1, max_length = 100)]
    pub name: String,
    /// True if the shopper collects the order. Defaults to false.
    #[serde(default)]
    pub pickup: bool,
    /// The place at which a pickup is taxed. Defaults to the seller's address.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pickup_place: Option<Place>,
    /// The location whose stock a pickup takes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub location_id: Option<LocationId>,
    /// Text for the shopper, such as the pickup address and opening hours; up to 500 characters.
    #[schema(max_length = 500)]
    pub description: Option<String>,
    /// The price. Its currency selects the zone.
    pub price: Money,
    /// Prices per item and per shipping class, which `free_from` waives too.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub surcharges: Option<Surcharges>,
    /// Subtotal after discounts from which the method is free.
    pub free_from: Option<Money>,
    /// The minimum weight of the shipped items, in grams. A product without a weight counts as 0.
    #[schema(minimum = 0, maximum = 1000000000)]
    pub min_weight_grams: Option<i32>,
    /// The maximum weight of the shipped items, in grams.
    #[schema(minimum = 0, maximum = 1000000000)]
    pub max_weight_grams: Option<i32>,
    /// Minimum subtotal after discounts.
    pub min_subtotal: Option<Money>,
    /// Maximum subtotal after discounts.
    pub max_subtotal: Option<Money>,
    /// The shortest estimated delivery time, 0 to 365 business days.
    #[schema(minimum = 0, maximum = 365)]
    pub min_days: Option<i32>,
    /// The longest estimated delivery time, 0 to 365 business days.
    #[schema(minimum = 0, maximum = 365)]
    pub max_days: Option<i32>,
    /// Up to 500 regions that the method is limited to, by code or name, such as `HI` or `US-HI`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 500, max_length = 100)]
    pub regions: Vec<String>,
    /// Up to 500 regions where the method is unavailable, by code or name.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 500, max_length = 100)]
    pub excluded_regions: Vec<String>,
    /// Up to 5,000 postal codes that the method is limited to, such as `90210`, `902*`, `90210...90215` or, for one
    /// country of a zone, `US-902*`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 5000, max_length = 100)]
    pub postal_codes: Vec<String>,
    /// Up to 5,000 postal codes, prefixes or ranges where the method is unavailable.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 5000, max_length = 100)]
    pub excluded_postal_codes: Vec<String>,
}

/// Request to change a shipping method. An absent field keeps its value, and null clears it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct UpdateShippingMethod {
    /// The name shown to the shopper, up to 100 characters. Only that of a default method can be cleared.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[schema(value_type = Option<String>, max_length = 100)]
    pub name: Option<Option<String>>,
    /// Whether the shopper collects the order.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pickup: Option<bool>,
    /// The place at which a pickup is taxed. Null stands for the seller's address.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[schema(value_type = Option<Place>)]
    pub pickup_place: Option<Option<Place>>,
    /// The location whose stock a pickup takes; null for none.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[schema(value_type = Option<LocationId>)]
    pub location_id: Option<Option<LocationId>>,
    /// Text for the shopper, such as the pickup address and opening hours; up to 500 characters.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[schema(value_type = Option<String>, max_length = 500)]
    pub description: Option<Option<String>>,
    /// The price, in the zone's currency.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub price: Option<Money>,
    /// Prices per item and per shipping class, which `free_from` waives too.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[schema(value_type = Option<Surcharges>)]
    pub surcharges: Option<Option<Surcharges>>,
    /// Subtotal after discounts from which the method is free.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[schema(value_type = Option<Money>)]
    pub free_from: Option<Option<Money>>,
    /// The minimum weight of the shipped items, in grams. A product without a weight counts as 0.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[schema(value_type = Option<i32>, minimum = 0, maximum = 1000000000)]
    pub min_weight_grams: Option<Option<i32>>,
    /// The maximum weight of the shipped items, in grams.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[schema(value_type = Option<i32>, minimum = 0, maximum = 1000000000)]
    pub max_weight_grams: Option<Option<i32>>,
    /// Minimum subtotal after discounts.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[schema(value_type = Option<Money>)]
    pub min_subtotal: Option<Option<Money>>,
    /// Maximum subtotal after discounts.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[schema(value_type = Option<Money>)]
    pub max_subtotal: Option<Option<Money>>,
    /// The shortest estimated delivery time, 0 to 365 business days.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[schema(value_type = Option<i32>, minimum = 0, maximum = 365)]
    pub min_days: Option<Option<i32>>,
    /// The longest estimated delivery time, 0 to 365 business days.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[schema(value_type = Option<i32>, minimum = 0, maximum = 365)]
    pub max_days: Option<Option<i32>>,
    /// Up to 500 regions that the method is limited to, by code or name, such as `HI` or `US-HI`; `[]` clears them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 500, max_length = 100)]
    #[graphql(with = null_clears)]
    pub regions: Option<Vec<String>>,
    /// Up to 500 regions where the method is unavailable, by code or name; `[]` clears them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 500, max_length = 100)]
    #[graphql(with = null_clears)]
    pub excluded_regions: Option<Vec<String>>,
    /// Up to 5,000 postal codes that the method is limited to, such as `90210`, `902*`, `90210...90215` or, for one
    /// country of a zone, `US-902*`; `[]` clears them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 5000, max_length = 100)]
    #[graphql(with = null_clears)]
    pub postal_codes: Option<Vec<String>>,
    /// Up to 5,000 postal codes, prefixes or ranges where the method is unavailable; `[]` clears them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 5000, max_length = 100)]
    #[graphql(with = null_clears)]
    pub excluded_postal_codes: Option<Vec<String>>,
}

/// Reads and edits shipping methods.
#[service::api(client = CartClient, tag = "destinations")]
pub trait ShippingApi: Send + Sync {
    /// Lists the shipping methods of all zones, including each zone's default.
    #[get("/shipping-methods", public, id = "list_shipping_methods", list = ShippingMethodList)]
    async fn shipping_methods(&self, caller: &Caller) -> Result<Vec<ShippingMethod>, Error>;

    /// Adds a shipping method to the zone with this country and the price's currency ({access}).
    #[post("/shipping-methods", staff(SettingsWrite), status = 201, errors(404 = "`destination_not_found` or `location_not_found`",
        409 = "`too_many_shipping_methods`"))]
    async fn create_shipping_method(
        &self,
        caller: &Caller,
        input: CreateShippingMethod,
    ) -> Result<ShippingMethod, Error>;

    /// Changes a shipping method ({access}).
    // The price of a default method is its zone's shipping rate.
    #[patch("/shipping-methods/{id}", staff(SettingsWrite))]
    async fn update_shipping_method(
        &self,
        caller: &Caller,
        id: ShippingMethodId,
        changes: UpdateShippingMethod,
    ) -> Result<ShippingMethod, Error>;

    /// Deletes a shipping method other than a zone's default ({access}).
    #[delete("/shipping-methods/{id}", staff(SettingsWrite), errors(409 = "`shipping_method_is_default`"))]
    async fn delete_shipping_method(&self, caller: &Caller, id: ShippingMethodId) -> Result<(), Error>;
}

fn or_elsewhere(country: Option<Region>) -> Region {
    country.unwrap_or(Region::Elsewhere)
}
