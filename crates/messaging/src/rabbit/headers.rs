//! AMQP headers: the names that Prost uses, and helpers to read them.

use lapin::BasicProperties;
use lapin::types::{AMQPValue, FieldTable};

/// Failed attempts before this delivery.
pub(super) const ATTEMPTS: &str = "x-prost-attempts";
/// The original exchange and routing key of a message, and the queue that it belongs to.
pub(super) const EXCHANGE: &str = "x-prost-exchange";
pub(super) const ROUTING_KEY: &str = "x-prost-routing-key";
pub(super) const QUEUE: &str = "x-prost-queue";
/// Why and when a message was dead-lettered, and its dead letter id.
pub(super) const REASON: &str = "x-prost-reason";
pub(super) const DEAD_AT: &str = "x-prost-dead-at";
pub(super) const LETTER: &str = "x-prost-letter";
/// W3C trace context. Like other publisher headers, it is preserved through retries and dead-lettering.
pub(super) const TRACEPARENT: &str = "traceparent";
/// Set by quorum queues: the number of times a message was returned unacknowledged.
pub(super) const DELIVERY_COUNT: &str = "x-delivery-count";
/// Marks an event on a topic exchange that is sent to Prost's queues separately. It has no `x-` prefix, because a
/// headers exchange ignores such names.
const FANNED_OUT: &str = "prost-fanned-out";

/// Returns a table with only the [`FANNED_OUT`] header.
pub(super) fn fanned_out() -> FieldTable {
    let mut headers = FieldTable::default();
    headers.insert(FANNED_OUT.into(), AMQPValue::LongString("true".into()));
    headers
}

pub(super) fn is_fanned_out(properties: &BasicProperties) -> bool {
    properties.headers().as_ref().is_some_and(|headers| headers.inner().contains_key(FANNED_OUT))
}

/// Returns the publisher's headers, without those of the broker and of Prost. RabbitMQ's `x-death` must not be
/// forwarded, because the broker drops a message that appears to cycle between queues.
pub(super) fn foreign(properties: &BasicProperties) -> FieldTable {
    let mut headers = FieldTable::default();
    let is_foreign = |name: &str| !name.starts_with("x-") && !matches!(name, "CC" | "BCC");
    for (name, value) in properties.headers().iter().flatten().filter(|(name, _)| is_foreign(name.as_str())) {
        headers.insert(name.clone(), value.clone());
    }
    headers
}

pub(super) fn number_of(headers: &FieldTable, name: &str) -> Option<u32> {
    let number = match headers.inner().get(name)? {
        AMQPValue::ShortShortInt(number) => i64::from(*number),
        AMQPValue::ShortShortUInt(number) => i64::from(*number),
        AMQPValue::ShortInt(number) => i64::from(*number),
        AMQPValue::ShortUInt(number) => i64::from(*number),
        AMQPValue::LongInt(number) => i64::from(*number),
        AMQPValue::LongUInt(number) => i64::from(*number),
        AMQPValue::LongLongInt(number) => *number,
        _ => return None,
    };
    Some(u32::try_from(number.max(0)).unwrap_or(u32::MAX))
}

pub(super) fn text_of(headers: &FieldTable, name: &str) -> Option<String> {
    match headers.inner().get(name)? {
        AMQPValue::LongString(text) => Some(text.to_string()),
        AMQPValue::ShortString(text) => Some(text.to_string()),
        _ => None,
    }
}
