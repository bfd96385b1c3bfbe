//! SQL for product facets (counts and price range). One statement serves one or several searches.

use std::sync::LazyLock;

use database::{Connection, Row};
use domain::{CategoryId, Currency, Money};
use products_client::{CategoryCount, ProductFacets, ProductSort};
use rust_decimal::Decimal;
use service::Error;

use super::filter::{matches, priced};
use super::list::searches;
use super::samples::{COUNTED, Samples};
use super::statement::Statement;
use crate::catalogue::repository::{CAN_BE_BOUGHT, categories};
use crate::search::model::list::{Search, Unit};

/// The SQL that finds the categories of a counted product.
struct Members {
    /// Further columns of the samples, in which `PRICED` has the prices.
    columns: &'static str,
    /// A query for `ids`, with one row per `key` of `SAMPLE`.
    rows: &'static str,
}

const ASSIGNED: Members =
    Members { columns: "", rows: "SELECT DISTINCT ON (key) key, ids FROM SAMPLE ORDER BY key, ids" };
/// A group is on sale if one of its variants is.
const ASSIGNED_OR_BY_RULES: Members = Members {
    columns: ", p.tags, p.brand, (PRICED.compare_at_price > PRICED.price) IS TRUE AS is_on_sale",
    rows: "WITH rule AS MATERIALIZED (
            SELECT id, fold_labels(tags) AS tags, fold_labels(brands) AS brands, on_sale
            FROM categories, jsonb_to_record(rules) AS r (tags text[], brands text[], on_sale boolean)
            WHERE rules IS NOT NULL AND deleted_at IS NULL)
        SELECT ids || ARRAY(SELECT id FROM rule WHERE (p.is_on_sale OR NOT rule.on_sale)
            AND (cardinality(rule.brands) = 0 OR p.brand = ANY(rule.brands))
            AND (cardinality(rule.tags) = 0 OR p.tags && rule.tags)) AS ids
        FROM (SELECT DISTINCT ON (key) ids, fold_labels(tags) AS tags, fold_text(brand) AS brand, is_on_sale
              FROM SAMPLE ORDER BY key, is_on_sale DESC, ids) p",
};

/// Computes the facets of each search.
pub async fn facets(db: &Connection, searches: &[Search]) -> Result<Vec<ProductFacets>, Error> {
    let Some(first) = searches.first() else { return Ok(Vec::new()) };
    let members = if categories::count_with_rules(db).await? > 0 { &ASSIGNED_OR_BY_RULES } else { &ASSIGNED };
    let rows = statement(first, searches, members).query(db).await?;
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
fn statement(first: &Search, searches: &[Search], members: &Members) -> Statement {
    let (mut samples, priced) = (Samples::default(), priced(first));
    let categorised = samples.add_counted(Search { categories: Vec::new(), ..first.clone() });
    let counts: Vec<String> = searches.iter().map(|search| total_and_stock(&mut samples, search)).collect();
    let unpriced = searches.iter().map(|search| Search { min_price: None, max_price: None, ..search.clone() });
    let is_narrow = |search: &Search| search.words.as_ref().is_some_and(|words| !words.is_broad);
    let unpriced: Vec<_> =
        unpriced.map(|search| (is_narrow(&search).then(|| samples.add(search.clone())), search)).collect();
    let mut sql = samples.begin(&format!(
        "p.other_category_ids || p.category_id AS ids, {priced}.price, {priced}.currency, {} AS is_in_stock{}",
        CAN_BE_BOUGHT,
        members.columns.replace("PRICED", priced)
    ));
    sql.add(&categories(&categorised, members));
    for (nth, ((sample, search), counts)) in unpriced.into_iter().zip(counts).enumerate() {
        sql.add(if nth == 0 { "" } else { " UNION ALL " });
        sql.add(&format!("SELECT {nth} AS nth, * FROM category, {counts}"));
        prices(&mut sql, &search, sample);
    }
    sql.add(" ORDER BY nth");
    sql
}

/// A group counts as in stock if a variant is, and as sold out if a variant is, because the filter would list it for both.
fn total_and_stock(samples: &mut Samples, search: &Search) -> String {
    let count = match search.unit {
        Unit::Variant => "count(*)",
        Unit::Group => "count(DISTINCT key)",
    };
    let (total, stock) =
        (samples.add(search.clone()), samples.add_counted(Search { in_stock: None, ..search.clone() }));
    format!(
        "(SELECT {count}::int AS total, count(*)::int AS total_rows FROM {total}) total,
        (SELECT {count} FILTER (WHERE is_in_stock)::int AS in_stock, {count} FILTER (WHERE NOT is_in_stock)::int AS sold_out,
            count(*)::int AS stock_rows FROM {stock}) stock"
    )
}

/// A product counts once in each of its categories and their ancestors.
fn categories(sample: &str, members: &Members) -> String {
    let rows = members.rows.replace("SAMPLE", sample);
    format!(
        ",
        -- Products with the same categories are counted together.
        sets AS MATERIALIZED (
            SELECT row_number() OVER () AS nth, ids, count(*) AS count
            FROM ({rows}) once GROUP BY ids),
        member (nth, count, category_id) AS (
            SELECT nth, count, unnest(ids) FROM sets
            UNION SELECT nth, count, (SELECT parent_id FROM categories WHERE id = category_id) FROM member
            WHERE category_id IS NOT NULL),
        category AS MATERIALIZED (
            SELECT coalesce(array_agg(category_id ORDER BY count DESC, category_id), '{{}}') AS categories,
                coalesce(array_agg(count ORDER BY count DESC, category_id), '{{}}') AS counts,
                (SELECT count(*)::int FROM {sample}) AS by_category
            FROM (SELECT category_id, sum(count)::int AS count FROM member WHERE category_id IS NOT NULL
                  GROUP BY category_id) category) "
    )
}

/// The price range of all matches, so that it never hides a cheaper product. A narrow search by words passes its sample,
/// which usually has them all. Any other soon finds a match at each end of the price index.
fn prices(sql: &mut Statement, search: &Search, sample: Option<String>) {
    let priced = priced(search);
    let select = |sql: &mut Statement| {
        sql.add(&format!("(SELECT {priced}.price"));
        matches(sql, search);
        sql.bind(&format!(" AND {priced}.currency = ?"), search.currency.code());
    };
    if let Some(sample) = sample {
        // Without the fence the planner scans the price index for the first match, which for a rare word reads most of it.
        sql.add(", (SELECT min(price) AS min_price, max(price) AS max_price FROM (");
        sql.bind(&format!("SELECT price FROM {sample} WHERE currency = ? UNION ALL "), search.currency.code());
        select(sql);
        sql.add(&format!(" AND (SELECT count(*) FROM {sample}) > {COUNTED} OFFSET 0)) matching) price"));
        return;
    }
    sql.add(", (SELECT ");
    select(sql);
    sql.add(&format!(" ORDER BY {priced}.price, p.id LIMIT 1) AS min_price, "));
    select(sql);
    sql.add(&format!(" ORDER BY {priced}.price DESC, p.id DESC LIMIT 1) AS max_price) price"));
}

/// Returns example statements for tests: each filter alone, all together, and several searches at once.
pub fn examples() -> &'static [String] {
    static EXAMPLES: LazyLock<Vec<String>> = LazyLock::new(|| {
        let searches = searches(ProductSort::Newest);
        let several = statement(&searches[0], &searches, &ASSIGNED_OR_BY_RULES).into_sql();
        searches
            .iter()
            .map(|search| statement(search, std::slice::from_ref(search), &ASSIGNED).into_sql())
            .chain([several])
            .collect()
    });
    &EXAMPLES
}
