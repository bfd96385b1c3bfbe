//! Test client for GraphQL over HTTP and WebSocket.

use std::time::Duration;

use domain::UserId;
use futures_util::{SinkExt, StreamExt};
use serde_json::{Value, json};
use service::{Claims, Role, TokenKeys};
use testkit::eventually;
use tokio_tungstenite::connect_async;
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::tungstenite::client::IntoClientRequest;
use uuid::Uuid;

use super::shop::JWT_SECRET;

/// Returns an HTTP client. Installs the process's TLS provider first, which reqwest needs even for plain HTTP.
pub fn http() -> reqwest::Client {
    builder().build().expect("an HTTP client")
}

/// Returns an HTTP client for a payment page, whose redirect to `SHOP_URL` must not be followed.
pub fn http_without_redirects() -> reqwest::Client {
    builder().redirect(reqwest::redirect::Policy::none()).build().expect("an HTTP client")
}

fn builder() -> reqwest::ClientBuilder {
    service::client::install_tls();
    // Test shops speak plain HTTP, and reading the system's root certificates is slow.
    reqwest::Client::builder().tls_certs_only([])
}

/// A GraphQL client with an optional token.
#[derive(Clone)]
pub struct Client {
    gateway: String,
    http: reqwest::Client,
    token: Option<String>,
    headers: reqwest::header::HeaderMap,
}

impl Client {
    pub fn new(gateway: String) -> Client {
        Client { gateway, http: http(), token: None, headers: reqwest::header::HeaderMap::new() }
    }

    /// Returns a client with a valid token for an unregistered user. Orders and carts only need the user id.
    pub fn signed_in(&self, role: Role) -> Client {
        self.signed_in_as(UserId::new(), role)
    }

    pub fn signed_in_as(&self, id: UserId, role: Role) -> Client {
        let keys = TokenKeys::new(JWT_SECRET, None).expect("a valid secret");
        let token = keys.sign(&Claims::new(id, format!("{id}@example.com"), id.to_string(), role)).expect("sign");
        Client { token: Some(token.reveal().to_owned()), ..self.clone() }
    }

    /// Returns a client with the token of an API key that has these permissions.
    pub fn with_scopes(&self, scopes: &[service::Permission]) -> Client {
        let keys = TokenKeys::new(JWT_SECRET, None).expect("a valid secret");
        let (scopes, claims) = (scopes.iter().copied().collect(), Claims::new(UserId::new(), "", "key", Role::User));
        self.with_token(keys.sign(&Claims { scopes, api_key: true, ..claims }).expect("sign").reveal())
    }

    pub fn with_token(&self, token: &str) -> Client {
        Client { token: Some(token.to_owned()), ..self.clone() }
    }

    pub fn without_token(&self) -> Client {
        Client { token: None, ..self.clone() }
    }

    /// Returns a client that sends this header with each GraphQL request.
    pub fn with_header(&self, name: &'static str, value: &str) -> Client {
        let mut client = self.clone();
        client.headers.insert(name, value.parse().expect("a header value"));
        client
    }

    /// Starts a session as a new guest with this email address.
    pub async fn as_guest(&self, email: &str) -> Client {
        let start = "mutation($email: String!) { continueAsGuest(input: {email: $email}) { token } }";
        let data = self.graphql(start, json!({"email": email})).await;
        self.with_token(data["continueAsGuest"]["token"].as_str().unwrap_or_else(|| panic!("{data}")))
    }

    /// Requests a file of the books, such as `orders.csv?from=…`.
    pub async fn book_file(&self, file: &str) -> reqwest::Response {
        // A process that started before cart responds with 503 until it has loaded the shop settings.
        eventually(Duration::from_secs(30), || async {
            let response = self.download(&format!("/downloads/books/{file}")).await;
            if response.status() == 503 { Err(format!("{file} is unavailable")) } else { Ok(response) }
        })
        .await
    }

    /// Requests a path of the gateway.
    pub async fn download(&self, path: &str) -> reqwest::Response {
        self.request_to(reqwest::Method::GET, path).send().await.expect("a response")
    }

    /// Starts a request for a path of the gateway.
    pub fn request_to(&self, method: reqwest::Method, path: &str) -> reqwest::RequestBuilder {
        let request = self.http.request(method, format!("{}{path}", self.gateway));
        match &self.token {
            Some(token) => request.bearer_auth(token),
            None => request,
        }
    }

    /// Starts the upload of a variant's file, and returns its path.
    pub async fn create_file_upload(&self, variant: &str, name: &str, size_bytes: usize) -> String {
        let create = "mutation($input: CreateFileUploadInput!) { createFileUpload(input: $input) { upload { url } userErrors { message } } }";
        let data =
            self.graphql(create, json!({"input": {"productId": variant, "name": name, "sizeBytes": size_bytes}})).await;
        data["createFileUpload"]["upload"]["url"].as_str().unwrap_or_else(|| panic!("{data}")).to_owned()
    }

    /// Gives a variant a file, and returns the file's id.
    pub async fn attach_file(&self, variant: &str, name: &str, bytes: &[u8]) -> String {
        let path = self.create_file_upload(variant, name, bytes.len()).await;
        let response = self.request_to(reqwest::Method::PUT, &path).body(bytes.to_vec()).send().await;
        let upload: Value = response.expect("a response").json().await.expect("JSON");
        upload["file_id"].as_str().unwrap_or_else(|| panic!("{upload}")).to_owned()
    }

    /// Sends a document; `Err` for transport failures and top-level errors.
    pub async fn try_graphql(&self, query: &str, variables: Value) -> Result<Value, String> {
        let mut request =
            self.http.post(format!("{}/graphql", self.gateway)).json(&json!({"query": query, "variables": variables}));
        if let Some(token) = &self.token {
            request = request.bearer_auth(token);
        }
        let response = request.headers(self.headers.clone()).send().await.map_err(|error| error.to_string())?;
        let body: Value = response.json().await.map_err(|error| error.to_string())?;
        match (body.get("errors"), body.get("data")) {
            (Some(errors), _) => Err(errors.to_string()),
            (None, Some(data)) => Ok(data.clone()),
            // Refused before execution, for example with 503 while staff tokens cannot be checked.
            (None, None) => Err(body.to_string()),
        }
    }

    /// Sends a document that has to succeed.
    pub async fn graphql(&self, query: &str, variables: Value) -> Value {
        self.try_graphql(query, variables).await.unwrap_or_else(|error| panic!("{query}: {error}"))
    }

    /// Makes a product (needs an admin) and returns its id.
    pub async fn create_product(&self, name: &str, price: &str, stock: u32) -> String {
        let data = self
            .graphql(
                "mutation($input: CreateProductInput!) { createProduct(input: $input) { product { id } userErrors { code message } } }",
                json!({"input": {"name": name, "sku": format!("T-{}", Uuid::new_v4().simple()), "stockQuantity": stock,
                                 "price": {"amount": price, "currencyCode": "EUR"}}}),
            )
            .await;
        data["createProduct"]["product"]["id"].as_str().unwrap_or_else(|| panic!("{data}")).to_owned()
    }

    /// A new cart with one line; returns its id.
    pub async fn cart_with(&self, product: &str, quantity: u32) -> String {
        self.add(None, product, quantity).await
    }

    /// Adds a line to a cart, or to a new one.
    pub async fn add(&self, cart: Option<&str>, product: &str, quantity: u32) -> String {
        let data = self
            .graphql(
                "mutation($input: AddToCartInput!) { addToCart(input: $input) { cart { id } userErrors { code message } } }",
                json!({"input": {"cartId": cart, "productId": product, "quantity": quantity}}),
            )
            .await;
        data["addToCart"]["cart"]["id"].as_str().unwrap_or_else(|| panic!("{data}")).to_owned()
    }

    /// Checks out and returns the payload, including any user errors.
    pub async fn try_checkout(&self, cart: &str, method: &str, key: Option<&str>) -> Result<Value, String> {
        let data = self
            .try_graphql(
                "mutation($input: CheckoutInput!) { checkout(input: $input) {
                    order { id status correlationId total { amount } } userErrors { code field message } } }",
                json!({"input": {"cartId": cart, "paymentMethod": method, "idempotencyKey": key,
                    "shippingAddress": {"fullName": "Ada Lovelace", "line1": "1 Analytical Way", "city": "London",
                                        "postalCode": "N1 9GU", "countryCode": "GB"}}}),
            )
            .await?;
        Ok(data["checkout"].clone())
    }

    /// Checks out, and returns the order's id.
    pub async fn checkout(&self, cart: &str, method: &str) -> String {
        let payload = self.try_checkout(cart, method, None).await.expect("checkout");
        payload["order"]["id"].as_str().unwrap_or_else(|| panic!("{payload}")).to_owned()
    }

    /// Fetches an order with all its details.
    pub async fn order(&self, id: &str) -> Value {
        let data = self
            .graphql(
                "query($id: ID!) { order(id: $id) { id status failureCode failureReason total { amount }
                    items { quantity unitPrice { amount } lineTotal { amount } product { id } }
                    timeline { event service at detail } } }",
                json!({"id": id}),
            )
            .await;
        data["order"].clone()
    }

    /// Waits until an order is in one of these states, and returns it.
    pub async fn order_in(&self, id: &str, states: &[&str], limit: Duration) -> Value {
        eventually(limit, || async {
            let data = self.try_graphql("query($id: ID!) { order(id: $id) { status } }", json!({"id": id})).await?;
            let status = data["order"]["status"].as_str().unwrap_or("(none)");
            if states.contains(&status) { Ok(()) } else { Err(format!("order {id} is {status}")) }
        })
        .await;
        self.order(id).await
    }

    /// Returns a client with the same token for another gateway.
    pub fn at(&self, gateway: String) -> Client {
        Client { gateway, ..self.clone() }
    }

    /// Subscribes to an order until the subscription ends. Calls `on_status` with each status as it arrives, and
    /// returns them all.
    pub async fn watch(&self, order: &str, on_status: impl Fn(&str)) -> Vec<String> {
        let mut states = Vec::new();
        let watching = self.try_watch(order, |status| {
            on_status(status);
            states.push(status.to_owned());
        });
        watching.await.unwrap_or_else(|error| panic!("watching {order}: {error}"));
        states
    }

    /// Like `watch`, but returns `Err` if the subscription is interrupted.
    pub async fn try_watch(&self, order: &str, mut on_status: impl FnMut(&str)) -> Result<(), String> {
        let url = format!("{}/graphql", self.gateway.replacen("http", "ws", 1));
        let mut request = url.into_client_request().expect("a WebSocket URL");
        request.headers_mut().insert("sec-websocket-protocol", "graphql-transport-ws".parse().expect("a header"));
        let (mut socket, _) = connect_async(request).await.map_err(|error| error.to_string())?;
        let token = self.token.as_deref().unwrap_or_default();
        let init = json!({"type": "connection_init", "payload": {"authorization": format!("Bearer {token}")}});
        let query = "subscription($id: ID!) { orderStatus(orderId: $id) { id status } }";
        let subscribe =
            json!({"id": "1", "type": "subscribe", "payload": {"query": query, "variables": {"id": order}}});
        let mut outgoing = Some(init);
        loop {
            if let Some(message) = outgoing.take() {
                socket.send(Message::text(message.to_string())).await.map_err(|error| error.to_string())?;
            }
            let text = match socket.next().await {
                Some(Ok(Message::Text(text))) => text,
                Some(Ok(Message::Ping(_) | Message::Pong(_))) => continue,
                other => return Err(format!("the socket ended: {other:?}")),
            };
            let message: Value = serde_json::from_str(&text).expect("JSON");
            let status = message["payload"]["data"]["orderStatus"]["status"].as_str();
            match (message["type"].as_str(), status) {
                (Some("connection_ack"), _) => outgoing = Some(subscribe.clone()),
                (Some("next"), Some(status)) => on_status(status),
                (Some("ping"), _) => outgoing = Some(json!({"type": "pong"})),
                (Some("complete"), _) => return Ok(()),
                _ => return Err(format!("unexpected: {message}")),
            }
        }
    }
}
