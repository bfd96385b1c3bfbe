//! The contents of bundles.

use gateway_core::errors::or_null;
use graphql::{ComplexObject, Context, SimpleObject};

use crate::catalogue::types::Product;
use crate::scope::Scope;

/// A variant in a bundle. In an order, it has the name and SKU under which it was sold.
#[derive(Debug, Clone, SimpleObject)]
#[graphql(complex)]
pub struct BundleComponent(#[graphql(flatten)] domain::BundleComponent);

impl From<domain::BundleComponent> for BundleComponent {
    fn from(component: domain::BundleComponent) -> Self {
        Self(component)
    }
}

#[ComplexObject]
impl BundleComponent {
    /// The variant as it is now; null if it is deleted. Drafts need CATALOGUE_READ.
    async fn product(&self, ctx: &Context<'_>) -> Option<Product> {
        let scope = Scope::of_catalogue(ctx);
        or_null(ctx, scope.loaders.product(&scope.caller, self.0.product_id).await).flatten()
    }
}
