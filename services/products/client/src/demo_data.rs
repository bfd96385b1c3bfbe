//! Removal of the demo catalogue.

use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::ProductsClient;

/// The demo's products that nobody has edited. Stock changes do not count as edits.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DemoData {
    /// Number of their variants.
    pub variants: i32,
}

/// The demo catalogue.
#[service::api(client = ProductsClient, tag = "products")]
pub trait DemoDataApi: Send + Sync {
    /// Counts the variants of the demo products that nobody has edited ({access}).
    #[get("/demo-data", staff(SettingsRead))]
    async fn demo_data(&self, caller: &Caller) -> Result<DemoData, Error>;

    /// Deletes the demo products that nobody has edited, and the unedited demo categories that are then empty (ADMIN role).
    // Can be repeated.
    #[delete("/demo-data", admin, ignores_key)]
    async fn remove_demo_data(&self, caller: &Caller) -> Result<DemoData, Error>;
}
