//! SQL of imports and the export.

pub mod downloads;
pub mod fetched;
pub mod files;
pub mod history;
pub mod jobs;
pub mod leases;
pub mod lines;
pub mod moves;
pub mod redirects;
pub mod reviews;
pub mod sales;
pub mod shop;
pub mod snapshot;
pub mod sources;
pub mod writes;

/// Every statement, by name, for the tests that prepare and plan them.
pub fn statements() -> Vec<(&'static str, &'static str)> {
    [
        downloads::ALL,
        fetched::ALL,
        files::ALL,
        history::ALL,
        jobs::ALL,
        leases::ALL,
        lines::ALL,
        moves::ALL,
        redirects::ALL,
        reviews::ALL,
        sales::ALL,
        shop::ALL,
        snapshot::ALL,
        sources::ALL,
        writes::ALL,
        super::proof::repository::ALL,
        super::remembered::ALL,
        super::content::repository::ALL,
        super::woocommerce::repository::ALL,
    ]
    .concat()
}
