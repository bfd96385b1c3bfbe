//! Declaration of RabbitMQ's exchanges, queues and bindings from the table in [`events::topology`].
//!
//! Declaring is idempotent and repeated on each connection, which restores lost queues and bindings. A binding that a
//! release no longer uses stays until an operator removes it, because AMQP cannot list or compare bindings. Its
//! messages are dead-lettered as unknown, not lost.
//!
//! Prost's queues are bound to a [`queues_exchange`], where the relay addresses each by its name. A filter forwards
//! other publishers' messages from the topic exchange, such as those of releases up to 0.3.0:
//!
//! ```text
//! orders.events ──▶ prost.filter.orders.events ──unmarked──▶ prost.queues.orders.events ──▶ Prost's queues
//!   └──▶ other queues       └──marked as fanned out──▶ prost.discard
//! ```
//!
//! A retry waits in one of three delay queues (tiers) that all services share. It is published to the tier's fanout
//! exchange, with the name of its original queue as the routing key. When its TTL expires, the broker dead-letters it
//! to the direct exchange [`BACK`], where each queue is bound under its own name.

use std::time::Duration;

use events::topology::{Exchange, QUEUES, Queue};
use futures_util::future::try_join_all;
use lapin::options::{ExchangeBindOptions, ExchangeDeclareOptions, QueueBindOptions, QueueDeclareOptions};
use lapin::types::{AMQPValue, FieldTable, LongString, ShortString};
use lapin::{Channel, ExchangeKind};

use super::headers;
use crate::delivery::RETRY_DELAYS;

/// Exchange through which messages return from the retry queues, routed by the name of their queue.
pub(super) const BACK: &str = "prost.retry.back";

/// Exchange without bindings.
const DISCARD: &str = "prost.discard";

/// Effectively no limit. By default RabbitMQ 4 gives up on a message after 20 deliveries, whatever the cause, but
/// Prost's consumers decide that themselves. RabbitMQ 3.10 does not support `-1` (no limit).
const DELIVERY_LIMIT: i32 = i32::MAX;

/// Returns the exchange and queue name of the shortest tier of at least `delay`, or else of the longest tier.
pub(super) fn tier(delay: Duration) -> String {
    let longest = RETRY_DELAYS[RETRY_DELAYS.len() - 1];
    tier_name(RETRY_DELAYS.into_iter().find(|tier| *tier >= delay).unwrap_or(longest))
}

fn tier_name(delay: Duration) -> String {
    format!("prost.retry.{}s", delay.as_secs())
}

/// Returns the names of the retry queues.
pub(super) fn tiers() -> impl Iterator<Item = String> {
    RETRY_DELAYS.into_iter().map(tier_name)
}

/// Returns the exchange to which Prost's queues of a topic are bound, by their names and by their routing keys.
pub(super) fn queues_exchange(topic: Exchange) -> String {
    format!("prost.queues.{topic}")
}

fn filter_name(topic: Exchange) -> String {
    format!("prost.filter.{topic}")
}

/// Declares the whole topology.
pub(super) async fn declare(channel: &Channel) -> lapin::Result<()> {
    let mut exchanges = vec![exchange(channel, BACK.to_owned(), ExchangeKind::Direct)];
    exchanges.extend(Exchange::ALL.map(|topic| exchange(channel, topic.name().to_owned(), ExchangeKind::Topic)));
    exchanges.extend(tiers().map(|name| exchange(channel, name, ExchangeKind::Fanout)));
    exchanges.extend(QUEUES.iter().map(|q| exchange(channel, q.dead_letter_exchange(), ExchangeKind::Fanout)));
    exchanges.push(exchange(channel, DISCARD.to_owned(), ExchangeKind::Fanout));
    try_join_all(exchanges).await?;

    for topic in Exchange::ALL {
        filter(channel, topic).await?;
        // After the filter, so that no consumer can move its bindings here before messages are forwarded.
        exchange(channel, queues_exchange(topic), ExchangeKind::Topic).await?;
    }

    try_join_all(queues().into_iter().map(|(name, arguments)| queue(channel, name, arguments))).await?;

    try_join_all(tiers().map(|name| bind(channel, name.clone(), name, String::new()))).await?;
    try_join_all(QUEUES.iter().flat_map(|wanted| bindings_of(channel, wanted))).await?;
    unbind_from_topics(channel, QUEUES).await
}

/// Declares the queues on the channels in turn. With one channel for each node of a cluster, this balances the leaders
/// of new queues, because a queue's first leader is the node that declares it. Existing queues do not change.
///
/// The argument `x-queue-leader-locator` cannot be used instead: RabbitMQ refuses a declaration that adds it to an
/// existing queue, and one that omits it, as earlier releases do.
pub(super) async fn spread(channels: &[Channel]) -> lapin::Result<()> {
    for (channel, (name, arguments)) in channels.iter().cycle().zip(queues()) {
        queue(channel, name, arguments).await?;
    }
    Ok(())
}

/// Returns the name and arguments of every queue. The busy ones are adjacent, so that [`spread`] separates them.
fn queues() -> Vec<(String, FieldTable)> {
    let mut queues = Vec::new();
    queues.extend(QUEUES.iter().map(|wanted| (wanted.name(), dead_lettering_to(&wanted.dead_letter_exchange()))));
    queues.extend(QUEUES.iter().map(|wanted| (wanted.dead_letter_queue(), FieldTable::default())));
    for delay in RETRY_DELAYS {
        let mut arguments = dead_lettering_to(BACK);
        let ttl_ms = i64::try_from(delay.as_millis()).unwrap_or(i64::MAX);
        arguments.insert("x-message-ttl".into(), AMQPValue::LongLongInt(ttl_ms));
        queues.push((tier_name(delay), arguments));
    }
    queues
}

/// Declares one queue with its dead-letter queue and bindings. The exchanges must already exist.
pub(super) async fn declare_queue(channel: &Channel, wanted: &Queue) -> lapin::Result<()> {
    // In this order, so that a lost queue is rebound right after it is recreated.
    queue(channel, wanted.dead_letter_queue(), FieldTable::default()).await?;
    queue(channel, wanted.name(), dead_lettering_to(&wanted.dead_letter_exchange())).await?;
    try_join_all(bindings_of(channel, wanted)).await?;
    unbind_from_topics(channel, std::slice::from_ref(wanted)).await
}

/// Removes the bindings that releases up to 0.3.0 declare, through which each event would arrive a second time.
async fn unbind_from_topics(channel: &Channel, queues: &[Queue]) -> lapin::Result<()> {
    let mut requests = Vec::new();
    for queue in queues {
        for key in queue.routing_keys {
            let (name, topic) = (queue.name().into(), queue.exchange.name().into());
            requests.push(channel.queue_unbind(name, topic, (*key).into(), FieldTable::default()));
        }
    }
    try_join_all(requests).await?;
    Ok(())
}

fn bindings_of(channel: &Channel, wanted: &Queue) -> Vec<impl Future<Output = lapin::Result<()>>> {
    let (name, source) = (wanted.name(), queues_exchange(wanted.exchange));
    let mut bindings = vec![
        bind(channel, wanted.dead_letter_queue(), wanted.dead_letter_exchange(), String::new()),
        bind(channel, name.clone(), BACK.to_owned(), name.clone()),
        bind(channel, name.clone(), source.clone(), name.clone()),
    ];
    bindings
        .extend(wanted.routing_keys.iter().map(|key| bind(channel, name.clone(), source.clone(), (*key).to_owned())));
    bindings
}

/// Returns the arguments for at-least-once dead-lettering, where a message leaves its queue only after the target has
/// it. That strategy requires `reject-publish`.
fn dead_lettering_to(exchange: &str) -> FieldTable {
    let mut arguments = FieldTable::default();
    for (name, value) in [
        ("x-dead-letter-exchange", exchange),
        ("x-dead-letter-strategy", "at-least-once"),
        ("x-overflow", "reject-publish"),
    ] {
        arguments.insert(name.into(), AMQPValue::LongString(LongString::from(value)));
    }
    arguments
}

async fn exchange(channel: &Channel, name: String, kind: ExchangeKind) -> lapin::Result<()> {
    let options = ExchangeDeclareOptions { durable: true, ..ExchangeDeclareOptions::default() };
    channel.exchange_declare(ShortString::from(name), kind, options, FieldTable::default()).await
}

/// Declares and binds a topic's filter. A binding cannot match an absent header, so unmarked messages leave through the
/// alternate exchange.
async fn filter(channel: &Channel, topic: Exchange) -> lapin::Result<()> {
    let name = ShortString::from(filter_name(topic));
    let options = ExchangeDeclareOptions { durable: true, internal: true, ..ExchangeDeclareOptions::default() };
    let mut arguments = FieldTable::default();
    arguments.insert("alternate-exchange".into(), AMQPValue::LongString(queues_exchange(topic).as_str().into()));
    channel.exchange_declare(name.clone(), ExchangeKind::Headers, options, arguments).await?;
    let options = ExchangeBindOptions::default();
    channel.exchange_bind(DISCARD.into(), name.clone(), ShortString::default(), options, headers::fanned_out()).await?;
    channel.exchange_bind(name, topic.name().into(), "#".into(), options, FieldTable::default()).await
}

async fn queue(channel: &Channel, name: String, mut arguments: FieldTable) -> lapin::Result<()> {
    arguments.insert("x-queue-type".into(), AMQPValue::LongString("quorum".into()));
    arguments.insert("x-delivery-limit".into(), AMQPValue::LongInt(DELIVERY_LIMIT));
    let options = QueueDeclareOptions { durable: true, ..QueueDeclareOptions::default() };
    channel.queue_declare(ShortString::from(name), options, arguments).await?;
    Ok(())
}

async fn bind(channel: &Channel, queue: String, exchange: String, key: String) -> lapin::Result<()> {
    let (queue, exchange, key) = (ShortString::from(queue), ShortString::from(exchange), ShortString::from(key));
    channel.queue_bind(queue, exchange, key, QueueBindOptions::default(), FieldTable::default()).await
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_delay_never_gets_shorter() {
        assert_eq!(tier(Duration::ZERO), "prost.retry.1s");
        assert_eq!(tier(Duration::from_secs(1)), "prost.retry.1s");
        assert_eq!(tier(Duration::from_millis(1_001)), "prost.retry.10s");
        assert_eq!(tier(Duration::from_secs(60)), "prost.retry.60s");
        assert_eq!(tier(Duration::from_secs(3_600)), "prost.retry.60s");
    }
}
