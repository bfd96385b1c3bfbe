//! Products with their variants, categories, translations and redirects.

pub(crate) mod categories;
pub(crate) mod demo_data;
mod duplicate;
pub(crate) mod editor;
mod groups;
pub(crate) mod handlers;
mod headings;
pub mod model;
pub(crate) mod redirects;
pub(crate) mod repository;
pub(crate) mod seed;
pub(crate) mod sync;
pub(crate) mod translations;
pub(crate) mod view;
