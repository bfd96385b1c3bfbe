//! GraphQL mutations of apps.

use apps::Capability;
use apps::api::{AppsApi, AppsClient, CreateApp, UpdateApp};
use gateway_core::errors::{UserError, settle};
use gateway_core::payload;
use gateway_core::scalars::id_of;
use gateway_shop::scope::Scope;
use graphql::{Context, ID, InputObject, Object, Result, SimpleObject};

use crate::integrations::apps::App;

/// Input for `createApp`.
#[derive(Debug, InputObject)]
pub struct CreateAppInput {
    /// The name, of 1 to 60 characters. Shoppers see it if the app is a payment method.
    name: String,
    /// The http or https URL to post requests to: at most 2,000 characters, without a username or password.
    url: String,
    /// The requests that the app handles; at least one.
    capabilities: Vec<Capability>,
    /// Whether new purchases use the app; true by default. In a live shop, enable it once it has its secret.
    enabled: Option<bool>,
    /// Whether the app's payments are tests; by default true unless the shop is live.
    test_mode: Option<bool>,
    /// Whether a checkout continues if the app's checkout rules, or rates that may hide methods, fail; false by default.
    allow_on_failure: Option<bool>,
    /// Whether the app's shipping rates may hide the shop's methods; false by default.
    hides_methods: Option<bool>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `updateApp`.
#[derive(Debug, InputObject)]
pub struct UpdateAppInput {
    /// The app's id.
    id: ID,
    /// The new name, of 1 to 60 characters.
    name: Option<String>,
    /// The new URL, which unfinished payments also use.
    url: Option<String>,
    /// The requests that the app handles; at least one. PAYMENT cannot be removed.
    capabilities: Option<Vec<Capability>>,
    /// Whether new purchases use the app.
    enabled: Option<bool>,
    /// Whether the app's payments are tests. It cannot be turned on while a payment or refund is unfinished.
    test_mode: Option<bool>,
    /// Whether a checkout continues if the app's checkout rules, or rates that may hide methods, fail.
    allow_on_failure: Option<bool>,
    /// Whether the app's shipping rates may hide the shop's methods.
    hides_methods: Option<bool>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `rotateAppSecret`.
#[derive(Debug, InputObject)]
pub struct RotateAppSecretInput {
    /// The app's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `deleteApp`.
#[derive(Debug, InputObject)]
pub struct DeleteAppInput {
    /// The app's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// The result of `createApp`.
#[derive(SimpleObject)]
pub struct CreateAppPayload {
    /// The app; null if there are userErrors.
    app: Option<App>,
    /// The signing secret, whsec_…. Store it now: no query returns it.
    secret: Option<String>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// The result of `rotateAppSecret`.
#[derive(SimpleObject)]
pub struct RotateAppSecretPayload {
    /// The app; null if there are userErrors.
    app: Option<App>,
    /// The signing secret, whsec_…. Store it now: no query returns it.
    secret: Option<String>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

payload! {
    /// The result of `updateApp`.
    UpdateAppPayload {
        /// The changed app; null if there are userErrors.
        app: App
    }
}

payload! {
    /// The result of `deleteApp`.
    DeleteAppPayload {
        /// The id of the deleted app; null if there are userErrors.
        deleted_id: ID
    }
}

/// Mutations of apps.
#[derive(Default)]
pub struct AppMutations;

#[Object]
impl AppMutations {
    /// Connects an app and returns its secret (admins only). A shop can have 20 enabled apps.
    async fn create_app(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The app's name, URL and capabilities.")] input: CreateAppInput,
    ) -> Result<CreateAppPayload> {
        let scope = Scope::of_mutation(ctx);
        let change = async {
            let caller = scope.caller_for(AppsClient::CREATE_APP, input.idempotency_key.as_deref())?;
            let CreateAppInput { name, url, capabilities, enabled, test_mode, allow_on_failure, hides_methods, .. } =
                input;
            let new = CreateApp { name, url, capabilities, enabled, test_mode, allow_on_failure, hides_methods };
            scope.clients.apps.create_app(&caller, new).await.inspect(|_| scope.forget_payment_offer())
        };
        let (issued, user_errors) = settle(change.await)?;
        scope.session.mark_secret();
        let (app, secret) = issued.map_or((None, None), |issued| (Some(issued.app.into()), issued.secret));
        Ok(CreateAppPayload { app, secret, user_errors })
    }

    /// Changes an app (admins only). Absent fields keep their value.
    async fn update_app(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The app and its changes.")] input: UpdateAppInput,
    ) -> Result<UpdateAppPayload> {
        let scope = Scope::of_mutation(ctx);
        let change = async {
            let caller = scope.caller_for(AppsClient::UPDATE_APP, input.idempotency_key.as_deref())?;
            let UpdateAppInput {
                id, name, url, capabilities, enabled, test_mode, allow_on_failure, hides_methods, ..
            } = input;
            let update = UpdateApp { name, url, capabilities, enabled, test_mode, allow_on_failure, hides_methods };
            scope.clients.apps.update_app(&caller, id_of(&id, "id")?, update).await
        };
        UpdateAppPayload::new(change.await.inspect(|_| scope.forget_payment_offer()).map(App::from))
    }

    /// Replaces an app's secret (admins only). Each replaced secret also signs for 24 hours.
    async fn rotate_app_secret(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The app.")] input: RotateAppSecretInput,
    ) -> Result<RotateAppSecretPayload> {
        let scope = Scope::of_mutation(ctx);
        let change = async {
            let caller = scope.caller_for(AppsClient::ROTATE_APP_SECRET, input.idempotency_key.as_deref())?;
            scope.clients.apps.rotate_app_secret(&caller, id_of(&input.id, "id")?).await
        };
        let (issued, user_errors) = settle(change.await)?;
        scope.session.mark_secret();
        let (app, secret) = issued.map_or((None, None), |issued| (Some(issued.app.into()), issued.secret));
        Ok(RotateAppSecretPayload { app, secret, user_errors })
    }

    /// Deletes an app (admins only), after which the shop cannot refund its payments. Fails with APP_HAS_OPEN_PAYMENTS
    /// while a payment or refund is unfinished.
    async fn delete_app(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The app.")] input: DeleteAppInput,
    ) -> Result<DeleteAppPayload> {
        let scope = Scope::of_mutation(ctx);
        let change = async {
            let caller = scope.caller_for(AppsClient::DELETE_APP, input.idempotency_key.as_deref())?;
            scope.clients.apps.delete_app(&caller, id_of(&input.id, "id")?).await
        };
        DeleteAppPayload::new(change.await.inspect(|()| scope.forget_payment_offer()).map(|()| input.id))
    }
}
