//! Connecting with TLS and through PgBouncer, and the server's connection limit.

use std::os::unix::fs::MetadataExt;
use std::path::PathBuf;
use std::process::{Child, Command};
use std::time::Duration;

use database::{Database, Login, PoolLimits};
use testkit::{Identity, PrivatePostgres, TestDatabase, connect, eventually, foundation_with, reserve_ports};
use tokio::net::TcpStream;
use tokio_postgres::config::Host;

const LIMIT: Duration = Duration::from_secs(10);

/// A temporary folder, deleted on drop.
struct Folder(PathBuf);

impl Folder {
    fn new() -> Folder {
        let path = std::env::temp_dir().join(format!("prost-connecting-{}", uuid::Uuid::new_v4().simple()));
        std::fs::create_dir(&path).expect("create a folder");
        Folder(path)
    }

    fn write(&self, name: &str, text: &str) -> String {
        let file = self.0.join(name);
        std::fs::write(&file, text).expect("write a file");
        file.display().to_string()
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        if let Err(error) = std::fs::remove_dir_all(&self.0) {
            eprintln!("cannot delete {}: {error}", self.0.display());
        }
    }
}

/// Returns whether the connection is encrypted, or why it failed.
async fn is_encrypted(url: &str) -> Result<bool, String> {
    let (client, driver) = database::connect(url).await.map_err(|error| database::Error::from(error).to_string())?;
    tokio::spawn(driver);
    Ok(client.query_one("SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()", &[]).await.expect("query").get(0))
}

#[tokio::test]
async fn each_sslmode_encrypts_and_verifies_what_it_promises() {
    let (postgres, identity, folder) = (PrivatePostgres::start().await, Identity::new(), Folder::new());
    let plain = postgres.url("postgres");
    assert_eq!(is_encrypted(&format!("{plain}?sslmode=prefer")).await, Ok(false));
    assert!(is_encrypted(&format!("{plain}?sslmode=require")).await.is_err());

    let url = postgres.encrypted_url("postgres", &identity).await.replace("sslmode=require", "");
    eventually(LIMIT, || async { is_encrypted(&url).await?.then_some(()).ok_or_else(|| "unencrypted".to_owned()) })
        .await;
    let (own, other) =
        (folder.write("own", &identity.certificate), folder.write("other", &Identity::new().certificate));
    // The certificate is for 127.0.0.1 only.
    let misnamed = format!("{}hostaddr=127.0.0.1&", url.replace("@127.0.0.1", "@localhost"));
    for (url, mode, root, refusal) in [
        (&url, "prefer", "", None),
        (&url, "disable", "", Some("no encryption")),
        (&url, "require", "", Some("UnknownIssuer")),
        (&url, "verify-ca", "", Some("UnknownIssuer")),
        (&url, "verify-ca", other.as_str(), Some("certificate")),
        (&url, "verify-full", own.as_str(), None),
        (&misnamed, "verify-ca", own.as_str(), None),
        (&misnamed, "require", own.as_str(), Some("not valid for name")),
        (&misnamed, "verify-full", own.as_str(), Some("not valid for name")),
    ] {
        let result = is_encrypted(&format!("{url}sslmode={mode}&sslrootcert={root}")).await;
        match refusal {
            None => assert_eq!(result, Ok(true), "{mode} {root}"),
            Some(text) => assert!(result.as_ref().is_err_and(|it| it.contains(text)), "{mode} {root}: {result:?}"),
        }
    }
    // `prefer` falls back if the handshake fails.
    assert_eq!(is_encrypted(&format!("{plain}?sslrootcert={other}")).await, Ok(false));
}

/// A PgBouncer in front of a test's database, stopped on drop.
struct PgBouncer {
    url: String,
    process: Child,
    _folder: Folder,
}

impl PgBouncer {
    async fn start(db: &TestDatabase, mode: &str, port: u16) -> PgBouncer {
        let config = database::parse_url(db.owner_url()).expect("a URL");
        let Host::Tcp(host) = &config.get_hosts()[0] else { panic!("the test server listens on TCP") };
        let (user, name) = (config.get_user().expect("a user"), config.get_dbname().expect("a database"));
        let password = String::from_utf8_lossy(config.get_password().expect("a password"));
        let folder = Folder::new();
        let settings = format!(
            "[databases]\nshop = host={host} port={} dbname={name} user={user} password={password}\n\
             [pgbouncer]\nlisten_addr = 127.0.0.1\nlisten_port = {port}\nunix_socket_dir =\n\
             auth_type = any\npool_mode = {mode}\n",
            config.get_ports()[0]
        );
        let path = format!("{}:/usr/sbin", std::env::var("PATH").unwrap_or_default());
        let mut command = Command::new("pgbouncer");
        // PgBouncer refuses to run as root.
        if folder.0.metadata().expect("the folder exists").uid() == 0 {
            command.args(["-u", "nobody"]);
        }
        command.env("PATH", path).arg(folder.write("pgbouncer.ini", &settings));
        let url = format!("postgres://{user}@127.0.0.1:{port}/shop");
        let bouncer = PgBouncer { url, process: command.spawn().expect("start pgbouncer"), _folder: folder };
        eventually(LIMIT, || async { TcpStream::connect(("127.0.0.1", port)).await.map_err(|it| it.to_string()) })
            .await;
        bouncer
    }
}

impl Drop for PgBouncer {
    fn drop(&mut self) {
        if let Err(error) = self.process.kill().and_then(|()| self.process.wait()) {
            eprintln!("cannot stop PgBouncer: {error}");
        }
    }
}

fn pool(url: &str, service: &str) -> Database {
    let limits = PoolLimits { warm: 0, ..PoolLimits::default() };
    Database::connect(&Login::of_service(url, service, service), &limits).expect("a URL")
}

#[tokio::test]
async fn pgbouncer_works_in_session_mode_and_is_refused_in_transaction_mode() {
    let db = TestDatabase::new(&[foundation_with("users", "users", ""), foundation_with("cart", "cart", "")]).await;
    let ports = reserve_ports();

    let session = PgBouncer::start(&db, "session", ports.start).await;
    let sql = "SELECT concat_ws(' ', current_user, current_schema(), current_setting('statement_timeout'))";
    for service in ["users", "cart"] {
        let database = pool(&session.url, service);
        let row = database.read().await.expect("connect").query_one(sql, &[]).await.expect("query");
        assert_eq!(row.get::<_, String>(0), format!("prost_{service} {service} 30s"));
        database.close();
    }

    let transaction = PgBouncer::start(&db, "transaction", ports.start + 1).await;
    let of_service = pool(&transaction.url, "users").read().await.err().expect("refused").to_string();
    let of_owner = is_encrypted(&transaction.url).await.expect_err("refused");
    for refusal in [of_service, of_owner] {
        assert!(refusal.contains("PgBouncer") && refusal.contains("pool_mode = session"), "{refusal}");
    }
}

#[tokio::test]
async fn the_connection_limit_excludes_reserved_slots() {
    let db = TestDatabase::new(&[foundation_with("users", "users", "")]).await;
    let sql = "SELECT current_setting('max_connections')::int";
    let most: i32 = connect(db.owner_url()).await.query_one(sql, &[]).await.expect("query").get(0);
    let slots = db.database("users", "users").server_slots().await.expect("query");
    assert_eq!(slots + 3, usize::try_from(most).expect("positive"));
}
