//! The preview and the mutation of order edits and exchanges.

use std::time::Duration;

use domain::{Money, OrderId, ReturnId, payment_method};
use gateway_core::errors::{UserError, settle, valid};
use gateway_core::poll::poll;
use gateway_macros::mutations;
use gateway_shop::orders::order::Order;
use gateway_shop::scope::Scope;
use graphql::input::Deferred;
use graphql::{Context, InputObject, Object, Result, SimpleObject};
use orders_client::edits::{AddedItem, EditOrder, OrderEdit, OrderEditPreview, OrderEditsApi};
use orders_client::{ItemQuantity, OrdersClient};
use payments_client::accounts::account_of;
use payments_client::{Payment, PaymentStatus, PaymentsApi};
use service::{Caller, Error};

/// How long an edit waits for the payments service.
const BILLING_TIMEOUT: Duration = Duration::from_secs(3);

/// Input for `orderEditPreview`.
#[derive(InputObject)]
pub struct OrderEditPreviewInput {
    /// The order's id.
    order_id: OrderId,
    /// Up to 50 products to add, each as a new line item, or as several if its units differ in price or metadata.
    add: Option<Vec<AddedItem>>,
    /// The unshipped units to remove, each line item at most once. They go back into stock.
    remove: Option<Vec<ItemQuantity>>,
    /// The id of a RECEIVED return to exchange for the added products. Not together with `remove`.
    return_id: Option<ReturnId>,
    /// Whether the shipping cost changes by the preview's `proposedShippingChange`. By default it stays as it is.
    adjust_shipping: Option<bool>,
    /// Changes the shipping cost by this amount instead of the proposed one; a negative amount is refunded. It includes
    /// tax if the order's unit prices do.
    shipping_change: Option<Money>,
}

/// The result of `orderEditPreview`.
#[derive(SimpleObject)]
struct OrderEditPreviewPayload {
    /// The computed edit; null if there are userErrors.
    preview: Option<OrderEditPreview>,
    /// Why the query failed; empty on success.
    user_errors: Vec<UserError>,
}

/// Waits until the payments service knows an order's new balance, and has opened its payment page if it gets one.
async fn await_billing(scope: &Scope, order: &orders_client::Order) {
    let lacks_page = |payment: &Payment| {
        payment.status == PaymentStatus::Pending
            && payment_method::has_page(&payment.payment_method)
            && !payment.processing
            && payment.payment_url.is_none()
    };
    let read = || async {
        let payments = scope.clients.payments.payments_of_orders(&scope.caller, &[order.id]).await?;
        let is_billed = account_of(&payments).is_some_and(|account| {
            account.billed.minor() >= order.total.minor() && account.balance_due.minor() <= order.unpaid().minor()
        });
        Ok((is_billed && !payments.iter().any(lacks_page)).then_some(()))
    };
    if !order.amount_due().is_zero() {
        poll(BILLING_TIMEOUT, read).await;
    }
}

/// Order edit queries.
#[derive(Default)]
pub struct EditQueries;

#[Object]
impl EditQueries {
    /// Computes an edit without making it (ORDERS_WRITE). It does not check the stock.
    #[graphql(complexity = "100 + child_complexity")]
    async fn order_edit_preview(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The order and the changes.")] input: Deferred<OrderEditPreviewInput>,
    ) -> Result<OrderEditPreviewPayload> {
        let scope = Scope::of(ctx);
        let preview = async {
            let caller = scope.caller_for(OrdersClient::PREVIEW_EDIT)?;
            let input = valid(input.0)?;
            let request = EditOrder {
                add: input.add.unwrap_or_default(),
                remove: input.remove.unwrap_or_default(),
                return_id: input.return_id,
                adjust_shipping: input.adjust_shipping.unwrap_or_default(),
                shipping_change: input.shipping_change,
                ..EditOrder::default()
            };
            scope.clients.orders.preview_edit(&caller, input.order_id, request).await
        };
        let (preview, user_errors) = settle(preview.await)?;
        Ok(OrderEditPreviewPayload { preview, user_errors })
    }
}

/// Order edit mutations.
#[derive(Default)]
pub struct EditMutations;

#[mutations]
impl EditMutations {
    /// Adds and removes units of a confirmed order, or exchanges a return (ORDERS_WRITE). Removing, exchanging and lowering
    /// the shipping cost also need REFUNDS_WRITE. Only the difference is refunded or becomes due. If an added unit is out
    /// of stock, nothing changes and the userError is OUT_OF_STOCK.
    #[mutation(OrdersClient::EDIT_ORDER, returns(order = "The order afterwards", edit = "The edit"))]
    async fn edit_order(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The order's id.")] order_id: OrderId,
        input: EditOrder,
    ) -> Result<(Order, OrderEdit), Error> {
        let done = scope.clients.orders.edit_order(caller, order_id, input).await?;
        Box::pin(await_billing(scope, &done.order)).await;
        Ok((Order::new(done.order, scope.caller.clone()), done.edit))
    }
}
