//! Tests of the signed client address: a service accepts it from the gateway and from nobody else.

use std::net::IpAddr;
use std::time::Duration;

use axum::http::Method;
use axum::routing::get;
use axum::{Json, Router};
use domain::CorrelationId;
use serde_json::Value;
use service::server::{AppConfig, app, serve};
use service::{Caller, Error, HttpClient, Shutdown, TokenKeys};
use tokio::net::TcpListener;

use super::support::{config, get_with, routes};

const CLIENT: &str = "203.0.113.9";

async fn listen(router: Router, shutdown: &Shutdown) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let serving = serve(listener, router, shutdown.token(), Duration::from_secs(5));
    shutdown.spawn("server", async move { serving.await.unwrap() });
    url
}

/// Calls a service through a proxy whose caller is at [`CLIENT`], and returns the address that the service sees.
async fn seen_behind(front: AppConfig) -> String {
    let shutdown = Shutdown::new();
    let behind = HttpClient::new("things", &listen(app(routes(), config()), &shutdown).await).unwrap();
    let forward = async move |caller: Caller| -> Result<Json<Value>, Error> {
        let caller = Caller { address: CLIENT.parse::<IpAddr>().ok(), ..caller };
        behind.request(Method::GET, &caller, "/who").send().await.map(Json)
    };
    let front = listen(app(Router::new().route("/ask", get(forward)), front), &shutdown).await;
    let client_of_front = HttpClient::new("front", &front).unwrap();
    let who: Value =
        client_of_front.request(Method::GET, &Caller::anonymous(CorrelationId::new()), "/ask").send().await.unwrap();
    who["address"].as_str().unwrap().to_owned()
}

#[tokio::test]
async fn a_signed_address_is_accepted_without_trusted_proxies() {
    assert_eq!(seen_behind(config()).await, CLIENT);
}

#[tokio::test]
async fn an_address_signed_with_another_secret_is_ignored() {
    let strange = TokenKeys::new("some other secret, also of 32 bytes or more", None).unwrap();
    assert_eq!(seen_behind(AppConfig::new("front", strange)).await, "127.0.0.1");
}

#[tokio::test]
async fn a_forged_address_header_is_ignored() {
    let plain = get_with("/who", &[]).await.json["address"].clone();
    for headers in [[("x-forwarded-for", CLIENT)], [("x-prost-client", "203.0.113.9 1 00")]] {
        assert_eq!(get_with("/who", &headers).await.json["address"], plain);
    }
}
