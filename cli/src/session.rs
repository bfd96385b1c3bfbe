//! Settings for commands that work on a database: those of the environment, else those of the data folder's
//! own server, which is started for the command if it does not run.

use servers::{FolderLock, Progress, Server, Started};
use service::Env;

use crate::{
    data_folder::{ANALYTICS_DATABASE, Cache, DATABASE, DataFolder, Shop, Transport},
    error::{Error, Result},
    service_name::ServiceName,
    terminal,
    wire::Settings,
};

/// What a command works on.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Needs {
    /// The databases.
    Databases,
    /// The databases, and what carries the messages.
    Messages,
}

/// Runs a command's `work` on a shop; private servers that do not run are started for it, and stopped after it.
pub async fn run<T>(
    folder: &DataFolder,
    needs: Needs,
    work: impl AsyncFnOnce(&Settings, &Progress) -> Result<T>,
) -> Result<T> {
    let progress = terminal::progress();
    let mut started = StartedServers::default();
    let outcome = match started.settings(folder, needs, &progress).await {
        Ok(settings) => work(&settings, &progress).await,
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
    /// Held while no shop runs: nobody opens one, or begins another command, on servers that are about to be stopped.
    closed_shop: Option<FolderLock>,
}

impl StartedServers {
    async fn settings(&mut self, folder: &DataFolder, needs: Needs, progress: &Progress) -> Result<Settings> {
        if folder.gives_way_to_environment() {
            return Ok(Settings::new(Env::process())?);
        }
        if !folder.exists() {
            return Err(Error::failed(
                format!("there is no shop in {}", folder.path().display()),
                "Start one with ./prost up, pass its folder with --data-dir, or omit --data-dir and set DATABASE_URL",
            ));
        }
        if folder.running_shop()?.is_none() {
            let alone = folder.start_lock(progress).await?;
            // One may have been opened meanwhile.
            self.closed_shop = folder.running_shop()?.is_none().then_some(alone);
        }
        self.start(folder.postgres(), progress).await?;
        // Redis holds nothing that a command looks for.
        let closed = || Ok::<_, Error>(folder.closed_shop()?.map(|shop| Shop { cache: Cache::Process, ..shop }));
        let shop = folder.last_shop()?.map_or_else(closed, |shop| Ok(Some(shop)))?;
        if needs == Needs::Messages && shop.as_ref().is_some_and(|shop| shop.transport == Transport::Rabbitmq) {
            self.start(folder.rabbit(), progress).await?;
        }
        Ok(Settings::new(Env::map(private_environment(folder, shop.as_ref())?))?)
    }

    async fn start(&mut self, server: impl Server + 'static, progress: &Progress) -> Result<()> {
        let is_fresh = server.start(progress).await? == Started::Fresh;
        // A shop that runs needs its servers longer than this command does.
        if is_fresh && self.closed_shop.is_some() {
            self.servers.push(Box::new(server));
        }
        Ok(())
    }
}

/// The environment of this process, with everything that a private shop decides itself replaced.
pub fn private_environment(folder: &DataFolder, shop: Option<&Shop>) -> Result<Vec<(String, String)>> {
    let mut variables: Vec<(String, String)> = std::env::vars().filter(|(name, _)| !is_decided_here(name)).collect();
    let mut decide = |name: &str, value: String| variables.push((name.to_owned(), value));
    decide("JWT_SECRET", folder.jwt_secret()?);
    decide("DEMO", (!folder.is_without_demo()).to_string());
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
        if shop.transport == Transport::Rabbitmq {
            decide("AMQP_URL", folder.rabbit().url()?);
        }
        if shop.cache == Cache::Redis {
            decide("REDIS_URL", folder.redis().url()?);
        }
    }
    Ok(variables)
}

/// Variables of this process's environment that a private shop does not follow.
pub fn ignored_variables() -> Vec<String> {
    std::env::vars().map(|(name, _)| name).filter(|name| is_decided_here(name)).collect()
}

/// Variables for other deployments that must not leak into a private shop.
fn is_decided_here(name: &str) -> bool {
    let own = ["DATABASE_URL", "AMQP_URL", "REDIS_URL", "HOST", "PORT", "JWT_SECRET", "JWT_SECRET_PREVIOUS", "DEMO"];
    own.contains(&name)
        || ServiceName::ALL.iter().any(|service| {
            name.strip_prefix(&service.as_str().to_uppercase())
                .is_some_and(|rest| ["_DATABASE_URL", "_AMQP_URL", "_URL", "_PORT"].contains(&rest))
        })
}

#[cfg(test)]
mod tests {
    use super::is_decided_here;

    #[test]
    fn a_foreign_database_never_leaks_into_a_private_shop() {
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
