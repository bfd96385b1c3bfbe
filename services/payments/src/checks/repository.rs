//! SQL for payment checks and disputes.

use chrono::{DateTime, Utc};
use database::{Command, Connection, Database, Row, Transaction};
use domain::{Currency, Money, PaymentId, RefundId};
use payments_client::{Dispute, DisputeStatus};

use super::Queue;
use crate::repository::StoreError;

/// The providers at which nothing happens that the shop did not start.
pub(super) const BUILT_IN: &[&str] =
    &[crate::test_provider::NAME, payments_client::hosted::MANUAL_PROVIDER, domain::payment_method::GIFT_CARD];

database::statements! {
    SCHEDULE = "INSERT INTO payment_checks (payment_id)
         SELECT id FROM payments WHERE id = ANY($1) AND provider <> ALL($2) AND amount > 0
         ON CONFLICT (payment_id) DO UPDATE SET rounds = 0, due_at = now()";
    /// Anybody can trigger this, so it waits a second, and starts in the daily rounds.
    SCHEDULE_SOON = "INSERT INTO payment_checks AS known (payment_id, rounds, due_at) VALUES ($1, $2, now() + interval '1 second')
         ON CONFLICT (payment_id) DO UPDATE SET rounds = least(known.rounds, $2), due_at = least(known.due_at, excluded.due_at)";
    /// The high round makes this a single check, unless it finds something.
    SCHEDULE_ONCE = "INSERT INTO payment_checks (payment_id, rounds)
         SELECT id, 100 FROM payments WHERE id = ANY($1) AND provider <> ALL($2) AND amount > 0
         ON CONFLICT (payment_id) DO UPDATE SET due_at = now()";
    /// Schedules the next round before this one reads, so a webhook that arrives meanwhile is not lost. The interval
    /// is 4 s, 16 s, 64 s and so on, up to a day.
    CLAIM = "UPDATE payment_checks
         SET rounds = rounds + 1, due_at = now() + least(4 ^ least(rounds + 1, 9), 86400) * interval '1 second'
         WHERE payment_id = (SELECT payment_id FROM payment_checks WHERE due_at <= now()
                                 AND (SELECT starts_with(provider, 'app_') FROM payments WHERE id = payment_id) = $1
                             ORDER BY due_at LIMIT 1 FOR UPDATE SKIP LOCKED)
         RETURNING payment_id, (SELECT currency FROM payments WHERE id = payment_id) AS currency,
             (SELECT provider FROM payments WHERE id = payment_id) AS provider";
    RETRY_SOON = "UPDATE payment_checks
         SET rounds = least(rounds, 4), due_at = least(due_at, now() + interval '5 minutes') WHERE payment_id = $1";
    END_IF_OLD = "DELETE FROM payment_checks WHERE payment_id = $1 AND rounds > $2";
    /// Shoppers can trigger this, so a repeated request waits a second.
    WATCH_EXPIRED = "INSERT INTO payment_checks (payment_id)
         SELECT id FROM payments WHERE id = ANY($1) AND provider <> ALL($2) AND status = 'failed' AND payment_url IS NOT NULL
         ON CONFLICT (payment_id) DO UPDATE
         SET rounds = 0, due_at = least(payment_checks.due_at, now() + interval '1 second')";
    /// Reports arrive in any order, so the newer one wins, and otherwise the later status in the list `$8`. The money
    /// of a lost dispute can be corrected without a new time.
    SAVE_DISPUTE = "INSERT INTO disputes AS known (payment_id, reference, amount, currency, status, reason, created_at, updated_at,
             refund_references)
         VALUES ($1, $2, $3, $4, $5, $6, $7, $9, $10)
         ON CONFLICT (payment_id, reference) DO UPDATE
         SET status = excluded.status, amount = excluded.amount, updated_at = excluded.updated_at,
             was_lost = known.was_lost OR known.status = 'lost',
             refund_references = coalesce(nullif(excluded.refund_references, '{}'), known.refund_references)
         WHERE (coalesce(excluded.updated_at, 'epoch'), array_position($8::text[], excluded.status))
             > (coalesce(known.updated_at, 'epoch'), array_position($8::text[], known.status))
             OR excluded.updated_at = known.updated_at AND known.status = 'lost' AND excluded.status IN ('lost', 'closed')";
    REPLACE_DISPUTE_STATUS = "UPDATE disputes SET status = $4 WHERE payment_id = $1 AND reference = $2 AND status = $3";
    BACKDATE_REFUND = "UPDATE refunds SET created_at = $2 WHERE id = $1 AND created_at - interval '1 day' > $2";
    ONCE_LOST = "SELECT reference FROM disputes WHERE payment_id = $1 AND was_lost";
    DISPUTES = "SELECT payment_id, reference, amount, currency, status, reason, created_at, updated_at, refund_references
         FROM disputes WHERE payment_id = ANY($1) ORDER BY created_at, reference";
}

/// Schedules an immediate check of these payments, which must be locked.
pub(crate) async fn schedule(tx: &Transaction, payments: &[PaymentId]) -> Result<(), StoreError> {
    if !payments.is_empty() {
        tx.execute(SCHEDULE, &[&payments, &BUILT_IN]).await?;
    }
    Ok(())
}

/// Schedules a check for an unsigned callback. A check in progress cannot end it, because one more round is left.
pub(crate) async fn schedule_soon(tx: &Transaction, payment: PaymentId) -> Result<(), StoreError> {
    tx.execute(SCHEDULE_SOON, &[&payment, &(super::ROUNDS_OF_A_MONTH - 1)]).await?;
    Ok(())
}

/// Schedules one check of locked payments whose page was just read as paid. Until then their intents were unknown, so
/// the webhook of an earlier refund or dispute could not schedule it.
pub(crate) async fn catch_up(tx: &Transaction, payments: &[PaymentId]) -> Result<(), StoreError> {
    if !payments.is_empty() {
        tx.execute(SCHEDULE_ONCE, &[&payments, &BUILT_IN]).await?;
    }
    Ok(())
}

/// Schedules an immediate check of those payments whose page has expired.
pub(crate) async fn watch_expired(tx: &Transaction, payments: &[PaymentId]) -> Result<(), StoreError> {
    if !payments.is_empty() {
        tx.execute(WATCH_EXPIRED, &[&payments, &BUILT_IN]).await?;
    }
    Ok(())
}

/// Takes the check that has been due longest.
pub(super) async fn claim(
    database: &Database,
    queue: Queue,
) -> Result<Option<(PaymentId, Currency, String)>, StoreError> {
    let is_of_app = queue == Queue::Apps;
    let Some(row) = database.write_autocommit().await?.query_opt(CLAIM, &[&is_of_app]).await? else { return Ok(None) };
    Ok(Some((row.get("payment_id"), row.get::<_, &str>("currency").parse()?, row.get("provider"))))
}

/// Repeats a failed check within five minutes.
pub(super) async fn retry_soon(database: &Database, payment: PaymentId) -> Result<(), StoreError> {
    database.write_autocommit().await?.execute(RETRY_SOON, &[&payment]).await?;
    Ok(())
}

/// Stops checking a payment after its last round.
pub(super) async fn end_if_old(database: &Database, payment: PaymentId, rounds: i32) -> Result<(), StoreError> {
    database.write_autocommit().await?.execute(END_IF_OLD, &[&payment, &rounds]).await?;
    Ok(())
}

/// Stores the disputes of a locked payment, unless a later status is already known.
pub(crate) async fn save_disputes(
    tx: &Transaction,
    payment: PaymentId,
    disputes: &[Dispute],
) -> Result<(), StoreError> {
    for dispute in disputes {
        let command = Command::new(SAVE_DISPUTE)
            .with(payment)
            .with(dispute.reference.as_str())
            .with(dispute.amount.decimal())
            .with(dispute.amount.currency().code())
            .with(dispute.status.as_str())
            .with(dispute.reason.as_str())
            .with(dispute.created_at)
            .with(DisputeStatus::ALL.map(DisputeStatus::as_str).to_vec())
            .with(dispute.updated_at)
            .with(dispute.refund_references.clone());
        tx.run(&command).await?;
    }
    Ok(())
}

/// Replaces a dispute's status with one that was read after `old`, unless another report has changed it since.
pub(super) async fn replace_status(
    tx: &Transaction,
    payment: PaymentId,
    old: &Dispute,
    status: DisputeStatus,
) -> Result<(), StoreError> {
    tx.execute(REPLACE_DISPUTE_STATUS, &[&payment, &old.reference, &old.status.as_str(), &status.as_str()]).await?;
    Ok(())
}

/// Gives a refund that was found over a day late the time at which the provider made it.
pub(super) async fn backdate(tx: &Transaction, refund: RefundId, made_at: DateTime<Utc>) -> Result<(), StoreError> {
    tx.execute(BACKDATE_REFUND, &[&refund, &made_at]).await?;
    Ok(())
}

/// Loads the disputes of these payments, oldest first.
pub(crate) async fn disputes_of(
    db: &Connection,
    payments: &[PaymentId],
) -> Result<Vec<(PaymentId, Dispute)>, StoreError> {
    db.query(DISPUTES, &[&payments]).await?.iter().map(|row| Ok((row.get("payment_id"), dispute(row)?))).collect()
}

/// Returns the references of a payment's disputes that were lost before their latest change.
pub(super) async fn once_lost(db: &Connection, payment: PaymentId) -> Result<Vec<String>, StoreError> {
    Ok(db.query(ONCE_LOST, &[&payment]).await?.iter().map(|row| row.get("reference")).collect())
}

fn dispute(row: &Row) -> Result<Dispute, StoreError> {
    Ok(Dispute {
        reference: row.get("reference"),
        amount: Money::from_decimal(row.get("amount"), row.get::<_, &str>("currency").parse()?)?,
        status: row.get::<_, &str>("status").parse()?,
        reason: row.get("reason"),
        created_at: row.get("created_at"),
        updated_at: row.get("updated_at"),
        refund_references: row.get("refund_references"),
    })
}
