//! The place of images' bytes: PostgreSQL, or the bucket in `IMAGES_TO`. See ADR 66.

mod moving;
pub(crate) mod repository;

use std::time::Duration;

use axum::body::Bytes;
use database::Database;
use service::Error;
use storage::Bucket;

pub use self::moving::{Moved, Place};
pub use self::repository::Usage;
use crate::media::images::model::{Content, is_intact, object_name};

/// How long a request waits for the bucket.
const TIMEOUT: Duration = Duration::from_secs(10);
/// How long an unused object stays, for running backups and point-in-time recovery.
const UNUSED_KEPT_DAYS: i32 = 30;
const DELETED_AT_ONCE: i64 = 5000;
/// A small object, which is read to check the bucket.
const PROBE: &str = "prost-images";

/// Why an image cannot be stored or loaded.
#[derive(Debug, thiserror::Error)]
pub enum StoreError {
    /// This process has no bucket.
    #[error("IMAGES_TO is not set")]
    NoBucket,
    /// This process has another bucket than the service.
    #[error("the shop was not started with IMAGES_TO={0}")]
    OtherBucket(Bucket),
    /// The service has no bucket, but images in this one.
    #[error("images are in {0}, but IMAGES_TO is not set")]
    Stranded(String),
    /// An object is missing or damaged.
    #[error("{0}")]
    Lost(String),
    /// The bucket failed.
    #[error(transparent)]
    Bucket(#[from] storage::Error),
    /// The bucket is too slow.
    #[error("the image bucket did not respond within {} seconds", TIMEOUT.as_secs())]
    Timeout(#[from] tokio::time::error::Elapsed),
    /// The database failed.
    #[error("{0:?}")]
    Database(#[from] Error),
}

impl From<database::Error> for StoreError {
    fn from(error: database::Error) -> StoreError {
        StoreError::Database(error.into())
    }
}

impl From<StoreError> for Error {
    fn from(error: StoreError) -> Error {
        match error {
            StoreError::Database(error) => error,
            other => Error::unavailable(other),
        }
    }
}

/// Reads an image's object, and verifies its checksum.
pub async fn read_object(bucket: Option<&Bucket>, name: &str) -> Result<Bytes, StoreError> {
    let bucket = bucket.ok_or(StoreError::NoBucket)?;
    match bucket.get(name).await {
        Ok(bytes) if is_intact(name, &bytes) => Ok(bytes.into()),
        Ok(_) => Err(StoreError::Lost(format!("{bucket}/{name} does not match its checksum"))),
        Err(storage::Error::NotFound(message)) => Err(StoreError::Lost(message)),
        Err(error) => Err(error.into()),
    }
}

/// Encodes an image as a `bytea` in the text format of `COPY`. It is here because `commands` is built unoptimised.
pub fn copy_text(image: &[u8]) -> String {
    format!(r"\\x{}", hex::encode(image))
}

/// Returns why the shop's bucket cannot be used, as of the last check.
pub async fn problem(database: &Database) -> Result<Option<String>, Error> {
    repository::failure(&database.read().await?).await
}

/// Stores and loads the bytes of images. It holds no database connection while it waits for the bucket.
#[derive(Clone)]
pub struct ImageStore {
    pub(crate) database: Database,
    bucket: Option<Bucket>,
}

impl ImageStore {
    /// Builds a store that writes new images to `bucket`, or else to the database.
    pub fn new(database: Database, bucket: Option<Bucket>) -> ImageStore {
        ImageStore { database, bucket }
    }

    /// Makes this process's bucket the shop's. Call it when the service starts.
    ///
    /// Errors: the setting has changed, and the new place does not work or lacks the images. An unchanged bucket is not
    /// checked, so that its outage does not keep the shop closed.
    pub async fn register(&self) -> Result<(), StoreError> {
        let url = self.bucket.as_ref().map(Bucket::to_string);
        let former = repository::bucket(&self.database.read().await?).await?;
        if former == url {
            return Ok(());
        }
        let sample = repository::newest(&self.database.read().await?).await?;
        if let Some(bucket) = &self.bucket {
            bucket.check().await?;
        }
        if let Some(name) = sample {
            let bucket = self.bucket.as_ref().ok_or_else(|| StoreError::Stranded(former.unwrap_or_default()))?;
            read_object(Some(bucket), &name).await?;
        }
        Ok(repository::set_bucket(&self.database.write_autocommit().await?, url.as_deref()).await?)
    }

    /// Counts the images in each place.
    pub async fn usage(&self) -> Result<Usage, Error> {
        repository::usage(&self.database.read().await?).await
    }

    /// Returns the content for a new row. While the bucket fails, that is the bytes, so uploads and imports continue.
    pub(crate) async fn save(&self, bytes: &Bytes) -> Content {
        if self.bucket.is_some() {
            let written = async { tokio::time::timeout(TIMEOUT, self.write_object(bytes)).await? };
            match Box::pin(written).await {
                Ok(name) => return Content::Object(name),
                Err(error) => tracing::warn!(%error, "storing an image in PostgreSQL; run prost images move later"),
            }
        }
        Content::Bytes(bytes.clone())
    }

    pub(crate) async fn load(&self, content: Content) -> Result<Bytes, StoreError> {
        match content {
            Content::Bytes(bytes) => Ok(bytes),
            Content::Object(name) => tokio::time::timeout(TIMEOUT, read_object(self.bucket.as_ref(), &name)).await?,
        }
    }

    /// The object counts as unused until a row names it, so a crash leaves nothing behind for good.
    async fn write_object(&self, bytes: &[u8]) -> Result<String, StoreError> {
        let (bucket, name) = (self.bucket.as_ref().ok_or(StoreError::NoBucket)?, object_name(bytes));
        if !repository::announce(&self.database.write_autocommit().await?, &bucket.to_string(), &name).await? {
            return Err(StoreError::OtherBucket(bucket.clone()));
        }
        bucket.put(&name, bytes.to_vec()).await?;
        Ok(name)
    }

    /// Checks the bucket, and records the result for [`problem`].
    pub async fn check(&self) -> Result<(), Error> {
        let Some(bucket) = &self.bucket else { return Ok(()) };
        let probe = async {
            if bucket.get(PROBE).await.is_err() {
                bucket.put(PROBE, b"Prost reads this object to check the bucket.\n".to_vec()).await?;
                bucket.get(PROBE).await?;
            }
            Ok::<(), StoreError>(())
        };
        let checked = async { tokio::time::timeout(TIMEOUT, probe).await? };
        let failure = checked.await.err().map(|error| error.to_string());
        repository::set_failure(&self.database.write_autocommit().await?, &bucket.to_string(), failure.as_deref()).await
    }

    /// Deletes one batch of the objects that have long been unused. Safe to run on several replicas at once.
    pub async fn prune(&self) -> Result<(), Error> {
        let Some(bucket) = &self.bucket else { return Ok(()) };
        let names =
            repository::expired(&self.database.read().await?, &bucket.to_string(), UNUSED_KEPT_DAYS, DELETED_AT_ONCE)
                .await?;
        for name in names {
            bucket.delete(&name).await.map_err(Error::unavailable)?;
            repository::forget(&self.database.write_autocommit().await?, &name).await?;
        }
        Ok(())
    }
}
