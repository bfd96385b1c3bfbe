//! GraphQL types of the proof of a move.

use events::Money;
use graphql::SimpleObject;
use products_client::imports as client;
use products_client::imports::DifferenceCause;

/// The result of pricing the latest imported orders again, at their own unit prices.
#[derive(Debug, SimpleObject)]
pub struct MoveProof {
    /// The number of orders that were priced. Cancelled ones and those without an address are not.
    order_count: u32,
    /// The number of orders that would cost the same.
    same_count: u32,
    /// The other orders by cause and country, the largest group first and rounding last.
    differences: Vec<MoveDifference>,
    /// Whether an app gives tax or shipping rates at checkout. The proof does not ask apps.
    has_apps: bool,
}

/// Orders that would cost something else for one reason.
#[derive(Debug, SimpleObject)]
pub struct MoveDifference {
    /// The reason.
    cause: DifferenceCause,
    /// The country of the orders; null for rounding.
    country_code: Option<String>,
    /// The shop's shipping method or tax rates that differ, such as `VAT 20 %`.
    setting: Option<String>,
    /// The number of orders.
    order_count: u32,
    /// The number of the latest one; null for a caller who may not read orders.
    order_number: Option<String>,
    /// That order's shipping, tax or total in the old shop.
    was: Money,
    /// The same amount in this shop; null if checkout would refuse the order.
    would_be: Option<Money>,
}

impl From<client::MoveProof> for MoveProof {
    fn from(client::MoveProof { order_count, same_count, differences, has_apps }: client::MoveProof) -> Self {
        let difference = |it: client::MoveDifference| MoveDifference {
            cause: it.cause,
            country_code: it.country_code,
            setting: it.setting,
            order_count: it.order_count,
            order_number: it.order_number,
            was: it.was,
            would_be: it.would_be,
        };
        MoveProof { order_count, same_count, differences: differences.into_iter().map(difference).collect(), has_apps }
    }
}
