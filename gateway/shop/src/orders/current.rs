//! GraphQL types of the current order.

use std::borrow::Cow;

use events::{Money, OrderId};
use graphql::Object;
use orders_client::current::{self, CurrentItem};

use crate::orders::order::OrderItem;
use crate::pricing::prices::{AppliedDiscount, TaxLine};

/// The current state of an order, with all its line items.
pub struct CurrentOrder<'a> {
    pub(crate) id: OrderId,
    pub(crate) lines: &'a [orders_client::OrderItem],
    pub(crate) current: Cow<'a, current::CurrentOrder>,
}

impl CurrentOrder<'_> {
    fn with_lines<'a>(&'a self, items: &'a [CurrentItem]) -> Vec<CurrentOrderItem<'a>> {
        items
            .iter()
            .filter_map(|units| Some(CurrentOrderItem { units, line: units.line(self.lines)?, order_id: self.id }))
            .collect()
    }
}

/// An order after its edits, cancellations and refunds. A cancelled or failed order has no items and a total of zero.
#[Object]
impl CurrentOrder<'_> {
    /// The units that the customer gets. Returned units count until they are refunded or exchanged.
    #[graphql(complexity = "1 + 5 * child_complexity")]
    fn items(&self) -> Vec<CurrentOrderItem<'_>> {
        self.with_lines(&self.current.items)
    }

    /// The units that were cancelled or refunded, and not exchanged for others.
    fn removed_items(&self) -> Vec<CurrentOrderItem<'_>> {
        self.with_lines(&self.current.removed_items)
    }

    /// The discounts, each with the amount that it still saves.
    #[graphql(complexity = "1 + 2 * child_complexity")]
    fn discounts(&self) -> Vec<AppliedDiscount> {
        self.current.discounts.iter().cloned().map(Into::into).collect()
    }

    /// One line per tax and rate, after `adjustment`; empty if no rate was recorded.
    #[graphql(complexity = "1 + 2 * child_complexity")]
    fn tax_lines(&self) -> Vec<TaxLine> {
        self.current.tax_lines.iter().cloned().map(Into::into).collect()
    }

    /// The sum of the line totals of `items`, before discounts.
    fn items_total(&self) -> Money {
        self.current.items_total
    }

    /// The sum of the product and order discounts on `items`.
    fn discount_total(&self) -> Money {
        self.current.discount_total
    }

    /// `itemsTotal` minus `discountTotal`.
    fn subtotal(&self) -> Money {
        self.current.subtotal
    }

    /// The shipping cost after discounts; zero once it is refunded.
    fn shipping_total(&self) -> Money {
        self.current.shipping_total
    }

    /// The sum of the shipping discounts, which `shippingTotal` already reflects.
    fn shipping_discount(&self) -> Money {
        self.current.shipping_discount
    }

    /// Refunds without units, such as goodwill. Includes tax only if the prices do.
    fn adjustment(&self) -> Money {
        self.current.adjustment
    }

    /// Tax added on top of the prices, after `adjustment`.
    fn tax_total(&self) -> Money {
        self.current.tax_total
    }

    /// Tax included in the prices, after `adjustment`.
    fn included_tax(&self) -> Money {
        self.current.included_tax
    }

    /// `subtotal + shippingTotal - adjustment + taxTotal`, which equals `paid - refunded - refundPending + due`.
    fn total(&self) -> Money {
        self.current.total
    }

    /// Money received, including gift cards. Zero for an order that ended before it was confirmed; see its `payments`.
    fn paid(&self) -> Money {
        self.current.paid
    }

    /// Money paid back, including store credit. Amounts deducted from the balance due do not count.
    fn refunded(&self) -> Money {
        self.current.refunded
    }

    /// Money that the shop has yet to pay back, including failed refunds of units.
    fn refund_pending(&self) -> Money {
        self.current.refund_pending
    }

    /// Money that the customer has yet to pay.
    fn due(&self) -> Money {
        self.current.due
    }

    /// The amount to collect on delivery or at pickup for a parcel with all unshipped units; null if there is none.
    fn amount_to_collect(&self) -> Option<Money> {
        self.current.amount_to_collect
    }

    /// Whether an edit or an exchange replaced units with others.
    fn exchanged(&self) -> bool {
        self.current.exchanged
    }
}

/// Some units of a line item.
pub struct CurrentOrderItem<'a> {
    units: &'a CurrentItem,
    line: &'a orders_client::OrderItem,
    order_id: OrderId,
}

/// Some units of a line item, and their share of its amounts.
#[Object]
impl CurrentOrderItem<'_> {
    /// The line item, with the quantity and amounts that were ordered.
    fn item(&self) -> OrderItem<'_> {
        OrderItem(self.line, self.order_id)
    }

    /// The number of units.
    fn quantity(&self) -> u32 {
        self.units.quantity
    }

    /// The price of the units before discounts.
    fn line_total(&self) -> Money {
        self.units.line_total
    }

    /// The units' share of the product and order discounts.
    fn discount(&self) -> Money {
        self.units.discount
    }

    /// The tax in `total`.
    fn tax(&self) -> Money {
        self.units.tax
    }

    /// The price of the units after discounts, including tax.
    fn total(&self) -> Money {
        self.units.total
    }
}
