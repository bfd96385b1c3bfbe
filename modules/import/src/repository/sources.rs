//! SQL for following a source: its categories, its withdrawn variants, and its URLs that have no page here.

use std::collections::BTreeMap;

use catalogue_files::Category;
use database::{Command, Connection, Transaction};
use domain::{CategoryId, ProductGroupId, ProductId};
use json::Json;
use service::Error;
use uuid::Uuid;

use super::{downloads, shop};
use crate::model::baseline::Baseline;
use crate::model::images::{self, Stored};
use crate::model::source_categories::{Change, Fields, Imported, Known};

const PAGE_BASELINES: i64 = 2_000;

database::statements! {
    CATEGORIES_WITH_SOURCES = "SELECT c.id, c.parent_id, c.name, c.image_url, c.updated_at, c.deleted_at IS NULL AS is_living,
            i.parent_id AS last_parent_id, i.name AS last_name, i.image_url AS last_image_url,
            CASE WHEN i.source IS NOT NULL THEN ARRAY[i.source] ELSE ARRAY(SELECT path FROM old_urls
                WHERE category_id = i.category_id AND starts_with(path, '/product-category/') OFFSET 0) END AS keys
        FROM categories c LEFT JOIN imported_categories i ON i.category_id = c.id ORDER BY is_living, c.id";
    RECORD_CATEGORY_SOURCES = "UPDATE imported_categories SET source = ($2::text[])[array_position($1::uuid[], category_id)]
        WHERE category_id = ANY($1) AND source IS NULL";
    RECORD_FOLLOWED_CATEGORY = "UPDATE imported_categories SET name = $2, parent_id = $3, image_url = $4
        WHERE category_id = $1 AND (SELECT updated_at FROM categories WHERE id = $1) = $5";
    REPLACE_CATEGORY_IMAGES = "UPDATE categories
        SET image_url = ($3::text[])[array_position($2::text[], image_url)], updated_at = now()
        WHERE id = ANY($1) AND image_url = ANY($2)";
    LOCK_CATEGORY_DESCRIPTIONS = "SELECT id, description_html FROM categories
        WHERE id = ANY($1) AND description_html IS NOT NULL ORDER BY id FOR NO KEY UPDATE";
    SET_CATEGORY_DESCRIPTION = "UPDATE categories SET description_html = $2, updated_at = now() WHERE id = $1";
    PUBLISHED_BASELINES = "SELECT product_id, baseline,
            (SELECT group_id FROM products WHERE id = product_id AND num_nulls(deleted_at) = 1 AND NOT is_draft) AS group_id
        FROM import_baselines WHERE product_id > $1 ORDER BY product_id LIMIT $2";
    FORGET_BASELINES = "DELETE FROM import_baselines WHERE product_id = ANY($1)";
    /// A product that has been imported keeps its path.
    STORE_SUBSTITUTES = "INSERT INTO old_urls AS stored (path, category_id, target)
        SELECT * FROM unnest($1::text[], $2::uuid[], $3::text[])
        ON CONFLICT (path) DO UPDATE SET category_id = excluded.category_id, target = excluded.target
        WHERE stored.group_id IS NULL AND excluded.target IS DISTINCT FROM '/products'
          AND (stored.category_id, stored.target) IS DISTINCT FROM (excluded.category_id, excluded.target)";
    /// Reads all baselines, for the report of a move.
    UNFINISHED_VARIANTS = "SELECT format('%s (%s): %s', p.name, p.sku, CASE WHEN p.is_draft
            THEN 'WooCommerce no longer sells it, so it is unpublished.' ELSE baseline ->> 'missing_files' END)
        FROM import_baselines b, LATERAL (SELECT name, sku, is_draft, deleted_at FROM products WHERE id = b.product_id OFFSET 0) p
        WHERE baseline ?| '{is_withdrawn,missing_files}' AND p.deleted_at IS NULL
          AND CASE WHEN p.is_draft THEN baseline ? 'is_withdrawn' ELSE baseline ? 'missing_files'
              AND NOT EXISTS (SELECT FROM product_files f WHERE f.product_id = b.product_id OFFSET 0) END
        ORDER BY p.is_draft, p.name LIMIT 100";
}

/// Reads all categories, with the stored images of those in the file and in the shop.
pub async fn categories(tx: &Transaction, in_file: &[Category]) -> Result<Known, Error> {
    let mut known = Known::default();
    for row in tx.query(CATEGORIES_WITH_SOURCES, &[]).await? {
        let fields = |[name, parent, image]: [&str; 3]| {
            let name: Option<String> = row.get(name);
            name.map(|name| Fields { name, parent_id: row.get(parent), image_url: row.get(image) })
        };
        let current = fields(["name", "parent_id", "image_url"]).filter(|_| row.get("is_living"));
        if current.is_some() {
            known.tree.insert(shop::node(&row));
        }
        if let Some(last) = fields(["last_name", "last_parent_id", "last_image_url"]) {
            let imported = Imported { id: row.get("id"), current, last, updated_at: row.get("updated_at") };
            known.imported.extend(row.get::<_, Vec<String>>("keys").into_iter().map(|key| (key, imported.clone())));
        }
    }
    let imported = known.imported.values().flat_map(|one| &one.last.image_url);
    let in_file: Vec<String> = in_file.iter().flat_map(images::of_category).collect();
    let urls: Vec<&String> = imported.chain(&in_file).collect();
    known.images = downloads::stored(tx, urls.into_iter()).await?;
    Ok(known)
}

/// Records the sources of those categories that imports have created.
pub async fn record_sources(tx: &Transaction, all: &[(CategoryId, &Category)]) -> Result<(), Error> {
    let command = Command::new(RECORD_CATEGORY_SOURCES).column(all, |(id, _)| *id);
    tx.run(&command.column(all, |(_, category)| category.source.as_str())).await?;
    Ok(())
}

/// Records a category's fields in the source. Returns `false` if the category has been edited since it was read.
pub async fn record_followed(tx: &Transaction, Change { category, source, .. }: &Change) -> Result<bool, Error> {
    let Fields { name, parent_id, image_url } = source;
    Ok(tx.execute(RECORD_FOLLOWED_CATEGORY, &[&category.id, name, parent_id, image_url, &category.updated_at]).await?
        > 0)
}

/// Replaces the URLs that these categories still show. Returns whether there were any.
pub async fn replace_images(tx: &Transaction, ids: &[Uuid], stored: &Stored) -> Result<bool, Error> {
    let (urls, paths): (Vec<&String>, Vec<&String>) = stored.0.iter().unzip();
    let mut count = tx.execute(REPLACE_CATEGORY_IMAGES, &[&ids, &urls, &paths]).await?;
    for row in tx.query(LOCK_CATEGORY_DESCRIPTIONS, &[&ids]).await? {
        let (id, old): (Uuid, &str) = (row.get("id"), row.get("description_html"));
        let new = stored.in_html(old);
        if new != old {
            count += tx.execute(SET_CATEGORY_DESCRIPTION, &[&id, &new]).await?;
        }
    }
    Ok(count > 0)
}

/// The published variants whose baselines meet a condition, with their products.
pub async fn published(
    db: &Connection,
    is_wanted: impl Fn(&Baseline) -> bool,
) -> Result<BTreeMap<ProductId, ProductGroupId>, Error> {
    let (mut found, mut after) = (BTreeMap::new(), Some(ProductId(Uuid::nil())));
    while let Some(last) = after.take() {
        for row in db.query(PUBLISHED_BASELINES, &[&last, &PAGE_BASELINES]).await? {
            let Json(baseline) = row.try_get::<_, Json<Baseline>>("baseline").map_err(Error::internal)?;
            after = Some(row.get("product_id"));
            found.extend(after.zip(row.get::<_, Option<ProductGroupId>>("group_id")).filter(|_| is_wanted(&baseline)));
        }
    }
    Ok(found)
}

/// Forgets variants that an import deletes, so that they can return.
pub async fn forget(tx: &Transaction, ids: &[ProductId]) -> Result<(), Error> {
    tx.execute(FORGET_BASELINES, &[&ids]).await?;
    Ok(())
}

/// Stores old URLs, each with a category or a path.
pub async fn store_substitutes(
    tx: &Transaction,
    urls: &[(&str, Option<CategoryId>, Option<&str>)],
) -> Result<(), Error> {
    let command = Command::new(STORE_SUBSTITUTES).column(urls, |url| url.0).column(urls, |url| url.1);
    tx.run(&command.column(urls, |url| url.2)).await?;
    Ok(())
}

/// Describes up to 100 variants that are sold without their files, or that imports have unpublished.
pub async fn unfinished(db: &Connection) -> Result<Vec<String>, Error> {
    Ok(db.query(UNFINISHED_VARIANTS, &[]).await?.iter().map(|row| row.get(0)).collect())
}
