//! Startup check that a service's schema is complete and migrated.

use crate::lifecycle::{FOUNDATION_TABLES, Table};
use crate::migrate::Migrations;
use crate::{Database, Error};

/// Why a service refuses to start.
#[derive(Debug, thiserror::Error)]
pub enum StartupError {
    /// The database could not be queried.
    #[error("cannot check the database: {0}. Is it running, is DATABASE_URL right, and was `prost migrate up` run?")]
    Database(#[from] Error),
    /// The connection's current schema is not the service's own.
    #[error(
        "connected to schema `{found}`, but this service owns `{expected}`. Run `prost migrate up` with the owner's login"
    )]
    WrongSchema {
        /// The service's schema.
        expected: String,
        /// The result of `current_schema()`.
        found: String,
    },
    /// Required tables are missing.
    #[error("schema `{schema}` lacks the tables {}. Run `prost migrate up`", tables.join(", "))]
    MissingTables {
        /// The service's schema.
        schema: String,
        /// Names of the missing tables.
        tables: Vec<String>,
    },
    /// Migrations are not applied.
    #[error("schema `{schema}` lacks the migrations {}. Run `prost migrate up`", versions.join(", "))]
    MissingMigrations {
        /// The service's schema.
        schema: String,
        /// Versions and names of the missing migrations.
        versions: Vec<String>,
    },
}

crate::statements! {
    CURRENT_SCHEMA = "SELECT coalesce(current_schema(), '') AS schema";
    /// A table that the role may not read counts as missing. `information_schema` is slow on a new connection.
    MISSING = "SELECT name FROM unnest($1::text[]) WITH ORDINALITY AS required (name, place)
        WHERE has_table_privilege(to_regclass(format('%I.%I', current_schema(), name)), 'SELECT') IS NOT TRUE
        ORDER BY place";
    VERSIONS = "SELECT version FROM schema_migrations";
}

/// Checks that the schema is the service's own, complete, and migrated. Migrations from a newer release are allowed.
pub async fn check(database: &Database, migrations: &Migrations, tables: &[Table]) -> Result<(), StartupError> {
    let schema = database.schema().to_owned();
    let db = database.read().await?;
    let found: String = db.query_one(CURRENT_SCHEMA, &[]).await?.get("schema");
    if found != schema {
        return Err(StartupError::WrongSchema { expected: schema, found });
    }
    let required: Vec<&str> = FOUNDATION_TABLES.iter().chain(tables).map(|table| table.name).collect();
    let missing: Vec<String> = db.query(MISSING, &[&required]).await?.iter().map(|row| row.get("name")).collect();
    if !missing.is_empty() {
        return Err(StartupError::MissingTables { schema, tables: missing });
    }
    let applied: Vec<i32> = db.query(VERSIONS, &[]).await?.iter().map(|row| row.get("version")).collect();
    let versions: Vec<String> = migrations
        .list()
        .iter()
        .filter(|migration| !applied.contains(&migration.version))
        .map(|migration| format!("{:04}_{}", migration.version, migration.name))
        .collect();
    if !versions.is_empty() {
        return Err(StartupError::MissingMigrations { schema, versions });
    }
    Ok(())
}
