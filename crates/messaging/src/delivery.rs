//! Delivery types, publish errors and retry limits shared by both transports.

use std::time::Duration;

use domain::EventId;
use traces::TraceParent;

/// Delay before each retry. A message that fails after the last one is dead-lettered.
pub(crate) const RETRY_DELAYS: [Duration; 3] =
    [Duration::from_secs(1), Duration::from_secs(10), Duration::from_secs(60)];

/// A message delivered this many times without being settled is suspected of crashing its consumer.
pub(crate) const MAX_DELIVERIES: u32 = 2;

/// Maximum length in bytes of stored text about a message. In RabbitMQ, all headers of a message must fit in one frame.
const LONGEST_TEXT: usize = 2_000;

/// Replaces NUL characters and truncates text that may quote a message, so that every transport and column can store
/// it. Otherwise a malformed message could prevent its own dead-lettering.
pub(crate) fn sanitise(text: &str) -> String {
    let text = text[..text.floor_char_boundary(LONGEST_TEXT)].replace('\0', "\u{fffd}");
    text[..text.floor_char_boundary(LONGEST_TEXT)].to_owned()
}

/// Why a message was not published.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub(crate) enum PublishError {
    /// The broker could not be reached. The message is not at fault.
    #[error("broker unreachable: {0}")]
    Unreachable(String),
    /// A queue is full, missing or unbound; other queues may have received the message. The message is not at fault.
    #[error("{0}")]
    NotKept(String),
    /// The broker refused this message, e.g. as unroutable.
    #[error("{0}")]
    Refused(String),
}

/// A message as delivered to a consumer.
#[derive(Debug, Clone)]
pub(crate) struct Delivery {
    /// The transport's handle for settling the message.
    pub tag: u64,
    /// The routing key it came with.
    pub routing_key: String,
    /// The envelope, unparsed.
    pub body: Vec<u8>,
    /// Failed attempts before this one.
    pub attempts: u32,
    /// Deliveries including this one; more than one means that an earlier consumer died with it.
    pub deliveries: u32,
    /// Its trace context, if it has one.
    pub traceparent: Option<TraceParent>,
}

/// Result of waiting on a receiver.
#[derive(Debug)]
pub(crate) enum Received {
    /// Messages leased to this receiver until it settles them. Empty at shutdown.
    Leased(Vec<Delivery>),
    /// Messages may be available for transactional dequeue.
    Hint,
}

/// A message received by transactional dequeue.
#[derive(Debug)]
pub(crate) struct Dequeued {
    pub delivery: Delivery,
    /// The event id under which its idempotency record was checked.
    pub event_id: EventId,
    /// The event is not a duplicate, and its idempotency record has now been inserted.
    pub is_fresh: bool,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_failure_reason_is_storable_whatever_it_quotes() {
        assert_eq!(sanitise("unknown event `Ünknown`"), "unknown event `Ünknown`");
        assert_eq!(sanitise("a\0b"), "a\u{fffd}b");
        for endless in ["é".repeat(5_000), "\0".repeat(5_000), format!("x{}", "🫖".repeat(5_000))] {
            let kept = sanitise(&endless);
            assert!((LONGEST_TEXT - 3..=LONGEST_TEXT).contains(&kept.len()) && !kept.contains('\0'), "{}", kept.len());
        }
    }
}
