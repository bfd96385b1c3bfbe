//! Alerts across replicas and outages. The end-to-end tests cause each problem in a real shop.

use std::sync::Arc;
use std::time::Duration;

use admin_api::problems::{Alert, Alerts, AlertsApi, Channel, Checks, Kind, Monitor, ProblemsApi, ShopHealth, Source};
use admin_api::{Admin, AdminClient};
use database::Database;
use service::jobs::Jobs;
use service::{Api, Error, Shutdown, TokenKeys, async_methods};
use testkit::{TestDatabase, foundation_with};
use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel};

use crate::admin_api::support::LIMIT;

const INTERVAL: Duration = Duration::from_millis(50);
const TABLES: &str = concat!(
    include_str!("../../../services/users/migrations/0022_problems.up.sql"),
    "CREATE TABLE findings (detail text)"
);

struct Merchant(UnboundedSender<Alert>);

#[async_methods]
impl Channel for Merchant {
    fn recipients(&self) -> Vec<String> {
        vec!["ada@example.com".to_owned()]
    }

    async fn send(&self, _recipient: &str, alert: &Alert) -> Result<(), String> {
        self.0.send(alert.clone()).map_err(|error| error.to_string())
    }
}

struct Fixture {
    db: TestDatabase,
    merchant: Arc<dyn Channel>,
    received: UnboundedReceiver<Alert>,
}

async fn finding(database: Database) -> Result<Option<String>, Error> {
    Ok(database.read().await?.query_opt("SELECT detail FROM findings", &[]).await?.map(|row| row.get(0)))
}

impl Fixture {
    async fn new() -> Fixture {
        let (sender, received) = unbounded_channel();
        let db = TestDatabase::new(&[foundation_with("users", "users", TABLES)]).await;
        Fixture { db, merchant: Arc::new(Merchant(sender)), received }
    }

    fn alerts(&self, database: Option<Database>, tasks: &Shutdown) -> Arc<Alerts> {
        let (alerts, task) = Alerts::start(database, vec![self.merchant.clone()], INTERVAL, tasks.token());
        tasks.spawn("alerts", task);
        alerts
    }

    fn monitor(&self, users: AdminClient, tasks: &Shutdown) {
        let monitor = Monitor {
            services: vec![("users", users.clone())],
            users,
            fallback: self.alerts(None, tasks),
            jobs: Jobs::new("process", tasks.token()),
            health: ShopHealth::default(),
            keys: TokenKeys::new("a secret of tests that is long enough", None).expect("long enough"),
            interval: INTERVAL,
        };
        tasks.spawn("monitor", monitor.run(tasks.token()));
    }

    /// Starts pairs of a gateway and a users service.
    fn replicas(&self, count: usize) -> Shutdown {
        let tasks = Shutdown::new();
        for _ in 0..count {
            let database = self.db.database("users", "users");
            let operations = Admin::new("users", database.clone(), self.db.transport(&database));
            let checks = Checks::new(operations, vec![Source::new(Kind::DiskLow, database.clone(), finding)]);
            let api = Api::default()
                .with::<dyn ProblemsApi>(checks)
                .with::<dyn AlertsApi>(self.alerts(Some(database), &tasks));
            self.monitor(api.client(), &tasks);
        }
        tasks
    }

    async fn run(&self, sql: &str) {
        self.db.owner().await.batch_execute(sql).await.expect(sql);
    }

    async fn receives(&mut self, new: &[Kind], resolved: &[Kind]) {
        let alert = tokio::time::timeout(LIMIT, self.received.recv()).await.expect("an alert").expect("a sender");
        assert!(alert.problems.iter().map(|problem| &problem.kind).eq(new) && alert.resolved == resolved, "{alert:?}");
    }
}

#[tokio::test]
async fn a_problem_is_announced_once_across_replicas_restarts_and_database_failures() {
    let mut f = Fixture::new().await;
    f.run("INSERT INTO users.findings VALUES ('1 MB free')").await;
    let tasks = f.replicas(3);
    f.receives(&[Kind::DiskLow], &[]).await;
    assert!(tasks.wait(LIMIT).await);

    // The ledger cannot be written, and then not read either.
    f.run("ALTER TABLE users.problem_alerts ADD CONSTRAINT is_full CHECK (false) NOT VALID; ALTER TABLE users.findings RENAME TO lost").await;
    let tasks = f.replicas(1);
    f.receives(&[Kind::ServiceDown], &[]).await;
    f.run("ALTER TABLE users.problem_alerts RENAME TO away; ALTER TABLE users.lost RENAME TO findings").await;
    f.receives(&[], &[Kind::ServiceDown]).await;
    f.run("ALTER TABLE users.away DROP CONSTRAINT is_full; ALTER TABLE users.away RENAME TO problem_alerts").await;

    let others = f.replicas(2);
    f.run("DELETE FROM users.findings").await;
    f.receives(&[], &[Kind::DiskLow]).await;
    assert!(tasks.wait(LIMIT).await && others.wait(LIMIT).await);
    assert!(f.received.is_empty());

    // The gateway itself announces that the users service is gone.
    let tasks = Shutdown::new();
    f.monitor(Api::default().client(), &tasks);
    f.receives(&[Kind::ServiceDown], &[]).await;
    assert!(tasks.wait(LIMIT).await);
}
