//! The places that hold stock.

use domain::rules::{filled, line};
use domain::{Address, LocationId};
use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::ProductsClient;

/// Maximum number of locations.
pub const MAX_LOCATIONS: usize = 50;

/// A place that holds stock, such as a warehouse or a shop.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct Location {
    /// The location's id.
    pub id: LocationId,
    /// The name, which is unique.
    pub name: String,
    /// Whether its stock counts towards online sales.
    pub sells_online: bool,
    /// Whether it is the location of requests that name none. That one always sells online, and cannot be deleted.
    pub is_default: bool,
    /// The sender on shipping labels for parcels from here. If it is null, labels use the seller's address.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub address: Option<Address>,
}

/// The fields of a location. An absent field keeps its value.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct LocationFields {
    /// The name, which a new location needs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, min = 1, max = 100), inner(custom(filled), custom(line)))]
    #[graphql(skip)]
    pub name: Option<String>,
    /// Whether its stock counts towards online sales. A change puts that stock on sale, or takes it off.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sells_online: Option<bool>,
    /// The sender on shipping labels. `null` returns to the seller's address.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(dive)]
    #[schema(value_type = Option<Address>)]
    pub address: Option<Option<Address>>,
}

/// Manages locations.
#[service::api(client = ProductsClient, tag = "stock")]
pub trait LocationsApi: Send + Sync {
    /// Returns all locations, the default one first and then the oldest ({access}).
    #[get("/locations", any_staff)]
    async fn locations(&self, caller: &Caller) -> Result<Vec<Location>, Error>;

    /// Creates a location without stock ({access}). A shop has at most 50.
    #[post("/locations", staff(CatalogueWrite), status = 201, errors(409 = "`location_already_exists`"))]
    async fn create_location(&self, caller: &Caller, input: LocationFields) -> Result<Location, Error>;

    /// Changes a location ({access}). Changing `sells_online` puts its stock on sale, or takes it off.
    #[patch("/locations/{id}", staff(CatalogueWrite), timeout = std::time::Duration::from_secs(120),
        errors(409 = "`location_already_exists` or `insufficient_stock`"))]
    async fn update_location(&self, caller: &Caller, id: LocationId, input: LocationFields) -> Result<Location, Error>;

    /// Deletes a location that has no stock and expects none ({access}).
    #[delete("/locations/{id}", staff(CatalogueWrite), errors(409 = "`location_in_use`"))]
    async fn delete_location(&self, caller: &Caller, id: LocationId) -> Result<(), Error>;
}
