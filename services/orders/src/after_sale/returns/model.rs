//! The state machine of a return, the return period, and the effect of each step on the order. No I/O.

use chrono::{DateTime, TimeDelta, Utc};
use domain::{ReturnId, UserId};
use orders_client::returns::{
    ReceiveReturn, RequestedExchange, Return, ReturnItem, ReturnReason, ReturnStatus, ReturnStep,
};
use orders_client::{ItemQuantity, OrderItem};
use products_client::{Availability, Product};
use service::Error;

use crate::after_sale::sale::{Refund, RefundOptions, Sale};
use crate::checkout::saga::{self, Input};
use crate::record::occasions::Occasion;

/// Maximum number of returns of one order.
pub const MAX_RETURNS: usize = 20;

/// Returns the status after a step.
///
/// Errors: `return_step_not_allowed`.
pub fn next(status: ReturnStatus, step: &ReturnStep) -> Result<ReturnStatus, Error> {
    use ReturnStatus::{Approved, Closed, Declined, Received, Requested};
    let rule = match (step, status) {
        (ReturnStep::Approve(_), Requested) => return Ok(Approved),
        (ReturnStep::Decline(_), Requested) => return Ok(Declined),
        (ReturnStep::Receive(_), Approved) => return Ok(Received),
        (ReturnStep::Refund(_), Received) | (ReturnStep::Close(_), Approved | Received) => return Ok(Closed),
        (ReturnStep::Approve(_) | ReturnStep::Decline(_), _) => "only a requested return can be approved or declined",
        (ReturnStep::Receive(_), _) => "only an approved return can be received",
        (ReturnStep::Refund(_), _) => "only a received return can be refunded",
        (ReturnStep::Close(_), _) => "only an approved or received return can be closed",
    };
    Err(Error::conflict("return_step_not_allowed", rule))
}

/// The facts that decide whether a shopper can request a return.
#[derive(Debug, Clone, Copy)]
pub struct Eligibility {
    /// When the order was delivered, or else when its last parcel left.
    pub since: Option<DateTime<Utc>>,
    /// Whether any unit can be returned.
    pub has_units: bool,
    /// Number of returns so far.
    pub returns: usize,
}

impl Eligibility {
    /// Returns the end of a return period of `days`, if the shopper can request a return at `now`.
    pub fn until(&self, days: u32, now: DateTime<Utc>) -> Option<DateTime<Utc>> {
        let end = self.since? + TimeDelta::days(days.into());
        (days > 0 && self.has_units && self.returns < MAX_RETURNS && now < end).then_some(end)
    }
}

/// Puts `items` into a new return of an order that has `earlier` returns.
///
/// Errors: `too_many_returns`, `quantity_unavailable`; 422 for invalid `items`.
pub fn open(sale: &mut Sale, earlier: usize, items: &[ItemQuantity], reason: ReturnReason) -> Result<Return, Error> {
    if earlier >= MAX_RETURNS {
        return Err(Error::conflict("too_many_returns", "an order can have at most 20 returns"));
    }
    let order_number = sale.order.number_or_short();
    let mut opened = Return {
        id: ReturnId::new(),
        number: format!("{order_number}-R{}", earlier + 1),
        order_id: sale.order.id,
        order_number,
        status: ReturnStatus::Requested,
        reason,
        comment: None,
        staff_message: None,
        items: Vec::new(),
        refund_id: None,
        withdrawal_id: None,
        created_at: sale.now,
        updated_at: sale.now,
    };
    add_units(sale, &mut opened, items)?;
    sale.note("ReturnRequested", Some(opened.number.clone()));
    Ok(opened)
}

/// Returns whether a return has a line that was excluded from returns, for a reason other than a fault of the goods.
pub fn is_excluded(opened: &Return, lines: &[OrderItem]) -> bool {
    let has = |line: &OrderItem| opened.items.iter().any(|item| line.id == Some(item.item_id));
    !matches!(opened.reason, ReturnReason::Damaged | ReturnReason::WrongItem | ReturnReason::NotAsDescribed)
        && lines.iter().any(|line| line.final_sale && has(line))
}

/// Records the variants that the shopper wants instead. `on_sale` has the wanted and returned ones that are published.
///
/// Errors: `exchange_unavailable`; 422 for an item that is not in the return, or is named twice.
pub fn request_exchanges(
    opened: &mut Return,
    lines: &[OrderItem],
    exchanges: &[RequestedExchange],
    on_sale: &[Product],
) -> Result<(), Error> {
    let find = |id| on_sale.iter().find(|product| product.id == id);
    for (at, exchange) in exchanges.iter().enumerate() {
        let item = opened.items.iter_mut().find(|it| it.item_id == exchange.item_id && it.exchange_name.is_none());
        let Some(item) = item else {
            return Err(Error::invalid(
                format!("exchanges[{at}].item_id"),
                "invalid",
                "must name a returned item once",
            ));
        };
        let returned = lines.iter().find(|line| line.id == Some(item.item_id)).and_then(|line| find(line.product_id));
        let wanted = find(exchange.product_id).filter(|it| {
            returned.is_some_and(|old| old.group_id == it.group_id) && it.availability() != Availability::SoldOut
        });
        let Some(wanted) = wanted else {
            return Err(Error::conflict(
                "exchange_unavailable",
                "an item can be exchanged only for a variant of the same product that is for sale",
            ));
        };
        (item.exchange_product_id, item.exchange_name) = (Some(wanted.id), Some(wanted.name.clone()));
    }
    Ok(())
}

/// Returns whether a withdrawal would cancel or bring back anything.
pub fn can_withdraw(sale: &Sale) -> bool {
    sale.order.cancellable && sale.final_downloads().is_empty()
        || !sale.withdrawable([sale.unshipped(), sale.returnable()].concat()).is_empty()
}

/// The effects of a step, besides the changes to the return and its sale.
#[derive(Debug, Default)]
pub struct Effects {
    /// The refund by line that the step makes.
    pub refunded: Option<Refund>,
    /// The message that the step sends to the shopper.
    pub message: Option<String>,
    /// Whether the saga has to cancel the whole order, which may be unpaid.
    pub cancels_order: bool,
}

impl Effects {
    /// Returns the cancellation or the refund, if there is one.
    pub fn occasion(&self) -> Option<Occasion> {
        let refund = self.refunded.as_ref().map(|refund| Occasion::Refund(refund.id));
        self.cancels_order.then_some(Occasion::Cancellation).or(refund)
    }
}

/// Applies the step of an `admin` to a return and its order.
pub fn advance(sale: &mut Sale, changed: &mut Return, step: &ReturnStep, admin: UserId) -> Result<Effects, Error> {
    let before = changed.status;
    changed.status = next(before, step)?;
    changed.updated_at = sale.now;
    let mut effects = Effects::default();
    let (event, message) = match step {
        ReturnStep::Approve(input) => ("ReturnApproved", input.message.as_deref()),
        ReturnStep::Decline(input) => ("ReturnDeclined", Some(input.message.as_str())),
        ReturnStep::Receive(_) => ("ReturnReceived", None),
        ReturnStep::Refund(_) => ("ReturnRefunded", None),
        ReturnStep::Close(input) => ("ReturnClosed", input.message.as_deref()),
    };
    sale.note(event, Some(changed.number.clone()));
    match step {
        ReturnStep::Approve(input) if changed.withdrawal_id.is_some() => {
            let options = RefundOptions { record_later: input.record_later, ..RefundOptions::by(admin) };
            effects = withdraw(sale, changed, options)?;
        }
        ReturnStep::Decline(_) | ReturnStep::Close(_) if before != ReturnStatus::Received => {
            sale.release_return(&quantities(changed, |item| item.quantity))?;
        }
        ReturnStep::Receive(input) => receive(sale, changed, input)?,
        ReturnStep::Refund(input) => {
            let options = RefundOptions {
                shipping: input.refund_shipping,
                expected_amount: input.expected_amount,
                reason: Some(format!("Return {}", changed.number)),
                return_id: Some(changed.id),
                destination: input.destination,
                record_later: input.record_later,
                ..RefundOptions::by(admin)
            };
            let refund = sale.refund_returned(&quantities(changed, |item| item.received_quantity), options)?;
            (changed.refund_id, effects.refunded) = (Some(refund.id), Some(refund));
        }
        ReturnStep::Approve(_) | ReturnStep::Decline(_) | ReturnStep::Close(_) => {}
    }
    effects.message = tidy(message);
    changed.staff_message = effects.message.clone().or(changed.staff_message.take());
    Ok(effects)
}

/// Trims a text; `None` if it is blank.
pub fn tidy(text: Option<&str>) -> Option<String> {
    text.map(str::trim).filter(|text| !text.is_empty()).map(str::to_owned)
}

/// Returns one count for each item of a return, without those that are 0.
pub fn quantities(of: &Return, count: impl Fn(&ReturnItem) -> u32) -> Vec<ItemQuantity> {
    let items = of.items.iter().map(|item| ItemQuantity { item_id: item.item_id, quantity: count(item) });
    items.filter(|item| item.quantity > 0).collect()
}

/// Extends a withdrawal's return to the units that shipped since it was opened, and cancels the unshipped ones.
fn withdraw(sale: &mut Sale, changed: &mut Return, options: RefundOptions) -> Result<Effects, Error> {
    let (returnable, unshipped) = (sale.withdrawable(sale.returnable()), sale.withdrawable(sale.unshipped()));
    add_units(sale, changed, &returnable)?;
    if changed.items.is_empty() {
        changed.status = ReturnStatus::Closed;
    }
    let has_no_parcel = saga::next(&sale.state, Input::Cancel).is_ok();
    let cancels_order = has_no_parcel && sale.final_downloads().is_empty();
    let mut effects = Effects { cancels_order, ..Effects::default() };
    if cancels_order {
        sale.require_all_unspent()?;
    } else if !unshipped.is_empty() {
        let reason = Some(format!("Withdrawal {}", changed.number));
        let options = RefundOptions { restock: true, shipping: has_no_parcel, reason, ..options };
        effects.refunded = Some(sale.cancel_units(&unshipped, options)?);
    }
    Ok(effects)
}

/// Adds units to a return that has not arrived. Its items stay in the sequence of the order's lines.
fn add_units(sale: &mut Sale, changed: &mut Return, items: &[ItemQuantity]) -> Result<(), Error> {
    sale.request_return(items)?;
    let earlier = quantities(changed, |item| item.quantity);
    let item = |line: &OrderItem| {
        let (item_id, name, sku) = (line.id?, line.name.clone(), line.sku.clone());
        let quantity: u32 = earlier.iter().chain(items).filter(|it| it.item_id == item_id).map(|it| it.quantity).sum();
        let item = ReturnItem {
            item_id,
            name,
            sku,
            quantity,
            received_quantity: 0,
            restocked_quantity: 0,
            exchange_product_id: None,
            exchange_name: None,
        };
        (quantity > 0).then_some(item)
    };
    changed.items = sale.order.items.iter().filter_map(item).collect();
    Ok(())
}

/// Records the units that arrived, and takes the others out of the return.
fn receive(sale: &mut Sale, changed: &mut Return, input: &ReceiveReturn) -> Result<(), Error> {
    if input.restock && input.restock_items.is_some() {
        return Err(Error::invalid("restock_items", "invalid", "cannot be combined with restock"));
    }
    if input.location_id.is_some() && !input.restock && input.restock_items.is_none() {
        return Err(Error::invalid("location_id", "invalid", "needs restock or restock_items"));
    }
    let expected = quantities(changed, |item| item.quantity);
    let received = input.items.as_deref().unwrap_or(&expected);
    let restocked = if input.restock { received } else { input.restock_items.as_deref().unwrap_or_default() };
    // The sale counts the units of all returns together, so compare with this one first.
    require_within(received, &expected, "items", "lists more units than the return has")?;
    require_within(restocked, received, "restock_items", "lists more units than were received")?;
    sale.receive_return(received)?;
    sale.restock(restocked)?;
    sale.locate_restock(input.location_id, sale.positions(restocked)?);
    for item in &mut changed.items {
        let id = item.item_id;
        let count = |items: &[ItemQuantity]| items.iter().find(|it| it.item_id == id).map_or(0, |it| it.quantity);
        (item.received_quantity, item.restocked_quantity) = (count(received), count(restocked));
    }
    sale.release_return(&quantities(changed, |item| item.quantity - item.received_quantity))
}

fn require_within(
    items: &[ItemQuantity],
    limits: &[ItemQuantity],
    field: &'static str,
    problem: &'static str,
) -> Result<(), Error> {
    let fits = |item: &ItemQuantity| limits.iter().any(|it| it.item_id == item.item_id && item.quantity <= it.quantity);
    if items.iter().all(fits) { Ok(()) } else { Err(Error::invalid(field, "invalid", problem)) }
}

#[cfg(test)]
mod tests {
    use orders_client::returns::{ApproveReturn, DeclineReturn, RefundReturn, ReturnMessage};

    use super::*;

    #[test]
    fn each_status_allows_only_its_own_steps() {
        use ReturnStatus::{Approved, Closed, Declined, Received, Requested};
        let steps = [
            ReturnStep::Approve(ApproveReturn::default()),
            ReturnStep::Decline(DeclineReturn { message: "Opened".to_owned() }),
            ReturnStep::Receive(ReceiveReturn::default()),
            ReturnStep::Refund(RefundReturn::default()),
            ReturnStep::Close(ReturnMessage::default()),
        ];
        for (status, expected) in [
            (Requested, [Some(Approved), Some(Declined), None, None, None]),
            (Approved, [None, None, Some(Received), None, Some(Closed)]),
            (Received, [None, None, None, Some(Closed), Some(Closed)]),
            (Declined, [None; 5]),
            (Closed, [None; 5]),
        ] {
            assert_eq!(steps.each_ref().map(|step| next(status, step).ok()), expected, "{status:?}");
        }
    }

    #[test]
    fn a_return_can_be_requested_until_the_period_ends() {
        let since = Utc::now();
        let (open, end) =
            (Eligibility { since: Some(since), has_units: true, returns: 19 }, since + TimeDelta::days(14));
        assert_eq!(open.until(14, end - TimeDelta::seconds(1)), Some(end));
        assert_eq!(open.until(14, end), None);
        assert_eq!(open.until(0, since - TimeDelta::seconds(1)), None);
        assert_eq!(Eligibility { returns: 20, ..open }.until(14, since), None);
        assert_eq!(Eligibility { has_units: false, ..open }.until(14, since), None);
    }
}
