//! Customer groups and their members.

use domain::{CustomerGroupId, UserId};
use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::{fault, found};
use gateway_core::scalars::id_of;
use gateway_macros::mutations;
use gateway_shop::integrations::metadata_mutations::customer_record;
use gateway_shop::scope::Scope;
use graphql::{Context, ID, Object, Result, SimpleObject};
use products_client::ProductsClient;
use products_client::customer_groups::{CustomerGroup, CustomerGroupFields, CustomerGroupsApi, SetMembership};
use service::{Caller, Error};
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

#[mutations]
impl CustomerGroupMutations {
    /// Creates a customer group (CUSTOMERS_WRITE). The userError is CUSTOMER_GROUP_EXISTS if the name is taken.
    #[mutation(ProductsClient::CREATE_CUSTOMER_GROUP, returns(customer_group = "The new group"))]
    async fn create_customer_group(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "A unique name of up to 100 characters.")] name: String,
        input: CustomerGroupFields,
    ) -> Result<CustomerGroup, Error> {
        scope.clients.products.create_customer_group(caller, CustomerGroupFields { name: Some(name), ..input }).await
    }

    /// Changes a customer group (CUSTOMERS_WRITE). An absent field keeps its value.
    #[mutation(ProductsClient::UPDATE_CUSTOMER_GROUP, returns(customer_group = "The changed group"))]
    async fn update_customer_group(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The customer group's id.")] id: CustomerGroupId,
        #[graphql(desc = "A unique name of up to 100 characters.")] name: Option<String>,
        input: CustomerGroupFields,
    ) -> Result<CustomerGroup, Error> {
        scope.clients.products.update_customer_group(caller, id, CustomerGroupFields { name, ..input }).await
    }

    /// Deletes a customer group (CUSTOMERS_WRITE). The userError is CUSTOMER_GROUP_IN_USE while it has a price list.
    #[mutation(ProductsClient::DELETE_CUSTOMER_GROUP, returns(deleted_id = "The id of the deleted group"))]
    async fn delete_customer_group(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The customer group's id.")] id: CustomerGroupId,
    ) -> Result<CustomerGroupId, Error> {
        scope.clients.products.delete_customer_group(caller, id).await.map(|()| id)
    }

    /// Moves an account into a customer group, or out of its group (CUSTOMERS_WRITE).
    #[mutation(ProductsClient::SET_MEMBERSHIP, returns(account_id = "The account's id"))]
    async fn set_customer_group(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The id of the account, or of its customer record.")] account_id: UserId,
        input: SetMembership,
    ) -> Result<UserId, Error> {
        let account = customer_record(scope, account_id).await?.and_then(|it| it.account_id).unwrap_or(account_id);
        // A closed account can still leave its group.
        if input.group_id.is_some() && scope.clients.users.users_by_ids(caller, &[account]).await?.is_empty() {
            return Err(Error::invalid("account_id", "not_found", "account not found"));
        }
        scope.clients.products.set_membership(caller, account, input).await.map(|_| account)
    }
}
