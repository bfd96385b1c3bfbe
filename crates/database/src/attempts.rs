//! Failed delivery attempts: a count and the last error for each event and queue. Nothing is written for an event that
//! succeeds on its first attempt.

use domain::EventId;

use crate::{Error, Transaction};

crate::statements! {
    NOTE = "INSERT INTO failed_attempts AS failed (event_id, queue, last_error) VALUES ($1, $2, $3)
        ON CONFLICT (event_id, queue) DO UPDATE
        SET attempts = failed.attempts + 1, last_error = excluded.last_error, failed_at = now()";
}

/// Records one more failed attempt to apply this event.
pub async fn note(tx: &Transaction, event: EventId, queue: &str, error: &str) -> Result<(), Error> {
    tx.execute(NOTE, &[&event, &queue, &error]).await?;
    Ok(())
}
