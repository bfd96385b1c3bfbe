//! Shipping methods.

use cart_client::shipping::ShippingApi;
use cart_client::{Region, shipping};
use events::Money;
use gateway_core::errors::fault;
use graphql::{Context, ID, Object, Result, SimpleObject};

use crate::scope::Scope;

/// A shipping method of a shipping zone. All limits are inclusive.
#[derive(Debug, SimpleObject)]
pub struct ShippingMethod {
    /// The method's id.
    id: ID,
    /// The zone's ISO 3166-1 alpha-2 country code; null for the rest of the world.
    country_code: Option<String>,
    /// Whether the method applies if a checkout names none. Its price is the zone's shipping rate.
    is_default: bool,
    /// The name shown to the shopper; null for a default method that has none.
    name: Option<String>,
    /// Whether the shopper collects the order.
    pickup: bool,
    /// The place at which a pickup is taxed; null for the seller's address.
    pickup_place: Option<PickupPlace>,
    /// Text for the shopper, such as the pickup address and opening hours.
    description: Option<String>,
    /// The price, in the zone's currency.
    price: Money,
    /// Prices per item and per shipping class, which are added to `price`; null if there are none.
    surcharges: Option<ShippingSurcharges>,
    /// The subtotal after discounts from which the method is free.
    free_from: Option<Money>,
    /// The minimum weight of the shipped items, in grams.
    min_weight_grams: Option<i32>,
    /// The maximum weight of the shipped items, in grams.
    max_weight_grams: Option<i32>,
    /// The minimum subtotal after discounts.
    min_subtotal: Option<Money>,
    /// The maximum subtotal after discounts.
    max_subtotal: Option<Money>,
    /// The shortest estimated delivery time, in business days.
    min_days: Option<i32>,
    /// The longest estimated delivery time, in business days.
    max_days: Option<i32>,
}

/// The amounts that a cart's contents add to the price of a shipping method. Free shipping waives them too.
#[derive(Debug, SimpleObject)]
pub struct ShippingSurcharges {
    /// The price of each shipped unit.
    item_price: Option<Money>,
    /// The prices of shipping classes. Each class in the cart is charged once.
    classes: Vec<ShippingClassPrice>,
    /// Whether only the most expensive class in the cart is charged.
    highest_class_only: bool,
}

/// The price of shipping products of one class.
#[derive(Debug, SimpleObject)]
pub struct ShippingClassPrice {
    /// The shipping class; null for products that have none.
    shipping_class: Option<String>,
    /// The price per order.
    price: Money,
    /// The price of each unit of this class.
    item_price: Option<Money>,
}

/// The parts of a pickup address that decide its tax.
#[derive(Debug, SimpleObject)]
pub struct PickupPlace {
    /// ISO 3166-1 alpha-2 country code.
    country_code: String,
    /// State or province code, without the country.
    region_code: Option<String>,
    /// Postal code.
    postal_code: Option<String>,
    /// City or town.
    city: Option<String>,
}

impl From<shipping::ShippingMethod> for ShippingMethod {
    fn from(shipping::ShippingMethod { id, country_code, is_default, terms }: shipping::ShippingMethod) -> Self {
        let class = |it: shipping::ClassPrice| ShippingClassPrice {
            shipping_class: it.shipping_class,
            price: it.price,
            item_price: it.item_price,
        };
        ShippingMethod {
            id: id.to_string().into(),
            country_code: (country_code != Region::Elsewhere).then(|| country_code.to_string()),
            is_default,
            name: terms.name,
            pickup: terms.pickup,
            pickup_place: terms.pickup_place.map(|place| PickupPlace {
                country_code: place.country_code.to_string(),
                region_code: place.region_code,
                postal_code: place.postal_code,
                city: place.city,
            }),
            description: terms.description,
            price: terms.price,
            surcharges: terms.surcharges.map(|it| ShippingSurcharges {
                item_price: it.item_price,
                classes: it.classes.into_iter().map(class).collect(),
                highest_class_only: it.highest_class_only,
            }),
            free_from: terms.free_from,
            min_weight_grams: terms.min_weight_grams,
            max_weight_grams: terms.max_weight_grams,
            min_subtotal: terms.min_subtotal,
            max_subtotal: terms.max_subtotal,
            min_days: terms.min_days,
            max_days: terms.max_days,
        }
    }
}

/// Shipping method queries.
#[derive(Default)]
pub struct ShippingQueries;

#[Object]
impl ShippingQueries {
    /// The shipping methods of all zones, sorted like `destinations`. Each zone's default comes first. A method that
    /// countries share is listed for each, with the same id.
    #[graphql(complexity = "100 + 20 * child_complexity")]
    async fn shipping_methods(&self, ctx: &Context<'_>) -> Result<Vec<ShippingMethod>> {
        let scope = Scope::of(ctx);
        let found = scope.clients.cart.shipping_methods(&scope.caller).await.map_err(fault)?;
        Ok(found.into_iter().map(ShippingMethod::from).collect())
    }
}
