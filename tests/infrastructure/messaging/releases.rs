//! Rolling upgrades: consumers of the previous release keep working on the same queues after a migration.

use database::migrate::{self, DataLoss};
use domain::EventId;
use events::topology::Exchange;
use testkit::connect;
use tokio_postgres::{Client, Statement};
use uuid::Uuid;

use crate::messaging::harness::{Harness, Kind, PRODUCTS, body, drafts, orders};

/// The last migration before scans used a low-water mark.
const BEFORE_LOW_WATER: i32 = 6;

/// A consumer of that release. Its statements have no start position and were prepared before the migration.
struct OldConsumer {
    client: Client,
    take: Statement,
    receive: Statement,
    drain: Statement,
    lease: Uuid,
}

impl OldConsumer {
    async fn start(shop: &Harness) -> OldConsumer {
        let client = connect(shop.db.owner_url()).await;
        client.batch_execute("SET ROLE prost_orders; SET search_path = orders").await.expect("as orders");
        let take = client.prepare("SELECT event_id FROM messaging.take($1, $2)").await.expect("prepare");
        let receive = "SELECT id, body, attempts, deliveries FROM messaging.receive($1, $2, $3, $4)";
        let receive = client.prepare(receive).await.expect("prepare");
        let drain = client.prepare("SELECT body FROM messaging.drain($1, $2)").await.expect("prepare");
        OldConsumer { client, take, receive, drain, lease: Uuid::new_v4() }
    }

    async fn take(&self) -> Vec<EventId> {
        self.client.batch_execute("BEGIN DEFERRABLE").await.expect("begin");
        let taken = self.client.query(&self.take, &[&orders().name(), &10_i32]).await.expect("take");
        self.client.batch_execute("COMMIT").await.expect("commit");
        taken.iter().map(|row| row.get("event_id")).collect()
    }

    async fn drain(&self) -> Vec<String> {
        let drained = self.client.query(&self.drain, &[&orders().name(), &10_i32]).await.expect("drain");
        drained.iter().map(|row| row.get("body")).collect()
    }

    async fn receive(&self) -> Vec<String> {
        let (queue, lease) = (orders().name(), self.lease);
        let leased = self.client.query(&self.receive, &[&queue, &10_i32, &lease, &20_f64]).await.expect("receive");
        let ids: Vec<i64> = leased.iter().map(|row| row.get("id")).collect();
        self.client.query("SELECT messaging.ack($1, $2, $3)", &[&queue, &ids, &lease]).await.expect("acknowledge");
        leased.iter().map(|row| row.get("body")).collect()
    }
}

#[tokio::test]
async fn a_consumer_of_the_previous_release_works_after_the_low_water_migration() {
    let shop = Harness::new(Kind::Direct).await;
    let migrations = messaging::migrations().expect("well-formed");
    // No data is lost, but the check also counts statements inside functions.
    migrate::down(&shop.owner, &migrations, BEFORE_LOW_WATER, DataLoss::Allow).await.expect("down");
    let old_consumer = OldConsumer::start(&shop).await;
    assert_receives_all(&old_consumer, &shop).await;
    migrate::up(&shop.owner, &[migrations]).await.expect("up");
    assert_receives_all(&old_consumer, &shop).await;
}

/// Checks that directly enqueued messages are dequeued and published ones are leased, as in that release. The sender's
/// statements were also prepared before the migration.
async fn assert_receives_all(old_consumer: &OldConsumer, shop: &Harness) {
    let (sent, published) = (drafts(1), drafts(1));
    shop.record(&sent).await;
    shop.publish_raw(Exchange::Products, PRODUCTS, &[body(&published[0])]).await;
    assert_eq!(old_consumer.take().await, [sent[0].envelope.event_id]);
    assert_eq!(old_consumer.receive().await, [body(&published[0])]);
    let watched = drafts(1);
    shop.record(&watched).await;
    assert_eq!(old_consumer.drain().await, [body(&watched[0])]);
    assert_eq!((old_consumer.take().await, old_consumer.receive().await), (vec![], vec![]));
}
