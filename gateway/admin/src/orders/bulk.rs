//! Work on many orders: reading a selection, tags, and tracking files.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use domain::OrderId;
use gateway_core::errors::fault;
use gateway_core::payload;
use gateway_core::scalars::id_of;
use gateway_shop::orders::order::Order;
use gateway_shop::scope::Scope;
use graphql::{Context, ID, InputObject, Object, Result};
use orders_client::OrdersClient;
use orders_client::batch::OrderBatchApi;
use orders_client::summaries::{OrderSummariesApi, TagOrders};
use orders_client::tracking_files::{TrackingFilesApi, TrackingOptions, TrackingRow};
use service::Error;

payload! {
    /// The result of `trackingFilePreview`.
    TrackingFilePreview {
        /// The file's rows; null if there are userErrors.
        rows: Vec<TrackingRow>
    }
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
            let caller = scope.caller_for(OrdersClient::PREVIEW_TRACKING_FILE, None)?;
            let not_base64 = |_| Error::invalid("content_base64", "invalid", "must be valid Base64");
            let file = STANDARD.decode(content_base64).map_err(not_base64)?;
            scope.clients.orders.preview_tracking_file(&caller, file.into(), TrackingOptions { carrier }).await
        };
        TrackingFilePreview::new(preview.await)
    }
}

fn order_ids(ids: &[ID], field: &str) -> Result<Vec<OrderId>, Error> {
    ids.iter().map(|id| id_of(id, field)).collect()
}

/// Input for `tagOrders`. A tag has 1 to 40 characters and no comma; case and accents are ignored.
#[derive(InputObject)]
pub struct TagOrdersInput {
    /// 1 to 100 order ids.
    order_ids: Vec<ID>,
    /// The tags to add. An order can have 20.
    add: Option<Vec<String>>,
    /// The tags to remove.
    remove: Option<Vec<String>>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `tagOrders`.
    TagOrdersPayload
}

/// Order tag mutations.
#[derive(Default)]
pub struct OrderTagMutations;

#[Object]
impl OrderTagMutations {
    /// Adds and removes tags on all of these orders, or on none (ORDERS_WRITE).
    async fn tag_orders(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The orders and the tags.")] input: TagOrdersInput,
    ) -> Result<TagOrdersPayload> {
        let scope = Scope::of_mutation(ctx);
        let tag = async {
            let caller = scope.caller_for(OrdersClient::TAG_ORDERS, input.idempotency_key.as_deref())?;
            let (add, remove) = (input.add.unwrap_or_default(), input.remove.unwrap_or_default());
            let order_ids = order_ids(&input.order_ids, "order_ids")?;
            scope.clients.orders.tag_orders(&caller, TagOrders { order_ids, add, remove }).await
        };
        TagOrdersPayload::new(tag.await)
    }
}
