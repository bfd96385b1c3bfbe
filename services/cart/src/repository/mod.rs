//! SQL of the cart service, as functions that take a connection.

pub mod carts;
pub mod checkouts;
pub mod destinations;
pub mod products;

/// Returns every SQL statement of the service with its name.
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
        crate::shop::pages::repository::ALL,
        crate::shop::storefront::repository::ALL,
        crate::pruning::ALL,
        crate::rules::ALL,
        crate::shop::settings::repository::ALL,
        crate::shipping::repository::ALL,
        crate::taxes::repository::ALL,
        crate::shop::translations::repository::ALL,
        translation::repository::ALL,
        crate::vat_ids::repository::ALL,
    ]
    .concat()
}
