//! GraphQL fields of the shop setup: the first admin, the checklist, connection tests and the removal of the demo.

use cart_client::demo_samples::DemoSamplesApi;
use gateway_core::errors::fault;
use gateway_macros::mutations;
use gateway_shop::accounts::mutations::logged_in;
use gateway_shop::scope::Scope;
use gateway_shop::session_payload;
use graphql::{Context, Enum, Object, Result, SimpleObject};
use payments_client::PaymentsClient;
use payments_client::hosted::HostedPaymentsApi;
use payments_client::paypal::PayPalApi;
use products_client::demo_data::DemoDataApi;
use service::{Caller, Error};
use shop_settings::{SettingsApi, ShopChanges};
use users_client::UsersClient;
use users_client::setup::{EmailPreview, FirstAdmin, PreviewEmail, SetupApi};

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

/// The result of a connection test.
#[derive(Debug, SimpleObject)]
pub struct ConnectionTest {
    /// Why the test failed, in English, with the service's own message; null if it succeeded.
    pub(super) failure: Option<String>,
}

pub(super) fn failure_of(test: Result<(), Error>) -> Result<Option<String>, Error> {
    match test {
        Ok(()) => Ok(None),
        Err(error) if error.is_domain() => Ok(Some(error.message.to_string())),
        Err(error) => Err(error),
    }
}

/// Setup mutations.
#[derive(Default)]
pub struct SetupMutations;

#[mutations]
impl SetupMutations {
    /// Creates the first admin who is not a demo login, and logs them in. Needs the token of the link that `prost up`
    /// or `prost users setup-link` prints, unless the caller is the demo admin.
    #[mutation(key = random)]
    async fn create_first_admin(
        ctx: &Context<'_>,
        scope: &Scope,
        caller: &Caller,
        input: FirstAdmin,
    ) -> Result<CreateFirstAdminPayload, Error> {
        let session = scope.clients.users.create_first_admin(caller, input).await?;
        Ok(logged_in(ctx, scope, session, None).await?.into())
    }

    /// Tests the connection to Stripe or to the mail server (SETTINGS_WRITE). Each call runs a new test.
    #[mutation(PaymentsClient::TEST_PROVIDER_CONNECTION, key = none, returns(test = "The test's result"))]
    async fn test_connection(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The service to test.")] service: ExternalService,
    ) -> Result<ConnectionTest, Error> {
        let failure = match service {
            ExternalService::Smtp => scope.clients.users.send_test_email(caller).await?.failure,
            ExternalService::Stripe => failure_of(scope.clients.payments.test_provider_connection(caller).await)?,
        };
        Ok(ConnectionTest { failure })
    }

    /// Previews a customer email with example data, and can send it as a test email (SETTINGS_WRITE).
    #[mutation(UsersClient::PREVIEW_EMAIL, key = none, returns(preview = "The email"))]
    async fn render_email(scope: &Scope, caller: &Caller, input: PreviewEmail) -> Result<EmailPreview, Error> {
        scope.clients.users.preview_email(caller, input).await
    }

    /// Tests the connection to PayPal (SETTINGS_WRITE). Each call creates a PayPal order that nobody is asked to pay.
    #[mutation(
        PaymentsClient::TEST_PAYPAL_CONNECTION,
        key = unneeded,
        optional_input,
        returns(test = "The test's result")
    )]
    async fn test_pay_pal_connection(scope: &Scope, caller: &Caller) -> Result<ConnectionTest, Error> {
        Ok(ConnectionTest { failure: failure_of(scope.clients.payments.test_paypal_connection(caller).await)? })
    }

    /// Deletes the demo logins and the demo products and categories that nobody has edited, and ends demo mode for good
    /// (ADMIN role). Orders are kept. The demo admin gets the userError OWN_ADMIN_REQUIRED. After any other error,
    /// repeat the mutation to finish the removal. It also disables the demo's unedited sample discounts, such as
    /// WELCOME10, and deletes its sample shipping methods. Test orders with the tag `demo-sample` are cancelled unless they
    /// have shipped, and leave the order lists.
    #[mutation(
        UsersClient::REMOVE_DEMO_LOGINS,
        optional_input,
        returns(deleted_variants = "The number of product variants that this call deleted")
    )]
    async fn remove_demo_data(scope: &Scope, caller: &Caller) -> Result<i32, Error> {
        // First, because it refuses a caller who would be locked out.
        scope.clients.users.remove_demo_logins(caller).await?;
        Box::pin(super::demo::cancel_sample_orders(scope)).await?;
        scope.clients.cart.remove_demo_samples(caller).await?;
        let removed = scope.clients.products.remove_demo_data(caller).await?;
        let changes = ShopChanges { demo_removed: Some(true), ..ShopChanges::default() };
        scope.current_shop.set(scope.clients.settings.update_shop(caller, changes).await?);
        Ok(removed.variants)
    }
}
