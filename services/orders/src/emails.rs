//! Order notification emails. An email is rendered from the order's state at send time, so the queued row stores only
//! the order id.

use std::sync::Arc;

use async_trait::async_trait;
use chrono::Utc;
use events::{OrderId, UserId};
use mail::{Due, Mail, Mailer, Recipient, Recipients};
use serde_json::{Value, json};
use service::Error;
use tokio_util::sync::CancellationToken;

use crate::SERVICE;
use crate::links::{self, Links};
use crate::model::Stored;
use crate::saga::Command;

/// Returns the email for a saga command, if any. Failure and cancellation emails are sent only after all compensations
/// complete.
pub fn for_command(saga: &Stored, command: &Command) -> Option<Mail> {
    let template = match command {
        Command::Confirm => "order_confirmed",
        Command::Ship => "order_shipped",
        Command::EndCancelled => "order_cancelled",
        Command::RollBack => "order_failed",
        Command::Place | Command::RequestPayment | Command::Fail | Command::Ask(_) | Command::Deliver => return None,
    };
    let language = saga.snapshot.language.unwrap_or_default();
    let data = json!({ "order_id": saga.order_id });
    Some(Mail::new(template, saga.order_id.uuid(), saga.snapshot.user_id, language, data))
}

#[async_trait]
impl Recipients for Links {
    async fn recipient(&self, user: UserId) -> Result<Option<Recipient>, Error> {
        Ok(self.customer(user).await?.map(|user| Recipient { name: user.called().to_owned(), email: user.email }))
    }

    async fn data(&self, letter: &Due) -> Result<Option<Value>, Error> {
        let id: OrderId = serde_json::from_value(letter.data["order_id"].clone()).map_err(Error::internal)?;
        let Some(order) = self.orders.by_id.find(id).await? else { return Ok(None) };
        let Some(customer) = self.customer(order.user_id).await? else { return Ok(None) };
        // Browsers send a fragment neither to the server nor in `Referer`.
        let path = format!("/orders/{id}/view#token={}", links::sign(&self.keys, id, &customer.email, Utc::now()));
        Ok(Some(json!({ "number": order.number_or_short(), "order_path": path, "order": order })))
    }
}

/// Sends queued order emails until `shutdown`.
pub async fn deliver_emails(links: Arc<Links>, mailer: Arc<Mailer>, shutdown: CancellationToken) {
    let database = links.orders.database.clone();
    mail::deliver(SERVICE, database, links, mailer, shutdown).await;
}
