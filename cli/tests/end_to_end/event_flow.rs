//! Events between the services, and to outside consumers.

mod event_versions;
pub mod messages;
mod published;
mod transport_switch;
