//! The types of an order's fields and filters for staff.

use graphql::{ID, SimpleObject};
use orders_client::summaries;

/// The customer of an order.
#[derive(Debug, SimpleObject)]
pub struct CustomerSummary {
    /// The id for `Query.customer`.
    id: ID,
    /// The name, if known.
    name: Option<String>,
    /// The email address.
    email: String,
    /// The number of paid orders that are not cancelled.
    order_count: i32,
}

impl From<summaries::CustomerSummary> for CustomerSummary {
    fn from(summaries::CustomerSummary { id, name, email, order_count }: summaries::CustomerSummary) -> Self {
        CustomerSummary { id: id.into(), name, email, order_count }
    }
}
