//! Implementation of [`HostedPaymentsApi`].

use std::time::Duration;

use async_trait::async_trait;
use database::audit::{self, Action, Operator, Subject};
use database::{Transaction, outbox};
use events::{OrderId, PaymentId};
use payments_client::hosted::{
    HostedPaymentsApi, MarkPaid, ProviderStatus, StripeStatus, TestPage, check_token, test_page_not_found,
};
use payments_client::{Payment, PaymentsClient};
use service::{Caller, Error, Permission, idempotency};

use super::{read_soon, repository, shop_url};
use crate::handlers::{MAX_REASON_CHARS, not_found};
use crate::model::Verdict;
use crate::repository::{lock_payments_of_orders, save_payments, shown};
use crate::{Payments, announce, live, stripe, test_provider};

const MARK_PAID: Action = Action::named("payment.mark_paid");
/// Least time between two reads that a shopper triggers, to protect the provider's rate limit.
const CHECK_PAUSE: Duration = Duration::from_secs(1);
/// Stored in place of the provider's reference for a bank transfer.
const MARKED_PAID: &str = "marked as paid";

#[async_trait]
impl HostedPaymentsApi for Payments {
    async fn provider_status(&self, _: &Caller) -> Result<ProviderStatus, Error> {
        let config = &self.worker.config;
        let stripe = self.worker.providers.named(stripe::NAME).map(|stripe| StripeStatus {
            live_key: stripe.moves_real_money(),
            webhook_secret: config.stripe_webhook_secret.is_some(),
        });
        Ok(ProviderStatus { stripe, return_url_set: config.shop_url.is_some() })
    }

    async fn test_provider_connection(&self, _caller: &Caller) -> Result<(), Error> {
        let Some(stripe) = self.worker.providers.named(stripe::NAME) else {
            return Err(Error::not_found("stripe_not_configured", "STRIPE_SECRET_KEY is not set"));
        };
        let currency = self.worker.config.shop.get().currency;
        let checked = self.worker.in_time(stripe.check_connection(shop_url(&self.worker), currency)).await;
        checked.map_err(|cause| Error::conflict("stripe_connection_failed", format!("the Stripe test failed: {cause}")))
    }

    async fn check_payment(&self, caller: &Caller, order_id: OrderId) -> Result<Payment, Error> {
        let owner = caller.owner_filter(Permission::OrdersWrite)?;
        let payment = self.by_order.find(order_id).await?;
        let payment = payment.and_then(|payment| shown::visible(payment, owner)).ok_or_else(not_found)?;
        read_soon(&self.worker, payment.id, CHECK_PAUSE).await?;
        Ok(payment)
    }

    async fn mark_paid(&self, caller: &Caller, order_id: OrderId, request: MarkPaid) -> Result<Payment, Error> {
        if request.note.as_ref().is_some_and(|note| note.chars().count() > MAX_REASON_CHARS) {
            return Err(Error::invalid("note", "too_long", "note must be at most 500 characters"));
        }
        let reason = request.note.clone().filter(|note| !note.trim().is_empty());
        let operator = Operator { actor: caller.actor()?, reason };
        let operation = idempotency::Operation::new(PaymentsClient::MARK_PAID, caller, None, &(order_id, &request))?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let id = record_transfer(tx, order_id, &operator).await?;
                shown::payment_by_id(tx, id, None).await?.ok_or_else(not_found)
            })
        })
        .await
    }

    async fn refunds_due(&self, _caller: &Caller) -> Result<Vec<Payment>, Error> {
        let db = self.database.read().await?;
        Ok(shown::refunds_due(&db).await?)
    }

    async fn test_page(&self, _: &Caller, token: &str) -> Result<TestPage, Error> {
        Ok(self.find_test_page(token).await?.1)
    }

    async fn pay_test_page(&self, caller: &Caller, token: &str) -> Result<TestPage, Error> {
        let (payment_id, _) = self.find_test_page(token).await?;
        test_provider::pay_page(&self.database, payment_id).await?;
        read_soon(&self.worker, payment_id, Duration::ZERO).await?;
        self.test_page(caller, token).await
    }
}

impl Payments {
    async fn find_test_page(&self, token: &str) -> Result<(PaymentId, TestPage), Error> {
        check_token(token)?;
        if live::is_live(&self.worker).await? {
            return Err(test_page_not_found());
        }
        test_provider::find_page(&self.database, token).await?.ok_or_else(test_page_not_found)
    }
}

/// Records an order's bank transfer. The row lock decides a race with the order's cancellation or expiry.
async fn record_transfer(tx: &Transaction, order_id: OrderId, operator: &Operator) -> Result<PaymentId, Error> {
    let payment = lock_payments_of_orders(tx, &[order_id]).await?.pop();
    let mut payment = payment.filter(|payment| payment.bill.is_some()).ok_or_else(not_found)?;
    let not_manual = || Error::conflict("payment_not_manual", "only a bank transfer can be marked as paid");
    if !payment.is_manual() {
        return Err(not_manual());
    }
    match payment.receive(MARKED_PAID.to_owned()) {
        Verdict::Settle(_, reply) => {
            outbox::record(tx, &[announce::reply(&payment, reply, payment.requested_by)]).await?;
        }
        // The order has had its reply. The amount is now a refund that is due.
        Verdict::CaptureAndRefund => repository::save_refund_request(tx, &payment).await?,
        Verdict::Keep => return Ok(payment.id),
        // An earlier release sent this method to a provider, which declined it.
        Verdict::Contradiction | Verdict::AskAgain | Verdict::Wait => return Err(not_manual()),
    }
    save_payments(tx, &[&payment]).await?;
    let subject = Subject::of_saga(payment.id.uuid(), payment.correlation_id);
    audit::record(tx, operator, MARK_PAID, &[subject], audit::Outcome::Done).await?;
    Ok(payment.id)
}
