//! Hand-picked related products, which a file names by their slugs.

use std::collections::HashMap;

use catalogue_files as file;
use domain::ProductGroupId;
use products::catalogue::model::entry::distinct;
use uuid::Uuid;

const MAX_RELATED: usize = 24;

/// Returns the ids for a file's new products by handle and by reference, if any has related ones: it can name one of a later batch.
/// The ids count up from the job's, so they are the same when the job resumes.
pub fn reserve_ids(products: &[file::Product], job: Uuid) -> HashMap<String, ProductGroupId> {
    if products.iter().flat_map(|product| &product.related).all(Vec::is_empty) {
        return HashMap::new();
    }
    let ids = (job.as_u128() + 1..).map(|id| ProductGroupId(Uuid::from_u128(id)));
    let keys =
        |product: &file::Product| product.handle.clone().into_iter().chain([file::Product::reference_to(product.line)]);
    products.iter().zip(ids).flat_map(|(product, id)| keys(product).map(move |key| (key, id))).collect()
}

/// Returns the ids of the slugs, and a notice about those that are left out.
pub fn resolve(
    slugs: &[String],
    find: impl Fn(&String) -> Option<ProductGroupId>,
) -> (Vec<ProductGroupId>, Option<String>) {
    let ids = distinct(slugs.iter().filter_map(&find).take(MAX_RELATED));
    let lost: Vec<_> =
        slugs.iter().filter(|slug| find(slug).is_none_or(|id| !ids.contains(&id))).take(MAX_RELATED).cloned().collect();
    let notice = format!(
        "Left out of the related products: {}. Name up to {MAX_RELATED} other products by their slugs.",
        lost.join(", ")
    );
    (ids, (!lost.is_empty()).then_some(notice))
}
