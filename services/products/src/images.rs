//! Image processing off the async runtime, and the smaller sizes of stored images.
//!
//! A size is computed on its first request and then stored, so it exists for every image, whichever process stored it.

use std::sync::Arc;

use database::Database;
use product_images::Format;
use products_client::Picture;
use service::Error;
use tokio::sync::Semaphore;

use crate::model::picture::no_picture;
use crate::repository::pictures;

/// Runs one job at a time on a blocking thread, which bounds memory and leaves the other cores to orders.
#[derive(Debug, Clone)]
pub struct ImageThread(Arc<Semaphore>);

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

/// Reads an image, in full or in one size. Errors: 404 `picture_not_found`.
pub async fn read(database: &Database, thread: &ImageThread, file: &str, size: Option<u32>) -> Result<Picture, Error> {
    let db = database.read().await?;
    let Some(size) = size else { return pictures::find(&db, file).await?.ok_or_else(no_picture) };
    let picture = match pictures::find_size(&db, file, size).await? {
        Some(stored) => stored,
        None => {
            let full = pictures::find(&db, file).await?.ok_or_else(no_picture)?;
            drop(db);
            create_size(database, thread, file, full, size).await?
        }
    };
    Ok(Picture { etag: format!("\"{}-{size}\"", picture.etag.trim_matches('"')), ..picture })
}

async fn create_size(
    database: &Database,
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
    let (file, stored) = (file.to_owned(), copy.clone());
    database
        .write_statement(move |tx| {
            Box::pin(async move { pictures::store_size(tx, &file, size, stored.as_ref()).await })
        })
        .await?;
    Ok(match copy {
        Some(copy) => Picture { content_type: copy.format.content_type().to_owned(), bytes: copy.bytes.into(), ..full },
        None => full,
    })
}
