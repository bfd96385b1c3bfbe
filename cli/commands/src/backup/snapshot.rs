//! Reads a running shop's tables into an archive.
//!
//! Does not use `pg_dump`, which must match the server's version, and whose output names the shop's roles. See ADR 49.

use std::collections::BTreeMap;
use std::path::Path;

use chrono::{DateTime, Utc};
use database::migrate::Migrations;
use events::topology::Exchange;
use futures_util::TryStreamExt;
use servers::Progress;
use service::Env;
use tokio_postgres::Client;
use tokio_postgres::error::SqlState;

use super::archive::{CHUNK, FORMAT, Manifest, Schema, Table, Writer, fingerprint};
use super::continuous::wal;
use super::images::Row;
use super::partial::Partial;
use super::{Backup, images};
use crate::{
    error::{Error, Result},
    service_name::ServiceName,
    wire::{self, Messages, Settings, ShopDatabase},
};

/// The `application_name` of a running backup. A restore would empty the tables under its snapshot, so it looks for this.
pub const APPLICATION: &str = "prost-backup";

/// Settings for a long transaction whose `COPY` text means the same on every server.
pub const COPY_SETTINGS: &str = "SET LOCAL statement_timeout = 0; SET LOCAL idle_in_transaction_session_timeout = 0;
    SET LOCAL DateStyle = 'ISO, YMD'; SET LOCAL IntervalStyle = postgres; SET LOCAL extra_float_digits = 3;
    SET LOCAL TimeZone = 'UTC'; SET LOCAL client_min_messages = warning";

/// A schema's tables with their stored columns. A partition's rows count as its parent's.
pub const TABLES: &str = "SELECT c.relname::text, array_agg(a.attname::text ORDER BY a.attnum)
    FROM pg_class c JOIN pg_attribute a ON a.attrelid = c.oid
    WHERE c.relnamespace = to_regnamespace($1) AND c.relkind IN ('r', 'p') AND NOT c.relispartition
      AND c.relname <> 'schema_migrations' AND a.attnum > 0 AND NOT a.attisdropped AND a.attgenerated = ''
      AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e')
    GROUP BY c.relname ORDER BY c.relname";
const EVENT_DAYS: &str = "SELECT to_date(right(relname, 8), 'YYYYMMDD') FROM pg_class
    WHERE relnamespace = to_regnamespace($1) AND relkind = 'r' AND relispartition AND relname ~ '^events_[0-9]{8}$'
    ORDER BY 1";
const SEQUENCES: &str =
    "SELECT sequencename::text, last_value FROM pg_sequences WHERE schemaname::text = $1 AND last_value IS NOT NULL";

/// Attempts to pause the publishers.
const PAUSE_ATTEMPTS: u32 = 5;

/// Writes the plain archive to a temporary file in `staging`.
pub(super) async fn write(backup: &Backup<'_>, staging: &Path, progress: &Progress) -> Result<(Manifest, Partial)> {
    let Backup { settings, folder, recipients, .. } = *backup;
    let unwritable = || Error::system(format!("writing to {}", staging.display()));
    let mut writer = Writer::new(Partial::create(staging).map_err(unwritable())?);
    let mut databases = wire::databases(settings).await?;
    // A database that only consumes goes first, so that it is never ahead of the others. Restore replays the rest.
    databases.sort_by_key(|database| database.schemas.iter().any(is_publisher));
    let mut clients = Vec::new();
    for database in &databases {
        let client = wire::connect(&database.url).await?;
        client.batch_execute(&format!("SET application_name = '{APPLICATION}'")).await?;
        for migrations in &database.schemas {
            if !is_migrated(&client, migrations).await? {
                let cause = format!("the database has no tables of {}", migrations.service());
                return Err(Error::failed(cause, "Check --data-dir, DATABASE_URL and each <SERVICE>_DATABASE_URL"));
            }
        }
        clients.push(client);
    }
    let names_broker = ServiceName::ALL.into_iter().any(|name| matches!(settings.messages(name), Messages::Rabbit(_)));
    let used_broker = names_broker || wire::is_broker_used(settings).await?;

    progress.step("taking a snapshot");
    let pause = pause_publishers(&databases).await?;
    let mut taken_at = DateTime::<Utc>::MAX_UTC;
    for client in &clients {
        client.batch_execute(&format!("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; {COPY_SETTINGS}")).await?;
        taken_at = taken_at.min(client.query_one("SELECT now()", &[]).await?.get(0));
    }
    for client in pause {
        client.batch_execute("ROLLBACK").await?;
    }
    for (database, client) in databases.iter().zip(&clients) {
        for migrations in &database.schemas {
            lock_tables(client, migrations.schema()).await?;
        }
    }

    let (mut schemas, mut lost_images) = (BTreeMap::new(), Vec::new());
    for (database, client) in databases.iter().zip(&clients) {
        let shop = if wire::is_shared(client).await? { wire::shop_name(settings)? } else { None };
        for migrations in &database.schemas {
            progress.step(format!("backing up {}", migrations.service()));
            schemas.insert(
                migrations.service().to_owned(),
                dump(settings, client, migrations, shop.as_deref(), &mut writer, &mut lost_images).await?,
            );
        }
        client.batch_execute("COMMIT").await?;
    }
    let jwt_secret = match folder {
        Some(folder) => Some(folder.jwt_secret()?),
        None => recipients.and_then(|_| Env::process().get("JWT_SECRET")),
    };
    let secrets_keys = recipients.map(|_| settings.keyring().export());
    let slot = match folder.and(clients.first()) {
        Some(client) => wal::slot(client).await?,
        None => None,
    };
    let manifest = Manifest {
        format: FORMAT,
        prost: env!("CARGO_PKG_VERSION").to_owned(),
        taken_at,
        used_broker,
        without_demo: match folder {
            Some(folder) => folder.is_without_demo(),
            None => !settings.is_demo()?,
        },
        has_jwt_secret: jwt_secret.is_some(),
        jwt_secret_fingerprint: match jwt_secret {
            Some(_) => None,
            None => Env::process().get("JWT_SECRET").as_deref().map(fingerprint),
        },
        schemas,
        lost_images,
        continued_in: slot.map(|slot| slot.chain.file),
    };
    let file = writer.finish(&manifest, jwt_secret.as_deref(), secrets_keys.as_deref()).map_err(unwritable())?;
    Ok((manifest, file))
}

/// Whether the service publishes events.
pub fn is_publisher(migrations: &Migrations) -> bool {
    Exchange::ALL.iter().any(|exchange| exchange.publisher() == migrations.service())
}

/// Whether the schema has been set up by a deploy.
pub async fn is_migrated(client: &Client, migrations: &Migrations) -> Result<bool> {
    let table = format!("{}.schema_migrations", migrations.schema());
    Ok(client.query_one("SELECT to_regclass($1) IS NOT NULL", &[&table]).await?.get(0))
}

/// Quotes an SQL identifier.
pub fn quoted(name: &str) -> String {
    format!("\"{}\"", name.replace('"', "\"\""))
}

/// Quotes a list of SQL identifiers.
pub fn quoted_list(names: &[String]) -> String {
    names.iter().map(|name| quoted(name)).collect::<Vec<_>>().join(", ")
}

/// Blocks new events while the returned transactions are open, if the publishers have several databases. Snapshots
/// taken meanwhile contain no effect of an event without the event itself.
async fn pause_publishers(databases: &[ShopDatabase]) -> Result<Vec<Client>> {
    let publishers: Vec<_> = databases.iter().filter(|database| database.schemas.iter().any(is_publisher)).collect();
    if publishers.len() < 2 {
        return Ok(Vec::new());
    }
    let (mut clients, mut locks) = (Vec::new(), Vec::new());
    for database in publishers {
        let schemas = database.schemas.iter().filter(|migrations| is_publisher(migrations));
        let logs: Vec<String> = schemas.map(|migrations| format!("ONLY {}.events", migrations.schema())).collect();
        locks.push(format!("BEGIN; SET LOCAL lock_timeout = '1s'; LOCK {} IN SHARE MODE", logs.join(", ")));
        clients.push(wire::connect(&database.url).await?);
    }
    for _ in 0..PAUSE_ATTEMPTS {
        let mut locked = Ok(());
        for (client, lock) in clients.iter().zip(&locks) {
            if locked.is_ok() {
                locked = client.batch_execute(lock).await;
            }
        }
        match locked {
            Ok(()) => return Ok(clients),
            Err(error) if error.code() == Some(&SqlState::LOCK_NOT_AVAILABLE) => {}
            Err(error) => return Err(error.into()),
        }
        for client in &clients {
            client.batch_execute("ROLLBACK").await?;
        }
        tokio::time::sleep(std::time::Duration::from_secs(1)).await;
    }
    Err(Error::failed("a long transaction prevents a snapshot of all databases", "Try again when it has ended"))
}

/// Keeps migrations and the removal of partitions from changing the tables, which a snapshot alone does not.
async fn lock_tables(client: &Client, schema: &str) -> Result<()> {
    let mut tables = vec![format!("{schema}.schema_migrations")];
    tables.extend(client.query(TABLES, &[&schema]).await?.iter().map(|row| format!("{schema}.{}", quoted(row.get(0)))));
    Ok(client.batch_execute(&format!("LOCK {} IN ACCESS SHARE MODE", tables.join(", "))).await?)
}

/// `shop` is the shop's name if others share the database. Their webhooks are left out.
async fn dump(
    settings: &Settings,
    client: &Client,
    migrations: &Migrations,
    shop: Option<&str>,
    writer: &mut Writer,
    lost_images: &mut Vec<String>,
) -> Result<Schema> {
    let (service, schema) = (migrations.service(), migrations.schema());
    let unwritable = || Error::system("writing the backup");
    let mut tables = Vec::new();
    let mut listed = client.query(TABLES, &[&schema]).await?;
    // Images go first, because the rows that refer to a lost one are left out too.
    listed.sort_by_key(|row| row.get::<_, &str>(0) != products::lifecycle::IMAGES);
    for row in listed {
        let (name, columns): (String, Vec<String>) = (row.get(0), row.get(1));
        writer.start_table(service, &name).map_err(unwritable())?;
        let own = match (service, shop) {
            (products::SERVICE, _) => products::lifecycle::backup_filter(&name, &columns, lost_images),
            (_, Some(shop)) => webhooks::lifecycle::backup_filter(&name, &columns, shop).unwrap_or_default(),
            _ => String::new(),
        };
        let copy = format!("COPY (SELECT {} FROM {schema}.{}{own}) TO STDOUT", quoted_list(&columns), quoted(&name));
        let bucket = settings.tunables.image_bucket.as_ref();
        let mut stream = images::inline(client.copy_out(copy.as_str()).await?, bucket, service, &name, &columns);
        let (mut buffer, mut rows) = (Vec::new(), 0);
        // The server sends one message per row.
        while let Some(row) = stream.try_next().await? {
            match row {
                Row::Line(line) => {
                    rows += 1;
                    buffer.extend_from_slice(&line);
                }
                Row::LostImage(file) => lost_images.push(file),
            }
            if buffer.len() >= CHUNK {
                writer.append(&buffer).map_err(unwritable())?;
                buffer.clear();
            }
        }
        writer.append(&buffer).map_err(unwritable())?;
        tables.push(Table { name, columns, rows, sha256: writer.sha256() });
    }
    tables.sort_by(|one, other| one.name.cmp(&other.name));
    let applied = format!("SELECT checksum FROM {schema}.schema_migrations ORDER BY version");
    Ok(Schema {
        migrations: client.query(applied.as_str(), &[]).await?.iter().map(|row| row.get(0)).collect(),
        event_days: client.query(EVENT_DAYS, &[&schema]).await?.iter().map(|row| row.get(0)).collect(),
        sequences: client.query(SEQUENCES, &[&schema]).await?.iter().map(|row| (row.get(0), row.get(1))).collect(),
        tables,
    })
}
