//! The services of the checkout model and the messages between them.

use events::topology::{EVENTS, QUEUES};
use events::{
    CartCheckoutInitiated, CartReopened, DiscountReleaseRequested, Event, OrderConfirmed, OrderPlaced, PaymentDelayed,
    PaymentFailed, PaymentProcessed, PaymentRefunded, PaymentRequested, RefundRequested, ReleaseRequested,
    ReopenRequested, ReservationExtensionRequested, StockReleased, StockReservationFailed, StockReserved,
};

/// A service that takes part in a checkout.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Service {
    /// Locks carts for checkout and reopens them.
    Cart,
    /// Runs the sagas.
    Orders,
    /// Reserves stock and commits reservations.
    Products,
    /// Charges and refunds payments.
    Payments,
}

impl Service {
    /// All modelled services.
    pub const ALL: [Service; 4] = [Service::Cart, Service::Orders, Service::Products, Service::Payments];

    /// Returns the service's name in the messaging topology.
    pub fn name(self) -> &'static str {
        match self {
            Service::Cart => "cart",
            Service::Orders => "orders",
            Service::Products => "products",
            Service::Payments => "payments",
        }
    }
}

/// The type of a message. Events that no modelled service consumes are omitted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
#[expect(missing_docs, reason = "named as the events are")]
pub enum Kind {
    CheckoutInitiated,
    OrderPlaced,
    PaymentRequested,
    OrderConfirmed,
    RefundRequested,
    ReleaseRequested,
    ReopenRequested,
    DiscountReleaseRequested,
    StockReserved,
    StockRefused,
    StockReleased,
    PaymentProcessed,
    PaymentFailed,
    PaymentDelayed,
    ExtensionRequested,
    /// `PaymentRefunded` for the full amount.
    Refunded,
    /// `PaymentRefunded` for part of the amount.
    PartlyRefunded,
    CartReopened,
    /// A poison message, which no consumer can parse.
    Poison,
}

impl Kind {
    /// Returns the event type's name; `None` for a poison message.
    pub fn event_type(self) -> Option<&'static str> {
        Some(match self {
            Kind::CheckoutInitiated => CartCheckoutInitiated::TYPE,
            Kind::OrderPlaced => OrderPlaced::TYPE,
            Kind::PaymentRequested => PaymentRequested::TYPE,
            Kind::OrderConfirmed => OrderConfirmed::TYPE,
            Kind::RefundRequested => RefundRequested::TYPE,
            Kind::ReleaseRequested => ReleaseRequested::TYPE,
            Kind::ReopenRequested => ReopenRequested::TYPE,
            Kind::DiscountReleaseRequested => DiscountReleaseRequested::TYPE,
            Kind::StockReserved => StockReserved::TYPE,
            Kind::StockRefused => StockReservationFailed::TYPE,
            Kind::StockReleased => StockReleased::TYPE,
            Kind::PaymentProcessed => PaymentProcessed::TYPE,
            Kind::PaymentFailed => PaymentFailed::TYPE,
            Kind::PaymentDelayed => PaymentDelayed::TYPE,
            Kind::ExtensionRequested => ReservationExtensionRequested::TYPE,
            Kind::Refunded | Kind::PartlyRefunded => PaymentRefunded::TYPE,
            Kind::CartReopened => CartReopened::TYPE,
            Kind::Poison => return None,
        })
    }

    /// Returns the services that consume this kind. Hard-coded because it is called millions of times; a test compares
    /// it with [`consumers_by_topology`].
    pub fn consumers(self) -> &'static [Service] {
        match self {
            Kind::CheckoutInitiated
            | Kind::StockRefused
            | Kind::PaymentProcessed
            | Kind::PaymentFailed
            | Kind::PaymentDelayed
            | Kind::Refunded
            | Kind::PartlyRefunded
            | Kind::CartReopened => &[Service::Orders],
            // The cart's read model of stock reservations affects no decision, and is omitted.
            Kind::StockReserved | Kind::StockReleased => &[Service::Orders],
            Kind::OrderPlaced | Kind::ReleaseRequested | Kind::ExtensionRequested => &[Service::Products],
            Kind::PaymentRequested | Kind::RefundRequested => &[Service::Payments],
            Kind::OrderConfirmed => &[Service::Cart, Service::Products],
            Kind::ReopenRequested | Kind::DiscountReleaseRequested => &[Service::Cart],
            Kind::Poison => &[],
        }
    }
}

/// Returns the services that consume an event according to the production queue topology.
pub fn consumers_by_topology(kind: Kind) -> Vec<Service> {
    let Some(event) = EVENTS.iter().find(|event| Some(event.event_type) == kind.event_type()) else {
        return Vec::new();
    };
    let hears = |service: &Service| {
        QUEUES.iter().any(|queue| {
            queue.service == service.name()
                && queue.exchange == event.exchange
                && queue.routing_keys.contains(&event.routing_key)
        })
    };
    Service::ALL.into_iter().filter(hears).collect()
}

/// A message. Equal values are duplicates with the same event id.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Message {
    /// The number of the order that the message is about.
    pub order: u8,
    /// The message's type.
    pub kind: Kind,
    /// Sequence number among the order's messages of this kind. A repeated request is a new event.
    pub nth: u8,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn consumers_match_the_topology() {
        for kind in [
            Kind::CheckoutInitiated,
            Kind::OrderPlaced,
            Kind::PaymentRequested,
            Kind::OrderConfirmed,
            Kind::RefundRequested,
            Kind::ReleaseRequested,
            Kind::ReopenRequested,
            Kind::DiscountReleaseRequested,
            Kind::StockReserved,
            Kind::StockRefused,
            Kind::StockReleased,
            Kind::PaymentProcessed,
            Kind::PaymentFailed,
            Kind::Refunded,
            Kind::PartlyRefunded,
            Kind::CartReopened,
        ] {
            let mirrors_holds = matches!(kind, Kind::StockReserved | Kind::StockReleased);
            let expected: Vec<Service> = consumers_by_topology(kind)
                .into_iter()
                .filter(|service| !(mirrors_holds && *service == Service::Cart))
                .collect();
            assert_eq!(kind.consumers(), expected, "{kind:?}");
        }
    }
}
