//! The request of a return.

use gateway_core::payload;
use gateway_core::scalars::id_of;
use graphql::{Context, ID, InputObject, Object, Result};
use orders_client::returns::{RequestReturn, RequestedExchange, Return, ReturnReason, ReturnsApi};

use crate::after_sale::quantities::{OrderItemQuantityInput, item_quantities};
use crate::scope::Scope;

/// Input for `requestReturn`.
#[derive(InputObject)]
pub struct RequestReturnInput {
    /// The order's id.
    order_id: ID,
    /// The units to return: for each line item, at most its `returnableQuantity`.
    items: Vec<OrderItemQuantityInput>,
    /// Up to 50 of the items that the shopper wants exchanged and not refunded. This reserves no stock and moves no money.
    exchanges: Option<Vec<RequestedExchangeInput>>,
    /// Why they are returned.
    reason: ReturnReason,
    /// Details for staff, up to 1,000 characters.
    comment: Option<String>,
    /// The token of the link in the order's emails, instead of a login.
    #[graphql(secret)]
    token: Option<String>,
    /// Whether to email the customer; true by default. False needs ORDERS_WRITE.
    notify_customer: Option<bool>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// The variant that a shopper wants for the returned units of a line item.
#[derive(InputObject)]
pub struct RequestedExchangeInput {
    /// The id of an `OrderItem` in the return.
    item_id: ID,
    /// The id of a variant of the same product that is for sale. It may be the returned one.
    product_id: ID,
}

payload! {
    /// The result of `requestReturn`.
    RequestReturnPayload {
        /// The return; null if there are userErrors.
        r#return: Return
    }
}

/// The request of a return.
#[derive(Default)]
pub struct ReturnRequestMutations;

#[Object]
impl ReturnRequestMutations {
    /// Requests a return of shipped units, until `Order.returnableUntil`. The caller is the order's owner or has the
    /// token of its link. An item with `finalSale` needs the reason DAMAGED, WRONG_ITEM or NOT_AS_DESCRIBED. Neither that
    /// nor the period applies to callers with ORDERS_WRITE. An order can have 20 returns.
    async fn request_return(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The order, the units and the reason.")] input: RequestReturnInput,
    ) -> Result<RequestReturnPayload> {
        let scope = Scope::of_mutation(ctx);
        let request = async {
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let order = id_of(&input.order_id, "order_id")?;
            let exchange = |(at, it): (usize, &RequestedExchangeInput)| -> Result<_, service::Error> {
                Ok(RequestedExchange {
                    item_id: id_of(&it.item_id, &format!("exchanges[{at}].item_id"))?,
                    product_id: id_of(&it.product_id, &format!("exchanges[{at}].product_id"))?,
                })
            };
            let request = RequestReturn {
                items: item_quantities(input.items, "items")?,
                exchanges: input.exchanges.iter().flatten().enumerate().map(exchange).collect::<Result<_, _>>()?,
                reason: input.reason,
                comment: input.comment,
                token: input.token,
                notify_customer: input.notify_customer,
            };
            scope.clients.orders.request_return(&caller, order, request).await
        };
        RequestReturnPayload::new(request.await)
    }
}
