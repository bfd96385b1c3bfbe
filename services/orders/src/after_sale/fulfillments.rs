//! Fulfilments: the parcels of an order, and the implementation of [`FulfillmentsApi`].
//!
//! [`Sale`] counts the units and moves the saga. This module stores the parcels, and queues their emails.

pub(crate) mod model;
pub(crate) mod repository;
pub mod tracking_files;

use std::sync::Arc;

use database::Transaction;
use database::audit::Action;
use domain::{FulfillmentId, LocationId, OrderId, OrderStatus, Tracking};
use mail::Due;
use orders_client::fulfillments::{
    CreateFulfillment, CreatedFulfillment, Fulfillment, FulfillmentsApi, MAX_FULFILLMENTS, OrderToShip, ShipOrders,
    ShipResult, ShippedOrders, UpdateFulfillment,
};
use orders_client::{Order, OrdersClient};
use serde_json::Value;
use service::idempotency::{self, Operation};
use service::{Caller, Error, Permission, async_methods, validate};

use super::holds;
use super::sale::Sale;
use super::stockroom::Origins;
use crate::checkout::model::Step;
use crate::checkout::saga::{Input, State};
use crate::record::model::{check_address_kept, check_batch, not_found};
use crate::record::updates::{publish_update, record_audit_entry};
use crate::{Orders, OrdersConfig, checkout, record};

const SHIP_ORDER: Action = Action::named("order.ship");
const CANCEL_FULFILLMENT: Action = Action::named("fulfillment.cancel");
const UPDATE_FULFILLMENT: Action = Action::named("fulfillment.update");

/// Ships orders in parcels.
pub struct Fulfillments {
    orders: Arc<Orders>,
}

impl Fulfillments {
    /// Creates the feature.
    pub fn new(orders: Arc<Orders>) -> Arc<Fulfillments> {
        Arc::new(Fulfillments { orders })
    }
}

/// The findings of other services about the parcels of a request.
pub(crate) struct Checks {
    pub disputed: Vec<OrderId>,
    pub origins: Origins,
    pub captured: holds::Captures,
}

impl Orders {
    /// Asks the other services about one parcel per order. Captures the holds of those that nothing else stops.
    pub(crate) async fn check_parcels(
        &self,
        caller: &Caller,
        operation: &Operation,
        parcels: &[(OrderId, CreateFulfillment)],
        location: Option<LocationId>,
    ) -> Result<Checks, Error> {
        let ids = Vec::from_iter(parcels.iter().map(|(id, _)| *id));
        let unconfirmed = Vec::from_iter(parcels.iter().filter(|(_, it)| !it.ship_anyway).map(|(id, _)| *id));
        let disputed = self.disputed(caller, &unconfirmed).await?;
        let origins = self.origins(&ids, parcels.first().and_then(|(_, it)| it.items.as_deref()), location).await?;
        let (db, mut ready) = (self.database.read().await?, Vec::new());
        let held = holds::held_among(&db, &ids).await?;
        for (id, parcel) in parcels.iter().filter(|(id, _)| held.contains(id) && !disputed.contains(id)) {
            // Only a trial: the sale is not saved.
            let mut sale = Sale::read(&db, *id).await?;
            if model::ship(&mut sale, 0, parcel.clone()).is_ok() && origins.of(*id).is_ok() {
                ready.push(sale.order);
            }
        }
        drop(db);
        Ok(Checks { disputed, origins, captured: self.capture_each(caller, operation, ready).await? })
    }
}

#[async_methods]
impl FulfillmentsApi for Fulfillments {
    async fn fulfillments(&self, caller: &Caller, orders: &[OrderId]) -> Result<Vec<Fulfillment>, Error> {
        let owner = caller.buyer_filter(Permission::OrdersRead)?;
        check_batch(orders)?;
        let db = self.orders.database.read().await?;
        Ok(repository::of_orders(&db, orders, owner.as_deref()).await?)
    }

    async fn create_fulfillment(
        &self,
        caller: &Caller,
        order: OrderId,
        input: CreateFulfillment,
    ) -> Result<CreatedFulfillment, Error> {
        validate(&input)?;
        let operation = Operation::new(OrdersClient::CREATE_FULFILLMENT, caller, None, &(order, &input))?;
        let checks =
            Box::pin(self.orders.check_parcels(caller, &operation, &[(order, input.clone())], input.location_id)).await;
        let (caller, config) = (caller.clone(), self.orders.config.clone());
        let created = idempotency::write(&self.orders.database, operation, move |tx| {
            Box::pin(async move {
                // A refusal goes through the transaction, so that a retry gets its stored response.
                let checks = checks?;
                create(tx, &config, &caller, Sale::lock(tx, order).await?, input, &checks)
                    .await
                    .map_err(holds::retryable)
            })
        })
        .await?;
        self.orders.report_units(&[order]).await;
        Ok(created)
    }

    async fn cancel_fulfillment(&self, caller: &Caller, id: FulfillmentId) -> Result<Order, Error> {
        let operation = Operation::new(OrdersClient::CANCEL_FULFILLMENT, caller, None, &id)?;
        let (caller, config) = (caller.clone(), self.orders.config.clone());
        let order: Order = idempotency::write(&self.orders.database, operation, move |tx| {
            Box::pin(async move { cancel(tx, &config, &caller, id).await })
        })
        .await?;
        self.orders.labels_due.notify_one();
        self.orders.report_units(&[order.id]).await;
        Ok(order)
    }

    async fn update_fulfillment(
        &self,
        caller: &Caller,
        id: FulfillmentId,
        input: UpdateFulfillment,
    ) -> Result<Order, Error> {
        validate(&input)?;
        let operation = Operation::new(OrdersClient::UPDATE_FULFILLMENT, caller, None, &(id, &input))?;
        let caller = caller.clone();
        idempotency::write(&self.orders.database, operation, move |tx| {
            Box::pin(async move { update(tx, &caller, id, &input.tracking).await })
        })
        .await
    }

    async fn ship_orders(&self, caller: &Caller, input: ShipOrders) -> Result<ShippedOrders, Error> {
        validate(&input)?;
        let ids = Vec::from_iter(input.orders.iter().map(|it| it.order_id));
        model::check_distinct(&ids)?;
        let operation = Operation::new(OrdersClient::SHIP_ORDERS, caller, None, &input)?;
        let parcel = |OrderToShip { order_id, tracking, expected_address_stamp, ship_anyway }| {
            (
                order_id,
                CreateFulfillment { tracking, expected_address_stamp, ship_anyway, ..CreateFulfillment::default() },
            )
        };
        let parcels = Vec::from_iter(input.orders.into_iter().map(parcel));
        let checks = Box::pin(self.orders.check_parcels(caller, &operation, &parcels, input.location_id)).await;
        let (caller, config) = (caller.clone(), self.orders.config.clone());
        let shipped = idempotency::write(&self.orders.database, operation, move |tx| {
            Box::pin(async move { ship_each(tx, &config, &caller, parcels, &checks?).await })
        })
        .await?;
        self.orders.report_units(&ids).await;
        Ok(shipped)
    }
}

/// Ships all that is left of an order. If it is already shipped, replaces the tracking of its newest parcel.
pub(crate) async fn ship_order(
    tx: &Transaction,
    config: &OrdersConfig,
    caller: &Caller,
    id: OrderId,
    parcel: CreateFulfillment,
    checks: &Checks,
) -> Result<Order, Error> {
    let sale = Sale::lock(tx, id).await?;
    let Some(new) = parcel.tracking.as_ref().filter(|_| sale.order.status == OrderStatus::Shipped) else {
        return Ok(create(tx, config, caller, sale, parcel, checks).await?.order);
    };
    model::check_label(&sale.order, parcel.expected_address_stamp.as_deref())?;
    if sale.order.tracking.as_ref() == Some(new) {
        return Ok(sale.order);
    }
    let parcels = repository::of_orders(tx, &[id], None).await?;
    if let Some(newest) = model::newest(&parcels) {
        repository::set_tracking(tx, newest.id, new).await?;
    }
    repository::set_order_tracking(tx, id, Some(new)).await?;
    let order = publish_update(tx, id).await?;
    record_audit_entry(tx, caller, SHIP_ORDER, &order, None).await?;
    Ok(order)
}

/// Ships one parcel, if its `checks` allow it. Every client error arises before the first write, which
/// [`ship_each`] relies on.
pub(crate) async fn create(
    tx: &Transaction,
    config: &OrdersConfig,
    caller: &Caller,
    mut sale: Sale,
    input: CreateFulfillment,
    checks: &Checks,
) -> Result<CreatedFulfillment, Error> {
    let id = sale.order.id;
    let earlier = repository::of_orders(tx, &[id], None).await?;
    let (has_new_tracking, ship_anyway) = (sale.order.tracking != input.tracking, input.ship_anyway);
    let mut fulfillment = model::ship(&mut sale, earlier.len(), input)?;
    model::check_undisputed(id, &checks.disputed)?;
    fulfillment.location_id = checks.origins.of(id)?;
    if !ship_anyway {
        holds::check_captured(&sale.order, &checks.captured)?;
    }
    let email = config.sends_email.get().then(|| model::email(&sale, &fulfillment, &config.shop.get()));
    repository::insert(tx, &sale.order, &fulfillment).await?;
    Box::pin(sale.save(tx, config)).await?;
    if has_new_tracking {
        repository::set_order_tracking(tx, id, fulfillment.tracking.as_ref()).await?;
    }
    if let Some(email) = email {
        mail::record(tx, &[email]).await?;
    }
    Ok(CreatedFulfillment { order: finish(tx, caller, SHIP_ORDER, id).await?, fulfillment })
}

/// Saves a sale. If no goods are left to ship, it also fulfils the units that need no shipping, without an email, and
/// delivers the order if its parcels have arrived.
pub(crate) async fn save_and_complete(tx: &Transaction, config: &OrdersConfig, sale: Sale) -> Result<(), Error> {
    let (id, state) = (sale.order.id, sale.state.clone());
    Box::pin(save_with_services(tx, config, sale)).await?;
    if state == State::PartlyShipped { super::labels::deliver_if_arrived(tx, config, id).await } else { Ok(()) }
}

async fn save_with_services(tx: &Transaction, config: &OrdersConfig, sale: Sale) -> Result<(), Error> {
    let (id, is_due) = (sale.order.id, model::has_only_services_left(&sale));
    let has_parcel_under_way = matches!(sale.state, State::PartlyShipped | State::Shipped);
    Box::pin(sale.save(tx, config)).await?;
    if !is_due {
        return Ok(());
    }
    let mut sale = Sale::read(tx, id).await?;
    let (earlier, tracking) = (repository::of_orders(tx, &[id], None).await?.len(), sale.order.tracking.clone());
    // The change may have cancelled the whole order.
    if !sale.state.is_sold() || earlier >= MAX_FULFILLMENTS {
        return Ok(());
    }
    let fulfillment = model::ship(&mut sale, earlier, CreateFulfillment::default())?;
    sale.order.tracking = tracking;
    repository::insert(tx, &sale.order, &fulfillment).await?;
    Box::pin(sale.save(tx, config)).await?;
    if !has_parcel_under_way {
        Box::pin(checkout::runner::advance(tx, config, &[Step::of(id, Input::Deliver)])).await?;
    }
    Ok(())
}

async fn ship_each(
    tx: &Transaction,
    config: &OrdersConfig,
    caller: &Caller,
    parcels: Vec<(OrderId, CreateFulfillment)>,
    checks: &Checks,
) -> Result<ShippedOrders, Error> {
    // All locks are taken at once and in key order, so that concurrent batches cannot deadlock.
    let ids: Vec<OrderId> = parcels.iter().map(|(id, _)| *id).collect();
    let locked = checkout::repository::lock(tx, &ids).await?;
    let mut results = Vec::with_capacity(parcels.len());
    for (order_id, parcel) in parcels {
        let shipped = match locked.get(&order_id) {
            Some(Ok(_)) => Box::pin(create(tx, config, caller, Sale::read(tx, order_id).await?, parcel, checks)).await,
            Some(Err(_)) => Err(Error::conflict("order_not_shippable", "the saga of this order cannot be read")),
            None => Err(not_found()),
        };
        results.push(match shipped {
            Ok(created) => ShipResult { order_id, order: Some(created.order), error: None },
            Err(error) if error.is_domain() => ShipResult { order_id, order: None, error: Some(error.body()) },
            Err(error) => return Err(error),
        });
    }
    Ok(ShippedOrders { results })
}

pub(crate) async fn cancel(
    tx: &Transaction,
    config: &OrdersConfig,
    caller: &Caller,
    id: FulfillmentId,
) -> Result<Order, Error> {
    let (mut sale, mut parcels, position) = lock(tx, id).await?;
    let (parcel, order_id) = (parcels.remove(position), sale.order.id);
    if parcel.cancelled_at.is_some() {
        return Ok(sale.order);
    }
    let is_implicit = sale.has_implicit_parcel;
    model::cancel(&mut sale, &parcel)?;
    if is_implicit {
        repository::insert(tx, &sale.order, &parcel).await?;
    }
    repository::cancel(tx, id).await?;
    Box::pin(sale.save(tx, config)).await?;
    let tracking = model::newest(&parcels).and_then(|newest| newest.tracking.as_ref());
    repository::set_order_tracking(tx, order_id, tracking).await?;
    finish(tx, caller, CANCEL_FULFILLMENT, order_id).await
}

async fn update(tx: &Transaction, caller: &Caller, id: FulfillmentId, tracking: &Tracking) -> Result<Order, Error> {
    let (sale, mut parcels, position) = lock(tx, id).await?;
    if parcels[position].cancelled_at.is_some() {
        return Err(Error::conflict("fulfillment_cancelled", "this parcel was cancelled"));
    }
    check_address_kept(&sale.order)?;
    if parcels[position].tracking.replace(tracking.clone()).as_ref() == Some(tracking) {
        return Ok(sale.order);
    }
    // An implicit fulfilment has no row, and reads the order's tracking.
    repository::set_tracking(tx, id, tracking).await?;
    let newest = model::newest(&parcels).and_then(|newest| newest.tracking.as_ref());
    repository::set_order_tracking(tx, sale.order.id, newest).await?;
    let order = publish_update(tx, sale.order.id).await?;
    record_audit_entry(tx, caller, UPDATE_FULFILLMENT, &order, None).await?;
    Ok(order)
}

/// Stores the parcel of an order that the previous release shipped, before the order gets more to ship.
pub(crate) async fn store_implicit(tx: &Transaction, sale: &mut Sale) -> Result<(), Error> {
    if std::mem::take(&mut sale.has_implicit_parcel) {
        let parcels = repository::of_orders(tx, &[sale.order.id], None).await?;
        if let Some(parcel) = model::newest(&parcels) {
            repository::insert(tx, &sale.order, parcel).await?;
        }
    }
    Ok(())
}

/// Locks a fulfilment's order. Returns it with all its fulfilments, and the position of this one among them.
async fn lock(tx: &Transaction, id: FulfillmentId) -> Result<(Sale, Vec<Fulfillment>, usize), Error> {
    let missing = || Error::not_found("fulfillment_not_found", "fulfilment not found");
    let order_id = repository::order_of(tx, id).await?.ok_or_else(missing)?;
    let sale = Sale::lock(tx, order_id).await?;
    let parcels = repository::of_orders(tx, &[order_id], None).await?;
    let position = parcels.iter().position(|parcel| parcel.id == id).ok_or_else(missing)?;
    Ok((sale, parcels, position))
}

/// Records the audit entry, and returns the changed order.
async fn finish(tx: &Transaction, caller: &Caller, action: Action, id: OrderId) -> Result<Order, Error> {
    let order = record::repository::order(tx, id).await?;
    record_audit_entry(tx, caller, action, &order, None).await?;
    Ok(order)
}

/// Adds the parcel to the template data of an email that is about one. `None` if the parcel has since been cancelled.
pub(crate) async fn email_data(
    orders: &Orders,
    email: &Due,
    order: &Order,
    data: Value,
) -> Result<Option<Value>, Error> {
    let Some(id) = email.data["fulfillment_id"].as_str() else { return Ok(Some(data)) };
    let id: FulfillmentId = id.parse().map_err(Error::internal)?;
    let db = orders.database.read().await?;
    Ok(model::with_parcel(order, &repository::of_orders(&db, &[order.id], None).await?, id, data))
}
