//! Customers' address books.

use domain::{Address, SavedAddressId};
use graphql::InputObject;
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::UsersClient;

/// An entry in a customer's address book.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct SavedAddress {
    /// The entry's id.
    pub id: SavedAddressId,
    /// The address.
    pub address: Address,
    /// Whether this is the default address. Exactly one entry is.
    pub is_default: bool,
}

/// A customer's saved addresses.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AddressBook {
    /// At most 20 entries: the default, then the others from oldest to newest.
    pub items: Vec<SavedAddress>,
}

/// `POST /addresses`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct SaveAddress {
    /// The id of the entry to replace. If omitted, the address is added, unless an identical one exists.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub id: Option<SavedAddressId>,
    /// The address.
    pub address: Address,
    /// True makes this the default. False, with the default's `id`, makes the oldest other entry the default, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub is_default: Option<bool>,
}

/// Reads and changes the caller's own address book.
#[service::api(client = UsersClient, tag = "users")]
pub trait AddressBookApi: Send + Sync {
    /// Returns the caller's address book. A guest's is empty.
    #[get("/addresses", signed_in)]
    async fn addresses(&self, caller: &Caller) -> Result<AddressBook, Error>;

    /// Adds or replaces an address, and returns the address book. The first address becomes the default.
    #[post("/addresses", signed_in, errors(404, 409 = "`too_many_addresses`, or `guest` without an account"))]
    async fn save_address(&self, caller: &Caller, input: SaveAddress) -> Result<AddressBook, Error>;

    /// Removes an address, and returns the address book. If it was the default, the oldest other one becomes the default.
    #[delete("/addresses/{id}", signed_in)]
    async fn remove_address(&self, caller: &Caller, id: SavedAddressId) -> Result<AddressBook, Error>;
}
