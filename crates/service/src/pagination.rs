//! Cursor pagination: `?limit=&cursor=` → `{"items": […], "next_cursor": …}`. Cursors are keys rather than offsets, so
//! concurrent writes neither repeat nor skip a row.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};

use crate::error::Error;

/// Default page size.
pub const DEFAULT_LIMIT: u16 = 20;

/// Maximum page size.
pub const MAX_LIMIT: u16 = 100;

/// Pagination parameters.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, IntoParams, ToSchema)]
#[into_params(parameter_in = Query)]
pub struct PageQuery {
    /// Page size, 1 to 100. Default: 20.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(minimum = 1, maximum = 100)]
    pub limit: Option<i64>,
    /// `next_cursor` of the previous page; omit it for the first page.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
    /// Whether to return a cursor for every item, as needed for the edges of a Relay connection.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with_cursors: Option<bool>,
}

impl PageQuery {
    /// Requests the first page, with `limit` items.
    pub fn first(limit: u16) -> Self {
        Self { limit: Some(limit.into()), ..Self::default() }
    }

    /// Returns the page size; 422 unless it is between 1 and 100.
    pub fn limit(&self) -> Result<u16, Error> {
        let limit = self.limit.unwrap_or(DEFAULT_LIMIT.into());
        u16::try_from(limit)
            .ok()
            .filter(|limit| (1..=MAX_LIMIT).contains(limit))
            .ok_or_else(|| Error::invalid("limit", "out_of_range", "limit must be between 1 and 100"))
    }

    /// Decodes the cursor into the key of the previous page's last row; 400 `invalid_cursor` if it is invalid.
    pub fn after<K: DeserializeOwned>(&self) -> Result<Option<K>, Error> {
        self.cursor.as_deref().map(decode).transpose()
    }

    /// Returns the number of rows to fetch: the page size plus one, to detect whether there is a next page.
    pub fn rows(&self) -> Result<i64, Error> {
        Ok(i64::from(self.limit()?) + 1)
    }
}

/// One page of a list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Page<T> {
    /// The items, in order.
    pub items: Vec<T>,
    /// Cursor of the next page; `null` on the last page.
    pub next_cursor: Option<String>,
    /// Cursor of each item; present only if `with_cursors` was set.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub cursors: Vec<String>,
}

impl<T> Page<T> {
    /// Builds a page from rows fetched with [`PageQuery::rows`]. `key` returns a row's sort key.
    pub fn new<K: Serialize>(query: &PageQuery, mut rows: Vec<T>, key: impl Fn(&T) -> K) -> Result<Self, Error> {
        let limit = usize::from(query.limit()?);
        let has_more = rows.len() > limit;
        rows.truncate(limit);
        let next_cursor = match rows.last() {
            Some(last) if has_more => Some(encode(&key(last))?),
            _ => None,
        };
        let cursors = match query.with_cursors {
            Some(true) => rows.iter().map(|row| encode(&key(row))).collect::<Result<_, _>>()?,
            _ => Vec::new(),
        };
        Ok(Self { items: rows, next_cursor, cursors })
    }

    /// Maps the items, keeping the cursors.
    pub fn map<U>(self, f: impl FnMut(T) -> U) -> Page<U> {
        Page { items: self.items.into_iter().map(f).collect(), next_cursor: self.next_cursor, cursors: self.cursors }
    }
}

/// Encodes a key as an opaque cursor.
pub fn encode<K: Serialize>(key: &K) -> Result<String, Error> {
    serde_json::to_vec(key).map(|json| URL_SAFE_NO_PAD.encode(json)).map_err(Error::internal)
}

/// Decodes a cursor into its key; 400 `invalid_cursor` if it is invalid.
pub fn decode<K: DeserializeOwned>(cursor: &str) -> Result<K, Error> {
    let json = URL_SAFE_NO_PAD.decode(cursor).map_err(|_| invalid_cursor())?;
    json::from_slice(&json).map_err(|_| invalid_cursor())
}

pub(crate) fn invalid_cursor() -> Error {
    Error::bad_request("invalid_cursor", "the cursor is invalid; use a cursor returned by this list")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn query(limit: Option<i64>, cursor: Option<&str>) -> PageQuery {
        PageQuery { limit, cursor: cursor.map(str::to_owned), with_cursors: None }
    }

    #[test]
    fn pages_follow_each_other_without_gap() {
        let all: Vec<u32> = (0..45).collect();
        let (mut seen, mut next) = (Vec::new(), PageQuery::default());
        loop {
            let after = next.after::<u32>().unwrap();
            let rows = all.iter().copied().filter(|n| after.is_none_or(|after| *n > after));
            let rows = rows.take(next.rows().unwrap().try_into().unwrap()).collect();
            let page = Page::new(&next, rows, |n| *n).unwrap();
            seen.extend(page.items);
            let Some(cursor) = page.next_cursor else { break };
            next.cursor = Some(cursor);
        }
        assert_eq!(seen, all);
    }

    #[test]
    fn a_full_last_page_has_no_next() {
        let page = Page::new(&PageQuery::first(2), vec![1, 2], |n| *n).unwrap();
        assert_eq!(page, Page { items: vec![1, 2], next_cursor: None, cursors: vec![] });
    }

    #[test]
    fn every_item_has_a_cursor_if_requested() {
        let asked = PageQuery { with_cursors: Some(true), ..PageQuery::first(2) };
        let page = Page::new(&asked, vec![1, 2, 3], |n| *n).unwrap();
        assert_eq!(page.cursors.len(), 2);
        assert_eq!(page.cursors.last(), page.next_cursor.as_ref());
    }

    #[test]
    fn page_size_limits_are_enforced() {
        assert_eq!(query(None, None).limit(), Ok(20));
        for limit in [i64::MIN, -1, 0, 101, i64::MAX] {
            assert_eq!(query(Some(limit), None).limit().unwrap_err().code, "validation_failed", "{limit}");
        }
    }

    #[test]
    fn a_foreign_cursor_is_refused() {
        let of_text = encode(&"abc").unwrap();
        for cursor in ["", "?", "e30", of_text.as_str()] {
            let error = query(None, Some(cursor)).after::<u32>().unwrap_err();
            assert_eq!((error.code.as_ref(), error.status.as_u16()), ("invalid_cursor", 400), "{cursor}");
        }
    }
}
