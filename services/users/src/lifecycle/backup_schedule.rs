//! SQL of the backup schedule, which the CLI runs as the schema's owner. See ADR 65.

/// Returns whether this session may take the backups.
pub const LOCK: &str = "SELECT pg_try_advisory_lock(hashtext('users.backup_schedule')::bigint)";
/// Applies the settings at startup ($4), or if no schedule is stored. A new destination, new keys or a failure make a
/// backup due at once. Other calls lock no row, so an idle shop writes no WAL.
pub const REGISTER: &str = "INSERT INTO backup_schedule AS stored (destination, recipients)
    SELECT $1::text, $2::text[] WHERE $4 OR NOT EXISTS (SELECT FROM backup_schedule WHERE destination IS NOT NULL)
    ON CONFLICT (id) DO UPDATE SET destination = $1, recipients = $2, failures = 0, (due_at, retry_at) = (
        SELECT CASE WHEN at_once THEN now() ELSE least(stored.due_at, stored.succeeded_at + make_interval(secs => $3)) END,
               CASE WHEN NOT at_once THEN stored.retry_at END
        FROM (SELECT (stored.destination, stored.recipients) IS DISTINCT FROM ($1, $2) OR stored.failure IS NOT NULL) AS due (at_once))";
/// Selects the series, the present time and that of the next backup.
pub const NEXT: &str = "SELECT series, now(), greatest(due_at, retry_at) FROM backup_schedule";
/// A backup that takes the process down with it must not do so again at every start.
pub const BEGUN: &str = "UPDATE backup_schedule SET retry_at = now() + make_interval(secs => least($1::float8, 900))";
/// The pause lasts at least as long as the backup, so that vacuuming can catch up.
pub const SUCCEEDED: &str =
    "UPDATE backup_schedule SET succeeded_at = $1, took = now() - $1::timestamptz, name = $2, size_bytes = $3,
    due_at = greatest($1::timestamptz + make_interval(secs => $4), now() + (now() - $1::timestamptz)),
    failure = $5, failures = 0, retry_at = NULL";
/// The delay doubles from 15 seconds to 15 minutes, but never exceeds the interval.
pub const FAILED: &str = "UPDATE backup_schedule SET failure = $1, failures = failures + 1,
    retry_at = now() + make_interval(secs => least($2::float8, 900, 15 << least(failures, 6)))";
/// Ends the schedule.
pub const FORGET: &str = "UPDATE backup_schedule SET destination = NULL, failure = NULL";
/// The restored shop may be a copy, which must not continue the original's series and so delete its backups.
/// Returns the destination, and whether a bucket is saved in the console.
pub const LEAVE_SERIES: &str = "WITH alerts AS (DELETE FROM problem_alerts) DELETE FROM backup_schedule
    RETURNING destination, EXISTS (SELECT FROM connections WHERE name = 'backups')";
