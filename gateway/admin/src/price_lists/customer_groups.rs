//! Customer groups and their members.

use domain::UserId;
use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::{fault, found};
use gateway_core::payload;
use gateway_core::scalars::id_of;
use gateway_shop::integrations::metadata_mutations::customer_record;
use gateway_shop::scope::Scope;
use graphql::{Context, ID, InputObject, Object, Result, SimpleObject};
use products_client::ProductsClient;
use products_client::customer_groups::{CustomerGroup, CustomerGroupFields, CustomerGroupsApi, SetMembership};
use service::Error;
use users_client::UsersApi;

/// An account in a customer group.
#[derive(Debug, Clone, SimpleObject)]
pub struct CustomerGroupMember {
    /// The account's id.
    account_id: ID,
    /// The account's email address; null if the account is closed.
    email: Option<String>,
}

/// The customer group of an account.
#[derive(Debug, Clone, SimpleObject)]
pub struct CustomerGroupMembership {
    /// The customer group's id.
    group_id: ID,
    /// Whether the storefront shows members prices without tax.
    show_net_prices: bool,
}

/// Input for `createCustomerGroup`.
#[derive(Debug, InputObject)]
pub struct CreateCustomerGroupInput {
    /// A unique name of up to 100 characters.
    name: String,
    /// Whether the storefront shows members prices without tax. Defaults to false.
    show_net_prices: Option<bool>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `updateCustomerGroup`. An absent field keeps its value.
#[derive(Debug, InputObject)]
pub struct UpdateCustomerGroupInput {
    /// The customer group's id.
    id: ID,
    /// A unique name of up to 100 characters.
    name: Option<String>,
    /// Whether the storefront shows members prices without tax.
    show_net_prices: Option<bool>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `deleteCustomerGroup`.
#[derive(Debug, InputObject)]
pub struct DeleteCustomerGroupInput {
    /// The customer group's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `setCustomerGroup`.
#[derive(Debug, InputObject)]
pub struct SetCustomerGroupInput {
    /// The id of the account, or of its customer record.
    account_id: ID,
    /// The account's new group; null for none.
    group_id: Option<ID>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `createCustomerGroup`.
    CreateCustomerGroupPayload {
        /// The new group; null if there are userErrors.
        customer_group: CustomerGroup
    }
}

payload! {
    /// The result of `updateCustomerGroup`.
    UpdateCustomerGroupPayload {
        /// The changed group; null if there are userErrors.
        customer_group: CustomerGroup
    }
}

payload! {
    /// The result of `deleteCustomerGroup`.
    DeleteCustomerGroupPayload {
        /// The id of the deleted group; null if there are userErrors.
        deleted_id: ID
    }
}

payload! {
    /// The result of `setCustomerGroup`.
    SetCustomerGroupPayload {
        /// The account's id; null if there are userErrors.
        account_id: ID
    }
}

/// Queries about customer groups.
#[derive(Default)]
pub struct CustomerGroupQueries;

#[Object]
impl CustomerGroupQueries {
    /// All customer groups, at most 200, by name (CUSTOMERS_READ or CATALOGUE_READ).
    #[graphql(complexity = "cost(Some(20), child_complexity)")]
    async fn customer_groups(&self, ctx: &Context<'_>) -> Result<Vec<CustomerGroup>> {
        let scope = Scope::of(ctx);
        ProductsClient::CUSTOMER_GROUPS.authorise(&scope.caller).map_err(fault)?;
        scope.clients.products.customer_groups(&scope.caller).await.map_err(fault)
    }

    /// The members of a customer group (CUSTOMERS_READ).
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn customer_group_members(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The customer group's id.")] group_id: ID,
        #[graphql(default = 20, desc = "Page size, 0 to 100.")] first: Option<i32>,
        #[graphql(desc = "Returns the items after this cursor.")] after: Option<String>,
    ) -> Result<Connection<CustomerGroupMember>> {
        let scope = Scope::of(ctx);
        ProductsClient::CUSTOMER_GROUP_MEMBERS.authorise(&scope.caller).map_err(fault)?;
        let id = id_of(&group_id, "group_id").map_err(fault)?;
        let page = PageArguments::new(ctx, first, after).map_err(fault)?;
        let members =
            scope.clients.products.customer_group_members(&scope.caller, id, &page.query()).await.map_err(fault)?;
        let users = match members.items.as_slice() {
            [] => Vec::new(),
            ids => scope.clients.users.users_by_ids(&scope.caller, ids).await.map_err(fault)?,
        };
        Ok(page.connection(members, |id| CustomerGroupMember {
            account_id: ID::from(id),
            email: users.iter().find(|user| user.id == id).map(|user| user.email.clone()),
        }))
    }

    /// The customer group of an account; null if it is in none. Another user's account needs CUSTOMERS_READ.
    async fn customer_group_membership(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The account's id. Defaults to the caller's.")] account_id: Option<ID>,
    ) -> Option<CustomerGroupMembership> {
        let scope = Scope::of(ctx);
        let read = async {
            ProductsClient::MEMBERSHIP.authorise(&scope.caller)?;
            let id = match &account_id {
                Some(id) => id_of(id, "account_id")?,
                None => scope.caller.user()?.user_id,
            };
            scope.clients.products.membership(&scope.caller, id).await
        };
        let membership = found(ctx, read.await)?;
        Some(CustomerGroupMembership {
            group_id: ID::from(membership.group_id?),
            show_net_prices: membership.show_net_prices,
        })
    }
}

/// Mutations of customer groups.
#[derive(Default)]
pub struct CustomerGroupMutations;

#[Object]
impl CustomerGroupMutations {
    /// Creates a customer group (CUSTOMERS_WRITE). The userError is CUSTOMER_GROUP_EXISTS if the name is taken.
    async fn create_customer_group(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The new group.")] input: CreateCustomerGroupInput,
    ) -> Result<CreateCustomerGroupPayload> {
        let scope = Scope::of_mutation(ctx);
        let create = async {
            let caller = scope.caller_for(ProductsClient::CREATE_CUSTOMER_GROUP, input.idempotency_key.as_deref())?;
            let fields = CustomerGroupFields { name: Some(input.name), show_net_prices: input.show_net_prices };
            scope.clients.products.create_customer_group(&caller, fields).await
        };
        CreateCustomerGroupPayload::new(create.await)
    }

    /// Changes a customer group (CUSTOMERS_WRITE).
    async fn update_customer_group(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The changes.")] input: UpdateCustomerGroupInput,
    ) -> Result<UpdateCustomerGroupPayload> {
        let scope = Scope::of_mutation(ctx);
        let update = async {
            let caller = scope.caller_for(ProductsClient::UPDATE_CUSTOMER_GROUP, input.idempotency_key.as_deref())?;
            let fields = CustomerGroupFields { name: input.name, show_net_prices: input.show_net_prices };
            scope.clients.products.update_customer_group(&caller, id_of(&input.id, "id")?, fields).await
        };
        UpdateCustomerGroupPayload::new(update.await)
    }

    /// Deletes a customer group (CUSTOMERS_WRITE). The userError is CUSTOMER_GROUP_IN_USE while it has a price list.
    async fn delete_customer_group(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The group to delete.")] input: DeleteCustomerGroupInput,
    ) -> Result<DeleteCustomerGroupPayload> {
        let scope = Scope::of_mutation(ctx);
        let delete = async {
            let caller = scope.caller_for(ProductsClient::DELETE_CUSTOMER_GROUP, input.idempotency_key.as_deref())?;
            scope.clients.products.delete_customer_group(&caller, id_of(&input.id, "id")?).await
        };
        DeleteCustomerGroupPayload::new(delete.await.map(|()| input.id))
    }

    /// Moves an account into a customer group, or out of its group (CUSTOMERS_WRITE).
    async fn set_customer_group(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The account and its group.")] input: SetCustomerGroupInput,
    ) -> Result<SetCustomerGroupPayload> {
        let scope = Scope::of_mutation(ctx);
        let set = async {
            let caller = scope.caller_for(ProductsClient::SET_MEMBERSHIP, input.idempotency_key.as_deref())?;
            let account: UserId = id_of(&input.account_id, "account_id")?;
            let group_id = input.group_id.as_ref().map(|id| id_of(id, "group_id")).transpose()?;
            let account = customer_record(scope, account).await?.and_then(|it| it.account_id).unwrap_or(account);
            // A closed account can still leave its group.
            if group_id.is_some() && scope.clients.users.users_by_ids(&caller, &[account]).await?.is_empty() {
                return Err(Error::invalid("account_id", "not_found", "account not found"));
            }
            scope.clients.products.set_membership(&caller, account, SetMembership { group_id }).await.map(|_| account)
        };
        SetCustomerGroupPayload::new(set.await.map(ID::from))
    }
}
