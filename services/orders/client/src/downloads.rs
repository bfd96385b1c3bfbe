//! Downloads: the files that an order gives access to.

use std::fmt;

use domain::{OrderId, OrderItemId, ProductFileId};
use graphql::InputObject;
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::{OrderItem, OrdersClient};

/// Lists an order's downloads, and checks their URLs.
#[service::api(client = OrdersClient)]
pub trait DownloadsApi: Send + Sync {
    /// List the files that an order gives access to now. For its customer, with its link's token, or with ORDERS_READ.
    #[post("/orders/{id}/downloads", public, ignores_key, idempotent)]
    async fn order_downloads(&self, caller: &Caller, id: OrderId, input: ListDownloads)
    -> Result<Vec<Download>, Error>;

    /// Check that a download's URL is valid, and that its order still gives access to the file.
    #[post("/orders/{id}/download-check", public, ignores_key, idempotent)]
    async fn check_download(&self, caller: &Caller, id: OrderId, input: CheckDownload) -> Result<(), Error>;

    /// Give or retract the consent that ends the right of withdrawal for downloads, while the order awaits payment. For
    /// its customer, or with its link's token.
    #[post("/orders/{id}/download-consent", public, errors(409 = "`download_consent_closed`"))]
    async fn set_download_consent(&self, caller: &Caller, id: OrderId, input: SetDownloadConsent) -> Result<(), Error>;
}

/// A file that an order gives access to.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct Download {
    /// The file's id.
    pub file_id: ProductFileId,
    /// The id of the line item that bought it.
    pub item_id: OrderItemId,
    /// The file name.
    pub name: String,
    /// The size in bytes.
    pub size_bytes: u32,
    /// A signed path on the gateway. It needs no login, and opens only this file, for 90 days or until access ends.
    pub url: String,
}

/// Request for an order's downloads. `Debug` does not print the token.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ListDownloads {
    /// The `token` in the fragment of the order's link, instead of a login.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub token: Option<String>,
}

impl fmt::Debug for ListDownloads {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("ListDownloads(…)")
    }
}

/// The parts of a download's URL. `Debug` does not print the token.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CheckDownload {
    /// Id of the file.
    pub file_id: ProductFileId,
    /// The `token` in the query.
    pub token: String,
}

impl fmt::Debug for CheckDownload {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("CheckDownload(…)")
    }
}

/// A shopper's decision about an order's downloads. `Debug` does not print the token.
#[derive(Clone, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct SetDownloadConsent {
    /// Whether the shopper asks for the downloads at once, and accepts that this ends the right of withdrawal for them.
    pub consent: bool,
    /// The `token` in the fragment of the order's link, instead of a login.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(secret)]
    pub token: Option<String>,
}

impl fmt::Debug for SetDownloadConsent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("SetDownloadConsent(…)")
    }
}

impl OrderItem {
    /// Returns whether the line includes its variant's files. One that is not shipped also gets a first file that is
    /// attached after the sale.
    pub fn includes_files(&self) -> bool {
        self.download || !self.requires_shipping && !self.gift_card
    }

    /// Returns whether the order's download consent covers the line. It covers neither goods nor later additions.
    pub fn takes_download_consent(&self) -> bool {
        self.download && !self.requires_shipping && self.edit_id.is_none()
    }
}
