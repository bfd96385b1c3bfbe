//! The state of an order after its sale, which parcels, refunds and returns share. See ADR 47 in `docs/adr`.
//!
//! A feature locks the order with [`Sale::lock`], changes the [`Sale`] in memory, and writes it with [`Sale::save`]. After
//! an error the `Sale` may be half changed, and must be dropped.

mod downloads;
mod edit;
mod ledger;
mod model;
pub(crate) mod repository;
mod sync;
#[cfg(test)]
mod tests;

pub use edit::{AddedLine, Addition, Removal};
pub use ledger::{Refund, RefundKind, RefundOptions, RefundPart};
pub use model::{Line, Sale};
pub use sync::PaymentView;
