//! Event envelope: the metadata that wraps every event's payload.

use chrono::{DateTime, Utc};
use domain::{CorrelationId, EventId};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use utoipa::ToSchema;
use uuid::Uuid;

use crate::topology::{Exchange, versions_of};
use crate::versions;

/// An event payload: an immutable, self-contained fact that a service publishes, named in the past tense.
pub trait Event: Serialize + DeserializeOwned + ToSchema + Send + Sync {
    /// The event type, e.g. `OrderPlaced`.
    const TYPE: &'static str;
    /// Version of the payload schema.
    const VERSION: &'static str;
    /// Type of the aggregate that the event is about, e.g. `order`.
    const AGGREGATE_TYPE: &'static str;
    /// The exchange that it is published to.
    const EXCHANGE: Exchange;
    /// The routing key that it is published with.
    const ROUTING_KEY: &'static str;
    /// Returns the id of the aggregate that the event is about.
    fn aggregate_id(&self) -> Uuid;
}

/// Implements [`Event`] for a payload: type, exchange, routing key, aggregate and its id field. An event with several
/// versions starts with `Struct as EventType, "version"`.
macro_rules! event {
    ($name:ident, $exchange:ident, $key:literal, $aggregate:literal, $id:ident) => {
        event!($name as $name, "1", $exchange, $key, $aggregate, $id);
    };
    ($name:ident as $type:ident, $version:literal, $exchange:ident, $key:literal, $aggregate:literal, $id:ident) => {
        impl crate::Event for $name {
            const TYPE: &'static str = stringify!($type);
            const VERSION: &'static str = $version;
            const AGGREGATE_TYPE: &'static str = $aggregate;
            const EXCHANGE: crate::topology::Exchange = crate::topology::Exchange::$exchange;
            const ROUTING_KEY: &'static str = $key;
            fn aggregate_id(&self) -> uuid::Uuid {
                self.$id.uuid()
            }
        }
    };
}
pub(crate) use event;

/// The envelope of an event: its metadata and its JSON payload.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
pub struct Envelope {
    /// Unique id of the event. Consumers use it to detect duplicates.
    pub event_id: EventId,
    /// Type of the event, e.g. `OrderPlaced`.
    pub event_type: String,
    /// Type of the aggregate (entity) that the event is about, e.g. `order`.
    pub aggregate_type: String,
    /// Id of the aggregate that the event is about.
    pub aggregate_id: Uuid,
    /// Version of the aggregate after the event. Each `source` counts separately, so only compare versions from the
    /// same source. Events of one change share a version.
    pub aggregate_version: i64,
    /// Id shared by all events of one saga, from checkout to its last event.
    pub correlation_id: CorrelationId,
    /// Id of the event that caused this one, if any.
    pub causation_id: Option<EventId>,
    /// Version of the payload schema.
    pub version: String,
    /// Time at which the event occurred.
    pub timestamp: DateTime<Utc>,
    /// Name of the service that published the event.
    pub source: String,
    /// The event's data. Its schema depends on `event_type` and `version`.
    #[schema(value_type = Object)]
    pub payload: Box<RawValue>,
}

/// Error from decoding a message. Retrying never helps.
#[derive(Debug, thiserror::Error)]
pub enum DecodeError {
    /// The body is not JSON, or not an envelope.
    #[error("malformed envelope: {0}")]
    Envelope(serde_json::Error),
    /// This release does not know the event type.
    #[error("unknown event type `{0}`")]
    UnknownType(String),
    /// The event type is known, but this version of it is not.
    #[error(
        "unknown version `{version}` of event `{event_type}`: this release reads {}; upgrade the consumer, then replay",
        readable(.event_type)
    )]
    UnknownVersion {
        /// Name of the event.
        event_type: String,
        /// The version it carries.
        version: String,
    },
    /// The payload does not match the schema of its version.
    #[error("malformed payload of `{event_type}`: {error}")]
    Payload {
        /// Name of the event.
        event_type: String,
        /// The deserialisation error.
        error: serde_json::Error,
    },
}

fn readable(event_type: &str) -> String {
    Vec::from_iter(versions_of(event_type)).join(" and ")
}

impl Envelope {
    /// Parses the bytes of a message.
    #[expect(clippy::disallowed_methods, reason = "json cannot read a RawValue")]
    pub fn parse(body: &[u8]) -> Result<Envelope, DecodeError> {
        serde_json::from_slice(body).map_err(DecodeError::Envelope)
    }

    /// Returns whether the event is of type `E`, in any version.
    pub fn is<E: Event>(&self) -> bool {
        self.event_type == E::TYPE
    }

    /// Parses the payload, and upgrades it if it has an older version.
    ///
    /// Errors: the event is of another type, its version is unknown, or its payload is malformed.
    pub fn decode<E: Event>(&self) -> Result<E, DecodeError> {
        if !self.is::<E>() {
            return Err(DecodeError::UnknownType(self.event_type.clone()));
        }
        let parsed = if self.version == E::VERSION {
            json::from_str(self.payload.get())
        } else {
            versions::upgrade(&self.version, self.payload.get()).ok_or_else(|| DecodeError::UnknownVersion {
                event_type: self.event_type.clone(),
                version: self.version.clone(),
            })?
        };
        parsed.map_err(|error| DecodeError::Payload { event_type: self.event_type.clone(), error })
    }
}

/// An event that is about to be recorded: its envelope and where it will be published.
#[derive(Debug, Clone)]
pub struct Draft {
    /// The envelope to publish.
    pub envelope: Envelope,
    /// The exchange to publish it to.
    pub exchange: Exchange,
    /// The routing key to publish it with.
    pub routing_key: &'static str,
}

impl Draft {
    /// Wraps a payload. `aggregate_version` is the version of the aggregate after the change.
    ///
    /// # Panics
    /// Never for the payloads of this crate: they have no maps with non-string keys, so they always serialise.
    pub fn new<E: Event>(event: &E, aggregate_version: i64, correlation_id: CorrelationId, source: &str) -> Draft {
        let payload = serde_json::value::to_raw_value(event).expect("payloads of this crate serialise");
        Draft {
            envelope: Envelope {
                event_id: EventId::new(),
                event_type: E::TYPE.to_owned(),
                aggregate_type: E::AGGREGATE_TYPE.to_owned(),
                aggregate_id: event.aggregate_id(),
                aggregate_version,
                correlation_id,
                causation_id: None,
                version: E::VERSION.to_owned(),
                timestamp: Utc::now(),
                source: source.to_owned(),
                payload,
            },
            exchange: E::EXCHANGE,
            routing_key: E::ROUTING_KEY,
        }
    }

    /// Sets the id of the event that caused this one.
    pub fn caused_by(mut self, cause: EventId) -> Draft {
        self.envelope.causation_id = Some(cause);
        self
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use serde_json::Value;

    use super::*;
    use crate::cart::CartCleared;
    use domain::CartId;

    fn draft() -> Draft {
        Draft::new(&CartCleared { cart_id: CartId::new() }, 7, CorrelationId::new(), "cart")
    }

    #[test]
    fn an_envelope_has_the_documented_fields() {
        let cause = draft().envelope.event_id;
        let envelope = draft().caused_by(cause).envelope;
        let sent = serde_json::to_value(&envelope).expect("JSON");
        let fields: BTreeSet<&str> = sent.as_object().expect("an object").keys().map(String::as_str).collect();
        let promised = [
            "event_id",
            "event_type",
            "aggregate_type",
            "aggregate_id",
            "aggregate_version",
            "correlation_id",
            "causation_id",
            "version",
            "timestamp",
            "source",
            "payload",
        ];
        assert_eq!(fields, promised.into());
        assert_eq!(sent["version"], Value::from("1"), "a string");
        assert_eq!(sent["causation_id"], Value::from(cause.to_string()));
        assert_eq!(envelope.event_id.uuid().get_version_num(), 7);
        let text = serde_json::to_vec(&sent).expect("JSON");
        let read = Envelope::parse(&text).expect("an envelope").decode::<CartCleared>().expect("readable");
        assert_eq!(read.cart_id.uuid(), envelope.aggregate_id, "self-contained");
    }

    #[test]
    fn an_unknown_event_type_or_version_is_named_in_the_error() {
        let unknown = Envelope { version: "99".to_owned(), ..draft().envelope };
        let error = unknown.decode::<CartCleared>().expect_err("an unknown version").to_string();
        assert!(error.starts_with("unknown version `99` of event `CartCleared`: this release reads 1;"), "{error}");
    }
}
