//! The clients of the services.

use admin_api::AdminClient;
use analytics_client::AnalyticsClient;
use apps::api::AppsClient;
use cart_client::CartClient;
use orders_client::OrdersClient;
use payments_client::PaymentsClient;
use products_client::ProductsClient;
use shop_settings::SettingsClient;
use users_client::UsersClient;
use webhooks_client::WebhooksClient;

/// Clients of the services that the gateway calls, in process or over HTTP.
#[derive(Clone)]
pub struct Clients {
    /// Accounts, staff and API keys.
    pub users: UsersClient,
    /// The catalogue, stock and imports.
    pub products: ProductsClient,
    /// Carts, discounts, shipping, tax rates and pages.
    pub cart: CartClient,
    /// The shop settings.
    pub settings: SettingsClient,
    /// Orders, parcels, refunds, returns and invoices.
    pub orders: OrdersClient,
    /// Payments.
    pub payments: PaymentsClient,
    /// The registry of apps.
    pub apps: AppsClient,
    /// Reports.
    pub analytics: AnalyticsClient,
    /// Webhooks and their delivery log.
    pub webhooks: WebhooksClient,
    /// The admin operations of each service that has a database.
    pub operations: Vec<Operated>,
}

/// A service's name and its admin operations.
#[derive(Clone)]
pub struct Operated {
    /// The service's name.
    pub service: &'static str,
    /// The service's admin operations.
    pub api: AdminClient,
}
