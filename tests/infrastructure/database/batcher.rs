//! The batcher. These tests need no database: they only check how callers are grouped.

use std::sync::{Arc, Mutex};

use database::{Attempt, Batcher, Error, Failure};
use futures_util::future::join_all;
use tokio::sync::Semaphore;

#[derive(Debug, Clone, thiserror::Error, PartialEq)]
pub enum Refusal {
    #[error("the server is unavailable")]
    Unavailable,
    #[error("{0} fails every batch")]
    Poison(u32),
    #[error("{0}")]
    Database(String),
}

impl From<Error> for Refusal {
    fn from(error: Error) -> Refusal {
        Refusal::Database(error.to_string())
    }
}

impl Failure for Refusal {
    fn affects_whole_batch(&self) -> bool {
        *self == Refusal::Unavailable
    }
}

type Batches = Arc<Mutex<Vec<(Attempt, Vec<u32>)>>>;

const POISON: u32 = 13;
const BUSY: u32 = 44;
const BOMB: u32 = 99;
/// The item that simulates an outage.
const OUTAGE: u32 = 77;

/// Doubles numbers; each batch needs a permit to end.
fn doubling(permits: &Arc<Semaphore>) -> (Batcher<u32, u32, Refusal>, Batches) {
    let batches = Batches::default();
    let (seen, permits) = (Arc::clone(&batches), Arc::clone(permits));
    let batcher = Batcher::new(move |items: Vec<u32>, attempt| {
        seen.lock().expect("unpoisoned").push((attempt, items.clone()));
        let permits = Arc::clone(&permits);
        Box::pin(async move {
            permits.acquire().await.expect("open").forget();
            assert!(!items.contains(&BOMB), "a bomb");
            if items.contains(&OUTAGE) {
                return Err(Refusal::Unavailable);
            }
            if items.contains(&POISON) {
                return Err(Refusal::Poison(POISON));
            }
            let is_left_out = |item: &u32| *item == BUSY && attempt == Attempt::Together;
            Ok(items.iter().map(|item| (!is_left_out(item)).then_some(Ok(item * 2))).collect())
        })
    });
    (batcher, batches)
}

fn seen(batches: &Batches) -> Vec<(Attempt, Vec<u32>)> {
    batches.lock().expect("unpoisoned").clone()
}

/// The first item's batch blocks until permits are added, so all other items queue up behind it.
async fn submit_while_busy(
    batcher: &Batcher<u32, u32, Refusal>,
    batches: &Batches,
    permits: &Semaphore,
    others: &[u32],
) -> Vec<Result<u32, Refusal>> {
    let first = batcher.clone();
    let first = tokio::spawn(async move { first.submit(0).await });
    while seen(batches).is_empty() {
        tokio::task::yield_now().await;
    }
    let others = join_all(others.iter().map(|item| batcher.submit(*item)));
    let release = async { permits.add_permits(100) };
    // In this order: all others are waiting before the first is released.
    let (results, ()) = tokio::join!(biased; others, release);
    assert_eq!(first.await.expect("no panic"), Ok(0));
    results
}

#[tokio::test]
async fn a_single_caller_is_served_without_delay() {
    let (batcher, batches) = doubling(&Arc::new(Semaphore::new(100)));
    assert_eq!(batcher.submit(1).await, Ok(2));
    assert_eq!(batcher.submit(2).await, Ok(4));
    assert_eq!(seen(&batches), [(Attempt::Together, vec![1]), (Attempt::Together, vec![2])]);
}

#[tokio::test]
async fn callers_that_arrive_during_a_batch_form_the_next_batch() {
    let permits = Arc::new(Semaphore::new(0));
    let (batcher, batches) = doubling(&permits);
    let results = submit_while_busy(&batcher, &batches, &permits, &[1, 2, 3]).await;
    assert_eq!(results, [Ok(2), Ok(4), Ok(6)]);
    assert_eq!(seen(&batches), [(Attempt::Together, vec![0]), (Attempt::Together, vec![1, 2, 3])]);
}

#[tokio::test]
async fn an_item_that_fails_its_batch_fails_alone() {
    let permits = Arc::new(Semaphore::new(0));
    let (batcher, batches) = doubling(&permits);
    let results = submit_while_busy(&batcher, &batches, &permits, &[1, POISON, 3]).await;
    assert_eq!(results, [Ok(2), Err(Refusal::Poison(POISON)), Ok(6)]);
    let alone = seen(&batches).into_iter().filter(|(attempt, _)| *attempt == Attempt::Alone).count();
    assert_eq!(alone, 3);
    assert_eq!(batcher.submit(POISON).await, Err(Refusal::Poison(POISON)));
    assert_eq!(seen(&batches).last(), Some(&(Attempt::Alone, vec![POISON])), "a single item is also retried alone");
}

#[tokio::test]
async fn items_are_not_retried_singly_during_an_outage() {
    let permits = Arc::new(Semaphore::new(0));
    let (batcher, batches) = doubling(&permits);
    let results = submit_while_busy(&batcher, &batches, &permits, &[1, OUTAGE, 3]).await;
    assert_eq!(results, [Err(Refusal::Unavailable), Err(Refusal::Unavailable), Err(Refusal::Unavailable)]);
    assert_eq!(seen(&batches).last(), Some(&(Attempt::Together, vec![1, OUTAGE, 3])));
}

#[tokio::test]
async fn an_item_that_would_block_runs_alone_without_delaying_its_batch() {
    let permits = Arc::new(Semaphore::new(0));
    let (batcher, batches) = doubling(&permits);
    let results = submit_while_busy(&batcher, &batches, &permits, &[1, BUSY, 3]).await;
    assert_eq!(results, [Ok(2), Ok(88), Ok(6)]);
    assert_eq!(seen(&batches).last(), Some(&(Attempt::Alone, vec![BUSY])));
}

#[tokio::test]
async fn a_panic_returns_an_error_and_the_next_batch_runs() {
    let (batcher, _) = doubling(&Arc::new(Semaphore::new(100)));
    assert_eq!(batcher.submit(BOMB).await, Err(Refusal::from(Error::Panicked)));
    assert_eq!(batcher.submit(4).await, Ok(8));
}

#[tokio::test]
async fn a_cancelled_caller_does_not_abort_its_running_batch() {
    let permits = Arc::new(Semaphore::new(0));
    let (batcher, batches) = doubling(&permits);
    let caller = batcher.clone();
    let caller = tokio::spawn(async move { caller.submit(1).await });
    while seen(&batches).is_empty() {
        tokio::task::yield_now().await;
    }
    caller.abort();
    permits.add_permits(100);
    assert_eq!(batcher.submit(2).await, Ok(4));
    assert_eq!(seen(&batches), [(Attempt::Together, vec![1]), (Attempt::Together, vec![2])]);
}

#[tokio::test]
async fn the_queue_is_bounded_and_skips_cancelled_callers() {
    let permits = Arc::new(Semaphore::new(0));
    let (batcher, batches) = doubling(&permits);
    let first = batcher.clone();
    let first = tokio::spawn(async move { first.submit(0).await });
    while seen(&batches).is_empty() {
        tokio::task::yield_now().await;
    }
    let mut gone: Vec<_> = (1..=5_000).map(|item| Box::pin(batcher.submit(item))).collect();
    for caller in &mut gone {
        assert!(futures_util::poll!(caller).is_pending());
    }
    assert_eq!(batcher.submit(7).await, Err(Refusal::from(Error::Overloaded)), "the queue is full");
    drop(gone);
    permits.add_permits(100);
    assert_eq!(first.await.expect("no panic"), Ok(0));
    assert_eq!(batcher.submit(2).await, Ok(4));
    assert_eq!(seen(&batches), [(Attempt::Together, vec![0]), (Attempt::Together, vec![2])]);
}
