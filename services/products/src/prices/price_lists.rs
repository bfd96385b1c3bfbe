//! Price lists. [`resolve::price`] decides every price of the catalogue, carts and stock reservations. See ADR 61.

mod book;
mod file;
mod handlers;
mod history;
pub mod imported;
mod reads;
mod regular;
mod repository;
mod resolve;
mod rounding;
mod terms;
#[cfg(test)]
mod tests;

pub(crate) use book::Selection;
pub(crate) use reads::{Prices, resolve_many};
pub(crate) use resolve::Resolved;

/// Returns the statements of price lists and customer groups.
pub(crate) fn statements() -> Vec<(&'static str, &'static str)> {
    [
        repository::facts::ALL,
        repository::lists::ALL,
        repository::prices::ALL,
        crate::prices::customer_groups::repository::ALL,
    ]
    .concat()
}
