//! Customers' address books: the implementation of [`AddressBookApi`].

pub(crate) mod model;
pub(crate) mod repository;

use domain::SavedAddressId;
use service::idempotency::{self, Operation};
use service::{Caller, Error, async_methods};
use users_client::UsersClient;
use users_client::address_book::{AddressBook, AddressBookApi, SaveAddress};

use crate::Users;
use crate::handlers::not_found;
use crate::repository::guests;

#[async_methods]
impl AddressBookApi for Users {
    async fn addresses(&self, caller: &Caller) -> Result<AddressBook, Error> {
        let user = caller.user()?.user_id;
        let db = self.database.read().await?;
        Ok(AddressBook { items: repository::read(&db, user).await? })
    }

    async fn save_address(&self, caller: &Caller, input: SaveAddress) -> Result<AddressBook, Error> {
        let user = caller.user()?.user_id;
        model::validate(&input.address)?;
        let operation = Operation::new(UsersClient::SAVE_ADDRESS, caller, None, &input)?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                if guests::lock(tx, user).await?.ok_or_else(not_found)? {
                    return Err(Error::conflict("guest", "a guest has no address book; create an account first"));
                }
                let items = model::save(repository::read(tx, user).await?, input)?;
                repository::write(tx, user, &items).await?;
                Ok(AddressBook { items })
            })
        })
        .await
    }

    async fn remove_address(&self, caller: &Caller, id: SavedAddressId) -> Result<AddressBook, Error> {
        let user = caller.user()?.user_id;
        let operation = Operation::new(UsersClient::REMOVE_ADDRESS, caller, None, &id)?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                guests::lock(tx, user).await?.ok_or_else(not_found)?;
                let items = model::remove(repository::read(tx, user).await?, id)?;
                repository::write(tx, user, &items).await?;
                Ok(AddressBook { items })
            })
        })
        .await
    }
}
