//! The `Permission` enum, shared by staff roles, API keys and webhooks, and the extractors of the HTTP routes that need
//! a permission.

use async_graphql::Enum;
use axum::extract::FromRequestParts;
use axum::http::request::Parts;
use events::UserId;
use service::{Caller, Error};

/// A permission of a staff role or an API key. A write permission includes the matching read permission, and an ADMIN
/// has them all.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[graphql(remote = "service::Permission")]
pub enum Permission {
    /// Read drafts, stock history, imports and products' private metadata.
    CatalogueRead,
    /// Change products, categories, images and stock, and run imports.
    CatalogueWrite,
    /// Read all orders and carts, with their payments, returns and invoices, and the reports.
    OrdersRead,
    /// Ship and edit orders, and handle returns. Does not allow refunds or cancellations.
    OrdersWrite,
    /// Preview refunds, and list those that are due. Includes ORDERS_READ.
    RefundsRead,
    /// Refund and cancel orders.
    RefundsWrite,
    /// Read customers' accounts.
    CustomersRead,
    /// Change customers' accounts.
    CustomersWrite,
    /// Read discounts and their codes.
    DiscountsRead,
    /// Create and change discounts and their codes.
    DiscountsWrite,
    /// Read private shop settings, draft pages and tax rates.
    SettingsRead,
    /// Change shop settings, pages, shipping and tax.
    SettingsWrite,
    /// Read queues, dead letters, the audit log, staff, API keys and webhooks.
    SystemRead,
    /// Replay and discard messages, and manage staff, API keys and webhooks.
    SystemWrite,
}

/// Whether the caller is this user or has the permission. A nested field that leads to another permission's objects is
/// empty otherwise: an error could void its parent, which may be the result of a mutation.
pub fn is_own_or(caller: &Caller, user: UserId, permission: service::Permission) -> bool {
    caller.user_id() == Some(user) || caller.can(permission)
}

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
    OrdersReader: orders_client::OrdersClient::EXPORT_ORDERS
}
extractor! {
    /// A caller who may upload a product import.
    CatalogueWriter: products_client::ProductsClient::UPLOAD_CHUNK
}
extractor! {
    /// A caller who may upload tax rates.
    SettingsWriter: cart_client::CartClient::IMPORT_TAX_RATES
}
extractor! {
    /// A caller who may upload an image, for a product or for the shop's logo and home page.
    ImageUploader: products_client::ProductsClient::UPLOAD_PICTURE
}
