//! Fetching an import's records from a WooCommerce shop or a Shopify storefront, which replaces the upload of a file.

use std::fmt;
use std::time::Duration;

use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::imports::Source;
use service::{Caller, Error};

use crate::ProductsClient;
use crate::imports::{Import, RecordKind};

/// Longer than a step that ends with a slow page.
const STEP_TIMEOUT: Duration = Duration::from_secs(28);

/// Fetching from another shop.
#[service::api(client = ProductsClient, tag = "imports")]
pub trait WooCommerceApi: Send + Sync {
    /// Fetches records from a WooCommerce shop for a few seconds ({access}).
    ///
    /// Repeat the request until `complete`, and then preview the import. It continues the `uploading` import of this
    /// URL and kind from the last 24 hours, or creates one. The API key is not stored.
    #[post("/woocommerce-fetches", admin, ignores_key, timeout = STEP_TIMEOUT,
        errors(409 = "`woocommerce_not_found`, `woocommerce_key_refused`, `woocommerce_unavailable` or `import_status_conflict`",
            413 = "`file_too_large`"))]
    async fn fetch_woocommerce(&self, caller: &Caller, request: FetchWooCommerce) -> Result<WooCommerceFetch, Error>;

    /// Fetches any kind of records from a WooCommerce shop, or the content of a Shopify storefront, for a few seconds
    /// ({access}). Repeat it like `POST /woocommerce-fetches`.
    #[post("/shop-fetches", admin, ignores_key, timeout = STEP_TIMEOUT,
        errors(409 = "`woocommerce_not_found`, `woocommerce_key_refused`, `woocommerce_unavailable`, `shopify_not_found`, \
                `shopify_password_protected`, `shopify_unavailable` or `import_status_conflict`",
            413 = "`file_too_large`"))]
    async fn fetch_shop(&self, caller: &Caller, request: FetchShop) -> Result<WooCommerceFetch, Error>;
}

/// The records that one import fetches from WooCommerce.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum WooCommerceKind {
    /// Products with their variations and categories.
    Products,
    /// Registered users.
    Customers,
    /// Orders.
    Orders,
    /// Coupons.
    Discounts,
}

impl From<FetchWooCommerce> for FetchShop {
    fn from(FetchWooCommerce { kind, url, consumer_key, consumer_secret }: FetchWooCommerce) -> FetchShop {
        let records = match kind {
            WooCommerceKind::Products => RecordKind::Products,
            WooCommerceKind::Customers => RecordKind::Customers,
            WooCommerceKind::Orders => RecordKind::Orders,
            WooCommerceKind::Discounts => RecordKind::Discounts,
        };
        let (consumer_key, consumer_secret) = (Some(consumer_key), Some(consumer_secret));
        FetchShop { source: Source::WooCommerce, records, url, consumer_key, consumer_secret }
    }
}

/// A shop, and the records to fetch from it.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct FetchShop {
    /// The shop's software.
    #[garde(skip)]
    pub source: Source,
    /// The records to fetch. WooCommerce has SETTINGS, PRODUCTS, CUSTOMERS, ORDERS, DISCOUNTS, REVIEWS and CONTENT,
    /// which are best imported in this order. Shopify has CONTENT.
    #[garde(skip)]
    pub records: RecordKind,
    /// The URL of the site's home page, with `https://`; up to 200 characters.
    #[garde(length(chars, min = 1, max = 200))]
    pub url: String,
    /// The consumer key of a WooCommerce API key with read access. It is not stored.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(chars, min = 1, max = 200)))]
    #[schema(format = Password)]
    #[graphql(secret)]
    pub consumer_key: Option<String>,
    /// The consumer secret of that key. It is not stored.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(chars, min = 1, max = 200)))]
    #[schema(format = Password)]
    #[graphql(secret)]
    pub consumer_secret: Option<String>,
}

impl FetchShop {
    /// Returns the kinds that a source has, in the order in which to import them.
    pub fn kinds(source: Source) -> &'static [RecordKind] {
        use RecordKind::{Content, Customers, Discounts, Orders, Products, Reviews, Settings};
        match source {
            Source::WooCommerce => &[Settings, Products, Customers, Orders, Discounts, Reviews, Content],
            Source::Shopify => &[Content],
        }
    }
}

impl fmt::Debug for FetchShop {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("FetchShop").field("records", &self.records).finish_non_exhaustive()
    }
}

/// A WooCommerce shop, and the records to fetch from it.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct FetchWooCommerce {
    /// The records to fetch.
    #[garde(skip)]
    pub kind: WooCommerceKind,
    /// The URL of the site's home page, with `https://`; up to 200 characters.
    #[garde(length(chars, min = 1, max = 200))]
    pub url: String,
    /// The consumer key of an API key with read access. It is not stored.
    #[garde(length(chars, min = 1, max = 200))]
    #[schema(format = Password)]
    #[graphql(secret)]
    pub consumer_key: String,
    /// The consumer secret of that key. It is not stored.
    #[garde(length(chars, min = 1, max = 200))]
    #[schema(format = Password)]
    #[graphql(secret)]
    pub consumer_secret: String,
}

impl fmt::Debug for FetchWooCommerce {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("FetchWooCommerce").field("kind", &self.kind).finish_non_exhaustive()
    }
}

/// The progress of fetching from another shop.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct WooCommerceFetch {
    /// The import that stores the records.
    #[graphql(name = "productImport")]
    pub import: Import,
    /// Number of records fetched so far.
    pub fetched: u32,
    /// Number of records in WooCommerce; null until it is known.
    pub total: Option<u32>,
    /// Whether the import can be previewed.
    pub complete: bool,
    /// Seconds to wait before the next request.
    pub retry_after_seconds: u32,
    /// Why a page has to be requested again, in English.
    pub retry_reason: Option<String>,
}
