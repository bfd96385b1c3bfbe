//! The operations that manage apps.

use std::time::Duration;

use chrono::{DateTime, Utc};
use domain::AppId;
use graphql::InputObject;
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::capability::Capability;
use crate::relay::{RELAY_TIMEOUT, RelayedCall, RelayedReply};

/// How long the registry waits for the cart service, well within its own callers' timeout.
const REPLICA_TIMEOUT: Duration = Duration::from_secs(3);

service::client! {
    /// Calls the registry of apps, which runs in the payments service.
    AppsClient, "payments"
}

service::client! {
    /// Calls the cart service's replica of the registry.
    AppReplicaClient, "cart"
}

/// An HTTP service that extends the shop.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct AppDetails {
    /// The app's id.
    pub id: AppId,
    /// The name, which shoppers see if the app is a payment method.
    pub name: String,
    /// The URL that requests are posted to.
    pub url: String,
    /// The requests that the app handles.
    pub capabilities: Vec<Capability>,
    /// Whether new purchases use the app. A disabled app still finishes and refunds its payments.
    pub enabled: bool,
    /// Whether the app's payments and labels are tests. A live shop does not offer such payments.
    pub test_mode: bool,
    /// Whether a checkout continues if the app's checkout rules give no valid reply, and whether the methods that it may
    /// hide are offered if its shipping rates give none.
    pub allow_on_failure: bool,
    /// Whether the app's shipping rates may hide the shop's methods.
    #[serde(default)]
    pub hides_methods: bool,
    /// The payment method that selects the app at checkout; null without the capability PAYMENT.
    pub payment_method: Option<String>,
    /// Whether the last change does not apply to carts yet, because their service is unavailable. It is retried.
    pub pending: bool,
    /// When the app was created.
    pub created_at: DateTime<Utc>,
}

/// An app with its new signing secret.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct AppWithSecret {
    /// The app.
    pub app: AppDetails,
    /// The secret, `whsec_…`. Null only if a request is repeated after the app has changed again.
    pub secret: Option<String>,
}

/// Request to create an app.
#[derive(Debug, Clone, Default, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct CreateApp {
    /// The name, of 1 to 60 characters. Shoppers see it if the app is a payment method.
    #[schema(min_length = 1, max_length = 60)]
    pub name: String,
    /// The http or https URL to post requests to: at most 2,000 characters, without a username or password.
    #[schema(min_length = 1, max_length = 2000, example = "https://rates.example/prost")]
    pub url: String,
    /// The requests that the app handles; at least one.
    #[schema(min_items = 1, max_items = 7)]
    pub capabilities: Vec<Capability>,
    /// Whether new purchases use the app; true by default. In a live shop, enable it once it has its secret.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub enabled: Option<bool>,
    /// Whether its payments and labels are tests. Default: true unless the shop is live.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub test_mode: Option<bool>,
    /// Whether a checkout continues if the app's checkout rules, or rates that may hide methods, fail; false by
    /// default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub allow_on_failure: Option<bool>,
    /// Whether the app's shipping rates may hide the shop's methods. Default: false.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hides_methods: Option<bool>,
}

/// Request to change an app. Absent fields keep their value.
#[derive(Debug, Clone, Default, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct UpdateApp {
    /// The new name, of 1 to 60 characters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 60)]
    pub name: Option<String>,
    /// The new URL, which unfinished payments also use.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 2000)]
    pub url: Option<String>,
    /// The requests that the app handles; at least one. `PAYMENT` and `LABELS` cannot be removed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_items = 1, max_items = 7)]
    pub capabilities: Option<Vec<Capability>>,
    /// Whether new purchases use the app.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub enabled: Option<bool>,
    /// Whether the app's payments are tests. It cannot be turned on while a payment or refund is unfinished.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub test_mode: Option<bool>,
    /// Whether a checkout continues if the app's checkout rules, or rates that may hide methods, fail.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub allow_on_failure: Option<bool>,
    /// Whether the app's shipping rates may hide the shop's methods.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hides_methods: Option<bool>,
}

/// An app's recent calls.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AppActivity {
    /// Whether calls keep failing since the app's last change.
    pub failing: bool,
    /// The last 25 calls of each type, newest first.
    pub calls: Vec<AppCall>,
}

/// One request to an app. Its body and reply are not stored.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct AppCall {
    /// The request's type, e.g. shipping.rates.
    #[serde(rename = "type")]
    #[graphql(name = "type")]
    pub kind: String,
    /// When the call began.
    pub at: DateTime<Utc>,
    /// How long the call took, in milliseconds.
    pub duration_ms: i32,
    /// Why the call failed, with the field of an invalid reply; null on success.
    pub error: Option<String>,
}

/// One version of an app, on its way from the payments service to the cart service.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SealedApp {
    /// The app, encrypted with the key of stored secrets.
    #[schema(max_length = 30000)]
    pub sealed: String,
}

/// Returns the error for an unknown or deleted app.
pub fn app_not_found() -> Error {
    Error::not_found("app_not_found", "app not found")
}

/// Manages apps.
#[service::api(client = AppsClient, tag = "apps")]
pub trait AppsApi: Send + Sync {
    /// List all apps, oldest first ({access}).
    #[get("/apps", admin)]
    async fn list_apps(&self, caller: &Caller) -> Result<Vec<AppDetails>, Error>;

    /// Create an app and return its secret ({access}).
    #[post("/apps", admin, status = 201, errors(409 = "`too_many_apps`, `tax_app_exists`, `label_app_exists`"))]
    async fn create_app(&self, caller: &Caller, input: CreateApp) -> Result<AppWithSecret, Error>;

    /// Change an app ({access}).
    #[patch("/apps/{id}", admin, errors(409 = "`too_many_apps`, `tax_app_exists`, `label_app_exists`, `app_has_open_payments`"))]
    async fn update_app(&self, caller: &Caller, id: AppId, input: UpdateApp) -> Result<AppDetails, Error>;

    /// Delete an app ({access}).
    #[delete("/apps/{id}", admin, errors(409 = "`app_has_open_payments`"))]
    async fn delete_app(&self, caller: &Caller, id: AppId) -> Result<(), Error>;

    /// Replace an app's secret; each replaced one also signs for 24 hours ({access}).
    #[post("/apps/{id}/rotate-secret", admin)]
    async fn rotate_app_secret(&self, caller: &Caller, id: AppId) -> Result<AppWithSecret, Error>;

    /// Get an app's recent calls; only those about payments and labels while the cart service is down ({access}).
    #[get("/apps/{id}/activity", admin)]
    async fn app_activity(&self, caller: &Caller, id: AppId) -> Result<AppActivity, Error>;

    /// Send one request about a label to an app, even a disabled one. The orders service calls this ({access}).
    #[post("/apps/{id}/calls", admin, ignores_key, timeout = RELAY_TIMEOUT, errors(409 = "`no_label_app`"))]
    async fn relay_call(&self, caller: &Caller, id: AppId, input: RelayedCall) -> Result<RelayedReply, Error>;
}

/// The registry's operations on its replica.
#[service::api(client = AppReplicaClient, tag = "apps")]
pub trait AppReplicaApi: Send + Sync {
    /// Store a version of an app, unless a later one is known. The payments service calls this ({access}).
    #[put("/app-replicas/{id}", admin, ignores_key, idempotent, timeout = REPLICA_TIMEOUT)]
    async fn replicate_app(&self, caller: &Caller, #[param(Uuid)] id: AppId, input: SealedApp) -> Result<(), Error>;

    /// Get the cart service's recent calls of an app ({access}).
    #[get("/app-replicas/{id}/activity", admin, timeout = REPLICA_TIMEOUT)]
    async fn replica_activity(&self, caller: &Caller, #[param(Uuid)] id: AppId) -> Result<AppActivity, Error>;
}
