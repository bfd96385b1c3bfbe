//! The latest result of each imported record, from which the move report is summed.

use std::time::Duration;

use database::{Command, Connection, Row, Transaction};
use domain::{Money, MoneyError};
use products_client::imports::{ImportId, MoveReportKind, MoveReportLine, MoveReportTotal, RecordKind};
use service::Error;
use uuid::Uuid;

use crate::model::report::RecordResult;

database::statements! {
    BEGIN_MOVED_FILE = "INSERT INTO moved_files (import_id, kind, file_name, format)
        SELECT id, kind, file_name, $2 FROM imports WHERE id = $1
        ON CONFLICT (import_id) DO UPDATE SET kind = excluded.kind, format = excluded.format, imported_at = now()";
    RECORD_MOVED = "INSERT INTO moved_records (import_id, key, line, reason, currency, source_total, shop_total)
        SELECT DISTINCT ON (key) f.import_id, r.*
        FROM moved_files f, unnest($2::bigint[], $3::int[], $4::text[], $5::text[], $6::numeric[], $7::numeric[]) AS r (key)
        WHERE f.import_id = $1
        ON CONFLICT (key) DO UPDATE
        SET import_id = excluded.import_id, line = excluded.line, reason = excluded.reason, currency = excluded.currency,
            source_total = excluded.source_total, shop_total = excluded.shop_total";
    FINISH_MOVED_FILE = "UPDATE moved_files
        SET accepted = (SELECT count(*) FROM moved_records WHERE import_id = $1 AND reason IS NULL) WHERE import_id = $1";
    /// A corrected row may have another key. So a file's rejections lapse once most of its records were imported again
    /// or, if it had no valid record, once a file of its name was.
    DELETE_CORRECTED = "DELETE FROM moved_records WHERE reason IS NOT NULL AND import_id = ANY (ARRAY(
        SELECT earlier.import_id FROM moved_files earlier JOIN moved_files latest USING (kind)
        WHERE latest.import_id = $1 AND earlier.import_id <> $1
          AND CASE earlier.accepted WHEN 0 THEN earlier.file_name = latest.file_name
              ELSE coalesce(earlier.accepted, 1) >
                   2 * (SELECT count(*) FROM moved_records WHERE import_id = earlier.import_id AND reason IS NULL) END))";
    DELETE_REPLACED_FILES = "DELETE FROM moved_files f
        WHERE import_id <> $1 AND NOT EXISTS (SELECT FROM moved_records r WHERE r.import_id = f.import_id)";
    PRUNE_MOVED_FILE = "DELETE FROM moved_files WHERE import_id = (
        SELECT import_id FROM moved_files WHERE imported_at < now() - $1::float8 * interval '1 second'
        LIMIT 1 FOR UPDATE SKIP LOCKED)";
    MOVED_FILES = "SELECT import_id, file_name, format, imported_at, accepted IS NOT NULL AS is_complete
        FROM moved_files WHERE kind = $1 ORDER BY imported_at DESC LIMIT 1000";
    MOVED_TOTALS = "SELECT currency::text, count(*)::int AS source_count, (count(*) - count(reason))::int AS shop_count,
            coalesce(sum(source_total), 0) AS source_total, coalesce(sum(shop_total), 0) AS shop_total
        FROM moved_records WHERE import_id = ANY($1) GROUP BY 1 ORDER BY 1";
    MOVED_WAITING_STOCK = "SELECT concat_ws(' ', handle, nullif(array_to_string(option_values, ' / '), ''), sku) AS name,
            (count(*) OVER ())::int AS total
        FROM waiting_stock ORDER BY 1 LIMIT 100";
    MOVED_LEFT_OUT = "SELECT f.file_name, r.line, r.reason FROM moved_records r JOIN moved_files f USING (import_id)
        WHERE r.import_id = ANY($1) AND r.reason IS NOT NULL ORDER BY f.imported_at DESC, r.line LIMIT 100";
}

/// Adds the file of an import that starts.
pub async fn begin(tx: &Transaction, id: ImportId, format: &str) -> Result<(), Error> {
    tx.execute(BEGIN_MOVED_FILE, &[&id.0, &format]).await?;
    Ok(())
}

/// Stores results, which replace those of earlier imports.
pub async fn record(tx: &Transaction, id: ImportId, results: &[RecordResult]) -> Result<(), Error> {
    let command = Command::new(RECORD_MOVED)
        .with(id.0)
        .column(results, |result| result.key)
        .column(results, |result| result.line.cast_signed())
        .column(results, |result| result.reason.as_deref())
        .column(results, |result| result.source_total.map(|total| total.currency().code()))
        .column(results, |result| result.source_total.map(Money::decimal))
        .column(results, |result| result.shop_total.map(Money::decimal));
    tx.run(&command).await?;
    Ok(())
}

/// Marks a file as complete, and forgets the files that it replaces.
pub async fn finish(tx: &Transaction, id: ImportId) -> Result<(), Error> {
    tx.execute(FINISH_MOVED_FILE, &[&id.0]).await?;
    tx.execute(DELETE_CORRECTED, &[&id.0]).await?;
    tx.execute(DELETE_REPLACED_FILES, &[&id.0]).await?;
    Ok(())
}

/// Deletes the results of one file that is older than `age`. Returns whether there was one.
pub async fn prune_one(tx: &Transaction, age: Duration) -> Result<bool, Error> {
    Ok(tx.execute(PRUNE_MOVED_FILE, &[&age.as_secs_f64()]).await? > 0)
}

/// The report of one kind; `None` if it has no files.
pub async fn report(db: &Connection, kind: RecordKind) -> Result<Option<MoveReportKind>, Error> {
    let files = db.query(MOVED_FILES, &[&kind.as_str()]).await?;
    let Some(latest) = files.first() else { return Ok(None) };
    let ids: Vec<Uuid> = files.iter().map(|file| file.get("import_id")).collect();
    let sums = db.query(MOVED_TOTALS, &[&ids]).await?;
    let left_out = db.query(MOVED_LEFT_OUT, &[&ids]).await?;
    let number = |row: &Row, column: &str| row.get::<_, i32>(column).cast_unsigned();
    let line = |row: &Row| MoveReportLine {
        file_name: row.get("file_name"),
        line: number(row, "line"),
        message: row.get("reason"),
    };
    let totals = sums.iter().filter_map(|row| row.get::<_, Option<&str>>("currency").map(|code| total(row, code)));
    let mut report = MoveReportKind {
        kind: kind.fields().0,
        record_kind: kind.fields().1,
        format: latest.get("format"),
        file_names: files.iter().map(|file| file.get("file_name")).collect(),
        imported_at: latest.get("imported_at"),
        is_complete: files.iter().all(|file| file.get("is_complete")),
        source_count: sums.iter().map(|row| number(row, "source_count")).sum(),
        shop_count: sums.iter().map(|row| number(row, "shop_count")).sum(),
        totals: totals.collect::<Result<_, _>>().map_err(Error::internal)?,
        left_out: left_out.iter().map(line).collect(),
    };
    if kind == RecordKind::Products {
        let line = |message| MoveReportLine { file_name: latest.get("file_name"), line: 0, message };
        report.left_out.splice(..0, super::sources::unfinished(db).await?.into_iter().map(line));
        report.left_out.truncate(100);
    }
    if kind == RecordKind::Inventory {
        let waiting = db.query(MOVED_WAITING_STOCK, &[]).await?;
        report.shop_count = report.shop_count.saturating_sub(waiting.first().map_or(0, |row| number(row, "total")));
        report.left_out.extend(waiting.iter().take(100 - left_out.len()).map(|row| MoveReportLine {
            file_name: latest.get("file_name"),
            line: 0,
            message: format!("The stock of {} waits for its product.", row.get::<_, &str>("name")),
        }));
    }
    Ok(Some(report))
}

fn total(row: &Row, currency: &str) -> Result<MoveReportTotal, MoneyError> {
    let currency = currency.parse()?;
    Ok(MoveReportTotal {
        source: Money::from_decimal(row.get("source_total"), currency)?,
        shop: Money::from_decimal(row.get("shop_total"), currency)?,
    })
}
