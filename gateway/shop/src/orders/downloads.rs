//! The files that an order gives access to.

use domain::OrderId;
use gateway_core::errors::or_null;
use graphql::Context;
use orders_client::OrderItem;
use orders_client::downloads::{Download, DownloadsApi, ListDownloads};
use service::{Caller, Found};

use crate::scope::Scope;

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
    Some(or_null(ctx, found)?.unwrap_or_default())
}
