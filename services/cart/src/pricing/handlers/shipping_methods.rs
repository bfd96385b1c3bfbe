//! Shipping methods: the implementation of [`ShippingApi`]. Each change first revises the pricing rules, which locks
//! them, so changes to zones and methods run one at a time.

use cart_client::CartClient;
use cart_client::shipping::{CreateShippingMethod, ShippingApi, ShippingMethod, UpdateShippingMethod};
use database::Transaction;
use database::audit::{Action, Operator, Subject};
use domain::{LocationId, ShippingMethodId};
use service::idempotency::{self, Operation};
use service::{Caller, Error, Found, async_methods};

use crate::pricing::Pricing;
use crate::pricing::shipping::methods::{self, repository};
use crate::pricing::shipping::zones::repository as destinations;

const CREATE: Action = Action::named("shipping_method.create");
const UPDATE: Action = Action::named("shipping_method.update");
const DELETE: Action = Action::named("shipping_method.delete");

#[async_methods]
impl ShippingApi for Pricing {
    async fn shipping_methods(&self, _caller: &Caller) -> Result<Vec<ShippingMethod>, Error> {
        let db = self.database.read().await?;
        destinations::methods(&db).await
    }

    async fn create_shipping_method(
        &self,
        caller: &Caller,
        input: CreateShippingMethod,
    ) -> Result<ShippingMethod, Error> {
        let operation = Operation::new(CartClient::CREATE_SHIPPING_METHOD, caller, None, &input)?;
        let mut method = methods::new_method(input)?;
        let located = self.check_location(caller, method.terms.location_id).await;
        let operator = caller.operator()?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                // Only here, so that a retry gets its stored response.
                located?;
                let zones = destinations::lock(tx).await?;
                let zone = methods::zone_for(&zones, &method)?;
                method.country_code = zone.destination.country_code;
                let method = methods::placed(method, zone, &zones)?;
                repository::save(tx, zone.id, &method).await?;
                record(tx, operator, CREATE, &method).await?;
                Ok(method)
            })
        })
        .await
    }

    async fn update_shipping_method(
        &self,
        caller: &Caller,
        id: ShippingMethodId,
        changes: UpdateShippingMethod,
    ) -> Result<ShippingMethod, Error> {
        let operation = Operation::new(CartClient::UPDATE_SHIPPING_METHOD, caller, None, &(id, &changes))?;
        let located = self.check_location(caller, changes.location_id.flatten()).await;
        let operator = caller.operator()?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                located?;
                let zones = destinations::lock(tx).await?;
                let (zone, method) = methods::find(&zones, id)?;
                let method = methods::placed(methods::changed(method.clone(), changes)?, zone, &zones)?;
                repository::save(tx, zone.id, &method).await?;
                record(tx, operator, UPDATE, &method).await?;
                Ok(method)
            })
        })
        .await
    }

    async fn delete_shipping_method(&self, caller: &Caller, id: ShippingMethodId) -> Result<(), Error> {
        let operation = Operation::new(CartClient::DELETE_SHIPPING_METHOD, caller, None, &id)?;
        let operator = caller.operator()?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let zones = destinations::lock(tx).await?;
                let (_, method) = methods::find(&zones, id)?;
                methods::check_deletable(method)?;
                repository::delete(tx, id).await?;
                record(tx, operator, DELETE, method).await
            })
        })
        .await
    }
}

impl Pricing {
    /// Checks that a location exists, if one is named. Errors: `location_not_found`.
    async fn check_location(&self, caller: &Caller, named: Option<LocationId>) -> Result<(), Error> {
        let Some(id) = named else { return Ok(()) };
        let all = self.locations.locations(&caller.with_idempotency_key(None)).await.found()?;
        let all = all.ok_or_else(|| Error::unavailable("the products service is being upgraded"))?;
        let is_known = all.iter().any(|location| location.id == id);
        if is_known { Ok(()) } else { Err(Error::not_found("location_not_found", "location not found")) }
    }
}

async fn record(tx: &Transaction, operator: Operator, action: Action, method: &ShippingMethod) -> Result<(), Error> {
    let name = method.terms.name.as_deref().unwrap_or("default");
    let reason = format!("{}: {name}, {}", method.country_code, method.terms.price);
    let operator = operator.because(reason);
    Ok(operator.record(tx, action, Subject::new(method.id.uuid())).await?)
}
