//! Data for other systems.

pub mod app_mutations;
pub mod app_panels;
pub mod apps;
pub mod sync;
pub mod webhook_mutations;
pub mod webhooks;
