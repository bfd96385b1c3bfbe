//! Previews and mutations of refunds by line item.

use domain::OrderId;
use gateway_core::errors::{UserError, settle, valid};
use gateway_macros::mutations;
use gateway_shop::orders::order::Order;
use gateway_shop::scope::Scope;
use graphql::input::Deferred;
use graphql::{Context, InputObject, Object, Result, SimpleObject};
use orders_client::OrdersClient;
use orders_client::refunds::{
    CancelOrderItems, OrderRefund, PreviewRefund, RefundOrderItems, RefundPreview, RefundsApi,
};
use service::{Caller, Error};

/// Input for `refundPreview`.
#[derive(Debug, InputObject)]
pub struct RefundPreviewInput {
    /// The order's id.
    order_id: OrderId,
    #[graphql(flatten)]
    refund: PreviewRefund,
}

/// The result of `refundPreview`.
#[derive(SimpleObject)]
struct RefundPreviewPayload {
    /// The computed refund; null if there are userErrors.
    preview: Option<RefundPreview>,
    /// Why the query failed; empty on success.
    user_errors: Vec<UserError>,
}

/// Refund queries.
#[derive(Default)]
pub struct RefundQueries;

#[Object]
impl RefundQueries {
    /// Computes a refund without making it (REFUNDS_READ). The userErrors are those that the refund would get.
    #[graphql(complexity = "10 + child_complexity")]
    async fn refund_preview(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The order and the units.")] input: Deferred<RefundPreviewInput>,
    ) -> Result<RefundPreviewPayload> {
        let scope = Scope::of(ctx);
        let preview = async {
            let caller = scope.caller_for(OrdersClient::PREVIEW_REFUND)?;
            let input = valid(input.0)?;
            scope.clients.orders.preview_refund(&caller, input.order_id, input.refund).await
        };
        let (preview, user_errors) = settle(preview.await)?;
        Ok(RefundPreviewPayload { preview, user_errors })
    }
}

/// Refund mutations.
#[derive(Default)]
pub struct RefundMutations;

#[mutations]
impl RefundMutations {
    /// Refunds units of an order at what was paid for them, with tax (REFUNDS_WRITE). It takes units whose refund
    /// failed, then unshipped units, then shipped ones. Units in a return are refunded with `refundReturn`. The refund
    /// is durably recorded when this returns, and becomes SUCCEEDED once the provider has completed it.
    #[mutation(OrdersClient::REFUND_ITEMS, returns(order = "The order afterwards", refund = "The new refund"))]
    async fn refund_order_items(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The order's id.")] order_id: OrderId,
        input: RefundOrderItems,
    ) -> Result<(Order, Option<OrderRefund>), Error> {
        let done = scope.clients.orders.refund_items(caller, order_id, input).await?;
        Ok((Order::new(done.order, scope.caller.clone()), done.refund))
    }

    /// Cancels and refunds unshipped units (REFUNDS_WRITE). Cancelling all that is left before any parcel, with
    /// restocking, is the same as `cancelOrder`.
    #[mutation(
        OrdersClient::CANCEL_ITEMS,
        returns(
            order = "The order afterwards",
            refund = "The new refund. Null if there are userErrors, or if the whole order was cancelled, whose refund \
                    follows."
        )
    )]
    async fn cancel_order_items(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The order's id.")] order_id: OrderId,
        input: CancelOrderItems,
    ) -> Result<(Order, Option<OrderRefund>), Error> {
        let done = scope.clients.orders.cancel_items(caller, order_id, input).await?;
        Ok((Order::new(done.order, scope.caller.clone()), done.refund))
    }
}
