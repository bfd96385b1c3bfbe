//! Order search by email address. One account and any number of guests can share an address, so their orders are
//! merged.

use futures_util::future::try_join_all;
use gateway_core::connections::merged;
use orders_client::{Order, OrderFilter, OrdersApi};
use service::pagination::MAX_LIMIT;
use service::{Error, Page, PageQuery};
use users_client::{UserFilter, UsersApi};

use crate::scope::Scope;

/// Maximum number of pages of customers to read. Each customer with the address costs one call to orders.
const MOST_PAGES: u16 = 50;

/// Returns a page of the orders of all customers with this email address, newest first (ORDERS_READ and
/// CUSTOMERS_READ).
///
/// Errors: 422 if more customers match than [`MOST_PAGES`] hold.
pub async fn orders(scope: &Scope, filter: &OrderFilter, address: &str, page: PageQuery) -> Result<Page<Order>, Error> {
    let wanted = UserFilter { q: Some(address.to_owned()), role: None };
    let limit = usize::from(page.limit()?);
    let page = PageQuery { with_cursors: Some(true), ..page };
    let (mut newest, mut users) = (None, PageQuery::first(MAX_LIMIT));
    for _ in 0..MOST_PAGES {
        let found = scope.clients.users.users(&scope.caller, wanted.clone(), users.clone()).await?;
        // The user search matches prefixes, so keep only exact matches.
        let customers = found.items.into_iter().filter(|user| service::email_address::is_same(&user.email, address));
        let customers = customers.filter(|user| filter.user_id.is_none_or(|id| id == user.id));
        let pages = customers.map(|user| {
            let filter = OrderFilter { user_id: Some(user.id), ..filter.clone() };
            scope.clients.orders.orders(&scope.caller, filter, page.clone())
        });
        let mut pages = try_join_all(pages).await?;
        pages.extend(newest.take());
        let orders = merged(pages, limit, |order| order.id);
        if found.next_cursor.is_none() {
            return Ok(orders);
        }
        (newest, users.cursor) = (Some(orders), found.next_cursor);
    }
    let most = MOST_PAGES * MAX_LIMIT;
    let message = format!("more than {most} customers match this address; search by order number or recipient");
    Err(Error::invalid("q", "too_many", message))
}
