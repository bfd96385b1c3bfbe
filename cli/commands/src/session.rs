//! Database access for commands. Uses `DATABASE_URL` if it applies, else the data folder's own server, which is started
//! for the command if necessary.

use servers::{FolderLock, Progress, Server, Started};
use service::Env;

use crate::{
    data_folder::{ANALYTICS_DATABASE, Cache, DATABASE, DataFolder, Shop, Transport},
    error::{Error, Result},
    invocation,
    service_name::ServiceName,
    terminal,
    wire::Settings,
};

/// The servers that a command needs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Needs {
    /// The databases.
    Databases,
    /// The databases and the message transport.
    Messages,
}

/// Runs `work` with the shop's settings. Starts any stopped managed servers first, and stops them afterwards.
pub async fn run<T>(
    folder: &DataFolder,
    needs: Needs,
    work: impl AsyncFnOnce(&Settings, &Progress) -> Result<T>,
) -> Result<T> {
    let progress = terminal::progress();
    let mut started = StartedServers::default();
    let outcome = match started.settings(folder, needs, &progress).await {
        Ok(settings) => {
            for warning in settings.warnings() {
                terminal::print_stderr(&format!("warning: {warning}"));
            }
            work(&settings, &progress).await
        }
        Err(error) => Err(error),
    };
    for server in started.servers.iter().rev() {
        server.stop(&progress).await?;
    }
    terminal::finish(&progress);
    outcome
}

/// Servers that were started for one command.
#[derive(Default)]
struct StartedServers {
    servers: Vec<Box<dyn Server>>,
    /// The start lock, held if no shop is running. It keeps other commands from using servers that are about to be
    /// stopped.
    closed_shop: Option<FolderLock>,
}

impl StartedServers {
    async fn settings(&mut self, folder: &DataFolder, needs: Needs, progress: &Progress) -> Result<Settings> {
        if folder.gives_way_to_environment() {
            return Ok(Settings::outside(Env::process())?);
        }
        if !folder.exists() {
            return Err(Error::failed(
                format!("there is no shop in {}", folder.path().display()),
                format!(
                    "Start one with {} up, pass its folder with --data-dir, or omit --data-dir and set DATABASE_URL",
                    invocation::program()
                ),
            ));
        }
        // A shop that is starting holds the lock until its databases exist.
        if folder.running_shop()?.is_none() || folder.is_starting()? {
            let alone = folder.start_lock(progress).await?;
            // A shop may have started while we waited for the lock.
            self.closed_shop = folder.running_shop()?.is_none().then_some(alone);
        }
        self.start(folder.postgres(), progress).await?;
        // No command needs data from Redis.
        let closed = || Ok::<_, Error>(folder.closed_shop()?.map(|shop| Shop { cache: Cache::Process, ..shop }));
        let shop = folder.last_shop()?.map_or_else(closed, |shop| Ok(Some(shop)))?;
        if needs == Needs::Messages && shop.as_ref().is_some_and(|shop| shop.transport == Transport::Rabbitmq) {
            self.start(folder.rabbit(), progress).await?;
        }
        Ok(Settings::new(Env::map(private_environment(folder, shop.as_ref())?))?)
    }

    async fn start(&mut self, server: impl Server + 'static, progress: &Progress) -> Result<()> {
        let is_fresh = server.start(progress).await? == Started::Fresh;
        // Leave the server running if a shop uses it.
        if is_fresh && self.closed_shop.is_some() {
            self.servers.push(Box::new(server));
        }
        Ok(())
    }
}

/// Returns this process's environment, with the variables that the data folder determines replaced.
pub fn private_environment(folder: &DataFolder, shop: Option<&Shop>) -> Result<Vec<(String, String)>> {
    let mut variables: Vec<(String, String)> = process_variables().filter(|(name, _)| !is_decided_here(name)).collect();
    let mut decide = |name: &str, value: String| variables.push((name.to_owned(), value));
    decide("JWT_SECRET", folder.jwt_secret()?);
    decide("SECRETS_KEY_FILE", folder.secrets_key_file()?.display().to_string());
    if Env::process().get("PROBLEMS_DISK_PATH").is_none() {
        decide("PROBLEMS_DISK_PATH", folder.path().display().to_string());
    }
    // The folder's server has one shop process, so its pools need not leave room for a second.
    if Env::process().get("DATABASE_POOL_MAX").is_none() {
        decide("DATABASE_POOL_MAX", database::PoolLimits::default().max.to_string());
    }
    if folder.is_without_demo() {
        decide("DEMO", false.to_string());
    } else if asks_for_demo() || shop.is_none_or(|shop| shop.host.to_canonical().is_loopback()) {
        decide("DEMO", true.to_string());
    }
    let postgres = folder.postgres();
    for (name, database) in [("DATABASE_URL", DATABASE), ("ANALYTICS_DATABASE_URL", ANALYTICS_DATABASE)] {
        match postgres.socket_url(database)? {
            Some(socket) => decide(name, socket),
            None => decide(name, postgres.url(database)?),
        }
    }
    if let Some(shop) = shop {
        decide("HOST", shop.host.to_string());
        decide("PORT", shop.port.to_string());
        for (name, url) in [("SHOP_URL", &shop.public_url), ("BACKEND_URL", &shop.backend_url)] {
            if let Some(url) = url.clone().filter(|_| Env::process().get(name).is_none()) {
                decide(name, url);
            }
        }
        if shop.transport == Transport::Rabbitmq {
            decide("AMQP_URL", folder.rabbit().url()?);
        }
        if shop.cache == Cache::Redis {
            decide("REDIS_URL", folder.redis().url()?);
        }
    }
    Ok(variables)
}

/// Whether the environment has `DEMO=true`, which opens a demo shop's admin login to the network.
fn asks_for_demo() -> bool {
    Env::process().get("DEMO").is_some_and(|value| value == "true")
}

/// Like `std::env::vars`, which would panic on a value that is not UTF-8, and print it.
fn process_variables() -> impl Iterator<Item = (String, String)> {
    std::env::vars_os().map(|(name, value)| (name.to_string_lossy().into_owned(), value.to_string_lossy().into_owned()))
}

/// Returns the names of the set environment variables that `prost up` ignores.
pub fn ignored_variables(folder: &DataFolder) -> Vec<String> {
    let is_honoured = |name: &str| name == "DEMO" && asks_for_demo() && !folder.is_without_demo();
    process_variables().map(|(name, _)| name).filter(|name| is_decided_here(name) && !is_honoured(name)).collect()
}

/// Whether the data folder determines this variable. Values meant for other deployments must not leak into its shop.
fn is_decided_here(name: &str) -> bool {
    let own = ["DATABASE_URL", "AMQP_URL", "REDIS_URL", "HOST", "PORT", "JWT_SECRET", "JWT_SECRET_PREVIOUS", "DEMO"];
    own.contains(&name)
        || name == "DATABASE_ROLE_PREFIX"
        || name == "SECRETS_KEY_FILE"
        || ServiceName::ALL.iter().any(|service| {
            name.strip_prefix(&service.as_str().to_uppercase())
                .is_some_and(|rest| ["_DATABASE_URL", "_AMQP_URL", "_URL", "_PORT"].contains(&rest))
        })
}

#[cfg(test)]
mod tests {
    use super::is_decided_here;

    #[test]
    fn the_data_folder_overrides_connection_variables_but_not_other_settings() {
        for name in
            ["DATABASE_URL", "AMQP_URL", "ORDERS_DATABASE_URL", "ANALYTICS_DATABASE_URL", "CART_URL", "USERS_PORT"]
        {
            assert!(is_decided_here(name), "{name}");
        }
        for name in ["STRIPE_SECRET_KEY", "RUST_LOG", "LOG_FORMAT", "RATE_LIMIT_PER_ADDRESS", "CART_ABANDONED_AFTER_S"]
        {
            assert!(!is_decided_here(name), "{name}");
        }
    }
}
