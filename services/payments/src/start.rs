//! Starts the service.

use std::sync::Arc;

use admin_api::problems::{Kind, Source};
use admin_api::{Host, Started};
use app_registry::{AppPanels, AppRegistry};
use apps::api::{AppReplicaClient, AppsApi};
use apps::panels::AppPanelsApi;
use service::{Error, Token};
use users_client::UsersClient;

use crate::problems::{action_needed, missing_method, refused_key, stalled_charges};
use crate::{Console, Payments, PaymentsConfig, Providers, api, background, consumers, failing_polls, holds_at_risk};

/// The services that payments calls.
pub struct Clients {
    /// Confirms an admin's password before a provider is connected.
    pub users: Arc<UsersClient>,
    /// Keeps a replica of the registry of apps.
    pub cart: Arc<AppReplicaClient>,
}

/// Builds the service, and starts its workers. `console` adds the providers that are connected there.
pub async fn start(
    host: &Host,
    config: PaymentsConfig,
    providers: Providers,
    console: Console,
    clients: Clients,
) -> Result<Started, Error> {
    let Host { database, keys, jobs, tasks, .. } = host;
    let config = PaymentsConfig { gift_card_secret: Token::new(hex::encode(keys.derive("gift card codes"))), ..config };
    let panels = AppPanels::new(database.clone(), config.apps.clone(), keys.clone());
    let payments = Payments::with_console(database.clone(), providers, config, console, clients.users).await?;
    let registry = payments.app_registry(clients.cart, keys.clone());

    tasks.spawn("payments", background(payments.clone(), jobs.clone()));
    tasks.spawn("apps", registry.clone().run(jobs.clone()));

    let db = || database.clone();
    let problems = vec![
        Source::new(Kind::AppsFailing, db(), apps::call_log::problem),
        Source::new(Kind::PaymentActionNeeded, db(), |db| async move { Ok(action_needed(&db).await?) }),
        Source::new(Kind::HoldsAtRisk, payments.clone(), |payments| async move { Ok(holds_at_risk(&payments).await?) }),
        Source::new(Kind::PaymentPollsFailing, payments.clone(), |it| async move { Ok(failing_polls(&it).await?) }),
        Source::new(Kind::PaymentKeyRefused, db(), |db| async move { Ok(refused_key(&db).await?) }),
        Source::new(Kind::CheckoutsFailing, db(), |db| async move { Ok(stalled_charges(&db).await?) }),
        Source::new(Kind::NoPaymentMethod, payments.clone(), |payments| async move { Ok(missing_method(&payments)) }),
        Source::new(Kind::AppsFailing, registry.clone(), AppRegistry::problem),
    ];
    let api = api(payments.clone()).with::<dyn AppsApi>(registry).with::<dyn AppPanelsApi>(panels);
    Ok(Started { api, consumers: consumers(&payments), problems })
}
