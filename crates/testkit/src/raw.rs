//! Raw broker access, for tests of poison messages, lost messages and permissions.

use std::time::Duration;

use events::topology::Queue;
use lapin::options::{BasicConsumeOptions, BasicPublishOptions, ConfirmSelectOptions, QueuePurgeOptions};
use lapin::types::{AMQPValue, FieldTable, ShortString};
use lapin::{BasicProperties, Channel, Confirmation, Connection, ConnectionProperties};
use tokio_postgres::Client;
use uuid::Uuid;

/// Inserts a message into every queue of the Postgres transport that is bound to this key, and returns their number.
pub async fn publish_to_postgres(owner: &Client, exchange: &str, routing_key: &str, body: &str) -> u64 {
    owner
        .execute(
            "INSERT INTO messaging.messages (queue_id, exchange, routing_key, body)
             SELECT queue_id, exchange, routing_key, $3 FROM messaging.bindings
             WHERE exchange = $1 AND routing_key = $2",
            &[&exchange, &routing_key, &body],
        )
        .await
        .expect("insert messages")
}

/// Number of publish attempts and the delay between them, which gives a restarting broker time to recover.
const OFFERS: (u32, Duration) = (120, Duration::from_millis(500));

/// Publishes messages to an existing RabbitMQ exchange, and waits until all are confirmed.
///
/// # Panics
/// If a message is unroutable, or is nacked for a minute.
pub async fn publish_to_rabbit(url: &str, exchange: &str, messages: &[(&str, &[u8])]) {
    let connection = Connection::connect(url, ConnectionProperties::default()).await.expect("connect to RabbitMQ");
    let channel = connection.create_channel().await.expect("open a channel");
    channel.confirm_select(ConfirmSelectOptions::default()).await.expect("select confirms");
    for (routing_key, body) in messages {
        publish_until_taken(&channel, exchange, routing_key, body).await;
    }
    connection.close(200, "done".into()).await.expect("close the connection");
}

/// Retries on a nack, which a queue sends while it is full or has no leader yet.
#[expect(clippy::disallowed_methods, reason = "poison does not come from an outbox")]
async fn publish_until_taken(channel: &Channel, exchange: &str, routing_key: &str, body: &[u8]) {
    let (offers, pause) = OFFERS;
    for _ in 0..offers {
        let options = BasicPublishOptions { mandatory: true, ..BasicPublishOptions::default() };
        let properties = BasicProperties::default().with_delivery_mode(2);
        let (to, key) = (ShortString::from(exchange), ShortString::from(routing_key));
        let published = channel.basic_publish(to, key, options, body, properties).await.expect("publish");
        match published.await.expect("confirm") {
            Confirmation::Ack(None) => return,
            Confirmation::Nack(None) => tokio::time::sleep(pause).await,
            returned => panic!("{exchange} {routing_key}: {returned:?}"),
        }
    }
    panic!("{exchange} {routing_key}: refused {offers} times");
}

/// Publishes directly to a RabbitMQ dead-letter queue, with the headers that Prost's consumers set: id, reason and
/// `dead_at` (RFC 3339). Waits for the confirmation.
#[expect(clippy::disallowed_methods, reason = "the test writes a dead letter directly")]
pub async fn park_in_rabbit(url: &str, dead_letter_queue: &str, id: Uuid, dead_at: &str, body: &str) {
    let connection = Connection::connect(url, ConnectionProperties::default()).await.expect("connect to RabbitMQ");
    let channel = connection.create_channel().await.expect("open a channel");
    channel.confirm_select(ConfirmSelectOptions::default()).await.expect("select confirms");
    let mut headers = FieldTable::default();
    let known =
        [("x-prost-letter", &*id.to_string()), ("x-prost-dead-at", dead_at), ("x-prost-reason", "parked by a test")];
    for (name, value) in known {
        headers.insert(name.into(), AMQPValue::LongString(value.into()));
    }
    let properties = BasicProperties::default().with_delivery_mode(2).with_headers(headers);
    let (default_exchange, queue) = (ShortString::from(""), ShortString::from(dead_letter_queue));
    let options = BasicPublishOptions { mandatory: true, ..BasicPublishOptions::default() };
    let published =
        channel.basic_publish(default_exchange, queue, options, body.as_bytes(), properties).await.expect("publish");
    let confirmation = published.await.expect("confirm");
    assert!(matches!(confirmation, Confirmation::Ack(None)), "{dead_letter_queue}: {confirmation:?}");
    connection.close(200, "done".into()).await.expect("close the connection");
}

/// Purges a queue to simulate data loss in the broker, and returns the number of messages removed.
pub async fn lose_messages(url: &str, queue: &str) -> u32 {
    let connection = Connection::connect(url, ConnectionProperties::default()).await.expect("connect to RabbitMQ");
    let channel = connection.create_channel().await.expect("open a channel");
    let lost = channel.queue_purge(ShortString::from(queue), QueuePurgeOptions::default()).await.expect("purge");
    connection.close(200, "done".into()).await.expect("close the connection");
    lost
}

/// Removes all bindings through which new events reach these queues.
pub async fn unbind_in_rabbit(url: &str, queues: impl Iterator<Item = &Queue>) {
    let connection = Connection::connect(url, ConnectionProperties::default()).await.expect("connect to RabbitMQ");
    let channel = connection.create_channel().await.expect("open a channel");
    for queue in queues {
        let name = queue.name();
        for exchange in [queue.exchange.to_string(), format!("prost.queues.{}", queue.exchange)] {
            for key in [queue.routing_keys, &[name.as_str()]].concat() {
                let (name, exchange) = (name.as_str().into(), exchange.as_str().into());
                channel.queue_unbind(name, exchange, key.into(), FieldTable::default()).await.expect("unbind");
            }
        }
    }
    connection.close(200, "done".into()).await.expect("close the connection");
}

/// Checks whether this user may consume from a queue, without removing messages.
///
/// Errors: the broker's error message.
pub async fn may_consume(url: &str, queue: &str) -> Result<(), String> {
    let connection = Connection::connect(url, ConnectionProperties::default()).await.expect("connect to RabbitMQ");
    let channel = connection.create_channel().await.expect("open a channel");
    let (queue, tag, options) = (ShortString::from(queue), ShortString::default(), BasicConsumeOptions::default());
    let consumed = channel.basic_consume(queue, tag, options, FieldTable::default()).await;
    connection.close(200, "asked".into()).await.expect("close the connection");
    consumed.map(drop).map_err(|error| error.to_string())
}

/// Checks whether this user may publish to an exchange, using a message that is routed nowhere.
///
/// Errors: the broker's error message.
#[expect(clippy::disallowed_methods, reason = "the test only checks the permission")]
pub async fn may_publish(url: &str, exchange: &str) -> Result<(), String> {
    let connection = Connection::connect(url, ConnectionProperties::default()).await.expect("connect to RabbitMQ");
    let channel = connection.create_channel().await.expect("open a channel");
    channel.confirm_select(ConfirmSelectOptions::default()).await.expect("select confirms");
    let (exchange, key) = (ShortString::from(exchange), ShortString::from("nobody.wants.this"));
    let published =
        channel.basic_publish(exchange, key, BasicPublishOptions::default(), b"", BasicProperties::default()).await;
    let result = match published {
        Ok(confirmation) => confirmation.await.map(drop),
        Err(error) => Err(error),
    };
    connection.close(200, "asked".into()).await.expect("close the connection");
    result.map_err(|error| error.to_string())
}
