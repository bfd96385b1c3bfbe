//! Metadata, written as a JSON object such as `{"isbn": "123"}`.

use std::collections::BTreeMap;

use domain::MetadataChange;

use super::json_cell;
use crate::columns::Column;
use crate::issue::Rejection;
use crate::sheet::Row;

/// The changes in a cell. As in the API, `null` removes a key, and keys that the cell does not name stay.
pub(crate) fn read(row: Row<'_>, column: Column) -> Result<Vec<MetadataChange>, Rejection> {
    let entries: BTreeMap<String, Option<String>> = json_cell(row, column, r#"{"isbn": "123"}"#)?;
    Ok(entries.into_iter().map(|(key, value)| MetadataChange { key, value }).collect())
}

/// The cell for a list of changes, which is empty if there are none.
pub(crate) fn write(changes: &[MetadataChange]) -> String {
    if changes.is_empty() {
        return String::new();
    }
    let entries = changes.iter().map(|change| (change.key.clone(), change.value.clone()));
    entries.collect::<serde_json::Value>().to_string()
}
