//! One pass over a file of products. A batch, its events, its report entries and the job's position commit together.

mod source;

use std::sync::{Arc, Mutex, PoisonError};

use catalogue_files::{self as file, Catalogue};
use database::{Transaction, outbox};
use domain::{CorrelationId, Metadata, ProductId};
use events::Draft;
use products::catalogue::model::entry;
use products::importing::{self, Change, stockroom};
use products_client::bundles::NewComponent;
use products_client::stockroom::StockMovementKind;
use service::Error;
use shop_settings::Shop;

use super::Imports;
use super::batch::{Context, Progress, Stop, is_transient};
use super::model::fields;
use super::model::links;
use super::model::plan::{self, Carried, Plan, Rules};
use super::model::report::Report;
use super::repository::leases::Job;
use super::repository::snapshot::{self, Pass};
use super::repository::{downloads, history, shop, sources, writes};

/// Variants per transaction. An order for one of them waits until the batch commits. A product is never split.
const BATCH_VARIANTS: usize = 500;
const BATCH_CATEGORIES: usize = 500;

struct Run {
    context: Arc<Context>,
    rules: Rules,
    carried: Mutex<Carried>,
}

/// Previews or imports the products, from the job's position to the end.
pub async fn run(imports: &Imports, job: &Job, mut catalogue: Catalogue) -> Result<(), Stop> {
    let shop = imports.shop.get();
    // Without the other services, no field can be defined.
    let limit = imports.owners.get().map_or(0, |_| Metadata::MAX_ENTRIES);
    let new_fields = fields::missing(&mut catalogue, &shop, limit);
    let shop = Shop { fields: shop.fields.iter().chain(&new_fields).cloned().collect(), ..Shop::clone(&shop) };
    let db = imports.database.read().await?;
    let (lists, count) = super::repository::sales::lists(&db).await?;
    super::model::sales::limit(&mut catalogue, &lists, count);
    if catalogue.format == file::Format::Shopify {
        let holders = history::handle_holders(&db, &links::possible_slugs(&catalogue.products)).await?;
        links::keep_handles_apart(&mut catalogue, &holders);
        // Shopify lists the newest product first.
        catalogue.products.reverse();
    }
    drop(db);
    // A bundle needs its components.
    catalogue.products.sort_by_key(|product| product.variants.iter().any(|row| row.components.value().is_some()));
    let (context, mut report) = (Context::new(imports, job), Report::of_file(&catalogue));
    report.summary.images += source::preview_categories(&context, &mut catalogue).await?;
    let mut progress = context.begin(job, report, std::mem::take(&mut catalogue.issues)).await?;
    let in_source = catalogue.categories.clone();
    if context.pass == Pass::Import {
        // A new category may take the name that another gives up. The second call reports the refusals.
        source::follow_categories(&context, &in_source).await?;
    }
    source::translate_categories(&context, &mut catalogue).await?;
    let mut rules = Rules::new(&catalogue, &job.import, shop);
    source::find_referenced(&context, &mut catalogue.products, &mut rules).await?;
    let run = Arc::new(Run { context, rules, carried: Mutex::default() });
    let (count, substitutes) = (catalogue.products.len(), Vec::from_iter(links::substitutes(&catalogue)));
    if run.context.pass == Pass::Import && !new_fields.is_empty() {
        imports.define_fields(new_fields).await?;
    }
    let mut products = catalogue.products.into_iter().skip(progress.position);
    while let Some(batch) = next_batch(&mut products) {
        progress = match run.process(&progress, Arc::clone(&batch)).await {
            Err(Stop::Failed(error)) if !is_transient(&error) => run.one_by_one(progress, &batch).await?,
            result => result?,
        };
    }
    let progress = run.withdraw(progress, count).await?;
    if run.context.pass == Pass::Import {
        for categories in catalogue.categories.chunks(BATCH_CATEGORIES) {
            run.add_categories(categories.to_vec()).await?;
        }
        let mut report = Report::after(progress.summary);
        source::follow_categories(&run.context, &in_source).await?.into_iter().for_each(|issue| report.issue(issue));
        run.context.store(progress.position, report).await?;
        if !substitutes.is_empty() {
            source::add_substitutes(&run.context, substitutes).await?;
        }
    }
    Ok(())
}

fn next_batch(products: &mut impl Iterator<Item = file::Product>) -> Option<Arc<[file::Product]>> {
    let (mut batch, mut variants) = (Vec::new(), 0);
    while variants < BATCH_VARIANTS
        && let Some(product) = products.next()
    {
        variants += product.variants.len();
        batch.push(product);
    }
    (!batch.is_empty()).then(|| batch.into())
}

impl Run {
    async fn process(self: &Arc<Self>, progress: &Progress, batch: Arc<[file::Product]>) -> Result<Progress, Stop> {
        let (run, position) = (Arc::clone(self), progress.position + batch.len());
        let mut report = Report::after(progress.summary.clone());
        let work = self.context.database.write_batch(move |tx| {
            Box::pin(async move {
                run.context.hold(tx).await?;
                let mut snapshot = snapshot::load(tx, &batch, run.context.pass).await?;
                let has_units = |row: &file::Variant| {
                    row.stock.or(row.stock_counted).or(row.on_hand).is_some() || row.components.value().is_some()
                };
                if !snapshot.waiting_stock.is_empty() || batch.iter().flat_map(|one| &one.variants).any(has_units) {
                    snapshot::load_stock(tx, &mut snapshot).await?;
                }
                let plan = {
                    let mut carried = run.carried.lock().unwrap_or_else(PoisonError::into_inner);
                    if run.context.pass == Pass::Import {
                        carried.forget_categories();
                    }
                    plan::plan(&batch, snapshot, &run.rules, &mut carried, &mut report)
                };
                if run.context.pass == Pass::Import {
                    let (id, version) = (CorrelationId::new(), run.context.products.config().event_version);
                    let created = plan.new_variants.iter().map(|new| entry::created_event(new, version, id)).collect();
                    apply(tx, &plan, &run.context, created, id).await?;
                }
                run.context.save(tx, position, report).await
            })
        });
        work.await
    }

    /// Retries a failed batch product by product, so that only the product at fault is refused.
    async fn one_by_one(self: &Arc<Self>, mut progress: Progress, batch: &[file::Product]) -> Result<Progress, Stop> {
        for product in batch {
            progress = match self.process(&progress, Arc::new([product.clone()])).await {
                Err(Stop::Failed(error)) if !is_transient(&error) => {
                    tracing::warn!(?error, import_id = %self.context.lease.import_id, line = product.line, "cannot import a product");
                    let reason = format!("The product cannot be saved: {}.", error.message);
                    let mut report = Report::after(progress.summary);
                    product.variants.iter().for_each(|row| report.refused(row, reason.clone()));
                    self.context.store(progress.position + 1, report).await?
                }
                result => result?,
            };
        }
        Ok(progress)
    }

    /// Creates the categories that have no products, and records the old URLs of all. Repeating it changes nothing.
    async fn add_categories(&self, categories: Vec<file::Category>) -> Result<(), Stop> {
        let context = Arc::clone(&self.context);
        let work = self.context.database.write_batch(move |tx| {
            Box::pin(async move {
                context.hold(tx).await?;
                let names = categories.iter().flat_map(|category| &category.path).collect();
                let tree = snapshot::load_categories(tx, names, Pass::Import).await?;
                let (ids, new_categories) = tree.resolve_each(&categories);
                context.products.invalidate(tx, &[Change::Categories]).await;
                writes::write(tx, &Plan { new_categories, ..Plan::default() }, &context.author).await?;
                sources::record_sources(tx, &ids).await?;
                history::write_categories(tx, &ids).await?;
                if context.options.download_images {
                    source::queue_images(tx, &context, &ids).await?;
                }
                Ok::<_, Stop>(())
            })
        });
        work.await
    }
}

/// Writes a plan, with the events of its new variants (`events`) and those of its changes.
pub async fn apply(
    tx: &Transaction,
    plan: &Plan,
    context: &Context,
    mut events: Vec<Draft>,
    correlation_id: CorrelationId,
) -> Result<(), Error> {
    context.products.invalidate(tx, &changes(plan)).await;
    // A changed variant may take a deleted one's options, and a product must not be without variants in between.
    let keeps_variant =
        |(group, _): &(_, ProductId)| plan.changed_variants.iter().any(|variant| variant.group_id == *group);
    let (early, late): (Vec<_>, Vec<_>) = plan.deleted_variants.iter().copied().partition(keeps_variant);
    source::delete_variants(tx, context, &early).await?;
    let updated = writes::write(tx, plan, &context.author).await?;
    source::delete_variants(tx, context, &late).await?;
    if let Some(wanted) = &plan.images {
        downloads::queue(tx, context.lease.import_id, &wanted.downloads).await?;
    }
    let ids: Vec<ProductId> = plan.stock_changes.iter().map(|change| change.product_id).collect();
    let restocked = if ids.is_empty() { Vec::new() } else { importing::find_variants(tx, &ids).await? };
    events.extend(entry::updated_events(&updated, &restocked, correlation_id));
    outbox::record(tx, &events).await?;
    let written = Vec::from_iter(updated.iter().map(|variant| variant.id).chain(ids));
    if !written.is_empty() {
        context.products.invalidate_bundles(tx, &written).await?;
    }
    write_bundles(tx, &plan.bundles, context).await?;
    write_on_hand(tx, plan, context).await
}

async fn write_on_hand(tx: &Transaction, plan: &Plan, context: &Context) -> Result<(), Error> {
    let ids =
        Vec::from_iter(plan.counts.iter().map(|one| one.product_id).chain(plan.adjustments.iter().map(|one| one.0)));
    if ids.is_empty() {
        return Ok(());
    }
    let (mut room, reason) = (stockroom::lock(tx, &ids).await?, &context.author.reason);
    for count in &plan.counts {
        room.count(count, reason)?;
    }
    for &(id, location, change) in &plan.adjustments {
        room.change(id, Some(location), change, StockMovementKind::Adjusted, reason)?;
    }
    context.products.save_stock(tx, room, &context.author.actor).await
}

async fn write_bundles(
    tx: &Transaction,
    bundles: &[(ProductId, Vec<file::Component>)],
    context: &Context,
) -> Result<(), Error> {
    for (id, components) in bundles {
        let ids = shop::ids_by_code(tx, &Vec::from_iter(components.iter().map(|one| one.sku.as_str())), &[]).await?;
        let resolve = |file::Component { sku, quantity }: &file::Component| {
            let missing = || Error::conflict("product_not_found", format!("its component \"{sku}\" was not imported"));
            Ok(NewComponent { product_id: *ids.get(sku).ok_or_else(missing)?, quantity: quantity.cast_signed() })
        };
        let components: Vec<NewComponent> = components.iter().map(resolve).collect::<Result<_, Error>>()?;
        context.products.write_bundle(tx, *id, &components).await?;
    }
    Ok(())
}

fn changes(plan: &Plan) -> Vec<Change> {
    let variants = plan.new_variants.iter().chain(&plan.changed_variants).map(|variant| variant.id);
    let stock = plan.stock_changes.iter().map(|change| change.product_id);
    let mut changes: Vec<Change> = variants.chain(stock).map(Change::Variant).collect();
    if !changes.is_empty() || !plan.changed_groups.is_empty() || !plan.sales.list_changes.is_empty() {
        changes.push(Change::Lists);
    }
    changes.extend((!plan.new_categories.is_empty()).then_some(Change::Categories));
    changes
}
