//! SQL for Shopify's collections and variant ids.

use std::collections::{HashMap, HashSet};

use database::{Connection, Transaction};
use domain::{CategoryId, ProductGroupId, ProductId};
use json::Json;
use products::importing::lookup_key;
use products_client::imports::ImportId;
use service::Error;
use service::guarded_client::Hosts;

use crate::model::baseline::Baseline;

database::statements! {
    IMPORT_HOSTS = "SELECT allows_private_hosts FROM imports WHERE id = $1";
    GROUPS_BY_OLD_HANDLE = "SELECT handle, coalesce((SELECT group_id FROM old_urls WHERE path = wanted.path),
            (SELECT id FROM product_groups WHERE slug = handle AND deleted_at IS NULL))
        FROM unnest($1::text[], $2::text[]) AS wanted (handle, path)";
    VARIANTS_AS_IMPORTED = "SELECT group_id, id, sku, (SELECT baseline FROM import_baselines WHERE product_id = p.id)
        FROM products p WHERE group_id = ANY($1) AND num_nulls(deleted_at) = 1";
    COLLECTION_CATEGORY = "SELECT category_id FROM old_urls WHERE path = $1";
    UNCLAIMED_CATEGORY = "SELECT name FROM imported_categories WHERE category_id = $1
        AND NOT EXISTS (SELECT FROM old_urls WHERE category_id = $1 AND starts_with(path, '/collections/') OFFSET 0)";
    STORE_COLLECTION = "INSERT INTO old_urls (path, category_id) VALUES ($1, $2) ON CONFLICT DO NOTHING";
    COLLECTION_MEMBERS = "SELECT group_id FROM imported_members WHERE category_id = $1";
    COLLECTIONS_OF_GROUPS = "SELECT group_id, category_id FROM imported_members WHERE group_id = ANY($1)";
    STORE_MEMBERS = "WITH removed AS (DELETE FROM imported_members WHERE category_id = $1 AND group_id = ANY($3))
        INSERT INTO imported_members (category_id, group_id) SELECT $1, unnest($2::uuid[]) ON CONFLICT DO NOTHING";
    /// A fingerprint that differs stands for an edit in the shop, and stays.
    FOLLOW_MEMBERSHIP = "UPDATE import_baselines SET baseline = jsonb_set(baseline, '{values,fingerprints,categories}',
            to_jsonb(($3::text[])[array_position($1, product_id)]))
        WHERE product_id = ANY($1::uuid[])
          AND baseline #>> '{values,fingerprints,categories}' = ($2::text[])[array_position($1, product_id)]";
    OLD_VARIANT_IDS = "SELECT id, product_id FROM old_variant_ids WHERE id = ANY($1)";
    STORE_OLD_VARIANT_IDS = "INSERT INTO old_variant_ids (id, product_id) SELECT * FROM unnest($1::text[], $2::uuid[])
        ON CONFLICT (id) DO UPDATE SET product_id = excluded.product_id";
}

/// A variant of the shop, with the SKU and option values that its file had.
pub struct ShopVariant {
    pub group_id: ProductGroupId,
    pub id: ProductId,
    pub sku: String,
    pub options: Vec<String>,
}

/// The addresses that a job may download from.
pub async fn hosts(db: &Connection, id: ImportId) -> Result<Hosts, Error> {
    Ok(if db.query_one(IMPORT_HOSTS, &[&id.0]).await?.get(0) { Hosts::Any } else { Hosts::Public })
}

/// The variants of the products that had these handles in Shopify.
pub async fn variants(db: &Connection, handles: &[String]) -> Result<HashMap<String, Vec<ShopVariant>>, Error> {
    let paths = Vec::from_iter(handles.iter().map(|handle| lookup_key(&format!("/products/{handle}"))));
    let rows = db.query(GROUPS_BY_OLD_HANDLE, &[&handles, &paths]).await?;
    let groups: HashMap<ProductGroupId, String> =
        rows.iter().filter_map(|row| Some((row.get::<_, Option<_>>(1)?, row.get(0)))).collect();
    let mut found = HashMap::<_, Vec<_>>::new();
    for row in db.query(VARIANTS_AS_IMPORTED, &[&Vec::from_iter(groups.keys())]).await? {
        let last = row.try_get::<_, Option<Json<Baseline>>>(3)?;
        let (sku, options) = last.map_or_else(|| (row.get(2), Vec::new()), |Json(last)| (last.sku, last.option_values));
        let variant = ShopVariant { group_id: row.get(0), id: row.get(1), sku, options };
        found.entry(groups[&variant.group_id].clone()).or_default().push(variant);
    }
    Ok(found)
}

/// The category that the collection at a path became. It may have been deleted.
pub async fn category(db: &Connection, path: &str) -> Result<Option<CategoryId>, Error> {
    Ok(db.query_opt(COLLECTION_CATEGORY, &[&lookup_key(path)]).await?.and_then(|row| row.get(0)))
}

/// The name that a product file gave a category, unless the category is a collection already.
pub async fn unclaimed_name(db: &Connection, id: CategoryId) -> Result<Option<String>, Error> {
    Ok(db.query_opt(UNCLAIMED_CATEGORY, &[&id]).await?.map(|row| row.get(0)))
}

/// The products that a collection had at its last import.
pub async fn members(db: &Connection, id: CategoryId) -> Result<HashSet<ProductGroupId>, Error> {
    Ok(db.query(COLLECTION_MEMBERS, &[&id]).await?.iter().map(|row| row.get(0)).collect())
}

/// The memberships of these products in collections.
pub async fn memberships(
    db: &Connection,
    ids: &[ProductGroupId],
) -> Result<HashSet<(ProductGroupId, CategoryId)>, Error> {
    Ok(db.query(COLLECTIONS_OF_GROUPS, &[&ids]).await?.iter().map(|row| (row.get(0), row.get(1))).collect())
}

/// Records a collection's category.
pub async fn store_collection(tx: &Transaction, path: String, id: CategoryId) -> Result<(), Error> {
    Ok(tx.execute(STORE_COLLECTION, &[&lookup_key(&path), &id]).await.map(drop)?)
}

/// Records members that were added and removed. `changes` has the fingerprints of variants' categories before and
/// after, so that the next product file does not take the change for an edit.
pub async fn store_members(
    tx: &Transaction,
    id: CategoryId,
    [added, removed]: [Vec<ProductGroupId>; 2],
    changes: Vec<(ProductId, [String; 2])>,
) -> Result<(), Error> {
    tx.execute(STORE_MEMBERS, &[&id, &added, &removed]).await?;
    let [before, after] = [0, 1].map(|side| Vec::from_iter(changes.iter().map(|(_, prints)| &prints[side])));
    let ids = Vec::from_iter(changes.iter().map(|(id, _)| id));
    Ok(tx.execute(FOLLOW_MEMBERSHIP, &[&ids, &before, &after]).await.map(drop)?)
}

/// The variants that these ids of Shopify's lead to.
pub async fn variant_ids(db: &Connection, ids: &[&String]) -> Result<HashMap<String, ProductId>, Error> {
    Ok(db.query(OLD_VARIANT_IDS, &[&ids]).await?.iter().map(|row| (row.get(0), row.get(1))).collect())
}

pub async fn store_variant_ids(tx: &Transaction, ids: HashMap<String, ProductId>) -> Result<(), Error> {
    let (old, new): (Vec<_>, Vec<_>) = ids.into_iter().unzip();
    Ok(tx.execute(STORE_OLD_VARIANT_IDS, &[&old, &new]).await.map(drop)?)
}
