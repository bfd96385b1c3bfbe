//! Fills the read models that one service keeps of another's data, so that they are complete before a service starts.
//!
//! The services keep them up to date. That is not enough after an upgrade or a restore: the source may be down, or
//! still run a release that knows no such read model.

use content::StoredSettings;
use database::migrate::Step;
use database::{Database, Login, PoolLimits};
use domain::CorrelationId;
use products::Products;
use products_client::prices::PricesApi;
use serde_json::{Value, json};
use service::Caller;
use shop_settings::Shop;
use tokio_postgres::Client;
use uuid::Uuid;

use super::error::Error;
use super::names;
use super::owner::connect;
use super::settings::Settings;
use crate::service_name::ServiceName;

/// Updates the read models after one service or all were migrated with these `steps`.
pub(super) async fn fill(settings: &Settings, service: Option<ServiceName>, steps: &[Step]) -> Result<(), Error> {
    let mut results = vec![copy_settings(settings, service, steps).await];
    if service.is_none_or(|one| matches!(one, ServiceName::Cart | ServiceName::Payments | ServiceName::Orders)) {
        results.extend([copy_disputes(settings).await, copy_tags(settings, steps).await]);
    }
    if service.is_none_or(|one| one == ServiceName::Cart) {
        results.push(Box::pin(copy_markets(settings)).await);
    }
    match results.into_iter().collect() {
        // The other schema may be out of reach, or not migrated yet.
        Err(error) if service.is_some() => {
            tracing::info!(%error, "a read model is left for the services to fill");
            Ok(())
        }
        result => result,
    }
}

/// Replaces any other revision, so that a restore leaves no newer one behind.
async fn copy_settings(settings: &Settings, only: Option<ServiceName>, steps: &[Step]) -> Result<(), Error> {
    const STORE: &str = "INSERT INTO shop_settings_cache AS cache (revision, settings) VALUES ($1, $2)
        ON CONFLICT (only_row) DO UPDATE SET revision = $1, settings = $2 WHERE cache.revision <> $1";
    let cart = pool(settings, ServiceName::Cart).await?;
    let stored = content::stored_settings(&cart).await;
    cart.close();
    let is_new = steps.iter().any(|step| step.version == 1 && step.schema != "messaging");
    let stored = match stored {
        // A service whose schema was only just created belongs to a new shop, even if cart has yet to be migrated.
        Err(_) if only.is_some() && is_new => StoredSettings::default(),
        stored => stored?,
    };
    let mut shop = json!(stored.shop(&Shop::default())?.without_password());
    // This command may lack the services' CART_CURRENCY, so a currency that the merchant has not set is left to them.
    shop["currency"] = stored.settings["currency"].clone();
    for service in
        Settings::with_database().filter(|it| *it != ServiceName::Cart && only.is_none_or(|only| only == *it))
    {
        open(settings, service).await?.execute(STORE, &[&stored.revision, &shop]).await?;
    }
    Ok(())
}

/// Until its first poll, cart needs to know only which carts a list may apply to. That depends on no shop setting.
async fn copy_markets(settings: &Settings) -> Result<(), Error> {
    let database = pool(settings, ServiceName::Products).await?;
    let config = settings.tunables.products(&settings.tunables.shop_defaults.clone().into())?;
    let caller = Caller::anonymous(CorrelationId::new());
    let markets = Products::new(database.clone(), config).price_markets(&caller).await;
    database.close();
    let (cart, lists) = (open(settings, ServiceName::Cart).await?, json!(markets?.lists));
    cart.execute(cart::lifecycle::STORE_MARKETS, &[&lists]).await?;
    Ok(())
}

async fn copy_disputes(settings: &Settings) -> Result<(), Error> {
    let (from, to) = (open(settings, ServiceName::Payments).await?, open(settings, ServiceName::Orders).await?);
    let list = from.query_one(payments::lifecycle::DISPUTED_ORDERS, &[&None::<Uuid>]).await?;
    let (revision, ids): (Uuid, Vec<Uuid>) = (list.get("revision"), list.get("order_ids"));
    to.execute(orders::lifecycle::STORE_DISPUTED_ORDERS, &[&revision, &ids]).await?;
    Ok(())
}

/// Works in one transaction, so a running cart service keeps its tags until all are copied.
async fn copy_tags(settings: &Settings, steps: &[Step]) -> Result<(), Error> {
    let (from, mut to) = (open(settings, ServiceName::Orders).await?, open(settings, ServiceName::Cart).await?);
    let tx = to.transaction().await?;
    // A feed that was rolled back and created again has other positions.
    if steps.iter().any(|step| step.schema == orders::SCHEMA) {
        tx.batch_execute(cart::lifecycle::FORGET_TAGS).await?;
    }
    let mut position: i64 = tx.query_one(cart::lifecycle::LOCK_TAG_FEED, &[]).await?.get("position");
    loop {
        let page: Value = from.query_one(orders::lifecycle::TAG_CHANGES, &[&position]).await?.get(0);
        position = tx.query_one(cart::lifecycle::STORE_TAGS, &[&page]).await?.get("position");
        if page["is_last"] == true {
            return Ok(tx.commit().await?);
        }
    }
}

async fn open(settings: &Settings, service: ServiceName) -> Result<Client, Error> {
    let client = connect(&names::migration_url(settings, service).await?).await?;
    client.batch_execute(&format!("SET search_path = {}", names::login(settings, service).await?.schema)).await?;
    Ok(client)
}

/// Like [`open`], for a service's own code.
async fn pool(settings: &Settings, service: ServiceName) -> Result<Database, Error> {
    let (url, schema) = (names::migration_url(settings, service).await?, names::login(settings, service).await?.schema);
    let limits = PoolLimits { max: 2, warm: 0, ..PoolLimits::default() };
    Ok(Database::connect(&Login::of_service(&url, service.as_str(), &schema), &limits)?)
}
