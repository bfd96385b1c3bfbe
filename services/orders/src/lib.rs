//! Orders service: places orders and runs each one's saga until it is confirmed or compensated.
//!
//! Dependencies run `customers`, `accounting` → `after_sale` → `checkout` → `record`. The other modules join the groups.

#![cfg_attr(test, allow(clippy::disallowed_methods, reason = "tests read JSON independently of the shop"))]

pub mod accounting;
pub mod after_sale;
mod api;
mod background;
pub mod checkout;
mod consumers;
pub mod customers;
pub mod drafts;
mod emails;
mod forms;
pub mod lifecycle;
mod record;
pub mod reminders;
mod retention;
mod reviews;
mod start;

use std::sync::{Arc, Mutex};
use std::time::Duration;

pub use background::background;
use cart_client::CartApi;
use cart_client::taxes::TaxesApi;
use checkout::guards::buyers::Buyers;
use checkout::guards::cards::CardProvider;
use checkout::placement::Placements;
pub use consumers::consumers;
use database::migrate::{MigrateError, Migrations};
use database::{Database, Lookup};
use domain::OrderId;
pub use emails::deliver_emails;
use include_dir::{Dir, include_dir};
use orders_client::batch::OrderBatchApi;
use orders_client::books::BooksApi;
use orders_client::changes::OrderChangesApi;
use orders_client::fulfillments::FulfillmentsApi;
use orders_client::metadata::OrderMetadataApi;
use orders_client::notes::OrderNotesApi;
use orders_client::tax_report::TaxReportApi;
use orders_client::{CaptureApi, Order, OrdersApi};
use payments_client::PaymentsClient;
use service::idempotency::StoredResponses;
use service::{Api, NetworkLimit, Quota};
use shop_settings::CurrentShop;
pub use start::{Clients, start};

/// Service name.
pub const SERVICE: &str = "orders";
/// Database schema name.
pub const SCHEMA: &str = "orders";
static MIGRATIONS: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/migrations");

/// Templates of the order emails.
pub static EMAIL_TEMPLATES: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/templates");

/// Returns the service's operations, except those that need the users or the payments service.
pub fn api(orders: Arc<Orders>) -> Api {
    Api::default()
        .with::<dyn BooksApi>(orders.clone())
        .with::<dyn FulfillmentsApi>(after_sale::fulfillments::Fulfillments::new(orders.clone()))
        .with::<dyn CaptureApi>(orders.clone())
        .with::<dyn OrderNotesApi>(orders.clone())
        .with::<dyn TaxReportApi>(orders.clone())
        .with::<dyn OrderBatchApi>(orders.clone())
        .with::<dyn OrderChangesApi>(orders.clone())
        .with::<dyn OrderMetadataApi>(orders.clone())
        .with::<dyn OrdersApi>(orders)
}

/// Returns the migrations of the service's schema.
pub fn migrations() -> Result<Migrations, MigrateError> {
    Migrations::of_service(SERVICE, SCHEMA, &MIGRATIONS)
}

/// Returns every SQL statement with its name.
pub fn statements() -> Vec<(&'static str, &'static str)> {
    [
        record::repository::ALL,
        record::repository::search::ALL,
        record::repository::timelines::ALL,
        record::repository::invoice_queue::ALL,
        record::occasions::ALL,
        emails::repository::ALL,
        checkout::repository::ALL,
        checkout::placement::repository::ALL,
        after_sale::addresses::repository::ALL,
        checkout::monitoring::repository::ALL,
        after_sale::sale::repository::ALL,
        after_sale::fulfillments::repository::ALL,
        after_sale::labels::repository::ALL,
        checkout::metadata::repository::ALL,
        api::notes::repository::ALL,
        api::changes::repository::ALL,
        checkout::guards::declines::repository::ALL,
        customers::repository::ALL,
        customers::repository::projection::ALL,
        customers::repository::feed::ALL,
        customers::tags::ALL,
        drafts::repository::ALL,
        drafts::feed::ALL,
        after_sale::edits::repository::ALL,
        after_sale::delivery_reports::repository::ALL,
        after_sale::disputes::ALL,
        after_sale::holds::ALL,
        after_sale::stockroom::repository::ALL,
        after_sale::downloads::repository::ALL,
        api::history::repository::ALL,
        customers::imported::repository::reads::ALL,
        customers::imported::repository::writes::ALL,
        customers::erasure::repository::ALL,
        retention::repository::ALL,
        customers::summaries::repository::ALL,
        after_sale::fulfillments::tracking_files::repository::ALL,
        accounting::reconciliation::ALL,
        after_sale::refunds::repository::ALL,
        lifecycle::erasure::ALL,
        lifecycle::erasure::payments::ALL,
        checkout::monitoring::problems::ALL,
        after_sale::returns::repository::ALL,
        after_sale::withdrawals::repository::ALL,
        forms::repository::ALL,
        reminders::repository::ALL,
        record::repository::reminder_queue::ALL,
        accounting::books::repository::ALL,
        accounting::margins::repository::ALL,
        accounting::distance_sales::repository::ALL,
        accounting::tax_report::repository::ALL,
        accounting::test_orders::repository::ALL,
        accounting::pruning::ALL,
        accounting::invoices::repository::ALL,
    ]
    .concat()
}

/// Settings of the orders service: saga timeouts, data retention and emails.
#[derive(Debug, Clone)]
pub struct OrdersConfig {
    /// The shop settings.
    pub shop: CurrentShop,
    /// Timeout for the cart's checkout event, and for the stock reservation.
    pub reservation_deadline: Duration,
    /// Timeout for a card or hosted payment. Must be shorter than a stock reservation (1 hour), or the reservations of orders that
    /// are still waiting are reported as overdue.
    pub payment_deadline: Duration,
    /// Initial retry delay of a compensation; doubles with each attempt.
    pub compensation_delay: Duration,
    /// Maximum retry delay of a compensation.
    pub compensation_delay_max: Duration,
    /// How often the watchdog polls for expired sagas, and the invoice worker for queued orders.
    pub watch_interval: Duration,
    /// Days after placement until a finished order's address and notes are erased, in place of the shop's retention period.
    pub addresses_kept_days: Option<i32>,
    /// Days after placement until a finished order is deleted, at least [`events::OrderDeleted::EARLIEST_DAYS`]. `None`
    /// keeps orders forever.
    pub kept_days: Option<i32>,
    /// Interval between rounds of payment reconciliation.
    pub reconcile_interval: Duration,
    /// How long messages must have been flowing before deadlines are enforced. Capped at a thirtieth of
    /// `reservation_deadline`.
    pub hearing_time: Duration,
    /// Whether to queue order emails. If set, a task must run [`deliver_emails`].
    pub sends_email: mail::Enabled,
    /// Whether to queue orders for invoicing. If set, a task must run [`accounting::invoices::issue_invoices`].
    pub issues_invoices: bool,
    /// The limit on declined payments per network.
    pub declines: Quota,
}

impl OrdersConfig {
    /// Returns the default configuration for a shop.
    pub fn new(shop: CurrentShop) -> OrdersConfig {
        OrdersConfig {
            shop,
            reservation_deadline: Duration::from_secs(15 * 60),
            payment_deadline: Duration::from_secs(30 * 60),
            compensation_delay: Duration::from_secs(10),
            compensation_delay_max: Duration::from_secs(5 * 60),
            watch_interval: Duration::from_secs(1),
            addresses_kept_days: None,
            kept_days: None,
            reconcile_interval: Duration::from_secs(60),
            hearing_time: Duration::from_secs(30),
            sends_email: false.into(),
            issues_invoices: false,
            declines: Quota { limit: 500, window: Duration::from_secs(15 * 60) },
        }
    }
}

/// The links to other services that the service can run without.
#[derive(Default)]
pub struct Peers {
    /// Asked about its providers before an order is placed, and polled for disputes.
    pub payments: Option<Arc<PaymentsClient>>,
    /// The gift cards that orders sold.
    pub gift_cards: Option<after_sale::gift_cards::Ledger>,
    /// The apps' rules.
    pub apps: Option<after_sale::apps::Apps>,
    /// The stock on hand.
    pub stockroom: Option<after_sale::stockroom::Stockroom>,
}

/// The orders service.
pub struct Orders {
    database: Database,
    cart: Arc<dyn CartApi>,
    taxes: Arc<dyn TaxesApi>,
    payments: Option<Arc<PaymentsClient>>,
    card_provider: Option<CardProvider>,
    gift_cards: Option<after_sale::gift_cards::Ledger>,
    apps: Option<after_sale::apps::Apps>,
    stockroom: Option<after_sale::stockroom::Stockroom>,
    labels_due: tokio::sync::Notify,
    scans: Mutex<Option<Arc<retention::Scans>>>,
    placements: Placements,
    placing: checkout::placement::InFlight,
    buyers: Buyers,
    declines: NetworkLimit,
    stored_responses: StoredResponses,
    by_id: Lookup<OrderId, Order, service::Error>,
    timelines: Lookup<record::repository::timelines::TimelineKey, orders_client::Timeline, service::Error>,
    printer: accounting::invoices::Printer,
    config: OrdersConfig,
}

impl Orders {
    /// Creates the service. `cart` is called to check out carts, and `taxes` to check an address correction.
    pub fn new(
        database: Database,
        cart: Arc<dyn CartApi>,
        taxes: Arc<dyn TaxesApi>,
        config: OrdersConfig,
    ) -> Arc<Orders> {
        Orders::with_peers(database, cart, taxes, Peers::default(), config)
    }

    /// Like [`Orders::new`], with links to further services.
    pub fn with_peers(
        database: Database,
        cart: Arc<dyn CartApi>,
        taxes: Arc<dyn TaxesApi>,
        Peers { payments, gift_cards, apps, stockroom }: Peers,
        config: OrdersConfig,
    ) -> Arc<Orders> {
        let card_provider = payments.clone().map(|payments| CardProvider::new(payments));
        let placements = checkout::placement::batcher(database.clone(), config.reservation_deadline);
        let stored_responses = StoredResponses::new(database.clone());
        let shop = config.shop.clone();
        let by_id = Lookup::new(database.clone(), move |db, ids| {
            let shop = shop.get();
            Box::pin(async move {
                let mut orders = record::repository::by_id(db, ids).await?;
                orders.values_mut().for_each(|order| record::model::add_shop_texts(order, &shop));
                Ok(orders)
            })
        });
        let timelines = Lookup::new(database.clone(), |db, keys| {
            Box::pin(async { Ok(record::repository::timelines::timelines(db, keys).await?) })
        });
        let printer = accounting::invoices::Printer::default();
        Arc::new(Orders {
            buyers: Buyers::default(),
            declines: checkout::guards::declines::repository::limit(database.clone(), config.declines.limit),
            printer,
            database,
            cart,
            taxes,
            payments,
            card_provider,
            gift_cards,
            apps,
            stockroom,
            labels_due: tokio::sync::Notify::new(),
            scans: Mutex::default(),
            placements,
            placing: checkout::placement::InFlight::default(),
            stored_responses,
            by_id,
            timelines,
            config,
        })
    }

    fn with_instructions(&self, mut order: Order) -> Order {
        record::model::add_shop_texts(&mut order, &self.config.shop.get());
        order
    }
}
