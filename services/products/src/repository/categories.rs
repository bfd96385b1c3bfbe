//! Categories. Their products keep a copy of the name, for search.

use database::{Connection, Row};
use events::CategoryId;
use products_client::{Category, CreateCategory};
use service::{Error, OnConstraint, Page, PageQuery};

macro_rules! columns {
    () => {
        "id, name, description, created_at, updated_at"
    };
}

database::statements! {
    /// A page of them, by name.
    LIST = concat!("SELECT ", columns!(), " FROM categories
         WHERE deleted_at IS NULL AND ($1::text IS NULL OR lower(name) > lower($1))
         ORDER BY lower(name) LIMIT $2");
    /// Several.
    FIND_MANY = concat!("SELECT ", columns!(), " FROM categories WHERE id = ANY($1) AND deleted_at IS NULL");
    /// One; until the end of the transaction nobody else changes it, or gives it to a product.
    FIND_LOCKED = concat!("SELECT ", columns!(), " FROM categories WHERE id = $1 AND deleted_at IS NULL FOR UPDATE");
    /// One that is given to a product.
    HOLD = "SELECT id FROM categories WHERE id = $1 AND deleted_at IS NULL FOR SHARE";
    /// A new one.
    INSERT = concat!("INSERT INTO categories (id, name, description) VALUES ($1, $2, $3) RETURNING ", columns!());
    /// Writes a changed one.
    UPDATE = concat!("UPDATE categories SET name = $2, description = $3, updated_at = now()
         WHERE id = $1 RETURNING ", columns!());
    /// The products' copy of the name. They are locked in the order of their ids, as sales lock them.
    RENAME_IN_PRODUCTS = "UPDATE products SET category_name = $2 WHERE id = ANY (ARRAY(
            SELECT id FROM products WHERE category_id = $1 AND deleted_at IS NULL ORDER BY id FOR NO KEY UPDATE))";
    /// How many products are in one.
    COUNT_PRODUCTS = "SELECT count(*) FROM products WHERE category_id = $1 AND deleted_at IS NULL";
    /// Takes one out.
    DELETE = "UPDATE categories SET deleted_at = now(), updated_at = now() WHERE id = $1";
}

/// A page of the living.
pub async fn list(db: &Connection, query: &PageQuery) -> Result<Page<Category>, Error> {
    let after: Option<String> = query.after()?;
    let rows = db.query(LIST, &[&after, &query.rows()?]).await?;
    Page::new(query, rows.iter().map(category).collect(), |category| category.name.clone())
}

/// Those that live.
pub async fn find_many(db: &Connection, ids: &[CategoryId]) -> Result<Vec<Category>, Error> {
    Ok(db.query(FIND_MANY, &[&ids]).await?.iter().map(category).collect())
}

/// One that lives; until the transaction ends nobody else changes it, or gives it to a product.
pub async fn find_locked(tx: &Connection, id: CategoryId) -> Result<Option<Category>, Error> {
    Ok(tx.query_opt(FIND_LOCKED, &[&id]).await?.as_ref().map(category))
}

/// Keeps one as it is until the transaction ends, for a product to be in. `false` if it is not there.
pub async fn hold(tx: &Connection, id: CategoryId) -> Result<bool, Error> {
    Ok(tx.query_opt(HOLD, &[&id]).await?.is_some())
}

/// Errors: 409 `category_name_already_exists`.
pub async fn insert(tx: &Connection, id: CategoryId, new: &CreateCategory) -> Result<Category, Error> {
    written(tx.query_one(INSERT, &[&id, &new.name.trim(), &new.description]).await)
}

/// Writes a category as it shall be; its products follow by [`rename_in_products`].
///
/// Errors: 409 `category_name_already_exists`.
pub async fn update(tx: &Connection, changed: &Category) -> Result<Category, Error> {
    written(tx.query_one(UPDATE, &[&changed.id, &changed.name, &changed.description]).await)
}

fn written(row: Result<Row, database::Error>) -> Result<Category, Error> {
    let taken = || Error::conflict("category_name_already_exists", "another category has this name");
    row.on_constraint("categories_name_living", taken).map(|row| category(&row))
}

/// Tells a category's products its new name.
pub async fn rename_in_products(tx: &Connection, id: CategoryId, name: &str) -> Result<(), Error> {
    tx.execute(RENAME_IN_PRODUCTS, &[&id, &name]).await?;
    Ok(())
}

/// How many living products are in a category.
pub async fn count_products(db: &Connection, id: CategoryId) -> Result<i64, Error> {
    Ok(db.query_one(COUNT_PRODUCTS, &[&id]).await?.get(0))
}

/// Takes a category out of the catalogue.
pub async fn delete(tx: &Connection, id: CategoryId) -> Result<(), Error> {
    tx.execute(DELETE, &[&id]).await?;
    Ok(())
}

fn category(row: &Row) -> Category {
    Category {
        id: row.get("id"),
        name: row.get("name"),
        description: row.get("description"),
        created_at: row.get("created_at"),
        updated_at: row.get("updated_at"),
    }
}
