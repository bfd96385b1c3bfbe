//! The benchmark scenarios by name, and the size at which one runs.

use clap::ValueEnum;
use serde::Serialize;

/// A benchmark scenario.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Scenario {
    /// New guests buy three products as in the storefront, with a code, tax, shipping and an invoice
    Purchase,
    /// `purchase` with emails to a local SMTP server; includes the wait for the last email
    PurchaseEmail,
    /// Logged-in customers add one product to a new cart, check out, and wait for CONFIRMED
    Checkout,
    /// Checkouts at a fixed rate (open loop); measures the time from checkout to CONFIRMED
    Latency,
    /// GraphQL query for the first 20 products, compared with a bare GraphQL server that has them in memory
    Catalog,
    /// `catalog` for signed-in customers, who bypass the response cache
    CatalogSignedIn,
    /// GraphQL query for one product page
    Product,
    /// `product` while one client buys without pause, compared with an idle shop
    ProductSelling,
    /// Add a product to a new cart
    Cart,
    /// All carts check out one product at once, five carts per unit; measures stock decisions per second
    FlashSale,
    /// Logins, including bcrypt verification
    Login,
    /// `checkout` with a million products, users and orders (10 GB of disk), compared with a new shop
    Growth,
    /// Purchases of three lines with two tax rates, a shipping method and a limited code, compared with `checkout`
    CheckoutPriced,
    /// `checkout-priced`, compared with the same three lines in a shop without pricing rules
    CheckoutRules,
    /// `checkout` with an invoice for each order, compared with `checkout` without invoices
    CheckoutInvoiced,
    /// `checkout` with a webhook on `order.confirmed`, compared with `checkout` without one
    CheckoutWebhook,
    /// `flash-sale` with one limited code on every cart, compared with `flash-sale`
    FlashSaleCode,
    /// The pricing function for 100 lines and 1,000 automatic discounts, compared with 100 discounts
    Pricing,
    /// `purchase` with 20 price lists, compared with `purchase` without any
    PurchaseLists,
    /// Uncached pages of a list sorted by price with 20 price lists, compared with the same without any
    PriceSort,
    /// Uncached pages of the console's stock list with five locations, compared with one
    StockPage,
    /// Uncached pages of the products that are in stock with five locations, compared with one
    StockFilter,
    /// Latency from an event's commit to its handler, at low load
    Outbox,
}

impl Scenario {
    /// In run order. `Outbox` is last because it restarts the shop with an extra PostgreSQL setting.
    pub const ALL: [Scenario; 23] = [
        Scenario::Purchase,
        Scenario::PurchaseEmail,
        Scenario::Checkout,
        Scenario::Latency,
        Scenario::Catalog,
        Scenario::CatalogSignedIn,
        Scenario::Product,
        Scenario::ProductSelling,
        Scenario::Cart,
        Scenario::FlashSale,
        Scenario::Login,
        Scenario::Growth,
        Scenario::CheckoutPriced,
        Scenario::CheckoutRules,
        Scenario::CheckoutInvoiced,
        Scenario::CheckoutWebhook,
        Scenario::FlashSaleCode,
        Scenario::Pricing,
        Scenario::PurchaseLists,
        Scenario::PriceSort,
        Scenario::StockPage,
        Scenario::StockFilter,
        Scenario::Outbox,
    ];
}

/// One scenario with its size.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct Load {
    /// The scenario to run.
    pub scenario: Scenario,
    /// Concurrent clients, checkouts per second, or carts, depending on the scenario.
    pub size: u32,
}

impl std::fmt::Display for Load {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let size = self.size;
        match self.scenario {
            Scenario::Purchase => write!(f, "purchase, {size} clients"),
            Scenario::PurchaseEmail => write!(f, "purchase-email, {size} clients"),
            Scenario::Checkout => write!(f, "checkout, {size} clients"),
            Scenario::Latency => write!(f, "latency at {size}/s"),
            Scenario::Catalog => write!(f, "catalog, {size} clients"),
            Scenario::CatalogSignedIn => write!(f, "catalog, {size} signed-in clients"),
            Scenario::Product => write!(f, "product, {size} clients"),
            Scenario::ProductSelling => write!(f, "product-selling, {size} clients"),
            Scenario::Cart => write!(f, "cart, {size} clients"),
            Scenario::FlashSale => write!(f, "flash-sale, {size} carts"),
            Scenario::Login => write!(f, "login, {size} clients"),
            Scenario::Growth => write!(f, "growth: checkout, {size} clients"),
            Scenario::CheckoutPriced => write!(f, "checkout-priced, {size} clients"),
            Scenario::CheckoutRules => write!(f, "checkout-rules, {size} clients"),
            Scenario::CheckoutInvoiced => write!(f, "checkout-invoiced, {size} clients"),
            Scenario::CheckoutWebhook => write!(f, "checkout-webhook, {size} clients"),
            Scenario::FlashSaleCode => write!(f, "flash-sale-code, {size} carts"),
            Scenario::Pricing => write!(f, "pricing, {size} discounts"),
            Scenario::PurchaseLists => write!(f, "purchase-lists, {size} clients"),
            Scenario::PriceSort => write!(f, "price-sort, {size} variants"),
            Scenario::StockPage => write!(f, "stock-page, {size} variants"),
            Scenario::StockFilter => write!(f, "stock-filter, {size} variants"),
            Scenario::Outbox => write!(f, "outbox at {size} orders/s"),
        }
    }
}
