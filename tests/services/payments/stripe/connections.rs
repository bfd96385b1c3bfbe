//! Providers that are connected in the console. Both base URLs always lead to a fake, and only loopback is allowed.

use std::sync::Arc;

use payments::{Console, Payments, Providers, Stripe};
use payments_client::connections::{DisconnectProvider, ProviderConnectionsApi, ProviderKind};
use payments_client::holds::{CaptureHold, HoldsApi};
use payments_client::hosted::HostedPaymentsApi;
use secrets::Keyring;
use serde_json::{Value, from_value, json};
use service::{Caller, Error, async_methods};
use testkit::{PayPalPeer, StripePeer, TestDatabase, eventually};
use users_client::Secret;
use users_client::connections::{
    Confirmation, ConfirmationApi, ConnectionSource, ConnectionStatus, ConsoleConnections, Variables,
};

use super::{StripeShop, config, post};
use crate::payments::support::{Order, SOON, Shop, admin, fast_polling, migrations, test_provider};

struct AnyPassword;

#[async_methods]
impl ConfirmationApi for AnyPassword {
    async fn confirm_admin(&self, _: &Caller, _: Confirmation) -> Result<(), Error> {
        Ok(())
    }
}

fn console(url: &str) -> Console {
    let mut environment = Variables::default();
    environment.set("STRIPE_API_BASE", Some(url));
    environment.set("PAYPAL_API_BASE", Some(url));
    environment.set("SHOP_URL", Some("https://example.com"));
    Console { allowed: ConsoleConnections::Local, keyring: Keyring::of_jwt_secret("a key"), environment }
}

/// Returns a replica of a live shop, without its tasks.
async fn replica(test: &TestDatabase, console: Console) -> Arc<Payments> {
    let (database, config) = (test.database("payments", "payments"), fast_polling());
    config.shop.set(shop_settings::Shop { live: true, ..Default::default() });
    let providers = Providers::new(test_provider(&database));
    Payments::with_console(database, providers, config, console, Arc::new(AnyPassword)).await.expect("start")
}

async fn serve(test: TestDatabase, service: Arc<Payments>) -> Shop {
    let database = test.database("payments", "payments");
    Shop::serving(test, database, service).await
}

async fn connect(service: &Payments, mut input: Value) -> Result<ConnectionStatus, Error> {
    input["password"] = json!("any");
    service.connect_stripe(&admin(), from_value(input).expect("a request")).await
}

fn key() -> Value {
    json!({"secret_key": "sk_test_of_the_tests"})
}

async fn status(service: &Payments) -> ConnectionStatus {
    service.provider_connections(&admin()).await.expect("read the connections").stripe
}

#[tokio::test]
async fn an_open_payment_survives_a_stale_replica_a_new_key_and_a_disconnection() {
    let (test, peer) = (TestDatabase::new(&migrations()).await, StripePeer::start().await);
    let (stale, other) = (replica(&test, console(peer.url())).await, replica(&test, console(peer.url())).await);
    connect(&other, key()).await.unwrap();
    let (shop, order) = (serve(test, stale).await, Order { hold: true, ..Order::new("hosted", "12.50") });
    let page = shop.open_page(&order).await;

    connect(&other, json!({"webhook_secret": "whsec_added_later"})).await.unwrap();
    connect(&other, json!({"secret_key": "sk_test_rotated"})).await.unwrap();
    assert!(other.provider_status(&admin()).await.unwrap().stripe.unwrap().webhook_secret);
    shop.owner.batch_execute("UPDATE payments.connections SET account = 'cs_test_elsewhere'").await.unwrap();
    assert_eq!(connect(&other, key()).await.unwrap_err().code, "other_account");

    let request = DisconnectProvider { password: Secret::new("any"), provider: ProviderKind::Stripe };
    assert!(other.disconnect_provider(&admin(), request).await.unwrap().disconnecting);
    assert_eq!(other.provider_status(&admin()).await.unwrap().stripe, None);
    let (_, delete) = payments::statements().into_iter().find(|(name, _)| *name == "DELETE_FINISHED").unwrap();
    let later = format!("SET search_path = payments; UPDATE connections SET retired_at = '2000-01-01'; {delete}");
    shop.owner.batch_execute(&later).await.unwrap();
    assert!(status(&shop.service).await.disconnecting, "the open page keeps the key");

    post(&peer, "/_config/pay_session", &[("id", page.rsplit('/').next().unwrap())]).await;
    shop.service.check_payment(&admin(), order.id).await.unwrap();
    assert_eq!(shop.wait_for_event(&order, "PaymentProcessed", 1).await["test"], true);
    shop.owner.batch_execute(&later).await.unwrap();
    assert!(status(&shop.service).await.disconnecting, "the open hold keeps the key");
    assert_eq!(
        shop.service.capture_hold(&admin(), order.id, CaptureHold::default()).await.unwrap().captured,
        order.amount
    );
    eventually(SOON, || async {
        (status(&other).await.source == ConnectionSource::None).then_some(()).ok_or("the key is kept".to_owned())
    })
    .await;
}

#[tokio::test]
async fn a_payment_waits_for_an_unreadable_live_key_and_the_environment_wins() {
    let (test, peer) = (TestDatabase::new(&migrations()).await, StripePeer::start().await);
    connect(&*replica(&test, console(peer.url())).await, key()).await.unwrap();
    test.owner().await.batch_execute("UPDATE payments.connections SET live = true").await.unwrap();
    let copy = replica(&test, Console { allowed: ConsoleConnections::Off, ..console(peer.url()) }).await;
    assert_eq!(status(&copy).await.source, ConnectionSource::None);
    assert_eq!(connect(&copy, key()).await.unwrap_err().code, "connections_restricted");

    let keyless = replica(&test, Console { keyring: Keyring::of_jwt_secret("another"), ..console(peer.url()) }).await;
    assert!(status(&keyless).await.unreadable);
    assert_eq!(connect(&keyless, key()).await.unwrap_err().code, "other_account", "a test key replaces no live key");
    let (shop, order) = (serve(test, keyless).await, Order::new("pm_card_visa", "12.50"));
    shop.request(&order).await;
    shop.wait_until_idle().await;
    assert_eq!(payments::stalled_charges(&shop.database).await.unwrap(), None);
    shop.owner.batch_execute("UPDATE payments.payments SET created_at = now() - interval '6 minutes'").await.unwrap();
    assert!(payments::stalled_charges(&shop.database).await.unwrap().is_some());

    let database = shop.database.clone();
    let providers = Providers::new(Arc::new(Stripe::new(&config(&peer), database.clone()).unwrap()));
    let fixed = Payments::with_console(database, providers, fast_polling(), console(peer.url()), Arc::new(AnyPassword));
    let shop = serve(shop.close().await, fixed.await.unwrap()).await;
    assert_eq!(status(&shop.service).await.source, ConnectionSource::Environment);
    assert_eq!(connect(&shop.service, key()).await.unwrap_err().code, "set_in_environment");
    shop.wait_for_event(&order, "PaymentProcessed", 1).await;
}

#[tokio::test]
async fn paypal_is_saved_only_with_credentials_that_it_accepts() {
    let (test, peer) = (TestDatabase::new(&migrations()).await, PayPalPeer::start().await);
    let service = replica(&test, console(peer.url())).await;
    for (secret, expected) in [
        (None, Some("validation_failed")),
        (Some("mistyped"), Some("paypal_connection_failed")),
        (Some("secret_of_the_tests"), None),
    ] {
        let input = json!({"password": "any", "client_id": "client_of_the_tests", "client_secret": secret});
        let refusal = service.connect_paypal(&admin(), from_value(input).unwrap()).await.err();
        assert_eq!(refusal.as_ref().map(|error| &*error.code), expected);
        assert_eq!(service.provider_status(&admin()).await.unwrap().paypal.is_some(), expected.is_none());
    }
}

#[tokio::test]
async fn a_refused_key_is_recorded_and_clears_without_a_purchase() {
    let it = StripeShop::open().await;
    it.inject_fault("/v1/checkout/sessions", "revoke", 1).await;
    it.inject_fault("/v1/payment_intents", "revoke", 2).await;
    it.shop.service.test_provider_connection(&admin()).await.unwrap_err();
    for is_refused in [true, false] {
        eventually(SOON, || async {
            let found = payments::refused_key(&it.shop.database).await.unwrap();
            if found.is_some() == is_refused { Ok(()) } else { Err(format!("{found:?}")) }
        })
        .await;
    }
}

#[tokio::test]
async fn three_refused_pages_in_a_row_are_a_problem_until_one_is_paid() {
    let it = StripeShop::open().await;
    it.inject_fault("/v1/checkout/sessions", "forbid", 3).await;
    for is_problem in [false, false, true] {
        let order = Order::new("hosted", "12.50");
        it.shop.request(&order).await;
        it.shop.wait_for_event(&order, "PaymentFailed", 1).await;
        assert_eq!(payments::stalled_charges(&it.shop.database).await.unwrap().is_some(), is_problem);
    }
    let order = Order::new("hosted", "12.50");
    let page = it.shop.open_page(&order).await;
    post(&it.peer, "/_config/pay_session", &[("id", page.rsplit('/').next().unwrap())]).await;
    it.shop.service.check_payment(&admin(), order.id).await.unwrap();
    it.shop.wait_for_event(&order, "PaymentProcessed", 1).await;
    assert_eq!(payments::stalled_charges(&it.shop.database).await.unwrap(), None);
}
