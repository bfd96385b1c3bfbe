//! SQL for categories. Products store their category's name too, for search.

use database::{Connection, Row, Transaction};
use domain::CategoryId;
use json::Json;
use products_client::Category;
use serde::{Deserialize, Serialize};
use service::{Error, OnConstraint, Page, PageQuery};
use uuid::Uuid;

use crate::catalogue::model::variants::Visibility;
use crate::search::model::list::{CategorySet, Membership};

macro_rules! columns {
    () => {
        "id, name, parent_id, description, created_at, updated_at, slug, image_url, description_html, \
         to_jsonb(sort) AS sort, product_order, rules"
    };
}

macro_rules! edited_columns {
    () => {
        "name, parent_id, description, image_url, description_html, sort, product_order, rules"
    };
}

database::statements! {
    /// A page of categories, sorted by name.
    LIST = concat!("SELECT ", columns!(), r#" FROM categories
         WHERE deleted_at IS NULL AND (fold_text(name) COLLATE "C", id) > (fold_text($1), $2)
           AND ($4 OR is_category_shown(id))
         ORDER BY fold_text(name) COLLATE "C", id LIMIT $3"#);
    /// Categories with their subcategories and rules, and whether any product has one of them as a further category.
    EXPAND = "SELECT family, (SELECT count(*) > 0 FROM (
                SELECT FROM products WHERE other_category_ids && family AND other_category_ids <> '{}' OFFSET 0) further)
            AS has_further,
            to_jsonb(ARRAY(SELECT rules FROM categories
                WHERE id = ANY(family) AND rules IS NOT NULL AND num_nulls(deleted_at) = 1 ORDER BY id)) AS rules
        FROM with_subcategories($1) AS family";
    /// Serialises changes to the shape of the tree.
    LOCK_TREE = "SELECT pg_advisory_xact_lock('categories'::regclass::oid::int, 0)";
    /// The path from a category to the top, and the number of levels below `$2`. Both end even if there is a cycle.
    POSITION = "WITH RECURSIVE above (id, parent_id) AS (
            SELECT id, parent_id FROM categories WHERE id = $1 AND num_nulls(deleted_at) = 1
            UNION SELECT c.id, c.parent_id FROM categories c JOIN above ON c.id = above.parent_id),
        below (id, level) AS (
            SELECT $2::uuid, 0
            UNION ALL SELECT c.id, level + 1 FROM categories c JOIN below ON c.parent_id = below.id
            WHERE c.deleted_at IS NULL AND level < 100)
        SELECT ARRAY(SELECT id FROM above) AS ancestors, (SELECT max(level) FROM below) AS levels_below";
    /// Whether a category has subcategories.
    HAS_CHILDREN = "SELECT EXISTS (SELECT FROM categories WHERE parent_id = $1 AND deleted_at IS NULL)";
    /// Several categories by id.
    FIND_MANY = concat!("SELECT ", columns!(), " FROM categories WHERE id = ANY($1) AND num_nulls(deleted_at) = 1");
    /// One category, locked against changes and against assignment to a product.
    FIND_LOCKED = concat!("SELECT ", columns!(), " FROM categories WHERE id = $1 AND num_nulls(deleted_at) = 1 FOR NO KEY UPDATE");
    /// Share-locks categories that are being assigned to a product.
    HOLD = "SELECT id FROM categories WHERE id = ANY($1) AND num_nulls(deleted_at) = 1 ORDER BY id FOR SHARE";
    /// The category with a slug.
    CATEGORY_BY_SLUG = "SELECT id FROM categories WHERE slug = $1 AND deleted_at IS NULL AND ($2 OR is_category_shown(id))";
    /// The subcategories of a category, or the top level, by name.
    CHILDREN = r#"SELECT id FROM categories WHERE (parent_id = $1 OR $1 IS NULL AND parent_id IS NULL) AND deleted_at IS NULL
        ORDER BY fold_text(name) COLLATE "C", id"#;
    /// The number of categories with rules.
    COUNT_WITH_RULES = "SELECT count(*) FROM categories WHERE rules IS NOT NULL AND deleted_at IS NULL";
    /// Those of the categories that have an order, or rules at or below them.
    WITH_ORDER_OR_RULES = concat!("WITH RECURSIVE ruled (id, parent_id) AS (
            SELECT id, parent_id FROM categories WHERE rules IS NOT NULL AND deleted_at IS NULL
            UNION SELECT c.id, c.parent_id FROM categories c JOIN ruled ON c.id = ruled.parent_id)
        SELECT ", columns!(), " FROM categories
        WHERE id = ANY($1) AND num_nulls(deleted_at) = 1 AND (sort IS NOT NULL OR id IN (SELECT id FROM ruled))");
    /// Inserts a category. A trigger generates a missing slug.
    INSERT = concat!("INSERT INTO categories (id, slug, ", edited_columns!(), ")
        SELECT id, nullif(slug, ''), ", edited_columns!(), " FROM jsonb_populate_record(NULL::categories, jsonb_build_object('product_order', '[]'::jsonb) || $1::jsonb)
        RETURNING ", columns!());
    /// Updates a category.
    UPDATE = concat!("UPDATE categories SET updated_at = now(), (slug, ", edited_columns!(), ")
            = (SELECT nullif(slug, ''), ", edited_columns!(), " FROM jsonb_populate_record(NULL::categories, jsonb_build_object('product_order', '[]'::jsonb) || $2::jsonb))
        WHERE id = $1 RETURNING ", columns!());
    /// Updates the category name stored in products. Locks them in id order, as sales do.
    RENAME_IN_PRODUCTS = "UPDATE products SET category_name = $2 WHERE id = ANY (ARRAY(
            SELECT id FROM products WHERE category_id = $1 AND deleted_at IS NULL ORDER BY id FOR NO KEY UPDATE))";
    /// Counts the products in a category.
    COUNT_PRODUCTS = "SELECT count(*) FROM products
        WHERE (category_id = $1 OR other_category_ids @> ARRAY[$1] AND other_category_ids <> '{}') AND deleted_at IS NULL";
    /// Soft-deletes a category.
    DELETE = "UPDATE categories SET deleted_at = now(), updated_at = now() WHERE id = $1";
}

/// Reads a page of the categories that are not deleted. Only [`Visibility::All`] includes those without a listed product.
pub async fn list(db: &Connection, query: &PageQuery, visibility: Visibility) -> Result<Page<Category>, Error> {
    let (name, id) = match query.after()? {
        None => (String::new(), CategoryId(Uuid::nil())),
        Some(Cursor::Name(name)) => (name, CategoryId(Uuid::max())),
        Some(Cursor::NameAndId(name, id)) => (name, id),
    };
    let rows = db.query(LIST, &[&name, &id, &query.rows()?, &(visibility == Visibility::All)]).await?;
    Page::new(query, rows.iter().map(category).collect(), |one| Cursor::NameAndId(one.name.clone(), one.id))
}

/// A position in the list. Releases without nested categories wrote only the name.
#[derive(Serialize, Deserialize)]
#[serde(untagged)]
enum Cursor {
    Name(String),
    NameAndId(String, CategoryId),
}

/// These categories with their subcategories and rules.
pub async fn expand(db: &Connection, ids: &[CategoryId]) -> Result<CategorySet, Error> {
    let row = db.query_one(EXPAND, &[&ids]).await?;
    let membership = if row.get("has_further") { Membership::Any } else { Membership::Main };
    Ok(CategorySet { ids: row.get("family"), membership, rules: row.get::<_, Json<_>>("rules").0 })
}

/// The id of the category with this slug.
pub async fn find_by_slug(db: &Connection, slug: &str, visibility: Visibility) -> Result<Option<CategoryId>, Error> {
    Ok(db.query_opt(CATEGORY_BY_SLUG, &[&slug, &(visibility == Visibility::All)]).await?.map(|row| row.get(0)))
}

/// The subcategories of a category, or the top level, by name.
pub async fn children(db: &Connection, parent: Option<CategoryId>) -> Result<Vec<CategoryId>, Error> {
    Ok(db.query(CHILDREN, &[&parent]).await?.iter().map(|row| row.get(0)).collect())
}

/// Counts the categories that have rules.
pub async fn count_with_rules(db: &Connection) -> Result<i64, Error> {
    Ok(db.query_one(COUNT_WITH_RULES, &[]).await?.get(0))
}

/// Those of the categories that have a default order, or rules in themselves or a subcategory.
pub async fn with_order_or_rules(db: &Connection, ids: &[CategoryId]) -> Result<Vec<Category>, Error> {
    Ok(db.query(WITH_ORDER_OR_RULES, &[&ids]).await?.iter().map(category).collect())
}

/// Keeps others from creating, moving or deleting categories until the transaction ends. Take it before any row lock.
pub async fn lock_tree(tx: &Transaction) -> Result<(), Error> {
    tx.execute(LOCK_TREE, &[]).await?;
    Ok(())
}

/// `parent` with its ancestors (empty if it does not exist), and the number of levels below `id`.
pub async fn position(tx: &Transaction, parent: CategoryId, id: CategoryId) -> Result<(Vec<CategoryId>, usize), Error> {
    let row = tx.query_one(POSITION, &[&parent, &id]).await?;
    Ok((row.get("ancestors"), usize::try_from(row.get::<_, i32>("levels_below")).map_err(Error::internal)?))
}

/// Whether a category has subcategories.
pub async fn has_children(db: &Connection, id: CategoryId) -> Result<bool, Error> {
    Ok(db.query_one(HAS_CHILDREN, &[&id]).await?.get(0))
}

/// Finds the categories with these ids that are not deleted.
pub async fn find_many(db: &Connection, ids: &[CategoryId]) -> Result<Vec<Category>, Error> {
    Ok(db.query(FIND_MANY, &[&ids]).await?.iter().map(category).collect())
}

/// Finds a category that is not deleted. Until the transaction ends, no one else can change it or assign it to a
/// product.
pub async fn find_locked(tx: &Transaction, id: CategoryId) -> Result<Option<Category>, Error> {
    Ok(tx.query_opt(FIND_LOCKED, &[&id]).await?.as_ref().map(category))
}

/// Keeps categories from being renamed or deleted until the transaction ends. `false` if one does not exist.
pub async fn hold(tx: &Transaction, ids: &[CategoryId]) -> Result<bool, Error> {
    let found: Vec<CategoryId> = tx.query(HOLD, &[&ids]).await?.iter().map(|row| row.get(0)).collect();
    Ok(ids.iter().all(|id| found.contains(id)))
}

/// Inserts a category. Errors: 409 `category_name_already_exists` or `slug_already_exists`.
pub async fn insert(tx: &Transaction, new: &Category) -> Result<Category, Error> {
    written(tx.query_one(INSERT, &[&Json(new)]).await)
}

/// Updates a category. [`rename_in_products`] updates its products.
///
/// Errors: 409 `category_name_already_exists` or `slug_already_exists`.
pub async fn update(tx: &Transaction, changed: &Category) -> Result<Category, Error> {
    written(tx.query_one(UPDATE, &[&changed.id, &Json(changed)]).await)
}

fn written(row: Result<Row, database::Error>) -> Result<Category, Error> {
    let taken = || Error::conflict("category_name_already_exists", "another category at this level has this name");
    let slug_taken = || Error::conflict("slug_already_exists", "another category has this slug");
    row.on_constraint("categories_name_living", taken)
        .on_constraint("categories_slug_living", slug_taken)
        .map(|row| category(&row))
}

/// Updates the category name stored in a category's products.
pub async fn rename_in_products(tx: &Transaction, id: CategoryId, name: &str) -> Result<(), Error> {
    tx.execute(RENAME_IN_PRODUCTS, &[&id, &name]).await?;
    Ok(())
}

/// Counts the products in a category, excluding deleted ones.
pub async fn count_products(db: &Connection, id: CategoryId) -> Result<i64, Error> {
    Ok(db.query_one(COUNT_PRODUCTS, &[&id]).await?.get(0))
}

/// Soft-deletes a category.
pub async fn delete(tx: &Transaction, id: CategoryId) -> Result<(), Error> {
    tx.execute(DELETE, &[&id]).await?;
    Ok(())
}

fn category(row: &Row) -> Category {
    Category {
        id: row.get("id"),
        name: row.get("name"),
        parent_id: row.get("parent_id"),
        description: row.get("description"),
        created_at: row.get("created_at"),
        updated_at: row.get("updated_at"),
        slug: row.get("slug"),
        image_url: row.get("image_url"),
        description_html: row.get("description_html"),
        sort: row.get::<_, Option<Json<_>>>("sort").map(|sort| sort.0),
        product_order: row.get("product_order"),
        rules: row.get::<_, Option<Json<_>>>("rules").map(|rules| rules.0),
    }
}
