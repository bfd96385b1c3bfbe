//! Online migrations: index builds and backfills that leave their tables open for writes (ADR 3).
//!
//! The first line of the UP script names the method. The script itself is plain SQL, so a new schema and a restore run
//! it in a transaction like any other. An interrupted run is not recorded, and the next deploy repeats it.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use regex::Regex;
use tokio_postgres::{Client, Error};
use uuid::Uuid;

use super::locks::yielding;
use crate::error::{describe, is_conflict};

/// Keys per transaction of a backfill.
const BATCH: usize = 2000;
/// How long an index build waits for an older transaction, such as a backup. No service waits behind it.
const INDEX_LOCK_TIMEOUT: &str = "10min";
const SETTINGS: &str =
    "SELECT current_setting('search_path'), current_setting('lock_timeout'), current_setting('statement_timeout')";
const CONFIGURE: &str = "SELECT set_config('search_path', $1, false), set_config('lock_timeout', $2, false),
    set_config('statement_timeout', $3, false)";
const IS_INVALID: &str = "SELECT FROM pg_index WHERE indexrelid = to_regclass($1) AND NOT indisvalid";

static INDEX: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r"^CREATE (?:UNIQUE )?INDEX IF NOT EXISTS (\w+)\s+ON (\w+) [^;]+$").expect("a constant pattern")
});

/// How a deploy applies a script to a schema that is in use.
pub(super) enum Method {
    /// In one transaction.
    Transaction,
    /// `-- online: indexes`. Every statement is a `CREATE INDEX IF NOT EXISTS`, and runs concurrently.
    Indexes(Vec<Index>),
    /// `-- online: batches of TABLE by KEY`, where the key is an indexed, non-null UUID column. The first statement
    /// runs once per batch, in which `FROM TABLE` reads only that batch. It must be safe to repeat.
    Batches(Backfill),
}

pub(super) struct Index {
    name: String,
    table: String,
    create: String,
}

pub(super) struct Backfill {
    next_keys: String,
    fill: String,
    rest: String,
}

impl Method {
    /// Reads a script's method. Returns `None` if it is unknown, or the statements do not suit it.
    pub(super) fn of(script: &str) -> Option<Method> {
        let Some(marked) = script.strip_prefix("-- online:") else { return Some(Method::Transaction) };
        let lines: Vec<&str> = script.lines().filter(|line| !line.trim_start().starts_with("--")).collect();
        let sql = lines.join("\n") + "\n";
        match marked.lines().next()?.split_whitespace().collect::<Vec<_>>()[..] {
            ["indexes"] => {
                let statements = sql.split(";\n").map(str::trim).filter(|statement| !statement.is_empty());
                statements.map(Index::of).collect::<Option<_>>().map(Method::Indexes)
            }
            ["batches", "of", table, "by", key] => {
                let (first, rest) =
                    sql.split_once(";\n").filter(|(first, _)| first.contains(&format!("FROM {table}")))?;
                Some(Method::Batches(Backfill {
                    next_keys: format!(
                        "SELECT DISTINCT {key} FROM {table} WHERE {key} >= $1 ORDER BY 1 LIMIT {BATCH} + 1"
                    ),
                    fill: format!("WITH {table} AS (SELECT * FROM {table} WHERE {key} = ANY ($1)) {first}"),
                    rest: rest.to_owned(),
                }))
            }
            _ => None,
        }
    }

    /// Runs the online part of `script`, and returns the SQL that remains for the migration's transaction.
    pub(super) async fn run(self, owner: &Client, schema: &str, script: &str) -> Result<String, Error> {
        match self {
            Method::Transaction => Ok(script.to_owned()),
            Method::Indexes(indexes) => build_all(owner, schema, &indexes).await.map(|()| String::new()),
            Method::Batches(backfill) => {
                backfill.run(owner, schema).await?;
                Ok(backfill.rest)
            }
        }
    }
}

/// Builds the indexes, and drops them again if one cannot be built.
async fn build_all(owner: &Client, schema: &str, indexes: &[Index]) -> Result<(), Error> {
    let before = owner.query_one(SETTINGS, &[]).await?;
    owner.execute(CONFIGURE, &[&schema, &INDEX_LOCK_TIMEOUT, &"0"]).await?;
    let built = build_missing(owner, indexes).await;
    // After a lock timeout, dropping would wait for the same transaction. The next deploy finds the indexes.
    if built.as_ref().is_err_and(|error| !is_conflict(error)) {
        for index in indexes {
            if let Err(error) = index.remove(owner).await {
                tracing::warn!(error = describe(&error), "a failed migration left the index {schema}.{}", index.name);
                break;
            }
        }
    }
    let [path, lock, statement] = [0_usize, 1, 2].map(|column| before.get::<_, String>(column));
    let reset = owner.execute(CONFIGURE, &[&path, &lock, &statement]).await;
    built.and(reset.map(drop))
}

async fn build_missing(owner: &Client, indexes: &[Index]) -> Result<(), Error> {
    for index in indexes {
        // An interrupted build leaves an invalid index, which IF NOT EXISTS would accept.
        if owner.query_opt(IS_INVALID, &[&index.name]).await?.is_some() {
            index.remove(owner).await?;
        }
        owner.batch_execute(&index.create).await?;
    }
    // Without statistics for new columns and expressions, the planner may ignore their indexes.
    let tables: BTreeSet<&String> = indexes.iter().map(|index| &index.table).collect();
    for table in tables {
        owner.batch_execute(&format!("ANALYZE {table}")).await?;
    }
    Ok(())
}

impl Index {
    fn of(statement: &str) -> Option<Index> {
        let found = INDEX.captures(statement)?;
        Some(Index {
            name: found[1].to_owned(),
            table: found[2].to_owned(),
            create: statement.replacen("INDEX", "INDEX CONCURRENTLY", 1),
        })
    }

    async fn remove(&self, owner: &Client) -> Result<(), Error> {
        owner.batch_execute(&format!("DROP INDEX CONCURRENTLY IF EXISTS {}", self.name)).await
    }
}

impl Backfill {
    async fn run(&self, owner: &Client, schema: &str) -> Result<(), Error> {
        let mut next = Some(Uuid::nil());
        while let Some(first) = next {
            next = yielding(owner, schema, "", &|| Box::pin(self.batch(owner, first))).await?;
        }
        Ok(())
    }

    /// Fills the batch that starts at `first`, and returns the start of the next one.
    async fn batch(&self, owner: &Client, first: Uuid) -> Result<Option<Uuid>, Error> {
        // A scan of a whole table in every batch would take quadratic time.
        owner.batch_execute("SET LOCAL enable_seqscan = off; SET LOCAL jit = off").await?;
        let rows = owner.query(&self.next_keys, &[&first]).await?;
        let mut keys = rows.iter().map(|row| row.get::<_, Uuid>(0));
        let batch: Vec<Uuid> = keys.by_ref().take(BATCH).collect();
        let next = keys.next();
        owner.execute(&self.fill, &[&batch]).await?;
        Ok(next)
    }
}
