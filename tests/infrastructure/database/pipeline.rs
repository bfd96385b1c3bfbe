//! Pipelined transactions, which send BEGIN with their first statement and COMMIT with their last.

use std::time::Duration;

use database::{Command, Database, Error, PoolLimits, Transaction};
use testkit::{TestDatabase, foundation_with};

const TABLES: &str = "CREATE TABLE notes (id integer PRIMARY KEY)";
const READ_DEFERRABLE: &str = "SELECT current_setting('transaction_deferrable') AS begun";

database::statements! {
    NOTE = "INSERT INTO notes (id) VALUES ($1)";
    ISOLATION = "SELECT current_setting('transaction_isolation')";
    DIVIDE = "SELECT 6 / n, current_setting('plan_cache_mode') FROM unnest($1::int[]) AS n";
}

async fn one_connection() -> (TestDatabase, Database) {
    let db = TestDatabase::new(&[foundation_with("users", "users", TABLES)]).await;
    let limits = PoolLimits { max: 1, warm: 0, wait: Duration::from_secs(5), ..PoolLimits::default() };
    let database = db.database_with("users", "users", &limits);
    (db, database)
}

fn note(id: i32) -> Command<'static> {
    Command::new(NOTE).with(id)
}

async fn noted(database: &Database) -> Vec<i32> {
    let db = database.read().await.expect("connect");
    let rows = db.query("SELECT id FROM notes ORDER BY id", &[]).await.expect("read");
    rows.iter().map(|row| row.get("id")).collect()
}

/// Opens the transaction, and makes sure that it is open.
async fn open(tx: &Transaction) -> Result<(), Error> {
    let rows = tx.open_with(READ_DEFERRABLE, &[]).await?;
    assert_eq!(rows[0].get::<_, String>("begun"), "on", "the statement sees that BEGIN came before it");
    Ok(())
}

#[tokio::test]
async fn the_last_statements_are_sent_with_the_commit() {
    let (_db, database) = one_connection().await;
    let after = database
        .write_opening(|tx| {
            Box::pin(async move {
                open(tx).await?;
                tx.all(&[note(1), note(2)]).await?;
                tx.last(&[note(3), note(4)]).await?;
                Ok::<_, Error>(tx.execute(NOTE, &[&5]).await)
            })
        })
        .await
        .expect("committed");
    assert!(matches!(after, Err(Error::Ended)), "later statements are refused: {after:?}");
    assert_eq!(noted(&database).await, [1, 2, 3, 4]);
}

#[tokio::test]
async fn a_failing_last_statement_rolls_everything_back() {
    let (_db, database) = one_connection().await;
    for failing in [0, 1, 2] {
        let result: Result<_, Error> = database
            .write_opening(move |tx| {
                Box::pin(async move {
                    open(tx).await?;
                    tx.execute(NOTE, &[&1]).await?;
                    let commands: Vec<Command<'_>> =
                        (0..3).map(|at| note(if at == failing { 1 } else { 10 + at })).collect();
                    tx.last(&commands).await
                })
            })
            .await;
        let error = result.expect_err("a duplicate note");
        assert_eq!(error.constraint(), Some("notes_pkey"));
        assert_eq!(noted(&database).await, [0; 0]);
    }
}

/// The unsent statement never reaches the server, which would otherwise commit the others.
#[tokio::test]
async fn a_last_statement_that_cannot_be_sent_rolls_everything_back() {
    let (_db, database) = one_connection().await;
    for unsendable in [0, 1, 2] {
        let result: Result<_, Error> = database
            .write_opening(move |tx| {
                Box::pin(async move {
                    open(tx).await?;
                    tx.execute(NOTE, &[&1]).await?;
                    let mut commands = vec![note(2), note(3)];
                    commands.insert(unsendable, Command::new(NOTE).with("no number"));
                    tx.last(&commands).await
                })
            })
            .await;
        result.expect_err("the column takes numbers");
        assert_eq!(noted(&database).await, [0; 0]);
    }
}

/// Batch transactions force index plans however they are opened. Other transactions keep the default planner settings.
#[tokio::test]
async fn only_batch_transactions_force_index_plans() {
    const READ_PLANS: &str =
        "SELECT current_setting('plan_cache_mode') || ' ' || current_setting('enable_seqscan') AS plans";
    let (_db, database) = one_connection().await;
    let plans_of = |row: database::Row| row.get::<_, String>("plans");
    let as_usual = plans_of(database.read().await.unwrap().query_one(READ_PLANS, &[]).await.unwrap());
    let batch = database.write_batch(|tx| Box::pin(tx.query_one(READ_PLANS, &[]))).await.map(plans_of);
    assert_eq!(batch.unwrap(), "force_generic_plan off");
    let opened: Result<_, Error> = database.write_opening(|tx| Box::pin(tx.open_with(READ_PLANS, &[]))).await;
    assert_eq!(plans_of(opened.unwrap().remove(0)), "force_generic_plan off");
    let one = database.write(|tx| Box::pin(tx.query_one(READ_PLANS, &[]))).await.map(plans_of);
    assert_eq!((one.unwrap(), as_usual), ("auto on".to_owned(), "auto on".to_owned()));
}

#[tokio::test]
async fn ignoring_an_error_of_the_last_statements_fails_the_transaction() {
    let (_db, database) = one_connection().await;
    let result: Result<bool, Error> = database
        .write_opening(|tx| {
            Box::pin(async move {
                open(tx).await?;
                Ok(tx.last(&[note(1), note(1)]).await.is_ok())
            })
        })
        .await;
    assert!(matches!(result, Err(Error::Ended)), "nothing is committed: {result:?}");
    assert_eq!(noted(&database).await, [0; 0]);
}

#[tokio::test]
async fn the_last_statements_do_not_commit_in_a_plain_write() {
    let (_db, database) = one_connection().await;
    let result: Result<(), Error> = database
        .write(|tx| {
            Box::pin(async move {
                tx.last(&[note(1)]).await?;
                tx.execute(NOTE, &[&1]).await.map(drop)
            })
        })
        .await;
    result.expect_err("a duplicate note");
    assert_eq!(noted(&database).await, [0; 0]);
}

#[tokio::test]
async fn a_transaction_that_is_never_opened_writes_nothing() {
    let (_db, database) = one_connection().await;
    let nothing: Result<i32, Error> = database.write_opening(|_| Box::pin(async { Ok(7) })).await;
    assert_eq!(nothing.expect("nothing to commit"), 7);
    assert_eq!(noted(&database).await, [0; 0]);
}

#[tokio::test]
async fn statements_in_before_more_roll_back_with_the_rest() {
    let (_db, database) = one_connection().await;
    let write = |second| {
        database.write_opening(move |tx| {
            Box::pin(async move {
                open(tx).await?;
                tx.before_more(tx.last(&[note(1)])).await?;
                tx.last(&[note(second)]).await?;
                Ok::<_, Error>(tx.execute(NOTE, &[&3]).await)
            })
        })
    };
    write(1).await.expect_err("a duplicate note");
    assert_eq!(noted(&database).await, [0; 0]);
    assert!(matches!(write(2).await, Ok(Err(Error::Ended))), "the final statements have committed");
    assert_eq!(noted(&database).await, [1, 2]);
}

/// PostgreSQL enables JIT by default, and compiles a statement on every call if it looks expensive.
#[tokio::test]
async fn batch_transactions_disable_jit_whatever_the_server_setting() {
    let (db, database) = one_connection().await;
    let as_it_comes = "DO $$ BEGIN EXECUTE format('ALTER DATABASE %I SET jit = on', current_database()); END $$";
    db.owner().await.batch_execute(as_it_comes).await.expect("the owner has the privilege");
    let jit = database.write_batch(|tx| Box::pin(tx.query_one("SHOW jit", &[]))).await.expect("query");
    assert_eq!(jit.get::<_, &str>("jit"), "off");
}

#[tokio::test]
async fn a_read_by_keys_gets_a_generic_plan_and_leaves_no_transaction_open() {
    let (_db, database) = one_connection().await;
    let db = database.read().await.unwrap();
    let values = |rows: Vec<database::Row>| (rows[0].get::<_, i32>(0), rows[0].get::<_, String>(1));
    assert_eq!(values(db.query_by_keys(DIVIDE, &[2]).await.unwrap()), (3, "force_generic_plan".to_owned()));
    assert!(db.query_by_keys(DIVIDE, &[0]).await.is_err());
    assert_eq!(values(db.query(DIVIDE, &[&vec![3]]).await.unwrap()), (2, "auto".to_owned()));
}

#[tokio::test]
async fn pipelined_reads_share_a_snapshot() {
    let (_db, database) = one_connection().await;
    let (db, commands) = (database.read().await.unwrap(), [Command::read(ISOLATION)]);
    for rows in [db.all(&commands).await, db.all_by_keys(&commands).await] {
        assert_eq!(rows.unwrap()[0][0].get::<_, &str>(0), "repeatable read");
    }
}

#[tokio::test]
async fn a_snapshot_hides_later_commits_and_ends_after_an_error_or_cancellation() {
    let (test, database) = one_connection().await;
    let (db, writer) = (database.read().await.unwrap(), test.database("users", "users"));
    let insert = async |id| writer.write_autocommit().await.unwrap().run(&note(id)).await.unwrap();
    let count = async || db.query("SELECT FROM notes", &[]).await.unwrap().len();
    let failed = db.snapshot(Box::pin(async {
        db.all(&[Command::read(ISOLATION)]).await.unwrap();
        insert(1).await;
        assert_eq!(count().await, 0);
        db.query_by_keys(DIVIDE, &[0]).await
    }));
    assert!(failed.await.is_err());
    assert_eq!(count().await, 1);

    let started = tokio::sync::Notify::new();
    let endless = db.snapshot::<(), Error>(Box::pin(async {
        assert_eq!(count().await, 1);
        started.notify_one();
        std::future::pending().await
    }));
    tokio::select! { _ = endless => unreachable!(), () = started.notified() => {} }
    drop(db);
    insert(2).await;
    assert_eq!(noted(&database).await, [1, 2]);
}

#[tokio::test]
async fn a_read_by_keys_does_not_commit_the_transaction_around_it() {
    let (_db, database) = one_connection().await;
    let result = database.write(|tx| {
        Box::pin(async move {
            tx.run(&note(1)).await?;
            tx.query_by_keys(DIVIDE, &[2]).await?;
            tx.run(&note(1)).await
        })
    });
    assert!(result.await.is_err());
    assert_eq!(noted(&database).await, [0; 0]);
}
