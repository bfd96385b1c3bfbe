//! The gateway: one GraphQL API for all services, which it calls only through their clients. It makes no business
//! decisions, and each service verifies the forwarded caller itself.
//!
//! This crate has HTTP, WebSockets and the limits. [`router`] returns the routes. The fields are in
//! `gateway-shop` and `gateway-admin`, their roots in `gateway-schema`, and the pages in `gateway-site`.

#![expect(clippy::disallowed_macros, reason = "implements async-graphql's extensions")]

mod document;
mod execution;
mod http;
mod key_exchange;
mod mcp;
mod persisted;
mod response_cache;
mod routes;
mod spans;
mod storefront;
mod storefront_schema;
mod websocket;

use std::sync::Arc;
use std::time::Duration;

use admin_api::problems::ShopHealth;
use axum::Router;
use axum::http::header::{CONTENT_TYPE, HeaderValue};
use axum::middleware::{from_fn_with_state, map_request_with_state};
use axum::routing::{get, post};
pub use gateway_admin::settings::demo::poison_over;
pub use gateway_core::clients::{Clients, Operated};
use gateway_core::gate::Gate;
use gateway_core::live::LiveOrders;
pub use gateway_core::live::{TapSource, tap_source};
pub use gateway_core::meter::{MAX_COMPLEXITY, ResponseLimits};
use gateway_core::visitors::Visitors;
pub use gateway_schema::sdl;
use gateway_shop::payment_offer::OfferCache;
pub use gateway_shop::settings::demo::{Demo, DemoLogin, SendPoison};
use gateway_site::PageCache;
pub use gateway_site::{WebFile, WebFiles};
use service::{ConcurrencyLimiter, Shutdown, TokenKeys};
use shop_settings::OptionalShop;
pub use storefront_schema::storefront_sdl;
use tokio::sync::Semaphore;

pub use crate::document::{DocumentLimits, Documents};
use crate::execution::Executor;
use crate::key_exchange::{KeyExchange, accept_keys};
use crate::persisted::PersistedQueries;
use crate::response_cache::ResponseCache;
pub use crate::websocket::WebSocketLimits;

/// The service's name in logs, metrics and configuration.
pub const SERVICE: &str = "gateway";

/// The gateway's configuration.
#[derive(Clone)]
pub struct GatewayConfig {
    /// The shop settings.
    pub shop: OptionalShop,
    /// Verifies tokens that come over WebSockets.
    pub keys: TokenKeys,
    /// Origins other than the gateway's own that may open WebSockets (`CORS_ALLOWED_ORIGINS`).
    pub allowed_origins: Vec<HeaderValue>,
    /// Limits on GraphQL documents.
    pub document: DocumentLimits,
    /// Maximum estimated cost of an operation, checked before it runs. Each field costs 1, multiplied by `first` in a
    /// connection and by the typical length in other lists.
    pub max_complexity: usize,
    /// Limits on a response, checked while it is built.
    pub response: ResponseLimits,
    /// Limits on WebSockets.
    pub websocket: WebSocketLimits,
    /// The demo features; `None` unless the shop has demo data.
    pub demo: Option<Arc<Demo>>,
    /// Maximum age of an entry in the response cache; 1 second by default.
    pub response_cache_max_age: Duration,
    /// How long the order event tap stays open after the last subscription ends; 30 seconds by default.
    pub tap_linger: Duration,
    /// The storefront's public URL (`SHOP_URL`). Without it, absolute URLs use the request's `Host`.
    pub shop_url: Option<String>,
    /// The gateway's public URL (`BACKEND_URL`), if it is not the storefront's.
    pub backend_url: Option<String>,
    /// The built web app; none by default.
    pub web: WebFiles,
    /// The shop's problems, which a `Monitor` keeps up to date.
    pub health: ShopHealth,
}

impl GatewayConfig {
    /// Returns the default configuration: standard limits, and no additional origins.
    pub fn new(keys: TokenKeys) -> Self {
        Self {
            shop: OptionalShop::default(),
            keys,
            allowed_origins: Vec::new(),
            document: DocumentLimits::default(),
            max_complexity: MAX_COMPLEXITY,
            response: ResponseLimits::default(),
            websocket: WebSocketLimits::default(),
            demo: None,
            response_cache_max_age: response_cache::MAX_AGE,
            tap_linger: Duration::from_secs(30),
            shop_url: None,
            backend_url: None,
            web: WebFiles(|_| None),
            health: ShopHealth::default(),
        }
    }
}

/// The gateway's shared state: schema, service clients, caches and subscriptions.
pub struct Gateway {
    clients: Arc<Clients>,
    config: GatewayConfig,
    key_exchange: KeyExchange,
    executor: Executor,
    documents: Documents,
    persisted: PersistedQueries,
    response_cache: ResponseCache,
    live: LiveOrders,
    gate: Gate,
    visitors: Arc<Visitors>,
    payment_offer: Arc<OfferCache>,
    pages: Arc<PageCache>,
    book_downloads: Arc<Semaphore>,
    file_downloads: ConcurrencyLimiter,
    websockets: ConcurrencyLimiter,
    shutdown: Shutdown,
}

impl Gateway {
    /// Creates a gateway. `tap` is opened while any order has a subscriber. Subscriptions and WebSockets end on
    /// `shutdown`.
    pub fn new(clients: Clients, tap: TapSource, config: GatewayConfig, shutdown: Shutdown) -> Arc<Gateway> {
        Arc::new(Gateway {
            key_exchange: KeyExchange::new(clients.users.clone(), config.keys.clone()),
            gate: Gate { shop: config.shop.clone(), settings: clients.settings.clone(), keys: config.keys.clone() },
            visitors: Visitors::start(clients.analytics.clone(), config.keys.clone(), &shutdown),
            payment_offer: Arc::default(),
            pages: Arc::new(PageCache::new(config.response_cache_max_age)),
            clients: Arc::new(clients),
            executor: Executor::new(&config),
            persisted: PersistedQueries::default(),
            documents: Documents::new(config.document.clone()),
            response_cache: ResponseCache::new(config.response_cache_max_age),
            live: LiveOrders::new(tap, config.tap_linger, shutdown.clone()),
            book_downloads: Arc::new(Semaphore::new(routes::books::MAX_DOWNLOADS)),
            file_downloads: ConcurrencyLimiter::new(routes::files::MAX_DOWNLOADS),
            websockets: ConcurrencyLimiter::new(config.websocket.max_connections),
            config,
            shutdown,
        })
    }
}

/// Returns the gateway's routes. The caller must wrap them in [`service::server::app`] and add the routes that all
/// services share.
pub fn router(gateway: Arc<Gateway>) -> Router {
    let sdl = sdl();
    let [storefront_schema, schema] = [storefront_sdl(&sdl), sdl]
        .map(|text| ([(CONTENT_TYPE, "text/plain; charset=utf-8")], axum::body::Bytes::from(text)));
    let events = async || ([(CONTENT_TYPE, "application/json")], asyncapi::DOCUMENT);
    Router::new()
        .route("/graphql", get(http::get).post(http::post))
        .route("/mcp", post(mcp::post))
        .route("/schema.graphql", get(schema))
        .route("/storefront.graphql", get(storefront_schema))
        .route("/asyncapi.json", get(events))
        .merge(routes::router())
        .with_state(gateway.clone())
        .merge(gateway_site::router(storefront::site(gateway.clone())))
        .layer(from_fn_with_state(gateway.clone(), accept_keys))
        .layer(map_request_with_state(gateway, routes::health::observe_proxy))
}
