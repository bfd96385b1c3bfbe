//! The query for the shop settings.

use async_graphql::{Context, Object};

use crate::scope::Scope;
use crate::settings::types::ShopType;

/// Shop settings queries.
#[derive(Default)]
pub struct ShopQueries;

#[Object]
impl ShopQueries {
    /// The shop's settings. With several gateways, a change can take a second to appear.
    async fn shop(&self, ctx: &Context<'_>) -> ShopType {
        ShopType(Scope::of(ctx).shop())
    }
}
