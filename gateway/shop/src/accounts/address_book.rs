//! The caller's address book.

use domain::Address;
use gateway_core::errors::fault;
use gateway_core::payload;
use gateway_core::scalars::id_of;
use graphql::{Context, ID, InputObject, Object, Result};
use users_client::address_book::{AddressBookApi, SaveAddress, SavedAddress};

use crate::scope::Scope;

/// Input for `saveAddress`.
#[derive(Debug, InputObject)]
pub struct SaveAddressInput {
    /// The id of the entry to replace. If omitted, the address is added, unless an identical one exists.
    id: Option<ID>,
    /// The address.
    address: Address,
    /// true makes this the default. false, with the default's `id`, makes the oldest other entry the default, if any.
    is_default: Option<bool>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `removeAddress`.
#[derive(Debug, InputObject)]
pub struct RemoveAddressInput {
    /// The entry's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `saveAddress`.
    SaveAddressPayload {
        /// The address book after the change, with the default first; null if there are userErrors.
        addresses: Vec<SavedAddress>
    }
}

payload! {
    /// The result of `removeAddress`.
    RemoveAddressPayload {
        /// The address book after the change, with the default first; null if there are userErrors.
        addresses: Vec<SavedAddress>
    }
}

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

#[Object]
impl AddressBookMutations {
    /// Adds or replaces an entry in the caller's address book. The first one becomes the default. The userError is
    /// TOO_MANY_ADDRESSES above 20 entries, and GUEST for a guest.
    async fn save_address(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The address to save.")] input: SaveAddressInput,
    ) -> Result<SaveAddressPayload> {
        let scope = Scope::of_mutation(ctx);
        let save = async {
            scope.caller.user()?;
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let id = input.id.map(|id| id_of(&id, "id")).transpose()?;
            let entry = SaveAddress { id, address: input.address, is_default: input.is_default };
            scope.clients.users.save_address(&caller, entry).await
        };
        SaveAddressPayload::new(save.await.map(|book| book.items))
    }

    /// Removes an entry from the caller's address book. If it was the default, the oldest other one becomes the default.
    async fn remove_address(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The entry to remove.")] input: RemoveAddressInput,
    ) -> Result<RemoveAddressPayload> {
        let scope = Scope::of_mutation(ctx);
        let remove = async {
            scope.caller.user()?;
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            scope.clients.users.remove_address(&caller, id_of(&input.id, "id")?).await
        };
        RemoveAddressPayload::new(remove.await.map(|book| book.items))
    }
}
