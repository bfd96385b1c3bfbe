//! Data for other systems.

pub mod app_panels;
pub mod metadata;
pub mod metadata_mutations;
