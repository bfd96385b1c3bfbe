//! The places that hold stock.

use domain::Address;
use gateway_core::errors::fault;
use gateway_core::payload;
use gateway_core::scalars::id_of;
use gateway_shop::scope::Scope;
use graphql::{Context, ID, InputObject, MaybeUndefined, Object, Result};
use products_client::ProductsClient;
use products_client::locations::{Location, LocationFields, LocationsApi};

/// Input for `createLocation`.
#[derive(InputObject)]
pub struct CreateLocationInput {
    /// A unique name of 1 to 100 characters.
    name: String,
    /// Whether its stock counts towards online sales; true by default.
    sells_online: Option<bool>,
    /// The sender on shipping labels; the seller's address by default.
    address: Option<Address>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `createLocation`.
    CreateLocationPayload {
        /// The new location; null if there are userErrors.
        location: Location
    }
}

/// Input for `updateLocation`. Omitted fields keep their value.
#[derive(InputObject)]
pub struct UpdateLocationInput {
    /// The location's id.
    id: ID,
    /// A unique name of 1 to 100 characters.
    name: Option<String>,
    /// Whether its stock counts towards online sales. A change puts that stock on sale, or takes it off.
    sells_online: Option<bool>,
    /// The sender on shipping labels. Null returns to the seller's address.
    address: MaybeUndefined<Address>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `updateLocation`.
    UpdateLocationPayload {
        /// The location after the change; null if there are userErrors.
        location: Location
    }
}

/// Input for `deleteLocation`.
#[derive(InputObject)]
pub struct DeleteLocationInput {
    /// The location's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `deleteLocation`.
    DeleteLocationPayload {
        /// The id of the deleted location; null if there are userErrors.
        deleted_id: ID
    }
}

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

#[Object]
impl LocationMutations {
    /// Creates a location without stock (CATALOGUE_WRITE). A shop has at most 50.
    async fn create_location(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The new location.")] input: CreateLocationInput,
    ) -> Result<CreateLocationPayload> {
        let scope = Scope::of_mutation(ctx);
        let create = async {
            let caller = scope.caller_for(ProductsClient::CREATE_LOCATION, input.idempotency_key.as_deref())?;
            let address = input.address.map(Some);
            let fields = LocationFields { name: Some(input.name), sells_online: input.sells_online, address };
            scope.clients.products.create_location(&caller, fields).await
        };
        CreateLocationPayload::new(create.await)
    }

    /// Changes a location (CATALOGUE_WRITE).
    async fn update_location(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The location and the fields to change.")] input: UpdateLocationInput,
    ) -> Result<UpdateLocationPayload> {
        let scope = Scope::of_mutation(ctx);
        let update = async {
            let caller = scope.caller_for(ProductsClient::UPDATE_LOCATION, input.idempotency_key.as_deref())?;
            let fields =
                LocationFields { name: input.name, sells_online: input.sells_online, address: input.address.into() };
            scope.clients.products.update_location(&caller, id_of(&input.id, "id")?, fields).await
        };
        UpdateLocationPayload::new(update.await)
    }

    /// Deletes a location (CATALOGUE_WRITE). If it has stock or expects any, the userError is LOCATION_IN_USE.
    async fn delete_location(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The location to delete.")] input: DeleteLocationInput,
    ) -> Result<DeleteLocationPayload> {
        let scope = Scope::of_mutation(ctx);
        let delete = async {
            let caller = scope.caller_for(ProductsClient::DELETE_LOCATION, input.idempotency_key.as_deref())?;
            scope.clients.products.delete_location(&caller, id_of(&input.id, "id")?).await
        };
        DeleteLocationPayload::new(delete.await.map(|()| input.id))
    }
}
