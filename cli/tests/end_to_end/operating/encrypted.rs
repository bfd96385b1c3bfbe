//! TLS connections to the shop's servers, and the error messages when they fail.

use std::path::PathBuf;
use std::process::{Command, Output};
use std::time::Duration;

use service::Role;
use testkit::{Identity, PrivatePostgres, TestBroker, TlsFront, redis_url};
use uuid::Uuid;

use crate::support::{Shop, Transport};

const SOON: Duration = Duration::from_secs(60);

/// A file with the trusted certificate. Deleted on drop.
struct Trusted(PathBuf);

impl Trusted {
    fn new(identity: &Identity) -> Trusted {
        let file = std::env::temp_dir().join(format!("prost-trusted-{}.crt", Uuid::new_v4().simple()));
        std::fs::write(&file, &identity.certificate).expect("write the certificate");
        Trusted(file)
    }
}

impl Drop for Trusted {
    fn drop(&mut self) {
        if let Err(error) = std::fs::remove_file(&self.0) {
            eprintln!("cannot delete {}: {error}", self.0.display());
        }
    }
}

fn prost(arguments: &[&str], settings: &[(&str, &str)]) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_prost"));
    command
        .args(arguments)
        .envs(crate::support::shop::OFFLINE)
        .envs(settings.iter().copied())
        .output()
        .expect("run prost")
}

fn error_output(output: &Output) -> String {
    assert!(!output.status.success(), "the command succeeded");
    String::from_utf8_lossy(&output.stderr).into_owned()
}

#[tokio::test]
async fn a_shop_takes_orders_when_its_servers_require_tls() {
    let (postgres, broker, identity) = (PrivatePostgres::start().await, TestBroker::new().await, Identity::new());
    let trusted = Trusted::new(&identity);
    let database = postgres.encrypted_url("prost", &identity).await;
    let analytics = database.replace("/prost?", "/analytics?");
    let (_rabbit, amqp) = TlsFront::of_url(broker.url(), &identity).await;
    let (_redis, redis) = TlsFront::of_url(&redis_url().await, &identity).await;
    let settings = [
        ("SSL_CERT_FILE", trusted.0.to_str().expect("UTF-8")),
        ("DATABASE_URL", &database),
        ("ANALYTICS_DATABASE_URL", &analytics),
        ("AMQP_URL", &amqp),
        ("REDIS_URL", &redis),
    ];

    let plain = database.replace("sslmode=require", "sslmode=disable");
    let refusal = error_output(&prost(&["migrate", "up"], &[("DATABASE_URL", &plain)]));
    assert!(refusal.contains("no encryption") && refusal.contains("?sslmode=require"), "{refusal}");
    let untrusted = error_output(&prost(&["migrate", "up"], &[("DATABASE_URL", &database)]));
    assert!(untrusted.contains("UnknownIssuer") && untrusted.contains("SSL_CERT_FILE"), "{untrusted}");

    let made = prost(&["migrate", "up"], &settings);
    assert!(made.status.success(), "{}", String::from_utf8_lossy(&made.stderr));
    let shop = Shop::in_processes_with(Transport::Rabbit, &settings).await;
    let product = shop.client().signed_in(Role::Admin).create_product("Lapsang", "7.90", 3).await;
    let shopper = shop.client().signed_in(Role::User);
    let order = shopper.checkout(&shopper.cart_with(&product, 1).await, "pm_card_visa").await;
    shopper.order_in(&order, &["CONFIRMED"], SOON).await;
}
