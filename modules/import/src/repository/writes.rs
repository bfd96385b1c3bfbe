//! Writes the [`Plan`] of a batch.

use std::collections::BTreeSet;

use database::{Command, Transaction};
use json::Json;
use products::importing;
use products_client::{Product, UPLOADS};
use service::Error;
use uuid::Uuid;

use crate::model::plan::{Plan, StockChange};

database::statements! {
    INSERT_CATEGORIES = "WITH created AS (
            INSERT INTO categories (id, parent_id, name, slug)
            SELECT id, parent_id, name, CASE WHEN stem IS NOT NULL THEN free_category_slug(id, stem, NULL) END
            FROM unnest($1::uuid[], $2::uuid[], $3::text[], $4::text[]) AS wanted (id, parent_id, name, stem)
            RETURNING id, parent_id, name)
        INSERT INTO imported_categories (category_id, parent_id, name) SELECT * FROM created";
    SET_IMPORTED_STOCK = "UPDATE products p SET stock_quantity = wanted.stock, updated_at = now(),
            change_position = NULL
        FROM unnest($1::uuid[], $2::int[]) AS wanted (id, stock) WHERE p.id = wanted.id";
    RECORD_IMPORTED_STOCK = "INSERT INTO inventory_history (id, product_id, change, stock_quantity, reason, actor)
        SELECT *, $5::text, $6::text FROM unnest($1::uuid[], $2::uuid[], $3::int[], $4::int[])";
    /// The unique index on options is checked row by row, so variants could not otherwise swap their values.
    VACATE_OPTIONS = "UPDATE products SET options = jsonb_build_array(id) WHERE id = ANY($1)";
    SET_IMPORTED_SAFETY = "UPDATE product_groups g SET manufacturer = wanted.manufacturer, safety_information = wanted.information
        FROM unnest($1::uuid[], $2::text[], $3::text[]) AS wanted (id, manufacturer, information) WHERE g.id = wanted.id";
    SET_IMPORTED_METADATA = "UPDATE products p SET metadata = wanted.shown, private_metadata = wanted.hidden,
            field_hashes = hash_fields(wanted.shown), change_position = NULL
        FROM unnest($1::uuid[], $2::jsonb[], $3::jsonb[]) AS wanted (id, shown, hidden) WHERE p.id = wanted.id";
    STORE_LAST_IMPORTS = "INSERT INTO imported_variants
            (product_id, stock, handle, source_id, source_product_id, source_product_sku, source_variant_id, marked_out_of_stock,
             location_shares)
        SELECT * FROM unnest($1::uuid[], $2::int[], $3::text[], $4::text[], $5::text[], $6::text[], $7::text[], $8::bool[],
            $9::jsonb[])
        ON CONFLICT (product_id) DO UPDATE
        SET stock = excluded.stock, handle = excluded.handle, source_id = excluded.source_id,
            source_product_id = excluded.source_product_id, source_product_sku = excluded.source_product_sku,
            source_variant_id = excluded.source_variant_id, marked_out_of_stock = excluded.marked_out_of_stock,
            location_shares = excluded.location_shares";
}

/// The reason and actor of an import's entries in the inventory history.
#[derive(Debug)]
pub struct Author {
    pub reason: String,
    pub actor: String,
}

/// Writes a plan, and returns the changed variants with their new versions.
pub async fn write(tx: &Transaction, plan: &Plan, author: &Author) -> Result<Vec<Product>, Error> {
    write_categories_and_groups(tx, plan).await?;
    // Before the variants: a backorder may have to be settled before its stock policy can change.
    if !plan.stock_changes.is_empty() {
        let changes = &plan.stock_changes;
        let command = Command::new(SET_IMPORTED_STOCK).column(changes, |one| one.product_id);
        tx.run(&command.column(changes, |one| one.stock_after)).await?;
    }
    if !plan.changed_options.is_empty() {
        tx.execute(VACATE_OPTIONS, &[&plan.changed_options]).await?;
    }
    let updated = if plan.changed_variants.is_empty() {
        Vec::new()
    } else {
        importing::update_variants(tx, &importing::operator_of(&author.actor), &plan.changed_variants).await?
    };
    if !plan.new_variants.is_empty() {
        importing::insert_variants(tx, &plan.new_variants).await?;
    }
    if !plan.metadata.is_empty() {
        let command = Command::new(SET_IMPORTED_METADATA)
            .column(&plan.metadata, |(id, ..)| *id)
            .column(&plan.metadata, |(_, public, _)| public.non_empty())
            .column(&plan.metadata, |(.., private)| private.non_empty());
        tx.run(&command).await?;
    }
    if !plan.costs.is_empty() {
        importing::costs::set(tx, &plan.costs).await?;
    }
    // A new handle or formatting changes only the group.
    if !plan.changed_groups.is_empty() {
        let ids: Vec<_> = plan.changed_groups.iter().map(|group| group.id).collect();
        importing::list_variants_again(tx, &ids).await?;
    }
    record_stock(tx, plan, author).await?;
    store_last_imports(tx, plan).await?;
    super::sales::write(tx, &plan.sales, &author.actor).await?;
    super::history::write(tx, plan).await?;
    let texts = plan.new_groups.iter().chain(&plan.changed_groups).flat_map(|group| &group.description_html);
    let embedded: Vec<String> = texts.flat_map(|html| crate::model::images::embedded(html)).collect();
    let images = plan.new_variants.iter().chain(&plan.changed_variants).flat_map(|variant| &variant.images);
    let uploads: BTreeSet<&str> = images.chain(&embedded).filter_map(|image| image.strip_prefix(UPLOADS)).collect();
    importing::touch_images(tx, &uploads.into_iter().map(str::to_owned).collect::<Vec<_>>()).await?;
    Ok(updated)
}

async fn write_categories_and_groups(tx: &Transaction, plan: &Plan) -> Result<(), Error> {
    let Plan { new_categories, changed_groups, new_groups, .. } = plan;
    if !new_categories.is_empty() {
        let command = Command::new(INSERT_CATEGORIES)
            .column(new_categories, |node| node.id)
            .column(new_categories, |node| node.parent_id)
            .column(new_categories, |node| node.name.as_str())
            .column(new_categories, |node| plan.slug_stems.get(&node.id).map(String::as_str));
        tx.run(&command).await?;
    }
    if !changed_groups.is_empty() {
        importing::update_groups(tx, changed_groups).await?;
    }
    if !new_groups.is_empty() {
        importing::insert_groups(tx, new_groups).await?;
    }
    if !plan.safety.is_empty() {
        let command = Command::new(SET_IMPORTED_SAFETY)
            .column(&plan.safety, |(id, _)| *id)
            .column(&plan.safety, |(_, safety)| safety.manufacturer.as_deref())
            .column(&plan.safety, |(_, safety)| safety.information.as_deref());
        tx.run(&command).await?;
    }
    Ok(())
}

async fn record_stock(tx: &Transaction, plan: &Plan, author: &Author) -> Result<(), Error> {
    let opening = plan.new_variants.iter().filter(|variant| variant.stock_quantity > 0).map(|variant| StockChange {
        product_id: variant.id,
        change: variant.stock_quantity,
        stock_after: variant.stock_quantity,
    });
    let changes: Vec<StockChange> = opening.chain(plan.stock_changes.iter().copied()).collect();
    if changes.is_empty() {
        return Ok(());
    }
    let command = Command::new(RECORD_IMPORTED_STOCK)
        .column(&changes, |_| Uuid::now_v7())
        .column(&changes, |one| one.product_id)
        .column(&changes, |one| one.change)
        .column(&changes, |one| one.stock_after)
        .with(&author.reason)
        .with(&author.actor);
    tx.run(&command).await?;
    Ok(())
}

async fn store_last_imports(tx: &Transaction, plan: &Plan) -> Result<(), Error> {
    let all = &plan.last_imports;
    if all.is_empty() {
        return Ok(());
    }
    let command = Command::new(STORE_LAST_IMPORTS)
        .column(all, |(id, _)| *id)
        .column(all, |(_, last)| last.stock)
        .column(all, |(_, last)| last.handle.as_deref())
        .column(all, |(_, last)| last.source_id.as_deref())
        .column(all, |(_, last)| last.source_product.as_ref().map(|source| source.id.as_str()))
        .column(all, |(_, last)| last.source_product.as_ref().and_then(|source| source.sku.as_deref()))
        .column(all, |(_, last)| last.source_variant_id.as_deref())
        .column(all, |(_, last)| last.marked_out_of_stock)
        .column(all, |(_, last)| (!last.shares.is_empty()).then_some(Json(&last.shares)));
    tx.run(&command).await?;
    Ok(())
}
