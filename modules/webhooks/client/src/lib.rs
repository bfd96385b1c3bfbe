//! Webhooks: endpoints that receive the shop's public events, and their delivery log.
//! See `docs/developers/webhooks.md`.

use std::fmt;

use chrono::{DateTime, Utc};
use graphql::InputObject;
use graphql::input::null_clears;
use openapi::{IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error, Page, PageQuery, Permission};
use uuid::Uuid;

service::client! {
    /// Calls the webhooks, which run in the analytics service.
    WebhooksClient, "analytics"
}

/// An endpoint that receives the shop's events as signed HTTP requests.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct Webhook {
    /// The webhook's id.
    pub id: Uuid,
    /// The URL that events are posted to.
    pub url: String,
    /// A note for staff.
    pub description: Option<String>,
    /// The subscribed event types, e.g. order.confirmed.
    pub events: Vec<String>,
    /// Whether events are sent. A disabled webhook keeps its pending deliveries and gets no new events.
    pub enabled: bool,
    /// Why the shop disabled the webhook; null if it is enabled, or staff disabled it.
    pub disabled_reason: Option<String>,
    /// When the webhook was created.
    pub created_at: DateTime<Utc>,
    /// Until when the previous secret also signs; null if only one secret does.
    pub previous_secret_expires_at: Option<DateTime<Utc>>,
    /// The number of pending deliveries.
    pub pending_count: i64,
    /// The number of deliveries whose retries are used up.
    pub failed_count: i64,
    /// When a delivery last succeeded; null if none has.
    pub last_success_at: Option<DateTime<Utc>>,
}

/// A webhook with its new signing secret.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct WebhookWithSecret {
    /// The webhook.
    pub webhook: Webhook,
    /// The secret, `whsec_…`. Null only if a request is repeated after the secret was replaced or deleted.
    pub secret: Option<String>,
}

impl fmt::Debug for WebhookWithSecret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("WebhookWithSecret").field("webhook", &self.webhook).finish_non_exhaustive()
    }
}

/// Request to create a webhook.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct CreateWebhook {
    /// The http or https URL to post events to: at most 2,000 characters, without a username or password.
    #[schema(min_length = 1, max_length = 2000, example = "https://warehouse.example/prost")]
    pub url: String,
    /// The event types to send, from webhookEventTypes; at least one.
    #[schema(min_items = 1, max_items = 50, max_length = 50)]
    pub events: Vec<String>,
    /// A note for staff, of at most 500 characters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 500)]
    pub description: Option<String>,
    /// Whether events are sent. Default: true.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub enabled: Option<bool>,
}

/// Request to change a webhook. Absent fields keep their value.
#[derive(Debug, Clone, Default, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct UpdateWebhook {
    /// The new URL, which pending deliveries also use.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 2000)]
    pub url: Option<String>,
    /// The event types to send from now on; at least one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_items = 1, max_items = 50, max_length = 50)]
    pub events: Option<Vec<String>>,
    /// The new note, of at most 500 characters. An empty text removes it, as does null in GraphQL.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 500)]
    #[graphql(with = null_clears)]
    pub description: Option<String>,
    /// Whether events are sent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub enabled: Option<bool>,
}

/// An event type that a webhook can subscribe to.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct WebhookEventType {
    /// The name, e.g. order.confirmed.
    pub name: String,
    /// When the event is sent, in English.
    pub description: String,
    /// The permission needed to subscribe to the event, and to read its payloads.
    pub permission: Permission,
}

/// The status of a webhook delivery.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum, domain::Named)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum WebhookDeliveryStatus {
    /// Waits for its first attempt or a retry.
    Pending,
    /// The endpoint responded with a 2xx status.
    Succeeded,
    /// All retries failed.
    Failed,
}

/// One event for one webhook, with its attempts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct WebhookDelivery {
    /// The delivery's id.
    pub id: Uuid,
    /// The webhook's id.
    pub webhook_id: Uuid,
    /// The webhook-id header, which is the same in every attempt.
    pub message_id: String,
    /// The event type, e.g. order.confirmed.
    pub event_type: String,
    /// The id of the order, product or webhook that the event is about.
    #[graphql(nullable)]
    pub object_id: Uuid,
    /// The current status.
    pub status: WebhookDeliveryStatus,
    /// When the delivery was queued.
    pub created_at: DateTime<Utc>,
    /// When the next attempt is due; null if none is scheduled.
    pub next_attempt_at: Option<DateTime<Utc>>,
    /// Why the payload could not be loaded yet; null otherwise. The delivery waits without using up an attempt.
    pub waiting_reason: Option<String>,
    /// The request body, as JSON; null until it is loaded, and without the event's read permission.
    pub payload: Option<String>,
    /// The last 50 attempts, oldest first.
    pub attempts: Vec<WebhookAttempt>,
}

/// One request to a webhook's endpoint.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct WebhookAttempt {
    /// When the request began.
    pub at: DateTime<Utc>,
    /// The HTTP status; null if there was no response.
    pub status_code: Option<u16>,
    /// How long the request took, in milliseconds.
    pub duration_ms: u32,
    /// Why the attempt failed; null on success.
    pub error: Option<String>,
    /// The first 1,000 bytes of the response; null if it was empty, and without the event's read permission.
    pub response_body: Option<String>,
}

/// Filter of the delivery log.
#[derive(Debug, Clone, Copy, Default, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct DeliveryFilter {
    /// Only deliveries with this status.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(inline)]
    pub status: Option<WebhookDeliveryStatus>,
}

/// Result of replaying a webhook's failed deliveries.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ReplayedDeliveries {
    /// Number of deliveries queued again, at most 10,000.
    pub count: u64,
}

/// Manages webhooks. Reading needs SYSTEM_READ. Every change needs SYSTEM_WRITE and the read permission of each
/// subscribed event, and honours the caller's idempotency key. An unknown id is `webhook_not_found`.
#[service::api(client = WebhooksClient, tag = "webhooks")]
pub trait WebhooksApi: Send + Sync {
    /// List the event types that a webhook can subscribe to ({access}).
    #[get("/webhook-event-types", staff(SystemRead), id = "list_event_types")]
    async fn event_types(&self, caller: &Caller) -> Result<Vec<WebhookEventType>, Error>;

    /// List all webhooks, oldest first ({access}).
    #[get("/webhooks", staff(SystemRead), id = "list_webhooks")]
    async fn webhooks(&self, caller: &Caller) -> Result<Vec<Webhook>, Error>;

    /// Get a webhook ({access}).
    #[get("/webhooks/{id}", staff(SystemRead), id = "get_webhook")]
    async fn webhook(&self, caller: &Caller, id: Uuid) -> Result<Webhook, Error>;

    /// Create a webhook and return its secret ({access}).
    #[post("/webhooks", staff(SystemWrite), status = 201, id = "create_webhook", errors(409 = "`too_many_webhooks`"))]
    async fn create(&self, caller: &Caller, input: CreateWebhook) -> Result<WebhookWithSecret, Error>;

    /// Change a webhook ({access}).
    #[patch("/webhooks/{id}", staff(SystemWrite), id = "update_webhook")]
    async fn update(&self, caller: &Caller, id: Uuid, input: UpdateWebhook) -> Result<Webhook, Error>;

    /// Delete a webhook ({access}).
    // Its pending deliveries are not sent.
    #[delete("/webhooks/{id}", staff(SystemWrite), id = "delete_webhook")]
    async fn delete(&self, caller: &Caller, id: Uuid) -> Result<(), Error>;

    /// Replace a webhook's secret; each replaced one also signs for 24 hours ({access}).
    #[post("/webhooks/{id}/rotate-secret", staff(SystemWrite), id = "rotate_webhook_secret")]
    async fn rotate_secret(&self, caller: &Caller, id: Uuid) -> Result<WebhookWithSecret, Error>;

    /// Queue a `webhook.test` event ({access}).
    #[post("/webhooks/{id}/test", staff(SystemWrite), status = 202, id = "test_webhook")]
    async fn send_test(&self, caller: &Caller, id: Uuid) -> Result<WebhookDelivery, Error>;

    /// List a webhook's deliveries of the last 30 days, newest first ({access}).
    #[get("/webhooks/{id}/deliveries", staff(SystemRead), id = "list_webhook_deliveries")]
    async fn deliveries(
        &self,
        caller: &Caller,
        id: Uuid,
        filter: DeliveryFilter,
        page: PageQuery,
    ) -> Result<Page<WebhookDelivery>, Error>;

    /// Get a delivery ({access}).
    #[get("/webhook-deliveries/{id}", staff(SystemRead), id = "get_webhook_delivery")]
    async fn delivery(&self, caller: &Caller, id: Uuid) -> Result<WebhookDelivery, Error>;

    /// Queue a delivery again; the response omits its payload and response bodies ({access}).
    #[post("/webhook-deliveries/{id}/replay", staff(SystemWrite), status = 202, id = "replay_webhook_delivery")]
    async fn replay(&self, caller: &Caller, id: Uuid) -> Result<WebhookDelivery, Error>;

    /// Queue a webhook's oldest 10,000 failed deliveries again ({access}).
    #[post("/webhooks/{id}/replay-failed", staff(SystemWrite), status = 202, id = "replay_failed_webhook_deliveries")]
    async fn replay_failed(&self, caller: &Caller, id: Uuid) -> Result<ReplayedDeliveries, Error>;

    /// Encrypt the secrets of all webhooks from now on; 0.2.0 then cannot read them ({access}).
    #[post("/webhook-secrets/encrypt", admin, id = "encrypt_webhook_secrets")]
    async fn encrypt_secrets(&self, caller: &Caller) -> Result<(), Error>;
}
