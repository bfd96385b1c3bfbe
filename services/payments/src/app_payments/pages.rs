//! An app's payment page, from its creation to its result.

use std::time::Duration;

use apps::protocol::{CreatePayment, GetPayment, PaymentState, VoidPayment};
use domain::OrderId;

use super::repository::{self, Entry};
use super::{AppPayment, overtaken, storage_error};
use crate::checks;
use crate::gauges::misconfigurations;
use crate::page::{ascii_url, decline, mismatch};
use crate::provider::{ChargeOutcome, PageRequest, UnknownOutcome};

/// How long an order waits for the void of a page that nobody has seen.
const UNSEEN_VOID_TIMEOUT: Duration = Duration::from_secs(2);

impl AppPayment<'_> {
    /// Creates the page, or reads the stored one.
    pub(super) async fn advance(
        &mut self,
        order_id: OrderId,
        page: &PageRequest,
    ) -> Result<ChargeOutcome, UnknownOutcome> {
        let state = match self.entry.reference.clone() {
            Some(reference) => self.read(reference).await?,
            None if !self.app.enabled || self.is_out_of_reach() => return Ok(ChargeOutcome::unavailable()),
            None if self.entry.has_ended => return Ok(ChargeOutcome::Voided),
            None => self.create(order_id, page).await?,
        };
        self.outcome(state).await
    }

    /// Ends the payment, unless the shopper has paid.
    pub(super) async fn void(&self) -> Result<ChargeOutcome, UnknownOutcome> {
        if self.is_out_of_reach() {
            return self.outcome(PaymentState::Voided).await;
        }
        let Entry { key, test, amount, .. } = self.entry;
        let request = VoidPayment { key, test, amount, reference: self.entry.reference.clone() };
        if request.reference.is_none() {
            self.save_ending().await?;
            let reply = tokio::time::timeout(UNSEEN_VOID_TIMEOUT, self.call(&request)).await;
            tracing::debug!(payment_id = %key, confirmed = matches!(reply, Ok(Ok(_))), "voided a page that nobody saw");
            return Ok(ChargeOutcome::Voided);
        }
        let reply = self.call(&request).await;
        // Disabling a dead app releases its orders. Their pages are watched like those that cannot be cancelled.
        if reply.is_err() && (self.entry.is_old || !self.app.enabled && !self.entry.is_processing) {
            return Ok(ChargeOutcome::Voided);
        }
        match reply? {
            PaymentState::Open { .. } => Ok(ChargeOutcome::Voided),
            PaymentState::Failed { .. } => self.outcome(PaymentState::Voided).await,
            state => self.outcome(state).await,
        }
    }

    pub(super) async fn read(&self, reference: String) -> Result<PaymentState, UnknownOutcome> {
        if self.is_out_of_reach() {
            return Ok(PaymentState::Voided);
        }
        let Entry { key, test, amount, .. } = self.entry;
        match self.call(&GetPayment { key, test, amount, reference }).await {
            Err(error) if self.entry.is_old && self.entry.has_failed() => {
                tracing::warn!(payment_id = %key, %error, "a closed page is no longer watched; check it at the provider");
                Ok(PaymentState::Voided)
            }
            reply => reply,
        }
    }

    async fn create(&mut self, order_id: OrderId, page: &PageRequest) -> Result<PaymentState, UnknownOutcome> {
        let Entry { key, test, amount, .. } = self.entry;
        let backend_url = self.shared.backend_url.as_ref().unwrap_or(&page.shop_url);
        let request = CreatePayment {
            key,
            test,
            amount,
            order_id,
            order_number: page.order_number.clone(),
            description: page.title(order_id),
            email: page.email.clone(),
            language: page.language.clone(),
            shipping_address: page.ship_to.as_deref().map(Into::into),
            return_url: page.return_url(order_id),
            cancel_url: page.back_url(order_id),
            callback_url: ascii_url(backend_url, &format!("/webhooks/apps/{key}")),
            expires_at: page.due_at,
        };
        let state = self.call(&request).await?;
        (self.entry.reference, self.entry.url) = match state.clone() {
            PaymentState::Open { reference, url, .. } => (Some(reference), url),
            PaymentState::Processing { reference, .. } | PaymentState::Paid { reference, .. } => {
                (Some(reference), None)
            }
            PaymentState::Failed { .. } | PaymentState::Voided => return Ok(state),
        };
        let is_first = repository::save_page(&self.shared.database, &self.entry).await.map_err(storage_error)?;
        if is_first { Ok(state) } else { Err(overtaken()) }
    }

    async fn outcome(&self, state: PaymentState) -> Result<ChargeOutcome, UnknownOutcome> {
        match state {
            PaymentState::Open { url, .. } if !self.entry.is_old => {
                let url = self.entry.url.clone().or(url);
                Ok(ChargeOutcome::Open {
                    url: url.ok_or_else(|| UnknownOutcome("the app's page has no URL".to_owned()))?,
                })
            }
            PaymentState::Processing { .. } => self.undo_ending().await.map(|()| ChargeOutcome::Processing),
            PaymentState::Paid { reference, amount, .. } if amount == self.entry.amount => {
                self.undo_ending().await.map(|()| ChargeOutcome::Captured { reference })
            }
            PaymentState::Paid { amount, refunds, .. } => {
                if self.entry.is_pending() {
                    tracing::error!(payment_id = %self.entry.key, app = self.app.name,
                        "an app took another amount or currency than was due; refunding it in full");
                    misconfigurations().increment(1);
                    // The check follows a refund that stays pending.
                    checks::note_change(&self.shared.database, self.entry.key, None).await.map_err(storage_error)?;
                }
                self.return_all(amount, &refunds.unwrap_or_default()).await.map(|()| mismatch())
            }
            PaymentState::Failed { message } => {
                self.save_ending().await?;
                let reason = message.as_deref().unwrap_or("The payment was declined. You have not been charged.");
                Ok(decline("PAYMENT_DECLINED", reason))
            }
            PaymentState::Open { .. } | PaymentState::Voided => {
                self.save_ending().await.map(|()| ChargeOutcome::Voided)
            }
        }
    }

    /// Records that the page holds no money and takes none. Fails if another call has stored a page meanwhile.
    pub(super) async fn save_ending(&self) -> Result<(), UnknownOutcome> {
        let is_saved = repository::end(&self.shared.database, &self.entry).await.map_err(storage_error)?;
        if is_saved { Ok(()) } else { Err(overtaken()) }
    }

    /// Makes the payment unfinished again if money has arrived after its end.
    pub(super) async fn undo_ending(&self) -> Result<(), UnknownOutcome> {
        if self.entry.has_ended {
            repository::reopen(&self.shared.database, self.entry.key).await.map_err(storage_error)?;
        }
        Ok(())
    }
}
