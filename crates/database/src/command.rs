//! SQL statements bundled with their parameters, so that several can be pipelined.

use tokio_postgres::types::ToSql;

use crate::{NamedSql, Names, ReadSql, Sql};

/// A statement and its parameters: for [`crate::Transaction::run`], or with others for [`crate::Transaction::last`].
pub struct Command<'a, const WRITES: bool = true> {
    sql: &'static str,
    params: Vec<Param<'a>>,
    names: Option<&'static Names>,
}

type Param<'a> = Box<dyn ToSql + Sync + Send + 'a>;

impl Command<'_> {
    /// Creates a command for a [`crate::Transaction`], with no parameters yet.
    pub fn new<const WRITES: bool>(sql: &Sql<WRITES>) -> Self {
        Command { sql: sql.text(), params: Vec::new(), names: None }
    }

    /// Creates a command whose parameters get their values from [`Command::set`] and [`Command::set_column`].
    pub fn named(sql: &NamedSql) -> Self {
        let params = sql.names.unset().map(|unset| Box::new(unset) as Param<'_>).collect();
        Command { sql: sql.text, params, names: Some(sql.names) }
    }
}

impl Command<'_, false> {
    /// Creates a command for a [`crate::Connection`], with no parameters yet.
    pub fn read(sql: &ReadSql) -> Self {
        Command { sql: sql.text(), params: Vec::new(), names: None }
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

    /// Like [`Command::with`], for a named parameter. Panics if the statement does not have it.
    pub fn set(self, name: &str, param: impl ToSql + Sync + Send + 'a) -> Self {
        self.with(param).move_last_to(name)
    }

    /// Like [`Command::column`], for a named parameter. Panics if the statement does not have it.
    pub fn set_column<I: IntoIterator, T>(self, name: &str, rows: I, mut value: impl FnMut(I::Item) -> T) -> Self
    where
        Vec<T>: ToSql + Sync + Send + 'a,
    {
        // Calling `column` would compile one more function for each call.
        let mut values = Vec::new();
        for row in rows {
            values.push(value(row));
        }
        self.set(name, values)
    }

    fn move_last_to(mut self, name: &str) -> Self {
        let position = self.names.and_then(|names| names.position(name.as_bytes()));
        self.params.swap_remove(position.unwrap_or_else(|| panic!("the statement has no parameter ${name}")));
        self
    }

    pub(crate) fn sql(&self) -> &'static str {
        self.sql
    }

    pub(crate) fn params(&self) -> Vec<&(dyn ToSql + Sync)> {
        self.params.iter().map(|param| &**param as &(dyn ToSql + Sync)).collect()
    }
}
