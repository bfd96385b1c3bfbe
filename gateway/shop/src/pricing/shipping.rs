//! Shipping methods.

use cart_client::shipping::{ShippingApi, ShippingMethod};
use gateway_core::errors::fault;
use graphql::{Context, Object, Result};

use crate::scope::Scope;

/// Shipping method queries.
#[derive(Default)]
pub struct ShippingQueries;

#[Object]
impl ShippingQueries {
    /// The shipping methods of all zones, sorted like `destinations`. Each zone's default comes first. A method that
    /// countries share is listed for each, with the same id.
    #[graphql(complexity = "100 + 20 * child_complexity")]
    async fn shipping_methods(&self, ctx: &Context<'_>) -> Result<Vec<ShippingMethod>> {
        let scope = Scope::of(ctx);
        scope.clients.cart.shipping_methods(&scope.caller).await.map_err(fault)
    }
}
