//! Applies Shopify's inventory file.

use std::sync::Arc;

use catalogue_files::StockLevel;
use database::Transaction;
use domain::CorrelationId;
use products::importing::stockroom;
use products_client::imports::ImportLine;
use products_client::locations::Location;
use service::Error;
use service::imports::Outcome;

use super::batch::{Context, Stop};
use super::catalogue;
use super::model::inventory;
use super::model::locations::{self, Mapping};
use super::repository::history;
use super::repository::snapshot::{self, Pass};

/// Finds the shop's locations for the names in a file.
pub async fn map_locations(context: &Context, names: &[String]) -> Result<Mapping, Error> {
    if names.is_empty() {
        return Ok(Mapping::default());
    }
    let db = context.database.read().await?;
    Ok(locations::map(names, stockroom::read(&db, &[]).await?.locations()))
}

/// Returns the location for each name in the file. Unless this is a preview, it creates or renames the missing ones.
pub async fn create_locations(context: &Arc<Context>, mapping: Mapping) -> Result<Vec<Location>, Stop> {
    let Mapping { mut locations, missing, .. } = mapping;
    if missing.is_empty() || context.pass == Pass::Preview {
        return Ok(locations);
    }
    let job = Arc::clone(context);
    let work = context.database.write(move |tx| {
        Box::pin(async move {
            job.hold(tx).await?;
            for position in missing {
                let placeholder = locations[position].clone();
                if placeholder.is_default {
                    stockroom::save_location(tx, &placeholder).await?;
                    continue;
                }
                let created = stockroom::create_location(tx, placeholder.name.clone(), Default::default()).await?;
                locations.iter_mut().filter(|one| one.id == placeholder.id).for_each(|one| *one = created.clone());
            }
            Ok::<_, Stop>(locations)
        })
    });
    work.await
}

/// Returns the result of each row of a batch. A preview writes nothing.
pub async fn apply(
    tx: &Transaction,
    levels: &[StockLevel],
    locations: &[Location],
    context: &Context,
) -> Result<Vec<(Outcome, ImportLine)>, Error> {
    if levels.is_empty() {
        return Ok(Vec::new());
    }
    let named: Vec<_> = levels.iter().map(inventory::as_product).collect();
    let mut snapshot = snapshot::load(tx, &named, context.pass).await?;
    history::load_never_stocked(tx, &mut snapshot).await?;
    snapshot::load_stock(tx, &mut snapshot).await?;
    for location in locations {
        if snapshot.locations.iter().all(|known| known.id != location.id) {
            snapshot.locations.push(location.clone());
        }
    }
    let (plan, results) = inventory::plan(levels, locations, &snapshot, &context.options);
    if context.pass == Pass::Import {
        catalogue::apply(tx, &plan, context, Vec::new(), CorrelationId::new()).await?;
    }
    Ok(results)
}
