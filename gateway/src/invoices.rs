//! GraphQL types, query and mutation for invoices, and the HTTP route that downloads them.

use std::sync::Arc;

use async_graphql::{Context, Enum, ID, InputObject, Object, Result, SimpleObject};
use axum::extract::State;
use axum::http::HeaderMap;
use orders_client::OrdersClient;
use orders_client::invoices::InvoicesApi;
use orders_client::invoices::{self, InvoiceFile, InvoiceFilter, InvoiceFormat, order_token};
use service::{Caller, Error, Path};

use crate::Gateway;
use crate::connections::{Connection, PageArguments, cost};
use crate::errors::{UserError, fault, settle};
use crate::scalars::{Date, Money, id_of};
use crate::scope::Scope;

/// `GET /downloads/invoices/{file}`: a document as `ID.pdf` or `ID.xml`. The orders service checks the access.
pub async fn download(
    State(gateway): State<Arc<Gateway>>,
    caller: Caller,
    Path(file): Path<String>,
    headers: HeaderMap,
) -> Result<InvoiceFile, Error> {
    let not_found = || Error::not_found("invoice_not_found", "invoice not found");
    let (id, extension) = file.split_once('.').ok_or_else(not_found)?;
    let id: events::InvoiceId = id.parse().map_err(|_| not_found())?;
    let format = [InvoiceFormat::Pdf, InvoiceFormat::Xml].into_iter().find(|format| format.extension() == extension);
    gateway.clients.orders.invoice_file(&caller, id, format.ok_or_else(not_found)?, order_token(&headers)).await
}

/// The type of an issued document.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[graphql(remote = "orders_client::invoices::InvoiceKind")]
pub enum InvoiceKind {
    /// The invoice of an order, or one that cancels the credit note of a reversed refund.
    Invoice,
    /// The credit note of a refund.
    CreditNote,
}

/// An issued invoice or credit note. It never changes, and its amounts are never negative.
#[derive(Debug, Clone, SimpleObject)]
pub struct Invoice {
    /// The document's id.
    id: ID,
    /// The type of document.
    kind: InvoiceKind,
    /// The document's unique number, e.g. INV-2026-000001.
    number: String,
    /// The date of issue, in the shop's time zone.
    issued_on: Date,
    /// The id of the order, which may have been deleted since.
    order_id: ID,
    /// The order's number.
    order_number: String,
    /// The buyer's company, or else their name.
    buyer_name: String,
    /// The amount without tax.
    net: Money,
    /// The tax.
    tax: Money,
    /// The amount with tax.
    total: Money,
    /// The id of the refund, for a credit note or a correcting invoice.
    refund_id: Option<ID>,
    /// The number of the document that this one corrects.
    corrects_number: Option<String>,
    /// The path of the PDF. Fetch it with the bearer token, or with the order link's token in the header X-Order-Token.
    pdf_url: String,
    /// The path of the Factur-X XML, fetched like `pdfUrl`; null if EN 16931 cannot express the document.
    xml_url: Option<String>,
}

impl From<invoices::Invoice> for Invoice {
    fn from(stored: invoices::Invoice) -> Self {
        let id = stored.id;
        let url = |format: InvoiceFormat| format!("/downloads/invoices/{id}.{}", format.extension());
        Invoice {
            id: id.to_string().into(),
            kind: stored.kind.into(),
            number: stored.number,
            issued_on: Date(stored.issued_on),
            order_id: stored.order_id.to_string().into(),
            order_number: stored.order_number,
            buyer_name: stored.buyer_name,
            net: Money(stored.net),
            tax: Money(stored.tax),
            total: Money(stored.total),
            refund_id: stored.refund_id.map(|id| id.to_string().into()),
            corrects_number: stored.corrects_number,
            pdf_url: url(InvoiceFormat::Pdf),
            xml_url: stored.has_xml.then(|| url(InvoiceFormat::Xml)),
        }
    }
}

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
        let filter = InvoiceFilter { from: from.map(|day| day.0), to: to.map(|day| day.0), search };
        let page = scope.clients.orders.invoices(&scope.caller, filter, arguments.query()).await;
        Ok(arguments.connection(page.map_err(fault)?, Invoice::from))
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
