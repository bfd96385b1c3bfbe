//! Saga runner: locks saga rows, calls [`crate::checkout::saga::next`], and writes states, logs and events. Works on a batch at a
//! time, in the caller's transaction.

mod messages;

use std::collections::BTreeSet;
use std::time::Duration;

use chrono::{DateTime, Utc};
use database::{Transaction, outbox};
use domain::{Money, OrderId, UserId};
use events::{
    CartCheckoutInitiated, Draft, Envelope, Event, RefundRequested, ReleaseRequested, ReopenRequested, StockReserved,
};
use mail::Mail;

use super::guards::declines;
use super::model::{self, Cause, PaymentUpdate, Step, Stored};
use super::monitoring::durations;
use super::repository::{self, Locked, NewTimelineEntry};
use super::saga::{self, Command, Compensation, Input, State, Transition};
use super::{emails, placement};
use crate::OrdersConfig;
use crate::record::invoicing::Reason;
use crate::record::repository::{invoice_queue, reminder_queue};

/// Result of a step.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Outcome {
    /// The saga advanced, or needed no change.
    Done,
    /// The order's state does not allow the step.
    Illegal,
    /// The order does not exist.
    Unknown,
    /// The saga's row is invalid.
    Unreadable,
}

/// Delay before the watchdog reports an unreadable saga again.
const UNREADABLE_RETRY_DELAY: Duration = Duration::from_secs(5 * 60);

/// Everything that a batch of steps changes besides the sagas, collected before anything is written.
#[derive(Default)]
struct Changes {
    moved: BTreeSet<OrderId>,
    reached: Vec<(OrderId, State)>,
    happened: Vec<NewTimelineEntry>,
    requested: Vec<Envelope>,
    completed: Vec<(OrderId, &'static str)>,
    confirmed: Vec<OrderId>,
    shipped_at_confirmation: Vec<OrderId>,
    shipped_or_delivered: Vec<OrderId>,
    released: Vec<OrderId>,
    balances: Vec<(OrderId, Money, Option<Money>)>,
    delayed: Vec<(OrderId, DateTime<Utc>)>,
    holds: Vec<StockReserved>,
    repriced: Vec<CartCheckoutInitiated>,
    drafts: Vec<Draft>,
    emails: Vec<Mail>,
}

/// The outcomes and changes of a batch of steps, not yet written.
pub struct Decided {
    /// One outcome per step, in order.
    pub outcomes: Vec<Outcome>,
    sagas: Locked,
    changes: Changes,
}

/// Applies the steps in order and writes the changes. Nothing is published before the commit.
pub async fn advance(tx: &Transaction, config: &OrdersConfig, steps: &[Step]) -> Result<Vec<Outcome>, database::Error> {
    let decided = decide(tx, config, &[], steps).await?;
    decided.write(tx, config).await?;
    Ok(decided.outcomes)
}

/// Locks the sagas of these steps and computes their transitions.
///
/// Inserts any order in `checkouts` that does not exist yet. Usually `POST /orders` has already stored it.
pub async fn decide(
    tx: &Transaction,
    config: &OrdersConfig,
    checkouts: &[CartCheckoutInitiated],
    steps: &[Step],
) -> Result<Decided, database::Error> {
    let ids: BTreeSet<OrderId> = steps.iter().map(|step| step.order_id).collect();
    let mut locked = repository::lock(tx, &Vec::from_iter(ids)).await?;
    let missing: Vec<&CartCheckoutInitiated> =
        checkouts.iter().filter(|it| !locked.contains_key(&it.order_id)).collect();
    if !missing.is_empty() {
        let ids: Vec<OrderId> = missing.iter().map(|it| it.order_id).collect();
        placement::repository::insert(tx, missing, config.reservation_deadline).await?;
        // These locks are out of key order. If two batches deadlock, the database aborts one, and its events are
        // retried one by one.
        locked.extend(repository::lock(tx, &ids).await?);
    }
    report_unreadable(&locked);
    Ok(Decided::of(config, locked, steps))
}

/// Sends `Deadline` to up to `limit` expired sagas, restricted to the states in `only` if given. Unreadable sagas are
/// postponed so that they do not block others. Returns the number of expired sagas.
pub async fn expire(
    tx: &Transaction,
    config: &OrdersConfig,
    only: Option<&[&str]>,
    limit: i64,
) -> Result<usize, database::Error> {
    let locked = repository::lock_expired(tx, only, limit).await?;
    report_unreadable(&locked);
    let unreadable: Vec<OrderId> = locked.iter().filter(|(_, saga)| saga.is_err()).map(|(id, _)| *id).collect();
    let steps: Vec<Step> = locked.keys().map(|id| Step::of(*id, Input::Deadline)).collect();
    Decided::of(config, locked, &steps).write(tx, config).await?;
    repository::postpone(tx, &unreadable, UNREADABLE_RETRY_DELAY).await?;
    Ok(steps.len())
}

fn report_unreadable(locked: &Locked) {
    for (order_id, saga) in locked {
        if let Err(reason) = saga {
            tracing::error!(%order_id, reason,
                "saga cannot be read and is blocked: repair its row in saga_states");
            metrics::counter!("saga_unreadable_total").increment(1);
        }
    }
}

impl Decided {
    fn of(config: &OrdersConfig, mut sagas: Locked, steps: &[Step]) -> Decided {
        let mut changes = Changes::default();
        let take = |step: &Step| match sagas.get_mut(&step.order_id) {
            Some(Ok(saga)) => changes.take(config, saga, step),
            Some(Err(_)) => Outcome::Unreadable,
            None => Outcome::Unknown,
        };
        let outcomes = steps.iter().map(take).collect();
        Decided { outcomes, sagas, changes }
    }

    /// The users whose orders this batch confirms.
    pub fn buyers(&self) -> impl Iterator<Item = UserId> {
        self.changes.confirmed.iter().filter_map(|id| Some(self.sagas.get(id)?.as_ref().ok()?.snapshot.user_id))
    }

    /// Writes all changes in one pipeline. In an event handler's transaction, this must be the last operation.
    pub async fn write(&self, tx: &Transaction, config: &OrdersConfig) -> Result<(), database::Error> {
        let changes = &self.changes;
        if changes.happened.is_empty() && changes.moved.is_empty() {
            return Ok(());
        }
        let saga = |id: &OrderId| self.sagas.get(id)?.as_ref().ok();
        let moved: Vec<&Stored> = changes.moved.iter().filter_map(saga).collect();
        let status = |hold: &StockReserved| saga(&hold.order_id).map(|saga| model::reservation_status(&saga.state));
        let holds: Vec<_> = changes.holds.iter().filter_map(|hold| Some((hold, status(hold)?))).collect();
        // Prices first: saving a confirmation copies the order's amounts into the books.
        let mut commands: Vec<_> = changes.repriced.iter().map(placement::repository::reprice).collect();
        // Saving a failure clears the order's network.
        commands.extend(declines::record(config, &moved));
        commands.push(repository::save(config, &moved, &changes.happened));
        commands.extend(changes.balances.iter().map(|&(id, due, hold)| repository::set_balance(id, due, hold)));
        commands.extend(changes.delayed.iter().map(|&(id, due_at)| repository::delay(id, due_at)));
        commands.extend(repository::begin_compensations(&changes.requested));
        commands.extend(repository::end_compensations(&changes.completed));
        commands.extend(repository::record_reservations(&holds));
        commands.extend(changes.holds.iter().filter_map(|it| repository::store_bundles(it.order_id, &it.bundles)));
        commands.extend(repository::commit_reservations(&changes.confirmed));
        commands.extend(repository::release_reservations(&changes.released));
        // An order with a card hold is invoiced when that ends.
        let is_held = |id: &OrderId| changes.balances.iter().any(|(order, _, hold)| order == id && hold.is_some());
        let invoiced = Vec::from_iter(changes.confirmed.iter().copied().filter(|id| !is_held(id)));
        commands.extend(invoice_queue::queue(config, &invoiced, Reason::Confirmation));
        commands.extend(invoice_queue::queue(config, &changes.shipped_at_confirmation, Reason::Shipment));
        commands.extend(mail::recording(&changes.emails));
        let reviews = config.shop.get().reviews;
        if reviews.invites() && config.sends_email.get() && !changes.shipped_or_delivered.is_empty() {
            reminder_queue::invite(tx, &changes.shipped_or_delivered, reviews.invitation_days.cast_signed()).await?;
        }
        Box::pin(outbox::record_with(tx, commands, &changes.drafts)).await?;
        for (order_id, state) in &changes.reached {
            durations::record(*order_id, state);
        }
        Ok(())
    }
}

impl Changes {
    fn take(&mut self, config: &OrdersConfig, saga: &mut Stored, step: &Step) -> Outcome {
        let Ok(Transition { to, commands }) = saga::next(&saga.state, step.input) else { return Outcome::Illegal };
        if let Some(cause) = &step.cause {
            let detail = match &step.payment {
                Some(PaymentUpdate::Accepted { paid, .. } | PaymentUpdate::Received(paid)) => Some(paid.to_string()),
                _ => step.failure.as_ref().map(|failure| failure.code.clone()),
            };
            self.happened.push(NewTimelineEntry { order_id: saga.order_id, cause: cause.clone(), detail });
        }
        self.holds.extend(step.hold.clone());
        if let Some(update) = &step.payment {
            self.follow_payment(config, saga, update);
        }
        if to == saga.state && commands.is_empty() {
            return Outcome::Done;
        }
        saga.test |= step.test;
        if matches!(step.input, Input::Cancel) {
            saga.cancel_reason.clone_from(&step.note);
        }
        // Amounts can change only in the transition that requests the payment.
        if let Some(hold) = step.hold.as_ref().filter(|hold| !hold.lowered_prices.is_empty())
            && commands.contains(&Command::RequestPayment)
        {
            saga.snapshot = pricing::with_lower_prices(&saga.snapshot, &hold.lowered_prices)
                .expect("amounts that were in range stay so when they fall");
            self.repriced.push(saga.snapshot.clone());
        }
        let drafts = messages::drafts(saga, step, &to, &commands, config);
        for (command, draft) in commands.iter().zip(&drafts) {
            self.note(saga, step, command, draft);
        }
        if config.sends_email.get() {
            let shop = config.shop.get();
            self.emails.extend(commands.iter().flat_map(|command| emails::for_command(saga, step, command, &shop)));
            let (checkout, has_balance) =
                (&saga.snapshot, matches!(step.payment, Some(PaymentUpdate::Accepted { .. })));
            if commands.contains(&Command::Confirm) && !has_balance && checkout.lines.iter().any(|line| line.download) {
                self.emails.push(emails::downloads(
                    saga.order_id,
                    None,
                    checkout.user_id,
                    shop.language(checkout.language),
                ));
            }
        }
        if commands.contains(&Command::Ship) || commands.contains(&Command::Deliver) {
            self.shipped_or_delivered.push(saga.order_id);
        }
        self.log_completion(saga, &to);
        if matches!(to, State::Stuck(..)) {
            tracing::error!(order_id = %saga.order_id, correlation_id = %saga.correlation_id, owed = ?to.pending(),
                "saga is stuck: a compensation got no reply. Fix the cause, then run: prost saga retry <order id>");
            metrics::counter!("saga_stuck_total").increment(1);
        }
        // Once the shopper is asked to pay, the elapsed time says nothing about the shop's speed.
        let is_timed =
            !saga.snapshot.waits_for_shopper() || matches!(saga.state, State::Pending | State::CartValidated);
        let is_reopened = matches!(saga.state, State::Shipped | State::Delivered) && to != State::Delivered;
        if is_timed && !is_reopened && saga.state.name() != to.name() {
            self.reached.push((saga.order_id, to.clone()));
        }
        self.drafts.extend(drafts);
        // Not in the timeline: it says nothing about the order.
        self.drafts.extend(messages::discount_release(saga, step, &commands));
        self.moved.insert(saga.order_id);
        saga.state = to;
        saga.version += 1;
        if commands.contains(&Command::Confirm) && model::ships_at_confirmation(&saga.snapshot) {
            self.shipped_at_confirmation.push(saga.order_id);
            for input in [Input::Ship, Input::Deliver] {
                self.take(config, saga, &Step::of(step.order_id, input));
            }
        }
        Outcome::Done
    }

    /// Applies the details of a payment event. `saga` is still in the state before it.
    fn follow_payment(&mut self, config: &OrdersConfig, saga: &Stored, update: &PaymentUpdate) {
        let (order_id, is_waiting) = (saga.order_id, saga.state == State::InventoryReserved);
        match *update {
            PaymentUpdate::Accepted { due, held, .. } if is_waiting => self.balances.push((order_id, due, held)),
            PaymentUpdate::Delayed(due_at) if is_waiting => {
                self.delayed.push((order_id, due_at));
            }
            PaymentUpdate::GiftCard(ref issued) if config.sends_email.get() => {
                self.emails.extend(emails::for_gift_card(saga, issued, &config.shop.get()));
            }
            PaymentUpdate::Accepted { .. }
            | PaymentUpdate::Delayed(_)
            | PaymentUpdate::Received(_)
            | PaymentUpdate::GiftCard(_) => {}
        }
    }

    /// Marks the first pending compensation as completed if the transition removes it.
    fn log_completion(&mut self, saga: &Stored, to: &State) {
        if let [compensation, others @ ..] = saga.state.pending()
            && to.pending() == others
        {
            self.completed.push((saga.order_id, request_event(*compensation)));
            if *compensation == Compensation::Release {
                self.released.push(saga.order_id);
            }
        }
    }

    fn note(&mut self, saga: &mut Stored, step: &Step, command: &Command, draft: &Draft) {
        let detail = match command {
            Command::Ask(_) => {
                self.requested.push(draft.envelope.clone());
                None
            }
            Command::Confirm => {
                self.confirmed.push(saga.order_id);
                None
            }
            Command::Fail => {
                let failure = model::failure_of(saga, step);
                Some(saga.failure.insert(failure).code.clone())
            }
            Command::EndCancelled => saga.cancel_reason.clone(),
            Command::Place
            | Command::ExtendReservation
            | Command::RequestPayment
            | Command::RollBack
            | Command::Ship
            | Command::Deliver => None,
        };
        self.happened.push(NewTimelineEntry { order_id: saga.order_id, cause: Cause::of(&draft.envelope), detail });
    }
}

fn request_event(compensation: Compensation) -> &'static str {
    match compensation {
        Compensation::Refund => RefundRequested::TYPE,
        Compensation::Release => ReleaseRequested::TYPE,
        Compensation::Reopen => ReopenRequested::TYPE,
    }
}
