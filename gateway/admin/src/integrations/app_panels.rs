//! Apps' panels and actions in the console.

use apps::api::AppsClient;
use apps::panels::{ActionRequest, AppPanel, AppPanelsApi, SignedSubject};
use apps::protocol::{ActionResult, PanelCustomer, PanelOrder, PanelProduct, PanelSubject, Place};
use gateway_core::errors::found;
use gateway_core::scalars::id_of;
use gateway_macros::mutations;
use gateway_shop::integrations::app_panels::{reader, verified_email};
use gateway_shop::scope::Scope;
use graphql::{Context, Enum, ID, Object};
use orders_client::OrdersApi;
use orders_client::customers::CustomersApi;
use products_client::GroupsApi;
use service::{Caller, Error, Found, Permission};
use users_client::UsersApi;

/// A page of the console that shows apps' panels and actions.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
pub enum AppPlace {
    /// An order.
    Order,
    /// A product group.
    Product,
    /// A customer record.
    Customer,
}

/// Queries about the panels of apps.
#[derive(Default)]
pub struct AppPanelQueries;

#[Object]
impl AppPanelQueries {
    /// An app's panel and actions for an object; null if it has nothing to show to the caller (ORDERS_READ,
    /// CATALOGUE_READ or CUSTOMERS_READ, by the place). It can take 14 seconds, so ask for each in a request of its own.
    #[graphql(complexity = "2000 + child_complexity")]
    async fn app_panel(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The id of one of the `panelApps`.")] app_id: ID,
        #[graphql(desc = "The kind of page.")] place: AppPlace,
        #[graphql(desc = "The id of the order, product group or customer.")] object_id: ID,
        #[graphql(desc = "The reader's language, e.g. de; by default that of the request.")] language: Option<String>,
    ) -> Option<AppPanel> {
        let scope = Scope::of(ctx);
        let panel = async {
            let subject = subject(scope, place, &object_id).await?;
            scope.clients.apps.app_panel(&reader(scope, language)?, id_of(&app_id, "app_id")?, subject).await
        };
        found(ctx, Box::pin(panel).await)
    }
}

/// Mutations that apps offer.
#[derive(Default)]
pub struct AppActionMutations;

#[mutations]
impl AppActionMutations {
    /// Runs an app's action (ORDERS_READ, CATALOGUE_READ or CUSTOMERS_READ, by the place, and the action's own
    /// permission). After APP_FAILED the app may still have acted, so try again with the same idempotency key.
    #[graphql(complexity = "2000 + child_complexity")]
    #[mutation(
        AppsClient::RUN_APP_ACTION,
        key = "Idempotency key: a repetition reaches the app with the same key, so that it acts only once.",
        returns(result = "The app's reply")
    )]
    async fn run_app_action(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The app's id.")] app_id: ID,
        #[graphql(desc = "The kind of page.")] place: AppPlace,
        #[graphql(desc = "The id of the order, product group or customer.")] object_id: ID,
        #[graphql(desc = "The action's id, of 1 to 60 characters.")] action_id: String,
        #[graphql(desc = "The language of the app's message, e.g. de; by default that of the request.")]
        language: Option<String>,
    ) -> Result<ActionResult, Error> {
        let key = caller.idempotency_key.as_ref().map(|key| key.as_str().to_owned());
        let request = ActionRequest { subject: Box::pin(subject(scope, place, &object_id)).await?, action_id, key };
        scope.clients.apps.run_app_action(&reader(scope, language)?, id_of(&app_id, "app_id")?, request).await
    }
}

/// Reads the page's object as the caller.
async fn subject(scope: &Scope, place: AppPlace, id: &ID) -> Result<SignedSubject, Error> {
    let (clients, caller) = (&scope.clients, &scope.caller);
    let subject = match place {
        AppPlace::Order => {
            caller.require(Permission::OrdersRead)?;
            let order = clients.orders.order(caller, id_of(id, "object_id")?).await?;
            let customer = Some(PanelCustomer { id: Some(order.user_id), record_id: None, email: None });
            let order = Some(PanelOrder { id: order.id, number: order.number });
            PanelSubject { place: Place::Order, order, product: None, customer }
        }
        AppPlace::Product => {
            caller.require(Permission::CatalogueRead)?;
            let group = clients.products.group(caller, id_of(id, "object_id")?).await?;
            let product = Some(PanelProduct { group_id: group.id, name: group.name });
            PanelSubject { place: Place::Product, order: None, product, customer: None }
        }
        AppPlace::Customer => {
            caller.require(Permission::CustomersRead)?;
            let record = clients.orders.customer(caller, id_of(id, "object_id")?).await?;
            // An app that linked an account to its unverified address could show it somebody else's data.
            let email = match record.account_id {
                Some(account) => clients.users.profile(caller, account).await.found()?.and_then(verified_email),
                None => Some(record.email).filter(|email| !email.is_empty()),
            };
            let customer = Some(PanelCustomer { id: record.account_id, record_id: Some(record.id), email });
            PanelSubject { place: Place::Customer, order: None, product: None, customer }
        }
    };
    SignedSubject::new(&subject, &scope.keys)
}
