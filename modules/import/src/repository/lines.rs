//! The entries of a preview or report.

use database::{Command, Connection, Transaction};
use json::Json;
use products_client::imports::{ImportId, ImportLine, LineKind};
use service::{Error, Page, PageQuery};

database::statements! {
    INSERT_LINES = "INSERT INTO import_lines (import_id, kind, line, details)
        SELECT $1::uuid, * FROM unnest($2::text[], $3::int[], $4::jsonb[])";
    /// An entry without a name, such as a failed image, takes that of the variant on its line.
    LIST_LINES = "SELECT line, number, jsonb_build_object('name', (
            SELECT details -> 'name' FROM import_lines
            WHERE import_id = $1 AND kind IN ('created', 'changed') AND line = entry.line AND line > 0 LIMIT 1)) || details AS details
        FROM import_lines AS entry
        WHERE import_id = $1 AND kind = $2 AND (line, number) > ($3, $4)
        ORDER BY line, number LIMIT $5";
    DELETE_LINES = "DELETE FROM import_lines WHERE import_id = $1";
}

/// Adds entries.
pub async fn insert(tx: &Transaction, id: ImportId, lines: &[(LineKind, ImportLine)]) -> Result<(), Error> {
    if lines.is_empty() {
        return Ok(());
    }
    let command = Command::new(INSERT_LINES)
        .with(id.0)
        .column(lines, |(kind, _)| kind.as_str())
        .column(lines, |(_, line)| line.line.cast_signed())
        .column(lines, |(_, line)| Json(line));
    tx.run(&command).await?;
    Ok(())
}

/// A page of one section, in file order.
pub async fn list(db: &Connection, id: ImportId, kind: LineKind, query: &PageQuery) -> Result<Page<ImportLine>, Error> {
    let (line, number): (i32, i64) = query.after()?.unwrap_or_default();
    let rows = db.query(LIST_LINES, &[&id.0, &kind.as_str(), &line, &number, &query.rows()?]).await?;
    let page = Page::new(query, rows, |row| (row.get::<_, i32>("line"), row.get::<_, i64>("number")))?;
    Ok(page.map(|row| row.get::<_, Json<ImportLine>>("details").0))
}

/// Deletes all entries of an import.
pub async fn delete(tx: &Transaction, id: ImportId) -> Result<(), Error> {
    tx.execute(DELETE_LINES, &[&id.0]).await?;
    Ok(())
}
