//! Orders from the shop's previous software, and the shopper's list of them.

use events::Money;
use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::fault;
use graphql::{Context, DateTime, ID, Object, Result, SimpleObject};
use orders_client::imported::{self, ImportedApi, ImportedFulfillment, ImportedItem, ImportedPayment};
use service::Found;

use crate::checkout::address::Address;
use crate::scope::Scope;

/// A read-only order from the shop's previous software. It is not in `orders` or in the books.
#[derive(SimpleObject)]
pub struct ImportedOrder {
    /// Its id in Prost.
    id: ID,
    /// The id of the customer record (CUSTOMERS_READ); null for an anonymous or erased buyer.
    customer_id: Option<ID>,
    /// The name on the billing address, or else on the shipping address.
    customer_name: Option<String>,
    /// The number that it had, e.g. #1001.
    number: String,
    /// The software that it comes from, e.g. Shopify.
    source_name: String,
    /// When it was placed.
    placed_at: DateTime,
    /// The buyer's email address at that time. Staff need CUSTOMERS_READ.
    email: Option<String>,
    /// The buyer's phone number.
    phone: Option<String>,
    /// The payment status at the last import.
    payment_status: ImportedPayment,
    /// The fulfilment status at the last import.
    fulfillment_status: ImportedFulfillment,
    /// Whether it was cancelled.
    is_cancelled: bool,
    /// The items and fees.
    items: Vec<ImportedOrderItem>,
    /// The sum of the discounts.
    discount_total: Money,
    /// The shipping price.
    shipping_total: Money,
    /// The tax.
    tax_total: Money,
    /// Whether the items and the shipping price include the tax.
    tax_included: bool,
    /// The total before refunds, as the source states it.
    total: Money,
    /// The sum of the refunds.
    refunded_total: Money,
    /// The discount codes that it used.
    discount_codes: Vec<String>,
    /// The name of the shipping method.
    shipping_method: Option<String>,
    /// The name of the payment method.
    payment_method: Option<String>,
    /// The shipping address, of which any part may be empty; null if missing or erased.
    shipping_address: Option<Address>,
    /// The billing address, of which any part may be empty; null if missing or erased.
    billing_address: Option<Address>,
    /// The order's note; null in `myImportedOrders`, because staff may have written it.
    note: Option<String>,
}

/// An item or a fee of an imported order.
#[derive(SimpleObject)]
pub struct ImportedOrderItem {
    /// The product's name, with its variant.
    name: String,
    /// The SKU.
    sku: Option<String>,
    /// The number of units.
    quantity: u32,
    /// The price of all units, before discounts.
    line_total: Money,
}

impl From<imported::ImportedOrder> for ImportedOrder {
    fn from(imported::ImportedOrder { id, source, customer_id, record }: imported::ImportedOrder) -> Self {
        let item =
            |ImportedItem { name, sku, quantity, total }| ImportedOrderItem { name, sku, quantity, line_total: total };
        ImportedOrder {
            id: id.into(),
            customer_id: customer_id.map(Into::into),
            customer_name: record.customer_name().map(str::to_owned),
            number: record.number,
            source_name: source.name().to_owned(),
            placed_at: record.placed_at,
            email: record.email,
            phone: record.phone,
            payment_status: record.payment,
            fulfillment_status: record.fulfillment,
            is_cancelled: record.is_cancelled,
            items: record.items.into_iter().map(item).collect(),
            discount_total: record.discount,
            shipping_total: record.shipping,
            tax_total: record.tax,
            tax_included: record.tax_included,
            total: record.total,
            refunded_total: record.refunded,
            discount_codes: record.discount_codes,
            shipping_method: record.shipping_method,
            payment_method: record.payment_method,
            shipping_address: record.shipping_address.map(Into::into),
            billing_address: record.billing_address.map(Into::into),
            note: record.note,
        }
    }
}

/// The shopper's query of imported orders.
#[derive(Default)]
pub struct OwnImportedQueries;

#[Object]
impl OwnImportedQueries {
    /// The caller's orders from the shop's previous software, newest first: those of their verified email address, and
    /// those that their imported account placed.
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn my_imported_orders(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 20, desc = "Page size, 0 to 100.")] first: Option<i32>,
        #[graphql(desc = "Returns the items after this cursor.")] after: Option<String>,
    ) -> Result<Connection<ImportedOrder>> {
        let (scope, page) = (Scope::of(ctx), PageArguments::new(ctx, first, after).map_err(fault)?);
        // An orders service of the previous release lacks the route.
        let orders =
            scope.clients.orders.own_imported_orders(&scope.caller, page.query()).await.found().map_err(fault)?;
        Ok(orders.map_or_else(|| page.nothing(), |orders| page.connection(orders, ImportedOrder::from)))
    }
}
