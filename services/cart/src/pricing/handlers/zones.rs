//! Zones of many countries: the implementation of [`ZonesApi`]. Each country keeps its own row and tax rate.

use cart_client::zones::{SetZone, ZonesApi};
use cart_client::{CartClient, Destination};
use database::Transaction;
use database::audit::{self, Operator, Subject};
use service::idempotency::{self, Operation};
use service::{Caller, Error, async_methods};
use uuid::Uuid;

use super::shipping_methods;
use crate::Carts;
use crate::carts::handlers::{REMOVE_DESTINATION, SET_DESTINATION, describe_rate};
use crate::pricing::shipping::methods;
use crate::pricing::shipping::zone_plan::{self, Plan};
use crate::pricing::shipping::zones::{destination_not_found, repository as destinations};

#[async_methods]
impl ZonesApi for Carts {
    async fn set_zone(&self, caller: &Caller, input: SetZone) -> Result<Vec<Destination>, Error> {
        let operation = Operation::new(CartClient::SET_ZONE, caller, None, &input)?;
        let rates = zone_plan::rates(&input)?;
        let operator = Operator { actor: caller.actor()?, reason: None };
        let rules = {
            let db = self.database.read().await?;
            self.rules.current(&db).await?
        };
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let plan = zone_plan::plan(&shipping_methods::lock_zones(tx).await?, &input, rates)?;
                let id = save(tx, operator, &plan).await?;
                let zones = destinations::read(tx).await?;
                let saved = zones.iter().filter(|zone| zone.id == id);
                Ok(saved.map(|zone| rules.with_tax_status(zone.destination.clone(), &zones)).collect())
            })
        })
        .await
    }

    async fn remove_zone(&self, caller: &Caller, id: Uuid) -> Result<(), Error> {
        let operation = Operation::new(CartClient::REMOVE_ZONE, caller, None, &id)?;
        let actor = caller.actor()?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let countries = destinations::delete_zone(tx, id).await?;
                if countries.is_empty() {
                    return Err(destination_not_found());
                }
                let operator = Operator { actor, reason: Some(countries.join(", ")) };
                audit::record(tx, &operator, REMOVE_DESTINATION, &[Subject::new(id)], audit::Outcome::Done).await?;
                Ok(())
            })
        })
        .await
    }
}

/// Carries out a plan, with one audit entry per country. Returns the zone's id.
async fn save(tx: &Transaction, mut operator: Operator, plan: &Plan) -> Result<Uuid, Error> {
    for region in &plan.moved {
        destinations::delete(tx, *region, plan.currency).await?;
    }
    let mut rows = Vec::new();
    for (region, rate) in &plan.rates {
        let (row, _) = destinations::put(tx, *region, rate).await?;
        operator.reason = Some(describe_rate(*region, rate));
        audit::record(tx, &operator, SET_DESTINATION, &[Subject::new(row)], audit::Outcome::Done).await?;
        rows.push(row);
    }
    let id = plan.zone_id.unwrap_or(rows[0]);
    // The zone's own row may be that of a removed country, and then takes another one.
    rows.push(id);
    destinations::join(tx, &rows, id, plan.name.as_deref()).await?;
    for region in &plan.removed {
        destinations::delete(tx, *region, plan.currency).await?;
        operator.reason = Some(format!("{region}, {}", plan.currency));
        audit::record(tx, &operator, REMOVE_DESTINATION, &[Subject::new(id)], audit::Outcome::Done).await?;
    }
    for method in &plan.methods {
        methods::repository::save(tx, id, method).await?;
    }
    Ok(id)
}
