//! SQL for reading and deleting products by id, and for category pages and related products.

use std::collections::HashMap;

use database::{Connection, Transaction};
use domain::{CategoryId, ProductId};
use products_client::Product;
use service::{Error, Page, PageQuery};
use uuid::Uuid;

use super::{product, product_columns};
use crate::catalogue::model::entry;
use crate::search::model::list::Position;

macro_rules! is_neighbour {
    () => {
        "p.category_id = one.category_id AND p.group_id <> one.group_id AND p.deleted_at IS NULL AND NOT p.is_draft
         AND NOT p.is_unlisted AND (p.options = '[]' OR p.id = (SELECT id FROM products
             WHERE group_id = p.group_id AND deleted_at IS NULL AND NOT is_draft ORDER BY price, id LIMIT 1))"
    };
}

database::statements! {
    /// One product.
    FIND = concat!("SELECT ", product_columns!(), " FROM products p WHERE p.id = $1 AND num_nulls(p.deleted_at) = 1");
    /// One product, locked until the transaction ends.
    FIND_LOCKED = concat!("SELECT ", product_columns!(),
        " FROM products p WHERE p.id = $1 AND num_nulls(p.deleted_at) = 1 FOR NO KEY UPDATE");
    /// Several products.
    FIND_MANY = concat!("SELECT ", product_columns!(),
        " FROM products p WHERE p.id = ANY($1) AND num_nulls(p.deleted_at) = 1");
    /// A page by name of each category: its own products in index order, merged with those that it has through
    /// subcategories or as a further category.
    OF_CATEGORIES = concat!("SELECT wanted.id AS of_category, ", product_columns!(),
        r#" FROM (SELECT id, with_subcategories(ARRAY[id]) AS family FROM unnest($1::uuid[]) AS id OFFSET 0) wanted
          CROSS JOIN LATERAL (
              SELECT own.* FROM unnest(wanted.family) AS member (id) CROSS JOIN LATERAL (
                  SELECT id, fold_text(name) COLLATE "C" AS key FROM products
                  WHERE category_id = member.id AND deleted_at IS NULL AND NOT is_draft AND NOT is_unlisted
                    AND (fold_text(name) COLLATE "C", id) > (fold_text($2), $3)
                  ORDER BY key, id LIMIT $4) own
              UNION
              SELECT * FROM (
                  SELECT id, fold_text(name) COLLATE "C" AS key FROM products
                  WHERE other_category_ids && wanted.family AND other_category_ids <> '{}'
                    AND deleted_at IS NULL AND NOT is_draft AND NOT is_unlisted OFFSET 0) further
              WHERE (key, id) > (fold_text($2), $3)
              ORDER BY key, id LIMIT $4) page
          CROSS JOIN LATERAL (SELECT * FROM products WHERE id = page.id OFFSET 0) p
          ORDER BY wanted.id, page.key, page.id"#);
    /// The hand-picked groups of each product, and its neighbours in its category by name: those after it, then those
    /// from the start. A group appears with its cheapest variant.
    NEIGHBOURS = concat!("SELECT one.id AS to_product, p.pick IS NOT NULL AS is_picked, ", product_columns!(),
        r#" FROM products one
          CROSS JOIN LATERAL (
              (SELECT pick, false AS is_before, '' COLLATE "C" AS key, p.*
               FROM unnest((SELECT related_ids FROM product_groups WHERE id = one.group_id)) WITH ORDINALITY AS picked (id, pick),
                   LATERAL (SELECT * FROM products WHERE group_id = picked.id AND num_nulls(deleted_at) = 1
                       AND NOT is_draft AND NOT is_unlisted ORDER BY price, id LIMIT 1) p)
              UNION ALL
              (SELECT NULL::bigint, false, fold_text(p.name) COLLATE "C" AS key, p.* FROM products p
               WHERE (fold_text(p.name) COLLATE "C", p.id) > (fold_text(one.name), one.id) AND "#, is_neighbour!(),
            r#" ORDER BY key, p.id LIMIT $2)
              UNION ALL
              (SELECT NULL::bigint, true, fold_text(p.name) COLLATE "C" AS key, p.* FROM products p
               WHERE (fold_text(p.name) COLLATE "C", p.id) < (fold_text(one.name), one.id) AND "#, is_neighbour!(),
            " ORDER BY key, p.id LIMIT $2)) p
          WHERE one.id = ANY($1) AND num_nulls(one.deleted_at) = 1
          ORDER BY one.id, p.pick, p.is_before, p.key, p.id");
    /// Deletes locked products.
    DELETE = concat!("UPDATE products p
         SET deleted_at = now(), updated_at = now(), version = version + 1
         WHERE id = ANY($1) AND num_nulls(deleted_at) = 1
         RETURNING ", product_columns!());
}

/// Finds a product that is not deleted.
pub async fn find(db: &Connection, id: ProductId) -> Result<Option<Product>, Error> {
    db.query_opt(FIND, &[&id]).await?.as_ref().map(product).transpose()
}

/// Finds a product that is not deleted, and locks it until the transaction ends.
pub async fn find_locked(tx: &Transaction, id: ProductId) -> Result<Option<Product>, Error> {
    tx.query_opt(FIND_LOCKED, &[&id]).await?.as_ref().map(product).transpose()
}

/// Finds the products with these ids that are not deleted.
pub async fn find_many(db: &Connection, ids: &[ProductId]) -> Result<Vec<Product>, Error> {
    db.query_by_keys(FIND_MANY, ids).await?.iter().map(product).collect()
}

/// Reads one page of products for each category, sorted by name.
pub async fn of_categories(
    db: &Connection,
    ids: &[CategoryId],
    query: &PageQuery,
    after: Option<(String, ProductId)>,
) -> Result<Vec<Page<Product>>, Error> {
    let (name, id) = after.unwrap_or((String::new(), ProductId(Uuid::nil())));
    let mut of_category: HashMap<CategoryId, Vec<Product>> = HashMap::new();
    let wanted = entry::distinct(ids);
    for row in db.query(OF_CATEGORIES, &[&wanted, &name, &id, &query.rows()?]).await? {
        of_category.entry(row.get("of_category")).or_default().push(product(&row)?);
    }
    ids.iter().map(|id| Page::new(query, of_category.get(id).cloned().unwrap_or_default(), Position::by_name)).collect()
}

/// Reads two pages for each product: the hand-picked products, and its neighbours in its category. Those are the next
/// `rows` by name, then up to `rows` from the start.
pub async fn related(db: &Connection, ids: &[ProductId], rows: i64) -> Result<Vec<Page<Product>>, Error> {
    let mut of_product: HashMap<(ProductId, bool), Vec<Product>> = HashMap::new();
    for row in db.query(NEIGHBOURS, &[&ids, &rows]).await? {
        of_product.entry((row.get("to_product"), row.get("is_picked"))).or_default().push(product(&row)?);
    }
    let page = |key: (ProductId, bool)| Page {
        items: of_product.get(&key).cloned().unwrap_or_default(),
        next_cursor: None,
        cursors: Vec::new(),
    };
    Ok(ids.iter().flat_map(|id| [(*id, true), (*id, false)]).map(page).collect())
}

/// Deletes those of the products that exist, and returns them.
pub async fn delete(tx: &Transaction, ids: &[ProductId]) -> Result<Vec<Product>, Error> {
    tx.query(DELETE, &[&ids]).await?.iter().map(product).collect()
}
