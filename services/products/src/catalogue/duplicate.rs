//! The transaction that duplicates a product with all its variants.

mod model;

use database::Transaction;
use domain::{Metadata, ProductGroupId, ProductId, StockLine};
use products_client::{Product, UpdateGroup};
use service::Error;

use crate::catalogue::editor::{Editor, use_categories};
use crate::catalogue::model::entry::{EventVersion, distinct};
use crate::catalogue::model::presentation::Presentation;
use crate::catalogue::model::variants::{Group, Visibility, no_group};
use crate::catalogue::repository::{batch, groups, metadata};
use crate::prices::costs::repository as costs;

/// Creates the duplicate, and returns its first variant.
pub async fn create(
    tx: &Transaction,
    editor: Editor,
    source_id: ProductGroupId,
    name: String,
    version: EventVersion,
) -> Result<Product, Error> {
    // Categories are locked before groups, so the variants are read twice.
    let categories = groups::variants(tx, source_id).await?.into_iter().flat_map(|variant| variant.category_ids);
    let categories = distinct(categories);
    use_categories(tx, "id", &categories).await?;
    groups::lock(tx, &[source_id]).await?;
    let source = groups::summaries(tx, &[source_id], Visibility::All).await?.pop().ok_or_else(no_group)?;
    let originals = groups::variants(tx, source_id).await?;

    let mut ids: Vec<ProductId> = originals.iter().map(|_| ProductId::new()).collect();
    // Variants are listed by id, and a group has the id of its first.
    ids.sort_unstable();
    let id = ProductGroupId(ids.first().ok_or_else(no_group)?.0);
    let group = groups::create(tx, id, &name).await?;
    // Two pages should not have the same texts for search engines.
    let presentation = Presentation {
        image_alts: source.image_alts,
        swatches: source.swatches,
        related_ids: source.related_ids,
        ..Presentation::default()
    };
    let group = Group { description_html: source.description_html, images: source.images, presentation, ..group };
    let mut variants: Vec<Product> =
        originals.iter().zip(ids).map(|(original, id)| model::variant(original, id, &group)).collect();
    for (variant, sku) in variants.iter_mut().zip(free_skus(tx, &originals).await?.unwrap_or_default()) {
        variant.sku = sku;
    }
    let safety = UpdateGroup {
        manufacturer: Some(source.manufacturer),
        safety_information: Some(source.safety_information),
        ..UpdateGroup::default()
    };

    groups::update(tx, &[group]).await?;
    groups::set_safety(tx, id, &safety).await?;
    batch::insert(tx, &variants).await?;
    for variant in &variants {
        if let Some(public) = variant.metadata.non_empty() {
            metadata::set(tx, variant.id, public, &Metadata::default()).await?;
        }
    }
    for (original, variant) in originals.iter().zip(&variants).filter(|(original, _)| original.rules.download) {
        crate::media::files::duplicate(tx, original.id, variant.id).await?;
    }
    for variant in variants.iter().filter(|variant| !variant.components.is_empty()) {
        let parts = variant.components.iter().map(|it| StockLine { product_id: it.product_id, quantity: it.quantity });
        crate::stock::bundles::repository::set(tx, variant.id, &Vec::from_iter(parts)).await?;
    }
    let original_ids = Vec::from_iter(originals.iter().map(|original| original.id));
    let stored = costs::current(tx, &original_ids).await?;
    let copied = Vec::from_iter(variants.iter().zip(&original_ids).map(|(new, id)| (new.id, stored.get(id).copied())));
    costs::set(tx, &copied).await?;
    let created = groups::variants(tx, id).await?;
    editor.record_created(tx, &created, version).await?;
    created.into_iter().next().ok_or_else(no_group)
}

/// Finds the first numbered SKUs that are all free. The unique index rejects one that is taken meanwhile.
async fn free_skus(tx: &Transaction, originals: &[Product]) -> Result<Option<Vec<String>>, Error> {
    for number in 1..=model::MAX_SKU_NUMBER {
        let Some(skus) = model::numbered_skus(originals, number) else { break };
        if crate::catalogue::sync::repository::find(tx, &skus).await?.is_empty() {
            return Ok(Some(skus));
        }
    }
    Ok(None)
}
