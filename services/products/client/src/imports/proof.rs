//! The proof of a move: whether the old shop's orders would cost the same.

use domain::Money;
use openapi::ToSchema;
use serde::{Deserialize, Serialize};

/// The result of pricing the latest imported orders again, at their own unit prices.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct MoveProof {
    /// The number of orders that were priced. Cancelled ones and those without an address are not, nor
    /// are those whose amounts do not add up.
    pub order_count: u32,
    /// The number of orders that would cost the same, and would be offered no new cheaper delivery.
    pub same_count: u32,
    /// The other orders by cause and country, the largest group first and rounding last.
    pub differences: Vec<MoveDifference>,
    /// Whether an app gives tax or shipping rates at checkout. The proof does not ask apps.
    pub has_apps: bool,
}

impl MoveProof {
    /// Returns whether a setting would change what customers pay.
    pub fn needs_attention(&self) -> bool {
        self.differences.iter().any(|difference| difference.cause != DifferenceCause::Rounding)
    }
}

/// Orders that would cost something else for one reason.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct MoveDifference {
    /// The reason.
    pub cause: DifferenceCause,
    /// The country of the orders; null for rounding.
    pub country_code: Option<String>,
    /// The name of the state or province, if all the orders went to one in the United States or Canada.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub region_name: Option<String>,
    /// The shop's shipping method or tax rates that differ, such as `VAT 20 %`.
    pub setting: Option<String>,
    /// The number of orders.
    pub order_count: u32,
    /// The number of the latest one; null for a caller who may not read orders.
    pub order_number: Option<String>,
    /// That order's shipping, tax or total in the old shop.
    pub was: Money,
    /// The same amount in this shop; null if checkout would refuse the order.
    pub would_be: Option<Money>,
}

/// Why an imported order would cost something else.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
#[graphql(name = "MoveDifferenceCause")]
pub enum DifferenceCause {
    /// No zone or shipping method serves the order.
    NotServed,
    /// Shipping differs.
    Shipping,
    /// A tax rate differs.
    Tax,
    /// The total differs, such as because prices include tax in only one of the shops.
    Total,
    /// The total differs by at most one minor unit per item.
    Rounding,
    /// Checkout would also offer a free or cheaper delivery, which the old shop is not known to have offered.
    CheaperMethod,
    /// The order was collected, and checkout would deliver it for no more.
    Pickup,
}
