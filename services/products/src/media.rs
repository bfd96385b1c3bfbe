//! Images, and the files that buyers download.

pub(crate) mod files;
pub mod image_store;
pub mod images;
pub(crate) mod upload_budget;
