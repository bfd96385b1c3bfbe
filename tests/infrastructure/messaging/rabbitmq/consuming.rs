//! Consuming from RabbitMQ: retries, acknowledgements, dead letters and lost subscriptions.

use std::time::{Duration, Instant};

use events::topology::Exchange;
use lapin::types::AMQPValue;
use messaging::{Declares, RabbitConfig, Tapped, Transport};
use testkit::{TestBroker, eventually};

use super::broker::{Operator, text};
use super::frame_proxy::{BASIC_CONSUME, CONFIRM_SELECT, FrameProxy};
use super::shop::{Behaviour, GatedHandler, LIMIT, Shop, drafts, id, queue_of};

#[tokio::test]
async fn a_retry_returns_to_its_own_queue_only() {
    let (shop, broker) = (Shop::new().await, TestBroker::new().await);
    let transport = broker.transport();
    let all = drafts(3);
    let late = id(&all[1]);
    shop.record(&all).await;
    shop.relay_all(&transport).await;
    // In the batch, alone, and in its second delivery.
    let orders = GatedHandler::new([(late, Behaviour::RetryUntil { attempt: 3 })]);
    let analytics = GatedHandler::new([]);
    let begun = Instant::now();
    let _orders = shop.consuming(queue_of("orders"), orders.clone(), &transport);
    let _analytics = shop.consuming(queue_of("analytics"), analytics.clone(), &transport);
    shop.until_applied("orders", 3).await;
    assert!(begun.elapsed() >= Duration::from_secs(1), "the first tier is a second: {:?}", begun.elapsed());
    shop.until_applied("analytics", 3).await;
    assert_eq!(analytics.seen(late), 1, "another service's retry does not reach it");
    let operator = Operator::at(broker.url()).await;
    for queue in [queue_of("orders").name(), queue_of("analytics").name(), "prost.retry.1s".to_owned()] {
        eventually(LIMIT, || async {
            match operator.ready(&queue).await {
                0 => Ok(()),
                left => Err(format!("{queue}: {left}")),
            }
        })
        .await;
    }
}

/// Acknowledgements are batched briefly, and none may be left unsent at the end.
#[tokio::test]
async fn the_last_message_is_acknowledged_without_waiting_for_another() {
    let (shop, broker) = (Shop::new().await, TestBroker::new().await);
    let transport = broker.transport();
    shop.record(&drafts(3)).await;
    shop.relay_all(&transport).await;
    let consumer = shop.consuming(queue_of("orders"), GatedHandler::new([]), &transport);
    shop.until_applied("orders", 3).await;
    drop(consumer);
    let operator = Operator::at(broker.url()).await;
    operator.until(queue_of("orders"), 0, 0).await;
    assert!(operator.take(&queue_of("orders").name()).await.is_none(), "it was not acknowledged");
}

#[tokio::test]
async fn a_dead_letter_keeps_its_message_and_the_reason() {
    let (shop, broker) = (Shop::new().await, TestBroker::new().await);
    let transport = broker.transport();
    let all = drafts(2);
    let poison = id(&all[0]);
    shop.record(&all).await;
    shop.relay_all(&transport).await;
    let _orders = shop.consuming(queue_of("orders"), GatedHandler::new([(poison, Behaviour::Reject)]), &transport);
    let operator = Operator::at(broker.url()).await;
    let dead = eventually(LIMIT, || async {
        operator.take(&queue_of("orders").dead_letter_queue()).await.ok_or("no dead letter".to_owned())
    })
    .await;
    shop.until_applied("orders", 1).await;

    assert_eq!(dead.data, serde_json::to_vec(&all[0].envelope).expect("JSON"), "byte for byte");
    assert_eq!(text(&dead, "x-prost-queue"), "orders.payments.events.queue");
    assert_eq!(text(&dead, "x-prost-exchange"), "payments.events");
    assert_eq!(text(&dead, "x-prost-routing-key"), "payment.failed");
    assert_eq!(text(&dead, "x-prost-reason"), "it is poison");
    chrono::DateTime::parse_from_rfc3339(&text(&dead, "x-prost-dead-at")).expect("a time");
    let headers = dead.properties.headers().as_ref().expect("headers");
    assert_eq!(headers.inner().get("x-prost-attempts"), Some(&AMQPValue::LongLongInt(0)));
    assert_eq!(dead.properties.message_id().as_ref().map(|id| id.to_string()), Some(poison.to_string()));
    assert_eq!(*dead.properties.delivery_mode(), Some(2), "persistent");
    assert_eq!(operator.ready(&queue_of("analytics").dead_letter_queue()).await, 0, "parked for orders alone");
}

/// The broker ends that subscription alone; its queue comes back, and other queues notice nothing.
#[tokio::test]
async fn a_deleted_queue_is_redeclared_and_consumed_again() {
    let (shop, broker) = (Shop::new().await, TestBroker::new().await);
    let transport = broker.transport();
    let _relay = shop.relaying(&transport);
    let _orders = shop.consuming(queue_of("orders"), GatedHandler::new([]), &transport);
    let _analytics = shop.consuming(queue_of("analytics"), GatedHandler::new([]), &transport);
    shop.record(&drafts(1)).await;
    shop.until_applied("orders", 1).await;
    let operator = Operator::at(broker.url()).await;
    operator.delete(queue_of("orders")).await;
    shop.record(&drafts(1)).await;
    shop.until_applied("orders", 2).await;
    shop.until_applied("analytics", 2).await;
}

#[tokio::test]
async fn clients_recover_from_a_request_that_gets_no_response() {
    let (shop, broker) = (Shop::new().await, TestBroker::new().await);
    let dropping = async |method| {
        let proxy = FrameProxy::before(broker.url(), queue_of("orders")).await;
        proxy.drop_next(method);
        (Transport::rabbit(RabbitConfig { url: proxy.rewrite(broker.url()), declares: Declares::Everything }), proxy)
    };
    let (publishing, publisher_proxy) = dropping(CONFIRM_SELECT).await;
    let (consuming, consumer_proxy) = dropping(BASIC_CONSUME).await;
    let (tapping, tap_proxy) = dropping(BASIC_CONSUME).await;
    publishing.declare().await.expect("declare");
    let _relay = shop.relaying(&publishing);
    let _orders = shop.consuming(queue_of("orders"), GatedHandler::new([]), &consuming);
    let mut tap = tapping.tap(&[Exchange::Payments]).await;
    shop.record(&drafts(3)).await;

    shop.until_applied("orders", 3).await;
    assert!(matches!(tokio::time::timeout(LIMIT, tap.next()).await, Ok(Tapped::Gap)));
    assert!(publisher_proxy.connections() > 1 && tap_proxy.connections() > 1);
    assert_eq!(consumer_proxy.connections(), 1, "other consumers keep their connection");
}

/// Acknowledging an unknown delivery closes only that channel. Others on the same connection are unaffected.
#[tokio::test]
async fn a_consumer_whose_channel_is_closed_subscribes_again() {
    let (shop, broker) = (Shop::new().await, TestBroker::new().await);
    let frame_proxy = FrameProxy::before(broker.url(), queue_of("orders")).await;
    let config = RabbitConfig { url: frame_proxy.rewrite(broker.url()), declares: Declares::Everything };
    let transport = Transport::rabbit(config);
    transport.declare().await.expect("declare");
    let (orders, analytics) = (GatedHandler::shut(), GatedHandler::shut());
    let _relay = shop.relaying(&broker.transport());
    let _orders = shop.consuming(queue_of("orders"), orders.clone(), &transport);
    let _analytics = shop.consuming(queue_of("analytics"), analytics.clone(), &transport);
    shop.record(&drafts(300)).await;
    let operator = Operator::at(broker.url()).await;
    operator.until(queue_of("orders"), 100, 1).await;
    operator.until(queue_of("analytics"), 100, 1).await;
    let connections = frame_proxy.connections();

    frame_proxy.acknowledge_unknown_delivery();
    operator.until(queue_of("orders"), 300, 0).await;
    operator.until(queue_of("analytics"), 100, 1).await;
    orders.open();
    analytics.open();
    shop.until_applied("orders", 300).await;
    shop.until_applied("analytics", 300).await;
    operator.until(queue_of("orders"), 0, 1).await;

    // Once more, while it waits for messages.
    frame_proxy.acknowledge_unknown_delivery();
    eventually(LIMIT, || async {
        match frame_proxy.subscriptions() {
            3 => Ok(()),
            other => Err(format!("{other} subscriptions")),
        }
    })
    .await;
    shop.record(&drafts(50)).await;
    shop.until_applied("orders", 350).await;
    assert_eq!(frame_proxy.connections(), connections, "no connection was lost");
    assert_eq!(operator.ready(&queue_of("orders").dead_letter_queue()).await, 0);
}

#[tokio::test]
async fn a_slow_tap_reports_a_gap() {
    let (shop, broker) = (Shop::new().await, TestBroker::new().await);
    let transport = broker.transport();
    let mut tap = transport.tap(&[Exchange::Payments]).await;
    assert!(matches!(tap.next().await, Tapped::Gap));
    let _relay = shop.relaying(&transport);
    // The reader falls further behind in each round. One is enough, unless the broker delivers more slowly than it reads.
    'rounds: for round in 1.. {
        assert!(round <= 10, "the tap buffers without a limit");
        for some in drafts(3_000).chunks(500) {
            shop.record(some).await;
        }
        eventually(LIMIT, || async {
            match shop.unsent().await.len() {
                0 => Ok(()),
                left => Err(format!("{left} unsent")),
            }
        })
        .await;
        for _ in 0..2_001 {
            if let Tapped::Gap = tokio::time::timeout(LIMIT, tap.next()).await.expect("the tap yields an item") {
                break 'rounds;
            }
        }
    }
    // An event that arrives while the buffer is full is dropped too, so each further gap sends another.
    let mut last = drafts(1);
    shop.record(&last).await;
    loop {
        let tapped = tokio::time::timeout(LIMIT, tap.next()).await.expect("the tap continues");
        if matches!(&tapped, Tapped::Event(event) if event.event_id == id(&last[0])) {
            break;
        }
        if matches!(tapped, Tapped::Gap) {
            last = drafts(1);
            shop.record(&last).await;
        }
    }
}
