//! Opens a service's database, transport and cache, for serving and for commands.

use std::sync::Arc;

use database::{Activity, Database, PoolLimits};
use messaging::{Brokers, Transport, Wakes};
use shop_settings::CurrentShop;

use super::error::Error;
use super::settings::{Messages, Settings};
use super::{names, schemas};
use crate::service_name::ServiceName;

/// Opens a service's connection pool and checks its schema.
pub async fn open_database(settings: &Settings, service: ServiceName) -> Result<Database, Error> {
    let (login, limits) = (names::login(settings, service).await?, settings.pool_limits(service)?);
    let is_sized = settings.sets_pool_max(service);
    let first = if is_sized { limits } else { PoolLimits { max: 1, warm: 0, ..limits } };
    let database = Database::connect(&login, &first)?;
    schemas::check(&database, service).await?;
    if is_sized {
        return Ok(database);
    }
    // The default size depends on the server's limit.
    let slots = database.server_slots().await.map_err(|error| Error::Startup { service, error: error.into() })?;
    database.close();
    Ok(Database::connect(&login, &settings.fitted_pool_limits(service, slots)?)?)
}

/// Builds a service's message transport. With the Postgres transport, a service whose `tables` are in the owner's
/// database uses one pool for both, so a message's effect and acknowledgement commit together. Analytics, which has its
/// own database, and the gateway, which has none, get a separate pool with these `limits`.
pub fn transport(
    settings: &Settings,
    service: ServiceName,
    tables: Option<&Database>,
    limits: &PoolLimits,
    brokers: &Brokers,
    wakes: &Wakes,
    activity: &Activity,
) -> Result<Transport, Error> {
    if let Messages::Rabbit(login) = settings.messages(service) {
        return Ok(brokers.transport(login));
    }
    let database = match tables.filter(|_| settings.shares_owner_database(service)) {
        Some(tables) => tables.clone(),
        None => Database::connect(&settings.messages_login(service)?, limits)?.with_activity(activity.clone()),
    };
    Ok(Transport::postgres(database, wakes.clone()))
}

/// Builds the products service with the configured cache.
pub async fn catalogue(
    settings: &Settings,
    database: Database,
    shop: &CurrentShop,
) -> Result<Arc<products::Products>, Error> {
    let config = settings.tunables.products(shop)?;
    Ok(match settings.redis_url() {
        Some(url) => {
            let cache = products::redis_cache(&database, &url).await?;
            products::Products::with_cache(database, config, cache)
        }
        None => products::Products::new(database, config),
    })
}

/// Pool limits for a command: at most two connections, none kept warm.
pub fn few() -> PoolLimits {
    PoolLimits { max: 2, warm: 0, ..PoolLimits::default() }
}
