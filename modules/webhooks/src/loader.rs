//! Loading of payloads: reads the objects of a batch of messages from their service, and stores each body once.

use std::collections::{BTreeSet, HashMap};

use domain::{OrderId, ProductId, UserId};
use service::{Caller, Error};
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

use super::messages::Message;
use super::model::{EventType, Source};
use super::payloads::{self, Deleted, Inventory, Order, Product};
use super::repository::queue;
use super::{Sources, Webhooks};
use crate::SERVICE;

/// The most ids that the orders service takes at once.
const BATCH: i64 = 100;

/// A failed call, with the name of the service.
type Failure = (&'static str, Box<Error>);

/// Loads the due messages of a source until none is left. If the source fails, they wait and use up no attempt.
pub async fn load(webhooks: &Webhooks, source: Source, shutdown: &CancellationToken) -> Result<(), Error> {
    let caller = Caller::of_service(SERVICE, &webhooks.sources.keys)?;
    while !shutdown.is_cancelled() {
        let messages = {
            let db = webhooks.database.read().await?;
            queue::unloaded(&db, webhooks.shop(), source, BATCH).await?
        };
        if messages.is_empty() {
            break;
        }
        let ids: Vec<Uuid> = messages.iter().map(|message| message.id).collect();
        let loaded = match source {
            Source::Orders => order_bodies(&webhooks.sources, &caller, &messages).await,
            Source::Products => product_bodies(&webhooks.sources, &caller, &messages).await,
        };
        match loaded {
            Ok(bodies) => {
                let store = webhooks
                    .database
                    .write_batch(move |tx| Box::pin(async move { queue::store_bodies(tx, &ids, &bodies).await }));
                store.await?;
                webhooks.wake.notify_one();
            }
            Err((service, error)) => {
                let reason = format!("The data could not be loaded from the {service} service: {}", error.message);
                let postpone = webhooks
                    .database
                    .write_batch(move |tx| Box::pin(async move { queue::postpone_load(tx, &ids, &reason).await }));
                postpone.await?;
                return Err(*error);
            }
        }
    }
    Ok(())
}

async fn order_bodies(sources: &Sources, caller: &Caller, messages: &[Message]) -> Result<Vec<String>, Failure> {
    let ids: Vec<OrderId> = distinct(messages.iter().map(|message| OrderId(message.object_id)));
    let orders = sources.orders.orders_by_ids(caller, &ids).await.map_err(|error| ("orders", Box::new(error)))?;
    let customers: Vec<UserId> = distinct(orders.iter().map(|order| order.user_id));
    let users = sources.users.users_by_ids(caller, &customers).await.map_err(|error| ("users", Box::new(error)))?;
    let emails: HashMap<UserId, &str> = users.iter().map(|user| (user.id, user.email.as_str())).collect();
    let body = |message: &Message| match orders.iter().find(|order| order.id.uuid() == message.object_id) {
        Some(order) => {
            let data = Order::new(order, emails.get(&order.user_id).copied(), message.refund);
            payloads::body(message.kind, message.occurred_at, &data)
        }
        None => deleted(message),
    };
    Ok(messages.iter().map(body).collect())
}

async fn product_bodies(sources: &Sources, caller: &Caller, messages: &[Message]) -> Result<Vec<String>, Failure> {
    let ids: Vec<ProductId> = distinct(messages.iter().map(|message| ProductId(message.object_id)));
    let products =
        sources.products.products_by_ids(caller, &ids).await.map_err(|error| ("products", Box::new(error)))?;
    let body = |message: &Message| match products.iter().find(|product| product.id.uuid() == message.object_id) {
        Some(product) if message.kind == EventType::InventoryChanged => {
            payloads::body(message.kind, message.occurred_at, &Inventory::new(product))
        }
        Some(product) => payloads::body(message.kind, message.occurred_at, &Product::new(product)),
        None => deleted(message),
    };
    Ok(messages.iter().map(body).collect())
}

fn deleted(message: &Message) -> String {
    payloads::body(message.kind, message.occurred_at, &Deleted { id: message.object_id, sku: None, deleted: true })
}

fn distinct<T: Ord>(ids: impl Iterator<Item = T>) -> Vec<T> {
    ids.collect::<BTreeSet<T>>().into_iter().collect()
}
