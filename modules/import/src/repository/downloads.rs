//! The queue of image downloads, and the URLs that have been downloaded.

use std::collections::BTreeSet;
use std::time::Duration;

use database::{Command, Connection, Transaction};
use json::Json;
use products_client::UPLOADS;
use products_client::imports::{ImportId, ImportSummary};
use service::Error;
use service::guarded_client::Hosts;

use crate::model::images::{Download, Stored, https_form};

database::statements! {
    QUEUE_DOWNLOADS = "INSERT INTO import_downloads (import_id, group_id, line, url)
        SELECT $1::uuid, * FROM unnest($2::uuid[], $3::int[], $4::text[])";
    /// The import that has waited longest for a batch, among those with due downloads.
    NEXT_DOWNLOADING = "SELECT id, allows_private_hosts FROM imports i
        WHERE status = 'downloading'
          AND (SELECT min(due_at) FROM import_downloads WHERE import_id = i.id) <= now()
        ORDER BY updated_at LIMIT 1";
    LEASE_DOWNLOADS = "UPDATE import_downloads SET attempts = attempts + 1, due_at = now() + $3::float8 * interval '1 second'
        WHERE id = ANY (ARRAY(
            SELECT id FROM import_downloads WHERE import_id = $1 AND due_at <= now()
            ORDER BY due_at, id LIMIT $2 FOR UPDATE SKIP LOCKED))
        RETURNING id, group_id, line, url, attempts";
    RELEASE_DOWNLOADS = "UPDATE import_downloads SET attempts = attempts - 1, due_at = now() WHERE id = ANY($1)";
    POSTPONE_DOWNLOAD = "UPDATE import_downloads SET due_at = now() + $2::float8 * interval '1 second' WHERE id = $1";
    REMOVE_DOWNLOADS = "DELETE FROM import_downloads WHERE id = ANY($1) RETURNING id";
    DELETE_DOWNLOADS = "DELETE FROM import_downloads WHERE import_id = $1";
    SAVE_DOWNLOADS = "UPDATE imports SET summary = $2, updated_at = now(),
            status = CASE WHEN EXISTS (SELECT FROM import_downloads WHERE import_id = $1) THEN status ELSE 'completed' END
        WHERE id = $1";
    /// The lock keeps the images from being pruned until the transaction ends.
    STORED_SOURCES = "SELECT s.url, s.file FROM picture_sources s JOIN pictures p USING (file)
        WHERE s.url = ANY($1) FOR KEY SHARE OF p";
    STORE_SOURCE = "INSERT INTO picture_sources (url, file) VALUES ($1, $2) ON CONFLICT DO NOTHING";
}

/// Downloads of one import that this worker has leased.
#[derive(Debug)]
pub struct Batch {
    pub import_id: ImportId,
    pub hosts: Hosts,
    pub items: Vec<Leased>,
}

/// A leased download.
#[derive(Debug)]
pub struct Leased {
    pub id: i64,
    /// Counted from 1.
    pub attempt: usize,
    pub download: Download,
}

/// Adds downloads. They start when the whole file has been imported.
pub async fn queue(tx: &Transaction, id: ImportId, downloads: &[Download]) -> Result<(), Error> {
    let command = Command::new(QUEUE_DOWNLOADS)
        .with(id.0)
        .column(downloads, |one| one.group_id)
        .column(downloads, |one| one.line.cast_signed())
        .column(downloads, |one| one.url.as_str());
    tx.run(&command).await?;
    Ok(())
}

/// The import whose downloads are next, with the addresses that it may use.
pub async fn next_import(db: &Connection) -> Result<Option<(ImportId, Hosts)>, Error> {
    let hosts = |allows_private| if allows_private { Hosts::Any } else { Hosts::Public };
    let row = db.query_opt(NEXT_DOWNLOADING, &[]).await?;
    Ok(row.map(|row| (ImportId(row.get("id")), hosts(row.get("allows_private_hosts")))))
}

/// Leases up to `limit` due downloads of an import.
pub async fn lease(tx: &Transaction, id: ImportId, limit: i64, lease: Duration) -> Result<Vec<Leased>, Error> {
    let rows = tx.query(LEASE_DOWNLOADS, &[&id.0, &limit, &lease.as_secs_f64()]).await?;
    let leased = rows.iter().map(|row| Leased {
        id: row.get("id"),
        attempt: row.get::<_, i32>("attempts").cast_unsigned() as usize,
        download: Download {
            group_id: row.get("group_id"),
            line: row.get::<_, i32>("line").cast_unsigned(),
            url: row.get("url"),
        },
    });
    Ok(leased.collect())
}

/// Ends leases without counting their attempts.
pub async fn release(tx: &Transaction, ids: &[i64]) -> Result<(), Error> {
    tx.execute(RELEASE_DOWNLOADS, &[&ids]).await?;
    Ok(())
}

/// Schedules the next attempt.
pub async fn postpone(tx: &Transaction, id: i64, delay: Duration) -> Result<(), Error> {
    tx.execute(POSTPONE_DOWNLOAD, &[&id, &delay.as_secs_f64()]).await?;
    Ok(())
}

/// Removes finished downloads, and returns those that no other worker had removed.
pub async fn remove(tx: &Transaction, ids: &[i64]) -> Result<BTreeSet<i64>, Error> {
    Ok(tx.query(REMOVE_DOWNLOADS, &[&ids]).await?.iter().map(|row| row.get("id")).collect())
}

/// Deletes all pending downloads of an import.
pub async fn delete(tx: &Transaction, id: ImportId) -> Result<(), Error> {
    tx.execute(DELETE_DOWNLOADS, &[&id.0]).await?;
    Ok(())
}

/// Stores the totals of a locked import, and completes it if no download is left.
pub async fn save(tx: &Transaction, id: ImportId, summary: &ImportSummary) -> Result<(), Error> {
    tx.execute(SAVE_DOWNLOADS, &[&id.0, &Json(summary)]).await?;
    Ok(())
}

/// The stored images of those URLs that have been downloaded.
pub async fn stored<'a>(tx: &Transaction, urls: impl Iterator<Item = &'a String>) -> Result<Stored, Error> {
    let urls: Vec<String> = urls.filter(|url| !url.starts_with('/')).map(|url| https_form(url)).collect();
    if urls.is_empty() {
        return Ok(Stored::default());
    }
    let rows = tx.query(STORED_SOURCES, &[&urls]).await?;
    Ok(Stored(rows.iter().map(|row| (row.get("url"), format!("{UPLOADS}{}", row.get::<_, &str>("file")))).collect()))
}

/// Records the stored image of a URL.
pub async fn store_source(tx: &Transaction, url: &str, file: &str) -> Result<(), Error> {
    tx.execute(STORE_SOURCE, &[&https_form(url), &file]).await?;
    Ok(())
}
