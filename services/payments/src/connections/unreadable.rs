//! The stand-in for a live provider whose key this process cannot read. Its payments wait for the key or for another
//! replica, instead of failing or going to the test provider.

use domain::{Currency, PaymentId};
use payments_client::protection::DeliveryReport;
use service::async_methods;

use crate::{Activity, Charge, ChargeOutcome, PageRequest, PaymentProvider, Reversal, ReversalOutcome, UnknownOutcome};

pub(super) struct Unreadable(pub &'static str);

impl Unreadable {
    fn wait<T>(&self) -> Result<T, UnknownOutcome> {
        Err(UnknownOutcome(format!("the saved key of {} cannot be used; connect it again", self.0)))
    }
}

#[async_methods]
impl PaymentProvider for Unreadable {
    fn name(&self) -> &'static str {
        self.0
    }

    fn moves_real_money(&self) -> bool {
        true
    }

    async fn charge(&self, _: &Charge) -> Result<ChargeOutcome, UnknownOutcome> {
        self.wait()
    }

    async fn void(&self, _: &Charge) -> Result<ChargeOutcome, UnknownOutcome> {
        self.wait()
    }

    async fn hosted_page(&self, _: &Charge, _: &PageRequest) -> Result<ChargeOutcome, UnknownOutcome> {
        self.wait()
    }

    async fn refund(&self, _: &Reversal) -> Result<ReversalOutcome, UnknownOutcome> {
        self.wait()
    }

    async fn activity(&self, _: PaymentId, _: Currency) -> Result<Option<Activity>, UnknownOutcome> {
        self.wait()
    }

    async fn report_delivery(&self, _: PaymentId, _: &DeliveryReport) -> Result<(), UnknownOutcome> {
        self.wait()
    }

    async fn check_connection(&self, _: String, _: Currency) -> Result<String, UnknownOutcome> {
        self.wait()
    }
}
