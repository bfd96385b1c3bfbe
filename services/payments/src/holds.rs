//! Card holds: capturing, releasing and reading them at the provider. See ADR 92.
//!
//! A provider ends a hold only once, and every call returns how it ended. So calls may overlap or repeat, and a response
//! is recorded even without the lease.

pub mod model;
mod repository;

use std::sync::Arc;

use database::Transaction;
use database::audit::{Action, Operator, Subject};
use domain::{Money, OrderId};
use payments_client::holds::{CaptureHold, HoldsApi};
pub(crate) use repository::{ALL, allow, open, save};
use service::{Caller, Error, async_methods};

use crate::accounts::Locked;
use crate::handlers::not_found;
use crate::model::Payment;
use crate::provider::{Charge, HoldAction, HoldOutcome, PaymentProvider, UnknownOutcome};
use crate::repository::{StoreError, shown};
use crate::worker::Worker;
use crate::{Payments, checks, rounding};

const CAPTURE: Action = Action::named("payment.capture");

#[async_methods]
impl HoldsApi for Payments {
    async fn capture_hold(
        &self,
        caller: &Caller,
        order_id: OrderId,
        request: CaptureHold,
    ) -> Result<payments_client::Payment, Error> {
        let (operator, worker) = (caller.operator()?, Arc::clone(&self.worker));
        let requested = self.database.write(move |tx| {
            Box::pin(async move { request_capture(tx, &worker, &operator, order_id, request.at_most).await })
        });
        let (name, payment) = requested.await?;
        let (id, worker) = (payment.id, Arc::clone(&self.worker));
        // Another replica may have changed the key.
        worker.connections.refresh(&self.database.read().await?).await?;
        if let Some(provider) = worker.providers().named(&name).cloned() {
            // The result is recorded even if the caller stops waiting.
            tokio::spawn(async move { follow(&worker, &provider, &payment).await }).await.map_err(Error::internal)?;
        }
        shown::payment_by_id(&self.database.read().await?, id, None).await?.ok_or_else(not_found)
    }
}

/// Stores the intent to capture an order's hold. Returns its payment, pre-leased, with the name of its provider.
async fn request_capture(
    tx: &Transaction,
    worker: &Worker,
    operator: &Operator,
    order_id: OrderId,
    at_most: Option<Money>,
) -> Result<(String, Payment), Error> {
    let mut locked = Locked::load(tx, order_id).await?.ok_or_else(not_found)?;
    locked.account.review().map_err(StoreError::from)?;
    let has_ended = locked.account.ending().is_some();
    let payment = &mut locked.account.payments[0];
    let Some(hold) = payment.hold.filter(|_| !has_ended) else {
        return Err(Error::conflict("payment_not_held", "no amount is held on a card for this order"));
    };
    let currency = hold.amount.currency();
    if at_most.is_some_and(|amount| amount.currency() != currency || amount.minor() <= 0) {
        return Err(Error::invalid("at_most", "invalid", format!("at_most must be above 0, in {currency}")));
    }
    payment.request_capture(at_most);
    let (payment, provider) = (payment.clone(), locked.providers[0].clone());
    locked.save(tx, &worker.providers()).await?;
    if payment.open_hold().is_some() {
        repository::lease(tx, payment.id, worker.config.lease).await?;
        if !hold.is_due {
            operator.record(tx, CAPTURE, Subject::of_saga(payment.id.uuid(), payment.correlation_id)).await?;
        }
    }
    Ok((provider, payment))
}

/// Makes the next call for a leased payment's open hold, and records the response.
pub(crate) async fn follow(worker: &Arc<Worker>, provider: &Arc<dyn PaymentProvider>, payment: &Payment) {
    let (Some(action), Some(charge)) = (payment.hold_action(), payment.charge()) else { return };
    let said = worker.in_time(call(worker, provider, &charge, action)).await;
    let Charge { key, order_id, .. } = charge;
    let attempts = said.as_ref().map_or(payment.attempts + 1, |_| 0);
    let outcome = said.unwrap_or_else(|error| {
        tracing::warn!(%order_id, ?action, attempts, %error, "the state of a card hold is unknown; retrying");
        HoldOutcome::Held
    });
    let nudged = Arc::clone(worker);
    let recorded = worker.database.write(move |tx| {
        Box::pin(async move {
            if outcome == HoldOutcome::Held {
                return Ok(repository::reschedule(tx, key, attempts).await?);
            }
            // The account changes with its payment, so that nobody sees a captured amount as due.
            let Some(mut locked) = Locked::load(tx, order_id).await? else { return Ok(()) };
            let is_captured = matches!(outcome, HoldOutcome::Captured(_));
            if is_captured {
                // The whole hold accepts a waiting order, even if only a part was captured.
                locked.account.review()?;
            }
            locked.account.payments[0].follow_hold(outcome);
            locked.save(tx, &nudged.providers()).await?;
            tx.after_commit(move || nudged.nudge());
            checks::catch_up(tx, is_captured.then_some(key).as_slice()).await
        })
    });
    if let Err(error) = recorded.await {
        tracing::warn!(%order_id, %error, "failed to record the state of a card hold; the call will be retried");
    }
}

/// Calls the provider about the hold of a charge. The amounts of `action` and of the result are the shop's exact ones.
pub(crate) async fn call(
    worker: &Worker,
    provider: &Arc<dyn PaymentProvider>,
    charge: &Charge,
    action: HoldAction,
) -> Result<HoldOutcome, UnknownOutcome> {
    if worker.is_left_from_test_mode(provider, charge.key).await? {
        return Ok(match action {
            HoldAction::Read => HoldOutcome::Held,
            HoldAction::Capture(amount) => HoldOutcome::Captured(amount),
            HoldAction::Release => HoldOutcome::Released,
        });
    }
    let (mut wanted, mut action) = (charge.amount, action);
    if let HoldAction::Capture(amount) = &mut action {
        // The account refunds what a minimum adds.
        let minimum = provider.minimum_charge(amount.currency()).filter(|it| it.minor() > amount.minor());
        wanted = minimum.map_or(*amount, |minimum| crate::accounts::model::smaller(minimum, charge.amount));
        *amount = rounding::rounded_down(&**provider, wanted)?;
    }
    match provider.follow_hold(charge, action).await? {
        HoldOutcome::Captured(received) => {
            rounding::capture(&worker.database, &**provider, charge, wanted, received).await.map(HoldOutcome::Captured)
        }
        outcome => Ok(outcome),
    }
}

/// Describes up to three holds that staff must see to.
pub async fn holds_at_risk(payments: &Payments) -> Result<Option<String>, database::Error> {
    repository::at_risk(&payments.database.read().await?, &payments.worker.providers().names()).await
}
