//! Tests specific to the Postgres transport.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use database::Login;
use domain::EventId;
use events::topology::Exchange;
use messaging::{Consumer, Transport, Wakes};
use testkit::{PrivatePostgres, TestDatabase, connect, eventually, publish_to_postgres};
use tokio_util::sync::CancellationToken;

use crate::messaging::conformance;
use crate::messaging::harness::{Harness, Kind, LIMIT, PRODUCTS, body, deploy, drafts, ids, orders, queue};
use crate::messaging::probe::{Behaviour, Probe};

#[tokio::test]
async fn a_retry_is_redelivered_even_on_a_busy_queue() {
    let shop = Harness::new(Kind::Relayed).await;
    let late = drafts(1);
    let probe = Probe::with(Behaviour::Apply, [(late[0].envelope.event_id, Behaviour::Retry(2))]);
    let _running = (shop.relay(), shop.consumer(orders(), probe));
    shop.record(&late).await;
    let done = Arc::new(AtomicBool::new(false));
    let busy = async {
        while !done.load(Ordering::Relaxed) {
            shop.record(&drafts(1)).await;
        }
    };
    let waiting = async {
        let late = ids(&late);
        let applied = shop.until_applied("orders", &late);
        tokio::time::timeout(Duration::from_secs(10), applied).await.expect("the retry comes back");
        done.store(true, Ordering::Relaxed);
    };
    tokio::join!(busy, waiting);
}

fn login(db: &TestDatabase) -> Login {
    Login::of_service(db.owner_url(), "orders", "orders")
}

#[tokio::test]
async fn another_process_is_notified_of_a_message_at_once() {
    let shop = Harness::new(Kind::Relayed).await;
    let _relay = shop.relay();
    let shutdown = CancellationToken::new();
    consume_in_another_process(&shop, &shutdown);
    shop.warm_up().await;
    shop.assert_woken_at_once().await;
    shutdown.cancel();
}

/// As when the sender has a database cluster of its own, and the consumer's tables are beside the queues.
#[tokio::test]
async fn a_dequeuing_consumer_receives_a_relayed_message_at_once() {
    let shop = Harness::new(Kind::Relayed).await;
    let _relay = shop.relay();
    let database = shop.db.database("orders", "orders");
    let transport = shop.db.transport(&database);
    transport.enable_direct_enqueue(&database);
    let _consumer = shop.consumer_of(orders(), Probe::new(), database, transport);
    shop.warm_up().await;
    shop.assert_woken_at_once().await;
}

/// Starts an orders consumer that is only woken the way another process would be.
fn consume_in_another_process(shop: &Harness, shutdown: &CancellationToken) {
    let wakes = Wakes::listening(login(&shop.db), shutdown.clone());
    let database = shop.db.database("orders", "orders");
    let transport = Transport::postgres(database.clone(), wakes);
    let consumer = Consumer { queue: orders(), database, handler: Probe::new() };
    tokio::spawn(consumer.run(transport, shutdown.clone()));
}

#[tokio::test]
async fn an_unread_tap_loses_its_queue_and_reports_a_gap() {
    let shop = Harness::new(Kind::Relayed).await;
    let gateway = shop.db.database("gateway", "messaging");
    let mut tap = shop.db.transport(&gateway).tap(&[Exchange::Products]).await;
    for _ in 0..2 {
        assert!(matches!(tap.next().await, messaging::Tapped::Gap), "at once, and when older transactions have ended");
    }
    let taps = "SELECT count(*) AS taps FROM messaging.queues WHERE transient";
    assert_eq!(shop.owner.query_one(taps, &[]).await.expect("count").get::<_, i64>("taps"), 1);
    let paused = "UPDATE messaging.queues SET last_seen_at = now() - interval '2 minutes' WHERE transient;
                  SELECT messaging.sweep()";
    shop.owner.batch_execute(paused).await.expect("as if the process had slept");
    let tapped = tokio::time::timeout(LIMIT, tap.next()).await.expect("receive");
    assert!(matches!(tapped, messaging::Tapped::Gap), "{tapped:?}");
    drop(tap);
    eventually(LIMIT, || async {
        shop.owner.batch_execute(paused).await.expect("a minute later");
        match shop.owner.query_one(taps, &[]).await.expect("count").get::<_, i64>("taps") {
            0 => Ok(()),
            taps => Err(format!("{taps} taps are left")),
        }
    })
    .await;
}

/// The transaction routed its events before the tap existed, and they stay invisible until it commits.
#[tokio::test]
async fn a_transaction_that_is_open_when_a_tap_starts_causes_a_gap() {
    let shop = Harness::new(Kind::Relayed).await;
    let gateway = shop.db.database("gateway", "messaging");
    shop.owner.batch_execute("BEGIN; SELECT pg_current_xact_id()").await.expect("begun");
    let mut tap = shop.db.transport(&gateway).tap(&[Exchange::Products]).await;
    assert!(matches!(tap.next().await, messaging::Tapped::Gap));
    let early = tokio::time::timeout(Duration::from_millis(200), tap.next()).await;
    assert!(early.is_err(), "{early:?}");
    shop.owner.batch_execute("COMMIT").await.expect("committed");
    let tapped = tokio::time::timeout(LIMIT, tap.next()).await.expect("receive");
    assert!(matches!(tapped, messaging::Tapped::Gap), "{tapped:?}");
}

#[tokio::test]
async fn deleting_a_forgotten_queues_messages_scans_no_other_queue() {
    let shop = Harness::new(Kind::Relayed).await;
    let fill = "INSERT INTO messaging.queues (name, service, transient, last_seen_at)
                    VALUES ('gateway.gone', 'gateway', true, now() - interval '2 minutes');
                INSERT INTO messaging.messages (queue_id, exchange, routing_key, body)
                    SELECT id, 'orders.events', 'order.placed', '{}' FROM messaging.queues, generate_series(1, 3)
                    WHERE name IN ('gateway.gone', 'analytics.orders.events.queue')";
    shop.owner.batch_execute(fill).await.expect("fill");
    let left = async || {
        let sql = "SELECT count(*) FROM messaging.messages LEFT JOIN messaging.queues q ON q.id = queue_id
                   GROUP BY q.id ORDER BY q.id";
        let rows = shop.owner.query(sql, &[]).await.expect("count");
        rows.iter().map(|row| row.get::<_, i64>(0)).collect::<Vec<_>>()
    };
    shop.owner.batch_execute("SELECT messaging.sweep()").await.expect("forget the queue");
    assert_eq!(left().await, [3, 3], "an older transaction may still enqueue");
    let later = "UPDATE messaging.forgotten_queues SET forgotten_at = now() - interval '2 minutes'";
    shop.owner.batch_execute(later).await.expect("a minute later");
    for _ in 0..2 {
        shop.owner.batch_execute("SELECT messaging.sweep()").await.expect("sweep");
    }
    assert_eq!(left().await, [3]);
    assert_eq!(
        shop.owner.query_one("SELECT count(*) FROM messaging.forgotten_queues", &[]).await.unwrap().get::<_, i64>(0),
        0
    );
}

#[tokio::test]
async fn shutdown_does_not_interrupt_a_receive() {
    let shop = Harness::new(Kind::Relayed).await;
    // A sequence keeps its value after a rollback.
    shop.owner
        .batch_execute(
            "CREATE SEQUENCE messaging.begun; CREATE SEQUENCE messaging.ended; CREATE TABLE messaging.door (id integer);
             ALTER FUNCTION messaging.receive(text, integer, uuid, float8, bigint) RENAME TO really_receive;
             CREATE FUNCTION messaging.receive(queue_name text, max_messages integer, new_lease uuid, lease_s float8,
                                                from_id bigint)
                 RETURNS TABLE (id bigint, exchange text, routing_key text, body text, attempts integer,
                                deliveries integer, traceparent text)
                 LANGUAGE plpgsql SECURITY DEFINER SET search_path = messaging AS $$
             BEGIN
                 PERFORM nextval('begun');
                 LOCK TABLE door IN ACCESS SHARE MODE;
                 RETURN QUERY SELECT * FROM really_receive(queue_name, max_messages, new_lease, lease_s, from_id);
                 PERFORM nextval('ended');
             END $$",
        )
        .await
        .expect("slow down");
    let doorman = shop.db.owner().await;
    doorman.batch_execute("BEGIN; LOCK TABLE messaging.door").await.expect("lock the table");
    let consumer = shop.consumer(orders(), Probe::new());
    let calls = async || {
        let sql = "SELECT coalesce(pg_sequence_last_value('messaging.begun'), 0) AS begun,
                          coalesce(pg_sequence_last_value('messaging.ended'), 0) AS ended";
        let row = shop.owner.query_one(sql, &[]).await.expect("count");
        (row.get::<_, i64>("begun"), row.get::<_, i64>("ended"))
    };
    eventually(LIMIT, || async { if calls().await.0 > 0 { Ok(()) } else { Err("not yet".to_owned()) } }).await;
    consumer.cancel();
    tokio::task::yield_now().await;
    shop.record(&drafts(3)).await;
    let relay = shop.relay();
    shop.until_sent().await;
    doorman.batch_execute("COMMIT").await.expect("release the lock");
    consumer.ended().await;
    let (begun, ended) = calls().await;
    assert_eq!(begun, ended, "an interrupted statement could still take leases");
    let sql = "SELECT count(*) AS leased FROM messaging.messages WHERE lease IS NOT NULL";
    assert_eq!(
        shop.owner.query_one(sql, &[]).await.expect("count").get::<_, i64>("leased"),
        0,
        "all leases are released"
    );
    relay.stop().await;
}

/// Returns the committed events of products, i.e. those acknowledged to their callers.
async fn recorded(db: &TestDatabase) -> Vec<EventId> {
    let rows = connect(db.owner_url()).await.query("SELECT event_id FROM catalog.events", &[]).await.expect("read");
    rows.iter().map(|row| row.get("event_id")).collect()
}

#[tokio::test]
async fn after_kill_9_of_the_server_no_effect_is_lost_or_duplicated() {
    let server = PrivatePostgres::start().await;
    let db = server.database(&deploy()).await;
    let shutdown = CancellationToken::new();
    {
        let mut shop = Harness::on(db, Kind::Relayed).await;
        let wakes = Wakes::listening(login(&shop.db), shutdown.clone());
        let _relay = shop.relay();
        for consuming in [orders(), queue("cart", Exchange::Products)] {
            let database = shop.db.database(consuming.service, consuming.service);
            let transport = Transport::postgres(database.clone(), wakes.clone());
            let consumer = Consumer { queue: consuming, database, handler: Probe::new() };
            tokio::spawn(consumer.run(transport, shutdown.clone()));
        }
        for _ in 0..3 {
            let mut acknowledged = Vec::new();
            for _ in 0..30 {
                let some = drafts(5);
                shop.record(&some).await;
                acknowledged.extend(ids(&some));
            }
            server.kill();
            server.revive().await;
            let survivors = recorded(&shop.db).await;
            assert!(acknowledged.iter().all(|id| survivors.contains(id)), "acknowledged events are durable");
        }
        let all = recorded(&shop.db).await;
        shop.owner = shop.db.owner().await;
        shop.until_applied("orders", &all).await;
        shop.until_applied("cart", &all).await;
        shop.until_idle(&["orders", "cart"]).await;
        assert_eq!(all.len(), 3 * 30 * 5);
        for consuming in [orders(), queue("cart", Exchange::Products)] {
            let depth = shop.depth(consuming).await;
            assert_eq!((depth.ready, depth.delayed, depth.dead), (0, 0, 0), "an outage fills no dead-letter queue");
        }
        shutdown.cancel();
    }
}

/// A mutant: the idempotency record is lost. The suite must detect this.
#[tokio::test]
#[should_panic(expected = "an effect was duplicated")]
async fn the_suite_detects_a_missing_idempotency_record() {
    let shop = Harness::new(Kind::Relayed).await;
    shop.owner
        .batch_execute(
            "CREATE FUNCTION forget() RETURNS trigger LANGUAGE plpgsql AS
                 $$ BEGIN DELETE FROM orders.idempotency_records WHERE event_id = NEW.event_id; RETURN NULL; END $$;
             CREATE TRIGGER forget AFTER INSERT ON orders.idempotency_records FOR EACH ROW EXECUTE FUNCTION forget()",
        )
        .await
        .expect("mutate");
    shop.owner.batch_execute("GRANT EXECUTE ON FUNCTION forget() TO PUBLIC").await.expect("grant");
    conformance::duplicates_change_nothing_in(shop).await;
}

/// A mutant: messages are acknowledged without holding the lease, and before the effect commits.
#[tokio::test]
#[should_panic(expected = "events not applied")]
async fn the_suite_detects_an_acknowledgement_before_the_commit() {
    let shop = Harness::new(Kind::Relayed).await;
    shop.owner
        .batch_execute(
            "CREATE OR REPLACE FUNCTION messaging.receive(queue_name text, max_messages integer, new_lease uuid, lease_s float8,
                                                from_id bigint DEFAULT 0)
                 RETURNS TABLE (id bigint, exchange text, routing_key text, body text, attempts integer,
                                deliveries integer, traceparent text)
                 LANGUAGE sql SECURITY DEFINER SET search_path = messaging AS $$
                     DELETE FROM messages WHERE queue_id = own_queue(queue_name)
                     RETURNING id, exchange, routing_key, body, attempts, 1, traceparent $$",
        )
        .await
        .expect("mutate");
    crate::messaging::faults::a_consumer_that_dies_half_way_in(shop, Duration::from_secs(3)).await;
}

/// Only directly enqueued messages are dequeued transactionally. Duplicates are leased, and may arrive first.
#[tokio::test]
async fn a_message_dequeued_after_its_duplicate_has_no_effect() {
    let shop = Harness::new(Kind::Direct).await;
    let probe = Probe::new();
    let _orders = shop.consumer(orders(), probe.clone());
    shop.until_declared().await;
    let all = drafts(10);
    for draft in all.chunks(1) {
        shop.publish_raw(Exchange::Products, PRODUCTS, &[body(&draft[0])]).await;
        shop.until_applied("orders", &ids(draft)).await;
        shop.record(draft).await;
        shop.until_empty(orders()).await;
    }
    shop.until_applied("orders", &ids(&all)).await;
    assert!(ids(&all).iter().all(|id| probe.attempts(*id) == 1), "a duplicate does not even reach the handler");
}

#[tokio::test]
async fn a_dequeue_commits_or_rolls_back_with_its_effect() {
    let shop = Harness::new(Kind::Direct).await;
    shop.record(&drafts(3)).await;
    let taken = "SELECT count(*) AS taken FROM messaging.take('orders.products.events.queue', 10, 0)";
    let orders_alone = shop.db.database("orders", "orders");
    let db = orders_alone.read().await.expect("connect");
    let refused = db.query_one(taken, &[]).await.expect_err("no transaction is open");
    assert_eq!(refused.sql_state().map(|state| state.code()), Some("25P01"));
    drop(db);
    let cart = shop.db.database("cart", "cart");
    let stolen = cart.write_opening(move |tx| Box::pin(async move { tx.open_with(taken, &[]).await.map(drop) }));
    assert_eq!(stolen.await.expect_err("not cart's").sql_state().map(|state| state.code()), Some("42501"));
    let rolled_back: Result<(), database::Error> = orders_alone
        .write_opening(move |tx| {
            Box::pin(async move {
                let rows = tx.open_with(taken, &[]).await?;
                assert_eq!(rows[0].get::<_, i64>("taken"), 3);
                tx.execute("SELECT 1 / 0", &[]).await.map(drop)
            })
        })
        .await;
    rolled_back.expect_err("the effect failed");
    assert_eq!(shop.depth(orders()).await.ready, 3, "the messages are back in the queue");
}

#[tokio::test]
async fn another_process_is_notified_of_a_direct_enqueue_at_once() {
    let shop = Harness::new(Kind::Relayed).await;
    let shutdown = CancellationToken::new();
    let here = Wakes::listening(login(&shop.db), shutdown.clone());
    Transport::postgres(shop.products.clone(), here).enable_direct_enqueue(&shop.products);
    consume_in_another_process(&shop, &shutdown);
    shop.warm_up().await;
    shop.assert_woken_at_once().await;
    shutdown.cancel();
}

#[tokio::test]
async fn dead_letters_of_another_service_are_inaccessible() {
    let shop = Harness::new(Kind::Relayed).await;
    let cart = shop.transport(&shop.db.database("cart", "cart"), "cart");
    let id = [uuid::Uuid::now_v7()];
    let refusals = [
        cart.dead_letters(orders(), &Default::default(), 10).await.map(drop),
        cart.dead_letters_named(orders(), &id).await.map(drop),
        cart.replay_dead_letters(orders(), &id).await.map(drop),
        cart.discard_dead_letters(orders(), &id).await.map(drop),
    ];
    for refusal in refusals {
        let error = refusal.expect_err("not cart's").to_string();
        assert!(error.contains("42501"), "{error}");
    }
}

/// How long other messages keep flowing: long enough for scans to start at the low-water mark.
const PASSING: Duration = Duration::from_secs(12);

/// Covers both directly enqueued messages, which are dequeued transactionally, and leased ones.
#[tokio::test]
async fn a_message_that_commits_behind_the_low_water_mark_is_delivered() {
    let shop = Harness::new(Kind::Direct).await;
    let _orders = shop.consumer(orders(), Probe::new());
    shop.until_declared().await;
    let late = drafts(2);
    let slow = shop.db.owner().await;
    slow.batch_execute("BEGIN").await.expect("begin");
    let (exchange, direct) = (Exchange::Products.name(), &late[0].envelope);
    let send = "SELECT count(*) FROM messaging.send(ARRAY[$1::uuid], ARRAY[$2::text], ARRAY[$3::text], ARRAY[$4::text],
                                                    ARRAY[$5::text], ARRAY[NULL::text])";
    slow.query(send, &[&direct.event_id, &direct.event_type, &exchange, &PRODUCTS, &body(&late[0])])
        .await
        .expect("send");
    publish_to_postgres(&slow, exchange, PRODUCTS, &body(&late[1])).await;
    let begun = Instant::now();
    while begun.elapsed() < PASSING {
        let (sent, put) = (drafts(5), drafts(5));
        shop.record(&sent).await;
        shop.publish_raw(Exchange::Products, PRODUCTS, &put.iter().map(body).collect::<Vec<_>>()).await;
        shop.until_applied("orders", &ids(&[sent, put].concat())).await;
    }
    slow.batch_execute("COMMIT").await.expect("commit");
    // A full scan runs at least every ten seconds.
    shop.until_applied_within(3 * LIMIT, "orders", &ids(&late)).await;
}
