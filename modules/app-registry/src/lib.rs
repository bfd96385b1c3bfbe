//! The registry of apps, their panels in the console, and the relay through which orders buys labels. See ADR 77.
//!
//! It runs in the payments service, which has its migrations, so that one transaction can check an app's payments and
//! delete it. The crate `apps` declares its operations.

mod panels;
mod registry;

use apps::App;
use database::{Connection, Transaction};
use domain::AppId;
pub use panels::AppPanels;
pub use registry::{AppRegistry, STATEMENTS};
use service::Error;

/// The checks of the payments service, which hosts this crate and therefore cannot be imported by it.
#[service::async_methods]
pub trait PaymentChecks: Send + Sync {
    /// Whether the shop is live. Otherwise a new app starts in test mode.
    fn is_live(&self) -> bool;

    /// Whether an app has payments or refunds that have not ended.
    async fn has_unfinished(&self, tx: &Transaction, app: AppId) -> Result<bool, Error>;

    /// Reads the payment apps again, after one has changed.
    async fn refresh_providers(&self, db: &Connection) -> Result<(), Error>;

    /// Returns the URL at which an app reaches a `path` of the gateway.
    fn callback_url(&self, app: &App, path: &str) -> String;

    /// Describes a live shop whose customers cannot return from a payment app's page.
    fn missing_return_url(&self) -> Option<String>;
}
