//! The events that a saga's transition publishes. No I/O.

use domain::OrderStatus;
use domain::payment_method::{BANK_TRANSFER, PAID};
use events::{
    CartCheckoutInitiated, DiscountReleaseRequested, Draft, OrderCancelled, OrderConfirmed, OrderDelivered,
    OrderFailed, OrderPlaced, OrderRolledBack, OrderShipped, PaymentRequested, RefundRequested, ReleaseRequested,
    ReopenRequested, ReservationExtensionRequested,
};

use crate::checkout::model::{
    Failure, PaymentUpdate, Step, Stored, failure_of, gift_cards_sold, holds_card, payment_timeout,
};
use crate::checkout::saga::{Command, Compensation, Ending, State};
use crate::record::prices;
use crate::{OrdersConfig, SERVICE};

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
                    hold: holds_card(&saga.snapshot, &config.shop.get()),
                    due_at: saga.locked_at + timeout,
                    order_number: saga.number.clone(),
                    email: saga.snapshot.email.clone(),
                    shipping_address: protected_address(&saga.snapshot),
                    language: saga.snapshot.language.filter(|_| domain::payment_method::has_page(payment_method)),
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

/// Returns the statuses that an order passes through in a transition.
fn passed(from: &State, to: &State) -> Vec<OrderStatus> {
    match (from, to) {
        (State::InventoryReserved, State::Confirmed) => vec![OrderStatus::PaymentProcessed, OrderStatus::Confirmed],
        _ => vec![to.order_status()],
    }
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

/// Returns the address that the payment's provider needs for its seller protection.
fn protected_address(checkout: &CartCheckoutInitiated) -> Option<Box<domain::Address>> {
    let is_shipped = checkout.breakdown.as_ref().is_none_or(|breakdown| {
        breakdown.requires_shipping() && !breakdown.shipping_method.as_ref().is_some_and(|method| method.pickup)
    });
    (is_shipped && domain::payment_method::protects_sellers(&checkout.payment_method))
        .then(|| Box::new(checkout.shipping_address.clone()))
}
