//! The benchmark shop: started with `prost up`, in its own data folder, which is deleted afterwards.

use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;

use payments::{PayPalConfig, StripeConfig};
use servers::{PostgresServer, Progress, Server};
use service::Env;
use tokio::process::Command;
use tokio_postgres::Client;

use super::mail_server::MailServer;
use super::replicas::Replica;
use super::resources::{self, Parts};
use crate::data_folder::{Cache, DataFolder, Transport};
use crate::error::{Error, Result};
use crate::service_name::ServiceName;
use crate::session;
use crate::terminal;
use crate::wire::{self, Settings};

/// PostgreSQL setting that loads pg_stat_statements at the next start.
const LOAD_STATISTICS: &str = "shared_preload_libraries = 'pg_stat_statements'";

/// CPU use below which a shop counts as idle, in CPU seconds per second.
const RESTING: f64 = 0.2;

/// Number of ports for the gateway and the services.
pub const PORTS: u16 = 7;

/// PostgreSQL setting that records the time of each commit.
const COMMIT_TIMES: &str = "track_commit_timestamp = on";

/// A running benchmark shop.
pub struct Shop {
    folder: DataFolder,
    /// The binary that runs it, unless that is this one.
    program: Option<PathBuf>,
    arguments: Vec<String>,
    pid: i32,
    /// The processes that run it instead of `pid`, if any.
    replicas: Vec<Replica>,
    /// Whether its statements are counted.
    pub profiling: Profiling,
    /// Base URL of the gateway.
    pub gateway: String,
    /// Base URL of products.
    pub products_url: String,
    /// Its settings, including the database URLs.
    pub settings: Settings,
    /// The server that gets its emails, from the next start on.
    pub mail_server: Option<MailServer>,
}

/// Whether PostgreSQL collects statement statistics.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Profiling {
    /// No profiling, as in normal use.
    Off,
    /// With pg_stat_statements.
    Statements,
}

impl From<bool> for Profiling {
    fn from(wanted: bool) -> Profiling {
        if wanted { Profiling::Statements } else { Profiling::Off }
    }
}

impl Shop {
    /// Starts a shop in a folder named like `beside`, with `ending` appended.
    pub async fn start(
        beside: &DataFolder,
        ending: &str,
        program: Option<&Path>,
        transport: Transport,
        profiling: Profiling,
        progress: &Progress,
    ) -> Result<Shop> {
        Shop::delete(beside, ending).await?;
        let folder = folder(beside, ending)?;
        progress.step("starting the benchmark shop");
        let port = servers::free_ports(PORTS)?;
        let transport = match transport {
            Transport::Postgres => "postgres",
            Transport::Rabbitmq => "rabbitmq",
        };
        let arguments = ["up", "--detach", "--no-seed", "--port", &port.to_string(), "--transport", transport];
        prost(program, &folder, &arguments, None).await?;
        let running = running(&folder)?;
        let settings = Settings::new(Env::map(session::private_environment(&folder, Some(&running))?))?;
        let mut shop = Shop {
            pid: running.pid,
            replicas: Vec::new(),
            profiling,
            program: program.map(Path::to_owned),
            arguments: arguments.map(str::to_owned).to_vec(),
            gateway: url(port),
            products_url: url(port + 1),
            settings,
            mail_server: None,
            folder,
        };
        if profiling == Profiling::Statements {
            shop.restart_with(LOAD_STATISTICS).await?;
        }
        Ok(shop)
    }

    /// Replaces the shop's process with `count` replicas of each service, which use Redis.
    pub async fn split(&mut self, count: u8, progress: &Progress) -> Result<()> {
        let running = crate::data_folder::Shop { cache: Cache::Redis, ..running(&self.folder)? };
        prost(None, &self.folder, &["down"], None).await?;
        self.folder.postgres().start(progress).await?;
        self.folder.rabbit().start(progress).await?;
        self.folder.redis().start(progress).await?;
        let variables = session::private_environment(&self.folder, Some(&running))?;
        for number in 1..=count {
            progress.step(format!("starting replica {number} of {count}"));
            self.replicas.push(Replica::start(&self.folder, &variables).await?);
        }
        (self.gateway, self.products_url) = (self.gateway_of(0), url(self.replicas[0].port + 1));
        self.settings = Settings::new(Env::map(variables))?;
        Ok(())
    }

    /// Returns the gateway of a client. Clients are spread evenly over the replicas.
    pub fn gateway_of(&self, client: usize) -> String {
        self.replicas.iter().cycle().nth(client).map_or_else(|| self.gateway.clone(), |replica| url(replica.port))
    }

    /// Restarts the shop with commit timestamps enabled in PostgreSQL.
    pub async fn track_commits(&mut self) -> Result<()> {
        self.restart_with(COMMIT_TIMES).await
    }

    /// Applies a PostgreSQL setting and restarts the shop.
    async fn restart_with(&mut self, setting: &str) -> Result<()> {
        self.execute(&format!("ALTER SYSTEM SET {setting}")).await?;
        self.restart().await
    }

    /// Stops and starts the shop and its servers.
    pub async fn restart(&mut self) -> Result<()> {
        prost(self.program.as_deref(), &self.folder, &["down"], None).await?;
        let arguments: Vec<&str> = self.arguments.iter().map(String::as_str).collect();
        prost(self.program.as_deref(), &self.folder, &arguments, self.mail_server.as_ref()).await?;
        self.pid = running(&self.folder)?.pid;
        Ok(())
    }

    /// Connects to the shop's database as its owner.
    pub async fn owner(&self) -> Result<Client> {
        Ok(wire::connect(self.settings.owner_url()?).await?)
    }

    /// Runs statements as the owner.
    pub async fn execute(&self, sql: &str) -> Result<()> {
        Ok(self.owner().await?.batch_execute(sql).await?)
    }

    /// Stops and deletes the benchmark shop whose folder has this suffix, if it exists.
    pub async fn delete(beside: &DataFolder, ending: &str) -> Result<()> {
        let folder = folder(beside, ending)?;
        if folder.exists() { prost(None, &folder, &["reset", "--yes"], None).await } else { Ok(()) }
    }

    /// Returns the CPU seconds used so far.
    pub fn cpu_seconds(&self) -> Parts {
        self.parts(resources::cpu_seconds, resources::tree_cpu_seconds)
    }

    /// Waits up to a minute for background work (reports, vacuum) to finish, so that it does not take CPU from the next
    /// run.
    pub async fn rest(&self) {
        for _ in 0..60 {
            let before = self.cpu_seconds();
            tokio::time::sleep(Duration::from_secs(1)).await;
            let used = self.cpu_seconds().with(before, |now, then| now - then);
            if used.shop + used.database + used.broker < RESTING {
                break;
            }
        }
    }

    /// Resident memory in MB.
    pub fn memory_mb(&self) -> Parts {
        self.parts(resources::memory_mb, resources::tree_memory_mb)
    }

    fn parts(&self, of_process: fn(i32) -> f64, of_tree: fn(i32) -> f64) -> Parts {
        let processes = || self.replicas.iter().flat_map(Replica::pids);
        let of_service =
            |service| processes().filter(|(name, _)| *name == service).map(|(_, pid)| of_process(pid)).sum();
        let services: [f64; ServiceName::ALL.len()] = ServiceName::ALL.map(of_service);
        Parts {
            shop: if self.replicas.is_empty() { of_process(self.pid) } else { services.iter().sum() },
            services,
            cache: self.folder.redis().pid().map_or(0.0, of_tree),
            database: self.folder.postgres().pid().map_or(0.0, of_tree),
            broker: self.folder.rabbit().pid().map_or(0.0, of_tree),
            generator: of_process(std::process::id().cast_signed()),
        }
    }

    /// Its database server.
    pub fn postgres(&self) -> PostgresServer {
        self.folder.postgres()
    }
}

fn url(port: u16) -> String {
    format!("http://127.0.0.1:{port}")
}

/// Returns the data folder of a benchmark shop.
fn folder(beside: &DataFolder, ending: &str) -> Result<DataFolder> {
    let mut path = beside.path().as_os_str().to_owned();
    path.push(ending);
    DataFolder::new(&PathBuf::from(path))
}

fn running(folder: &DataFolder) -> Result<crate::data_folder::Shop> {
    folder
        .running_shop()?
        .ok_or_else(|| Error::failed("the benchmark shop exited", format!("See {}", folder.log().display())))
}

/// Prepares to run `program`, by default this one, with these additional variables.
pub fn command(
    program: Option<&Path>,
    variables: &[(String, String)],
    mail_server: Option<&MailServer>,
) -> Result<Command> {
    let program =
        program.map_or_else(std::env::current_exe, std::path::absolute).map_err(Error::system("finding prost"))?;
    let mut command = Command::new(program);
    command.envs(variables.iter().cloned());
    // Load must never reach a real payment provider, mail server, bucket or alert receiver.
    command.env("CONSOLE_CONNECTIONS", "off").env_remove("BACKUP_TO").env_remove("ALERT_URL").env_remove("IMAGES_TO");
    for variable in StripeConfig::VARIABLES.into_iter().chain(PayPalConfig::VARIABLES) {
        command.env_remove(variable);
    }
    match mail_server {
        Some(server) => command
            .env("SMTP_URL", format!("smtp://{}", server.address))
            .env("MAIL_FROM", "bench@prost.example")
            .env("SHOP_URL", "https://prost.example"),
        None => command.env_remove("SMTP_URL"),
    };
    // The receiver of `checkout-webhook` listens on loopback.
    command.env("WEBHOOKS_ALLOW_PRIVATE", "true");
    Ok(command)
}

/// Runs a command of `program` on the bench's folder.
async fn prost(
    program: Option<&Path>,
    folder: &DataFolder,
    arguments: &[&str],
    mail_server: Option<&MailServer>,
) -> Result<()> {
    let output = command(program, &[], mail_server)?
        .args(arguments)
        .arg("--data-dir")
        .arg(folder.path())
        .stdin(Stdio::null())
        .output()
        .await
        .map_err(Error::system("starting prost"))?;
    if output.status.success() {
        return Ok(());
    }
    let said = String::from_utf8_lossy(&output.stderr);
    let said: Vec<&str> = said.lines().filter(|line| !line.starts_with(terminal::MARK)).collect();
    Err(Error::failed(format!("prost {} failed: {}", arguments.join(" "), said.join("\n")), "See above"))
}
