//! GraphQL queries for webhooks and their delivery log.

use std::convert::identity;

use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::{fault, found};
use gateway_shop::scope::Scope;
use graphql::{Context, ID, Object, Result};
use webhooks_client::{
    DeliveryFilter, Webhook, WebhookDelivery, WebhookDeliveryStatus, WebhookEventType, WebhooksApi, WebhooksClient,
};

/// Queries about webhooks.
#[derive(Default)]
pub struct WebhookQueries;

#[Object]
impl WebhookQueries {
    /// All webhooks, oldest first (SYSTEM_READ). A shop can have 20 by default.
    async fn webhooks(&self, ctx: &Context<'_>) -> Result<Vec<Webhook>> {
        let scope = Scope::of(ctx);
        scope.clients.webhooks.webhooks(&scope.caller).await.map_err(fault)
    }

    /// A webhook (SYSTEM_READ); null if there is none with this id.
    async fn webhook(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The webhook's id.")] id: ID,
    ) -> Result<Option<Webhook>> {
        let scope = Scope::of(ctx);
        WebhooksClient::WEBHOOK.authorise(&scope.caller).map_err(fault)?;
        let Ok(id) = id.parse() else { return Ok(None) };
        Ok(found(ctx, scope.clients.webhooks.webhook(&scope.caller, id).await))
    }

    /// The event types that a webhook can subscribe to (SYSTEM_READ).
    async fn webhook_event_types(&self, ctx: &Context<'_>) -> Result<Vec<WebhookEventType>> {
        let scope = Scope::of(ctx);
        scope.clients.webhooks.event_types(&scope.caller).await.map_err(fault)
    }

    /// A webhook delivery (SYSTEM_READ); null if there is none with this id, or its webhook is deleted.
    async fn webhook_delivery(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The delivery's id.")] id: ID,
    ) -> Result<Option<WebhookDelivery>> {
        let scope = Scope::of(ctx);
        WebhooksClient::DELIVERY.authorise(&scope.caller).map_err(fault)?;
        let Ok(id) = id.parse() else { return Ok(None) };
        Ok(found(ctx, scope.clients.webhooks.delivery(&scope.caller, id).await))
    }

    /// A webhook's deliveries of the last 30 days, newest first (SYSTEM_READ). Empty if there is no such webhook.
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn webhook_deliveries(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The webhook's id.")] webhook_id: ID,
        #[graphql(desc = "Only deliveries with this status.")] status: Option<WebhookDeliveryStatus>,
        #[graphql(desc = "Page size, 0 to 100; 20 by default.")] first: Option<i32>,
        #[graphql(desc = "endCursor of the previous page.")] after: Option<String>,
    ) -> Result<Connection<WebhookDelivery>> {
        let scope = Scope::of(ctx);
        WebhooksClient::DELIVERIES.authorise(&scope.caller).map_err(fault)?;
        let arguments = PageArguments::new(ctx, first, after).map_err(fault)?;
        let Ok(id) = webhook_id.parse() else { return Ok(arguments.nothing()) };
        let filter = DeliveryFilter { status };
        match scope.clients.webhooks.deliveries(&scope.caller, id, filter, arguments.query()).await {
            Ok(page) => Ok(arguments.connection(page, identity)),
            Err(error) if error.is_not_found() => Ok(arguments.nothing()),
            Err(error) => Err(fault(error)),
        }
    }
}
