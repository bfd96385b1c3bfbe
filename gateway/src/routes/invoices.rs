//! The download of an invoice.

use std::sync::Arc;

use axum::extract::State;
use axum::http::HeaderMap;
use orders_client::invoices::{InvoiceFile, InvoiceFormat, InvoicesApi, order_token};
use service::{Caller, Error, Path};

use crate::Gateway;

/// `GET /downloads/invoices/{file}`: a document as `ID.pdf` or `ID.xml`. The orders service checks the access.
pub async fn download(
    State(gateway): State<Arc<Gateway>>,
    caller: Caller,
    Path(file): Path<String>,
    headers: HeaderMap,
) -> Result<InvoiceFile, Error> {
    let not_found = || Error::not_found("invoice_not_found", "invoice not found");
    let (id, extension) = file.split_once('.').ok_or_else(not_found)?;
    let id: domain::InvoiceId = id.parse().map_err(|_| not_found())?;
    let format = [InvoiceFormat::Pdf, InvoiceFormat::Xml].into_iter().find(|format| format.extension() == extension);
    gateway.clients.orders.invoice_file(&caller, id, format.ok_or_else(not_found)?, order_token(&headers)).await
}
