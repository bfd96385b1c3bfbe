//! The list of invoices, and the mutation that issues one.

use domain::OrderId;
use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::fault;
use gateway_macros::mutations;
use gateway_shop::books::invoices::Invoice;
use gateway_shop::scope::Scope;
use graphql::{Context, Date, Object, Result};
use orders_client::OrdersClient;
use orders_client::invoices::{InvoiceFilter, InvoicesApi};
use service::{Caller, Error};

/// Invoice queries.
#[derive(Default)]
pub struct InvoiceQueries;

#[Object]
impl InvoiceQueries {
    /// The invoices and credit notes, newest first (ORDERS_READ).
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn invoices(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "Page size, 0 to 100; 20 by default.")] first: Option<i32>,
        #[graphql(desc = "The `endCursor` of the previous page.")] after: Option<String>,
        #[graphql(desc = "Only documents issued on or after this day.")] from: Option<Date>,
        #[graphql(desc = "Only documents issued on or before this day.")] to: Option<Date>,
        #[graphql(desc = "A whole invoice, credit note or order number. Case is ignored.")] search: Option<String>,
    ) -> Result<Connection<Invoice>> {
        let scope = Scope::of(ctx);
        OrdersClient::INVOICES.authorise(&scope.caller).map_err(fault)?;
        let arguments = PageArguments::new(ctx, first, after).map_err(fault)?;
        let filter = InvoiceFilter { from, to, search };
        let page = scope.clients.orders.invoices(&scope.caller, filter, arguments.query()).await;
        Ok(arguments.connection(page.map_err(fault)?, Invoice))
    }
}

/// Invoice mutations.
#[derive(Default)]
pub struct InvoiceMutations;

#[mutations]
impl InvoiceMutations {
    /// Requests the invoice of a confirmed order that has none, such as one from before invoices were on
    /// (ORDERS_WRITE). It follows within seconds, with a credit note for each refund so far. Does nothing if the order
    /// has an invoice.
    #[mutation(OrdersClient::ISSUE_INVOICE)]
    async fn issue_invoice(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The order's id.")] order_id: OrderId,
    ) -> Result<(), Error> {
        scope.clients.orders.issue_invoice(caller, order_id).await.map(drop)
    }
}
