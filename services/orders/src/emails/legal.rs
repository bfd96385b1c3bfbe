//! The attachments of an order confirmation: the accepted terms and the withdrawal notice, as PDFs.

use std::sync::Arc;
use std::time::Duration;

use cart_client::pages::{Page, PageKind, PageSummary, PagesApi};
use domain::{CorrelationId, Language, Market};
use invoice::Prose;
use mail::{Attachment, Mailer};
use moka::future::Cache;
use service::{Caller, Error};
use uuid::Uuid;

use crate::Orders;

/// Maximum number of page versions whose PDF is kept.
const CACHED_VERSIONS: u64 = 32;
/// How long a changed withdrawal notice can go unnoticed.
const NOTICE_TTL: Duration = Duration::from_millis(500);

/// Prints each version of a legal page once.
pub struct LegalTexts {
    orders: Arc<Orders>,
    pages: Arc<dyn PagesApi>,
    mailer: Arc<Mailer>,
    notice: Cache<Language, Option<PageSummary>>,
    files: Cache<Uuid, Attachment>,
}

impl LegalTexts {
    pub fn new(orders: Arc<Orders>, pages: Arc<dyn PagesApi>, mailer: Arc<Mailer>) -> LegalTexts {
        let notice = Cache::builder().time_to_live(NOTICE_TTL).build();
        LegalTexts { orders, pages, mailer, notice, files: Cache::new(CACHED_VERSIONS) }
    }

    /// Returns the terms in this version, if any were accepted, and the withdrawal notice, if one is published.
    pub async fn attachments(&self, terms_version: Option<Uuid>, language: Language) -> Result<Vec<Attachment>, Error> {
        // An anonymous caller sees no drafts.
        let caller = Caller::anonymous(CorrelationId::new()).in_market(Market::default(), Some(language));
        let mut files = Vec::new();
        if let Some(version) = terms_version {
            files.push(self.file(version, self.pages.get_terms(&caller, version)).await?);
        }
        let find_notice = async {
            let pages = self.pages.list_pages(&caller).await?.items;
            Ok::<_, Error>(pages.into_iter().find(|page| page.kind == PageKind::Returns))
        };
        if let Some(notice) = self.notice.try_get_with(language, find_notice).await.map_err(Arc::unwrap_or_clone)? {
            files.push(self.file(notice.version, self.pages.get_page(&caller, &notice.slug)).await?);
        }
        Ok(files)
    }

    /// Returns the PDF of a version. Awaits `read` only if it is not cached.
    async fn file(
        &self,
        version: Uuid,
        read: impl Future<Output = Result<Page, Error>> + Send,
    ) -> Result<Attachment, Error> {
        let print = Box::pin(async {
            let (Page { slug, title, html, updated_at, .. }, shop) = (read.await?, self.orders.config.shop.get());
            // A path is of no use outside the storefront. The sanitiser writes every link in this form.
            let html = html.replace("<a href=\"//", "<a href=\"https://");
            let html = html.replace("<a href=\"/", &format!("<a href=\"{}/", self.mailer.shop_url()));
            let date = updated_at.with_timezone(&shop.time_zone).date_naive();
            let pdf =
                self.orders.printer.print_prose(Prose { title, date, language: shop.language(None), html }).await?;
            Ok::<_, Error>(Attachment::pdf(format!("{slug}.pdf"), pdf))
        });
        self.files.try_get_with(version, print).await.map_err(Arc::unwrap_or_clone)
    }
}
