//! The books, the tax report and invoices, and the reconciliation of orders with their payments.

pub mod books;
pub mod invoices;
pub(crate) mod pruning;
pub(crate) mod reconciliation;
pub mod tax_report;
