//! AsyncAPI channels and operations: exchanges, queues, and the services that use them.

use events::topology::{EVENTS, EventKind, Exchange, QUEUES, Queue, all_versions};
use serde_json::{Map, Value, json};

use crate::asyncapi::messages;

/// Version of AsyncAPI's AMQP bindings.
const BINDING: &str = "0.3.0";

/// A channel per exchange, and one per queue.
pub fn channels() -> Map<String, Value> {
    let exchanges = Exchange::ALL.into_iter().map(|exchange| (exchange.name().to_owned(), exchange_channel(exchange)));
    exchanges.chain(QUEUES.iter().map(|queue| (queue.name(), queue_channel(queue)))).collect()
}

/// Builds a send operation for each event version and a receive operation for each queue.
pub fn operations() -> Map<String, Value> {
    let sends = all_versions()
        .map(|event| (format!("{}.sends.{}", event.exchange.publisher(), messages::name(event)), send(event)));
    sends
        .chain(QUEUES.iter().map(|queue| (format!("{}.receives.{}", queue.service, queue.exchange), receive(queue))))
        .collect()
}

fn exchange_channel(exchange: Exchange) -> Value {
    let published: Vec<&EventKind> = all_versions().filter(|event| event.exchange == exchange).collect();
    let keys: Vec<&str> =
        EVENTS.iter().filter(|event| event.exchange == exchange).map(|event| event.routing_key).collect();
    json!({
        "address": "{routing_key}",
        "title": exchange.name(),
        "summary": format!("Events published by the {} service.", exchange.publisher()),
        "description": "Bind your own queue to this exchange.",
        "servers": servers(),
        "parameters": {
            "routing_key": { "description": "The event's routing key; see `x-routing-key` of its message.", "enum": keys },
        },
        "messages": messages_of(&published),
        "bindings": { "amqp": {
            "is": "routingKey",
            "exchange": {
                "name": exchange.name(), "type": "topic", "durable": true, "autoDelete": false, "vhost": "/",
            },
            "bindingVersion": BINDING,
        } },
    })
}

fn queue_channel(queue: &Queue) -> Value {
    json!({
        "address": queue.name(),
        "title": queue.name(),
        "summary": format!("Events that the {} service consumes from {}.", queue.service, queue.exchange),
        "description": "Reserved for this service. Any other consumer would take messages away from the shop.",
        "servers": servers(),
        "messages": messages_of(&received(queue)),
        "bindings": { "amqp": {
            "is": "queue",
            "queue": {
                "name": queue.name(), "durable": true, "exclusive": false, "autoDelete": false, "vhost": "/",
            },
            "bindingVersion": BINDING,
            "x-queue-type": "quorum",
            "x-bound-to": { "exchange": queue.exchange.name(), "routing_keys": queue.routing_keys },
            "x-dead-letter-exchange": queue.dead_letter_exchange(),
            "x-dead-letter-queue": queue.dead_letter_queue(),
        } },
    })
}

fn send(event: &EventKind) -> Value {
    let EventKind { event_type, exchange, routing_key, .. } = event;
    json!({
        "action": "send",
        "title": format!("{} publishes {event_type}", exchange.publisher()),
        "channel": { "$ref": channel(exchange.name()) },
        "messages": [{ "$ref": message_of(exchange.name(), event) }],
        "tags": [{ "name": exchange.publisher() }],
        "bindings": { "amqp": {
            "cc": [routing_key], "deliveryMode": 2, "mandatory": false, "bindingVersion": BINDING,
        } },
    })
}

fn receive(queue: &Queue) -> Value {
    let messages = received(queue);
    let messages: Vec<Value> =
        messages.iter().map(|event| json!({ "$ref": message_of(&queue.name(), event) })).collect();
    json!({
        "action": "receive",
        "title": format!("{} consumes {}", queue.service, queue.exchange),
        "channel": { "$ref": channel(&queue.name()) },
        "messages": messages,
        "tags": [{ "name": queue.service }],
        "bindings": { "amqp": { "ack": true, "bindingVersion": BINDING } },
    })
}

fn received(queue: &Queue) -> Vec<&'static EventKind> {
    all_versions().filter(|event| queue.receives(event)).collect()
}

fn messages_of(events: &[&EventKind]) -> Map<String, Value> {
    let named = events.iter().map(|event| messages::name(event));
    named.map(|name| (name.clone(), json!({ "$ref": format!("#/components/messages/{name}") }))).collect()
}

fn servers() -> Value {
    json!([{ "$ref": "#/servers/rabbitmq" }])
}

fn channel(name: &str) -> String {
    format!("#/channels/{name}")
}

fn message_of(channel_name: &str, event: &EventKind) -> String {
    format!("{}/messages/{}", channel(channel_name), messages::name(event))
}
