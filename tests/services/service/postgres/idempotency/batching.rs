//! Tests of idempotency keys for batched requests, which share a transaction.

use std::collections::HashMap;
use std::time::Duration;

use database::Command;
use service::idempotency::Requests;

use super::*;

database::statements! {
    INSERT = "INSERT INTO things (name) SELECT * FROM unnest($1::text[]) ON CONFLICT DO NOTHING RETURNING id, name";
}

/// Creates a batch of things in one statement. "cracked" fails temporarily, unless it runs alone.
fn batcher(shop: &Shop) -> Requests<String, Thing> {
    let runs = shop.runs.clone();
    idempotency::batcher(shop.database.clone(), move |tx, names, attempt| {
        runs.fetch_add(1, Ordering::Relaxed);
        Box::pin(async move {
            let whole: Vec<&String> = names.iter().filter(|name| *name != "cracked").collect();
            let rows = tx.last(&[Command::new(INSERT).with(whole)]).await?;
            let made: HashMap<String, i64> = rows[0].iter().map(|row| (row.get("name"), row.get("id"))).collect();
            let response = |name: String| match made.get(&name) {
                Some(id) => Some(Ok(Thing { id: *id, name })),
                None if name == "cracked" => Some(Err(Error::unavailable("out of clay"))),
                None if name == "shy" && attempt == Attempt::Together => None,
                None => Some(Err(Error::conflict("name_already_exists", "the name is taken"))),
            };
            Ok(names.into_iter().map(response).collect())
        })
    })
}

async fn submit(things: &Requests<String, Thing>, caller: &Caller, name: &str) -> Result<Thing, Error> {
    things.submit((operation(caller, name), name.to_owned())).await
}

#[tokio::test]
async fn requests_with_different_keys_share_a_transaction_and_replay_their_responses() {
    let shop = shop().await;
    let things = batcher(&shop);
    let callers: Vec<(Caller, String)> = (0..50).map(|n| (keyed(&user(), "key"), format!("thing {n}"))).collect();
    let all = async || join_all(callers.iter().map(|(caller, name)| submit(&things, caller, name))).await;
    let first = all().await;
    assert_eq!(first.iter().flatten().count(), 50, "{first:?}");
    assert_eq!((shop.runs(), shop.count("idempotency_records").await), (1, 50));
    assert_eq!(all().await, first);
    assert_eq!((shop.runs(), shop.count("things").await), (1, 50), "nothing was left to do");
}

#[tokio::test(flavor = "multi_thread")]
async fn duplicate_requests_have_one_effect_and_one_response() {
    let shop = shop().await;
    let (things, caller) = (batcher(&shop), keyed(&user(), "key"));
    let responses = join_all((0..200).map(|_| submit(&things, &caller, "glass"))).await;
    let first = responses[0].clone().unwrap();
    assert!(responses.iter().all(|response| response.as_ref() == Ok(&first)), "{responses:?}");
    assert_eq!((shop.runs(), shop.count("things").await, shop.count("idempotency_records").await), (1, 1, 1));
}

#[tokio::test]
async fn each_request_of_a_batch_has_its_own_outcome() {
    let shop = shop().await;
    let things = batcher(&shop);
    shop.make(&user(), "glass").await.unwrap();
    let reused = keyed(&user(), "key");
    let cup = submit(&things, &reused, "cup").await.unwrap();
    let (taken, faulty, anyone) = (keyed(&user(), "key"), keyed(&user(), "key"), user());
    let requests = [(&taken, "glass"), (&reused, "jug"), (&faulty, "cracked"), (&reused, "cup"), (&anyone, "bowl")];
    let runs = shop.runs();
    let responses = join_all(requests.map(|(caller, name)| submit(&things, caller, name))).await;
    let outcomes = responses
        .iter()
        .map(|response| response.as_ref().map(|thing| thing.name.as_str()).map_err(|e| e.code.as_ref()));
    let expected =
        [Err("name_already_exists"), Err("idempotency_key_reused"), Err("unavailable"), Ok("cup"), Ok("bowl")];
    assert_eq!(outcomes.collect::<Vec<_>>(), expected);
    assert_eq!((responses[3].clone(), shop.runs()), (Ok(cup), runs + 1), "one transaction for all of them");

    let refusal = responses[0].clone().unwrap_err();
    assert_eq!(refusal.correlation_id, Some(taken.correlation_id));
    shop.test.owner().await.execute("DELETE FROM things.things", &[]).await.unwrap();
    let retried = Caller { correlation_id: CorrelationId::new(), ..taken };
    assert_eq!(submit(&things, &retried, "glass").await, Err(refusal), "a refusal is stored");
    let remembered = "idempotency_records WHERE result ->> 'status' = '503'";
    assert_eq!(shop.count(remembered).await, 0, "a server error is not stored");
}

#[tokio::test]
async fn a_request_left_out_of_a_batch_runs_alone_under_the_same_key() {
    let shop = shop().await;
    let (things, caller, other) = (batcher(&shop), keyed(&user(), "key"), keyed(&user(), "key"));
    shop.make(&user(), "shy").await.unwrap();
    let (shy, jug) = tokio::join!(submit(&things, &caller, "shy"), submit(&things, &other, "jug"));
    assert_eq!((shy.clone().unwrap_err().code.as_ref(), jug.unwrap().name.as_str()), ("name_already_exists", "jug"));
    assert_eq!((submit(&things, &caller, "shy").await, shop.runs()), (shy, 3));
}

#[tokio::test]
async fn a_duplicate_in_flight_does_not_block_other_requests() {
    let shop = shop().await;
    let (things, caller, other) = (batcher(&shop), keyed(&user(), "key"), keyed(&user(), "key"));
    let (entered, leave) = (Arc::new(Notify::new()), Arc::new(Notify::new()));
    let (on_entry, on_leave) = (entered.clone(), leave.clone());
    let (database, first) = (shop.database.clone(), operation(&caller, "glass"));
    let first = tokio::spawn(async move {
        let held = idempotency::write(&database, first, move |tx| {
            Box::pin(async move {
                on_entry.notify_one();
                on_leave.notified().await;
                insert(tx, "glass".to_owned()).await
            })
        });
        held.await
    });
    entered.notified().await;
    let copy = submit(&things, &caller, "glass");
    let others = async {
        // If this waited for the duplicate, the duplicate would time out first.
        let jug = submit(&things, &other, "jug").await;
        leave.notify_one();
        jug
    };
    let (copy, jug) = tokio::join!(copy, others);
    assert_eq!(jug.unwrap().name, "jug");
    assert_eq!(copy, first.await.unwrap(), "the duplicate waits, and gets the same response");
}

#[tokio::test]
async fn an_effect_rolls_back_if_its_response_cannot_be_stored() {
    let shop = shop().await;
    let no_responses = "ALTER TABLE things.idempotency_records ADD CHECK (false)";
    shop.test.owner().await.batch_execute(no_responses).await.unwrap();
    submit(&batcher(&shop), &keyed(&user(), "key"), "glass").await.expect_err("its response cannot be stored");
    assert_eq!(shop.count("things").await, 0);
}

#[tokio::test]
async fn an_expired_key_is_used_anew() {
    let shop = shop().await;
    let (things, caller) = (batcher(&shop), keyed(&user(), "key"));
    let first = submit(&things, &caller, "glass").await.unwrap();
    let expire =
        "UPDATE things.idempotency_records SET created_at = now() - interval '25 hours'; DELETE FROM things.things";
    shop.test.owner().await.batch_execute(expire).await.unwrap();
    let second = submit(&things, &caller, "glass").await.unwrap();
    assert_ne!(second.id, first.id);
    assert_eq!(submit(&things, &caller, "glass").await, Ok(second));
}

/// The original request can commit between a batch's snapshot and its lock. Here its record appears even later.
#[tokio::test]
async fn a_response_that_the_lookup_missed_is_replayed_and_its_effect_not_repeated() {
    let shop = shop().await;
    let (things, caller) = (batcher(&shop), keyed(&user(), "key"));
    let first = submit(&things, &caller, "glass").await.unwrap();
    let (owner, watcher) = (shop.test.owner().await, shop.test.owner().await);
    let hide = "CREATE TABLE hidden AS TABLE things.idempotency_records; DELETE FROM things.idempotency_records; DELETE FROM things.things";
    owner.batch_execute(hide).await.unwrap();
    owner
        .batch_execute(
            "BEGIN; LOCK things.things; INSERT INTO things.idempotency_records OVERRIDING SYSTEM VALUE TABLE hidden",
        )
        .await
        .unwrap();
    let commit = async {
        let is_waiting = "SELECT FROM pg_locks WHERE NOT granted AND relation = 'things.things'::regclass";
        testkit::eventually(Duration::from_secs(30), || async {
            watcher
                .query_opt(is_waiting, &[])
                .await
                .unwrap()
                .map(drop)
                .ok_or("the batch has not reached its effect".to_owned())
        })
        .await;
        owner.batch_execute("COMMIT").await.unwrap();
    };
    let (second, ()) = tokio::join!(submit(&things, &caller, "glass"), commit);
    assert_eq!((second, shop.count("things").await), (Ok(first), 0));
}
