//! The refund ledger of an order: each refund, split by line and shipping part. No I/O.

use std::cmp::Reverse;

use chrono::{DateTime, Utc};
use domain::{
    AppliedRate, LocationId, Money, OrderEditId, ProductId, RefundDestination, RefundId, RefundedGiftCards,
    RefundedLine, ReturnId, UserId,
};
use events::{ItemRefundRequested, OrderItemsRefunded};
use orders_client::refunds::ItemAmount;
use orders_client::{ItemQuantity, OrderItem, PaymentMethodKind};
use payments_client::RefundStatus;
use pricing::refunds::{Balance, Share, split};
use pricing::{allocate, share};
use rust_decimal::Decimal;
use service::Error;

use super::Sale;
use super::model::require_items;
use crate::record::prices;
use crate::record::units::{RefundSource, Units};

/// Maximum number of refunds after which an order takes no more refunds by line.
const MAX_REFUNDS: usize = 500;
const MAX_REASON_CHARS: usize = 500;

/// How a refund got its amount.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RefundKind {
    /// Made by line: from units, amounts on lines, and shipping.
    Items,
    /// Decided in the payments service, and split among the order's parts.
    Amount,
}

/// A refund of an order.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Refund {
    /// Its id, here and in the payments service.
    pub id: RefundId,
    /// How it got its amount.
    pub kind: RefundKind,
    /// The last known status in the payments service.
    pub status: RefundStatus,
    /// The sum of its parts, including tax.
    pub amount: Money,
    /// The tax in `amount`.
    pub tax: Money,
    /// The parts that are not empty, by position.
    pub parts: Vec<RefundPart>,
    /// The reason, if one was given.
    pub reason: Option<String>,
    /// The return that it refunds.
    pub return_id: Option<ReturnId>,
    /// The admin who made a refund by line.
    pub asked_by: Option<UserId>,
    /// Whether a refund by line of a bank transfer stays pending until staff record it.
    pub record_later: bool,
    /// The part of `amount` that reduces the balance instead of being paid out. Predicted until payments has decided it.
    pub offset: Money,
    /// Where staff sent the money.
    pub destination: Option<RefundDestination>,
    /// The edit that made it.
    pub edit_id: Option<OrderEditId>,
    /// The failed refund of which this part was made nonetheless.
    pub part_of: Option<RefundId>,
    /// Why it failed.
    pub failure_reason: Option<String>,
    /// When it was requested.
    pub created_at: DateTime<Utc>,
    /// When it first succeeded.
    pub succeeded_at: Option<DateTime<Utc>>,
    /// When it failed. If it succeeded before, it was reversed.
    pub failed_at: Option<DateTime<Utc>>,
}

/// A refund's share of one line item or shipping part.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RefundPart {
    /// Position among the order's lines, followed by its shipping parts.
    pub position: usize,
    /// The line's product; `None` for shipping.
    pub product_id: Option<ProductId>,
    /// Units, amount and tax.
    pub share: Share,
}

impl Refund {
    /// Returns the amount that the customer receives.
    pub fn paid_out(&self) -> Money {
        self.amount.minus(self.offset).expect("the offset is a part of the amount")
    }

    /// Returns whether the customer receives a new gift card.
    pub fn is_store_credit(&self) -> bool {
        self.destination == Some(RefundDestination::StoreCredit) && self.offset != self.amount
    }

    /// Returns the refunded shipping, including tax.
    pub fn shipping(&self) -> Money {
        let parts = self.parts.iter().filter(|part| part.product_id.is_none());
        Share::sum(self.amount.currency(), parts.map(|part| part.share)).gross
    }
}

/// The choices of a refund by line.
#[derive(Debug, Clone)]
pub struct RefundOptions {
    /// The admin who makes it.
    pub asked_by: UserId,
    /// Amounts to refund on lines, without units.
    pub amounts: Vec<ItemAmount>,
    /// Whether to refund what is left of the shipping cost.
    pub shipping: bool,
    /// Otherwise, the amount of shipping to refund. It includes tax if the order's prices do.
    pub shipping_amount: Option<Money>,
    /// Whether to put the units back into stock.
    pub restock: bool,
    /// The location at which shipped units are restocked.
    pub location_id: Option<LocationId>,
    /// Whether the refund of a bank transfer stays pending until staff record it.
    pub record_later: bool,
    /// Refund destination.
    pub destination: Option<RefundDestination>,
    /// The edit that makes it.
    pub edit_id: Option<OrderEditId>,
    /// The reason, at most 500 characters.
    pub reason: Option<String>,
    /// The amount that the admin was shown.
    pub expected_amount: Option<Money>,
    /// The return that it refunds.
    pub return_id: Option<ReturnId>,
}

impl RefundOptions {
    /// Returns the options of a refund without shipping, restocking or reason.
    pub fn by(asked_by: UserId) -> RefundOptions {
        RefundOptions {
            asked_by,
            amounts: Vec::new(),
            shipping: false,
            shipping_amount: None,
            restock: false,
            location_id: None,
            record_later: false,
            reason: None,
            expected_amount: None,
            destination: None,
            edit_id: None,
            return_id: None,
        }
    }
}

impl Sale {
    /// Returns the balance of each line, followed by that of each shipping part.
    pub fn balances(&self) -> Vec<Balance> {
        let currency = self.order.total.currency();
        let lines = self.order.items.iter().map(|item| Share {
            quantity: item.quantity,
            gross: item.total.unwrap_or(item.line_total),
            tax: item.tax.unwrap_or(Money::zero(currency)),
        });
        let shipping = self.shipping.iter().map(|part| Share { quantity: 0, gross: part.gross, tax: part.tax });
        let unrefunded = |paid| Balance { paid, refunded: Share::zero(currency) };
        let mut balances: Vec<Balance> = lines.chain(shipping).map(unrefunded).collect();
        for part in self.refunds.iter().filter(|it| it.status != RefundStatus::Failed).flat_map(|it| &it.parts) {
            let balance = &mut balances[part.position];
            balance.refunded = Share::sum(currency, [balance.refunded, part.share]);
        }
        balances
    }

    /// Returns the part of the shipping cost that is not refunded, including tax.
    pub fn refundable_shipping(&self) -> Money {
        Share::sum(self.order.total.currency(), self.balances()[self.lines.len()..].iter().map(Balance::rest)).gross
    }

    /// Returns the part of the shipping cost that is not refunded, with tax if the order's prices include it.
    pub fn shipping_left(&self) -> Money {
        let left = self.balances()[self.lines.len()..].iter().map(|part| self.as_priced(part.rest())).sum();
        Money::from_minor(left, self.order.total.currency()).expect("at most the order's total")
    }

    fn as_priced(&self, part: Share) -> i64 {
        part.gross.minor() - if self.order.tax_total.is_zero() { 0 } else { part.tax.minor() }
    }

    /// Groups [positions](RefundPart::position) by their invoice, newest first.
    fn by_invoice(&self, positions: impl Iterator<Item = usize>) -> Vec<Vec<usize>> {
        let edits = prices::origins(&self.order, self.shipping.len(), &self.shipping_edits);
        let mut positions = Vec::from_iter(positions);
        positions.sort_by_key(|position| Reverse(edits[*position]));
        positions.chunk_by(|one, other| edits[*one] == edits[*other]).map(<[usize]>::to_vec).collect()
    }

    /// Returns each shipping part's share of an amount. The newest parts go first, so that undoing an edit is exact.
    fn shipping_shares(&self, amount: Money, balances: &[Balance]) -> Result<Vec<Share>, Error> {
        let (first, mut open, currency) = (self.lines.len(), amount.minor(), amount.currency());
        let money = |minor| Money::from_minor(minor, currency).map_err(Error::internal);
        let mut shares = vec![Share::zero(currency); self.shipping.len()];
        for invoice in self.by_invoice(first..balances.len()) {
            let left = Vec::from_iter(invoice.iter().map(|at| self.as_priced(balances[*at].rest())));
            let taken = open.min(left.iter().sum());
            for ((at, part), left) in invoice.iter().zip(allocate(taken, &left)).zip(&left).filter(|(it, _)| it.1 > 0) {
                let tax = share(balances[*at].rest().tax.minor(), part, *left);
                let gross = part + if self.order.tax_total.is_zero() { 0 } else { tax };
                shares[at - first] = Share { quantity: 0, gross: money(gross)?, tax: money(tax)? };
            }
            open -= taken;
        }
        if open > 0 {
            let message = format!("only {} of the shipping cost is left to refund", self.shipping_left());
            return Err(Error::invalid("shipping_change", "out_of_range", message));
        }
        Ok(shares)
    }

    /// Returns the part of a new refund that would be deducted from the balance due.
    pub fn offset_of(&self, amount: Money) -> Money {
        std::cmp::min_by_key(amount, self.order.unpaid(), |amount| amount.minor())
    }

    /// Returns the discounts of an edit's lines beyond those of the units that they replace, without tax.
    pub fn discounts_added_by(&self, edit: OrderEditId) -> Decimal {
        let discount = |item: &OrderItem, quantity: u32| {
            let included = item.tax_rate.as_ref().filter(|_| self.order.tax_total.is_zero());
            let percent = Decimal::ONE_HUNDRED + included.map_or(Decimal::ZERO, |rate| rate.percent.decimal());
            let amount = item.discount.map_or(Decimal::ZERO, Money::decimal) * Decimal::from(quantity);
            amount * Decimal::ONE_HUNDRED / percent / Decimal::from(item.quantity)
        };
        let added = || self.order.items.iter().filter(|item| item.edit_id == Some(edit));
        let given: Decimal = added().map(|item| discount(item, item.quantity)).sum();
        let Some(refund) = self.refunds.iter().find(|refund| refund.edit_id == Some(edit)) else { return given };
        let removed = refund.amount.minor() - refund.shipping().minor();
        if added().filter_map(|item| item.total).map(Money::minor).sum::<i64>() <= removed {
            return Decimal::ZERO;
        }
        let replaced = |part: &RefundPart| Some(discount(self.order.items.get(part.position)?, part.share.quantity));
        (given - refund.parts.iter().filter_map(replaced).sum::<Decimal>()).max(Decimal::ZERO)
    }

    /// Returns whether the line at a [`RefundPart::position`] sells gift cards.
    pub fn is_gift_card_at(&self, position: usize) -> bool {
        self.order.items.get(position).is_some_and(|item| item.gift_card)
    }

    /// Returns the tax rate of the line or shipping part at a [`RefundPart::position`].
    pub fn rate_at(&self, position: usize) -> Option<&AppliedRate> {
        match self.order.items.get(position) {
            Some(item) => item.tax_rate.as_ref(),
            None => self.shipping.get(position - self.lines.len())?.rate.as_ref(),
        }
    }

    /// Refunds units that are in no return. `items` may be empty if amounts or shipping are refunded. Units whose
    /// refund failed are not restocked again.
    ///
    /// Errors: `order_not_refundable`, `quantity_unavailable`, `nothing_to_refund`, `refund_amount_changed`,
    /// `too_many_refunds`, `refund_exceeds_captured`; 422 for invalid `items` or amounts, or a reason that is too long.
    pub fn refund_units(
        &mut self,
        items: &[ItemQuantity],
        source: RefundSource,
        options: RefundOptions,
    ) -> Result<Refund, Error> {
        self.require_sold()?;
        let (before, mut counts) = (self.lines.clone(), Vec::with_capacity(items.len()));
        self.change(items, "refunded", |units, quantity| units.refund(quantity, source).map(|new| counts.push(new)))?;
        if options.restock {
            let credited = self.lines.iter().zip(&before).map(|(line, old)| line.units.credited - old.units.credited);
            self.locate_restock(options.location_id, credited.enumerate().collect());
        } else {
            self.write_off_since(&before);
        }
        let new = items.iter().zip(counts).map(|(item, quantity)| ItemQuantity { quantity, ..*item });
        let new: Vec<ItemQuantity> = new.filter(|item| item.quantity > 0).collect();
        self.add_refund(items, &new, options)
    }

    /// Cancels and refunds unshipped units. Errors: as for [`Sale::refund_units`].
    pub fn cancel_units(&mut self, items: &[ItemQuantity], options: RefundOptions) -> Result<Refund, Error> {
        self.require_sold()?;
        require_items(items)?;
        let before = self.lines.clone();
        self.change(items, "cancelled", Units::cancel)?;
        if !options.restock {
            self.write_off_since(&before);
        }
        self.add_refund(items, items, options)
    }

    /// Refunds the units that a return brought back. Errors: as for [`Sale::refund_units`].
    pub fn refund_returned(&mut self, items: &[ItemQuantity], options: RefundOptions) -> Result<Refund, Error> {
        self.require_sold()?;
        self.change(items, "refunded", Units::refund_returned)?;
        self.add_refund(items, items, options)
    }

    /// Waives the balance due with a refund that is offset in full. `expected_amount` is the balance that staff saw.
    ///
    /// Errors: `nothing_due`, `balance_changed`, `refund_exceeds_captured`.
    pub fn waive_balance(&mut self, options: RefundOptions) -> Result<Refund, Error> {
        let due = self.order.amount_due();
        if due.is_zero() || !self.state.is_sold() {
            return Err(Error::conflict("nothing_due", "this order is not confirmed, or has no balance due"));
        }
        if options.expected_amount.is_some_and(|expected| expected != due) {
            return Err(Error::conflict(
                "balance_changed",
                format!("the balance due is now {due}; check it and try again"),
            ));
        }
        let shares = self
            .unpaid_shares(due)
            .ok_or_else(|| Error::conflict("refund_exceeds_captured", "the unpaid items have already been refunded"))?;
        self.add_shares(shares, &[], options)
    }

    /// Divides the balance over the lines and shipping of the newest invoices, because money pays the oldest first.
    fn unpaid_shares(&self, mut due: Money) -> Option<Vec<Share>> {
        let balances = self.balances();
        let mut shares = vec![Share::zero(due.currency()); balances.len()];
        let positions = (0..self.lines.len()).rev().chain(self.lines.len()..balances.len());
        for invoice in self.by_invoice(positions.filter(|position| !self.is_gift_card_at(*position))) {
            let parts: Vec<Balance> = invoice.iter().map(|position| balances[*position]).collect();
            let taken = split(due, &parts).unwrap_or_else(|| parts.iter().map(Balance::rest).collect());
            for (position, share) in invoice.iter().zip(taken) {
                (shares[*position], due) = (share, due.minus(share.gross).ok()?);
            }
            if due.is_zero() {
                return Some(shares);
            }
        }
        None
    }

    /// Checks that the sold gift cards still hold all that a cancellation would refund for them.
    ///
    /// Errors: `gift_card_spent`.
    pub fn require_all_unspent(&self) -> Result<(), Error> {
        self.require_unspent(&Vec::from_iter(self.balances().iter().map(Balance::rest)))
    }

    /// Refuses at once a refund that the payments service would fail.
    fn require_unspent(&self, shares: &[Share]) -> Result<(), Error> {
        let cards = shares.iter().enumerate().filter(|(position, _)| self.is_gift_card_at(*position));
        let wanted: i64 = cards.map(|(_, share)| share.gross.minor()).sum();
        match self.unspent_gift_cards {
            Some(left) if self.state.is_sold() && left.minor() < wanted => {
                Err(Error::conflict("gift_card_spent", format!("the gift cards of this order have only {left} left")))
            }
            _ => Ok(()),
        }
    }

    fn require_sold(&self) -> Result<(), Error> {
        let message = "only the items of a confirmed, shipped or delivered order can be refunded";
        if self.state.is_sold() { Ok(()) } else { Err(Error::conflict("order_not_refundable", message)) }
    }

    pub(super) fn add_refund(
        &mut self,
        items: &[ItemQuantity],
        restockable: &[ItemQuantity],
        options: RefundOptions,
    ) -> Result<Refund, Error> {
        self.add_shares(self.shares_of(items, &options)?, restockable, options)
    }

    fn add_shares(
        &mut self,
        shares: Vec<Share>,
        restockable: &[ItemQuantity],
        options: RefundOptions,
    ) -> Result<Refund, Error> {
        let reason = options.reason.as_deref().map(str::trim).filter(|reason| !reason.is_empty()).map(str::to_owned);
        if reason.as_ref().is_some_and(|reason| reason.chars().count() > MAX_REASON_CHARS) {
            return Err(Error::invalid("reason", "too_long", "reason must be at most 500 characters"));
        }
        // The balance of an edit can have been paid by transfer.
        if options.record_later
            && !self.order.edited
            && self.order.payment_method_kind != PaymentMethodKind::BankTransfer
        {
            return Err(Error::invalid("record_later", "invalid", "is only for a bank transfer"));
        }
        if self.refunds.len() >= MAX_REFUNDS {
            let message = "this order has 500 refunds; refund the rest as a plain amount";
            return Err(Error::conflict("too_many_refunds", message));
        }
        self.require_unspent(&shares)?;
        let mut refund = Refund {
            reason,
            return_id: options.return_id,
            asked_by: Some(options.asked_by),
            record_later: options.record_later,
            destination: options.destination,
            edit_id: options.edit_id,
            ..self.new_refund(RefundId::new(), RefundKind::Items, shares)
        };
        if refund.parts.is_empty() {
            return Err(Error::conflict("nothing_to_refund", "no shipping cost is left to refund"));
        }
        if options.expected_amount.is_some_and(|expected| expected != refund.amount) {
            let message = format!("the refund is now {}; check it and try again", refund.amount);
            return Err(Error::conflict("refund_amount_changed", message));
        }
        refund.offset = self.offset_of(refund.amount);
        self.set_balance(self.order.unpaid().minus(refund.offset).map_err(Error::internal)?);
        if refund.amount.is_zero() {
            (refund.status, refund.succeeded_at) = (RefundStatus::Succeeded, Some(self.now));
            self.publish(&self.items_refunded(&refund));
        } else {
            self.publish(&self.request_for(&refund));
            self.changes.needs_check = true;
        }
        if !refund.paid_out().is_zero() || refund.amount.is_zero() && refund.edit_id.is_none() {
            self.note_published();
        }
        self.changes.has_new_amounts = true;
        if options.restock {
            self.restock(restockable)?;
        }
        self.changes.refunds.insert(refund.id);
        self.refunds.push(refund.clone());
        Ok(refund)
    }

    fn shares_of(&self, items: &[ItemQuantity], options: &RefundOptions) -> Result<Vec<Share>, Error> {
        let balances = self.balances();
        let mut shares = vec![Share::zero(self.order.total.currency()); self.lines.len()];
        for (position, quantity) in self.positions(items)? {
            let share = self.share_of_units(position, balances[position], quantity);
            shares[position] = share.ok_or_else(|| Error::internal("an item's counts contradict its refunds"))?;
        }
        for &ItemAmount { item_id, amount } in &options.amounts {
            let invalid = |problem: &str| Error::invalid("amounts", "invalid", format!("item {item_id} {problem}"));
            let position = self.order.items.iter().position(|item| item.id == Some(item_id));
            let position = position.ok_or_else(|| invalid("is not part of this order"))?;
            if !shares[position].is_empty() {
                return Err(invalid("is listed twice, or also in items"));
            }
            let currency = self.order.total.currency();
            if amount.currency() != currency || amount.minor() <= 0 {
                return Err(invalid(&format!("needs an amount above 0 in {currency}")));
            }
            shares[position] = balances[position].part(amount).ok_or_else(|| {
                let (name, left) = (&self.order.items[position].name, balances[position].rest().gross);
                Error::conflict("refund_exceeds_captured", format!("{name}: only {left} is left to refund"))
            })?;
        }
        if options.shipping {
            shares.extend(balances[self.lines.len()..].iter().map(Balance::rest));
        } else if let Some(amount) = options.shipping_amount {
            shares.extend(self.shipping_shares(amount, &balances)?);
        } else if options.amounts.is_empty() {
            require_items(items)?;
        }
        Ok(shares)
    }

    /// Returns the refund for units of a line, less what a partly failed refund has already paid for them.
    fn share_of_units(&self, position: usize, balance: Balance, quantity: u32) -> Option<Share> {
        let zero = Money::zero(self.order.total.currency());
        let mut advance = zero;
        for refund in self.refunds.iter().filter(|it| it.status != RefundStatus::Failed) {
            match refund.parts.iter().find(|part| part.position == position) {
                Some(part) if refund.part_of.is_some() => advance = advance.plus(part.share.gross).ok()?,
                Some(part) if part.share.quantity > 0 => advance = zero,
                _ => {}
            }
        }
        let refunded = Share { gross: balance.refunded.gross.minus(advance).ok()?, ..balance.refunded };
        let whole = Balance { refunded, ..balance }.units(quantity, self.granted_on(position))?.gross;
        let rest = whole.minus(advance).ok().filter(|rest| !rest.is_negative()).unwrap_or(zero);
        Some(Share { quantity, ..balance.part(rest)? })
    }

    /// Returns the sum of the amounts that staff refunded on a line without units.
    fn granted_on(&self, position: usize) -> Money {
        let by_line =
            self.refunds.iter().filter(|it| it.kind == RefundKind::Items && it.status != RefundStatus::Failed);
        let parts =
            by_line.flat_map(|it| &it.parts).filter(|part| part.position == position && part.share.quantity == 0);
        Share::sum(self.order.total.currency(), parts.map(|part| part.share)).gross
    }

    /// Builds a pending refund from one share per position.
    pub(super) fn new_refund(&self, id: RefundId, kind: RefundKind, shares: Vec<Share>) -> Refund {
        let Share { gross, tax, .. } = Share::sum(self.order.total.currency(), shares.iter().copied());
        let part = |(position, share)| {
            let item: Option<&OrderItem> = self.order.items.get(position);
            RefundPart { position, product_id: item.map(|item| item.product_id), share }
        };
        Refund {
            id,
            kind,
            status: RefundStatus::Pending,
            amount: gross,
            tax,
            parts: shares.into_iter().enumerate().filter(|(_, share)| !share.is_empty()).map(part).collect(),
            reason: None,
            return_id: None,
            asked_by: None,
            record_later: false,
            offset: Money::zero(gross.currency()),
            destination: None,
            edit_id: None,
            part_of: None,
            failure_reason: None,
            created_at: self.now,
            succeeded_at: None,
            failed_at: None,
        }
    }

    pub(super) fn request_for(&self, refund: &Refund) -> ItemRefundRequested {
        let default_reason = if refund.return_id.is_some() { "Return" } else { "Refund of items" };
        ItemRefundRequested {
            order_id: self.order.id,
            refund_id: refund.id,
            amount: refund.amount,
            reason: refund.reason.clone().unwrap_or_else(|| default_reason.to_owned()),
            asked_by: refund.asked_by.unwrap_or(self.order.user_id),
            record_later: refund.record_later,
            order_total: self.order.edited.then_some(self.order.total),
            destination: refund.destination,
            gift_cards_sold: self.gift_cards_in(refund),
        }
    }

    /// Returns the gift card lines of a refund, each with its refunds up to and including this one.
    fn gift_cards_in(&self, refund: &Refund) -> Vec<RefundedGiftCards> {
        let total = |part: &RefundPart| {
            let earlier =
                self.refunds.iter().take_while(|it| it.id != refund.id).filter(|it| it.status != RefundStatus::Failed);
            let parts = earlier.flat_map(|it| &it.parts).filter(|it| it.position == part.position).chain([part]);
            let total = Share::sum(refund.amount.currency(), parts.map(|it| it.share)).gross;
            let item = self.order.items.get(part.position)?;
            Some(RefundedGiftCards { product_id: item.product_id, line_key: item.line_key, total })
        };
        refund.parts.iter().filter(|part| self.is_gift_card_at(part.position)).filter_map(total).collect()
    }

    pub(super) fn items_refunded(&self, refund: &Refund) -> OrderItemsRefunded {
        let line = |part: &RefundPart| {
            let Share { quantity, gross, tax } = part.share;
            let product_id = part.product_id?;
            let earlier = self.order.items[..part.position].iter().filter(|item| item.product_id == product_id);
            let nth = u32::try_from(earlier.count()).ok().filter(|nth| *nth > 0);
            Some(RefundedLine { product_id, nth, quantity, gross, tax })
        };
        OrderItemsRefunded {
            order_id: self.order.id,
            refund_id: refund.id,
            lines: refund.parts.iter().filter_map(line).collect(),
            reversed: refund.status == RefundStatus::Failed,
        }
    }
}
