//! An order's fulfilments.

use events::Money;
use graphql::{DateTime, ID, SimpleObject};
use orders_client::fulfillments;

use crate::orders::order::Tracking;

/// One parcel of an order.
#[derive(Debug, SimpleObject)]
pub struct Fulfillment {
    /// The fulfilment's id.
    id: ID,
    /// The position among the order's fulfilments, from 1.
    number: u32,
    /// The parcel's contents.
    items: Vec<FulfillmentItem>,
    /// The amount to collect for this parcel on delivery or at pickup, fixed when it ships. Null if there is none, or if
    /// the parcel is cancelled.
    amount_to_collect: Option<Money>,
    /// The tracking details; null if none were given, and once they are erased.
    tracking: Option<Tracking>,
    /// When the parcel was shipped.
    created_at: DateTime,
    /// When the fulfilment was cancelled; null unless it was.
    cancelled_at: Option<DateTime>,
}

/// The units of one line item in a parcel.
#[derive(Debug, SimpleObject)]
pub struct FulfillmentItem {
    /// The id of the `OrderItem`.
    item_id: ID,
    /// The product's name when it was ordered.
    name: String,
    /// The product's SKU when it was ordered; null in older orders.
    sku: Option<String>,
    /// The number of units.
    quantity: u32,
}

impl Fulfillment {
    /// Describes a parcel to this address.
    pub fn new(parcel: fulfillments::Fulfillment, to: Option<&events::Address>) -> Self {
        let item = |item: fulfillments::FulfillmentItem| FulfillmentItem {
            item_id: item.item_id.to_string().into(),
            name: item.name,
            sku: item.sku,
            quantity: item.quantity,
        };
        Fulfillment {
            id: parcel.id.to_string().into(),
            number: parcel.number,
            items: parcel.items.into_iter().map(item).collect(),
            amount_to_collect: parcel.amount_to_collect,
            tracking: parcel.tracking.map(|tracking| Tracking::linked(tracking, to)),
            created_at: parcel.created_at,
            cancelled_at: parcel.cancelled_at,
        }
    }
}
