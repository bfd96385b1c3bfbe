//! Decisions about refunds by line item, and their API types and email. No I/O.

use domain::{Money, OrderItemId, RefundDestination};
use mail::Mail;
use orders_client::refunds::{OrderRefund, OrderRefundItem, OrderRefundStatus, PreviewRefund, RefundPreview};
use orders_client::{ItemQuantity, Order};
use payments_client::RefundStatus;
use pricing::refunds::{Balance, Share};
use serde_json::{Value, json};
use service::Error;
use shop_settings::Shop;

use crate::after_sale::sale::{Refund, RefundKind, RefundOptions, Sale};
use crate::record::occasions::{self, Occasion};
use crate::record::units::RefundSource;

/// Template of the email about a refund by line item.
pub(super) const EMAIL: &str = "order_refunded";
const MAX_REASON_CHARS: usize = 500;

/// The units that a request is about.
pub(super) enum Selection {
    /// Units that are in no return.
    Units(Vec<ItemQuantity>, RefundSource),
    /// Unshipped units; `None` for all.
    Unshipped(Option<Vec<ItemQuantity>>),
    /// The units that a return brought back.
    Returned(Vec<ItemQuantity>),
    /// No units, but the balance due.
    Balance,
}

/// The reader of a refund. Only staff see reasons.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Audience {
    Staff,
    Shopper,
}

/// The effect of a request.
pub(super) struct Applied {
    /// `None` if the whole order is cancelled.
    pub refund: Option<Refund>,
    pub preview: RefundPreview,
    /// For each line item, the number of units that will no longer ship.
    cancelled: Vec<u32>,
}

pub(super) fn check_reason(reason: Option<&str>) -> Result<(), Error> {
    if reason.is_some_and(|reason| domain::rules::length(reason) > MAX_REASON_CHARS) {
        return Err(Error::invalid("reason", "too_long", "reason must be at most 500 characters"));
    }
    Ok(())
}

/// Rejects choices that contradict each other.
pub(super) fn check_preview(input: &PreviewRefund) -> Result<(), Error> {
    let has_choices = input.cancel || input.only_shipped || input.restock == Some(true) || !input.items.is_empty();
    if input.return_id.is_some() && has_choices {
        return Err(Error::invalid("return_id", "invalid", "a return can only be combined with refund_shipping"));
    }
    if !input.amounts.is_empty() && (input.cancel || input.return_id.is_some()) {
        return Err(Error::invalid("amounts", "invalid", "cannot be combined with cancel or a return"));
    }
    if input.cancel && input.only_shipped {
        return Err(Error::invalid("only_shipped", "invalid", "shipped units cannot be cancelled"));
    }
    Ok(())
}

/// Refunds or cancels the selected units in memory. A preview does the same, and does not save the sale.
pub(super) fn apply(sale: &mut Sale, selection: Selection, options: RefundOptions) -> Result<Applied, Error> {
    let refundable_shipping = sale.refundable_shipping();
    let unshipped: Vec<u32> = sale.lines.iter().map(|line| line.units.unshipped()).collect();
    let refund = match selection {
        Selection::Units(items, source) => Some(sale.refund_units(&items, source, options)?),
        Selection::Unshipped(items) => cancel(sale, items, options)?,
        Selection::Balance => Some(sale.waive_balance(options)?),
        Selection::Returned(items) => Some(sale.refund_returned(&items, options)?),
    };
    let (shares, cancelled): (Vec<(usize, Share)>, Vec<u32>) = match &refund {
        Some(refund) => {
            let cancelled = unshipped.iter().zip(&sale.lines).map(|(before, line)| before - line.units.unshipped());
            (shares_of(refund).collect(), cancelled.collect())
        }
        None => (sale.balances().iter().map(Balance::rest).enumerate().collect(), unshipped),
    };
    let currency = sale.order.total.currency();
    let total = Share::sum(currency, shares.iter().map(|(_, share)| *share));
    let shipping = shares.iter().filter(|(position, _)| *position >= sale.lines.len()).map(|(_, share)| *share);
    let preview = RefundPreview {
        amount: total.gross,
        tax: total.tax,
        shipping: Share::sum(currency, shipping).gross,
        offset: unless_zero(refund.as_ref().map_or_else(|| sale.offset_of(total.gross), |refund| refund.offset)),
        refundable_shipping,
        items: items(&sale.order, shares.iter().copied()),
        cancelled_quantity: cancelled.iter().sum(),
        cancels_order: refund.is_none(),
    };
    Ok(Applied { refund, preview, cancelled })
}

/// Cancels unshipped units. Returns `None` if that cancels the whole order.
fn cancel(sale: &mut Sale, items: Option<Vec<ItemQuantity>>, options: RefundOptions) -> Result<Option<Refund>, Error> {
    if items.is_none() && sale.state.is_sold() && sale.unshipped().is_empty() {
        return Err(Error::conflict("nothing_to_cancel", "this order has no unshipped units"));
    }
    let items = items.unwrap_or_else(|| sale.unshipped());
    let is_everything = !items.is_empty() && sale.is_emptied_by(&items);
    if !(is_everything && options.restock) {
        let options = RefundOptions { shipping: options.shipping || is_everything, ..options };
        return sale.cancel_units(&items, options).map(Some);
    }
    if options.destination == Some(RefundDestination::StoreCredit) {
        let message = "a cancelled order is refunded to its payments; refund the items to give store credit";
        return Err(Error::invalid("destination", "invalid", message));
    }
    let left = Share::sum(sale.order.total.currency(), sale.balances().iter().map(Balance::rest)).gross;
    if options.expected_amount.is_some_and(|expected| expected != left) {
        let message = format!("the refund is now {left}; check it and try again");
        return Err(Error::conflict("refund_amount_changed", message));
    }
    // The reason goes only into the audit log.
    sale.cancel_order().map(|()| None)
}

fn shares_of(refund: &Refund) -> impl Iterator<Item = (usize, Share)> {
    refund.parts.iter().map(|part| (part.position, part.share))
}

/// Returns the line items among the shares, which are given with their positions.
fn items(order: &Order, shares: impl Iterator<Item = (usize, Share)>) -> Vec<OrderRefundItem> {
    let item = |(position, share): (usize, Share)| {
        let item = order.items.get(position).filter(|_| !share.is_empty())?;
        Some(OrderRefundItem {
            item_id: item.id.unwrap_or_else(|| OrderItemId::of(order.id, item.line_key())),
            name: item.name.clone(),
            quantity: share.quantity,
            amount: share.gross,
            tax: share.tax,
        })
    };
    shares.filter_map(item).collect()
}

pub(super) fn shown(order: &Order, refund: &Refund, audience: Audience) -> OrderRefund {
    let is_staff = audience == Audience::Staff;
    OrderRefund {
        id: refund.id,
        order_id: order.id,
        status: match refund.status {
            RefundStatus::Pending => OrderRefundStatus::Pending,
            RefundStatus::Succeeded => OrderRefundStatus::Succeeded,
            RefundStatus::Failed => OrderRefundStatus::Failed,
        },
        by_item: refund.kind == RefundKind::Items,
        amount: refund.amount,
        tax: refund.tax,
        shipping: refund.shipping(),
        items: items(order, refund.parts.iter().filter(|it| it.product_id.is_some()).map(|it| (it.position, it.share))),
        reason: refund.reason.clone().filter(|_| is_staff),
        failure_reason: refund.failure_reason.clone().filter(|_| is_staff),
        return_id: refund.return_id,
        edit_id: refund.edit_id,
        exchange: refund.edit_id.is_some()
            && refund.parts.iter().any(|it| it.product_id.is_some())
            && order.items.iter().any(|item| item.edit_id == refund.edit_id),
        offset: unless_zero(refund.offset),
        store_credit: refund.is_store_credit(),
        created_at: refund.created_at,
    }
}

fn unless_zero(amount: Money) -> Option<Money> {
    (!amount.is_zero()).then_some(amount)
}

/// Describes a refund for an email, unless all of it goes back to the order's payments.
pub(crate) fn settlement(refund: &Refund) -> Option<Value> {
    let (offset, paid_out, store_credit) =
        (unless_zero(refund.offset), unless_zero(refund.paid_out()), refund.is_store_credit());
    (offset.is_some() || store_credit)
        .then(|| json!({ "offset": offset, "paid_out": paid_out, "store_credit": store_credit }))
}

/// Returns the email about a new refund, unless it returns no money and cancels nothing.
pub(super) fn email(sale: &Sale, applied: &Applied, shop: &Shop) -> Option<Mail> {
    let RefundPreview { amount, tax, shipping, items, cancelled_quantity, .. } = &applied.preview;
    let refund = applied.refund.as_ref().filter(|_| !amount.is_zero() || *cancelled_quantity > 0)?;
    let lines = sale.order.items.iter().zip(&applied.cancelled).filter(|(_, quantity)| **quantity > 0);
    let cancelled: Vec<Value> =
        lines.map(|(item, quantity)| json!({ "item_id": item.id, "name": item.name, "quantity": quantity })).collect();
    let details = json!({ "amount": amount, "tax": tax, "shipping": shipping, "items": items, "cancelled": cancelled });
    let data = json!({ "order_id": sale.order.id, "refund": details, "settlement": settlement(refund) });
    let email = Mail::new(EMAIL, refund.id.uuid(), sale.order.user_id, shop.language(sale.language), data);
    Some(occasions::announcing(email, &[Occasion::Refund(refund.id)]))
}
