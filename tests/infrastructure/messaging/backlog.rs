//! Draining a backlog reads only about as many rows as it processes, however large the backlog is.
//!
//! The tests use the server's count of rows read by a transaction. It includes functions, whose plans EXPLAIN does not
//! show.

use std::time::Duration;

use database::outbox::{self, Cause};
use database::{Error, Transaction};
use domain::EventId;
use uuid::Uuid;

use crate::messaging::harness::{Harness, Kind, drafts, orders};

const MESSAGES: &str = "
    INSERT INTO messaging.messages (queue_id, event_type, exchange, routing_key, body)
        SELECT id, 'StockReleased', 'products.events', 'product.stock_released', '{}'
        FROM messaging.queues, generate_series(1, 200000) WHERE name = 'orders.products.events.queue';
    ANALYZE messaging.messages";
const UNSENT: &str = "
    WITH recorded AS (
        INSERT INTO catalog.events (event_id, event_type, aggregate_type, aggregate_id, correlation_id, exchange,
                routing_key, envelope)
            SELECT id, 'StockReleased', 'order', id, id, 'products.events', 'product.stock_released', '{}'
            FROM generate_series(1, 200000) AS n, CAST(lpad(to_hex(n), 32, '0') AS uuid) AS id
            RETURNING event_id, recorded_at)
    INSERT INTO catalog.outbox (event_id, recorded_at) SELECT * FROM recorded;
    ANALYZE catalog.events, catalog.outbox";

const BATCH: i32 = 200;
/// After five calls on a connection, the server may switch to a generic plan.
const ROUNDS: usize = 7;

async fn rows_read(tx: &Transaction) -> Result<i64, Error> {
    let sql = "SELECT sum(pg_stat_get_xact_tuples_returned(oid))::bigint FROM pg_class
        WHERE relkind IN ('r', 'i') AND relnamespace::regnamespace::text IN ('messaging', 'catalog')";
    Ok(tx.query_one(sql, &[]).await?.get(0))
}

async fn assert_reads_few_rows(tx: &Transaction, round: impl Future<Output = Result<(), Error>>) -> Result<(), Error> {
    let before = rows_read(tx).await?;
    round.await?;
    let read = rows_read(tx).await? - before;
    assert!((BATCH.into()..30_000).contains(&read), "a round read {read} rows and index entries");
    Ok(())
}

async fn take(tx: &Transaction) -> Result<(), Error> {
    tx.query("SELECT messaging.take($1, $2)", &[&orders().name(), &BATCH]).await.map(drop)
}

async fn drain(tx: &Transaction) -> Result<(), Error> {
    tx.query("SELECT messaging.drain($1, $2)", &[&orders().name(), &BATCH]).await.map(drop)
}

async fn receive(tx: &Transaction) -> Result<(), Error> {
    let (queue, lease) = (orders().name(), Uuid::new_v4());
    let leased = tx.query("SELECT id FROM messaging.receive($1, $2, $3, 20)", &[&queue, &BATCH, &lease]).await?;
    let ids: Vec<i64> = leased.iter().map(|row| row.get("id")).collect();
    tx.query("SELECT messaging.retry_later($1, $2, $3, 0, 1)", &[&queue, &ids[0], &lease]).await?;
    tx.query("SELECT messaging.park($1, $2, $3, 'poison')", &[&queue, &ids[1], &lease]).await?;
    tx.query("SELECT messaging.ack($1, $2, $3)", &[&queue, &ids, &lease]).await?;
    tx.query("SELECT messaging.sweep()", &[]).await.map(drop)
}

async fn relay(tx: &Transaction) -> Result<(), Error> {
    outbox::record(tx, &drafts(1)).await?;
    let lease = Uuid::new_v4();
    let due = outbox::claim(tx, BATCH.into(), lease, Duration::from_secs(20), None).await?;
    let ids: Vec<EventId> = due.claimed.iter().map(|event| event.event_id).collect();
    outbox::sent(tx, &ids[..100], lease).await?;
    outbox::not_sent(tx, &ids[100..150], lease, "away", Cause::BrokerAway).await?;
    outbox::release(tx, lease).await.map(drop)
}

#[tokio::test]
async fn a_consumer_reads_few_rows_of_a_large_backlog() {
    let shop = Harness::new(Kind::Relayed).await;
    shop.owner.batch_execute(MESSAGES).await.expect("fill the queue");
    let database = shop.db.database("orders", "orders");
    for _ in 0..ROUNDS {
        database.write_batch(|tx| Box::pin(assert_reads_few_rows(tx, take(tx)))).await.expect("take");
        database.write(|tx| Box::pin(assert_reads_few_rows(tx, drain(tx)))).await.expect("drain");
        database.write(|tx| Box::pin(assert_reads_few_rows(tx, receive(tx)))).await.expect("receive");
    }
}

#[tokio::test]
async fn a_relay_reads_few_rows_of_a_large_outbox() {
    let shop = Harness::new(Kind::Relayed).await;
    shop.owner.batch_execute(UNSENT).await.expect("fill the outbox");
    for _ in 0..ROUNDS {
        shop.products.write(|tx| Box::pin(assert_reads_few_rows(tx, relay(tx)))).await.expect("a round");
    }
}
