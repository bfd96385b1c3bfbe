//! Deployment: `prost` processes on servers that a scenario provides, set up with `prost migrate up` as an operator would.

use std::collections::BTreeMap;
use std::env;
use std::process::Stdio;
use std::time::Duration;

use database::{Database, Login, PoolLimits};
use messaging::{Declares, RabbitConfig, Transport, Wakes};
use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;
use testkit::{PrivatePostgres, connect, eventually, reserve_ports};
use tokio::process::{Child, Command};

use crate::support::shop::{JWT_SECRET, SERVICES, current_binary, is_ready};
use crate::support::{Client, oracle};

/// Database of the five services and of the PostgreSQL transport.
pub const MAIN: &str = "shop";
/// Database of analytics.
pub const ANALYTICS: &str = "shop_analytics";

/// Time for interrupted orders to end and for the queues to empty.
const SETTLING_LIMIT: Duration = Duration::from_secs(120);

/// A shop's settings and processes. Dropping it kills the processes, so declare it after its servers.
pub struct Deployment {
    /// The binary for commands and processes that start from now on.
    pub binary: String,
    environment: BTreeMap<String, String>,
    processes: BTreeMap<String, Child>,
}

/// Creates an empty database, and returns its owner's URL.
pub async fn create_database(server: &PrivatePostgres, name: &str) -> String {
    let owner = connect(&server.url("postgres")).await;
    owner.batch_execute(&format!("CREATE DATABASE {name}")).await.expect("create a database");
    server.url(name)
}

impl Deployment {
    /// Creates empty databases on this server. Messages go through PostgreSQL unless `AMQP_URL` is set later.
    pub async fn on(server: &PrivatePostgres) -> Deployment {
        let mut shop =
            Deployment { binary: current_binary(), environment: BTreeMap::new(), processes: BTreeMap::new() };
        shop.set("DATABASE_URL", &create_database(server, MAIN).await);
        shop.set("ANALYTICS_DATABASE_URL", &create_database(server, ANALYTICS).await);
        shop.set("JWT_SECRET", JWT_SECRET);
        shop.set("DATABASE_POOL_MAX", "8");
        shop.set("DATABASE_POOL_WARM", "1");
        shop.set("RUST_LOG", &env::var("SHOP_LOG").unwrap_or_else(|_| "off".to_owned()));
        for (service, port) in SERVICES.iter().zip(reserve_ports()) {
            shop.set(&format!("{}_PORT", service.to_uppercase()), &port.to_string());
        }
        shop
    }

    /// Sets a variable for commands and processes that start from now on.
    pub fn set(&mut self, variable: &str, value: &str) {
        self.environment.insert(variable.to_owned(), value.to_owned());
    }

    /// Returns the port at which a service is called.
    pub fn port(&self, service: &str) -> u16 {
        self.environment[&format!("{}_PORT", service.to_uppercase())].parse().expect("a port")
    }

    pub fn client(&self) -> Client {
        Client::new(format!("http://127.0.0.1:{}", self.port("gateway")))
    }

    fn command(&self, arguments: &[&str]) -> Command {
        let mut command = Command::new(&self.binary);
        let inherited = env::vars_os().filter(|(name, _)| name == "PATH" || name == "HOME");
        command.args(arguments).env_clear().envs(inherited).envs(&self.environment);
        command.stdin(Stdio::null()).kill_on_drop(true);
        command
    }

    pub async fn migrate(&self) {
        let output = self.command(&["migrate", "up"]).output().await.expect("run prost");
        assert!(output.status.success(), "prost migrate up: {}", String::from_utf8_lossy(&output.stderr));
    }

    /// Migrates, starts one process per service, and waits until all are ready.
    pub async fn open(&mut self) {
        self.open_as(&SERVICES).await;
    }

    /// Like [`Deployment::open`], with a process for each of these arguments of `prost serve`.
    pub async fn open_as(&mut self, processes: &[&str]) {
        self.migrate().await;
        for &process in processes {
            self.start(process, self.port(if process == "all" { "gateway" } else { process }));
        }
        self.ready().await;
    }

    /// Starts a process that serves `service` on `port`.
    pub fn start(&mut self, service: &str, port: u16) {
        let mut command = self.command(&["serve", service]);
        command.env(format!("{}_PORT", service.to_uppercase()), port.to_string()).stdout(Stdio::null());
        self.processes.insert(format!("{service}:{port}"), command.spawn().expect("start prost"));
    }

    /// Sends SIGTERM to the process on `port`, and waits for it to drain and exit.
    pub async fn stop(&mut self, service: &str, port: u16) {
        let mut child = self.processes.remove(&format!("{service}:{port}")).expect("it was started");
        kill(Pid::from_raw(child.id().expect("it runs").cast_signed()), Signal::SIGTERM).expect("signal the process");
        let status = child.wait().await.expect("wait for the process");
        assert!(status.success(), "{service} on port {port} ended with {status}");
    }

    /// Waits until every process is ready.
    pub async fn ready(&self) {
        for name in self.processes.keys() {
            let (_, port) = name.split_once(':').expect("a service and a port");
            is_ready(name, &format!("http://127.0.0.1:{port}")).await;
        }
    }

    /// Waits until the shop is idle, the oracle's rules hold and there is no dead letter. Returns the connection to the
    /// main database that the oracle used.
    pub async fn settle(&self) -> tokio_postgres::Client {
        let owner = connect(&self.environment["DATABASE_URL"]).await;
        let analytics = connect(&self.environment["ANALYTICS_DATABASE_URL"]).await;
        let transport = self.transport();
        eventually(SETTLING_LIMIT, || async {
            let broken = oracle::broken(&owner, &analytics).await?;
            if !broken.is_empty() {
                return Err(format!("{broken:#?}"));
            }
            let dead = oracle::dead_letters_in(&transport).await?;
            if dead.is_empty() { Ok(()) } else { Err(format!("dead letters: {dead:?}")) }
        })
        .await;
        owner
    }

    fn transport(&self) -> Transport {
        if let Some(url) = self.environment.get("AMQP_URL") {
            return Transport::rabbit(RabbitConfig { url: url.clone(), declares: Declares::Everything });
        }
        let login = Login::of_service(&self.environment["DATABASE_URL"], "cart", "cart");
        Transport::postgres(Database::connect(&login, &PoolLimits::default()).expect("a valid URL"), Wakes::new())
    }
}
