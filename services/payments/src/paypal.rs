//! PayPal payment provider (Orders v2): the shopper approves an order on PayPal's page, and the shop captures it.
//!
//! Creating an order moves no money, so duplicates are harmless: only the one in `paypal_orders` is ever captured, and
//! PayPal captures an order at most once. PayPal cannot cancel an order, so that row also decides between a capture and
//! a void. PayPal forgets request ids, so a read precedes every request that moves money.

#![expect(clippy::disallowed_methods, reason = "reads another company's responses")]

mod api;
mod delivery;
mod disputes;
mod handlers;
mod model;
mod orders;
mod refunds;
mod repository;
pub(crate) mod settings;
mod webhook;

use api::Api;
use chrono::{DateTime, Utc};
use database::Database;
use domain::{Currency, Money, PaymentId};
use payments_client::hosted::ProviderStatus;
use payments_client::paypal::PayPalStatus;
use payments_client::protection::DeliveryReport;
pub(crate) use repository::ALL;
use service::{ConfigError, Error, async_methods};
pub use settings::PayPalConfig;
use sha2::{Digest, Sha256};
use tokio::sync::Semaphore;

use crate::gauges::misconfigurations;
use crate::provider::{
    Activity, Changes, Charge, ChargeOutcome, PageRequest, PaymentProvider, Poll, Polling, Reversal, ReversalOutcome,
    UnknownOutcome, WebhookSubject,
};

/// Name stored in the `provider` column.
pub(crate) const NAME: &str = domain::payment_method::PAYPAL;

/// Maximum concurrent verifications of webhooks. Anyone can cause one, and each is a request to PayPal.
const MAX_VERIFICATIONS: usize = 8;

/// Payment provider that uses PayPal.
pub struct PayPal {
    api: Api,
    config: PayPalConfig,
    database: Database,
    verifications: Semaphore,
}

impl PayPal {
    /// Creates a provider that records its orders in the `paypal_orders` table of `database`.
    ///
    /// Errors: no HTTP client can be built for `PAYPAL_API_BASE`.
    pub fn new(config: &PayPalConfig, database: Database) -> Result<PayPal, ConfigError> {
        let verifications = Semaphore::new(MAX_VERIFICATIONS);
        Ok(PayPal { api: Api::new(config)?, config: config.clone(), database, verifications })
    }

    /// Identifies the app, whose client id stays the same when its secret is replaced.
    fn account(&self) -> String {
        hex::encode(Sha256::digest(format!("{} {}", self.config.live, self.config.client_id)))
    }
}

#[async_methods]
impl PaymentProvider for PayPal {
    fn name(&self) -> &'static str {
        NAME
    }

    fn amount_step(&self, currency: Currency) -> Option<Money> {
        model::step(currency)
    }

    /// PayPal takes no card tokens.
    async fn charge(&self, _charge: &Charge) -> Result<ChargeOutcome, UnknownOutcome> {
        Ok(ChargeOutcome::unavailable())
    }

    async fn void(&self, charge: &Charge) -> Result<ChargeOutcome, UnknownOutcome> {
        self.close(charge, model::Ending::Voided).await
    }

    async fn hosted_page(&self, charge: &Charge, page: &PageRequest) -> Result<ChargeOutcome, UnknownOutcome> {
        self.advance(charge, page).await
    }

    async fn refund(&self, reversal: &Reversal) -> Result<ReversalOutcome, UnknownOutcome> {
        self.send_refund(reversal).await
    }

    async fn activity(&self, charge: PaymentId, _currency: Currency) -> Result<Option<Activity>, UnknownOutcome> {
        self.list_activity(charge).await
    }

    fn polling(&self) -> Option<Polling> {
        let polls = &[Poll::Disputes, Poll::UnshippedOrders, Poll::RecentPayments];
        Some(Polling { account: self.account(), polls, idle_minutes: 1 })
    }

    async fn changed_disputes(&self, since: DateTime<Utc>, page: Option<&str>) -> Result<Changes, UnknownOutcome> {
        self.list_disputes(since, page).await
    }

    async fn report_delivery(&self, charge: PaymentId, report: &DeliveryReport) -> Result<(), UnknownOutcome> {
        self.update_delivery(charge, report).await
    }

    async fn webhook_subject(&self, event: &[u8]) -> Result<WebhookSubject, UnknownOutcome> {
        self.subject_of(event).await
    }

    async fn verify_webhook(&self, signature: &str, event: &[u8]) -> Result<(), Error> {
        self.verify(signature, event).await
    }

    fn describe(&self, status: &mut ProviderStatus) {
        status.paypal = Some(PayPalStatus { live: self.config.live, webhook_id: self.config.webhook_id.is_some() });
    }

    fn moves_real_money(&self) -> bool {
        self.config.live
    }

    async fn check_connection(&self, shop_url: String, currency: Currency) -> Result<String, UnknownOutcome> {
        self.try_order(shop_url, currency).await.map(|()| self.account())
    }

    async fn is_account(&self, account: &str) -> Result<bool, UnknownOutcome> {
        Ok(self.account() == account)
    }

    fn was_refused(&self) -> bool {
        self.api.was_refused()
    }

    async fn accepts_key(&self) -> Result<bool, UnknownOutcome> {
        self.api.accepts_credentials().await
    }
}

/// Logs an error that retries will not fix: the request or the configuration is wrong.
fn log_misconfiguration(cause: String) -> UnknownOutcome {
    tracing::error!(cause, "PayPal rejected the shop's request; check the configuration");
    misconfigurations().increment(1);
    UnknownOutcome(cause)
}

fn storage_error(error: database::Error) -> UnknownOutcome {
    UnknownOutcome(format!("cannot read or store the PayPal order: {error}"))
}
