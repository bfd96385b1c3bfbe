//! Fills the read models that one service keeps of another's data, so that they are complete before a service starts.
//!
//! The services keep them up to date. That is not enough after an upgrade or a restore: the source may be down, or
//! still run a release that knows no such read model.

use tokio_postgres::Client;
use uuid::Uuid;

use super::error::Error;
use super::names;
use super::owner::connect;
use super::settings::Settings;
use crate::service_name::ServiceName;

/// Updates the read models after migrating one service or all.
pub(super) async fn fill(settings: &Settings, service: Option<ServiceName>) -> Result<(), Error> {
    if service.is_some_and(|one| !matches!(one, ServiceName::Payments | ServiceName::Orders)) {
        return Ok(());
    }
    let results = [copy_disputes(settings).await];
    match results.into_iter().collect() {
        // The other schema may be out of reach, or not migrated yet.
        Err(error) if service.is_some() => {
            tracing::info!(%error, "a read model is left for the services to fill");
            Ok(())
        }
        result => result,
    }
}

async fn copy_disputes(settings: &Settings) -> Result<(), Error> {
    let (from, to) = (open(settings, ServiceName::Payments).await?, open(settings, ServiceName::Orders).await?);
    let list = from.query_one(payments::lifecycle::DISPUTED_ORDERS, &[&None::<Uuid>]).await?;
    let (revision, ids): (Uuid, Vec<Uuid>) = (list.get("revision"), list.get("order_ids"));
    to.execute(orders::lifecycle::STORE_DISPUTED_ORDERS, &[&revision, &ids]).await?;
    Ok(())
}

async fn open(settings: &Settings, service: ServiceName) -> Result<Client, Error> {
    let client = connect(&names::migration_url(settings, service).await?).await?;
    client.batch_execute(&format!("SET search_path = {}", names::login(settings, service).await?.schema)).await?;
    Ok(client)
}
