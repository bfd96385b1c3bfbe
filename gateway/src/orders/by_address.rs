//! Order search by email address. One account and any number of guests can share an address, so their orders are
//! merged.

use std::cmp::Reverse;

use futures_util::future::try_join_all;
use orders_client::OrdersApi;
use orders_client::{Order, OrderFilter};
use service::pagination::MAX_LIMIT;
use service::{Error, Page, PageQuery};
use users_client::UserFilter;
use users_client::UsersApi;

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

/// Merges pages that start after the same cursor. Each page must be sorted by `key`, descending.
fn merged<T, K: Ord>(pages: Vec<Page<T>>, limit: usize, key: impl Fn(&T) -> K) -> Page<T> {
    let is_cut = pages.iter().any(|page| page.next_cursor.is_some());
    let mut rows: Vec<_> = pages.into_iter().flat_map(|page| page.items.into_iter().zip(page.cursors)).collect();
    rows.sort_unstable_by_key(|(item, _)| Reverse(key(item)));
    let has_more = is_cut || rows.len() > limit;
    rows.truncate(limit);
    let (items, cursors): (Vec<_>, Vec<_>) = rows.into_iter().unzip();
    Page { items, next_cursor: cursors.last().filter(|_| has_more).cloned(), cursors }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pages_of_several_lists_are_pages_of_one() {
        let lists = [vec![12, 9, 8, 7, 1], vec![11, 10, 2], vec![], vec![6]];
        let (mut seen, mut query) = (Vec::new(), PageQuery { with_cursors: Some(true), ..PageQuery::first(3) });
        loop {
            let after: Option<i32> = query.after().unwrap();
            let page = |list: &Vec<i32>| {
                let rows = list.iter().copied().filter(|item| after.is_none_or(|after| *item < after)).take(4);
                Page::new(&query, rows.collect(), |item| *item).unwrap()
            };
            let page = merged(lists.iter().map(page).collect(), 3, |item| *item);
            seen.push(page.items);
            let Some(cursor) = page.next_cursor else { break };
            query.cursor = Some(cursor);
        }
        assert_eq!(seen, [[12, 11, 10], [9, 8, 7], [6, 2, 1]]);
    }
}
