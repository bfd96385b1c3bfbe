//! Facets for brands, tags, options and custom fields.

use std::sync::LazyLock;

use database::Connection;
use products_client::{AttributeFacets, OptionFacet, ProductSort, ValueCount};
use service::Error;

use super::list::searches;
use super::samples::Samples;
use super::statement::Statement;
use crate::search::model::list::Search;

const MAX_VALUES: usize = 50;
const MAX_OPTIONS: usize = 10;

/// The values of a facet, as `(name, value)` rows of a counted product.
struct Values {
    columns: &'static str,
    rows: &'static str,
}

const BRANDS: Values =
    Values { columns: "DISTINCT key, brand", rows: "SELECT NULL::text, brand WHERE brand IS NOT NULL" };
const TAGS: Values = Values { columns: "DISTINCT key, tags", rows: "SELECT NULL::text, unnest(tags)" };
const OPTIONS: Values = Values {
    columns: "DISTINCT key, options",
    rows: "SELECT name, value FROM jsonb_to_recordset(options) AS o (name text, value text)",
};
const FIELDS: Values = Values {
    columns: "key, metadata",
    rows: "SELECT f.key, item FROM jsonb_to_recordset(metadata) AS f (key text, value text),
            unnest(string_to_array(f.value, '; ')) AS item
        WHERE f.key IN (TABLE filterable) AND length(item) BETWEEN 1 AND 255",
};

/// Counts each facet with all filters but its own. `keys` are those of the filterable fields.
pub async fn facets(db: &Connection, search: &Search, keys: &[String]) -> Result<AttributeFacets, Error> {
    let rows = statement(search, keys).query(db).await?;
    let counts = |facet: usize| {
        rows.iter().filter(move |row| row.get::<_, i32>("facet") as usize == facet).map(|row| {
            let name: Option<String> = row.get("name");
            (name.unwrap_or_default(), ValueCount { value: row.get("value"), count: row.get("count") })
        })
    };
    let [brands, tags] = [0, 1].map(|facet| counts(facet).map(|(_, value)| value).collect());

    let mut options = Vec::new();
    for (nth, chosen) in search.options.iter().enumerate() {
        options.extend(counts(3 + nth).filter(|(name, _)| chosen.iter().any(|option| option.name == *name)));
    }
    let is_chosen = |name: &String| search.options.iter().flatten().any(|option| option.name == *name);
    options.extend(counts(2).filter(|(name, _)| !is_chosen(name)));
    let field = |key: &String| {
        let chosen = search.fields.iter().position(|values| values.iter().any(|field| field.key == *key));
        let counted = counts(3 + search.options.len() + chosen.map_or(0, |nth| nth + 1));
        by_name(counted.filter(|(name, _)| name == key).collect())
    };
    let fields = keys.iter().flat_map(field).collect();
    Ok(AttributeFacets { brands, tags, fields, options: by_name(options), ..AttributeFacets::default() })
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

/// Numbers the facets: 0 is brands, 1 tags, 2 options, and from 3 on the options without one chosen option's filter.
/// Fields follow in the same way.
fn statement(search: &Search, keys: &[String]) -> Statement {
    let mut samples = Samples::default();
    let mut facets = vec![
        (samples.add_counted(Search { brands: None, ..search.clone() }), BRANDS),
        (samples.add_counted(Search { tags: None, ..search.clone() }), TAGS),
        (samples.add_counted(search.clone()), OPTIONS),
    ];
    for nth in 0..search.options.len() {
        let mut others = search.clone();
        others.options.remove(nth);
        facets.push((samples.add_counted(others), OPTIONS));
    }
    let mut sql = if keys.is_empty() {
        samples.begin("p.brand, p.tags, p.options")
    } else {
        facets.push((samples.add_counted(search.clone()), FIELDS));
        for nth in 0..search.fields.len() {
            let mut others = search.clone();
            others.fields.remove(nth);
            facets.push((samples.add_counted(others), FIELDS));
        }
        let mut sql = samples.begin("p.brand, p.tags, p.options, p.metadata");
        sql.bind(", filterable AS (SELECT unnest(?::text[]))", keys.to_vec());
        sql
    };
    for (facet, (sample, Values { columns, rows })) in facets.into_iter().enumerate() {
        sql.add(if facet == 0 { " " } else { " UNION ALL " });
        sql.add(&format!(
            "SELECT {facet} AS facet, * FROM (
                SELECT name, value, count(*)::int AS count, sum(count(*)) OVER (PARTITION BY name) AS of_name,
                    row_number() OVER (PARTITION BY name ORDER BY count(*) DESC, value) AS nth
                FROM (SELECT DISTINCT key, name, value
                      FROM (SELECT {columns} FROM {sample}) once, LATERAL ({rows}) AS attribute (name, value)) pairs
                GROUP BY name, value) ranked
            WHERE nth <= {MAX_VALUES}"
        ));
    }
    sql.add(" ORDER BY facet, of_name DESC, name, nth");
    sql
}

/// Each facet without filters and with all of them, for the tests that prepare and plan every statement.
pub fn examples() -> &'static [String] {
    static EXAMPLES: LazyLock<Vec<String>> = LazyLock::new(|| {
        let searches = searches(ProductSort::Newest);
        searches
            .first()
            .into_iter()
            .chain(searches.last())
            .map(|search| statement(search, &[String::new()]).into_sql())
            .collect()
    });
    &EXAMPLES
}
