//! The registry of apps, its replica and the call log.

use std::sync::Arc;

use ::app_registry::AppRegistry;
use apps::api::{AppReplicaApi, AppsApi, CreateApp, SealedApp, UpdateApp};
use apps::protocol::{PaymentState, VoidPayment};
use apps::{App, Apps, AppsConfig, CallError, Capability, Replica, call_log};
use axum::routing::post;
use database::Database;
use domain::{AppId, PaymentId};
use payments::{Payments, PaymentsConfig, Providers};
use secrets::Keyring;
use service::guarded_client::Hosts;
use service::jobs::Jobs;
use service::{Caller, TokenKeys};
use testkit::{TestDatabase, eventually, foundation_with};
use tokio_util::sync::CancellationToken;

use crate::payments::support::{SOON, default_config, euro, test_provider};

pub const KEY: &str = "the key of this shop, of 32 bytes or more";

pub struct Fixture {
    test: TestDatabase,
    pub database: Database,
    pub admin: Caller,
}

impl Fixture {
    pub async fn new() -> Fixture {
        let apps = concat!(
            include_str!("../../../services/cart/migrations/0033_apps.up.sql"),
            include_str!("../../../services/cart/migrations/0037_older_secrets.up.sql"),
            include_str!("../../../services/payments/migrations/0029_hidden_methods.up.sql")
        );
        let cart = foundation_with("cart", "cart", apps);
        let test = TestDatabase::new(&[payments::migrations().unwrap(), cart]).await;
        let admin = Caller::of_service("test", &keys()).unwrap();
        Fixture { database: test.database("payments", "payments"), test, admin }
    }

    fn replica(&self, key: &str) -> Arc<Replica> {
        let (database, keyring) = (self.test.database("cart", "cart"), Keyring::of_jwt_secret(key));
        Arc::new(Replica { database, keyring, revise: |_| Box::pin(async { Ok(()) }) })
    }

    pub fn registry(&self, key_of_cart: &str) -> Arc<AppRegistry> {
        let config = PaymentsConfig { apps: config(), ..default_config() };
        let payments = Payments::new(self.database.clone(), Providers::new(test_provider(&self.database)), config);
        payments.app_registry(self.replica(key_of_cart), keys())
    }

    async fn in_cart(&self, id: AppId) -> Option<App> {
        apps::repository::find(&self.test.database("cart", "cart").read().await.unwrap(), id).await.unwrap()
    }
}

pub fn keys() -> TokenKeys {
    TokenKeys::new(KEY, None).unwrap()
}

pub fn config() -> AppsConfig {
    AppsConfig { hosts: Hosts::Any, keyring: Keyring::of_jwt_secret(KEY) }
}

pub fn new(capability: Capability) -> CreateApp {
    let (name, url) = ("Acme".to_owned(), "https://app.test".to_owned());
    CreateApp { name, url, capabilities: vec![capability], ..CreateApp::default() }
}

#[tokio::test]
async fn a_missed_change_reaches_cart_after_a_restart_and_a_late_one_changes_nothing() {
    let shop = Fixture::new().await;
    let app = shop.registry("another key").create_app(&shop.admin, new(Capability::Tax)).await.unwrap().app;
    assert!(app.pending && shop.in_cart(app.id).await.is_none());

    let registry = shop.registry(KEY);
    tokio::spawn(registry.clone().run(Jobs::new("payments", CancellationToken::new())));
    eventually(SOON, || async {
        (!registry.list_apps(&shop.admin).await.unwrap()[0].pending).then_some(()).ok_or("pending".to_owned())
    })
    .await;
    let late = SealedApp::new(&shop.in_cart(app.id).await.unwrap(), &config().keyring).unwrap();
    registry.delete_app(&shop.admin, app.id).await.unwrap();
    shop.replica(KEY).replicate_app(&shop.admin, app.id, late).await.unwrap();
    assert!(shop.in_cart(app.id).await.unwrap().deleted);
    assert!(registry.list_apps(&shop.admin).await.unwrap().is_empty());
}

#[tokio::test]
async fn only_one_tax_app_is_enabled_even_in_a_race() {
    let shop = Fixture::new().await;
    let registry = shop.registry(KEY);
    let create = || registry.create_app(&shop.admin, new(Capability::Tax));
    let ((Ok(first), Err(error)) | (Err(error), Ok(first))) = tokio::join!(create(), create()) else {
        panic!("exactly one must succeed");
    };
    assert_eq!(error.code, "tax_app_exists");
    let enabled = |enabled| UpdateApp { enabled: Some(enabled), ..UpdateApp::default() };
    registry.update_app(&shop.admin, first.app.id, enabled(false)).await.unwrap();
    create().await.unwrap();
    assert_eq!(registry.update_app(&shop.admin, first.app.id, enabled(true)).await.unwrap_err().code, "tax_app_exists");
}

#[tokio::test]
async fn failed_calls_are_logged_within_a_limit_and_are_a_problem_until_one_succeeds() {
    let shop = Fixture::new().await;
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    let router = axum::Router::new()
        .route("/good", post(|| async { r#"{"status": "voided"}"# }))
        .route("/empty", post(|| async { "{}" }))
        .route("/large", post(|| async { " ".repeat(300_000) }))
        .route("/moved", post(|| async { axum::response::Redirect::temporary("/good") }));
    tokio::spawn(async { axum::serve(listener, router).await });
    let registry = shop.registry(KEY);
    let id = registry.create_app(&shop.admin, new(Capability::Payment)).await.unwrap().app.id;
    let (app, apps) = (shop.in_cart(id).await.unwrap(), Apps::new(shop.database.clone(), config()));
    let call = async |apps: &Apps, path: &str| {
        let mut app = app.clone();
        app.url = format!("http://{address}/{path}");
        apps.call(&app, &VoidPayment { key: PaymentId::new(), test: true, amount: euro("5"), reference: None }).await
    };

    let guarded = Apps::new(shop.database.clone(), AppsConfig { hosts: Hosts::Public, ..config() });
    assert!(call(&guarded, "good").await.unwrap_err().to_string().contains("WEBHOOKS_ALLOW_PRIVATE"));
    assert_eq!(call(&apps, "large").await, Err(CallError::TooLarge(256)));
    assert_eq!(call(&apps, "moved").await, Err(CallError::Status(307)));
    for _ in 0..30 {
        call(&apps, "empty").await.unwrap_err();
    }
    eventually(SOON, || async {
        let problem = call_log::problem(shop.database.clone()).await.unwrap();
        problem
            .clone()
            .filter(|text| text == "Acme, payment.void: invalid reply: status is required")
            .ok_or(format!("{problem:?}"))
    })
    .await;

    assert_eq!(call(&apps, "good").await, Ok(PaymentState::Voided));
    eventually(SOON, || async {
        let activity = registry.app_activity(&shop.admin, id).await.unwrap();
        (!activity.failing && activity.calls.len() == 25 && activity.calls[0].error.is_none())
            .then_some(())
            .ok_or(format!("{activity:?}"))
    })
    .await;
}
