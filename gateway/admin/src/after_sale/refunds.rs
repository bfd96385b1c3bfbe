//! Previews and mutations of refunds by line item.

use domain::RefundDestination;
use gateway_core::errors::{UserError, settle};
use gateway_core::payload;
use gateway_core::scalars::{MoneyInput, id_of, optional_id};
use gateway_shop::after_sale::quantities::{OrderItemQuantityInput, item_quantities};
use gateway_shop::orders::order::Order;
use gateway_shop::scope::Scope;
use graphql::{Context, ID, InputObject, Object, Result, SimpleObject};
use orders_client::OrdersClient;
use orders_client::refunds::{
    CancelOrderItems, ItemAmount, OrderRefund, PreviewRefund, RefundOrderItems, RefundPreview, RefundedOrder,
    RefundsApi,
};
use service::{Caller, Error};

/// An amount to refund on one line item, whose units the customer keeps.
#[derive(Debug, InputObject)]
pub struct OrderItemAmountInput {
    /// The line item's id.
    item_id: ID,
    /// The amount, including tax; above 0, and at most what is left of the line.
    amount: MoneyInput,
}

fn item_amounts(amounts: Option<Vec<OrderItemAmountInput>>) -> Result<Vec<ItemAmount>, Error> {
    let convert = |(at, input): (usize, OrderItemAmountInput)| {
        Ok(ItemAmount {
            item_id: id_of(&input.item_id, &format!("amounts[{at}].item_id"))?,
            amount: input.amount.money(&format!("amounts[{at}].amount"))?,
        })
    };
    amounts.into_iter().flatten().enumerate().map(convert).collect()
}

/// Input for `refundPreview`.
#[derive(Debug, InputObject)]
pub struct RefundPreviewInput {
    /// The order's id.
    order_id: ID,
    /// The units, each line item at most once. Must be empty with `returnId`.
    items: Vec<OrderItemQuantityInput>,
    /// Amounts to refund on other line items. Not together with `returnId` or `cancel`.
    amounts: Option<Vec<OrderItemAmountInput>>,
    /// true includes what is left of the shipping cost.
    refund_shipping: Option<bool>,
    /// true takes only shipped units.
    only_shipped: Option<bool>,
    /// Previews `refundReturn` for this return.
    return_id: Option<ID>,
    /// true previews `cancelOrderItems`. Empty `items` then means all unshipped units.
    cancel: Option<bool>,
    /// Whether the units go back into stock. Default: true with `cancel`, and otherwise false.
    restock: Option<bool>,
}

payload! {
    /// The result of `refundPreview`.
    RefundPreviewPayload {
        /// The computed refund; null if there are userErrors.
        preview: RefundPreview
    }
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
        #[graphql(desc = "The order and the units.")] input: RefundPreviewInput,
    ) -> Result<RefundPreviewPayload> {
        let scope = Scope::of(ctx);
        let preview = async {
            let caller = scope.caller_for(OrdersClient::PREVIEW_REFUND, None)?;
            let id = id_of(&input.order_id, "order_id")?;
            let request = PreviewRefund {
                amounts: item_amounts(input.amounts)?,
                items: item_quantities(input.items, "items")?,
                refund_shipping: input.refund_shipping.unwrap_or_default(),
                only_shipped: input.only_shipped.unwrap_or_default(),
                return_id: input.return_id.map(|id| id_of(&id, "return_id")).transpose()?,
                cancel: input.cancel.unwrap_or_default(),
                restock: input.restock,
            };
            scope.clients.orders.preview_refund(&caller, id, request).await
        };
        RefundPreviewPayload::new(preview.await)
    }
}

/// Input for `refundOrderItems`.
#[derive(Debug, InputObject)]
pub struct RefundOrderItemsInput {
    /// The order's id.
    order_id: ID,
    /// The units to refund, each line item at most once. May be empty with `amounts` or `refundShipping`.
    items: Vec<OrderItemQuantityInput>,
    /// Amounts to refund on other line items, such as for a defect. They reduce later refunds of those lines only.
    amounts: Option<Vec<OrderItemAmountInput>>,
    /// true puts the units back in stock.
    restock: Option<bool>,
    /// The location at which units that had shipped are restocked. Needs `restock`. Defaults to the default location.
    location_id: Option<ID>,
    /// true also refunds what is left of the shipping cost.
    refund_shipping: Option<bool>,
    /// The reason for the refund, up to 500 characters.
    reason: Option<String>,
    /// true refunds only shipped units. By default, unshipped units are taken first, and are cancelled.
    only_shipped: Option<bool>,
    /// The amount of `refundPreview`. If it differs now, nothing changes and the userError is REFUND_AMOUNT_CHANGED.
    expected_amount: Option<MoneyInput>,
    /// Refund destination. By default it goes back to the payments, newest first and gift cards last.
    destination: Option<RefundDestination>,
    /// For a transfer or cash: true leaves the refund PENDING, and in `refundsDue` until `refundPayment` records it.
    /// By default it is recorded as made at once.
    record_later: Option<bool>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `cancelOrderItems`.
#[derive(Debug, InputObject)]
pub struct CancelOrderItemsInput {
    /// The order's id.
    order_id: ID,
    /// The units to cancel, each line item at most once. Defaults to all unshipped units.
    items: Option<Vec<OrderItemQuantityInput>>,
    /// Whether to put the units back in stock; true by default.
    restock: Option<bool>,
    /// true also refunds what is left of the shipping cost. It is always refunded if every unit is cancelled.
    refund_shipping: Option<bool>,
    /// The reason for cancelling, up to 500 characters.
    reason: Option<String>,
    /// The amount of `refundPreview`. If it differs now, nothing changes and the userError is REFUND_AMOUNT_CHANGED.
    expected_amount: Option<MoneyInput>,
    /// Refund destination. By default it goes back to the payments, newest first and gift cards last.
    destination: Option<RefundDestination>,
    /// For a transfer or cash: true leaves the refund PENDING, and in `refundsDue` until `refundPayment` records it.
    /// By default it is recorded as made at once.
    record_later: Option<bool>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// The result of `refundOrderItems`.
#[derive(SimpleObject)]
pub struct RefundOrderItemsPayload {
    /// The order afterwards; null if there are userErrors.
    order: Option<Order>,
    /// The new refund; null if there are userErrors.
    refund: Option<OrderRefund>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// The result of `cancelOrderItems`.
#[derive(SimpleObject)]
pub struct CancelOrderItemsPayload {
    /// The order afterwards; null if there are userErrors.
    order: Option<Order>,
    /// The new refund. Null if there are userErrors, or if the whole order was cancelled, whose refund follows.
    refund: Option<OrderRefund>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

fn split(done: Option<RefundedOrder>, caller: &Caller) -> (Option<Order>, Option<OrderRefund>) {
    let Some(done) = done else { return (None, None) };
    (Some(Order::new(done.order, caller.clone())), done.refund)
}

/// Refund mutations.
#[derive(Default)]
pub struct RefundMutations;

#[Object]
impl RefundMutations {
    /// Refunds units of an order at what was paid for them, with tax (REFUNDS_WRITE). It takes units whose refund
    /// failed, then unshipped units, then shipped ones. Units in a return are refunded with `refundReturn`. The refund
    /// is durably recorded when this returns, and becomes SUCCEEDED once the provider has completed it.
    async fn refund_order_items(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The order and the units to refund.")] input: RefundOrderItemsInput,
    ) -> Result<RefundOrderItemsPayload> {
        let scope = Scope::of_mutation(ctx);
        let refund = async {
            let caller = scope.caller_for(OrdersClient::REFUND_ITEMS, input.idempotency_key.as_deref())?;
            let id = id_of(&input.order_id, "order_id")?;
            let request = RefundOrderItems {
                amounts: item_amounts(input.amounts)?,
                items: item_quantities(input.items, "items")?,
                restock: input.restock.unwrap_or_default(),
                location_id: optional_id(input.location_id.as_ref(), "location_id")?,
                refund_shipping: input.refund_shipping.unwrap_or_default(),
                only_shipped: input.only_shipped.unwrap_or_default(),
                reason: input.reason,
                record_later: input.record_later.unwrap_or_default(),
                destination: input.destination,
                expected_amount: input.expected_amount.map(|amount| amount.money("expected_amount")).transpose()?,
            };
            scope.clients.orders.refund_items(&caller, id, request).await
        };
        let (done, user_errors) = settle(refund.await)?;
        let (order, refund) = split(done, &scope.caller);
        Ok(RefundOrderItemsPayload { order, refund, user_errors })
    }

    /// Cancels and refunds unshipped units (REFUNDS_WRITE). Cancelling all that is left before any parcel, with
    /// restocking, is the same as `cancelOrder`.
    async fn cancel_order_items(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The order and the units to cancel.")] input: CancelOrderItemsInput,
    ) -> Result<CancelOrderItemsPayload> {
        let scope = Scope::of_mutation(ctx);
        let cancel = async {
            let caller = scope.caller_for(OrdersClient::CANCEL_ITEMS, input.idempotency_key.as_deref())?;
            let id = id_of(&input.order_id, "order_id")?;
            let request = CancelOrderItems {
                items: input.items.map(|items| item_quantities(items, "items")).transpose()?,
                restock: input.restock,
                refund_shipping: input.refund_shipping.unwrap_or_default(),
                reason: input.reason,
                record_later: input.record_later.unwrap_or_default(),
                destination: input.destination,
                expected_amount: input.expected_amount.map(|amount| amount.money("expected_amount")).transpose()?,
            };
            scope.clients.orders.cancel_items(&caller, id, request).await
        };
        let (done, user_errors) = settle(cancel.await)?;
        let (order, refund) = split(done, &scope.caller);
        Ok(CancelOrderItemsPayload { order, refund, user_errors })
    }
}
