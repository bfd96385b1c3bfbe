//! The contact form and the newsletter sign-up: the implementation of [`FormsApi`].

pub(crate) mod repository;

use std::sync::Arc;
use std::time::Duration;

use mail::Mail;
use orders_client::OrdersClient;
use orders_client::forms::{ContactMessage, FormsApi, NewsletterConfirmation, NewsletterSignUp};
use repository::{Recent, Submission};
use serde_json::json;
use service::idempotency::{self, Operation};
use service::{Caller, Error, TokenKeys, async_methods, email_address, validate};
use uuid::Uuid;

use crate::Orders;
use crate::customers::repository::projection;

const CONTACT: &str = "staff_contact";
const NEWSLETTER: &str = "newsletter_confirmation";

/// Maximum uses of a form from one client network in an hour.
const MAX_FROM_NETWORK: i64 = 10;
/// Maximum uses of a form with one email address in a day.
const MAX_WITH_ADDRESS: i64 = 5;
/// Maximum uses of a form in an hour.
const MAX_IN_ALL: i64 = 300;

/// Receives the storefront's forms.
pub struct Forms {
    pub(crate) orders: Arc<Orders>,
    pub(crate) keys: TokenKeys,
}

#[async_methods]
impl FormsApi for Forms {
    async fn send_contact_message(&self, caller: &Caller, input: ContactMessage) -> Result<(), Error> {
        validate(&input)?;
        let (id, email) = (Uuid::now_v7(), email_address::checked(&input.email)?);
        let operation = Operation::new(OrdersClient::SEND_CONTACT_MESSAGE, caller, None, &input)?;
        let shop = self.orders.config.shop.get();
        let data = json!({"form": {"name": input.name.trim(), "email": email, "text": input.message.trim()}, "reply_to": email});
        let to_staff = |to: &String| Mail::to_address(CONTACT, id, to, shop.language(None), data.clone());
        let emails = shop.staff_emails().iter().map(to_staff).collect();
        submit(&self.orders, operation, Submission { id, form: CONTACT, email, network: caller.network() }, emails)
            .await
    }

    async fn subscribe_to_newsletter(&self, caller: &Caller, input: NewsletterSignUp) -> Result<(), Error> {
        let (id, email) = (Uuid::now_v7(), email_address::checked(&input.email)?);
        let operation = Operation::new(OrdersClient::SUBSCRIBE_TO_NEWSLETTER, caller, None, &email)?;
        let data = json!({"form": {"email": email, "path": format!("/newsletter#{}", token(&self.keys, id))}});
        let language = self.orders.config.shop.get().language(input.language);
        let emails = vec![Mail::to_address(NEWSLETTER, id, &email, language, data)];
        submit(&self.orders, operation, Submission { id, form: NEWSLETTER, email, network: caller.network() }, emails)
            .await
    }

    async fn confirm_newsletter(&self, caller: &Caller, input: NewsletterConfirmation) -> Result<(), Error> {
        validate(&input)?;
        let operation = Operation::new(OrdersClient::CONFIRM_NEWSLETTER, caller, None, &input)?;
        let invalid = || Error::not_found("invalid_link", "this link is invalid or has expired; sign up again");
        // Compare keyed hashes, so that the comparison's timing reveals nothing about the right token.
        let is_signed = |id: &Uuid| self.keys.derive(&input.token) == self.keys.derive(&token(&self.keys, *id));
        let id =
            input.token.split_once('.').and_then(|(id, _)| id.parse().ok()).filter(is_signed).ok_or_else(invalid)?;
        idempotency::write(&self.orders.database, operation, move |tx| {
            Box::pin(async move {
                projection::lock(tx).await?;
                let changed = repository::confirm(tx, id).await?.ok_or_else(invalid)?;
                Ok(projection::refresh(tx, &changed).await?)
            })
        })
        .await
    }
}

async fn submit(orders: &Orders, operation: Operation, submission: Submission, emails: Vec<Mail>) -> Result<(), Error> {
    if emails.is_empty() || !orders.config.sends_email.get() {
        return Err(Error::conflict("form_unavailable", "the shop has not set up email for this form"));
    }
    idempotency::write(&orders.database, operation, move |tx| {
        Box::pin(async move {
            admit(&repository::lock_recent(tx, &submission).await?)?;
            repository::insert(tx, &submission).await?;
            Ok(mail::record(tx, &emails).await?)
        })
    })
    .await
}

/// Applies the limits. Errors: 429.
fn admit(recent: &Recent) -> Result<(), Error> {
    if recent.from_network < MAX_FROM_NETWORK && recent.with_address < MAX_WITH_ADDRESS && recent.in_all < MAX_IN_ALL {
        return Ok(());
    }
    Err(Error::too_many_requests("this form was sent too often; try again later", Duration::from_secs(3600)))
}

fn token(keys: &TokenKeys, id: Uuid) -> String {
    format!("{}.{}", id.simple(), hex::encode(&keys.derive(&format!("newsletter sign-up {id}"))[..16]))
}
