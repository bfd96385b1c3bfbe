//! Test harness: a gateway over the fake services, and helpers for sending requests to it.

use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::body::Body;
use axum::http::header::{ACCEPT, AUTHORIZATION, CONTENT_TYPE};
use axum::http::{HeaderMap, Request, StatusCode};
use futures_util::{StreamExt, stream};
use gateway::{Clients, Gateway, GatewayConfig, Operated, TapSource, WebFile, WebFiles};
use http_body_util::BodyExt;
use messaging::Tapped;
use serde_json::{Value, json};
use service::server::{AppConfig, app};
use service::{Api, Shutdown, TokenKeys};
use tokio::sync::{Mutex as AsyncMutex, mpsc};
use tower::ServiceExt;

use crate::gateway::api_keys::FakeKeys;
use crate::gateway::shop::Shop;

#[derive(rust_embed::RustEmbed)]
#[folder = "../web/dist"]
#[allow_missing = true]
pub struct Dist;

pub fn keys() -> TokenKeys {
    TokenKeys::new("a secret of the tests, 32 bytes or more", None).unwrap()
}

/// A gateway over a shop, with a tap that the test feeds.
pub struct Running {
    pub shop: Arc<Shop>,
    pub api_keys: Arc<FakeKeys>,
    pub router: Router,
    pub shutdown: Shutdown,
    /// Feeds events to the tap.
    pub events: mpsc::UnboundedSender<Tapped>,
    /// Reports the gateway's use of the tap.
    pub tap: mpsc::UnboundedReceiver<TapIs>,
}

impl Running {
    pub fn new() -> Running {
        Running::with(|_| {})
    }

    pub fn with(change: impl FnOnce(&mut GatewayConfig)) -> Running {
        Running::with_fakes(change, |fakes, _| fakes)
    }

    /// Starts a gateway with further fake services.
    pub fn with_fakes(change: impl FnOnce(&mut GatewayConfig), add: impl FnOnce(Api, Arc<Shop>) -> Api) -> Running {
        let shop = Shop::new();
        let api_keys = Arc::new(FakeKeys::default());
        // Operations without a fake are tested against the real services.
        let fakes = Api::default()
            .with::<dyn users_client::UsersApi>(shop.clone())
            .with::<dyn users_client::joins::GuestJoinsApi>(shop.clone())
            .with::<dyn users_client::totp::TotpApi>(shop.clone())
            .with::<dyn users_client::api_keys::ApiKeysApi>(api_keys.clone())
            .with::<dyn products_client::ProductsApi>(shop.clone())
            .with::<dyn products_client::stockroom::StockroomApi>(shop.clone())
            .with::<dyn products_client::sync::ProductSyncApi>(Arc::new(crate::gateway::sync::EverySku))
            .with::<dyn cart_client::zones::ZonesApi>(shop.clone())
            .with::<dyn cart_client::CartApi>(shop.clone())
            .with::<dyn orders_client::OrdersApi>(shop.clone())
            .with::<dyn payments_client::PaymentsApi>(shop.clone())
            .with::<dyn analytics_client::AnalyticsApi>(shop.clone())
            .with::<dyn admin_api::AdminApi>(shop.clone());
        let fakes = add(fakes, shop.clone());
        let clients = Clients {
            users: fakes.client(),
            products: fakes.client(),
            cart: fakes.client(),
            settings: fakes.client(),
            orders: fakes.client(),
            payments: fakes.client(),
            apps: fakes.client(),
            analytics: fakes.client(),
            webhooks: fakes.client(),
            operations: vec![Operated { service: "orders", api: fakes.client() }],
        };
        let web = WebFiles(|path| {
            Dist::get(path).map(|file| WebFile { hash: file.metadata.sha256_hash(), bytes: file.data })
        });
        let mut config = GatewayConfig { tap_linger: Duration::from_millis(20), web, ..GatewayConfig::new(keys()) };
        config.shop.set(shop_settings::Shop::default());
        change(&mut config);
        let (events, tapped) = mpsc::unbounded_channel();
        let (tap_is, tap) = mpsc::unbounded_channel();
        let shutdown = Shutdown::new();
        let gateway = Gateway::new(clients, source(tapped, tap_is), config, shutdown.clone());
        // A test may come from any address.
        let trusted_proxies = "127.0.0.1".parse().unwrap();
        let config = AppConfig { trusted_proxies, ..AppConfig::new("gateway", keys()) };
        let router = app(gateway::router(gateway), config);
        Running { shop, api_keys, router, shutdown, events, tap }
    }

    pub async fn send(&self, request: Request<Body>) -> (StatusCode, HeaderMap, String) {
        let response = self.router.clone().oneshot(request).await.unwrap();
        let (parts, body) = response.into_parts();
        let body = body.collect().await.unwrap().to_bytes();
        (parts.status, parts.headers, String::from_utf8(body.to_vec()).unwrap())
    }

    pub async fn get(&self, path: &str) -> (StatusCode, HeaderMap, String) {
        self.send(Request::get(path).body(Body::empty()).unwrap()).await
    }

    /// Posts a document, as an anonymous caller or with a token.
    pub async fn post(&self, query: &str, token: Option<&str>) -> Value {
        let (status, _, body) = self.send(post(json!({"query": query}), "application/json", token)).await;
        assert_eq!(status, StatusCode::OK, "{body}");
        serde_json::from_str(&body).unwrap()
    }
}

pub fn post(body: Value, accept: &str, token: Option<&str>) -> Request<Body> {
    let request = Request::post("/graphql").header(CONTENT_TYPE, "application/json").header(ACCEPT, accept);
    let request = match token {
        Some(token) => request.header(AUTHORIZATION, format!("Bearer {token}")),
        None => request,
    };
    request.body(body.to_string().into()).unwrap()
}

/// What the gateway did with its tap.
#[derive(Debug, PartialEq, Eq)]
pub enum TapIs {
    Open,
    Closed,
}

struct Open(mpsc::UnboundedSender<TapIs>);

impl Drop for Open {
    fn drop(&mut self) {
        // At the end of a test nobody listens any more.
        self.0.send(TapIs::Closed).unwrap_or_default();
    }
}

/// Like a real tap, each opening begins with a gap.
fn source(tapped: mpsc::UnboundedReceiver<Tapped>, tap: mpsc::UnboundedSender<TapIs>) -> TapSource {
    let tapped = Arc::new(AsyncMutex::new(tapped));
    Arc::new(move || {
        tap.send(TapIs::Open).unwrap();
        let state = (tapped.clone(), Open(tap.clone()));
        let events = stream::unfold(state, async |(tapped, open)| {
            let event = tapped.lock().await.recv().await?;
            Some((event, (tapped, open)))
        });
        stream::once(async { Tapped::Gap }).chain(events).boxed()
    })
}
