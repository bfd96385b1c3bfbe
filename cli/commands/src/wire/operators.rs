//! Service instances for the admin commands. They use each service's own login and queues, and need no running shop.

use std::sync::Arc;

use admin_api::Admin;
use database::migrate::Migrations;
use database::{Database, startup};
use messaging::{Brokers, Wakes};
use orders_client::OrdersApi;
use users_client::UsersApi;

use super::error::Error;
use super::names;
use super::open::{catalogue, few, open_database, transport};
use super::schemas::tables;
use super::settings::Settings;
use super::shop;
use crate::service_name::ServiceName;

/// Opens the operations API of one service, or of every service that has a database.
pub async fn operators(settings: &Settings, only: Option<ServiceName>) -> Result<Vec<Arc<Admin>>, Error> {
    let (brokers, wakes) = (Brokers::default(), Wakes::new());
    let mut all = Vec::new();
    for service in Settings::with_database().filter(|service| only.is_none_or(|only| only == *service)) {
        let database = open(settings, service).await?;
        let transport = transport(settings, service, Some(&database), &few(), &brokers, &wakes, database.activity())?;
        all.push(Admin::new(service.as_str(), database, transport));
    }
    Ok(all)
}

/// Opens the databases of the services that send emails, or only that of `only`.
pub async fn mail_databases(settings: &Settings, only: Option<ServiceName>) -> Result<Vec<Database>, Error> {
    let mut all = Vec::new();
    for service in Settings::with_database().filter(|service| only.is_none_or(|only| only == *service)) {
        if tables(service).iter().any(|table| table.name == mail::TABLE) {
            all.push(open(settings, service).await?);
        }
    }
    Ok(all)
}

/// Opens the orders service for saga commands. The events of a retry stay in the outbox until a relay runs.
pub async fn sagas(settings: &Settings) -> Result<Arc<dyn OrdersApi>, Error> {
    let database = open(settings, ServiceName::Orders).await?;
    // Required by the constructor, but never called here.
    let cart = Arc::new(cart_client::CartClient::http(&settings.url_or_default(ServiceName::Cart)?)?);
    let config = settings.tunables.orders(&shop::for_command(settings, &database).await?)?;
    Ok(orders::Orders::new(database, cart.clone(), cart, config))
}

/// Opens the products service for a command.
pub async fn open_catalogue(settings: &Settings) -> Result<Arc<products::Products>, Error> {
    let database = open_database(settings, ServiceName::Products).await?;
    let shop = shop::for_command(settings, &database).await?;
    catalogue(settings, database, &shop).await
}

/// Opens the analytics service.
pub async fn reports(settings: &Settings) -> Result<Arc<analytics::Analytics>, Error> {
    let database = open_database(settings, ServiceName::Analytics).await?;
    let config = settings.tunables.analytics(&shop::for_command(settings, &database).await?)?;
    Ok(analytics::Analytics::new(database, config))
}

/// Opens the users service for account lookups.
pub async fn accounts(settings: &Settings) -> Result<Arc<dyn UsersApi>, Error> {
    let database = open(settings, ServiceName::Users).await?;
    let config = settings.tunables.users(&shop::for_command(settings, &database).await?)?;
    Ok(users::Users::new(database, settings.keys()?, config))
}

/// Opens a database, checking only the tables that admin commands use: they must work when the service's own are
/// broken.
async fn open(settings: &Settings, service: ServiceName) -> Result<Database, Error> {
    let login = names::login(settings, service).await?;
    let database = Database::connect(&login, &few())?;
    let nothing = Migrations::checked(service.as_str(), &login.schema, Vec::new())?;
    startup::check(&database, &nothing, admin_api::TABLES).await.map_err(|error| Error::Startup { service, error })?;
    Ok(database)
}
