//! The caller's address book.

use domain::SavedAddressId;
use gateway_core::errors::fault;
use gateway_macros::mutations;
use graphql::{Context, Object, Result};
use service::{Caller, Error};
use users_client::address_book::{AddressBookApi, SaveAddress, SavedAddress};

use crate::scope::Scope;

/// Address book queries.
#[derive(Default)]
pub struct AddressBookQueries;

#[Object]
impl AddressBookQueries {
    /// The caller's saved addresses, at most 20: the default, then the others from oldest to newest. Empty for a guest.
    #[graphql(complexity = "5 + 5 * child_complexity")]
    async fn my_addresses(&self, ctx: &Context<'_>) -> Result<Vec<SavedAddress>> {
        let scope = Scope::of(ctx);
        scope.clients.users.addresses(&scope.caller).await.map(|book| book.items).map_err(fault)
    }
}

/// Address book mutations.
#[derive(Default)]
pub struct AddressBookMutations;

#[mutations]
impl AddressBookMutations {
    /// Adds or replaces an entry in the caller's address book. The first one becomes the default. The userError is
    /// TOO_MANY_ADDRESSES above 20 entries, and GUEST for a guest.
    #[mutation(require = user(), returns(addresses = "The address book after the change, with the default first"))]
    async fn save_address(scope: &Scope, caller: &Caller, input: SaveAddress) -> Result<Vec<SavedAddress>, Error> {
        scope.clients.users.save_address(caller, input).await.map(|book| book.items)
    }

    /// Removes an entry from the caller's address book. If it was the default, the oldest other one becomes the default.
    #[mutation(require = user(), returns(addresses = "The address book after the change, with the default first"))]
    async fn remove_address(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The entry's id.")] id: SavedAddressId,
    ) -> Result<Vec<SavedAddress>, Error> {
        scope.clients.users.remove_address(caller, id).await.map(|book| book.items)
    }
}
