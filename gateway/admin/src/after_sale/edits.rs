//! The preview and the mutation of order edits and exchanges.

use std::time::Duration;

use domain::{RefundDestination, payment_method};
use gateway_core::errors::{UserError, settle};
use gateway_core::payload;
use gateway_core::poll::poll;
use gateway_core::scalars::{MoneyInput, id_of};
use gateway_shop::after_sale::quantities::{OrderItemQuantityInput, item_quantities};
use gateway_shop::integrations::metadata::{self, MetadataInput};
use gateway_shop::orders::order::Order;
use gateway_shop::scope::Scope;
use graphql::{Context, ID, InputObject, Object, Result, SimpleObject};
use orders_client::OrdersClient;
use orders_client::edits::{AddedItem, EditOrder, OrderEdit, OrderEditPreview, OrderEditsApi};
use payments_client::accounts::account_of;
use payments_client::{Payment, PaymentStatus, PaymentsApi};
use service::Error;

/// How long an edit waits for the payments service.
const BILLING_TIMEOUT: Duration = Duration::from_secs(3);

/// Units to add to an order. They cost today's price less the order's percentage discounts. Those that replace units of
/// the same product cost the amount paid, plus the difference of the regular prices.
#[derive(InputObject)]
struct OrderEditAddInput {
    /// The product's id.
    product_id: ID,
    /// The number of units, 1 to 999.
    quantity: i32,
    /// Replaces the price of one unit, and all discounts. It includes tax if the order's unit prices do.
    unit_price: Option<MoneyInput>,
    /// The line's public metadata, such as an engraving; by default that of the units that it replaces.
    metadata: Option<Vec<MetadataInput>>,
    /// The id of the removed line item of the same product that these units replace; by default the most similar one.
    replaces_item_id: Option<ID>,
}

/// Input for `orderEditPreview`.
#[derive(InputObject)]
pub struct OrderEditPreviewInput {
    /// The order's id.
    order_id: ID,
    /// Up to 50 products to add, each as a new line item, or as several if its units differ in price or metadata.
    add: Option<Vec<OrderEditAddInput>>,
    /// The unshipped units to remove, each line item at most once. They go back into stock.
    remove: Option<Vec<OrderItemQuantityInput>>,
    /// The id of a RECEIVED return to exchange for the added products. Not together with `remove`.
    return_id: Option<ID>,
    /// Whether the shipping cost changes by the preview's `proposedShippingChange`. By default it stays as it is.
    adjust_shipping: Option<bool>,
    /// Changes the shipping cost by this amount instead of the proposed one; a negative amount is refunded. It includes
    /// tax if the order's unit prices do.
    shipping_change: Option<MoneyInput>,
}

/// Input for `editOrder`.
#[derive(InputObject)]
pub struct EditOrderInput {
    /// The order's id.
    order_id: ID,
    /// Up to 50 products to add, each as a new line item, or as several if its units differ in price or metadata.
    add: Option<Vec<OrderEditAddInput>>,
    /// The unshipped units to remove, each line item at most once. They go back into stock.
    remove: Option<Vec<OrderItemQuantityInput>>,
    /// The id of a RECEIVED return to exchange for the added products. Not together with `remove`.
    return_id: Option<ID>,
    /// Whether the shipping cost changes by the preview's `proposedShippingChange`. By default it stays as it is.
    adjust_shipping: Option<bool>,
    /// Changes the shipping cost by this amount instead of the proposed one; a negative amount is refunded. It includes
    /// tax if the order's unit prices do.
    shipping_change: Option<MoneyInput>,
    /// The difference of `orderEditPreview`. If it has changed, nothing is edited and the userError is
    /// EDIT_AMOUNT_CHANGED.
    expected_difference: Option<MoneyInput>,
    /// Refund destination. By default it goes back to the payments, newest first and gift cards last.
    destination: Option<RefundDestination>,
    /// true leaves a refund that staff must send PENDING, and in `refundsDue` until `refundPayment` records it.
    /// By default it is recorded as made at once.
    record_later: Option<bool>,
    /// Whether to email the customer; true by default.
    notify_customer: Option<bool>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `orderEditPreview`.
    OrderEditPreviewPayload {
        /// The computed edit; null if there are userErrors.
        preview: OrderEditPreview
    }
}

/// The result of `editOrder`.
#[derive(SimpleObject)]
pub struct EditOrderPayload {
    /// The order afterwards; null if there are userErrors.
    order: Option<Order>,
    /// The edit; null if there are userErrors.
    edit: Option<OrderEdit>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

fn changes(
    add: Option<Vec<OrderEditAddInput>>,
    remove: Option<Vec<OrderItemQuantityInput>>,
    return_id: Option<ID>,
    adjust_shipping: Option<bool>,
    shipping_change: Option<MoneyInput>,
) -> Result<EditOrder, Error> {
    let added = |(at, item): (usize, OrderEditAddInput)| {
        let negative = |_| Error::invalid(format!("add[{at}].quantity"), "invalid", "must not be negative");
        Ok(AddedItem {
            product_id: id_of(&item.product_id, &format!("add[{at}].product_id"))?,
            quantity: u32::try_from(item.quantity).map_err(negative)?,
            unit_price: item.unit_price.map(|it| it.money(&format!("add[{at}].unit_price"))).transpose()?,
            metadata: item.metadata.map(|entries| metadata::changes(Some(entries))),
            replaces_item_id: item
                .replaces_item_id
                .map(|id| id_of(&id, &format!("add[{at}].replaces_item_id")))
                .transpose()?,
        })
    };
    Ok(EditOrder {
        add: add.into_iter().flatten().enumerate().map(added).collect::<Result<_, Error>>()?,
        remove: item_quantities(remove.unwrap_or_default(), "remove")?,
        return_id: return_id.map(|id| id_of(&id, "return_id")).transpose()?,
        adjust_shipping: adjust_shipping.unwrap_or_default(),
        shipping_change: shipping_change.map(|it| it.money("shipping_change")).transpose()?,
        ..EditOrder::default()
    })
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
            account.billed.minor() >= order.total.minor() && account.balance_due.minor() <= order.amount_due().minor()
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
        #[graphql(desc = "The order and the changes.")] input: OrderEditPreviewInput,
    ) -> Result<OrderEditPreviewPayload> {
        let scope = Scope::of(ctx);
        let preview = async {
            let caller = scope.caller_for(OrdersClient::PREVIEW_EDIT, None)?;
            let request =
                changes(input.add, input.remove, input.return_id, input.adjust_shipping, input.shipping_change)?;
            scope.clients.orders.preview_edit(&caller, id_of(&input.order_id, "order_id")?, request).await
        };
        OrderEditPreviewPayload::new(preview.await)
    }
}

/// Order edit mutations.
#[derive(Default)]
pub struct EditMutations;

#[Object]
impl EditMutations {
    /// Adds and removes units of a confirmed order, or exchanges a return (ORDERS_WRITE). Removing, exchanging and lowering
    /// the shipping cost also need REFUNDS_WRITE. Only the difference is refunded or becomes due. If an added unit is out
    /// of stock, nothing changes and the userError is OUT_OF_STOCK.
    async fn edit_order(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The order and the changes.")] input: EditOrderInput,
    ) -> Result<EditOrderPayload> {
        let scope = Scope::of_mutation(ctx);
        let edit = async {
            let caller = scope.caller_for(OrdersClient::EDIT_ORDER, input.idempotency_key.as_deref())?;
            let request = EditOrder {
                expected_difference: input.expected_difference.map(|it| it.money("expected_difference")).transpose()?,
                destination: input.destination,
                record_later: input.record_later.unwrap_or_default(),
                notify_customer: input.notify_customer,
                ..changes(input.add, input.remove, input.return_id, input.adjust_shipping, input.shipping_change)?
            };
            let done = scope.clients.orders.edit_order(&caller, id_of(&input.order_id, "order_id")?, request).await?;
            await_billing(scope, &done.order).await;
            Ok((Order::new(done.order, scope.caller.clone()), done.edit))
        };
        let (done, user_errors) = settle(Box::pin(edit).await)?;
        let (order, edit) = done.unzip();
        Ok(EditOrderPayload { order, edit, user_errors })
    }
}
