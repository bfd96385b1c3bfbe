//! Columns of custom fields: Prost's `Label (field.TYPE.KEY)` and Shopify's `Label (product.metafields.KEY)`.

use std::collections::BTreeSet;

use catalogue_values::html::has_markup;
use domain::{FieldLimits, FieldType};
use serde_json::json;
use shop_settings::{FieldDefinition, FieldOwner};
use spreadsheets::Record;

use crate::values::is_any;

/// Shopify's namespaces that describe a product. The others can hold confidential data of apps.
const VISIBLE: [&str; 5] = ["custom.", "my_fields.", "descriptors.", "facts.", "shopify."];

pub(crate) struct FieldColumn {
    pub position: usize,
    /// The shop's definition, or else a new one.
    pub field: FieldDefinition,
    /// Whether an empty cell stands for the product's first value.
    pub is_shared: bool,
    /// Whether the values become private metadata, without a definition.
    pub is_private: bool,
}

/// The heading in an export.
pub(crate) fn heading(field: &FieldDefinition) -> String {
    let prefix = if field.visible { "field" } else { "hidden_field" };
    format!("{} ({prefix}.{}.{})", field.label, json!(field.kind).as_str().unwrap_or_default(), field.key)
}

/// Recognises a heading, which can also be the key or label of a `known` field. An empty column defines no field.
pub(super) fn column(
    heading: &str,
    position: usize,
    rows: &[Record<'_>],
    known: &[FieldDefinition],
) -> Option<FieldColumn> {
    let is_named =
        |field: &&FieldDefinition| field.key == heading || field.label.to_lowercase() == heading.to_lowercase();
    if let Some(field) = known.iter().find(is_named) {
        return Some(FieldColumn { position, field: field.clone(), is_shared: true, is_private: false });
    }
    let prefixes = ["product.metafields.", "variant.metafields.", "field.", "hidden_field."];
    let lower = heading.to_ascii_lowercase();
    // A heading whose case has been changed names the key in lower case.
    let keyed = if prefixes.iter().any(|prefix| heading.contains(prefix)) { heading } else { &lower };
    let (prefix, (label, path)) = prefixes.into_iter().find_map(|prefix| {
        let bare = keyed.strip_prefix(prefix).map(|path| ("", path));
        Some((prefix, bare.or_else(|| keyed.strip_suffix(')')?.split_once(&format!("({prefix}")))?))
    })?;
    let label = &heading[..label.len()];
    let values: BTreeSet<&str> = rows.iter().filter_map(|row| Some(row.cell(position)?.text)).collect();
    let (kind, key, visible) = if prefix.ends_with("metafields.") {
        (guess_type(&values), path, VISIBLE.iter().any(|namespace| path.starts_with(namespace)))
    } else {
        let (kind, key) = path.split_once('.')?;
        (json::from_value(json!(kind)).ok()?, key, prefix == "field.")
    };
    let field = known.iter().find(|field| field.key == key).cloned().or_else(|| {
        let label = Some(label.trim()).filter(|label| !label.is_empty()).unwrap_or(key);
        let mut new = FieldDefinition { visible, ..FieldDefinition::new(FieldOwner::Product, key, kind, label) };
        new.limits.choices.extend(values.iter().filter(|_| kind == FieldType::Choice).map(|&value| value.to_owned()));
        if new.check().is_err() {
            new.limits.choices.clear();
        }
        (!values.is_empty() && new.check().is_ok()).then_some(new)
    })?;
    let is_private = !visible && prefix.ends_with("metafields.") && !known.contains(&field);
    Some(FieldColumn { position, field, is_private, is_shared: prefix.starts_with("product.") })
}

/// Digits stay text, because they can be a year or a code.
fn guess_type(values: &BTreeSet<&str>) -> FieldType {
    if values.iter().all(|value| is_any(value, &["true", "false"])) {
        FieldType::Boolean
    } else if values.iter().all(|value| FieldType::Date.check(&FieldLimits::default(), value).is_ok()) {
        FieldType::Date
    } else if values.iter().any(|value| has_markup(value)) {
        FieldType::RichText
    } else {
        FieldType::Text
    }
}
