//! Password hashing on a small pool of low-priority threads with a bounded queue, so that a flood of logins does not
//! slow down checkouts.

use std::net::IpAddr;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use service::{ConcurrencyLimiter, Error, Permit};
use tokio::sync::{mpsc, oneshot};
use users_client::Secret;

use crate::config::UsersConfig;
use crate::password_hash::{self, Effort};

/// Nice value of the hashing threads. 10 gives about a tenth of a contended core.
#[cfg(target_os = "linux")]
const NICENESS: i32 = 10;

struct Job {
    /// The permit, held while the job is queued.
    place: Permit,
    work: Box<dyn FnOnce() + Send>,
}

/// Jobs waiting for a hashing thread.
struct Queue {
    arriving: mpsc::Receiver<Job>,
    waiting: Vec<Job>,
}

impl Queue {
    /// Takes the next job. Client networks take turns, so a flood mostly delays itself. Each network's jobs run in the
    /// order of their arrival. Blocks until there is a job; `None` once the hasher is dropped.
    fn next(&mut self) -> Option<Job> {
        if self.waiting.is_empty() {
            self.waiting.push(self.arriving.blocking_recv()?);
        }
        while let Ok(job) = self.arriving.try_recv() {
            self.waiting.push(job);
        }
        let job = self.waiting.remove(0);
        // The sort is stable.
        self.waiting.sort_by_key(|other| other.place.network() == job.place.network());
        Some(job)
    }
}

/// Handle to the hashing threads, which stop when it is dropped.
pub(crate) struct Hasher {
    jobs: mpsc::Sender<Job>,
    places: ConcurrencyLimiter,
    wait: Duration,
    cost: u32,
}

impl Hasher {
    pub(crate) fn start(config: &UsersConfig) -> Hasher {
        let (hasher, queue) = Hasher::idle(config);
        let queue = Arc::new(Mutex::new(queue));
        for number in 0..config.hashing_threads.max(1) {
            let queue = Arc::clone(&queue);
            let spawned = std::thread::Builder::new().name(format!("bcrypt-{number}")).spawn(move || work(&queue));
            // With no threads every hash times out with 503; with fewer threads it is only slower.
            if let Err(error) = spawned {
                tracing::error!(%error, "cannot start a hashing thread");
            }
        }
        hasher
    }

    /// Creates the hasher and its queue without starting threads.
    fn idle(config: &UsersConfig) -> (Hasher, Queue) {
        let size = config.hashing_queue.max(1);
        let (jobs, arriving) = mpsc::channel(size);
        let (wait, cost) = (config.hashing_wait, config.bcrypt_cost);
        (Hasher { jobs, places: ConcurrencyLimiter::new(size), wait, cost }, Queue { arriving, waiting: Vec::new() })
    }

    /// Hashes a validated password at the configured cost. The client's `address` is used for fair queueing.
    pub(crate) async fn hash(&self, address: Option<IpAddr>, password: Secret) -> Result<String, Error> {
        let cost = self.cost;
        self.run(address, move || bcrypt::hash(password.reveal(), cost)).await
    }

    /// Verifies a password. With no hash (an unknown account) it takes equally long and returns false.
    pub(crate) async fn verify(
        &self,
        address: Option<IpAddr>,
        password: Secret,
        hash: Option<String>,
    ) -> Result<bool, Error> {
        self.verify_login(address, password, hash, Effort::default()).await
    }

    /// Like [`Hasher::verify`], but a failure also takes as long as the slowest `imported` hashes, so that its duration
    /// does not reveal an imported account.
    pub(crate) async fn verify_login(
        &self,
        address: Option<IpAddr>,
        password: Secret,
        hash: Option<String>,
        imported: Effort,
    ) -> Result<bool, Error> {
        let (hash, cost) = (hash.unwrap_or_default(), self.cost);
        self.run(address, move || password_hash::verify(password.reveal(), &hash, cost, imported)).await
    }

    /// Whether this hash is imported, or has a lower cost than the configured one.
    pub(crate) fn is_outdated(&self, hash: &str) -> bool {
        password_hash::is_outdated(hash, self.cost)
    }

    /// Hashes a password again that has matched an outdated hash.
    pub(crate) async fn rehash(&self, address: Option<IpAddr>, password: Secret, old: &str) -> Result<String, Error> {
        let (old, cost) = (old.to_owned(), self.cost);
        self.run(address, move || password_hash::rehash(password.reveal(), &old, cost)).await
    }

    async fn run<T: Send + 'static>(
        &self,
        address: Option<IpAddr>,
        work: impl FnOnce() -> Result<T, bcrypt::BcryptError> + Send + 'static,
    ) -> Result<T, Error> {
        let busy = || Error::unavailable("all hashing threads are busy").with_retry_after(Duration::from_secs(2));
        let place = self.places.take(address).ok_or_else(busy)?;
        let (reply, result) = oneshot::channel();
        let job = Job { place, work: Box::new(move || run_and_reply(reply, work)) };
        self.jobs.try_send(job).map_err(|_| busy())?;
        let result = tokio::time::timeout(self.wait, result).await.map_err(|_| busy())?;
        result.map_err(Error::internal)?.map_err(Error::internal)
    }
}

fn work(queue: &Mutex<Queue>) {
    give_way();
    loop {
        // The lock is held only while waiting for a job, never while hashing.
        let job = queue.lock().unwrap_or_else(PoisonError::into_inner).next();
        let Some(Job { place, work }) = job else { return };
        drop(place);
        work();
    }
}

/// Runs the work only if the caller is still waiting.
fn run_and_reply<T>(reply: oneshot::Sender<T>, work: impl FnOnce() -> T) {
    if !reply.is_closed() && reply.send(work()).is_err() {
        tracing::debug!("the request was cancelled before its password hash finished");
    }
}

#[cfg(target_os = "linux")]
fn give_way() {
    let me = rustix::thread::gettid();
    if let Err(error) = rustix::process::setpriority_process(Some(me), NICENESS) {
        tracing::warn!(%error, "cannot lower the priority of a hashing thread");
    }
}

/// On other systems priorities apply to processes, not to threads.
#[cfg(not(target_os = "linux"))]
fn give_way() {}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt;

    use super::*;

    fn hasher(config: UsersConfig) -> Hasher {
        Hasher::start(&UsersConfig { bcrypt_cost: 4, ..config })
    }

    #[tokio::test]
    async fn only_the_correct_password_verifies() {
        let hasher = hasher(UsersConfig::new(shop_settings::Shop::default().into()));
        let hash = hasher.hash(None, Secret::new("correct horse")).await.unwrap();
        assert!(hasher.verify(None, Secret::new("correct horse"), Some(hash.clone())).await.unwrap());
        assert!(!hasher.verify(None, Secret::new("correct horsf"), Some(hash)).await.unwrap());
        assert!(!hasher.verify(None, Secret::new("correct horse"), None).await.unwrap());
        assert!(!hasher.verify(None, Secret::new(""), Some(String::new())).await.unwrap(), "a masked account");
    }

    #[tokio::test]
    async fn a_long_password_is_not_truncated() {
        let hasher = hasher(UsersConfig::new(shop_settings::Shop::default().into()));
        let password = "x".repeat(72);
        let hash = hasher.hash(None, Secret::new(password.as_str())).await.unwrap();
        assert!(hasher.verify(None, Secret::new(password.as_str()), Some(hash.clone())).await.unwrap());
        assert!(!hasher.verify(None, Secret::new(format!("{password}y")), Some(hash)).await.unwrap());
    }

    #[tokio::test]
    async fn only_a_lower_cost_hash_is_outdated() {
        let hasher = hasher(UsersConfig::new(shop_settings::Shop::default().into()));
        let hash = hasher.hash(None, Secret::new("correct horse")).await.unwrap();
        let higher_cost =
            Hasher::start(&UsersConfig { bcrypt_cost: 5, ..UsersConfig::new(shop_settings::Shop::default().into()) });
        assert!(!hasher.is_outdated(&hash) && higher_cost.is_outdated(&hash));
    }

    fn at(number: u8) -> Option<IpAddr> {
        Some([203, 0, 113, number].into())
    }

    /// Polls the future once and returns its error status. `None` if it is pending.
    fn begun(login: &mut (impl Future<Output = Result<bool, Error>> + Unpin)) -> Option<u16> {
        login.now_or_never().map(|refused| refused.unwrap_err().status.as_u16())
    }

    #[tokio::test]
    async fn a_full_queue_rejects_immediately() {
        let (stuck, _queue) =
            Hasher::idle(&UsersConfig { hashing_queue: 1, ..UsersConfig::new(shop_settings::Shop::default().into()) });
        let mut first = Box::pin(stuck.verify(at(1), Secret::new("a"), None));
        assert_eq!(begun(&mut first), None, "no worker takes the jobs");
        let error = stuck.verify(at(2), Secret::new("b"), None).await.unwrap_err();
        assert_eq!((error.status.as_u16(), error.retry_after.is_some()), (503, true));
    }

    #[tokio::test]
    async fn a_flooding_client_leaves_room_for_others() {
        let (stuck, _queue) =
            Hasher::idle(&UsersConfig { hashing_queue: 8, ..UsersConfig::new(shop_settings::Shop::default().into()) });
        let mut logins: Vec<_> =
            [1, 1, 1, 1, 1, 2].map(|number| Box::pin(stuck.verify(at(number), Secret::new("a"), None))).into();
        let begun: Vec<_> = logins.iter_mut().map(begun).collect();
        assert_eq!(begun, [None, None, None, None, Some(503), None]);
        // A cancelled request keeps its permit until its job leaves the queue.
        logins.clear();
        assert!(stuck.places.take(at(1)).is_none());
    }

    /// Queues each round's jobs, whose tens digit is their network, and then runs one. Returns the order of the runs.
    fn served(rounds: &[&[u8]]) -> Vec<u8> {
        let (hasher, mut queue) = Hasher::idle(&UsersConfig::new(shop_settings::Shop::default().into()));
        let (ran, order) = std::sync::mpsc::channel();
        for round in rounds {
            for &number in *round {
                let (ran, place) = (ran.clone(), hasher.places.take(at(number / 10)).unwrap());
                assert!(hasher.jobs.try_send(Job { place, work: Box::new(move || ran.send(number).unwrap()) }).is_ok());
            }
            (queue.next().unwrap().work)();
        }
        order.try_iter().collect()
    }

    #[test]
    fn networks_take_turns() {
        assert_eq!(served(&[&[11, 12, 13, 21, 22], &[], &[31], &[], &[], &[]]), [11, 21, 12, 22, 31, 13]);
    }

    #[test]
    fn later_jobs_of_a_network_never_overtake_an_earlier_one() {
        assert_eq!(served(&[&[11, 12, 13, 14], &[], &[15], &[16], &[17]]), [11, 12, 13, 14, 15]);
    }
}
