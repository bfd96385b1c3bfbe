//! GraphQL types for metadata.

use domain::{Metadata, MetadataItem};

/// Converts a list for a response.
pub fn items(metadata: &Metadata) -> Vec<MetadataItem> {
    metadata.items().to_vec()
}
