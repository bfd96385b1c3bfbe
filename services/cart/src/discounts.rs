//! Discounts: their codes, their limits and the redemptions that count against them. See ADR 46 in `docs/adr`.

mod ledger;
pub mod model;
pub(crate) mod redemptions;
pub(crate) mod repository;

pub use ledger::{Ledger, Offers};
pub use model::{Customer, Rule, code_key, skipped_error};
pub use repository::load_automatic;
