//! Invoices and credit notes: their stored form, their Factur-X XML (EN 16931), and their PDF/A-3. The same typesetting
//! prints the legal pages that an order confirmation attaches.
//!
//! The crate does no I/O. Its fonts are part of the binary, so a PDF is the same on every machine.

mod document;
mod fonts;
mod layout;
mod logo;
mod pages;
mod pdf;
mod prose;
mod text;
mod wording;
mod xml;

pub use document::{
    BuyerReference, Invoice, Kind, Line, Party, PaymentMeans, Reference, Settlement, Shipping, Totals, VERSION,
};
pub use logo::Logo;
pub use prose::Prose;
pub use xml::xml;

/// Error from rendering a PDF.
#[derive(Debug, thiserror::Error)]
pub enum RenderError {
    /// The document's amounts cannot be added up.
    #[error("the invoice's amounts are invalid: {0}")]
    Amounts(#[from] domain::MoneyError),
    /// A bundled font cannot be embedded.
    #[error("a font cannot be embedded: {0}")]
    Font(#[from] subsetter::Error),
}

/// Renders PDFs. Share one per process, because it keeps the fonts that it has unpacked (at most 7 MB).
#[derive(Default)]
pub struct Renderer {
    fonts: fonts::FontFiles,
}

impl Renderer {
    /// Creates a renderer. Fonts are unpacked when a document first needs them.
    pub fn new() -> Renderer {
        Renderer::default()
    }

    /// Renders a document as PDF/A-3b, with its [`xml()`] attached if it has one.
    ///
    /// `logo` is the image that the document names. This blocks, and the same document always gives the same bytes. A
    /// character that no font has is drawn as U+FFFD.
    pub fn pdf(&self, invoice: &Invoice, logo: Option<&Logo>) -> Result<Vec<u8>, RenderError> {
        let fonts = fonts::Fonts::new(&self.fonts);
        let pages = layout::lay_out(invoice, logo, &fonts)?;
        let title = &format!("{} {}", invoice.title(), invoice.number);
        let about =
            pdf::About { title, author: &invoice.seller.name, date: invoice.issued_on, language: invoice.language };
        Ok(pdf::write(&about, &pages, logo, &fonts, xml(invoice).as_deref())?)
    }

    /// Renders a text as a PDF. This blocks.
    pub fn prose_pdf(&self, prose: &Prose) -> Result<Vec<u8>, RenderError> {
        let fonts = fonts::Fonts::new(&self.fonts);
        let about = pdf::About { title: &prose.title, author: "", date: prose.date, language: prose.language };
        Ok(pdf::write(&about, &prose::lay_out(prose, &fonts), None, &fonts, None)?)
    }
}

impl std::fmt::Debug for Renderer {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Renderer").finish_non_exhaustive()
    }
}
