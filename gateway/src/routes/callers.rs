//! Extractors for the routes that need a permission.

use axum::extract::FromRequestParts;
use axum::http::request::Parts;
use service::{Caller, Error};

/// Defines an extractor for a caller who may call an operation; 401 or 403 otherwise. Put it before the body in a
/// handler's arguments, so that a refused upload is not read.
macro_rules! extractor {
    ($(#[$doc:meta])* $name:ident: $endpoint:expr) => {
        $(#[$doc])*
        pub struct $name(pub Caller);

        impl<S: Sync> FromRequestParts<S> for $name {
            type Rejection = Error;

            async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Error> {
                let caller = Caller::from_request_parts(parts, state).await?;
                $endpoint.authorise(&caller)?;
                Ok(Self(caller))
            }
        }
    };
}

extractor! {
    /// A caller who may download the books.
    ReportsReader: orders_client::OrdersClient::EXPORT_ORDERS
}

extractor! {
    /// A caller who may download shipping labels.
    OrdersReader: orders_client::OrdersClient::PRINT_LABELS
}

extractor! {
    /// A caller who may upload a product import.
    CatalogueWriter: products_client::ProductsClient::UPLOAD_CHUNK
}

extractor! {
    /// A caller who may upload a product's file.
    FileUploader: products_client::ProductsClient::STORE_FILE_PART
}

extractor! {
    /// A caller who may upload tax rates.
    SettingsWriter: cart_client::CartClient::IMPORT_TAX_RATES
}

extractor! {
    /// A caller who may upload an image, for a product or for the shop's logo and home page.
    ImageUploader: products_client::ProductsClient::UPLOAD_PICTURE
}
