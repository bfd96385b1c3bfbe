//! Reads whole products and category paths, for the planner and the export.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use database::{Connection, Row};
use domain::{CategoryId, OrderId, ProductGroupId, ProductId};
use products::importing;
use service::Error;

use crate::model::categories::{Node, Tree};
use crate::model::snapshot::{Safety, ShopProduct};

database::statements! {
    READ_GROUPS = "SELECT id, name, slug, description_html, images, version, manufacturer, safety_information,
            seo_title, seo_description, image_alts, swatches, related_ids,
            array_remove(ARRAY(SELECT (SELECT slug FROM product_groups WHERE id = picked AND num_nulls(deleted_at) = 1)
                FROM unnest(g.related_ids) AS picked), NULL) AS related
        FROM product_groups g WHERE id = ANY($1) AND num_nulls(deleted_at) = 1";
    VARIANT_IDS = "SELECT id FROM products WHERE group_id = ANY($1) AND deleted_at IS NULL";
    IDS_BY_CODE = "SELECT p.id, p.sku FROM unnest($1::text[]) AS wanted (sku),
            LATERAL (SELECT id, sku FROM products WHERE sku = wanted.sku AND deleted_at IS NULL OFFSET 0) p
        UNION SELECT id, sku FROM products
        WHERE ltrim(barcode, '0') = ANY($2) AND barcode IS NOT NULL AND num_nulls(deleted_at) = 1";
    SHORT_ORDERS = "SELECT order_id FROM (
            SELECT order_id, sum(units) OVER (ORDER BY order_id DESC) - units AS of_newer_orders
            FROM (SELECT order_id, quantity - settled AS units FROM inventory_reservations
                  WHERE product_id = $1 AND quantity > settled AND released_at IS NULL
                  UNION ALL SELECT order_id, unshipped FROM untracked_sales WHERE product_id = $1
                  ORDER BY order_id DESC LIMIT 20) newest) summed
        WHERE of_newer_orders < $2::int ORDER BY order_id";
    READ_ANCESTORS = "WITH RECURSIVE family AS (
            SELECT id, parent_id, name FROM categories WHERE id = ANY($1)
            UNION SELECT c.id, c.parent_id, c.name FROM categories c JOIN family ON c.id = family.parent_id)
        SELECT * FROM family";
    NEXT_GROUPS = "SELECT g.id, (SELECT count(*) FROM products p WHERE p.group_id = g.id AND p.deleted_at IS NULL) AS variants
        FROM product_groups g WHERE g.id > $1 AND g.deleted_at IS NULL ORDER BY g.id LIMIT $2";
    REMOTE_IMAGES = "SELECT count(DISTINCT url)::int FROM (
            SELECT url FROM products p, unnest(array_prepend(p.image_url::text, p.images::text[])) AS url
            WHERE p.deleted_at IS NULL AND url LIKE 'http%'
            UNION ALL
            SELECT found[1] FROM product_groups g, regexp_matches(g.description_html, '<img [^>]*src=\"(http[^\"]+)', 'g') AS found
            WHERE g.deleted_at IS NULL AND g.description_html LIKE '%<img %'
            UNION ALL SELECT image_url FROM categories WHERE deleted_at IS NULL AND image_url LIKE 'http%'
            LIMIT 100000) uses";
    TOP_CATEGORY_NAMES = "SELECT name FROM categories WHERE parent_id IS NULL AND deleted_at IS NULL";
}

/// The variants of these groups.
pub async fn variant_ids(db: &Connection, group_ids: &[ProductGroupId]) -> Result<Vec<ProductId>, Error> {
    Ok(db.query(VARIANT_IDS, &[&group_ids]).await?.iter().map(|row| row.get("id")).collect())
}

/// The variants that have these SKUs, or these barcodes apart from leading zeros, by SKU.
pub async fn ids_by_code(
    db: &Connection,
    skus: &[&str],
    barcodes: &[&str],
) -> Result<HashMap<String, ProductId>, Error> {
    let barcodes: Vec<&str> = barcodes.iter().map(|barcode| barcode.trim_start_matches('0')).collect();
    Ok(db.query(IDS_BY_CODE, &[&skus, &barcodes]).await?.iter().map(|row| (row.get("sku"), row.get("id"))).collect())
}

/// Up to 20 orders that would lack units if this many were missing. Older orders are served first.
pub async fn short_orders(db: &Connection, id: ProductId, missing: i32) -> Result<Vec<OrderId>, Error> {
    Ok(db.query(SHORT_ORDERS, &[&id, &missing]).await?.iter().map(|row| row.get(0)).collect())
}

/// These groups, each with those of the variants that belong to it.
pub async fn products(
    db: &Connection,
    group_ids: &[ProductGroupId],
    variant_ids: &[ProductId],
) -> Result<BTreeMap<ProductGroupId, ShopProduct>, Error> {
    let mut products = BTreeMap::new();
    for row in db.query(READ_GROUPS, &[&group_ids]).await? {
        let group = importing::group_from_row(&row);
        let safety = Safety { manufacturer: row.get("manufacturer"), information: row.get("safety_information") };
        products.insert(
            group.id,
            ShopProduct {
                group,
                safety,
                private_metadata: HashMap::new(),
                costs: HashMap::new(),
                related: row.get("related"),
                variants: Vec::new(),
            },
        );
    }
    let mut costs = importing::costs::current(db, variant_ids).await?;
    for (variant, private) in importing::variants_with_private_metadata(db, variant_ids).await? {
        if let Some(shop) = products.get_mut(&variant.group_id) {
            shop.private_metadata.extend((!private.is_empty()).then_some((variant.id, private)));
            shop.costs.extend(costs.remove_entry(&variant.id));
            shop.variants.push(variant);
        }
    }
    Ok(products)
}

/// Adds the categories of these products to the tree, with their ancestors.
pub async fn add_categories(
    db: &Connection,
    products: &BTreeMap<ProductGroupId, ShopProduct>,
    tree: &mut Tree,
) -> Result<(), Error> {
    let variants = products.values().flat_map(|shop| &shop.variants);
    let ids: BTreeSet<CategoryId> = variants.flat_map(|variant| variant.category_ids.iter().copied()).collect();
    db.query(READ_ANCESTORS, &[&Vec::from_iter(ids)]).await?.iter().for_each(|row| tree.insert(node(row)));
    Ok(())
}

/// The groups after `after` in creation order, each with its number of variants.
pub async fn next_groups(
    db: &Connection,
    after: ProductGroupId,
    limit: i64,
) -> Result<Vec<(ProductGroupId, i64)>, Error> {
    Ok(db.query(NEXT_GROUPS, &[&after, &limit]).await?.iter().map(|row| (row.get("id"), row.get("variants"))).collect())
}

/// The names of the top-level categories.
pub async fn top_category_names(db: &Connection) -> Result<Vec<String>, Error> {
    Ok(db.query(TOP_CATEGORY_NAMES, &[]).await?.iter().map(|row| row.get("name")).collect())
}

/// The number of image URLs on other sites, in galleries and descriptions.
pub async fn remote_images(db: &Connection) -> Result<i32, Error> {
    Ok(db.query_one(REMOTE_IMAGES, &[]).await?.get(0))
}

pub(super) fn node(row: &Row) -> Node {
    Node { id: row.get("id"), parent_id: row.get("parent_id"), name: row.get("name") }
}
