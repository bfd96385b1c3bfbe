//! Derives the current order from an order's lines and its ledger. No I/O. See ADR 74.

use std::cmp::Reverse;

use domain::{AppliedDiscount, AppliedRate, DiscountTarget, Money, ShippingPart, TaxLine, payment_method};
use orders_client::current::{CurrentItem, CurrentOrder, is_void};
use orders_client::{Order, OrderItem};
use pricing::{allocate, share};
use serde::Deserialize;

use super::prices::{covers, savings_by_line};

/// The result of the SQL function `order_ledger`.
#[derive(Deserialize)]
pub struct Ledger {
    /// The pending and succeeded refunds.
    pub refunds: Vec<Credit>,
    /// The parcels that are not cancelled, oldest first.
    pub parcels: Vec<Parcel>,
    /// The money that the timeline reports; `None` if the order was never confirmed.
    pub received: Option<Money>,
}

/// A refund, whether it is paid out or offset.
#[derive(Deserialize)]
pub struct Credit {
    pub succeeded: bool,
    pub by_item: bool,
    /// Whether its edit also added lines.
    pub exchange: bool,
    pub offset: Money,
    pub parts: Vec<CreditPart>,
}

/// A refund's share of one line item or shipping part.
#[derive(Deserialize)]
pub struct CreditPart {
    pub position: usize,
    pub quantity: u32,
    pub gross: Money,
    pub tax: Money,
}

#[derive(Deserialize)]
pub struct Parcel {
    pub paid_before: Money,
    pub amount_to_collect: Option<Money>,
}

/// An amount and the tax in it, in minor units.
#[derive(Clone, Copy, Default)]
struct Value {
    gross: i64,
    tax: i64,
}

/// The remainder of a line item or shipping part.
struct Kept<'a> {
    quantity: u32,
    /// The value before refunds without units.
    price: Value,
    /// The value after them.
    charged: Value,
    rate: Option<&'a AppliedRate>,
}

/// Returns the current state of an order whose field `current` is not set.
pub fn derive(order: &Order, shipping: &[ShippingPart], ledger: &Ledger) -> CurrentOrder {
    let (mut current, stands) = (order.current().into_owned(), !is_void(order.status));
    let has_failed_refund = order.items.iter().any(|item| item.units.is_some_and(|units| units.refund_failed > 0));
    if order.edited || has_failed_refund || !ledger.refunds.is_empty() {
        let lines = Vec::from_iter(order.items.iter().enumerate().map(|(at, item)| ledger.kept_units(at, item)));
        let removed = order.items.iter().zip(&lines).enumerate().filter_map(|(at, (item, kept))| {
            let exchanged: u32 = ledger.parts(at, |refund| refund.exchange).map(|part| part.quantity).sum();
            let quantity = item.quantity.saturating_sub(exchanged + if stands { kept.quantity } else { 0 });
            units(order, item, quantity, Value::of(item).share(quantity.into(), item.quantity.into()))
        });
        current.removed_items = removed.collect();
        current.exchanged = (0..lines.len()).any(|at| ledger.parts(at, |refund| refund.exchange).next().is_some());
        if stands {
            let shipping = shipping.iter().zip(lines.len()..).map(|(part, at)| ledger.kept_shipping(at, part));
            add_up(&mut current, order, &lines, &Vec::from_iter(shipping));
        }
    }
    settle(&mut current, order, ledger);
    current
}

/// Sets the items and their totals.
fn add_up(current: &mut CurrentOrder, order: &Order, lines: &[Kept<'_>], shipping: &[Kept<'_>]) {
    let parts = || lines.iter().chain(shipping);
    let items = order.items.iter().zip(lines).map(|(item, kept)| units(order, item, kept.quantity, kept.price));
    let items: Vec<Option<CurrentItem>> = items.collect();
    let saved = Vec::from_iter(items.iter().map(|item| item.as_ref().map_or(0, |item| item.discount.minor())));
    current.items = items.into_iter().flatten().collect();
    current.items_total = money(order, current.items.iter().map(|item| item.line_total.minor()).sum());
    current.discount_total = money(order, saved.iter().sum());
    current.subtotal = money(order, lines.iter().map(|line| line.price.as_priced(order)).sum());
    current.shipping_total = money(order, shipping.iter().map(|part| part.price.as_priced(order)).sum());
    current.adjustment = money(order, parts().map(|it| it.price.as_priced(order) - it.charged.as_priced(order)).sum());
    let tax = if order.tax_total.is_zero() { &mut current.included_tax } else { &mut current.tax_total };
    *tax = money(order, parts().map(|part| part.charged.tax).sum());
    current.tax_lines = tax_lines(order, parts());
    current.total = money(order, parts().map(|part| part.charged.gross).sum());
    current.discounts = discounts(order, &saved);
    if current.items.is_empty() || current.shipping_total.is_zero() && !order.shipping_total.is_zero() {
        current.shipping_discount = money(order, 0);
    } else {
        current.discounts.extend(order.discounts.iter().filter(|it| it.target == DiscountTarget::Shipping).cloned());
    }
}

/// Sets the amounts that were paid and are open.
fn settle(current: &mut CurrentOrder, order: &Order, ledger: &Ledger) {
    let (due, refunds) = (current.due.minor() + current.held.map_or(0, Money::minor), || ledger.refunds.iter());
    let paid_out = |refund: &Credit| refund.amount() - refund.offset.minor();
    let refunded: i64 = refunds().filter(|refund| refund.succeeded).map(paid_out).sum();
    let mut paid = order.total.minor() - due - refunds().map(|refund| refund.offset.minor()).sum::<i64>();
    // A cancellation clears the balance at once, and its offset reaches the ledger later.
    if is_void(order.status) {
        paid = paid.min(ledger.received.map_or(0, Money::minor)).max(refunds().map(paid_out).sum());
    }
    (current.paid, current.refunded) = (money(order, paid), money(order, refunded));
    current.refund_pending = money(order, paid + due - refunded - current.total.minor());

    // Money that arrives counts towards the earliest parcels.
    let expected = ledger.parcels.iter().fold(0, |expected, parcel| {
        parcel.paid_before.minor().max(expected) + parcel.amount_to_collect.map_or(0, Money::minor)
    });
    let uncollected = due - (expected - paid).max(0);
    let has_unshipped = order.items.iter().any(|item| item.units.is_some_and(|units| units.unshipped > 0));
    let collects = has_unshipped && payment_method::is_pay_later(order.payment_method_name());
    current.amount_to_collect = (collects && uncollected > 0).then(|| money(order, uncollected));
}

/// Describes units of a line that cost `price`. `None` if there are none.
fn units(order: &Order, item: &OrderItem, quantity: u32, price: Value) -> Option<CurrentItem> {
    let whole = CurrentItem::whole(item).filter(|_| quantity > 0)?;
    let (listed, discounted) = (item.unit_price.minor() * i64::from(quantity), price.as_priced(order));
    // Rounding must not show as a discount.
    let discount = if whole.discount.is_zero() { 0 } else { (listed - discounted).max(0) };
    let [line_total, discount, tax, total] =
        [discounted + discount, discount, price.tax, price.gross].map(|minor| money(order, minor));
    Some(CurrentItem { quantity, line_total, discount, tax, total, ..whole })
}

/// Divides the amounts that the lines still save among the product and order discounts, and lists each once.
fn discounts(order: &Order, saved: &[i64]) -> Vec<AppliedDiscount> {
    let (mut kept, mut weights) = (Vec::<AppliedDiscount>::new(), Vec::new());
    for (discount, shares) in savings_by_line(order) {
        let mut weight = 0;
        for (at, item) in order.items.iter().enumerate().filter(|(at, _)| saved[*at] > 0 && covers(discount, *at)) {
            let before = item.discount.map_or(0, Money::minor);
            weight = (weight + share(shares[at], saved[at].min(before), before)).max(1);
        }
        if let Some(at) = kept.iter().position(|known| known.id == discount.id) {
            weights[at] += weight;
        } else {
            kept.push(AppliedDiscount { lines: Vec::new(), discounted_units: Vec::new(), ..discount.clone() });
            weights.push(weight);
        }
    }
    let amounts = kept.into_iter().zip(allocate(saved.iter().sum(), &weights)).filter(|(_, amount)| *amount > 0);
    amounts.map(|(discount, amount)| AppliedDiscount { amount: money(order, amount), ..discount }).collect()
}

fn tax_lines<'a>(order: &Order, parts: impl Iterator<Item = &'a Kept<'a>>) -> Vec<TaxLine> {
    let mut groups: Vec<(&AppliedRate, Value)> = Vec::new();
    for (rate, value) in parts.filter(|part| part.charged.gross > 0).filter_map(|it| Some((it.rate?, it.charged))) {
        let is_same = |known: &AppliedRate| {
            known.percent == rate.percent && known.code() == rate.code() && known.components == rate.components
        };
        match groups.iter_mut().find(|(known, _)| is_same(known)) {
            Some((_, sum)) => *sum = Value { gross: sum.gross + value.gross, tax: sum.tax + value.tax },
            None => groups.push((rate, value)),
        }
    }
    groups.sort_by_key(|(rate, _)| Reverse(rate.percent));
    let lines = groups.into_iter().map(|(rate, Value { gross, tax })| TaxLine {
        rate: rate.clone(),
        net: money(order, gross - tax),
        amount: money(order, tax),
    });
    TaxLine::per_tax(&Vec::from_iter(lines))
}

fn money(order: &Order, minor: i64) -> Money {
    Money::from_minor(minor, order.total.currency()).expect("at most one of the order's totals")
}

impl Credit {
    fn amount(&self) -> i64 {
        self.parts.iter().map(|part| part.gross.minor()).sum()
    }
}

impl Ledger {
    fn parts(&self, position: usize, wanted: fn(&Credit) -> bool) -> impl Iterator<Item = &CreditPart> {
        let parts = self.refunds.iter().filter(move |refund| wanted(refund)).flat_map(|refund| &refund.parts);
        parts.filter(move |part| part.position == position)
    }

    /// Units whose refund failed are not kept, so their amount shows as a pending refund.
    fn kept_units<'a>(&self, position: usize, item: &'a OrderItem) -> Kept<'a> {
        let (whole, parts) = (Value::of(item), || self.parts(position, |_| true));
        let refunded: u32 = parts().map(|part| part.quantity).sum();
        let quantity = item.quantity.saturating_sub(refunded + item.units.map_or(0, |units| units.refund_failed));
        let exact = whole.less(parts().filter(|part| part.quantity > 0));
        let even = whole.share(quantity.into(), item.quantity.into());
        // The two differ by more than rounding if the other units were refunded for less than their price.
        let price = if quantity > 0 && exact.gross - even.gross <= i64::from(refunded) { exact } else { even };
        let left = whole.less(parts());
        let charged = if left.gross <= price.gross { left } else { price };
        let price = if charged.gross - charged.tax > price.gross - price.tax { charged } else { price };
        Kept { quantity, price, charged, rate: item.tax_rate.as_ref() }
    }

    fn kept_shipping<'a>(&self, position: usize, part: &'a ShippingPart) -> Kept<'a> {
        let whole = Value { gross: part.gross.minor(), tax: part.tax.minor() };
        let price = whole.less(self.parts(position, |refund| refund.by_item));
        let charged = whole.less(self.parts(position, |_| true));
        let price = if charged.gross == 0 && price.gross < whole.gross { charged } else { price };
        Kept { quantity: 0, price, charged, rate: part.rate.as_ref() }
    }
}

impl Value {
    fn of(item: &OrderItem) -> Value {
        Value { gross: item.total.unwrap_or(item.line_total).minor(), tax: item.tax.map_or(0, Money::minor) }
    }

    fn share(self, parts: i64, whole: i64) -> Value {
        Value { gross: share(self.gross, parts, whole), tax: share(self.tax, parts, whole) }
    }

    fn less<'a>(self, parts: impl Iterator<Item = &'a CreditPart>) -> Value {
        parts
            .fold(self, |rest, part| Value { gross: rest.gross - part.gross.minor(), tax: rest.tax - part.tax.minor() })
    }

    /// Returns the amount with or without tax, as the order states its prices.
    fn as_priced(self, order: &Order) -> i64 {
        if order.tax_total.is_zero() { self.gross } else { self.gross - self.tax }
    }
}
