//! Customer groups, to which price lists can be limited.

use domain::rules::{filled, line};
use domain::{CustomerGroupId, UserId};
use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error, Page, PageQuery};

use crate::ProductsClient;

/// Manages customer groups. An account is in at most one.
#[service::api(client = ProductsClient, tag = "customer groups")]
pub trait CustomerGroupsApi: Send + Sync {
    /// Returns all customer groups, by name ({access}).
    #[get("/customer-groups", staff(CustomersRead, CatalogueRead), id = "list_customer_groups")]
    async fn customer_groups(&self, caller: &Caller) -> Result<Vec<CustomerGroup>, Error>;

    /// Creates a customer group ({access}). `name` is required.
    #[post("/customer-groups", staff(CustomersWrite), status = 201, errors(409 = "`customer_group_exists`"))]
    async fn create_customer_group(&self, caller: &Caller, input: CustomerGroupFields) -> Result<CustomerGroup, Error>;

    /// Changes a customer group ({access}).
    #[patch("/customer-groups/{id}", staff(CustomersWrite), errors(409 = "`customer_group_exists`"))]
    async fn update_customer_group(
        &self,
        caller: &Caller,
        id: CustomerGroupId,
        input: CustomerGroupFields,
    ) -> Result<CustomerGroup, Error>;

    /// Deletes a customer group that has no price list ({access}). Its members are then in no group.
    #[delete("/customer-groups/{id}", staff(CustomersWrite), errors(409 = "`customer_group_in_use`"))]
    async fn delete_customer_group(&self, caller: &Caller, id: CustomerGroupId) -> Result<(), Error>;

    /// Lists the account ids of a group's members ({access}).
    #[get("/customer-groups/{id}/members", staff(CustomersRead))]
    async fn customer_group_members(
        &self,
        caller: &Caller,
        id: CustomerGroupId,
        page: &PageQuery,
    ) -> Result<Page<UserId>, Error>;

    /// Returns the group of an account, to its owner or with CUSTOMERS_READ.
    #[get("/memberships/{id}", signed_in, id = "get_membership", errors(403 = "The API key lacks CUSTOMERS_READ"))]
    async fn membership(&self, caller: &Caller, id: UserId) -> Result<Membership, Error>;

    /// Moves an account into a group, or out of its group ({access}).
    #[put("/memberships/{id}", staff(CustomersWrite))]
    async fn set_membership(&self, caller: &Caller, id: UserId, input: SetMembership) -> Result<Membership, Error>;
}

/// A group of customer accounts, to which price lists can be limited.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct CustomerGroup {
    /// The customer group's id.
    pub id: CustomerGroupId,
    /// The name, for staff.
    pub name: String,
    /// Whether the storefront shows members prices without tax.
    pub show_net_prices: bool,
    /// The number of members.
    pub member_count: i64,
}

/// The fields of a new or changed customer group. An absent field keeps its value.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct CustomerGroupFields {
    /// The name, which is unique, ignoring case.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, max = 100), inner(custom(filled), custom(line)))]
    #[schema(min_length = 1)]
    #[graphql(skip)]
    pub name: Option<String>,
    /// Whether the storefront shows members prices without tax. False for a new group by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub show_net_prices: Option<bool>,
}

/// The customer group of an account.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Membership {
    /// The group; null if the account is in none.
    pub group_id: Option<CustomerGroupId>,
    /// Whether the storefront shows the account prices without tax.
    pub show_net_prices: bool,
}

/// The new group of an account.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct SetMembership {
    /// The account's new group; null for none.
    pub group_id: Option<CustomerGroupId>,
}
