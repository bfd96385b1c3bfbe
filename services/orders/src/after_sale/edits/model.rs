//! The request for an edit, its preview and its email. No I/O.

use events::{Money, OrderEditId, OrderId, RefundDestination, UserId};
use mail::Mail;
use orders_client::Order;
use orders_client::edits::{AddedItem, EditOrder, OrderEditLine, OrderEditPreview};
use pricing::refunds::Share;
use products_client::order_stock::AddedUnits;
use serde_json::json;
use service::{Error, validate};
use shop_settings::Shop;

use crate::after_sale::sale::{Addition, PaymentView, Refund, RefundOptions, Removal, Sale};

/// An edit, with everything that it needs from other services.
pub struct Plan {
    pub id: OrderEditId,
    pub order_id: OrderId,
    pub admin: UserId,
    pub input: EditOrder,
    pub view: PaymentView,
    pub addition: Option<Addition>,
    /// The stock to take.
    pub units: Vec<AddedUnits>,
}

/// Rejects a request that is invalid for any order.
pub fn check(input: &EditOrder) -> Result<(), Error> {
    validate(input)?;
    if input.return_id.is_some() && !input.remove.is_empty() {
        return Err(Error::invalid("remove", "invalid", "cannot be combined with a return"));
    }
    if input.add.is_empty() && input.remove.is_empty() {
        return Err(Error::invalid("add", "missing", "name at least one item to add or remove"));
    }
    Ok(())
}

pub fn added_units(order: &Order, add: &[AddedItem]) -> Vec<AddedUnits> {
    let units = |&AddedItem { product_id, quantity }: &AddedItem| {
        let earlier = order.items.iter().filter(|item| item.product_id == product_id);
        AddedUnits { product_id, quantity, ordered_before: earlier.map(|item| item.quantity).sum() }
    };
    add.iter().map(units).collect()
}

impl Plan {
    /// Edits a sale in memory.
    pub fn apply(&self, sale: &mut Sale, removal: &Removal) -> Result<OrderEditPreview, Error> {
        let EditOrder { return_id, destination, record_later, expected_difference, .. } = self.input;
        sale.sync(&self.view);
        sale.positions(&self.input.remove).map_err(|error| renamed(error, "remove"))?;
        let (earlier, zero) = (sale.lines.len(), Money::zero(sale.order.total.currency()));
        let reason = Some(if return_id.is_some() { "Exchange" } else { "Order edit" }.to_owned());
        let options = RefundOptions { reason, return_id, destination, record_later, ..RefundOptions::by(self.admin) };
        let refund = sale.edit(self.id, self.addition.as_ref(), removal, options)?;

        let added = self.addition.as_ref().map_or(zero, |addition| addition.price.total);
        let difference = added.minus(refund.as_ref().map_or(zero, |refund| refund.amount)).map_err(Error::internal)?;
        if expected_difference.is_some_and(|expected| expected != difference) {
            let message = format!("the difference is now {difference}; check it and try again");
            return Err(Error::conflict("edit_amount_changed", message));
        }
        let line = |position: usize, Share { quantity, gross, tax }| {
            let item = sale.order.items.get(position)?;
            Some(OrderEditLine { item_id: item.id?, name: item.name.clone(), quantity, amount: gross, tax })
        };
        Ok(OrderEditPreview {
            added: sale.balances().iter().enumerate().skip(earlier).filter_map(|(at, it)| line(at, it.paid)).collect(),
            removed: refund.iter().flat_map(|it| &it.parts).filter_map(|it| line(it.position, it.share)).collect(),
            difference,
            refund: refund.as_ref().map_or(zero, Refund::paid_out),
            balance_due: sale.order.amount_due(),
        })
    }

    /// Returns the customer's email, unless staff chose to send none.
    pub fn email(&self, sale: &Sale, effect: &OrderEditPreview, shop: &Shop) -> Option<Mail> {
        let refund = Some(effect.refund).filter(|refund| !refund.is_zero());
        let edit = json!({
            "added": effect.added,
            "removed": effect.removed,
            "difference": effect.difference,
            "refund": refund,
            "balance_due": sale.order.balance_due,
            "store_credit": refund.is_some() && self.input.destination == Some(RefundDestination::StoreCredit),
            "is_exchange": self.input.return_id.is_some(),
        });
        let data = json!({ "order_id": self.order_id, "edit": edit });
        let email = Mail::new("order_edited", self.id.uuid(), sale.order.user_id, shop.language(sale.language), data);
        self.input.notify_customer.unwrap_or(true).then_some(email)
    }
}

/// Makes a validation error about `items` name this list of the request instead.
pub fn renamed(error: Error, list: &str) -> Error {
    if error.fields.is_empty() {
        return error;
    }
    let mut fields = error.fields.to_vec();
    fields.iter_mut().for_each(|it| it.field = it.field.replacen("items", list, 1));
    Error::validation(fields)
}
