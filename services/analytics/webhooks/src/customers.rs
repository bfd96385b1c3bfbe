//! Customer events: reads their feed at the orders service while a webhook subscribes to one, and queues deliveries.

use std::collections::HashSet;

use orders_client::customers::{CustomerEvent, CustomerEventKind, CustomerEventQuery};
use service::{Caller, Error};
use uuid::Uuid;

use crate::messages::{Message, NewDelivery, Subscriber};
use crate::model::EventType;
use crate::payloads::{self, CustomerRecord, Deleted};
use crate::repository::queue;
use crate::{SERVICE, Webhooks};

/// Queues the deliveries of all new events.
pub async fn follow(webhooks: &Webhooks) -> Result<(), Error> {
    loop {
        let subscribers = queue::customer_subscribers(&webhooks.database.read().await?, webhooks.shop()).await?;
        let Some(since) = subscribers.iter().map(|webhook| webhook.since).min() else { return Ok(()) };
        let caller = Caller::of_service(SERVICE, &webhooks.sources.keys)?;
        let events =
            webhooks.sources.orders.customer_events(&caller, CustomerEventQuery { since: Some(since) }).await?;
        let Some(last) = events.last().map(|event| event.at) else { return Ok(()) };
        let shop = webhooks.sources.shop.clone();
        let store = webhooks.database.write_batch(move |tx| {
            Box::pin(async move {
                // Read again: a stored message gets no further deliveries, so a webhook that is new by now would miss it.
                let subscribers = queue::customer_subscribers(tx, shop.as_deref()).await?;
                let (messages, deliveries) = fan_out(&events, &subscribers);
                queue::advance_customers(tx, &subscribers, last).await?;
                let deleted = events.iter().filter(|event| event.kind == CustomerEventKind::Deleted);
                let deleted: Vec<Uuid> = deleted.map(|event| event.customer_id.uuid()).collect();
                queue::erase_customers(tx, &deleted).await?;
                queue::insert(tx, shop.as_deref(), &messages, &deliveries).await
            })
        });
        store.await?;
        webhooks.wake.notify_one();
    }
}

/// Keeps only the last event of each type and customer, because the others have the same data.
fn fan_out(events: &[CustomerEvent], subscribers: &[Subscriber]) -> (Vec<Message>, Vec<NewDelivery>) {
    let mut seen = HashSet::new();
    let mut latest: Vec<Message> = events.iter().rev().flat_map(messages_of).collect();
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

fn messages_of(event: &CustomerEvent) -> Vec<Message> {
    let kind = match event.kind {
        CustomerEventKind::Created => EventType::CustomerCreated,
        CustomerEventKind::Updated => EventType::CustomerUpdated,
        CustomerEventKind::Deleted => EventType::CustomerDeleted,
    };
    let (object_id, occurred_at) = (event.customer_id.uuid(), event.at);
    let message = |kind: EventType| {
        let body = match &event.customer {
            Some(customer) => payloads::body(kind, occurred_at, &CustomerRecord::new(customer)),
            None => payloads::body(kind, occurred_at, &Deleted { id: object_id, sku: None, deleted: true }),
        };
        let id = Uuid::new_v5(&object_id, format!("{} {}", kind.as_str(), occurred_at.timestamp_micros()).as_bytes());
        Message { id, kind, object_id, occurred_at, refund: None, body: Some(body) }
    };
    event.changes_consent.then_some(EventType::CustomerConsentUpdated).into_iter().chain([kind]).map(message).collect()
}
