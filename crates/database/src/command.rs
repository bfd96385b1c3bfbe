//! SQL statements bundled with their parameters, so that several can be pipelined.

use tokio_postgres::types::ToSql;

/// A statement and its parameters: for [`crate::Connection::run`], or with others for [`crate::Connection::last`].
pub struct Command<'a> {
    sql: &'static str,
    params: Vec<Box<dyn ToSql + Sync + Send + 'a>>,
}

impl<'a> Command<'a> {
    /// Creates a command with no parameters yet.
    pub fn new(sql: &'static str) -> Command<'a> {
        Command { sql, params: Vec::new() }
    }

    /// Adds the next parameter.
    pub fn with(mut self, param: impl ToSql + Sync + Send + 'a) -> Command<'a> {
        self.params.push(Box::new(param));
        self
    }

    /// Adds an array parameter with one value for each row, for `unnest` to turn into a column.
    pub fn column<I: IntoIterator, T>(self, rows: I, value: impl FnMut(I::Item) -> T) -> Command<'a>
    where
        Vec<T>: ToSql + Sync + Send + 'a,
    {
        self.with(rows.into_iter().map(value).collect::<Vec<T>>())
    }

    pub(crate) fn sql(&self) -> &'static str {
        self.sql
    }

    pub(crate) fn params(&self) -> Vec<&(dyn ToSql + Sync)> {
        self.params.iter().map(|param| &**param as &(dyn ToSql + Sync)).collect()
    }
}
