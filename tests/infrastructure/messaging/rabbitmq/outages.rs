//! Outages of a whole RabbitMQ node, tested on a private node.

use events::topology::Exchange;
use messaging::{Tap, Tapped};
use testkit::{PrivateRabbit, eventually};

use super::broker::Operator;
use super::shop::{Behaviour, GatedHandler, LIMIT, Shop, drafts, id, queue_of};

/// Messages that a consumer may hold unsettled.
const PREFETCH: u32 = 200;

#[tokio::test]
async fn clients_recover_from_memory_alarms_and_lost_connections() {
    let node = PrivateRabbit::start().await;
    Box::pin(under_a_memory_alarm_orders_wait_in_the_outbox_and_then_drain(&node)).await;
    Box::pin(dead_lettering_under_a_memory_alarm_blocks_no_other_message(&node)).await;
    Box::pin(prefetch_stays_bounded_across_repeated_broker_losses(&node)).await;
}

async fn under_a_memory_alarm_orders_wait_in_the_outbox_and_then_drain(node: &PrivateRabbit) {
    let shop = Shop::new().await;
    let broker = node.broker().await;
    let transport = broker.transport();
    let _orders = shop.consuming(queue_of("orders"), GatedHandler::new([]), &transport);
    shop.record(&drafts(5)).await;
    shop.relay_all(&transport).await;
    shop.until_applied("orders", 5).await;

    node.raise_memory_alarm().await;
    shop.record(&drafts(5)).await;
    shop.relay_once(&transport).await; // the broker reports the block only after a publish
    for _ in 0..3 {
        shop.record(&drafts(5)).await;
        shop.fast_forward().await;
        shop.relay_once(&transport).await;
    }
    let unsent = shop.unsent().await;
    assert!(unsent.len() >= 15, "{unsent:?}");
    assert!(unsent.iter().all(|row| row.attempts == 0), "no message is charged an attempt: {unsent:?}");
    assert!(unsent.iter().any(|row| row.error.contains("blocked")), "no wait for a timeout: {unsent:?}");
    transport.check().await.expect("orders are accepted, so the service is ready");

    node.lift_memory_alarm().await;
    let _relay = shop.relaying(&transport);
    shop.until_applied("orders", 25).await;
    assert!(shop.unsent().await.is_empty());
}

async fn dead_lettering_under_a_memory_alarm_blocks_no_other_message(node: &PrivateRabbit) {
    let shop = Shop::new().await;
    let broker = node.broker().await;
    let transport = broker.transport();
    let (batch, queue) = (drafts(10), queue_of("orders"));
    shop.record(&batch).await;
    shop.relay_all(&transport).await;

    node.raise_memory_alarm().await;
    let _orders = shop.consuming(queue, GatedHandler::new([(id(&batch[0]), Behaviour::Reject)]), &transport);
    shop.until_applied("orders", 9).await;
    assert_eq!(Operator::at(broker.url()).await.ready(&queue.dead_letter_queue()).await, 0);

    node.lift_memory_alarm().await;
    eventually(LIMIT, || async {
        match Operator::at(broker.url()).await.ready(&queue.dead_letter_queue()).await {
            0 => Err("no dead letter".to_owned()),
            // If the alarm outlasts the wait for a confirm, the dead letter is published again.
            _ => Ok(()),
        }
    })
    .await;
}

#[tokio::test]
async fn clients_recover_within_their_limits_after_kill_9_and_restart() {
    let (shop, node) = (Shop::new().await, PrivateRabbit::start().await);
    let broker = node.broker().await;
    let transport = broker.transport();
    let mut tap = transport.tap(&[Exchange::Payments]).await;
    gap(&mut tap).await;
    let handler = GatedHandler::shut();
    let _relay = shop.relaying(&transport);
    let _orders = shop.consuming(queue_of("orders"), handler.clone(), &transport);
    shop.record(&drafts(500)).await;
    let operator = Operator::at(broker.url()).await;
    operator.until(queue_of("orders"), 500 - PREFETCH, 1).await;
    shop.until_sent().await;

    node.kill();
    shop.record(&drafts(100)).await;
    eventually(LIMIT, || async {
        let unsent = shop.unsent().await;
        let tapped = unsent.len() == 100 && unsent.iter().any(|row| !row.error.is_empty());
        if tapped { Ok(()) } else { Err(format!("{} unsent", unsent.len())) }
    })
    .await;
    assert!(shop.unsent().await.iter().all(|row| row.attempts == 0), "no message is charged an attempt");
    node.revive().await;

    // The current batch commits but cannot be acknowledged, so it is redelivered as a duplicate.
    handler.let_through(1);
    let operator = Operator::at(broker.url()).await;
    eventually(LIMIT, || async {
        let (ready, applied) = (operator.ready(&queue_of("orders").name()).await, shop.applied("orders").await);
        // Duplicates among the remaining messages may be settled already.
        let held = applied > 0 && (600 - applied..=600).contains(&(ready + PREFETCH));
        if held { Ok(()) } else { Err(format!("{ready} ready, {applied} applied")) }
    })
    .await;
    handler.let_through(600);
    shop.until_applied("orders", 600).await;
    gap(&mut tap).await;
    let after = drafts(1);
    shop.record(&after).await;
    loop {
        let tapped = tokio::time::timeout(LIMIT, tap.next()).await.expect("the tap continues");
        if matches!(&tapped, Tapped::Event(event) if event.event_id == id(&after[0])) {
            break;
        }
    }
    assert_eq!(operator.ready(&queue_of("orders").dead_letter_queue()).await, 0);
}

/// How all clients lose the broker.
#[derive(Debug, Clone, Copy)]
enum Loss {
    /// The broker closes all connections.
    Connections,
    /// kill -9 of its node.
    Node,
}

/// Returns the connection losses, which are quick. `CHAOS_RESTARTS=20` adds twenty node kills. Those take minutes,
/// so run them with `cargo test`: nextest stops a test after five minutes.
fn losses() -> Vec<Loss> {
    let kills = std::env::var("CHAOS_RESTARTS").map_or(0, |kills| kills.parse().expect("CHAOS_RESTARTS is a number"));
    let connections = if testkit::is_exhaustive() { 20 } else { 6 };
    [vec![Loss::Connections; connections], vec![Loss::Node; kills]].concat()
}

async fn prefetch_stays_bounded_across_repeated_broker_losses(node: &PrivateRabbit) {
    let shop = Shop::new().await;
    let broker = node.broker().await;
    let transport = broker.transport();
    transport.declare().await.expect("declare");
    let (queue, handler) = (queue_of("orders"), GatedHandler::shut());
    let _relay = shop.relaying(&transport);
    let mut lost = 0;
    // A consumer pauses longer after each loss; a new one on the same connections begins with a short pause.
    for few in losses().chunks(4) {
        let consumer = shop.consuming(queue, handler.clone(), &transport);
        for loss in few {
            lost += 1;
            lose_and_recover(&shop, node, broker.url(), &handler, *loss, lost).await;
        }
        drop(consumer);
        Operator::at(broker.url()).await.until(queue, 0, 0).await;
    }
    assert_eq!(Operator::at(broker.url()).await.ready(&queue.dead_letter_queue()).await, 0);
}

/// Causes loss number `number` while one consumer has a full prefetch window, then waits for recovery.
async fn lose_and_recover(
    shop: &Shop,
    node: &PrivateRabbit,
    url: &str,
    handler: &GatedHandler,
    loss: Loss,
    number: usize,
) {
    const MORE: u32 = PREFETCH + 50;
    let queue = queue_of("orders");
    shop.record(&drafts(MORE as usize)).await;
    // Count only once all are published. Until then, the previous round's unacknowledged messages can give the same count.
    shop.until_sent().await;
    Operator::at(url).await.until(queue, MORE - PREFETCH, 1).await;
    match loss {
        Loss::Connections => node.close_connections().await,
        Loss::Node => {
            node.kill();
            node.revive().await;
        }
    }
    let operator = Operator::at(url).await;
    // All unacknowledged messages are requeued, and their consumer is blocked in its handler.
    operator.until(queue, MORE, 0).await;
    handler.open();
    shop.until_applied("orders", number * MORE as usize).await;
    operator.until(queue, 0, 1).await;
    handler.close();
}

/// Waits for the next gap.
async fn gap(tap: &mut Tap) {
    while !matches!(tokio::time::timeout(LIMIT, tap.next()).await.expect("the tap yields an item"), Tapped::Gap) {}
}
