//! Messaging between services: durable queues on RabbitMQ or PostgreSQL, the relay that drains a service's outbox, and
//! the runtime that passes batches to its event handlers.
//!
//! Delivery is at least once. Effects are applied exactly once, because each consumer records the event id in the same
//! transaction as the effect. Ordering is not guaranteed.

mod batch;
mod consumer;
mod dead_letters;
mod delivery;
mod dequeue;
pub mod lifecycle;
mod low_water;
mod poison;
mod postgres;
mod rabbit;
mod relay;
mod session;
mod spans;
pub mod switch;
mod transport;

pub use consumer::{Consumer, Handler, HandlerError};
pub use dead_letters::{DeadLetter, DeadLetterFilter};
pub use poison::Poison;
pub use postgres::{Wakes, declare_queues, migrations};
pub use rabbit::{Brokers, Declares, RabbitConfig, RabbitLogin, Rights, rights};
pub use relay::Relay;
pub use transport::{QueueBacklog, QueueDepth, Tap, Tapped, Transport, TransportError};
