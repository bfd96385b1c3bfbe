//! Fake payments service.

use axum::body::Bytes;
use domain::*;
use payments_client::{CreateRefund, Payment, PaymentStatus, PaymentsApi, Refund, RefundStatus, TakeBackRefund};
use service::{Caller, Error, Page, async_methods};

use crate::gateway::shop::{Shop, euros, outside, time};

impl Shop {
    fn payment(&self, order_id: OrderId) -> Payment {
        let refund = Refund {
            id: RefundId::new(),
            payment_id: self.payment_id,
            amount: euros("5.00"),
            reason: "damaged".into(),
            status: RefundStatus::Pending,
            failure_reason: Some("the card was closed".into()),
            returned_elsewhere: false,
            origin: payments_client::RefundOrigin::Shop,
            stalled: false,
            part_of: None,
            overpayment: false,
            store_credit: false,
            created_at: time(),
            updated_at: time(),
        };
        Payment {
            id: self.payment_id,
            order_id,
            user_id: self.buyer.id,
            amount: euros("75.00"),
            payment_method: "pm_card_visa".into(),
            provider: "test".into(),
            status: PaymentStatus::Captured,
            captured: euros("75.00"),
            refunded: euros("0.00"),
            failure_code: None,
            failure_reason: None,
            correlation_id: CorrelationId::new(),
            refunds: vec![refund],
            disputes: Vec::new(),
            test: false,
            order_number: None,
            payment_url: self.payment_url.lock().unwrap().clone(),
            refund_due: None,
            method_used: None,
            notices: Vec::new(),
            provider_reason: None,
            app_name: None,
            rounding: None,
            processing: false,
            account: None,
            created_at: time(),
            updated_at: time(),
            hold: None,
        }
    }
}

#[async_methods]
impl PaymentsApi for Shop {
    async fn payments_of_order(&self, _: &Caller, _: OrderId) -> Result<Page<Payment>, Error> {
        outside()
    }
    async fn payment(&self, caller: &Caller, id: PaymentId) -> Result<Payment, Error> {
        self.called(caller, "payment")?;
        let found = (id == self.payment_id).then(|| Shop::payment(self, OrderId::new()));
        found.ok_or_else(|| Error::not_found("payment_not_found", "payment not found"))
    }
    async fn payments_of_orders(&self, caller: &Caller, ids: &[OrderId]) -> Result<Vec<Payment>, Error> {
        self.called(caller, "payments_of_orders")?;
        caller.user()?;
        let mut payments: Vec<Payment> = ids.iter().map(|id| Shop::payment(self, *id)).collect();
        if !caller.can(service::Permission::OrdersRead) {
            // As the payments service hides them.
            for refund in payments.iter_mut().flat_map(|payment| &mut payment.refunds) {
                (refund.reason, refund.failure_reason) = (String::new(), None);
            }
        }
        Ok(payments)
    }
    async fn refund(&self, caller: &Caller, _: PaymentId, request: CreateRefund) -> Result<Refund, Error> {
        self.called(caller, "refund")?;
        *self.refunded.lock().unwrap() = Some(request);
        Ok(Shop::payment(self, OrderId::new()).refunds.remove(0))
    }
    async fn take_back_refund(
        &self,
        caller: &Caller,
        _: PaymentId,
        _: RefundId,
        TakeBackRefund { reason }: TakeBackRefund,
    ) -> Result<Refund, Error> {
        self.called(caller, "take_back_refund")?;
        *self.refunded.lock().unwrap() = Some(CreateRefund { reason, ..CreateRefund::default() });
        Ok(Shop::payment(self, OrderId::new()).refunds.remove(0))
    }
    async fn receive_stripe_event(&self, _: &Caller, _: &str, _: Bytes) -> Result<(), Error> {
        outside()
    }
}
