//! Options of `prost up`, and the plan of a start that follows from them.

use std::net::{IpAddr, Ipv4Addr};

use chrono::Utc;
use servers::Progress;

use crate::{
    data_folder::{Cache, DataFolder, Shop, Transport},
    error::{Error, Result},
};

use super::ports::SERVICE_PORTS;

const DEFAULT_PORT: u16 = 8080;
/// Highest gateway port that leaves room for the six service ports.
const LARGEST_PORT: u16 = u16::MAX - (SERVICE_PORTS - 1);

/// Options of `up`.
#[derive(Debug, Clone, clap::Args)]
pub struct Options {
    /// Port of the storefront and GraphQL; the services use the next six ports [default: 8080]
    #[arg(long, value_parser = port)]
    port: Option<u16>,
    /// Address to listen on [default: 127.0.0.1]
    #[arg(long, value_parser = address)]
    host: Option<IpAddr>,
    /// Run in the background, and return when the shop is ready
    #[arg(long)]
    pub(super) detach: bool,
    /// Start with an empty catalogue; later starts also add no demo data or demo logins
    #[arg(long)]
    pub(super) no_seed: bool,
    /// Message transport between the services [default: postgres]
    #[arg(long, value_enum)]
    pub(super) transport: Option<Transport>,
    /// Use a Redis server that Prost manages instead of the in-process cache
    #[arg(long)]
    pub(super) redis: bool,
    /// Internal: marks the background process that `--detach` starts
    #[arg(long, hide = true)]
    pub(super) detached_child: bool,
}

/// Resolved options of a start.
pub(super) struct Plan {
    pub(super) folder: DataFolder,
    pub(super) shop: Shop,
}

fn port(text: &str) -> Result<u16, String> {
    let port = text.parse().ok().filter(|port| (1..=LARGEST_PORT).contains(port));
    port.ok_or_else(|| format!("expected a number from 1 to {LARGEST_PORT}: the services use the next six ports"))
}

fn address(text: &str) -> Result<IpAddr, String> {
    if text == "localhost" {
        return Ok(Ipv4Addr::LOCALHOST.into());
    }
    text.parse().map_err(|_| "expected an IP address such as 127.0.0.1 or 0.0.0.0".to_owned())
}

impl Options {
    /// Resolves the options. Unset ones keep their values from before a crash, or else take their defaults.
    pub(super) fn plan(&self, folder: DataFolder, progress: &Progress) -> Result<Plan> {
        let crashed = folder.last_shop()?;
        if let Some(before) = &crashed
            && self.port.is_none()
            && before.port != DEFAULT_PORT
        {
            progress
                .step(format!("this shop did not shut down cleanly: restarting on its previous port, {}", before.port));
        }
        let before = crashed.as_ref();
        let cache_before = before.map_or(Cache::Process, |shop| shop.cache);
        let shop = Shop {
            pid: std::process::id().cast_signed(),
            host: self.host.or(before.map(|shop| shop.host)).unwrap_or(Ipv4Addr::LOCALHOST.into()),
            port: self.port.or(before.map(|shop| shop.port)).unwrap_or(DEFAULT_PORT),
            transport: self.transport.or(before.map(|shop| shop.transport)).unwrap_or(Transport::Postgres),
            cache: if self.redis { Cache::Redis } else { cache_before },
            started_at: Utc::now(),
            public_url: ::mail::shop_url(&service::Env::process()).ok(),
            backend_url: ::mail::backend_url(&service::Env::process()).ok().flatten(),
        };
        if self.no_seed {
            folder.stay_without_demo()?;
        }
        Ok(Plan { folder, shop })
    }

    /// Fails if the running shop was started with different options.
    pub(super) fn check_fits(&self, running: &Shop) -> Result<()> {
        let differs = self.port.is_some_and(|port| port != running.port)
            || self.host.is_some_and(|host| host != running.host)
            || self.transport.is_some_and(|transport| transport != running.transport)
            || (self.redis && running.cache != Cache::Redis);
        if !differs {
            return Ok(());
        }
        Err(Error::failed(
            format!(
                "this shop is already running at {} with different options (process {})",
                running.url(),
                running.pid
            ),
            "Stop it first: ./prost down (or use another folder: --data-dir)",
        ))
    }
}
