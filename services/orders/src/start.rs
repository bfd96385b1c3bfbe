//! Starts the service.

use std::sync::Arc;

use admin_api::problems::{Kind, Source};
use admin_api::{Host, Started};
use apps::api::AppsClient;
use cart_client::CartClient;
use mail::Mailer;
use orders_client::OrderLinksApi;
use orders_client::breakdown::BreakdownApi;
use orders_client::customers::CustomersApi;
use orders_client::downloads::DownloadsApi;
use orders_client::drafts::DraftOrdersApi;
use orders_client::edits::OrderEditsApi;
use orders_client::erasure::ErasureApi;
use orders_client::forms::FormsApi;
use orders_client::gift_cards::OrderGiftCardsApi;
use orders_client::history::OrderHistoryApi;
use orders_client::imported::{ImportedApi, OrderImportApi};
use orders_client::invoices::InvoicesApi;
use orders_client::labels::LabelsApi;
use orders_client::margins::MarginsApi;
use orders_client::refunds::RefundsApi;
use orders_client::reminders::RemindersApi;
use orders_client::returns::ReturnsApi;
use orders_client::reviews::OrderReviewsApi;
use orders_client::summaries::OrderSummariesApi;
use orders_client::test_orders::TestOrdersApi;
use orders_client::tracking_files::TrackingFilesApi;
use orders_client::withdrawals::WithdrawalsApi;
use payments_client::PaymentsClient;
use products_client::ProductsClient;
use users_client::UsersClient;

use crate::accounting::breakdown::Breakdowns;
use crate::accounting::distance_sales::DistanceSales;
use crate::accounting::invoices::{self, Invoices, LogoCopier};
use crate::accounting::margins::Margins;
use crate::accounting::reconciliation::reconcile;
use crate::accounting::test_orders::TestOrders;
use crate::after_sale::apps::Apps;
use crate::after_sale::delivery_reports;
use crate::after_sale::disputes;
use crate::after_sale::downloads::Downloads;
use crate::after_sale::downloads::pruning::prune_unsold_files;
use crate::after_sale::edits::{self, Edits};
use crate::after_sale::fulfillments::tracking_files::TrackingFiles;
use crate::after_sale::gift_cards::{GiftCardDelivery, Ledger};
use crate::after_sale::labels::{self, Labels};
use crate::after_sale::links::Links;
use crate::after_sale::refunds::{self, Refunds};
use crate::after_sale::returns::Returns;
use crate::after_sale::stockroom::{self, Stockroom};
use crate::after_sale::withdrawals::Withdrawals;
use crate::api::history::History;
use crate::checkout::guards::buyers::report_buyers;
use crate::checkout::monitoring::problems::{stalled, stuck};
use crate::customers::imported::Importer;
use crate::customers::{self, Customers};
use crate::drafts::Drafts;
use crate::forms::Forms;
use crate::reminders::Reminders;
use crate::reviews::Reviews;
use crate::{Orders, OrdersConfig, Peers, api, background, consumers, deliver_emails, reminders, retention};

/// The services that orders calls.
pub struct Clients {
    /// Accounts and guests.
    pub users: Arc<UsersClient>,
    /// Stock, costs, files and reviews.
    pub products: Arc<ProductsClient>,
    /// Carts, prices and pages.
    pub cart: Arc<CartClient>,
    /// Payments, refunds and gift cards.
    pub payments: Arc<PaymentsClient>,
    /// The registry of apps, which relays the calls about labels.
    pub apps: Arc<AppsClient>,
}

/// Builds the service, and starts its workers.
pub fn start(host: &Host, config: OrdersConfig, clients: &Clients, mailer: Arc<Mailer>) -> Started {
    let Host { database, transport, keys, jobs, tasks } = host;
    let Clients { users, products, cart, payments, apps } = clients;
    let peers = Peers {
        payments: Some(payments.clone()),
        gift_cards: Some(Ledger::new(payments.clone(), keys.clone())),
        apps: Some(Apps { cart: cart.clone(), users: users.clone(), keys: keys.clone() }),
        stockroom: Some(Stockroom::new(database.clone(), products.clone(), cart.clone(), keys.clone())),
    };
    let orders = Orders::with_peers(database.clone(), cart.clone(), cart.clone(), peers, config);
    let links = Links::new(orders.clone(), users.clone(), keys.clone());
    let customers =
        Customers::new(orders.clone(), keys.clone(), users.clone(), payments.clone(), products.clone(), cart.clone());
    let reminders = Reminders::new(customers.clone(), products.clone());
    let edits = Edits::new(orders.clone(), cart.clone(), products.clone(), payments.clone(), keys.clone());
    let downloads = Downloads::new(links.clone(), products.clone());
    let refunds = Refunds::new(orders.clone(), payments.clone(), keys.clone());
    let labels = Labels::new(orders.clone(), apps.clone(), products.clone(), users.clone(), keys.clone());
    let test_orders = Arc::new(TestOrders { orders: orders.clone(), reviews: products.clone(), keys: keys.clone() });

    tasks.spawn("orders", background(orders.clone(), transport.clone(), jobs.clone()));
    tasks.spawn("buyers", report_buyers(orders.clone(), users.clone(), keys.clone(), jobs.clone()));
    tasks.spawn("customers", customers::follow_changes(customers.clone(), jobs.clone()));
    tasks.spawn("retention", retention::run_daily(customers.clone(), jobs.clone()));
    tasks.spawn("reminders", reminders::queue_due(reminders.clone(), jobs.clone()));
    tasks.spawn("edits", edits::release_abandoned(edits.clone(), jobs.clone()));
    tasks.spawn("unsold files", prune_unsold_files(orders.clone(), products.clone(), keys.clone(), jobs.clone()));
    tasks.spawn("refund sync", refunds::sync_with_payments(refunds.clone(), jobs.clone()));
    tasks.spawn("disputes", disputes::follow(orders.clone(), keys.clone(), jobs.clone()));
    tasks.spawn("reconciliation", reconcile(test_orders.clone(), payments.clone(), jobs.clone()));
    let reports = delivery_reports::send(orders.clone(), payments.clone(), keys.clone(), jobs.clone());
    tasks.spawn("delivery reports", reports);
    tasks.spawn("stock reports", stockroom::send_reports(orders.clone(), jobs.clone()));
    tasks.spawn("labels", labels::call_apps(labels.clone(), jobs.clone()));
    tasks.spawn("invoices", invoices::issue_invoices(orders.clone(), LogoCopier::new(products.clone()), jobs.clone()));
    let emails = deliver_emails(
        reminders.clone(),
        payments.clone(),
        products.clone(),
        downloads.clone(),
        cart.clone(),
        mailer,
        jobs.clone(),
    );
    tasks.spawn("email delivery of orders", emails);

    let api = api(orders.clone())
        .with::<dyn RemindersApi>(reminders)
        .with::<dyn CustomersApi>(customers.clone())
        .with::<dyn OrderReviewsApi>(Arc::new(Reviews { customers: customers.clone(), links: links.clone() }))
        .with::<dyn ErasureApi>(customers.clone())
        .with::<dyn ImportedApi>(customers.clone())
        .with::<dyn OrderImportApi>(Importer::new(database.clone(), users.clone()))
        .with::<dyn OrderSummariesApi>(customers.clone())
        .with::<dyn DraftOrdersApi>(Drafts::new(customers, cart.clone()))
        .with::<dyn OrderEditsApi>(edits)
        .with::<dyn TestOrdersApi>(test_orders)
        .with::<dyn BreakdownApi>(Arc::new(Breakdowns { orders: orders.clone(), headings: products.clone() }))
        .with::<dyn MarginsApi>(Arc::new(Margins { orders: orders.clone(), costs: products.clone() }))
        .with::<dyn OrderHistoryApi>(Arc::new(History { orders: orders.clone(), links: links.clone() }))
        .with::<dyn TrackingFilesApi>(TrackingFiles::new(orders.clone()))
        .with::<dyn LabelsApi>(labels)
        .with::<dyn OrderLinksApi>(links.clone())
        .with::<dyn DownloadsApi>(downloads)
        .with::<dyn OrderGiftCardsApi>(Arc::new(GiftCardDelivery { orders: orders.clone(), links: links.clone() }))
        .with::<dyn InvoicesApi>(Invoices::new(links.clone()))
        .with::<dyn RefundsApi>(refunds)
        .with::<dyn ReturnsApi>(Returns::new(links.clone(), payments.clone(), products.clone()))
        .with::<dyn FormsApi>(Arc::new(Forms { orders: orders.clone(), keys: keys.clone() }))
        .with::<dyn WithdrawalsApi>(Withdrawals::new(links));
    Started { api, consumers: consumers(&orders), problems: problems(orders) }
}

fn problems(orders: Arc<Orders>) -> Vec<Source> {
    let (database, sales) = (orders.database.clone(), DistanceSales::new(orders.clone()));
    vec![
        Source::new(Kind::OrdersStuck, database.clone(), stuck),
        Source::new(Kind::CheckoutsFailing, database, stalled),
        Source::new(Kind::VatThresholdPassed, sales.clone(), DistanceSales::passed),
        Source::new(Kind::VatThresholdNear, sales, DistanceSales::near),
        Source::new(Kind::RetentionUnconfirmed, orders.clone(), retention::unconfirmed),
        Source::new(Kind::WithdrawalFormOff, orders, |orders| async move {
            let shop = orders.config.shop.get();
            let is_missing = shop.live && shop.seller.is_in_eu() && !shop.withdrawal_form;
            Ok(is_missing.then(|| "the seller is in the EU, and `withdrawalForm` is false".to_owned()))
        }),
    ]
}
