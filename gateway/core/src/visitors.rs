//! Counts visits in memory, and sends the sums to the analytics service. See ADR 58 in `docs/adr`.
//!
//! A visitor is a hash of IP address and user agent. The hash and its random key never leave the process.

use std::collections::HashMap;
use std::hash::{BuildHasher, RandomState};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use analytics_client::AnalyticsClient;
use analytics_client::visits::{
    CountedPath, CountedVisits, MAX_ENTRIES, MAX_ORDERS, MAX_PATH_CHARS, VisitBatch, VisitSource, VisitsApi,
};
use domain::OrderId;
use moka::future::Cache;
use moka::policy::EvictionPolicy;
use service::jobs::Jobs;
use service::{Caller, Error, Shutdown, TokenKeys};

use crate::session::Session;

/// A page load after this pause starts a new visit.
const VISIT_PAUSE: Duration = Duration::from_secs(30 * 60);
/// How long after a visitor's last page load an order counts for that visit's source.
const REMEMBERED_FOR: Duration = Duration::from_secs(24 * 60 * 60);
const MAX_VISITORS: u64 = 50_000;
const SEND_INTERVAL: Duration = Duration::from_secs(5);
const SEND_TIMEOUT: Duration = Duration::from_secs(2);

/// The visit counter of one gateway.
pub struct Visitors {
    analytics: AnalyticsClient,
    keys: TokenKeys,
    hasher: RandomState,
    recent: Cache<u64, (Instant, VisitSource)>,
    unsent: Mutex<Unsent>,
    /// Held while a batch is sent, so that a report can wait for it.
    sending: tokio::sync::Mutex<()>,
}

#[derive(Default)]
struct Unsent {
    sources: HashMap<VisitSource, CountedVisits>,
    orders: usize,
    missing_paths: HashMap<String, i32>,
}

impl Unsent {
    fn source(&mut self, mut source: VisitSource) -> &mut CountedVisits {
        if self.sources.len() + 1 >= MAX_ENTRIES && !self.sources.contains_key(&source) {
            source = VisitSource::other();
        }
        self.sources.entry(source.clone()).or_insert_with(|| CountedVisits { source, ..CountedVisits::default() })
    }
}

impl Visitors {
    /// Creates the counter, which sends its sums every few seconds and at `shutdown`.
    pub fn start(analytics: AnalyticsClient, keys: TokenKeys, shutdown: &Shutdown) -> Arc<Visitors> {
        let recent = Cache::builder().max_capacity(MAX_VISITORS).time_to_live(REMEMBERED_FOR);
        let visitors = Arc::new(Visitors {
            analytics,
            keys,
            hasher: RandomState::new(),
            recent: recent.eviction_policy(EvictionPolicy::lru()).build(),
            unsent: Mutex::default(),
            sending: tokio::sync::Mutex::default(),
        });
        let job =
            Jobs::new("gateway", shutdown.token()).every(SEND_INTERVAL, "count visits").delayed().with_final_run();
        let sender = visitors.clone();
        shutdown.spawn("visit counts", async move { job.run(|| sender.try_send()).await });
        visitors
    }

    /// Counts a page load as a visit, unless it continues one.
    pub async fn page_loaded(&self, caller: &Caller, session: &Session, source: VisitSource) {
        let visitor = self.visitor(caller, session);
        let continues = |(at, known): &(Instant, VisitSource)| {
            at.elapsed() < VISIT_PAUSE && (source.name.is_empty() || source == *known)
        };
        let source = match self.recent.get(&visitor).await.filter(continues) {
            Some((_, known)) => known,
            None => {
                self.unsent().source(source.clone()).visits += 1;
                source
            }
        };
        self.recent.insert(visitor, (Instant::now(), source)).await;
    }

    /// Attributes an order to the source of the shopper's last visit, if there was one.
    pub async fn order_placed(&self, caller: &Caller, session: &Session, order: OrderId) {
        let Some((_, source)) = self.recent.get(&self.visitor(caller, session)).await else { return };
        let mut unsent = self.unsent();
        if unsent.orders < MAX_ORDERS {
            unsent.orders += 1;
            unsent.source(source).order_ids.push(order);
        }
    }

    /// Counts a request for a page that does not exist.
    pub fn path_missed(&self, path: &str) {
        let paths = &mut self.unsent().missing_paths;
        let is_valid = path.len() <= MAX_PATH_CHARS && !path.contains(char::is_control);
        if is_valid && (paths.len() < MAX_ENTRIES || paths.contains_key(path)) {
            *paths.entry(path.to_owned()).or_default() += 1;
        }
    }

    /// Sends the sums so far. They are lost if the analytics service is down.
    pub async fn send(&self) {
        if let Err(error) = self.try_send().await {
            tracing::warn!(%error, "the latest visits could not be counted");
        }
    }

    async fn try_send(&self) -> Result<(), Error> {
        let _sending = self.sending.lock().await;
        let Unsent { sources, missing_paths, .. } = std::mem::take(&mut *self.unsent());
        if sources.is_empty() && missing_paths.is_empty() {
            return Ok(());
        }
        let missing_paths = missing_paths.into_iter().map(|(path, requests)| CountedPath { path, requests }).collect();
        let batch = VisitBatch { sources: sources.into_values().collect(), missing_paths };
        let send = async { self.analytics.count_visits(&Caller::of_service("gateway", &self.keys)?, batch).await };
        tokio::time::timeout(SEND_TIMEOUT, send).await.map_err(Error::unavailable)?
    }

    fn visitor(&self, caller: &Caller, session: &Session) -> u64 {
        self.hasher.hash_one((caller.address, &session.user_agent))
    }

    fn unsent(&self) -> MutexGuard<'_, Unsent> {
        self.unsent.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
