//! The current order: an order after its edits, cancellations and refunds. See ADR 74.

use std::borrow::Cow;

use domain::{AppliedDiscount, Money, OrderItemId, OrderStatus, TaxLine, payment_method};
use openapi::ToSchema;
use serde::{Deserialize, Serialize};

use crate::{LinkedOrder, Order, OrderItem};

/// An order after its edits, cancellations and refunds.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct CurrentOrder {
    /// The units that the customer gets. Returned units count until they are refunded or exchanged.
    #[graphql(skip)]
    pub items: Vec<CurrentItem>,
    /// The units that were cancelled or refunded, and not exchanged for others.
    #[graphql(skip)]
    pub removed_items: Vec<CurrentItem>,
    /// The sum of the line totals of `items`, before discounts.
    pub items_total: Money,
    /// The sum of the product and order discounts on `items`.
    pub discount_total: Money,
    /// The discounts, each with the amount that it still saves.
    #[graphql(skip)]
    pub discounts: Vec<AppliedDiscount>,
    /// The items' total minus the discounts on them.
    pub subtotal: Money,
    /// The shipping cost after discounts; zero once it is refunded.
    pub shipping_total: Money,
    /// The sum of the shipping discounts, which the shipping total already reflects.
    pub shipping_discount: Money,
    /// Refunds without units, such as goodwill. Includes tax only if the prices do.
    pub adjustment: Money,
    /// Tax added on top of the prices, after `adjustment`.
    pub tax_total: Money,
    /// Tax included in the prices, after `adjustment`.
    pub included_tax: Money,
    /// One line per tax and rate, after `adjustment`. Empty if no rate was recorded.
    #[graphql(skip)]
    pub tax_lines: Vec<TaxLine>,
    /// Subtotal + shipping - adjustment + added tax. It equals paid - refunded - pending refunds + due + held.
    pub total: Money,
    /// Money received, including gift cards. Zero for an order that ended before it was confirmed; its payments show
    /// any charge and refund.
    pub paid: Money,
    /// Money paid back, including store credit. Amounts deducted from the balance due do not count.
    pub refunded: Money,
    /// Money that the shop has yet to pay back, including failed refunds of units.
    pub refund_pending: Money,
    /// Money that the customer has yet to pay.
    pub due: Money,
    /// Money that is reserved on the customer's card; null if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub held: Option<Money>,
    /// The amount to collect on delivery or at pickup for a parcel with all unshipped units; null if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub amount_to_collect: Option<Money>,
    /// Whether an edit or an exchange replaced units with others.
    pub exchanged: bool,
}

/// Some units of a line item, and their share of its amounts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct CurrentItem {
    /// Id of the line item.
    #[graphql(skip)]
    pub item_id: OrderItemId,
    /// Product name at the time of the order.
    #[graphql(skip)]
    pub name: String,
    /// The number of units.
    pub quantity: u32,
    /// Price per unit.
    #[graphql(skip)]
    pub unit_price: Money,
    /// The price of the units before discounts.
    pub line_total: Money,
    /// The units' share of the product and order discounts.
    pub discount: Money,
    /// The tax in `total`.
    pub tax: Money,
    /// The price of the units after discounts, including tax.
    pub total: Money,
}

impl CurrentItem {
    /// Finds the line item among those of its order.
    pub fn line<'a>(&self, items: &'a [OrderItem]) -> Option<&'a OrderItem> {
        items.iter().find(|item| item.id == Some(self.item_id))
    }

    /// Describes all units of a line item. `None` if it has no id.
    pub fn whole(item: &OrderItem) -> Option<CurrentItem> {
        let zero = Money::zero(item.line_total.currency());
        Some(CurrentItem {
            item_id: item.id?,
            name: item.name.clone(),
            quantity: item.quantity,
            unit_price: item.unit_price,
            line_total: item.line_total,
            discount: item.discount.unwrap_or(zero),
            tax: item.tax.unwrap_or(zero),
            total: item.total.unwrap_or(item.line_total),
        })
    }
}

/// Returns whether an order with this status has failed or is cancelled.
pub fn is_void(status: OrderStatus) -> bool {
    matches!(status, OrderStatus::Failed | OrderStatus::Compensated | OrderStatus::Cancelling | OrderStatus::Cancelled)
}

/// Copies the amounts of an [`Order`] or a [`LinkedOrder`], which are current as long as it has no refund or parcel.
macro_rules! unchanged {
    ($order:ident, $included_tax:expr, $due:expr, $method:expr) => {{
        let (zero, stands) = (Money::zero($order.total.currency()), !is_void($order.status));
        let amount = |amount: Option<Money>| amount.filter(|_| stands).unwrap_or(zero);
        let (items, removed_items) = $order.items.iter().filter_map(CurrentItem::whole).partition(|_| stands);
        let due = amount($due);
        let collects = $order.status == OrderStatus::Confirmed && payment_method::is_pay_later($method);
        CurrentOrder {
            items,
            removed_items,
            items_total: amount($order.items_total.or(Some($order.subtotal))),
            discount_total: amount($order.discount_total),
            discounts: if stands { $order.discounts.clone() } else { Vec::new() },
            subtotal: amount(Some($order.subtotal)),
            shipping_total: amount(Some($order.shipping_total)),
            shipping_discount: amount($order.shipping_discount),
            adjustment: zero,
            tax_total: amount(Some($order.tax_total)),
            included_tax: amount($included_tax),
            tax_lines: if stands { $order.tax_lines.clone() } else { Vec::new() },
            total: amount(Some($order.total)),
            paid: amount($order.total.minus(due).and_then(|rest| rest.minus(amount($order.amount_held))).ok()),
            refunded: zero,
            refund_pending: zero,
            due,
            held: $order.amount_held.filter(|_| stands),
            amount_to_collect: (collects && !due.is_zero()).then_some(due),
            exchanged: false,
        }
    }};
}

impl Order {
    /// Returns the field `current`, or the order's own amounts if it is absent.
    pub fn current(&self) -> Cow<'_, CurrentOrder> {
        match &self.current {
            Some(current) => Cow::Borrowed(&**current),
            None => {
                Cow::Owned(unchanged!(self, self.included_tax, Some(self.amount_due()), self.payment_method_name()))
            }
        }
    }
}

impl LinkedOrder {
    /// Returns the field `current`, or the order's own amounts if it is absent.
    pub fn current(&self) -> Cow<'_, CurrentOrder> {
        match &self.current {
            Some(current) => Cow::Borrowed(&**current),
            None => Cow::Owned(unchanged!(self, Some(self.included_tax), self.balance_due, &self.payment_method)),
        }
    }
}
