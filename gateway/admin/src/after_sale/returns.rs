//! Queries about returns.

use std::convert::identity;

use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::fault;
use gateway_shop::scope::Scope;
use graphql::{Context, Object, Result};
use orders_client::OrdersClient;
use orders_client::returns::{Return, ReturnFilter, ReturnStatus, ReturnsApi};

/// Return queries.
#[derive(Default)]
pub struct ReturnQueries;

#[Object]
impl ReturnQueries {
    /// The returns of all orders, newest first (ORDERS_READ).
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn returns(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "Only returns with this status.")] status: Option<ReturnStatus>,
        #[graphql(desc = "Page size, 0 to 100; 20 by default.")] first: Option<i32>,
        #[graphql(desc = "The `endCursor` of the previous page.")] after: Option<String>,
    ) -> Result<Connection<Return>> {
        let scope = Scope::of(ctx);
        OrdersClient::RETURNS.authorise(&scope.caller).map_err(fault)?;
        let arguments = PageArguments::new(ctx, first, after).map_err(fault)?;
        let filter = ReturnFilter { status };
        let page = scope.clients.orders.returns(&scope.caller, filter, arguments.query()).await;
        Ok(arguments.connection(page.map_err(fault)?, identity))
    }

    /// The number of returns that are REQUESTED, APPROVED or RECEIVED (ORDERS_READ).
    async fn open_return_count(&self, ctx: &Context<'_>) -> Result<i32> {
        let scope = Scope::of(ctx);
        Ok(scope.clients.orders.open_returns(&scope.caller).await.map_err(fault)?.count)
    }
}
