//! The books, the tax report and invoices, and the reconciliation of orders with their payments.

pub(crate) mod books;
pub mod breakdown;
pub mod distance_sales;
pub mod invoices;
pub mod margins;
pub(crate) mod pruning;
pub(crate) mod reconciliation;
pub(crate) mod tax_report;
pub(crate) mod test_orders;
