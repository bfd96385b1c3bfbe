//! SQL of the cart service, as functions that take a connection.

pub mod carts;
pub mod checkouts;

/// Returns every SQL statement of the service with its name, apart from [`content::statements`].
pub fn statements() -> Vec<(&'static str, &'static str)> {
    [
        carts::ALL,
        checkouts::ALL,
        crate::pricing::shipping::zones::repository::ALL,
        crate::catalogue::repository::ALL,
        crate::pricing::discounts::imports::repository::ALL,
        crate::pricing::discounts::redemptions::ALL,
        crate::pricing::discounts::repository::ALL,
        crate::pricing::discounts::wrong_codes::ALL,
        crate::carts::jobs::pruning::ALL,
        crate::pricing::rules::ALL,
        crate::pricing::shipping::methods::repository::ALL,
        crate::pricing::taxes::repository::ALL,
        crate::carts::editing::vat_ids::repository::ALL,
    ]
    .concat()
}
