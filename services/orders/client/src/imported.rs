//! Customers and read-only orders from the shop's previous software. See ADR 64.

use chrono::{DateTime, NaiveDate, Utc};
use domain::rules::line;
use domain::{Address, CustomerId, ImportedOrderId, Money};
use garde::Validate;
use openapi::{Bounds, IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::imports::{Batch, Outcomes, Source};
use service::{Caller, Error, Page, PageQuery};

use crate::OrdersClient;

/// A customer of the previous shop. A value that Prost cannot store is shortened or left out, with a notice.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(default, deny_unknown_fields)]
pub struct CustomerRecord {
    /// The customer's id in the previous shop.
    #[schema(max_length = 100)]
    pub source_id: Option<String>,
    /// Email address.
    #[schema(max_length = 254)]
    pub email: Option<String>,
    /// Full name.
    #[schema(max_length = 200)]
    pub name: Option<String>,
    /// Phone number.
    #[schema(max_length = 40)]
    pub phone: Option<String>,
    /// Note for staff.
    #[schema(max_length = 5000)]
    pub note: Option<String>,
    /// Tags.
    #[schema(max_items = 20, max_length = 40)]
    pub tags: Vec<String>,
    /// Addresses, the preferred one first.
    #[schema(max_items = 20)]
    pub addresses: Vec<Address>,
    /// Whether the customer has agreed to the newsletter; null if the source does not say.
    pub newsletter_consent: Option<bool>,
    /// When the previous shop created the customer.
    pub created_at: Option<DateTime<Utc>>,
}

/// How much of an imported order was paid.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
#[graphql(name = "ImportedPaymentStatus")]
pub enum ImportedPayment {
    /// The payment is pending, or only authorised.
    Pending,
    /// Part of the total was paid.
    PartiallyPaid,
    /// The total was paid.
    Paid,
    /// Part of the payment was refunded.
    PartiallyRefunded,
    /// The whole payment was refunded.
    Refunded,
    /// The payment failed, expired or was voided.
    Voided,
}

/// How much of an imported order was shipped.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
#[graphql(name = "ImportedFulfillmentStatus")]
pub enum ImportedFulfillment {
    /// No item.
    Unfulfilled,
    /// Some items.
    PartiallyFulfilled,
    /// All items.
    Fulfilled,
}

/// An item or a fee of an imported order.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, Validate, graphql::SimpleObject, Bounds)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
#[graphql(name = "ImportedOrderItem")]
pub struct ImportedItem {
    /// The product's name, with its variant.
    #[garde(length(chars, max = 1000))]
    pub name: String,
    /// The SKU.
    #[garde(inner(length(chars, max = 255)))]
    pub sku: Option<String>,
    /// The number of units.
    #[garde(range(max = 1_000_000_000))]
    pub quantity: u32,
    /// The price of all units, before discounts.
    #[graphql(name = "lineTotal")]
    pub total: Money,
}

/// An order of the previous shop. Its amounts share a currency, and are stored as given. Its addresses may be
/// incomplete.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, Validate, graphql::SimpleObject, Bounds)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct OrderRecord {
    /// Identifies the order within its source: Shopify's name, or WooCommerce's id.
    #[garde(length(chars, min = 1, max = 100))]
    #[graphql(skip)]
    pub key: String,
    /// The number that it had, e.g. #1001.
    #[garde(length(chars, min = 1, max = 100), custom(line))]
    pub number: String,
    /// When it was placed.
    pub placed_at: DateTime<Utc>,
    /// The `source_id` of the customer whose account placed it; null for a guest.
    #[garde(inner(length(chars, max = 100)))]
    #[graphql(skip)]
    pub customer_source_id: Option<String>,
    /// The buyer's email address at that time. Staff need CUSTOMERS_READ.
    #[schema(max_length = 254)]
    pub email: Option<String>,
    /// The buyer's phone number.
    #[schema(max_length = 40)]
    pub phone: Option<String>,
    /// The payment status at the last import.
    #[graphql(name = "paymentStatus")]
    pub payment: ImportedPayment,
    /// The fulfilment status at the last import.
    #[graphql(name = "fulfillmentStatus")]
    pub fulfillment: ImportedFulfillment,
    /// Whether it was cancelled.
    pub is_cancelled: bool,
    /// The items and fees.
    #[garde(length(max = 1000), dive)]
    pub items: Vec<ImportedItem>,
    /// The sum of the discounts, as a positive amount.
    #[graphql(name = "discountTotal")]
    pub discount: Money,
    /// The shipping price.
    #[graphql(name = "shippingTotal")]
    pub shipping: Money,
    /// The tax.
    #[graphql(name = "taxTotal")]
    pub tax: Money,
    /// Whether the items and the shipping price include the tax.
    pub tax_included: bool,
    /// The total before refunds, as the source states it.
    pub total: Money,
    /// The sum of the refunds, as a positive amount.
    #[graphql(name = "refundedTotal")]
    pub refunded: Money,
    /// The discount codes that it used.
    #[serde(default)]
    #[garde(length(max = 50), inner(length(chars, max = 255)))]
    #[schema(max_length = 255)]
    pub discount_codes: Vec<String>,
    /// The name of the shipping method.
    #[schema(max_length = 255)]
    pub shipping_method: Option<String>,
    /// The name of the payment method.
    #[schema(max_length = 255)]
    pub payment_method: Option<String>,
    /// The shipping address, of which any part may be empty; null if missing or erased.
    pub shipping_address: Option<Address>,
    /// The billing address, of which any part may be empty; null if missing or erased.
    pub billing_address: Option<Address>,
    /// The order's note. Staff may have written it, so shoppers do not see it.
    #[schema(max_length = 5000)]
    pub note: Option<String>,
}

impl OrderRecord {
    /// Returns the name on the billing address, or else on the shipping address.
    pub fn customer_name(&self) -> Option<&str> {
        let addresses = self.billing_address.iter().chain(&self.shipping_address);
        addresses.map(|address| address.full_name.as_str()).find(|name| !name.is_empty())
    }
}

/// `POST /imported-customers`
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ImportCustomers {
    /// The import.
    pub batch: Batch,
    /// Up to 500 customers.
    #[schema(max_items = 500)]
    pub records: Vec<CustomerRecord>,
}

/// `POST /imported-orders`
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ImportOrders {
    /// The import.
    pub batch: Batch,
    /// Up to 500 orders.
    #[schema(max_items = 500)]
    pub records: Vec<OrderRecord>,
}

/// `POST /imported-customers/emails`
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ImportedAccounts {
    /// The software that the customers come from.
    pub source: Source,
    /// Their ids there.
    #[schema(max_items = 500)]
    pub ids: Vec<u32>,
}

/// A read-only order from the shop's previous software. It is not in `orders` or in the books.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(complex)]
pub struct ImportedOrder {
    /// Its id in Prost.
    pub id: ImportedOrderId,
    /// The software that it comes from.
    #[graphql(skip)]
    pub source: Source,
    /// The id of the customer record (CUSTOMERS_READ); null for an anonymous or erased buyer, and for shoppers.
    pub customer_id: Option<CustomerId>,
    /// The order, without the data that was erased.
    #[graphql(flatten)]
    pub record: OrderRecord,
}

#[graphql::ComplexObject]
impl ImportedOrder {
    /// The name on the billing address, or else on the shipping address.
    fn customer_name(&self) -> Option<&str> {
        self.record.customer_name()
    }

    /// The software that it comes from, e.g. Shopify.
    fn source_name(&self) -> &str {
        self.source.name()
    }
}

/// Filter for listing imported orders.
#[derive(Debug, Clone, Default, Serialize, Deserialize, IntoParams, Validate)]
#[into_params(parameter_in = Query)]
#[garde(allow_unvalidated)]
pub struct ImportedOrderFilter {
    /// An order number, email address, phone number or SKU, or the starts of words in its number, addresses or products.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(chars, max = 254), custom(line)))]
    #[param(max_length = 254)]
    pub q: Option<String>,
    /// Only the orders of this customer record.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub customer_id: Option<CustomerId>,
}

/// The days that a report of imported orders covers, in the shop's time zone.
#[derive(Debug, Clone, Copy, Default, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct ImportedPeriod {
    /// First day. Default: that of the first order.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub from: Option<NaiveDate>,
    /// Last day, inclusive. Default: that of the last order.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub to: Option<NaiveDate>,
}

/// The sums of imported orders in one currency.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct ImportedSales {
    /// The month's first day; null for the whole period.
    pub month: Option<NaiveDate>,
    /// The number of orders, whatever their status.
    pub orders: i64,
    /// The totals of all orders, before refunds.
    pub total: Money,
    /// The number of paid orders that are not cancelled.
    pub paid_orders: i64,
    /// The totals of the paid orders with tax and shipping, less their refunds.
    pub net: Money,
    /// The refunds of the paid orders, whenever they were made.
    pub refunded: Money,
}

/// The imported orders of a period, which are in no other report.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(name = "ImportedOrderReport")]
pub struct ImportedReport {
    /// One row per currency.
    pub totals: Vec<ImportedSales>,
    /// One row per month and currency, newest first.
    pub months: Vec<ImportedSales>,
}

/// Stores the customers and orders of the previous shop.
#[service::api(client = OrdersClient)]
pub trait OrderImportApi: Send + Sync {
    /// Import a batch of customers (ADMIN role). The products service calls this. Edits and erasures in Prost stay.
    #[post("/imported-customers", admin, ignores_key)]
    async fn import_customers(&self, caller: &Caller, input: ImportCustomers) -> Result<Outcomes, Error>;

    /// Import a batch of orders as read-only history (ADMIN role). The products service calls this.
    #[post("/imported-orders", admin, ignores_key)]
    async fn import_orders(&self, caller: &Caller, input: ImportOrders) -> Result<Outcomes, Error>;

    /// Get the current email address of each imported customer, in order; empty if it is unknown (ADMIN role).
    #[post("/imported-customers/emails", admin, ignores_key, idempotent)]
    async fn imported_emails(&self, caller: &Caller, input: ImportedAccounts) -> Result<Vec<String>, Error>;
}

/// Reads the orders of the previous shop.
#[service::api(client = OrdersClient)]
pub trait ImportedApi: Send + Sync {
    /// List imported orders, newest first ({access}).
    #[get("/imported-orders", staff(OrdersRead))]
    async fn imported_orders(
        &self,
        caller: &Caller,
        filter: ImportedOrderFilter,
        page: PageQuery,
    ) -> Result<Page<ImportedOrder>, Error>;

    /// Get an imported order ({access}).
    #[get("/imported-orders/{id}", staff(OrdersRead))]
    async fn imported_order(&self, caller: &Caller, id: ImportedOrderId) -> Result<ImportedOrder, Error>;

    /// List the caller's imported orders, newest first: those of their verified address, or of their imported account.
    #[get("/imported-orders/own", signed_in)]
    async fn own_imported_orders(&self, caller: &Caller, page: PageQuery) -> Result<Page<ImportedOrder>, Error>;

    /// Sum the imported orders by month and currency ({access}).
    #[get("/imported-orders/report", staff(ReportsRead))]
    async fn imported_report(&self, caller: &Caller, period: ImportedPeriod) -> Result<ImportedReport, Error>;
}
