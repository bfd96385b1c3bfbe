//! Pure mappings around the saga: steps, stored state, deadlines and failure messages.

use std::time::Duration;

use chrono::{DateTime, Utc};
use domain::{CorrelationId, EventId, GiftCardLine, Money, OrderId, OrderStatus, StockLine, StockRefusal, Tracking};
use events::{CartCheckoutInitiated, Envelope, GiftCardIssued, StockReservationFailed, StockReserved};
use shop_settings::Shop;

use super::saga::{Compensating, Compensation, Ending, Input, State};
use crate::OrdersConfig;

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

/// Details that the payments service reports with a saga input.
#[derive(Debug, Clone)]
pub enum PaymentUpdate {
    /// The order may be confirmed with a balance, of which a part may be `held` on a card.
    Accepted { paid: Money, due: Money, held: Option<Money> },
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
        let pending: Vec<Compensation> =
            pending.iter().map(|name| Compensation::from_name(name)).collect::<Option<_>>()?;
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

/// The cancellation reason of an order whose shopper has left the payment page for the cart.
pub const CART_CHANGED: &str = "The customer went back to the cart";

/// Returns the lines that sell gift cards.
pub fn gift_cards_sold(checkout: &CartCheckoutInitiated) -> Vec<GiftCardLine> {
    let lines = checkout.lines.iter().zip(checkout.breakdown.iter().flat_map(|breakdown| &breakdown.lines));
    let cards = lines.filter(|(_, priced)| priced.tax_class.as_deref() == Some(domain::GIFT_CARD_TAX_CLASS));
    cards
        .map(|(line, _)| GiftCardLine {
            product_id: line.product_id,
            line_key: line.line_key,
            quantity: line.quantity,
            value: line.unit_price,
        })
        .collect()
}

/// Returns whether an order's card is only authorised. Whatever is delivered without a parcel must be paid at once.
pub fn holds_card(checkout: &CartCheckoutInitiated, shop: &Shop) -> bool {
    let mut priced = checkout.breakdown.iter().flat_map(|breakdown| &breakdown.lines);
    shop.charge_at_shipping
        && checkout.payment_method == domain::payment_method::HOSTED
        && checkout.waits_for_shopper()
        && !priced.any(|line| line.needs_no_shipping)
        && !checkout.lines.iter().any(|line| line.download)
        && gift_cards_sold(checkout).is_empty()
}

/// Returns whether an order has nothing to ship, such as one of downloads and gift cards.
pub fn ships_at_confirmation(checkout: &CartCheckoutInitiated) -> bool {
    checkout.breakdown.as_ref().is_some_and(|breakdown| !breakdown.requires_shipping())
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
    use orders_client::is_cancellable;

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
        let config = OrdersConfig::new(shop_settings::Shop::default().into());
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
        let config = OrdersConfig::new(shop_settings::Shop::default().into());
        assert!(config.payment_deadline < Duration::from_secs(3600));
    }
}
