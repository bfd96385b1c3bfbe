//! Connections that are saved in the console: for commands, and for a running process (ADR 69).

use std::sync::Arc;
use std::time::Duration;

use admin_api::Host;
use database::Database;
use mail::{MailConfig, Mailer};
use payments::{PayPalConfig, StripeConfig};
use service::{Caller, Found, TokenKeys};
use users::connections::{Follower, Saved};
use users_client::UsersClient;
use users_client::connections::{ConsoleConnections, EmailConnectionApi};

use super::error::Error;
use super::open::open_database;
use super::settings::Settings;
use crate::service_name::ServiceName;

const POLL_INTERVAL: Duration = Duration::from_secs(1);
const POLL_TIMEOUT: Duration = Duration::from_secs(3);

/// Returns Stripe's settings from the environment, or else from the console.
pub async fn stripe(settings: &Settings) -> Result<Option<StripeConfig>, Error> {
    let console = settings.payments_console()?;
    match settings.stripe()? {
        None if console.allowed != ConsoleConnections::Off => {
            Ok(console.saved_stripe(&open_database(settings, ServiceName::Payments).await?).await?)
        }
        config => Ok(config),
    }
}

/// Returns PayPal's settings from the environment, or else from the console.
pub async fn paypal(settings: &Settings) -> Result<Option<PayPalConfig>, Error> {
    let console = settings.payments_console()?;
    match settings.paypal()? {
        None if console.allowed != ConsoleConnections::Off => {
            Ok(console.saved_paypal(&open_database(settings, ServiceName::Payments).await?).await?)
        }
        config => Ok(config),
    }
}

/// Returns the mail server's settings from the environment, or else from the console.
pub async fn mail(settings: &Settings) -> Result<Option<MailConfig>, Error> {
    let console = settings.mail_console()?;
    if console.applies()
        && let Some(saved) = Saved::read(&open_database(settings, ServiceName::Users).await?).await?
    {
        return Ok(Some(console.open(&saved).await?));
    }
    settings.mail()
}

/// The source from which a process reads the saved mail server.
pub(super) enum MailSource {
    /// The database of the users service, which runs in this process.
    Database(Database),
    /// The users service in another process.
    Service(Arc<UsersClient>, TokenKeys),
}

impl MailSource {
    async fn read(&self) -> Result<Option<Saved>, service::Error> {
        match self {
            MailSource::Database(database) => Saved::read(database).await,
            MailSource::Service(users, keys) => {
                let caller = Caller::of_service("mail", keys)?;
                let response = tokio::time::timeout(POLL_TIMEOUT, users.email_connection(&caller)).await;
                // An older users service has no connections.
                let found = response.map_err(service::Error::unavailable)?.found()?;
                Ok(found.and_then(|it| Some(Saved { sealed: it.sealed?, saved_at: it.status.saved_at? })))
            }
        }
    }
}

/// Gives `mailer` the saved mail server, now and after each change. `sender` is the service that sends through it.
pub(super) async fn follow_mail(
    settings: &Settings,
    mailer: &Arc<Mailer>,
    source: MailSource,
    sender: &Host,
) -> Result<Arc<Follower>, Error> {
    let console = settings.mail_console()?;
    let follower = Follower::new(console.clone(), mailer.clone());
    if !console.applies() {
        return Ok(follower);
    }
    // A shop that has been sending emails must lose none while the users service is down.
    if follower.refresh(source.read()).await.is_err() && has_emails(&sender.database).await? {
        mailer.suspend();
    }
    let (polled, jobs) = (follower.clone(), sender.jobs.clone());
    sender.tasks.spawn("mail settings", async move {
        let job = jobs.every(POLL_INTERVAL, "read mail settings").delayed().interruptible();
        job.run(|| async { polled.refresh(source.read()).await.map(drop) }).await;
    });
    Ok(follower)
}

async fn has_emails(queue: &Database) -> Result<bool, service::Error> {
    Ok(mail::is_used(&queue.read().await?).await?)
}
