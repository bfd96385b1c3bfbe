//! GraphQL mutations of apps.

use apps::api::{AppsApi, AppsClient, CreateApp, UpdateApp};
use domain::AppId;
use gateway_macros::mutations;
use gateway_shop::scope::Scope;
use service::{Caller, Error};

use crate::integrations::apps::App;

/// Mutations of apps.
#[derive(Default)]
pub struct AppMutations;

#[mutations]
impl AppMutations {
    /// Connects an app and returns its secret (admins only). A shop can have 20 enabled apps.
    #[mutation(
        AppsClient::CREATE_APP,
        returns(app = "The app", secret = "The signing secret, whsec_…. Store it now: no query returns it.")
    )]
    async fn create_app(scope: &Scope, caller: &Caller, input: CreateApp) -> Result<(App, Option<String>), Error> {
        let issued = scope.clients.apps.create_app(caller, input).await?;
        scope.forget_payment_offer();
        scope.session.mark_secret();
        Ok((issued.app.into(), issued.secret))
    }

    /// Changes an app (admins only). Absent fields keep their value.
    #[mutation(AppsClient::UPDATE_APP, returns(app = "The changed app"))]
    async fn update_app(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The app's id.")] id: AppId,
        input: UpdateApp,
    ) -> Result<App, Error> {
        let app = scope.clients.apps.update_app(caller, id, input).await?;
        scope.forget_payment_offer();
        Ok(app.into())
    }

    /// Replaces an app's secret (admins only). Each replaced secret also signs for 24 hours.
    #[mutation(
        AppsClient::ROTATE_APP_SECRET,
        returns(app = "The app", secret = "The signing secret, whsec_…. Store it now: no query returns it.")
    )]
    async fn rotate_app_secret(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The app's id.")] id: AppId,
    ) -> Result<(App, Option<String>), Error> {
        let issued = scope.clients.apps.rotate_app_secret(caller, id).await?;
        scope.session.mark_secret();
        Ok((issued.app.into(), issued.secret))
    }

    /// Deletes an app (admins only), after which the shop cannot refund its payments. Fails with APP_HAS_OPEN_PAYMENTS
    /// while a payment or refund is unfinished.
    #[mutation(AppsClient::DELETE_APP, returns(deleted_id = "The id of the deleted app"))]
    async fn delete_app(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The app's id.")] id: AppId,
    ) -> Result<AppId, Error> {
        scope.clients.apps.delete_app(caller, id).await?;
        scope.forget_payment_offer();
        Ok(id)
    }
}
