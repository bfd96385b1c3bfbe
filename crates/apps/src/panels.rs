//! The operations that show apps' panels and run their actions. See ADR 77.

use std::time::Duration;

use base64::prelude::{BASE64_STANDARD, Engine};
use domain::AppId;
use garde::Validate;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error, TokenKeys};

use crate::Capability;
use crate::api::AppsClient;
use crate::protocol::{ActionResult, PanelRow, PanelSubject};

/// How long the gateway waits for the registry, which may have to send `panel.list` first.
const TIMEOUT: Duration = Capability::Panels.timeout().saturating_mul(2).saturating_add(Duration::from_secs(2));

/// An enabled app that may have panels or actions.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct PanelApp {
    /// The app's id.
    pub id: AppId,
    /// The app's name; null for shoppers.
    pub name: Option<String>,
}

/// The panel and actions of an app on one page. All texts are plain text.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct AppPanel {
    /// The heading; null if the app has only actions here, or has never replied.
    pub title: Option<String>,
    /// A paragraph above the rows.
    pub text: Option<String>,
    /// Up to 30 rows.
    pub rows: Vec<PanelRow>,
    /// The actions that the caller may run; none for shoppers.
    pub actions: Vec<AppAction>,
    /// Whether the app gave no valid reply. Its recent calls have the cause.
    pub unavailable: bool,
}

/// A button of an app.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct AppAction {
    /// The action's id, which is unique only within its app and kind of page.
    pub action_id: String,
    /// The button's text.
    pub label: String,
    /// A question to confirm before the action runs.
    pub confirm: Option<String>,
}

/// The object of a page, which the gateway has read for the caller. Its signature keeps callers from making the shop
/// tell an app anything else.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct SignedSubject {
    /// The object, as JSON text.
    #[garde(length(chars, max = 5000))]
    pub json: String,
    /// The gateway's signature.
    #[garde(length(chars, max = 100))]
    pub signature: String,
}

impl SignedSubject {
    /// Signs a subject.
    pub fn new(subject: &PanelSubject, keys: &TokenKeys) -> Result<SignedSubject, Error> {
        let json = serde_json::to_string(subject).map_err(Error::internal)?;
        Ok(SignedSubject { signature: signature(&json, keys), json })
    }

    /// Returns the subject; 403 unless the signature is right.
    pub fn open(&self, keys: &TokenKeys) -> Result<PanelSubject, Error> {
        // Compares keyed hashes, so that the timing reveals nothing.
        if keys.derive(&self.signature) != keys.derive(&signature(&self.json, keys)) {
            return Err(Error::forbidden("the subject lacks the gateway's signature; use the GraphQL API"));
        }
        json::from_str(&self.json).map_err(Error::internal)
    }
}

fn signature(json: &str, keys: &TokenKeys) -> String {
    BASE64_STANDARD.encode(keys.derive(&format!("panel subject\n{json}")))
}

/// Request to run an app's action.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct ActionRequest {
    /// The page.
    #[garde(dive)]
    pub subject: SignedSubject,
    /// The action's id.
    #[garde(length(chars, min = 1, max = 60))]
    pub action_id: String,
    /// The caller's idempotency key. With the same one, the app gets the same key.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, max = 255))]
    pub key: Option<String>,
}

/// Shows panels and runs actions, in the caller's language.
#[service::api(client = AppsClient, tag = "apps")]
pub trait AppPanelsApi: Send + Sync {
    /// List the enabled apps with the capability PANELS, oldest first. This calls none of them.
    #[get("/panel-apps", signed_in)]
    async fn panel_apps(&self, caller: &Caller) -> Result<Vec<PanelApp>, Error>;

    /// Ask an app for its panel; 404 if it has nothing to show to the caller. The gateway calls this.
    #[post("/apps/{id}/panel", signed_in, ignores_key, timeout = TIMEOUT, errors(403))]
    async fn app_panel(&self, caller: &Caller, id: AppId, input: SignedSubject) -> Result<AppPanel, Error>;

    /// Run an app's action, which needs its own permission too. The gateway calls this ({access}).
    #[post("/apps/{id}/actions", staff(OrdersRead, CatalogueRead, CustomersRead), ignores_key, timeout = TIMEOUT,
        errors(409 = "`app_failed`"))]
    async fn run_app_action(&self, caller: &Caller, id: AppId, input: ActionRequest) -> Result<ActionResult, Error>;
}
