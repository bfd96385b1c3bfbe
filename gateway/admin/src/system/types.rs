//! GraphQL types for dead letters, outboxes and audit entries.

use admin_api::UnsentStatus;
use graphql::{ComplexObject, Context, SimpleObject};
use users_client::api_keys::ApiKey;

use crate::accounts::api_keys::key_of_actor;

/// A message that a service failed to process and moved to a dead-letter queue.
#[derive(Debug, Clone, SimpleObject)]
pub struct DeadLetter {
    #[graphql(flatten)]
    pub(super) letter: admin_api::DeadLetter,
    /// The message body as published; null in lists.
    pub body: Option<String>,
}

impl From<admin_api::DeadLetter> for DeadLetter {
    fn from(letter: admin_api::DeadLetter) -> Self {
        DeadLetter { letter, body: None }
    }
}

/// A page of dead letters from all services, oldest first.
#[derive(Debug, Default, SimpleObject)]
pub struct DeadLetterList {
    /// The dead letters on this page.
    pub items: Vec<DeadLetter>,
    /// The cursor to pass as `after` for the next page; null on the last page.
    pub next_cursor: Option<String>,
    /// The number of dead letters in the selected queue or service, or in all services. Ignores the `about` filter.
    pub total: i64,
    /// Services that did not respond, and whose dead letters are missing.
    pub unreachable: Vec<&'static str>,
}

/// An event in a service's outbox that is not yet published.
#[derive(Debug, Clone, SimpleObject)]
pub struct UnsentEvent {
    #[graphql(flatten)]
    event: admin_api::UnsentEvent,
    /// Whether publishing has failed and stopped until an admin retries the event.
    pub failed: bool,
    /// The message body as it will be published; null in lists.
    pub body: Option<String>,
}

impl From<admin_api::UnsentDetail> for UnsentEvent {
    fn from(detail: admin_api::UnsentDetail) -> Self {
        UnsentEvent { body: Some(detail.body), ..detail.event.into() }
    }
}

impl From<admin_api::UnsentEvent> for UnsentEvent {
    fn from(event: admin_api::UnsentEvent) -> Self {
        UnsentEvent { failed: event.status == UnsentStatus::Failed, event, body: None }
    }
}

/// A page of unpublished events from all services, oldest first.
#[derive(Debug, SimpleObject)]
pub struct UnsentEventList {
    /// The events on this page.
    pub items: Vec<UnsentEvent>,
    /// The cursor to pass as `after` for the next page; null on the last page.
    pub next_cursor: Option<String>,
    /// Services that did not respond, and whose events are missing.
    pub unreachable: Vec<&'static str>,
}

/// The status of a service's outbox.
#[derive(Debug, SimpleObject)]
pub struct Outbox {
    /// The service's name.
    pub service: &'static str,
    /// The number of events waiting to be published; null if the service did not respond.
    pub pending: Option<i64>,
    /// The age of the oldest pending event, in seconds.
    pub oldest_age_s: Option<i64>,
    /// The number of failed events; null if the service did not respond.
    pub failed: Option<i64>,
    /// The latest publishing error, or why the service did not respond.
    pub last_error: Option<String>,
}

/// An entry in the audit log of admin actions.
#[derive(Debug, SimpleObject)]
#[graphql(complex)]
pub struct OperatorAct(#[graphql(flatten)] pub admin_api::Act);

#[ComplexObject]
impl OperatorAct {
    /// The API key that performed the action; null if no key did (SYSTEM_READ).
    async fn api_key(&self, ctx: &Context<'_>) -> Option<ApiKey> {
        key_of_actor(ctx, &self.0.actor).await
    }
}
