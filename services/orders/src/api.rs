//! Operations on an order or a customer as a whole. They may use every group, and no group uses them.

mod batch;
pub mod changes;
mod customers;
mod erasure;
mod handlers;
pub mod history;
mod links;
pub mod notes;
