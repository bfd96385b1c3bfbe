//! Generator of the AsyncAPI document. It covers every event in the topology of [`events`].

use serde_json::{Value, json};

use crate::asyncapi::channels;
use crate::asyncapi::messages::Messages;

/// The document's introduction: delivery guarantees and rules for consumers.
const DESCRIPTION: &str = "\
Events published by the shop's services. Each event is recorded in the same transaction as the change it describes, \
and published after the commit.

- **Delivery is at least once.** A duplicate has the same `event_id`. Store the ids you have applied, and skip repeats.
- **Ordering is not guaranteed.** `aggregate_version` counts the changes of the aggregate with `aggregate_id`. Each \
`source` counts separately, so only compare versions from the same `source`. If you need the latest state, skip events \
older than the version you have. Events of one change share a version. When summing amounts, count every event, \
whatever its version.
- **Events are immutable.** A payload with a different schema gets a new `version`. Reject unknown event types and \
versions, and ignore unknown fields.
- **Consume from your own queue.** Declare it, and bind it to the exchanges with the routing keys you need. The queues \
below belong to the shop's services; reading from one takes messages away from the shop.

In the AMQP properties, `message_id` is the `event_id`, `correlation_id` is the same as in the body, and \
`content_type` is `application/json`. Messages are persistent.";

/// Generates the document.
pub fn document() -> Value {
    let Messages { messages, schemas } = Messages::of_all_events();
    json!({
        "asyncapi": "3.0.0",
        "info": {
            "title": "Prost: events",
            "version": env!("CARGO_PKG_VERSION"),
            "description": DESCRIPTION,
            "license": { "name": env!("CARGO_PKG_LICENSE") },
        },
        "defaultContentType": "application/json",
        "servers": { "rabbitmq": server() },
        "channels": channels::channels(),
        "operations": channels::operations(),
        "components": {
            "schemas": schemas,
            "messages": messages,
            "correlationIds": {
                "saga": {
                    "description": "Id shared by all events of one saga, from checkout to its last event.",
                    "location": "$message.payload#/correlation_id",
                },
            },
            "securitySchemes": { "login": { "type": "userPassword", "description": "RabbitMQ user name and password." } },
        },
    })
}

fn server() -> Value {
    json!({
        "host": "{host}",
        "pathname": "/{vhost}",
        "protocol": "amqp",
        "protocolVersion": "0.9.1",
        "title": "RabbitMQ",
        "description": "The broker configured in AMQP_URL. Without a broker, the shop carries the same messages under \
                        the same names in PostgreSQL, where only its own services can read them.",
        "variables": {
            "host": { "default": "localhost:5672", "description": "Host and port of AMQP_URL." },
            "vhost": { "default": "%2F", "description": "The virtual host that the shop's services use." },
        },
        "security": [{ "$ref": "#/components/securitySchemes/login" }],
    })
}
