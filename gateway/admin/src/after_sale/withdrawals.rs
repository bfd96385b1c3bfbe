//! The list of withdrawals, and their completion.

use std::convert::identity;

use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::fault;
use gateway_macros::mutations;
use gateway_shop::scope::Scope;
use graphql::{Context, Object, Result};
use orders_client::OrdersClient;
use orders_client::withdrawals::{Withdrawal, WithdrawalFilter, WithdrawalStatus, WithdrawalsApi};
use service::{Caller, Error};
use uuid::Uuid;

/// Withdrawal queries.
#[derive(Default)]
pub struct WithdrawalQueries;

#[Object]
impl WithdrawalQueries {
    /// The withdrawals sent through the form, newest first (ORDERS_READ).
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn withdrawals(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "Only withdrawals with this status.")] status: Option<WithdrawalStatus>,
        #[graphql(desc = "Page size, 0 to 100; 20 by default.")] first: Option<i32>,
        #[graphql(desc = "The `endCursor` of the previous page.")] after: Option<String>,
    ) -> Result<Connection<Withdrawal>> {
        let scope = Scope::of(ctx);
        OrdersClient::WITHDRAWALS.authorise(&scope.caller).map_err(fault)?;
        let arguments = PageArguments::new(ctx, first, after).map_err(fault)?;
        let filter = WithdrawalFilter { status };
        let page = scope.clients.orders.withdrawals(&scope.caller, filter, arguments.query()).await;
        Ok(arguments.connection(page.map_err(fault)?, identity))
    }

    /// The number of withdrawals that are not marked as done (ORDERS_READ).
    async fn open_withdrawal_count(&self, ctx: &Context<'_>) -> Result<i32> {
        let scope = Scope::of(ctx);
        Ok(scope.clients.orders.open_withdrawals(&scope.caller).await.map_err(fault)?.count)
    }
}

/// Withdrawal mutations for staff.
#[derive(Default)]
pub struct WithdrawalMutations;

#[mutations]
impl WithdrawalMutations {
    /// Marks a withdrawal as done (ORDERS_WRITE), and records this in the audit log. It changes no order or return.
    #[mutation(OrdersClient::COMPLETE_WITHDRAWAL)]
    async fn complete_withdrawal(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The withdrawal's id.")] id: Uuid,
    ) -> Result<(), Error> {
        scope.clients.orders.complete_withdrawal(caller, id).await.map(drop)
    }
}
