//! Handover of pre-leased events to the relay of the same process.

use std::sync::Arc;

use database::outbox::{self, Recorded};
use database::{Connection, Database, Error, HandoverReceiver};
use domain::EventId;
use futures_util::FutureExt;
use testkit::TestDatabase;
use tokio::sync::Mutex;

use crate::database::outbox::{claim, draft, make_due, products, record};

async fn with_relay() -> (TestDatabase, Database, HandoverReceiver) {
    let (db, database) = products().await;
    let receiver = database.start_handover();
    (db, database, receiver)
}

/// Returns the events that are available without waiting.
fn handed_over(receiver: &mut HandoverReceiver) -> Vec<Recorded> {
    receiver.next(200).now_or_never().unwrap_or_default()
}

fn ids(events: &[Recorded]) -> Vec<EventId> {
    events.iter().map(|event| event.event_id).collect()
}

async fn pending(db: &Connection) -> i64 {
    outbox::backlog(db).await.expect("backlog").pending
}

#[tokio::test]
async fn recorded_events_are_handed_over_unchanged_and_cannot_be_claimed() {
    let (_db, database, mut receiver) = with_relay().await;
    let drafts = [draft(), draft()];
    let bodies = drafts.each_ref().map(|draft| serde_json::to_string(&draft.envelope).expect("JSON"));
    let recorded: Result<(), Error> =
        database.write(move |tx| Box::pin(async move { outbox::record(tx, &drafts).await })).await;
    recorded.expect("record");

    let events = handed_over(&mut receiver);
    assert_eq!(events.iter().map(|event| event.body.as_str()).collect::<Vec<_>>(), bodies);
    assert_eq!(events[0].exchange, "products.events");
    assert_eq!(events[0].routing_key, "product.stock_released");
    let connection = database.write_autocommit().await.expect("connect");
    assert!(claim(&connection, 10).await.1.is_empty(), "the rows are pre-leased");
    assert_eq!(outbox::sent(&connection, &ids(&events), receiver.lease()).await.expect("delete"), 2);
    assert!(handed_over(&mut receiver).is_empty(), "handed over once");
}

#[tokio::test]
async fn nothing_is_handed_over_before_its_commit() {
    let (_db, database, receiver) = with_relay().await;
    let receiver = Arc::new(Mutex::new(receiver));
    let relay = Arc::clone(&receiver);
    let early: Result<Vec<Recorded>, Error> = database
        .write(move |tx| {
            Box::pin(async move {
                outbox::record(tx, &[draft()]).await?;
                Ok(handed_over(&mut *relay.lock().await))
            })
        })
        .await;
    assert_eq!(early.expect("record"), []);
    assert_eq!(handed_over(&mut *receiver.lock().await).len(), 1);
}

#[tokio::test]
async fn events_of_a_failed_transaction_are_not_handed_over() {
    let (_db, database, mut receiver) = with_relay().await;
    let failed: Result<(), Error> = database
        .write(|tx| {
            Box::pin(async move {
                outbox::record(tx, &[draft()]).await?;
                Err(Error::Panicked)
            })
        })
        .await;
    assert!(failed.is_err());
    assert_eq!(handed_over(&mut receiver), []);
}

#[tokio::test]
async fn events_rolled_back_to_a_savepoint_are_not_handed_over() {
    let (_db, database, mut receiver) = with_relay().await;
    let kept = draft();
    let id = kept.envelope.event_id;
    let recorded: Result<(), Error> = database
        .write(move |tx| {
            Box::pin(async move {
                tx.batch_execute("SAVEPOINT effect").await?;
                outbox::record(tx, &[draft()]).await?;
                tx.roll_back_to("effect").await?;
                outbox::record(tx, &[kept]).await
            })
        })
        .await;
    recorded.expect("record");
    assert_eq!(ids(&handed_over(&mut receiver)), [id]);
}

#[tokio::test]
async fn released_events_are_due_at_once() {
    let (_db, database, mut receiver) = with_relay().await;
    let recorded = record(&database, 2).await;
    receiver.close();
    let late = record(&database, 1).await;
    let connection = database.write_autocommit().await.expect("connect");
    assert_eq!(outbox::release(&connection, receiver.lease()).await.expect("release"), 2);
    assert_eq!(ids(&handed_over(&mut receiver)), recorded, "events already in the channel still arrive");
    let mut claimed = claim(&connection, 10).await.1;
    claimed.sort_unstable();
    assert_eq!(claimed, [recorded, late].concat());
}

#[tokio::test]
async fn unsent_events_lose_their_lease_and_are_due_within_five_seconds() {
    let (db, database, mut receiver) = with_relay().await;
    let recorded = record(&database, 3).await;
    let events = handed_over(&mut receiver);
    let owner = db.owner().await;
    let sql = "SELECT count(*) AS soon FROM catalog.outbox
               WHERE next_attempt_at BETWEEN now() AND now() + interval '5 s'";
    assert_eq!(owner.query_one(sql, &[]).await.expect("query").get::<_, i64>("soon"), 3);

    make_due(&owner).await;
    let connection = database.write_autocommit().await.expect("connect");
    let (successor, mut claimed) = claim(&connection, 10).await;
    claimed.sort_unstable();
    assert_eq!(claimed, recorded);
    assert_eq!(
        outbox::sent(&connection, &ids(&events), receiver.lease()).await.expect("delete"),
        0,
        "another relay holds the lease"
    );
    assert_eq!(pending(&connection).await, 3);
    assert_eq!(outbox::sent(&connection, &claimed, successor).await.expect("delete"), 3);
}

#[tokio::test]
async fn rows_are_due_at_once_after_the_relay_stops() {
    let (_db, database, receiver) = with_relay().await;
    drop(receiver);
    let recorded = record(&database, 1).await;
    let connection = database.write_autocommit().await.expect("connect");
    assert_eq!(claim(&connection, 10).await.1, recorded);
}

#[tokio::test]
async fn a_second_relay_replaces_the_first() {
    let (_db, database, mut first) = with_relay().await;
    let mut second = database.start_handover();
    let recorded = record(&database, 1).await;
    assert_eq!(handed_over(&mut first), []);
    assert_eq!(ids(&handed_over(&mut second)), recorded);
}

/// Events that do not fit in the channel still have their outbox rows.
#[tokio::test]
async fn events_fall_back_to_the_outbox_when_the_channel_is_full() {
    const EVENTS: usize = 4_500;
    let (db, database, mut receiver) = with_relay().await;
    record(&database, EVENTS).await;
    let mut on_their_way = 0;
    loop {
        match handed_over(&mut receiver).len() {
            0 => break,
            some => on_their_way += some,
        }
    }
    assert!(on_their_way < EVENTS, "the channel never filled");
    make_due(&db.owner().await).await;
    let connection = database.write_autocommit().await.expect("connect");
    assert_eq!(claim(&connection, 10_000).await.1.len(), EVENTS);
}
