//! The shop under load: started as a user starts it, in a folder of its own that is deleted afterwards.

use std::path::PathBuf;
use std::process::Stdio;
use std::time::Duration;

use payments::StripeConfig;
use servers::{PostgresServer, Progress};
use service::Env;
use tokio::process::Command;
use tokio_postgres::Client;

use super::profile;
use super::resources::{self, Parts};
use crate::data_folder::{DataFolder, Transport};
use crate::error::{Error, Result};
use crate::session;
use crate::terminal;
use crate::wire::{self, Settings};

/// A shop that nobody asks uses less, in processor seconds per second.
const RESTING: f64 = 0.2;

/// Of the gateway and the services.
const PORTS: u16 = 7;

/// What tells the moment of each commit.
const COMMIT_TIMES: &str = "track_commit_timestamp = on";

/// A shop for the load.
pub struct Shop {
    folder: DataFolder,
    arguments: Vec<String>,
    pid: i32,
    /// Base URL of the gateway.
    pub gateway: String,
    /// Base URL of products.
    pub products_url: String,
    /// Its databases.
    pub settings: Settings,
}

/// Whether PostgreSQL counts what each statement takes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Profiling {
    /// As users run it.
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
    /// Starts it beside the folder of the user's own shop, in one whose name ends so.
    pub async fn start(
        beside: &DataFolder,
        ending: &str,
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
        prost(&folder, &arguments).await?;
        let running = running(&folder)?;
        let settings = Settings::new(Env::map(session::private_environment(&folder, Some(&running))?))?;
        let mut shop = Shop {
            pid: running.pid,
            arguments: arguments.map(str::to_owned).to_vec(),
            gateway: format!("http://127.0.0.1:{port}"),
            products_url: format!("http://127.0.0.1:{}", port + 1),
            settings,
            folder,
        };
        if profiling == Profiling::Statements {
            shop.restart_with(profile::LOAD).await?;
        }
        Ok(shop)
    }

    /// Makes PostgreSQL remember when each transaction committed.
    pub async fn track_commits(&mut self) -> Result<()> {
        self.restart_with(COMMIT_TIMES).await
    }

    /// Starts it anew, its PostgreSQL with this setting.
    async fn restart_with(&mut self, setting: &str) -> Result<()> {
        self.execute(&format!("ALTER SYSTEM SET {setting}")).await?;
        prost(&self.folder, &["down"]).await?;
        let arguments: Vec<&str> = self.arguments.iter().map(String::as_str).collect();
        prost(&self.folder, &arguments).await?;
        self.pid = running(&self.folder)?.pid;
        Ok(())
    }

    /// The owner's connection to its database.
    pub async fn owner(&self) -> Result<Client> {
        Ok(wire::connect(self.settings.owner_url()?).await?)
    }

    /// Runs statements as the owner.
    pub async fn execute(&self, sql: &str) -> Result<()> {
        Ok(self.owner().await?.batch_execute(sql).await?)
    }

    /// Stops the one in the folder whose name ends so, if there is one, and deletes it.
    pub async fn delete(beside: &DataFolder, ending: &str) -> Result<()> {
        let folder = folder(beside, ending)?;
        if folder.exists() { prost(&folder, &["reset", "--yes"]).await } else { Ok(()) }
    }

    /// Processor seconds used so far.
    pub fn cpu_seconds(&self) -> Parts {
        self.parts(resources::cpu_seconds, resources::tree_cpu_seconds)
    }

    /// Waits until what a load has left to be done (reports, vacuum) is done, a minute at most: it would take cores from
    /// what is measured next.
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
        Parts {
            shop: of_process(self.pid),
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

/// The folder of a shop for the load.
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

/// Runs another command of this program on the bench's folder.
async fn prost(folder: &DataFolder, arguments: &[&str]) -> Result<()> {
    let program = std::env::current_exe().map_err(Error::system("finding this program"))?;
    let mut command = Command::new(program);
    // Nobody's account is for that.
    for variable in StripeConfig::VARIABLES {
        command.env_remove(variable);
    }
    let output = command
        .args(arguments)
        .arg("--data-dir")
        .arg(folder.path())
        .stdin(Stdio::null())
        .output()
        .await
        .map_err(Error::system("starting this program"))?;
    if output.status.success() {
        return Ok(());
    }
    let said = String::from_utf8_lossy(&output.stderr);
    let said: Vec<&str> = said.lines().filter(|line| !line.starts_with(terminal::MARK)).collect();
    Err(Error::failed(format!("prost {} failed: {}", arguments.join(" "), said.join("\n")), "See above"))
}
