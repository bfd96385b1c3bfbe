//! The image store, for commands and for the start of the products service.

use database::Database;
use products::media::image_store::{ImageStore, StoreError};

use super::error::Error;
use super::open::open_database;
use super::settings::Settings;
use crate::service_name::ServiceName;

/// Opens the store for a command.
pub async fn image_store(settings: &Settings) -> Result<ImageStore, Error> {
    let database = open_database(settings, ServiceName::Products).await?;
    Ok(ImageStore::new(database, settings.tunables.image_bucket.clone()))
}

/// Checks and records a changed `IMAGES_TO`.
pub async fn register(settings: &Settings, database: &Database) -> Result<(), Error> {
    let store = ImageStore::new(database.clone(), settings.tunables.image_bucket.clone());
    Box::pin(store.register()).await.map_err(|error| {
        let fix = match error {
            StoreError::Database(error) => return error.into(),
            StoreError::Stranded(_) => {
                "Set it again. To leave the bucket, run ./prost images move --to database with it"
            }
            StoreError::Lost(_) => "IMAGES_TO has changed. Set its earlier value, or copy the objects to the new place",
            _ => "Check IMAGES_TO and the AWS_* variables. The bucket must exist",
        };
        Error::Images { cause: error.to_string(), fix }
    })
}
