//! Shipping zones: the implementation of [`ZonesApi`]. Each country keeps its own row and tax rate.

use cart_client::zones::{SetZone, ZonesApi};
use cart_client::{CartClient, Destination, Rate, Region};
use database::Transaction;
use database::audit::{Action, Operator, Subject};
use domain::Currency;
use service::idempotency::{self, Operation};
use service::{Caller, Error, async_methods, validate};
use uuid::Uuid;

use crate::pricing::Pricing;
use crate::pricing::shipping::methods;
use crate::pricing::shipping::zone_plan::{self, Plan};
use crate::pricing::shipping::zones::{Zone, destination_not_found, repository as destinations, with_checked_texts};

const SET_DESTINATION: Action = Action::named("destination.set");
const REMOVE_DESTINATION: Action = Action::named("destination.remove");

#[async_methods]
impl ZonesApi for Pricing {
    async fn destinations(&self, _caller: &Caller) -> Result<Vec<Destination>, Error> {
        let db = self.database.read().await?;
        let zones = destinations::read(&db).await?;
        let rules = self.rules.current(&db).await?;
        Ok(zones.iter().map(|zone| rules.with_tax_status(zone.destination.clone(), &zones)).collect())
    }

    async fn set_destination(&self, caller: &Caller, region: Region, rate: Rate) -> Result<Destination, Error> {
        validate(&rate)?;
        let operation = Operation::new(CartClient::SET_DESTINATION, caller, None, &(region, &rate))?;
        let (region, rate) = (region.checked()?, with_checked_texts(rate)?);
        let operator = caller.operator()?.because(describe_rate(region, &rate));
        let rules = self.current_rules().await?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let id = destinations::put(tx, region, &rate).await?;
                destinations::split(tx).await?;
                operator.record(tx, SET_DESTINATION, Subject::new(id)).await?;
                let zones = destinations::read(tx).await?;
                let saved =
                    Zone::serving(&zones, region, rate.shipping.currency()).ok_or_else(destination_not_found)?;
                Ok(rules.with_tax_status(saved.destination.clone(), &zones))
            })
        })
        .await
    }

    async fn remove_destination(&self, caller: &Caller, region: Region, currency: Currency) -> Result<(), Error> {
        let operation = Operation::new(CartClient::REMOVE_DESTINATION, caller, None, &(region, currency))?;
        let operator = caller.operator()?.because(format!("{region}, {currency}"));
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                // The code is not checked, so that every stored zone can be removed.
                let id = match destinations::delete(tx, region, currency).await? {
                    None if region == Region::UK => destinations::delete(tx, Region::GB, currency).await?,
                    deleted => deleted,
                };
                let id = id.ok_or_else(destination_not_found)?;
                operator.record(tx, REMOVE_DESTINATION, Subject::new(id)).await?;
                Ok(())
            })
        })
        .await
    }

    async fn set_zone(&self, caller: &Caller, input: SetZone) -> Result<Vec<Destination>, Error> {
        let operation = Operation::new(CartClient::SET_ZONE, caller, None, &input)?;
        let rates = zone_plan::rates(&input)?;
        let operator = caller.operator()?;
        let rules = self.current_rules().await?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let plan = zone_plan::plan(&destinations::lock(tx).await?, &input, rates)?;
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
                operator.record(tx, REMOVE_DESTINATION, Subject::new(id)).await?;
                Ok(())
            })
        })
        .await
    }
}

/// Carries out a plan, with one audit entry per country. Returns the zone's id.
async fn save(tx: &Transaction, mut operator: Operator, plan: &Plan) -> Result<Uuid, Error> {
    for (region, _) in &plan.moved {
        destinations::delete(tx, *region, plan.currency).await?;
    }
    let mut rows = Vec::new();
    for (region, rate) in &plan.rates {
        let row = destinations::put(tx, *region, rate).await?;
        operator.reason = Some(describe_rate(*region, rate));
        operator.record(tx, SET_DESTINATION, Subject::new(row)).await?;
        rows.push(row);
    }
    for (region, former) in &plan.moved {
        destinations::leave(tx, *region, plan.currency, *former).await?;
    }
    let id = plan.zone_id.unwrap_or(rows[0]);
    // The zone's own row may be that of a removed country, and then takes another one.
    rows.push(id);
    destinations::join(tx, &rows, id, plan.name.as_deref()).await?;
    for region in &plan.removed {
        destinations::delete(tx, *region, plan.currency).await?;
        operator.reason = Some(format!("{region}, {}", plan.currency));
        operator.record(tx, REMOVE_DESTINATION, Subject::new(id)).await?;
    }
    for method in &plan.methods {
        methods::repository::save(tx, id, method).await?;
    }
    Ok(id)
}

/// Describes a shipping zone's new rates for the audit log.
fn describe_rate(region: Region, rate: &Rate) -> String {
    let free = rate.free_from.map(|limit| format!(", free shipping from {limit}")).unwrap_or_default();
    let tax = if rate.tax_included { "included" } else { "added" };
    let shipping_tax = rate.shipping_tax.map(|rule| format!(", shipping tax {}", rule.as_str())).unwrap_or_default();
    let category = rate.tax_category.map(|category| format!(", VAT category {}", category.code())).unwrap_or_default();
    let net = if rate.shipping_excludes_tax == Some(true) { " net" } else { "" };
    let class = rate.shipping_tax_class.iter().find(|class| !class.is_empty());
    let class = class.map(|class| format!(", shipping tax class {class}")).unwrap_or_default();
    format!("{region}: {}{net}{free}, {} % tax {tax}{shipping_tax}{class}{category}", rate.shipping, rate.tax_percent)
}
