//! The shop's own data: its settings, content pages, menus and sections. They are stored in the cart service's schema.

pub(crate) mod pages;
pub mod settings;
pub(crate) mod storefront;
pub(crate) mod translations;
