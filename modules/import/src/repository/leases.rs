//! Import jobs, as the worker sees them. Every write names the lease, so a worker that has lost it changes nothing.

use std::time::Duration;

use chrono::NaiveDate;
use database::Transaction;
use json::Json;
use products_client::imports::{Import, ImportFailure, ImportId, ImportSummary, RecordKind};
use service::Error;
use uuid::Uuid;

use super::jobs::{import, import_columns};

/// After this long without renewal, another worker takes the job over.
pub const LEASE: Duration = Duration::from_secs(15);

database::statements! {
    /// Only the head of the queue can be leased, and a leased job is always the head.
    TAKE_LEASE = concat!("UPDATE imports
        SET lease_id = $1, leased_until = now() + $2::float8 * interval '1 second', attempts = attempts + 1
        WHERE id = (SELECT id FROM imports WHERE status IN ('previewing', 'importing')
                    ORDER BY lease_id IS NULL, updated_at LIMIT 1)
          AND status IN ('previewing', 'importing') AND (lease_id IS NULL OR leased_until < now())
        RETURNING actor, position, attempts, to_jsonb(allowed_kinds || more_allowed_kinds) AS allowed_kinds,
            (previewed_at AT TIME ZONE 'UTC')::date AS today, ", import_columns!());
    RENEW_LEASE = "UPDATE imports SET leased_until = clock_timestamp() + $3::float8 * interval '1 second'
        WHERE id = $1 AND lease_id = $2";
    RELEASE_LEASE = "UPDATE imports SET lease_id = NULL, attempts = 0 WHERE id = $1 AND lease_id = $2";
    /// A preview always starts from the beginning, so its progress is neither a position nor a reason to try more often.
    SAVE_PROGRESS = "UPDATE imports
        SET summary = $3, position = CASE status WHEN 'importing' THEN $4::int ELSE 0 END,
            attempts = CASE WHEN status = 'importing' AND $4::int > position THEN 0 ELSE attempts END
        WHERE id = $1 AND lease_id = $2";
    FINISH_PASS = "UPDATE imports
        SET status = CASE WHEN status = 'previewing' THEN 'ready'
                          WHEN EXISTS (SELECT FROM import_downloads WHERE import_id = $1) THEN 'downloading'
                          ELSE 'completed' END,
            lease_id = NULL, updated_at = now()
        WHERE id = $1 AND lease_id = $2 RETURNING status <> 'ready' AS is_imported";
    FAIL_IMPORT = "UPDATE imports
        SET status = 'failed', failure = $3, summary = CASE WHEN position > 0 THEN summary END, lease_id = NULL,
            updated_at = now()
        WHERE id = $1 AND lease_id = $2 RETURNING (kind = 'passwords') IS TRUE AS has_hashes";
}

/// The right to work on a job.
#[derive(Debug, Clone, Copy)]
pub struct Lease {
    pub import_id: ImportId,
    id: Uuid,
}

/// A job that this worker has leased.
#[derive(Debug)]
pub struct Job {
    pub lease: Lease,
    pub import: Import,
    pub actor: String,
    /// The kinds that the caller of the preview may import.
    pub allowed_kinds: Vec<RecordKind>,
    /// Records of the file that are already imported.
    pub position: usize,
    /// Leases taken since the last progress, including this one.
    pub attempts: i32,
    /// The date of the preview.
    pub today: NaiveDate,
}

/// Leases the next job, unless another worker is busy.
pub async fn take(tx: &Transaction) -> Result<Option<Job>, Error> {
    let id = Uuid::new_v4();
    let row = match tx.query_opt(TAKE_LEASE, &[&id, &LEASE.as_secs_f64()]).await {
        Ok(Some(row)) => row,
        Ok(None) => return Ok(None),
        Err(error) if error.constraint() == Some("imports_one_at_a_time") => return Ok(None),
        Err(error) => return Err(error.into()),
    };
    let import = import(&row)?;
    Ok(Some(Job {
        lease: Lease { import_id: import.id, id },
        import,
        actor: row.get("actor"),
        allowed_kinds: row.try_get::<_, Json<_>>("allowed_kinds")?.0,
        position: row.get::<_, i32>("position").cast_unsigned() as usize,
        attempts: row.get("attempts"),
        today: row.get("today"),
    }))
}

/// Extends the lease and, in a transaction, locks the job. Returns whether the lease is still held.
pub async fn renew(tx: &Transaction, lease: Lease) -> Result<bool, Error> {
    Ok(tx.execute(RENEW_LEASE, &[&lease.import_id.0, &lease.id, &LEASE.as_secs_f64()]).await? > 0)
}

/// Lets the next worker resume at once.
pub async fn release(tx: &Transaction, lease: Lease) -> Result<(), Error> {
    tx.execute(RELEASE_LEASE, &[&lease.import_id.0, &lease.id]).await?;
    Ok(())
}

/// Stores the totals after `position` records.
pub async fn save(tx: &Transaction, lease: Lease, position: usize, summary: &ImportSummary) -> Result<(), Error> {
    let position = i32::try_from(position).map_err(Error::internal)?;
    tx.execute(SAVE_PROGRESS, &[&lease.import_id.0, &lease.id, &Json(summary), &position]).await?;
    Ok(())
}

/// Ends a preview or an import. After an import the file is no longer needed.
pub async fn finish(tx: &Transaction, lease: Lease) -> Result<(), Error> {
    let row = tx.query_opt(FINISH_PASS, &[&lease.import_id.0, &lease.id]).await?;
    if row.is_some_and(|row| row.get("is_imported")) {
        super::files::delete(tx, lease.import_id).await?;
        super::moves::finish(tx, lease.import_id).await?;
    }
    Ok(())
}

/// Marks the job as failed. Its file stays, for a preview with other options, unless it has password hashes.
pub async fn fail(tx: &Transaction, lease: Lease, failure: &ImportFailure) -> Result<(), Error> {
    let row = tx.query_opt(FAIL_IMPORT, &[&lease.import_id.0, &lease.id, &Json(failure)]).await?;
    if row.is_some_and(|row| row.get("has_hashes")) {
        super::files::delete(tx, lease.import_id).await?;
    }
    Ok(())
}
