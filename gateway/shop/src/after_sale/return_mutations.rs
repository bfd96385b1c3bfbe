//! The request of a return.

use domain::OrderId;
use gateway_macros::mutations;
use orders_client::returns::{RequestReturn, Return, ReturnsApi};
use service::{Caller, Error};

use crate::scope::Scope;

/// The request of a return.
#[derive(Default)]
pub struct ReturnRequestMutations;

#[mutations]
impl ReturnRequestMutations {
    /// Requests a return of shipped units, until `Order.returnableUntil`. The caller is the order's owner or has the
    /// token of its link. An item with `finalSale` needs the reason DAMAGED, WRONG_ITEM or NOT_AS_DESCRIBED. Neither that
    /// nor the period applies to callers with ORDERS_WRITE. An order can have 20 returns.
    #[mutation(returns(r#return = "The return"))]
    async fn request_return(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The order's id.")] order_id: OrderId,
        input: RequestReturn,
    ) -> Result<Return, Error> {
        scope.clients.orders.request_return(caller, order_id, input).await
    }
}
