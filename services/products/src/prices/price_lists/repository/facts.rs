//! SQL that reads the inputs of variants' prices.

use std::collections::{BTreeMap, BTreeSet};

use database::{Connection, Error, Row};
use domain::{CategoryId, GIFT_CARD_TAX_CLASS, PriceListId, ProductGroupId, ProductId};
use json::Json;
use rust_decimal::Decimal;
use serde::{Deserialize, Serialize};

use crate::prices::price_lists::book::{List, categories_of};
use crate::prices::price_lists::history::History;
use crate::prices::price_lists::resolve::Facts;

/// The condition that product `p` has the tags and the brand of a category's `rule`.
macro_rules! has_labels {
    () => {
        "(rule.tags = '{}' OR p.tags <> '{}' AND fold_labels(p.tags) && rule.tags)
            AND (rule.brands = '{}' OR fold_text(p.brand) = ANY(rule.brands))"
    };
}

database::statements! {
    /// Variants `$1` with their fixed prices in lists `$2`, and those of categories `$3` that contain them. The
    /// subqueries around the parameters hide the arrays' sizes, so that PostgreSQL keeps one plan.
    PRICE_FACTS = concat!("WITH scope AS MATERIALIZED (
            SELECT id, with_subcategories(ARRAY[id]) AS family FROM unnest((SELECT $3::uuid[])) AS id),
        rule AS MATERIALIZED (
            SELECT scope.id, fold_labels(r.tags) AS tags, fold_labels(r.brands) AS brands, r.on_sale
            FROM scope, LATERAL (SELECT rules FROM categories
                    WHERE id = ANY(family) AND rules IS NOT NULL AND num_nulls(deleted_at) = 1 OFFSET 0) c,
                jsonb_to_record(c.rules) AS r (tags text[], brands text[], on_sale boolean))
        SELECT p.id, json_build_object('amount', p.price::text, 'currency', p.currency) AS base, p.compare_at_price,
            p.tax_class, coalesce(fixed.list_ids, '{}') AS list_ids, coalesce(fixed.amounts, '{}') AS amounts,
            ARRAY(SELECT id FROM scope WHERE p.category_id = ANY(family) OR p.other_category_ids && family
                UNION ALL SELECT id FROM rule
                WHERE (NOT rule.on_sale OR p.compare_at_price > p.price) AND ", has_labels!(), ") AS categories
        FROM unnest((SELECT $1::uuid[])) AS wanted (id),
            LATERAL (SELECT * FROM products WHERE id = wanted.id OFFSET 0) p,
            LATERAL (SELECT array_agg(list_id) AS list_ids, array_agg(amount) AS amounts FROM list_prices
                WHERE product_id = p.id AND array_position($2::uuid[], list_id) > 0) fixed");
    /// The categories that list variants `$1`, and their ancestors.
    LISTINGS = concat!("WITH RECURSIVE rule AS MATERIALIZED (
            SELECT id, fold_labels(tags) AS tags, fold_labels(brands) AS brands, on_sale
            FROM categories, jsonb_to_record(rules) AS r (tags text[], brands text[], on_sale boolean)
            WHERE rules IS NOT NULL AND deleted_at IS NULL),
        listed (product_id, id, only_on_sale) AS (
            SELECT p.id, own.* FROM unnest((SELECT $1::uuid[])) AS wanted (id),
                LATERAL (SELECT * FROM products WHERE id = wanted.id OFFSET 0) p,
                LATERAL (SELECT id, false FROM unnest(array_append(p.other_category_ids, p.category_id)) AS id
                    UNION ALL SELECT id, on_sale FROM rule WHERE ", has_labels!(), ") own
            UNION SELECT product_id, (SELECT parent_id FROM categories c WHERE c.id = listed.id), only_on_sale
            FROM listed WHERE id IS NOT NULL)
        SELECT product_id, array_remove(array_agg(DISTINCT id), NULL) AS on_sale,
            array_remove(array_agg(id) FILTER (WHERE NOT only_on_sale), NULL) AS regular
        FROM listed GROUP BY product_id");
    GROUPS_AND_CLASSES = "SELECT id, group_id, tax_class FROM products WHERE id = ANY($1)";
    PRICE_PAST = "SELECT p.id, json_build_object('created_at', p.created_at,
            'base', ARRAY(
                SELECT json_build_array(json_build_object('amount', price::text, 'currency', currency), ended_at)
                FROM (SELECT * FROM price_history WHERE product_id = p.id ORDER BY ended_at DESC LIMIT 1000) latest
                ORDER BY ended_at),
            'fixed', ARRAY(
                SELECT to_json(fixed) FROM (
                    SELECT list_id, amount::text, since, until FROM past_list_prices WHERE product_id = p.id
                    UNION ALL SELECT list_id, amount::text, since, NULL FROM list_prices WHERE product_id = p.id) fixed
                WHERE array_position($2::uuid[], list_id) > 0)) AS history
        FROM unnest((SELECT $1::uuid[])) AS wanted (id),
            LATERAL (SELECT id, created_at FROM products WHERE id = wanted.id OFFSET 0) p";
}

/// The categories that list a variant, also through a subcategory or a rule.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Listing {
    /// For a shopper who sees no struck-out price.
    pub regular: Vec<CategoryId>,
    /// For a shopper who sees one.
    pub on_sale: Vec<CategoryId>,
}

/// Reads the categories of each variant.
pub async fn listings(db: &Connection, ids: &[ProductId]) -> Result<Vec<(ProductId, Listing)>, Error> {
    let listing = |row: &Row| Listing { regular: row.get("regular"), on_sale: row.get("on_sale") };
    Ok(db.query(LISTINGS, &[&ids]).await?.iter().map(|row| (row.get("product_id"), listing(row))).collect())
}

/// Reads the data that these lists need of each variant, including drafts and deleted ones.
pub async fn current(db: &Connection, ids: &[ProductId], lists: &[&List]) -> Result<BTreeMap<ProductId, Facts>, Error> {
    let ids = Vec::from_iter(BTreeSet::from_iter(ids));
    db.query(PRICE_FACTS, &[&ids, &ids_of(lists), &categories_of(lists)]).await?.iter().map(facts).collect()
}

/// Reads each variant's earlier base prices, and all its fixed prices in these lists.
pub async fn past(db: &Connection, ids: &[ProductId], lists: &[&List]) -> Result<BTreeMap<ProductId, History>, Error> {
    let rows = db.query(PRICE_PAST, &[&ids, &ids_of(lists)]).await?;
    rows.iter().map(|row| Ok((row.get("id"), row.try_get::<_, Json<History>>("history")?.0))).collect()
}

/// Reads the product and the tax class of each variant, including drafts and deleted ones.
pub async fn groups_and_classes(
    db: &Connection,
    ids: &[ProductId],
) -> Result<BTreeMap<ProductId, (ProductGroupId, Option<String>)>, Error> {
    let rows = db.query(GROUPS_AND_CLASSES, &[&ids]).await?;
    Ok(rows.iter().map(|row| (row.get("id"), (row.get("group_id"), row.get("tax_class")))).collect())
}

fn ids_of(lists: &[&List]) -> Vec<PriceListId> {
    Vec::from_iter(BTreeSet::from_iter(lists.iter().map(|list| list.id)))
}

fn facts(row: &Row) -> Result<(ProductId, Facts), Error> {
    let (lists, amounts): (Vec<PriceListId>, Vec<Decimal>) = (row.get("list_ids"), row.get("amounts"));
    let facts = Facts {
        base: row.try_get::<_, Json<_>>("base")?.0,
        compare_at: row.get("compare_at_price"),
        fixed: lists.into_iter().zip(amounts).collect(),
        categories: row.get("categories"),
        is_gift_card: row.get::<_, Option<&str>>("tax_class") == Some(GIFT_CARD_TAX_CLASS),
    };
    Ok((row.get("id"), facts))
}
