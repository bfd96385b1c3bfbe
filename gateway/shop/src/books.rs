//! Invoices and reports.

pub mod invoices;
