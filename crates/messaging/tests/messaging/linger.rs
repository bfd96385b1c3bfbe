//! Lingering: low-priority messages wait briefly to share a transaction with the next message.

use std::sync::Arc;
use std::time::Duration;

use database::Transaction;
use events::Envelope;
use messaging::{Handler, HandlerError};
use service_macros::async_methods;

use crate::harness::{Harness, Kind, drafts, ids, orders};
use crate::probe::Probe;

/// A handler that treats all messages as low-priority.
struct LowPriority(Arc<Probe>);

#[async_methods]
impl Handler for LowPriority {
    async fn handle(&self, tx: &Transaction, batch: &[Envelope]) -> Result<(), HandlerError> {
        self.0.handle(tx, batch).await
    }

    fn is_awaited(&self, _routing_key: &str) -> bool {
        false
    }
}

#[tokio::test]
async fn a_low_priority_message_shares_a_transaction_with_the_next() {
    let shop = Harness::new(Kind::Rabbit).await;
    let (relay, probe) = (shop.relay(), Probe::new());
    let consumer = shop.consumer(orders(), Arc::new(LowPriority(Arc::clone(&probe))));
    let all = drafts(500);
    shop.record(&all[..1]).await;
    shop.until_applied("orders", &ids(&all[..1])).await;
    let mut sent = 1;
    // 10 ms apart: on a busy machine some arrive after the linger time.
    while probe.largest_batch() < 2 && sent < all.len() {
        shop.record(&all[sent..=sent]).await;
        sent += 1;
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    assert!(probe.largest_batch() > 1, "no messages shared a batch");
    shop.until_applied("orders", &ids(&all[..sent])).await;
    consumer.stop().await;
    relay.stop().await;
}
