//! Trace export: the spans that a collector receives for an order, and behaviour without a collector.

mod collector;

use std::net::TcpListener;
use std::time::{Duration, Instant};

use service::Role;
use testkit::eventually;

use self::collector::{Collector, ReceivedSpan};
use crate::operating::observability::{checkout_in_a_trace, register};
use crate::support::shop::SERVICES;
use crate::support::{Shop, Transport, client};

const SOON: Duration = Duration::from_secs(60);
const TRACE: &str = "0af7651916cd43dd8448eb211c80319c";
const UNSAMPLED: &str = "4bf92f3577b34da6a3ce929d0e0e4736";
const BROWSER: &str = "b7ad6b7169203331";

/// The spans from the last consumer back to the first event, in any deployment.
const SAGA: [(&str, &str); 12] = [
    ("prost-cart", "process OrderConfirmed"),
    ("prost-orders", "record OrderConfirmed"),
    ("prost-orders", "process PaymentProcessed"),
    ("prost-payments", "record PaymentProcessed"),
    ("prost-payments", "process PaymentRequested"),
    ("prost-orders", "record PaymentRequested"),
    ("prost-orders", "process StockReserved"),
    ("prost-products", "record StockReserved"),
    ("prost-products", "process OrderPlaced"),
    ("prost-orders", "record OrderPlaced"),
    ("prost-orders", "process CartCheckoutInitiated"),
    ("prost-cart", "record CartCheckoutInitiated"),
];

/// From the first event back to the request, in one process.
const CALLED: [(&str, &str); 4] = [
    ("prost-cart", "check out cart"),
    ("prost-orders", "place order"),
    ("prost-gateway", "mutation checkout"),
    ("prost-gateway", "POST /graphql"),
];

/// The same with services in separate processes.
const CALLED_OVER_HTTP: [(&str, &str); 8] = [
    ("prost-cart", "check out cart"),
    ("prost-cart", "POST /cart/{id}/checkout"),
    ("prost-orders", "POST cart"),
    ("prost-orders", "place order"),
    ("prost-orders", "POST /orders"),
    ("prost-gateway", "POST orders"),
    ("prost-gateway", "mutation checkout"),
    ("prost-gateway", "POST /graphql"),
];

fn settings(endpoint: &str) -> [(&str, &str); 2] {
    [("OTEL_EXPORTER_OTLP_ENDPOINT", endpoint), ("OTEL_BSP_SCHEDULE_DELAY", "100")]
}

/// Returns the span and its ancestors.
fn chain(spans: &[ReceivedSpan], last: &ReceivedSpan) -> Vec<ReceivedSpan> {
    let mut chain = vec![last.clone()];
    while let Some(cause) = spans.iter().find(|span| span.id == chain[chain.len() - 1].parent) {
        chain.push(cause.clone());
    }
    chain
}

/// Places two orders, of which only the second is sampled. Checks the spans, and stops the processes.
async fn traced_checkout(shop: &mut Shop, collector: &Collector, calls: &[(&str, &str)], processes: &[&str]) {
    let product = shop.client().signed_in(Role::Admin).create_product("Sencha", "7.00", 5).await;
    let (shopper, token) = register(shop, "ada@example.com").await;
    let mut carts = Vec::new();
    for (trace, flags) in [(UNSAMPLED, "00"), (TRACE, "01")] {
        let cart = shopper.cart_with(&product, 1).await;
        let order = checkout_in_a_trace(shop, &token, &cart, &format!("00-{trace}-{BROWSER}-{flags}")).await;
        shopper.order_in(&order, &["CONFIRMED"], SOON).await;
        carts.push(cart);
    }
    let expected = [&SAGA[..], calls].concat();
    eventually(SOON, || async {
        let spans: Vec<ReceivedSpan> = collector.spans().into_iter().filter(|span| span.trace == TRACE).collect();
        let last = spans.iter().find(|span| (span.service.as_str(), span.name.as_str()) == SAGA[0]);
        let chain = chain(&spans, last.ok_or_else(|| format!("no {SAGA:?} among {spans:?}"))?);
        let exported: Vec<(&str, &str)> = chain.iter().map(|span| (&*span.service, &*span.name)).collect();
        if exported != expected || chain[chain.len() - 1].parent != BROWSER {
            return Err(format!("{chain:#?}"));
        }
        Ok(())
    })
    .await;

    for process in processes {
        shop.stop_gracefully(process).await;
    }
    let spans = collector.spans();
    assert!(spans.iter().all(|span| span.trace != UNSAMPLED), "an unsampled trace was exported");
    let exported = format!("{spans:?}");
    for secret in ["example.com", "Lovelace", "Analytical", "N1 9GU", &token, &carts[0], &carts[1]] {
        assert!(!exported.contains(secret), "a span contains {secret}");
    }
    let of_a_message = spans.iter().find(|span| span.name == "process OrderPlaced" && span.trace == TRACE);
    let attributes = &of_a_message.expect("it is in the chain").attributes;
    assert_eq!(attributes["prost.event_type"], "OrderPlaced");
    assert!(attributes.contains_key("prost.correlation_id") && attributes.contains_key("messaging.message.id"));
    let request = spans.iter().find(|span| span.name == "POST /graphql" && span.trace == TRACE).expect("in the chain");
    assert_eq!(request.attributes["http.response.status_code"], "200");
    assert!(!spans.iter().any(|span| span.name.contains("/readyz")), "probes are not traced");
}

#[tokio::test]
async fn a_checkout_in_one_process_is_one_trace() {
    let collector = Collector::start().await;
    let mut shop = Shop::over(Transport::Postgres, &settings(&collector.endpoint), None).await;
    traced_checkout(&mut shop, &collector, &CALLED, &["all"]).await;
}

#[tokio::test]
async fn a_checkout_in_separate_processes_is_one_trace() {
    let collector = Collector::start().await;
    let mut shop = Shop::in_processes_with(Transport::Rabbit, &settings(&collector.endpoint)).await;
    traced_checkout(&mut shop, &collector, &CALLED_OVER_HTTP, &SERVICES).await;
    let spans = collector.spans();
    let recorded =
        spans.iter().find(|span| span.name == "record OrderPlaced" && span.trace == TRACE).expect("the event exists");
    let sent = spans.iter().find(|span| span.parent == recorded.id && span.name.starts_with("publish "));
    let sent = sent.expect("publishing has a span");
    assert_eq!((&*sent.service, &*sent.attributes["messaging.system"]), ("prost-orders", "rabbitmq"));
}

#[tokio::test]
async fn a_failure_marks_its_span_as_an_error() {
    let collector = Collector::start().await;
    let shop = Shop::over(Transport::Postgres, &settings(&collector.endpoint), None).await;
    let product = shop.client().signed_in(Role::Admin).create_product("Gyokuro", "30.00", 5).await;
    let owner = shop.database.owner().await;
    owner.batch_execute("ALTER TABLE payments.payments RENAME TO mislaid").await.expect("break it");
    let shopper = shop.client().signed_in(Role::User);
    let order = shopper.checkout(&shopper.cart_with(&product, 1).await, "pm_card_visa").await;
    let failed = |name: &'static str| {
        let collector = &collector;
        eventually(SOON, move || async move {
            let failed = collector.spans().into_iter().find(|span| span.name == name && span.is_error);
            failed.ok_or_else(|| format!("no {name} failed"))
        })
    };
    assert_eq!(failed("process PaymentRequested").await.attributes["error.type"], "database");
    let payments = client::http().get(format!("{}/payments?order_id={order}", shop.url("payments")));
    let keys = service::TokenKeys::new(crate::support::shop::JWT_SECRET, None).expect("a valid secret");
    let caller = service::Caller::of_service("test", &keys).expect("a token");
    let response = payments.bearer_auth(caller.token.expect("signed").reveal()).send().await.expect("a response");
    assert_eq!(response.status().as_u16(), 500);
    assert_eq!(failed("GET /payments").await.attributes["http.response.status_code"], "500");
    owner.batch_execute("ALTER TABLE payments.mislaid RENAME TO payments").await.expect("repair it");
    shopper.order_in(&order, &["CONFIRMED"], SOON).await;
}

/// Asserts that an order is confirmed and the shop stops in time, although no trace can be exported.
async fn sells_without_a_collector(endpoint: &str) {
    let timeout = ("OTEL_EXPORTER_OTLP_TIMEOUT", "500");
    let mut shop = Shop::over(Transport::Postgres, &[&settings(endpoint)[..], &[timeout]].concat(), None).await;
    let product = shop.client().signed_in(Role::Admin).create_product("Sencha", "7.00", 5).await;
    let shopper = shop.client().signed_in(Role::User);
    let order = shopper.checkout(&shopper.cart_with(&product, 1).await, "pm_card_visa").await;
    shopper.order_in(&order, &["CONFIRMED"], SOON).await;
    eventually(SOON, || async {
        let response = client::http().get(format!("{}/metrics", shop.url("gateway"))).send().await;
        let printed = response.map_err(|error| error.to_string())?.text().await.map_err(|error| error.to_string())?;
        let is_counted = printed.lines().any(|line| line.starts_with("trace_spans_lost_total{"));
        if is_counted { Ok(()) } else { Err("nothing is lost yet".to_owned()) }
    })
    .await;
    let begun = Instant::now();
    shop.stop_gracefully("all").await;
    assert!(begun.elapsed() < Duration::from_secs(15), "it waited {:?} for a collector", begun.elapsed());
}

#[tokio::test]
async fn orders_succeed_while_the_collector_is_down() {
    let port = testkit::reserve_ports().start;
    sells_without_a_collector(&format!("http://127.0.0.1:{port}")).await;
}

#[tokio::test]
async fn orders_succeed_while_the_collector_hangs() {
    // The listener never accepts its connections.
    let silent = TcpListener::bind("127.0.0.1:0").expect("a free port");
    sells_without_a_collector(&format!("http://{}", silent.local_addr().expect("bound"))).await;
}
