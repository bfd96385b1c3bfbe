//! Unique source ids, slugs and SKUs. Of equal slugs or SKUs, the first in the file stays as it is.

use std::collections::{HashMap, HashSet};

use catalogue_values::slug;
use sha2::{Digest, Sha256};

use crate::issue::{Report, quoted};
use crate::values::text::cut;
use crate::{IssueCode, Product, Variant};

/// Leaves room for a hash and a number.
const STEM_CHARS: usize = 230;
/// Length of the readable part of a SKU that is made from a name.
const READABLE_CHARS: usize = 40;

pub(crate) fn make_unique(products: &mut [Product], report: &Report) {
    remove_repeated_sources(products, report);
    let mut slugs = Names::new(products.iter().filter_map(|product| product.handle.as_ref()));
    let mut skus = Names::new(products.iter().flat_map(|product| &product.variants).map(|variant| &variant.sku));
    for Product { line, handle, name, variants, .. } in products {
        if let Some(handle) = handle
            && !slugs.claim(handle)
        {
            let free = slugs.free(cut(handle, STEM_CHARS).unwrap_or(handle));
            let message =
                format!("An earlier product has the slug {}, so this one gets {}.", quoted(handle), quoted(&free));
            report.notice(*line, IssueCode::SlugChanged, message);
            *handle = free;
        }
        let identity = handle.as_deref().or(name.as_deref()).unwrap_or_default();
        for variant in variants {
            if !variant.sku.is_empty() && skus.claim(&variant.sku) {
                continue;
            }
            let sku = skus.free(&generate_sku(identity, &variant.sku, variant));
            let message = match variant.sku.as_str() {
                "" => format!("The row has no SKU, so it gets {}.", quoted(&sku)),
                repeated => format!("Another row has the SKU {}, so this one gets {}.", quoted(repeated), quoted(&sku)),
            };
            report.notice(variant.line, IssueCode::SkuGenerated, message);
            (variant.sku, variant.sku_generated) = (sku, true);
        }
    }
}

/// The slug for a handle whose usual slug belongs to another product. It depends only on the handle.
pub fn distinct_slug(handle: &str) -> String {
    let stem = slug::from_name(handle);
    format!("{}-{}", cut(&stem, STEM_CHARS).unwrap_or(&stem), hex::encode(&Sha256::digest(handle)[..2]))
}

/// An id that several products have identifies none of them.
fn remove_repeated_sources(products: &mut [Product], report: &Report) {
    let mut seen = HashSet::new();
    let ids = products.iter().filter_map(|product| product.source.as_ref()).map(|source| &source.id);
    let repeated: HashSet<String> = ids.filter(|id| !seen.insert(*id)).cloned().collect();
    for product in products {
        if let Some(source) = product.source.take_if(|source| repeated.contains(&source.id)) {
            let message = format!("Another product has the ID {} too, so it is not used.", quoted(&source.id));
            report.notice(product.line, IssueCode::ValueIgnored, message);
        }
    }
}

/// Depends only on the product's slug or name, the option values and the written SKU, so that a later export gives the
/// same SKU. Changing this function makes re-imports create duplicates.
fn generate_sku(identity: &str, written: &str, variant: &Variant) -> String {
    let values = variant.options.iter().flatten().map(|option| option.value.as_str());
    let parts = [identity].into_iter().chain(values).collect::<Vec<&str>>().join("\n");
    let hash = hex::encode(&Sha256::digest(parts.as_bytes())[..4]);
    if written.is_empty() {
        let readable = slug::from_name(&parts);
        format!("{}-{hash}", cut(&readable, READABLE_CHARS).unwrap_or(&readable).trim_end_matches('-'))
    } else {
        format!("{}-{hash}", cut(written, STEM_CHARS).unwrap_or(written))
    }
}

/// The SKU that a variant of the product with this slug or name gets if its row has none.
pub fn generated_sku(identity: &str, variant: &Variant) -> String {
    generate_sku(identity, "", variant)
}

/// The names in a file. Generated names avoid those that later rows will claim.
struct Names {
    /// Written names that no row has claimed yet.
    unclaimed: HashSet<String>,
    claimed: HashSet<String>,
    last_numbers: HashMap<String, u32>,
}

impl Names {
    fn new<'a>(written: impl Iterator<Item = &'a String>) -> Self {
        Names { unclaimed: written.cloned().collect(), claimed: HashSet::new(), last_numbers: HashMap::new() }
    }

    /// Whether this is the first claim to a written name.
    fn claim(&mut self, name: &str) -> bool {
        self.unclaimed.take(name).is_some_and(|name| self.claimed.insert(name))
    }

    /// Claims the stem, or the stem with the next free number.
    fn free(&mut self, stem: &str) -> String {
        let mut name = stem.to_owned();
        while self.unclaimed.contains(&name) || !self.claimed.insert(name.clone()) {
            let number = self.last_numbers.entry(stem.to_owned()).or_insert(1);
            *number += 1;
            name = format!("{stem}-{number}");
        }
        name
    }
}
