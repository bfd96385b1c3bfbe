//! Checkout rules, discounts, shipping rates and tax from apps. See ADRs 77 and 88.
//!
//! Pricing stays pure: it looks up each reply under the hash of its request, and fails with [`Pending`] if one is
//! missing. [`AppCalls`] then calls the app, outside any transaction, and prices again. So a reply is never used for a
//! cart or an app that has changed meanwhile.

mod calls;
mod checkout_rules;
pub mod customer_tags;
mod directory;
pub mod discounts;
mod facts;
pub mod purchase;
mod replies;
mod shipping;
pub mod tax;

use cart_client::SendTo;
use cart_client::staff_orders::SavedDiscounts;
use domain::UserId;

pub use self::calls::{AppCalls, unstored};
pub use self::checkout_rules::check_rules;
pub use self::directory::Directory;
pub use self::replies::{Pending, Replies};
pub use self::shipping::app_methods;

/// The facts that apps need beside a cart, and their replies so far.
#[derive(Clone, Copy)]
pub struct Inquiry<'a> {
    pub source: apps::protocol::Source,
    pub address: &'a SendTo,
    pub user_id: Option<UserId>,
    pub email: Option<&'a str>,
    /// Replaces the discounts in the requests for a saved draft.
    pub saved: Option<&'a SavedDiscounts>,
    pub replies: &'a Replies,
}
