//! Product groups, their variants and past prices.

use std::collections::{BTreeMap, HashMap};

use database::{Connection, Row, Transaction};
use domain::{Currency, Money, ProductGroupId, ProductId, PurchaseRules};
use json::Json;
use products_client::{GroupOption, PastPrice, Product, ProductGroup, ProductOption, UpdateGroup};
use service::{Error, OnConstraint};

use super::{price, product, product_columns};
use crate::catalogue::model::entry;
use crate::catalogue::model::presentation::Presentation;
use crate::catalogue::model::variants::{Group, Visibility};

database::statements! {
    /// Groups with the figures of their variants; `$2` includes drafts. Prices are those in the first variant's currency.
    SUMMARIES = "SELECT g.id, g.name, g.slug, g.description_html, g.images, g.version, first.name AS first_name,
            first.image_url AS first_image_url, first.images AS first_images, first.currency, g.manufacturer,
            g.safety_information, g.seo_title, g.seo_description, g.image_alts, g.swatches,
            CASE WHEN $2 THEN g.related_ids ELSE '{}' END AS related_ids, first.rules, figures.*
        FROM product_groups g
        CROSS JOIN LATERAL (
            SELECT name, image_url, images, currency, rules FROM products
            WHERE id = (SELECT (array_agg(id ORDER BY id))[1] FROM products
                        WHERE group_id = g.id AND deleted_at IS NULL AND ($2 OR NOT is_draft))) first
        CROSS JOIN LATERAL (
            SELECT count(*)::int AS variant_count, count(*) FILTER (WHERE is_draft)::int AS draft_count,
                min(price) FILTER (WHERE currency = first.currency) AS min_price,
                max(price) FILTER (WHERE currency = first.currency) AS max_price,
                bool_or(can_be_bought(id, is_bundle, stock_quantity, stock_policy, rules)) AS in_stock,
                sum(counted_stock(id, is_bundle, greatest(stock_quantity, 0), stock_policy)) AS stock_quantity,
                jsonb_agg(options ORDER BY id) AS options
            FROM products WHERE group_id = g.id AND deleted_at IS NULL AND ($2 OR NOT is_draft)) figures
        WHERE g.id = ANY($1)";
    /// The group with a slug.
    FIND_BY_SLUG = "SELECT id FROM product_groups WHERE slug = $1 AND deleted_at IS NULL";
    /// The group of a product, which never changes.
    OF_PRODUCT = "SELECT group_id FROM products WHERE id = $1 AND num_nulls(deleted_at) = 1";
    /// Locks groups in the order of their ids.
    LOCK = "SELECT id, name, slug, description_html, images, version, seo_title, seo_description, image_alts, swatches,
            related_ids
        FROM product_groups WHERE id = ANY($1) AND num_nulls(deleted_at) = 1 ORDER BY id FOR NO KEY UPDATE";
    /// The variants of a group, oldest first.
    VARIANTS = concat!("SELECT ", product_columns!(),
        " FROM products p WHERE p.group_id = $1 AND p.deleted_at IS NULL ORDER BY p.id");
    /// Locks the variants of groups in the order of their ids, as sales do.
    LOCK_VARIANTS = concat!("SELECT ", product_columns!(), " FROM products p
        WHERE p.id = ANY (ARRAY(SELECT id FROM products WHERE group_id = ANY($1))) AND num_nulls(p.deleted_at) = 1
        ORDER BY p.id FOR NO KEY UPDATE");
    /// The number of variants in groups.
    COUNT_VARIANTS = "SELECT count(*) FROM products WHERE group_id = ANY($1) AND deleted_at IS NULL";
    /// The variants of groups; `$2` includes drafts.
    VARIANT_IDS = "SELECT id, group_id FROM products
        WHERE group_id = ANY($1) AND num_nulls(deleted_at) = 1 AND ($2 OR NOT is_draft)";
    /// The cheapest other variant of a group.
    SIBLING = concat!("SELECT ", product_columns!(), " FROM products p
        WHERE p.group_id = $1 AND p.id <> $2 AND p.deleted_at IS NULL ORDER BY p.price, p.id LIMIT 1");
    /// A group with a slug derived from its name.
    CREATE: WriteSql = "SELECT create_product_group($1, $2)";
    /// New groups.
    INSERT = "INSERT INTO product_groups (id, name, slug, description_html, images, seo_title, seo_description, image_alts, swatches,
            related_ids)
        SELECT id, name, slug, description_html, images, seo_title, seo_description, image_alts, swatches, related_ids
        FROM jsonb_populate_recordset(NULL::product_groups, $1)";
    /// Changed groups.
    UPDATE = "UPDATE product_groups g
        SET (name, slug, description_html, images) = (r.name, r.slug, r.description_html, r.images),
            (seo_title, seo_description, image_alts, swatches) = (r.seo_title, r.seo_description, r.image_alts, r.swatches),
            related_ids = r.related_ids, version = g.version + 1
        FROM jsonb_populate_recordset(NULL::product_groups, $1) r WHERE g.id = r.id AND g.id = ANY($2)";
    /// A null parameter keeps its column, and an empty one clears it. Matches no row if nothing would change.
    SET_SAFETY = "UPDATE product_groups
        SET manufacturer = nullif(coalesce($2::text, manufacturer), ''),
            safety_information = nullif(coalesce($3::text, safety_information), '')
        WHERE id = $1 AND ($2::text <> coalesce(manufacturer, '') OR $3::text <> coalesce(safety_information, ''))";
    /// Deletes a group that has no variants left, which frees its slug.
    DELETE_IF_EMPTY = "UPDATE product_groups SET deleted_at = now()
        WHERE id = $1 AND NOT EXISTS (SELECT FROM products WHERE group_id = $1 AND deleted_at IS NULL)";
    /// The last prices of each product.
    PAST_PRICES = "SELECT past.* FROM unnest($1::uuid[]) AS wanted (id)
        CROSS JOIN LATERAL (
            SELECT product_id, price, currency, ended_at FROM price_history
            WHERE product_id = wanted.id ORDER BY ended_at DESC LIMIT 100) past
        ORDER BY past.ended_at DESC";
}

/// Those of the groups that have a visible variant.
pub async fn summaries(
    db: &Connection,
    ids: &[ProductGroupId],
    visibility: Visibility,
) -> Result<Vec<ProductGroup>, Error> {
    db.query(SUMMARIES, &[&ids, &(visibility != Visibility::Published)]).await?.iter().map(summary).collect()
}

fn summary(row: &Row) -> Result<ProductGroup, Error> {
    let currency: Currency = row.get::<_, &str>("currency").parse().map_err(Error::internal)?;
    let money = |column| Money::from_decimal(row.get(column), currency).map_err(Error::internal);
    let options = options(&row.get::<_, Json<Vec<_>>>("options").0);
    let (name, images) = if options.is_empty() {
        (row.get("first_name"), entry::gallery(row.get("first_image_url"), row.get("first_images")))
    } else {
        (row.get("name"), row.get("images"))
    };
    let stock_quantity: Option<i64> = row.get("stock_quantity");
    let Presentation { seo_title, seo_description, image_alts, swatches, related_ids } = presentation(row);
    Ok(ProductGroup {
        id: row.get("id"),
        name,
        slug: row.get("slug"),
        description_html: row.get("description_html"),
        manufacturer: row.get("manufacturer"),
        safety_information: row.get("safety_information"),
        seo_title,
        seo_description,
        image_alts,
        swatches,
        related_ids,
        images,
        options,
        inputs: row.get::<_, PurchaseRules>("rules").inputs,
        option_labels: BTreeMap::new(),
        variant_count: row.get("variant_count"),
        draft_count: row.get("draft_count"),
        rating: None,
        min_price: money("min_price")?,
        max_price: money("max_price")?,
        in_stock: row.get("in_stock"),
        stock_quantity: stock_quantity.map(|units| i32::try_from(units).unwrap_or(i32::MAX)),
        version: row.get("version"),
    })
}

/// Reads a row of `product_groups`.
pub fn group(row: &Row) -> Group {
    Group {
        id: row.get("id"),
        name: row.get("name"),
        slug: row.get("slug"),
        description_html: row.get("description_html"),
        images: row.get("images"),
        presentation: presentation(row),
        version: row.get("version"),
    }
}

fn presentation(row: &Row) -> Presentation {
    Presentation {
        seo_title: row.get("seo_title"),
        seo_description: row.get("seo_description"),
        image_alts: row.get::<_, Json<_>>("image_alts").0,
        swatches: row.get::<_, Json<_>>("swatches").0,
        related_ids: row.get("related_ids"),
    }
}

fn options(variants: &[Vec<ProductOption>]) -> Vec<GroupOption> {
    let with_values = |first: &ProductOption| {
        let values = variants.iter().flatten().filter(|option| option.name == first.name).map(|option| &option.value);
        GroupOption { name: first.name.clone(), values: entry::distinct(values).into_iter().cloned().collect() }
    };
    variants.first().into_iter().flatten().map(with_values).collect()
}

/// The id of the group with this slug.
pub async fn find_by_slug(db: &Connection, slug: &str) -> Result<Option<ProductGroupId>, Error> {
    Ok(db.query_opt(FIND_BY_SLUG, &[&slug]).await?.map(|row| row.get(0)))
}

/// Locks groups until the transaction ends. Lock a group before its variants.
pub async fn lock(tx: &Transaction, ids: &[ProductGroupId]) -> Result<Vec<Group>, Error> {
    Ok(tx.query(LOCK, &[&ids]).await?.iter().map(group).collect())
}

/// Locks the group of a product; `None` if there is no such product.
pub async fn lock_of_product(tx: &Transaction, id: ProductId) -> Result<Option<Group>, Error> {
    let Some(row) = tx.query_opt(OF_PRODUCT, &[&id]).await? else { return Ok(None) };
    Ok(lock(tx, &[row.get(0)]).await?.pop())
}

/// The variants of a group, drafts included, oldest first.
pub async fn variants(db: &Connection, id: ProductGroupId) -> Result<Vec<Product>, Error> {
    db.query(VARIANTS, &[&id]).await?.iter().map(product).collect()
}

/// The visible variants of these groups, each with its group.
pub async fn variant_ids(
    db: &Connection,
    ids: &[ProductGroupId],
    visibility: Visibility,
) -> Result<HashMap<ProductId, ProductGroupId>, Error> {
    let rows = db.query(VARIANT_IDS, &[&ids, &(visibility != Visibility::Published)]).await?;
    Ok(rows.iter().map(|row| (row.get("id"), row.get("group_id"))).collect())
}

/// Locks the variants of locked groups, and returns them oldest first.
pub async fn lock_variants(tx: &Transaction, ids: &[ProductGroupId]) -> Result<Vec<Product>, Error> {
    tx.query(LOCK_VARIANTS, &[&ids]).await?.iter().map(product).collect()
}

/// The number of variants in these groups.
pub async fn count_variants(db: &Connection, ids: &[ProductGroupId]) -> Result<usize, Error> {
    usize::try_from(db.query_one(COUNT_VARIANTS, &[&ids]).await?.get::<_, i64>(0)).map_err(Error::internal)
}

/// A variant of the group other than `except`.
pub async fn sibling(db: &Connection, id: ProductGroupId, except: ProductId) -> Result<Option<Product>, Error> {
    db.query_opt(SIBLING, &[&id, &except]).await?.as_ref().map(product).transpose()
}

/// Creates a group with a free slug derived from its name, and locks it.
pub async fn create(tx: &Transaction, id: ProductGroupId, name: &str) -> Result<Group, Error> {
    tx.execute(CREATE, &[&id, &name]).await?;
    lock(tx, &[id]).await?.pop().ok_or_else(|| Error::internal("a new group is missing"))
}

/// Inserts groups at version 1. Errors: 409 `slug_already_exists`.
pub async fn insert(tx: &Transaction, groups: &[Group]) -> Result<(), Error> {
    slug_conflict(tx.execute(INSERT, &[&Json(groups)]).await)
}

/// Writes locked groups and raises their versions. Errors: 409 `slug_already_exists`.
pub async fn update(tx: &Transaction, groups: &[Group]) -> Result<(), Error> {
    let ids: Vec<ProductGroupId> = groups.iter().map(|group| group.id).collect();
    slug_conflict(tx.execute(UPDATE, &[&Json(groups), &ids]).await)
}

/// Writes the manufacturer and safety information of a locked group, if `change` names them. Returns whether they changed.
pub async fn set_safety(tx: &Transaction, id: ProductGroupId, change: &UpdateGroup) -> Result<bool, Error> {
    let texts = [&change.manufacturer, &change.safety_information]
        .map(|field| field.as_ref().map(|text| text.as_deref().unwrap_or_default().trim()));
    Ok(texts != [None, None] && tx.execute(SET_SAFETY, &[&id, &texts[0], &texts[1]]).await? > 0)
}

fn slug_conflict(written: Result<u64, database::Error>) -> Result<(), Error> {
    let taken = || Error::conflict("slug_already_exists", "another product has this slug");
    written.on_constraint("product_groups_slug_living", taken).map(drop)
}

/// Deletes a locked group if its last variant is gone.
pub async fn delete_if_empty(tx: &Transaction, id: ProductGroupId) -> Result<(), Error> {
    tx.execute(DELETE_IF_EMPTY, &[&id]).await?;
    Ok(())
}

/// The last 100 prices of each product, newest first.
pub async fn past_prices(db: &Connection, ids: &[ProductId]) -> Result<Vec<PastPrice>, Error> {
    let past = |row: &Row| {
        Ok(PastPrice { product_id: row.get("product_id"), price: price(row)?, ended_at: row.get("ended_at") })
    };
    db.query(PAST_PRICES, &[&ids]).await?.iter().map(past).collect()
}
