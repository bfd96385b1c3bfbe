//! Import jobs, as their API reads and changes them.

use std::time::Duration;

use database::{Connection, Row, Transaction};
use json::Json;
use products_client::imports::{Import, ImportId, ImportOptions, ImportStatus, RecordKind};
use service::guarded_client::Hosts;
use service::{Error, Page, PageQuery};
use uuid::Uuid;

use crate::model::records;

/// The columns that [`import`] reads.
macro_rules! import_columns {
    () => {
        "id, file_name, size_bytes, to_jsonb(status) AS status, to_jsonb(kind) AS kind, options, summary, failure,
         created_at"
    };
}
pub(super) use import_columns;

database::statements! {
    INSERT_IMPORT = concat!("INSERT INTO imports (id, file_name, size_bytes, actor) VALUES ($1, $2, $3, $4)
        RETURNING ", import_columns!());
    FIND_IMPORT = concat!("SELECT ", import_columns!(), " FROM imports WHERE id = $1");
    LOCK_IMPORT = concat!("SELECT ", import_columns!(), " FROM imports WHERE id = $1 FOR NO KEY UPDATE");
    LIST_IMPORTS = concat!("SELECT ", import_columns!(), " FROM imports
        WHERE $1::uuid IS NULL OR id < $1 ORDER BY id DESC LIMIT $2");
    SET_KIND = "UPDATE imports SET kind = $2 WHERE id = $1";
    QUEUE_PREVIEW = concat!("UPDATE imports
        SET status = 'previewing', options = $2, summary = NULL, failure = NULL, position = 0, attempts = 0,
            allowed_kinds = $3, more_allowed_kinds = $4, lease_id = NULL, previewed_at = now(), updated_at = now()
        WHERE id = $1 RETURNING ", import_columns!());
    QUEUE_IMPORT = concat!("UPDATE imports
        SET status = 'importing', actor = $2, allows_private_hosts = $3, summary = NULL, position = 0, attempts = 0,
            updated_at = now()
        WHERE id = $1 RETURNING ", import_columns!());
    /// Keeps the summary only if it counts records that were really imported.
    CANCEL_IMPORT = concat!("UPDATE imports
        SET status = 'cancelled', summary = CASE WHEN position > 0 THEN summary END, failure = NULL, lease_id = NULL,
            updated_at = now()
        WHERE id = $1 RETURNING ", import_columns!());
    /// An abandoned file with personal data is kept for one day only. An unsupported one may be a dump of passwords.
    PRUNE_IMPORT = "DELETE FROM imports WHERE id = (
        SELECT id FROM imports
        WHERE status NOT IN ('previewing', 'importing', 'downloading')
          AND updated_at < now() - CASE
              WHEN kind IN ('customers', 'passwords', 'orders', 'reviews', 'gift_cards') AND status NOT IN ('completed', 'cancelled')
                OR failure ->> 'code' = 'UNSUPPORTED_FILE'
              THEN interval '1 day' ELSE $1::float8 * interval '1 second' END
        LIMIT 1 FOR UPDATE SKIP LOCKED)";
}

/// Creates a job that waits for its file.
pub async fn insert(tx: &Transaction, file_name: &str, size_bytes: i32, actor: &str) -> Result<Import, Error> {
    import(&tx.query_one(INSERT_IMPORT, &[&Uuid::now_v7(), &file_name, &size_bytes, &actor]).await?)
}

/// One job.
pub async fn find(db: &Connection, id: ImportId) -> Result<Option<Import>, Error> {
    db.query_opt(FIND_IMPORT, &[&id.0]).await?.as_ref().map(import).transpose()
}

/// One job, locked. Waits for the worker's current batch.
pub async fn lock(tx: &Transaction, id: ImportId) -> Result<Option<Import>, Error> {
    tx.query_opt(LOCK_IMPORT, &[&id.0]).await?.as_ref().map(import).transpose()
}

/// A page of the jobs, newest first.
pub async fn list(db: &Connection, query: &PageQuery) -> Result<Page<Import>, Error> {
    let after: Option<Uuid> = query.after()?;
    let rows = db.query(LIST_IMPORTS, &[&after, &query.rows()?]).await?;
    Page::new(query, rows.iter().map(import).collect::<Result<_, _>>()?, |import| import.id)
}

/// Records the kind of a job's file.
pub async fn set_kind(tx: &Transaction, id: ImportId, kind: RecordKind) -> Result<(), Error> {
    tx.execute(SET_KIND, &[&id.0, &kind.as_str()]).await?;
    Ok(())
}

/// Queues a preview, and revokes the lease of one that is running.
pub async fn queue_preview(
    tx: &Transaction,
    id: ImportId,
    options: &ImportOptions,
    allowed_kinds: &[RecordKind],
) -> Result<Import, Error> {
    let (basic, more): (Vec<RecordKind>, _) = allowed_kinds.iter().partition(|kind| kind.fields().1.is_none());
    let [basic, more] = [basic, more].map(|kinds| Vec::from_iter(kinds.into_iter().map(RecordKind::as_str)));
    import(&tx.query_one(QUEUE_PREVIEW, &[&id.0, &Json(options), &basic, &more]).await?)
}

/// Queues the import. `actor` appears in the inventory history.
pub async fn queue_import(tx: &Transaction, id: ImportId, actor: &str, hosts: Hosts) -> Result<Import, Error> {
    import(&tx.query_one(QUEUE_IMPORT, &[&id.0, &actor, &(hosts == Hosts::Any)]).await?)
}

/// Cancels a job and revokes its lease.
pub async fn cancel(tx: &Transaction, id: ImportId) -> Result<Import, Error> {
    import(&tx.query_one(CANCEL_IMPORT, &[&id.0]).await?)
}

/// Deletes one idle job that is older than `age`, with its file and report. Returns whether there was one.
pub async fn prune_one(tx: &Transaction, age: Duration) -> Result<bool, Error> {
    Ok(tx.execute(PRUNE_IMPORT, &[&age.as_secs_f64()]).await? > 0)
}

/// Reads [`import_columns`].
pub(super) fn import(row: &Row) -> Result<Import, Error> {
    let Json::<ImportStatus>(status) = row.try_get("status")?;
    let Json(options) = row.try_get("options")?;
    let kind = row.try_get::<_, Option<Json<RecordKind>>>("kind")?.map(|json| json.0);
    Ok(Import {
        id: ImportId(row.get("id")),
        file_name: row.get("file_name"),
        size_bytes: row.get::<_, i32>("size_bytes").cast_unsigned(),
        status,
        kind: kind.map(|kind| kind.fields().0),
        record_kind: kind.and_then(|kind| kind.fields().1),
        options,
        summary: row.try_get::<_, Option<Json<_>>>("summary")?.map(|json| json.0),
        failure: row.try_get::<_, Option<Json<_>>>("failure")?.map(|json| json.0),
        standard_headings: records::standard_headings(kind.unwrap_or_default()),
        created_at: row.get("created_at"),
    })
}
