//! A real gateway whose services never respond, so an operation that needs one keeps running.

use std::net::TcpListener;
use std::sync::{Arc, LazyLock};

use axum::Router;
use domain::UserId;
use futures_util::{StreamExt, stream};
use gateway::{Clients, Gateway, GatewayConfig};
use service::server::{AppConfig, app};
use service::{Claims, Client, HttpClient, Role, Shutdown, TokenKeys};
use tokio::runtime::{Builder, Runtime};

pub struct Shop {
    pub runtime: Runtime,
    pub router: Router,
    /// A valid `Authorization` header of a shopper.
    pub authorization: String,
    /// The address of every service. It accepts no connection.
    _services: TcpListener,
}

pub static SHOP: LazyLock<Shop> = LazyLock::new(|| {
    let runtime = Builder::new_current_thread().enable_all().build().expect("a runtime");
    let _entered = runtime.enter();
    let services = TcpListener::bind("127.0.0.1:0").expect("a free port");
    let url = format!("http://{}", services.local_addr().expect("an address"));
    let client = Client::Http(HttpClient::new("every", &url).expect("a URL"));
    let clients = Clients {
        users: client.clone().into(),
        products: client.clone().into(),
        cart: client.clone().into(),
        settings: client.clone().into(),
        orders: client.clone().into(),
        payments: client.clone().into(),
        apps: client.clone().into(),
        analytics: client.clone().into(),
        webhooks: client.into(),
        operations: Vec::new(),
    };
    let keys = TokenKeys::new("a secret for fuzzing, 32 bytes or more", None).expect("long enough");
    let token = keys.sign(&Claims::new(UserId::new(), "mira@example.com", "mira", Role::User)).expect("a token");
    let tap = Arc::new(|| stream::pending().boxed());
    let config = GatewayConfig::new(keys.clone());
    // Without settings, the gateway would ask for them instead of executing an operation.
    config.shop.set(Default::default());
    let gateway = Gateway::new(clients, tap, config, Shutdown::new());
    let router = app(gateway::router(gateway), AppConfig::new("gateway", keys));
    Shop { runtime, router, authorization: format!("Bearer {}", token.reveal()), _services: services }
});
