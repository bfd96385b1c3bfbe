//! SQL statements bundled with their parameters, so that several can be pipelined.

use tokio_postgres::types::ToSql;

use crate::{ReadSql, Sql};

/// A statement and its parameters: for [`crate::Transaction::run`], or with others for [`crate::Transaction::last`].
pub struct Command<'a, const WRITES: bool = true> {
    sql: &'static str,
    params: Vec<Box<dyn ToSql + Sync + Send + 'a>>,
}

impl Command<'_> {
    /// Creates a command for a [`crate::Transaction`], with no parameters yet.
    pub fn new<const WRITES: bool>(sql: &Sql<WRITES>) -> Self {
        Command { sql: sql.text(), params: Vec::new() }
    }
}

impl Command<'_, false> {
    /// Creates a command for a [`crate::Connection`], with no parameters yet.
    pub fn read(sql: &ReadSql) -> Self {
        Command { sql: sql.text(), params: Vec::new() }
    }
}

impl<'a, const WRITES: bool> Command<'a, WRITES> {
    /// Adds the next parameter.
    pub fn with(mut self, param: impl ToSql + Sync + Send + 'a) -> Self {
        self.params.push(Box::new(param));
        self
    }

    /// Adds an array parameter with one value for each row, for `unnest` to turn into a column.
    pub fn column<I: IntoIterator, T>(self, rows: I, mut value: impl FnMut(I::Item) -> T) -> Self
    where
        Vec<T>: ToSql + Sync + Send + 'a,
    {
        // `map` and `collect` would compile a dozen functions for each call.
        let mut values = Vec::new();
        for row in rows {
            values.push(value(row));
        }
        self.with(values)
    }

    pub(crate) fn sql(&self) -> &'static str {
        self.sql
    }

    pub(crate) fn params(&self) -> Vec<&(dyn ToSql + Sync)> {
        self.params.iter().map(|param| &**param as &(dyn ToSql + Sync)).collect()
    }
}
