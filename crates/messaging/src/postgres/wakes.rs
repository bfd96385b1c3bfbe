//! Consumer wake-ups for the Postgres transport: in memory within a process, and by LISTEN/NOTIFY between processes.

use std::collections::{BTreeSet, HashMap};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use database::Login;
use tokio::sync::{Notify, mpsc};
use tokio_postgres::AsyncMessage;
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

/// The longest pause before LISTEN is tried again.
const LISTEN_PAUSE: Duration = Duration::from_secs(5);
/// Maximum number of queue names per notification, because NOTIFY payloads are limited in size.
const NAMED_AT_ONCE: usize = 50;
const HINT: &str = "SELECT pg_notify('prost_messages', $1)";

/// Wakes this process's consumers when their queues get messages: in memory for its own commits, and by LISTEN for
/// those of other processes.
#[derive(Clone)]
pub struct Wakes {
    queues: Arc<Mutex<HashMap<String, Arc<Notify>>>>,
    origin: Arc<str>,
    others: Option<Arc<Others>>,
    /// When this process last checked for due retries, in the queues of all services.
    swept: Arc<Mutex<Instant>>,
}

/// Queues to announce to other processes. Names that accumulate while one NOTIFY is in flight go into the next.
#[derive(Default)]
struct Others {
    filled: Mutex<BTreeSet<String>>,
    more: Notify,
}

impl Wakes {
    /// Creates in-memory wake-ups without LISTEN/NOTIFY. This is enough when every service runs in this process.
    #[expect(clippy::new_without_default, reason = "each has an identity of its own")]
    pub fn new() -> Wakes {
        let (origin, swept) = (Uuid::new_v4().simple().to_string().into(), Arc::new(Mutex::new(Instant::now())));
        Wakes { queues: Arc::default(), origin, others: None, swept }
    }

    /// Creates wake-ups that also use LISTEN/NOTIFY on a dedicated connection, until `shutdown`. Any service's login
    /// works.
    pub fn listening(login: Login, shutdown: CancellationToken) -> Wakes {
        let wakes = Wakes { others: Some(Arc::default()), ..Wakes::new() };
        let listener = wakes.clone();
        tokio::spawn(async move {
            let mut delay = Duration::from_millis(100);
            while !shutdown.is_cancelled() {
                let started = Instant::now();
                let listening = tokio::select! {
                    result = listener.listen(&login) => result,
                    () = shutdown.cancelled() => return,
                };
                if let Err(error) = listening.map_err(database::Error::from) {
                    tracing::warn!(%error, "lost the LISTEN connection; consumers poll until it is restored");
                }
                if started.elapsed() > LISTEN_PAUSE {
                    delay = Duration::from_millis(100);
                }
                tokio::time::sleep(delay).await;
                delay = (delay * 2).min(LISTEN_PAUSE);
            }
        });
        wakes
    }

    async fn listen(&self, login: &Login) -> Result<(), tokio_postgres::Error> {
        let (client, mut connection) = login.connect().await?;
        let (sender, mut notices) = mpsc::channel(256);
        let reader = tokio::spawn(async move {
            loop {
                match std::future::poll_fn(|context| connection.poll_message(context)).await {
                    Some(Ok(message)) => {
                        if sender.send(message).await.is_err() {
                            return Ok(());
                        }
                    }
                    Some(Err(error)) => return Err(error),
                    None => return Ok(()),
                }
            }
        });
        client.batch_execute("LISTEN prost_messages").await?;
        self.wake_all();
        let hear = async {
            while let Some(message) = notices.recv().await {
                if let AsyncMessage::Notification(notice) = message {
                    self.heard(notice.payload());
                }
            }
        };
        // Run both concurrently: the response to a NOTIFY only arrives while notifications are being read.
        tokio::select! {
            () = hear => {}
            result = self.notify_other_processes(&client) => return result,
        }
        reader.await.unwrap_or(Ok(()))
    }

    async fn notify_other_processes(&self, client: &tokio_postgres::Client) -> Result<(), tokio_postgres::Error> {
        let Some(others) = &self.others else { return std::future::pending().await };
        loop {
            others.more.notified().await;
            let filled = std::mem::take(&mut *others.filled.lock().unwrap_or_else(PoisonError::into_inner));
            for names in Vec::from_iter(filled).chunks(NAMED_AT_ONCE) {
                client.execute(HINT, &[&format!("{} {}", self.origin, names.join(" "))]).await?;
            }
        }
    }

    /// Handles a payload of the form `origin queue queue …`. This process's own are ignored, because it has already
    /// woken its consumers in memory.
    fn heard(&self, payload: &str) {
        let mut words = payload.split(' ');
        if words.next() != Some(&self.origin) {
            for queue in words {
                self.wake(queue);
            }
        }
    }

    /// Returns true once per `interval`.
    pub(super) fn is_sweep_due(&self, interval: Duration) -> bool {
        let mut swept = self.swept.lock().unwrap_or_else(PoisonError::into_inner);
        let is_due = swept.elapsed() >= interval;
        if is_due {
            *swept = Instant::now();
        }
        is_due
    }

    /// Returns the id of this process in notifications.
    pub(super) fn origin(&self) -> &str {
        &self.origin
    }

    /// Returns the wake-up signal of a queue. Also removes the signals that have no reader left, because each tap adds
    /// one.
    pub(super) fn of(&self, queue: &str) -> Arc<Notify> {
        let mut queues = self.queues.lock().unwrap_or_else(PoisonError::into_inner);
        queues.retain(|_, reader| Arc::strong_count(reader) > 1);
        Arc::clone(queues.entry(queue.to_owned()).or_default())
    }

    /// Wakes the reader of a queue, if this process has one.
    pub(super) fn wake(&self, queue: &str) {
        if let Some(notify) = self.queues.lock().unwrap_or_else(PoisonError::into_inner).get(queue) {
            notify.notify_one();
        }
    }

    /// Wakes local and remote consumers of the queues that a commit of this process added messages to.
    pub(super) fn filled(&self, queues: &[String]) {
        for queue in queues {
            self.wake(queue);
        }
        if let Some(others) = &self.others {
            others.filled.lock().unwrap_or_else(PoisonError::into_inner).extend(queues.iter().cloned());
            others.more.notify_one();
        }
    }

    fn wake_all(&self) {
        for notify in self.queues.lock().unwrap_or_else(PoisonError::into_inner).values() {
            notify.notify_one();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_queue_is_unregistered_with_its_last_reader() {
        let wakes = Wakes::new();
        let (reader, same) = (wakes.of("orders"), wakes.of("orders"));
        assert!(Arc::ptr_eq(&reader, &same));
        for view in 0..100 {
            wakes.of(&format!("gateway.{view}"));
        }
        assert_eq!(wakes.queues.lock().unwrap().len(), 2, "the orders', and the last view's");
    }
}
