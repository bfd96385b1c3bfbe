//! Loads the [`Snapshot`] of a batch. Every lookup uses an index, so an import takes linear time.

use std::collections::{BTreeSet, HashSet};

use catalogue_files as file;
use database::{AsSql, Row, Transaction};
use domain::{ProductGroupId, ProductId};
use products::importing;
use products_client::UPLOADS;
use service::Error;

use super::{downloads, history, shop};
use crate::model::categories::Tree;
use crate::model::images;
use crate::model::matching::{self, is_single_row};
use crate::model::snapshot::{KnownId, LastImport, SkuOwner, Snapshot, similarity_key};

macro_rules! categories_by_name {
    () => {
        "SELECT id, parent_id, name FROM categories
         WHERE id = ANY (ARRAY(SELECT named.id FROM unnest($1::text[]) AS wanted, LATERAL (
                 SELECT id FROM categories WHERE fold_text(name) COLLATE \"C\" = fold_text(wanted) AND deleted_at IS NULL
                 ORDER BY id OFFSET 0) AS named))
           AND num_nulls(deleted_at) = 1"
    };
}

database::statements! {
    CATEGORIES_BY_NAME = categories_by_name!();
    HOLD_CATEGORIES_BY_NAME = concat!(categories_by_name!(), " ORDER BY id FOR SHARE");
    GROUPS_BY_SLUG = "SELECT id, slug FROM product_groups WHERE slug = ANY($1) AND deleted_at IS NULL";
    SIMILAR_SKUS = "SELECT id, group_id, sku, deleted_at IS NULL AS is_living FROM products
        WHERE ltrim(lower(sku COLLATE \"C\"), '0') = ANY($1)";
    KNOWN_IDS = "SELECT id, sku, deleted_at IS NOT NULL AS is_deleted FROM products WHERE id = ANY($1)";
    LOCK_IMPORTED = "SELECT id FROM products WHERE id = ANY($1) ORDER BY id FOR NO KEY UPDATE";
    LAST_IMPORTS = "SELECT product_id, stock, handle, source_id, source_product_id, source_product_sku, source_variant_id,
            marked_out_of_stock, location_shares
        FROM imported_variants WHERE product_id = ANY($1)";
    GROUPS_BY_SOURCE = "SELECT DISTINCT source_product_id, source_product_sku,
            (SELECT group_id FROM products p WHERE p.id = i.product_id AND num_nulls(p.deleted_at) = 1) AS group_id
        FROM imported_variants i WHERE source_product_id = ANY($1) ORDER BY group_id";
    DERIVE_SLUGS = "SELECT name, slug_of(name) AS slug FROM unnest($1::text[]) AS name";
    STORED_UPLOADS = "SELECT file FROM pictures WHERE file = ANY($1)";
}

/// One of the two passes over a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Pass {
    /// Takes no locks on the catalogue.
    Preview,
    /// Locks in the service's order: category tree, categories, groups, variants.
    Import,
}

/// Reads the part of the shop that these products concern.
pub async fn load(tx: &Transaction, products: &[file::Product], pass: Pass) -> Result<Snapshot, Error> {
    let names = products.iter().flat_map(|product| &product.categories).flatten().flatten().collect();
    let mut snapshot = Snapshot { categories: load_categories(tx, names, pass).await?, ..Snapshot::default() };
    load_keys(tx, products, &mut snapshot).await?;
    history::load_keys(tx, products, &mut snapshot).await?;
    load_products(tx, products, pass, &mut snapshot).await?;
    history::load_baselines(tx, &mut snapshot).await?;
    let group_ids = Vec::from_iter(snapshot.products.keys().copied());
    snapshot.memberships = crate::content::repository::memberships(tx, &group_ids).await?;
    load_derived_slugs(tx, products, &mut snapshot).await?;
    load_missing_uploads(tx, products, &mut snapshot).await?;
    // After the products are locked: a download that has already changed one of them is then visible.
    let imported = snapshot.baselines.values().flat_map(|baseline| &baseline.values.images).flatten();
    let embedded = images::in_descriptions(products);
    let addresses: BTreeSet<&String> = images::addresses(products).chain(&embedded).chain(imported).collect();
    snapshot.stored_images = downloads::stored(tx, addresses.into_iter()).await?;
    snapshot.sales = super::sales::load(tx, products, &history::variant_ids(&snapshot), pass).await?;
    Ok(snapshot)
}

/// Adds the shop's locations, and the figures of the snapshot's variants.
pub async fn load_stock(tx: &Transaction, snapshot: &mut Snapshot) -> Result<(), Error> {
    let ids = history::variant_ids(snapshot);
    let room = importing::stockroom::read(tx, &ids).await?;
    snapshot.stock = ids.into_iter().filter_map(|id| Some((id, room.stock(id)?))).collect();
    snapshot.locations = room.locations().to_vec();
    Ok(())
}

/// Reads the categories that have these names, or were imported with them.
pub async fn load_categories(tx: &Transaction, names: BTreeSet<&String>, pass: Pass) -> Result<Tree, Error> {
    let mut tree = Tree::default();
    if names.is_empty() {
        return Ok(tree);
    }
    let sql = match pass {
        Pass::Preview => CATEGORIES_BY_NAME.as_sql(),
        Pass::Import => {
            importing::lock_category_tree(tx).await?;
            HOLD_CATEGORIES_BY_NAME.as_sql()
        }
    };
    let names = Vec::from_iter(names);
    tx.query(sql, &[&names]).await?.iter().for_each(|row| tree.insert(shop::node(row)));
    history::load_categories(tx, &names, &mut tree).await?;
    Ok(tree)
}

fn source(row: &Row) -> Option<file::Source> {
    let id: Option<String> = row.get("source_product_id");
    id.map(|id| file::Source { id, sku: row.get("source_product_sku") })
}

/// Looks up the handles, SKUs and ids.
async fn load_keys(tx: &Transaction, products: &[file::Product], snapshot: &mut Snapshot) -> Result<(), Error> {
    let rows = || products.iter().flat_map(|product| &product.variants);
    let handles: Vec<&String> = products.iter().flat_map(|product| &product.handle).collect();
    let components = rows().flat_map(|row| row.components.value()).flatten().map(|one| one.sku.clone());
    let keys: Vec<String> =
        products.iter().flat_map(matching::skus).chain(components).map(|sku| similarity_key(&sku)).collect();
    let sources: Vec<&String> = products.iter().flat_map(|product| &product.source).map(|source| &source.id).collect();
    let ids: Vec<ProductId> = rows().filter_map(|row| row.id.as_ref()?.parse().ok()).collect();
    for row in tx.query(GROUPS_BY_SLUG, &[&handles]).await? {
        snapshot.slugs.insert(row.get("slug"), row.get("id"));
    }
    let related: Vec<&String> = products.iter().flat_map(|product| &product.related).flatten().collect();
    if !related.is_empty() {
        let rows = tx.query(GROUPS_BY_SLUG, &[&related]).await?;
        snapshot.related = rows.iter().map(|row| (row.get("slug"), row.get("id"))).collect();
    }
    for row in tx.query(SIMILAR_SKUS, &[&keys]).await?.iter().filter(|row| row.get("is_living")) {
        let sku: String = row.get("sku");
        snapshot.similar_skus.insert(similarity_key(&sku), sku.clone());
        snapshot.skus.insert(sku, SkuOwner { id: row.get("id"), group_id: row.get("group_id") });
    }
    if !sources.is_empty() {
        for row in tx.query(GROUPS_BY_SOURCE, &[&sources]).await? {
            if let Some((source, group_id)) = source(&row).zip(row.get::<_, Option<ProductGroupId>>("group_id")) {
                snapshot.sources.entry(source.id.clone()).or_default().push((source, group_id));
            }
        }
    }
    for row in tx.query(KNOWN_IDS, &[&ids]).await? {
        let known = if row.get("is_deleted") { KnownId::Deleted } else { KnownId::Existing(row.get("sku")) };
        snapshot.ids.insert(row.get("id"), known);
    }
    Ok(())
}

async fn load_products(
    tx: &Transaction,
    products: &[file::Product],
    pass: Pass,
    snapshot: &mut Snapshot,
) -> Result<(), Error> {
    let mut whole: BTreeSet<ProductGroupId> = snapshot.slugs.values().copied().collect();
    whole.extend(snapshot.sources.values().flatten().map(|(_, group_id)| *group_id));
    whole.extend(snapshot.former_variants.values().flatten().map(|variant| variant.group_id));
    let mut single = Vec::new();
    for product in products {
        // Locking components later, out of order, could deadlock with a checkout.
        let components = product.variants.iter().flat_map(|row| row.components.value()).flatten();
        single.extend(components.filter_map(|one| snapshot.skus.get(&one.sku).copied()));
        let owners = matching::skus(product).into_iter().filter_map(|sku| snapshot.skus.get(&sku).copied());
        // A price list may name one variant each of many large products, so their siblings are not read.
        if is_single_row(product) { single.extend(owners) } else { whole.extend(owners.map(|owner| owner.group_id)) }
    }
    load_groups(tx, whole, &single, pass, snapshot).await
}

/// Reads whole products with their baselines.
pub async fn load_by_ids(tx: &Transaction, ids: BTreeSet<ProductGroupId>, pass: Pass) -> Result<Snapshot, Error> {
    let mut snapshot = Snapshot::default();
    load_groups(tx, ids, &[], pass, &mut snapshot).await?;
    history::load_baselines(tx, &mut snapshot).await?;
    Ok(snapshot)
}

async fn load_groups(
    tx: &Transaction,
    whole: BTreeSet<ProductGroupId>,
    single: &[SkuOwner],
    pass: Pass,
    snapshot: &mut Snapshot,
) -> Result<(), Error> {
    let group_ids: BTreeSet<_> = single.iter().map(|owner| owner.group_id).chain(whole.iter().copied()).collect();
    if group_ids.is_empty() {
        return Ok(());
    }
    let group_ids = Vec::from_iter(group_ids);
    if pass == Pass::Import {
        importing::lock_groups(tx, &group_ids).await?;
    }
    let mut variant_ids = shop::variant_ids(tx, &Vec::from_iter(whole)).await?;
    variant_ids.extend(single.iter().map(|owner| owner.id));
    if pass == Pass::Import {
        tx.execute(LOCK_IMPORTED, &[&variant_ids]).await?;
    }
    let found = shop::products(tx, &group_ids, &variant_ids).await?;
    shop::add_categories(tx, &found, &mut snapshot.categories).await?;
    snapshot.products.extend(found);
    for row in tx.query(LAST_IMPORTS, &[&variant_ids]).await? {
        let last = LastImport {
            stock: row.get("stock"),
            shares: history::shares(&row),
            marked_out_of_stock: row.get("marked_out_of_stock"),
            handle: row.get("handle"),
            source_id: row.get("source_id"),
            source_product: source(&row),
            source_variant_id: row.get("source_variant_id"),
        };
        snapshot.last_imports.insert(row.get("product_id"), last);
    }
    Ok(())
}

async fn load_derived_slugs(
    tx: &Transaction,
    products: &[file::Product],
    snapshot: &mut Snapshot,
) -> Result<(), Error> {
    // A WooCommerce product's slug may be taken.
    let without_handle = products.iter().filter(|product| product.handle.is_none() || product.source.is_some());
    let names: Vec<&String> = without_handle.flat_map(|product| &product.name).collect();
    if names.is_empty() {
        return Ok(());
    }
    let derived = tx.query(DERIVE_SLUGS, &[&names]).await?;
    snapshot.derived_slugs = derived.iter().map(|row| (row.get("name"), row.get("slug"))).collect();
    let slugs: Vec<&String> = snapshot.derived_slugs.values().collect();
    snapshot.taken_slugs = tx.query(GROUPS_BY_SLUG, &[&slugs]).await?.iter().map(|row| row.get("slug")).collect();
    Ok(())
}

async fn load_missing_uploads(
    tx: &Transaction,
    products: &[file::Product],
    snapshot: &mut Snapshot,
) -> Result<(), Error> {
    let files: Vec<&str> = images::addresses(products).filter_map(|image| image.strip_prefix(UPLOADS)).collect();
    if files.is_empty() {
        return Ok(());
    }
    let stored: HashSet<String> =
        tx.query(STORED_UPLOADS, &[&files]).await?.iter().map(|row| row.get("file")).collect();
    let missing = files.into_iter().filter(|file| !stored.contains(*file));
    snapshot.missing_uploads = missing.map(|file| format!("{UPLOADS}{file}")).collect();
    Ok(())
}
