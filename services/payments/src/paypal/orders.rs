//! A payment's PayPal order, from its creation to its capture.

use domain::{Currency, Money, OrderId, PaymentId};
use payments_client::protection::PaymentNotice;
use serde_json::{Value, json};
use uuid::Uuid;

use super::api::{Fault, Reply};
use super::delivery::{fingerprint, shipping};
use super::model::{self, Amount, Capture, Ending, Order, OrderStatus, Status};
use super::repository::{self, Entry, StoredOrder};
use super::{PayPal, log_misconfiguration, storage_error};
use crate::provider::{Charge, ChargeOutcome, PageRequest, UnknownOutcome};
use crate::repository::notices;

pub(super) const ORDERS: &str = "/v2/checkout/orders";
/// How often a shopper may approve again after a refused capture.
const MAX_REFUSALS: i32 = 4;

impl PayPal {
    /// Takes a payment's next step: creates its order, reads it, or captures it once the shopper has approved it.
    pub(super) async fn advance(&self, charge: &Charge, page: &PageRequest) -> Result<ChargeOutcome, UnknownOutcome> {
        let (stored, ending) = match repository::find(&self.database, charge.key).await.map_err(storage_error)? {
            None => return self.open(charge, page, None).await,
            Some(Entry::Capturing(stored)) => return self.resume_capture(charge, &stored, Some(page)).await,
            Some(Entry::Ended(ending, None)) => return Ok(ending.outcome()),
            Some(Entry::Ended(ending, Some(stored))) => (stored, Some(ending)),
            Some(Entry::Open(stored)) => (stored, None),
        };
        let order = self.read(&stored).await?;
        // A database that was restored from a backup can have missed a capture.
        if let Some(capture) = order.as_ref().and_then(Order::capture) {
            return self.settle(charge, capture).await;
        }
        if let (None, Some(_), Some(address)) = (ending, &order, &page.ship_to) {
            self.correct_address(charge.key, &stored, address).await?;
        }
        match (ending, order.map(|order| order.status)) {
            (Some(ending), _) => Ok(ending.outcome()),
            (None, Some(OrderStatus::Approved)) => self.capture(charge, &stored, Some(page)).await,
            (None, Some(OrderStatus::Other)) => Ok(ChargeOutcome::Open { url: stored.url }),
            // PayPal deletes an unused order after some hours, which can be before the payment's deadline.
            (None, None | Some(OrderStatus::Voided)) => self.open(charge, page, Some(&stored.reference)).await,
        }
    }

    /// Ends a payment. A capture that may be in flight cannot be recalled, so it is completed instead.
    pub(super) async fn close(&self, charge: &Charge, ending: Ending) -> Result<ChargeOutcome, UnknownOutcome> {
        match repository::close(&self.database, charge.key, ending).await.map_err(storage_error)? {
            Entry::Ended(ending, _) => Ok(ending.outcome()),
            Entry::Capturing(stored) => self.resume_capture(charge, &stored, None).await,
            Entry::Open(_) => Err(overtaken()),
        }
    }

    /// Creates an order as a checkout would. It is neither stored nor shown, and lapses.
    pub(super) async fn try_order(&self, shop_url: String, currency: Currency) -> Result<(), UnknownOutcome> {
        // A shop can offer PayPal in its other currencies only.
        let currency = model::step(currency).map_or(Currency::EUR, Money::currency);
        let amount = Money::parse("100", currency).ok().and_then(Amount::of);
        let amount = amount.ok_or_else(|| UnknownOutcome(format!("cannot send an amount in {}", currency.code())))?;
        match self
            .create(PaymentId::new(), OrderId::new(), &amount, &PageRequest::of_connection_test(shop_url), None)
            .await?
        {
            Reply::Object(_) => Ok(()),
            Reply::Refused(fault) => Err(UnknownOutcome(fault.to_string())),
        }
    }

    /// Reads an order. Returns `None` if it has lapsed, or belongs to another account or mode.
    pub(super) async fn read(&self, stored: &StoredOrder) -> Result<Option<Order>, UnknownOutcome> {
        if stored.live != self.config.live {
            return Ok(None);
        }
        let path = format!("{ORDERS}/{}", stored.reference);
        if stored.client_id == self.config.client_id {
            return self.api.get(&path).await;
        }
        match self.api.query(&path, &[]).await? {
            Reply::Object(order) => Ok(Some(order)),
            Reply::Refused(Fault { status: 403 | 404, .. }) => Ok(None),
            Reply::Refused(fault) => Err(log_misconfiguration(fault.to_string())),
        }
    }

    async fn open(
        &self,
        charge: &Charge,
        page: &PageRequest,
        lapsed: Option<&str>,
    ) -> Result<ChargeOutcome, UnknownOutcome> {
        let Some(amount) = Amount::of(charge.amount) else { return Ok(model::too_small()) };
        let mut address = page.ship_to.as_deref().map(shipping);
        let mut reply = self.create(charge.key, charge.order_id, &amount, page, address.as_ref()).await?;
        // A sale without seller protection is better than none.
        if matches!(&reply, Reply::Refused(fault) if fault.status == 400 || fault.is_about_address())
            && address.take().is_some()
        {
            reply = self.create(charge.key, charge.order_id, &amount, page, None).await?;
        }
        if page.ship_to.is_some() {
            self.note_address(charge.key, address.is_none().then_some(PaymentNotice::AddressRefused)).await?;
        }
        let order = match reply {
            Reply::Object(order) => order,
            // The shopper is waiting for the page, so fail instead of retrying until the deadline.
            Reply::Refused(fault) => {
                log_misconfiguration(fault.to_string());
                self.explain(charge, Some(PaymentNotice::AccountRefused), Some(&fault.issue)).await?;
                return self.close(charge, Ending::Unavailable).await;
            }
        };
        let url = order
            .page_url()
            .ok_or_else(|| UnknownOutcome(format!("PayPal's order {} has no page", order.id)))?
            .to_owned();
        let (client_id, live) = (self.config.client_id.clone(), self.config.live);
        let address_stamp = address.map(|address| fingerprint(charge.key, &address));
        let stored =
            StoredOrder { reference: order.id, url, client_id, live, capture_id: None, refusals: 0, address_stamp };
        let is_stored = repository::enter(&self.database, charge.key, &stored, lapsed).await.map_err(storage_error)?;
        if is_stored { Ok(ChargeOutcome::Open { url: stored.url }) } else { Err(overtaken()) }
    }

    /// Creates an order under a new request id, because a repeated one could return an order that has lapsed.
    async fn create(
        &self,
        payment: PaymentId,
        order: OrderId,
        amount: &Amount,
        page: &PageRequest,
        shipping: Option<&Value>,
    ) -> Result<Reply<Order>, UnknownOutcome> {
        // PayPal takes one payment per invoice id, whereas an order can have several.
        let invoice_id = format!("{}/{payment}", page.order_number.as_deref().unwrap_or("payment"));
        let mut body = json!({
            "intent": "CAPTURE",
            "purchase_units": [
                {"amount": amount, "description": page.title(order), "custom_id": payment, "invoice_id": invoice_id},
            ],
            "payment_source": {"paypal": {"experience_context": {
                "user_action": "PAY_NOW",
                // The shop has the address. PayPal's page must not offer another.
                "shipping_preference": if shipping.is_some() { "SET_PROVIDED_ADDRESS" } else { "NO_SHIPPING" },
                "return_url": page.return_url(order),
                "cancel_url": page.back_url(order),
            }}},
        });
        if let Some(shipping) = shipping {
            body["purchase_units"][0]["shipping"] = shipping.clone();
        }
        self.api.post(ORDERS, &Uuid::new_v4().to_string(), &body).await
    }

    /// Returns the result of a capture that may have been sent, and sends it if PayPal has none.
    async fn resume_capture(
        &self,
        charge: &Charge,
        stored: &StoredOrder,
        page: Option<&PageRequest>,
    ) -> Result<ChargeOutcome, UnknownOutcome> {
        // Live credentials cannot read a sandbox order, which took no real money.
        if self.config.live && !stored.live {
            return Ok(ChargeOutcome::Voided);
        }
        if let Some(id) = &stored.capture_id {
            let capture: Option<Capture> = self.api.get(&format!("/v2/payments/captures/{id}")).await?;
            return self.settle(charge, &capture.ok_or_else(|| of_another_account(id))?).await;
        }
        match self.read(stored).await?.as_ref().map(Order::capture) {
            Some(Some(capture)) => self.settle(charge, capture).await,
            Some(None) => self.capture(charge, stored, page).await,
            None if stored.client_id == self.config.client_id && stored.live == self.config.live => {
                self.end_capture(charge, stored, Ending::Voided).await
            }
            None => Err(of_another_account(&stored.reference)),
        }
    }

    /// Captures an approved order. `page` is `None` if the payment is being closed, so that a refusal is final.
    async fn capture(
        &self,
        charge: &Charge,
        stored: &StoredOrder,
        page: Option<&PageRequest>,
    ) -> Result<ChargeOutcome, UnknownOutcome> {
        if !repository::begin_capture(&self.database, charge.key, &stored.reference).await.map_err(storage_error)? {
            return Err(overtaken());
        }
        self.explain(charge, None, None).await?;
        let path = format!("{ORDERS}/{}/capture", stored.reference);
        // PayPal may answer a repeated request id with its earlier refusal.
        let request_id = match stored.refusals {
            0 => format!("capture-{}", stored.reference),
            refusals => format!("capture-{}-{refusals}", stored.reference),
        };
        let (order, fault) = match self.api.post(&path, &request_id, &json!({})).await? {
            Reply::Object(order) => (Some(order), None),
            // An earlier request may have succeeded meanwhile.
            Reply::Refused(fault) => (self.read(stored).await?, Some(fault)),
        };
        if let Some(capture) = order.as_ref().and_then(Order::capture) {
            return self.settle(charge, capture).await;
        }
        let fault =
            fault.ok_or_else(|| UnknownOutcome(format!("PayPal's order {} has no capture yet", stored.reference)))?;
        let ending = Ending::of_capture(&fault).ok_or_else(|| UnknownOutcome(fault.to_string()))?;
        if ending == Ending::Unavailable {
            log_misconfiguration(fault.to_string());
        } else {
            tracing::info!(order_id = %charge.order_id, %fault, "PayPal refused a capture");
        }
        if let Some(page) = page.filter(|_| fault.is_recoverable() && stored.refusals < MAX_REFUSALS) {
            return Box::pin(self.reopen(charge, stored, page, order, &fault)).await;
        }
        let notice = (ending == Ending::Unavailable).then_some(PaymentNotice::AccountRefused);
        self.explain(charge, notice, Some(&fault.issue)).await?;
        self.end_capture(charge, stored, ending).await
    }

    /// Sends the shopper back to PayPal. An order that still reads as approved is replaced, because a second approval
    /// could not be told from the first.
    async fn reopen(
        &self,
        charge: &Charge,
        stored: &StoredOrder,
        page: &PageRequest,
        order: Option<Order>,
        fault: &Fault,
    ) -> Result<ChargeOutcome, UnknownOutcome> {
        let url = fault.page_url.clone().unwrap_or_else(|| stored.url.clone());
        if !repository::reopen(&self.database, charge.key, stored, &url).await.map_err(storage_error)? {
            return Err(overtaken());
        }
        let outcome = if fault.is_about_address() {
            self.note_address(charge.key, Some(PaymentNotice::AddressRefused)).await?;
            self.open(charge, &PageRequest { ship_to: None, ..page.clone() }, Some(&stored.reference)).await?
        } else if order.is_some_and(|order| order.status == OrderStatus::Other) {
            ChargeOutcome::Open { url }
        } else {
            self.open(charge, page, Some(&stored.reference)).await?
        };
        if matches!(outcome, ChargeOutcome::Open { .. }) {
            self.explain(charge, Some(PaymentNotice::ApproveAgain), Some(&fault.issue)).await?;
        }
        Ok(outcome)
    }

    async fn explain(
        &self,
        charge: &Charge,
        notice: Option<PaymentNotice>,
        reason: Option<&str>,
    ) -> Result<(), UnknownOutcome> {
        notices::explain(&self.database, charge.key, notice, reason).await.map_err(storage_error)
    }

    async fn end_capture(
        &self,
        charge: &Charge,
        stored: &StoredOrder,
        ending: Ending,
    ) -> Result<ChargeOutcome, UnknownOutcome> {
        let has_ended =
            repository::end_capture(&self.database, charge.key, stored, ending).await.map_err(storage_error)?;
        if has_ended { Ok(ending.outcome()) } else { Err(overtaken()) }
    }

    async fn settle(&self, charge: &Charge, capture: &Capture) -> Result<ChargeOutcome, UnknownOutcome> {
        repository::save_capture(&self.database, charge.key, &capture.id).await.map_err(storage_error)?;
        self.explain(charge, capture.notice(), capture.reason()).await?;
        match capture.status {
            Status::Completed if capture.amount.money() == Some(charge.amount) => {
                Ok(ChargeOutcome::Captured { reference: capture.id.clone() })
            }
            Status::Completed => self.refund_mismatch(charge, &capture.id).await,
            Status::Pending => Ok(ChargeOutcome::Processing),
            Status::Failed => Ok(Ending::Declined.outcome()),
        }
    }
}

fn overtaken() -> UnknownOutcome {
    UnknownOutcome("a concurrent call changed the PayPal order".to_owned())
}

fn of_another_account(id: &str) -> UnknownOutcome {
    log_misconfiguration(format!("PayPal cannot find {id}; check that the client id belongs to the right account"))
}
