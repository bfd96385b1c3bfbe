//! Test helper for direct administrative access to the broker.

use events::topology::Queue;
use lapin::message::BasicGetMessage;
use lapin::options::{BasicGetOptions, QueueBindOptions, QueueDeclareOptions, QueueDeleteOptions};
use lapin::types::{AMQPValue, FieldTable};
use lapin::{Channel, Connection, ConnectionProperties};
use testkit::eventually;

use super::shop::LIMIT;

pub struct Operator {
    channel: Channel,
    _connection: Connection,
}

impl Operator {
    pub async fn at(url: &str) -> Operator {
        let connection = Connection::connect(url, ConnectionProperties::default()).await.expect("connect");
        let channel = connection.create_channel().await.expect("open a channel");
        Operator { channel, _connection: connection }
    }

    /// Declares a third-party queue with the same bindings as `like`.
    pub async fn bind_outsider(&self, name: &str, like: &Queue, arguments: FieldTable) {
        self.channel.queue_declare(name.into(), QueueDeclareOptions::default(), arguments).await.expect("declare");
        self.bind_to_topic(name, like).await;
    }

    /// Declares a full third-party queue with the same bindings as `like`.
    pub async fn bind_full(&self, like: &Queue) {
        let mut arguments = FieldTable::default();
        arguments.insert("x-max-length".into(), AMQPValue::LongInt(0));
        arguments.insert("x-overflow".into(), AMQPValue::LongString("reject-publish".into()));
        self.bind_outsider("full", like, arguments).await;
    }

    /// Binds a queue to the topic exchange, as third parties and release 0.3.0 do.
    pub async fn bind_to_topic(&self, name: &str, like: &Queue) {
        for key in like.routing_keys {
            let (exchange, key, options) = (like.exchange.name().into(), (*key).into(), QueueBindOptions::default());
            self.channel.queue_bind(name.into(), exchange, key, options, FieldTable::default()).await.expect("bind");
        }
    }

    pub async fn delete(&self, queue: &Queue) {
        self.channel.queue_delete(queue.name().into(), QueueDeleteOptions::default()).await.expect("delete");
    }

    /// Counts the messages that are ready and not delivered to a consumer.
    pub async fn ready(&self, queue: &str) -> u32 {
        self.inspect(queue).await.message_count()
    }

    async fn inspect(&self, queue: &str) -> lapin::Queue {
        let passive = QueueDeclareOptions { passive: true, ..QueueDeclareOptions::default() };
        self.channel.queue_declare(queue.into(), passive, FieldTable::default()).await.expect("query")
    }

    /// Waits until the queue has `ready` ready messages and `consumers` consumers.
    pub async fn until(&self, queue: &Queue, ready: u32, consumers: u32) {
        let name = queue.name();
        eventually(LIMIT, || async {
            let found = self.inspect(&name).await;
            let seen = (found.message_count(), found.consumer_count());
            if seen == (ready, consumers) {
                return Ok(());
            }
            Err(format!("{name}: (ready, consumers) are {seen:?}, not {:?}", (ready, consumers)))
        })
        .await;
    }

    /// Takes a message out.
    pub async fn take(&self, queue: &str) -> Option<BasicGetMessage> {
        self.channel.basic_get(queue.into(), BasicGetOptions { no_ack: true }).await.expect("get")
    }
}

/// A header's text.
pub fn text(message: &BasicGetMessage, name: &str) -> String {
    let headers = message.properties.headers().as_ref().expect("headers");
    match headers.inner().get(name) {
        Some(AMQPValue::LongString(text)) => text.to_string(),
        other => panic!("{name} is {other:?}"),
    }
}
