//! Facets for brands, tags and options.

use std::sync::LazyLock;

use database::Connection;
use products_client::{AttributeFacets, OptionFacet, ProductSort, ValueCount};
use service::Error;

use super::facets::{COUNTED, count, key, newest};
use super::list::searches;
use super::statement::Statement;
use crate::model::list::Search;

const MAX_VALUES: usize = 50;
const MAX_OPTIONS: usize = 10;

/// The values of a facet, as `(name, value)` rows of a counted product.
struct Values {
    column: &'static str,
    rows: &'static str,
}

const BRANDS: Values = Values { column: "brand", rows: "SELECT NULL::text, brand WHERE brand IS NOT NULL" };
const TAGS: Values = Values { column: "tags", rows: "SELECT NULL::text, unnest(tags)" };
const OPTIONS: Values = Values {
    column: "options",
    rows: "SELECT name, value FROM jsonb_to_recordset(options) AS o (name text, value text)",
};

/// Counts each facet with all filters but its own.
pub async fn facets(db: &Connection, search: &Search) -> Result<AttributeFacets, Error> {
    let unnamed = |rows: Vec<(_, ValueCount)>| rows.into_iter().map(|(_, value)| value).collect();
    let brands = unnamed(counts(db, &Search { brands: None, ..search.clone() }, &BRANDS).await?);
    let tags = unnamed(counts(db, &Search { tags: None, ..search.clone() }, &TAGS).await?);

    let mut options = Vec::new();
    for (nth, chosen) in search.options.iter().enumerate() {
        let mut others = search.clone();
        others.options.remove(nth);
        let is_own = |name: &String| chosen.iter().any(|option| option.name == *name);
        options.extend(counts(db, &others, &OPTIONS).await?.into_iter().filter(|(name, _)| is_own(name)));
    }
    let is_chosen = |name: &String| search.options.iter().flatten().any(|option| option.name == *name);
    options.extend(counts(db, search, &OPTIONS).await?.into_iter().filter(|(name, _)| !is_chosen(name)));
    Ok(AttributeFacets { brands, tags, options: by_name(options) })
}

/// Chosen options come first in `rows`, so the limit never drops them.
fn by_name(rows: Vec<(String, ValueCount)>) -> Vec<OptionFacet> {
    let mut facets: Vec<OptionFacet> = Vec::new();
    for (name, value) in rows {
        match facets.last_mut().filter(|facet| facet.name == name) {
            Some(facet) => facet.values.push(value),
            None => facets.push(OptionFacet { name, values: vec![value] }),
        }
    }
    facets.truncate(MAX_OPTIONS);
    facets.sort_by_key(|facet| std::cmp::Reverse(facet.values.iter().map(|value| value.count).sum::<i32>()));
    facets
}

async fn counts(db: &Connection, search: &Search, values: &Values) -> Result<Vec<(String, ValueCount)>, Error> {
    let rows = statement(search, values).query(db).await?;
    let count = |row: &database::Row| {
        let name: Option<String> = row.get("name");
        (name.unwrap_or_default(), ValueCount { value: row.get("value"), count: row.get("count") })
    };
    Ok(rows.iter().map(count).collect())
}

fn statement(search: &Search, values: &Values) -> Statement {
    let (count, key, Values { column, rows }) = (count(search), key(search), values);
    let mut sql = Statement::default();
    sql.add(&format!(
        "SELECT name, value, count FROM (
            SELECT name, value, {count}::int AS count, sum({count}) OVER (PARTITION BY name) AS of_name,
                row_number() OVER (PARTITION BY name ORDER BY {count} DESC, value) AS nth
            FROM (SELECT {key} AS key, p.{column}"
    ));
    newest(&mut sql, search, COUNTED);
    sql.add(&format!(
        ") counted, LATERAL ({rows}) AS attribute (name, value) GROUP BY name, value) ranked
        WHERE nth <= {MAX_VALUES} ORDER BY of_name DESC, name, nth"
    ));
    sql
}

/// Each facet without filters and with all of them, for the tests that prepare and plan every statement.
pub fn examples() -> &'static [String] {
    static EXAMPLES: LazyLock<Vec<String>> = LazyLock::new(|| {
        let searches = searches(ProductSort::Newest);
        let of_search = |search| [BRANDS, TAGS, OPTIONS].map(|values| statement(search, &values).into_sql());
        searches.first().into_iter().chain(searches.last()).flat_map(of_search).collect()
    });
    &EXAMPLES
}
