//! Discounts: their codes, their limits and the redemptions that count against them. See ADR 46 in `docs/adr`.

mod currencies;
mod handlers;
pub(crate) mod imports;
mod ledger;
pub mod model;
pub(crate) mod repository;
pub(crate) mod staff_orders;
mod terms;
pub(crate) mod wrong_codes;

pub(crate) use currencies::in_currency;
use database::Database;
pub use ledger::{Ledger, Offers};
pub use model::{Customer, Rule, checked_code, code_key, skipped_error};
pub use repository::load_automatic;
use shop_settings::CurrentShop;

use crate::catalogue::Catalogue;

/// Implements the operations on discounts.
pub struct Discounts {
    pub(super) database: Database,
    pub(super) catalogue: Catalogue,
    pub(super) shop: CurrentShop,
}
