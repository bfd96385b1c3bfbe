//! Interface of the analytics service: its operations, their types, and [`AnalyticsClient`].

mod api;
mod types;
pub mod visits;

pub use api::AnalyticsApi;
pub use types::*;

service::client! {
    /// Calls the analytics service, in this process or over HTTP.
    AnalyticsClient, "analytics"
}
