//! Captures the card holds of orders that ship, and the implementation of [`CaptureApi`]. See ADR 92.

use std::collections::HashMap;
use std::time::Duration;

use database::Connection;
use domain::OrderId;
use futures_util::{StreamExt, stream};
use orders_client::{CaptureApi, Order};
use payments_client::holds::{CaptureHold, HoldsApi};
use serde::de::IgnoredAny;
use service::idempotency::Operation;
use service::{Caller, Error, async_methods};

use super::sale::{PaymentView, Sale};
use crate::{Orders, record};

/// How long a shipment waits for its captures. It leaves half of the request's timeout for the parcels.
const CAPTURE_TIMEOUT: Duration = Duration::from_secs(6);
/// A quarter of the requests that Stripe takes in a second.
const CONCURRENT_CAPTURES: usize = 25;

/// For each hold that a request has ended, whether it paid all that was held.
pub type Captures = HashMap<OrderId, bool>;

database::statements! {
    WAS_HELD = "SELECT FROM orders WHERE id = $1 AND was_held";
    HELD_AMONG = "SELECT id FROM orders WHERE id = ANY ($1) AND hold IS NOT NULL AND balance_due IS NOT NULL";
}

/// Returns those of these orders that have an open hold.
pub async fn held_among(db: &Connection, ids: &[OrderId]) -> Result<Vec<OrderId>, Error> {
    Ok(db.query_by_keys(HELD_AMONG, ids).await?.iter().map(|row| row.get(0)).collect())
}

/// Returns whether an order was confirmed with a hold.
pub async fn was_held(db: &Connection, id: OrderId) -> Result<bool, Error> {
    Ok(db.query_opt(WAS_HELD, &[&id]).await?.is_some())
}

/// Refuses to hand over the goods of an order whose hold is lost, has just paid too little, or is still open.
pub fn check_captured(order: &Order, captured: &Captures) -> Result<(), Error> {
    if order.hold_lost || captured.get(&order.id) == Some(&false) {
        return Err(lost());
    }
    if order.amount_held.is_none() || captured.contains_key(&order.id) { Ok(()) } else { Err(unconfirmed()) }
}

/// Turns an unconfirmed capture into a 503. That is not stored, so a retry with the same idempotency key ships the order.
pub fn retryable(error: Error) -> Error {
    if error.code == unconfirmed().code { Error::unavailable(error) } else { error }
}

fn lost() -> Error {
    Error::conflict(
        "payment_hold_lost",
        "the hold on the customer's card has ended, and this order is not paid in full",
    )
}

fn unconfirmed() -> Error {
    Error::conflict("capture_unconfirmed", "the charge of the customer's card is not confirmed yet; try again shortly")
}

#[async_methods]
impl CaptureApi for Orders {
    async fn capture_payment(&self, caller: &Caller, id: OrderId) -> Result<Order, Error> {
        let read = || async { record::repository::order(&self.database.read().await?, id).await };
        let order = read().await?;
        // The payments service may not have heard of the cancellation yet.
        if orders_client::current::is_void(order.status) {
            return Err(Error::conflict("payment_not_held", "no amount is held on a card for this order"));
        }
        Box::pin(self.capture(caller, &order)).await?;
        Ok(self.with_instructions(read().await?))
    }
}

impl Orders {
    /// Captures an order's hold, and copies the new balance, so that its invoice and emails show the payment.
    ///
    /// Errors: `payment_not_held`, `payment_hold_lost`, `capture_unconfirmed`.
    pub(super) async fn capture(&self, caller: &Caller, order: &Order) -> Result<(), Error> {
        let payments = self.payments.as_ref().ok_or_else(|| Error::internal("orders has no client of payments"))?;
        let (caller, id, config) = (caller.with_idempotency_key(None), order.id, self.config.clone());
        // The payments service may not have heard of the latest edit yet.
        let payment = payments.capture_hold(&caller, id, CaptureHold { at_most: order.amount_held }).await?;
        if payment.open_hold().is_some() {
            return Err(unconfirmed());
        }
        let view =
            PaymentView::fetch(&self.database, &**payments, &caller, &[id]).await?.remove(&id).unwrap_or_default();
        let copied = self.database.write(move |tx| {
            Box::pin(async move {
                let mut sale = Box::pin(Sale::lock(tx, id)).await?;
                sale.sync(&view);
                let due = sale.order.amount_due();
                Box::pin(sale.save(tx, &config)).await.map(|()| due)
            })
        });
        // Somebody may have captured a part at the provider.
        let is_short = copied.await?.minor() > order.amount_due().minor();
        if is_short || payment.has_lost_hold() { Err(lost()) } else { Ok(()) }
    }

    /// Captures the holds of orders that are about to ship, unless the request will get a stored response.
    pub(crate) async fn capture_each(
        &self,
        caller: &Caller,
        operation: &Operation,
        orders: Vec<Order>,
    ) -> Result<Captures, Error> {
        if orders.is_empty() || self.stored_responses.to::<IgnoredAny>(operation).await?.is_some() {
            return Ok(Captures::new());
        }
        let capture = |order: Order| async move {
            let Err(error) = Box::pin(self.capture(caller, &order)).await else { return Some((order.id, true)) };
            tracing::warn!(order_id = %order.id, %error, "failed to capture a hold");
            (error.code == lost().code).then_some((order.id, false))
        };
        let results = stream::iter(orders).map(capture).buffer_unordered(CONCURRENT_CAPTURES);
        let results: Vec<_> = Box::pin(results.take_until(tokio::time::sleep(CAPTURE_TIMEOUT)).collect()).await;
        Ok(results.into_iter().flatten().collect())
    }
}
