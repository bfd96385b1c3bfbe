//! Handlers for customer groups. They live beside the price lists, so that a stock reservation can check a member's price.

pub mod repository;

use database::audit::Action;
use domain::{CustomerGroupId, UserId};
use products_client::ProductsClient;
use products_client::customer_groups::{
    CustomerGroup, CustomerGroupFields, CustomerGroupsApi, Membership, SetMembership,
};
use service::idempotency::Operation;
use service::{Caller, Error, Page, PageQuery, Permission, async_methods, validate};

use crate::Products;

const CREATE: Action = Action::named("customer_group.create");
const UPDATE: Action = Action::named("customer_group.update");
const DELETE: Action = Action::named("customer_group.delete");
const ASSIGN: Action = Action::named("customer_group.assign");

const MAX_GROUPS: i64 = 200;

#[async_methods]
impl CustomerGroupsApi for Products {
    async fn customer_groups(&self, _: &Caller) -> Result<Vec<CustomerGroup>, Error> {
        repository::all(&self.database.read().await?).await
    }

    async fn create_customer_group(&self, caller: &Caller, input: CustomerGroupFields) -> Result<CustomerGroup, Error> {
        validate(&input)?;
        if input.name.is_none() {
            return Err(Error::invalid("name", "required", "is required"));
        }
        let id = CustomerGroupId::new();
        let operation = Operation::new(ProductsClient::CREATE_CUSTOMER_GROUP, caller, None, &input)?;
        self.change_prices(caller, operation, CREATE, id.0, move |tx| {
            Box::pin(async move {
                if repository::lock_and_count(tx).await? >= MAX_GROUPS {
                    let message = format!("a shop has at most {MAX_GROUPS} customer groups");
                    return Err(Error::invalid("name", "too_many", message));
                }
                repository::insert(tx, id, &input).await.map(|group| (group.clone(), group.name))
            })
        })
        .await
    }

    async fn update_customer_group(
        &self,
        caller: &Caller,
        id: CustomerGroupId,
        input: CustomerGroupFields,
    ) -> Result<CustomerGroup, Error> {
        validate(&input)?;
        let operation = Operation::new(ProductsClient::UPDATE_CUSTOMER_GROUP, caller, None, &(id, &input))?;
        self.change_prices(caller, operation, UPDATE, id.0, move |tx| {
            Box::pin(async move { repository::update(tx, id, &input).await.map(|group| (group.clone(), group.name)) })
        })
        .await
    }

    async fn delete_customer_group(&self, caller: &Caller, id: CustomerGroupId) -> Result<(), Error> {
        let operation = Operation::new(ProductsClient::DELETE_CUSTOMER_GROUP, caller, None, &id)?;
        self.change_prices(caller, operation, DELETE, id.0, move |tx| {
            Box::pin(async move { Ok(((), repository::delete(tx, id).await?)) })
        })
        .await
    }

    async fn customer_group_members(
        &self,
        _: &Caller,
        id: CustomerGroupId,
        page: &PageQuery,
    ) -> Result<Page<UserId>, Error> {
        let db = self.database.read().await?;
        repository::get(&db, id).await?;
        repository::members(&db, id, page).await
    }

    async fn membership(&self, caller: &Caller, id: UserId) -> Result<Membership, Error> {
        if caller.owner_filter(Permission::CustomersRead)?.is_some_and(|own| own != id) {
            return Err(Error::not_found("user_not_found", "user not found"));
        }
        self.cached_membership(id).await
    }

    async fn set_membership(&self, caller: &Caller, id: UserId, input: SetMembership) -> Result<Membership, Error> {
        let operation = Operation::new(ProductsClient::SET_MEMBERSHIP, caller, None, &(id, input))?;
        self.change_prices(caller, operation, ASSIGN, id.0, move |tx| {
            Box::pin(async move {
                repository::assign(tx, id, input.group_id).await?;
                let Some(group_id) = input.group_id else { return Ok((Membership::default(), "no group".to_owned())) };
                let CustomerGroup { name, show_net_prices, .. } = repository::get(tx, group_id).await?;
                Ok((Membership { group_id: Some(group_id), show_net_prices }, name))
            })
        })
        .await
    }
}
