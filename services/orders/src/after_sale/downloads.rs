//! Downloads: the implementation of [`DownloadsApi`]. No grant is stored: each request derives access from the order.

pub(crate) mod pruning;
pub(crate) mod repository;

use std::sync::Arc;

use chrono::Utc;
use domain::{OrderId, OrderItemId, ProductFileId};
use orders_client::downloads::{CheckDownload, Download, DownloadsApi, ListDownloads, SetDownloadConsent};
use orders_client::{Order, OrdersApi, OrdersClient};
use products_client::files::{FilesApi, ProductFile};
use service::idempotency::{self, Operation};
use service::{Caller, Error, Found, Permission, async_methods};

use super::links::{self, Links};
use super::sale::Sale;
use crate::{Orders, SERVICE};

/// Lists the files of orders, and signs and checks their URLs.
pub struct Downloads {
    orders: Arc<Orders>,
    links: Arc<Links>,
    files: Arc<dyn FilesApi>,
}

impl Downloads {
    /// Creates the feature. `files` is asked for the current files of the variants.
    pub fn new(links: Arc<Links>, files: Arc<dyn FilesApi>) -> Arc<Downloads> {
        Arc::new(Downloads { orders: links.orders.clone(), links, files })
    }

    /// Returns an order's downloads. An erased customer has none.
    pub(crate) async fn of(&self, order: &Order) -> Result<Vec<Download>, Error> {
        let Some(customer) = self.links.customer(order.user_id).await? else { return Ok(Vec::new()) };
        let download = |(item_id, ProductFile { id, name, size_bytes, .. })| {
            let token = links::sign(&self.links.keys, order.id, &holder(&customer.email, id), Utc::now());
            let url = format!("/downloads/files/{id}?order={}&token={token}", order.id);
            Download { file_id: id, item_id, name, size_bytes, url }
        };
        Ok(self.files_of(order).await?.into_iter().map(download).collect())
    }

    /// Returns each file that an order gives access to, with the first line that bought it.
    async fn files_of(&self, order: &Order) -> Result<Vec<(OrderItemId, ProductFile)>, Error> {
        let orders = &self.orders;
        if order.test && orders.config.shop.get().live {
            return Ok(Vec::new());
        }
        let db = orders.database.read().await?;
        let sale = Box::pin(Sale::read(&db, order.id)).await?;
        drop(db);
        let items = sale.downloadable();
        if items.is_empty() {
            return Ok(Vec::new());
        }
        let ids: Vec<_> = items.iter().map(|item| item.product_id).collect();
        // A products service of the previous release lacks the route.
        let files = self.files.product_files(&Caller::of_service(SERVICE, &self.links.keys)?, &ids).await.found()?;
        let bought =
            |file: ProductFile| Some((items.iter().find(|item| item.product_id == file.product_id)?.id?, file));
        Ok(files.into_iter().flatten().filter_map(bought).collect())
    }
}

/// Returns the text that a file's token is signed for. No address has a line break, so the token opens no order link.
fn holder(email: &str, file: ProductFileId) -> String {
    format!("{email}\nfile {file}")
}

#[async_methods]
impl DownloadsApi for Downloads {
    async fn order_downloads(
        &self,
        caller: &Caller,
        id: OrderId,
        input: ListDownloads,
    ) -> Result<Vec<Download>, Error> {
        let order = if caller.can(Permission::OrdersRead) {
            self.orders.order(caller, id).await?
        } else {
            self.links.held_order(caller, id, input.token.as_deref()).await?
        };
        self.of(&order).await
    }

    async fn check_download(&self, _: &Caller, id: OrderId, input: CheckDownload) -> Result<(), Error> {
        let refusal = || Error::not_found("download_not_found", "this download link has expired or is no longer valid");
        let order = self.orders.by_id.find(id).await?.ok_or_else(refusal)?;
        let customer = self.links.customer(order.user_id).await?.ok_or_else(refusal)?;
        let holder = holder(&customer.email, input.file_id);
        let is_allowed = links::is_valid(&self.links.keys, &input.token, id, &holder, Utc::now())
            && self.files_of(&order).await?.iter().any(|(_, file)| file.id == input.file_id);
        if is_allowed { Ok(()) } else { Err(refusal()) }
    }

    async fn set_download_consent(&self, caller: &Caller, id: OrderId, input: SetDownloadConsent) -> Result<(), Error> {
        self.links.held_order(caller, id, input.token.as_deref()).await?;
        let operation =
            Operation::new(OrdersClient::SET_DOWNLOAD_CONSENT, caller, Some(id.uuid()), &(id, input.consent))?;
        idempotency::write(&self.orders.database, operation, move |tx| {
            Box::pin(async move {
                if repository::set_consent(tx, id, &input).await? {
                    return Ok(());
                }
                Err(Error::conflict(
                    "download_consent_closed",
                    "the consent can be changed only while the order awaits payment",
                ))
            })
        })
        .await
    }
}
