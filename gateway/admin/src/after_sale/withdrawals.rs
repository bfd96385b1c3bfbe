//! The list of withdrawals, and their completion.

use std::convert::identity;

use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::{UserError, fault, settle};
use gateway_core::scalars::id_of;
use gateway_shop::scope::Scope;
use graphql::{Context, ID, InputObject, Object, Result, SimpleObject};
use orders_client::OrdersClient;
use orders_client::withdrawals::{Withdrawal, WithdrawalFilter, WithdrawalStatus, WithdrawalsApi};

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

/// Input for `completeWithdrawal`.
#[derive(Debug, InputObject)]
pub struct CompleteWithdrawalInput {
    /// The withdrawal's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// The result of `completeWithdrawal`.
#[derive(Debug, SimpleObject)]
pub struct CompleteWithdrawalPayload {
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// Withdrawal mutations for staff.
#[derive(Default)]
pub struct WithdrawalMutations;

#[Object]
impl WithdrawalMutations {
    /// Marks a withdrawal as done (ORDERS_WRITE), and records this in the audit log. It changes no order or return.
    async fn complete_withdrawal(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The withdrawal.")] input: CompleteWithdrawalInput,
    ) -> Result<CompleteWithdrawalPayload> {
        let scope = Scope::of_mutation(ctx);
        let complete = async {
            let caller = scope.caller_for(OrdersClient::COMPLETE_WITHDRAWAL, input.idempotency_key.as_deref())?;
            scope.clients.orders.complete_withdrawal(&caller, id_of(&input.id, "id")?).await
        };
        let (_, user_errors) = settle(complete.await)?;
        Ok(CompleteWithdrawalPayload { user_errors })
    }
}
