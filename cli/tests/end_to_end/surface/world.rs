//! Test environment: a running shop with user accounts.

use std::collections::BTreeMap;
use std::fs::File;

use domain::UserId;
use reqwest::{Method, RequestBuilder};
use serde_json::json;
use service::{Claims, Role, TokenKeys};
use testkit::connect;
use tokio_postgres::{Client, Statement};

use super::state;
use super::{Response, fixtures::PASSWORD};
use crate::support::Shop;
use crate::support::client::http;
use crate::support::shop::JWT_SECRET;

/// A shop, owner connections to its databases, and an HTTP client.
pub struct World {
    pub shop: Shop,
    pub database: Client,
    pub analytics: Client,
    pub fingerprints: BTreeMap<&'static str, Statement>,
    pub keys: TokenKeys,
    pub http: reqwest::Client,
}

/// A user with an account and a token.
#[derive(Debug, Clone)]
pub struct Person {
    pub id: UserId,
    pub email: String,
    pub username: String,
    pub token: String,
}

impl Person {
    /// Returns strings that other users must not see.
    pub fn markers(&self) -> Vec<String> {
        vec![self.id.to_string(), self.email.clone(), self.username.clone()]
    }
}

impl World {
    pub async fn open() -> World {
        World::with(&[], None).await
    }

    /// Starts a shop with extra settings.
    pub async fn with(settings: &[(&str, &str)], log: Option<File>) -> World {
        // The input tests send many unknown discount codes from one address, and create many webhooks.
        let settings = [settings, &[("CART_WRONG_CODES", "1000000"), ("WEBHOOKS_MAX", "10000")]].concat();
        World::of(Shop::with_settings(&settings, log).await).await
    }

    /// Wraps a shop that runs in one process.
    pub async fn of(shop: Shop) -> World {
        assert_eq!(shop.setting("CONSOLE_CONNECTIONS"), "off", "generated input must not reach any host");
        let database = shop.database.owner().await;
        let analytics = connect(shop.setting("ANALYTICS_DATABASE_URL")).await;
        let fingerprints = BTreeMap::from([
            ("prost", state::fingerprint(&database).await),
            ("analytics", state::fingerprint(&analytics).await),
        ]);
        let keys = TokenKeys::new(JWT_SECRET, None).expect("a valid secret");
        let world = World { shop, database, analytics, fingerprints, keys, http: http() };
        world.register_first_user().await;
        world
    }

    /// Registers the user whose hash of [`PASSWORD`] all other accounts copy, because hashing is slow.
    async fn register_first_user(&self) {
        let first = json!({"email": "first@example.com", "username": "first", "password": PASSWORD});
        let response =
            self.send(self.request("users", Method::POST, "/register").json(&first)).await.expect("register");
        assert_eq!(response.status, 201, "{}", response.text);
    }

    /// A new account with [`PASSWORD`].
    pub async fn person(&self, role: Role) -> Person {
        let id = UserId::new();
        let (email, username) = (format!("{}@example.com", id.uuid().simple()), format!("name-{}", id.uuid().simple()));
        let sql = "INSERT INTO users.users (id, email, username, password_hash, role)
                   SELECT $1, $2, $3, password_hash, $4 FROM users.users WHERE email = 'first@example.com'";
        let made =
            self.database.execute(sql, &[&id, &email, &username, &role.as_str()]).await.expect("make an account");
        assert_eq!(made, 1);
        let claims = Claims::new(id, email.as_str(), username.as_str(), role);
        let token = self.keys.sign(&claims).expect("sign").reveal().to_owned();
        Person { id, email, username, token }
    }

    /// A request to a service, not sent yet.
    pub fn request(&self, service: &str, method: Method, uri: &str) -> RequestBuilder {
        self.http.request(method, format!("{}{uri}", self.shop.url(service)))
    }

    /// Sends a request and reads the response.
    pub async fn send(&self, request: RequestBuilder) -> Result<Response, String> {
        Response::of(request.send().await.map_err(|error| format!("no response: {error:?}"))?).await
    }

    /// Sends a request that must succeed.
    pub async fn succeed(&self, request: RequestBuilder) -> Response {
        let response = self.send(request).await.expect("a response");
        assert!(response.status < 300, "{} {}", response.status, response.text);
        response
    }
}
