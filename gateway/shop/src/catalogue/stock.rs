//! The stock of a variant and its history, which staff read through `Product`.

use domain::OrderId;
use gateway_core::errors::or_null;
use graphql::{ComplexObject, Context, ID, SimpleObject};
use products_client::stockroom;
use service::Permission;

use crate::orders::order::Order;
use crate::scope::Scope;

/// The stock of a variant. Over the locations that sell online, on hand = available + committed.
#[derive(Debug, Clone, SimpleObject)]
#[graphql(complex)]
pub struct Stock(#[graphql(flatten)] pub stockroom::Stock);

#[ComplexObject]
impl Stock {
    /// The stock at each location, the default one first. Empty for a bundle.
    fn levels(
        &self,
        #[graphql(desc = "Returns only this location, or nothing if it is unknown.")] location_id: Option<ID>,
    ) -> Vec<stockroom::StockLevel> {
        let wanted = location_id.map(|id| id.parse().ok());
        self.0.levels.iter().filter(|level| wanted.is_none_or(|id| id == Some(level.location_id))).copied().collect()
    }

    /// The orders that lack units while the available stock is negative. Older orders are served first. At most 20.
    fn short_orders(&self) -> Vec<ShortOrder> {
        self.0.short_orders.iter().copied().map(ShortOrder).collect()
    }
}

/// An order that lacks units of a variant.
#[derive(SimpleObject)]
#[graphql(complex)]
pub struct ShortOrder(#[graphql(flatten)] stockroom::ShortOrder);

#[ComplexObject]
impl ShortOrder {
    /// The order; null without ORDERS_READ.
    async fn order(&self, ctx: &Context<'_>) -> Option<Order> {
        readable_order(ctx, self.0.order_id).await
    }
}

/// A change of the stock on hand.
#[derive(Debug, Clone, SimpleObject)]
#[graphql(complex)]
pub struct StockMovement(#[graphql(flatten)] pub stockroom::StockMovement);

#[ComplexObject]
impl StockMovement {
    /// The order that caused it; null if none did, if it has been deleted, or without ORDERS_READ.
    async fn order(&self, ctx: &Context<'_>) -> Option<Order> {
        readable_order(ctx, self.0.order_id?).await
    }
}

/// A missing permission is no error, so that all staff can use the same query for the stock.
async fn readable_order(ctx: &Context<'_>, id: OrderId) -> Option<Order> {
    let scope = Scope::of(ctx);
    if !scope.caller.can(Permission::OrdersRead) {
        return None;
    }
    or_null(ctx, scope.loaders.order(&scope.caller, id).await).flatten()
}
