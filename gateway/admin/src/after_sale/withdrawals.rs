//! The list of withdrawals, and their completion.

use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::{UserError, fault, settle};
use gateway_core::scalars::id_of;
use gateway_shop::scope::Scope;
use graphql::{Context, DateTime, ID, InputObject, Object, Result, SimpleObject};
use orders_client::withdrawals::{WithdrawalFilter, WithdrawalStatus, WithdrawalsApi};
use orders_client::{OrdersClient, withdrawals};

/// A statement of withdrawal from a contract, sent through the withdrawal form.
#[derive(Debug, Clone, SimpleObject)]
pub struct Withdrawal {
    /// The withdrawal's id.
    id: ID,
    /// When the shop received it.
    received_at: DateTime,
    /// The name, as entered.
    name: String,
    /// The order number, as entered.
    order_number: String,
    /// The email address, which is not verified.
    email: String,
    /// Whether a receipt was queued for that address.
    emailed: bool,
    /// The id of the order with that number; null if there is none.
    order_id: Option<ID>,
    /// The id of the return that handles it; null unless it came from the order's customer.
    return_id: Option<ID>,
    /// When staff marked it as done; null while it is open.
    done_at: Option<DateTime>,
}

impl From<withdrawals::Withdrawal> for Withdrawal {
    fn from(stored: withdrawals::Withdrawal) -> Self {
        Withdrawal {
            id: stored.id.to_string().into(),
            received_at: stored.received_at,
            name: stored.name,
            order_number: stored.order_number,
            email: stored.email,
            emailed: stored.emailed,
            order_id: stored.order_id.map(|id| id.to_string().into()),
            return_id: stored.return_id.map(|id| id.to_string().into()),
            done_at: stored.done_at,
        }
    }
}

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
        Ok(arguments.connection(page.map_err(fault)?, Withdrawal::from))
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
