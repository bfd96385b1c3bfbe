//! Soak test: sends many events through an outbox and a queue, half of them during a long-running transaction. Checks
//! that processed rows are removed, polls stay fast, and a single event is always delivered promptly.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use database::{Database, Transaction, outbox};
use domain::{CorrelationId, OrderId};
use events::topology::{Exchange, QUEUES};
use events::{Draft, Envelope, StockReleased};
use messaging::{Consumer, Handler, HandlerError, Relay};
use service::async_methods;
use testkit::{TestDatabase, eventually, foundation_with};
use tokio::sync::Notify;
use tokio_postgres::{Client, Row};
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

use super::number;

const PERIODS: usize = 20;
const BATCH: usize = 200;
/// Events that are sent one at a time after each period, to measure latency.
const SINGLE_EVENTS: usize = 20;
/// From this number of events, the test leaves vacuuming to autovacuum, and checks times.
const LONG: usize = 1_000_000;
/// A poll or delivery within this time never counts as slow, which allows for a busy machine.
const QUICK_US: u128 = 100_000;
/// Time limit for the events of one period.
const TIMEOUT: Duration = Duration::from_secs(600);

/// Counts handled events.
#[derive(Default)]
struct Counter(AtomicUsize, Notify);

struct Counting(Arc<Counter>);

#[async_methods]
impl Handler for Counting {
    async fn handle(&self, tx: &Transaction, batch: &[Envelope]) -> Result<(), HandlerError> {
        let (counter, count) = (Arc::clone(&self.0), batch.len());
        tx.after_commit(move || {
            counter.0.fetch_add(count, Ordering::Relaxed);
            counter.1.notify_one();
        });
        Ok(())
    }
}

/// Measurements after one period.
#[derive(Debug)]
struct Period {
    /// Time to claim a batch, scanning from the start of the table.
    claim_us: u128,
    receive_us: u128,
    /// From recorded to handled, through relay and consumer.
    alone_us: u128,
    /// Size of the outbox and the queue, whose rows are short-lived.
    passing_kb: i64,
    dead_rows: i64,
    /// Size of the event log and the idempotency records, which are kept until they expire.
    kept_kb: i64,
}

#[tokio::test]
async fn outbox_and_queue_stay_small_and_fast() {
    let events = number("CHAOS_EVENTS", 20_000).next_multiple_of(PERIODS * BATCH);
    let foundations = [foundation_with("products", "catalog", ""), foundation_with("orders", "orders", "")];
    let test = TestDatabase::new(&foundations).await;
    let (products, orders) = (test.database("products", "catalog"), test.database("orders", "orders"));
    let owner = test.owner().await;
    let queue = QUEUES.iter().find(|queue| queue.service == "orders" && queue.exchange == Exchange::Products);
    let queue = queue.expect("orders listens to products");
    let others = "DELETE FROM messaging.bindings b USING messaging.queues q WHERE q.id = b.queue_id AND q.name <> $1";
    owner.execute(others, &[&queue.name()]).await.expect("unbind the other queues");
    let (shutdown, counter) = (CancellationToken::new(), Arc::new(Counter::default()));
    // This handle has no relay, so the events that it records are not pre-leased.
    let without_relay = test.database("products", "catalog");
    let relay = Relay::new("products", products.clone(), test.transport(&products)).run(shutdown.clone());
    let consumer = Consumer { queue, database: orders.clone(), handler: Arc::new(Counting(Arc::clone(&counter))) };
    let running = [tokio::spawn(relay), tokio::spawn(consumer.run(test.transport(&orders), shutdown.clone()))];

    println!("   events  claim µs  receive µs  alone µs  passing kB  dead rows  kept kB");
    let mut periods = Vec::with_capacity(PERIODS);
    let mut idle = None;
    for number in 1..=PERIODS {
        if number == PERIODS / 4 {
            idle = Some(leave_a_transaction_open(&test).await);
        } else if number == PERIODS * 3 / 4 {
            drop(idle.take());
            // Space is free only after autovacuum's next round, which can be several periods away.
            if events >= LONG {
                autovacuum_keeps_up(&owner).await;
            }
        }
        record_many(&products, events / PERIODS).await;
        let done = number * events / PERIODS + (number - 1) * SINGLE_EVENTS;
        until_applied(&counter, done).await;
        if events < LONG {
            vacuum(&owner).await;
        }
        let alone_us = single_event_latency(&products, &counter, done).await;
        let period = measure(&owner, &without_relay, &orders, &queue.name(), alone_us).await;
        let Period { claim_us, receive_us, alone_us, passing_kb, dead_rows, kept_kb } = &period;
        let note = if idle.is_some() { "  a transaction is open" } else { "" };
        println!(
            "{done:>9} {claim_us:>9} {receive_us:>11} {alone_us:>9} {passing_kb:>11} {dead_rows:>10} {kept_kb:>8}{note}"
        );
        periods.push(period);
    }
    shutdown.cancel();
    for task in running {
        task.await.expect("a clean stop");
    }
    let waiting = "SELECT (SELECT count(*) FROM catalog.outbox) + (SELECT count(*) FROM messaging.messages)
                        + (SELECT count(*) FROM messaging.dead_letters)";
    let row = owner.query_one(waiting, &[]).await.expect("count");
    assert_eq!(
        (row.get::<_, i64>(0), counter.0.load(Ordering::Relaxed)),
        (0, events + PERIODS * SINGLE_EVENTS),
        "every event is handled once, and none is left"
    );
    assert_no_growth(&periods);
    if events >= LONG {
        assert_latency_is_stable(&periods);
        autovacuum_keeps_up(&owner).await;
    }
}

/// Once the long transaction has ended, the size is back to normal.
fn assert_no_growth(periods: &[Period]) {
    let (first, last) = (&periods[0], periods.last().expect("periods"));
    // Freed space is reused: the tables are no larger than while vacuum was blocked.
    let while_open = &periods[PERIODS / 4 - 1..PERIODS * 3 / 4 - 1];
    let largest = while_open.iter().map(|period| period.passing_kb).max().expect("periods");
    assert!(last.passing_kb <= largest, "outbox and queue grow: {periods:#?}");
    // Retained data grows linearly with the events.
    let share = first.kept_kb.max(1) * periods.len() as i64;
    assert!(last.kept_kb <= 2 * share, "an event takes more and more space: {periods:#?}");
}

/// Latency stays low even while the long transaction keeps dead rows visible, and polls are fast again after it.
fn assert_latency_is_stable(periods: &[Period]) {
    let (first, last) = (&periods[0], periods.last().expect("periods"));
    for (what, first, last) in
        [("claiming", first.claim_us, last.claim_us), ("receiving", first.receive_us, last.receive_us)]
    {
        assert!(last <= (5 * first).max(QUICK_US), "{what} took {first} µs, and takes {last}: {periods:#?}");
    }
    let (first, slowest) = (periods[0].alone_us, periods.iter().map(|period| period.alone_us).max().expect("periods"));
    assert!(slowest <= (5 * first).max(QUICK_US), "an event alone took {first} µs, and took {slowest}: {periods:#?}");
}

/// Autovacuum checks each table at least once a minute, and starts at 5,000 dead rows.
async fn autovacuum_keeps_up(owner: &Client) {
    let ask = "SELECT relid::regclass::text AS name, autovacuum_count AS count, n_dead_tup AS dead
               FROM pg_stat_all_tables WHERE relid = ANY ('{catalog.outbox,messaging.messages}'::regclass[])";
    let summary = |row: &Row| {
        let (name, count, dead): (String, i64, i64) = (row.get("name"), row.get("count"), row.get("dead"));
        format!("{name}: cleaned {count} times by autovacuum, {dead} dead rows")
    };
    eventually(TIMEOUT, || async {
        let rows = owner.query(ask, &[]).await.map_err(|error| error.to_string())?;
        let summary: Vec<String> = rows.iter().map(summary).collect();
        if rows.iter().any(|row| row.get::<_, i64>("count") == 0 || row.get::<_, i64>("dead") > 10_000) {
            return Err(summary.join("; "));
        }
        println!("{}", summary.join("\n"));
        Ok(())
    })
    .await;
}

/// Opens a transaction that holds its snapshot, which blocks vacuum.
async fn leave_a_transaction_open(test: &TestDatabase) -> Client {
    let client = test.owner().await;
    let begin = "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT count(*) FROM catalog.outbox";
    client.batch_execute(begin).await.expect("begin");
    client
}

/// Events of one kind.
fn released(count: usize) -> Vec<Draft> {
    let event = StockReleased { order_id: OrderId::new(), reservation_id: None, lines: Vec::new() };
    (0..count).map(|_| Draft::new(&event, 1, CorrelationId::new(), "products")).collect()
}

async fn record_many(products: &Database, events: usize) {
    for _ in 0..events / BATCH {
        record(products, released(BATCH)).await;
    }
}

async fn record(products: &Database, drafts: Vec<Draft>) {
    let recorded: Result<(), database::Error> =
        products.write(move |tx| Box::pin(async move { outbox::record(tx, &drafts).await })).await;
    recorded.expect("record");
}

/// Stands in for autovacuum, which keeps a short run fast and repeatable.
async fn vacuum(owner: &Client) {
    owner.batch_execute("VACUUM ANALYZE catalog.outbox; ").await.expect("vacuum");
    owner.batch_execute("VACUUM ANALYZE messaging.messages").await.expect("vacuum");
}

async fn until_applied(counter: &Counter, events: usize) {
    eventually(TIMEOUT, || async {
        let applied = counter.0.load(Ordering::Relaxed);
        if applied == events { Ok(()) } else { Err(format!("{applied} of {events} applied")) }
    })
    .await;
}

/// Returns the median latency of single events, in microseconds. `done` events were handled before.
async fn single_event_latency(products: &Database, counter: &Counter, done: usize) -> u128 {
    let mut times = Vec::with_capacity(SINGLE_EVENTS);
    for number in 1..=SINGLE_EVENTS {
        let begun = Instant::now();
        record(products, released(1)).await;
        let handled = async {
            while counter.0.load(Ordering::Relaxed) < done + number {
                counter.1.notified().await;
            }
        };
        tokio::time::timeout(TIMEOUT, handled).await.expect("handled");
        times.push(begun.elapsed().as_micros());
    }
    median(times)
}

async fn measure(owner: &Client, products: &Database, orders: &Database, queue: &str, alone_us: u128) -> Period {
    let (claim_us, receive_us) = (claim_time(products).await, receive_time(orders, queue).await);
    owner.batch_execute("SELECT pg_stat_clear_snapshot()").await.expect("refresh the statistics");
    let sizes = "WITH passing AS (SELECT unnest('{catalog.outbox,messaging.messages}'::regclass[]) AS id)
                 SELECT (SELECT sum(pg_total_relation_size(id)) FROM passing)::bigint / 1024 AS passing_kb,
                        (SELECT sum(n_dead_tup) FROM pg_stat_user_tables WHERE relid IN (SELECT id FROM passing))::bigint
                            AS dead_rows,
                        ((SELECT sum(pg_total_relation_size(relid)) FROM pg_partition_tree('catalog.events'))
                            + pg_total_relation_size('orders.idempotency_records'))::bigint / 1024 AS kept_kb";
    let row = owner.query_one(sizes, &[]).await.expect("measure");
    let (passing_kb, dead_rows) = (row.get("passing_kb"), row.get("dead_rows"));
    Period { claim_us, receive_us, alone_us, passing_kb, dead_rows, kept_kb: row.get("kept_kb") }
}

/// The error that rolls back a measuring transaction, so that no relay or consumer sees its backlog.
enum Rollback {
    Took(Vec<u128>),
    Failed(database::Error),
}

impl From<database::Error> for Rollback {
    fn from(error: database::Error) -> Rollback {
        Rollback::Failed(error)
    }
}

impl Rollback {
    fn median(self) -> u128 {
        match self {
            Rollback::Took(times) => median(times),
            Rollback::Failed(error) => panic!("a poll failed: {error:?}"),
        }
    }
}

/// Number of polls to time. The backlog has one batch for each.
const POLLS: usize = 5;

/// Returns the median time to claim a batch from the outbox, in microseconds.
async fn claim_time(products: &Database) -> u128 {
    let polled: Result<(), Rollback> = products
        .write(|tx| {
            Box::pin(async move {
                outbox::record(tx, &released(POLLS * BATCH)).await?;
                let mut times = Vec::new();
                for _ in 0..POLLS {
                    let begun = Instant::now();
                    let due = outbox::claim(tx, BATCH as i64, Uuid::new_v4(), Duration::from_secs(15), None).await?;
                    times.push(begun.elapsed().as_micros());
                    assert_eq!(due.claimed.len(), BATCH);
                }
                Err(Rollback::Took(times))
            })
        })
        .await;
    polled.expect_err("rolled back").median()
}

/// Returns the median time to receive a batch from the queue, in microseconds.
async fn receive_time(orders: &Database, queue: &str) -> u128 {
    let queue = queue.to_owned();
    let polled: Result<(), Rollback> = orders
        .write(move |tx| {
            Box::pin(async move {
                let wait =
                    "SELECT messaging.publish('soak', array_agg(gen_random_uuid()), array_agg('products.events'::text),
                                array_agg('product.stock_released'::text), array_agg('a message'::text),
                                array_agg(NULL::text)) FROM generate_series(1, $1)";
                tx.query(wait, &[&i32::try_from(POLLS * BATCH).expect("some")]).await?;
                let mut times = Vec::new();
                for _ in 0..POLLS {
                    let begun = Instant::now();
                    let sql = "SELECT count(*) FROM messaging.receive($1, $2, gen_random_uuid(), 15)";
                    let rows = tx.query(sql, &[&queue, &(BATCH as i32)]).await?;
                    times.push(begun.elapsed().as_micros());
                    assert_eq!(rows[0].get::<_, i64>(0), BATCH as i64);
                }
                Err(Rollback::Took(times))
            })
        })
        .await;
    polled.expect_err("rolled back").median()
}

fn median(mut times: Vec<u128>) -> u128 {
    times.sort_unstable();
    times[times.len() / 2]
}
