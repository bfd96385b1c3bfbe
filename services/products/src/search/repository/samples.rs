//! Samples: the newest variants that match a search, which facets are counted from.
//!
//! Each facet ignores its own filter, so facets differ in their searches only while that filter is set. Facets with equal
//! searches share one scan.

use super::filter::matches;
use super::statement::Statement;
use crate::search::model::list::Search;

/// Maximum number of matching variants that are counted. Beyond that, only the newest count.
pub const COUNTED: i32 = 10_000;

/// The distinct searches of one statement.
#[derive(Debug, Default)]
pub struct Samples(Vec<Search>);

impl Samples {
    /// Adds a search, and returns the name of its sample. It has one row more than [`COUNTED`] if more variants match.
    pub fn add(&mut self, search: Search) -> String {
        let number = self.0.iter().position(|known| *known == search).unwrap_or(self.0.len());
        if number == self.0.len() {
            self.0.push(search);
        }
        format!("sample_{number}")
    }

    /// Like [`Samples::add`], but returns a subquery without the extra row.
    pub fn add_counted(&mut self, search: Search) -> String {
        format!("(SELECT * FROM {} LIMIT {COUNTED}) counted", self.add(search))
    }

    /// Starts a statement with `WITH RECURSIVE` and all samples. Their columns are `key`, which identifies the counted
    /// variant or group, and `columns`.
    pub fn begin(self, columns: &str) -> Statement {
        let mut sql = Statement::default();
        for (number, search) in self.0.iter().enumerate() {
            let key = super::list::key(search.unit);
            sql.add(if number == 0 { "WITH RECURSIVE " } else { ", " });
            sql.add(&format!("sample_{number} AS MATERIALIZED (SELECT {key} AS key, {columns}"));
            matches(&mut sql, search);
            sql.bind(" ORDER BY p.id DESC LIMIT ?)", i64::from(COUNTED + 1));
        }
        sql
    }
}
