//! GraphQL mutations of webhooks.

use gateway_core::errors::{UserError, settle};
use gateway_core::payload;
use gateway_core::scalars::id_of;
use gateway_shop::scope::Scope;
use graphql::{Context, ID, InputObject, MaybeUndefined, Object, Result, SimpleObject};
use webhooks_client::{
    CreateWebhook, UpdateWebhook, Webhook, WebhookDelivery, WebhookWithSecret, WebhooksApi, WebhooksClient,
};

/// Input for `createWebhook`.
#[derive(Debug, InputObject)]
pub struct CreateWebhookInput {
    /// The http or https URL to post events to: at most 2,000 characters, without a username or password.
    url: String,
    /// The event types to send, from webhookEventTypes; at least one.
    events: Vec<String>,
    /// A note for staff, of at most 500 characters.
    description: Option<String>,
    /// Whether events are sent; true by default.
    enabled: Option<bool>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `updateWebhook`.
#[derive(Debug, InputObject)]
pub struct UpdateWebhookInput {
    /// The webhook's id.
    id: ID,
    /// The new URL, which pending deliveries also use.
    url: Option<String>,
    /// The event types to send from now on; at least one.
    events: Option<Vec<String>>,
    /// The new note, of at most 500 characters. Null or an empty text removes it.
    description: MaybeUndefined<String>,
    /// Whether events are sent.
    enabled: Option<bool>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `deleteWebhook`.
#[derive(Debug, InputObject)]
pub struct DeleteWebhookInput {
    /// The webhook's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `rotateWebhookSecret`.
#[derive(Debug, InputObject)]
pub struct RotateWebhookSecretInput {
    /// The webhook's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `testWebhook`.
#[derive(Debug, InputObject)]
pub struct TestWebhookInput {
    /// The webhook's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `replayWebhookDelivery`.
#[derive(Debug, InputObject)]
pub struct ReplayWebhookDeliveryInput {
    /// The delivery's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `replayFailedWebhookDeliveries`.
#[derive(Debug, InputObject)]
pub struct ReplayFailedWebhookDeliveriesInput {
    /// The webhook's id.
    webhook_id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// The result of `createWebhook`.
#[derive(SimpleObject)]
pub struct CreateWebhookPayload {
    /// The webhook; null if there are userErrors.
    webhook: Option<Webhook>,
    /// The signing secret, whsec_…. Store it now: no query returns it.
    secret: Option<String>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// The result of `rotateWebhookSecret`.
#[derive(SimpleObject)]
pub struct RotateWebhookSecretPayload {
    /// The webhook; null if there are userErrors.
    webhook: Option<Webhook>,
    /// The signing secret, whsec_…. Store it now: no query returns it.
    secret: Option<String>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// The result of `deleteWebhook`.
#[derive(Debug, SimpleObject)]
pub struct DeleteWebhookPayload {
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

payload! {
    /// The result of `updateWebhook`.
    UpdateWebhookPayload {
        /// The changed webhook; null if there are userErrors.
        webhook: Webhook
    }
}

payload! {
    /// The result of `testWebhook`.
    TestWebhookPayload {
        /// The queued delivery; null if there are userErrors.
        delivery: WebhookDelivery
    }
}

payload! {
    /// The result of `replayWebhookDelivery`.
    ReplayWebhookDeliveryPayload {
        /// The queued delivery, without its payload and response bodies; null if there are userErrors.
        delivery: WebhookDelivery
    }
}

payload! {
    /// The result of `replayFailedWebhookDeliveries`.
    ReplayFailedWebhookDeliveriesPayload {
        /// The number of deliveries queued again; null if there are userErrors.
        count: u64
    }
}

fn split(issued: Option<WebhookWithSecret>) -> (Option<Webhook>, Option<String>) {
    issued.map_or((None, None), |issued| (Some(issued.webhook), issued.secret))
}

/// Webhook mutations.
#[derive(Default)]
pub struct WebhookMutations;

#[Object]
impl WebhookMutations {
    /// Creates a webhook (SYSTEM_WRITE, and the read permission of its events). It receives the events
    /// from now on.
    async fn create_webhook(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The URL and the event types.")] input: CreateWebhookInput,
    ) -> Result<CreateWebhookPayload> {
        let scope = Scope::of_mutation(ctx);
        let change = async {
            let caller = scope.caller_for(WebhooksClient::CREATE, input.idempotency_key.as_deref())?;
            let CreateWebhookInput { url, events, description, enabled, .. } = input;
            scope.clients.webhooks.create(&caller, CreateWebhook { url, events, description, enabled }).await
        };
        let (issued, user_errors) = settle(change.await)?;
        scope.session.mark_secret();
        let (webhook, secret) = split(issued);
        Ok(CreateWebhookPayload { webhook, secret, user_errors })
    }

    /// Changes a webhook (SYSTEM_WRITE, and the read permission of its events). Absent fields keep their value.
    async fn update_webhook(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The webhook and its changes.")] input: UpdateWebhookInput,
    ) -> Result<UpdateWebhookPayload> {
        let scope = Scope::of_mutation(ctx);
        let change = async {
            let caller = scope.caller_for(WebhooksClient::UPDATE, input.idempotency_key.as_deref())?;
            let id = id_of(&input.id, "id")?;
            let UpdateWebhookInput { url, events, description, enabled, .. } = input;
            let description = if description.is_null() { Some(String::new()) } else { description.take() };
            scope.clients.webhooks.update(&caller, id, UpdateWebhook { url, events, description, enabled }).await
        };
        UpdateWebhookPayload::new(change.await)
    }

    /// Deletes a webhook (SYSTEM_WRITE, and the read permission of its events). Pending deliveries are not sent.
    async fn delete_webhook(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The webhook.")] input: DeleteWebhookInput,
    ) -> Result<DeleteWebhookPayload> {
        let scope = Scope::of_mutation(ctx);
        let change = async {
            let caller = scope.caller_for(WebhooksClient::DELETE, input.idempotency_key.as_deref())?;
            scope.clients.webhooks.delete(&caller, id_of(&input.id, "id")?).await
        };
        let (_, user_errors) = settle(change.await)?;
        Ok(DeleteWebhookPayload { user_errors })
    }

    /// Replaces a webhook's secret (SYSTEM_WRITE, and the read permission of its events). Each replaced secret
    /// also signs for 24 hours.
    async fn rotate_webhook_secret(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The webhook.")] input: RotateWebhookSecretInput,
    ) -> Result<RotateWebhookSecretPayload> {
        let scope = Scope::of_mutation(ctx);
        let change = async {
            let caller = scope.caller_for(WebhooksClient::ROTATE_SECRET, input.idempotency_key.as_deref())?;
            scope.clients.webhooks.rotate_secret(&caller, id_of(&input.id, "id")?).await
        };
        let (issued, user_errors) = settle(change.await)?;
        scope.session.mark_secret();
        let (webhook, secret) = split(issued);
        Ok(RotateWebhookSecretPayload { webhook, secret, user_errors })
    }

    /// Queues a webhook.test event for a webhook (SYSTEM_WRITE, and the read permission of its events). A disabled
    /// webhook receives it once it is enabled.
    async fn test_webhook(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The webhook.")] input: TestWebhookInput,
    ) -> Result<TestWebhookPayload> {
        let scope = Scope::of_mutation(ctx);
        let change = async {
            let caller = scope.caller_for(WebhooksClient::SEND_TEST, input.idempotency_key.as_deref())?;
            scope.clients.webhooks.send_test(&caller, id_of(&input.id, "id")?).await
        };
        TestWebhookPayload::new(change.await)
    }

    /// Sends a delivery again, with the same webhook-id and body (SYSTEM_WRITE, and the read permission of the
    /// webhook's events).
    async fn replay_webhook_delivery(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The delivery.")] input: ReplayWebhookDeliveryInput,
    ) -> Result<ReplayWebhookDeliveryPayload> {
        let scope = Scope::of_mutation(ctx);
        let change = async {
            let caller = scope.caller_for(WebhooksClient::REPLAY, input.idempotency_key.as_deref())?;
            scope.clients.webhooks.replay(&caller, id_of(&input.id, "id")?).await
        };
        ReplayWebhookDeliveryPayload::new(change.await)
    }

    /// Sends a webhook's oldest 10,000 failed deliveries again (SYSTEM_WRITE, and the read permission of its events).
    async fn replay_failed_webhook_deliveries(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The webhook.")] input: ReplayFailedWebhookDeliveriesInput,
    ) -> Result<ReplayFailedWebhookDeliveriesPayload> {
        let scope = Scope::of_mutation(ctx);
        let change = async {
            let caller = scope.caller_for(WebhooksClient::REPLAY_FAILED, input.idempotency_key.as_deref())?;
            scope.clients.webhooks.replay_failed(&caller, id_of(&input.webhook_id, "webhook_id")?).await
        };
        ReplayFailedWebhookDeliveriesPayload::new(change.await.map(|replayed| replayed.count))
    }
}
