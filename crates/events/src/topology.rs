//! Messaging topology: the table of publishers and consumers from which every transport declares its exchanges, queues,
//! dead-letter queues and bindings.
//!
//! Each consuming service has its own queue per exchange. With one shared queue per exchange, services would compete
//! for each other's messages.

use std::fmt;

use crate::versions::{OLDER, visit_older};
use crate::*;

/// A topic exchange; one per publishing service.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Exchange {
    /// `products.events`
    Products,
    /// `cart.events`
    Cart,
    /// `orders.events`
    Orders,
    /// `payments.events`
    Payments,
}

impl Exchange {
    /// All exchanges.
    pub const ALL: [Exchange; 4] = [Exchange::Products, Exchange::Cart, Exchange::Orders, Exchange::Payments];

    /// Name on the broker.
    pub fn name(self) -> &'static str {
        match self {
            Exchange::Products => "products.events",
            Exchange::Cart => "cart.events",
            Exchange::Orders => "orders.events",
            Exchange::Payments => "payments.events",
        }
    }

    /// The only service that publishes to this exchange.
    pub fn publisher(self) -> &'static str {
        match self {
            Exchange::Products => "products",
            Exchange::Cart => "cart",
            Exchange::Orders => "orders",
            Exchange::Payments => "payments",
        }
    }
}

impl fmt::Display for Exchange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl std::str::FromStr for Exchange {
    type Err = String;
    fn from_str(name: &str) -> Result<Self, String> {
        Exchange::ALL
            .into_iter()
            .find(|exchange| exchange.name() == name)
            .ok_or_else(|| format!("`{name}` is not an exchange"))
    }
}

/// Routing metadata of one event type.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct EventKind {
    /// Name of the event.
    pub event_type: &'static str,
    /// Version of the payload schema.
    pub version: &'static str,
    /// The exchange that it is published to.
    pub exchange: Exchange,
    /// The routing key that it is published with.
    pub routing_key: &'static str,
}

pub(crate) const fn kind<E: Event>() -> EventKind {
    EventKind { event_type: E::TYPE, version: E::VERSION, exchange: E::EXCHANGE, routing_key: E::ROUTING_KEY }
}

/// Returns every version of every event that this release reads, the older versions first.
pub fn all_versions() -> impl Iterator<Item = &'static EventKind> {
    OLDER.iter().chain(EVENTS)
}

/// Returns the versions of an event type that this release reads, oldest first.
pub fn versions_of(event_type: &str) -> impl Iterator<Item = &'static str> {
    all_versions().filter(move |kind| kind.event_type == event_type).map(|kind| kind.version)
}

/// Visitor over the Rust types of all events; see [`visit_events`].
pub trait EventVisitor {
    /// Called once for each event and version.
    fn visit<E: Event>(&mut self);
}

/// Generates both `EVENTS` and `visit_events` from one list of event types.
macro_rules! events {
    ($($event:ident,)*) => {
        /// Routing metadata of every event type, in its newest version.
        pub const EVENTS: &[EventKind] = &[$(kind::<$event>()),*];

        /// Calls the visitor for every version of every event, in the order of [`all_versions`].
        pub fn visit_events(visitor: &mut impl EventVisitor) {
            visit_older(visitor);
            $(visitor.visit::<$event>();)*
        }
    };
}

events! {
    ProductCreated,
    ProductUpdated,
    StockReserved,
    StockReservationFailed,
    StockReleased,
    StockRestocked,
    ItemAddedToCart,
    CartChanged,
    CartCheckoutInitiated,
    CartCleared,
    CartReopened,
    OrderPlaced,
    PaymentRequested,
    OrderConfirmed,
    OrderFailed,
    OrderRolledBack,
    OrderCancelled,
    RefundRequested,
    ReleaseRequested,
    ReopenRequested,
    DiscountReleaseRequested,
    ItemRefundRequested,
    OrderItemsRefunded,
    RestockRequested,
    OrderUpdated,
    OrderShipped,
    OrderDelivered,
    OrderDeleted,
    OrderMarkedAsTest,
    OrderEdited,
    ReservationExtensionRequested,
    PaymentProcessed,
    PaymentFailed,
    PaymentRefunded,
    RefundReturned,
    PaymentDelayed,
    BalanceChanged,
    GiftCardIssued,
}

/// A durable queue: one service's subscription to one exchange.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Queue {
    /// The service that reads it.
    pub service: &'static str,
    /// The exchange it is bound to.
    pub exchange: Exchange,
    /// The routing keys it handles.
    pub routing_keys: &'static [&'static str],
}

impl Queue {
    /// Returns whether this queue receives the event.
    pub fn receives(&self, event: &EventKind) -> bool {
        self.is_bound(event.exchange.name(), event.routing_key)
    }

    /// Returns whether this queue is bound to the exchange with a pattern that matches the routing key.
    pub fn is_bound(&self, exchange: &str, routing_key: &str) -> bool {
        self.exchange.name() == exchange && self.routing_keys.iter().any(|pattern| matches(pattern, routing_key))
    }

    /// Returns whether no caller waits for this queue's messages with this routing key. In a busy shop they wait
    /// briefly, to share a transaction with later ones.
    pub fn defers(&self, routing_key: &str) -> bool {
        DEFERRED.contains(&(self.service, routing_key))
    }

    /// Name of the queue, e.g. `orders.products.events.queue`.
    pub fn name(&self) -> String {
        format!("{}.{}.queue", self.service, self.exchange)
    }

    /// Dead-letter exchange, e.g. `orders.products.events.dlx`.
    pub fn dead_letter_exchange(&self) -> String {
        format!("{}.{}.dlx", self.service, self.exchange)
    }

    /// Dead-letter queue, e.g. `orders.products.events.dlq`.
    pub fn dead_letter_queue(&self) -> String {
        format!("{}.{}.dlq", self.service, self.exchange)
    }
}

const fn queue(service: &'static str, exchange: Exchange, routing_keys: &'static [&'static str]) -> Queue {
    Queue { service, exchange, routing_keys }
}

/// Every durable queue of the shop. The first process to start declares them all, so an event is kept even if its
/// consumer has never run.
pub const QUEUES: &[Queue] = &[
    queue("orders", Exchange::Cart, &[CartCheckoutInitiated::ROUTING_KEY, CartReopened::ROUTING_KEY]),
    queue(
        "orders",
        Exchange::Products,
        &[
            StockReserved::ROUTING_KEY,
            StockReservationFailed::ROUTING_KEY,
            StockReleased::ROUTING_KEY,
            StockRestocked::ROUTING_KEY,
        ],
    ),
    queue(
        "orders",
        Exchange::Payments,
        &[
            PaymentProcessed::ROUTING_KEY,
            PaymentFailed::ROUTING_KEY,
            PaymentRefunded::ROUTING_KEY,
            RefundReturned::ROUTING_KEY,
            PaymentDelayed::ROUTING_KEY,
            BalanceChanged::ROUTING_KEY,
            GiftCardIssued::ROUTING_KEY,
        ],
    ),
    queue(
        "products",
        Exchange::Orders,
        &[
            OrderPlaced::ROUTING_KEY,
            OrderConfirmed::ROUTING_KEY,
            ReleaseRequested::ROUTING_KEY,
            RestockRequested::ROUTING_KEY,
            ReservationExtensionRequested::ROUTING_KEY,
            OrderDeleted::ROUTING_KEY,
        ],
    ),
    queue(
        "payments",
        Exchange::Orders,
        &[
            PaymentRequested::ROUTING_KEY,
            RefundRequested::ROUTING_KEY,
            ItemRefundRequested::ROUTING_KEY,
            OrderEdited::ROUTING_KEY,
        ],
    ),
    queue(
        "cart",
        Exchange::Products,
        &[
            ProductCreated::ROUTING_KEY,
            ProductUpdated::ROUTING_KEY,
            StockReserved::ROUTING_KEY,
            StockReleased::ROUTING_KEY,
        ],
    ),
    queue(
        "cart",
        Exchange::Orders,
        &[OrderConfirmed::ROUTING_KEY, ReopenRequested::ROUTING_KEY, DiscountReleaseRequested::ROUTING_KEY],
    ),
    queue("analytics", Exchange::Products, &["product.*"]),
    queue("analytics", Exchange::Cart, &["cart.*"]),
    queue("analytics", Exchange::Orders, &["order.*"]),
    queue("analytics", Exchange::Payments, &["payment.*"]),
];

/// Consumers and routing keys of the messages that only record what has already been decided.
const DEFERRED: [(&str, &str); 4] = [
    ("products", OrderConfirmed::ROUTING_KEY),
    ("products", OrderDeleted::ROUTING_KEY),
    ("cart", StockReserved::ROUTING_KEY),
    ("cart", OrderConfirmed::ROUTING_KEY),
];

/// Returns whether a binding pattern matches a routing key. `*` matches exactly one word.
fn matches(pattern: &str, routing_key: &str) -> bool {
    let (mut wanted, mut given) = (pattern.split('.'), routing_key.split('.'));
    loop {
        match (wanted.next(), given.next()) {
            (None, None) => return true,
            (Some(want), Some(word)) if want == "*" || want == word => {}
            _ => return false,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_event_has_a_durable_consumer() {
        for event in EVENTS {
            let consumed = QUEUES.iter().any(|queue| queue.receives(event));
            assert!(consumed, "{} would be unroutable", event.event_type);
        }
    }

    #[test]
    fn every_binding_has_a_publisher() {
        for queue in QUEUES {
            for key in queue.routing_keys {
                let published =
                    EVENTS.iter().any(|event| event.exchange == queue.exchange && matches(key, event.routing_key));
                assert!(published, "{} waits for {key}, which no service publishes", queue.name());
            }
        }
    }

    #[test]
    fn an_older_version_is_routed_like_the_newest() {
        for older in OLDER {
            let newest = EVENTS.iter().find(|event| event.event_type == older.event_type).expect("a newest version");
            assert_ne!(older.version, newest.version);
            assert_eq!(EventKind { version: newest.version, ..*older }, *newest);
        }
    }

    #[test]
    fn types_and_keys_are_unique() {
        for (index, event) in EVENTS.iter().enumerate() {
            for other in &EVENTS[index + 1..] {
                assert_ne!(event.event_type, other.event_type);
                assert_ne!((event.exchange, event.routing_key), (other.exchange, other.routing_key));
            }
        }
    }
}
