//! The implementation of [`OrderHistoryApi`].

pub(crate) mod repository;

use std::sync::Arc;

use database::audit::Action;
use domain::OrderId;
use orders_client::history::{HistoryEntry, OrderHistoryApi, ResendEmail};
use orders_client::{OrdersApi, OrdersClient};
use service::idempotency::{self, Operation};
use service::{Caller, Error, async_methods};

use crate::Orders;
use crate::after_sale::links::Links;
use crate::record::model::not_found;
use crate::record::updates::record_audit_entry;

const RESEND: Action = Action::named("order.resend_email");

/// Lists an order's history, and sends its emails again.
pub struct History {
    pub(crate) orders: Arc<Orders>,
    pub(crate) links: Arc<Links>,
}

#[async_methods]
impl OrderHistoryApi for History {
    async fn order_history(&self, _: &Caller, id: OrderId) -> Result<Vec<HistoryEntry>, Error> {
        let entries = repository::entries(&self.orders.database.read().await?, id).await?;
        if entries.is_empty() { Err(not_found()) } else { Ok(entries) }
    }

    async fn resend_order_email(&self, caller: &Caller, id: OrderId, input: ResendEmail) -> Result<(), Error> {
        let operation = Operation::new(OrdersClient::RESEND_ORDER_EMAIL, caller, None, &(id, &input))?;
        let order = self.orders.order(caller, id).await?;
        if !self.orders.config.sends_email.get() {
            return Err(Error::conflict("no_mail", "this shop does not send email"));
        }
        let (caller, has_recipient) = (caller.clone(), self.links.customer(order.user_id).await?.is_some());
        let order = Box::new(order);
        idempotency::write(&self.orders.database, operation, move |tx| {
            Box::pin(async move {
                let is_current =
                    repository::entries(tx, id).await?.iter().any(|entry| entry.email_id == Some(input.email_id));
                if !(is_current && has_recipient) {
                    let message = "this email is unknown, still queued or out of date, or its customer was erased";
                    return Err(Error::conflict("email_not_resendable", message));
                }
                repository::copy_email(tx, input.email_id, order.user_id).await?;
                record_audit_entry(tx, &caller, RESEND, &order, None).await
            })
        })
        .await
    }
}
