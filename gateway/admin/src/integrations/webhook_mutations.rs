//! GraphQL mutations of webhooks.

use gateway_macros::mutations;
use gateway_shop::scope::Scope;
use service::{Caller, Error};
use uuid::Uuid;
use webhooks_client::{CreateWebhook, UpdateWebhook, Webhook, WebhookDelivery, WebhooksApi, WebhooksClient};

/// Webhook mutations.
#[derive(Default)]
pub struct WebhookMutations;

#[mutations]
impl WebhookMutations {
    /// Creates a webhook (SYSTEM_WRITE, and the read permission of its events). It receives the events
    /// from now on.
    #[mutation(
        WebhooksClient::CREATE,
        returns(webhook = "The webhook", secret = "The signing secret, whsec_…. Store it now: no query returns it.")
    )]
    async fn create_webhook(
        scope: &Scope,
        caller: &Caller,
        input: CreateWebhook,
    ) -> Result<(Webhook, Option<String>), Error> {
        let issued = scope.clients.webhooks.create(caller, input).await?;
        scope.session.mark_secret();
        Ok((issued.webhook, issued.secret))
    }

    /// Changes a webhook (SYSTEM_WRITE, and the read permission of its events). Absent fields keep their value.
    #[mutation(WebhooksClient::UPDATE, returns(webhook = "The changed webhook"))]
    async fn update_webhook(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The webhook's id.")] id: Uuid,
        input: UpdateWebhook,
    ) -> Result<Webhook, Error> {
        scope.clients.webhooks.update(caller, id, input).await
    }

    /// Deletes a webhook (SYSTEM_WRITE, and the read permission of its events). Pending deliveries are not sent.
    #[mutation(WebhooksClient::DELETE)]
    async fn delete_webhook(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The webhook's id.")] id: Uuid,
    ) -> Result<(), Error> {
        scope.clients.webhooks.delete(caller, id).await.map(drop)
    }

    /// Replaces a webhook's secret (SYSTEM_WRITE, and the read permission of its events). Each replaced secret
    /// also signs for 24 hours.
    #[mutation(
        WebhooksClient::ROTATE_SECRET,
        returns(webhook = "The webhook", secret = "The signing secret, whsec_…. Store it now: no query returns it.")
    )]
    async fn rotate_webhook_secret(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The webhook's id.")] id: Uuid,
    ) -> Result<(Webhook, Option<String>), Error> {
        let issued = scope.clients.webhooks.rotate_secret(caller, id).await?;
        scope.session.mark_secret();
        Ok((issued.webhook, issued.secret))
    }

    /// Queues a webhook.test event for a webhook (SYSTEM_WRITE, and the read permission of its events). A disabled
    /// webhook receives it once it is enabled.
    #[mutation(WebhooksClient::SEND_TEST, returns(delivery = "The queued delivery"))]
    async fn test_webhook(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The webhook's id.")] id: Uuid,
    ) -> Result<WebhookDelivery, Error> {
        scope.clients.webhooks.send_test(caller, id).await
    }

    /// Sends a delivery again, with the same webhook-id and body (SYSTEM_WRITE, and the read permission of the
    /// webhook's events).
    #[mutation(
        WebhooksClient::REPLAY,
        returns(delivery = "The queued delivery, without its payload and response bodies")
    )]
    async fn replay_webhook_delivery(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The delivery's id.")] id: Uuid,
    ) -> Result<WebhookDelivery, Error> {
        scope.clients.webhooks.replay(caller, id).await
    }

    /// Sends a webhook's oldest 10,000 failed deliveries again (SYSTEM_WRITE, and the read permission of its events).
    #[mutation(WebhooksClient::REPLAY_FAILED, returns(count = "The number of deliveries queued again"))]
    async fn replay_failed_webhook_deliveries(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The webhook's id.")] webhook_id: Uuid,
    ) -> Result<u64, Error> {
        scope.clients.webhooks.replay_failed(caller, webhook_id).await.map(|replayed| replayed.count)
    }
}
