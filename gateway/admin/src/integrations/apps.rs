//! GraphQL types and queries of apps.

use apps::api::{AppActivity, AppCall, AppDetails, AppsApi};
use domain::AppId;
use gateway_core::errors::fault;
use gateway_shop::scope::Scope;
use graphql::{ComplexObject, Context, ID, Object, Result, SimpleObject};
use tokio::sync::OnceCell;

/// An HTTP service that adds checkout rules, shipping rates, tax rates, discounts, a payment method, labels or panels.
#[derive(Debug, SimpleObject)]
#[graphql(complex)]
pub struct App {
    #[graphql(flatten)]
    details: AppDetails,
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
        Ok(self.load_activity(ctx).await?.calls.clone())
    }
}

impl App {
    async fn load_activity(&self, ctx: &Context<'_>) -> Result<&AppActivity> {
        let scope = Scope::of(ctx);
        let load = || scope.clients.apps.app_activity(&scope.caller, self.details.id);
        self.activity.get_or_try_init(load).await.map_err(fault)
    }
}

impl From<AppDetails> for App {
    fn from(details: AppDetails) -> App {
        App { details, activity: OnceCell::new() }
    }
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
