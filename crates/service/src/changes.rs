//! Change feeds: the rows of a table in the order in which their changes were seen to commit. See ADR 53.
//!
//! A change clears its row's `change_position`. Readers give committed rows new positions, one reader at a time, so no
//! row can appear behind a cursor.

use database::{Activity, BoxFuture, Database, ReadSql, Row, WriteSql};
use serde::{Deserialize, Serialize};
use utoipa::IntoParams;
use uuid::Uuid;

use crate::error::Error;
use crate::pagination::{self, MAX_LIMIT, PageQuery};

/// Rows numbered in one transaction. More than a page, so that a full batch shows that there are more changes.
const BATCH: i32 = 200;

/// Parameters of a change feed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct ChangeQuery {
    /// Page size, 1 to 100. Default: 100.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(minimum = 1, maximum = 100)]
    pub limit: Option<i64>,
    /// `cursor` of the previous page; omit it to start at the beginning.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// The change feed of one table.
#[derive(Debug, Clone, Copy)]
pub struct Feed {
    /// Part of each cursor, so that the cursors of other feeds are rejected.
    pub name: &'static str,
    /// Selects `id` and `change_position` of the first `$2` rows after position `$1`.
    pub after: &'static ReadSql,
    /// Gives positions to at most `$1` changed rows.
    pub number: &'static WriteSql,
}

/// One page of a change feed.
#[derive(Debug)]
pub struct Changed {
    /// The changed rows. Load them from the database: a cached row may be older than its position.
    pub ids: Vec<Uuid>,
    /// The cursor for the next request.
    pub cursor: String,
    /// Whether more changes are waiting.
    pub has_more: bool,
}

impl Feed {
    /// Returns the rows that changed after the cursor. Errors: 400 `invalid_cursor`, 422 if the limit is invalid.
    pub fn read<'a>(self, database: &'a Database, query: &'a ChangeQuery) -> BoxFuture<'a, Result<Changed, Error>> {
        Box::pin(async move {
            let limit = PageQuery { limit: query.limit.or(Some(MAX_LIMIT.into())), ..PageQuery::default() }.limit()?;
            let after = query.cursor.as_deref().map_or(Ok(0), |cursor| self.position(cursor))?;
            let wanted = i64::from(limit) + 1;
            let read = database.write(move |tx| {
                Box::pin(async move {
                    let numbered = tx.query(self.after, &[&after, &wanted]).await?;
                    if numbered.len() > usize::from(limit) {
                        return Ok::<Vec<Row>, Error>(numbered);
                    }
                    tx.execute(self.number, &[&BATCH]).await?;
                    // Read while the numbered rows are locked: a busy row loses its position again at once.
                    let numbered = tx.query(self.after, &[&after, &wanted]).await?;
                    Ok(numbered)
                })
            });
            let mut rows = Activity::ignoring(read).await?;
            let has_more = rows.len() > usize::from(limit);
            rows.truncate(limit.into());
            let last: i64 = rows.last().map_or(after, |row| row.get("change_position"));
            let ids = rows.iter().map(|row| row.get("id")).collect();
            Ok(Changed { ids, cursor: pagination::encode(&(self.name, last))?, has_more })
        })
    }

    fn position(self, cursor: &str) -> Result<i64, Error> {
        let (feed, position): (String, i64) = pagination::decode(cursor)?;
        if feed == self.name { Ok(position) } else { Err(pagination::invalid_cursor()) }
    }
}
