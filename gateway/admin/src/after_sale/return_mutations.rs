//! The steps of a return that staff take.

use domain::RefundDestination;
use gateway_core::payload;
use gateway_core::scalars::{MoneyInput, id_of, optional_id};
use gateway_shop::after_sale::quantities::{OrderItemQuantityInput, item_quantities};
use gateway_shop::scope::Scope;
use graphql::{Context, ID, InputObject, Object, Result};
use orders_client::OrdersClient;
use orders_client::returns::{
    ApproveReturn, DeclineReturn, ReceiveReturn, RefundReturn, Return, ReturnMessage, ReturnStep, ReturnsApi,
};
use service::{Endpoint, Error};

/// Input for `approveReturn`.
#[derive(Debug, InputObject)]
pub struct ApproveReturnInput {
    /// The return's id.
    id: ID,
    /// A message to the shopper, up to 1,000 characters.
    message: Option<String>,
    /// For a transfer or cash: true leaves the refund of a withdrawal's unshipped units PENDING, and in `refundsDue`
    /// until `refundPayment` records it. By default it is recorded as made at once.
    record_later: Option<bool>,
    /// Whether to email the customer; true by default.
    notify_customer: Option<bool>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `declineReturn`.
#[derive(Debug, InputObject)]
pub struct DeclineReturnInput {
    /// The return's id.
    id: ID,
    /// The reason, for the shopper: 1 to 1,000 characters.
    message: String,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `receiveReturn`.
#[derive(Debug, InputObject)]
pub struct ReceiveReturnInput {
    /// The return's id.
    id: ID,
    /// The units that arrived; by default all. The others can be requested again.
    items: Option<Vec<OrderItemQuantityInput>>,
    /// Whether all units that arrived go back into stock; false by default. Not together with `restockItems`.
    restock: Option<bool>,
    /// The units that go back into stock, if only some do.
    restock_items: Option<Vec<OrderItemQuantityInput>>,
    /// The location at which units are restocked. Needs `restock` or `restockItems`. Defaults to the default location.
    location_id: Option<ID>,
    /// Whether to email the customer; true by default.
    notify_customer: Option<bool>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `refundReturn`.
#[derive(Debug, InputObject)]
pub struct RefundReturnInput {
    /// The return's id.
    id: ID,
    /// Whether to refund what is left of the shipping cost as well; false by default.
    refund_shipping: Option<bool>,
    /// The amount that `refundPreview` showed. If the refund would differ, nothing is refunded.
    expected_amount: Option<MoneyInput>,
    /// Refund destination. By default it goes back to the payments, newest first and gift cards last.
    destination: Option<RefundDestination>,
    /// For a transfer or cash: true leaves the refund PENDING, and in `refundsDue` until `refundPayment` records it.
    /// By default it is recorded as made at once.
    record_later: Option<bool>,
    /// Whether to email the customer; true by default.
    notify_customer: Option<bool>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `closeReturn`.
#[derive(Debug, InputObject)]
pub struct CloseReturnInput {
    /// The return's id.
    id: ID,
    /// A message to the shopper, up to 1,000 characters.
    message: Option<String>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `approveReturn`.
    ApproveReturnPayload {
        /// The return; null if there are userErrors.
        r#return: Return
    }
}

payload! {
    /// The result of `declineReturn`.
    DeclineReturnPayload {
        /// The return; null if there are userErrors.
        r#return: Return
    }
}

payload! {
    /// The result of `receiveReturn`.
    ReceiveReturnPayload {
        /// The return; null if there are userErrors.
        r#return: Return
    }
}

payload! {
    /// The result of `refundReturn`.
    RefundReturnPayload {
        /// The return; null if there are userErrors.
        r#return: Return
    }
}

payload! {
    /// The result of `closeReturn`.
    CloseReturnPayload {
        /// The return; null if there are userErrors.
        r#return: Return
    }
}

/// The steps of a return that staff take.
#[derive(Default)]
pub struct ReturnMutations;

#[Object]
impl ReturnMutations {
    /// Approves a REQUESTED return (ORDERS_WRITE), and emails the return instructions. For a withdrawal, it also
    /// cancels and refunds the unshipped units, and closes the return if nothing has to come back.
    async fn approve_return(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The return and a message.")] input: ApproveReturnInput,
    ) -> Result<ApproveReturnPayload> {
        let record_later = input.record_later.unwrap_or_default();
        let step = || {
            Ok(ReturnStep::Approve(ApproveReturn {
                message: input.message,
                record_later,
                notify_customer: input.notify_customer,
            }))
        };
        ApproveReturnPayload::new(
            advance(ctx, OrdersClient::APPROVE_RETURN, &input.id, input.idempotency_key.as_deref(), step).await,
        )
    }

    /// Declines a REQUESTED return (ORDERS_WRITE), and emails the reason to the shopper.
    async fn decline_return(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The return and the reason.")] input: DeclineReturnInput,
    ) -> Result<DeclineReturnPayload> {
        let step = || Ok(ReturnStep::Decline(DeclineReturn { message: input.message }));
        DeclineReturnPayload::new(
            advance(ctx, OrdersClient::DECLINE_RETURN, &input.id, input.idempotency_key.as_deref(), step).await,
        )
    }

    /// Records the arrival of an APPROVED return (ORDERS_WRITE), and optionally restocks its units. It refunds nothing.
    async fn receive_return(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The return, and the units that arrived.")] input: ReceiveReturnInput,
    ) -> Result<ReceiveReturnPayload> {
        let step = || {
            Ok(ReturnStep::Receive(ReceiveReturn {
                items: input.items.map(|items| item_quantities(items, "items")).transpose()?,
                restock: input.restock.unwrap_or_default(),
                restock_items: input.restock_items.map(|items| item_quantities(items, "restock_items")).transpose()?,
                location_id: optional_id(input.location_id.as_ref(), "location_id")?,
                notify_customer: input.notify_customer,
            }))
        };
        ReceiveReturnPayload::new(
            advance(ctx, OrdersClient::RECEIVE_RETURN, &input.id, input.idempotency_key.as_deref(), step).await,
        )
    }

    /// Refunds what was paid for the units of a RECEIVED return, and closes it (REFUNDS_WRITE).
    async fn refund_return(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The return, and whether to refund shipping.")] input: RefundReturnInput,
    ) -> Result<RefundReturnPayload> {
        let step = || {
            Ok(ReturnStep::Refund(RefundReturn {
                refund_shipping: input.refund_shipping.unwrap_or_default(),
                record_later: input.record_later.unwrap_or_default(),
                destination: input.destination,
                notify_customer: input.notify_customer,
                expected_amount: input.expected_amount.map(|amount| amount.money("expected_amount")).transpose()?,
            }))
        };
        RefundReturnPayload::new(
            advance(ctx, OrdersClient::REFUND_RETURN, &input.id, input.idempotency_key.as_deref(), step).await,
        )
    }

    /// Closes an APPROVED or RECEIVED return without a refund (ORDERS_WRITE), and emails the shopper.
    async fn close_return(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The return and a message.")] input: CloseReturnInput,
    ) -> Result<CloseReturnPayload> {
        let step = || Ok(ReturnStep::Close(ReturnMessage { message: input.message }));
        CloseReturnPayload::new(
            advance(ctx, OrdersClient::CLOSE_RETURN, &input.id, input.idempotency_key.as_deref(), step).await,
        )
    }
}

/// Takes a step. `step` converts the input, once the caller is authorised.
async fn advance(
    ctx: &Context<'_>,
    endpoint: &Endpoint,
    id: &ID,
    key: Option<&str>,
    step: impl FnOnce() -> Result<ReturnStep, Error> + Send,
) -> Result<Return, Error> {
    let scope = Scope::of_mutation(ctx);
    let caller = scope.caller_for(endpoint, key)?;
    scope.clients.orders.advance_return(&caller, id_of(id, "id")?, step()?).await
}
