//! Trial prices: what the shop's zones and tax rates would charge for orders of another shop.

use domain::{AppliedRate, Money, ShippingMethodId};
use garde::Validate;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::CartClient;
use crate::taxes::Place;

/// Maximum number of orders in a request.
pub const MAX_ORDERS: usize = 20;
/// Maximum number of lines in an order.
pub const MAX_LINES: usize = 100;

/// `POST /price-trials`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct PriceTrials {
    /// The orders.
    #[garde(length(max = MAX_ORDERS), dive)]
    pub orders: Vec<Trial>,
}

/// An order to price.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct Trial {
    /// The place of the shipping address.
    #[garde(dive)]
    pub place: Place,
    /// The place of the billing address.
    #[garde(dive)]
    pub billing: Option<Place>,
    /// The lines, all in one currency.
    #[garde(length(min = 1, max = MAX_LINES), dive)]
    pub lines: Vec<TrialLine>,
    /// A discount on all lines.
    #[garde(skip)]
    pub discount: Option<Money>,
    /// Whether shipping is free, such as with a code.
    #[garde(skip)]
    pub waives_shipping: bool,
}

/// A line of a [`Trial`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct TrialLine {
    /// The price as the catalogue would have it.
    pub unit_price: Money,
    /// Number of units.
    #[garde(range(min = 1, max = 1_000_000))]
    pub quantity: i32,
    /// A discount on the whole line.
    pub discount: Option<Money>,
    /// The tax class; by default the standard one.
    #[garde(inner(length(chars, max = 100)))]
    pub tax_class: Option<String>,
    /// The shipping class.
    #[garde(inner(length(chars, max = 100)))]
    pub shipping_class: Option<String>,
    /// Weight of one unit.
    #[garde(inner(range(max = 1_000_000_000)))]
    pub weight_grams: Option<u32>,
    /// Whether the line is shipped.
    pub requires_shipping: bool,
}

/// The price of a [`Trial`] with one shipping method.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TrialPrice {
    /// The method's name.
    pub method: Option<String>,
    /// The method's id; absent if the order needs no method.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub method_id: Option<ShippingMethodId>,
    /// Whether the shopper would collect the order.
    #[serde(default)]
    pub pickup: bool,
    /// Shipping, with its tax.
    pub shipping: Money,
    /// The tax on shipping.
    pub shipping_tax: Money,
    /// All tax, whether included or added.
    pub tax: Money,
    /// The total.
    pub total: Money,
    /// The tax rate of each line.
    pub rates: Vec<Option<AppliedRate>>,
}

/// The results of [`PriceTrials`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TrialPrices {
    /// For each order, a price per available shipping method, the default first. None if checkout would refuse it.
    pub items: Vec<Vec<TrialPrice>>,
    /// Whether an app gives tax or shipping rates at checkout. Trials do not ask apps.
    pub has_apps: bool,
}

/// Prices orders without placing them.
#[service::api(client = CartClient, tag = "destinations")]
pub trait TrialsApi: Send + Sync {
    /// Prices orders with the shop's zones and tax rates ({access}). Changes nothing.
    #[post("/price-trials", staff(SettingsRead), ignores_key, idempotent)]
    async fn price_trials(&self, caller: &Caller, input: PriceTrials) -> Result<TrialPrices, Error>;
}
