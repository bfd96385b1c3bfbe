//! The list of invoices, and the mutation that issues one.

use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::{UserError, fault, settle};
use gateway_core::scalars::id_of;
use gateway_shop::books::invoices::Invoice;
use gateway_shop::scope::Scope;
use graphql::{Context, Date, ID, InputObject, Object, Result, SimpleObject};
use orders_client::OrdersClient;
use orders_client::invoices::{InvoiceFilter, InvoicesApi};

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

/// Input for `issueInvoice`.
#[derive(Debug, InputObject)]
pub struct IssueInvoiceInput {
    /// The order's id.
    order_id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// The result of `issueInvoice`.
#[derive(Debug, SimpleObject)]
pub struct IssueInvoicePayload {
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// Invoice mutations.
#[derive(Default)]
pub struct InvoiceMutations;

#[Object]
impl InvoiceMutations {
    /// Requests the invoice of a confirmed order that has none, such as one from before invoices were on
    /// (ORDERS_WRITE). It follows within seconds, with a credit note for each refund so far. Does nothing if the order
    /// has an invoice.
    async fn issue_invoice(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The order.")] input: IssueInvoiceInput,
    ) -> Result<IssueInvoicePayload> {
        let scope = Scope::of_mutation(ctx);
        let issue = async {
            let caller = scope.caller_for(OrdersClient::ISSUE_INVOICE, input.idempotency_key.as_deref())?;
            scope.clients.orders.issue_invoice(&caller, id_of(&input.order_id, "order_id")?).await
        };
        let (_, user_errors) = settle(issue.await)?;
        Ok(IssueInvoicePayload { user_errors })
    }
}
