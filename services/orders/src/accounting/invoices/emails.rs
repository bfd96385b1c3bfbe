//! Invoice emails. The queued row names the document, which is rendered and attached at send time.

use events::InvoiceId;
use invoice::Kind;
use mail::{Attachment, Due, Mail};
use orders_client::invoices::InvoiceFormat;
use serde_json::json;
use service::Error;

use super::model::Draft;
use super::repository;
use crate::Orders;

/// Returns the email for a numbered document.
pub(super) fn of(draft: &Draft) -> Mail {
    let document = &draft.document;
    let template = if document.kind == Kind::CreditNote { "credit_note" } else { "invoice" };
    let is_supplement = document.kind == Kind::Supplement;
    let corrects = document.corrects.as_ref().filter(|_| !is_supplement).map(|earlier| &earlier.number);
    let invoice = json!({ "id": draft.id, "number": document.number, "corrects_number": corrects,
        "is_supplement": is_supplement, "is_due": !document.due().is_zero() });
    let data = json!({ "order_id": draft.order_id, "invoice": invoice });
    Mail::new(template, draft.id.uuid(), draft.user_id, document.language, data)
}

/// Renders the PDF of the document that an email names, if it names one.
pub async fn attachment(orders: &Orders, email: &Due) -> Result<Option<Attachment>, Error> {
    let id: Option<InvoiceId> = serde_json::from_value(email.data["invoice"]["id"].clone()).map_err(Error::internal)?;
    let Some(id) = id else { return Ok(None) };
    let stored = repository::find(&orders.database, id).await?;
    let stored = stored.ok_or_else(|| Error::internal(format!("invoice {id} does not exist")))?;
    let file = orders.printer.print(stored, InvoiceFormat::Pdf).await?;
    Ok(Some(Attachment::pdf(file.name, file.bytes)))
}
