//! Apps' panels on the shopper's account page.

use apps::panels::{AppPanel, AppPanelsApi, PanelApp, SignedSubject};
use apps::protocol::{PanelCustomer, PanelSubject, Place};
use domain::AppId;
use gateway_core::errors::{fault, found};
use graphql::{Context, ID, Object, Result};
use service::{Caller, Error, Found};
use users_client::{User, UsersApi};

use crate::scope::Scope;

/// Queries about the panels of apps.
#[derive(Default)]
pub struct AccountPanelQueries;

#[Object]
impl AccountPanelQueries {
    /// The enabled apps that may have panels, oldest first. This needs a login, and waits for no app.
    async fn panel_apps(&self, ctx: &Context<'_>) -> Result<Vec<PanelApp>> {
        let scope = Scope::of(ctx);
        // The payments service of 0.4.0 has no panels.
        Ok(scope.clients.apps.panel_apps(&scope.caller).await.found().map_err(fault)?.unwrap_or_default())
    }

    /// An app's panel about the caller's own account; null if it has nothing to show, and for guests. It can take 14
    /// seconds, so ask for each panel in a request of its own.
    #[graphql(complexity = "2000 + child_complexity")]
    async fn account_panel(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The id of one of the `panelApps`.")] app_id: ID,
        #[graphql(desc = "The reader's language, e.g. de; by default that of the request.")] language: Option<String>,
    ) -> Option<AppPanel> {
        found(ctx, Box::pin(own_panel(Scope::of(ctx), app_id.parse().ok()?, language)).await).flatten()
    }
}

async fn own_panel(scope: &Scope, app: AppId, language: Option<String>) -> Result<Option<AppPanel>, Error> {
    let (id, caller) = (scope.caller.user()?.user_id, reader(scope, language)?);
    let user = scope.clients.users.profile(&caller, id).await?;
    if user.is_guest {
        return Ok(None);
    }
    let customer = PanelCustomer { id: Some(id), record_id: None, email: verified_email(user) };
    let subject = PanelSubject { place: Place::Account, order: None, product: None, customer: Some(customer) };
    scope.clients.apps.app_panel(&caller, app, SignedSubject::new(&subject, &scope.keys)?).await.map(Some)
}

/// Returns the address that an app may get with an account's id. Anybody can register with somebody else's.
pub fn verified_email(user: User) -> Option<String> {
    user.email_verified.then_some(user.email)
}

/// Returns the caller, with the language in which an app should reply.
pub fn reader(scope: &Scope, language: Option<String>) -> Result<Caller, Error> {
    let language = crate::scope::parse_language(language)?.or(scope.caller.language).or(scope.language(None)?);
    Ok(Caller { language, ..scope.caller.clone() })
}
