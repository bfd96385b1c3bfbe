//! SQL of the cart service, as functions that take a connection.

pub mod carts;
pub mod checkouts;
pub mod destinations;
pub mod products;

/// Returns every SQL statement of the service with its name, apart from [`content::statements`].
pub fn statements() -> Vec<(&'static str, &'static str)> {
    [
        carts::ALL,
        checkouts::ALL,
        destinations::ALL,
        products::ALL,
        crate::discounts::imports::repository::ALL,
        crate::discounts::redemptions::ALL,
        crate::discounts::repository::ALL,
        crate::discounts::wrong_codes::ALL,
        crate::pruning::ALL,
        crate::rules::ALL,
        crate::shipping::repository::ALL,
        crate::taxes::repository::ALL,
        crate::vat_ids::repository::ALL,
    ]
    .concat()
}
