//! Payments of a balance: on a provider's page, or recorded by staff.

use std::sync::Arc;

use database::Transaction;
use domain::{OrderId, PaymentId, payment_method};
use payments_client::accounts::{AccountsApi, PayBalance};
use payments_client::hosted::MarkPaid;
use payments_client::{Payment, PaymentStatus, PaymentsClient};
use service::{Caller, Error, Permission, async_methods, idempotency};

use super::model::Stage;
use super::repository::Locked;
use crate::handlers::not_found;
use crate::hosted::not_manual;
use crate::repository::{StoreError, shown};
use crate::worker::Worker;
use crate::{Payments, protection};

/// An order with this many payments gets no further page.
const MAX_PAGES: usize = 100;
/// Higher, so that staff can still record money after a customer has used up the pages.
const MAX_PAYMENTS: usize = 150;

#[async_methods]
impl AccountsApi for Payments {
    async fn pay_balance(&self, caller: &Caller, order_id: OrderId, request: PayBalance) -> Result<Payment, Error> {
        let owner = caller.buyer_filter(Permission::OrdersWrite)?;
        if !payment_method::has_page(&request.payment_method) {
            return Err(Error::invalid(
                "payment_method",
                "invalid",
                "payment_method must be one with a payment page, such as `hosted`",
            ));
        }
        request.shipping_address.iter().try_for_each(service::validate)?;
        let operation = idempotency::Operation::new(PaymentsClient::PAY_BALANCE, caller, None, &(order_id, &request))?;
        let worker = Arc::clone(&self.worker);
        // Another replica may just have added or changed the provider.
        worker.connections.refresh(&self.database.read().await?).await?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let locked = Locked::load(tx, order_id).await?;
                let locked = locked
                    .filter(|it| owner.as_ref().is_none_or(|owner| owner.contains(&it.account.checkout().user_id)));
                let mut locked = locked.ok_or_else(not_found)?;
                locked.language = request.language;
                locked.account.review().map_err(StoreError::from)?;
                let id = start_page(&worker, &mut locked, &request.payment_method)?;
                locked.save(tx, &worker.providers()).await?;
                if let Some(address) = &request.shipping_address
                    && payment_method::protects_sellers(&request.payment_method)
                {
                    protection::store_address(tx, id, address).await?;
                }
                tx.after_commit(move || worker.nudge());
                shown::payment_by_id(tx, id, owner.as_deref()).await?.ok_or_else(not_found)
            })
        })
        .await
    }
}

/// Returns the payment on whose page the balance of a reviewed account can be paid, which it adds if necessary.
pub(super) fn start_page(worker: &Worker, locked: &mut Locked, method: &str) -> Result<PaymentId, Error> {
    let account = &mut locked.account;
    let due = account.payable().map_err(StoreError::from)?;
    if due.is_zero() || account.stage != Stage::Accepted {
        return Err(Error::conflict("nothing_due", "this order is not confirmed, or has no balance due"));
    }
    if account.payments.iter().any(|payment| payment.processing && !payment.is_settled()) {
        return Err(Error::conflict(
            "payment_processing",
            "a payment for this order is being processed; wait for its result",
        ));
    }
    if let Some(page) = account.open_page().filter(|page| page.method() == method) {
        return Ok(page.id);
    }
    // Real and test money do not mix.
    if !worker.providers().for_method(method).is_some_and(|provider| {
        provider.moves_real_money() != account.is_test() && provider.amount_step(due.currency()).is_some()
    }) {
        return Err(Error::conflict(
            "payment_method_unavailable",
            "this payment method is not available; choose another one",
        ));
    }
    if account.payments.len() >= MAX_PAGES {
        return Err(too_many_payments());
    }
    account.close_page();
    Ok(account.add(PaymentId::new(), method, due).id)
}

/// Records money that staff received for an order. Returns its payment, or `None` if nothing was left to record.
pub(crate) async fn record_money(
    tx: &Transaction,
    worker: &Worker,
    caller: &Caller,
    order_id: OrderId,
    request: &MarkPaid,
) -> Result<Option<PaymentId>, Error> {
    let mut locked = Locked::load(tx, order_id).await?.ok_or_else(not_found)?;
    let account = &mut locked.account;
    account.review().map_err(StoreError::from)?;
    let due = account.payable().map_err(StoreError::from)?;
    if request.expected_balance_due.is_some_and(|expected| expected != due) {
        return Err(Error::conflict(
            "balance_changed",
            format!("the balance due is now {due}; check it and try again"),
        ));
    }
    let takes_transfers = account.payments.iter().any(|it| it.is_manual() && it.status != PaymentStatus::Declined);
    if !takes_transfers && (account.stage != Stage::Accepted || due.is_zero()) {
        return Err(not_manual());
    }
    // This money issues gift cards. So does a part of it, once the rest arrives.
    let issues_cards =
        account.stage == Stage::Awaiting && account.ending().is_none() && !locked.gift_cards_sold.is_empty();
    if issues_cards && !caller.can(Permission::RefundsWrite) {
        return Err(Error::forbidden("this order buys gift cards, so the permission REFUNDS_WRITE is required"));
    }
    let Some(amount) = request.amount.or(account.unrecorded()).or((!due.is_zero()).then_some(due)) else {
        return Ok(None);
    };
    if account.is_test() && worker.config.shop.get().live {
        return Err(Error::conflict(
            "test_order",
            "a live shop records no money for a test order; cancel it, and enter a paid draft order instead",
        ));
    }
    if amount.currency() != due.currency() || amount.minor() <= 0 {
        return Err(Error::invalid("amount", "invalid", format!("amount must be above 0, in {}", due.currency())));
    }
    if account.captured().and_then(|captured| captured.plus(amount)).is_err() {
        return Err(Error::invalid("amount", "invalid", "amount is too large"));
    }
    if account.payments.len() >= MAX_PAYMENTS {
        return Err(too_many_payments());
    }
    let id = account.record(PaymentId::new(), amount);
    if request.confirm {
        if account.stage == Stage::Awaiting && amount.minor() < due.minor() && !locked.gift_cards_sold.is_empty() {
            return Err(Error::invalid("confirm", "invalid", "an order that buys gift cards must be paid in full"));
        }
        account.accept();
    }
    locked.save(tx, &worker.providers()).await?;
    Ok(Some(id))
}

fn too_many_payments() -> Error {
    Error::conflict("too_many_payments", "this order has too many payment attempts")
}
