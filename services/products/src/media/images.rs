//! Image processing off the async runtime, and the smaller sizes of stored images.
//!
//! A size is computed on its first request and then stored, so it exists for every image, whichever process stored it.

pub mod model;
pub(crate) mod repository;

use std::sync::Arc;

use axum::body::Bytes;
use product_images::Format;
use products_client::Picture;
use service::Error;
use tokio::sync::Semaphore;

use self::model::no_picture;
use self::repository::StoredPicture;
use crate::media::image_store::{ImageStore, StoreError};

/// Runs one job at a time on a blocking thread, which bounds memory and leaves the other cores to orders.
#[derive(Debug, Clone)]
pub(crate) struct ImageThread(Arc<Semaphore>);

impl Default for ImageThread {
    fn default() -> ImageThread {
        ImageThread(Arc::new(Semaphore::new(1)))
    }
}

impl ImageThread {
    /// Waits for its turn and runs `job`. Errors: the job panicked.
    pub async fn run<T: Send + 'static>(&self, job: impl FnOnce() -> T + Send + 'static) -> Result<T, Error> {
        let permit = Arc::clone(&self.0).acquire_owned().await.map_err(Error::internal)?;
        // The thread holds the permit, because it keeps running if the caller is cancelled.
        let work = move || {
            let _permit = permit;
            job()
        };
        tokio::task::spawn_blocking(work).await.map_err(Error::internal)
    }
}

/// Reads an image, in full or in one size. Errors: 404 `picture_not_found`, 503 if its object cannot be read.
pub(crate) async fn read(
    store: &ImageStore,
    thread: &ImageThread,
    file: &str,
    size: Option<u32>,
) -> Result<Picture, Error> {
    let Some(size) = size else { return read_full(store, file).await };
    let picture = match read_size(store, file, size).await? {
        Some(stored) => stored,
        None => create_size(store, thread, file, read_full(store, file).await?, size).await?,
    };
    Ok(Picture { etag: format!("\"{}-{size}\"", picture.etag.trim_matches('"')), ..picture })
}

async fn read_full(store: &ImageStore, file: &str) -> Result<Picture, Error> {
    let stored = repository::find(&store.database.read().await?, file).await?.ok_or_else(no_picture)?;
    Ok(load(store, stored).await?)
}

/// Returns `None` if the size must be computed.
async fn read_size(store: &ImageStore, file: &str, size: u32) -> Result<Option<Picture>, Error> {
    let stored = repository::find_size(&store.database.read().await?, file, size).await?;
    let Some(stored) = stored else { return Ok(None) };
    match load(store, stored).await {
        Err(error @ (StoreError::Lost(_) | StoreError::NoBucket)) => {
            tracing::warn!(%error, file, size, "cannot read a size of an image; computing it again");
            Ok(None)
        }
        loaded => Ok(Some(loaded?)),
    }
}

async fn load(store: &ImageStore, stored: StoredPicture) -> Result<Picture, StoreError> {
    Ok(Picture { content_type: stored.content_type, etag: stored.etag, bytes: store.load(stored.content).await? })
}

async fn create_size(
    store: &ImageStore,
    thread: &ImageThread,
    file: &str,
    full: Picture,
    size: u32,
) -> Result<Picture, Error> {
    let Some(format) = Format::of_file(&full.bytes) else { return Ok(full) };
    let bytes = full.bytes.clone();
    let copy = thread.run(move || product_images::scale_down(&bytes, format, size)).await?.unwrap_or_else(|error| {
        tracing::warn!(%error, file, "cannot scale an image; it is served at full size");
        None
    });
    let (picture, stored) = match copy {
        Some(copy) => {
            let bytes = Bytes::from(copy.bytes);
            let stored = (copy.format, store.save(&bytes).await);
            (Picture { content_type: copy.format.content_type().to_owned(), bytes, ..full }, Some(stored))
        }
        None => (full, None),
    };
    let file = file.to_owned();
    store
        .database
        .write_statement(move |tx| {
            Box::pin(async move { repository::store_size(tx, &file, size, stored.as_ref()).await })
        })
        .await?;
    Ok(picture)
}
