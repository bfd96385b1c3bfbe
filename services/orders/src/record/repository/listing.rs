//! Lists with many optional filters. The statement has only the conditions in use, and is planned for their values.

use database::{Connection, Error, ToSql};
use uuid::Uuid;

/// The usual [`Words::recent_rows`].
pub const RECENT_ROWS: u32 = 3000;

/// The column of words that a table is searched by.
pub struct Words {
    /// The table that has the column.
    pub table: &'static str,
    /// Its column with the id of the listed row.
    pub key: &'static str,
    /// The `tsvector` column or expression.
    pub column: &'static str,
    /// SQL functions that make a `tsquery` of the text. The first that finds a row counts.
    pub queries: &'static [&'static str],
    /// How many of the newest rows a search reads before it uses the index.
    pub recent_rows: u32,
}

/// A query for the ids of a table's newest matching rows.
pub struct Listing<'a> {
    table: &'static str,
    conditions: Vec<String>,
    values: Vec<&'a (dyn ToSql + Sync)>,
    rows: i64,
}

impl<'a> Listing<'a> {
    /// Starts a query for `rows` ids below `before`.
    pub fn new(table: &'static str, before: &'a (impl ToSql + Sync), rows: i64) -> Listing<'a> {
        Listing { table, conditions: vec!["($1::uuid IS NULL OR id < $1)".to_owned()], values: vec![before], rows }
    }

    /// Adds a condition without a value.
    pub fn and(&mut self, condition: &str) {
        self.conditions.push(format!("({condition})"));
    }

    /// Adds a condition, in which `?` stands for the value, unless there is no value.
    pub fn with<T: ToSql + Sync>(&mut self, condition: &'static str, value: &'a Option<T>) {
        if let Some(value) = value {
            self.values.push(value);
            self.and(&condition.replace('?', &format!("${}", self.values.len())));
        }
    }

    /// Returns the ids, newest first.
    pub async fn ids(self, db: &Connection) -> Result<Vec<Uuid>, Error> {
        self.run(db, &format!("{} ORDER BY id DESC", self.select())).await
    }

    /// Like [`Listing::ids`], for rows whose words match `text`.
    pub async fn search(
        mut self,
        db: &Connection,
        words: &Words,
        text: &'a (impl ToSql + Sync),
    ) -> Result<Vec<Uuid>, Error> {
        self.values.push(text);
        for query in words.queries {
            let ids = self.matching(db, words, query).await?;
            if !ids.is_empty() {
                return Ok(ids);
            }
        }
        Ok(Vec::new())
    }

    /// The planner cannot tell how common a prefix is. A common one fills the page from the newest rows, and any other
    /// has few entries in the index. `OFFSET 0` fixes both plans.
    async fn matching(&self, db: &Connection, words: &Words, query: &str) -> Result<Vec<Uuid>, Error> {
        let Words { table, key, column, recent_rows, .. } = words;
        let (matches, select) = (format!("{column} @@ {query}(${})", self.values.len()), self.select());
        let earlier = format!("($1::uuid IS NULL OR {key} < $1)");
        let among = |candidates: String| {
            format!(
                "SELECT id FROM (SELECT {key} AS found FROM {candidates} ORDER BY 1 DESC OFFSET 0) AS newest,
                 LATERAL ({select} AND id = found OFFSET 0) AS wanted ORDER BY found DESC"
            )
        };
        let recent = format!("SELECT * FROM {table} WHERE {earlier} ORDER BY {key} DESC LIMIT {recent_rows}");
        let ids = self.run(db, &among(format!("({recent}) AS recent WHERE {matches}"))).await?;
        if i64::try_from(ids.len()) == Ok(self.rows) {
            return Ok(ids);
        }
        let indexed = format!("SELECT {key} FROM {table} WHERE {matches} OFFSET 0");
        self.run(db, &among(format!("({indexed}) AS indexed WHERE {earlier}"))).await
    }

    fn select(&self) -> String {
        format!("SELECT id FROM {} WHERE {}", self.table, self.conditions.join(" AND "))
    }

    async fn run(&self, db: &Connection, sql: &str) -> Result<Vec<Uuid>, Error> {
        let rows = db.query_replanned(&format!("{sql} LIMIT {}", self.rows), &self.values).await?;
        Ok(rows.iter().map(|row| row.get("id")).collect())
    }
}
