//! Locations: the implementation of [`LocationsApi`].

pub mod repository;

use database::Transaction;
use domain::{Address, LocationId};
use products_client::locations::{Location, LocationFields, LocationsApi, MAX_LOCATIONS};
use products_client::{MAX_IDS, ProductsClient};
use service::idempotency::{self, Operation};
use service::{Caller, Error, async_methods, validate};

use crate::Products;
use crate::catalogue::editor::Editor;
use crate::stock::counts;
use crate::stock::counts::model::no_location;

/// Maximum number of variants that a location puts on sale or takes off at once. Their checkouts wait meanwhile.
const MAX_SWITCHED: usize = 10_000;

#[async_methods]
impl LocationsApi for Products {
    async fn locations(&self, _: &Caller) -> Result<Vec<Location>, Error> {
        repository::all(&self.database.read().await?).await
    }

    async fn create_location(&self, caller: &Caller, input: LocationFields) -> Result<Location, Error> {
        validate(&input)?;
        let operation = Operation::new(ProductsClient::CREATE_LOCATION, caller, None, &input)?;
        let name = input.name.clone().ok_or_else(|| Error::invalid("name", "missing", "is required"))?;
        idempotency::write(&self.database, operation, move |tx| Box::pin(create(tx, name, input))).await
    }

    async fn update_location(&self, caller: &Caller, id: LocationId, input: LocationFields) -> Result<Location, Error> {
        validate(&input)?;
        let operation = Operation::new(ProductsClient::UPDATE_LOCATION, caller, None, &(id, &input))?;
        let editor = Editor::new(self, caller)?;
        idempotency::write(&self.database, operation, move |tx| Box::pin(update(tx, editor, id, input))).await
    }

    async fn delete_location(&self, caller: &Caller, id: LocationId) -> Result<(), Error> {
        let operation = Operation::new(ProductsClient::DELETE_LOCATION, caller, None, &id)?;
        idempotency::write(&self.database, operation, move |tx| Box::pin(delete(tx, id))).await
    }
}

/// Creates a location. Errors: `location_already_exists`, and 422 if the shop has too many.
pub async fn create(tx: &Transaction, name: String, fields: LocationFields) -> Result<Location, Error> {
    if repository::lock(tx).await?.len() >= MAX_LOCATIONS {
        return Err(Error::invalid("name", "too_many", format!("a shop has at most {MAX_LOCATIONS} locations")));
    }
    let (name, sells_online) = (name.trim().to_owned(), fields.sells_online.unwrap_or(true));
    let address = fields.address.flatten().map(Address::tidy);
    let location = Location { id: LocationId::new(), name, sells_online, is_default: false, address };
    repository::save(tx, &location).await?;
    Ok(location)
}

async fn update(tx: &Transaction, editor: Editor, id: LocationId, change: LocationFields) -> Result<Location, Error> {
    // Variants are locked before locations, so they are read twice.
    if repository::all(tx).await?.iter().any(|it| it.id == id && change.sells_online == Some(!it.sells_online)) {
        let stocked = repository::lock_stocked(tx, id).await?.len();
        if stocked > MAX_SWITCHED {
            let message =
                format!("cannot be changed while the location has more than {MAX_SWITCHED} variants in stock");
            return Err(Error::invalid("sells_online", "too_many", message));
        }
    }
    let before = lock(tx, id).await?;
    let name = change.name.as_deref().unwrap_or(&before.name).trim().to_owned();
    let address = change.address.unwrap_or_else(|| before.address.clone()).map(Address::tidy);
    let sells_online = change.sells_online.unwrap_or(before.sells_online);
    let location = Location { name, sells_online, address, ..before };
    if location.is_default && !location.sells_online {
        return Err(Error::invalid("sells_online", "invalid", "the default location always sells online"));
    }
    repository::save(tx, &location).await?;
    if location.sells_online != before.sells_online {
        for ids in repository::lock_stocked(tx, id).await?.chunks(MAX_IDS) {
            let mut room = counts::repository::lock(tx, ids).await?;
            room.follow_setting(&location)?;
            editor.save_stock(tx, &room).await?;
        }
    }
    Ok(location)
}

async fn delete(tx: &Transaction, id: LocationId) -> Result<(), Error> {
    if lock(tx, id).await?.is_default {
        return Err(Error::conflict("location_in_use", "the default location cannot be deleted"));
    }
    if !repository::delete(tx, id).await? {
        return Err(Error::conflict("location_in_use", "this location has or expects stock; transfer it first"));
    }
    Ok(())
}

async fn lock(tx: &Transaction, id: LocationId) -> Result<Location, Error> {
    repository::lock(tx).await?.into_iter().find(|location| location.id == id).ok_or_else(no_location)
}
