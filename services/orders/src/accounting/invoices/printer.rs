//! Renders stored documents on blocking threads, a few at a time.

use std::sync::Arc;
use std::time::Duration;

use invoice::{Prose, Renderer};
use orders_client::invoices::{InvoiceFile, InvoiceFormat};
use service::Error;
use tokio::sync::Semaphore;

use super::repository::Stored;

/// Maximum number of documents that a process renders at once.
const CONCURRENCY: usize = 2;
/// How long a request waits for its turn. Shorter than the gateway's timeout.
const QUEUE_TIMEOUT: Duration = Duration::from_secs(5);

/// The process's renderer, with its concurrency limit.
pub struct Printer {
    renderer: Arc<Renderer>,
    permits: Arc<Semaphore>,
}

impl Default for Printer {
    fn default() -> Printer {
        Printer { renderer: Arc::new(Renderer::new()), permits: Arc::new(Semaphore::new(CONCURRENCY)) }
    }
}

impl Printer {
    /// Renders a document.
    ///
    /// Errors: 404 `invoice_has_no_xml`; 503 if too many documents are waiting.
    pub async fn print(&self, stored: Stored, format: InvoiceFormat) -> Result<InvoiceFile, Error> {
        let Stored { document, logo, .. } = stored;
        let turn = tokio::time::timeout(QUEUE_TIMEOUT, Arc::clone(&self.permits).acquire_owned()).await;
        let permit = turn.map_err(Error::unavailable)?.map_err(Error::internal)?;
        let (renderer, name) = (Arc::clone(&self.renderer), format!("{}.{}", document.number, format.extension()));
        let render = move || {
            // Held by the thread, which keeps running if the request is dropped.
            let _permit = permit;
            match format {
                InvoiceFormat::Pdf => renderer.pdf(&document, logo.as_ref()).map_err(Error::internal),
                InvoiceFormat::Xml => invoice::xml(&document)
                    .map(String::into_bytes)
                    .ok_or_else(|| Error::not_found("invoice_has_no_xml", "EN 16931 cannot express this invoice")),
            }
        };
        let bytes = tokio::task::spawn_blocking(render).await.map_err(Error::internal)??;
        Ok(InvoiceFile { name, format, bytes })
    }

    /// Renders a legal page as a PDF. It takes no permit, because each version is rendered only once.
    pub async fn print_prose(&self, prose: Prose) -> Result<Vec<u8>, Error> {
        let renderer = Arc::clone(&self.renderer);
        let rendered = tokio::task::spawn_blocking(move || renderer.prose_pdf(&prose)).await;
        rendered.map_err(Error::internal)?.map_err(Error::internal)
    }
}
