//! The shop's own data: its settings and content pages. They are stored in the cart service's schema.

pub(crate) mod pages;
pub mod settings;
