//! Handlers for product groups: reading them, and editing all their variants together.

use database::Transaction;
use domain::{ProductGroupId, ProductId};
use products_client::{
    AffectedVariants, AttributeFacets, BulkUpdate, DuplicateGroup, GroupsApi, MAX_LISTS, PastPrice, Product,
    ProductFilter, ProductGroup, ProductsClient, UpdateGroup,
};
use service::idempotency::{self, Operation};
use service::{Caller, Error, Page, async_methods, validate};

use crate::Products;
use crate::cached::{CATALOGUE, FacetsKey, GroupsKey, ListKey};
use crate::catalogue::editor::{Editor, replace_images, use_categories};
use crate::catalogue::handlers::{check_count, check_may_list};
use crate::catalogue::model::entry::distinct;
use crate::catalogue::model::fields;
use crate::catalogue::model::variants::{self, Group, Repricing, Visibility, no_group};
use crate::catalogue::repository::groups;
use crate::search::model::list::Search;
use crate::search::repository::attributes;

/// Maximum number of variants in one bulk edit. Orders for them wait until it commits.
const MAX_BULK_VARIANTS: usize = 5000;

#[async_methods]
impl GroupsApi for Products {
    async fn groups_by_ids(&self, caller: &Caller, ids: &[ProductGroupId]) -> Result<Vec<ProductGroup>, Error> {
        check_count(ids.len(), MAX_LISTS)?;
        let visibility = Visibility::of(caller);
        let read = || async { groups::summaries(&self.database.read().await?, ids, visibility).await };
        let key = GroupsKey(ids.to_vec(), visibility);
        let tags = key.tags();
        let found = self.cached.groups.get_or_load(key, &tags, read).await?;
        let mut found = Vec::clone(&found);
        self.show_groups(caller, &mut found).await?;
        self.add_ratings(&mut found).await?;
        Ok(found)
    }

    async fn group_by_slug(&self, caller: &Caller, slug: &str) -> Result<ProductGroup, Error> {
        if slug.contains('\0') {
            return Err(no_group());
        }
        let find = || async { groups::find_by_slug(&self.database.read().await?, slug).await?.ok_or_else(no_group) };
        let id = self.cached.slugs.get_or_load(slug.to_owned(), &[CATALOGUE], find).await?;
        self.groups_by_ids(caller, &[*id]).await?.pop().ok_or_else(no_group)
    }

    async fn group(&self, caller: &Caller, id: ProductGroupId) -> Result<ProductGroup, Error> {
        self.groups_by_ids(caller, &[id]).await?.pop().ok_or_else(no_group)
    }

    async fn variants(&self, caller: &Caller, id: ProductGroupId) -> Result<Vec<Product>, Error> {
        let list = || async {
            let items = groups::variants(&self.database.read().await?, id).await?;
            Ok(vec![Page { items, next_cursor: None, cursors: Vec::new() }])
        };
        let pages = self.cached.list(ListKey::Variants(id), list, |ids| self.find_many(ids)).await?;
        self.shown_to(caller, pages.into_iter().flat_map(|page| page.items).collect()).await
    }

    async fn attribute_facets(&self, caller: &Caller, filter: &ProductFilter) -> Result<AttributeFacets, Error> {
        check_may_list(caller, filter)?;
        let filter = ProductFilter { sort: None, ..self.with_category_id(caller, filter).await? };
        let view = self.view(caller).await?;
        let search = Search::of_facets(&filter, view.prices.currency)?;
        let count = || async {
            let search = self.search_in(&view, search).await?;
            let keys = fields::keys(&self.config.shop.get(), |field| field.filterable);
            attributes::facets(&self.database.read().await?, &search, &keys).await
        };
        let tags = crate::cached::filter_tags(&filter);
        let found =
            self.cached.attributes.get_or_load(FacetsKey::Filter(Box::new(filter), view.key()), &tags, count).await?;
        let mut found = AttributeFacets::clone(&found);
        self.translate_attributes(view.language, &mut found).await?;
        Ok(found)
    }

    async fn past_prices(&self, _caller: &Caller, ids: &[ProductId]) -> Result<Vec<PastPrice>, Error> {
        check_count(ids.len(), MAX_LISTS)?;
        groups::past_prices(&self.database.read().await?, ids).await
    }

    async fn update_group(
        &self,
        caller: &Caller,
        id: ProductGroupId,
        change: UpdateGroup,
    ) -> Result<ProductGroup, Error> {
        let editor = Editor::new(self, caller)?;
        validate(&change)?;
        let input = (id, &change);
        let operation = Operation::new(ProductsClient::UPDATE_GROUP, caller, None, &input)?;
        idempotency::write(&self.database, operation, move |tx| Box::pin(update(tx, editor, id, change))).await
    }

    async fn update_in_bulk(&self, caller: &Caller, change: BulkUpdate) -> Result<AffectedVariants, Error> {
        let editor = Editor::new(self, caller)?;
        validate(&change)?;
        let operation = Operation::new(ProductsClient::UPDATE_IN_BULK, caller, None, &change)?;
        idempotency::write(&self.database, operation, move |tx| Box::pin(update_in_bulk(tx, editor, change))).await
    }

    async fn duplicate_group(
        &self,
        caller: &Caller,
        id: ProductGroupId,
        duplicate: DuplicateGroup,
    ) -> Result<Product, Error> {
        let (editor, version) = (Editor::new(self, caller)?, self.config.event_version);
        validate(&duplicate)?;
        let input = (id, &duplicate);
        let operation = Operation::new(ProductsClient::DUPLICATE_GROUP, caller, None, &input)?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(crate::catalogue::duplicate::create(tx, editor, id, duplicate.name, version))
        })
        .await
    }

    async fn delete_group(&self, caller: &Caller, id: ProductGroupId) -> Result<AffectedVariants, Error> {
        let editor = Editor::new(self, caller)?;
        let operation = Operation::new(ProductsClient::DELETE_GROUP, caller, None, &id)?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                groups::lock(tx, &[id]).await?.pop().ok_or_else(no_group)?;
                let ids: Vec<ProductId> = groups::lock_variants(tx, &[id]).await?.iter().map(|one| one.id).collect();
                Ok(AffectedVariants { count: editor.delete_variants(tx, id, &ids).await?.len() })
            })
        })
        .await
    }
}

async fn update(
    tx: &Transaction,
    editor: Editor,
    id: ProductGroupId,
    change: UpdateGroup,
) -> Result<ProductGroup, Error> {
    use_categories(tx, "category_ids", change.category_ids.as_deref().unwrap_or_default()).await?;
    let group = groups::lock(tx, &[id]).await?.pop().ok_or_else(no_group)?;
    let before = groups::lock_variants(tx, &[id]).await?;
    let (changed, mut after) = variants::changed_group(&group, &before, change.clone())?;
    check_related(tx, &group, &changed).await?;
    editor.change_metadata(tx, &mut after, &change.metadata).await?;
    let changes_safety = groups::set_safety(tx, id, &change).await?;
    let old_gallery = before.first().map(|first| group.gallery(first)).unwrap_or_default();
    // Exports carry the versions of variants only, so these must also reflect the fields that only the group has.
    let changes_page = changes_safety
        || changed.presentation != group.presentation
        || (&changed.slug, &changed.description_html) != (&group.slug, &group.description_html);
    let edited = if changes_page { after } else { differing(&before, after) };
    if changed != group || !edited.is_empty() {
        groups::update(tx, std::slice::from_ref(&changed)).await?;
        editor.write(tx, &edited).await?;
        crate::catalogue::sync::repository::list_variants_again(tx, &[id]).await?;
    }
    replace_images(tx, old_gallery, &changed.images).await?;
    groups::summaries(tx, &[id], Visibility::All).await?.pop().ok_or_else(no_group)
}

/// Errors: 422 unless each newly picked product is another one that exists.
async fn check_related(tx: &Transaction, old: &Group, new: &Group) -> Result<(), Error> {
    let mut added = new.presentation.related_ids.clone();
    added.retain(|id| !old.presentation.related_ids.contains(id));
    if added.contains(&new.id) {
        return Err(Error::invalid("related_ids", "invalid", "must not name the product itself"));
    }
    if !added.is_empty() && groups::summaries(tx, &added, Visibility::All).await?.len() < added.len() {
        return Err(Error::invalid("related_ids", "unknown", "product group not found"));
    }
    Ok(())
}

async fn update_in_bulk(tx: &Transaction, editor: Editor, change: BulkUpdate) -> Result<AffectedVariants, Error> {
    let repricing = Repricing::of(&change)?;
    use_categories(tx, "add_category_id", change.add_category_id.as_slice()).await?;
    let ids = distinct(change.group_ids.iter().copied());
    let mut locked = groups::lock(tx, &ids).await?;
    if locked.len() < ids.len() {
        return Err(no_group());
    }
    let count = groups::count_variants(tx, &ids).await?;
    if count > MAX_BULK_VARIANTS {
        let message = format!("these products have {count} variants; edit at most {MAX_BULK_VARIANTS} at once");
        return Err(Error::invalid("group_ids", "too_many", message));
    }
    let before = groups::lock_variants(tx, &ids).await?;
    let after = before.iter().map(|variant| variants::changed_in_bulk(variant, &change, repricing));
    let edited = differing(&before, after.collect::<Result<_, _>>()?);
    locked.retain(|group| edited.iter().any(|variant| variant.group_id == group.id));
    groups::update(tx, &locked).await?;
    editor.write(tx, &edited).await?;
    Ok(AffectedVariants { count: edited.len() })
}

fn differing(before: &[Product], after: Vec<Product>) -> Vec<Product> {
    after.into_iter().zip(before).filter(|(after, before)| after != *before).map(|(after, _)| after).collect()
}
