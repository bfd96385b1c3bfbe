//! Removal of the samples that the demo page adds.

use service::{Caller, Error};

use crate::CartClient;

/// The demo's sample discounts and shipping methods.
#[service::api(client = CartClient, tag = "discounts")]
pub trait DemoSamplesApi: Send + Sync {
    /// Disables the demo's sample discounts and deletes its sample shipping methods (ADMIN role). Discounts that were
    /// edited, or that the caller created, stay.
    // Can be repeated.
    #[delete("/demo-samples", admin, ignores_key)]
    async fn remove_demo_samples(&self, caller: &Caller) -> Result<(), Error>;
}
