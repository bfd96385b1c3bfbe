//! Payment worker: calls the provider outside any transaction, with a limited number of concurrent calls (slots).
//!
//! A charge usually comes directly from the consumer that stored it, pre-leased to this process. A periodic sweep
//! claims the rest under a new lease, by status and with `SKIP LOCKED`: work that found no free slot, is due for a
//! retry, or was left by a crashed process.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use apps::AppsConfig;
use database::Database;
use domain::payment_method::{self, HOSTED};
use domain::{PaymentId, RefundId};
use service::Token;
use service::jobs::Jobs;
use shop_settings::CurrentShop;
use tokio::sync::{Notify, OwnedSemaphorePermit, Semaphore, mpsc};
use tokio_util::task::TaskTracker;
use uuid::Uuid;

use crate::connections::Connections;
use crate::model::{Payment, Refund, Request};
use crate::provider::{Charge, ChargeOutcome, PaymentProvider, Providers, Reversal, ReversalOutcome, UnknownOutcome};
use crate::repository::{self, StoreError};
use crate::{checks, holds, hosted, rounding};

/// Settings of the payments service.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PaymentsConfig {
    /// The storefront's public URL, without a trailing slash. Stripe's payment page returns shoppers there.
    pub shop_url: Option<String>,
    /// The gateway's public URL (`BACKEND_URL`), if it is not the storefront's.
    pub backend_url: Option<String>,
    /// The gateway's port, for a loopback URL in place of a missing `shop_url`.
    pub gateway_port: u16,
    /// The shop settings.
    pub shop: CurrentShop,
    /// Maximum concurrent provider calls.
    pub concurrency: usize,
    /// Timeout of a provider call, after which its outcome is unknown. Must be shorter than `lease`.
    pub call_timeout: Duration,
    /// Lease duration: the longest that a crashed process can block a payment.
    pub lease: Duration,
    /// How often the worker polls for due work.
    pub sweep: Duration,
    /// The secret from which gift card codes are derived.
    pub gift_card_secret: Token,
    /// The settings for calls of payment apps.
    pub apps: AppsConfig,
}

impl PaymentsConfig {
    /// Returns the default configuration for a shop.
    pub fn new(shop: CurrentShop) -> PaymentsConfig {
        PaymentsConfig {
            shop,
            shop_url: None,
            backend_url: None,
            gateway_port: 8080,
            concurrency: 128,
            call_timeout: Duration::from_secs(8),
            lease: Duration::from_secs(15),
            sweep: Duration::from_secs(1),
            gift_card_secret: Token::new(Uuid::new_v4().to_string()),
            apps: AppsConfig::default(),
        }
    }
}

/// One call to the provider.
#[derive(Debug, Clone, PartialEq)]
pub(crate) enum Call {
    Charge(Charge),
    /// The order expired or requested a refund, and the outcome of its charge is unknown.
    Void(Charge),
    Refund(Reversal),
    /// The next call for this payment's open hold, which records its own response.
    Hold(Box<Payment>),
}

/// A provider's response, with the lease under which the call was made.
#[derive(Debug, Clone)]
pub(crate) enum ProviderResponse {
    Charge { payment: PaymentId, lease: Uuid, said: Result<ChargeOutcome, UnknownOutcome>, test: bool },
    Refund { refund: RefundId, lease: Uuid, said: Result<ReversalOutcome, UnknownOutcome> },
}

pub(crate) struct Worker {
    pub database: Database,
    pub connections: Connections,
    pub config: PaymentsConfig,
    /// Wakes the review of accounts.
    pub review_due: Notify,
    slots: Arc<Semaphore>,
    due: Notify,
    responses: mpsc::Sender<ProviderResponse>,
    calls: TaskTracker,
}

impl Worker {
    /// Creates a worker that sends provider responses to `responses`.
    pub fn new(
        database: Database,
        connections: Connections,
        config: PaymentsConfig,
        responses: mpsc::Sender<ProviderResponse>,
    ) -> Worker {
        Worker {
            slots: Arc::new(Semaphore::new(config.concurrency)),
            database,
            connections,
            config,
            due: Notify::new(),
            review_due: Notify::new(),
            responses,
            calls: TaskTracker::new(),
        }
    }

    /// Returns the providers as they are now. Keep the result for decisions that must agree with each other.
    pub fn providers(&self) -> Arc<Providers> {
        self.connections.providers()
    }

    /// Returns how many calls could start now; 0 during shutdown.
    pub fn free_slots(&self) -> usize {
        if self.slots.is_closed() { 0 } else { self.slots.available_permits() }
    }

    /// Wakes the sweep because work is due.
    pub fn nudge(&self) {
        self.due.notify_one();
    }

    /// Runs each call against `provider` in the background, once a slot is free. A call that gets no slot
    /// before shutdown is claimed by a sweep after its lease expires.
    pub fn start(self: &Arc<Self>, provider: &Arc<dyn PaymentProvider>, lease: Uuid, calls: Vec<Call>) {
        for call in calls {
            let (worker, provider) = (Arc::clone(self), Arc::clone(provider));
            self.calls.spawn(async move {
                if let Ok(slot) = Arc::clone(&worker.slots).acquire_owned().await {
                    worker.ask(&provider, lease, call, slot).await;
                }
            });
        }
    }

    /// Makes one call and sends the response to the recorder.
    async fn ask(
        self: &Arc<Self>,
        provider: &Arc<dyn PaymentProvider>,
        lease: Uuid,
        call: Call,
        slot: OwnedSemaphorePermit,
    ) {
        let Some(response) = self.call(provider, lease, call).await else { return };
        // The recorder outlives all tracked calls. If it has stopped, the lease expires and the call is retried.
        if self.responses.send(response).await.is_err() {
            tracing::debug!("provider response arrived after shutdown; the call will be retried");
        }
        drop(slot);
    }

    async fn call(
        self: &Arc<Self>,
        provider: &Arc<dyn PaymentProvider>,
        lease: Uuid,
        call: Call,
    ) -> Option<ProviderResponse> {
        let started = Instant::now();
        let response = match call {
            Call::Charge(charge) if charge.amount.is_zero() => {
                let said = Ok(ChargeOutcome::Captured { reference: "nothing to pay".to_owned() });
                ProviderResponse::Charge { payment: charge.key, lease, said, test: false }
            }
            Call::Charge(charge) => {
                let said = self.in_time(self.charge(provider, &charge)).await;
                // A real shopper whom a live shop turns away has made no test.
                let test = !provider.moves_real_money() && said != Ok(ChargeOutcome::unavailable());
                ProviderResponse::Charge { payment: charge.key, lease, said, test }
            }
            Call::Void(charge) => {
                let void =
                    async { provider.void(&rounding::charge(&self.database, &**provider, &charge).await?).await };
                let said = self.in_time(void).await;
                let test = !provider.moves_real_money() && !charge.amount.is_zero();
                ProviderResponse::Charge { payment: charge.key, lease, said, test }
            }
            Call::Refund(reversal) => {
                let said = self.in_time(self.refund(provider, &reversal)).await;
                ProviderResponse::Refund { refund: reversal.key, lease, said }
            }
            Call::Hold(payment) => {
                Box::pin(holds::follow(self, provider, &payment)).await;
                return None;
            }
        };
        metrics::histogram!("payments_provider_seconds").record(started.elapsed().as_secs_f64());
        Some(response)
    }

    /// Charges a card, or reads a hosted page. A live shop voids a charge of the test provider or a test app instead.
    async fn charge(
        &self,
        provider: &Arc<dyn PaymentProvider>,
        charge: &Charge,
    ) -> Result<ChargeOutcome, UnknownOutcome> {
        if !provider.works_live() && self.config.shop.get().live {
            tracing::warn!(order_id = %charge.order_id, provider = provider.name(), "a live shop refuses this test provider");
            let outcome = provider.void(charge).await?;
            return Ok(if outcome == ChargeOutcome::Voided { ChargeOutcome::unavailable() } else { outcome });
        }
        if !payment_method::has_page(&charge.method) {
            provider.charge(&rounding::charge(&self.database, &**provider, charge).await?).await
        } else if [HOSTED, provider.name()].contains(&charge.method.as_str()) {
            hosted::read_page(self, provider, charge).await
        } else {
            Ok(ChargeOutcome::unavailable())
        }
    }

    /// Sends a refund. If a refund or chargeback at the provider explains a refusal, the check records it and replaces
    /// this refund. That releases the lease, so the refusal itself is not recorded.
    async fn refund(
        &self,
        provider: &Arc<dyn PaymentProvider>,
        reversal: &Reversal,
    ) -> Result<ReversalOutcome, UnknownOutcome> {
        if self.is_left_from_test_mode(provider, reversal.charge).await? {
            return Ok(ReversalOutcome::Reversed { reference: "test payment".to_owned() });
        }
        let rounded = Box::pin(rounding::refund(&self.database, &**provider, reversal)).await?;
        if rounded.amount.is_zero() {
            return Ok(ReversalOutcome::Reversed { reference: "rounded to zero".to_owned() });
        }
        let outcome = provider.refund(&rounded).await?;
        if matches!(outcome, ReversalOutcome::Refused { .. }) {
            checks::check(self, provider, reversal.charge, reversal.amount.currency()).await?;
        }
        Ok(outcome)
    }

    /// Returns whether a test payment's provider has switched to a live key since. That key cannot find the payment, and
    /// there is no money to send back.
    pub async fn is_left_from_test_mode(
        &self,
        provider: &Arc<dyn PaymentProvider>,
        id: PaymentId,
    ) -> Result<bool, UnknownOutcome> {
        if !provider.moves_real_money() || provider.name() == payment_method::GIFT_CARD {
            return Ok(false);
        }
        let unreadable = |error: StoreError| UnknownOutcome(format!("cannot read the payment: {error}"));
        let db = self.database.read().await.map_err(|error| unreadable(error.into()))?;
        Ok(repository::find_payment(&db, id).await.map_err(unreadable)?.is_some_and(|payment| payment.test))
    }

    /// Limits a provider call to the configured timeout.
    pub async fn in_time<T>(&self, call: impl Future<Output = Result<T, UnknownOutcome>>) -> Result<T, UnknownOutcome> {
        match tokio::time::timeout(self.config.call_timeout, call).await {
            Ok(said) => said,
            Err(_) => Err(UnknownOutcome(format!("no response within {:?}", self.config.call_timeout))),
        }
    }

    /// Polls for due work until shutdown, then waits for the calls in progress.
    pub async fn run(self: &Arc<Self>, jobs: &Jobs) {
        let job =
            jobs.every(self.config.sweep, "send charges and refunds").slower_when_idle().delayed().woken_by(&self.due);
        job.interruptible().run(|| self.sweep()).await;
        self.slots.close();
        self.calls.close();
        self.calls.wait().await;
    }

    /// Claims and starts due work until none is left.
    async fn sweep(self: &Arc<Self>) -> Result<(), StoreError> {
        loop {
            let Ok(mut slots) = Arc::clone(&self.slots).acquire_owned().await else { return Ok(()) };
            while let Ok(slot) = Arc::clone(&self.slots).try_acquire_owned() {
                slots.merge(slot);
            }
            let free = slots.num_permits();
            let lease = Uuid::new_v4();
            let calls = self.claim(free, lease).await?;
            let found = calls.len();
            for (provider, call) in calls {
                let Some(slot) = slots.split(1) else { break };
                let worker = Arc::clone(self);
                self.calls.spawn(async move { worker.ask(&provider, lease, call, slot).await });
            }
            if found < free {
                return Ok(());
            }
        }
    }

    /// Leases up to `limit` due calls, each with its provider.
    async fn claim(&self, limit: usize, lease: Uuid) -> Result<Vec<(Arc<dyn PaymentProvider>, Call)>, StoreError> {
        let db = self.database.write_autocommit().await?;
        let known = self.providers();
        let names = known.names();
        let rows = i64::try_from(limit).unwrap_or(i64::MAX);
        // A hosted page must be closed on time, shortly before its order expires.
        if repository::is_due_soon(&db).await? {
            self.database.activity().note();
        }
        let payments = repository::claim_payments(&db, rows, lease, self.config.lease, &names).await?;
        let mut is_test = HashMap::new();
        for (_, payment) in payments.iter().filter(|(_, payment)| payment.in_account) {
            is_test.extend(repository::is_of_test_order(&db, payment).await?.map(|test| (payment.id, test)));
        }
        let mut calls: Vec<_> =
            payments.into_iter().filter_map(|(name, payment)| Some((name, call_of(payment)?))).collect();
        let rows = i64::try_from(limit - calls.len()).unwrap_or(i64::MAX);
        if rows > 0 {
            let refunds = repository::claim_refunds(&db, rows, lease, self.config.lease, &names).await?;
            calls.extend(refunds.into_iter().map(|(name, refund)| (name, reversal_of(refund))));
        }
        // Another replica may have started these with a newer key.
        if calls.iter().any(|(name, _)| self.connections.can_change(name)) {
            self.connections.refresh(&db).await?;
        }
        let providers = self.providers();
        let with_provider = |(name, call): (String, Call)| {
            let provider = Arc::clone(providers.named(&name)?);
            // The provider's mode may have changed since the payment was stored.
            let would_mix = |charge: &Charge| is_test.get(&charge.key) == Some(&provider.moves_real_money());
            let call = match call {
                Call::Charge(charge) if !charge.amount.is_zero() && would_mix(&charge) => Call::Void(charge),
                call => call,
            };
            Some((provider, call))
        };
        Ok(calls.into_iter().filter_map(with_provider).collect())
    }
}

/// Returns the provider call for an open payment.
fn call_of(payment: Payment) -> Option<Call> {
    if payment.open_hold().is_some() {
        return Some(Call::Hold(Box::new(payment)));
    }
    let (is_wanted, charge) = (payment.request() == Request::Pay && !payment.is_overdue, payment.charge()?);
    Some(if is_wanted { Call::Charge(charge) } else { Call::Void(charge) })
}

fn reversal_of(refund: Refund) -> Call {
    Call::Refund(Reversal { key: refund.id, charge: refund.payment_id, amount: refund.amount, resends: refund.resends })
}
