//! SQL of imports and the export.

pub mod downloads;
pub mod files;
pub mod jobs;
pub mod leases;
pub mod lines;
pub mod shop;
pub mod snapshot;
pub mod writes;

/// Every statement, by name, for the tests that prepare and plan them.
pub fn statements() -> Vec<(&'static str, &'static str)> {
    [downloads::ALL, files::ALL, jobs::ALL, leases::ALL, lines::ALL, shop::ALL, snapshot::ALL, writes::ALL].concat()
}
