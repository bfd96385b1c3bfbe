//! GraphQL types of webhooks.

use graphql::{DateTime, ID, SimpleObject};
use service::Permission;
use webhooks_client::{self as api, WebhookDeliveryStatus};

/// Converts a count to a GraphQL Int, saturating.
pub fn int(count: impl TryInto<i32>) -> i32 {
    count.try_into().unwrap_or(i32::MAX)
}

/// An endpoint that receives the shop's events as signed HTTP requests.
#[derive(Debug, SimpleObject)]
pub struct Webhook {
    /// The webhook's id.
    id: ID,
    /// The URL that events are posted to.
    url: String,
    /// A note for staff.
    description: Option<String>,
    /// The subscribed event types, e.g. order.confirmed.
    events: Vec<String>,
    /// Whether events are sent. A disabled webhook keeps its pending deliveries and gets no new events.
    enabled: bool,
    /// Why the shop disabled the webhook; null if it is enabled, or staff disabled it.
    disabled_reason: Option<String>,
    /// When the webhook was created.
    created_at: DateTime,
    /// Until when the previous secret also signs; null if only one secret does.
    previous_secret_expires_at: Option<DateTime>,
    /// The number of pending deliveries.
    pending_count: i32,
    /// The number of deliveries whose retries are used up.
    failed_count: i32,
    /// When a delivery last succeeded; null if none has.
    last_success_at: Option<DateTime>,
}

impl From<api::Webhook> for Webhook {
    fn from(webhook: api::Webhook) -> Self {
        Webhook {
            id: webhook.id.to_string().into(),
            url: webhook.url,
            description: webhook.description,
            events: webhook.events,
            enabled: webhook.enabled,
            disabled_reason: webhook.disabled_reason,
            created_at: webhook.created_at,
            previous_secret_expires_at: webhook.previous_secret_expires_at,
            pending_count: int(webhook.pending_count),
            failed_count: int(webhook.failed_count),
            last_success_at: webhook.last_success_at,
        }
    }
}

/// An event type that a webhook can subscribe to.
#[derive(Debug, SimpleObject)]
pub struct WebhookEventType {
    /// The name, e.g. order.confirmed.
    name: String,
    /// When the event is sent, in English.
    description: String,
    /// The permission needed to subscribe to the event, and to read its payloads.
    permission: Permission,
}

impl From<api::WebhookEventType> for WebhookEventType {
    fn from(kind: api::WebhookEventType) -> Self {
        WebhookEventType { name: kind.name, description: kind.description, permission: kind.permission }
    }
}

/// One event for one webhook, with its attempts.
#[derive(Debug, Clone, SimpleObject)]
pub struct WebhookDelivery {
    /// The delivery's id.
    id: ID,
    /// The webhook's id.
    webhook_id: ID,
    /// The webhook-id header, which is the same in every attempt.
    message_id: String,
    /// The event type, e.g. order.confirmed.
    event_type: String,
    /// The id of the order, product or webhook that the event is about.
    object_id: Option<ID>,
    /// The current status.
    status: WebhookDeliveryStatus,
    /// When the delivery was queued.
    created_at: DateTime,
    /// When the next attempt is due; null if none is scheduled.
    next_attempt_at: Option<DateTime>,
    /// Why the payload could not be loaded yet; null otherwise. The delivery waits without using up an attempt.
    waiting_reason: Option<String>,
    /// The request body, as JSON; null until it is loaded, and without the event's read permission.
    payload: Option<String>,
    /// The last 50 attempts, oldest first.
    attempts: Vec<WebhookAttempt>,
}

impl From<api::WebhookDelivery> for WebhookDelivery {
    fn from(delivery: api::WebhookDelivery) -> Self {
        WebhookDelivery {
            id: delivery.id.to_string().into(),
            webhook_id: delivery.webhook_id.to_string().into(),
            message_id: delivery.message_id,
            event_type: delivery.event_type,
            object_id: Some(delivery.object_id.to_string().into()),
            status: delivery.status,
            created_at: delivery.created_at,
            next_attempt_at: delivery.next_attempt_at,
            waiting_reason: delivery.waiting_reason,
            payload: delivery.payload,
            attempts: delivery.attempts.into_iter().map(WebhookAttempt::from).collect(),
        }
    }
}

/// One request to a webhook's endpoint.
#[derive(Debug, Clone, SimpleObject)]
pub struct WebhookAttempt {
    /// When the request began.
    at: DateTime,
    /// The HTTP status; null if there was no response.
    status_code: Option<i32>,
    /// How long the request took, in milliseconds.
    duration_ms: i32,
    /// Why the attempt failed; null on success.
    error: Option<String>,
    /// The first 1,000 bytes of the response; null if it was empty, and without the event's read permission.
    response_body: Option<String>,
}

impl From<api::WebhookAttempt> for WebhookAttempt {
    fn from(attempt: api::WebhookAttempt) -> Self {
        WebhookAttempt {
            at: attempt.at,
            status_code: attempt.status_code.map(i32::from),
            duration_ms: int(attempt.duration_ms),
            error: attempt.error,
            response_body: attempt.response_body,
        }
    }
}
