//! Receiver for a durable RabbitMQ queue, on a dedicated channel.
//!
//! Each acknowledgement is an entry in a quorum queue's log, and none is urgent, so they are batched for a short time.
//! If the process dies in that time, a few handled messages are redelivered as duplicates.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use chrono::{SecondsFormat, Utc};
use events::topology::Queue;
use futures_util::future::try_join_all;
use futures_util::{FutureExt, StreamExt};
use lapin::options::{BasicAckOptions, BasicConsumeOptions, BasicQosOptions};
use lapin::types::{AMQPValue, FieldTable, ShortString};
use lapin::{BasicProperties, Channel, Consumer};
use tokio::time::timeout;
use uuid::Uuid;

use super::headers::{
    self, ATTEMPTS, DEAD_AT, DELIVERY_COUNT, EXCHANGE, LETTER, QUEUE, REASON, ROUTING_KEY, TRACEPARENT, number_of,
    text_of,
};
use super::link::{Slot, request};
use super::publisher::{self, Message, Publisher};
use super::topology;
use crate::delivery::Delivery;
use crate::transport::TransportError;

/// How long acknowledgements are batched.
const ACK_DELAY: Duration = Duration::from_millis(200);
/// Timeout for sending acknowledgements. After it, the broker is considered unreachable.
const LIMIT: Duration = Duration::from_secs(5);
/// Acknowledgements are flushed once they exceed the prefetch count divided by this, so that the broker keeps sending.
const SHARE: usize = 4;

#[derive(Clone)]
pub(crate) struct RabbitReceiver {
    inner: Arc<Inner>,
}

struct Inner {
    queue: Queue,
    channel: Channel,
    consumer: tokio::sync::Mutex<Consumer>,
    redirects: Arc<Publisher>,
    unsettled: Mutex<Unsettled>,
    /// Maximum number of batched acknowledgements.
    max_batched: usize,
    /// Locked while acknowledgements are sent, so that a cumulative one cannot overtake an earlier one.
    acknowledging: tokio::sync::Mutex<()>,
}

/// Messages that were received but not yet acknowledged, by delivery tag.
#[derive(Default)]
struct Unsettled {
    received: BTreeMap<u64, BasicProperties>,
    /// The tags that are ready to acknowledge.
    done: BTreeSet<u64>,
}

/// Acknowledgements to send to the broker.
#[derive(Debug, PartialEq)]
struct Acknowledgements {
    /// Tag for a cumulative acknowledgement.
    up_to: Option<u64>,
    single: Vec<u64>,
}

impl Unsettled {
    /// Removes the finished messages. Returns a cumulative acknowledgement for those with no unfinished message before
    /// them, and an individual one for each of the rest.
    fn take_done(&mut self) -> Acknowledgements {
        let up_to = self.received.keys().take_while(|tag| self.done.contains(tag)).last().copied();
        let single = self.done.iter().copied().filter(|tag| up_to.is_none_or(|up_to| *tag > up_to)).collect();
        let done = std::mem::take(&mut self.done);
        self.received.retain(|tag, _| !done.contains(tag));
        Acknowledgements { up_to, single }
    }
}

impl RabbitReceiver {
    /// Declares the queue, sets the prefetch count and then consumes, so that the limit applies from the first message.
    pub(super) async fn open(
        connection: &Arc<Slot>,
        redirects: Arc<Publisher>,
        queue: &Queue,
        prefetch: u16,
    ) -> Result<RabbitReceiver, TransportError> {
        let link = connection.link().await?;
        let channel = match link.channel().await {
            Ok(channel) => channel,
            Err(error) => {
                connection.discard(&link);
                return Err(error);
            }
        };
        let consume = async {
            topology::declare_queue(&channel, queue).await?;
            channel.basic_qos(prefetch, BasicQosOptions::default()).await?;
            let (name, options) = (ShortString::from(queue.name()), BasicConsumeOptions::default());
            channel.basic_consume(name, ShortString::default(), options, FieldTable::default()).await
        };
        let consumer = request("subscribing", consume).await.inspect_err(|_| {
            // A subscription that completed late would hold messages that nobody reads. The connection stays open for
            // the other queues.
            let channel = channel.clone();
            tokio::spawn(async move { request("closing a channel", channel.close(200, "abandoned".into())).await });
        })?;
        let inner = Inner {
            queue: *queue,
            channel,
            consumer: tokio::sync::Mutex::new(consumer),
            redirects,
            unsettled: Mutex::default(),
            max_batched: usize::from(prefetch) / SHARE,
            acknowledging: tokio::sync::Mutex::default(),
        };
        Ok(RabbitReceiver { inner: Arc::new(inner) })
    }

    /// Waits for up to `max` messages. Any error means that the channel is closed and its messages will be redelivered.
    pub async fn receive(&self, max: usize) -> Result<Vec<Delivery>, TransportError> {
        let over = || TransportError::Rabbit("the broker ended the subscription".to_owned());
        let mut consumer = self.inner.consumer.lock().await;
        let mut batch = vec![self.take(consumer.next().await.ok_or_else(over)??)];
        while batch.len() < max
            && let Some(next) = consumer.next().now_or_never()
        {
            batch.push(self.take(next.ok_or_else(over)??));
        }
        Ok(batch)
    }

    fn take(&self, message: lapin::message::Delivery) -> Delivery {
        let headers = message.properties.headers().as_ref();
        let number = |name: &str| headers.and_then(|headers| number_of(headers, name)).unwrap_or(0);
        let delivery = Delivery {
            tag: message.delivery_tag,
            routing_key: headers
                .and_then(|headers| text_of(headers, ROUTING_KEY))
                .unwrap_or_else(|| message.routing_key.to_string()),
            body: message.data,
            attempts: number(ATTEMPTS),
            deliveries: number(DELIVERY_COUNT).saturating_add(1),
            traceparent: headers.and_then(|headers| text_of(headers, TRACEPARENT)).and_then(|text| text.parse().ok()),
        };
        self.inner.unsettled().received.insert(message.delivery_tag, message.properties);
        delivery
    }

    pub async fn settle(&self, deliveries: &[Delivery]) -> Result<(), TransportError> {
        let (was, is) = {
            let mut unsettled = self.inner.unsettled();
            let was = unsettled.done.len();
            unsettled.done.extend(deliveries.iter().map(|delivery| delivery.tag));
            (was, unsettled.done.len())
        };
        // Acknowledge a redelivered message at once. The next one may crash the consumer, and this one must not become
        // a suspect too.
        let is_again = deliveries.iter().any(|delivery| delivery.deliveries > 1);
        if is_again || is > self.inner.max_batched {
            return self.inner.acknowledge().await;
        }
        if was == 0 {
            let inner = Arc::downgrade(&self.inner);
            tokio::spawn(async move {
                tokio::time::sleep(ACK_DELAY).await;
                if let Some(inner) = inner.upgrade() {
                    inner.acknowledge_at_leisure().await;
                }
            });
        }
        Ok(())
    }

    pub fn is_open(&self) -> bool {
        self.inner.channel.status().connected()
    }

    /// Flushes the batched acknowledgements at the end of a session.
    pub async fn release(&self) {
        self.inner.acknowledge_at_leisure().await;
    }

    pub async fn retry(&self, delivery: &Delivery, delay: Duration) -> Result<(), TransportError> {
        self.delay(delivery, delay, delivery.attempts.saturating_add(1)).await
    }

    pub async fn postpone(&self, delivery: &Delivery, delay: Duration) -> Result<(), TransportError> {
        self.delay(delivery, delay, delivery.attempts).await
    }

    async fn delay(&self, delivery: &Delivery, delay: Duration, attempts: u32) -> Result<(), TransportError> {
        let properties = self.redirected(delivery, attempts, &[]);
        self.redirect(delivery, &topology::tier(delay), &self.inner.queue.name(), properties).await
    }

    pub async fn park(&self, delivery: &Delivery, reason: &str) -> Result<(), TransportError> {
        let now = Utc::now().to_rfc3339_opts(SecondsFormat::Millis, true);
        let letter = Uuid::now_v7().to_string();
        let about = [(REASON, reason), (DEAD_AT, &*now), (LETTER, &*letter)];
        let properties = self.redirected(delivery, delivery.attempts, &about);
        self.redirect(delivery, &self.inner.queue.dead_letter_exchange(), &delivery.routing_key, properties).await
    }

    /// Publishes the message to another exchange, and acknowledges the original only after the confirm.
    async fn redirect(
        &self,
        delivery: &Delivery,
        exchange: &str,
        routing_key: &str,
        properties: BasicProperties,
    ) -> Result<(), TransportError> {
        let message = Message { exchange, routing_key, body: &delivery.body, properties };
        for result in self.inner.redirects.publish(std::slice::from_ref(&message)).await {
            result.map_err(|error| TransportError::Rabbit(error.to_string()))?;
        }
        self.inner.unsettled().done.insert(delivery.tag);
        self.inner.acknowledge().await
    }

    /// Returns the message's properties, with the broker's headers replaced by Prost's.
    fn redirected(&self, delivery: &Delivery, attempts: u32, more: &[(&'static str, &str)]) -> BasicProperties {
        let received = self.inner.unsettled().received.get(&delivery.tag).cloned().unwrap_or_default();
        let mut headers = headers::foreign(&received);
        let queue = &self.inner.queue;
        let known = [(EXCHANGE, queue.exchange.name()), (ROUTING_KEY, &delivery.routing_key), (QUEUE, &queue.name())];
        for (name, value) in known.iter().chain(more) {
            headers.insert((*name).into(), AMQPValue::LongString((*value).into()));
        }
        headers.insert(ATTEMPTS.into(), AMQPValue::LongLongInt(attempts.into()));
        let message_id = received.message_id().clone();
        let properties =
            publisher::properties(message_id.unwrap_or_else(|| ShortString::from(Uuid::new_v4().to_string())))
                .with_headers(headers);
        match received.correlation_id().clone() {
            Some(correlation_id) => properties.with_correlation_id(correlation_id),
            None => properties,
        }
    }
}

impl Inner {
    fn unsettled(&self) -> MutexGuard<'_, Unsettled> {
        self.unsettled.lock().unwrap_or_else(PoisonError::into_inner)
    }

    async fn acknowledge(&self) -> Result<(), TransportError> {
        match timeout(LIMIT, self.send_pending()).await {
            Ok(result) => result,
            Err(_) => Err(TransportError::Rabbit(format!("no acknowledgement within {} s", LIMIT.as_secs()))),
        }
    }

    async fn send_pending(&self) -> Result<(), TransportError> {
        let _turn = self.acknowledging.lock().await;
        let Acknowledgements { up_to, single } = self.unsettled().take_done();
        let oldest = up_to.map(|tag| (tag, BasicAckOptions { multiple: true }));
        let others = single.into_iter().map(|tag| (tag, BasicAckOptions::default()));
        // Send all at once, so that cancelling the caller drops none of them.
        let acks = oldest.into_iter().chain(others).map(|(tag, options)| self.channel.basic_ack(tag, options));
        try_join_all(acks).await?;
        Ok(())
    }

    /// Flushes acknowledgements and only logs a failure. A closed channel is reported by `receive`, and its messages
    /// are redelivered.
    async fn acknowledge_at_leisure(&self) {
        if let Err(error) = self.acknowledge().await {
            tracing::debug!(queue = self.queue.name(), %error, "could not acknowledge handled messages; they will be redelivered");
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn acknowledged(received: &[u64], done: &[u64]) -> (Acknowledgements, Vec<u64>) {
        let received = received.iter().map(|tag| (*tag, BasicProperties::default())).collect();
        let mut unsettled = Unsettled { received, done: done.iter().copied().collect() };
        let acknowledgements = unsettled.take_done();
        assert_eq!(unsettled.done, BTreeSet::new());
        (acknowledgements, unsettled.received.into_keys().collect())
    }

    #[test]
    fn the_oldest_deliveries_are_acknowledged_together() {
        let (sent, left) = acknowledged(&[3, 4, 5, 6], &[3, 4, 5]);
        assert_eq!(sent, Acknowledgements { up_to: Some(5), single: vec![] });
        assert_eq!(left, [6]);
    }

    #[test]
    fn deliveries_behind_an_unsettled_one_are_acknowledged_singly() {
        let (sent, left) = acknowledged(&[3, 4, 5, 6], &[3, 5, 6]);
        assert_eq!(sent, Acknowledgements { up_to: Some(3), single: vec![5, 6] });
        assert_eq!(left, [4]);
        let (sent, left) = acknowledged(&[3, 4], &[4]);
        assert_eq!(sent, Acknowledgements { up_to: None, single: vec![4] });
        assert_eq!(left, [3]);
    }

    #[test]
    fn nothing_is_acknowledged_if_nothing_is_settled() {
        let (sent, left) = acknowledged(&[3], &[]);
        assert_eq!(sent, Acknowledgements { up_to: None, single: vec![] });
        assert_eq!(left, [3]);
    }
}
