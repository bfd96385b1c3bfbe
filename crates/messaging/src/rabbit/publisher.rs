//! RabbitMQ publisher with publisher confirms.
//!
//! It works around two pitfalls. First, the broker confirms an unroutable message like any other; only the return that
//! precedes the confirm reveals the failure. Second, when the broker confirms several messages at once, lapin attaches
//! a return to the next confirmed message instead of the returned one. So each channel carries one batch at a time, and
//! returns are matched by message id and routing key. Concurrent batches use separate channels.

use std::collections::HashMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;
use lapin::message::BasicReturnMessage;
use lapin::options::{BasicPublishOptions, ConfirmSelectOptions};
use lapin::types::ShortString;
use lapin::{BasicProperties, Channel, Confirmation};
use tokio::sync::{Mutex, MutexGuard};
use tokio::time::timeout;

use super::headers;
use super::link::{Link, Slot, too_slow};
use crate::delivery::PublishError;
use crate::transport::TransportError;

/// Timeout for getting a channel, and again for all confirms of a batch.
const LIMIT: Duration = Duration::from_secs(5);
/// Timeout for opening a channel, after which the connection is replaced. It must expire before [`LIMIT`] cancels that.
const OPEN_LIMIT: Duration = Duration::from_secs(4);
/// Age from which a channel is replaced after a nack. If a channel first publishes to a queue while that queue's leader
/// is down, RabbitMQ 3.10 nacks all its later messages too. The minimum age limits channel churn while a queue is full.
const REPLACE_AFTER: Duration = Duration::from_secs(1);

/// A message to publish. The pair of its `message_id` and routing key must be unique within the batch.
pub(super) struct Message<'a> {
    pub exchange: &'a str,
    pub routing_key: &'a str,
    pub body: &'a [u8],
    pub properties: BasicProperties,
}

/// Returns the properties of a persistent JSON message with this id.
pub(super) fn properties(message_id: ShortString) -> BasicProperties {
    const PERSISTENT: u8 = 2;
    BasicProperties::default()
        .with_delivery_mode(PERSISTENT)
        .with_content_type("application/json".into())
        .with_message_id(message_id)
}

/// Pool of publishing channels (lanes), opened on demand. A batch waits if all of them are busy.
pub(super) struct Publisher {
    connection: Arc<Slot>,
    lanes: Vec<Mutex<Lane>>,
    turn: AtomicUsize,
    /// A message found no queue or exchange, so the topology may need to be declared again. All lanes wait for that.
    doubtful: Arc<Mutex<bool>>,
}

#[derive(Default)]
struct Lane {
    open: Option<Open>,
}

struct Open {
    link: Arc<Link>,
    channel: Channel,
    opened_at: Instant,
}

/// Result of publishing a batch on one channel.
struct Attempt {
    results: Vec<Result<(), PublishError>>,
    /// Every message got an ack or nack, so the channel can be reused.
    complete: bool,
    /// The error with which the broker closed the channel because of one of the messages.
    refusal: Option<String>,
}

impl Publisher {
    /// Creates a publisher with `lanes` channels, at least one.
    pub fn new(connection: Arc<Slot>, lanes: usize) -> Publisher {
        let lanes = (0..lanes.max(1)).map(|_| Mutex::default()).collect();
        Publisher { connection, lanes, turn: AtomicUsize::new(0), doubtful: Arc::default() }
    }

    async fn lane(&self) -> MutexGuard<'_, Lane> {
        if let Some(free) = self.lanes.iter().find_map(|lane| lane.try_lock().ok()) {
            return free;
        }
        let turn = self.turn.fetch_add(1, Ordering::Relaxed);
        self.lanes[turn % self.lanes.len()].lock().await
    }

    /// Publishes a batch and returns one result per message, in order. `Ok` means that the broker confirmed it and did
    /// not return it.
    pub async fn publish(&self, messages: &[Message<'_>]) -> Vec<Result<(), PublishError>> {
        let Ok(mut lane) = timeout(LIMIT, self.lane()).await else {
            return all_unreachable(messages, "the previous batch is still waiting for the broker");
        };
        let attempt = self.attempt(&mut lane, messages).await;
        let Some(refusal) = attempt.refusal else { return attempt.results };
        let mut results = attempt.results;
        if let [result] = results.as_mut_slice() {
            *result = Err(PublishError::Refused(refusal));
            return results;
        }
        // One message closed the channel for the whole batch. Retry one by one, so that only that message is rejected.
        for (message, result) in messages.iter().zip(&mut results).filter(|(_, result)| result.is_err()) {
            let mut alone = self.attempt(&mut lane, std::slice::from_ref(message)).await;
            *result = match alone.refusal {
                Some(refusal) => Err(PublishError::Refused(refusal)),
                None => alone.results.remove(0),
            };
            if matches!(result, Err(PublishError::Unreachable(_))) {
                break;
            }
        }
        results
    }

    async fn attempt(&self, lane: &mut MutexGuard<'_, Lane>, messages: &[Message<'_>]) -> Attempt {
        let open = match timeout(LIMIT, self.open(lane)).await {
            Ok(Ok(open)) => open,
            Ok(Err(error)) => return Attempt::failed(messages, &error.to_string()),
            Err(_) => return Attempt::failed(messages, "timed out opening a publishing channel"),
        };
        // The channel is out of the lane while in use, so a cancelled caller leaves no half-confirmed batch behind.
        let attempt = attempt_on(&open, messages).await;
        let is_unroutable = attempt.results.iter().any(|result| matches!(result, Err(PublishError::Refused(_))));
        if is_unroutable || attempt.refusal.is_some() {
            *self.doubtful.lock().await = true;
        }
        if attempt.complete {
            let is_nacked = attempt.results.iter().any(|result| matches!(result, Err(PublishError::NotKept(_))));
            if !is_nacked || open.opened_at.elapsed() < REPLACE_AFTER {
                lane.open = Some(open);
            }
        } else if attempt.refusal.is_none() && open.link.blocked().borrow().is_none() {
            // Drop the shared connection to clear whatever is stuck in it. Its other users reconnect too.
            self.connection.discard(&open.link);
        }
        attempt
    }

    async fn open(&self, lane: &mut Lane) -> Result<Open, TransportError> {
        let kept = lane.open.take();
        let link = self.connection.link().await?;
        if let Some(reason) = link.blocked().borrow().as_ref() {
            return Err(TransportError::Rabbit(format!("blocked: {reason}")));
        }
        self.repair_topology(&link).await?;
        if let Some(open) = kept.filter(|open| Arc::ptr_eq(&open.link, &link) && open.channel.status().connected()) {
            return Ok(open);
        }
        let opened = timeout(OPEN_LIMIT, open_channel(&link)).await;
        match opened.unwrap_or_else(|_| Err(too_slow("opening a publishing channel", OPEN_LIMIT))) {
            Ok(channel) => Ok(Open { link, channel, opened_at: Instant::now() }),
            Err(error) => {
                self.connection.discard(&link);
                Err(error)
            }
        }
    }

    /// Declares the topology again if it is in doubt. This continues if the caller is dropped, because a slow broker
    /// can take longer than [`LIMIT`], and starting over each time would stop all publishing.
    async fn repair_topology(&self, link: &Arc<Link>) -> Result<(), TransportError> {
        let mut doubtful = Arc::clone(&self.doubtful).lock_owned().await;
        if !*doubtful {
            return Ok(());
        }
        let link = Arc::clone(link);
        let repair = tokio::spawn(async move { link.declare_topology().await.map(|()| *doubtful = false) });
        repair.await.map_err(|error| TransportError::Rabbit(format!("declaring was interrupted: {error}")))?
    }
}

async fn open_channel(link: &Link) -> Result<Channel, TransportError> {
    let channel = link.channel().await?;
    channel.confirm_select(ConfirmSelectOptions::default()).await?;
    Ok(channel)
}

impl Attempt {
    fn failed(messages: &[Message<'_>], why: &str) -> Attempt {
        Attempt { results: all_unreachable(messages, why), complete: false, refusal: None }
    }
}

fn all_unreachable(messages: &[Message<'_>], why: &str) -> Vec<Result<(), PublishError>> {
    messages.iter().map(|_| Err(PublishError::Unreachable(why.to_owned()))).collect()
}

/// Publishes all messages, then awaits their confirms until the timeout, the first failure or `connection.blocked`.
#[expect(clippy::disallowed_methods, reason = "the one place from which messages leave")]
async fn attempt_on(open: &Open, messages: &[Message<'_>]) -> Attempt {
    let mut confirms: FuturesUnordered<_> = messages
        .iter()
        .enumerate()
        .map(|(index, message)| async move {
            let (exchange, key) = (ShortString::from(message.exchange), ShortString::from(message.routing_key));
            let properties = message.properties.clone();
            // A marked message is only for taps and outside consumers, and there may be none.
            let mandatory = !headers::is_fanned_out(&properties);
            let options = BasicPublishOptions { mandatory, ..BasicPublishOptions::default() };
            let sent = open.channel.basic_publish(exchange, key, options, message.body, properties).await;
            match sent {
                Ok(confirm) => (index, confirm.await),
                Err(error) => (index, Err(error)),
            }
        })
        .collect();

    let mut confirmed: Vec<Option<Confirmation>> = messages.iter().map(|_| None).collect();
    let mut blocked = open.link.blocked();
    let limit = tokio::time::sleep(LIMIT);
    tokio::pin!(limit);
    let mut refusal = None;
    let mut failure = String::new();
    loop {
        tokio::select! {
            biased;
            next = confirms.next() => match next {
                Some((index, Ok(confirmation))) => confirmed[index] = Some(confirmation),
                Some((_, Err(error))) => {
                    if error.is_amqp_soft_error() {
                        refusal = Some(error.to_string());
                    } else if failure.is_empty() {
                        failure = error.to_string();
                    }
                }
                None => break,
            },
            reason = blocked.wait_for(Option::is_some) => {
                failure = match reason {
                    Ok(reason) => format!("blocked: {}", reason.as_deref().unwrap_or_default()),
                    Err(_) => "the connection was closed".to_owned(),
                };
                break;
            }
            () = &mut limit => {
                failure = format!("no confirm within {} s", LIMIT.as_secs());
                break;
            }
        }
    }
    let complete = confirmed.iter().all(Option::is_some);
    Attempt { results: judge(messages, confirmed, &failure), complete, refusal }
}

/// Converts confirms into results. A return counts against the message that it names, whichever confirm carried it.
fn judge(
    messages: &[Message<'_>],
    confirmed: Vec<Option<Confirmation>>,
    failure: &str,
) -> Vec<Result<(), PublishError>> {
    let mut returned: HashMap<(String, String), String> = HashMap::new();
    let mut verdicts = Vec::with_capacity(confirmed.len());
    let unreachable = |why: &str| Err(PublishError::Unreachable(why.to_owned()));
    for confirmation in confirmed {
        let (verdict, message) = match confirmation {
            Some(Confirmation::Ack(message)) => (Ok(()), message),
            Some(Confirmation::Nack(message)) => {
                (Err(PublishError::NotKept("a queue is full or has no leader".to_owned())), message)
            }
            Some(Confirmation::NotRequested) => (unreachable("the channel is not in confirm mode"), None),
            None => (unreachable(failure), None),
        };
        if let Some(message) = message {
            returned.insert(key_of(&message.properties, message.delivery.routing_key.as_str()), reason_of(&message));
        }
        verdicts.push(verdict);
    }
    let result_of =
        |(message, verdict): (&Message<'_>, _)| match returned.get(&key_of(&message.properties, message.routing_key)) {
            Some(reason) => Err(PublishError::Refused(format!("unroutable: {reason}"))),
            None => verdict,
        };
    messages.iter().zip(verdicts).map(result_of).collect()
}

fn key_of(properties: &BasicProperties, routing_key: &str) -> (String, String) {
    let id = properties.message_id().as_ref().map(ShortString::as_str).unwrap_or_default();
    (id.to_owned(), routing_key.to_owned())
}

fn reason_of(message: &BasicReturnMessage) -> String {
    let (exchange, key) = (&message.delivery.exchange, &message.delivery.routing_key);
    format!("no queue is bound to {exchange} for {key} ({} {})", message.reply_code, message.reply_text)
}

#[cfg(test)]
mod tests {
    use lapin::message::Delivery;

    use super::*;

    fn message(id: &str) -> Message<'static> {
        Message { exchange: "e", routing_key: "k", body: b"", properties: properties(ShortString::from(id)) }
    }

    fn returned(message: &Message<'_>) -> Option<BasicReturnMessage> {
        let mut delivery = Delivery::mock(0, "e".into(), "k".into(), false, Vec::new());
        delivery.properties = message.properties.clone();
        Some(BasicReturnMessage { delivery, reply_code: 312, reply_text: "NO_ROUTE".into() })
    }

    /// Several messages confirmed at once: lapin gives the return of the second to the first.
    #[test]
    fn a_return_counts_for_the_message_it_names() {
        let batch = [message("routed"), message("unroutable"), message("refused by a full queue"), message("silent")];
        let confirmed = vec![
            Some(Confirmation::Ack(returned(&batch[1]))),
            Some(Confirmation::Ack(None)),
            Some(Confirmation::Nack(None)),
            None,
        ];
        let results = judge(&batch, confirmed, "no confirm");
        assert_eq!(results[0], Ok(()));
        assert!(matches!(&results[1], Err(PublishError::Refused(why)) if why.starts_with("unroutable")), "{results:?}");
        assert!(matches!(&results[2], Err(PublishError::NotKept(_))), "no message is charged an attempt: {results:?}");
        assert_eq!(results[3], Err(PublishError::Unreachable("no confirm".to_owned())));
    }
}
