//! The transactions that create, change and delete categories.

use cache::{Backend, Tag};
use database::Transaction;
use domain::CategoryId;
use products_client::{Category, CreateCategory, UpdateCategory};
use service::Error;

use crate::cached::{CATALOGUE, CATEGORIES};
use crate::catalogue::editor::replace_images;
use crate::catalogue::model::category::{self, MAX_WITH_RULES, no_category};
use crate::catalogue::repository::categories;

/// Creates a category.
pub async fn create(tx: &Transaction, cache: Backend, new: CreateCategory) -> Result<Category, Error> {
    let new = category::created(CategoryId::new(), new)?;
    categories::lock_tree(tx).await?;
    check_parent(tx, new.id, new.parent_id).await?;
    if new.rules.is_some() {
        check_room_for_rules(tx).await?;
    }
    replace_image(tx, &[], &new).await?;
    tx.keep_until_end(cache.changing(tags(&new)).await);
    categories::insert(tx, &new).await
}

/// Changes a category.
pub async fn update(
    tx: &Transaction,
    cache: Backend,
    id: CategoryId,
    change: UpdateCategory,
) -> Result<Category, Error> {
    categories::lock_tree(tx).await?;
    check_parent(tx, id, change.parent_id.flatten()).await?;
    let old = categories::find_locked(tx, id).await?.ok_or_else(no_category)?;
    let changed = category::changed(&old, change)?;
    if changed == old {
        return Ok(old);
    }
    if old.rules.is_none() && changed.rules.is_some() {
        check_room_for_rules(tx).await?;
    }
    // Product lists depend on a category's name, parent, order and rules.
    tx.keep_until_end(cache.changing(vec![CATEGORIES, CATALOGUE]).await);
    if changed.name != old.name {
        categories::rename_in_products(tx, id, &changed.name).await?;
    }
    let stored = categories::update(tx, &changed).await?;
    replace_image(tx, old.image_url.as_slice(), &stored).await?;
    Ok(stored)
}

/// Deletes a category without subcategories and assigned products.
pub async fn delete(tx: &Transaction, cache: Backend, id: CategoryId) -> Result<Category, Error> {
    categories::lock_tree(tx).await?;
    let old = categories::find_locked(tx, id).await?.ok_or_else(no_category)?;
    category::check_empty(categories::count_products(tx, id).await?)?;
    if categories::has_children(tx, id).await? {
        let message = "this category has subcategories; move or delete them first";
        return Err(Error::conflict("category_not_empty", message));
    }
    tx.keep_until_end(cache.changing(tags(&old)).await);
    categories::delete(tx, id).await?;
    Ok(old)
}

/// A new or deleted category has products only through its rules.
fn tags(category: &Category) -> Vec<Tag> {
    if category.rules.is_some() { vec![CATEGORIES, CATALOGUE] } else { vec![CATEGORIES] }
}

/// Errors: 422 if `parent` does not exist, is `id` or lies below it, or the tree would get too deep.
async fn check_parent(tx: &Transaction, id: CategoryId, parent: Option<CategoryId>) -> Result<(), Error> {
    let Some(parent) = parent else { return Ok(()) };
    let (ancestors, levels_below) = categories::position(tx, parent, id).await?;
    category::check_position(id, &ancestors, levels_below)
}

async fn check_room_for_rules(tx: &Transaction) -> Result<(), Error> {
    if categories::count_with_rules(tx).await? < MAX_WITH_RULES {
        return Ok(());
    }
    Err(Error::invalid("rules", "too_many", format!("at most {MAX_WITH_RULES} categories can have rules")))
}

async fn replace_image(tx: &Transaction, old: &[String], category: &Category) -> Result<(), Error> {
    replace_images(tx, old, category.image_url.as_slice()).await.map_err(|error| match error.fields.first() {
        Some(field) => Error::invalid("image_url", field.code.clone(), field.message.clone()),
        None => error,
    })
}
