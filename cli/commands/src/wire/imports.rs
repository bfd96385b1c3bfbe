//! The importer inside a command, whether or not a shop runs on the same database.

use std::sync::Arc;

use products::imports::{self, Imports};
use products_client::imports::ImportsApi;
use tokio_util::sync::CancellationToken;

use super::error::Error;
use super::serve::{catalogue, open_database};
use super::settings::Settings;
use crate::service_name::ServiceName;

/// Runs `command` beside an import worker. The worker of a running shop may take the job instead.
pub async fn with_importer<T>(
    settings: &Settings,
    command: impl AsyncFnOnce(&dyn ImportsApi) -> T,
) -> Result<T, Error> {
    Box::pin(load_shop_settings(settings)).await?;
    let products = catalogue(settings, open_database(settings, ServiceName::Products).await?).await?;
    // A running shop now stops trusting its in-process cache, so it shows this process's changes at once.
    products.join().await?;
    let (importer, worker_done, command_done) =
        (Imports::new(&products), CancellationToken::new(), CancellationToken::new());
    let command = async {
        let _stops_worker = command_done.drop_guard_ref();
        command(importer.as_ref()).await
    };
    let worker = async {
        let _leaves_presence = worker_done.drop_guard_ref();
        imports::work(Arc::clone(&importer), command_done.clone()).await;
    };
    let presence = products::background(products, worker_done.clone());
    let (result, (), ()) = tokio::join!(Box::pin(command), Box::pin(worker), Box::pin(presence));
    Ok(result)
}

/// The exporter, which only reads.
pub async fn exporter(settings: &Settings) -> Result<Arc<dyn ImportsApi>, Error> {
    let database = open_database(settings, ServiceName::Products).await?;
    Ok(Imports::new(&products::Products::new(database, settings.tunables.products.clone())))
}

/// Loads the shop settings from cart's database. Without a login for it, the defaults apply.
async fn load_shop_settings(settings: &Settings) -> Result<(), Error> {
    if settings.database_url(ServiceName::Cart).is_ok() {
        let (defaults, current) = (settings.tunables.shop_defaults.clone(), &settings.tunables.shop);
        let database = open_database(settings, ServiceName::Cart).await?;
        current.set(cart::shop::settings::ShopSettings::new(database, defaults, current.clone()).read().await?);
    }
    Ok(())
}
