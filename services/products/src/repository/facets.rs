//! SQL for product facets (counts and price range). One statement serves one or several searches.

use std::sync::LazyLock;

use database::{Connection, Row};
use events::{CategoryId, Currency, Money};
use products_client::{CategoryCount, ProductFacets, ProductSort};
use rust_decimal::Decimal;
use service::Error;

use super::filter::matches;
use super::list::searches;
use super::statement::Statement;
use crate::model::list::{Search, Unit};

/// Maximum number of matching variants counted. If more match, the newest are counted.
pub(super) const COUNTED: i32 = 10_000;

/// Computes the facets of each search.
pub async fn facets(db: &Connection, searches: &[Search]) -> Result<Vec<ProductFacets>, Error> {
    if searches.is_empty() {
        return Ok(Vec::new());
    }
    let rows = statement(searches).query(db).await?;
    rows.iter().zip(searches).map(|(row, search)| read(row, search.currency)).collect()
}

fn read(row: &Row, currency: Currency) -> Result<ProductFacets, Error> {
    let (total, total_rows): (i32, i32) = (row.get("total"), row.get("total_rows"));
    let categories: Vec<CategoryId> = row.get("categories");
    let counts: Vec<i32> = row.get("counts");
    let by_category: i32 = row.get("by_category");
    let (in_stock, sold_out): (i32, i32) = (row.get("in_stock"), row.get("sold_out"));
    let count = |(category_id, count)| CategoryCount { category_id, count };
    let price = |name: &str| {
        let amount: Option<Decimal> = row.get(name);
        amount.map(|amount| Money::from_decimal(amount, currency).map_err(Error::internal)).transpose()
    };
    Ok(ProductFacets {
        total_count: total.min(COUNTED),
        total_count_is_exact: total_rows <= COUNTED,
        categories: categories.into_iter().zip(counts).map(count).collect(),
        categories_are_exact: by_category < COUNTED,
        in_stock,
        sold_out,
        stock_is_exact: row.get::<_, i32>("stock_rows") < COUNTED,
        currency,
        min_price: price("min_price")?,
        max_price: price("max_price")?,
    })
}

/// The searches differ only in their categories, so the category counts are computed once for all of them.
fn statement(searches: &[Search]) -> Statement {
    let mut sql = Statement::default();
    if let Some(search) = searches.first() {
        categories(&mut sql, &Search { categories: None, also_in: None, ..search.clone() });
    }
    for (nth, search) in searches.iter().enumerate() {
        sql.add(if nth == 0 { "" } else { " UNION ALL " });
        sql.add(&format!("SELECT {nth} AS nth, * FROM "));
        total(&mut sql, search);
        sql.add(", category");
        stock(&mut sql, &Search { in_stock: None, ..search.clone() });
        prices(&mut sql, &Search { min_price: None, max_price: None, ..search.clone() });
    }
    sql.add(" ORDER BY nth");
    sql
}

/// The column that identifies what is counted.
pub(super) fn key(search: &Search) -> &'static str {
    match search.unit {
        Unit::Variant => "p.id",
        Unit::Group => "p.group_id",
    }
}

/// `count(…)` of the column `key`; variants are distinct already.
pub(super) fn count(search: &Search) -> &'static str {
    match search.unit {
        Unit::Variant => "count(*)",
        Unit::Group => "count(DISTINCT key)",
    }
}

/// Reads one row beyond the limit to detect whether the total is exact.
fn total(sql: &mut Statement, search: &Search) {
    let (count, key) = (count(search), key(search));
    sql.add(&format!("(SELECT {count}::int AS total, count(*)::int AS total_rows FROM (SELECT {key} AS key"));
    newest(sql, search, COUNTED + 1);
    sql.add(") counted) total");
}

/// A product counts once in each of its categories and their ancestors.
fn categories(sql: &mut Statement, search: &Search) {
    sql.add(&format!(
        "WITH RECURSIVE categorised AS MATERIALIZED (SELECT {} AS key, p.other_category_ids || p.category_id AS ids",
        key(search)
    ));
    newest(sql, search, COUNTED);
    sql.add(
        "),
        -- Products with the same categories are counted together.
        sets AS MATERIALIZED (
            SELECT row_number() OVER () AS nth, ids, count(*) AS count
            FROM (SELECT DISTINCT ON (key) key, ids FROM categorised ORDER BY key, ids) once GROUP BY ids),
        member (nth, count, category_id) AS (
            SELECT nth, count, unnest(ids) FROM sets
            UNION SELECT nth, count, (SELECT parent_id FROM categories WHERE id = category_id) FROM member
            WHERE category_id IS NOT NULL),
        category AS MATERIALIZED (
            SELECT coalesce(array_agg(category_id ORDER BY count DESC, category_id), '{}') AS categories,
                coalesce(array_agg(count ORDER BY count DESC, category_id), '{}') AS counts,
                (SELECT count(*)::int FROM categorised) AS by_category
            FROM (SELECT category_id, sum(count)::int AS count FROM member WHERE category_id IS NOT NULL
                  GROUP BY category_id) category) ",
    );
}

/// A group counts as in stock if a variant is, and as sold out if a variant is: what the filter would list.
fn stock(sql: &mut Statement, search: &Search) {
    let (count, key) = (count(search), key(search));
    sql.add(&format!(
        ", (SELECT {count} FILTER (WHERE is_in_stock)::int AS in_stock, {count} FILTER (WHERE NOT is_in_stock)::int AS sold_out,
            count(*)::int AS stock_rows
            FROM (SELECT {key} AS key, p.stock_quantity > 0 OR p.stock_policy <> 'tracked' AS is_in_stock"
    ));
    newest(sql, search, COUNTED);
    sql.add(") counted) stock");
}

/// Reads the price range from an index without the row limit, so that it never hides a cheaper product.
fn prices(sql: &mut Statement, search: &Search) {
    sql.add(", (SELECT (SELECT p.price");
    matches(sql, search);
    sql.bind(" AND p.currency = ? ORDER BY p.price, p.id LIMIT 1) AS min_price", search.currency.code());
    sql.add(", (SELECT p.price");
    matches(sql, search);
    sql.bind(
        " AND p.currency = ? ORDER BY p.price DESC, p.id DESC LIMIT 1) AS max_price) price",
        search.currency.code(),
    );
}

/// `FROM … LIMIT …`: the newest matching variants.
pub(super) fn newest(sql: &mut Statement, search: &Search, rows: i32) {
    matches(sql, search);
    sql.bind(" ORDER BY p.id DESC LIMIT ?", i64::from(rows));
}

/// Returns example statements for tests: each filter alone, all together, and several searches at once.
pub fn examples() -> &'static [String] {
    static EXAMPLES: LazyLock<Vec<String>> = LazyLock::new(|| {
        let searches = searches(ProductSort::Newest);
        let several = statement(&searches).into_sql();
        searches.into_iter().map(|search| statement(&[search]).into_sql()).chain([several]).collect()
    });
    &EXAMPLES
}
