//! The `FROM` and `WHERE` clauses of product lists and facets.

use events::{Language, MetadataItem};
use sha2::{Digest, Sha256};
use tokio_postgres::types::Json;

use super::statement::Statement;
use crate::model::list::{CategorySet, Membership, Search};
use crate::model::variants::Visibility;
use crate::model::words::{Matching, Syntax, Words};

/// Ends `FROM (SELECT id, max(similarity) AS similarity FROM (…`.
pub const ALIKE: &str = ") found GROUP BY id) alike JOIN products p ON p.id = alike.id";

/// The alias of the row with the `price`, `currency` and `compare_at_price` that the caller sees for `p`.
pub fn priced(search: &Search) -> &'static str {
    if search.prices.is_some() { "shown" } else { "p" }
}

/// Whether [`matches`] provides `alike.similarity`, which rates misspellings and translations.
pub fn has_similarity(search: &Search) -> bool {
    search.words.is_some() && (search.matching == Matching::Similar || search.language.is_some())
}

/// `FROM … WHERE …`: the variants that pass the search, as `p`.
pub fn matches(sql: &mut Statement, search: &Search) {
    match &search.words {
        Some(words) if has_similarity(search) => {
            sql.add(" FROM (SELECT id, max(similarity) AS similarity FROM (");
            exact_matches(sql, words, search.language, search.visibility);
            if search.matching == Matching::Similar {
                sql.bind(" UNION ALL SELECT id, similarity FROM similar_products(?)", words.compared.clone());
            }
            sql.add(ALIKE);
        }
        Some(_) | None => sql.add(" FROM products p"),
    }
    if let Some(index) = search.prices {
        sql.bind(" JOIN indexed_prices shown ON shown.id = p.id AND shown.index_id = ?", index.0);
    }
    sql.add(" WHERE p.deleted_at IS NULL");
    if let Some(words) = search.words.as_ref().filter(|_| !has_similarity(search)) {
        has_words(sql, words);
    }
    filter(sql, search);
}

/// `SELECT id, similarity …`: the variants that have the words in their stored texts or in a translation. A variant can
/// appear more than once.
pub fn exact_matches(sql: &mut Statement, words: &Words, language: Option<Language>, visibility: Visibility) {
    if let Some(language) = language {
        let of_category = "category_id = t.object_id AND EXISTS (SELECT FROM categories WHERE id = t.object_id)";
        for is_translated in ["group_id = t.object_id", of_category] {
            translated_matches(sql, words, language, is_translated);
            is_visible(sql, visibility);
            sql.add(" UNION ALL ");
        }
    }
    sql.add("SELECT p.id, 0::real AS similarity FROM products p WHERE p.deleted_at IS NULL");
    has_words(sql, words);
    is_visible(sql, visibility);
}

/// A translation `t` has one of the words. The others may be in the stored texts of its variants, such as the brand.
/// Without the fence, the planner overrates a prefix and reads all products.
fn translated_matches(sql: &mut Statement, words: &Words, language: Language, is_translated: &str) {
    sql.add("SELECT p.id, 2::real * ts_rank(t.search, any_word) AS similarity FROM (SELECT ");
    query(sql, words);
    sql.bind(" || translation_query(?", language.to_string());
    sql.bind(", ?) AS all_words) asked,", words.with_quoted_runs());
    sql.add(&format!(
        " LATERAL (SELECT replace(all_words::text, ' & ', ' | ')::tsquery AS any_word) widened,
        translations t, LATERAL (SELECT * FROM products WHERE {is_translated} OFFSET 0) p
        WHERE t.search @@ any_word AND (t.search || p.search) @@ all_words AND p.deleted_at IS NULL"
    ));
    sql.bind(" AND t.language = ?", language.to_string());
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
        sql.add(" AND (true");
        has_words(sql, words);
        if search.matching == Matching::Similar {
            sql.bind(" OR p.id = ANY (ARRAY(SELECT id FROM similar_products(?)))", words.compared.clone());
        }
        if search.language.is_some() {
            sql.add(" OR p.id IN (SELECT id FROM (");
            exact_matches(sql, words, search.language, search.visibility);
            sql.add(") found)");
        }
        sql.add(")");
    }
    filter(sql, search);
    sql.add(") cheaper))");
}

/// `FROM …`: the same rows as [`matches`] with [`is_first_of_group`]. Faster when all matches must be read anyway, because
/// it does not look up the siblings of each.
pub fn firsts_of_groups(sql: &mut Statement, search: &Search) {
    sql.add(" FROM (SELECT DISTINCT ON (p.group_id) p.id");
    if has_similarity(search) {
        sql.add(", alike.similarity");
    }
    matches(sql, search);
    sql.add(&format!(" ORDER BY p.group_id, {}.price, p.id) alike,", priced(search)));
    sql.add(" LATERAL (SELECT * FROM products WHERE id = alike.id OFFSET 0) p");
}

/// `AND …`: `p` has the words.
fn has_words(sql: &mut Statement, words: &Words) {
    sql.add(" AND (p.search @@ ");
    query(sql, words);
    if let Some(within) = &words.within {
        sql.bind(" OR fold_text(p.name) LIKE fold_text(?)", within.clone());
    }
    sql.bind(" OR p.sku ILIKE ?)", words.prefix.clone());
}

/// A `tsquery`. The last word may be incomplete, and may look like a stop word so far (the `t` of `tea`), so it is
/// also matched literally as a prefix.
pub fn query(sql: &mut Statement, words: &Words) {
    // A generic plan would parse the words again for every matching row.
    sql.replan();
    match words.syntax {
        Syntax::Words => {
            sql.bind("(plainto_tsquery('english', search_text(?))", words.typed.clone());
            sql.bind(
                " && coalesce(
                    (nullif(plainto_tsquery('english', search_text(?))::text, '') || ':*')::tsquery
                        || (nullif(plainto_tsquery('simple', search_text(?))::text, '') || ':*')::tsquery,
                    (nullif(plainto_tsquery('simple', search_text(?))::text, '') || ':*')::tsquery",
                words.typing.clone(),
            );
            sql.bind(", plainto_tsquery('english', search_text(?)))", words.typed.clone());
            if !words.phrases.is_empty() {
                let quoted: Vec<String> = words.phrases.iter().map(|phrase| format!("\"{phrase}\"")).collect();
                sql.bind(" && websearch_to_tsquery('simple', search_text(?))", quoted.join(" "));
            }
            sql.add(")");
        }
        Syntax::Operators => sql.bind("websearch_to_tsquery('english', search_text(?))", words.with_quoted_runs()),
    }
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
    sql.add(match search.in_stock {
        Some(true) => " AND (p.stock_quantity > 0 OR p.stock_policy <> 'tracked')",
        Some(false) => " AND p.stock_quantity = 0 AND p.stock_policy = 'tracked'",
        None => "",
    });
    if let Some(max) = search.max_stock {
        sql.bind(" AND p.stock_quantity <= ? AND p.stock_policy <> 'untracked'", max);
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
