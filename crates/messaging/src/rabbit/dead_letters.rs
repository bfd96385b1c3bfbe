//! Dead letters on RabbitMQ, where a queue can only be browsed by fetching its messages and requeueing them.
//!
//! Fetched messages are invisible to others until they are requeued, so browsing takes a lock. Requeued
//! messages keep their position. Quorum queues count each fetch as a delivery, but the topology sets their delivery
//! limit out of reach, and a replay resets the count.

use std::time::{Duration, Instant};

use chrono::{DateTime, Utc};
use events::topology::Queue;
use lapin::Channel;
use lapin::message::BasicGetMessage;
use lapin::options::{BasicAckOptions, BasicNackOptions};
use lapin::types::{AMQPValue, FieldTable};
use uuid::Uuid;

use super::headers::{self, number_of, text_of};
use super::link::request;
use super::publisher::{self, Message};
use super::{RabbitTransport, count, fetch, topology};
use crate::dead_letters::{BodyFields, DeadLetter, DeadLetterFilter};
use crate::transport::TransportError;

/// Maximum number of dead letters to browse. In a longer queue, the rest become visible as these are removed.
const MAX_BROWSED: usize = 10_000;

/// How long requeueing may make no progress before it is assumed that another program took the messages.
const REQUEUE_LIMIT: Duration = Duration::from_secs(5);
const REQUEUE_POLL: Duration = Duration::from_millis(5);

/// UUID namespace for deriving ids for messages that have none, i.e. those of other programs.
const NAMESPACE: Uuid = Uuid::from_u128(0x2f1c_6e0a_95d4_4b7e_8a53_d1c0_7be4_6f98);

/// The action to apply to a selected dead letter.
#[derive(Clone, Copy)]
enum Action {
    Replay,
    Discard,
}

impl RabbitTransport {
    pub async fn dead_letters(
        &self,
        queue: &Queue,
        filter: &DeadLetterFilter,
        limit: usize,
    ) -> Result<Vec<DeadLetter>, TransportError> {
        // A round of a bulk action only needs the head of the queue. A page needs all messages, to sort them.
        let most = if filter.until.is_some() && filter.about.is_none() { limit } else { MAX_BROWSED };
        let mut letters = self.browse(queue, most).await?;
        letters.retain(|letter| filter.admits(letter));
        letters.sort_by_key(DeadLetter::place);
        letters.truncate(limit);
        Ok(letters)
    }

    pub async fn dead_letters_named(&self, queue: &Queue, ids: &[Uuid]) -> Result<Vec<DeadLetter>, TransportError> {
        let mut letters = self.browse(queue, MAX_BROWSED).await?;
        letters.retain(|letter| ids.contains(&letter.id) || letter.event_id.is_some_and(|id| ids.contains(&id)));
        Ok(letters)
    }

    pub async fn replay_dead_letters(&self, queue: &Queue, letters: &[Uuid]) -> Result<Vec<Uuid>, TransportError> {
        self.apply(queue, letters, Action::Replay).await
    }

    pub async fn discard_dead_letters(&self, queue: &Queue, letters: &[Uuid]) -> Result<Vec<Uuid>, TransportError> {
        self.apply(queue, letters, Action::Discard).await
    }

    /// Fetches up to `most` of the oldest messages and requeues them all.
    async fn browse(&self, queue: &Queue, most: usize) -> Result<Vec<DeadLetter>, TransportError> {
        let link = self.connections.consuming.link().await?;
        let _lock = self.lock_dead_letters().await?;
        let channel = link.channel().await?;
        let mut letters = Vec::new();
        let mut last = None;
        while letters.len() < most
            && let Some(message) = fetch(&channel, queue.dead_letter_queue()).await?
        {
            last = Some(message.delivery_tag);
            letters.push(dead_letter(queue, &message));
        }
        requeue(&channel, queue, last, letters.len()).await?;
        Ok(letters)
    }

    /// Applies the action to each message with a `wanted` id, one at a time, and requeues the others.
    async fn apply(&self, queue: &Queue, wanted: &[Uuid], action: Action) -> Result<Vec<Uuid>, TransportError> {
        let link = self.connections.consuming.link().await?;
        let _lock = self.lock_dead_letters().await?;
        let channel = link.channel().await?;
        let mut done = Vec::new();
        let mut last = None;
        let mut seen = 0;
        while done.len() < wanted.len()
            && seen < MAX_BROWSED + wanted.len()
            && let Some(message) = fetch(&channel, queue.dead_letter_queue()).await?
        {
            seen += 1;
            let letter = dead_letter(queue, &message);
            if !wanted.contains(&letter.id) {
                last = Some(message.delivery_tag);
                continue;
            }
            if let Action::Replay = action {
                self.put_back(queue, &message, &letter).await?;
            }
            channel.basic_ack(message.delivery_tag, BasicAckOptions::default()).await?;
            done.push(letter.id);
        }
        requeue(&channel, queue, last, seen - done.len()).await?;
        Ok(done)
    }

    /// Republishes a dead letter to its queue and waits for the confirm. Only then may it be removed.
    async fn put_back(
        &self,
        queue: &Queue,
        message: &BasicGetMessage,
        letter: &DeadLetter,
    ) -> Result<(), TransportError> {
        let mut table = headers::foreign(&message.properties);
        let known = [
            (headers::EXCHANGE, letter.exchange.as_str()),
            (headers::ROUTING_KEY, &letter.routing_key),
            (headers::QUEUE, &letter.queue),
        ];
        for (name, value) in known {
            table.insert(name.into(), AMQPValue::LongString(value.into()));
        }
        let id = message.properties.message_id().clone().unwrap_or_else(|| letter.id.to_string().into());
        let message = Message {
            exchange: topology::BACK,
            routing_key: &queue.name(),
            body: &message.data,
            properties: publisher::properties(id).with_headers(table),
        };
        for result in self.redirects.publish(std::slice::from_ref(&message)).await {
            result.map_err(|error| TransportError::Rabbit(error.to_string()))?;
        }
        Ok(())
    }
}

/// Requeues the `held` unacknowledged messages up to `last`, and waits until they are back. A quorum queue takes them
/// back one by one, and does not confirm it.
async fn requeue(channel: &Channel, queue: &Queue, last: Option<u64>, held: usize) -> Result<(), TransportError> {
    if let Some(last) = last {
        let mut ready = count(channel, queue.dead_letter_queue()).await?;
        let expected = ready.saturating_add(i64::try_from(held).unwrap_or(i64::MAX));
        channel.basic_nack(last, BasicNackOptions { multiple: true, requeue: true }).await?;
        let mut progressed_at = Instant::now();
        while ready < expected && progressed_at.elapsed() < REQUEUE_LIMIT {
            tokio::time::sleep(REQUEUE_POLL).await;
            let now = count(channel, queue.dead_letter_queue()).await?;
            if now > ready {
                progressed_at = Instant::now();
            }
            ready = now;
        }
    }
    request("closing a channel", channel.close(200, "seen".into())).await?;
    Ok(())
}

pub(super) fn dead_letter(queue: &Queue, message: &BasicGetMessage) -> DeadLetter {
    let none = FieldTable::default();
    let table = message.properties.headers().as_ref().unwrap_or(&none);
    let text = |name: &str| text_of(table, name);
    let body = String::from_utf8_lossy(&message.data).into_owned();
    let fields = BodyFields::extract(&body);
    let id_of = |text: &str| Uuid::parse_str(text).ok();
    let message_id = message.properties.message_id().as_ref().and_then(|id| id_of(id.as_str()));
    DeadLetter {
        id: text(headers::LETTER)
            .and_then(|id| id_of(&id))
            .or(message_id)
            .unwrap_or_else(|| Uuid::new_v5(&NAMESPACE, &message.data)),
        queue: queue.name(),
        event_id: fields.event_id,
        event_type: fields.event_type,
        correlation_id: fields.correlation_id,
        exchange: text(headers::EXCHANGE).unwrap_or_else(|| queue.exchange.name().to_owned()),
        routing_key: text(headers::ROUTING_KEY).unwrap_or_else(|| message.routing_key.to_string()),
        reason: text(headers::REASON)
            .or_else(|| text("x-first-death-reason"))
            .unwrap_or_else(|| "dead-lettered by another program".to_owned()),
        attempts: number_of(table, headers::ATTEMPTS).unwrap_or(0).saturating_add(1),
        dead_at: text(headers::DEAD_AT)
            .and_then(|at| DateTime::parse_from_rfc3339(&at).ok())
            .map_or(DateTime::UNIX_EPOCH, |at| at.with_timezone(&Utc)),
        body,
    }
}
