//! The importer inside a command, whether or not a shop runs on the same database.

use std::sync::Arc;

use database::Database;
use orders_client::imported::OrderImportApi;
use payments_client::gift_cards::GiftCardImportsApi;
use products_client::ProductsClient;
use products_client::imports::ImportsApi;
use service::jobs::Jobs;
use service::{Api, Client, HttpClient, TokenKeys};
use shop_import::{Imports, Owners};
use shop_settings::SettingsApi;
use tokio_util::sync::CancellationToken;
use users_client::UsersClient;
use users_client::imports::UserImportsApi;

use super::error::Error;
use super::open::{few, open_database};
use super::operators::open_catalogue;
use super::settings::Settings;
use super::{schemas, shop};
use crate::service_name::ServiceName;

/// Runs `command` beside an import worker. The worker of a running shop may take the job instead.
pub async fn with_importer<T>(settings: &Settings, command: impl AsyncFnOnce(&Imports) -> T) -> Result<T, Error> {
    let products = open_catalogue(settings).await?;
    // A running shop now stops trusting its in-process cache, so it shows this process's changes at once.
    products.join().await?;
    let importer = Imports::new(products.clone(), settings.tunables.import_hosts);
    let (worker_done, command_done) = (CancellationToken::new(), CancellationToken::new());
    // The catalogue can be imported without JWT_SECRET.
    if let Ok(keys) = settings.keys() {
        importer.connect(Box::pin(owners(settings, &products, keys)).await?);
    }
    let command = async {
        let _stops_worker = command_done.drop_guard_ref();
        command(importer.as_ref()).await
    };
    let worker = async {
        let _leaves_presence = worker_done.drop_guard_ref();
        shop_import::work(Arc::clone(&importer), Jobs::new(products::SERVICE, command_done.clone())).await;
    };
    let presence = products::background(products, Jobs::new(products::SERVICE, worker_done.clone()));
    let (result, (), ()) = tokio::join!(Box::pin(command), Box::pin(worker), Box::pin(presence));
    Ok(result)
}

/// Builds the parts of the other services that imports call. They have neither a mailer nor background tasks.
async fn owners(settings: &Settings, products: &Arc<products::Products>, keys: TokenKeys) -> Result<Owners, Error> {
    let users = |database| Api::default().with::<dyn UserImportsApi>(users::UserImports::new(database));
    let users = UsersClient::from(client(settings, ServiceName::Users, users).await?);
    let orders = |database| {
        Api::default()
            .with::<dyn OrderImportApi>(orders::customers::imported::Importer::new(database, Arc::new(users.clone())))
    };
    let orders = client(settings, ServiceName::Orders, orders).await?.into();
    let payments = |database| Api::default().with::<dyn GiftCardImportsApi>(payments::GiftCardImports::new(database));
    let payments = client(settings, ServiceName::Payments, payments).await?.into();
    let (config, defaults) =
        (settings.tunables.cart(&products.config().shop)?, settings.tunables.shop_defaults.clone());
    let products = Arc::new(products::api(products.clone()).client::<ProductsClient>());
    let cart = |database: Database| {
        let shop = content::ShopSettings::new(database.clone(), defaults, config.shop.clone(), products.clone());
        cart::api(cart::Carts::new(database, products, keys.clone(), config)).with::<dyn SettingsApi>(shop)
    };
    let cart = client(settings, ServiceName::Cart, cart).await?;
    Ok(Owners { users, orders, payments, cart: cart.clone().into(), settings: cart.into(), keys })
}

/// Builds a service on its database. One that has a URL, or no login, is called over HTTP instead.
async fn client(
    settings: &Settings,
    service: ServiceName,
    build: impl FnOnce(Database) -> Api,
) -> Result<Client, Error> {
    if settings.url(service).is_some() || settings.database_url(service).is_err() {
        return Ok(Client::Http(HttpClient::new(service.as_str(), &settings.url_or_default(service)?)?));
    }
    let database = Database::connect(&super::login(settings, service).await?, &few())?;
    schemas::check(&database, service).await?;
    Ok(build(database).client())
}

/// The exporter, which only reads.
pub async fn exporter(settings: &Settings) -> Result<Arc<dyn ImportsApi>, Error> {
    let database = open_database(settings, ServiceName::Products).await?;
    let config = settings.tunables.products(&shop::for_command(settings, &database).await?)?;
    let products = products::Products::new(database, config);
    Ok(Imports::new(products, settings.tunables.import_hosts))
}
