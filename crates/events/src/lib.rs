//! Every event, its envelope, and the queues that consume them.
//!
//! There is one file per publishing service, and no I/O. To add an event, define its struct in its publisher's file,
//! implement [`Event`] with the `event!` macro, and list its consumers in [`topology`]. Older versions of events are in
//! `versions.rs`.

mod cart;
mod envelope;
mod orders;
mod payments;
mod products;
pub mod topology;
mod versions;

pub use cart::*;
pub use envelope::{DecodeError, Draft, Envelope, Event};
pub use orders::*;
pub use payments::*;
pub use products::*;
pub use versions::ProductCreatedV1;
