//! Custom fields in an import: their definitions, and a row's values.

use catalogue_files::{Catalogue, Issue, IssueCode, Severity};
use domain::{Metadata, MetadataChange, MetadataError};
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
        catalogue.issues.push(Issue {
            line: 1,
            severity: Severity::Notice,
            code: IssueCode::CheckValues,
            message,
            product: None,
        });
        new.extend(has_room.then(|| field.clone()));
    }
    new
}

/// Returns the list `name` after a row's JSON cell and columns. A column's value that is too large is left out, with a notice.
pub fn apply(
    before: &Metadata,
    name: &str,
    [cell, columns]: [&[MetadataChange]; 2],
    shop: &Shop,
    notices: &mut Vec<String>,
) -> Result<Metadata, MetadataError> {
    let mut after = before.apply(name, cell)?;
    for change in columns {
        if after.get(&change.key) != change.value.as_deref() && cell.iter().all(|other| other.key != change.key) {
            match after.apply(name, std::slice::from_ref(change)) {
                Ok(changed) => after = changed,
                Err(error) => notices.push(format!("The field {} is left out: {error}.", change.key)),
            }
        }
    }
    let checked = [columns, cell].map(|changes| shop.check_fields(FieldOwner::Product, "", before, changes));
    match checked.into_iter().find_map(Result::err) {
        Some(error) => Err(MetadataError { field: "The field".to_owned(), ..error }),
        None => Ok(after),
    }
}
