//! The effect of an edit on a sale: new lines, and one refund for the units that it takes out. No I/O.

use events::{Money, MoneyError, OrderEditId, OrderEdited, OrderLine, PriceBreakdown};
use orders_client::ItemQuantity;
use service::Error;

use super::{Line, Refund, RefundOptions, Sale};
use crate::checkout::saga::State;
use crate::record::prices;

/// Maximum number of lines after an edit, including removed ones.
const MAX_LINES: usize = 100;

/// The lines that an edit adds.
#[derive(Debug, Clone)]
pub struct Addition {
    /// The lines, one per product.
    pub lines: Vec<OrderLine>,
    /// Their price, without discounts and shipping.
    pub price: PriceBreakdown,
}

/// The units that an edit takes out.
#[derive(Debug, Clone)]
pub enum Removal {
    /// Unshipped units, if any.
    Unshipped(Vec<ItemQuantity>),
    /// The units that a return brought back.
    Returned(Vec<ItemQuantity>),
}

impl Sale {
    /// Checks that the order's state allows such an edit.
    ///
    /// Errors: `order_not_editable`.
    pub fn require_editable(&self, removal: &Removal) -> Result<(), Error> {
        let message = match (&self.state, removal) {
            (state, _) if !state.is_sold() => "only a confirmed order can be edited",
            (State::Shipped | State::Delivered, Removal::Unshipped(_)) => {
                "this order has shipped; exchange its items through a return"
            }
            _ if self.order.shipping_address.is_none() => "the address of this order was erased",
            _ => return Ok(()),
        };
        Err(Error::conflict("order_not_editable", message))
    }

    /// Adds lines, and then refunds the removed units, so that their amount is offset against the new balance. The caller
    /// stores the new lines before [`Sale::save`].
    ///
    /// Errors: `order_not_editable`, and as for [`Sale::refund_units`].
    pub fn edit(
        &mut self,
        id: OrderEditId,
        addition: Option<&Addition>,
        removal: &Removal,
        options: RefundOptions,
    ) -> Result<Option<Refund>, Error> {
        self.require_editable(removal)?;
        self.order.edited = true;
        let mut event = self.edited(id);
        if let Some(addition) = addition {
            if self.lines.len() + addition.lines.len() > MAX_LINES {
                return Err(Error::conflict("order_not_editable", "an order can have at most 100 lines"));
            }
            self.add_lines(id, addition)
                .map_err(|_| Error::conflict("order_not_editable", "the total would be too large"))?;
            (event.lines, event.added, event.total) = (addition.lines.clone(), addition.price.total, self.order.total);
        }
        let options = RefundOptions { edit_id: Some(id), ..options };
        let refund = match removal {
            Removal::Unshipped(items) if items.is_empty() => None,
            Removal::Unshipped(items) if self.is_emptied_by(items) => {
                return Err(Error::conflict(
                    "order_not_editable",
                    "nothing would be left of this order; cancel it instead",
                ));
            }
            Removal::Unshipped(items) => Some(self.cancel_units(items, RefundOptions { restock: true, ..options })?),
            Removal::Returned(items) => Some(self.refund_returned(items, options)?),
        };
        event.refund_id = refund.as_ref().filter(|refund| !refund.amount.is_zero()).map(|refund| refund.id);
        self.publish_and_note(&event);
        Ok(refund)
    }

    fn add_lines(&mut self, id: OrderEditId, Addition { lines, price }: &Addition) -> Result<(), MoneyError> {
        let order = &mut self.order;
        order.total = order.total.plus(price.total)?;
        order.subtotal = order.subtotal.plus(price.subtotal)?;
        order.tax_total = order.tax_total.plus(price.charges.tax_total)?;
        order.included_tax = order.included_tax.map(|tax| tax.plus(price.charges.included_tax)).transpose()?;
        for (line, priced) in lines.iter().zip(&price.lines) {
            let mut item = prices::item(order.id, line.clone());
            prices::fill_item(&mut item, priced.clone());
            prices::mark_added(&mut item, order.id, id);
            order.items.push(item);
            self.lines.push(Line::new(line.quantity));
        }
        let parts = self.refunds.iter_mut().flat_map(|refund| &mut refund.parts);
        parts.filter(|part| part.product_id.is_none()).for_each(|shipping| shipping.position += lines.len());
        self.changes.has_new_units = true;
        self.set_balance(self.order.amount_due().plus(price.total)?);
        Ok(())
    }

    /// Publishes the order's total again, without the lines that other consumers have counted.
    pub(super) fn repeat_total(&mut self) {
        if let Some(id) = self.order.items.last().and_then(|item| item.edit_id) {
            self.publish(&self.edited(id));
        }
    }

    fn edited(&self, edit_id: OrderEditId) -> OrderEdited {
        let (order_id, total) = (self.order.id, self.order.total);
        OrderEdited {
            order_id,
            edit_id,
            lines: Vec::new(),
            added: Money::zero(total.currency()),
            total,
            refund_id: None,
        }
    }
}
