//! The places that hold stock.

use domain::LocationId;
use gateway_core::errors::fault;
use gateway_macros::mutations;
use gateway_shop::scope::Scope;
use graphql::{Context, Object, Result};
use products_client::ProductsClient;
use products_client::locations::{Location, LocationFields, LocationsApi};
use service::{Caller, Error};

/// Queries for locations.
#[derive(Default)]
pub struct LocationQueries;

#[Object]
impl LocationQueries {
    /// All locations, the default one first and then the oldest. Any permission allows this.
    #[graphql(complexity = "1 + 10 * child_complexity")]
    async fn locations(&self, ctx: &Context<'_>) -> Result<Vec<Location>> {
        let scope = Scope::of(ctx);
        scope.clients.products.locations(&scope.caller).await.map_err(fault)
    }
}

/// Mutations of locations.
#[derive(Default)]
pub struct LocationMutations;

#[mutations]
impl LocationMutations {
    /// Creates a location without stock (CATALOGUE_WRITE). A shop has at most 50.
    #[mutation(ProductsClient::CREATE_LOCATION, returns(location = "The new location"))]
    async fn create_location(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "A unique name of 1 to 100 characters.")] name: String,
        input: LocationFields,
    ) -> Result<Location, Error> {
        let fields = LocationFields { name: Some(name), address: input.address.filter(Option::is_some), ..input };
        scope.clients.products.create_location(caller, fields).await
    }

    /// Changes a location (CATALOGUE_WRITE). Omitted fields keep their value.
    #[mutation(ProductsClient::UPDATE_LOCATION, returns(location = "The location after the change"))]
    async fn update_location(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The location's id.")] id: LocationId,
        #[graphql(desc = "A unique name of 1 to 100 characters.")] name: Option<String>,
        input: LocationFields,
    ) -> Result<Location, Error> {
        scope.clients.products.update_location(caller, id, LocationFields { name, ..input }).await
    }

    /// Deletes a location (CATALOGUE_WRITE). If it has stock or expects any, the userError is LOCATION_IN_USE.
    #[mutation(ProductsClient::DELETE_LOCATION, returns(deleted_id = "The id of the deleted location"))]
    async fn delete_location(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The location's id.")] id: LocationId,
    ) -> Result<LocationId, Error> {
        scope.clients.products.delete_location(caller, id).await.map(|()| id)
    }
}
