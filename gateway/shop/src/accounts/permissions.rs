//! The `Permission` enum, shared by staff roles, API keys and webhooks.

use events::UserId;
use graphql::Enum;
use service::Caller;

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
