//! Moving messages between RabbitMQ and PostgreSQL's queues, when a shop [switches](crate::switch) its transport.

use chrono::SecondsFormat;
use events::topology::{QUEUES, Queue};
use lapin::message::BasicGetMessage;
use lapin::options::BasicAckOptions;
use lapin::types::{AMQPValue, FieldTable};
use lapin::{BasicProperties, Channel};
use tokio_postgres::Client;
use uuid::Uuid;

use super::dead_letters::dead_letter;
use super::link::request;
use super::publisher::{self, Message};
use super::{RabbitTransport, fetch, headers, inspect, topology};
use crate::dead_letters::DeadLetter;
use crate::delivery::{Delivery, sanitise};
use crate::transport::TransportError;

const INSERT_MESSAGE: &str =
    "INSERT INTO messaging.messages (queue_id, event_id, exchange, routing_key, body, attempts, traceparent)
     VALUES ((SELECT id FROM messaging.queues WHERE name = $1), $2, $3, $4, $5, $6, $7)";
const INSERT_DEAD_LETTER: &str = "INSERT INTO messaging.dead_letters
         (queue_id, event_id, exchange, routing_key, body, attempts, traceparent, reason, dead_at, letter_id)
     VALUES ((SELECT id FROM messaging.queues WHERE name = $1), $2, $3, $4, $5, $6, $7, $8, $9, $10)
     ON CONFLICT (letter_id) DO NOTHING";

/// A queue on the broker.
enum Source {
    /// A shared retry queue, where each message's routing key names the queue that it returns to.
    Retries(String),
    Messages(&'static Queue),
    DeadLetters(&'static Queue),
}

impl Source {
    /// Returns all queues, in the order in which a message can pass through them.
    fn all() -> Vec<Source> {
        let retries = topology::tiers().map(Source::Retries);
        retries.chain(QUEUES.iter().map(Source::Messages)).chain(QUEUES.iter().map(Source::DeadLetters)).collect()
    }

    fn name(&self) -> String {
        match self {
            Source::Retries(name) => name.clone(),
            Source::Messages(queue) => queue.name(),
            Source::DeadLetters(queue) => queue.dead_letter_queue(),
        }
    }
}

impl RabbitTransport {
    /// Publishes messages to one queue, with their attempt counts and trace contexts.
    pub async fn import_messages(&self, queue: &Queue, batch: &[Delivery]) -> Result<(), TransportError> {
        let name = queue.name();
        let messages: Vec<Message<'_>> = batch
            .iter()
            .map(|delivery| {
                let trace = delivery.traceparent.as_ref().map(|trace| (headers::TRACEPARENT, trace.to_string()));
                let properties = imported(queue, &delivery.routing_key, delivery.attempts, trace);
                Message { exchange: topology::BACK, routing_key: &name, body: &delivery.body, properties }
            })
            .collect();
        self.publish_confirmed(&messages).await
    }

    /// Publishes dead letters to a queue's dead-letter queue, with their ids, reasons and times.
    pub async fn import_dead_letters(&self, queue: &Queue, letters: &[DeadLetter]) -> Result<(), TransportError> {
        let exchange = queue.dead_letter_exchange();
        let messages: Vec<Message<'_>> = letters
            .iter()
            .map(|letter| {
                let about = [
                    (headers::REASON, sanitise(&letter.reason)),
                    (headers::DEAD_AT, letter.dead_at.to_rfc3339_opts(SecondsFormat::Micros, true)),
                    (headers::LETTER, letter.id.to_string()),
                ];
                // The header counts the attempts before the last one.
                let properties = imported(queue, &letter.routing_key, letter.attempts.saturating_sub(1), about);
                Message { exchange: &exchange, routing_key: "", body: letter.body.as_bytes(), properties }
            })
            .collect();
        self.publish_confirmed(&messages).await
    }

    async fn publish_confirmed(&self, messages: &[Message<'_>]) -> Result<(), TransportError> {
        let results = self.redirects.publish(messages).await;
        results.into_iter().collect::<Result<(), _>>().map_err(|error| TransportError::Rabbit(error.to_string()))
    }

    /// Moves everything on the broker into PostgreSQL's queues, and returns the number of messages. Retries become due
    /// at once.
    pub async fn drain_into(&self, owner: &Client) -> Result<usize, TransportError> {
        let channel = self.connections.consuming.link().await?.channel().await?;
        let mut moved = 0;
        // The broker moves expired retries meanwhile, so only a pass that finds nothing is the last.
        loop {
            let before = moved;
            refuse_consumers(&channel).await?;
            for source in Source::all() {
                while let Some(message) = fetch(&channel, source.name()).await? {
                    store(owner, &source, &message).await?;
                    channel.basic_ack(message.delivery_tag, BasicAckOptions::default()).await?;
                    moved += 1;
                }
            }
            if moved == before {
                request("closing a channel", channel.close(200, "drained".into())).await?;
                return Ok(moved);
            }
        }
    }
}

fn imported(
    queue: &Queue,
    routing_key: &str,
    attempts: u32,
    more: impl IntoIterator<Item = (&'static str, String)>,
) -> BasicProperties {
    let known = [
        (headers::EXCHANGE, queue.exchange.name().to_owned()),
        (headers::ROUTING_KEY, routing_key.to_owned()),
        (headers::QUEUE, queue.name()),
    ];
    let mut table = FieldTable::default();
    for (name, value) in known.into_iter().chain(more) {
        table.insert(name.into(), AMQPValue::LongString(value.as_str().into()));
    }
    table.insert(headers::ATTEMPTS.into(), AMQPValue::LongLongInt(attempts.into()));
    publisher::properties(Uuid::new_v4().to_string().into()).with_headers(table)
}

/// Fails while a service runs on the broker: it holds messages that cannot be fetched, and publishes more.
async fn refuse_consumers(channel: &Channel) -> Result<(), TransportError> {
    for queue in QUEUES {
        if inspect(channel, queue.name()).await?.consumer_count() > 0 {
            return Err(TransportError::Rabbit(format!("{} is still running on the broker", queue.service)));
        }
    }
    Ok(())
}

async fn store(owner: &Client, source: &Source, message: &BasicGetMessage) -> Result<(), TransportError> {
    let queue = match source {
        Source::Messages(queue) | Source::DeadLetters(queue) => *queue,
        Source::Retries(tier) => {
            let name = message.routing_key.as_str();
            let unknown = || TransportError::Rabbit(format!("{tier} has a message for the unknown queue `{name}`"));
            QUEUES.iter().find(|queue| queue.name() == name).ok_or_else(unknown)?
        }
    };
    let DeadLetter { id, queue, event_id, exchange, routing_key, reason, attempts, dead_at, body, .. } =
        dead_letter(queue, message);
    let trace = message.properties.headers().as_ref().and_then(|table| headers::text_of(table, headers::TRACEPARENT));
    // A text column cannot hold NUL.
    let (exchange, key, reason) = (sanitise(&exchange), sanitise(&routing_key), sanitise(&reason));
    let (body, trace) = (body.replace('\0', "\u{fffd}"), trace.as_deref().map(sanitise));
    let attempts = i32::try_from(attempts).unwrap_or(i32::MAX);
    let stored = match source {
        Source::Retries(_) | Source::Messages(_) => {
            owner.execute(INSERT_MESSAGE, &[&queue, &event_id, &exchange, &key, &body, &(attempts - 1), &trace]).await
        }
        Source::DeadLetters(_) => {
            owner
                .execute(
                    INSERT_DEAD_LETTER,
                    &[&queue, &event_id, &exchange, &key, &body, &attempts, &trace, &reason, &dead_at, &id],
                )
                .await
        }
    };
    stored.map_err(database::Error::from)?;
    Ok(())
}
