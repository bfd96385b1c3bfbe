//! Relay connections built on the services' keyset pagination.

use std::cmp::Reverse;

use graphql::{Context, Output, SimpleObject};
use service::pagination::{DEFAULT_LIMIT, MAX_LIMIT};
use service::{Error, Page, PageQuery};

/// One page of a list.
#[derive(Debug, Clone, SimpleObject)]
pub struct Connection<T: Output> {
    /// The items on this page, in list order.
    pub edges: Vec<Edge<T>>,
    /// Pagination details for this page.
    pub page_info: PageInfo,
}

/// An item of a list, with its cursor.
#[derive(Debug, Clone, SimpleObject)]
pub struct Edge<T: Output> {
    /// The item.
    pub node: T,
    /// The item's cursor. Pass it as `after` to get the items that follow.
    pub cursor: String,
}

/// Pagination details for one page of a list.
#[derive(Debug, Clone, Default, SimpleObject)]
pub struct PageInfo {
    /// Whether more items follow this page.
    pub has_next_page: bool,
    /// Whether items precede this page. True for every page that was requested with `after`.
    pub has_previous_page: bool,
    /// Cursor of the first item; null on an empty page.
    pub start_cursor: Option<String>,
    /// Cursor of the last item; null on an empty page. Pass it as `after` to get the next page.
    pub end_cursor: Option<String>,
}

/// The validated pagination arguments of a connection field.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct PageArguments {
    first: u16,
    after: Option<String>,
    with_cursors: bool,
}

impl PageArguments {
    /// Reads the arguments of a connection field. Cursors are requested only if the query selects one.
    ///
    /// Errors: 422 unless `first` is 0 to 100.
    pub fn new(ctx: &Context<'_>, first: Option<i32>, after: Option<String>) -> Result<Self, Error> {
        let first = first.map_or(Some(DEFAULT_LIMIT), |first| u16::try_from(first).ok());
        let first = first
            .filter(|first| *first <= MAX_LIMIT)
            .ok_or_else(|| Error::invalid("first", "out_of_range", "first must be between 0 and 100"))?;
        let selection = ctx.look_ahead();
        let page_info = selection.field("pageInfo");
        let with_cursors = selection.field("edges").field("cursor").exists()
            || page_info.field("endCursor").exists()
            || page_info.field("startCursor").exists();
        Ok(Self { first, after, with_cursors })
    }

    /// Converts the arguments to a service's page query.
    pub fn query(&self) -> PageQuery {
        PageQuery {
            limit: Some(self.first.max(1).into()),
            cursor: self.after.clone(),
            with_cursors: self.with_cursors.then_some(true),
        }
    }

    /// Returns an empty connection.
    pub fn nothing<T: Output>(&self) -> Connection<T> {
        let page_info = PageInfo { has_previous_page: self.after.is_some(), ..Default::default() };
        Connection { edges: Vec::new(), page_info }
    }

    /// Converts a service's page to a connection. `first: 0` reports only whether any item exists.
    pub fn connection<S, T: Output>(&self, page: Page<S>, node: impl Fn(S) -> T) -> Connection<T> {
        let has_previous_page = self.after.is_some();
        if self.first == 0 {
            let page_info = PageInfo { has_next_page: !page.items.is_empty(), has_previous_page, ..Default::default() };
            return Connection { edges: Vec::new(), page_info };
        }
        let page_info = PageInfo {
            has_next_page: page.next_cursor.is_some(),
            has_previous_page,
            start_cursor: page.cursors.first().cloned(),
            end_cursor: page.cursors.last().cloned(),
        };
        let cursors = page.cursors.into_iter().chain(std::iter::repeat_with(String::new));
        let edges =
            page.items.into_iter().zip(cursors).map(|(item, cursor)| Edge { node: node(item), cursor }).collect();
        Connection { edges, page_info }
    }
}

/// Computes the complexity of a connection: the complexity of one item's selection times the page size.
pub fn cost(first: Option<i32>, child_complexity: usize) -> usize {
    let first = usize::try_from(first.unwrap_or(DEFAULT_LIMIT.into())).unwrap_or(0).min(MAX_LIMIT.into());
    child_complexity.saturating_mul(first.max(1)).saturating_add(1)
}

/// Merges pages that start after the same cursor. Each page must be sorted by `key`, descending.
pub fn merged<T, K: Ord>(pages: Vec<Page<T>>, limit: usize, key: impl Fn(&T) -> K) -> Page<T> {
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
    fn merged_pages_continue_in_order() {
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
