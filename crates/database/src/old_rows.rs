//! Daily cleanup that processes each row once it is old enough, e.g. to erase an address, by scanning in id order.

use std::sync::{Mutex, PoisonError};

use uuid::Uuid;

use crate::{Database, Error, Transaction, WriteSql};

/// Expands to SQL for the lowest UUIDv7 of `$days` days ago, by the database's clock. `$days` is SQL too, e.g. `"$1"`.
#[macro_export]
macro_rules! first_id_days_ago {
    ($days:literal) => {
        concat!(
            "rpad(lpad(to_hex((extract(epoch FROM now() - make_interval(days => ",
            $days,
            ")) * 1000)::bigint), 12, '0'), 32, '0')::uuid"
        )
    };
}

/// Incremental scan over the old rows of a table. Its ids must be UUIDv7, so id order is time order and no extra index
/// is needed.
///
/// Each scan resumes at the first row that the previous one could not process yet; earlier rows are not read again.
/// That position is kept in memory, so a process scans the whole table once after it starts.
#[derive(Debug)]
pub struct OldRows {
    statement: &'static WriteSql,
    days: i32,
    begin_after: Mutex<Uuid>,
}

impl OldRows {
    /// Creates a scan. `statement` processes one page of the rows after id `$1` that are older than `$2` days. It
    /// returns one row: `last`, the last id of the page (NULL if the page is empty); `waits`, the first id that must be
    /// revisited (NULL if none); and `done`, the number of rows changed.
    pub fn new(statement: &'static WriteSql, days: i32) -> OldRows {
        OldRows { statement, days, begin_after: Mutex::new(Uuid::nil()) }
    }

    /// Scans to the end and returns the number of rows changed. Rows modified concurrently are left to the next scan.
    pub async fn scan<E: From<Error>>(&self, database: &Database) -> Result<i64, E> {
        let mut after = *self.begin_after.lock().unwrap_or_else(PoisonError::into_inner);
        let (mut waits, mut done) = (None, 0);
        loop {
            let (statement, days) = (self.statement, self.days);
            let page: Page = database
                .write_statement(move |tx| Box::pin(async move { page(tx, statement, after, days).await }))
                .await
                .map_err(E::from)?;
            done += page.done;
            waits = waits.or(page.waits);
            match page.last {
                Some(last) => after = last,
                None => break,
            }
        }
        *self.begin_after.lock().unwrap_or_else(PoisonError::into_inner) = waits.map_or(after, just_before);
        Ok(done)
    }
}

struct Page {
    last: Option<Uuid>,
    waits: Option<Uuid>,
    done: i64,
}

async fn page(tx: &Transaction, statement: &'static WriteSql, after: Uuid, days: i32) -> Result<Page, Error> {
    let row = tx.query_one(statement, &[&after, &days]).await?;
    Ok(Page { last: row.get("last"), waits: row.get("waits"), done: row.get("done") })
}

fn just_before(id: Uuid) -> Uuid {
    Uuid::from_u128(id.as_u128().saturating_sub(1))
}
