//! The transactions that create, change and delete products.
//!
//! Locks are taken in one order: categories, groups, products by id, locations, redirects, then uploads. Sales lock only products,
//! also by id.

use std::mem::take;
use std::sync::Arc;

use cache::{Backend, Tag};
use database::audit::Operator;
use database::{Transaction, outbox};
use domain::{CategoryId, CorrelationId, Metadata, MetadataChange, ProductGroupId, ProductId, UpdateMetadata};
use events::{Draft, ProductUpdated};
use products_client::{CreateProduct, MAX_VARIANTS, Precondition, Product, UpdateProduct};
use service::{Caller, Error};
use shop_settings::{FieldOwner, Shop};

use crate::cached::{AVAILABILITY, CATALOGUE, STOCK, product_tag, stock_tags};
use crate::catalogue::model::entry::{self, EventVersion, StockChange};
use crate::catalogue::model::fields;
use crate::catalogue::model::variants::{Description, Group, Visibility, check_same_options, no_group};
use crate::catalogue::repository::{batch, categories, groups, metadata, products};
use crate::media::images::model::{no_upload, uploads};
use crate::media::images::repository as pictures;
use crate::prices::{audit, costs};
use crate::stock::counts::{self, Stockroom};
use crate::stock::reservations::repository as reservations;
use crate::stock::{bundles, incoming};
use crate::{Products, SERVICE};

/// Writes on behalf of one request, with its events and cache invalidation.
pub struct Editor {
    actor: String,
    operator: Operator,
    correlation_id: CorrelationId,
    cache: Backend,
    shop: Arc<Shop>,
}

impl Editor {
    /// Errors: 401 for an anonymous caller.
    pub fn new(service: &Products, caller: &Caller) -> Result<Editor, Error> {
        Ok(Editor {
            actor: writing_actor(caller)?,
            operator: caller.operator()?,
            correlation_id: caller.correlation_id,
            cache: service.cached.backend.clone(),
            shop: service.config.shop.get(),
        })
    }

    /// An editor for changes that the service makes by itself.
    pub fn of_service(cache: Backend) -> Editor {
        let operator = Operator { actor: format!("service:{SERVICE}"), reason: None };
        Editor {
            actor: SERVICE.to_owned(),
            operator,
            correlation_id: CorrelationId::new(),
            shop: Arc::default(),
            cache,
        }
    }

    /// An editor for changes that the service makes for this actor.
    pub fn of_actor(cache: Backend, actor: &str) -> Editor {
        Editor { actor: actor.to_owned(), ..Editor::of_service(cache) }
    }

    /// Names this operator in the audit log.
    pub fn audited_as(self, operator: Operator) -> Editor {
        Editor { operator, ..self }
    }

    /// Returns the actor for the stock history.
    pub fn actor(&self) -> &str {
        &self.actor
    }

    /// Creates a product, or another variant of one, and records `ProductCreated` in this version.
    pub async fn create(
        self,
        tx: &Transaction,
        mut new: CreateProduct,
        version: EventVersion,
    ) -> Result<Product, Error> {
        let (id, cost) = (ProductId::new(), new.cost);
        use_categories(tx, "category_id", new.category_id.as_slice()).await?;
        use_categories(tx, "category_ids", new.category_ids.as_deref().unwrap_or_default()).await?;
        let (group, sibling) = match new.group_id {
            Some(group_id) => lock_for_new_variant(tx, group_id, id).await?,
            None => (groups::create(tx, ProductGroupId(id.0), new.name.trim()).await?, None),
        };
        use_uploads(tx, new.image_url.iter().chain(&new.images)).await?;
        if sibling.is_some() && new.draft.is_none() {
            new.draft = Some(groups::summaries(tx, &[group.id], Visibility::Published).await?.is_empty());
        }
        let mut changed_group = group.clone();
        entry::replace(&mut changed_group.slug, new.slug.take());
        if let Some(html) = new.description_html.take() {
            check_sole_variant(sibling.as_ref())?;
            let description =
                Description { text: None, html: None }.edited(new.description.map(Some), Some(Some(html)))?;
            (new.description, changed_group.description_html) = (description.text, description.html);
        }
        let entries =
            UpdateMetadata { metadata: take(&mut new.metadata), private_metadata: take(&mut new.private_metadata) };
        let mut product = entry::created(id, new, sibling.as_ref())?;
        if sibling.is_some() && self.shop.fields_of(FieldOwner::Product).next().is_some() {
            product.metadata = fields::inherited(&self.shop, &groups::variants(tx, group.id).await?);
        }
        match &sibling {
            Some(sibling) => check_same_options(&product, sibling)?,
            None if product.options.is_empty() => {}
            None => changed_group.images.clone_from(&product.images),
        }
        if changed_group != group {
            groups::update(tx, &[changed_group]).await?;
        }
        batch::insert(tx, std::slice::from_ref(&product)).await?;
        if !product.metadata.is_empty() {
            metadata::set_public(tx, std::slice::from_ref(&product)).await?;
        }
        write_metadata(tx, &self.shop, &product, &entries).await?;
        costs::write(tx, &product, cost.map(Some)).await?;
        if product.stock_quantity > 0 {
            reservations::open(tx, id, product.stock_quantity, "initial stock", &self.actor).await?;
        }
        let product = find(tx, id).await?;
        self.record_created(tx, std::slice::from_ref(&product), version).await?;
        Ok(product)
    }

    /// Records `ProductCreated` for inserted products, and invalidates the cache.
    pub async fn record_created(
        &self,
        tx: &Transaction,
        products: &[Product],
        version: EventVersion,
    ) -> Result<(), Error> {
        let ids: Vec<ProductId> = products.iter().map(|product| product.id).collect();
        self.invalidate(tx, ids).await;
        let events: Vec<Draft> =
            products.iter().map(|product| entry::created_event(product, version, self.correlation_id)).collect();
        Ok(outbox::record(tx, &events).await?)
    }

    /// Changes one variant, if it is still as it was `seen`.
    pub async fn update(
        self,
        tx: &Transaction,
        id: ProductId,
        seen: Precondition,
        mut change: UpdateProduct,
    ) -> Result<Product, Error> {
        use_categories(tx, "category_id", change.category_id.flatten().as_slice()).await?;
        use_categories(tx, "category_ids", change.category_ids.as_deref().unwrap_or_default()).await?;
        let group = groups::lock_of_product(tx, id).await?.ok_or_else(no_product)?;
        let product = products::find_locked(tx, id).await?.ok_or_else(no_product)?;
        entry::check_unchanged(&product, &seen, &change)?;
        let sibling = if product.options.is_empty() { None } else { groups::sibling(tx, group.id, id).await? };
        let stock = change.stock_quantity.filter(|units| *units != product.stock_quantity);

        let mut changed_group = group.clone();
        entry::replace(&mut changed_group.slug, change.slug.take());
        if change.description_html.is_some() {
            check_sole_variant(sibling.as_ref())?;
        }
        if sibling.is_none() {
            let description = Description { text: product.description.clone(), html: group.description_html.clone() }
                .edited(change.description.take(), change.description_html.take())?;
            (change.description, changed_group.description_html) = (Some(description.text), description.html);
        }
        let title = change.name.as_deref().unwrap_or(group.title(&product)).trim().to_owned();
        let entries = UpdateMetadata {
            metadata: take(&mut change.metadata),
            private_metadata: take(&mut change.private_metadata),
        };
        let cost = change.cost;
        let mut changed = entry::changed(&product, group.title(&product), change)?;
        let changes_cost = costs::write(tx, &changed, cost).await?;
        changed.metadata = write_metadata(tx, &self.shop, &product, &entries).await?;
        match &sibling {
            Some(sibling) => check_same_options(&changed, sibling)?,
            None if product.options.is_empty() && !changed.options.is_empty() => {
                (changed_group.name, changed_group.images) = (title, changed.images.clone());
            }
            None => {}
        }

        if let Some(units) = stock {
            entry::check_own_stock(&product)?;
            let set = StockChange::Set(units);
            reservations::adjust(tx, id, set, "set with the product", &self.actor).await?.ok_or_else(no_product)?;
        }
        if changed_group != group || changes_shared_fields(&product, &changed) {
            groups::update(tx, std::slice::from_ref(&changed_group)).await?;
        }
        let restocked = if stock.is_some() { std::slice::from_ref(&product) } else { &[][..] };
        if changed != product || changed_group != group || changes_cost {
            replace_images(tx, &product.images, &changed.images).await?;
            self.write_with_stock(tx, &[changed], restocked).await?;
        } else {
            self.write_with_stock(tx, &[], restocked).await?;
        }
        find(tx, id).await
    }

    /// Merges changes into the public metadata of locked variants. The caller then writes those that differ.
    pub async fn change_metadata(
        &self,
        tx: &Transaction,
        variants: &mut [Product],
        changes: &[MetadataChange],
    ) -> Result<(), Error> {
        if changes.is_empty() {
            return Ok(());
        }
        for variant in variants.iter_mut() {
            self.shop.check_fields(FieldOwner::Product, "metadata", &variant.metadata, changes)?;
            variant.metadata = variant.metadata.apply("metadata", changes)?;
        }
        metadata::set_public(tx, variants).await
    }

    /// Deletes one variant if it is still as it was `seen`, and its group with the last one.
    pub async fn delete(self, tx: &Transaction, id: ProductId, seen: Precondition) -> Result<Product, Error> {
        let group = groups::lock_of_product(tx, id).await?.ok_or_else(no_product)?;
        entry::check_tag(&products::find_locked(tx, id).await?.ok_or_else(no_product)?, &seen)?;
        self.delete_variants(tx, group.id, &[id]).await?.pop().ok_or_else(no_product)
    }

    /// Deletes variants of a locked group, and the group if none is left.
    ///
    /// Errors: `product_in_bundle`. An import follows its source regardless, and the bundle sells out.
    pub async fn delete_variants(
        &self,
        tx: &Transaction,
        group: ProductGroupId,
        ids: &[ProductId],
    ) -> Result<Vec<Product>, Error> {
        let deleted = products::delete(tx, ids).await?;
        incoming::cancel_all(tx, ids).await?;
        bundles::repository::dissolve(tx, ids).await?;
        let uses = bundles::follow(tx, &self.cache, ids).await?;
        if let Some(used) = uses.first().filter(|_| self.actor != SERVICE) {
            return Err(bundles::in_bundle(used, "be deleted"));
        }
        groups::delete_if_empty(tx, group).await?;
        audit::record_deletions(tx, &self.operator, &deleted).await?;
        self.invalidate(tx, ids.iter().copied()).await;
        let draft = |product| self.draft(&ProductUpdated { deleted: true, ..entry::updated_event(product) }, product);
        outbox::record(tx, &deleted.iter().map(draft).collect::<Vec<_>>()).await?;
        Ok(deleted)
    }

    /// Writes locked products and records their events. Cached lists and groups are invalidated even if there are none.
    pub async fn write(&self, tx: &Transaction, products: &[Product]) -> Result<(), Error> {
        if products.is_empty() {
            self.invalidate(tx, []).await;
        }
        self.write_with_stock(tx, products, &[]).await
    }

    /// Writes the locked products in `edited`. Records events and invalidates the cache for them, and for those in
    /// `restocked`, whose stock this transaction has already written.
    pub async fn write_with_stock(
        &self,
        tx: &Transaction,
        edited: &[Product],
        restocked: &[Product],
    ) -> Result<(), Error> {
        let mut tags: Vec<Tag> = edited.iter().map(|product| product_tag(&product.id)).collect();
        tags.extend(restocked.iter().flat_map(|product| stock_tags(product.id, product.group_id)));
        if tags.is_empty() {
            return Ok(());
        }
        tags.extend((!edited.is_empty()).then_some(CATALOGUE));
        tags.extend((!restocked.is_empty()).then_some([STOCK, AVAILABILITY]).into_iter().flatten());
        tx.keep_until_end(self.cache.changing(tags).await);
        let written = if edited.is_empty() { Vec::new() } else { batch::update(tx, &self.operator, edited).await? };
        bundles::follow(tx, &self.cache, &Vec::from_iter(edited.iter().chain(restocked).map(|it| it.id))).await?;
        Ok(outbox::record(tx, &entry::updated_events(&written, restocked, self.correlation_id)).await?)
    }

    /// Writes the changes of a locked stockroom, with their events and cache invalidation.
    pub async fn save_stock(&self, tx: &Transaction, room: &Stockroom) -> Result<(), Error> {
        self.announce_stock(tx, &counts::repository::save(tx, room, &self.actor).await?).await
    }

    /// Records events and invalidates the cache for variants whose stock this transaction has written.
    pub async fn announce_stock(&self, tx: &Transaction, ids: &[ProductId]) -> Result<(), Error> {
        if ids.is_empty() {
            return Ok(());
        }
        self.write_with_stock(tx, &[], &products::find_many(tx, ids).await?).await
    }

    /// Invalidates the cache for variants and the bundles that contain them, without an event for the variants.
    pub async fn invalidate_with_bundles(&self, tx: &Transaction, ids: &[ProductId]) -> Result<(), Error> {
        let found = products::find_many(tx, ids).await?;
        let tags = found.iter().flat_map(|it| stock_tags(it.id, it.group_id)).chain([STOCK, AVAILABILITY]);
        tx.keep_until_end(self.cache.changing(tags.collect()).await);
        bundles::follow(tx, &self.cache, ids).await.map(drop)
    }

    async fn invalidate(&self, tx: &Transaction, ids: impl IntoIterator<Item = ProductId>) {
        let tags = ids.into_iter().map(|id| product_tag(&id)).chain([CATALOGUE]).collect();
        tx.keep_until_end(self.cache.changing(tags).await);
    }

    fn draft(&self, event: &impl events::Event, product: &Product) -> Draft {
        Draft::new(event, product.version, self.correlation_id, SERVICE)
    }
}

/// Returns the caller's name in stock histories: an account's bare id, or else the actor of the audit log,
/// such as `key:<id>`.
pub fn writing_actor(caller: &Caller) -> Result<String, Error> {
    Ok(caller.actor()?.trim_start_matches("user:").to_owned())
}

/// Returns the operator of the audit log for a [`writing_actor`].
pub fn operator_of(actor: &str) -> Operator {
    let actor = if uuid::Uuid::try_parse(actor).is_ok() { format!("user:{actor}") } else { actor.to_owned() };
    Operator { actor, reason: None }
}

async fn find(tx: &Transaction, id: ProductId) -> Result<Product, Error> {
    products::find(tx, id).await?.ok_or_else(no_product)
}

/// Merges changes into both metadata lists of a locked product, and returns the public one.
async fn write_metadata(
    tx: &Transaction,
    shop: &Shop,
    product: &Product,
    changes: &UpdateMetadata,
) -> Result<Metadata, Error> {
    if *changes == UpdateMetadata::default() {
        return Ok(product.metadata.clone());
    }
    let (_, stored) = metadata::private(tx, &[product.id]).await?.pop().ok_or_else(no_product)?;
    let (public, private) = changes.apply(&product.metadata, &stored, Metadata::MAX_CHARS)?;
    shop.check_update(FieldOwner::Product, &product.metadata, &stored, changes)?;
    if public != product.metadata || private != stored {
        metadata::set(tx, product.id, &public, &private).await?;
    }
    Ok(public)
}

/// The group, and the variant from which a new one inherits.
async fn lock_for_new_variant(
    tx: &Transaction,
    group_id: ProductGroupId,
    id: ProductId,
) -> Result<(Group, Option<Product>), Error> {
    let group = groups::lock(tx, &[group_id]).await?.pop().ok_or_else(no_group)?;
    if groups::count_variants(tx, &[group_id]).await? >= MAX_VARIANTS {
        return Err(Error::invalid("group_id", "too_many", format!("a product has at most {MAX_VARIANTS} variants")));
    }
    let sibling = groups::sibling(tx, group_id, id).await?.ok_or_else(no_group)?;
    let images = group.gallery(&sibling).to_vec();
    Ok((group, Some(Product { image_url: images.first().cloned(), images, ..sibling })))
}

/// Whether an edit of one variant overlaps with what an edit of its group writes, and so must raise the group's version.
fn changes_shared_fields(old: &Product, new: &Product) -> bool {
    (&old.description, &old.brand, &old.tags, &old.category_ids)
        != (&new.description, &new.brand, &new.tags, &new.category_ids)
        || (old.options.is_empty() && (&old.name, &old.images) != (&new.name, &new.images))
}

fn check_sole_variant(sibling: Option<&Product>) -> Result<(), Error> {
    let message = "applies to all variants of this product; change it on the product group";
    sibling.map_or(Ok(()), |_| Err(Error::invalid("description_html", "shared", message)))
}

/// Restarts the grace period of the uploads on both sides. Errors: 422 if a new one does not exist.
pub async fn replace_images(tx: &Transaction, old: &[String], new: &[String]) -> Result<(), Error> {
    if old != new {
        use_uploads(tx, new).await?;
        pictures::touch(tx, &uploads(old.iter().map(String::as_str))?).await?;
    }
    Ok(())
}

/// Keeps uploads from being pruned. Errors: 422 if one does not exist.
async fn use_uploads<'a>(tx: &Transaction, images: impl IntoIterator<Item = &'a String>) -> Result<(), Error> {
    let files = uploads(images.into_iter().map(String::as_str))?;
    let found = pictures::touch(tx, &files).await?;
    if found == files.len() as u64 { Ok(()) } else { Err(no_upload()) }
}

/// Keeps categories from being renamed or deleted meanwhile. Errors: 422 on `field` if one does not exist.
pub async fn use_categories(tx: &Transaction, field: &'static str, ids: &[CategoryId]) -> Result<(), Error> {
    if ids.is_empty() || categories::hold(tx, ids).await? {
        return Ok(());
    }
    Err(Error::invalid(field, "unknown", "category not found"))
}

/// 404.
pub fn no_product() -> Error {
    Error::not_found("product_not_found", "product not found")
}
