//! Servers shared by all test processes.

use std::path::PathBuf;

use servers::{PostgresServer, Progress, RabbitServer, RedisServer, Server};
use tokio_postgres::{Client, NoTls};

use crate::connect;

/// Name of the superuser in test clusters.
pub(crate) const OWNER: &str = "owner";

/// Returns the parent folder of the shared servers' `postgres/`, `rabbitmq/` and `redis/` folders.
pub fn shared_folder() -> PathBuf {
    match std::env::var_os("TESTKIT_DIR") {
        Some(folder) => PathBuf::from(folder),
        None => PathBuf::from(concat!(env!("CARGO_MANIFEST_DIR"), "/../../target/testkit")),
    }
}

pub(crate) fn progress() -> Progress {
    Progress::new(|step| eprintln!("testkit: {step}"))
}

/// Connects to the maintenance database of the shared PostgreSQL server as its owner, and also returns that URL.
///
/// `fsync` is off: tests kill processes but never the machine, so the page cache survives.
pub(crate) async fn maintenance() -> (Client, String) {
    if let Ok(url) = std::env::var("TESTKIT_DATABASE_URL") {
        return (connect(&url).await, url);
    }
    let server = postgres();
    // Cheaper than `start`, which searches for binaries and takes the folder's lock.
    if server.is_alive()
        && let Ok(url) = server.url("postgres")
        && let Ok((client, connection)) = tokio_postgres::connect(&url, NoTls).await
    {
        tokio::spawn(connection);
        return (client, url);
    }
    start(&server).await;
    let url = server.url("postgres").expect("a started server has a URL");
    (connect(&url).await, url)
}

/// The shared RabbitMQ node.
pub(crate) async fn rabbit() -> RabbitServer {
    let server = RabbitServer::new(shared_folder().join("rabbitmq"));
    start(&server).await;
    server
}

/// Returns the URL of the shared Redis. All tests share its keyspace, so use a random key prefix.
pub async fn redis_url() -> String {
    if let Ok(url) = std::env::var("TESTKIT_REDIS_URL") {
        return url;
    }
    let server = RedisServer::new(shared_folder().join("redis"));
    start(&server).await;
    server.url().expect("a started server has a URL")
}

/// Stops the shared servers, if they run.
pub async fn stop_shared_servers() -> servers::Result<()> {
    let folder = shared_folder();
    let progress = progress();
    postgres().stop(&progress).await?;
    RabbitServer::new(folder.join("rabbitmq")).stop(&progress).await?;
    RedisServer::new(folder.join("redis")).stop(&progress).await?;
    Ok(())
}

fn postgres() -> PostgresServer {
    PostgresServer::new(shared_folder().join("postgres"), OWNER)
        .with_md5_superuser()
        .setting("fsync", "off")
        .setting("full_page_writes", "off")
        .setting("max_connections", "600")
        // Creating or dropping a database scans all buffers.
        .setting("shared_buffers", "128MB")
        // Each round starts a worker for every database, including the many templates.
        .setting("autovacuum_naptime", "30s")
        // Creating or dropping a database waits for every backend, including those stuck in login behind other tests'
        // stalled proxies. The default timeout is a minute.
        .setting("authentication_timeout", "5s")
}

async fn start(server: &dyn Server) {
    if let Err(error) = server.start(&progress()).await {
        panic!("testkit cannot start {}: {error}", server.name());
    }
}
