//! Poison messages: deliberately unreadable events for demonstrating and rehearsing dead letter handling.
//!
//! These are the only messages that are published without an outbox. Nothing depends on their delivery.

use database::outbox::Recorded;
use domain::{CorrelationId, EventId};
use events::Event;
use events::topology::{Exchange, QUEUES};
use serde_json::json;
use uuid::Uuid;

use crate::{Transport, TransportError};

/// The `source` in a poison message's envelope.
const SOURCE: &str = "poison";

/// A published poison message.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Poison {
    /// Its event id, which finds its dead letters.
    pub event_id: EventId,
    /// The exchange that it was published to.
    pub exchange: Exchange,
    /// The queues that received it. Each will dead-letter it.
    pub queues: Vec<String>,
}

impl Transport {
    /// Publishes an event of type `E` with an invalid payload.
    pub async fn send_poison<E: Event>(&self) -> Result<Poison, TransportError> {
        let (exchange, routing_key) = (E::EXCHANGE, E::ROUTING_KEY);
        let (event_id, correlation_id) = (EventId::new(), CorrelationId::new());
        let body = json!({
            "event_id": event_id, "event_type": E::TYPE, "aggregate_type": E::AGGREGATE_TYPE,
            "aggregate_id": Uuid::now_v7(), "aggregate_version": 1, "correlation_id": correlation_id,
            "causation_id": null, "version": E::VERSION, "timestamp": chrono::Utc::now(),
            "source": SOURCE, "payload": { "poison": "nobody can read this" },
        });
        let message = Recorded {
            event_id,
            exchange: exchange.name().to_owned(),
            routing_key: routing_key.to_owned(),
            body: body.to_string(),
            correlation_id,
            traceparent: None,
        };
        for result in self.publish(&[message]).await {
            result.map_err(|error| TransportError::Publish(error.to_string()))?;
        }
        let hears = QUEUES.iter().filter(|queue| queue.is_bound(exchange.name(), routing_key));
        Ok(Poison { event_id, exchange, queues: hears.map(|queue| queue.name()).collect() })
    }
}
