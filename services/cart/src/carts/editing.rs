//! Changes to a cart, and the locking and saving that they share.

pub(crate) mod additions;
pub(crate) mod codes;
mod markets;
mod metadata;
pub(crate) mod new_carts;
pub(crate) mod vat_ids;
