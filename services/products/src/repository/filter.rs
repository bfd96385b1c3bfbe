//! The `FROM` and `WHERE` clauses of product lists and facets.

use tokio_postgres::types::Json;

use super::statement::Statement;
use crate::model::list::{CategorySet, Membership, Search};
use crate::model::variants::Visibility;
use crate::model::words::{Matching, Syntax, Words};

/// Ends `FROM (SELECT id, max(similarity) AS similarity FROM (…`.
pub const ALIKE: &str = ") found GROUP BY id) alike JOIN products p ON p.id = alike.id WHERE p.deleted_at IS NULL";

/// `FROM … WHERE …`: the variants that pass the search, as `p`. If misspellings count, `alike.similarity` rates them.
pub fn matches(sql: &mut Statement, search: &Search) {
    match (&search.words, search.matching) {
        (Some(words), Matching::Similar) => {
            sql.add(" FROM (SELECT id, max(similarity) AS similarity FROM (");
            sql.add("SELECT p.id, 0::real AS similarity FROM products p WHERE p.deleted_at IS NULL");
            has_words(sql, words);
            sql.bind(" UNION ALL SELECT id, similarity FROM similar_products(?)", words.compared.clone());
            sql.add(ALIKE);
        }
        (Some(words), Matching::Exact) => {
            sql.add(" FROM products p WHERE p.deleted_at IS NULL");
            has_words(sql, words);
        }
        (None, _) => sql.add(" FROM products p WHERE p.deleted_at IS NULL"),
    }
    filter(sql, search);
}

/// `AND …`: no cheaper variant of the group of `p` passes the search.
pub fn is_first_of_group(sql: &mut Statement, search: &Search) {
    // The row gets a second name, so that the same conditions can apply to its siblings as `p`. Each scan stops at
    // the previous match, so all scans of a group together read it once.
    sql.add(
        " AND (p.options = '[]' OR NOT EXISTS (SELECT FROM (SELECT p.group_id, p.price, p.id) listed, LATERAL (
            SELECT FROM (SELECT * FROM products WHERE group_id = listed.group_id
                AND (price, id) < (listed.price, listed.id) ORDER BY price DESC, id DESC OFFSET 0) p
            WHERE p.deleted_at IS NULL",
    );
    match (&search.words, search.matching) {
        (Some(words), Matching::Similar) => {
            sql.add(" AND (true");
            has_words(sql, words);
            sql.bind(" OR p.id = ANY (ARRAY(SELECT id FROM similar_products(?))))", words.compared.clone());
        }
        (Some(words), Matching::Exact) => has_words(sql, words),
        (None, _) => {}
    }
    filter(sql, search);
    sql.add(") cheaper))");
}

/// `FROM …`: the same rows as [`matches`] with [`is_first_of_group`]. Faster when all matches must be read anyway, because
/// it does not look up the siblings of each.
pub fn firsts_of_groups(sql: &mut Statement, search: &Search) {
    sql.add(" FROM (SELECT DISTINCT ON (p.group_id) p.id");
    if search.words.is_some() && search.matching == Matching::Similar {
        sql.add(", alike.similarity");
    }
    matches(sql, search);
    sql.add(
        " ORDER BY p.group_id, p.price, p.id) alike, LATERAL (SELECT * FROM products WHERE id = alike.id OFFSET 0) p",
    );
}

/// `AND …`: `p` has the words.
pub fn has_words(sql: &mut Statement, words: &Words) {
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

/// `AND …`: `p` is a draft or published, as asked.
pub fn is_visible(sql: &mut Statement, visibility: Visibility) {
    sql.add(match visibility {
        Visibility::Published => " AND NOT p.is_draft",
        Visibility::Drafts => " AND p.is_draft",
        Visibility::All => "",
    });
}

/// `AND …`: `p` is assigned to one of the categories, or matches the rules of one.
fn is_in_categories(sql: &mut Statement, set: &CategorySet) {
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
        sql.add(if rules.on_sale { " OR p.compare_at_price > p.price" } else { " OR true" });
        if !rules.tags.is_empty() {
            sql.bind(" AND p.tags <> '{}' AND fold_labels(p.tags) && fold_labels(?)", rules.tags.clone());
        }
        if !rules.brands.is_empty() {
            sql.bind(" AND p.brand IS NOT NULL AND fold_text(p.brand) = ANY(fold_labels(?))", rules.brands.clone());
        }
    }
    sql.add(")");
}

fn filter(sql: &mut Statement, search: &Search) {
    is_visible(sql, search.visibility);
    search.categories.iter().for_each(|set| is_in_categories(sql, set));
    if search.min_price.or(search.max_price).is_some() {
        sql.bind(" AND p.currency = ?", search.currency.code());
    }
    if let Some(min) = search.min_price {
        sql.bind(" AND p.price >= ?", min.decimal());
    }
    if let Some(max) = search.max_price {
        sql.bind(" AND p.price <= ?", max.decimal());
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
    for values in &search.options {
        let any: Vec<_> = values.iter().map(|option| Json([option.clone()])).collect();
        sql.bind(" AND p.options @> ANY(?::jsonb[]) AND p.options <> '[]'", any);
    }
}
