//! The limit on declined payments per network, which slows down the testing of stolen cards.

pub(crate) mod repository;

use database::Command;
use domain::OrderId;
use orders_client::{PaymentMethodKind, PlaceOrder};
use service::jobs::{HOUR, Jobs};
use service::{Caller, Error};

use crate::checkout::model::Stored;
use crate::{Orders, OrdersConfig};

impl Orders {
    /// Refuses a new card or hosted payment from a network that has reached its limit.
    ///
    /// Errors: 429 `too_many_declined_payments`.
    pub(crate) async fn check_declines(&self, caller: &Caller, input: &PlaceOrder) -> Result<(), Error> {
        let kind = PaymentMethodKind::of(input.payment_method.trim());
        if !matches!(kind, PaymentMethodKind::Card | PaymentMethodKind::Hosted) {
            return Ok(());
        }
        let Some(wait) = self.declines.blocked_for(caller.network()).await? else { return Ok(()) };
        let db = self.database.read().await?;
        // A repeated checkout only returns its order.
        if repository::is_ordered(&db, caller.user()?.user_id, input.cart_id).await? {
            return Ok(());
        }
        let reason = "too many payments from your network were declined";
        Err(Error::limit_reached("too_many_declined_payments", reason, wait))
    }
}

/// Builds the command that counts those of the sagas that have just failed with a decline.
pub(crate) fn record<'a>(config: &OrdersConfig, moved: &[&Stored]) -> Option<Command<'a>> {
    let is_declined = |saga: &Stored| saga.failure.as_ref().is_some_and(|failure| failure.code == "PAYMENT_DECLINED");
    let orders: Vec<OrderId> = moved.iter().filter(|saga| is_declined(saga)).map(|saga| saga.order_id).collect();
    (!orders.is_empty()).then(|| repository::record(orders, config.declines.window))
}

/// Deletes expired declines until shutdown.
pub(crate) async fn prune_hourly(service: &Orders, jobs: &Jobs) {
    jobs.every(HOUR, "prune declined payments").run(|| repository::prune(&service.database)).await;
}
