//! GraphQL fields of the shop setup: the first admin, the checklist, connection tests and the removal of the demo.

use cart_client::demo_samples::DemoSamplesApi;
use gateway_core::errors::{fault, settle};
use gateway_core::payload;
use gateway_shop::accounts::mutations::logged_in;
use gateway_shop::scope::Scope;
use gateway_shop::session_payload;
use graphql::{Context, Enum, InputObject, Object, Result, SimpleObject};
use payments_client::PaymentsClient;
use payments_client::hosted::HostedPaymentsApi;
use payments_client::paypal::PayPalApi;
use products_client::demo_data::DemoDataApi;
use service::Error;
use shop_settings::{EmailText, SettingsApi, ShopChanges};
use users_client::setup::{EmailPreview, FirstAdmin, PreviewEmail, SetupApi};
use users_client::{Secret, UsersClient};

use crate::settings::checklist::{Facts, Setup};
use crate::settings::demo_changes;

/// Setup queries.
#[derive(Default)]
pub struct SetupQueries;

#[Object]
impl SetupQueries {
    /// The setup checklist (SETTINGS_READ).
    #[graphql(complexity = "100 + child_complexity")]
    async fn setup(&self, ctx: &Context<'_>) -> Result<Setup> {
        let scope = Scope::of(ctx);
        UsersClient::SETUP_STATUS.authorise(&scope.caller).map_err(fault)?;
        let (facts, shop) = (Box::pin(Facts::gather(scope)).await, scope.shop().map_err(fault)?);
        let mut setup = facts.setup(&shop);
        setup.warnings.extend(demo_changes::warnings(scope, facts.accounts, &shop).await);
        Ok(setup)
    }
}

/// Input for `createFirstAdmin`.
#[derive(Debug, InputObject)]
pub struct CreateFirstAdminInput {
    /// The token from the setup link. The demo admin omits it.
    token: Option<String>,
    /// The email address. Must be unique, ignoring case.
    email: String,
    /// The display name. Must be unique.
    username: String,
    /// The password: at least 8 characters, at most 72 bytes.
    password: String,
    /// Idempotency key: repeating the mutation with the same key has no further effect. Must be a random UUID if the
    /// caller is anonymous.
    idempotency_key: Option<String>,
}

session_payload! {
    /// The result of `createFirstAdmin`.
    CreateFirstAdminPayload, "if the account was not created"
}

/// An external service that the shop connects to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
pub enum ExternalService {
    /// Stripe. The test makes one read request.
    Stripe,
    /// The mail server. The test sends an email to the caller, at most 20 an hour. An API key cannot run it.
    Smtp,
}

/// Input for `renderEmail`.
#[derive(InputObject)]
pub struct RenderEmailInput {
    /// The email and its wording, which is not saved.
    wording: EmailText,
    /// Whether to also send it to the caller's own address. A shop can send 20 test emails an hour.
    #[graphql(default = false)]
    send: bool,
}

payload! {
    /// The result of `renderEmail`.
    RenderEmailPayload {
        /// The email; null if there are userErrors.
        preview: EmailPreview
    }
}

/// Input for `testConnection`.
#[derive(Debug, InputObject)]
pub struct TestConnectionInput {
    /// The service to test.
    service: ExternalService,
}

/// The result of a connection test.
#[derive(Debug, SimpleObject)]
pub struct ConnectionTest {
    /// Why the test failed, in English, with the service's own message; null if it succeeded.
    pub(super) failure: Option<String>,
}

payload! {
    /// The result of `testConnection`.
    TestConnectionPayload {
        /// The test's result; null if there are userErrors.
        test: ConnectionTest
    }
}

/// Input for `testPayPalConnection`.
#[derive(Debug, InputObject)]
pub struct TestPayPalConnectionInput {
    /// Idempotency key. This mutation is safe to repeat with or without one.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `testPayPalConnection`.
    TestPayPalConnectionPayload {
        /// The test's result; null if there are userErrors.
        test: ConnectionTest
    }
}

pub(super) fn failure_of(test: Result<(), Error>) -> Result<Option<String>, Error> {
    match test {
        Ok(()) => Ok(None),
        Err(error) if error.is_domain() => Ok(Some(error.message.to_string())),
        Err(error) => Err(error),
    }
}

/// Input for `removeDemoData`.
#[derive(Debug, Default, InputObject)]
pub struct RemoveDemoDataInput {
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `removeDemoData`.
    RemoveDemoDataPayload {
        /// The number of product variants that this call deleted; null if there are userErrors.
        deleted_variants: i32
    }
}

/// Setup mutations.
#[derive(Default)]
pub struct SetupMutations;

#[Object]
impl SetupMutations {
    /// Creates the first admin who is not a demo login, and logs them in. Needs the token of the link that `prost up`
    /// or `prost users setup-link` prints, unless the caller is the demo admin.
    async fn create_first_admin(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The token and the new account.")] input: CreateFirstAdminInput,
    ) -> Result<CreateFirstAdminPayload> {
        let scope = Scope::of_mutation(ctx);
        let create = async {
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let (token, password) = (input.token.map(Secret::new), Secret::new(input.password));
            let admin = FirstAdmin { token, email: input.email, username: input.username, password };
            scope.clients.users.create_first_admin(&caller, admin).await
        };
        let answer = match settle(create.await)? {
            (Some(answer), _) => answer,
            (None, user_errors) => return Ok(CreateFirstAdminPayload { user: None, token: None, user_errors }),
        };
        let (user, token, user_errors) = logged_in(ctx, scope, answer, None).await?;
        Ok(CreateFirstAdminPayload { user: Some(user), token: Some(token), user_errors })
    }

    /// Tests the connection to Stripe or to the mail server (SETTINGS_WRITE). Each call runs a new test.
    async fn test_connection(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The service to test.")] input: TestConnectionInput,
    ) -> Result<TestConnectionPayload> {
        let scope = Scope::of_mutation(ctx);
        let test = async {
            let caller = scope.caller_for(PaymentsClient::TEST_PROVIDER_CONNECTION, None)?;
            let failure = match input.service {
                ExternalService::Smtp => scope.clients.users.send_test_email(&caller).await?.failure,
                ExternalService::Stripe => failure_of(scope.clients.payments.test_provider_connection(&caller).await)?,
            };
            Ok::<_, Error>(ConnectionTest { failure })
        };
        TestConnectionPayload::new(test.await)
    }

    /// Previews a customer email with example data, and can send it as a test email (SETTINGS_WRITE).
    async fn render_email(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The email to preview.")] input: RenderEmailInput,
    ) -> Result<RenderEmailPayload> {
        let scope = Scope::of_mutation(ctx);
        let request = PreviewEmail { wording: input.wording, send: input.send };
        let render = async {
            scope.clients.users.preview_email(&scope.caller_for(UsersClient::PREVIEW_EMAIL, None)?, request).await
        };
        RenderEmailPayload::new(render.await)
    }

    /// Tests the connection to PayPal (SETTINGS_WRITE). Each call creates a PayPal order that nobody is asked to pay.
    async fn test_pay_pal_connection(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "An optional idempotency key.")] input: Option<TestPayPalConnectionInput>,
    ) -> Result<TestPayPalConnectionPayload> {
        let scope = Scope::of_mutation(ctx);
        let key = input.and_then(|input| input.idempotency_key);
        let test = async {
            let caller = scope.caller_for(PaymentsClient::TEST_PAYPAL_CONNECTION, key.as_deref())?;
            failure_of(scope.clients.payments.test_paypal_connection(&caller).await)
        };
        TestPayPalConnectionPayload::new(test.await.map(|failure| ConnectionTest { failure }))
    }

    /// Deletes the demo logins and the demo products and categories that nobody has edited, and ends demo mode for good
    /// (ADMIN role). Orders are kept. The demo admin gets the userError OWN_ADMIN_REQUIRED. After any other error,
    /// repeat the mutation to finish the removal. It also disables the demo's unedited sample discounts, such as
    /// WELCOME10, and deletes its sample shipping methods. Test orders with the tag `demo-sample` are cancelled unless they
    /// have shipped, and leave the order lists.
    async fn remove_demo_data(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "An optional idempotency key.")] input: Option<RemoveDemoDataInput>,
    ) -> Result<RemoveDemoDataPayload> {
        let scope = Scope::of_mutation(ctx);
        let key = input.and_then(|input| input.idempotency_key);
        let remove = async {
            let (caller, clients) =
                (scope.caller_for(UsersClient::REMOVE_DEMO_LOGINS, key.as_deref())?, &scope.clients);
            // First, because it refuses a caller who would be locked out.
            clients.users.remove_demo_logins(&caller).await?;
            super::demo::cancel_sample_orders(scope).await?;
            clients.cart.remove_demo_samples(&caller).await?;
            let removed = clients.products.remove_demo_data(&caller).await?;
            let changes = ShopChanges { demo_removed: Some(true), ..ShopChanges::default() };
            scope.current_shop.set(clients.settings.update_shop(&caller, changes).await?);
            Ok::<_, Error>(removed.variants)
        };
        RemoveDemoDataPayload::new(Box::pin(remove).await)
    }
}
