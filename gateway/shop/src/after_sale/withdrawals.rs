//! The withdrawal form.

use gateway_core::payload;
use graphql::{Context, InputObject, Object, Result};
use orders_client::withdrawals::{SubmitWithdrawal, WithdrawalReceipt, WithdrawalsApi};

use crate::scope::Scope;

/// Input for `submitWithdrawal`.
#[derive(Debug, InputObject)]
pub struct SubmitWithdrawalInput {
    /// The shopper's name, 1 to 100 characters without a link.
    name: String,
    /// The order number, or other text that identifies the order: 1 to 60 characters without a link.
    order_number: String,
    /// The address that the receipt is sent to.
    email: String,
    /// Language of the receipt, e.g. de. Defaults to the best supported match for the Accept-Language header.
    language: Option<String>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `submitWithdrawal`.
    SubmitWithdrawalPayload {
        /// The acknowledgement; null if there are userErrors.
        receipt: WithdrawalReceipt
    }
}

/// The submission of a withdrawal.
#[derive(Default)]
pub struct WithdrawalFormMutations;

#[Object]
impl WithdrawalFormMutations {
    /// Sends a withdrawal from a contract, if `Shop.withdrawalForm` is on. Needs no login. It is stored for staff whether
    /// or not the order exists, and opens a return if the caller or the email address is the order's customer's. The
    /// response does not say whether it did. A client network may send 10 in an hour.
    async fn submit_withdrawal(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The shopper's name, order number and email address.")] input: SubmitWithdrawalInput,
    ) -> Result<SubmitWithdrawalPayload> {
        let scope = Scope::of_mutation(ctx);
        let submit = async {
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let statement = SubmitWithdrawal {
                name: input.name,
                order_number: input.order_number,
                email: input.email,
                language: scope.language(input.language)?,
            };
            scope.clients.orders.submit_withdrawal(&caller, statement).await
        };
        SubmitWithdrawalPayload::new(submit.await)
    }
}
