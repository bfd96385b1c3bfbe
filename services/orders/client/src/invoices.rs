//! Invoices and credit notes.

use axum::http::HeaderMap;
use axum::http::header::{CACHE_CONTROL, CONTENT_DISPOSITION, CONTENT_TYPE};
use axum::response::{IntoResponse, Response};
use chrono::NaiveDate;
use domain::{InvoiceId, Money, OrderId, RefundId};
use openapi::{IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::api::Incoming;
use service::client::Request;
use service::server::ORDER_TOKEN;
use service::{Caller, Error, Page, PageQuery};

use crate::OrdersClient;

/// Maximum number of orders whose invoices one request may list.
pub const MAX_ORDERS: usize = 100;

/// The type of an issued document.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum InvoiceKind {
    /// The invoice of an order, or one that cancels the credit note of a reversed refund.
    Invoice,
    /// The credit note of a refund.
    CreditNote,
}

/// An issued invoice or credit note. It never changes, and its amounts are never negative.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct Invoice {
    /// The document's id.
    pub id: InvoiceId,
    /// The type of document.
    pub kind: InvoiceKind,
    /// The document's unique number, e.g. INV-2026-000001.
    #[schema(example = "INV-2026-000001")]
    pub number: String,
    /// The date of issue, in the shop's time zone.
    pub issued_on: NaiveDate,
    /// The id of the order, which may have been deleted since.
    pub order_id: OrderId,
    /// The order's number.
    pub order_number: String,
    /// The buyer's company, or else their name.
    pub buyer_name: String,
    /// The amount without tax.
    pub net: Money,
    /// The tax.
    pub tax: Money,
    /// The amount with tax.
    pub total: Money,
    /// The id of the refund, for a credit note or a correcting invoice.
    pub refund_id: Option<RefundId>,
    /// The number of the document that this one corrects.
    pub corrects_number: Option<String>,
    /// Whether the document has EN 16931 XML. That standard cannot express some, e.g. those with three decimals.
    #[graphql(skip)]
    pub has_xml: bool,
    /// Whether the document is marked as a test, and has a number from a test series.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub test: bool,
}

/// Invoices and credit notes of some orders.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct InvoiceList {
    /// The documents, oldest first.
    pub items: Vec<Invoice>,
}

/// Filter for listing invoices.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct InvoiceFilter {
    /// Only documents issued on or after this day.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub from: Option<NaiveDate>,
    /// Only documents issued on or before this day.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub to: Option<NaiveDate>,
    /// Only the document with this number, or those of the order with this number. Case is ignored.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(example = "INV-2026-000001", max_length = 100)]
    pub search: Option<String>,
}

/// Query for the invoices of several orders.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct ListOrderInvoices {
    /// Comma-separated order ids, at most 100.
    #[serde(with = "service::ids")]
    #[param(value_type = service::ids::UpTo100, inline)]
    pub ids: Vec<OrderId>,
}

/// The file format of a document.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum InvoiceFormat {
    /// PDF, with the XML embedded.
    Pdf,
    /// Factur-X XML alone.
    Xml,
}

impl InvoiceFormat {
    /// Returns the file name extension, without a dot.
    pub fn extension(self) -> &'static str {
        match self {
            InvoiceFormat::Pdf => "pdf",
            InvoiceFormat::Xml => "xml",
        }
    }

    /// Returns the media type.
    pub fn content_type(self) -> &'static str {
        match self {
            InvoiceFormat::Pdf => "application/pdf",
            InvoiceFormat::Xml => "application/xml",
        }
    }
}

/// A rendered document. As a response, it is a download that no cache stores.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InvoiceFile {
    /// File name, e.g. `INV-2026-000001.pdf`. It has only letters, digits, hyphens and one dot.
    pub name: String,
    /// The file's format.
    pub format: InvoiceFormat,
    /// The file's content.
    pub bytes: Vec<u8>,
}

impl IntoResponse for InvoiceFile {
    fn into_response(self) -> Response {
        let disposition = [(CONTENT_DISPOSITION, format!("attachment; filename=\"{}\"", self.name))];
        let headers = [(CONTENT_TYPE, self.format.content_type()), (CACHE_CONTROL, "private, no-store")];
        (disposition, headers, self.bytes).into_response()
    }
}

/// Returns the token of an order link from a request's `X-Order-Token` header.
pub fn order_token(headers: &HeaderMap) -> Option<&str> {
    headers.get(ORDER_TOKEN)?.to_str().ok()
}

/// Lists, renders and requests invoices. A worker issues them.
#[service::api(client = OrdersClient)]
pub trait InvoicesApi: Send + Sync {
    /// List invoices and credit notes, newest first ({access}).
    #[get("/invoices", staff(OrdersRead), id = "list_invoices")]
    async fn invoices(&self, caller: &Caller, filter: InvoiceFilter, page: PageQuery) -> Result<Page<Invoice>, Error>;

    /// List the invoices and credit notes of several orders. Other users' orders are left out, except with ORDERS_READ.
    #[get("/order-invoices", signed_in, id = "list_order_invoices")]
    async fn invoices_of_orders(
        &self,
        caller: &Caller,
        #[query(ListOrderInvoices.ids)] ids: &[OrderId],
    ) -> Result<InvoiceList, Error>;

    /// Download a document as PDF: for its buyer, with ORDERS_READ, or with the order link's token in the header
    /// `X-Order-Token`.
    #[get("/invoices/{id}/pdf", public, id = "get_invoice_pdf", respond = pdf, send = fetch_pdf,
        params(("id" = InvoiceId, Path)), responses((status = 200, body = String, content_type = "application/pdf")))]
    async fn invoice_pdf(&self, caller: &Caller, id: InvoiceId, token: Option<&str>) -> Result<InvoiceFile, Error>;

    /// Download a document as Factur-X XML, with the same access as its PDF.
    #[get("/invoices/{id}/xml", public, id = "get_invoice_xml", respond = xml, send = fetch_xml,
        params(("id" = InvoiceId, Path)), responses((status = 200, body = String, content_type = "application/xml")),
        errors(404 = "`invoice_not_found` or `invoice_has_no_xml`"))]
    async fn invoice_xml(&self, caller: &Caller, id: InvoiceId, token: Option<&str>) -> Result<InvoiceFile, Error>;

    /// Renders a document. Errors: `invoice_not_found`, also without access; 503 if too many are waiting.
    async fn invoice_file(
        &self,
        caller: &Caller,
        id: InvoiceId,
        format: InvoiceFormat,
        token: Option<&str>,
    ) -> Result<InvoiceFile, Error> {
        match format {
            InvoiceFormat::Pdf => self.invoice_pdf(caller, id, token).await,
            InvoiceFormat::Xml => self.invoice_xml(caller, id, token).await,
        }
    }

    /// Request the invoice of a confirmed order that has none ({access}). It follows within seconds.
    // Does nothing if the order has one.
    #[post("/orders/{id}/invoice", staff(OrdersWrite),
        errors(409 = "`invoices_inactive`, `order_not_invoiceable`, `invoice_address_erased` or `tax_rate_unknown`"))]
    async fn issue_invoice(&self, caller: &Caller, id: OrderId) -> Result<(), Error>;
}

async fn pdf(invoices: &dyn InvoicesApi, caller: Caller, mut request: Incoming) -> Result<Response, Error> {
    let id = request.path().await?;
    let token = order_token(request.headers());
    Ok(invoices.invoice_pdf(&caller, id, token).await?.into_response())
}

async fn fetch_pdf(request: Request<'_>, token: Option<&str>) -> Result<InvoiceFile, Error> {
    fetch(request, token, InvoiceFormat::Pdf).await
}

async fn xml(invoices: &dyn InvoicesApi, caller: Caller, mut request: Incoming) -> Result<Response, Error> {
    let id = request.path().await?;
    let token = order_token(request.headers());
    Ok(invoices.invoice_xml(&caller, id, token).await?.into_response())
}

async fn fetch_xml(request: Request<'_>, token: Option<&str>) -> Result<InvoiceFile, Error> {
    fetch(request, token, InvoiceFormat::Xml).await
}

async fn fetch(mut request: Request<'_>, token: Option<&str>, format: InvoiceFormat) -> Result<InvoiceFile, Error> {
    if let Some(token) = token {
        request = request.header(ORDER_TOKEN, token);
    }
    let (headers, bytes) = request.send_raw().await?;
    let name = headers.get(CONTENT_DISPOSITION).and_then(|value| value.to_str().ok()?.split('"').nth(1));
    let name = name.ok_or_else(|| Error::internal("orders returned an invoice without a file name"))?;
    Ok(InvoiceFile { name: name.to_owned(), format, bytes: bytes.to_vec() })
}
