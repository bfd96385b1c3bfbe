//! Work on many orders: reading a selection, tags, and tracking files.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use domain::OrderId;
use gateway_core::errors::{UserError, fault, settle};
use gateway_core::scalars::id_of;
use gateway_macros::mutations;
use gateway_shop::orders::order::Order;
use gateway_shop::scope::Scope;
use graphql::{Context, ID, Object, Result, SimpleObject};
use orders_client::OrdersClient;
use orders_client::batch::OrderBatchApi;
use orders_client::summaries::{OrderSummariesApi, TagOrders};
use orders_client::tracking_files::{TrackingFilesApi, TrackingOptions, TrackingRow};
use service::{Caller, Error};

/// The result of `trackingFilePreview`.
#[derive(SimpleObject)]
struct TrackingFilePreview {
    /// The file's rows; null if there are userErrors.
    rows: Option<Vec<TrackingRow>>,
    /// Why the query failed; empty on success.
    user_errors: Vec<UserError>,
}

/// Queries for work on many orders.
#[derive(Default)]
pub struct BulkOrderQueries;

#[Object]
impl BulkOrderQueries {
    /// Several orders, oldest first, without those that do not exist (ORDERS_READ).
    #[graphql(complexity = "1 + ids.len().saturating_mul(child_complexity)")]
    async fn orders_by_ids(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "At most 100 order ids.")] ids: Vec<ID>,
    ) -> Result<Vec<Order>> {
        let (scope, ids) = (Scope::of(ctx), order_ids(&ids, "ids").map_err(fault)?);
        let mut orders = scope.clients.orders.orders_by_ids(&scope.caller, &ids).await.map_err(fault)?;
        orders.sort_unstable_by_key(|order| order.id);
        Ok(orders.into_iter().map(|order| Order::new(order, scope.caller.clone())).collect())
    }

    /// Checks each row of a file of order numbers and tracking numbers (ORDERS_WRITE). Changes nothing: send the rows
    /// that are READY to `shipOrders`.
    #[graphql(complexity = "5000 + child_complexity")]
    async fn tracking_file_preview(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "A CSV or xlsx file of up to 1,000 rows, in Base64.")] content_base64: String,
        #[graphql(desc = "The carrier of rows that name none, at most 100 characters.")] carrier: Option<String>,
    ) -> Result<TrackingFilePreview> {
        let scope = Scope::of(ctx);
        let preview = async {
            let caller = scope.caller_for(OrdersClient::PREVIEW_TRACKING_FILE)?;
            let not_base64 = |_| Error::invalid("content_base64", "invalid", "must be valid Base64");
            let file = STANDARD.decode(content_base64).map_err(not_base64)?;
            scope.clients.orders.preview_tracking_file(&caller, file.into(), TrackingOptions { carrier }).await
        };
        let (rows, user_errors) = settle(preview.await)?;
        Ok(TrackingFilePreview { rows, user_errors })
    }
}

fn order_ids(ids: &[ID], field: &str) -> Result<Vec<OrderId>, Error> {
    ids.iter().map(|id| id_of(id, field)).collect()
}

/// Order tag mutations.
#[derive(Default)]
pub struct OrderTagMutations;

#[mutations]
impl OrderTagMutations {
    /// Adds and removes tags on all of these orders, or on none (ORDERS_WRITE). A tag has 1 to 40 characters and no
    /// comma; case and accents are ignored.
    #[mutation(OrdersClient::TAG_ORDERS)]
    async fn tag_orders(scope: &Scope, caller: &Caller, input: TagOrders) -> Result<(), Error> {
        scope.clients.orders.tag_orders(caller, input).await
    }
}
