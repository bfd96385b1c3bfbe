//! SQL of imports and the export.

pub mod downloads;
pub mod files;
pub mod history;
pub mod jobs;
pub mod leases;
pub mod lines;
pub mod moves;
pub mod redirects;
pub mod shop;
pub mod snapshot;
pub mod writes;

/// Every statement, by name, for the tests that prepare and plan them.
pub fn statements() -> Vec<(&'static str, &'static str)> {
    [
        downloads::ALL,
        files::ALL,
        history::ALL,
        jobs::ALL,
        leases::ALL,
        lines::ALL,
        moves::ALL,
        redirects::ALL,
        shop::ALL,
        snapshot::ALL,
        writes::ALL,
        super::woocommerce::repository::ALL,
    ]
    .concat()
}
