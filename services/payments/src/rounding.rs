//! Amounts for a provider that takes only multiples of a step, such as whole forints.
//!
//! The order and its books stay exact. A charge is rounded down, and each refund is rounded so that the provider keeps
//! holding the exact remainder, rounded down. So the difference stays below one step, and ends at zero with a full refund.

use database::{Database, Transaction};
use domain::{Currency, Money, MoneyError};
use rust_decimal::Decimal;

use crate::provider::{Charge, PaymentProvider, Reversal, UnknownOutcome};
use crate::repository::{StoreError, lock_payment};

database::statements! {
    ROUND_CHARGE = "UPDATE payments SET rounding = amount - $2 WHERE id = $1 AND rounding IS NULL";
    ROUND_CAPTURE = "UPDATE payments SET rounding = $2 WHERE id = $1 AND captured = 0";
    DIFFERENCE = "SELECT coalesce(rounding, 0)
             + (SELECT coalesce(sum(rounding), 0) FROM refunds WHERE payment_id = $1 AND status <> 'failed')
         FROM payments WHERE id = $1";
    /// The first result stays, so that a retry sends the same amount.
    ROUND_REFUND = "UPDATE refunds SET rounding = coalesce(rounding, $2 - amount) WHERE id = $1 RETURNING amount + rounding";
}

/// Returns a provider's step in minor units.
pub(crate) fn step(provider: &dyn PaymentProvider, currency: Currency) -> i64 {
    provider.amount_step(currency).map_or(1, Money::minor)
}

/// Returns the charge to send, and records its difference. An amount below one step is left for the provider to refuse.
pub(crate) async fn charge(
    database: &Database,
    provider: &dyn PaymentProvider,
    exact: &Charge,
) -> Result<Charge, UnknownOutcome> {
    let amount = rounded_down(provider, exact.amount)?;
    if amount == exact.amount || amount.is_zero() {
        return Ok(exact.clone());
    }
    let db = database.write_autocommit().await.map_err(unrecorded)?;
    db.execute(ROUND_CHARGE, &[&exact.key, &amount.decimal()]).await.map_err(unrecorded)?;
    Ok(Charge { amount, ..exact.clone() })
}

/// Returns the largest multiple of the provider's step that is at most `amount`.
pub(crate) fn rounded_down(provider: &dyn PaymentProvider, amount: Money) -> Result<Money, UnknownOutcome> {
    let rest = amount.minor() % step(provider, amount.currency());
    Money::from_minor(amount.minor() - rest, amount.currency()).map_err(unrecorded)
}

/// Returns the exact amount that the `received` part of a hold stands for, and records the difference.
pub(crate) async fn capture(
    database: &Database,
    provider: &dyn PaymentProvider,
    hold: &Charge,
    wanted: Money,
    received: Money,
) -> Result<Money, UnknownOutcome> {
    if step(provider, received.currency()) == 1 {
        return Ok(received);
    }
    let meant = [wanted, hold.amount].into_iter().find(|exact| rounded_down(provider, *exact) == Ok(received));
    let exact = meant.unwrap_or(received);
    let db = database.write_autocommit().await.map_err(unrecorded)?;
    db.execute(ROUND_CAPTURE, &[&hold.key, &(exact.decimal() - received.decimal())]).await.map_err(unrecorded)?;
    Ok(exact)
}

/// Returns the refund to send, and records its difference. Its amount can be zero.
pub(crate) async fn refund(
    database: &Database,
    provider: &dyn PaymentProvider,
    exact: &Reversal,
) -> Result<Reversal, UnknownOutcome> {
    let (step, exact) = (step(provider, exact.amount.currency()), exact.clone());
    if step == 1 {
        return Ok(exact);
    }
    database.write(move |tx| Box::pin(round_refund(tx, exact, step))).await.map_err(unrecorded)
}

async fn round_refund(tx: &Transaction, exact: Reversal, step: i64) -> Result<Reversal, StoreError> {
    let money = |amount: Decimal| Money::from_decimal(amount, exact.amount.currency());
    lock_payment(tx, exact.charge).await?;
    let difference = money(tx.query_one(DIFFERENCE, &[&exact.charge]).await?.get(0))?;
    let rounded = rounded_up(exact.amount.minus(difference)?, step)?;
    let amount = money(tx.query_one(ROUND_REFUND, &[&exact.key, &rounded.decimal()]).await?.get(0))?;
    Ok(Reversal { amount, ..exact })
}

fn rounded_up(amount: Money, step: i64) -> Result<Money, MoneyError> {
    Money::from_minor((amount.minor().max(0) + step - 1) / step * step, amount.currency())
}

fn unrecorded(error: impl std::fmt::Display) -> UnknownOutcome {
    UnknownOutcome(format!("cannot record the rounded amount: {error}"))
}
