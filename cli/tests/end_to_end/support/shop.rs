//! Test shop: starts, stops and kills the `prost` processes.

use std::collections::BTreeMap;
use std::fs::File;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;
use testkit::{PrivatePostgres, PrivateRabbit, TestBroker, TestDatabase, eventually, reserve_ports};
use uuid::Uuid;

use super::Client;

pub mod faults;

/// The services, in the order of their ports.
pub const SERVICES: [&str; 7] = ["gateway", "products", "cart", "users", "orders", "payments", "analytics"];

pub const JWT_SECRET: &str = "a secret of end-to-end tests, long enough";

/// Keeps a process that inherits the developer's environment from reaching a real provider or mail server. An empty
/// variable counts as unset.
pub const OFFLINE: [(&str, &str); 9] = [
    ("ALERT_URL", ""),
    ("CONSOLE_CONNECTIONS", "off"),
    ("SMTP_URL", ""),
    ("STRIPE_SECRET_KEY", ""),
    ("STRIPE_WEBHOOK_SECRET", ""),
    ("PAYPAL_CLIENT_ID", ""),
    ("PAYPAL_CLIENT_SECRET", ""),
    ("PAYPAL_MODE", ""),
    ("PAYPAL_WEBHOOK_ID", ""),
];

/// Smaller pools than a shop would choose by itself. A shop fills its pools as it starts, and each connection is a
/// server process that loads the schema and plans every statement again.
pub const SMALL_POOLS: [(&str, &str); 2] = [("DATABASE_POOL_MAX", "3"), ("DATABASE_POOL_WARM", "1")];

/// `prost migrate up` revokes this, but a copy of a template does not inherit database-level privileges.
const REVOKE_TEMPORARY: &str =
    "DO $$ BEGIN EXECUTE format('REVOKE TEMPORARY ON DATABASE %I FROM PUBLIC', current_database()); END $$";

/// Message transport of the shop.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Transport {
    Postgres,
    Rabbit,
}

/// A running shop. Dropping it ends its processes and deletes its data.
pub struct Shop {
    processes: BTreeMap<String, Child>,
    environment: BTreeMap<String, String>,
    /// The file that receives the processes' stderr, if any.
    log: Option<File>,
    pub database: TestDatabase,
    analytics: TestDatabase,
    pub broker: Option<TestBroker>,
    /// Dedicated servers, for tests that inject faults into them. Declared after the databases and `broker`, to be
    /// dropped last.
    pub postgres: Option<PrivatePostgres>,
    pub rabbit: Option<PrivateRabbit>,
}

impl Shop {
    /// Everything in one process, as `prost up` runs it.
    pub async fn in_one_process(transport: Transport) -> Shop {
        let mut shop = Shop::prepare(transport, None, None).await;
        shop.start("all");
        shop.ready().await;
        shop
    }

    /// Starts one process with extra settings. It logs to `log`, if given.
    pub async fn with_settings(settings: &[(&str, &str)], log: Option<File>) -> Shop {
        Shop::over(Transport::Postgres, settings, log).await
    }

    /// Like `with_settings`, on the given transport.
    pub async fn over(transport: Transport, settings: &[(&str, &str)], log: Option<File>) -> Shop {
        let mut shop = Shop::prepare(transport, None, None).await;
        shop.environment.extend(settings.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())));
        shop.log = log;
        shop.start("all");
        shop.ready().await;
        shop
    }

    /// Each service in a process of its own.
    pub async fn in_processes(transport: Transport) -> Shop {
        Shop::in_processes_with(transport, &[]).await
    }

    /// Like `in_processes`, with extra settings.
    pub async fn in_processes_with(transport: Transport, settings: &[(&str, &str)]) -> Shop {
        let mut shop = Shop::prepare(transport, None, None).await;
        shop.environment.extend(settings.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())));
        shop.start_each().await;
        shop
    }

    /// Starts no process.
    pub async fn stopped(transport: Transport) -> Shop {
        Shop::prepare(transport, None, None).await
    }

    /// Has empty databases, and starts no process.
    pub async fn unmigrated(transport: Transport) -> Shop {
        let (database, analytics) = (TestDatabase::empty().await, TestDatabase::empty().await);
        Shop::on_databases(database, analytics, transport, None, None).await
    }

    /// Creates the tables with `prost migrate up` and starts no process. All other shops clone a template database.
    pub async fn migrated(transport: Transport) -> Shop {
        let shop = Shop::unmigrated(transport).await;
        // The shops on the shared server use the same roles, so that tests can name them.
        let output = shop.command(&["migrate", "up"]).env("DATABASE_ROLE_PREFIX", "prost").output().expect("run prost");
        assert!(output.status.success(), "prost migrate up: {}", String::from_utf8_lossy(&output.stderr));
        shop
    }

    /// Starts one process per service over RabbitMQ, each with a login restricted to that service. Also returns the
    /// logins, which are server-wide, so the caller must drop them.
    pub async fn with_own_logins() -> (Shop, Vec<String>) {
        let mut shop = Shop::prepare(Transport::Rabbit, None, None).await;
        let owner = shop.database.owner().await;
        let unique = Uuid::new_v4().simple();
        let mut logins = Vec::new();
        let own_url = |url: &str, login: &str| {
            let (scheme, rest) = url.split_once("://").expect("a URL");
            format!("{scheme}://{login}:secret@{}", rest.split_once('@').expect("a login").1)
        };
        let owner_url = shop.environment.remove("DATABASE_URL").expect("set");
        for service in SERVICES.into_iter().filter(|service| *service != "gateway") {
            let login = format!("{service}_{unique}");
            let sql = format!("CREATE ROLE {login} LOGIN PASSWORD 'secret' IN ROLE prost_{service}");
            owner.batch_execute(&sql).await.expect("make a login");
            let variable = format!("{}_DATABASE_URL", service.to_uppercase());
            let url = shop.environment.get(&variable).unwrap_or(&owner_url);
            shop.environment.insert(variable, own_url(url, &login));
            logins.push(login);
        }
        shop.start_each().await;
        (shop, logins)
    }

    /// Starts one process per service, on a dedicated PostgreSQL that the test may kill.
    pub async fn on_own_postgres(transport: Transport) -> Shop {
        let mut shop = Shop::prepare(transport, Some(PrivatePostgres::start().await), None).await;
        shop.start_each().await;
        shop
    }

    async fn prepare(transport: Transport, postgres: Option<PrivatePostgres>, rabbit: Option<PrivateRabbit>) -> Shop {
        let deploy = [
            users::migrations(),
            products::migrations(),
            cart::migrations(),
            orders::migrations(),
            payments::migrations(),
        ]
        .map(|migrations| migrations.expect("well-formed migrations"));
        let database = match &postgres {
            Some(server) => server.database(&deploy).await,
            None => TestDatabase::new(&deploy).await,
        };
        let analytics = database.sibling(&[analytics::migrations().expect("well-formed migrations")]).await;
        for copy in [&database, &analytics] {
            copy.owner().await.batch_execute(REVOKE_TEMPORARY).await.expect("revoke temporary tables");
        }
        Shop::on_databases(database, analytics, transport, postgres, rabbit).await
    }

    async fn on_databases(
        database: TestDatabase,
        analytics: TestDatabase,
        transport: Transport,
        postgres: Option<PrivatePostgres>,
        rabbit: Option<PrivateRabbit>,
    ) -> Shop {
        let broker = match (&rabbit, transport) {
            (Some(server), _) => Some(server.broker().await),
            (None, Transport::Rabbit) => Some(TestBroker::new().await),
            (None, Transport::Postgres) => None,
        };
        let mut environment = BTreeMap::from([
            ("DATABASE_URL".to_owned(), database.owner_url().to_owned()),
            ("ANALYTICS_DATABASE_URL".to_owned(), analytics.owner_url().to_owned()),
            ("JWT_SECRET".to_owned(), JWT_SECRET.to_owned()),
            // A test that saves a connection sets `local`, and never `on`.
            ("CONSOLE_CONNECTIONS".to_owned(), "off".to_owned()),
            // Hashing runs at low priority, so it can wait long behind parallel tests.
            ("BCRYPT_WAIT_S".to_owned(), "60".to_owned()),
            // Fault tests have payments declined and checkouts fail for hours, all from loopback.
            ("GUESTS_PER_NETWORK".to_owned(), "1000000".to_owned()),
            ("ORDERS_DECLINES_WINDOW_S".to_owned(), "1".to_owned()),
            ("RUST_LOG".to_owned(), std::env::var("SHOP_LOG").unwrap_or_else(|_| "error".to_owned())),
        ]);
        environment.extend(SMALL_POOLS.map(|(name, value)| (name.to_owned(), value.to_owned())));
        if let Some(broker) = &broker {
            environment.insert("AMQP_URL".to_owned(), broker.url().to_owned());
        }
        for (service, port) in SERVICES.iter().zip(reserve_ports()) {
            environment.insert(format!("{}_PORT", service.to_uppercase()), port.to_string());
        }
        Shop { processes: BTreeMap::new(), environment, log: None, database, analytics, broker, postgres, rabbit }
    }

    /// Runs a command of the binary to its end.
    pub fn run(&self, arguments: &[&str]) -> String {
        let output = self.command(arguments).output().expect("run prost");
        assert!(output.status.success(), "prost {}: {}", arguments.join(" "), String::from_utf8_lossy(&output.stderr));
        String::from_utf8(output.stdout).expect("UTF-8")
    }

    /// Runs a command that must fail with this text in its error message.
    pub fn assert_fails(&self, arguments: &[&str], reason: &str) {
        let output = self.command(arguments).output().expect("run prost");
        let errors = String::from_utf8_lossy(&output.stderr);
        assert!(!output.status.success() && errors.contains(reason), "expected `{reason}`: {errors}");
    }

    /// A command of the binary, with the shop's environment.
    pub fn command(&self, arguments: &[&str]) -> Command {
        let mut command = self.program(&current_binary());
        command.args(arguments);
        command
    }

    /// Another program, with the shop's environment.
    pub fn program(&self, name: &str) -> Command {
        let mut command = Command::new(name);
        // The HTTP client refuses this scheme, so no test can reach the real VIES.
        command.env_clear().env("CART_VIES_URL", "none:").envs(&self.environment).stdin(Stdio::null());
        for kept in ["PATH", "HOME"] {
            if let Ok(value) = std::env::var(kept) {
                command.env(kept, value);
            }
        }
        command
    }

    /// Starts a process that serves this service, or `all`.
    pub fn start(&mut self, service: &str) {
        self.start_with(service, &[]);
    }

    /// Like `start`, with settings for this process only.
    pub fn start_with(&mut self, service: &str, settings: &[(&str, &str)]) {
        let mut command = self.command(&["serve", service]);
        command.envs(settings.iter().copied());
        if let Some(log) = &self.log {
            command.stderr(log.try_clone().expect("a handle on the log"));
        }
        let child = command.stdout(Stdio::null()).spawn().expect("start prost");
        self.processes.insert(service.to_owned(), child);
    }

    /// Starts one more gateway, and returns its base URL once it is ready.
    pub async fn another_gateway(&mut self) -> String {
        let port = reserve_ports().start.to_string();
        let url = format!("http://127.0.0.1:{port}");
        let mut command = self.command(&["serve", "gateway"]);
        let child = command.env("GATEWAY_PORT", port).stdout(Stdio::null()).spawn().expect("start a gateway");
        self.processes.insert("another gateway".to_owned(), child);
        is_ready("another gateway", &url).await;
        url
    }

    async fn start_each(&mut self) {
        for service in SERVICES {
            self.start(service);
        }
        self.ready().await;
    }

    /// Sends a signal to the service's process, and waits for it to exit.
    pub fn end(&mut self, service: &str, signal: Signal) {
        let mut child = self.processes.remove(service).expect("it runs");
        kill(Pid::from_raw(child.id().cast_signed()), signal).expect("signal the process");
        child.wait().expect("wait for the process");
    }

    /// Sends SIGTERM and waits for the drain without blocking. The shop's TCP proxies are tasks of this runtime, and
    /// the service cannot drain if they stall.
    pub async fn stop_gracefully(&mut self, service: &str) {
        self.signal(service, Signal::SIGTERM);
        self.wait_for_exit(service).await;
    }

    async fn wait_for_exit(&mut self, service: &str) {
        let child = self.processes.get_mut(service).expect("it runs");
        while child.try_wait().expect("look at the process").is_none() {
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
        self.processes.remove(service);
    }

    /// Stops all processes at once, as `stop_gracefully` does.
    pub async fn stop_all(&mut self) {
        let running = Vec::from_iter(self.processes.keys().cloned());
        running.iter().for_each(|service| self.signal(service, Signal::SIGTERM));
        for service in running {
            self.wait_for_exit(&service).await;
        }
    }

    /// Kills the service's process with SIGKILL.
    pub fn crash(&mut self, service: &str) {
        self.end(service, Signal::SIGKILL);
    }

    /// Sets or unsets a variable for the processes that start from now on.
    pub fn change_setting(&mut self, variable: &str, value: Option<&str>) {
        match value {
            Some(value) => self.environment.insert(variable.to_owned(), value.to_owned()),
            None => self.environment.remove(variable),
        };
    }

    /// The most memory that the service's process has had resident, in bytes. Linux only.
    pub fn peak_memory(&self, service: &str) -> u64 {
        let status = std::fs::read_to_string(format!("/proc/{}/status", self.processes[service].id()));
        let status = status.expect("the status of the process");
        let peak = status.lines().find_map(|line| line.strip_prefix("VmHWM:")?.strip_suffix("kB"));
        peak.expect("a peak").trim().parse::<u64>().expect("a number") * 1024
    }

    /// A variable of its environment.
    pub fn setting(&self, variable: &str) -> &str {
        &self.environment[variable]
    }

    /// The base URL of a service.
    pub fn url(&self, service: &str) -> String {
        format!("http://127.0.0.1:{}", self.environment[&format!("{}_PORT", service.to_uppercase())])
    }

    /// The owner's login to the database of analytics.
    pub fn analytics_url(&self) -> &str {
        self.analytics.owner_url()
    }

    /// Waits until every service says that it is ready.
    pub async fn ready(&self) {
        for service in SERVICES {
            is_ready(service, &self.url(service)).await;
        }
    }

    /// Waits until the processes of products, orders and payments have the latest shop settings, which they poll.
    pub async fn settings_are_known(&self) {
        let owner = self.database.owner().await;
        let sql = "SELECT FROM cart.shop_settings JOIN orders.shop_settings_cache USING (revision)
            JOIN payments.shop_settings_cache USING (revision) JOIN catalog.shop_settings_cache USING (revision)";
        eventually(Duration::from_secs(60), || async {
            let known = owner.query_opt(sql, &[]).await.expect("compare the revisions");
            known.map(drop).ok_or_else(|| "a service has older settings".to_owned())
        })
        .await;
    }

    /// Publishes raw messages, given as routing keys and bodies, bypassing the outbox.
    pub async fn publish(&self, exchange: &str, messages: &[(&str, &str)]) {
        match &self.broker {
            Some(broker) => {
                let messages: Vec<(&str, &[u8])> = messages.iter().map(|(key, body)| (*key, body.as_bytes())).collect();
                testkit::publish_to_rabbit(broker.url(), exchange, &messages).await;
            }
            None => {
                let owner = self.database.owner().await;
                for (routing_key, body) in messages {
                    let queues = testkit::publish_to_postgres(&owner, exchange, routing_key, body).await;
                    assert!(queues > 0, "no queue is bound to {routing_key}");
                }
            }
        }
    }

    /// Returns a client for the shop's gateway.
    pub fn client(&self) -> Client {
        Client::new(self.url("gateway"))
    }
}

impl Drop for Shop {
    fn drop(&mut self) {
        for child in self.processes.values_mut() {
            if let Err(error) = child.kill().and_then(|()| child.wait().map(|_| ())) {
                eprintln!("cannot end a process of the shop: {error}");
            }
        }
    }
}

/// Waits until the process at this URL says that it is ready.
pub async fn is_ready(service: &str, url: &str) {
    let http = super::client::http();
    eventually(Duration::from_secs(60), || async {
        match http.get(format!("{url}/health")).send().await {
            Ok(response) if response.status().is_success() => Ok(()),
            Ok(response) => Err(format!("{service}: {}", response.status())),
            Err(error) => Err(format!("{service}: {error}")),
        }
    })
    .await;
}

/// Kills a process that is not the test's child, and waits for its exit. Until then it holds its locks and ports.
pub fn kill_9(pid: i64) {
    let pid = i32::try_from(pid).expect("a process id");
    kill(Pid::from_raw(pid), Signal::SIGKILL).expect("kill");
    let end = Instant::now() + Duration::from_secs(60);
    while servers::is_running(pid) {
        assert!(Instant::now() < end, "process {pid} survived SIGKILL");
        std::thread::sleep(Duration::from_millis(10));
    }
}

/// Returns the binary under test. A long storm may use the optimised build.
pub fn current_binary() -> String {
    std::env::var("CHAOS_BINARY").unwrap_or_else(|_| env!("CARGO_BIN_EXE_prost").to_owned())
}
