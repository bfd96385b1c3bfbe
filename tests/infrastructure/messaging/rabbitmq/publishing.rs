//! Publishing to RabbitMQ: unroutable messages, full queues, closed channels and connection errors.

use std::collections::HashSet;
use std::time::{Duration, Instant};

use database::outbox::MAX_ATTEMPTS;
use events::topology::Exchange;
use lapin::types::FieldTable;
use messaging::{Declares, RabbitConfig, Transport};
use testkit::{FaultProxy, TestBroker, eventually, publish_to_rabbit, unbind_in_rabbit};

use super::broker::Operator;
use super::frame_proxy::FrameProxy;
use super::shop::{GatedHandler, LIMIT, Shop, Unsent, drafts, id, queue_of};

#[tokio::test]
async fn an_unroutable_event_stays_unsent_and_lost_bindings_are_redeclared() {
    let (shop, broker) = (Shop::new().await, TestBroker::new().await);
    let transport = broker.transport();
    transport.declare().await.expect("declare");
    let operator = Operator::at(broker.url()).await;
    unbind_in_rabbit(broker.url(), ["orders", "analytics"].into_iter().map(queue_of)).await;

    shop.record(&drafts(1)).await;
    shop.relay_once(&transport).await;
    let unsent = shop.unsent().await;
    assert!(matches!(&unsent[..], [one] if one.attempts == 0 && one.error.starts_with("unroutable")), "{unsent:?}");

    let other = Shop::new().await;
    other.record(&drafts(1)).await;
    let sent = |unsent: &[Unsent]| {
        assert!(!unsent.iter().any(|row| row.error.starts_with("unroutable")), "both batches wait for the bindings");
        unsent.is_empty()
    };
    tokio::join!(shop.relay_until(&transport, sent), other.relay_until(&transport, sent));
    assert_eq!(operator.ready(&queue_of("orders").name()).await, 2);
    assert_eq!(operator.ready(&queue_of("analytics").name()).await, 2);
}

/// Declaring takes dozens of round trips, and here longer than a batch waits for its channel.
#[tokio::test]
async fn a_slow_broker_gets_its_lost_bindings_back() {
    let (shop, broker) = (Shop::new().await, TestBroker::new().await);
    let proxy = FaultProxy::of_url(broker.url()).await;
    let transport = broker.transport_through(&proxy);
    transport.declare().await.expect("declare");
    unbind_in_rabbit(broker.url(), [queue_of("orders")].into_iter()).await;

    proxy.delay(Duration::from_millis(150));
    shop.record(&drafts(1)).await;
    shop.relay_all(&transport).await;
    assert_ne!(Operator::at(broker.url()).await.ready(&queue_of("orders").name()).await, 0);
}

#[tokio::test]
async fn an_event_stays_in_the_outbox_until_each_of_its_queues_has_it() {
    let (shop, broker) = (Shop::new().await, TestBroker::new().await);
    broker.transport().declare().await.expect("declare");
    // This publisher cannot repair the topology.
    let transport = Transport::rabbit(RabbitConfig { url: broker.url().to_owned(), declares: Declares::OwnQueues });
    let (orders, analytics) = (queue_of("orders"), queue_of("analytics"));
    let waits_for = async |queue: String| {
        shop.fast_forward().await;
        shop.relay_once(&transport).await;
        let unsent = shop.unsent().await;
        assert!(unsent.len() == 3 && unsent.iter().all(|row| row.error.contains(&queue)), "{unsent:?}");
    };

    Operator::at(broker.url()).await.delete(orders).await;
    shop.record(&drafts(3)).await;
    waits_for(orders.name()).await;
    broker.transport().declare().await.expect("declare again");
    shop.fast_forward().await;
    shop.relay_once(&transport).await;

    unbind_in_rabbit(broker.url(), [analytics].into_iter()).await;
    shop.record(&drafts(3)).await;
    for _ in 0..=MAX_ATTEMPTS {
        waits_for(analytics.name()).await;
    }
    let _orders = shop.consuming(orders, GatedHandler::new([]), &transport);
    shop.until_applied("orders", 6).await;

    let _analytics = shop.consuming(analytics, GatedHandler::new([]), &transport);
    shop.until_applied("analytics", 3).await;
    shop.fast_forward().await;
    shop.relay_once(&transport).await;
    shop.until_applied("analytics", 6).await;
    assert!(shop.unsent().await.is_empty());
}

#[tokio::test]
async fn after_an_upgrade_each_queue_gets_the_events_of_both_releases_once() {
    let (shop, broker) = (Shop::new().await, TestBroker::new().await);
    broker.transport().declare().await.expect("declare");
    let (operator, orders) = (Operator::at(broker.url()).await, queue_of("orders"));
    operator.bind_to_topic(&orders.name(), orders).await;
    operator.bind_outsider("partner", orders, FieldTable::default()).await;

    let transport = broker.transport();
    transport.declare().await.expect("upgrade");
    shop.record(&drafts(1)).await;
    shop.relay_once(&transport).await;
    publish_to_rabbit(broker.url(), "payments.events", &[("payment.failed", b"from 0.3.0".as_slice())]).await;

    for queue in [orders.name(), queue_of("analytics").name(), "partner".to_owned()] {
        assert_eq!(operator.ready(&queue).await, 2, "{queue}");
    }
    let event = operator.take("partner").await.expect("an event");
    assert_eq!((event.exchange.as_str(), event.routing_key.as_str()), ("payments.events", "payment.failed"));
}

#[tokio::test]
async fn only_the_unroutable_messages_of_a_batch_are_refused() {
    let (shop, broker) = (Shop::new().await, TestBroker::new().await);
    let transport = broker.transport();
    transport.declare().await.expect("declare");
    let all = drafts(200);
    shop.record(&all).await;
    let lost: HashSet<_> = all.iter().step_by(7).map(id).collect();
    let listed: Vec<_> = lost.iter().copied().collect();
    shop.tamper(&listed, Exchange::Payments.name(), "nobody.wants.this").await;

    shop.relay_once(&transport).await;
    let unsent = shop.unsent().await;
    assert_eq!(unsent.iter().map(|row| row.event_id).collect::<HashSet<_>>(), lost);
    // On a busy machine, the first retry is due before the relay stops.
    assert!(unsent.iter().all(|row| row.attempts >= 1 && row.error.contains("nobody.wants.this")), "{unsent:?}");
    let ready = Operator::at(broker.url()).await.ready(&queue_of("orders").name()).await;
    assert_eq!(ready as usize, all.len() - lost.len());
}

#[tokio::test]
async fn a_full_third_party_queue_does_not_slow_the_shop() {
    let (shop, broker) = (Shop::new().await, TestBroker::new().await);
    let transport = broker.transport();
    transport.declare().await.expect("declare");
    let (operator, queue) = (Operator::at(broker.url()).await, queue_of("orders"));
    operator.bind_full(queue).await;
    let (_relay, begun) = (shop.relaying(&transport), Instant::now());
    for sent in 1..=30 {
        shop.record(&drafts(1)).await;
        eventually(LIMIT, || async {
            let ready = operator.ready(&queue.name()).await;
            if ready >= sent { Ok(()) } else { Err(format!("{ready} of {sent}")) }
        })
        .await;
    }
    assert!(begun.elapsed() < LIMIT / 2, "{:?}", begun.elapsed());
    let unsent = shop.unsent().await;
    assert!(unsent.len() == 30 && unsent.iter().all(|row| row.attempts == 0), "{unsent:?}");
}

/// The full queue stands in for a channel that is stuck on a dead leader: a client sees the same nacks.
#[tokio::test]
async fn a_channel_that_keeps_nacking_is_replaced() {
    let (shop, broker) = (Shop::new().await, TestBroker::new().await);
    let proxy = FrameProxy::before(broker.url(), queue_of("orders")).await;
    let transport =
        Transport::rabbit(RabbitConfig { url: proxy.rewrite(broker.url()), declares: Declares::Everything });
    transport.declare().await.expect("declare");
    let operator = Operator::at(broker.url()).await;
    operator.bind_full(queue_of("orders")).await;
    shop.record(&drafts(1)).await;

    shop.relay_until(&transport, |_| proxy.publishing_channels() > 1).await;
    assert_eq!(proxy.connections(), 1);
    assert!(matches!(&shop.unsent().await[..], [row] if row.attempts == 0));
}

/// A message to a nonexistent exchange closes the channel for the whole batch.
#[tokio::test]
async fn only_the_message_that_closes_the_channel_is_refused() {
    let (shop, broker) = (Shop::new().await, TestBroker::new().await);
    let transport = broker.transport();
    transport.declare().await.expect("declare");
    let all = drafts(20);
    shop.record(&all).await;
    shop.tamper(&[id(&all[7])], "nowhere.events", "payment.failed").await;

    let only_it_is_left = |unsent: &[Unsent]| {
        assert!(unsent.iter().all(|row| row.event_id == id(&all[7]) || row.attempts == 0), "{unsent:?}");
        matches!(unsent, [one] if one.event_id == id(&all[7]) && one.attempts > 0 && one.error.contains("NOT_FOUND"))
    };
    shop.relay_until(&transport, only_it_is_left).await;

    shop.record(&drafts(5)).await;
    shop.relay_until(&transport, only_it_is_left).await;
}

#[tokio::test]
async fn an_unresponsive_broker_is_not_ready_and_costs_no_attempt() {
    let (shop, broker) = (Shop::new().await, TestBroker::new().await);
    let proxy = FaultProxy::of_url(broker.url()).await;
    let transport = broker.transport_through(&proxy);
    proxy.stall();
    let begun = Instant::now();
    transport.check().await.expect_err("nothing responds");
    assert!(begun.elapsed() < Duration::from_secs(4), "{:?}", begun.elapsed());

    shop.record(&drafts(3)).await;
    shop.relay_once(&transport).await;
    assert!(shop.unsent().await.iter().all(|row| row.attempts == 0 && !row.error.is_empty()));
    proxy.pass();
    shop.relay_all(&transport).await;
}

#[tokio::test]
async fn an_unresponsive_node_is_skipped_for_the_next_in_the_list() {
    let (shop, broker) = (Shop::new().await, TestBroker::new().await);
    let first = FaultProxy::of_url(broker.url()).await;
    let through_proxy = first.rewrite(broker.url());
    let (login_and_first, _) = through_proxy.rsplit_once('/').expect("a virtual host");
    let (_, second_and_vhost) = broker.url().split_once('@').expect("a login");
    let config = RabbitConfig { url: format!("{login_and_first},{second_and_vhost}"), declares: Declares::Everything };
    let transport = Transport::rabbit(config.clone());
    transport.declare().await.expect("both nodes respond");

    first.stall();
    let starting = Transport::rabbit(config);
    shop.record(&drafts(3)).await;
    let failover = shop.relay_until(&transport, <[Unsent]>::is_empty);
    let (started, ()) = tokio::join!(starting.declare(), failover);
    started.expect("a new process connects to the second node");
}

#[tokio::test]
async fn amqps_never_falls_back_to_plaintext() {
    let broker = TestBroker::new().await;
    let url = broker.url().replacen("amqp://", "amqps://", 1);
    // This port has no TLS, so a successful connection would be plaintext.
    Transport::rabbit(RabbitConfig { url, declares: Declares::Everything })
        .check()
        .await
        .expect_err("no TLS, no connection");
}

#[tokio::test]
async fn a_malformed_url_is_reported() {
    let error = Transport::rabbit(RabbitConfig { url: "http://broker".to_owned(), declares: Declares::Everything })
        .check()
        .await;
    let error = error.expect_err("not AMQP").to_string();
    assert!(error.contains("URL"), "{error}");
}
