//! Abandoned checkouts, and the orders that their reminders recovered.

use events::Money;
use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::fault;
use gateway_shop::scope::Scope;
use graphql::{Context, DateTime, ID, Object, Result, SimpleObject};
use orders_client::OrdersClient;
use orders_client::reminders::{ReminderStatus, RemindersApi};

/// A checkout whose shopper agreed to a reminder, and did not order before it.
#[derive(Clone, SimpleObject)]
pub struct AbandonedCheckout {
    /// The reminder's id.
    id: ID,
    /// The address, which is not verified.
    email: String,
    /// When the shopper agreed.
    created_at: DateTime,
    /// The cart's lines, such as "2 × Mug".
    items: Vec<String>,
    /// Sum of the lines.
    total: Money,
    /// The reminder's state.
    status: ReminderStatus,
    /// The first confirmed order from this cart or address within 7 days of the reminder.
    order_id: Option<ID>,
    /// That order's total.
    order_total: Option<Money>,
}

/// The results of the reminders of abandoned checkouts.
#[derive(SimpleObject)]
pub struct AbandonedCheckoutSummary {
    /// Number of reminders sent.
    sent: i32,
    /// Number of orders that followed them.
    recovered: i32,
    /// Those orders' totals, one per currency.
    recovered_totals: Vec<Money>,
}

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
        Ok(arguments.connection(page.map_err(fault)?, |it| AbandonedCheckout {
            id: it.id.to_string().into(),
            email: it.email,
            created_at: it.created_at,
            items: it.items,
            total: it.total,
            status: it.status,
            order_id: it.order_id.map(|id| id.to_string().into()),
            order_total: it.order_total,
        }))
    }

    /// The reminders and recovered orders of the last 30 days' abandoned checkouts (ORDERS_READ).
    async fn abandoned_checkout_summary(&self, ctx: &Context<'_>) -> Result<AbandonedCheckoutSummary> {
        let scope = Scope::of(ctx);
        let summary = scope.clients.orders.abandoned_checkout_summary(&scope.caller).await.map_err(fault)?;
        let recovered_totals = summary.recovered_totals;
        Ok(AbandonedCheckoutSummary { sent: summary.sent, recovered: summary.recovered, recovered_totals })
    }
}
