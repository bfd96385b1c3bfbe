//! The `FROM` and `WHERE` clauses of product lists and facets.

use domain::{Language, MetadataItem, ProductGroupId};
use json::Json;
use sha2::{Digest, Sha256};

use super::statement::Statement;
use crate::catalogue::model::variants::Visibility;
use crate::catalogue::repository::{CAN_BE_BOUGHT, COUNTED_STOCK};
use crate::search::model::list::{CategorySet, Membership, Search};
use crate::search::model::words::Words;

/// Joins a search document `d` with its variant. Without the fence, the planner overrates a prefix and reads all products.
pub const VARIANT: &str = " CROSS JOIN LATERAL (SELECT * FROM products WHERE id = d.product_id OFFSET 0) p";

/// The alias of the row with the `price`, `currency` and `compare_at_price` that the caller sees for `p`.
pub fn priced(search: &Search) -> &'static str {
    if search.prices.is_some() { "shown" } else { "p" }
}

/// `FROM … WHERE …`: the variants that pass the search, as `p`. With a text, their search documents are `d`.
pub fn matches(sql: &mut Statement, search: &Search) {
    match &search.words {
        Some(words) if words.is_broad => {
            documents(sql, words.query.clone(), search.language);
            sql.add(" JOIN products p ON p.id = d.product_id");
        }
        Some(words) => {
            indexed_documents(sql, words.query.clone(), search.language);
            sql.add(VARIANT);
        }
        None => sql.add(" FROM products p"),
    }
    conditions(sql, search);
}

/// Like [`matches`], but reads only the given groups.
pub fn matches_in(sql: &mut Statement, search: &Search, words: &Words, groups: Vec<ProductGroupId>) {
    sql.bind(" FROM unnest(?::uuid[]) g (id) CROSS JOIN LATERAL", groups);
    sql.add(" (SELECT * FROM products WHERE group_id = g.id OFFSET 0) p CROSS JOIN LATERAL (SELECT labels");
    documents(sql, words.query.clone(), search.language);
    sql.add(" WHERE d.product_id = p.id OFFSET 0) d");
    conditions(sql, search);
}

fn conditions(sql: &mut Statement, search: &Search) {
    if let Some(index) = search.prices {
        sql.bind(" JOIN indexed_prices shown ON shown.id = p.id AND shown.index_id = ?", index.0);
    }
    sql.add(" WHERE p.deleted_at IS NULL");
    filter(sql, search);
}

/// `FROM …`: the search documents that match a query, as `d`. A variant has one per language.
pub fn documents(sql: &mut Statement, query: String, language: Option<Language>) {
    documents_of(sql, "?::text::tsquery", query, language);
}

/// Like [`documents`], but hides the query. The planner overrates synonyms and forms, and would scan the table.
pub fn indexed_documents(sql: &mut Statement, query: String, language: Option<Language>) {
    documents_of(sql, "(SELECT ?::text::tsquery)", query, language);
}

fn documents_of(sql: &mut Statement, operand: &str, query: String, language: Option<Language>) {
    // A generic plan would parse the query again for every row.
    sql.replan();
    sql.bind(&format!(" FROM (SELECT * FROM search_documents WHERE words @@ {operand}"), query);
    let language = language.map(|language| language.to_string()).unwrap_or_default();
    sql.bind(" AND (language = ? OR language = '' AND ? <> ALL(translated))) d", language);
}

/// `AND …`: no cheaper variant of the group of `p` passes the search.
pub fn is_first_of_group(sql: &mut Statement, search: &Search) {
    // The row gets a second name, so that the same conditions can apply to its siblings as `p`. Each scan stops at
    // the previous match, so all scans of a group together read it once.
    const CHEAPER: &str = "group_id = listed.group_id AND (price, id) < (listed.price, listed.id)
        ORDER BY price DESC, id DESC OFFSET 0";
    sql.add(&format!(
        " AND (p.options = '[]' OR NOT EXISTS (SELECT FROM (SELECT p.group_id, {}.price, p.id) listed, LATERAL (",
        priced(search)
    ));
    match search.prices {
        None => sql.add(&format!("SELECT FROM (SELECT * FROM products WHERE {CHEAPER}) p")),
        Some(index) => {
            sql.bind(
                &format!("SELECT FROM (SELECT * FROM indexed_prices WHERE index_id = ? AND {CHEAPER}) shown"),
                index.0,
            );
            sql.add(", LATERAL (SELECT * FROM products WHERE id = shown.id OFFSET 0) p");
        }
    }
    sql.add(" WHERE p.deleted_at IS NULL");
    if let Some(words) = &search.words {
        sql.add(" AND EXISTS (SELECT");
        documents(sql, words.query.clone(), search.language);
        sql.add(" WHERE d.product_id = p.id OFFSET 0)");
    }
    filter(sql, search);
    sql.add(") cheaper))");
}

/// `AND …`: `p` is a draft, published or listed, as asked.
pub fn is_visible(sql: &mut Statement, visibility: Visibility) {
    sql.add(match visibility {
        Visibility::Listed => " AND NOT p.is_draft AND NOT p.is_unlisted",
        Visibility::Published => " AND NOT p.is_draft",
        Visibility::Drafts => " AND p.is_draft",
        Visibility::All => "",
    });
}

/// `AND …`: `p` is assigned to one of the categories, or matches the rules of one.
fn is_in_categories(sql: &mut Statement, set: &CategorySet, priced: &str) {
    sql.add(" AND (");
    match (set.ids.as_slice(), set.membership) {
        ([id], Membership::Main) => sql.bind("p.category_id = ?", *id),
        (ids, Membership::Main) => sql.bind("p.category_id = ANY(?)", ids.to_vec()),
        (ids, Membership::Any) => {
            sql.bind(
                "p.category_id = ANY(?) OR p.other_category_ids && ? AND p.other_category_ids <> '{}'",
                ids.to_vec(),
            );
        }
    }
    for rules in &set.rules {
        // A generic plan would fold the rule's labels again for every row.
        sql.replan();
        sql.add(" OR true");
        if rules.on_sale {
            sql.add(&format!(" AND {priced}.compare_at_price > {priced}.price"));
        }
        if !rules.tags.is_empty() {
            sql.bind(" AND p.tags <> '{}' AND fold_labels(p.tags) && fold_labels(?)", rules.tags.clone());
        }
        if !rules.brands.is_empty() {
            sql.bind(" AND p.brand IS NOT NULL AND fold_text(p.brand) = ANY(fold_labels(?))", rules.brands.clone());
        }
    }
    sql.add(")");
}

/// Hashes an entry as `hash_fields` does in SQL.
fn field_hash(MetadataItem { key, value }: &MetadataItem) -> i64 {
    let digest = Sha256::digest(format!("{key}\0{value}"));
    i64::from_be_bytes(std::array::from_fn(|index| digest[index]))
}

fn filter(sql: &mut Statement, search: &Search) {
    is_visible(sql, search.visibility);
    let priced = priced(search);
    search.categories.iter().for_each(|set| is_in_categories(sql, set, priced));
    if search.min_price.or(search.max_price).is_some() {
        sql.bind(&format!(" AND {priced}.currency = ?"), search.currency.code());
    }
    if let Some(min) = search.min_price {
        sql.bind(&format!(" AND {priced}.price >= ?"), min.decimal());
    }
    if let Some(max) = search.max_price {
        sql.bind(&format!(" AND {priced}.price <= ?"), max.decimal());
    }
    if let Some(in_stock) = search.in_stock {
        sql.add(&format!(" AND {}{}", if in_stock { "" } else { "NOT " }, CAN_BE_BOUGHT));
    }
    if let Some(max) = search.max_stock {
        let condition = match search.low_stock {
            None => "STOCK <= ?",
            Some(true) => "STOCK <= coalesce(p.low_stock_threshold, ?)",
            Some(false) => "(STOCK <= coalesce(p.low_stock_threshold, ?)) IS NOT TRUE",
        };
        sql.bind(&format!(" AND {}", condition.replace("STOCK", COUNTED_STOCK)), max);
    }
    if let Some(brands) = &search.brands {
        sql.bind(" AND p.brand = ANY(?)", brands.clone());
    }
    if let Some(tags) = &search.tags {
        sql.bind(" AND p.tags && ? AND p.tags <> '{}'", tags.clone());
    }
    for values in &search.fields {
        sql.bind(" AND p.field_hashes && ?", values.iter().map(field_hash).collect::<Vec<_>>());
    }
    for values in &search.options {
        let any: Vec<_> = values.iter().map(|option| Json([option.clone()])).collect();
        sql.bind(" AND p.options @> ANY(?::jsonb[]) AND p.options <> '[]'", any);
    }
}
