//! Operations on an order as a whole. They may use every group, and no group uses them.

mod batch;
pub(crate) mod changes;
pub(crate) mod handlers;
pub(crate) mod history;
pub mod notes;
