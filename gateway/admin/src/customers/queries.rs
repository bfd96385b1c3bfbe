//! The type and the queries of customer records.

use cart_client::CartApi;
use domain::{CustomerId, Metadata, MetadataItem, OrderId};
use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::{fault, found};
use gateway_core::scalars::id_of;
use gateway_shop::accounts::export::{purchases, reviews_by};
use gateway_shop::integrations::metadata::items;
use gateway_shop::scope::Scope;
use graphql::{ComplexObject, Context, ID, Object, Result, SimpleObject};
use orders_client::customers::{self, CustomerFilter, CustomersApi, LastOrder};
use orders_client::erasure::{ErasureApi, ErasureDelay, Retention};
use orders_client::notes::OrderNotesApi;
use orders_client::summaries::OrderSummariesApi;
use orders_client::{OrderFilter, fulfillments};
use products_client::customer_groups::CustomerGroupsApi;
use serde_json::json;
use service::{Error, Found, Permission};
use users_client::UsersApi;
use users_client::metadata::CustomerMetadata;

/// The account and the guests who share an email address. `orders(customerId:)` lists their orders.
#[derive(SimpleObject)]
#[graphql(complex)]
pub struct Customer(#[graphql(flatten)] pub customers::Customer);

#[ComplexObject]
impl Customer {
    /// The number of orders from the shop's previous software, whatever their status.
    fn imported_order_count(&self) -> i32 {
        self.0.imported.as_ref().map_or(0, |history| history.order_count)
    }

    /// The newest imported order, whatever its status. Its id is for `importedOrder`.
    fn last_imported_order(&self) -> Option<LastOrder> {
        let history = self.0.imported.as_ref()?;
        Some(LastOrder {
            id: OrderId(history.last_id.uuid()),
            number: history.last_number.clone(),
            created_at: history.last_placed_at,
        })
    }

    /// The orders that the customer's requested erasure waits for: at most 100, newest first. Empty without ORDERS_READ.
    #[graphql(complexity = "10 + child_complexity")]
    async fn erasure_delays(&self, ctx: &Context<'_>) -> Result<Vec<ErasureDelay>> {
        let scope = Scope::of(ctx);
        if self.0.erasure_requested_at.is_none() || !scope.caller.can(Permission::OrdersRead) {
            return Ok(Vec::new());
        }
        scope.clients.orders.erasure_delays(&scope.caller, self.0.id).await.map_err(fault)
    }

    /// Public metadata, including that of the account, sorted by key.
    #[graphql(complexity = "5 + child_complexity")]
    async fn metadata(&self, ctx: &Context<'_>) -> Result<Vec<MetadataItem>> {
        Ok(overlaid(&self.0.metadata, self.account_lists(ctx).await?.map(|lists| lists.metadata)))
    }

    /// Private metadata, including that of the account, sorted by key.
    #[graphql(complexity = "5 + child_complexity")]
    async fn private_metadata(&self, ctx: &Context<'_>) -> Result<Vec<MetadataItem>> {
        Ok(overlaid(&self.0.private_metadata, self.account_lists(ctx).await?.and_then(|lists| lists.private_metadata)))
    }
}

impl Customer {
    async fn account_lists(&self, ctx: &Context<'_>) -> Result<Option<CustomerMetadata>> {
        let Some(account) = self.0.account_id else { return Ok(None) };
        let scope = Scope::of(ctx);
        scope.loaders.customer_metadata(&scope.caller, account).await.map_err(fault)
    }
}

/// Merges two lists. The account's values win, because a record gets entries only while it has no account.
fn overlaid(record: &Metadata, account: Option<Metadata>) -> Vec<MetadataItem> {
    let account = account.unwrap_or_default();
    items(&record.items().iter().chain(account.items()).map(|item| (&item.key, &item.value)).collect())
}

/// Customer queries.
#[derive(Default)]
pub struct CustomerQueries;

#[Object]
impl CustomerQueries {
    /// The customers, one per email address, newest first (CUSTOMERS_READ).
    #[graphql(complexity = "cost(first, child_complexity)")]
    #[expect(clippy::too_many_arguments, reason = "they are the GraphQL field's arguments")]
    async fn customers(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 20, desc = "Page size, 0 to 100.")] first: Option<i32>,
        #[graphql(desc = "Returns the items after this cursor.")] after: Option<String>,
        #[graphql(
            desc = "Each word must start a word of the name, email address, phone number or a postal address, ignoring \
                    case and accents. With an @ after its first character, the text must start the email address. \
                    At most 254 characters."
        )]
        q: Option<String>,
        #[graphql(desc = "Only customers with this tag, ignoring case and accents.")] tag: Option<String>,
        #[graphql(desc = "Only customers who agreed to the newsletter; if false, only the others.")] newsletter_consent: Option<bool>,
        #[graphql(desc = "Only customers with an account; if false, only the others.")] has_account: Option<bool>,
        #[graphql(desc = "Only customers with at least this many orders.")] min_orders: Option<i32>,
    ) -> Result<Connection<Customer>> {
        let (scope, page) = (Scope::of(ctx), PageArguments::new(ctx, first, after).map_err(fault)?);
        let filter = CustomerFilter { q, tag, newsletter_consent, has_account, min_orders };
        let customers = scope.clients.orders.customers(&scope.caller, filter, page.query()).await.map_err(fault)?;
        Ok(page.connection(customers, Customer))
    }

    /// Several customers, newest first, without those that do not exist (CUSTOMERS_READ).
    #[graphql(complexity = "1 + ids.len().saturating_mul(child_complexity)")]
    async fn customers_by_ids(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "At most 100 ids of customer records.")] ids: Vec<ID>,
    ) -> Result<Vec<Customer>> {
        let scope = Scope::of(ctx);
        let ids = ids.iter().map(|id| id_of(id, "ids")).collect::<Result<Vec<CustomerId>, Error>>().map_err(fault)?;
        let customers = scope.clients.orders.customers_by_ids(&scope.caller, &ids).await.map_err(fault)?;
        Ok(customers.into_iter().map(Customer).collect())
    }

    /// A customer; null if there is none (CUSTOMERS_READ).
    async fn customer(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The id of the record, or of one of its users.")] id: ID,
    ) -> Option<Customer> {
        let scope = Scope::of(ctx);
        found(ctx, scope.clients.orders.customer(&scope.caller, id.parse().ok()?).await).map(Customer)
    }

    /// The state of the retention period, `Shop.retentionDays` (SETTINGS_WRITE).
    async fn retention(&self, ctx: &Context<'_>) -> Result<Retention> {
        let scope = Scope::of(ctx);
        let retention = scope.clients.orders.retention(&scope.caller).await.map_err(fault)?;
        // This process knows of its own change before the orders service does.
        let is_confirmed = retention.is_confirmed || scope.shop().map_err(fault)?.retention_days.is_some();
        Ok(Retention { is_confirmed, ..retention })
    }

    /// A copy of a customer's data as JSON, including staff notes, for an access request (CUSTOMERS_READ and ORDERS_READ).
    #[graphql(complexity = 10001)]
    async fn customer_data(&self, ctx: &Context<'_>, #[graphql(desc = "The customer's id.")] id: ID) -> Option<String> {
        found(ctx, Box::pin(copy_of_data(Scope::of(ctx), id.parse().ok()?)).await)
    }
}

async fn copy_of_data(scope: &Scope, id: CustomerId) -> Result<String, Error> {
    let (clients, caller) = (&scope.clients, &scope.caller);
    let data = clients.orders.customer_data(caller, id).await?;
    let purchases =
        purchases(scope, OrderFilter { customer_id: Some(data.customer.id), ..OrderFilter::default() }).await?;
    // An orders process of the previous release ignores that filter.
    if purchases.orders.iter().any(|order| !data.user_ids.contains(&order.user_id)) {
        return Err(Error::unavailable("the orders service listed another customer's order"));
    }
    let (mut accounts, mut carts, mut notes, mut tags) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
    let reviews = reviews_by(scope, &data.user_ids).await?;
    for user in data.user_ids {
        accounts.extend(clients.users.export(caller, user).await.found()?);
        carts.extend(clients.cart.active_cart_of_user(caller, user).await?);
    }
    for some in purchases.orders.chunks(fulfillments::MAX_ORDERS) {
        let ids: Vec<OrderId> = some.iter().map(|order| order.id).collect();
        notes.extend(clients.orders.notes(caller, &ids).await?);
        let summaries = clients.orders.order_summaries(caller, &ids).await?;
        tags.extend(summaries.iter().map(|order| json!({ "order_id": order.order_id, "tags": order.tags })));
    }
    let group = group_name(scope, &data.customer).await?;
    let copy = json!({
        "customer": data.customer, "accounts": accounts, "purchases": purchases, "order_notes": notes, "order_tags": tags,
        "withdrawals": data.withdrawals, "draft_orders": data.draft_orders, "carts": carts,
        "form_submissions": data.form_submissions, "customer_group": group, "reviews": reviews,
    });
    serde_json::to_string_pretty(&copy).map_err(Error::internal)
}

async fn group_name(scope: &Scope, customer: &customers::Customer) -> Result<Option<String>, Error> {
    let (products, caller) = (&scope.clients.products, &scope.caller);
    let Some(account) = customer.account_id else { return Ok(None) };
    let Some(id) = products.membership(caller, account).await?.group_id else { return Ok(None) };
    Ok(products.customer_groups(caller).await?.into_iter().find(|group| group.id == id).map(|group| group.name))
}
