//! The benchmark shop as separate processes, for `bench --replicas`.

use std::fs::File;
use std::process::Stdio;
use std::time::Duration;

use tokio::net::TcpStream;
use tokio::process::Child;

use super::shop::{PORTS, command};
use crate::data_folder::DataFolder;
use crate::error::{Error, Result};
use crate::service_name::ServiceName;

/// Attempts to reach a starting process, [`START_PAUSE`] apart.
const START_ATTEMPTS: u32 = 600;
const START_PAUSE: Duration = Duration::from_millis(100);

/// One process for the gateway and each service. They call only each other, and share servers with other replicas.
/// Dropping it kills them.
pub struct Replica {
    /// The gateway's port. The services' ports follow it.
    pub port: u16,
    processes: Vec<(ServiceName, Child)>,
}

impl Replica {
    /// Starts the processes with the `variables` of a stopped shop, whose servers must run.
    pub async fn start(folder: &DataFolder, variables: &[(String, String)]) -> Result<Replica> {
        let (port, mut processes) = (servers::free_ports(PORTS)?, Vec::new());
        for service in ServiceName::ALL {
            let log = || File::options().append(true).open(folder.log()).map_err(Error::system("opening the log"));
            let mut serve = command(None, variables, None)?;
            // By default, the pools leave room for a second replica.
            serve.args(["serve", service.as_str()]).env("PORT", port.to_string()).env_remove("DATABASE_POOL_MAX");
            serve.stdin(Stdio::null()).stdout(log()?).stderr(log()?).kill_on_drop(true);
            processes.push((service, serve.spawn().map_err(Error::system("starting prost"))?));
        }
        for service in ServiceName::ALL {
            if !is_listening(port + service.port_offset()).await {
                return Err(Error::failed(format!("{service} did not start"), servers::log_tail(&folder.log(), 20)));
            }
        }
        Ok(Replica { port, processes })
    }

    /// Returns each process's service and id.
    pub fn pids(&self) -> impl Iterator<Item = (ServiceName, i32)> {
        self.processes.iter().filter_map(|(service, child)| Some((*service, child.id()?.cast_signed())))
    }
}

async fn is_listening(port: u16) -> bool {
    for _ in 0..START_ATTEMPTS {
        if TcpStream::connect(("127.0.0.1", port)).await.is_ok() {
            return true;
        }
        tokio::time::sleep(START_PAUSE).await;
    }
    false
}
