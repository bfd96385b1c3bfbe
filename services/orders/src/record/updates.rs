//! The audit entry and the event that accompany a change of an order.

use database::audit::{Action, Subject};
use database::{Transaction, outbox};
use domain::OrderId;
use events::{Draft, OrderUpdated};
use orders_client::Order;
use service::{Caller, Error};

use super::repository;
use crate::SERVICE;

/// Records a staff action on an order, and its reason, in the audit log.
pub async fn record_audit_entry(
    tx: &Transaction,
    caller: &Caller,
    act: Action,
    order: &Order,
    reason: Option<String>,
) -> Result<(), Error> {
    let operator = caller.operator()?.because(reason);
    let subject = Subject::of_saga(order.id.uuid(), order.correlation_id);
    Ok(operator.record(tx, act, subject).await?)
}

/// Publishes `OrderUpdated` for a change that does not go through the saga or a `Sale`. Returns the changed order.
pub async fn publish_update(tx: &Transaction, id: OrderId) -> Result<Order, Error> {
    let order = repository::order(tx, id).await?;
    let draft = Draft::new(&OrderUpdated { order_id: id }, order.version, order.correlation_id, SERVICE);
    Box::pin(outbox::record(tx, &[draft])).await?;
    Ok(order)
}
