//! Custom fields of products. Their values are the public metadata of each variant.

use domain::{FieldType, Metadata};
use products_client::Product;
use shop_settings::{FieldDefinition, FieldOwner, Shop};

/// Returns the keys of the product fields that pass a test.
pub fn keys(shop: &Shop, test: fn(&FieldDefinition) -> bool) -> Vec<String> {
    shop.fields_of(FieldOwner::Product).filter(|field| test(field)).map(|field| field.key.clone()).collect()
}

/// Whether the field's values are translated once for all products, like tags, because a filter lists them.
pub fn has_shared_texts(field: &FieldDefinition) -> bool {
    field.filterable && field.kind == FieldType::Text
}

/// Returns the metadata that a new variant starts with: the field values on which all its siblings agree.
pub fn inherited(shop: &Shop, siblings: &[Product]) -> Metadata {
    let shared = shop.fields_of(FieldOwner::Product).filter_map(|FieldDefinition { key, .. }| {
        let value = siblings.first()?.metadata.get(key)?;
        siblings.iter().all(|sibling| sibling.metadata.get(key) == Some(value)).then_some((key, value))
    });
    shared.collect()
}
