//! Test fixture: an analytics service per test, and builders for order events.

use std::sync::Arc;
use std::time::Duration;

use analytics::{Analytics, AnalyticsConfig};
use analytics_client::{AnalyticsApi, Report, ReportName, ReportQuery, Rows};
use chrono::{DateTime, Utc};
use domain::*;
use events::*;
use messaging::Transport;
use service::jobs::Jobs;
use service::{Caller, Claims, Role, TokenKeys};
use shop_settings::CurrentShop;
use testkit::{TestDatabase, eventually, publish_to_postgres};
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

pub struct World {
    pub db: TestDatabase,
    pub keys: TokenKeys,
    pub analytics: Arc<Analytics>,
    pub shop: CurrentShop,
    transport: Transport,
    consumers: TaskTracker,
    shutdown: CancellationToken,
}

pub fn at(minute: i64) -> DateTime<Utc> {
    "2026-03-31T10:00:00Z".parse::<DateTime<Utc>>().unwrap() + chrono::Duration::minutes(minute)
}

pub fn eur(amount: &str) -> Money {
    Money::parse(amount, Currency::EUR).unwrap()
}

impl World {
    pub async fn new() -> World {
        World::with(default_config()).await
    }

    pub async fn with(config: AnalyticsConfig) -> World {
        let db = TestDatabase::reused(&[analytics::migrations().unwrap()]).await;
        let database = db.database(analytics::SERVICE, analytics::SCHEMA);
        let keys = TokenKeys::new("a secret of at least thirty-two bytes", None).unwrap();
        let shop = config.shop.clone();
        let analytics = Analytics::new(database.clone(), config);
        let transport = db.transport(&database);
        let (consumers, shutdown) = (TaskTracker::new(), CancellationToken::new());
        World { db, keys, analytics, shop, transport, consumers, shutdown }
    }

    pub fn start(&self) {
        self.consumers
            .spawn(analytics::follow_time_zone(self.analytics.clone(), Jobs::new("analytics", self.shutdown.clone())));
        for consumer in analytics::consumers(&self.analytics, Vec::new()) {
            self.consumers.spawn(consumer.run(self.transport.clone(), self.shutdown.clone()));
        }
    }

    pub async fn stop(&self) {
        self.shutdown.cancel();
        self.consumers.close();
        self.consumers.wait().await;
    }

    pub fn caller(&self, role: Role) -> Caller {
        let token = self.keys.sign(&Claims::new(UserId::new(), "a@example.com", "a", role)).unwrap();
        Caller::anonymous(CorrelationId::new()).with_token(&self.keys, token.reveal()).unwrap()
    }

    pub async fn publish(&self, drafts: &[Draft]) {
        let owner = self.db.owner().await;
        for draft in drafts {
            let body = serde_json::to_string(&draft.envelope).unwrap();
            let queues = publish_to_postgres(&owner, draft.exchange.name(), draft.routing_key, &body).await;
            assert!(queues > 0, "{} is not bound", draft.routing_key);
        }
    }

    /// Publishes archived envelopes, each twice and out of chronological order.
    pub async fn replay(&self, archived: &[String]) {
        let owner = self.db.owner().await;
        let mut twice: Vec<&String> = archived.iter().chain(archived).collect();
        twice.sort_by_key(|text| text.bytes().rev().collect::<Vec<u8>>());
        for text in twice {
            let envelope = Envelope::parse(text.as_bytes()).unwrap();
            let kind = topology::EVENTS.iter().find(|kind| kind.event_type == envelope.event_type).unwrap();
            assert!(publish_to_postgres(&owner, kind.exchange.name(), kind.routing_key, text).await > 0);
        }
    }

    /// Waits until every message in the service's queues is handled or dead-lettered.
    pub async fn idle(&self) {
        eventually(Duration::from_secs(20), || async {
            let depths = self.transport.depths().await.map_err(|error| error.to_string())?;
            let of_ours = depths.iter().filter(|depth| depth.service == analytics::SERVICE);
            let waiting: i64 = of_ours.map(|depth| depth.ready + depth.delayed).sum();
            if waiting == 0 { Ok(()) } else { Err(format!("{waiting} messages are queued")) }
        })
        .await;
    }

    pub async fn dead_letters(&self) -> i64 {
        let depths = self.transport.depths().await.unwrap();
        depths.iter().filter(|depth| depth.service == analytics::SERVICE).map(|depth| depth.dead).sum()
    }

    pub async fn report(&self, name: ReportName) -> Rows {
        let query = ReportQuery { from: Some(at(0).date_naive()), to: Some(at(0).date_naive()), limit: None };
        let Report { rows, .. } = self.analytics.report(&self.caller(Role::Admin), name, query).await.unwrap();
        rows
    }

    pub async fn reports(&self) -> Vec<Rows> {
        let mut all = Vec::new();
        for name in ReportName::ALL {
            all.push(self.report(name).await);
        }
        all
    }
}

/// The events of one order, as the services would publish them.
pub struct Story {
    pub order_id: OrderId,
    pub cart_id: CartId,
    user_id: UserId,
    correlation_id: CorrelationId,
    lines: Vec<OrderLine>,
    total: Money,
    test: bool,
}

fn drafted<E: Event>(event: &E, version: i64, correlation_id: CorrelationId, at: DateTime<Utc>) -> Draft {
    let mut draft = Draft::new(event, version, correlation_id, "test");
    draft.envelope.timestamp = at;
    draft
}

impl Story {
    pub fn new(product_id: ProductId, quantity: u32) -> Story {
        let line = OrderLine {
            product_id,
            line_key: None,
            name: "Espresso".to_owned(),
            sku: None,
            quantity,
            unit_price: eur("12.90"),
            compare_at_price: None,
            discount: None,
            download: false,
            final_sale: false,
            by_staff: None,
            inputs: Vec::new(),
        };
        Story {
            order_id: OrderId::new(),
            cart_id: CartId::new(),
            user_id: UserId::new(),
            correlation_id: CorrelationId::new(),
            total: line.unit_price.times(quantity).unwrap(),
            lines: vec![line],
            test: false,
        }
    }

    fn draft<E: Event>(&self, event: &E, version: i64, minute: i64) -> Draft {
        drafted(event, version, self.correlation_id, at(minute))
    }

    pub fn filled(&self) -> Draft {
        let line = &self.lines[0];
        let event = ItemAddedToCart {
            cart_id: self.cart_id,
            user_id: Some(self.user_id),
            product_id: line.product_id,
            quantity: line.quantity,
            unit_price: line.unit_price,
        };
        self.draft(&event, 1, 0)
    }

    pub fn checkout(&self) -> Vec<Draft> {
        let (order_id, cart_id, user_id) = (self.order_id, self.cart_id, self.user_id);
        let shipping_address = Address {
            full_name: "Ada".into(),
            company: None,
            line1: "Street 1".into(),
            line2: None,
            city: "Town".into(),
            region_code: None,
            postal_code: "12345".into(),
            country_code: "DE".into(),
            phone: None,
        };
        let initiated = CartCheckoutInitiated {
            cart_id,
            order_id,
            correlation_id: self.correlation_id,
            user_id,
            lines: self.lines.clone(),
            total: self.total,
            charges: None,
            tax_rate: None,
            breakdown: None,
            payment_method: "pm_card_visa".into(),
            minimum_charge: None,
            transfer_days: None,
            gift_cards: Vec::new(),
            email: Some("ada@example.com".into()),
            billing_address: Some(shipping_address.clone()),
            shipping_address,
            language: None,
            terms_version: None,
            customer_note: None,
            newsletter_consent_at: None,
            download_consent_at: None,
            market: domain::Market::default(),
            vat: Box::default(),
            network: None,
            metadata: Default::default(),
            private_metadata: Default::default(),
            pricing: None,
        };
        let placed = OrderPlaced {
            market: domain::Market::default(),
            order_id,
            user_id,
            cart_id,
            statuses: vec![OrderStatus::CartValidated],
            lines: self.lines.clone(),
            total: self.total,
            payment_wait_s: None,
        };
        let stock = self.lines.iter().map(|line| StockLine { product_id: line.product_id, quantity: line.quantity });
        let reserved = StockReserved {
            bundles: Vec::new(),
            order_id,
            cart_id,
            reservation_id: ReservationId::new(),
            lines: stock.collect(),
            expires_at: at(60),
            lowered_prices: Vec::new(),
        };
        vec![self.filled(), self.draft(&initiated, 2, 1), self.draft(&placed, 2, 1), self.draft(&reserved, 1, 2)]
    }

    pub fn with_test_payment(self) -> Story {
        Story { test: true, ..self }
    }

    pub fn payment_requested(&self) -> Draft {
        let event = events::PaymentRequested {
            order_id: self.order_id,
            user_id: self.user_id,
            statuses: vec![OrderStatus::InventoryReserved],
            amount: self.total,
            payment_method: "hosted".into(),
            due_at: at(30),
            order_number: None,
            email: Some("ada@example.com".into()),
            language: None,
            received: false,
            shipping_address: None,
            gift_cards: Vec::new(),
            gift_cards_sold: Vec::new(),
            hold: false,
        };
        self.draft(&event, 3, 2)
    }

    pub fn confirmed(&self) -> Vec<Draft> {
        let payment_id = PaymentId(self.order_id.uuid());
        let processed = PaymentProcessed {
            order_id: self.order_id,
            payment_id,
            amount: self.total,
            balance_due: None,
            test: self.test,
            held: None,
        };
        let confirmed = OrderConfirmed {
            order_id: self.order_id,
            user_id: self.user_id,
            cart_id: self.cart_id,
            statuses: vec![OrderStatus::PaymentProcessed, OrderStatus::Confirmed],
            lines: self.lines.clone(),
            total: self.total,
            discounts: Vec::new(),
            test: self.test,
        };
        let mut drafts = self.checkout();
        drafts.extend([self.draft(&processed, 1, 3), self.draft(&confirmed, 4, 3)]);
        drafts
    }

    pub fn declined(&self) -> Vec<Draft> {
        let (order_id, cart_id, user_id) = (self.order_id, self.cart_id, self.user_id);
        let code = "PAYMENT_DECLINED".to_owned();
        let reason = "The card was declined".to_owned();
        let payment_id = PaymentId(self.order_id.uuid());
        let declined =
            PaymentFailed { order_id, payment_id, code: code.clone(), reason: reason.clone(), test: self.test };
        let failed = OrderFailed { order_id, user_id, cart_id, statuses: vec![OrderStatus::Failed], code, reason };
        let released = StockReleased { order_id, reservation_id: None, lines: vec![] };
        let reopened = CartReopened { cart_id, order_id };
        let back = OrderRolledBack { order_id, user_id, cart_id, statuses: vec![OrderStatus::Compensated] };
        let mut drafts = self.checkout();
        drafts.extend([
            self.draft(&declined, 1, 3),
            self.draft(&failed, 4, 3),
            self.draft(&released, 2, 4),
            self.draft(&reopened, 3, 4),
            self.draft(&back, 6, 5),
        ]);
        drafts
    }

    /// Events for a refund of five that the bank returns, followed by a second refund that succeeds.
    pub fn refunded_twice(&self) -> Vec<Draft> {
        let (order_id, payment_id, amount) = (self.order_id, PaymentId(self.order_id.uuid()), eur("5.00"));
        let refunded =
            PaymentRefunded { order_id, payment_id: Some(payment_id), amount: Some(amount), complete: false };
        let returned = RefundReturned { order_id, payment_id, amount };
        let mut drafts = self.confirmed();
        drafts.extend([self.draft(&refunded, 2, 8), self.draft(&returned, 3, 9), self.draft(&refunded, 4, 10)]);
        drafts
    }

    /// Events for a delayed payment, an edit that doubles the order, and an offset of `removed` against its balance.
    pub fn edited(&self, removed: Money) -> Vec<Draft> {
        let (order_id, added, due_at) = (self.order_id, self.total, at(90));
        let (edit_id, total) = (OrderEditId::new(), added.times(2).unwrap());
        let edit = OrderEdited { order_id, edit_id, lines: self.lines.clone(), added, total, refund_id: None };
        let mut drafts = self.confirmed();
        drafts.extend([
            self.draft(&PaymentDelayed { order_id, payment_id: PaymentId::new(), due_at }, 1, 2),
            self.draft(&ReservationExtensionRequested { order_id, due_at }, 3, 2),
            self.draft(
                &GiftCardIssued {
                    order_id,
                    gift_card_id: GiftCardId::new(),
                    amount: added,
                    refund_id: None,
                    line_key: None,
                },
                2,
                4,
            ),
            self.draft(&OrderEdited { lines: Vec::new(), added: eur("0"), ..edit }, 6, 6),
            self.draft(&edit, 5, 5),
            self.draft(&BalanceChanged { order_id, balance_due: eur("0"), received: eur("0"), offset: removed }, 3, 6),
        ]);
        drafts
    }

    /// Returns the event for a cart change that leaves lines worth `total`.
    pub fn changed(&self, total: Money) -> Draft {
        self.draft(&CartChanged { cart_id: self.cart_id, total }, 2, 5)
    }

    pub fn cancelled(&self) -> Vec<Draft> {
        let refunded = PaymentRefunded {
            order_id: self.order_id,
            payment_id: Some(PaymentId(self.order_id.uuid())),
            amount: Some(self.total),
            complete: true,
        };
        let cancelled = OrderCancelled {
            order_id: self.order_id,
            user_id: self.user_id,
            cart_id: self.cart_id,
            statuses: vec![OrderStatus::Cancelled],
            reason: None,
        };
        let mut drafts = self.confirmed();
        // A repeated request gets a second reply, so one refund has two events.
        drafts.extend([self.draft(&refunded, 2, 8), self.draft(&refunded, 2, 9), self.draft(&cancelled, 7, 9)]);
        drafts
    }
}

/// The configuration of a shop whose merchant has set nothing.
pub fn default_config() -> AnalyticsConfig {
    AnalyticsConfig::new(shop_settings::Shop::default().into())
}
