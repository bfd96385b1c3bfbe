//! Test fixture: a payments service in memory. Every order is paid in full. Refunds move only when a test says so.
//!
//! ```ignore
//! let payments = FakePayments::of(&shop);      // pass it to a feature as its `PaymentsApi`, with `keys()`
//! payments.refund_amount(&it, "5.00").await;   // as `refundPayment`; pending
//! payments.settle(&shop, &it).await;           // every requested refund succeeds, and the ledger knows it
//! ```

use std::collections::HashMap;
use std::sync::{Arc, Mutex};

use axum::body::Bytes;
use chrono::Utc;
use domain::{Money, OrderId, PaymentId, RefundId};
use events::{Draft, ItemRefundRequested, PaymentRefunded};
use orders::Orders;
use orders::after_sale::refunds::Refunds;
use orders_client::{OrdersApi, PaymentMethodKind};
use payments_client::{
    CreateRefund, Payment, PaymentStatus, PaymentsApi, Refund, RefundOrigin, RefundStatus, TakeBackRefund,
};
use service::{Caller, Error, Page, TokenKeys, async_methods};

use crate::orders::support::{Checkout, Shop, eur};

/// Returns the keys that the shop's callers are signed with.
pub fn keys() -> TokenKeys {
    TokenKeys::new("a secret of at least thirty-two bytes", None).unwrap()
}

pub struct FakePayments {
    orders: Arc<Orders>,
    admin: Caller,
    refunds: Mutex<HashMap<OrderId, Vec<Refund>>>,
}

impl FakePayments {
    pub fn of(shop: &Shop) -> Arc<FakePayments> {
        let (orders, admin) = (Arc::clone(&shop.orders), shop.admin.clone());
        Arc::new(FakePayments { orders, admin, refunds: Mutex::default() })
    }

    /// Returns the refunds feature, connected to this fake.
    pub fn feature(self: &Arc<Self>) -> Arc<Refunds> {
        Refunds::new(Arc::clone(&self.orders), Arc::<FakePayments>::clone(self), keys())
    }

    /// Starts a refund of a plain amount in euros, as `refundPayment` does.
    pub async fn refund_amount(&self, it: &Checkout, amount: &str) -> RefundId {
        let id = RefundId::new();
        self.add(it.id(), id, eur(amount)).await;
        id
    }

    /// Records a refund in euros that staff have sent, without an event.
    pub async fn record_amount(&self, it: &Checkout, amount: &str) {
        let id = self.refund_amount(it, amount).await;
        self.change(it, |refund| refund.id == id, RefundStatus::Succeeded);
    }

    /// Stores the refunds that the order has requested, as pending. One that exceeds what is left fails.
    pub async fn receive(&self, shop: &Shop, it: &Checkout) {
        let mut wants_all = false;
        for (event_type, envelope) in shop.events_of(it).await {
            wants_all |= event_type == "RefundRequested";
            if event_type == "ItemRefundRequested" {
                let request: ItemRefundRequested = serde_json::from_value(envelope["payload"].clone()).unwrap();
                self.add(it.id(), request.refund_id, request.amount).await;
            }
        }
        let left = left_of(&self.shown(it.id()).await.unwrap());
        if wants_all && !left.is_zero() {
            self.add(it.id(), RefundId::new(), left).await;
        }
    }

    /// Completes every requested refund, publishes `PaymentRefunded`, and brings the order's ledger up to date.
    pub async fn settle(self: &Arc<Self>, shop: &Shop, it: &Checkout) {
        self.complete(shop, it).await;
        let payment = self.shown(it.id()).await.unwrap();
        let complete = payment.refunded == payment.captured;
        let amount = payment.refunds.last().map(|refund| refund.amount);
        let event = PaymentRefunded { order_id: it.id(), payment_id: Some(payment.id), amount, complete };
        shop.deliver_events(vec![Draft::new(&event, 2, it.0.correlation_id, "payments")]).await;
        self.feature().sync(it.id()).await.unwrap();
    }

    /// Completes every requested refund, without the order's knowledge.
    pub async fn complete(&self, shop: &Shop, it: &Checkout) {
        self.receive(shop, it).await;
        self.change(it, |refund| refund.status == RefundStatus::Pending, RefundStatus::Succeeded);
    }

    /// Records a chargeback in euros.
    pub async fn charge_back(&self, it: &Checkout, amount: &str) {
        self.record_amount(it, amount).await;
        let mut refunds = self.refunds.lock().unwrap();
        refunds.get_mut(&it.id()).unwrap().last_mut().unwrap().origin = RefundOrigin::Dispute;
    }

    /// Makes every refund a day older.
    pub fn pass_a_day(&self) {
        for refund in self.refunds.lock().unwrap().values_mut().flatten() {
            refund.updated_at -= chrono::TimeDelta::days(1);
        }
    }

    /// Fails a refund, or reverses it if it has succeeded, and brings the order's ledger up to date.
    pub async fn fail(self: &Arc<Self>, shop: &Shop, it: &Checkout, id: RefundId) {
        self.receive(shop, it).await;
        self.change(it, |refund| refund.id == id, RefundStatus::Failed);
        self.feature().sync(it.id()).await.unwrap();
    }

    /// Returns the sum of the order's succeeded refunds.
    pub async fn refunded(&self, it: &Checkout) -> Money {
        self.shown(it.id()).await.unwrap().refunded
    }

    fn change(&self, it: &Checkout, is_meant: impl Fn(&Refund) -> bool, status: RefundStatus) {
        let mut all = self.refunds.lock().unwrap();
        for refund in all.entry(it.id()).or_default().iter_mut().filter(|refund| is_meant(refund)) {
            refund.status = status;
            refund.failure_reason = (status == RefundStatus::Failed).then(|| "the card has expired".to_owned());
            refund.updated_at = Utc::now();
        }
    }

    async fn add(&self, order_id: OrderId, id: RefundId, amount: Money) {
        let payment = self.shown(order_id).await.unwrap();
        if payment.refunds.iter().any(|refund| refund.id == id) {
            return;
        }
        let is_too_much = amount.minor() > left_of(&payment).minor();
        self.refunds.lock().unwrap().entry(order_id).or_default().push(Refund {
            overpayment: false,
            part_of: None,
            store_credit: false,
            id,
            payment_id: payment.id,
            amount,
            reason: "goodwill".to_owned(),
            status: if is_too_much { RefundStatus::Failed } else { RefundStatus::Pending },
            failure_reason: is_too_much.then(|| "too little is left".to_owned()),
            returned_elsewhere: false,
            origin: RefundOrigin::Shop,
            stalled: false,
            created_at: Utc::now(),
            updated_at: Utc::now(),
        });
    }

    async fn shown(&self, order_id: OrderId) -> Option<Payment> {
        let order = self.orders.order(&self.admin, order_id).await.ok()?;
        let refunds = self.refunds.lock().unwrap().get(&order_id).cloned().unwrap_or_default();
        let succeeded = refunds.iter().filter(|refund| refund.status == RefundStatus::Succeeded);
        let refunded = Money::sum(order.total.currency(), succeeded.map(|refund| refund.amount)).unwrap();
        let status = if refunded.is_zero() {
            PaymentStatus::Captured
        } else if refunded == order.total {
            PaymentStatus::Refunded
        } else {
            PaymentStatus::PartiallyRefunded
        };
        let is_due = order.payment_method_kind == PaymentMethodKind::BankTransfer && order.cancelled_at.is_some();
        Some(Payment {
            account: None,
            method_used: None,
            notices: Vec::new(),
            provider_reason: None,
            app_name: None,
            rounding: None,
            processing: false,
            id: PaymentId(order_id.uuid()),
            order_id,
            user_id: order.user_id,
            amount: order.total,
            payment_method: "pm_card_visa".to_owned(),
            provider: "test".to_owned(),
            status,
            captured: order.total,
            refunded,
            failure_code: None,
            failure_reason: None,
            correlation_id: order.correlation_id,
            refunds,
            disputes: Vec::new(),
            test: false,
            order_number: None,
            payment_url: None,
            refund_due: order.total.minus(refunded).ok().filter(|left| is_due && !left.is_zero()),
            created_at: order.created_at,
            updated_at: Utc::now(),
            hold: None,
        })
    }
}

fn left_of(payment: &Payment) -> Money {
    let standing = payment.refunds.iter().filter(|refund| refund.status != RefundStatus::Failed);
    standing.fold(payment.captured, |left, refund| left.minus(refund.amount).unwrap())
}

#[async_methods]
impl PaymentsApi for FakePayments {
    async fn payments_of_order(&self, _: &Caller, order_id: OrderId) -> Result<Page<Payment>, Error> {
        Ok(Page { items: Vec::from_iter(self.shown(order_id).await), next_cursor: None, cursors: Vec::new() })
    }

    async fn payments_of_orders(&self, _: &Caller, ids: &[OrderId]) -> Result<Vec<Payment>, Error> {
        let mut payments = Vec::new();
        for id in ids {
            payments.extend(self.shown(*id).await);
        }
        Ok(payments)
    }

    async fn payment(&self, _: &Caller, _: PaymentId) -> Result<Payment, Error> {
        Err(never_called())
    }

    async fn refund(&self, _: &Caller, _: PaymentId, _: CreateRefund) -> Result<Refund, Error> {
        Err(never_called())
    }

    async fn take_back_refund(
        &self,
        _: &Caller,
        _: PaymentId,
        _: RefundId,
        _: TakeBackRefund,
    ) -> Result<Refund, Error> {
        Err(never_called())
    }

    async fn receive_stripe_event(&self, _: &Caller, _: &str, _: Bytes) -> Result<(), Error> {
        Err(never_called())
    }
}

fn never_called() -> Error {
    Error::internal("the orders service only reads the payments of orders")
}
