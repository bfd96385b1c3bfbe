//! Staff queries of the orders from the shop's previous software.

use std::convert::identity;

use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::{fault, found};
use gateway_core::scalars::id_of;
use gateway_shop::scope::Scope;
use graphql::{Context, Date, ID, Object, Result};
use orders_client::imported::{ImportedApi, ImportedOrder, ImportedOrderFilter, ImportedPeriod, ImportedReport};
use service::Found;

/// Queries of imported orders.
#[derive(Default)]
pub struct ImportedOrderQueries;

#[Object]
impl ImportedOrderQueries {
    /// The orders from the shop's previous software, newest first (ORDERS_READ). A search by email address also needs
    /// CUSTOMERS_READ.
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn imported_orders(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 20, desc = "Page size, 0 to 100.")] first: Option<i32>,
        #[graphql(desc = "Returns the items after this cursor.")] after: Option<String>,
        #[graphql(
            desc = "An order number, email address, phone number or SKU, or the starts of words in the addresses and \
                    product names. At most 254 characters."
        )]
        q: Option<String>,
        #[graphql(desc = "Only the orders of this customer record.")] customer_id: Option<ID>,
    ) -> Result<Connection<ImportedOrder>> {
        let (scope, page) = (Scope::of(ctx), PageArguments::new(ctx, first, after).map_err(fault)?);
        let customer_id = customer_id.map(|id| id_of(&id, "customerId")).transpose().map_err(fault)?;
        let filter = ImportedOrderFilter { q, customer_id };
        // An orders service of the previous release lacks the route.
        let orders =
            scope.clients.orders.imported_orders(&scope.caller, filter, page.query()).await.found().map_err(fault)?;
        Ok(orders.map_or_else(|| page.nothing(), |orders| page.connection(orders, identity)))
    }

    /// An imported order; null if there is none (ORDERS_READ).
    async fn imported_order(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "Its id in Prost.")] id: ID,
    ) -> Option<ImportedOrder> {
        let scope = Scope::of(ctx);
        found(ctx, scope.clients.orders.imported_order(&scope.caller, id.parse().ok()?).await)
    }

    /// The sums of the imported orders, which no other report includes (REPORTS_READ).
    #[graphql(complexity = "1000 + child_complexity")]
    async fn imported_order_report(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The first day, in the shop's time zone. Default: no limit.")] from: Option<Date>,
        #[graphql(desc = "The last day, inclusive. Default: no limit.")] to: Option<Date>,
    ) -> Result<ImportedReport> {
        let scope = Scope::of(ctx);
        let period = ImportedPeriod { from, to };
        scope.clients.orders.imported_report(&scope.caller, period).await.map_err(fault)
    }
}
