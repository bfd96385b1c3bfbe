//! Replacement of a database's schemas with those of a backup, inside one transaction and without superuser rights.

use std::io::{Cursor, Read};

use chrono::{DateTime, NaiveDate, Utc};
use database::lifecycle::{RENEW_RECORDS, REPLAY_EVENTS};
use database::migrate::{Migration, Migrations, Roles};
use futures_util::SinkExt;
use servers::Progress;
use tokio_postgres::Client;

use super::versions;
use crate::{
    backup::archive::{Archive, CHUNK, Schema, Table},
    backup::{TABLES, is_publisher, quoted, quoted_list},
    error::{Error, Result},
    terminal, wire,
};

/// Statements that empty a schema. Its privileges, its extensions and the table that records its roles stay.
const DROP_OBJECTS: &str = "SELECT format('DROP %s IF EXISTS %s CASCADE', o.type, o.identity)
    FROM pg_depend d, pg_identify_object(d.classid, d.objid, 0) o
    WHERE d.refclassid = 'pg_namespace'::regclass AND d.refobjid = to_regnamespace($1) AND d.deptype = 'n'
      AND o.type <> 'extension' AND o.name IS DISTINCT FROM 'schema_migrations'
      AND NOT EXISTS (SELECT FROM pg_depend e WHERE e.classid = d.classid AND e.objid = d.objid AND e.deptype = 'e')
    ORDER BY o.type <> 'table'";

/// Pairs of statements that suspend and restore a schema's foreign keys and triggers. Adding a key checks all rows.
const SUSPENSIONS: &str = "SELECT format('ALTER TABLE %s DROP CONSTRAINT %I', conrelid::regclass, conname),
           format('ALTER TABLE %s ADD CONSTRAINT %I %s', conrelid::regclass, conname, pg_get_constraintdef(oid))
    FROM pg_constraint WHERE connamespace = to_regnamespace($1) AND contype = 'f' AND conparentid = 0
    UNION ALL
    SELECT format('ALTER TABLE %s DISABLE TRIGGER %I', tgrelid::regclass, tgname),
           format('ALTER TABLE %s ENABLE TRIGGER %I', tgrelid::regclass, tgname)
    FROM pg_trigger t JOIN pg_class c ON c.oid = t.tgrelid
    WHERE c.relnamespace = to_regnamespace($1) AND NOT t.tgisinternal";

const RECORD_MIGRATION: &str =
    "INSERT INTO schema_migrations (version, name, checksum, duration_ms) VALUES ($1, $2, $3, 0)";
/// Never lowers a sequence, because a rollback would not raise it again.
const SET_SEQUENCE: &str =
    "SELECT setval(s, greatest($2::bigint, pg_sequence_last_value(s))) FROM to_regclass(quote_ident($1)) AS s";

/// Replaces `schemas` with the backup's in the client's open transaction, migrates them, and queues the events since
/// `replay_from` for publishing.
pub async fn replace(
    client: &Client,
    schemas: &[Migrations],
    archive: &mut Archive,
    replay_from: DateTime<Utc>,
    progress: &Progress,
) -> Result<()> {
    let roles = Roles::of(client).await?;
    for migrations in schemas {
        let (service, schema) = (migrations.service(), migrations.schema());
        progress.step(format!("restoring {service}"));
        let saved = versions::saved(&archive.manifest, migrations)?.clone();
        client.batch_execute(&format!("SET LOCAL search_path = {schema}")).await?;
        let (earlier, later) = migrations.list().split_at(saved.migrations.len());
        // Rebuilding takes thousands of locks, which a small server may not have.
        if !fits(client, schema, &saved).await? {
            for row in client.query(DROP_OBJECTS, &[&schema]).await? {
                client.batch_execute(row.get(0)).await?;
            }
            client.batch_execute("DELETE FROM schema_migrations").await?;
            apply(client, &roles, earlier).await?;
        }
        fill(client, migrations, &saved, archive).await?;
        apply(client, &roles, later).await?;
        if is_publisher(migrations) {
            client.execute(REPLAY_EVENTS, &[&replay_from]).await?;
        }
        if schema == "messaging" {
            // The replay replaces the messages of the old broker.
            messaging::switch::forget_broker(client).await.map_err(|error| wire::Error::Transport(error.into()))?;
        } else {
            client.execute(RENEW_RECORDS, &[&replay_from]).await?;
        }
        for row in client.query(TABLES, &[&schema]).await? {
            client.batch_execute(&format!("ANALYZE {}", quoted(row.get(0)))).await?;
        }
    }
    Ok(())
}

/// Whether the schema already has the backup's migrations, tables and columns.
async fn fits(client: &Client, schema: &str, saved: &Schema) -> Result<bool> {
    let applied = client.query("SELECT checksum FROM schema_migrations ORDER BY version", &[]).await?;
    let applied: Vec<String> = applied.iter().map(|row| row.get(0)).collect();
    let tables = client.query(TABLES, &[&schema]).await?;
    let tables = tables.iter().map(|row| (row.get::<_, String>(0), row.get::<_, Vec<String>>(1)));
    let wanted = saved.tables.iter().map(|table| (table.name.clone(), table.columns.clone()));
    Ok(applied == saved.migrations && tables.eq(wanted))
}

/// Applies migrations in the open transaction. A deploy would commit each one.
async fn apply(client: &Client, roles: &Roles, migrations: &[Migration]) -> Result<()> {
    for migration in migrations {
        client.batch_execute(&roles.substitute(&migration.up)).await?;
        client.execute(RECORD_MIGRATION, &[&migration.version, &migration.name, &migration.checksum]).await?;
    }
    Ok(())
}

async fn fill(client: &Client, migrations: &Migrations, saved: &Schema, archive: &mut Archive) -> Result<()> {
    let (service, schema) = (migrations.service(), migrations.schema());
    let suspensions = client.query(SUSPENSIONS, &[&schema]).await?;
    for row in &suspensions {
        client.batch_execute(row.get(0)).await?;
    }
    let known: Vec<String> = client.query(TABLES, &[&schema]).await?.iter().map(|row| row.get(0)).collect();
    if let Some(missing) = known.iter().find(|name| saved.tables.iter().all(|table| table.name != **name)) {
        return Err(Error::failed(format!("the backup lacks the table {missing} of {service}"), "Use another backup"));
    }
    // A new schema has rows too: migrations insert some.
    client.batch_execute(&format!("TRUNCATE {}", quoted_list(&known))).await?;
    for day in &saved.event_days {
        client.batch_execute(&create_partition(*day)).await?;
    }
    for table in &saved.tables {
        if known.contains(&table.name) {
            copy(client, service, table, archive).await?;
        } else {
            let name = &table.name;
            terminal::print_stderr(&format!("warning: {schema}.{name} is not a table of Prost, and is not restored"));
        }
    }
    for row in &suspensions {
        client.batch_execute(row.get(1)).await?;
    }
    for (sequence, value) in &saved.sequences {
        client.execute(SET_SEQUENCE, &[sequence, value]).await?;
    }
    Ok(())
}

fn create_partition(day: NaiveDate) -> String {
    format!(
        "CREATE TABLE IF NOT EXISTS events_{} PARTITION OF events FOR VALUES FROM ('{day}') TO ('{day} 24:00')",
        day.format("%Y%m%d")
    )
}

async fn copy(client: &Client, service: &str, table: &Table, archive: &mut Archive) -> Result<()> {
    let unreadable = || Error::system("reading the backup");
    let name = quoted(&table.name);
    let statement = format!("COPY {name} ({}) FROM STDIN", quoted_list(&table.columns));
    let mut sink = Box::pin(client.copy_in::<str, Cursor<Vec<u8>>>(&statement).await?);
    let mut rows = archive.rows(service, &table.name).map_err(unreadable())?;
    loop {
        let mut chunk = Vec::with_capacity(CHUNK);
        if rows.by_ref().take(CHUNK as u64).read_to_end(&mut chunk).map_err(unreadable())? == 0 {
            break;
        }
        sink.send(Cursor::new(chunk)).await?;
    }
    let loaded = sink.as_mut().finish().await?;
    if loaded != table.rows {
        let cause = format!("{} of {service} has {loaded} rows instead of {}", table.name, table.rows);
        return Err(Error::failed(cause, "Use another backup"));
    }
    Ok(())
}
