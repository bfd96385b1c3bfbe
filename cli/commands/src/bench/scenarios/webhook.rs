//! `checkout-webhook` scenario: `checkout` without a webhook, and then with one on `order.confirmed`.

use std::collections::HashSet;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::body::Bytes;
use axum::extract::State;
use axum::http::{HeaderMap, HeaderValue};
use axum::routing::post;
use tokio::net::TcpListener;
use tokio::sync::watch;
use tokio::task::JoinSet;

use super::journeys;
use super::outcome::{Outcome, setup_failed};
use crate::bench::fixture::Fixture;
use crate::bench::rules::Merchant;
use crate::bench::shop::Shop;
use crate::error::{Error, Result};

/// How long the last deliveries may take after the run. A worker that falls behind fails the run.
const CATCH_UP: Duration = Duration::from_secs(5);

/// The ids of the messages that have arrived.
type Received = Arc<watch::Sender<HashSet<HeaderValue>>>;

/// Runs both closed loops with `clients` shoppers.
pub async fn run(shop: &Shop, market: &Arc<Fixture>, clients: u32, length: Duration) -> Result<Outcome> {
    let reference = journeys::checkout(shop, market, clients, length).await?;

    let listener = TcpListener::bind("127.0.0.1:0").await.map_err(Error::system("starting the webhook receiver"))?;
    let address = listener.local_addr().map_err(Error::system("starting the webhook receiver"))?;
    let received = Received::default();
    let router = Router::new().route("/", post(receive)).with_state(received.clone());
    // Dropping the set stops the receiver.
    let mut receiver = JoinSet::new();
    receiver.spawn(axum::serve(listener, router).into_future());

    let mut merchant = Merchant::enter(shop).await.map_err(setup_failed)?;
    let webhook = merchant.create_webhook(&format!("http://{address}/")).await.map_err(setup_failed)?;
    shop.rest().await;
    let mut outcome = journeys::checkout(shop, market, clients, length).await?;

    let (expected, mut arrivals) = (outcome.turns, received.subscribe());
    let is_in_time = tokio::time::timeout(CATCH_UP, arrivals.wait_for(|ids| ids.len() >= expected)).await.is_ok();
    let announced = received.borrow().len();
    if !is_in_time || announced != expected {
        outcome.failures.push(format!("{expected} purchases, but {announced} were announced"));
    }

    let mut merchant = Merchant::enter(shop).await.map_err(setup_failed)?;
    merchant.delete_webhook(&webhook).await.map_err(setup_failed)?;
    Ok(outcome.compared_with(reference))
}

/// Reads the body, so that the connection can be reused.
async fn receive(State(received): State<Received>, headers: HeaderMap, _body: Bytes) {
    received.send_modify(|ids| ids.extend(headers.get("webhook-id").cloned()));
}
