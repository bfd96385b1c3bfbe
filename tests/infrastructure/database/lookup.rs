//! Batched lookups by key.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use database::Lookup;
use futures_util::future::join_all;
use testkit::{TestDatabase, eventually, foundation_with};
use tokio::task::JoinHandle;
use tokio_postgres::Client;

use crate::database::batcher::Refusal;

const TABLES: &str = "CREATE TABLE prices (id integer PRIMARY KEY, cents integer);
    INSERT INTO prices VALUES (1, 100), (2, 200)";
/// Takes its snapshot, then blocks on an advisory lock that the test can hold.
const READ: &str = "SELECT id, cents FROM prices, pg_advisory_xact_lock_shared(1) WHERE id = ANY ($1)";
const CLOSE: &str = "SELECT pg_advisory_lock(1)";
const OPEN: &str = "SELECT pg_advisory_unlock(1)";

struct Prices {
    lookup: Lookup<i32, i32, Refusal>,
    reads: Arc<Mutex<Vec<Vec<i32>>>>,
    owner: Client,
    _db: TestDatabase,
}

impl Prices {
    async fn new() -> Prices {
        let db = TestDatabase::new(&[foundation_with("users", "users", TABLES)]).await;
        let reads = Arc::new(Mutex::new(Vec::new()));
        let seen = Arc::clone(&reads);
        let lookup = Lookup::new(db.database("users", "users"), move |db, ids: &[i32]| {
            seen.lock().expect("unpoisoned").push(ids.to_vec());
            Box::pin(async move {
                let rows = db.query(READ, &[&ids]).await?;
                Ok(rows.iter().map(|row| (row.get("id"), row.get("cents"))).collect())
            })
        });
        Prices { lookup, reads, owner: db.owner().await, _db: db }
    }

    fn spawn_find(&self, id: i32) -> JoinHandle<Result<Option<i32>, Refusal>> {
        let lookup = self.lookup.clone();
        tokio::spawn(async move { lookup.find(id).await })
    }

    async fn run(&self, sql: &str) {
        self.owner.batch_execute(sql).await.expect("the owner has the privilege");
    }

    async fn until_waiting(&self, wanted: i64) {
        let sql =
            "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event = 'advisory'";
        eventually(Duration::from_secs(10), || async {
            let waiting: i64 = self.owner.query_one(sql, &[]).await.expect("query").get(0);
            if waiting == wanted { Ok(()) } else { Err(format!("{waiting} reads wait")) }
        })
        .await;
    }
}

#[tokio::test]
async fn concurrent_lookups_share_a_read_and_get_their_own_rows() {
    let prices = Prices::new().await;
    let found = join_all([2, 1, 9, 2].map(|id| prices.lookup.find(id))).await;
    assert_eq!(found, [Ok(Some(200)), Ok(Some(100)), Ok(None), Ok(Some(200))]);
    assert_eq!(*prices.reads.lock().unwrap(), [[1, 2, 9]]);
}

#[tokio::test]
async fn a_hanging_read_neither_serves_nor_blocks_later_lookups() {
    let prices = Prices::new().await;
    prices.run(CLOSE).await;
    let early = prices.spawn_find(1);
    prices.until_waiting(1).await;
    prices.run("UPDATE users.prices SET cents = 150").await;
    let late = prices.spawn_find(1);
    prices.until_waiting(2).await;
    prices.run(OPEN).await;
    assert_eq!((early.await.unwrap(), late.await.unwrap()), (Ok(Some(100)), Ok(Some(150))));
}

#[tokio::test]
async fn a_read_continues_while_one_caller_remains() {
    let prices = Prices::new().await;
    prices.run(CLOSE).await;
    let (gone, remaining) = (prices.spawn_find(1), prices.spawn_find(2));
    prices.until_waiting(1).await;
    gone.abort();
    prices.run(OPEN).await;
    assert_eq!(remaining.await.unwrap(), Ok(Some(200)));
    assert_eq!(*prices.reads.lock().unwrap(), [[1, 2]]);
}

#[tokio::test]
async fn a_read_is_cancelled_in_the_server_when_its_last_caller_is_dropped() {
    let prices = Prices::new().await;
    prices.run(CLOSE).await;
    let callers = [prices.spawn_find(1), prices.spawn_find(2)];
    prices.until_waiting(1).await;
    callers.iter().for_each(JoinHandle::abort);
    prices.until_waiting(0).await;
    prices.run(OPEN).await;
    assert_eq!(prices.lookup.find(1).await, Ok(Some(100)));
}

#[tokio::test]
async fn a_few_keys_join_a_batch_and_many_get_their_own_read() {
    let prices = Prices::new().await;
    let requests: [&[i32]; 3] = [&[2, 9, 1, 2], &[2, 3], &[2, 3, 4, 5, 6, 7]];
    let found = join_all(requests.map(|ids| prices.lookup.find_each(ids))).await;
    assert_eq!(found, [Ok(vec![100, 200]), Ok(vec![200]), Ok(vec![200])]);
    let mut reads = prices.reads.lock().unwrap().clone();
    reads.sort();
    assert_eq!(reads, [vec![1, 2, 3, 9], vec![2, 3, 4, 5, 6, 7]]);
}
