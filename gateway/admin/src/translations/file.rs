//! The CSV file of translations, with one row for each text.

use service::{Error, FieldError};
use spreadsheets::{CsvWriter, Table, quoted};
use translation::{MAX_CHANGES, TextChange, Translation, TranslationStatus, fingerprint};

/// The columns of an export. An import does not read Status and Original.
pub const HEADINGS: [&str; 7] = ["ID", "Field", "Language", "Status", "Original", "Translation", "Fingerprint"];

/// Writes the rows of one object.
pub fn rows(translation: &Translation, language: &str) -> String {
    let mut writer = CsvWriter::quoting_all();
    for field in &translation.fields {
        let status = match field.status {
            TranslationStatus::Missing => "missing",
            TranslationStatus::Outdated => "outdated",
            TranslationStatus::Translated => "translated",
        };
        let (text, fingerprint) = (field.text.as_deref().unwrap_or_default(), fingerprint(&field.original));
        let cells: [&str; 7] = [&translation.id, &field.key, language, status, &field.original, text, &fingerprint];
        writer.texts(cells).end_row();
    }
    writer.finish()
}

/// Reads the rows that have a translation, with their line numbers. Errors: 422.
pub fn read(file: &str, language: &str) -> Result<Vec<(u32, TextChange)>, Error> {
    let invalid = |line: u32, message: &str| Error::validation(vec![at_line(line, message)]);
    let position = |text: &str| HEADINGS.iter().position(|heading| heading.eq_ignore_ascii_case(text));
    let is_heading = |text: &str| position(text).is_some();
    let table = Table::read(file.as_bytes(), Some("utf-8"), &is_heading)
        .map_err(|error| invalid(error.line.unwrap_or(1), &error.message))?;
    let mut records = table.records().skip(table.heading_row(&is_heading).map_or(0, |(index, _)| index));
    let headings = records.next().ok_or_else(|| invalid(1, "the file is empty"))?;
    let mut columns = [None; HEADINGS.len()];
    for cell in headings.cells() {
        if position(cell.text).is_some_and(|known| columns[known].replace(cell.column).is_some()) {
            return Err(invalid(headings.line(), &format!("the column {} appears twice", quoted(cell.text))));
        }
    }
    let [Some(id), Some(key), tag, _, _, Some(text), fingerprint] = columns else {
        return Err(invalid(headings.line(), "the file needs the columns ID, Field and Translation, as in an export"));
    };
    let mut changes = Vec::new();
    for record in records {
        let (line, optional) = (record.line(), |column: Option<usize>| Some(record.cell(column?)?.text));
        if record.cells().any(|cell| cell.column >= headings.width()) {
            return Err(invalid(line, "the row has more cells than the headings; put texts with commas in quotes"));
        }
        if !record.text(text).is_empty() && fingerprint >= Some(record.width()) {
            return Err(invalid(line, "the row has fewer cells than the headings; the file may be cut off"));
        }
        if let Some(other) = optional(tag).filter(|tag| !tag.eq_ignore_ascii_case(language)) {
            return Err(invalid(line, &format!("the row's language is {}, not {}", quoted(other), quoted(language))));
        }
        if !record.text(text).is_empty() {
            let change = TextChange::new(record.text(id), record.text(key), record.text(text));
            changes.push((line, TextChange { fingerprint: optional(fingerprint).map(str::to_owned), ..change }));
        }
        if changes.len() > MAX_CHANGES {
            return Err(invalid(line, "a file has at most 2,000 translations; split it"));
        }
    }
    Ok(changes)
}

/// Returns an error in a line of the file.
pub fn at_line(line: u32, message: &str) -> FieldError {
    FieldError::new("file", "invalid", format!("Line {line}: {message}"))
}
