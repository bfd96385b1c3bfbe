//! GraphQL types for metadata.

use domain::{Metadata, MetadataChange, MetadataItem, UpdateMetadata};
use graphql::InputObject;

/// A change to one metadata entry. A list holds at most 50 entries and 8,192 characters of keys and values; the list
/// of a cart line or an order item holds 2,048. Each input of a line, and each custom field of orders, adds 2,100.
#[derive(Debug, Clone, InputObject)]
pub struct MetadataInput {
    /// The key: 1 to 100 characters.
    key: String,
    /// The new value, at most 2,000 characters. Null or absent removes the key.
    value: Option<String>,
}

/// Converts a list for a response.
pub fn items(metadata: &Metadata) -> Vec<MetadataItem> {
    metadata.items().to_vec()
}

/// Converts an optional input list. An absent list changes nothing.
pub fn changes(input: Option<Vec<MetadataInput>>) -> Vec<MetadataChange> {
    input.into_iter().flatten().map(|MetadataInput { key, value }| MetadataChange { key, value }).collect()
}

/// Converts the two input lists of a metadata mutation.
pub fn update(public: Option<Vec<MetadataInput>>, private: Option<Vec<MetadataInput>>) -> UpdateMetadata {
    UpdateMetadata { metadata: changes(public), private_metadata: changes(private) }
}
