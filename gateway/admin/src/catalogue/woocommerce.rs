//! Fetching an import's records from another shop.

use gateway_macros::mutations;
use gateway_shop::scope::Scope;
use products_client::ProductsClient;
use products_client::woocommerce::{FetchShop, FetchWooCommerce, WooCommerceApi, WooCommerceFetch};
use service::{Caller, Error};

/// Mutations that fetch from another shop.
#[derive(Default)]
pub struct WooCommerceMutations;

#[mutations]
impl WooCommerceMutations {
    /// Fetches records from a WooCommerce shop for a few seconds (ADMIN). Repeat it until the fetch is complete, and then
    /// call previewProductImport. It continues the UPLOADING import of this URL and kind from the last 24 hours, or creates
    /// one. Error codes: WOOCOMMERCE_NOT_FOUND, WOOCOMMERCE_KEY_REFUSED, WOOCOMMERCE_UNAVAILABLE, FILE_TOO_LARGE,
    /// IMPORT_STATUS_CONFLICT.
    #[mutation(ProductsClient::FETCH_WOOCOMMERCE, key = none, returns(fetch = "The progress"))]
    async fn fetch_woo_commerce(
        scope: &Scope,
        caller: &Caller,
        input: FetchWooCommerce,
    ) -> Result<WooCommerceFetch, Error> {
        scope.clients.products.fetch_woocommerce(caller, input).await
    }

    /// Fetches any kind of records from a WooCommerce shop, or the content of a Shopify storefront, for a few seconds
    /// (ADMIN). Repeat it like fetchWooCommerce, whose error codes it has too. Further error codes: SHOPIFY_NOT_FOUND,
    /// SHOPIFY_PASSWORD_PROTECTED, SHOPIFY_UNAVAILABLE.
    #[mutation(ProductsClient::FETCH_SHOP, key = none, returns(fetch = "The progress"))]
    async fn fetch_shop(scope: &Scope, caller: &Caller, input: FetchShop) -> Result<WooCommerceFetch, Error> {
        scope.clients.products.fetch_shop(caller, input).await
    }
}
