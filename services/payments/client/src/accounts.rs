//! The account of an order that has several payments or a balance due. See ADR 59.

use chrono::{DateTime, Utc};
use domain::{Address, Language, Money, OrderId, RefundId};
use graphql::InputObject;
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::{Payment, PaymentsClient, Refund, RefundOrigin, RefundStatus};

/// Operations on an order's balance.
#[service::api(client = PaymentsClient)]
pub trait AccountsApi: Send + Sync {
    /// Start a payment of a confirmed order's balance, or get the one that is open. Its `payment_url` follows shortly.
    // For the order's customer, or with ORDERS_WRITE.
    #[post("/order-payments/{order_id}/pay-balance", signed_in,
        errors(409 = "`nothing_due`, `payment_processing`, `payment_method_unavailable` or `too_many_payments`"))]
    async fn pay_balance(
        &self,
        caller: &Caller,
        #[param(Uuid)] order_id: OrderId,
        request: PayBalance,
    ) -> Result<Payment, Error>;
}

/// Body of `POST /order-payments/{order_id}/pay-balance`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct PayBalance {
    /// A payment method from `PaymentOptions.pages`, e.g. hosted.
    #[schema(example = "hosted", max_length = 36)]
    pub payment_method: String,
    /// Language of the payment page, e.g. de or de-AT. In GraphQL, the default is the best supported match for
    /// Accept-Language.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub language: Option<Language>,
    /// The order's shipping address, for PayPal or an app. Defaults to the one that the checkout's provider got.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub shipping_address: Option<Address>,
}

/// The balance of an order over all its payments.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct OrderAccount {
    /// The order's total, with the lines that edits have added.
    pub billed: Money,
    /// Amount that is not paid yet, including any that is held on a card.
    pub balance_due: Money,
    /// Refunds of the order as a whole, oldest first.
    pub credits: Vec<Credit>,
}

/// A refund of an order. It is offset against the balance due first; the rest is split over the order's payments.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct Credit {
    /// Id of the order's refund. The payments' refunds have it in `part_of`.
    pub id: RefundId,
    /// The whole amount.
    pub amount: Money,
    /// The part that was deducted from the balance due.
    pub offset: Money,
    /// When it was made.
    pub created_at: DateTime<Utc>,
}

/// Returns the account among the payments of one order, if it has one.
pub fn account_of(payments: &[Payment]) -> Option<&OrderAccount> {
    payments.iter().find_map(|payment| payment.account.as_ref())
}

/// Returns the refunds that reduce one order's sale, each with the part of it that was offset against the balance.
///
/// The parts of a credit count as one refund. If one has failed, the credit has failed, and the others count singly.
pub fn refunds_of_sale(payments: &[Payment]) -> Vec<(Refund, Money)> {
    let all = || payments.iter().flat_map(|payment| &payment.refunds).filter(|refund| !refund.overpayment);
    let single = |refund: &Refund| (refund.clone(), Money::zero(refund.amount.currency()));
    let mut refunds: Vec<_> = all().filter(|refund| refund.part_of.is_none()).map(single).collect();
    for credit in account_of(payments).iter().flat_map(|account| &account.credits) {
        let parts: Vec<&Refund> = all().filter(|refund| refund.part_of == Some(credit.id)).collect();
        let paid = parts.iter().filter(|part| part.status == RefundStatus::Succeeded).map(|part| part.amount.minor());
        let is_complete = credit.offset.minor() + paid.sum::<i64>() == credit.amount.minor();
        let whole = Refund {
            id: credit.id,
            payment_id: payments[0].id,
            amount: credit.amount,
            reason: parts
                .first()
                .map_or_else(|| "Deducted from the balance due".to_owned(), |part| part.reason.clone()),
            status: if is_complete { RefundStatus::Succeeded } else { RefundStatus::Pending },
            failure_reason: None,
            returned_elsewhere: false,
            origin: RefundOrigin::Shop,
            stalled: parts.iter().any(|part| part.stalled),
            part_of: None,
            overpayment: false,
            store_credit: parts.iter().any(|part| part.store_credit),
            created_at: credit.created_at,
            updated_at: parts.iter().map(|part| part.updated_at).max().unwrap_or(credit.created_at),
        };
        let Some(&failed) = parts.iter().find(|part| part.status == RefundStatus::Failed) else {
            refunds.push((whole, credit.offset));
            continue;
        };
        refunds.push((Refund { id: credit.id, amount: credit.amount, ..failed.clone() }, credit.offset));
        refunds.extend(parts.into_iter().map(single));
        if !credit.offset.is_zero() {
            let id = RefundId(uuid::Uuid::new_v5(&credit.id.uuid(), b"offset"));
            refunds.push((
                Refund {
                    id,
                    amount: credit.offset,
                    status: RefundStatus::Succeeded,
                    part_of: Some(credit.id),
                    ..whole
                },
                credit.offset,
            ));
        }
    }
    refunds
}
