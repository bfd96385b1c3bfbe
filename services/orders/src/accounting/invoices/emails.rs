//! Invoice emails. The queued row names the document, which is rendered and attached at send time.

use domain::{InvoiceId, Money};
use invoice::{Invoice, Kind, Settlement};
use mail::{Attachment, Due, Mail};
use orders_client::invoices::InvoiceFormat;
use serde_json::json;
use service::Error;

use super::model::{Draft, Subject};
use super::repository;
use crate::Orders;
use crate::record::occasions::{self, Occasion};

/// Returns the emails for numbered documents. Those that are issued with their order's first invoice are sent with it.
pub(super) fn of(drafts: &[Draft]) -> Vec<Mail> {
    let mut emails = Vec::with_capacity(drafts.len());
    for of_order in drafts.chunk_by(|one, other| one.order_id == other.order_id) {
        let invoicing = (of_order[0].subject == Subject::Checkout).then_some(Occasion::Invoicing);
        let following = |email, own: Option<Occasion>| {
            occasions::following(email, &Vec::from_iter(own.into_iter().chain(invoicing)))
        };
        emails.extend(of_order.iter().map(|draft| match draft.subject {
            Subject::Checkout => following(occasions::announcing(email(draft), &[Occasion::Invoicing]), None),
            Subject::Edit(id) => following(email(draft), Some(Occasion::Edit(id))),
            Subject::Refund(id) => following(email(draft), Some(Occasion::Refund(id))),
            Subject::Reversal(_) | Subject::Annulment => email(draft),
        }));
    }
    emails
}

fn email(draft: &Draft) -> Mail {
    let document = &draft.document;
    let template = if document.kind == Kind::CreditNote { "credit_note" } else { "invoice" };
    let is_supplement = document.kind == Kind::Supplement;
    let corrects = document.corrects.as_ref().filter(|_| !is_supplement).map(|earlier| &earlier.number);
    let invoice = json!({ "id": draft.id, "number": document.number, "corrects_number": corrects,
        "is_supplement": is_supplement, "is_due": !document.due().is_zero(), "refunded": refunded(document) });
    let data = json!({ "order_id": draft.order_id, "invoice": invoice });
    Mail::new(template, draft.id.uuid(), draft.user_id, document.language, data)
}

/// Returns the part of a credit note that went back to the customer, unless all of it was offset.
fn refunded(document: &Invoice) -> Option<Money> {
    let offset = match document.settlement {
        Some(Settlement::Credit { offset, .. }) => offset,
        _ => Money::zero(document.currency),
    };
    document.totals().ok()?.total.minus(offset).ok().filter(|rest| document.kind == Kind::CreditNote && !rest.is_zero())
}

/// Renders the PDF of the document that an email names, if it names one.
pub async fn attachment(orders: &Orders, email: &Due) -> Result<Option<Attachment>, Error> {
    let id: Option<InvoiceId> = json::from_value(email.data["invoice"]["id"].clone()).map_err(Error::internal)?;
    let Some(id) = id else { return Ok(None) };
    let stored = repository::find(&orders.database, id).await?;
    let stored = stored.ok_or_else(|| Error::internal(format!("invoice {id} does not exist")))?;
    let file = orders.printer.print(stored, InvoiceFormat::Pdf).await?;
    Ok(Some(Attachment::pdf(file.name, file.bytes)))
}
