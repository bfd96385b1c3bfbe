//! Test fixture: the payments service on a real database, with a simulated orders service.

use std::sync::Arc;
use std::time::Duration;

use chrono::{DateTime, Utc};
use database::migrate::Migrations;
use database::{Database, outbox};
use domain::{CorrelationId, Currency, Money, OrderId, PaymentId, UserId};
use events::{Draft, Event, PaymentRequested, RefundRequested};
use messaging::Relay;
use payments::{
    Charge, ChargeOutcome, PageRequest, PaymentProvider, Payments, PaymentsConfig, Providers, TestProvider,
    UnknownOutcome,
};
use serde_json::Value;
use service::jobs::Jobs;
use service::{Caller, Claims, Role};
use testkit::{TestDatabase, drain_until_idle, eventually, foundation_with, publish_to_postgres};
use tokio::task::JoinHandle;
use tokio_postgres::Client;
use tokio_util::sync::CancellationToken;

pub const SOON: Duration = Duration::from_secs(20);

pub fn migrations() -> Vec<Migrations> {
    vec![payments::migrations().unwrap(), foundation_with("orders", "orders", "")]
}

/// Returns production settings with a shorter polling interval.
pub fn fast_polling() -> PaymentsConfig {
    PaymentsConfig { sweep: Duration::from_millis(50), ..default_config() }
}

/// Returns settings with short leases, for crash tests. On a busy machine a healthy call may then run twice.
pub fn short_leases() -> PaymentsConfig {
    PaymentsConfig { lease: Duration::from_millis(500), ..fast_polling() }
}

pub fn euro(text: &str) -> Money {
    Money::parse(text, Currency::EUR).unwrap()
}

pub fn test_provider(database: &Database) -> Arc<dyn PaymentProvider> {
    Arc::new(TestProvider::new(database.clone(), Duration::from_millis(100)))
}

/// Returns a charge of 12.50, for a direct call to a provider.
pub fn charge(method: &str) -> Charge {
    Charge { key: PaymentId::new(), order_id: OrderId::new(), amount: euro("12.50"), method: method.to_owned() }
}

pub fn page() -> PageRequest {
    PageRequest {
        order_number: Some("P-100001".to_owned()),
        email: None,
        language: None,
        due_at: Utc::now() + Duration::from_secs(600),
        shop_url: "https://shop.test".to_owned(),
        all_methods: false,
        hold: false,
        ship_to: None,
    }
}

/// Returns the provider's id at the end of an open page's URL.
pub fn page_id(outcome: Result<ChargeOutcome, UnknownOutcome>) -> String {
    let Ok(ChargeOutcome::Open { url }) = outcome else { panic!("{outcome:?}") };
    url.rsplit(['/', '=']).next().unwrap().to_owned()
}

pub struct Shop {
    pub service: Arc<Payments>,
    pub database: Database,
    pub owner: Client,
    pub orders: Database,
    pub test: TestDatabase,
    shutdown: CancellationToken,
    tasks: Vec<JoinHandle<()>>,
}

impl Shop {
    pub async fn open() -> Shop {
        Shop::open_with(fast_polling(), |provider| provider).await
    }

    /// Starts a shop with the test provider, optionally wrapped.
    pub async fn open_with(
        config: PaymentsConfig,
        wrap: impl FnOnce(Arc<dyn PaymentProvider>) -> Arc<dyn PaymentProvider>,
    ) -> Shop {
        let test = TestDatabase::reused(&migrations()).await;
        Shop::open_on(test, config, |database| Providers::new(wrap(test_provider(database)))).await
    }

    /// Starts a shop on an existing database.
    pub async fn open_on(
        test: TestDatabase,
        config: PaymentsConfig,
        providers: impl FnOnce(&Database) -> Providers,
    ) -> Shop {
        let database = test.database("payments", "payments");
        let service = Payments::new(database.clone(), providers(&database), config);
        Shop::serving(test, database, service).await
    }

    /// Starts the tasks of `service`.
    pub async fn serving(test: TestDatabase, database: Database, service: Arc<Payments>) -> Shop {
        let orders = test.database("orders", "orders");
        let shutdown = CancellationToken::new();
        let mut tasks = vec![
            tokio::spawn(payments::background(Arc::clone(&service), Jobs::new("payments", shutdown.clone()))),
            tokio::spawn(Relay::new("orders", orders.clone(), test.transport(&orders)).run(shutdown.clone())),
            tokio::spawn(Relay::new("payments", database.clone(), test.transport(&database)).run(shutdown.clone())),
        ];
        for consumer in payments::consumers(&service) {
            tasks.push(tokio::spawn(consumer.run(test.transport(&database), shutdown.clone())));
        }
        let owner = test.owner().await;
        Shop { service, database, owner, orders, test, shutdown, tasks }
    }

    /// Shuts down gracefully and returns the database.
    pub async fn close(self) -> TestDatabase {
        self.shutdown.cancel();
        for task in self.tasks {
            task.await.unwrap();
        }
        self.test
    }

    /// Publishes events as the order saga does, each twice.
    pub async fn send(&self, drafts: Vec<Draft>) {
        for draft in &drafts {
            let body = serde_json::to_string(&draft.envelope).unwrap();
            publish_to_postgres(&self.owner, draft.exchange.name(), draft.routing_key, &body).await;
        }
        self.orders.write(move |tx| Box::pin(async move { outbox::record(tx, &drafts).await })).await.unwrap();
    }

    pub async fn request(&self, order: &Order) {
        self.send(vec![order.payment_requested()]).await;
    }

    pub async fn request_refund(&self, order: &Order) {
        self.send(vec![order.refund_requested()]).await;
    }

    /// Waits until every message is handled.
    pub async fn wait_until_idle(&self) {
        drain_until_idle(&self.test, &self.test.transport(&self.database), &["payments"], SOON).await;
    }

    /// Returns the type and payload of each event published for an order, oldest first.
    pub async fn events_of(&self, order: &Order) -> Vec<(String, Value)> {
        self.owner
            .query(
                "SELECT event_type, envelope FROM payments.events WHERE aggregate_id = $1 ORDER BY event_id",
                &[&order.id],
            )
            .await
            .unwrap()
            .iter()
            .map(|row| (row.get("event_type"), row.get("envelope")))
            .collect()
    }

    /// Waits for `count` events of a type for the order. Returns the last payload.
    pub async fn wait_for_event(&self, order: &Order, event_type: &str, count: usize) -> Value {
        eventually(SOON, || async {
            let published = self.events_of(order).await;
            let matching: Vec<&Value> =
                published.iter().filter(|(name, _)| name == event_type).map(|(_, envelope)| envelope).collect();
            match matching.last() {
                Some(last) if matching.len() >= count => Ok(last["payload"].clone()),
                _ => Err(format!("{} of {count} {event_type}; published {published:?}", matching.len())),
            }
        })
        .await
    }

    /// Returns the payment's status.
    pub async fn status(&self, order: &Order) -> String {
        self.owner
            .query_one("SELECT status FROM payments.payments WHERE order_id = $1", &[&order.id])
            .await
            .unwrap()
            .get("status")
    }

    /// Returns the status and call count of each of the order's charges in the provider's ledger.
    pub async fn provider_charges(&self, order: &Order) -> Vec<(String, i32)> {
        self.owner
            .query("SELECT status, calls FROM payments.test_provider_charges WHERE order_id = $1", &[&order.id])
            .await
            .unwrap()
            .iter()
            .map(|row| (row.get("status"), row.get("calls")))
            .collect()
    }

    /// Returns the order's net amount at the provider: captured minus refunded.
    pub async fn net(&self, order: &Order) -> String {
        self.owner
            .query_one(
                "SELECT coalesce(sum(amount - refunded) FILTER (WHERE status = 'captured'), 0)::numeric(19, 2)::text
                     AS net
                 FROM payments.test_provider_charges WHERE order_id = $1",
                &[&order.id],
            )
            .await
            .unwrap()
            .get("net")
    }

    /// Requests a hosted payment, and returns the URL of its page.
    pub async fn open_page(&self, order: &Order) -> String {
        use payments_client::PaymentsApi;
        self.request(order).await;
        eventually(SOON, || async {
            let payment = self.service.payments_of_order(&admin(), order.id).await.unwrap().items.pop();
            payment.and_then(|payment| payment.payment_url).ok_or_else(|| "no page yet".to_owned())
        })
        .await
    }

    /// Makes every scheduled read of an unpaid page due in an hour, so that only a trigger can cause one.
    pub async fn stop_polling(&self) {
        let sql = "CREATE FUNCTION later() RETURNS trigger LANGUAGE plpgsql AS
                'BEGIN NEW.next_attempt_at := now() + interval ''1 hour''; RETURN NEW; END';
            CREATE TRIGGER later BEFORE UPDATE ON payments.payments FOR EACH ROW
                WHEN (NEW.polls > OLD.polls AND NEW.next_attempt_at > now()) EXECUTE FUNCTION later();";
        self.owner.batch_execute(sql).await.unwrap();
    }

    /// Makes the polls with these names due, and waits until each has been claimed.
    pub async fn poll(&self, names: &[&str]) {
        let make_due = "UPDATE payments.provider_polls SET polled_at = 'epoch' WHERE name = ANY($1)";
        let claimed =
            "SELECT count(DISTINCT name) FROM payments.provider_polls WHERE name = ANY($1) AND polled_at > 'epoch'";
        self.owner.execute(make_due, &[&names]).await.unwrap();
        eventually(SOON, || async {
            let count: i64 = self.owner.query_one(claimed, &[&names]).await.unwrap().get(0);
            if usize::try_from(count) == Ok(names.len()) { Ok(()) } else { Err(format!("{count} of {names:?}")) }
        })
        .await;
    }

    /// Repeats these polls until their problem is the `expected` one.
    pub async fn poll_until_problem(&self, names: &[&str], expected: Option<&str>) {
        eventually(SOON, || async {
            self.poll(names).await;
            let problem = payments::failing_polls(&self.service).await.unwrap();
            if problem.as_deref() == expected { Ok(()) } else { Err(format!("{problem:?}")) }
        })
        .await;
    }

    /// Returns the payment as an admin sees it.
    pub async fn shown(&self, order: &Order) -> payments_client::Payment {
        use payments_client::PaymentsApi;
        self.service.payments_of_order(&admin(), order.id).await.unwrap().items.remove(0)
    }
}

/// An order that requests a payment.
#[derive(Clone)]
pub struct Order {
    pub id: OrderId,
    pub user: UserId,
    pub correlation: CorrelationId,
    pub method: String,
    pub amount: Money,
    /// The order's payment deadline.
    pub due_at: DateTime<Utc>,
    pub email: Option<String>,
    pub hold: bool,
}

impl Order {
    pub fn new(method: &str, amount: &str) -> Order {
        Order {
            id: OrderId::new(),
            user: UserId::new(),
            correlation: CorrelationId::new(),
            method: method.to_owned(),
            amount: euro(amount),
            due_at: Utc::now() + Duration::from_secs(600),
            email: None,
            hold: false,
        }
    }

    pub fn payment_requested(&self) -> Draft {
        self.draft(&PaymentRequested {
            order_id: self.id,
            user_id: self.user,
            statuses: Vec::new(),
            amount: self.amount,
            payment_method: self.method.clone(),
            due_at: self.due_at,
            order_number: domain::payment_method::is_deferred(&self.method).then(|| "P-100001".to_owned()),
            email: self.email.clone(),
            language: None,
            received: false,
            hold: self.hold,
            shipping_address: None,
            gift_cards: Vec::new(),
            gift_cards_sold: Vec::new(),
        })
    }

    pub fn refund_requested(&self) -> Draft {
        self.draft(&RefundRequested {
            order_id: self.id,
            user_id: self.user,
            statuses: Vec::new(),
            reason: "cancelled by the shopper".to_owned(),
        })
    }

    fn draft<E: Event>(&self, event: &E) -> Draft {
        Draft::new(event, 1, self.correlation, "orders")
    }
}

pub fn caller(user: UserId, role: Role) -> Caller {
    let claims = Claims::new(user, "someone@example.com", "someone", role);
    Caller { claims: Some(Arc::new(claims)), ..Caller::anonymous(CorrelationId::new()) }
}

pub fn admin() -> Caller {
    caller(UserId::new(), Role::Admin)
}

/// The configuration of a shop whose merchant has set nothing.
pub fn default_config() -> PaymentsConfig {
    PaymentsConfig::new(shop_settings::Shop::default().into())
}
