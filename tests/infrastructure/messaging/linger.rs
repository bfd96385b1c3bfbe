//! Deferred messages wait briefly to share a transaction with later ones.

use std::sync::Arc;
use std::time::Duration;

use domain::{CartId, CorrelationId, OrderId, ReservationId};
use events::topology::Exchange;
use events::{Draft, StockReserved};

use crate::messaging::harness::{Harness, Kind, ids, queue};
use crate::messaging::probe::Probe;

/// An event that cart defers.
fn reserved() -> Draft {
    let event = StockReserved {
        bundles: Vec::new(),
        order_id: OrderId::new(),
        cart_id: CartId::new(),
        reservation_id: ReservationId::new(),
        lines: Vec::new(),
        expires_at: chrono::Utc::now(),
        lowered_prices: Vec::new(),
    };
    Draft::new(&event, 1, CorrelationId::new(), "products")
}

async fn deferred_messages_share_a_transaction(kind: Kind) {
    let shop = Harness::new(kind).await;
    let (relay, probe) = (shop.relay(), Probe::new());
    let consumer = shop.consumer(queue("cart", Exchange::Products), Arc::<Probe>::clone(&probe));
    let mut sent = vec![reserved()];
    shop.record(&sent).await;
    shop.until_applied("cart", &ids(&sent)).await;
    // A consumer that did not wait would apply each before the next arrives.
    while probe.largest_batch() < 3 && sent.len() < 200 {
        sent.push(reserved());
        shop.record(&sent[sent.len() - 1..]).await;
        tokio::time::sleep(Duration::from_millis(30)).await;
    }
    assert!(probe.largest_batch() >= 3, "no messages shared a batch");
    shop.until_applied("cart", &ids(&sent)).await;
    consumer.stop().await;
    relay.stop().await;
}

#[tokio::test]
async fn deferred_messages_share_a_transaction_on_rabbitmq() {
    deferred_messages_share_a_transaction(Kind::Rabbit).await;
}

#[tokio::test]
async fn deferred_messages_share_a_transaction_with_direct_enqueue() {
    deferred_messages_share_a_transaction(Kind::Direct).await;
}
