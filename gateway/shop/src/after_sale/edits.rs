//! An order's edits.

use events::Money;
use graphql::{DateTime, ID, SimpleObject};
use orders_client::edits;

/// A change that staff made to a confirmed order's line items.
#[derive(SimpleObject)]
pub struct OrderEdit {
    /// The edit's id.
    id: ID,
    /// The added units.
    added: Vec<OrderEditLine>,
    /// The removed or returned units.
    removed: Vec<OrderEditLine>,
    /// The added amount less the removed one, which can be negative.
    difference: Money,
    /// The id of the return, if the edit is an exchange.
    return_id: Option<ID>,
    /// When the edit was made.
    created_at: DateTime,
}

impl From<edits::OrderEdit> for OrderEdit {
    fn from(edit: edits::OrderEdit) -> Self {
        OrderEdit {
            id: edit.id.into(),
            added: edit.added.into_iter().map(Into::into).collect(),
            removed: edit.removed.into_iter().map(Into::into).collect(),
            difference: edit.difference,
            return_id: edit.return_id.map(Into::into),
            created_at: edit.created_at,
        }
    }
}

/// Units that an edit adds or removes.
#[derive(SimpleObject)]
pub struct OrderEditLine {
    /// The id of the line item. In a preview, that of an added line is provisional.
    item_id: ID,
    /// The product's name.
    name: String,
    /// The number of units.
    quantity: u32,
    /// The amount, including tax.
    amount: Money,
    /// The tax included in `amount`.
    tax: Money,
    /// The price of one added unit, before discounts. Null for removed units, and in edits of earlier releases.
    unit_price: Option<Money>,
    /// The discounts on the added units; null if there are none.
    discount: Option<Money>,
}

impl From<edits::OrderEditLine> for OrderEditLine {
    fn from(line: edits::OrderEditLine) -> Self {
        OrderEditLine {
            item_id: line.item_id.into(),
            name: line.name,
            quantity: line.quantity,
            amount: line.amount,
            tax: line.tax,
            unit_price: line.unit_price,
            discount: line.discount,
        }
    }
}
