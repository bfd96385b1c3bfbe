//! Abandoned checkouts, and the orders that their reminders recovered.

use std::convert::identity;

use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::fault;
use gateway_shop::scope::Scope;
use graphql::{Context, Object, Result};
use orders_client::OrdersClient;
use orders_client::reminders::{AbandonedCheckout, AbandonedCheckoutSummary, RemindersApi};

/// Reminder queries.
#[derive(Default)]
pub struct ReminderQueries;

#[Object]
impl ReminderQueries {
    /// The abandoned checkouts of the last 30 days, newest first (ORDERS_READ).
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn abandoned_checkouts(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "Page size, 0 to 100; 20 by default.")] first: Option<i32>,
        #[graphql(desc = "The `endCursor` of the previous page.")] after: Option<String>,
    ) -> Result<Connection<AbandonedCheckout>> {
        let scope = Scope::of(ctx);
        OrdersClient::ABANDONED_CHECKOUTS.authorise(&scope.caller).map_err(fault)?;
        let arguments = PageArguments::new(ctx, first, after).map_err(fault)?;
        let page = scope.clients.orders.abandoned_checkouts(&scope.caller, arguments.query()).await;
        Ok(arguments.connection(page.map_err(fault)?, identity))
    }

    /// The reminders and recovered orders of the last 30 days' abandoned checkouts (ORDERS_READ).
    async fn abandoned_checkout_summary(&self, ctx: &Context<'_>) -> Result<AbandonedCheckoutSummary> {
        let scope = Scope::of(ctx);
        scope.clients.orders.abandoned_checkout_summary(&scope.caller).await.map_err(fault)
    }
}
