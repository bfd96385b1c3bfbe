//! Bundles: variants whose stock is that of their components.

use domain::ProductId;
use garde::Validate;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::{Product, ProductsClient};

/// The most units of one variant in a bundle.
pub const MAX_COMPONENT_UNITS: i32 = 999;

/// The contents of a bundle.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct SetBundle {
    /// Up to 30 variants, in the order in which they are shown. A repeated variant adds up, to at most 999 units. Without any, the bundle
    /// becomes an ordinary variant with no stock.
    #[garde(length(max = 30), dive)]
    pub components: Vec<NewComponent>,
}

/// A variant to put in a bundle. It cannot be a bundle, a download or a gift card.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct NewComponent {
    /// The variant's id.
    pub product_id: ProductId,
    /// The number of units in one bundle.
    #[garde(range(min = 1, max = MAX_COMPONENT_UNITS))]
    pub quantity: i32,
}

/// Manages bundles.
#[service::api(client = ProductsClient, tag = "products")]
pub trait BundlesApi: Send + Sync {
    /// Sets the contents of a bundle ({access}). A variant that becomes a bundle loses its own stock, which the history
    /// records. Earlier orders keep the contents that they bought.
    #[put("/products/{id}/bundle", staff(CatalogueWrite), errors(409 = "`product_in_bundle`"))]
    async fn set_bundle(&self, caller: &Caller, id: ProductId, input: SetBundle) -> Result<Product, Error>;
}
