//! Publishing of events: one message for each of Prost's queues, and one to the topic exchange for other consumers.
//!
//! RabbitMQ confirms a message that reached any queue. Only a message with a single destination proves that this
//! destination has it.

use database::outbox::Recorded;
use events::topology::QUEUES;
use lapin::BasicProperties;
use lapin::types::{AMQPValue, FieldTable};

use super::publisher::{self, Message, Publisher};
use super::{headers, topology};
use crate::delivery::PublishError;

/// The exchange and routing key that reach exactly one queue.
struct Address {
    exchange: String,
    queue: String,
}

/// Publishes a batch and returns one result per event, in order. `Ok` means that each of the event's queues has it.
pub(super) async fn publish(publisher: &Publisher, batch: &[Recorded]) -> Vec<Result<(), PublishError>> {
    let addresses: Vec<Vec<Address>> = batch.iter().map(addresses_of).collect();
    let mut messages = Vec::new();
    for (event, addresses) in batch.iter().zip(&addresses) {
        messages.extend(messages_of(event, addresses));
    }
    let mut results = publisher.publish(&messages).await.into_iter();
    addresses.iter().map(|addresses| combine(results.by_ref().take(1 + addresses.len()).collect())).collect()
}

fn addresses_of(event: &Recorded) -> Vec<Address> {
    let queues = QUEUES.iter().filter(|queue| queue.is_bound(&event.exchange, &event.routing_key));
    queues.map(|queue| Address { exchange: topology::queues_exchange(queue.exchange), queue: queue.name() }).collect()
}

/// Returns the message for the topic exchange, and then one for each address. An event for which this release knows
/// no queue is left to the broker's routing.
fn messages_of<'a>(event: &'a Recorded, addresses: &'a [Address]) -> Vec<Message<'a>> {
    let body = event.body.as_bytes();
    let mark = if addresses.is_empty() { FieldTable::default() } else { headers::fanned_out() };
    let mut messages = vec![Message {
        exchange: &event.exchange,
        routing_key: &event.routing_key,
        body,
        properties: properties(event, mark),
    }];
    for Address { exchange, queue } in addresses {
        let mut table = FieldTable::default();
        table.insert(headers::ROUTING_KEY.into(), AMQPValue::LongString(event.routing_key.as_str().into()));
        messages.push(Message { exchange, routing_key: queue, body, properties: properties(event, table) });
    }
    messages
}

/// Returns the properties of an event. They include its correlation id and trace context, for consumers that do not
/// parse the body.
fn properties(event: &Recorded, mut table: FieldTable) -> BasicProperties {
    if let Some(traceparent) = &event.traceparent {
        table.insert(headers::TRACEPARENT.into(), AMQPValue::LongString(traceparent.as_str().into()));
    }
    publisher::properties(event.event_id.to_string().into())
        .with_correlation_id(event.correlation_id.to_string().into())
        .with_headers(table)
}

/// Returns the first failure among the results of [`messages_of`]. If the topic exchange accepted the event, a refusal
/// for one queue is not the event's fault, and must not use up its attempts.
fn combine(mut results: Vec<Result<(), PublishError>>) -> Result<(), PublishError> {
    results.remove(0)?;
    match results.into_iter().collect::<Result<(), PublishError>>() {
        Err(PublishError::Refused(reason)) => Err(PublishError::NotKept(reason)),
        other => other,
    }
}
