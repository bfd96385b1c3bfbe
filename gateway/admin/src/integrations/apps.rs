//! GraphQL types and queries of apps.

use apps::Capability;
use apps::api::{AppActivity, AppDetails, AppsApi};
use events::AppId;
use gateway_core::errors::fault;
use gateway_shop::scope::Scope;
use graphql::{ComplexObject, Context, DateTime, ID, Object, Result, SimpleObject};
use tokio::sync::OnceCell;

/// An HTTP service that adds checkout rules, shipping rates, tax rates or a payment method.
#[derive(Debug, SimpleObject)]
#[graphql(complex)]
pub struct App {
    /// The app's id.
    id: ID,
    /// The name, which shoppers see if the app is a payment method.
    name: String,
    /// The URL that requests are posted to.
    url: String,
    /// The requests that the app handles.
    capabilities: Vec<Capability>,
    /// Whether new purchases use the app. A disabled app still finishes and refunds its payments.
    enabled: bool,
    /// Whether the app's payments are tests. A live shop does not offer those.
    test_mode: bool,
    /// Whether a checkout continues if the app's checkout rules give no valid reply.
    allow_on_failure: bool,
    /// The `paymentMethod` that selects the app at checkout; null without the capability PAYMENT.
    payment_method: Option<String>,
    /// Whether the last change does not apply to carts yet, because their service is unavailable. It is retried.
    pending: bool,
    /// When the app was created.
    created_at: DateTime,
    #[graphql(skip)]
    app_id: AppId,
    #[graphql(skip)]
    activity: OnceCell<AppActivity>,
}

#[ComplexObject]
impl App {
    /// Whether the app's calls keep failing since its last change.
    async fn failing(&self, ctx: &Context<'_>) -> Result<bool> {
        Ok(self.load_activity(ctx).await?.failing)
    }

    /// The last 25 calls of each type, newest first.
    async fn calls(&self, ctx: &Context<'_>) -> Result<Vec<AppCall>> {
        let calls = self.load_activity(ctx).await?.calls.iter().cloned();
        Ok(calls.map(|it| AppCall { kind: it.kind, at: it.at, duration_ms: it.duration_ms, error: it.error }).collect())
    }
}

impl App {
    async fn load_activity(&self, ctx: &Context<'_>) -> Result<&AppActivity> {
        let scope = Scope::of(ctx);
        let load = || scope.clients.apps.app_activity(&scope.caller, self.app_id);
        self.activity.get_or_try_init(load).await.map_err(fault)
    }
}

impl From<AppDetails> for App {
    fn from(app: AppDetails) -> App {
        App {
            id: ID(app.id.to_string()),
            name: app.name,
            url: app.url,
            capabilities: app.capabilities.into_iter().collect(),
            enabled: app.enabled,
            test_mode: app.test_mode,
            allow_on_failure: app.allow_on_failure,
            payment_method: app.payment_method,
            pending: app.pending,
            created_at: app.created_at,
            app_id: app.id,
            activity: OnceCell::new(),
        }
    }
}

/// One request to an app. Its body and reply are not stored.
#[derive(Debug, SimpleObject)]
pub struct AppCall {
    /// The request's type, e.g. shipping.rates.
    #[graphql(name = "type")]
    kind: String,
    /// When the call began.
    at: DateTime,
    /// How long the call took, in milliseconds.
    duration_ms: i32,
    /// Why the call failed, with the field of an invalid reply; null on success.
    error: Option<String>,
}

/// Queries about apps.
#[derive(Default)]
pub struct AppQueries;

#[Object]
impl AppQueries {
    /// All apps, oldest first (admins only).
    async fn apps(&self, ctx: &Context<'_>) -> Result<Vec<App>> {
        let scope = Scope::of(ctx);
        Ok(scope.clients.apps.list_apps(&scope.caller).await.map_err(fault)?.into_iter().map(App::from).collect())
    }

    /// An app (admins only); null if there is none with this id.
    async fn app(&self, ctx: &Context<'_>, #[graphql(desc = "The app's id.")] id: ID) -> Result<Option<App>> {
        let (scope, id) = (Scope::of(ctx), id.parse::<AppId>().ok());
        let all = scope.clients.apps.list_apps(&scope.caller).await.map_err(fault)?;
        Ok(all.into_iter().find(|app| Some(app.id) == id).map(App::from))
    }
}
