//! Per-test PostgreSQL database.

use std::time::Duration;

use database::migrate::{Migration, Migrations};
use database::{Database, Login, PoolLimits, Transaction};
use events::Draft;
use include_dir::Dir;
use messaging::{Transport, Wakes};
use tokio::sync::Mutex;
use tokio_postgres::{Client, NoTls};
use uuid::Uuid;

use crate::observer::Observer;
use crate::{FaultProxy, publish_to_postgres, reuse, shared, template};

/// A database that is dropped or reused when its test ends. After a failure it is kept for an hour, for inspection.
pub struct TestDatabase {
    name: String,
    maintenance_url: String,
    url: String,
    wakes: Wakes,
    observer: Mutex<Option<Observer>>,
    is_reused: bool,
    /// The connection that reset it, for the first call of [`TestDatabase::owner`].
    first_owner: Mutex<Option<Client>>,
}

impl TestDatabase {
    /// Creates a database with these schemas, their roles, and the Postgres transport with its queues declared.
    ///
    /// ```ignore
    /// let db = TestDatabase::new(&[products::migrations()?]).await;
    /// let database = db.database("products", "catalog");
    /// ```
    pub async fn new(deploy: &[Migrations]) -> TestDatabase {
        let (maintenance, maintenance_url) = shared::maintenance().await;
        TestDatabase::with_queues(&maintenance, &maintenance_url, deploy).await
    }

    /// As [`TestDatabase::new`], but takes the database of a finished test if that changed only rows, and resets them.
    pub async fn reused(deploy: &[Migrations]) -> TestDatabase {
        let (maintenance, url) = shared::maintenance().await;
        let template = template::template(&maintenance, &url, &with_messaging(deploy)).await;
        let suffix = &template[template.len() - 17..];
        let (mut database, owner) = match reuse::take(&maintenance, &url, suffix).await {
            Some((name, owner)) => (TestDatabase::named(name, url), owner),
            None => {
                let database = TestDatabase::copy(&maintenance, url, &template, suffix).await;
                let owner = reuse::offer(&maintenance, &database.url, &database.name).await;
                (database, owner)
            }
        };
        // The lock must outlast the test's tasks, which could still write. Its connection ends with their runtime.
        std::mem::forget(maintenance);
        (database.is_reused, database.first_owner) = (true, Mutex::new(Some(owner)));
        database
    }

    /// Creates a database without any schema, for tests of migrations.
    pub async fn empty() -> TestDatabase {
        let (maintenance, maintenance_url) = shared::maintenance().await;
        TestDatabase::copy(&maintenance, maintenance_url, "template0", "").await
    }

    /// As [`TestDatabase::new`], on the server of this maintenance database.
    pub(crate) async fn on(maintenance_url: &str, deploy: &[Migrations]) -> TestDatabase {
        TestDatabase::with_queues(&connect(maintenance_url).await, maintenance_url, deploy).await
    }

    async fn with_queues(maintenance: &Client, maintenance_url: &str, deploy: &[Migrations]) -> TestDatabase {
        TestDatabase::with_only(maintenance, maintenance_url, &with_messaging(deploy)).await
    }

    /// Creates a second database on the same server, with only these schemas and no queues.
    pub async fn sibling(&self, deploy: &[Migrations]) -> TestDatabase {
        TestDatabase::with_only(&connect(&self.maintenance_url).await, &self.maintenance_url, deploy).await
    }

    async fn with_only(maintenance: &Client, maintenance_url: &str, deploy: &[Migrations]) -> TestDatabase {
        let template = template::template(maintenance, maintenance_url, deploy).await;
        TestDatabase::copy(maintenance, maintenance_url.to_owned(), &template, "").await
    }

    async fn copy(maintenance: &Client, maintenance_url: String, template: &str, suffix: &str) -> TestDatabase {
        let name = format!("test_{}{suffix}", Uuid::now_v7().simple());
        let create = format!("CREATE DATABASE {name} TEMPLATE {template} STRATEGY FILE_COPY");
        maintenance.batch_execute(&create).await.unwrap_or_else(|error| panic!("{create}: {error}"));
        TestDatabase::named(name, maintenance_url)
    }

    fn named(name: String, maintenance_url: String) -> TestDatabase {
        let url = with_database(&maintenance_url, &name);
        TestDatabase {
            name,
            maintenance_url,
            url,
            wakes: Wakes::new(),
            observer: Mutex::default(),
            is_reused: false,
            first_owner: Mutex::default(),
        }
    }

    /// Returns the owner's connection URL.
    pub fn owner_url(&self) -> &str {
        &self.url
    }

    /// Connects as the owner, to inspect or modify data directly. Each call starts a server process, so keep the client.
    pub async fn owner(&self) -> Client {
        let first = self.first_owner.lock().await.take();
        match first {
            Some(owner) => owner,
            None => connect(&self.url).await,
        }
    }

    /// Inserts each event into the queues that are bound to it, without waking their consumers.
    pub async fn enqueue(&self, drafts: impl IntoIterator<Item = &Draft>) {
        let observer = self.take_observer().await;
        for draft in drafts {
            let body = serde_json::to_string(&draft.envelope).expect("an envelope serialises");
            publish_to_postgres(&observer.client, draft.exchange.name(), draft.routing_key, &body).await;
        }
        self.keep_observer(observer).await;
    }

    /// Returns the observer from [`TestDatabase::keep_observer`] if its connection still works, or a new one.
    pub(crate) async fn take_observer(&self) -> Observer {
        let kept = self.observer.lock().await.take();
        match kept {
            Some(observer) if observer.client.batch_execute("SELECT 1").await.is_ok() => observer,
            _ => Observer::new(self.owner().await).await,
        }
    }

    pub(crate) async fn keep_observer(&self, observer: Observer) {
        *self.observer.lock().await = Some(observer);
    }

    /// Creates a pool with a service's role and schema: at most 8 connections, none kept warm.
    pub fn database(&self, service: &str, schema: &str) -> Database {
        self.database_with(service, schema, &test_limits())
    }

    /// As [`TestDatabase::database`], with limits of the test's choice.
    pub fn database_with(&self, service: &str, schema: &str, limits: &PoolLimits) -> Database {
        Database::connect(&Login::of_service(&self.url, service, schema), limits).expect("a well-formed URL")
    }

    /// As [`TestDatabase::database`], through a proxy in front of the server ([`FaultProxy::of_url`]).
    pub fn database_through(&self, proxy: &FaultProxy, service: &str, schema: &str) -> Database {
        let login = Login::of_service(&proxy.rewrite(&self.url), service, schema);
        Database::connect(&login, &test_limits()).expect("a well-formed URL")
    }

    /// Creates the Postgres transport for the service that owns this pool. All transports of one `TestDatabase` notify
    /// each other in memory, as they do within one process.
    pub fn transport(&self, database: &Database) -> Transport {
        Transport::postgres(database.clone(), self.wakes.clone())
    }
}

impl Drop for TestDatabase {
    fn drop(&mut self) {
        let sql = if std::thread::panicking() {
            eprintln!("testkit: the database is kept for an hour: {}", self.url);
            format!("COMMENT ON DATABASE {} IS NULL", self.name)
        } else if self.is_reused {
            return;
        } else {
            format!("DROP DATABASE {} WITH (FORCE)", self.name)
        };
        let url = self.maintenance_url.clone();
        let dropping = std::thread::spawn(move || {
            let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
            runtime.block_on(async {
                let (client, connection) = tokio_postgres::connect(&url, NoTls).await?;
                tokio::spawn(connection);
                client.batch_execute(&sql).await
            })?;
            Ok::<(), Box<dyn std::error::Error + Send + Sync>>(())
        });
        match dropping.join() {
            Ok(Ok(())) => {}
            // The sweep of a later test drops it.
            Ok(Err(error)) => eprintln!("testkit: {} is left for the sweep: {error}", self.name),
            Err(_) => eprintln!("testkit: {} is left for the sweep", self.name),
        }
    }
}

fn with_messaging(deploy: &[Migrations]) -> Vec<Migrations> {
    let mut deploy = deploy.to_vec();
    if deploy.iter().all(|migrations| migrations.schema() != "messaging") {
        deploy.push(messaging::migrations().expect("messaging's migrations are well-formed"));
    }
    deploy
}

/// Migrations that every service applies on top of the foundation schema.
const EVERYWHERE: &str = concat!(
    include_str!("../../../services/orders/migrations/0003_operator_acts.up.sql"),
    include_str!("../../../services/orders/migrations/0005_traces.up.sql"),
    include_str!("../../../services/cart/migrations/0007_acts_of_sagas.up.sql")
);
const NOWHERE: &str = concat!(
    include_str!("../../../services/cart/migrations/0007_acts_of_sagas.down.sql"),
    include_str!("../../../services/orders/migrations/0005_traces.down.sql"),
    include_str!("../../../services/orders/migrations/0003_operator_acts.down.sql")
);

/// Returns migrations for the tables common to all services, followed by the SQL in `tables`.
pub fn foundation_with(service: &str, schema: &str, tables: &str) -> Migrations {
    let foundation =
        Migrations::of_service(service, schema, &Dir::new("", &[])).expect("the foundation is well-formed");
    let mut list: Vec<Migration> = foundation
        .list()
        .iter()
        .map(|first| {
            let (up, down) = (format!("{}{EVERYWHERE}", first.up), format!("{NOWHERE}{}", first.down));
            Migration::new(first.version, &first.name, &up, &down)
        })
        .collect();
    if !tables.is_empty() {
        list.push(Migration::new(2, "tables", tables, "SELECT 'a test never goes down from here'"));
    }
    Migrations::checked(service, schema, list).expect("numbered without gaps")
}

fn test_limits() -> PoolLimits {
    PoolLimits {
        max: 8,
        warm: 0,
        wait: Duration::from_secs(10),
        failover_wait: Duration::ZERO,
        ..PoolLimits::default()
    }
}

/// Connects, and runs the connection in the background.
pub async fn connect(url: &str) -> Client {
    let (client, connection) =
        tokio_postgres::connect(url, NoTls).await.unwrap_or_else(|error| panic!("connect to {url}: {error}"));
    tokio::spawn(connection);
    client
}

/// Replaces the database name in a connection URL.
pub(crate) fn with_database(url: &str, database: &str) -> String {
    let (base, query) = url.split_once('?').map_or((url, None), |(base, query)| (base, Some(query)));
    let host_end = base.find("://").map_or(0, |at| at + 3);
    let path = base[host_end..].find('/').map_or(base.len(), |at| host_end + at);
    let query = query.map(|query| format!("?{query}")).unwrap_or_default();
    format!("{}/{database}{query}", &base[..path])
}

/// Column added to every table before statements are prepared, to detect `SELECT *`.
const ADDED: &str = "added_by_the_next_release";

/// Prepares every statement against the real schema with the service's role. Panics listing those that fail, and those
/// that return all columns of a table: PostgreSQL rejects such prepared statements once a migration adds a column.
///
/// ```ignore
/// prepare_all(&db.database("products", "catalog"), &products::statements()).await;
/// ```
pub async fn prepare_all(database: &Database, statements: &[(&str, &str)]) {
    assert!(!statements.is_empty(), "no statements given");
    let db = database.write_autocommit().await.expect("connect");
    add_a_column_everywhere(&db).await;
    let mut failures = Vec::new();
    for &(name, sql) in statements {
        match db.prepare(sql).await {
            Ok(statement) if statement.columns().iter().any(|column| column.name() == ADDED) => {
                failures.push(format!("{name}: returns every column of a table; name those that are read"));
            }
            Ok(_) => {}
            Err(error) => failures.push(format!("{name}: {error}")),
        }
    }
    assert!(failures.is_empty(), "statements that do not fit the schema:\n{}", failures.join("\n"));
}

/// Alters one table at a time, because a running service may lock them in a different order.
async fn add_a_column_everywhere(tx: &Transaction) {
    let tables = "SELECT oid::regclass::text AS name FROM pg_class
        WHERE relnamespace = current_schema()::regnamespace AND relkind IN ('r', 'p') AND NOT relispartition";
    let role: String = tx.query_one("SELECT quote_ident(current_user)", &[]).await.expect("read the role").get(0);
    for table in tx.query(tables, &[]).await.expect("list the tables") {
        let table: String = table.get("name");
        // The session is logged in as the owner and has only assumed the service's role, which the pool expects.
        let add =
            format!("SET ROLE NONE; ALTER TABLE {table} ADD COLUMN IF NOT EXISTS {ADDED} integer; SET ROLE {role}");
        tx.batch_execute(&add).await.expect("add a column");
    }
}

#[cfg(test)]
mod tests {
    use super::with_database;

    #[test]
    fn only_the_database_changes() {
        assert_eq!(with_database("postgres://o:p@h:1/postgres", "t"), "postgres://o:p@h:1/t");
        assert_eq!(with_database("postgres://o:p@h:1", "t"), "postgres://o:p@h:1/t");
        assert_eq!(with_database("postgres://o:p@h:1/a?sslmode=disable", "t"), "postgres://o:p@h:1/t?sslmode=disable");
    }
}
