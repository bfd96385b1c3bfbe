//! The files that an order gives access to.

use events::OrderId;
use gateway_core::errors::or_null;
use graphql::{Context, ID, SimpleObject};
use orders_client::OrderItem;
use orders_client::downloads::{self, DownloadsApi, ListDownloads};
use service::{Caller, Found};

use crate::scope::Scope;

/// A file that an order gives access to.
#[derive(SimpleObject)]
pub struct Download {
    /// The file's id.
    file_id: ID,
    /// The id of the line item that bought it.
    item_id: ID,
    /// The file name.
    name: String,
    /// The size in bytes.
    size_bytes: u32,
    /// A signed path on this server. It needs no login, and opens only this file, for 90 days or until access ends.
    url: String,
}

/// Lists an order's downloads. An order of only goods makes no call.
pub(super) async fn of_order(
    ctx: &Context<'_>,
    caller: &Caller,
    id: OrderId,
    items: &[OrderItem],
    token: Option<String>,
) -> Option<Vec<Download>> {
    if !items.iter().any(OrderItem::includes_files) {
        return Some(Vec::new());
    }
    // An orders service of the previous release lacks the route.
    let found = Scope::of(ctx).clients.orders.order_downloads(caller, id, ListDownloads { token }).await.found();
    let shown = |downloads::Download { file_id, item_id, name, size_bytes, url }| Download {
        file_id: file_id.into(),
        item_id: item_id.into(),
        name,
        size_bytes,
        url,
    };
    Some(or_null(ctx, found)?.into_iter().flatten().map(shown).collect())
}
