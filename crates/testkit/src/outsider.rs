//! External event subscriber, set up as described in `docs/developers/events.md`.

use lapin::options::{BasicAckOptions, BasicGetOptions, QueueBindOptions, QueueDeclareOptions};
use lapin::types::{AMQPValue, FieldTable, LongString, ShortString};
use lapin::{Channel, Connection, ConnectionProperties};

use crate::TestBroker;

/// An external subscriber with its own queue. Its user may only declare `partner.*` queues and read exchanges.
pub struct Outsider {
    channel: Channel,
    queue: ShortString,
}

/// A received message.
#[derive(Debug)]
pub struct Heard {
    /// The exchange that it was published to.
    pub exchange: String,
    /// The routing key.
    pub routing_key: String,
    /// AMQP's `message_id`.
    pub message_id: String,
    /// AMQP's `correlation_id`.
    pub correlation_id: String,
    /// AMQP's `content_type`.
    pub content_type: String,
    /// The `traceparent` header, if any.
    pub traceparent: Option<String>,
    /// The message body.
    pub body: Vec<u8>,
}

impl Outsider {
    /// Creates a user that may read these exchanges, and binds a queue with each (exchange, routing key) pair.
    pub async fn bound(broker: &TestBroker, bindings: &[(String, String)]) -> Outsider {
        let mut exchanges: Vec<String> = bindings.iter().map(|(exchange, _)| exchange.replace('.', r"\.")).collect();
        exchanges.sort_unstable();
        exchanges.dedup();
        let read = format!(r"^(partner\..*|{})$", exchanges.join("|"));
        let url = broker.add_login([r"^partner\.", r"^partner\.", &read]).await;
        let connection = Connection::connect(&url, ConnectionProperties::default()).await.expect("connect to RabbitMQ");
        let channel = connection.create_channel().await.expect("open a channel");
        let queue = ShortString::from("partner.events");
        let mut quorum = FieldTable::default();
        quorum.insert("x-queue-type".into(), AMQPValue::LongString(LongString::from("quorum")));
        let options = QueueDeclareOptions { durable: true, ..QueueDeclareOptions::default() };
        channel.queue_declare(queue.clone(), options, quorum).await.expect("declare a queue");
        for (exchange, key) in bindings {
            let (exchange, key) = (exchange.as_str().into(), key.as_str().into());
            let bound =
                channel.queue_bind(queue.clone(), exchange, key, QueueBindOptions::default(), FieldTable::default());
            bound.await.expect("bind the queue");
        }
        Outsider { channel, queue }
    }

    /// Receives and acknowledges the next message, if there is one.
    pub async fn hear(&self) -> Option<Heard> {
        let got =
            self.channel.basic_get(self.queue.clone(), BasicGetOptions::default()).await.expect("ask the queue")?;
        let delivery = got.delivery;
        delivery.acker.ack(BasicAckOptions::default()).await.expect("acknowledge");
        let headers = delivery.properties.headers().as_ref();
        let traceparent = headers.and_then(|headers| match headers.inner().get("traceparent") {
            Some(AMQPValue::LongString(text)) => Some(text.to_string()),
            _ => None,
        });
        let text = |property: &Option<ShortString>| property.as_ref().map(ShortString::to_string).unwrap_or_default();
        Some(Heard {
            exchange: delivery.exchange.to_string(),
            routing_key: delivery.routing_key.to_string(),
            message_id: text(delivery.properties.message_id()),
            correlation_id: text(delivery.properties.correlation_id()),
            content_type: text(delivery.properties.content_type()),
            traceparent,
            body: delivery.data,
        })
    }
}
