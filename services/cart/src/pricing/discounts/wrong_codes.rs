//! Lookup of entered discount codes, with a rate limit on unknown ones per client address. The count is in the database,
//! so all processes share it.

use std::time::Duration;

use database::{Connection, Database, Row};
use service::{Caller, Error, network_of};

use super::code_key;
use crate::CartConfig;

/// Selects the stored key that the key `$1` stands for: itself, or the only one that looks like it.
macro_rules! stored_key {
    () => {
        "SELECT coalesce(
            (SELECT code FROM discount_codes WHERE code = $1::text),
            (SELECT code FROM discount_codes WHERE code = folded_code($1)),
            (SELECT min(code) FROM discount_codes WHERE folded_code(code) = folded_code($1) AND NOT single_use
             HAVING count(*) = 1)) AS stored_key"
    };
}

database::statements! {
    STORED_KEY = stored_key!();
    /// A valid code only reads, so shoppers behind one address do not wait for each other.
    CHECK_CODE = concat!("SELECT stored_key, coalesce((SELECT NOT disabled FROM discounts
                WHERE id = (SELECT discount_id FROM discount_codes WHERE code = stored_key)), false) AS is_known,
            (SELECT extract(epoch FROM window_ends - now())::float8 FROM wrong_codes
             WHERE address = $2 AND attempts >= $3 AND window_ends - now() > interval '0') AS blocked_s
        FROM (", stored_key!(), " OFFSET 0) AS entered");
    COUNT_WRONG_CODE = "INSERT INTO wrong_codes AS counted (address, attempts, window_ends)
        VALUES ($1, 1, now() + $2::float8 * interval '1 second')
        ON CONFLICT (address) DO UPDATE
        SET attempts = CASE WHEN counted.window_ends > now() THEN counted.attempts + 1 ELSE 1 END,
            window_ends = CASE WHEN counted.window_ends > now() THEN counted.window_ends ELSE excluded.window_ends END
        RETURNING CASE WHEN attempts > $3 THEN extract(epoch FROM window_ends - now())::float8 END AS blocked_s";
    PRUNE_WRONG_CODES = "DELETE FROM wrong_codes WHERE ctid = ANY(ARRAY(
        SELECT ctid FROM wrong_codes WHERE window_ends < now() LIMIT 10000))";
}

/// Returns the code that an entered one stands for, such as `İNDİRİM10` for `indirim10`; without one, the entered code.
pub async fn resolve(db: &Connection, entered: String) -> Result<String, Error> {
    let row = db.query_one(STORED_KEY, &[&code_key(&entered)]).await?;
    Ok(resolved(&row, entered))
}

fn resolved(row: &Row, entered: String) -> String {
    row.get::<_, Option<String>>("stored_key").filter(|key| *key != code_key(&entered)).unwrap_or(entered)
}

/// Like [`resolve`], but also counts the code if it is unknown or disabled.
///
/// Errors: 429 once the caller's address has reached the limit. Valid codes then get it too, or guessing could go on.
pub async fn admit(
    database: &Database,
    config: &CartConfig,
    caller: &Caller,
    entered: String,
) -> Result<String, Error> {
    let address = caller.address.map(|address| network_of(address).to_string()).unwrap_or_default();
    let limit = i64::from(config.wrong_codes);
    let checked = {
        let db = database.read_by_keys().await?;
        db.query_one(CHECK_CODE, &[&code_key(&entered), &address, &limit]).await?
    };
    check_blocked(blocked_for(&checked))?;
    if checked.get::<_, bool>("is_known") {
        return Ok(resolved(&checked, entered));
    }
    check_blocked(count(database, address, limit, config.wrong_codes_window).await?).map(|()| entered)
}

/// Counts an attempt of an address. Returns how long it must wait, if it is over the limit.
pub async fn count(
    database: &Database,
    address: String,
    limit: i64,
    window: Duration,
) -> Result<Option<Duration>, Error> {
    let window_s = window.as_secs_f64();
    let counted = database.write_statement(move |tx| {
        Box::pin(async move { tx.query_one(COUNT_WRONG_CODE, &[&address, &window_s, &limit]).await })
    });
    Ok(blocked_for(&counted.await?))
}

fn blocked_for(row: &Row) -> Option<Duration> {
    row.get::<_, Option<f64>>("blocked_s")
        .map(|seconds| Duration::try_from_secs_f64(seconds.ceil()).unwrap_or_default())
}

fn check_blocked(wait: Option<Duration>) -> Result<(), Error> {
    let Some(wait) = wait else { return Ok(()) };
    Err(Error::too_many_requests("too many invalid discount codes; try again later", wait))
}

/// Deletes a batch of addresses whose window has ended.
pub async fn prune(database: &Database) -> Result<(), Error> {
    database.write_statement(|tx| Box::pin(async move { tx.execute(PRUNE_WRONG_CODES, &[]).await })).await?;
    Ok(())
}
