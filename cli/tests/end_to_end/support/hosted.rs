//! A shopper on the page of the test provider or an app. Every step is retried, so it also works while services are down.

use std::time::Duration;

use serde_json::{Value, json};
use testkit::eventually;
use tokio::time::{sleep, timeout};
use tokio_postgres::NoTls;
use uuid::Uuid;

use super::client::http_without_redirects;
use super::{Client, Shop};

/// Longer than any outage of a chaos run.
const LIMIT: Duration = Duration::from_secs(600);
/// Timeout of one attempt; a half-open connection never responds.
const ATTEMPT: Duration = Duration::from_secs(20);
const RETRY_DELAY: Duration = Duration::from_millis(100);

/// Brings both deadlines of an order forward. Whichever service notices first ends the wait.
const EXPIRE: [&str; 2] = [
    "UPDATE orders.saga_states SET expires_at = now() WHERE order_id = $1 AND status = 'INVENTORY_RESERVED'",
    "UPDATE payments.payments SET due_at = now() - interval '1 hour', next_attempt_at = now()
     WHERE order_id = $1 AND status = 'pending' AND lease IS NULL",
];

/// The addresses that a visit needs.
#[derive(Clone)]
pub struct Pages {
    pub gateway: String,
    database: String,
    http: reqwest::Client,
}

/// An order whose payment page is open.
pub struct Visit {
    pages: Pages,
    shopper: Client,
    pub order: String,
    url: String,
}

impl Pages {
    pub fn of(shop: &Shop) -> Pages {
        Pages::at(shop.url("gateway"), shop.database.owner_url().to_owned())
    }

    /// Takes the gateway's URL and the owner's login to the database.
    pub fn at(gateway: String, database: String) -> Pages {
        Pages { gateway, database, http: http_without_redirects() }
    }

    /// Waits for the order's payment page and opens it. Returns `None` if the order fails first.
    pub async fn open(&self, shopper: &Client, order: &str) -> Option<Visit> {
        let path = persist(|| async {
            let query = "query($id: ID!) { order(id: $id) { status paymentUrl } }";
            let data = shopper.try_graphql(query, json!({"id": order})).await?;
            match (data["order"]["paymentUrl"].as_str(), data["order"]["status"].as_str()) {
                (Some(path), _) => Ok(Some(path.to_owned())),
                (None, Some("FAILED" | "COMPENSATED")) => Ok(None),
                (None, _) => Err(format!("no payment page: {data}")),
            }
        })
        .await?;
        assert!(path.starts_with("/test-payments/") || path.starts_with("http://127.0.0.1:"), "{path}");
        let url = if path.starts_with('/') { format!("{}{path}", self.gateway) } else { path };
        persist(|| async {
            let response = self.http.get(&url).send().await.and_then(reqwest::Response::error_for_status);
            response.map(drop).map_err(|error| error.to_string())
        })
        .await;
        Some(Visit { pages: self.clone(), shopper: shopper.clone(), order: order.to_owned(), url })
    }

    /// Lets an order's deadline pass.
    pub async fn expire(&self, order: Uuid) {
        persist(|| async {
            let connected = tokio_postgres::connect(&self.database, NoTls).await;
            let (owner, connection) = connected.map_err(|error| error.to_string())?;
            tokio::spawn(connection);
            for sql in EXPIRE {
                owner.execute(sql, &[&order]).await.map_err(|error| format!("{error:?}"))?;
            }
            Ok(())
        })
        .await;
    }
}

impl Visit {
    /// Submits the page's form, until the shop redirects. An expired page takes no money.
    pub async fn pay(&self) {
        persist(|| async {
            let request = self.pages.http.post(&self.url).form(&[("outcome", "pay")]);
            let response = request.send().await.map_err(|error| error.to_string())?;
            let is_done = response.status().is_redirection();
            if is_done { Ok(()) } else { Err(format!("the payment page responded with {}", response.status())) }
        })
        .await;
    }

    /// Returns to the shop, which reads the payment at the provider.
    pub async fn come_back(&self) {
        let check = "mutation($id: ID!) { checkPayment(input: {orderId: $id}) { userErrors { code } } }";
        self.send(check).await;
    }

    /// Cancels the order. Returns false if it had already failed.
    pub async fn cancel(&self) -> bool {
        let cancel = "mutation($id: ID!) { cancelOrder(input: {id: $id}) { order { status } } }";
        self.send(cancel).await["cancelOrder"]["order"].is_object()
    }

    /// Leaves the page, and lets the deadline pass.
    pub async fn abandon(&self) {
        self.pages.expire(self.order.parse().expect("an id")).await;
    }

    async fn send(&self, mutation: &str) -> Value {
        persist(|| self.shopper.try_graphql(mutation, json!({"id": self.order}))).await
    }
}

/// Repeats a step until it succeeds.
pub async fn persist<T, F: Future<Output = Result<T, String>>>(step: impl Fn() -> F) -> T {
    eventually(LIMIT, || {
        let attempt = timeout(ATTEMPT, step());
        async move {
            let result = attempt.await.unwrap_or_else(|_| Err("no response".to_owned()));
            if result.is_err() {
                sleep(RETRY_DELAY).await;
            }
            result
        }
    })
    .await
}
