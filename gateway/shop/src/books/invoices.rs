//! An order's invoices and credit notes.

use events::Money;
use graphql::{Date, ID, SimpleObject};
use orders_client::invoices;
use orders_client::invoices::{InvoiceFormat, InvoiceKind};

/// An issued invoice or credit note. It never changes, and its amounts are never negative.
#[derive(Debug, Clone, SimpleObject)]
pub struct Invoice {
    /// The document's id.
    id: ID,
    /// The type of document.
    kind: InvoiceKind,
    /// The document's unique number, e.g. INV-2026-000001.
    number: String,
    /// Whether the document is marked as a test, and has a number from a test series.
    test: bool,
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
            kind: stored.kind,
            number: stored.number,
            test: stored.test,
            issued_on: stored.issued_on,
            order_id: stored.order_id.to_string().into(),
            order_number: stored.order_number,
            buyer_name: stored.buyer_name,
            net: stored.net,
            tax: stored.tax,
            total: stored.total,
            refund_id: stored.refund_id.map(|id| id.to_string().into()),
            corrects_number: stored.corrects_number,
            pdf_url: url(InvoiceFormat::Pdf),
            xml_url: stored.has_xml.then(|| url(InvoiceFormat::Xml)),
        }
    }
}
