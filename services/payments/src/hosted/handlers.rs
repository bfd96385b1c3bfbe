//! Implementation of [`HostedPaymentsApi`].

use std::sync::Arc;
use std::time::Duration;

use database::audit::{Action, Subject};
use database::{Transaction, outbox};
use domain::{Currency, OrderId, PaymentId, payment_method};
use payments_client::hosted::{
    HostedPaymentsApi, MarkPaid, MinimumCharges, ProviderStatus, TestPage, check_token, test_page_not_found,
};
use payments_client::{Payment, PaymentsClient};
use service::{Caller, Error, Permission, async_methods, idempotency};

use super::{read_soon, repository, shop_url};
use crate::handlers::{MAX_REASON_CHARS, not_found};
use crate::model::{self, MARKED_PAID, Verdict};
use crate::provider::UnknownOutcome;
use crate::repository::{find_payment, lock_payments_of_orders, save_payments, shown};
use crate::{Payments, accounts, announce, app_payments, checks, test_provider};

const MARK_PAID: Action = Action::named("payment.mark_paid");
const MARK_AS_TEST: Action = Action::named("payment.mark_as_test");
/// Least time between two reads that a shopper triggers, to protect the provider's rate limit.
const CHECK_PAUSE: Duration = Duration::from_secs(1);

#[async_methods]
impl HostedPaymentsApi for Payments {
    async fn provider_status(&self, _: &Caller) -> Result<ProviderStatus, Error> {
        let providers = self.worker.providers();
        let return_url_set = self.worker.config.shop_url.is_some() || self.worker.connections.all_have_shop_url();
        let mut status = ProviderStatus { return_url_set, ..ProviderStatus::default() };
        providers.offered().for_each(|provider| provider.describe(&mut status));
        Ok(status)
    }

    async fn minimum_charges(&self, _: &Caller) -> Result<Vec<MinimumCharges>, Error> {
        let providers = self.worker.providers();
        let named = providers.offered().map(|provider| provider.name()).filter(|name| payment_method::has_page(name));
        let minimums = |method: &str| {
            let provider = providers.for_method(method)?;
            let amounts: Vec<_> = Currency::current().filter_map(|it| provider.minimum_charge(it)).collect();
            let refused_currencies: Vec<_> =
                Currency::current().filter(|it| provider.amount_step(*it).is_none()).collect();
            let has_rules = !amounts.is_empty() || !refused_currencies.is_empty();
            has_rules.then(|| MinimumCharges { payment_method: method.to_owned(), amounts, refused_currencies })
        };
        Ok(named.chain([payment_method::HOSTED]).filter_map(minimums).collect())
    }

    async fn test_provider_connection(&self, _caller: &Caller) -> Result<(), Error> {
        let Some(checked) = self.test_connection("stripe").await else {
            return Err(Error::not_found("stripe_not_configured", "Stripe is not connected"));
        };
        checked.map_err(|cause| Error::conflict("stripe_connection_failed", format!("the Stripe test failed: {cause}")))
    }

    async fn check_payment(&self, caller: &Caller, order_id: OrderId) -> Result<Payment, Error> {
        let owner = caller.buyer_filter(Permission::OrdersWrite)?;
        let payments = self.by_order.find(order_id).await?.into_iter().flatten();
        let payments: Vec<Payment> = payments.filter_map(|payment| shown::visible(payment, owner.as_deref())).collect();
        // A page is closed before the next one opens, and is then watched for late money.
        if let Some(latest) = payments.iter().rfind(|payment| payment_method::has_page(&payment.payment_method)) {
            read_soon(&self.worker, latest.id, CHECK_PAUSE).await?;
        }
        payments.into_iter().next().ok_or_else(not_found)
    }

    async fn app_payment_callback(&self, _: &Caller, id: PaymentId) -> Result<(), Error> {
        let payment = find_payment(&self.database.read().await?, id).await?;
        let Some(payment) = payment.filter(|it| payment_method::app_of(it.method()).is_some()) else { return Ok(()) };
        read_soon(&self.worker, id, CHECK_PAUSE).await?;
        if payment.is_settled() {
            let db = self.database.write_autocommit().await?;
            app_payments::make_refunds_due(&db, id).await?;
            checks::schedule_soon(&db, id).await?;
        }
        Ok(())
    }

    async fn close_payment_page(&self, caller: &Caller, order_id: OrderId) -> Result<(), Error> {
        let owner = caller.buyer_filter(Permission::RefundsWrite)?;
        let mut payments = self.by_order.find(order_id).await?.into_iter().flatten();
        let checkout =
            payments.next().and_then(|payment| shown::visible(payment, owner.as_deref())).ok_or_else(not_found)?;
        let has_page = payment_method::has_page(&checkout.payment_method);
        if has_page && repository::close_for_cart(&self.database, checkout.id).await? {
            read_soon(&self.worker, checkout.id, Duration::ZERO).await?;
        }
        Ok(())
    }

    async fn mark_paid(&self, caller: &Caller, order_id: OrderId, request: MarkPaid) -> Result<Payment, Error> {
        if request.note.as_ref().is_some_and(|note| note.chars().count() > MAX_REASON_CHARS) {
            return Err(Error::invalid("note", "too_long", "note must be at most 500 characters"));
        }
        let reason = request.note.clone().filter(|note| !note.trim().is_empty());
        let operator = caller.operator()?.because(reason);
        let operation = idempotency::Operation::new(PaymentsClient::MARK_PAID, caller, None, &(order_id, &request))?;
        let (worker, caller) = (Arc::clone(&self.worker), caller.clone());
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                // The row lock decides a race with the order's cancellation or expiry.
                let mut payment = lock_payments_of_orders(tx, &[order_id]).await?.pop().ok_or_else(not_found)?;
                let expected = payment.bill.as_ref().ok_or_else(not_found)?.amount;
                let mut amounts = request.amount.iter().chain(&request.expected_balance_due);
                let recorded = if !payment.in_account
                    && !payment.test
                    && amounts.all(|amount| *amount == expected && !payment.is_settled())
                {
                    record_transfer(tx, &mut payment).await?
                } else {
                    accounts::record_money(tx, &worker, &caller, order_id, &request).await?
                };
                if let Some(id) = recorded {
                    let subject = Subject::of_saga(id.uuid(), payment.correlation_id);
                    operator.record(tx, MARK_PAID, subject).await?;
                }
                shown::payment_by_id(tx, recorded.unwrap_or(payment.id), None).await?.ok_or_else(not_found)
            })
        })
        .await
    }

    async fn mark_payments_as_test(&self, caller: &Caller, order_id: OrderId) -> Result<Payment, Error> {
        let operator = caller.operator()?;
        let operation = idempotency::Operation::new(PaymentsClient::MARK_PAYMENTS_AS_TEST, caller, None, &order_id)?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let (checkout, has_changed) = accounts::mark_as_test(tx, order_id).await?;
                if has_changed {
                    let subject = Subject::of_saga(checkout.id.uuid(), checkout.correlation_id);
                    operator.record(tx, MARK_AS_TEST, subject).await?;
                }
                shown::payment_by_id(tx, checkout.id, None).await?.ok_or_else(not_found)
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
    /// Tests the connection to a provider; `None` if it is not configured.
    pub(crate) async fn test_connection(&self, name: &str) -> Option<Result<(), UnknownOutcome>> {
        let currency = self.worker.config.shop.get().currency;
        let providers = self.worker.providers();
        let check = providers.named(name)?.check_connection(shop_url(&self.worker, name), currency);
        Some(self.worker.in_time(check).await.map(drop))
    }

    async fn find_test_page(&self, token: &str) -> Result<(PaymentId, TestPage), Error> {
        check_token(token)?;
        if self.worker.config.shop.get().live {
            return Err(test_page_not_found());
        }
        test_provider::find_page(&self.database, token).await?.ok_or_else(test_page_not_found)
    }
}

pub(crate) fn not_manual() -> Error {
    Error::conflict("payment_not_manual", "only a bank transfer, cash or a balance due can be marked as paid")
}

/// Records the full bank transfer of an order without an account. Returns `None` if it was already recorded.
async fn record_transfer(tx: &Transaction, payment: &mut model::Payment) -> Result<Option<PaymentId>, Error> {
    if !payment.is_manual() {
        return Err(not_manual());
    }
    match payment.receive(MARKED_PAID.to_owned()) {
        Verdict::Settle(_, reply) => {
            outbox::record(tx, announce::reply(payment, reply, payment.requested_by).as_slice()).await?;
        }
        // The order has had its reply. The amount is now a refund that is due.
        Verdict::CaptureAndRefund => repository::save_refund_request(tx, payment).await?,
        Verdict::Keep => return Ok(None),
        // An earlier release sent this method to a provider, which declined it.
        Verdict::Contradiction | Verdict::AskAgain | Verdict::Wait | Verdict::Hold => return Err(not_manual()),
    }
    save_payments(tx, &[payment]).await?;
    Ok(Some(payment.id))
}
