//! Customer and draft order events: reads each feed at the orders service while a webhook subscribes to one of its
//! types, and queues deliveries.

use std::collections::HashSet;

use chrono::{DateTime, Utc};
use database::Transaction;
use orders_client::customers::{CustomerEvent, CustomerEventKind, CustomerEventQuery};
use orders_client::drafts::{DraftOrderEvent, DraftOrderEventKind, DraftOrderEventQuery};
use serde::Serialize;
use service::{Caller, Error};
use uuid::Uuid;

use crate::messages::{Message, NewDelivery, Subscriber};
use crate::model::{EventType, Feed};
use crate::payloads::{self, CustomerRecord, Deleted, DraftOrder};
use crate::repository::queue;
use crate::{SERVICE, Webhooks};

/// Queues the deliveries of all new events. A feed that is long or fails does not hold back the other.
pub async fn follow(webhooks: &Webhooks) -> Result<(), Error> {
    loop {
        let feeds = queue::feed_subscribers(&webhooks.database.read().await?, webhooks.shop()).await?;
        let mut pages = Vec::new();
        for (feed, subscribers) in feeds {
            pages.push(queue_page(webhooks, feed, subscribers.iter().map(|webhook| webhook.since).min()).await);
        }
        if !pages.iter().any(|page| matches!(page, Ok(true))) {
            return pages.into_iter().try_for_each(|page| page.map(drop));
        }
    }
}

/// Queues the deliveries of a feed's next events. Returns whether there were any.
async fn queue_page(webhooks: &Webhooks, feed: Feed, since: Option<DateTime<Utc>>) -> Result<bool, Error> {
    let (orders, caller) = (&webhooks.sources.orders, Caller::of_service(SERVICE, &webhooks.sources.keys)?);
    let messages: Vec<Message> = match feed {
        Feed::Customers => {
            orders.customer_events(&caller, CustomerEventQuery { since }).await?.iter().flat_map(of_customer).collect()
        }
        Feed::Drafts => {
            orders.draft_order_events(&caller, DraftOrderEventQuery { since }).await?.iter().map(of_draft).collect()
        }
    };
    let Some(last) = messages.last().map(|message| message.occurred_at) else { return Ok(false) };
    let shop = webhooks.sources.shop.clone();
    webhooks.database.write_batch(move |tx| Box::pin(store(tx, shop, feed, messages, last))).await?;
    webhooks.wake.notify_one();
    Ok(true)
}

async fn store(
    tx: &Transaction,
    shop: Option<String>,
    feed: Feed,
    messages: Vec<Message>,
    last: DateTime<Utc>,
) -> Result<(), database::Error> {
    // Read again: a stored message gets no further deliveries, so a webhook that is new by now would miss it.
    let feeds = queue::feed_subscribers(tx, shop.as_deref()).await?;
    let subscribers = feeds.into_iter().find(|(other, _)| *other == feed).map(|(_, all)| all).unwrap_or_default();
    let deleted =
        messages.iter().filter(|it| matches!(it.kind, EventType::CustomerDeleted | EventType::DraftOrderDeleted));
    let deleted: Vec<Uuid> = deleted.map(|message| message.object_id).collect();
    let (messages, deliveries) = fan_out(messages, &subscribers);
    queue::advance(tx, feed, &subscribers, last).await?;
    queue::erase(tx, feed, &deleted).await?;
    queue::insert(tx, shop.as_deref(), &messages, &deliveries).await
}

/// Keeps only the last message of each type and object, because the others have the same data.
fn fan_out(messages: Vec<Message>, subscribers: &[Subscriber]) -> (Vec<Message>, Vec<NewDelivery>) {
    let mut seen = HashSet::new();
    let mut latest: Vec<Message> = messages.into_iter().rev().collect();
    latest.retain(|message| seen.insert((message.kind.as_str(), message.object_id)));
    let mut deliveries = Vec::new();
    for message in latest.iter().rev() {
        for webhook in
            subscribers.iter().filter(|it| it.since < message.occurred_at && it.events.contains(&message.kind))
        {
            deliveries.push(NewDelivery { id: Uuid::now_v7(), webhook_id: webhook.id, message_id: message.id });
        }
    }
    latest.retain(|message| deliveries.iter().any(|delivery| delivery.message_id == message.id));
    (latest, deliveries)
}

fn of_customer(event: &CustomerEvent) -> Vec<Message> {
    let kind = match event.kind {
        CustomerEventKind::Created => EventType::CustomerCreated,
        CustomerEventKind::Updated => EventType::CustomerUpdated,
        CustomerEventKind::Deleted => EventType::CustomerDeleted,
    };
    let kinds = [kind].into_iter().chain(event.changes_consent.then_some(EventType::CustomerConsentUpdated));
    let data = event.customer.as_ref().map(CustomerRecord::new);
    kinds.map(|kind| message(kind, event.customer_id.uuid(), event.at, data.as_ref())).collect()
}

fn of_draft(event: &DraftOrderEvent) -> Message {
    let kind = match event.kind {
        DraftOrderEventKind::Created => EventType::DraftOrderCreated,
        DraftOrderEventKind::Updated => EventType::DraftOrderUpdated,
        DraftOrderEventKind::Completed => EventType::DraftOrderCompleted,
        DraftOrderEventKind::Deleted => EventType::DraftOrderDeleted,
    };
    message(kind, event.draft_id.uuid(), event.at, event.draft.as_ref().map(DraftOrder::new))
}

/// `data` is `None` if the object no longer exists.
fn message(kind: EventType, object_id: Uuid, occurred_at: DateTime<Utc>, data: Option<impl Serialize>) -> Message {
    let body = match data {
        Some(data) => payloads::body(kind, occurred_at, &data),
        None => payloads::body(kind, occurred_at, &Deleted { id: object_id, sku: None, deleted: true }),
    };
    let id = Uuid::new_v5(&object_id, format!("{} {}", kind.as_str(), occurred_at.timestamp_micros()).as_bytes());
    Message { id, kind, object_id, occurred_at, refund: None, body: Some(body) }
}
