//! Event consumers: translate cart, stock and payment events into saga steps.

use std::sync::Arc;

use database::Transaction;
use events::topology::QUEUES;
use events::{
    BalanceChanged, CartCheckoutInitiated, CartReopened, Envelope, Event, GiftCardIssued, OrderDeleted, PaymentDelayed,
    PaymentFailed, PaymentProcessed, PaymentRefunded, RefundReturned, StockReleased, StockReservationFailed,
    StockReserved, StockRestocked,
};
use messaging::{Consumer, Handler, HandlerError};
use payments_client::hosted::BACK_TO_CART;
use service::async_methods;

use crate::after_sale::sale;
use crate::checkout::guards::buyers::Buyers;
use crate::checkout::model::{Cause, Failure, PaymentUpdate, Step};
use crate::checkout::placement::InFlight;
use crate::checkout::runner::{self, Outcome};
use crate::checkout::saga::Input;
use crate::checkout::{self, metadata};
use crate::{Orders, OrdersConfig, SERVICE};

/// Returns one consumer for each queue of this service.
pub fn consumers(service: &Arc<Orders>) -> Vec<Consumer> {
    QUEUES
        .iter()
        .filter(|queue| queue.service == SERVICE)
        .map(|queue| Consumer {
            queue,
            database: service.database.clone(),
            handler: Arc::new(SagaHandler {
                config: service.config.clone(),
                buyers: service.buyers.clone(),
                placing: service.placing.clone(),
            }),
        })
        .collect()
}

struct SagaHandler {
    config: OrdersConfig,
    buyers: Buyers,
    placing: InFlight,
}

/// A decoded batch of events.
#[derive(Default)]
struct Batch {
    steps: Vec<Step>,
    checkouts: Vec<CartCheckoutInitiated>,
    restocks: Vec<StockRestocked>,
}

#[async_methods]
impl Handler for SagaHandler {
    async fn handle(&self, tx: &Transaction, envelopes: &[Envelope]) -> Result<(), HandlerError> {
        let mut batch = Batch::default();
        for envelope in envelopes {
            batch.read(envelope)?;
        }
        self.placing.wait_for(&batch.checkouts).await;
        let decided = runner::decide(tx, &self.config, &batch.checkouts, &batch.steps).await?;
        for (step, outcome) in batch.steps.iter().zip(&decided.outcomes) {
            match outcome {
                Outcome::Done | Outcome::Illegal => {}
                Outcome::Unknown if OrderDeleted::may_have_happened(step.order_id) => {
                    let reason =
                        format!("order {} was not found and is old enough to have been deleted", step.order_id);
                    return Err(HandlerError::Reject(reason));
                }
                Outcome::Unknown => {
                    return Err(HandlerError::Retry(format!("order {} was not found", step.order_id)));
                }
                Outcome::Unreadable => {
                    let reason = format!(
                        "the saga of order {} cannot be read; repair its row, then replay the event",
                        step.order_id
                    );
                    return Err(HandlerError::Reject(reason));
                }
            }
        }
        metadata::copy_private(tx, &batch.checkouts).await?;
        sale::repository::confirm_restocks(tx, &batch.restocks).await?;
        decided.write(tx, &self.config).await?;
        decided.buyers().for_each(|user| self.buyers.add(user));
        Ok(())
    }
}

impl Batch {
    fn read(&mut self, envelope: &Envelope) -> Result<(), HandlerError> {
        let step = |order_id, input| Step { cause: Some(Cause::of(envelope)), ..Step::of(order_id, input) };
        self.steps.push(match envelope.event_type.as_str() {
            CartCheckoutInitiated::TYPE => {
                let event: CartCheckoutInitiated = envelope.decode()?;
                let order_id = event.order_id;
                if !OrderDeleted::may_have_happened(order_id) {
                    self.checkouts.push(event);
                }
                step(order_id, Input::CheckoutInitiated)
            }
            CartReopened::TYPE => step(envelope.decode::<CartReopened>()?.order_id, Input::CartReopened),
            StockReserved::TYPE => {
                let hold: StockReserved = envelope.decode()?;
                let order_id = hold.order_id;
                Step { hold: Some(hold), ..step(order_id, Input::StockReserved) }
            }
            StockReservationFailed::TYPE => {
                let event: StockReservationFailed = envelope.decode()?;
                Step { failure: Some(checkout::model::refused(&event)), ..step(event.order_id, Input::StockRefused) }
            }
            StockReleased::TYPE => step(envelope.decode::<StockReleased>()?.order_id, Input::StockReleased),
            StockRestocked::TYPE => {
                let event: StockRestocked = envelope.decode()?;
                let order_id = event.order_id;
                self.restocks.push(event);
                step(order_id, Input::Restocked)
            }
            PaymentProcessed::TYPE => {
                let PaymentProcessed { order_id, amount: paid, balance_due, held, test, .. } = envelope.decode()?;
                let payment = balance_due.map(|due| PaymentUpdate::Accepted { paid, due, held });
                Step { test, payment, ..step(order_id, Input::PaymentProcessed) }
            }
            PaymentFailed::TYPE => {
                let PaymentFailed { order_id, code, reason, test, .. } = envelope.decode()?;
                if code == BACK_TO_CART {
                    Step { note: Some(checkout::model::CART_CHANGED.to_owned()), test, ..step(order_id, Input::Cancel) }
                } else {
                    Step { failure: Some(Failure { code, reason }), test, ..step(order_id, Input::PaymentFailed) }
                }
            }
            PaymentDelayed::TYPE => {
                let PaymentDelayed { order_id, due_at, .. } = envelope.decode()?;
                Step { payment: Some(PaymentUpdate::Delayed(due_at)), ..step(order_id, Input::PaymentDelayed) }
            }
            BalanceChanged::TYPE => {
                let BalanceChanged { order_id, received, .. } = envelope.decode()?;
                let payment = (!received.is_zero()).then_some(PaymentUpdate::Received(received));
                Step { payment, ..step(order_id, Input::PaymentUpdated) }
            }
            GiftCardIssued::TYPE => {
                let event: GiftCardIssued = envelope.decode()?;
                let order_id = event.order_id;
                Step { payment: Some(PaymentUpdate::GiftCard(event)), ..step(order_id, Input::PaymentUpdated) }
            }
            PaymentRefunded::TYPE => {
                let event: PaymentRefunded = envelope.decode()?;
                step(event.order_id, if event.complete { Input::Refunded } else { Input::PartlyRefunded })
            }
            // Does not change the saga, but belongs in the timeline: the shopper is waiting for the refund.
            RefundReturned::TYPE => step(envelope.decode::<RefundReturned>()?.order_id, Input::PartlyRefunded),
            other => return Err(HandlerError::Reject(format!("orders does not handle `{other}`"))),
        });
        Ok(())
    }
}
