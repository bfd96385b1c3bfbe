//! Copies the shop's logo from the products service, so that an invoice keeps the logo that it was issued with.

use std::sync::Arc;
use std::time::{Duration, Instant};

use domain::CorrelationId;
use invoice::Logo;
use products_client::{PictureQuery, ProductsApi, UPLOADS};
use service::{Caller, Error};

use super::repository;
use crate::Orders;

const RETRY_DELAY: Duration = Duration::from_secs(60);

/// Keeps a copy of the current logo in `invoice_logos`.
pub struct LogoCopier {
    products: Arc<dyn ProductsApi>,
    /// The last URL that was tried, and when to try it again if that failed.
    last: Option<(String, Option<Instant>)>,
}

impl LogoCopier {
    /// Creates a copier that reads images from `products`.
    pub fn new(products: Arc<dyn ProductsApi>) -> LogoCopier {
        LogoCopier { products, last: None }
    }

    /// Copies the logo if it is new. A failure is only logged: an invoice is valid without a logo, and must not wait.
    pub async fn refresh(&mut self, orders: &Orders) {
        let shop = orders.config.shop.get();
        let Some(url) = shop.logo_url.as_deref().filter(|_| shop.issues_invoices()) else { return };
        if self.last.as_ref().is_some_and(|(last, retry)| last == url && retry.is_none_or(|at| Instant::now() < at)) {
            return;
        }
        let failure = self.copy(orders, url).await.err();
        if let Some(error) = &failure {
            tracing::warn!(url, ?error, "invoices are issued without the shop's logo");
        }
        let retry = failure.filter(|error| !error.is_domain()).map(|_| Instant::now() + RETRY_DELAY);
        self.last = Some((url.to_owned(), retry));
    }

    async fn copy(&self, orders: &Orders, url: &str) -> Result<(), Error> {
        let unusable = |problem: String| Error::invalid("logo_url", "invalid", problem);
        let file = url.strip_prefix(UPLOADS).ok_or_else(|| unusable("the logo is not an upload".to_owned()))?;
        let caller = Caller::anonymous(CorrelationId::new());
        let picture = self.products.picture(&caller, file, PictureQuery { size: Some(800) }).await?;
        let logo =
            tokio::task::spawn_blocking(move || Logo::from_file(&picture.bytes)).await.map_err(Error::internal)?;
        let logo = logo.map_err(|error| unusable(format!("upload the logo as PNG, JPEG or WebP: {error}")))?;
        Ok(repository::insert_logo(&orders.database, url, &logo).await?)
    }
}
