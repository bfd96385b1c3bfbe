//! The steps of a return that staff take.

use domain::ReturnId;
use gateway_macros::mutations;
use gateway_shop::scope::Scope;
use orders_client::OrdersClient;
use orders_client::returns::{
    ApproveReturn, DeclineReturn, ReceiveReturn, RefundReturn, Return, ReturnMessage, ReturnStep, ReturnsApi,
};
use service::{Caller, Error};

/// The steps of a return that staff take.
#[derive(Default)]
pub struct ReturnMutations;

#[mutations]
impl ReturnMutations {
    /// Approves a REQUESTED return (ORDERS_WRITE), and emails the return instructions. For a withdrawal, it also
    /// cancels and refunds the unshipped units, and closes the return if nothing has to come back.
    #[mutation(OrdersClient::APPROVE_RETURN, returns(r#return = "The return"))]
    async fn approve_return(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The return's id.")] id: ReturnId,
        input: ApproveReturn,
    ) -> Result<Return, Error> {
        scope.clients.orders.advance_return(caller, id, ReturnStep::Approve(input)).await
    }

    /// Declines a REQUESTED return (ORDERS_WRITE), and emails the reason to the shopper.
    #[mutation(OrdersClient::DECLINE_RETURN, returns(r#return = "The return"))]
    async fn decline_return(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The return's id.")] id: ReturnId,
        input: DeclineReturn,
    ) -> Result<Return, Error> {
        scope.clients.orders.advance_return(caller, id, ReturnStep::Decline(input)).await
    }

    /// Records the arrival of an APPROVED return (ORDERS_WRITE), and optionally restocks its units. It refunds nothing.
    #[mutation(OrdersClient::RECEIVE_RETURN, returns(r#return = "The return"))]
    async fn receive_return(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The return's id.")] id: ReturnId,
        input: ReceiveReturn,
    ) -> Result<Return, Error> {
        scope.clients.orders.advance_return(caller, id, ReturnStep::Receive(input)).await
    }

    /// Refunds what was paid for the units of a RECEIVED return, and closes it (REFUNDS_WRITE).
    #[mutation(OrdersClient::REFUND_RETURN, returns(r#return = "The return"))]
    async fn refund_return(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The return's id.")] id: ReturnId,
        input: RefundReturn,
    ) -> Result<Return, Error> {
        scope.clients.orders.advance_return(caller, id, ReturnStep::Refund(input)).await
    }

    /// Closes an APPROVED or RECEIVED return without a refund (ORDERS_WRITE), and emails the shopper.
    #[mutation(OrdersClient::CLOSE_RETURN, returns(r#return = "The return"))]
    async fn close_return(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The return's id.")] id: ReturnId,
        input: ReturnMessage,
    ) -> Result<Return, Error> {
        scope.clients.orders.advance_return(caller, id, ReturnStep::Close(input)).await
    }
}
