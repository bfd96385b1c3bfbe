//! An order's invoices and credit notes.

use graphql::{ComplexObject, SimpleObject};
use orders_client::invoices;
use orders_client::invoices::InvoiceFormat;

/// An issued invoice or credit note. It never changes, and its amounts are never negative.
#[derive(Debug, Clone, SimpleObject)]
#[graphql(complex)]
pub struct Invoice(#[graphql(flatten)] pub invoices::Invoice);

#[ComplexObject]
impl Invoice {
    /// The path of the PDF. Fetch it with the bearer token, or with the order link's token in the header X-Order-Token.
    fn pdf_url(&self) -> String {
        url(&self.0, InvoiceFormat::Pdf)
    }

    /// The path of the Factur-X XML, fetched like `pdfUrl`; null if EN 16931 cannot express the document.
    fn xml_url(&self) -> Option<String> {
        self.0.has_xml.then(|| url(&self.0, InvoiceFormat::Xml))
    }
}

fn url(invoice: &invoices::Invoice, format: InvoiceFormat) -> String {
    format!("/downloads/invoices/{}.{}", invoice.id, format.extension())
}
