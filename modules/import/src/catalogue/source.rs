//! The steps before and after the batches of a WooCommerce shop's products. Repeating any of them changes nothing.

use std::collections::HashSet;
use std::sync::{Arc, PoisonError};

use catalogue_files::{self as file, Catalogue, Issue, IssueCode, Severity};
use database::Transaction;
use domain::{CategoryId, CorrelationId, ProductGroupId, ProductId};
use products::importing;
use service::Error;

use super::{BATCH_VARIANTS, Run, apply, next_batch};
use crate::batch::{Context, Progress, Stop};
use crate::model::images::{self, Download};
use crate::model::links::Substitute;
use crate::model::plan::{self, Rules};
use crate::model::report::Report;
use crate::model::source_categories::{self, Change, Known};
use crate::model::withdrawal;
use crate::repository::snapshot::{self, Pass};
use crate::repository::{downloads, sources};

async fn read_categories(context: &Context, categories: &[file::Category]) -> Result<Known, Error> {
    if categories.is_empty() {
        return Ok(Known::default());
    }
    let categories = categories.to_vec();
    context.database.write_batch(move |tx| Box::pin(async move { sources::categories(tx, &categories).await })).await
}

/// Adds notices about the categories that change. Returns the number of their images that are not stored yet.
pub async fn preview_categories(context: &Context, catalogue: &mut Catalogue) -> Result<u32, Error> {
    let known = read_categories(context, &catalogue.categories).await?;
    catalogue.issues.extend(source_categories::follow(&catalogue.categories, &known).notices.into_iter().map(notice));
    let images = catalogue.categories.iter().flat_map(images::of_category);
    Ok(images.filter(|url| context.options.download_images && !known.images.has(url)).count() as u32)
}

/// Gives the file the paths that its categories have in the shop.
pub async fn translate_categories(context: &Context, catalogue: &mut Catalogue) -> Result<(), Error> {
    let known = read_categories(context, &catalogue.categories).await?;
    source_categories::follow(&catalogue.categories, &known).translate(catalogue);
    Ok(())
}

/// Renames and moves categories, and sets their images. Returns notices about those that the shop's tree refuses.
pub async fn follow_categories(context: &Arc<Context>, categories: &[file::Category]) -> Result<Vec<Issue>, Stop> {
    let (known, mut refusals) = (read_categories(context, categories).await?, Vec::new());
    for change in source_categories::follow(categories, &known).changes {
        let (name, shared) = (change.source.name.clone(), Arc::clone(context));
        let work = context.database.write(move |tx| {
            Box::pin(async move {
                shared.hold(tx).await?;
                importing::lock_category_tree(tx).await?;
                if sources::record_followed(tx, &change).await? {
                    let Change { category, update, .. } = change;
                    shared.products.edit_category(tx, category.id, update).await?;
                }
                Ok::<_, Stop>(())
            })
        });
        match work.await {
            Err(Stop::Failed(error)) if error.status.is_client_error() => {
                refusals.push(notice(format!("The category \"{name}\" cannot be changed: {}.", error.message)));
            }
            result => result?,
        }
    }
    Ok(refusals)
}

/// Queues the images of categories that are not stored yet.
pub async fn queue_images(
    tx: &Transaction,
    context: &Context,
    all: &[(CategoryId, &file::Category)],
) -> Result<(), Error> {
    let mut wanted = Vec::new();
    for (id, category) in all {
        wanted.extend(images::of_category(category).into_iter().map(|url| Download {
            group_id: ProductGroupId(id.0),
            line: 0,
            url,
        }));
    }
    let urls: Vec<&String> = wanted.iter().map(|download| &download.url).collect();
    let stored = downloads::stored(tx, urls.into_iter()).await?;
    sources::replace_images(tx, &Vec::from_iter(all.iter().map(|(id, _)| id.0)), &stored).await?;
    wanted.retain(|download| !stored.has(&download.url));
    downloads::queue(tx, context.lease.import_id, &wanted).await
}

/// Deletes variants of locked products, in such a way that they can return.
pub async fn delete_variants(
    tx: &Transaction,
    context: &Context,
    all: &[(ProductGroupId, ProductId)],
) -> Result<(), Error> {
    for (group, id) in all {
        context.products.delete_variants(tx, *group, &[*id], &context.author.actor).await?;
        sources::forget(tx, &[*id]).await?;
    }
    Ok(())
}

fn notice(message: String) -> Issue {
    Issue { line: 0, severity: Severity::Notice, code: IssueCode::CheckValues, message, product: None }
}

/// Finds the products that others refer to, and drops the references to those that cannot be imported.
pub async fn find_referenced(
    context: &Context,
    products: &mut [file::Product],
    rules: &mut Rules,
) -> Result<(), Error> {
    let named: HashSet<&String> = products.iter().flat_map(|product| &product.related).flatten().collect();
    let referenced: Vec<_> =
        products.iter().filter(|product| named.contains(&file::Product::reference_to(product.line))).cloned().collect();
    let mut referenced = referenced.into_iter();
    while let Some(batch) = next_batch(&mut referenced) {
        let shared = Arc::clone(&batch);
        let load = context
            .database
            .write_batch(move |tx| Box::pin(async move { snapshot::load(tx, &shared, Pass::Preview).await }));
        let snapshot = load.await?;
        plan::find_referenced(&batch, &snapshot, rules);
    }
    for related in products.iter_mut().flat_map(|product| &mut product.related) {
        related.retain(|reference| rules.referenced.get(reference) != Some(&None));
    }
    Ok(())
}

/// Stores the old URLs that have no page of their own.
pub async fn add_substitutes(context: &Context, urls: Vec<(String, Substitute)>) -> Result<(), Error> {
    let work = context.database.write_batch(move |tx| {
        Box::pin(async move {
            let tree = sources::categories(tx, &[]).await?.tree;
            let rows = Vec::from_iter(urls.iter().map(|(path, substitute)| match substitute {
                Substitute::Page(target) => (path.as_str(), None, Some(target.as_str())),
                Substitute::Category(names) => {
                    let id = tree.find(names);
                    (path.as_str(), id, id.is_none().then_some("/products"))
                }
            }));
            sources::store_substitutes(tx, &rows).await
        })
    });
    work.await
}

impl Run {
    /// Unpublishes the variants that the source no longer sells. The job's position counts on after the `products`.
    pub(super) async fn withdraw(self: &Arc<Self>, mut progress: Progress, products: usize) -> Result<Progress, Stop> {
        let offer = &self.rules.offer;
        if !offer.has_evidence() {
            return Ok(progress);
        }
        let db = self.context.database.write_autocommit().await?;
        let mut found = sources::published(&db, |last| offer.withdraws(last).is_some()).await?;
        drop(db);
        for id in &self.carried.lock().unwrap_or_else(PoisonError::into_inner).followed {
            found.remove(id);
        }
        // An import that resumes no longer finds those that it has unpublished.
        let done = if self.context.pass == Pass::Preview { progress.position.saturating_sub(products) } else { 0 };
        for batch in Vec::from_iter(found.into_iter().skip(done)).chunks(BATCH_VARIANTS) {
            let (run, position, mut report) =
                (Arc::clone(self), progress.position + batch.len(), Report::after(progress.summary));
            let (ids, groups): (HashSet<ProductId>, _) = batch.iter().copied().unzip();
            let work = self.context.database.write_batch(move |tx| {
                Box::pin(async move {
                    run.context.hold(tx).await?;
                    let snapshot = snapshot::load_by_ids(tx, groups, run.context.pass).await?;
                    let plan = withdrawal::plan(&ids, &snapshot, &run.rules, &mut report);
                    if run.context.pass == Pass::Import {
                        apply(tx, &plan, &run.context, Vec::new(), CorrelationId::new()).await?;
                    }
                    run.context.save(tx, position, report).await
                })
            });
            progress = work.await?;
        }
        Ok(progress)
    }
}
