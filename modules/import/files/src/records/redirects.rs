//! Shopify's URL redirects.

use percent_encoding::percent_decode_str;

use super::Redirect;
use crate::columns::Column;
use crate::issue::Rejection;
use crate::sheet::Row;
use crate::values::{missing, text};

/// The old path, in which the host, case, percent-encoding and a final slash make no difference.
pub(super) fn key(row: Row<'_>) -> String {
    let Some(url) = row.get(Column::OldUrl) else { return String::new() };
    let url = text::composed(&percent_decode_str(url).decode_utf8_lossy()).to_lowercase();
    let from_host = url.strip_prefix("https://").or_else(|| url.strip_prefix("http://"));
    let path = from_host.map_or(url.as_str(), |rest| rest.trim_start_matches(|c| c != '/' && c != '?'));
    format!("/{}", path.trim_matches('/'))
}

pub(super) fn read(row: Row<'_>) -> Result<Redirect, Rejection> {
    let url = |column| row.get(column).map(|url| text::composed(url).into_owned()).ok_or_else(|| missing(row, column));
    Ok(Redirect { from: url(Column::OldUrl)?, to: url(Column::NewUrl)? })
}
