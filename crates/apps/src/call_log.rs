//! The recent calls of each app. The log has no bodies, so it holds no personal data.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use database::{Connection, Database, Error};
use domain::AppId;
use serde_json::{Value, json};

use crate::api::{AppActivity, AppCall};
use crate::app::App;

/// While the database is slow, further calls are not logged.
const MAX_UNWRITTEN: usize = 1000;
const WRITE_PAUSE: Duration = Duration::from_millis(100);

database::statements! {
    INSERT_CALLS = "INSERT INTO app_calls (app_id, app_version, type, at, duration_ms, error)
        SELECT app_id, app_version, type, at, duration_ms, error FROM jsonb_populate_recordset(NULL::app_calls, $1)
        WHERE app_id IN (SELECT id FROM apps WHERE NOT deleted)";
    TRIM_CALLS = "DELETE FROM app_calls WHERE id IN (SELECT id FROM app_calls WHERE id IN (
            SELECT id FROM (SELECT id, row_number() OVER (PARTITION BY app_id, type ORDER BY at DESC) FROM app_calls) c
            WHERE row_number > 25)
        FOR UPDATE SKIP LOCKED)";
    CALLS = "SELECT type, at, duration_ms, error FROM app_calls WHERE app_id = $1 ORDER BY at DESC";
    /// The types that have failed three times in a row, or a minute ago with no success of any type since.
    FAILING = "SELECT a.id, format('%s, %s: %s', a.name, type, (array_agg(error ORDER BY at DESC))[1]) AS detail
        FROM apps a JOIN app_calls c ON c.app_id = a.id AND c.app_version = a.version
        WHERE error IS NOT NULL AND at > now() - interval '1 day'
          AND NOT EXISTS (SELECT FROM app_calls s WHERE s.app_id = a.id AND s.type = c.type AND s.error IS NULL AND s.at > c.at)
        GROUP BY a.id, type
        HAVING count(*) >= 3 OR min(at) < now() - interval '1 minute'
          AND min(at) > ALL (SELECT s.at FROM app_calls s WHERE s.app_id = a.id AND s.error IS NULL)
        ORDER BY a.id, type";
}

/// Writes calls in batches, so that no request waits for its log entry.
pub(crate) struct CallLog {
    database: Database,
    /// `None` while no task is writing.
    unwritten: Mutex<Option<Vec<Value>>>,
}

impl CallLog {
    pub fn new(database: Database) -> Arc<CallLog> {
        Arc::new(CallLog { database, unwritten: Mutex::default() })
    }

    pub fn record(self: &Arc<Self>, app: &App, call: &AppCall) {
        let mut row = json!(call);
        row["app_id"] = json!(app.id);
        row["app_version"] = json!(app.version);
        let mut unwritten = self.unwritten();
        if unwritten.is_none() {
            tokio::spawn(Arc::clone(self).write_all());
        }
        let rows = unwritten.get_or_insert_default();
        if rows.len() < MAX_UNWRITTEN {
            rows.push(row);
        }
    }

    async fn write_all(self: Arc<Self>) {
        while let Some(rows) = self.next_batch() {
            if let Err(error) = self.write(Value::Array(rows)).await {
                tracing::warn!(%error, "cannot log the calls of apps");
            }
            tokio::time::sleep(WRITE_PAUSE).await;
        }
    }

    fn next_batch(&self) -> Option<Vec<Value>> {
        let mut unwritten = self.unwritten();
        let rows = unwritten.take().filter(|rows| !rows.is_empty())?;
        *unwritten = Some(Vec::new());
        Some(rows)
    }

    async fn write(&self, rows: Value) -> Result<(), Error> {
        let db = self.database.write_autocommit().await?;
        db.execute(INSERT_CALLS, &[&rows]).await?;
        db.execute(TRIM_CALLS, &[]).await.map(drop)
    }

    fn unwritten(&self) -> MutexGuard<'_, Option<Vec<Value>>> {
        self.unwritten.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Returns this service's recent calls of an app.
pub async fn activity(db: &Connection, id: AppId) -> Result<AppActivity, Error> {
    let rows = db.query(CALLS, &[&id]).await?;
    let failing = !rows.is_empty() && db.query(FAILING, &[]).await?.iter().any(|row| row.get::<_, AppId>("id") == id);
    let calls = rows.iter().map(|row| AppCall {
        kind: row.get("type"),
        at: row.get("at"),
        duration_ms: row.get("duration_ms"),
        error: row.get("error"),
    });
    Ok(AppActivity { failing, calls: calls.collect() })
}

/// Names the apps whose calls from this service keep failing, for the list of problems.
pub async fn problem(database: Database) -> Result<Option<String>, service::Error> {
    let rows = database.read().await?.query(FAILING, &[]).await?;
    let details: Vec<&str> = rows.iter().take(3).map(|row| row.get("detail")).collect();
    Ok((!details.is_empty()).then(|| details.join("; ")))
}
