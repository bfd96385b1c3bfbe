//! The withdrawal form.

use gateway_macros::mutations;
use orders_client::withdrawals::{SubmitWithdrawal, WithdrawalReceipt, WithdrawalsApi};
use service::{Caller, Error};

use crate::scope::Scope;

/// The submission of a withdrawal.
#[derive(Default)]
pub struct WithdrawalFormMutations;

#[mutations]
impl WithdrawalFormMutations {
    /// Sends a withdrawal from a contract, if `Shop.withdrawalForm` is on. Needs no login. It is stored for staff whether
    /// or not the order exists, and opens a return if the caller or the email address is the order's customer's. The
    /// response does not say whether it did. A client network may send 10 in an hour.
    #[mutation(returns(receipt = "The acknowledgement"))]
    async fn submit_withdrawal(
        scope: &Scope,
        caller: &Caller,
        input: SubmitWithdrawal,
    ) -> Result<WithdrawalReceipt, Error> {
        let request = SubmitWithdrawal { language: scope.language(input.language)?, ..input };
        scope.clients.orders.submit_withdrawal(caller, request).await
    }
}
