//! Implementation of [`WebhooksApi`]. Each operation runs at most one transaction.

use chrono::Utc;
use database::audit::{Action, Subject};
use database::{BoxFuture, Connection, Transaction};
use secrets::Vault;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use service::guarded_client::check_url;
use service::idempotency::{self, Operation};
use service::signature::new_secret;
use service::{Caller, Error, Page, PageQuery, Token, async_methods};
use uuid::Uuid;
use webhooks_client::{
    CreateWebhook, DeliveryFilter, ReplayedDeliveries, UpdateWebhook, Webhook, WebhookDelivery, WebhookEventType,
    WebhookWithSecret, WebhooksApi, WebhooksClient,
};

use super::Webhooks;
use super::messages::{Message, NewDelivery};
use super::model::{self, EventType};
use super::repository::endpoints::SECRET;
use super::repository::{endpoints, log, queue};

const CREATE: Action = Action::named("webhook.create");
const UPDATE: Action = Action::named("webhook.update");
const DELETE: Action = Action::named("webhook.delete");
const ROTATE_SECRET: Action = Action::named("webhook.rotate_secret");
const TEST: Action = Action::named("webhook.test");
const REPLAY: Action = Action::named("webhook.replay");

/// A webhook with a new secret. The idempotency record holds only the secret's version.
#[derive(Serialize, Deserialize)]
struct Issued {
    webhook: Webhook,
    secret_version: i32,
    #[serde(skip)]
    secret: Option<Token>,
}

#[async_methods]
impl WebhooksApi for Webhooks {
    async fn event_types(&self, _caller: &Caller) -> Result<Vec<WebhookEventType>, Error> {
        let describe = |kind: EventType| WebhookEventType {
            name: kind.as_str().to_owned(),
            description: kind.description().to_owned(),
            permission: kind.permission(),
        };
        Ok(EventType::OFFERED.map(describe).to_vec())
    }

    async fn webhooks(&self, _caller: &Caller) -> Result<Vec<Webhook>, Error> {
        let db = self.database.read().await?;
        Ok(endpoints::list(&db, self.shop()).await?)
    }

    async fn webhook(&self, _caller: &Caller, id: Uuid) -> Result<Webhook, Error> {
        self.refuse_foreign(id).await?;
        let db = self.database.read().await?;
        find(&db, id).await
    }

    async fn create(&self, caller: &Caller, mut input: CreateWebhook) -> Result<WebhookWithSecret, Error> {
        check_url(&input.url)?;
        input.description.as_deref().map(model::check_description).transpose()?;
        input.events = model::distinct_events(&input.events)?;
        check_readable(caller, &input.events)?;
        let operation = Operation::new(WebhooksClient::CREATE, caller, None, &input)?;
        let (author, shop, limit) = (caller.clone(), self.sources.shop.clone(), self.limit);
        let vault = self.vault.clone();
        let issued = self.write(operation, move |tx| Box::pin(create(tx, vault, author, shop, input, limit))).await?;
        self.reveal(issued).await
    }

    async fn update(&self, caller: &Caller, id: Uuid, mut input: UpdateWebhook) -> Result<Webhook, Error> {
        input.url.as_deref().map(check_url).transpose()?;
        input.description.as_deref().map(model::check_description).transpose()?;
        input.events = input.events.as_deref().map(model::distinct_events).transpose()?;
        check_readable(caller, input.events.as_deref().unwrap_or_default())?;
        self.refuse_foreign(id).await?;
        let operation = Operation::new(WebhooksClient::UPDATE, caller, None, &(id, &input))?;
        let caller = caller.clone();
        self.write(operation, move |tx| {
            Box::pin(async move {
                begin_change(tx, &caller, id, UPDATE).await?;
                endpoints::update(tx, id, &input).await?;
                find(tx, id).await
            })
        })
        .await
    }

    async fn delete(&self, caller: &Caller, id: Uuid) -> Result<(), Error> {
        self.refuse_foreign(id).await?;
        let operation = Operation::new(WebhooksClient::DELETE, caller, None, &id)?;
        let caller = caller.clone();
        self.write(operation, move |tx| {
            Box::pin(async move {
                begin_change(tx, &caller, id, DELETE).await?;
                Ok(endpoints::delete(tx, id).await?)
            })
        })
        .await
    }

    async fn rotate_secret(&self, caller: &Caller, id: Uuid) -> Result<WebhookWithSecret, Error> {
        self.refuse_foreign(id).await?;
        let operation = Operation::new(WebhooksClient::ROTATE_SECRET, caller, None, &id)?;
        let (vault, author) = (self.vault.clone(), caller.clone());
        let issued = self.write(operation, move |tx| Box::pin(rotate(tx, vault, author, id))).await?;
        self.reveal(issued).await
    }

    async fn send_test(&self, caller: &Caller, id: Uuid) -> Result<WebhookDelivery, Error> {
        self.refuse_foreign(id).await?;
        let operation = Operation::new(WebhooksClient::SEND_TEST, caller, None, &id)?;
        let caller = caller.clone();
        self.write(operation, move |tx| Box::pin(send_test(tx, caller, id))).await
    }

    async fn deliveries(
        &self,
        caller: &Caller,
        id: Uuid,
        filter: DeliveryFilter,
        page: PageQuery,
    ) -> Result<Page<WebhookDelivery>, Error> {
        let (before, rows) = (page.after::<Uuid>()?, page.rows()?);
        self.refuse_foreign(id).await?;
        let db = self.database.read().await?;
        if !endpoints::exists(&db, id).await? {
            return Err(not_found());
        }
        let deliveries = log::list(&db, id, filter.status, before, rows).await?;
        Ok(Page::new(&page, deliveries, |delivery| delivery.id)?.map(|delivery| visible_to(caller, delivery)))
    }

    async fn delivery(&self, caller: &Caller, id: Uuid) -> Result<WebhookDelivery, Error> {
        self.refuse_foreign(id).await?;
        let db = self.database.read().await?;
        Ok(visible_to(caller, find_delivery(&db, id).await?))
    }

    async fn replay(&self, caller: &Caller, delivery: Uuid) -> Result<WebhookDelivery, Error> {
        self.refuse_foreign(delivery).await?;
        let operation = Operation::new(WebhooksClient::REPLAY, caller, None, &delivery)?;
        let caller = caller.clone();
        self.write(operation, move |tx| Box::pin(replay(tx, caller, delivery))).await
    }

    async fn replay_failed(&self, caller: &Caller, id: Uuid) -> Result<ReplayedDeliveries, Error> {
        self.refuse_foreign(id).await?;
        let operation = Operation::new(WebhooksClient::REPLAY_FAILED, caller, None, &id)?;
        let caller = caller.clone();
        self.write(operation, move |tx| {
            Box::pin(async move {
                begin_change(tx, &caller, id, REPLAY).await?;
                Ok(ReplayedDeliveries { count: log::replay_failed(tx, id).await? })
            })
        })
        .await
    }

    async fn encrypt_secrets(&self, caller: &Caller) -> Result<(), Error> {
        let operation = Operation::new(WebhooksClient::ENCRYPT_SECRETS, caller, None, &())?;
        let (vault, caller) = (self.vault.clone(), caller.clone());
        self.write(operation, move |tx| Box::pin(async move { vault.start_encrypting(tx, &caller).await })).await?;
        self.vault.reseal().await.map(drop)
    }
}

impl Webhooks {
    /// 404 if `id` is a webhook or a delivery of another shop that shares the database.
    async fn refuse_foreign(&self, id: Uuid) -> Result<(), Error> {
        let db = self.database.read().await?;
        if endpoints::is_foreign(&db, self.shop(), id).await? { Err(not_found()) } else { Ok(()) }
    }

    /// Runs a change at most once per idempotency key, and wakes the worker.
    async fn write<T, F>(&self, operation: Operation, effect: F) -> Result<T, Error>
    where
        F: for<'a> FnOnce(&'a Transaction) -> BoxFuture<'a, Result<T, Error>> + Send + 'static,
        T: Serialize + DeserializeOwned + Send + 'static,
    {
        let result = idempotency::write(&self.database, operation, effect).await;
        self.wake.notify_one();
        result
    }

    /// Adds the secret to a response. A repeated request reads it from the webhook.
    async fn reveal(&self, issued: Issued) -> Result<WebhookWithSecret, Error> {
        let secret = match issued.secret {
            Some(secret) => Some(secret.reveal().to_owned()),
            None => {
                let db = self.database.read().await?;
                let (id, keyring) = (issued.webhook.id, self.vault.keyring());
                let stored = endpoints::secret(&db, id, issued.secret_version).await?;
                stored.map(|stored| keyring.open_text(&SECRET, &id.to_string(), &stored)).transpose()?
            }
        };
        Ok(WebhookWithSecret { webhook: issued.webhook, secret })
    }
}

async fn create(
    tx: &Transaction,
    vault: Vault,
    caller: Caller,
    shop: Option<String>,
    input: CreateWebhook,
    limit: u16,
) -> Result<Issued, Error> {
    let shop = shop.as_deref();
    if endpoints::lock_and_count(tx, shop).await? >= i64::from(limit) {
        return Err(Error::conflict("too_many_webhooks", "the shop has reached WEBHOOKS_MAX; delete a webhook"));
    }
    let (id, secret) = (Uuid::now_v7(), new_secret());
    let stored = vault.protect_text(tx, &SECRET, &id.to_string(), secret.reveal()).await?;
    let secret_version = endpoints::insert(tx, shop, id, &input, &stored).await?;
    if endpoints::is_foreign(tx, shop, id).await? {
        return Err(Error::unavailable("several shops share the analytics database; give analytics DATABASE_URL"));
    }
    record_audit_entry(tx, &caller, id, CREATE).await?;
    Ok(Issued { webhook: find(tx, id).await?, secret_version, secret: Some(secret) })
}

async fn rotate(tx: &Transaction, vault: Vault, caller: Caller, id: Uuid) -> Result<Issued, Error> {
    begin_change(tx, &caller, id, ROTATE_SECRET).await?;
    let secret = new_secret();
    let stored = vault.protect_text(tx, &SECRET, &id.to_string(), secret.reveal()).await?;
    let secret_version = endpoints::rotate(tx, vault.keyring(), id, &stored).await?;
    Ok(Issued { webhook: find(tx, id).await?, secret_version, secret: Some(secret) })
}

async fn send_test(tx: &Transaction, caller: Caller, webhook_id: Uuid) -> Result<WebhookDelivery, Error> {
    begin_change(tx, &caller, webhook_id, TEST).await?;
    let (id, message) = (Uuid::now_v7(), Message::test(webhook_id, Utc::now()));
    let delivery = NewDelivery { id, webhook_id, message_id: message.id };
    queue::insert(tx, None, &[message], &[delivery]).await?;
    log::send_next(tx, id).await?;
    find_delivery(tx, id).await
}

async fn replay(tx: &Transaction, caller: Caller, id: Uuid) -> Result<WebhookDelivery, Error> {
    let delivery = find_delivery(tx, id).await?;
    begin_change(tx, &caller, delivery.webhook_id, REPLAY).await?;
    log::send_next(tx, id).await?;
    // Redacted, so that the idempotency record holds no personal data.
    find_delivery(tx, id).await.map(redact)
}

/// Locks a webhook, checks that the caller may read what it sends, and records the audit entry.
async fn begin_change(tx: &Transaction, caller: &Caller, id: Uuid, action: Action) -> Result<(), Error> {
    let events = endpoints::lock(tx, id).await?.ok_or_else(not_found)?;
    check_readable(caller, &events)?;
    record_audit_entry(tx, caller, id, action).await
}

async fn record_audit_entry(tx: &Transaction, caller: &Caller, id: Uuid, action: Action) -> Result<(), Error> {
    Ok(caller.operator()?.record(tx, action, Subject::new(id)).await?)
}

/// A webhook must not become a way to read data without its permission.
fn check_readable(caller: &Caller, events: &[String]) -> Result<(), Error> {
    for kind in events.iter().filter_map(|name| EventType::named(name)) {
        caller.require(kind.permission())?;
    }
    Ok(())
}

fn visible_to(caller: &Caller, delivery: WebhookDelivery) -> WebhookDelivery {
    let may_read = EventType::named(&delivery.event_type).is_some_and(|kind| caller.can(kind.permission()));
    if may_read { delivery } else { redact(delivery) }
}

/// Removes the payload, and the responses, which may quote it.
fn redact(mut delivery: WebhookDelivery) -> WebhookDelivery {
    delivery.payload = None;
    delivery.attempts.iter_mut().for_each(|attempt| attempt.response_body = None);
    delivery
}

async fn find(db: &Connection, id: Uuid) -> Result<Webhook, Error> {
    endpoints::find(db, id).await?.ok_or_else(not_found)
}

async fn find_delivery(db: &Connection, id: Uuid) -> Result<WebhookDelivery, Error> {
    log::find(db, id).await?.ok_or_else(|| Error::not_found("webhook_delivery_not_found", "webhook delivery not found"))
}

fn not_found() -> Error {
    Error::not_found("webhook_not_found", "webhook not found")
}
