//! Metadata, written as a JSON object such as `{"isbn": "123"}`.

use std::collections::BTreeMap;

use events::MetadataChange;

use super::ignore;
use crate::columns::Column;
use crate::sheet::Row;

/// The changes in a cell. As in the API, `null` removes a key, and keys that the cell does not name stay.
pub(crate) fn read(row: Row<'_>, column: Column) -> Vec<MetadataChange> {
    let Some(text) = row.get(column) else { return Vec::new() };
    let Ok(entries) = serde_json::from_str::<BTreeMap<String, Option<String>>>(text) else {
        ignore(row, column, "is not a JSON object of texts, such as {\"isbn\": \"123\"}.");
        return Vec::new();
    };
    entries.into_iter().map(|(key, value)| MetadataChange { key, value }).collect()
}

/// The cell for a list of changes, which is empty if there are none.
pub(crate) fn write(changes: &[MetadataChange]) -> String {
    if changes.is_empty() {
        return String::new();
    }
    let entries = changes.iter().map(|change| (change.key.clone(), change.value.clone()));
    entries.collect::<serde_json::Value>().to_string()
}
