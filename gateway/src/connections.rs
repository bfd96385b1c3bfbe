//! Relay connections built on the services' keyset pagination.

use std::borrow::Cow;

use async_graphql::{Context, OutputType, SimpleObject, TypeName};
use service::pagination::{DEFAULT_LIMIT, MAX_LIMIT};
use service::{Error, Page, PageQuery};

/// One page of a list.
#[derive(Debug, Clone, SimpleObject)]
#[graphql(name_type)]
pub struct Connection<T: OutputType> {
    /// The items on this page, in list order.
    pub edges: Vec<Edge<T>>,
    /// Pagination details for this page.
    pub page_info: PageInfo,
}

/// An item of a list, with its cursor.
#[derive(Debug, Clone, SimpleObject)]
#[graphql(name_type)]
pub struct Edge<T: OutputType> {
    /// The item.
    pub node: T,
    /// The item's cursor. Pass it as `after` to get the items that follow.
    pub cursor: String,
}

impl<T: OutputType> TypeName for Connection<T> {
    fn type_name() -> Cow<'static, str> {
        format!("{}Connection", T::type_name()).into()
    }
}

impl<T: OutputType> TypeName for Edge<T> {
    fn type_name() -> Cow<'static, str> {
        format!("{}Edge", T::type_name()).into()
    }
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
    pub fn nothing<T: OutputType>(&self) -> Connection<T> {
        let page_info = PageInfo { has_previous_page: self.after.is_some(), ..Default::default() };
        Connection { edges: Vec::new(), page_info }
    }

    /// Converts a service's page to a connection. `first: 0` reports only whether any item exists.
    pub fn connection<S, T: OutputType>(&self, page: Page<S>, node: impl Fn(S) -> T) -> Connection<T> {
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
