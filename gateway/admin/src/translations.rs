//! Translations. The products service stores those of the catalogue, and the cart service those of the content.

mod file;
pub mod mutations;
pub mod queries;
mod types;
