//! The fields and SKUs of a duplicate's variants.

use std::collections::HashSet;

use domain::ProductId;
use products_client::{MAX_LABEL_CHARS, Product};

use crate::catalogue::model::variants::{Group, variant_name};

/// Highest number that is tried in a SKU.
pub const MAX_SKU_NUMBER: usize = 20;

/// A draft without stock or barcode. Its SKU ends in its id, for the case that no numbered SKU is free.
pub fn variant(original: &Product, id: ProductId, group: &Group) -> Product {
    Product {
        id,
        group_id: group.id,
        name: variant_name(&group.name, &original.options),
        sku: suffixed(&original.sku, &format!("-{id}")),
        draft: true,
        stock_quantity: 0,
        barcode: None,
        ..original.clone()
    }
}

/// The SKUs with `-COPY`, `-COPY-2` and so on; `None` if shortening makes two of them equal.
pub fn numbered_skus(originals: &[Product], number: usize) -> Option<Vec<String>> {
    let suffix = if number == 1 { "-COPY".to_owned() } else { format!("-COPY-{number}") };
    let skus: Vec<String> = originals.iter().map(|original| suffixed(&original.sku, &suffix)).collect();
    let are_distinct = skus.iter().collect::<HashSet<_>>().len() == skus.len();
    are_distinct.then_some(skus)
}

fn suffixed(sku: &str, suffix: &str) -> String {
    sku.chars().take(MAX_LABEL_CHARS - suffix.len()).chain(suffix.chars()).collect()
}
