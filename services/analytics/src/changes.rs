//! Event decoding: turns events into changes to order and cart facts.

use domain::*;
use events::*;
use uuid::Uuid;

use crate::facts::{Addition, CartChange, Changes, ItemRefund, OrderChange, Refund, Sale};

/// The order and cart changes in a batch of events.
#[derive(Debug, Clone, Default)]
pub(crate) struct BatchChanges {
    pub orders: Changes<OrderChange>,
    pub carts: Changes<CartChange>,
}

impl BatchChanges {
    /// Decodes a batch. Parses every payload, even if it affects no report, so that malformed events are not archived.
    pub(crate) fn read(batch: &[Envelope]) -> Result<BatchChanges, DecodeError> {
        let mut decoded = BatchChanges::default();
        for envelope in batch {
            decoded.add(envelope)?;
        }
        Ok(decoded)
    }

    /// Returns the ids of the affected orders and carts.
    pub(crate) fn ids(&self) -> Vec<Uuid> {
        self.orders.keys().chain(self.carts.keys()).copied().collect()
    }

    fn order(&mut self, id: OrderId, change: OrderChange) {
        self.orders.entry(id.uuid()).or_default().push(change);
    }

    fn cart(&mut self, id: CartId, change: CartChange) {
        self.carts.entry(id.uuid()).or_default().push(change);
    }

    fn add(&mut self, envelope: &Envelope) -> Result<(), DecodeError> {
        let (at, version) = (envelope.timestamp, envelope.aggregate_version);
        match envelope.event_type.as_str() {
            ItemAddedToCart::TYPE => {
                let event: ItemAddedToCart = envelope.decode()?;
                let value = event.unit_price.times(event.quantity).map_err(|error| unusable(envelope, error))?;
                self.cart(event.cart_id, CartChange::Filled { version, addition: Addition { at, value } });
            }
            CartChanged::TYPE => {
                let CartChanged { cart_id, total: value } = envelope.decode()?;
                // Treated as emptying the cart and refilling it with the new total.
                self.cart(cart_id, CartChange::Cleared { version: version - 1 });
                self.cart(cart_id, CartChange::Filled { version, addition: Addition { at, value } });
            }
            CartCheckoutInitiated::TYPE => {
                let event: CartCheckoutInitiated = envelope.decode()?;
                self.cart(event.cart_id, CartChange::CheckedOut { version });
                self.order(event.order_id, OrderChange::CheckoutStarted(at));
            }
            CartCleared::TYPE => {
                self.cart(envelope.decode::<CartCleared>()?.cart_id, CartChange::Cleared { version });
            }
            CartReopened::TYPE => {
                self.cart(envelope.decode::<CartReopened>()?.cart_id, CartChange::Reopened { version, at });
            }
            StockReserved::TYPE => {
                self.order(envelope.decode::<StockReserved>()?.order_id, OrderChange::StockReserved(at));
            }
            PaymentProcessed::TYPE => {
                let event: PaymentProcessed = envelope.decode()?;
                self.order(event.order_id, OrderChange::Paid(at));
                if event.test {
                    self.order(event.order_id, OrderChange::MarkedAsTest);
                }
            }
            PaymentFailed::TYPE => {
                let event: PaymentFailed = envelope.decode()?;
                if event.test {
                    self.order(event.order_id, OrderChange::MarkedAsTest);
                }
            }
            OrderMarkedAsTest::TYPE => {
                self.order(envelope.decode::<OrderMarkedAsTest>()?.order_id, OrderChange::MarkedAsTest);
            }
            OrderConfirmed::TYPE => {
                let event: OrderConfirmed = envelope.decode()?;
                let sale = Sale { at, total: event.total, lines: event.lines };
                self.order(event.order_id, OrderChange::Confirmed(sale));
                if event.test {
                    self.order(event.order_id, OrderChange::MarkedAsTest);
                }
            }
            OrderFailed::TYPE => {
                let event: OrderFailed = envelope.decode()?;
                self.order(event.order_id, OrderChange::Failed { code: event.code });
            }
            OrderRolledBack::TYPE => {
                self.order(envelope.decode::<OrderRolledBack>()?.order_id, OrderChange::RolledBack(at));
            }
            OrderCancelled::TYPE => {
                self.order(envelope.decode::<OrderCancelled>()?.order_id, OrderChange::Cancelled(at));
            }
            OrderShipped::TYPE => {
                self.order(envelope.decode::<OrderShipped>()?.order_id, OrderChange::Shipped(at));
            }
            OrderDelivered::TYPE => {
                self.order(envelope.decode::<OrderDelivered>()?.order_id, OrderChange::Delivered(at));
            }
            PaymentRefunded::TYPE => {
                let event: PaymentRefunded = envelope.decode()?;
                if let Some(amount) = event.amount {
                    let refund = Refund { at, amount };
                    let source = event.payment_id.map(|id| id.uuid()).unwrap_or_default();
                    self.order(event.order_id, OrderChange::Refunded { source, version, refund });
                }
            }
            RefundReturned::TYPE => {
                let event: RefundReturned = envelope.decode()?;
                let amount = Money::zero(event.amount.currency()).minus(event.amount);
                let refund = Refund { at, amount: amount.map_err(|error| unusable(envelope, error))? };
                self.order(event.order_id, OrderChange::Refunded { source: event.payment_id.uuid(), version, refund });
            }
            OrderItemsRefunded::TYPE => {
                let OrderItemsRefunded { order_id, refund_id, lines, reversed } = envelope.decode()?;
                let units = lines.iter().map(|line| (line.product_id, line.quantity)).collect();
                let (amounts, nths) = lines.iter().map(|line| (line.gross, line.nth.unwrap_or(0))).unzip();
                let refund = ItemRefund { units, amounts, nths, at, reversed };
                self.order(order_id, OrderChange::ItemsRefunded { id: refund_id.uuid(), refund });
            }
            PaymentRequested::TYPE => {
                let PaymentRequested { order_id, gift_cards_sold, .. } = envelope.decode()?;
                if !gift_cards_sold.is_empty() {
                    self.order(order_id, OrderChange::SellsGiftCards(gift_cards_sold));
                }
            }
            OrderEdited::TYPE => {
                let event: OrderEdited = envelope.decode()?;
                // A repeated event adds nothing.
                if !event.lines.is_empty() || !event.added.is_zero() {
                    let exchanged = event.refund_id.filter(|_| !event.lines.is_empty());
                    let added = Sale { at, total: event.added, lines: event.lines };
                    self.order(event.order_id, OrderChange::Edited { id: event.edit_id.uuid(), added });
                    if let Some(refund) = exchanged {
                        self.order(
                            event.order_id,
                            OrderChange::Exchanged { edit: event.edit_id.uuid(), refund: refund.uuid() },
                        );
                    }
                }
            }
            ItemRefundRequested::TYPE => {
                if let ItemRefundRequested { order_id, refund_id, amount, order_total: Some(_), .. } =
                    envelope.decode()?
                {
                    self.order(order_id, OrderChange::RefundRequested { id: refund_id.uuid(), amount });
                }
            }
            BalanceChanged::TYPE => {
                let BalanceChanged { order_id, offset, .. } = envelope.decode()?;
                if !offset.is_zero() {
                    let (source, refund) = (envelope.event_id.uuid(), Refund { at, amount: offset });
                    self.order(order_id, OrderChange::Refunded { source, version, refund });
                }
            }
            _ => archive_only(envelope)?,
        }
        Ok(())
    }
}

/// Validates an event that affects no report. Rejects unknown event types.
fn archive_only(envelope: &Envelope) -> Result<(), DecodeError> {
    match envelope.event_type.as_str() {
        ProductCreated::TYPE => envelope.decode::<ProductCreated>().map(drop),
        ProductUpdated::TYPE => envelope.decode::<ProductUpdated>().map(drop),
        StockReservationFailed::TYPE => envelope.decode::<StockReservationFailed>().map(drop),
        StockReleased::TYPE => envelope.decode::<StockReleased>().map(drop),
        OrderPlaced::TYPE => envelope.decode::<OrderPlaced>().map(drop),
        OrderUpdated::TYPE => envelope.decode::<OrderUpdated>().map(drop),
        OrderDeleted::TYPE => envelope.decode::<OrderDeleted>().map(drop),
        PaymentDelayed::TYPE => envelope.decode::<PaymentDelayed>().map(drop),
        ReservationExtensionRequested::TYPE => envelope.decode::<ReservationExtensionRequested>().map(drop),
        GiftCardIssued::TYPE => envelope.decode::<GiftCardIssued>().map(drop),
        RefundRequested::TYPE => envelope.decode::<RefundRequested>().map(drop),
        ReleaseRequested::TYPE => envelope.decode::<ReleaseRequested>().map(drop),
        ReopenRequested::TYPE => envelope.decode::<ReopenRequested>().map(drop),
        DiscountReleaseRequested::TYPE => envelope.decode::<DiscountReleaseRequested>().map(drop),
        RestockRequested::TYPE => envelope.decode::<RestockRequested>().map(drop),
        StockRestocked::TYPE => envelope.decode::<StockRestocked>().map(drop),
        unknown => Err(DecodeError::UnknownType(unknown.to_owned())),
    }
}

fn unusable(envelope: &Envelope, error: MoneyError) -> DecodeError {
    let error = serde::de::Error::custom(error);
    DecodeError::Payload { event_type: envelope.event_type.clone(), error }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_discount_release_changes_no_report() {
        let event = DiscountReleaseRequested { order_id: OrderId::new() };
        let envelope = Draft::new(&event, 1, CorrelationId::new(), "orders").envelope;
        assert!(BatchChanges::read(&[envelope]).unwrap().ids().is_empty());
    }
}
