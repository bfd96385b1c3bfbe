//! GraphQL inputs that fulfilments, refunds and returns share.

use gateway_core::scalars::id_of;
use graphql::{ID, InputObject};
use orders_client::ItemQuantity;
use service::Error;

/// Some units of an order's line item. A list may name each line item once.
#[derive(Debug, InputObject)]
pub struct OrderItemQuantityInput {
    /// The id of the `OrderItem`.
    item_id: ID,
    /// The number of units.
    quantity: i32,
}

/// Converts the list in the input field `field`, e.g. `items`.
pub fn item_quantities(items: Vec<OrderItemQuantityInput>, field: &str) -> Result<Vec<ItemQuantity>, Error> {
    let convert = |(at, item): (usize, OrderItemQuantityInput)| {
        let negative = |_| Error::invalid(format!("{field}[{at}].quantity"), "invalid", "must not be negative");
        Ok(ItemQuantity {
            item_id: id_of(&item.item_id, &format!("{field}[{at}].item_id"))?,
            quantity: u32::try_from(item.quantity).map_err(negative)?,
        })
    };
    items.into_iter().enumerate().map(convert).collect()
}
