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

/// One part of the statement. A chosen option or field is counted without its own filter.
#[derive(Clone, Copy, PartialEq)]
enum Facet {
    Brands,
    Tags,
    Options,
    /// The options, without this entry of `Search::options`.
    OptionsWithout(usize),
    Fields,
    /// The fields, without this entry of `Search::fields`.
    FieldsWithout(usize),
}

impl Facet {
    /// Returns the facets of a search. A row's `facet` is a position in this list.
    fn all(search: &Search, keys: &[String]) -> Vec<Facet> {
        let mut all = vec![Facet::Brands, Facet::Tags, Facet::Options];
        all.extend((0..search.options.len()).map(Facet::OptionsWithout));
        if !keys.is_empty() {
            all.push(Facet::Fields);
            all.extend((0..search.fields.len()).map(Facet::FieldsWithout));
        }
        all
    }

    /// Returns the search whose products it counts, and their values.
    fn counted(self, search: &Search) -> (Search, Values) {
        let mut search = search.clone();
        match self {
            Facet::Brands => (Search { brands: None, ..search }, BRANDS),
            Facet::Tags => (Search { tags: None, ..search }, TAGS),
            Facet::Options => (search, OPTIONS),
            Facet::OptionsWithout(nth) => {
                search.options.remove(nth);
                (search, OPTIONS)
            }
            Facet::Fields => (search, FIELDS),
            Facet::FieldsWithout(nth) => {
                search.fields.remove(nth);
                (search, FIELDS)
            }
        }
    }
}

/// Counts each facet with all filters but its own. `keys` are those of the filterable fields.
pub async fn facets(db: &Connection, search: &Search, keys: &[String]) -> Result<AttributeFacets, Error> {
    let rows = statement(search, keys).query(db).await?;
    let all = &Facet::all(search, keys);
    let counts = |facet: Facet| {
        rows.iter().filter(move |row| all[row.get::<_, i32>("facet") as usize] == facet).map(|row| {
            let name: Option<String> = row.get("name");
            (name.unwrap_or_default(), ValueCount { value: row.get("value"), count: row.get("count") })
        })
    };
    let [brands, tags] = [Facet::Brands, Facet::Tags].map(|facet| counts(facet).map(|(_, value)| value).collect());

    let mut options = Vec::new();
    for (nth, chosen) in search.options.iter().enumerate() {
        options.extend(
            counts(Facet::OptionsWithout(nth)).filter(|(name, _)| chosen.iter().any(|option| option.name == *name)),
        );
    }
    let is_chosen = |name: &String| search.options.iter().flatten().any(|option| option.name == *name);
    options.extend(counts(Facet::Options).filter(|(name, _)| !is_chosen(name)));
    let field = |key: &String| {
        let chosen = search.fields.iter().position(|values| values.iter().any(|field| field.key == *key));
        let counted = counts(chosen.map_or(Facet::Fields, Facet::FieldsWithout));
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

fn statement(search: &Search, keys: &[String]) -> Statement {
    let mut samples = Samples::default();
    let counted = Facet::all(search, keys).into_iter().map(|facet| facet.counted(search));
    let facets: Vec<_> = counted.map(|(search, values)| (samples.add_counted(search), values)).collect();
    let mut sql = if keys.is_empty() {
        samples.begin("p.brand, p.tags, p.options")
    } else {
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
