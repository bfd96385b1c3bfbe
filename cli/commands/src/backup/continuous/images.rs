//! Copies of the images in `IMAGES_TO`, which the WAL only names. Each is uploaded once per chain.

use std::collections::{BTreeMap, BTreeSet};

use chrono::{DateTime, Utc};
use futures_util::{StreamExt, TryStreamExt, stream};
use products::media::image_store::{StoreError, read_object};
use storage::Bucket;

use super::chain::Pieces;
use crate::error::{Error, Result};

/// Says since when each copy has been unused.
const UNUSED: &str = "unused.json";
const CONCURRENT_COPIES: usize = 4;

/// Copies the `used` objects that `copies` lacks, and deletes those that no moment since `earliest` needs.
pub async fn sync(
    bucket: Option<&Bucket>,
    used: &BTreeSet<String>,
    copies: &Pieces,
    earliest: Option<DateTime<Utc>>,
) -> Result<()> {
    copies.place.create()?;
    let files = copies.place.files().await?;
    let stored: BTreeMap<&str, &String> =
        files.iter().filter_map(|file| Some((file.split_once(".zip")?.0, file))).collect();
    let copy = async |object: &String| match read_object(bucket, object).await {
        Ok(image) => copies.store_entries(object, &[(object, &image)]).await,
        // The daily backup reports it.
        Err(StoreError::Lost(_)) => Ok(()),
        Err(error) => Err(Error::failed(format!("cannot back up new images: {error}"), "Check IMAGES_TO")),
    };
    let missing = stream::iter(used.iter().filter(|object| !stored.contains_key(object.as_str())));
    missing.map(|object| Box::pin(copy(object))).buffer_unordered(CONCURRENT_COPIES).try_collect::<()>().await?;

    // A lost list only delays the deletion.
    let known: BTreeMap<String, DateTime<Utc>> =
        json::from_slice(&copies.place.get(UNUSED).await?.unwrap_or_default()).unwrap_or_default();
    let mut unused = BTreeMap::new();
    for (_, file) in stored.into_iter().filter(|(object, _)| !used.contains(*object)) {
        let since = known.get(file).copied().unwrap_or_else(Utc::now);
        if Some(since) < earliest {
            copies.place.remove(file).await?;
        } else {
            unused.insert(file.clone(), since);
        }
    }
    if unused != known {
        copies.place.put(UNUSED, serde_json::to_vec(&unused).expect("names and times")).await?;
    }
    Ok(())
}
