//! Custom fields in an import: their definitions, and a row's values.

use catalogue_files::{self as file, Catalogue, Issue, IssueCode, Severity};
use events::{Metadata, MetadataError};
use shop_settings::{FieldDefinition, FieldOwner, Shop};

/// Returns the file's fields that the shop lacks, up to `limit` in the shop. Adds a notice about each.
pub fn missing(catalogue: &mut Catalogue, shop: &Shop, limit: usize) -> Vec<FieldDefinition> {
    let mut new = Vec::new();
    for field in catalogue.fields.iter().filter(|field| shop.field(field.owner, &field.key).is_none()) {
        let has_room = shop.fields_of(field.owner).count() + new.len() < limit;
        let outcome = match (has_room, field.visible) {
            (true, true) => "is added, and shown on product pages",
            (true, false) => "is added, but not shown on product pages",
            (false, _) => "cannot be added, so it is imported as metadata",
        };
        let message = format!("The field \"{}\" ({}) {outcome}. Its values are public.", field.label, field.key);
        catalogue.issues.push(Issue { line: 1, severity: Severity::Notice, code: IssueCode::CheckValues, message });
        new.extend(has_room.then(|| field.clone()));
    }
    new
}

/// Returns a variant's public metadata after a row. A field's value that is too large is left out, with a notice.
pub fn apply(
    before: &Metadata,
    row: &file::Variant,
    shop: &Shop,
    notices: &mut Vec<String>,
) -> Result<Metadata, MetadataError> {
    let mut after = before.apply("metadata", &row.metadata)?;
    for change in &row.fields {
        if after.get(&change.key) != change.value.as_deref() && row.metadata.iter().all(|other| other.key != change.key)
        {
            match after.apply("metadata", std::slice::from_ref(change)) {
                Ok(changed) => after = changed,
                Err(error) => notices.push(format!("The field {} is left out: {error}.", change.key)),
            }
        }
    }
    let checked =
        [&row.fields, &row.metadata].map(|changes| shop.check_fields(FieldOwner::Product, "", before, changes));
    match checked.into_iter().find_map(Result::err) {
        Some(error) => Err(MetadataError { field: "The field".to_owned(), ..error }),
        None => Ok(after),
    }
}
