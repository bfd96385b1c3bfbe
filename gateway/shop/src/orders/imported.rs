//! Orders from the shop's previous software, and the shopper's list of them.

use std::convert::identity;

use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::fault;
use graphql::{Context, Object, Result};
use orders_client::imported::{ImportedApi, ImportedOrder};
use service::Found;

use crate::scope::Scope;

/// The shopper's query of imported orders.
#[derive(Default)]
pub struct OwnImportedQueries;

#[Object]
impl OwnImportedQueries {
    /// The caller's orders from the shop's previous software, newest first: those of their verified email address, and
    /// those that their imported account placed.
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn my_imported_orders(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 20, desc = "Page size, 0 to 100.")] first: Option<i32>,
        #[graphql(desc = "Returns the items after this cursor.")] after: Option<String>,
    ) -> Result<Connection<ImportedOrder>> {
        let (scope, page) = (Scope::of(ctx), PageArguments::new(ctx, first, after).map_err(fault)?);
        // An orders service of the previous release lacks the route.
        let orders =
            scope.clients.orders.own_imported_orders(&scope.caller, page.query()).await.found().map_err(fault)?;
        Ok(orders.map_or_else(|| page.nothing(), |orders| page.connection(orders, identity)))
    }
}
