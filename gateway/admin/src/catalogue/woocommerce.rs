//! Fetching an import's records from another shop.

use gateway_core::payload;
use gateway_shop::scope::Scope;
use graphql::{Context, InputObject, Object, Result};
use products_client::ProductsClient;
use products_client::imports::RecordKind;
use products_client::woocommerce::{FetchShop, FetchWooCommerce, WooCommerceApi, WooCommerceFetch, WooCommerceKind};
use service::imports::Source;

/// A WooCommerce shop, and the records to fetch from it.
#[derive(InputObject)]
pub struct FetchWooCommerceInput {
    /// The records to fetch.
    kind: WooCommerceKind,
    /// The URL of the site's home page, with `https://`; up to 200 characters.
    url: String,
    /// The consumer key of an API key with read access. It is not stored.
    #[graphql(secret)]
    consumer_key: String,
    /// The consumer secret of that key. It is not stored.
    #[graphql(secret)]
    consumer_secret: String,
}

/// A shop, and the records to fetch from it.
#[derive(InputObject)]
pub struct FetchShopInput {
    /// The shop's software.
    source: Source,
    /// The records to fetch. WooCommerce has SETTINGS, PRODUCTS, CUSTOMERS, ORDERS, DISCOUNTS, REVIEWS and CONTENT, which
    /// are best imported in this order. Shopify has CONTENT.
    records: RecordKind,
    /// The URL of the site's home page, with `https://`; up to 200 characters.
    url: String,
    /// The consumer key of a WooCommerce API key with read access. It is not stored.
    #[graphql(secret)]
    consumer_key: Option<String>,
    /// The consumer secret of that key. It is not stored.
    #[graphql(secret)]
    consumer_secret: Option<String>,
}

payload! {
    /// The result of `fetchWooCommerce`.
    FetchWooCommercePayload {
        /// The progress; null if there are userErrors.
        fetch: WooCommerceFetch
    }
}

payload! {
    /// The result of `fetchShop`.
    FetchShopPayload {
        /// The progress; null if there are userErrors.
        fetch: WooCommerceFetch
    }
}

/// Mutations that fetch from another shop.
#[derive(Default)]
pub struct WooCommerceMutations;

#[Object]
impl WooCommerceMutations {
    /// Fetches records from a WooCommerce shop for a few seconds (ADMIN). Repeat it until the fetch is complete, and then
    /// call previewProductImport. It continues the UPLOADING import of this URL and kind from the last 24 hours, or creates
    /// one. Error codes: WOOCOMMERCE_NOT_FOUND, WOOCOMMERCE_KEY_REFUSED, WOOCOMMERCE_UNAVAILABLE, FILE_TOO_LARGE,
    /// IMPORT_STATUS_CONFLICT.
    async fn fetch_woo_commerce(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The shop, its API key and the kind of records.")] input: FetchWooCommerceInput,
    ) -> Result<FetchWooCommercePayload> {
        let scope = Scope::of_mutation(ctx);
        let FetchWooCommerceInput { kind, url, consumer_key, consumer_secret } = input;
        let step = async {
            let caller = scope.caller_for(ProductsClient::FETCH_WOOCOMMERCE, None)?;
            let request = FetchWooCommerce { kind, url, consumer_key, consumer_secret };
            scope.clients.products.fetch_woocommerce(&caller, request).await
        };
        FetchWooCommercePayload::new(step.await)
    }

    /// Fetches any kind of records from a WooCommerce shop, or the content of a Shopify storefront, for a few seconds
    /// (ADMIN). Repeat it like fetchWooCommerce, whose error codes it has too. Further error codes: SHOPIFY_NOT_FOUND,
    /// SHOPIFY_PASSWORD_PROTECTED, SHOPIFY_UNAVAILABLE.
    async fn fetch_shop(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The shop and the kind of records.")] input: FetchShopInput,
    ) -> Result<FetchShopPayload> {
        let scope = Scope::of_mutation(ctx);
        let FetchShopInput { source, records, url, consumer_key, consumer_secret } = input;
        let step = async {
            let caller = scope.caller_for(ProductsClient::FETCH_SHOP, None)?;
            let request = FetchShop { source, records, url, consumer_key, consumer_secret };
            scope.clients.products.fetch_shop(&caller, request).await
        };
        FetchShopPayload::new(step.await)
    }
}
