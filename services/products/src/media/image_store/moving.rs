//! Moves stored images between PostgreSQL and the bucket. Each file commits alone, so a move can stop at any moment.

use futures_util::{StreamExt, TryStreamExt, stream};

use super::{ImageStore, StoreError, read_object};
use crate::media::image_store::repository::{self as objects, ImageFile};
use crate::media::images::model::Content;
use crate::media::images::repository as pictures;

const PAGE_IMAGES: i64 = 200;
const CONCURRENT_FILES: usize = 4;

/// A place for images.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Place {
    /// PostgreSQL.
    Database,
    /// The bucket in `IMAGES_TO`.
    Bucket,
}

/// The result of a move.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Moved {
    /// Number of moved images, not counting their sizes.
    pub images: u64,
    /// File names of the images whose object is missing or damaged. Their rows are unchanged.
    pub lost: Vec<String>,
}

impl ImageStore {
    /// Moves every uploaded or downloaded image with its sizes. Calls `progress` with the number of images moved so far.
    pub async fn move_to(&self, place: Place, progress: &(dyn Fn(u64) + Sync)) -> Result<Moved, StoreError> {
        let bucket = self.bucket.as_ref().ok_or(StoreError::NoBucket)?;
        if objects::bucket(&self.database.read().await?).await? != Some(bucket.to_string()) {
            return Err(StoreError::OtherBucket(bucket.clone()));
        }
        let (mut moved, mut after) = (Moved::default(), String::new());
        loop {
            let page = objects::files_after(&self.database.read().await?, &after, PAGE_IMAGES).await?;
            let Some(last) = page.last() else { return Ok(moved) };
            after.clone_from(&last.file);
            let mut results =
                stream::iter(page).map(|image| self.move_file(image, place)).buffer_unordered(CONCURRENT_FILES);
            while let Some(result) = results.try_next().await? {
                moved.images += result.images;
                moved.lost.extend(result.lost);
            }
            progress(moved.images);
        }
    }

    async fn move_file(&self, image: ImageFile, place: Place) -> Result<Moved, StoreError> {
        let content = match (place, &image.object) {
            (Place::Bucket, Some(_)) | (Place::Database, None) => None,
            (Place::Bucket, None) => self.copy_to_bucket(&image).await?,
            (Place::Database, Some(name)) => match (read_object(self.bucket.as_ref(), name).await, image.size) {
                (Err(StoreError::Lost(_)), None) => return Ok(Moved { images: 0, lost: vec![image.file] }),
                (Err(StoreError::Lost(_)), Some(size)) => {
                    objects::delete_size(&self.database.write_autocommit().await?, &image.file, size).await?;
                    None
                }
                (read, _) => Some(Content::Bytes(read?)),
            },
        };
        let Some(content) = content else { return Ok(Moved::default()) };
        objects::relocate(&self.database.write_autocommit().await?, &image, &content).await?;
        Ok(Moved { images: image.size.is_none().into(), lost: Vec::new() })
    }

    /// Writes a file's object and reads it back. Returns `None` if the file has been deleted or moved meanwhile.
    async fn copy_to_bucket(&self, image: &ImageFile) -> Result<Option<Content>, StoreError> {
        let stored = match image.size {
            Some(size) => pictures::find_size(&self.database.read().await?, &image.file, size).await?,
            None => pictures::find(&self.database.read().await?, &image.file).await?,
        };
        let Some(Content::Bytes(bytes)) = stored.map(|stored| stored.content) else { return Ok(None) };
        let name = self.write_object(&bytes).await?;
        read_object(self.bucket.as_ref(), &name).await?;
        Ok(Some(Content::Object(name)))
    }
}
