//! Tests of calls that lose their database connection: only those that are safe to repeat run again.

use std::sync::Arc;

use axum::body::Body;
use axum::http::Request;
use database::{Command, Database};
use domain::CorrelationId;
use service::idempotency::{self, Operation, Requests};
use service::server::{AppConfig, app};
use service::{Api, Caller, Error, IdempotencyKey, TokenKeys, async_methods};
use testkit::{TestDatabase, foundation_with};
use tower::ServiceExt;

/// `fail(n)` acts like a stopping server in its first `n` calls.
const TABLES: &str = "CREATE TABLE things (id integer);
    CREATE SEQUENCE calls;
    GRANT USAGE ON SEQUENCE calls TO PUBLIC;
    CREATE FUNCTION fail(times integer) RETURNS void LANGUAGE plpgsql AS $$
        BEGIN IF nextval('calls') <= times THEN RAISE SQLSTATE '57P01'; END IF; END $$";
const INSERT: &str = "INSERT INTO things VALUES (1)";

service::client! {
    /// Calls the service.
    ThingsClient, "things"
}

#[service::api(client = ThingsClient)]
pub trait ThingsApi: Send + Sync {
    #[get("/things/{failures}", public)]
    async fn read(&self, caller: &Caller, failures: i32) -> Result<(), Error>;

    /// Commits, and then loses its connection once.
    #[post("/things", public)]
    async fn create(&self, caller: &Caller) -> Result<(), Error>;

    #[post("/logins", public, ignores_key)]
    async fn log_in(&self, caller: &Caller) -> Result<(), Error>;

    #[post("/previews", public, ignores_key, idempotent)]
    async fn preview(&self, caller: &Caller) -> Result<(), Error>;
}

struct Things(Database);

#[async_methods]
impl ThingsApi for Things {
    async fn read(&self, _: &Caller, failures: i32) -> Result<(), Error> {
        self.0.read().await?.query("SELECT fail($1)", &[&failures]).await?;
        Ok(())
    }

    async fn create(&self, caller: &Caller) -> Result<(), Error> {
        let operation = Operation::new(ThingsClient::CREATE, caller, None, &())?;
        idempotency::write(&self.0, operation, |tx| Box::pin(async { Ok(tx.execute(INSERT, &[]).await?) })).await?;
        self.read(caller, 1).await
    }

    async fn log_in(&self, caller: &Caller) -> Result<(), Error> {
        self.read(caller, 1).await
    }

    async fn preview(&self, caller: &Caller) -> Result<(), Error> {
        self.read(caller, 1).await
    }
}

async fn things() -> (TestDatabase, Api, Caller) {
    let test = TestDatabase::new(&[foundation_with("things", "things", TABLES)]).await;
    let api = Api::default().with::<dyn ThingsApi>(Arc::new(Things(test.database("things", "things"))));
    (test, api, Caller::anonymous(CorrelationId::new()))
}

/// Returns the status, the number of attempts and the number of stored rows, and resets both numbers.
async fn outcome(test: &TestDatabase, result: Result<(), Error>) -> (u16, i64, i64) {
    let owner = test.owner().await;
    let row = owner
        .query_one("SELECT last_value, (SELECT count(*) FROM things.things) FROM things.calls", &[])
        .await
        .expect("count");
    owner.batch_execute("ALTER SEQUENCE things.calls RESTART; DELETE FROM things.things").await.expect("reset");
    (result.map_or_else(|error| error.status.as_u16(), |()| 204), row.get(0), row.get(1))
}

#[tokio::test]
async fn a_read_is_repeated_up_to_three_times_in_process_and_over_http() {
    let (test, api, caller) = things().await;
    let client: ThingsClient = api.client();
    assert_eq!(outcome(&test, client.read(&caller, 1).await).await, (204, 2, 0));
    assert_eq!(outcome(&test, client.preview(&caller).await).await, (204, 2, 0));
    assert_eq!(outcome(&test, client.read(&caller, 99).await).await, (503, 4, 0));

    let keys = TokenKeys::new("a secret that is 32 bytes long or more", None).unwrap();
    let routes = app(api.into_router(), AppConfig::new("things", keys));
    let response = routes.oneshot(Request::get("/things/1").body(Body::empty()).unwrap()).await.unwrap();
    assert_eq!(response.status(), 204);
}

#[tokio::test]
async fn a_write_that_may_have_committed_is_repeated_only_under_its_key() {
    let (test, api, caller) = things().await;
    let client: ThingsClient = api.client();
    let keyed = caller.with_idempotency_key(Some(IdempotencyKey::new("0123456789abcdef").unwrap()));
    assert_eq!(outcome(&test, client.create(&caller).await).await, (503, 1, 1));
    assert_eq!(outcome(&test, client.create(&keyed).await).await, (204, 2, 1));
    assert_eq!(outcome(&test, client.log_in(&keyed).await).await, (503, 1, 0));
}

#[tokio::test]
async fn a_batch_without_keys_is_repeated_only_if_no_commit_was_sent() {
    const FAIL_ONCE: &database::WriteSql = &database::Sql::classified("SELECT fail(1)");
    let (test, _, caller) = things().await;
    for (sends_commit, expected) in [(false, (204, 2, 1)), (true, (503, 1, 0))] {
        let batcher: Requests<(), ()> = idempotency::batcher(test.database("things", "things"), move |tx, _, _| {
            Box::pin(async move {
                tx.open_with(INSERT, &[]).await?;
                let fail = [Command::new(FAIL_ONCE)];
                if sends_commit {
                    tx.last(&fail).await?
                } else {
                    tx.all(&fail).await?
                };
                Ok(vec![Some(Ok(()))])
            })
        });
        let operation = Operation::new(ThingsClient::CREATE, &caller, None, &()).unwrap();
        assert_eq!(outcome(&test, batcher.submit((operation, ())).await).await, expected);
    }
}
