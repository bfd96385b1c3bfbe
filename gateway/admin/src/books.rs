//! Invoices and reports.

pub mod invoices;
pub mod margins;
pub mod reports;
pub mod summary;
pub mod tax_report;
