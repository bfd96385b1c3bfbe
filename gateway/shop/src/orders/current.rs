//! GraphQL types of the current order.

use std::borrow::Cow;

use domain::OrderId;
use graphql::{ComplexObject, SimpleObject};
use orders_client::current::{self, CurrentItem};

use crate::orders::order::OrderItem;
use crate::pricing::prices::{AppliedDiscount, TaxLine};

/// An order after its edits, cancellations and refunds. A cancelled or failed order has no items and a total of zero.
#[derive(SimpleObject)]
#[graphql(complex)]
pub struct CurrentOrder<'a> {
    #[graphql(skip)]
    pub(crate) id: OrderId,
    #[graphql(skip)]
    pub(crate) lines: &'a [orders_client::OrderItem],
    #[graphql(flatten)]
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

#[ComplexObject]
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
}

/// Some units of a line item, and their share of its amounts.
#[derive(SimpleObject)]
#[graphql(complex)]
pub struct CurrentOrderItem<'a> {
    #[graphql(flatten)]
    units: &'a CurrentItem,
    #[graphql(skip)]
    line: &'a orders_client::OrderItem,
    #[graphql(skip)]
    order_id: OrderId,
}

#[ComplexObject]
impl CurrentOrderItem<'_> {
    /// The line item, with the quantity and amounts that were ordered.
    fn item(&self) -> OrderItem<'_> {
        OrderItem(self.line, self.order_id)
    }
}
