//! Pure mappings around the saga: stored state, events, deadlines, address checks and failure messages.

use std::collections::BTreeSet;
use std::time::Duration;

use cart_client::taxes::{CompareTaxes, Place};
use chrono::{DateTime, Utc};
use events::payment_method::{BANK_TRANSFER, PAID};
use events::{
    Address, CartCheckoutInitiated, Charges, CorrelationId, DiscountReleaseRequested, Draft, Envelope, EventId,
    GiftCardIssued, GiftCardLine, Money, OrderCancelled, OrderConfirmed, OrderDelivered, OrderFailed, OrderId,
    OrderPlaced, OrderRolledBack, OrderShipped, OrderStatus, PaymentRequested, RefundRequested, ReleaseRequested,
    ReopenRequested, ReservationExtensionRequested, STANDARD_TAX_CLASS, StockLine, StockRefusal,
    StockReservationFailed, StockReserved, Tracking,
};
use orders_client::fulfillments::FulfillmentStatus;
use orders_client::{BankTransferInstructions, Order, PaymentMethodKind, is_cancellable};
use service::Error;
use shop_settings::Shop;
use uuid::Uuid;

use crate::checkout::saga::{Command, Compensating, Compensation, Ending, Input, State};
use crate::record::prices::{self, Prices};
use crate::{OrdersConfig, SERVICE};

/// UUID namespace for address fingerprints.
const ADDRESSES: Uuid = Uuid::from_u128(0x8a6f_21d4_90b3_4c1e_a5d7_63f0_1be8_42c9);

/// How long the payment link of an order that staff entered works. A page at Stripe lasts at most a day.
const PAYMENT_LINK_LIFETIME: Duration = Duration::from_secs(23 * 60 * 60);

/// Why an order failed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Failure {
    /// Machine-readable code, e.g. `OUT_OF_STOCK`.
    pub code: String,
    /// Message for the shopper.
    pub reason: String,
}

/// A saga input with its context.
#[derive(Debug, Clone)]
pub struct Step {
    /// Order whose saga receives the input.
    pub order_id: OrderId,
    /// Input to the state machine.
    pub input: Input,
    /// Event that caused the step; `None` for user commands and deadlines.
    pub cause: Option<Cause>,
    /// Failure details, if this step fails the order.
    pub failure: Option<Failure>,
    /// Stock reservation, if this step reports one.
    pub hold: Option<StockReserved>,
    /// Reason given by the user, if any.
    pub note: Option<String>,
    /// Tracking information, if this step ships the order and has any.
    pub tracking: Option<Tracking>,
    /// Whether this step reports the result of a test payment.
    pub test: bool,
    /// Details of a payment event.
    pub payment: Option<PaymentUpdate>,
}

/// What the payments service reports besides a saga input.
#[derive(Debug, Clone)]
pub enum PaymentUpdate {
    /// The order may be confirmed with a balance.
    Accepted { paid: Money, due: Money },
    /// The result will be known by this time.
    Delayed(DateTime<Utc>),
    /// Money towards the balance has arrived.
    Received(Money),
    /// A gift card was bought, or given as store credit.
    GiftCard(GiftCardIssued),
}

impl Step {
    /// Creates a step that no event caused.
    pub fn of(order_id: OrderId, input: Input) -> Step {
        Step {
            order_id,
            input,
            cause: None,
            failure: None,
            hold: None,
            note: None,
            tracking: None,
            test: false,
            payment: None,
        }
    }
}

/// The event behind a step or a timeline entry.
#[derive(Debug, Clone)]
pub struct Cause {
    /// Event id.
    pub event_id: EventId,
    /// Event type.
    pub event: String,
    /// The service that published it.
    pub service: String,
    /// When the event occurred.
    pub at: DateTime<Utc>,
}

impl Cause {
    /// Extracts the cause from an event envelope.
    pub fn of(envelope: &Envelope) -> Cause {
        Cause {
            event_id: envelope.event_id,
            event: envelope.event_type.clone(),
            service: envelope.source.clone(),
            at: envelope.timestamp,
        }
    }
}

/// A saga loaded from the database.
#[derive(Debug, Clone)]
pub struct Stored {
    /// Order id.
    pub order_id: OrderId,
    /// Correlation id used in events.
    pub correlation_id: CorrelationId,
    /// Current state.
    pub state: State,
    /// The order's version.
    pub version: i64,
    /// Failure details, if the order failed after it was loaded.
    pub failure: Option<Failure>,
    /// Cancellation reason, if one was given.
    pub cancel_reason: Option<String>,
    /// Whether a step has reported a test payment since the order was loaded.
    pub test: bool,
    /// Snapshot of the cart at checkout.
    pub snapshot: CartCheckoutInitiated,
    /// The order's number. Not loaded for a card token.
    pub number: Option<String>,
    /// Units that a cancellation must not put back into stock.
    pub written_off: Vec<StockLine>,
    /// When the row was locked, by the database's clock.
    pub locked_at: DateTime<Utc>,
}

/// Converts a state to the columns `status`, `ending`, `compensation_log` and `asked`.
pub fn columns(state: &State) -> (&'static str, Option<&'static str>, Vec<&'static str>, i32) {
    let (ending, asked) = match state {
        State::Compensating(ending, progress) | State::Stuck(ending, progress) => {
            let ending = match ending {
                Ending::Failure => "FAILURE",
                Ending::Cancellation => "CANCELLATION",
            };
            (Some(ending), i32::from(progress.asked))
        }
        _ => (None, 0),
    };
    (state.name(), ending, state.pending().iter().map(|compensation| compensation.as_str()).collect(), asked)
}

/// Parses a state from its columns. Returns `None` if they are inconsistent.
pub fn state_from(status: &str, ending: Option<&str>, pending: &[String], asked: i32) -> Option<State> {
    let progress = || -> Option<(Ending, Compensating)> {
        let ending = match ending? {
            "FAILURE" => Ending::Failure,
            "CANCELLATION" => Ending::Cancellation,
            _ => return None,
        };
        let pending: Vec<Compensation> = pending.iter().map(|name| Compensation::parse(name)).collect::<Option<_>>()?;
        let asked = u8::try_from(asked).ok()?;
        (!pending.is_empty()).then_some((ending, Compensating { pending, asked }))
    };
    if status == "STUCK" {
        return progress().map(|(ending, progress)| State::Stuck(ending, progress));
    }
    match status.parse().ok()? {
        OrderStatus::Pending => Some(State::Pending),
        OrderStatus::CartValidated => Some(State::CartValidated),
        OrderStatus::InventoryReserved => Some(State::InventoryReserved),
        OrderStatus::PaymentProcessed | OrderStatus::Confirmed => Some(State::Confirmed),
        OrderStatus::Shipped => Some(State::Shipped),
        OrderStatus::Delivered => Some(State::Delivered),
        OrderStatus::Failed | OrderStatus::Cancelling => {
            progress().map(|(ending, progress)| State::Compensating(ending, progress))
        }
        OrderStatus::Compensated => Some(State::Compensated),
        OrderStatus::Cancelled => Some(State::Cancelled),
    }
}

/// Returns how long a state may last before the watchdog sends `Deadline`, or `None` if it has no timeout.
pub fn deadline(state: &State, config: &OrdersConfig) -> Option<Duration> {
    match state {
        State::Pending | State::CartValidated => Some(config.reservation_deadline),
        State::InventoryReserved => Some(config.payment_deadline),
        State::Compensating(_, progress) => {
            let doubled =
                config.compensation_delay.saturating_mul(1 << u32::from(progress.asked.saturating_sub(1)).min(6));
            Some(doubled.min(config.compensation_delay_max))
        }
        State::Confirmed
        | State::PartlyShipped
        | State::Shipped
        | State::Delivered
        | State::Stuck(..)
        | State::Compensated
        | State::Cancelled => None,
    }
}

/// Returns how long an order may wait for its payment. A bank transfer has the days that the shop allowed at checkout.
pub fn payment_timeout(checkout: &CartCheckoutInitiated, config: &OrdersConfig) -> Duration {
    let online = if checkout.is_by_staff() { PAYMENT_LINK_LIFETIME } else { config.payment_deadline };
    checkout.transfer_days.map_or(online, |days| Duration::from_secs(u64::from(days) * 24 * 60 * 60))
}

/// Like [`deadline`], but allows for the order's payment method.
pub fn deadline_of(saga: &Stored, config: &OrdersConfig) -> Option<Duration> {
    if saga.state == State::InventoryReserved {
        return Some(payment_timeout(&saga.snapshot, config));
    }
    deadline(&saga.state, config)
}

/// Adds the shop's current bank details to an order that waits for a bank transfer.
pub fn add_instructions(order: &mut Order, shop: &Shop) {
    let due_at = order.payment_due_at.filter(|_| order.payment_method_kind == PaymentMethodKind::BankTransfer);
    order.bank_transfer = due_at.map(|due_at| BankTransferInstructions {
        instructions: shop.bank_transfer.instructions.clone(),
        reference: order.number_or_short(),
        amount: order.amount_due(),
        due_at,
    });
}

/// Returns the status of the order's local record of its stock reservation. It is derived from the saga state because
/// `StockReserved` can arrive after the reservation has ended.
pub fn reservation_status(state: &State) -> &'static str {
    match state {
        State::Pending | State::CartValidated | State::InventoryReserved => "held",
        State::Confirmed | State::PartlyShipped | State::Shipped | State::Delivered => "committed",
        State::Compensating(_, progress) | State::Stuck(_, progress)
            if progress.pending.contains(&Compensation::Release) =>
        {
            "held"
        }
        State::Compensating(..) | State::Stuck(..) | State::Compensated | State::Cancelled => "released",
    }
}

/// Returns the statuses that an order passes through in a transition.
fn passed(from: &State, to: &State) -> Vec<OrderStatus> {
    match (from, to) {
        (State::InventoryReserved, State::Confirmed) => vec![OrderStatus::PaymentProcessed, OrderStatus::Confirmed],
        _ => vec![to.order_status()],
    }
}

/// Returns the amount that gift cards pay, if the checkout has any.
pub fn gift_card_total(checkout: &CartCheckoutInitiated) -> Option<Money> {
    checkout.total.minus(checkout.left_to_pay()).ok().filter(|_| !checkout.gift_cards.is_empty())
}

/// Returns the lines that sell gift cards.
pub fn gift_cards_sold(checkout: &CartCheckoutInitiated) -> Vec<GiftCardLine> {
    let lines = checkout.lines.iter().zip(checkout.breakdown.iter().flat_map(|breakdown| &breakdown.lines));
    let cards = lines.filter(|(_, priced)| priced.tax_class.as_deref() == Some(events::GIFT_CARD_TAX_CLASS));
    cards
        .map(|(line, _)| GiftCardLine { product_id: line.product_id, quantity: line.quantity, value: line.unit_price })
        .collect()
}

/// Builds the initial order for a checkout.
pub fn placed(checkout: CartCheckoutInitiated, number: Option<String>, at: DateTime<Utc>) -> Order {
    let Charges { shipping_total, tax_total, included_tax } = checkout.due();
    let breakdown = Prices::of(&checkout);
    let gift_card_total = gift_card_total(&checkout);
    let payment_method_kind = PaymentMethodKind::of(&checkout.payment_method);
    let CartCheckoutInitiated {
        cart_id,
        order_id,
        correlation_id,
        user_id,
        lines,
        total,
        shipping_address,
        billing_address,
        metadata,
        ..
    } = checkout;
    let subtotal = total.minus(shipping_total).and_then(|rest| rest.minus(tax_total));
    let mut order = Order {
        id: order_id,
        number,
        user_id,
        cart_id,
        status: OrderStatus::Pending,
        test: false,
        cancellable: is_cancellable(OrderStatus::Pending),
        fulfillment_status: Some(FulfillmentStatus::Unfulfilled),
        payment_method_kind,
        paid_to_staff: false,
        payment_method: crate::record::repository::method_beyond_kind(&checkout.payment_method),
        payment_processing: false,
        balance_due: None,
        gift_card_total,
        edited: false,
        has_store_credit: false,
        awaiting_payment: false,
        payment_due_at: None,
        bank_transfer: None,
        version: 1,
        items: lines.into_iter().map(|line| prices::item(order_id, line)).collect(),
        items_total: None,
        discount_total: None,
        shipping_discount: None,
        discounts: Vec::new(),
        tax_lines: Vec::new(),
        shipping_method: None,
        requires_shipping: true,
        subtotal: subtotal.expect("the cart added them up"),
        shipping_total,
        tax_total,
        included_tax: Some(included_tax),
        total,
        address_stamp: Some(address_fingerprint(&shipping_address)),
        shipping_address: Some(shipping_address),
        billing_address,
        correlation_id,
        failure_code: None,
        failure_reason: None,
        terms_version: checkout.terms_version,
        customer_note: checkout.customer_note,
        newsletter_consent_at: checkout.newsletter_consent_at,
        vat_id_check: checkout.vat.buyer.map(Box::new),
        created_at: at,
        updated_at: at,
        shipped_at: None,
        tracking: None,
        delivered_at: None,
        cancelled_at: None,
        metadata: metadata.entries.clone(),
    };
    for item in &mut order.items {
        item.metadata = metadata.line(item.product_id).cloned().unwrap_or_default();
    }
    if let Some(breakdown) = breakdown {
        breakdown.fill(&mut order);
    }
    order
}

/// Returns an address fingerprint of eight hexadecimal digits: enough to distinguish an order's addresses, and short
/// enough for a label.
pub fn address_fingerprint(address: &Address) -> String {
    let text = serde_json::to_vec(address).expect("event types serialise to JSON");
    let (digits, ..) = Uuid::new_v5(&ADDRESSES, &text).as_fields();
    format!("{digits:08X}")
}

/// Rejects a shipment whose label has an outdated address.
pub fn check_label(order: &Order, expected_stamp: Option<&str>) -> Result<(), Error> {
    if expected_stamp.is_none_or(|expected| order.address_stamp.as_deref() == Some(expected)) {
        return Ok(());
    }
    let message = "the shipping address changed after this label was printed; reload the order and print a new label";
    Err(Error::conflict("address_changed", message))
}

/// Checks that the shipping address can still be changed. The 409 error suggests an alternative.
pub fn check_redirectable(status: OrderStatus) -> Result<(), Error> {
    if is_cancellable(status) {
        return Ok(());
    }
    if matches!(status, OrderStatus::Shipped | OrderStatus::Delivered) {
        let message = "this order has already been shipped; contact the carrier to redirect the parcel";
        return Err(Error::conflict("order_already_shipped", message));
    }
    Err(Error::conflict(
        "order_undone",
        "this order was cancelled or failed and will not be shipped; place a new order with the correct address",
    ))
}

/// Rejects a change of country, because shipping costs and taxes would differ from those paid. Those of a
/// pickup do not depend on the address.
pub fn check_country(checkout: &CartCheckoutInitiated, to: &Address) -> Result<(), Error> {
    let from = &checkout.shipping_address.country_code;
    if checkout.charges.is_none()
        || checkout.pickup_region().is_some()
        || checkout.shipping_address.is_in_country_of(to)
    {
        return Ok(());
    }
    let message = format!(
        "shipping and taxes were paid for {from}; cancel this order and place a new one to ship to {}",
        to.country_code
    );
    Err(Error::conflict("order_country_fixed", message))
}

/// Returns the comparison that a new address must pass. `None` if it cannot change the tax, or if [`check_country`]
/// rejects it anyway.
pub fn tax_comparison(checkout: &CartCheckoutInitiated, to: &Address) -> Option<CompareTaxes> {
    if checkout.charges.is_none()
        || checkout.pickup_region().is_some()
        || !checkout.shipping_address.is_in_country_of(to)
    {
        return None;
    }
    let (from, to) = (Place::of(&checkout.shipping_address)?, Place::of(to)?);
    if from == to {
        return None;
    }
    let lines = checkout.breakdown.iter().flat_map(|breakdown| &breakdown.lines);
    let classes: BTreeSet<&str> = lines.map(|line| line.tax_class.as_deref().unwrap_or(STANDARD_TAX_CLASS)).collect();
    let tax_classes = classes.into_iter().map(str::to_owned).collect();
    Some(CompareTaxes { from, to, tax_classes, currency: checkout.total.currency() })
}

/// Builds the events of a transition, one per command and in the same order.
pub fn drafts(saga: &Stored, step: &Step, to: &State, commands: &[Command], config: &OrdersConfig) -> Vec<Draft> {
    let statuses = passed(&saga.state, to);
    let CartCheckoutInitiated { cart_id, order_id, user_id, lines, total, payment_method, .. } = &saga.snapshot;
    let (cart_id, order_id, user_id, total) = (*cart_id, *order_id, *user_id, *total);
    let version = saga.version + 1;
    let is_paid = payment_method == PAID && saga.snapshot.is_by_staff();
    let timeout = payment_timeout(&saga.snapshot, config);
    let payment_wait_s =
        saga.snapshot.waits_for_shopper().then(|| u32::try_from(timeout.as_secs()).unwrap_or(u32::MAX));
    commands
        .iter()
        .map(|command| {
            let statuses = statuses.clone();
            let draft = |draft: Draft| match &step.cause {
                Some(cause) => draft.caused_by(cause.event_id),
                None => draft,
            };
            macro_rules! event {
                ($payload:expr) => {
                    draft(Draft::new(&$payload, version, saga.correlation_id, SERVICE))
                };
            }
            match command {
                Command::Place => {
                    let (lines, market) = (saga.snapshot.catalogue_lines(), saga.snapshot.market.clone());
                    event!(OrderPlaced { order_id, user_id, cart_id, statuses, lines, total, payment_wait_s, market })
                }
                Command::RequestPayment => event!(PaymentRequested {
                    order_id,
                    user_id,
                    statuses,
                    amount: total,
                    payment_method: if is_paid { BANK_TRANSFER } else { payment_method }.to_owned(),
                    received: is_paid && !total.is_zero(),
                    due_at: saga.locked_at + timeout,
                    order_number: saga.number.clone(),
                    email: saga.snapshot.email.clone(),
                    language: saga.snapshot.language.filter(|_| events::payment_method::has_page(payment_method)),
                    gift_cards: saga.snapshot.gift_cards.clone(),
                    gift_cards_sold: gift_cards_sold(&saga.snapshot),
                }),
                Command::ExtendReservation => {
                    let due_at = match step.payment {
                        Some(PaymentUpdate::Delayed(due_at)) => due_at,
                        _ => saga.locked_at + timeout,
                    };
                    event!(ReservationExtensionRequested { order_id, due_at })
                }
                Command::Confirm => {
                    let (lines, discounts) = (lines.clone(), prices::savings(&saga.snapshot));
                    event!(OrderConfirmed {
                        order_id,
                        user_id,
                        cart_id,
                        statuses,
                        lines,
                        total,
                        discounts,
                        test: step.test
                    })
                }
                Command::Fail => {
                    let Failure { code, reason } = failure_of(saga, step);
                    event!(OrderFailed { order_id, user_id, cart_id, statuses, code, reason })
                }
                Command::Ask(Compensation::Refund) => {
                    event!(RefundRequested { order_id, user_id, statuses, reason: refund_reason(to) })
                }
                Command::Ask(Compensation::Release) => {
                    let written_off = saga.written_off.clone();
                    event!(ReleaseRequested { order_id, user_id, cart_id, statuses, written_off })
                }
                Command::Ask(Compensation::Reopen) => event!(ReopenRequested { order_id, user_id, cart_id, statuses }),
                Command::RollBack => event!(OrderRolledBack { order_id, user_id, cart_id, statuses }),
                Command::EndCancelled => {
                    event!(OrderCancelled { order_id, user_id, cart_id, statuses, reason: saga.cancel_reason.clone() })
                }
                Command::Ship => {
                    event!(OrderShipped { order_id, user_id, statuses, tracking: step.tracking.clone() })
                }
                Command::Deliver => event!(OrderDelivered { order_id, user_id, statuses }),
            }
        })
        .collect()
}

/// Builds the request to give back the discount uses of an order whose cancellation ends. A failed order needs none,
/// because every failure sends `ReopenRequested`.
pub fn discount_release(saga: &Stored, step: &Step, commands: &[Command]) -> Option<Draft> {
    if !commands.contains(&Command::EndCancelled) || prices::savings(&saga.snapshot).is_empty() {
        return None;
    }
    let request = DiscountReleaseRequested { order_id: saga.order_id };
    let draft = Draft::new(&request, saga.version + 1, saga.correlation_id, SERVICE);
    Some(match &step.cause {
        Some(cause) => draft.caused_by(cause.event_id),
        None => draft,
    })
}

fn refund_reason(to: &State) -> String {
    match to {
        State::Compensating(Ending::Failure, _) | State::Stuck(Ending::Failure, _) | State::Compensated => {
            "order_failed"
        }
        _ => "order_cancelled",
    }
    .to_owned()
}

/// Returns the failure of a step that fails an order. Defaults to `EXPIRED`.
pub fn failure_of(saga: &Stored, step: &Step) -> Failure {
    let reason = if saga.state == State::InventoryReserved && saga.snapshot.waits_for_shopper() {
        "We did not receive your payment in time. If you have paid, we will refund you."
    } else {
        "We could not complete your order in time. You will not be charged, and your cart has been restored."
    };
    step.failure.clone().unwrap_or_else(|| Failure { code: "EXPIRED".to_owned(), reason: reason.to_owned() })
}

/// Builds the failure for a rejected stock reservation, with a message that names the products.
pub fn refused(event: &StockReservationFailed) -> Failure {
    let names: Vec<&str> =
        event.lines.iter().filter(|line| line.refusal == event.refusal).map(|line| line.name.as_str()).collect();
    let names = if names.is_empty() { "An item".to_owned() } else { names.join(", ") };
    let (code, reason) = match event.refusal {
        StockRefusal::OutOfStock => {
            ("OUT_OF_STOCK", format!("{names}: not enough in stock. Change your cart and try again."))
        }
        StockRefusal::PriceChanged => {
            ("PRICE_CHANGED", format!("{names}: the price has changed. Your cart shows the new price."))
        }
        StockRefusal::ProductUnavailable => {
            ("PRODUCT_UNAVAILABLE", format!("{names}: no longer available. Remove it from your cart and try again."))
        }
    };
    Failure { code: code.to_owned(), reason }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checkout::saga::next;

    #[test]
    fn states_round_trip_through_their_columns() {
        let progress = Compensating { pending: vec![Compensation::Release, Compensation::Reopen], asked: 3 };
        for state in [
            State::Pending,
            State::CartValidated,
            State::InventoryReserved,
            State::Confirmed,
            State::Shipped,
            State::Delivered,
            State::Compensating(Ending::Failure, progress.clone()),
            State::Compensating(Ending::Cancellation, progress.clone()),
            State::Stuck(Ending::Failure, progress.clone()),
            State::Stuck(Ending::Cancellation, progress),
            State::Compensated,
            State::Cancelled,
        ] {
            let (status, ending, pending, asked) = columns(&state);
            let pending: Vec<String> = pending.into_iter().map(str::to_owned).collect();
            assert_eq!(state_from(status, ending, &pending, asked), Some(state));
        }
    }

    #[test]
    fn cancellable_statuses_match_the_saga() {
        for status in OrderStatus::ALL {
            let Some(state) = state_from(status.as_str(), None, &[], 0) else {
                assert!(!is_cancellable(status), "{status} is being compensated");
                continue;
            };
            let cancels = next(&state, Input::Cancel).is_ok_and(|transition| transition.to != state);
            assert_eq!(is_cancellable(status), cancels, "{status}");
        }
    }

    #[test]
    fn the_compensation_retry_delay_grows_with_each_attempt() {
        let config = OrdersConfig::default();
        let retry_delay = |asked| {
            deadline(
                &State::Compensating(Ending::Failure, Compensating { pending: vec![Compensation::Reopen], asked }),
                &config,
            )
            .unwrap()
        };
        assert!(retry_delay(1) < retry_delay(2) && retry_delay(2) < retry_delay(3));
        assert_eq!(retry_delay(10), config.compensation_delay_max);
    }

    #[test]
    fn the_payment_deadline_is_before_the_reservation_expiry() {
        let config = OrdersConfig::default();
        assert!(config.payment_deadline < Duration::from_secs(3600));
    }
}
