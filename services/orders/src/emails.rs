//! Order notification emails. An email is rendered from the order's state at send time, so the queued row stores only
//! the order id.

use std::sync::Arc;

use async_trait::async_trait;
use events::{OrderId, UserId};
use mail::{Due, Mail, Mailer, Recipient, Recipients};
use serde_json::{Value, json};
use service::{Caller, Error, TokenKeys};
use tokio_util::sync::CancellationToken;
use users_client::UsersApi;

use crate::model::Stored;
use crate::saga::Command;
use crate::{Orders, SERVICE, repository};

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

struct OrderRecipients {
    orders: Arc<Orders>,
    users: Arc<dyn UsersApi>,
    keys: TokenKeys,
}

#[async_trait]
impl Recipients for OrderRecipients {
    async fn recipient(&self, user: UserId) -> Result<Option<Recipient>, Error> {
        let caller = Caller::of_service(SERVICE, &self.keys)?;
        let found = self.users.users_by_ids(&caller, &[user]).await?.pop();
        Ok(found.map(|user| Recipient { name: user.called().to_owned(), email: user.email }))
    }

    async fn data(&self, letter: &Due) -> Result<Option<Value>, Error> {
        let id: OrderId = serde_json::from_value(letter.data["order_id"].clone()).map_err(Error::internal)?;
        let db = self.orders.database.read().await?;
        let Some(order) = repository::order(&db, id).await? else { return Ok(None) };
        // The order number, as the storefront shows it.
        let number = id.to_string()[28..].to_uppercase();
        Ok(Some(json!({ "number": number, "order": order })))
    }
}

/// Sends queued order emails until `shutdown`.
pub async fn deliver_emails(
    orders: Arc<Orders>,
    users: Arc<dyn UsersApi>,
    keys: TokenKeys,
    mailer: Arc<Mailer>,
    shutdown: CancellationToken,
) {
    let database = orders.database.clone();
    mail::deliver(SERVICE, database, Arc::new(OrderRecipients { orders, users, keys }), mailer, shutdown).await;
}
