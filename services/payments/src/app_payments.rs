//! Payment apps as providers. See ADR 77.
//!
//! An app needs no storage. Creating a page moves no money, so duplicates are harmless: only the one in `app_payments`
//! is ever shown, and its reference goes with every later call. A page that the app cannot cancel counts as voided, and
//! is then read until it ends, so that late money is refunded.

mod checks;
mod pages;
mod refunds;
mod repository;

use std::sync::Arc;

use apps::protocol::Request;
use apps::{App, Apps, AppsConfig, Capability};
use database::{Connection, Database};
use domain::{Currency, PaymentId};
use payments_client::hosted::{PaymentApp, ProviderStatus};
use repository::Entry;
pub(crate) use repository::{ALL, make_refunds_due};
use service::async_methods;

use crate::provider::{
    Activity, Charge, ChargeOutcome, PageRequest, PaymentProvider, Providers, Reversal, ReversalOutcome, UnknownOutcome,
};

/// The dependencies that the providers of all apps share.
#[derive(Clone)]
pub(crate) struct PaymentApps {
    client: Arc<Apps>,
    database: Database,
    /// The base of callback URLs, if that is not the storefront's URL.
    backend_url: Option<String>,
}

impl PaymentApps {
    pub fn new(database: Database, config: AppsConfig, backend_url: Option<String>) -> PaymentApps {
        PaymentApps { client: Apps::new(database.clone(), config), database, backend_url }
    }

    /// Adds a provider for each payment app. Disabled and deleted ones are retired.
    pub async fn add_to(&self, mut providers: Providers, db: &Connection) -> Result<Providers, database::Error> {
        let mut all = apps::repository::all(db).await?;
        all.retain(|app| app.capabilities.contains(&Capability::Payment));
        for app in all {
            let provider = Arc::new(AppProvider { method: app.payment_method(), app, shared: self.clone() });
            if provider.app.enabled {
                providers = providers.and(provider);
            } else {
                providers.retired.push(provider);
            }
        }
        Ok(providers)
    }
}

struct AppProvider {
    method: String,
    /// The app as it was last loaded. Calls read it again.
    app: App,
    shared: PaymentApps,
}

/// One payment at its app.
struct AppPayment<'a> {
    shared: &'a PaymentApps,
    app: App,
    entry: Entry,
}

impl AppProvider {
    /// Loads a payment with the app's present settings, and records its mode on the first call.
    ///
    /// The caller's payment or refund is committed, and the lock waits for a change in progress. So either the registry
    /// sees it as unfinished, or this sees the deletion or the new mode.
    async fn payment(&self, key: PaymentId) -> Result<AppPayment<'_>, UnknownOutcome> {
        let db = self.shared.database.write_autocommit().await.map_err(storage_error)?;
        let app = apps::repository::lock_shared(&db, self.app.id).await.map_err(storage_error)?;
        // The worker labels the result with this provider's mode.
        let app = app.filter(|app| app.test_mode == self.app.test_mode).ok_or_else(overtaken)?;
        let entry = repository::find_or_add(&db, key, &app).await.map_err(storage_error)?;
        Ok(AppPayment { shared: &self.shared, app, entry })
    }
}

impl AppPayment<'_> {
    async fn call<R: Request>(&self, request: &R) -> Result<R::Reply, UnknownOutcome> {
        let reply = Box::pin(self.shared.client.call(&self.app, request)).await;
        reply.map_err(|error| UnknownOutcome(format!("{} of the app {} failed: {error}", R::TYPE, self.app.name)))
    }

    /// Returns whether the app is deleted, or has left the test mode in which it made this payment.
    fn is_out_of_reach(&self) -> bool {
        self.app.deleted || self.entry.test && !self.app.test_mode
    }
}

#[async_methods]
impl PaymentProvider for AppProvider {
    fn name(&self) -> &str {
        &self.method
    }

    /// An app takes no card tokens.
    async fn charge(&self, _charge: &Charge) -> Result<ChargeOutcome, UnknownOutcome> {
        Ok(ChargeOutcome::unavailable())
    }

    async fn void(&self, charge: &Charge) -> Result<ChargeOutcome, UnknownOutcome> {
        self.payment(charge.key).await?.void().await
    }

    async fn hosted_page(&self, charge: &Charge, page: &PageRequest) -> Result<ChargeOutcome, UnknownOutcome> {
        self.payment(charge.key).await?.advance(charge.order_id, page).await
    }

    async fn refund(&self, reversal: &Reversal) -> Result<ReversalOutcome, UnknownOutcome> {
        self.payment(reversal.charge).await?.refund(reversal.key, reversal.amount).await
    }

    async fn activity(&self, charge: PaymentId, _currency: Currency) -> Result<Option<Activity>, UnknownOutcome> {
        self.payment(charge).await?.activity().await
    }

    fn describe(&self, status: &mut ProviderStatus) {
        let (payment_method, name) = (self.method.clone(), self.app.name.clone());
        status.apps.push(PaymentApp { payment_method, name, test: self.app.test_mode });
    }

    fn moves_real_money(&self) -> bool {
        !self.app.test_mode
    }

    fn works_live(&self) -> bool {
        !self.app.test_mode
    }

    fn takes_refunds(&self) -> bool {
        !self.app.deleted
    }
}

fn overtaken() -> UnknownOutcome {
    UnknownOutcome("the app or its payment was changed during the call".to_owned())
}

fn storage_error(error: impl std::fmt::Display) -> UnknownOutcome {
    UnknownOutcome(format!("cannot read or store the app's payment: {error}"))
}
