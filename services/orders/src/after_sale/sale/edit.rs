//! The effect of an edit on a sale: new lines and shipping, and one refund for what it takes out. No I/O.

use domain::{
    AppliedDiscount, Metadata, Money, MoneyError, OrderEditId, OrderLine, Percent, PricedLine, ShippingPart, TaxLine,
    UserId,
};
use events::OrderEdited;
use orders_client::ItemQuantity;
use service::Error;

use super::{Line, Refund, RefundOptions, RefundPart, Sale};
use crate::checkout::saga::State;
use crate::record::prices::{self, Shortfall};

/// Maximum number of lines after an edit, including removed ones.
const MAX_LINES: usize = 100;

/// The lines and the shipping cost that an edit adds.
#[derive(Debug, Clone)]
pub struct Addition {
    /// The lines, each with a different key.
    pub lines: Vec<AddedLine>,
    /// The further shipping cost, by tax rate.
    pub shipping: Vec<ShippingPart>,
    /// Whether their unit prices and discounts include tax.
    pub tax_included: bool,
}

/// A line that an edit adds.
#[derive(Debug, Clone)]
pub struct AddedLine {
    /// Its product, quantity and unit price.
    pub line: OrderLine,
    /// Its discount and tax.
    pub price: PricedLine,
    /// Its share of each discount.
    pub discounts: Vec<AppliedDiscount>,
    /// The percentage that a price list took off its unit price.
    pub percent_off: Percent,
    /// The part of a swap's saving that did not fit.
    pub shortfall: Shortfall,
    /// The number of its units that replace none.
    pub further: u32,
    /// Whether staff set its price, or that of the units that it replaces.
    pub priced_by_staff: bool,
    /// Its public metadata.
    pub metadata: Metadata,
    /// Its private metadata.
    pub private_metadata: Metadata,
}

impl AddedLine {
    /// Returns a line without discounts and metadata.
    pub fn new(line: OrderLine, price: PricedLine) -> AddedLine {
        let (discounts, shortfall, further, priced_by_staff, metadata, private_metadata) = Default::default();
        let percent_off = Percent::ZERO;
        AddedLine {
            line,
            price,
            discounts,
            percent_off,
            shortfall,
            further,
            priced_by_staff,
            metadata,
            private_metadata,
        }
    }

    /// Returns its amount after discounts, in minor units.
    pub fn amount(&self) -> i64 {
        self.line.unit_price.minor() * i64::from(self.line.quantity) - self.price.discount.minor()
    }
}

impl Addition {
    /// Returns the tax per rate.
    pub fn tax_lines(&self) -> Result<Vec<TaxLine>, MoneyError> {
        let mut taxes: Vec<TaxLine> = Vec::new();
        let lines = self.lines.iter().map(|AddedLine { price, .. }| (&price.rate, price.gross, price.tax));
        for (rate, gross, amount) in lines.chain(self.shipping.iter().map(|part| (&part.rate, part.gross, part.tax))) {
            let (Some(rate), net) = (rate, gross.minus(amount)?) else { continue };
            match taxes.iter_mut().find(|known| known.rate == *rate) {
                Some(known) => (known.net, known.amount) = (known.net.plus(net)?, known.amount.plus(amount)?),
                None => taxes.push(TaxLine { rate: rate.clone(), net, amount }),
            }
        }
        Ok(taxes)
    }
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

    /// Checks that the order can take this many more lines. Errors: `order_not_editable`.
    pub fn require_room(&self, lines: usize) -> Result<(), Error> {
        if self.lines.len() + lines > MAX_LINES {
            return Err(Error::conflict("order_not_editable", "an order can have at most 100 lines"));
        }
        Ok(())
    }

    /// Returns the amounts that an edit would credit for the removed units, in their order.
    ///
    /// Errors: as for [`Sale::refund_units`].
    pub fn credit_for(&self, removal: &Removal, admin: UserId) -> Result<Vec<RefundPart>, Error> {
        let refund = self.clone().take_out(removal, RefundOptions::by(admin))?;
        let (Removal::Unshipped(items) | Removal::Returned(items)) = removal;
        let mut parts = refund.map(|refund| refund.parts).unwrap_or_default();
        parts.sort_by_key(|part| items.iter().position(|it| Some(it.item_id) == self.order.items[part.position].id));
        Ok(parts)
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
            self.require_room(addition.lines.len())?;
            self.add_lines(addition, &mut event)
                .map_err(|_| Error::conflict("order_not_editable", "the total would be too large"))?;
        }
        if matches!(removal, Removal::Unshipped(items) if !items.is_empty() && self.is_emptied_by(items)) {
            return Err(Error::conflict(
                "order_not_editable",
                "nothing would be left of this order; cancel it instead",
            ));
        }
        let refund = self.take_out(removal, RefundOptions { edit_id: Some(id), ..options })?;
        event.refund_id = refund.as_ref().filter(|refund| !refund.amount.is_zero()).map(|refund| refund.id);
        self.publish_and_note(&event);
        Ok(refund)
    }

    fn take_out(&mut self, removal: &Removal, options: RefundOptions) -> Result<Option<Refund>, Error> {
        match removal {
            Removal::Unshipped(items) if items.is_empty() => {
                options.shipping_amount.is_some().then(|| self.add_refund(items, items, options)).transpose()
            }
            Removal::Unshipped(items) => self.cancel_units(items, RefundOptions { restock: true, ..options }).map(Some),
            Removal::Returned(items) => self.refund_returned(items, options).map(Some),
        }
    }

    fn add_lines(
        &mut self,
        Addition { lines, shipping, tax_included }: &Addition,
        event: &mut OrderEdited,
    ) -> Result<(), MoneyError> {
        let (earlier, order) = (self.lines.len(), &mut self.order);
        for discount in order.discounts.iter_mut().filter(|discount| discount.lines.is_empty()) {
            discount.lines = (0..).take(earlier).collect();
        }
        for (AddedLine { line, price, discounts, metadata, .. }, position) in lines.iter().zip((0..).skip(earlier)) {
            let on_top = if *tax_included { Money::zero(price.tax.currency()) } else { price.tax };
            order.total = order.total.plus(price.gross)?;
            order.subtotal = order.subtotal.plus(price.gross.minus(on_top)?)?;
            order.tax_total = order.tax_total.plus(on_top)?;
            order.included_tax = order.included_tax.map(|tax| tax.plus(price.tax.minus(on_top)?)).transpose()?;
            order.discounts.extend(discounts.iter().map(|it| AppliedDiscount { lines: vec![position], ..it.clone() }));
            let mut item = prices::item(order.id, line.clone());
            prices::fill_item(&mut item, price.clone());
            prices::mark_added(&mut item, order.id, event.edit_id);
            item.metadata.clone_from(metadata);
            let discount = Some(price.discount).filter(|discount| !discount.is_zero());
            event.lines.push(OrderLine { line_key: item.line_key, discount, ..line.clone() });
            (event.added, event.total) = (event.added.plus(price.gross)?, order.total);
            order.items.push(item);
            self.lines.push(Line::new(line.quantity));
        }
        for part in shipping {
            let on_top = if *tax_included { Money::zero(part.tax.currency()) } else { part.tax };
            order.total = order.total.plus(part.gross)?;
            order.shipping_total = order.shipping_total.plus(part.gross.minus(on_top)?)?;
            order.tax_total = order.tax_total.plus(on_top)?;
            order.included_tax = order.included_tax.map(|tax| tax.plus(part.tax.minus(on_top)?)).transpose()?;
            (event.added, event.total) = (event.added.plus(part.gross)?, order.total);
            self.shipping.push(part.clone());
            self.shipping_edits.push(event.edit_id);
        }
        let parts = self.refunds.iter_mut().flat_map(|refund| &mut refund.parts);
        parts.filter(|part| part.product_id.is_none()).for_each(|shipping| shipping.position += lines.len());
        self.changes.has_new_units = true;
        self.changes.has_new_lines |= !lines.is_empty();
        self.set_balance(self.order.unpaid().plus(event.added)?);
        Ok(())
    }

    /// Publishes the order's total again, without the lines that other consumers have counted.
    pub(super) fn repeat_total(&mut self) {
        if let Some(id) = self.order.items.last().and_then(|item| item.edit_id).max(self.shipping_edits.last().copied())
        {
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
