//! Dead letter administration: list, replay and discard. A service can only access the dead letters of its own queues.
//!
//! Events are immutable, so the cause of a failure is fixed in code or data and the event is then replayed. A replay
//! goes only to the queue that the message came from. It keeps its event id, so a consumer that has already applied the
//! event skips it.

use chrono::{DateTime, Utc};
use events::topology::Queue;
use serde_json::Value;
use uuid::Uuid;

use crate::delivery::sanitise;
use crate::transport::{Inner, Transport, TransportError};

/// A message in a dead-letter queue.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DeadLetter {
    /// Id of the dead letter. An event has one dead letter for each queue and each duplicate that failed.
    pub id: Uuid,
    /// The queue that it came from, and that a replay returns it to.
    pub queue: String,
    /// The event id, if the message has one.
    pub event_id: Option<Uuid>,
    /// The event type, if the message has one.
    pub event_type: Option<String>,
    /// The saga's correlation id, if the message has one.
    pub correlation_id: Option<Uuid>,
    /// The exchange that it was published to.
    pub exchange: String,
    /// The routing key that it was published with.
    pub routing_key: String,
    /// Why it was dead-lettered.
    pub reason: String,
    /// Number of attempts made.
    pub attempts: u32,
    /// When it was dead-lettered, or the Unix epoch if the broker did that itself.
    pub dead_at: DateTime<Utc>,
    /// The message body as published, normally an event envelope.
    pub body: String,
}

impl DeadLetter {
    /// Returns the sort key, which orders dead letters oldest first.
    pub fn place(&self) -> (DateTime<Utc>, Uuid) {
        (self.dead_at, self.id)
    }
}

/// Filter for the dead letters of a queue.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct DeadLetterFilter {
    /// Matches bodies that contain this text, e.g. an event id, correlation id, order id or email address.
    pub about: Option<String>,
    /// Matches messages dead-lettered up to this time. It selects one round of a bulk action, and may leave some
    /// matches for the next round.
    pub until: Option<DateTime<Utc>>,
    /// Matches dead letters after this sort key, for pagination.
    pub after: Option<(DateTime<Utc>, Uuid)>,
}

impl DeadLetterFilter {
    pub(crate) fn admits(&self, letter: &DeadLetter) -> bool {
        self.about.as_ref().is_none_or(|text| letter.body.contains(text.as_str()))
            && self.until.is_none_or(|until| letter.dead_at <= until)
            && self.after.is_none_or(|place| letter.place() > place)
    }
}

/// Identifying fields, extracted leniently from a message body that may be malformed.
#[derive(Default)]
pub(crate) struct BodyFields {
    pub event_id: Option<Uuid>,
    pub event_type: Option<String>,
    pub correlation_id: Option<Uuid>,
}

impl BodyFields {
    pub fn extract(body: &str) -> BodyFields {
        let Ok(Value::Object(fields)) = json::from_str(body) else { return BodyFields::default() };
        let text = |name: &str| fields.get(name).and_then(Value::as_str);
        let id = |name: &str| text(name).and_then(|text| Uuid::parse_str(text).ok());
        BodyFields {
            event_id: id("event_id"),
            event_type: text("event_type").map(sanitise),
            correlation_id: id("correlation_id"),
        }
    }
}

impl Transport {
    /// Lists up to `limit` dead letters of a queue, oldest first.
    pub async fn dead_letters(
        &self,
        queue: &Queue,
        filter: &DeadLetterFilter,
        limit: usize,
    ) -> Result<Vec<DeadLetter>, TransportError> {
        match &self.inner {
            Inner::Postgres(postgres) => postgres.dead_letters(queue, filter, limit).await,
            Inner::Rabbit(rabbit) => rabbit.dead_letters(queue, filter, limit).await,
        }
    }

    /// Finds the dead letters of a queue by their own ids or their event ids.
    pub async fn dead_letters_named(&self, queue: &Queue, ids: &[Uuid]) -> Result<Vec<DeadLetter>, TransportError> {
        match &self.inner {
            Inner::Postgres(postgres) => postgres.dead_letters_named(queue, ids).await,
            Inner::Rabbit(rabbit) => rabbit.dead_letters_named(queue, ids).await,
        }
    }

    /// Returns dead letters to their queue with a reset attempt count. Returns the ids of those that still existed.
    ///
    /// On RabbitMQ, a crash can leave a message both replayed and in the dead-letter queue. Consumers recognise the
    /// duplicate by its event id.
    pub async fn replay_dead_letters(&self, queue: &Queue, letters: &[Uuid]) -> Result<Vec<Uuid>, TransportError> {
        match &self.inner {
            Inner::Postgres(postgres) => postgres.replay_dead_letters(queue, letters).await,
            Inner::Rabbit(rabbit) => rabbit.replay_dead_letters(queue, letters).await,
        }
    }

    /// Deletes dead letters. Returns the ids of those that still existed.
    pub async fn discard_dead_letters(&self, queue: &Queue, letters: &[Uuid]) -> Result<Vec<Uuid>, TransportError> {
        match &self.inner {
            Inner::Postgres(postgres) => postgres.discard_dead_letters(queue, letters).await,
            Inner::Rabbit(rabbit) => rabbit.discard_dead_letters(queue, letters).await,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_dead_letter_with_any_body_can_be_inspected() {
        let id = Uuid::now_v7();
        let whole = BodyFields::extract(&format!(
            r#"{{"event_id": "{id}", "event_type": "OrderPlaced", "correlation_id": 7}}"#
        ));
        assert_eq!((whole.event_id, whole.event_type.as_deref()), (Some(id), Some("OrderPlaced")));
        assert_eq!(whole.correlation_id, None);
        let unspeakable = BodyFields::extract(r#"{"event_type": "a\u0000b"}"#).event_type;
        assert_eq!(unspeakable.as_deref(), Some("a\u{fffd}b"), "the audit log can store it");
        for odd in ["", "{ not json", "[]", "null", "{}", r#"{"event_id": "x"}"#] {
            assert_eq!(BodyFields::extract(odd).event_id, None, "{odd}");
        }
    }
}
