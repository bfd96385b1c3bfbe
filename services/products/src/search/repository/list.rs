//! SQL for product lists and suggestions. Each combination of filters and sort order gets its own statement, so that it
//! is planned with the right index.

use std::sync::LazyLock;

use database::{Connection, Row};
use domain::{CategoryId, Currency, Language, Money, ProductGroupId, ProductId};
use products_client::{ProductOption, ProductSort};
use service::Error;
use uuid::Uuid;

use super::filter::{
    VARIANT, documents, indexed_documents, is_first_of_group, is_visible, matches, matches_in, priced,
};
use super::statement::Statement;
use crate::catalogue::model::variants::Visibility;
use crate::catalogue::repository::{product, product_columns};
use crate::search::model::list::{CategorySet, Listed, Membership, Position, PriceIndex, Search, Unit};
use crate::search::model::words::{Rank, Words};

/// Maximum number of matches from which suggestions are chosen.
const CONSIDERED: i64 = 1000;
/// The number of matches above which the planner may choose how to join them.
const BROAD: i64 = 15_000;
/// How many of a broad search's best matches are shortlisted for each row of a page.
const SHORTLISTED: i64 = 40;
/// Ties lengthen a shortlist. Above this number of groups, a scan is faster than looking each up.
const MAX_SHORTLIST: usize = 5000;
/// Maximum number of variants that are read for a cover or a rough count.
const SAMPLED: i64 = 1000;

/// Reads the rows of a page, plus at least one to detect a next page.
pub async fn list(db: &Connection, search: &Search) -> Result<Vec<Listed>, Error> {
    let mut rows = Vec::new();
    if !search.pinned.is_empty() && matches!(search.after, None | Some(Position::Pinned(..))) {
        rows = pinned_statement(search).query(db).await?;
    }
    if (rows.len() as i64) < search.rows {
        rows.extend(match from_shortlist(db, search).await? {
            Some(page) => page,
            None => list_statement(search, None).query(db).await?,
        });
    }
    rows.iter().map(listed).collect()
}

/// Ranks only the groups of a broad search's best documents, which saves joining every match with its variant. Returns
/// `None` unless these fill the page with scores that no other group can reach.
async fn from_shortlist(db: &Connection, search: &Search) -> Result<Option<Vec<Row>>, Error> {
    // The index of SKUs folds only the case of ASCII letters.
    let words = search.words.as_ref().filter(|words| words.is_broad && words.text.is_ascii());
    let Some(words) = words.filter(|_| search.order == ProductSort::Relevance && !search.is_filtered()) else {
        return Ok(None);
    };
    let mut sql = Statement::default();
    sql.add("WITH best AS (SELECT * FROM (SELECT d.product_id, ");
    score(&mut sql, words);
    indexed_documents(&mut sql, words.query.clone(), search.language);
    sql.add(", (SELECT '' AS sku) p OFFSET 0) scored");
    if let Some(Position::Relevance(score, _)) = search.after {
        sql.bind(" WHERE score >= ?", score);
    }
    sql.bind(" ORDER BY score FETCH FIRST (?::bigint) ROWS WITH TIES)", SHORTLISTED * search.rows);
    sql.add(&format!(" SELECT (SELECT max(score) FROM best), ARRAY(SELECT p.group_id FROM best d{VARIANT}"));
    // A document's score lacks the points for the SKU.
    sql.bind(
        r#" UNION SELECT group_id FROM products
        WHERE ltrim(lower(sku COLLATE "C"), '0') = ltrim(lower(?::text COLLATE "C"), '0'))"#,
        words.text.clone(),
    );
    let found = sql.query(db).await?;
    let Some(shortlist) = found.first() else { return Ok(None) };
    let groups: Vec<ProductGroupId> = shortlist.get(1);
    if groups.len() > MAX_SHORTLIST {
        return Ok(None);
    }
    let page = list_statement(search, Some(groups)).query(db).await?;
    let last = page.last().filter(|_| page.len() as i64 == search.rows).map(|row| row.get::<_, f32>("score"));
    Ok(last.is_some_and(|score| Some(score) <= shortlist.get(0)).then_some(page))
}

fn listed(row: &Row) -> Result<Listed, Error> {
    let currency: Currency = row.get::<_, &str>("sort_currency").parse().map_err(Error::internal)?;
    let price = Money::from_decimal(row.get("sort_price"), currency).map_err(Error::internal)?;
    Ok(Listed { product: product(row)?, score: row.get("score"), price, name: row.get("sort_name") })
}

/// Appends the columns of [`listed`] except `score`.
fn columns(sql: &mut Statement, priced: &str, language: Option<Language>) {
    sql.add(product_columns!());
    sql.add(&format!(", {priced}.id AS sort_id, {priced}.price AS sort_price, {priced}.currency AS sort_currency"));
    match language {
        None => sql.add(", p.name AS sort_name"),
        Some(language) => sql.bind(
            ", coalesce((SELECT name FROM translations WHERE object_id = p.group_id AND language = ?), p.name)
                AS sort_name",
            language.to_string(),
        ),
    }
}

/// The pinned groups have a statement of their own, so that the others can still be read in index order.
fn pinned_statement(search: &Search) -> Statement {
    let mut sql = Statement::default();
    sql.replan();
    sql.add("SELECT * FROM (SELECT ");
    columns(&mut sql, "p", None);
    sql.bind(", array_position(?::uuid[], p.group_id)::real AS score", search.pinned.clone());
    matches(&mut sql, search);
    if search.unit == Unit::Group {
        is_first_of_group(&mut sql, search);
    }
    sql.bind(") p WHERE p.group_id = ANY(?)", search.pinned.clone());
    if let Some(Position::Pinned(number, id)) = search.after {
        sql.bind(" AND (p.score, p.id) > (?", number);
        sql.bind(", ?)", id);
    }
    sql.bind(" ORDER BY p.score, p.id LIMIT ?", search.rows);
    sql
}

fn list_statement(search: &Search, shortlist: Option<Vec<ProductGroupId>>) -> Statement {
    let mut sql = Statement::default();
    sql.add("SELECT * FROM (SELECT ");
    match search.order {
        ProductSort::PriceAsc | ProductSort::PriceDesc => columns(&mut sql, priced(search), None),
        ProductSort::Name => columns(&mut sql, "p", search.language),
        ProductSort::Newest | ProductSort::Relevance => columns(&mut sql, "p", None),
    }
    match search.words.as_ref().filter(|_| search.order == ProductSort::Relevance) {
        Some(words) => ranked(&mut sql, search, words, shortlist),
        None => {
            sql.add(", 0::real AS score");
            matches(&mut sql, search);
            if search.unit == Unit::Group {
                is_first_of_group(&mut sql, search);
            }
        }
    }
    sql.add(") p WHERE true");
    if !search.pinned.is_empty() {
        sql.replan();
        sql.bind(" AND p.group_id <> ALL(?)", search.pinned.clone());
    }
    after_position(&mut sql, search.after.as_ref());
    sql.add(match search.order {
        ProductSort::Newest => " ORDER BY p.id DESC",
        ProductSort::Name => r#" ORDER BY fold_text(p.sort_name) COLLATE "C", p.id"#,
        ProductSort::PriceAsc => " ORDER BY p.sort_price, p.sort_id",
        ProductSort::PriceDesc => " ORDER BY p.sort_price DESC, p.sort_id DESC",
        ProductSort::Relevance => " ORDER BY p.score, p.id",
    });
    sql.bind(" LIMIT ?", search.rows);
    sql
}

/// Appends `, score FROM …` for one page by relevance. A group is listed by its cheapest matching variant, at the rank
/// of its best.
fn ranked(sql: &mut Statement, search: &Search, words: &Words, shortlist: Option<Vec<ProductGroupId>>) {
    sql.add(
        ", d.score FROM (SELECT id AS product_id, score FROM (
        SELECT id, row_number() OVER siblings AS nth, min(score) OVER siblings AS score",
    );
    sql.add(&format!(" FROM (SELECT {} AS key, p.id, {}.price, ", key(search.unit), priced(search)));
    score(sql, words);
    match shortlist {
        Some(groups) => matches_in(sql, search, words, groups),
        None => matches(sql, search),
    }
    sql.add(
        " OFFSET 0) ranked WINDOW siblings AS (PARTITION BY key ORDER BY price, score, id
        ROWS BETWEEN UNBOUNDED PRECEDING AND UNBOUNDED FOLLOWING) OFFSET 0) p WHERE nth = 1",
    );
    after_position(sql, search.after.as_ref());
    sql.bind(&format!(" ORDER BY score, id LIMIT ?) d{VARIANT}"), search.rows);
}

/// Appends the negated rank of `p`. It does not depend on other products, so cursor positions are stable.
fn score(sql: &mut Statement, words: &Words) {
    // Among equals, the shortest name is the closest match.
    sql.add("-(1.0::real / (1 + length(ts_filter(d.labels, '{a}')))");
    sql.bind(" + 100 * (lower(p.sku) = lower(?))::int", words.text.clone());
    // One test spares the others for a match in the description alone, and another for one outside name and category.
    let any = words.ranks.iter().filter(|rank| rank.weights == Some("a,b,c")).map(|rank| rank.query.as_str());
    let any = any.collect::<Vec<_>>().join("|");
    let (first, others): (Vec<_>, _) =
        words.ranks.iter().partition(|rank| matches!(rank.weights, None | Some("a,b,c")));
    for (labels, ranks) in [("d.labels", first), ("ts_filter(d.labels, '{a,b}')", others)] {
        sql.bind(&format!(" + CASE WHEN {labels} @@ ?::text::tsquery THEN 0"), any.clone());
        for Rank { weights, query, points } in ranks {
            let labels =
                weights.map_or("d.labels".to_owned(), |weights| format!("ts_filter(d.labels, '{{{weights}}}')"));
            sql.bind(&format!(" + {points} * ({labels} @@ ?::text::tsquery)::int"), query.clone());
        }
    }
    sql.add(" ELSE 0 END ELSE 0 END)::real AS score");
}

/// The column that identifies a listed or counted row.
pub(super) fn key(unit: Unit) -> &'static str {
    match unit {
        Unit::Variant => "p.id",
        Unit::Group => "p.group_id",
    }
}

fn after_position(sql: &mut Statement, after: Option<&Position>) {
    match after {
        None | Some(Position::Pinned(..)) => {}
        Some(Position::Newest(id)) => sql.bind(" AND p.id < ?", *id),
        Some(Position::Name(name, id)) => {
            sql.bind(r#" AND (fold_text(p.sort_name) COLLATE "C", p.id) > (fold_text(?)"#, name.clone());
            sql.bind(", ?)", *id);
        }
        Some(Position::PriceAsc(price, id)) => {
            sql.bind(" AND (p.sort_price, p.sort_id) > (?", price.decimal());
            sql.bind(", ?)", *id);
        }
        Some(Position::PriceDesc(price, id)) => {
            sql.bind(" AND (p.sort_price, p.sort_id) < (?", price.decimal());
            sql.bind(", ?)", *id);
        }
        Some(Position::Relevance(score, id)) => {
            sql.bind(" AND (p.score, p.id) > (?", *score);
            sql.bind(", ?)", *id);
        }
    }
}

/// The image of the first pinned product that has one, or else of the newest, among the newest [`SAMPLED`] matches.
pub async fn first_image(db: &Connection, search: &Search) -> Result<Option<String>, Error> {
    let mut sql = Statement::default();
    sql.replan();
    sql.add("SELECT image_url FROM (SELECT p.id, p.group_id, p.image_url");
    matches(&mut sql, search);
    sql.bind(" ORDER BY p.id DESC LIMIT ?) p WHERE image_url IS NOT NULL", SAMPLED);
    sql.bind(" ORDER BY array_position(?::uuid[], group_id), group_id DESC, id LIMIT 1", search.pinned.clone());
    Ok(sql.query(db).await?.first().map(|row| row.get(0)))
}

/// Counts the groups among up to [`SAMPLED`] matching variants.
pub async fn count_some(db: &Connection, search: &Search) -> Result<i32, Error> {
    let mut sql = Statement::default();
    sql.add("WITH matching AS MATERIALIZED (SELECT p.group_id");
    matches(&mut sql, search);
    sql.bind(") SELECT count(DISTINCT group_id)::int FROM (SELECT * FROM matching LIMIT ?) few", SAMPLED);
    Ok(sql.query(db).await?.first().map_or(0, |row| row.get(0)))
}

/// Whether more than about [`BROAD`] variants match a query, by a sample of a thousand documents. The planner's estimate
/// is far too high for a rare word.
pub async fn is_broad(db: &Connection, query: String, language: Option<Language>) -> Result<bool, Error> {
    let mut sql = Statement::default();
    // The sample hides the table of the same name.
    sql.bind(
        "WITH size AS (SELECT reltuples FROM pg_class WHERE oid = 'search_documents'::regclass AND reltuples > ?::bigint),
        search_documents AS MATERIALIZED (
            SELECT d.* FROM size, LATERAL (SELECT * FROM search_documents TABLESAMPLE SYSTEM (1e5 / reltuples) REPEATABLE (0)) d)
        SELECT true FROM size WHERE reltuples / 1000 * (SELECT count(*)",
        BROAD,
    );
    documents(&mut sql, query, language);
    sql.bind(") > ?::bigint", BROAD);
    Ok(!sql.query(db).await?.is_empty())
}

/// Whether any variant matches a query.
pub async fn has_match(
    db: &Connection,
    query: String,
    language: Option<Language>,
    visibility: Visibility,
) -> Result<bool, Error> {
    let mut sql = with_matching(query, language, visibility);
    sql.add("SELECT true FROM matching LIMIT 1");
    Ok(!sql.query(db).await?.is_empty())
}

/// Starts a statement with `WITH matching AS …`. The CTE is read lazily but planned for all rows: under a small LIMIT
/// the planner would choose a sequential scan, which may read the whole table.
fn with_matching(query: String, language: Option<Language>, visibility: Visibility) -> Statement {
    let mut sql = Statement::default();
    sql.add("WITH matching AS MATERIALIZED (SELECT d.product_id, d.labels");
    documents(&mut sql, query, language);
    sql.add(&format!("{VARIANT} WHERE true"));
    is_visible(&mut sql, visibility);
    sql.add(") ");
    sql
}

/// Returns the best suggestions among the first [`CONSIDERED`] matches, which bounds the cost.
pub async fn suggest(
    db: &Connection,
    words: &Words,
    language: Option<Language>,
    unit: Unit,
    rows: i64,
) -> Result<Vec<Listed>, Error> {
    suggest_statement(words, language, unit, rows).query(db).await?.iter().map(listed).collect()
}

fn suggest_statement(words: &Words, language: Option<Language>, unit: Unit, rows: i64) -> Statement {
    let (mut sql, key) = (with_matching(words.query.clone(), language, Visibility::Listed), key(unit));
    sql.add("SELECT ");
    columns(&mut sql, "p", None);
    sql.add(&format!(", d.score FROM (SELECT * FROM (SELECT DISTINCT ON ({key}) d.product_id, "));
    score(&mut sql, words);
    // Matches in descriptions must not crowd out those in names.
    sql.bind(
        " FROM ((SELECT * FROM (SELECT * FROM matching LIMIT 10000) few WHERE labels @@ ?::text::tsquery",
        words.query.clone(),
    );
    sql.bind(" LIMIT ?) UNION ALL (SELECT * FROM matching LIMIT ?)) d", CONSIDERED);
    sql.add(&format!("{VARIANT} ORDER BY {key}, score, p.price, p.id) best"));
    sql.bind(&format!(" ORDER BY score, product_id LIMIT ?) d{VARIANT} ORDER BY score, p.id"), rows);
    sql
}

/// Returns example statements for tests: each filter alone and all together, in every sort order,
/// on a first and a later page, followed by suggestions.
pub fn examples() -> &'static [String] {
    static EXAMPLES: LazyLock<Vec<String>> = LazyLock::new(|| {
        let mut sql = Vec::new();
        for (order, place) in places() {
            for after in [None, Some(place)] {
                for search in searches(order) {
                    sql.push(list_statement(&Search { after: after.clone(), ..search }, None).into_sql());
                }
            }
        }
        sql.extend(
            [Unit::Variant, Unit::Group].map(|unit| suggest_statement(&Words::default(), None, unit, 1).into_sql()),
        );
        sql
    });
    &EXAMPLES
}

fn places() -> [(ProductSort, Position); 5] {
    let (id, money) = (ProductId::new(), Money::zero(Currency::EUR));
    [
        (ProductSort::Newest, Position::Newest(id)),
        (ProductSort::Name, Position::Name(String::new(), id)),
        (ProductSort::PriceAsc, Position::PriceAsc(money, id)),
        (ProductSort::PriceDesc, Position::PriceDesc(money, id)),
        (ProductSort::Relevance, Position::Relevance(0.0, id)),
    ]
}

/// Builds example searches with each filter alone, all together, and all with price lists and a language.
pub(super) fn searches(order: ProductSort) -> Vec<Search> {
    let money = Money::zero(Currency::EUR);
    let mut searches = Vec::new();
    for filters in 0..10 {
        let given = |filter: u8| filters == filter || filters >= 8;
        let set = |ids, membership| CategorySet { ids, membership, rules: Vec::new() };
        let membership = if filters == 8 { Membership::Any } else { Membership::Main };
        let sets = [
            given(1).then(|| set(vec![CategoryId::new(); usize::from(filters)], membership)),
            given(7).then(|| set(Vec::new(), Membership::Any)),
        ];
        searches.push(Search {
            categories: sets.into_iter().flatten().collect(),
            pinned: Vec::new(),
            visibility: Visibility::Listed,
            unit: if given(6) { Unit::Group } else { Unit::Variant },
            brands: given(7).then(Vec::new),
            tags: given(7).then(Vec::new),
            options: Vec::from_iter(given(7).then(|| vec![ProductOption::new("", "")])),
            fields: Vec::from_iter(given(7).then(Vec::new)),
            max_stock: given(5).then_some(0),
            low_stock: (filters == 8).then_some(true),
            words: (given(2) || order == ProductSort::Relevance).then(Words::default),
            min_price: given(3).then_some(money),
            max_price: given(4).then_some(money),
            currency: Currency::EUR,
            in_stock: given(5).then_some(true),
            order,
            after: None,
            rows: 1,
            prices: (filters == 9).then(|| PriceIndex(Uuid::nil())),
            language: (filters == 9).then_some(Language::German),
        });
    }
    searches
}
