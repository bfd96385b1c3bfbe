//! Metadata: key-value entries that integrations and storefronts attach to products, carts, orders and customers.

use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;

use graphql::InputObject;
use json::Json;
use postgres_types::private::BytesMut;
use postgres_types::{FromSql, IsNull, ToSql, Type, accepts, to_sql_checked};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{ProductId, rules};

/// One metadata entry.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct MetadataItem {
    /// The key, which is unique in its list.
    #[schema(examples("engraving"), min_length = 1, max_length = 100)]
    pub key: String,
    /// The value, as plain text.
    #[schema(examples("For Ada"), max_length = 2000)]
    pub value: String,
}

/// A change to one metadata entry. A list holds at most 50 entries and 8,192 characters of keys and values; the list of
/// a cart line or an order item holds 2,048. Each input of a line, and each custom field of orders, adds 2,100.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "MetadataInput")]
pub struct MetadataChange {
    /// The key: 1 to 100 characters.
    #[schema(examples("engraving"), min_length = 1, max_length = 100)]
    pub key: String,
    /// The new value, at most 2,000 characters. Null or absent removes the key.
    #[serde(default)]
    #[schema(examples("For Ada"), max_length = 2000)]
    pub value: Option<String>,
}

impl MetadataChange {
    /// Returns the change that sets `key` to `value`.
    pub fn set(key: impl Into<String>, value: impl Into<String>) -> Self {
        Self { key: key.into(), value: Some(value.into()) }
    }

    /// Returns the change that removes `key`.
    pub fn remove(key: impl Into<String>) -> Self {
        Self { key: key.into(), value: None }
    }
}

/// A list of metadata entries, sorted by key.
// In SQL it is the same list as `jsonb`, and NULL reads as the empty list.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema)]
pub struct Metadata(Vec<MetadataItem>);

impl graphql::Output for Metadata {
    const TYPE: graphql::description::Type = <[MetadataItem] as graphql::Output>::TYPE;
}

impl graphql::output::Resolve for Metadata {
    fn shape(&self) -> graphql::output::Shape<'_> {
        self.0.shape()
    }
}

/// A metadata change that breaks a limit.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{message}")]
pub struct MetadataError {
    /// Path of the field in the request, e.g. `metadata[2].key`.
    pub field: String,
    /// The broken rule.
    pub message: String,
}

impl Metadata {
    /// Maximum number of entries in a list.
    pub const MAX_ENTRIES: usize = 50;
    /// Maximum number of changes in a request: enough to replace every entry.
    pub const MAX_CHANGES: usize = 2 * Self::MAX_ENTRIES;
    /// Maximum length of a key.
    pub const MAX_KEY_CHARS: usize = 100;
    /// Maximum length of a value.
    pub const MAX_VALUE_CHARS: usize = 2000;
    /// Maximum length of a list's keys and values together.
    pub const MAX_CHARS: usize = 8192;

    /// [`Self::MAX_CHARS`] for a cart or an order, plus room for a full value of each custom field.
    pub const fn order_limit(fields: usize) -> usize {
        Self::MAX_CHARS + fields * (Self::MAX_KEY_CHARS + Self::MAX_VALUE_CHARS)
    }

    /// [`Self::MAX_CHARS`] for a cart line or an order item: 2,048, plus room for a full value of each input.
    pub const fn line_limit(inputs: usize) -> usize {
        2048 + inputs * (Self::MAX_KEY_CHARS + Self::MAX_VALUE_CHARS)
    }

    /// Returns the length of the keys and values together.
    pub fn length(&self) -> usize {
        self.0.iter().map(|item| rules::length(&item.key) + rules::length(&item.value)).sum()
    }

    /// Returns whether the list has no entries.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the list unless it is empty, for a nullable column.
    pub fn non_empty(&self) -> Option<&Metadata> {
        (!self.is_empty()).then_some(self)
    }

    /// Returns the entries, sorted by key.
    pub fn items(&self) -> &[MetadataItem] {
        &self.0
    }

    /// Returns the value of `key`.
    pub fn get(&self, key: &str) -> Option<&str> {
        self.0.iter().find(|item| item.key == key).map(|item| item.value.as_str())
    }

    /// Returns whether both lists have the same entries, apart from those with an empty value.
    pub fn is_equivalent(&self, other: &Metadata) -> bool {
        let is_filled = |item: &&MetadataItem| !item.value.is_empty();
        self.0.iter().filter(is_filled).eq(other.0.iter().filter(is_filled))
    }

    /// Returns this list with `changes` merged in. Errors name `field`, the request field that holds the changes.
    pub fn apply(&self, field: &str, changes: &[MetadataChange]) -> Result<Metadata, MetadataError> {
        self.apply_within(field, changes, Self::MAX_CHARS)
    }

    /// Like [`Self::apply`], with another limit of the total length. A list that is over it may shrink.
    pub fn apply_within(
        &self,
        field: &str,
        changes: &[MetadataChange],
        max_chars: usize,
    ) -> Result<Metadata, MetadataError> {
        check(field, changes)?;
        let kept = self.0.iter().filter(|item| changes.iter().all(|change| change.key != item.key));
        let kept = kept.map(|item| (item.key.as_str(), item.value.as_str()));
        let set = changes.iter().filter_map(|change| Some((change.key.as_str(), change.value.as_deref()?)));
        let merged: Metadata = kept.chain(set).collect();
        let invalid = |message: String| Err(MetadataError { field: field.to_owned(), message });
        if merged.0.len() > Self::MAX_ENTRIES {
            return invalid(format!("must have at most {} entries", Self::MAX_ENTRIES));
        }
        if merged.length() > max_chars.max(self.length()) {
            return invalid(format!("keys and values must be at most {max_chars} characters in total"));
        }
        Ok(merged)
    }
}

/// Checks the rules that do not depend on the stored list.
fn check(field: &str, changes: &[MetadataChange]) -> Result<(), MetadataError> {
    if changes.len() > Metadata::MAX_CHANGES {
        let message = format!("must have at most {} changes", Metadata::MAX_CHANGES);
        return Err(MetadataError { field: field.to_owned(), message });
    }
    let mut seen = BTreeSet::new();
    for (index, change) in changes.iter().enumerate() {
        let value = change.value.as_deref().unwrap_or_default();
        let (part, message) = if !(1..=Metadata::MAX_KEY_CHARS).contains(&change.key.chars().count()) {
            ("key", format!("must be 1 to {} characters", Metadata::MAX_KEY_CHARS))
        } else if change.key.contains('\0') {
            ("key", "must not contain a NUL character".to_owned())
        } else if !seen.insert(change.key.as_str()) {
            ("key", "must not appear twice".to_owned())
        } else if rules::length(value) > Metadata::MAX_VALUE_CHARS {
            ("value", format!("must be at most {} characters", Metadata::MAX_VALUE_CHARS))
        } else if value.contains('\0') {
            ("value", "must not contain a NUL character".to_owned())
        } else {
            continue;
        };
        return Err(MetadataError { field: format!("{field}[{index}].{part}"), message });
    }
    Ok(())
}

/// Sorts the pairs, and keeps the last value of each key. Does not check the limits.
impl<K: Into<String>, V: Into<String>> FromIterator<(K, V)> for Metadata {
    fn from_iter<I: IntoIterator<Item = (K, V)>>(pairs: I) -> Self {
        let sorted: BTreeMap<String, String> =
            pairs.into_iter().map(|(key, value)| (key.into(), value.into())).collect();
        Metadata(sorted.into_iter().map(|(key, value)| MetadataItem { key, value }).collect())
    }
}

impl ToSql for Metadata {
    fn to_sql(&self, ty: &Type, out: &mut BytesMut) -> Result<IsNull, Box<dyn Error + Sync + Send>> {
        Json(self).to_sql(ty, out)
    }

    accepts!(JSON, JSONB);
    to_sql_checked!();
}

impl<'a> FromSql<'a> for Metadata {
    fn from_sql(ty: &Type, raw: &'a [u8]) -> Result<Self, Box<dyn Error + Sync + Send>> {
        Json::<Metadata>::from_sql(ty, raw).map(|json| json.0)
    }

    fn from_sql_null(_: &Type) -> Result<Self, Box<dyn Error + Sync + Send>> {
        Ok(Metadata::default())
    }

    accepts!(JSON, JSONB);
}

/// The public or the private lists of a cart or an order, and of its lines.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct MetadataWithLines {
    /// The list of the cart or order itself.
    pub entries: Metadata,
    /// The lines that have metadata.
    pub lines: Vec<LineMetadata>,
}

/// The metadata of one cart line or order item.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct LineMetadata {
    /// The line's `line_key` if it has one, and otherwise the id of its product.
    pub product_id: ProductId,
    /// The line's list.
    pub entries: Metadata,
}

impl MetadataWithLines {
    /// Returns whether no list has an entry.
    pub fn is_empty(&self) -> bool {
        self.entries.is_empty() && self.lines.is_empty()
    }

    /// Returns the list of a line, unless it is empty.
    pub fn line(&self, line_key: ProductId) -> Option<&Metadata> {
        self.lines.iter().find(|line| line.product_id == line_key).map(|line| &line.entries)
    }

    /// Replaces the list of a line.
    pub fn set_line(&mut self, line_key: ProductId, entries: Metadata) {
        self.lines.retain(|line| line.product_id != line_key);
        if !entries.is_empty() {
            self.lines.push(LineMetadata { product_id: line_key, entries });
        }
    }
}

/// Request to change an object's metadata. Keys that it does not name keep their values.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct UpdateMetadata {
    /// Changes to the public list. Keys that are not named keep their values.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 100)]
    pub metadata: Vec<MetadataChange>,
    /// Changes to the private list, which shoppers can neither read nor change (CUSTOMERS_WRITE, or CATALOGUE_WRITE for
    /// a product). Other keys keep their values.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 100)]
    pub private_metadata: Vec<MetadataChange>,
}

impl UpdateMetadata {
    /// Returns the public and the private list after this update. Each may have at most `max_chars`.
    pub fn apply(
        &self,
        public: &Metadata,
        private: &Metadata,
        max_chars: usize,
    ) -> Result<(Metadata, Metadata), MetadataError> {
        Ok((
            public.apply_within("metadata", &self.metadata, max_chars)?,
            private.apply_within("private_metadata", &self.private_metadata, max_chars)?,
        ))
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn changes_merge_into_a_sorted_list() {
        let before = Metadata::from_iter([("note", "Hello"), ("gift", "yes"), ("wrap", "red")]);
        let changes = [MetadataChange::set("note", ""), MetadataChange::remove("wrap"), MetadataChange::set("a", "1")];
        let after = serde_json::to_value(before.apply("metadata", &changes).unwrap()).unwrap();
        let entry = |key: &str, value: &str| json!({ "key": key, "value": value });
        assert_eq!(after, json!([entry("a", "1"), entry("gift", "yes"), entry("note", "")]));
    }

    #[test]
    fn an_invalid_change_names_its_field() {
        let set = |key: &str, value: &str| MetadataChange::set(key, value);
        let many = |count: usize, value: &str| (0..count).map(|n| set(&n.to_string(), value)).collect::<Vec<_>>();
        for (changes, field) in [
            (vec![set("", "x")], "metadata[0].key"),
            (vec![set(&"k".repeat(101), "x")], "metadata[0].key"),
            (vec![set("a\0", "x")], "metadata[0].key"),
            (vec![set("a", "x"), MetadataChange::remove("a")], "metadata[1].key"),
            (vec![set("a", &"v".repeat(2001))], "metadata[0].value"),
            (vec![set("a", "\0")], "metadata[0].value"),
            (many(51, "x"), "metadata"),
            (many(5, &"v".repeat(2000)), "metadata"),
        ] {
            assert_eq!(Metadata::default().apply("metadata", &changes).unwrap_err().field, field);
        }
        assert!(Metadata::default().apply("metadata", &[set(&"ü".repeat(100), &"ü".repeat(2000))]).is_ok());
    }

    #[test]
    fn every_input_can_be_filled_in_any_script() {
        let fits = |inputs, count: usize, value: &str| {
            let changes = Vec::from_iter((0..count).map(|n| MetadataChange::set(n.to_string(), value)));
            Metadata::default().apply_within("metadata", &changes, Metadata::line_limit(inputs)).is_ok()
        };
        for text in ["ж".repeat(2000), "彫".repeat(2000), "a\r\n".repeat(1000)] {
            assert_eq!([fits(0, 1, &text), fits(0, 2, &text), fits(20, 20, &text)], [true, false, true]);
        }
    }

    #[test]
    fn the_limits_apply_to_the_merged_list() {
        let full: Metadata = (0..50).map(|n| (n.to_string(), "x")).collect();
        assert!(full.apply("metadata", &[MetadataChange::set("new", "x")]).is_err());
        assert!(full.apply("metadata", &[MetadataChange::set("new", "x"), MetadataChange::remove("0")]).is_ok());
    }
}
