//! Order links: the signed links in order emails, which show one order without a login. Emails get forwarded, so a
//! link changes nothing except to pay, with the download consent, to request a return and to review. It also reveals
//! the order's gift cards and downloads.

mod token;

use std::sync::Arc;

use chrono::Utc;
use domain::{OrderId, UserId};
use orders_client::Order;
use service::{Caller, Error, TokenKeys};
pub use token::{is_valid, sign};
use users_client::{User, UsersApi};

use crate::record::model::not_found;
use crate::{Orders, SERVICE};

/// Returns the path of an order's link for an email to `address`. Browsers send a fragment neither to the server nor in
/// `Referer`.
pub(crate) fn path(keys: &TokenKeys, id: OrderId, address: &str) -> String {
    format!("/orders/{id}/view#token={}", sign(keys, id, address, Utc::now()))
}

/// Opens order links, and signs them for emails.
pub struct Links {
    pub(crate) orders: Arc<Orders>,
    pub(crate) keys: TokenKeys,
    pub(crate) users: Arc<dyn UsersApi>,
}

impl Links {
    /// Creates the feature. `users` is asked for the customer each time that a link is signed or opened.
    pub fn new(orders: Arc<Orders>, users: Arc<dyn UsersApi>, keys: TokenKeys) -> Arc<Links> {
        Arc::new(Links { orders, keys, users })
    }

    /// Returns the order of a valid link. Errors: 404.
    pub(crate) async fn order_of(&self, id: OrderId, token: &str) -> Result<Order, Error> {
        let order = self.orders.by_id.find(id).await?.ok_or_else(not_found)?;
        let customer = self.customer(order.user_id).await?.ok_or_else(not_found)?;
        if is_valid(&self.keys, token, id, &customer.email, Utc::now()) { Ok(order) } else { Err(not_found()) }
    }

    /// Returns the order of a valid link or, without a token, the caller's own order. Errors: 404.
    pub(crate) async fn held_order(&self, caller: &Caller, id: OrderId, token: Option<&str>) -> Result<Order, Error> {
        if let Some(token) = token {
            return self.order_of(id, token).await;
        }
        self.orders.by_id.find(id).await?.filter(|order| caller.owns(order.user_id)).ok_or_else(not_found)
    }

    /// Returns a customer's account; `None` once it is erased.
    pub(crate) async fn customer(&self, id: UserId) -> Result<Option<User>, Error> {
        let caller = Caller::of_service(SERVICE, &self.keys)?;
        Ok(self.users.users_by_ids(&caller, &[id]).await?.pop())
    }
}
