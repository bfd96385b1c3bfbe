//! Data for other systems.

pub mod metadata;
pub mod metadata_mutations;
