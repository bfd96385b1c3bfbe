//! The last check of a reminder, and its template data. Nothing that a shopper typed gets into the email.

use cart_client::CartStatus;
use chrono::TimeDelta;
use domain::{CartId, ProductId};
use mail::{Due, REMINDER, UNSUBSCRIBE_URL};
use orders_client::reminders::ReminderStatus;
use serde_json::{Value, json};
use service::{Error, Found};

use super::Reminders;
use super::model::{CONFIRMATION, Kind, Link};
use super::repository::{self, Reminder, Unsent};

/// A checkout's reminder or an invitation that is this late, for example because it was turned off, is not sent.
const MAX_OVERDUE: TimeDelta = TimeDelta::days(3);

/// Template data, or the reason for sending nothing.
type Checked = Result<Value, Unsent>;
const NOT_SENT: Checked = Err(Unsent::Stopped(ReminderStatus::NotSent));

impl Reminders {
    /// Returns the address that the shopper entered; `None` for an email that is no such reminder.
    pub(crate) async fn address(&self, email: &Due) -> Result<Option<String>, Error> {
        Ok(self.of_email(email).await?.and_then(|reminder| reminder.email))
    }

    /// Returns a reminder's template data; `None` if it must not be sent now.
    pub(crate) async fn email_data(&self, email: &Due, backend_url: &str) -> Result<Option<Value>, Error> {
        // The customer records link the address to its newest orders.
        self.customers.catch_up().await?;
        let is_open = |it: &Reminder| {
            !it.is_stopped
                && (it.mail_id == Some(email.id) || email.template == CONFIRMATION || it.kind == Kind::ReviewInvitation)
        };
        let Some(reminder) = self.of_email(email).await?.filter(is_open) else { return Ok(None) };
        match self.check(&reminder, email, backend_url).await? {
            Ok(data) => Ok(Some(data)),
            Err(unsent) => {
                repository::hold_back(&self.database().write_autocommit().await?, reminder.id, unsent).await?;
                Ok(None)
            }
        }
    }

    async fn of_email(&self, email: &Due) -> Result<Option<Reminder>, Error> {
        let Some(id) = email.data[REMINDER].as_str().and_then(|id| id.parse().ok()) else { return Ok(None) };
        Ok(repository::find(&self.database().read().await?, id).await?)
    }

    async fn check(&self, reminder: &Reminder, email: &Due, backend_url: &str) -> Result<Checked, Error> {
        let mut address = reminder.email.clone();
        if let Some(id) = reminder.user_id {
            address = self.customers.user(id).await?.map(|user| address.unwrap_or(user.email));
        }
        let Some(address) = address.filter(|it| !it.is_empty() && !reminder.has_bought) else {
            return Ok(Err(Unsent::Deleted));
        };
        let (mailbox, unsubscribed_at) = repository::suppression(&self.database().read().await?, &address).await?;
        // Only the address's proven owner can ask again.
        if unsubscribed_at.is_some_and(|at| !reminder.verified || at > reminder.created_at) {
            return Ok(Err(Unsent::Stopped(ReminderStatus::Unsubscribed)));
        }
        let delay = reminder.kind.delay(&self.orders().config.shop.get());
        let checked = match reminder.kind {
            kind if !self.offers(kind) => Err(Unsent::Postponed(None)),
            Kind::BackInStock => self.stock_data(reminder, email).await?,
            _ if reminder.mail_id == Some(email.id) && reminder.ready_at < Some(reminder.now - delay - MAX_OVERDUE) => {
                NOT_SENT
            }
            Kind::Checkout => self.cart_data(reminder, email, delay).await?,
            Kind::ReviewInvitation => Ok(json!({})),
        };
        let token = Link::Unsubscribe.sign(self.keys(), mailbox);
        Ok(checked.map(|mut data| {
            data[UNSUBSCRIBE_URL] = format!("{backend_url}/unsubscribe/{token}?language={}", email.language).into();
            data
        }))
    }

    async fn cart_data(&self, reminder: &Reminder, email: &Due, delay: TimeDelta) -> Result<Checked, Error> {
        let cart = self.orders().cart.get(&self.customers.as_service()?, CartId(reminder.subject_id)).await.found()?;
        let Some(cart) = cart.filter(|cart| matches!(cart.status, CartStatus::Active | CartStatus::Abandoned)) else {
            return Ok(Err(Unsent::Deleted));
        };
        repository::note_cart(&self.database().write_autocommit().await?, reminder.id, &cart).await?;
        if cart.status == CartStatus::Active && cart.updated_at + delay > reminder.now {
            return Ok(Err(Unsent::Postponed(Some(cart.updated_at))));
        }
        let ids: Vec<ProductId> = cart.items.iter().map(|item| item.product_id).collect();
        let variants = self.variants(&ids, Some(email.language)).await?;
        let items = cart.items.iter().filter_map(|item| {
            let variant = variants.iter().find(|it| it.id == item.product_id && it.in_stock)?;
            Some(json!({ "name": variant.name, "quantity": item.quantity, "image_url": variant.image_url }))
        });
        let items: Vec<Value> = items.collect();
        let path = self.path(email, &format!("/reminders/cart#token={}", Link::Cart.sign(self.keys(), reminder.id)));
        Ok(if items.is_empty() { NOT_SENT } else { Ok(json!({ "items": items, "path": path })) })
    }

    async fn stock_data(&self, reminder: &Reminder, email: &Due) -> Result<Checked, Error> {
        let variant = self.variants(&[ProductId(reminder.subject_id)], Some(email.language)).await?.pop();
        let Some(variant) = variant.filter(|it| email.template == CONFIRMATION || it.in_stock) else {
            return Ok(Err(Unsent::Postponed(None)));
        };
        let path = if email.template == CONFIRMATION {
            format!("/reminders/stock#token={}", Link::Confirmation.sign(self.keys(), reminder.id))
        } else {
            format!("/products/{}", variant.id)
        };
        let product = json!({ "name": variant.name, "image_url": variant.image_url });
        Ok(Ok(json!({ "product": product, "path": self.path(email, &path) })))
    }

    /// Returns a path of the storefront in the email's language.
    fn path(&self, email: &Due, path: &str) -> String {
        let shop = self.orders().config.shop.get();
        let language = shop.foreign_language(Some(shop.language(Some(email.language))));
        language.map_or_else(|| path.to_owned(), |language| format!("/{language}{path}"))
    }
}
