//! Payment problems that the merchant must hear of. They are read from the database, so all replicas agree.

use std::sync::Arc;

use database::{Database, Error};
use domain::payment_method::{GIFT_CARD, app_of};
use service::jobs::Jobs;
use tokio::time::Instant;

use crate::worker::Worker;
use crate::{Payments, Providers};

/// Sweeps between two checks of a refused key.
const RECHECK_SWEEPS: u32 = 10;

database::statements! {
    REFUSED_KEYS = "SELECT provider FROM refused_keys ORDER BY provider";
    NOTE_REFUSAL = "INSERT INTO refused_keys (provider) VALUES ($1) ON CONFLICT DO NOTHING";
    CLEAR_REFUSAL = "DELETE FROM refused_keys WHERE provider = $1";
    /// Leaves out the payments that only wait for a shopper or a bank.
    STALLED_CHARGES = "SELECT count(*), string_agg(DISTINCT coalesce(app_name(provider), provider), ', ') FROM payments
         WHERE status = 'pending' AND provider <> 'manual' AND created_at < now() - interval '5 minutes'
             AND (attempts > 2 OR NOT processing AND payment_url IS NULL)";
    /// Providers that refused each of their last three pages within an hour. A shopper's card token cannot cause that.
    REFUSED_PAGES = "SELECT string_agg(coalesce(app_name(provider), provider), ', ') FROM (
             SELECT provider FROM (SELECT id, provider, payment_method, failure_code, status, amount, created_at
                 FROM payments ORDER BY id DESC LIMIT 300) AS newest
             WHERE payment_method IN ('hosted', provider) AND provider <> 'test' AND amount > 0
                 AND status NOT IN ('pending', 'failed') AND created_at > now() - interval '1 hour'
             GROUP BY provider
             HAVING (array_agg(failure_code ORDER BY id DESC))[1:3] = array_fill('PAYMENT_UNAVAILABLE'::text, '{3}')
         ) AS refusing";
    /// Payments that wait for the merchant, and refusals of the account within a day that no payment has disproved.
    ACTION_NEEDED = "WITH newest AS (SELECT id, provider, provider_reason, order_number, notices, captured, updated_at
                 FROM payments ORDER BY id DESC LIMIT 300)
         SELECT string_agg(format('%s %s the payment of %s (%s)', provider, verb, order_number, provider_reason), '; ')
         FROM (SELECT provider, 'holds' AS verb, order_number, provider_reason FROM payments
               WHERE status IN ('pending', 'authorized') AND notices && '{accept_at_provider,verify_account}'
               UNION ALL SELECT provider, 'refused', order_number, provider_reason FROM newest
               WHERE 'account_refused' = ANY(notices) AND updated_at > now() - interval '1 day' AND NOT EXISTS (
                   SELECT FROM newest later WHERE later.provider = newest.provider AND later.id > newest.id AND later.captured > 0)
               LIMIT 3) AS found";
}

/// Describes a live shop whose customers can pay only with gift cards.
pub fn missing_method(payments: &Payments) -> Option<String> {
    let shop = payments.worker.config.shop.get();
    let providers = payments.worker.providers();
    let has_provider = providers.offered().any(|provider| provider.works_live() && provider.name() != GIFT_CARD);
    let has_manual = shop.bank_transfer.enabled || shop.cash_on_delivery.enabled || shop.pay_at_pickup;
    (shop.live && !has_provider && !has_manual).then(|| "the shop is live, and every payment method is off".to_owned())
}

/// Describes a live shop whose payment apps would send customers back to a loopback address.
pub(crate) fn missing_return_url(worker: &Worker) -> Option<String> {
    let providers = worker.providers();
    let has_app = providers.offered().any(|provider| app_of(provider.name()).is_some() && provider.works_live());
    let has_url = worker.config.shop_url.is_some() || !providers.shop_urls.is_empty();
    let is_missing = worker.config.shop.get().live && has_app && !has_url;
    is_missing.then(|| "customers cannot return from a payment app's page; set SHOP_URL on the server".to_owned())
}

/// Names the providers that refuse the shop's key, if any do.
pub async fn refused_key(database: &Database) -> Result<Option<String>, Error> {
    let names = refusing(database).await?;
    Ok((!names.is_empty()).then(|| format!("the key is refused by: {}", names.join(", "))))
}

/// Describes the charges whose provider has given no result after five minutes, or else a provider that refuses
/// every payment.
pub async fn stalled_charges(database: &Database) -> Result<Option<String>, Error> {
    let db = database.read().await?;
    let row = db.query_one(STALLED_CHARGES, &[]).await?;
    let (count, providers): (i64, Option<String>) = (row.get(0), row.get(1));
    if let Some(providers) = providers {
        return Ok(Some(format!("payments without a result from {providers}: {count}")));
    }
    let refusing: Option<String> = db.query_one(REFUSED_PAGES, &[]).await?.get(0);
    Ok(refusing.map(|names| format!("the shop's account cannot take payments at {names}; test the connection")))
}

/// Describes up to three payments that a provider holds or has refused because of the merchant's account.
pub async fn action_needed(database: &Database) -> Result<Option<String>, Error> {
    Ok(database.read().await?.query_one(ACTION_NEEDED, &[]).await?.get(0))
}

async fn refusing(database: &Database) -> Result<Vec<String>, Error> {
    Ok(database.read().await?.query(REFUSED_KEYS, &[]).await?.iter().map(|row| row.get(0)).collect())
}

/// Records refused keys until shutdown, and tries them again until they work or are gone. A provider that has refused
/// nothing gets no request.
pub(crate) async fn watch_keys(worker: &Worker, jobs: &Jobs) {
    let mut job = jobs.every(worker.config.sweep, "check refused keys").slower_when_idle().interruptible();
    let (mut providers, mut seen, mut due) = (worker.providers(), Vec::new(), Instant::now());
    while job.is_due().await {
        if Instant::now() >= due || !Arc::ptr_eq(&providers, &worker.providers()) || seen != refused_here(&providers) {
            providers = worker.providers();
            (seen, due) = (refused_here(&providers), Instant::now() + worker.config.sweep * RECHECK_SWEEPS);
            job.attempt(check_keys(worker, &providers)).await;
        }
    }
}

fn refused_here(providers: &Providers) -> Vec<String> {
    providers.all().filter(|provider| provider.was_refused()).map(|provider| provider.name().to_owned()).collect()
}

async fn check_keys(worker: &Worker, providers: &Providers) -> Result<(), Error> {
    let mut names = [refusing(&worker.database).await?, refused_here(providers)].concat();
    names.sort();
    names.dedup();
    for name in names {
        let accepted = match providers.named(&name) {
            Some(provider) => worker.in_time(provider.accepts_key()).await,
            None => Ok(true),
        };
        match accepted {
            Ok(accepted) => {
                let statement = if accepted { CLEAR_REFUSAL } else { NOTE_REFUSAL };
                worker.database.write_autocommit().await?.execute(statement, &[&name]).await?;
            }
            Err(error) => tracing::debug!(provider = name, %error, "failed to check a refused key; retrying"),
        }
    }
    Ok(())
}
