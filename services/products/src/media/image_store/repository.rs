//! SQL for images in object storage. A trigger on the images' tables maintains `unused_objects`.

use database::{Connection, Transaction};
use service::Error;

use crate::media::images::model::Content;

database::statements! {
    IMAGE_BUCKET = "SELECT url, failure FROM picture_bucket";
    SET_IMAGE_BUCKET = "INSERT INTO picture_bucket (url) VALUES ($1)
        ON CONFLICT (only_row) DO UPDATE SET url = excluded.url, failure = NULL";
    SET_BUCKET_FAILURE = "UPDATE picture_bucket SET failure = $2 WHERE url = $1 AND failure IS DISTINCT FROM $2";
    NEWEST_OBJECT = "SELECT object FROM pictures WHERE object IS NOT NULL ORDER BY used_at DESC LIMIT 1";
    ANNOUNCE_OBJECT = "INSERT INTO unused_objects (name) SELECT $2 FROM picture_bucket WHERE url = $1";
    EXPIRED_OBJECTS = "SELECT name FROM unused_objects
        WHERE since < now() - make_interval(days => $2) AND EXISTS (SELECT FROM picture_bucket WHERE url = $1)
        ORDER BY since LIMIT $3";
    FORGET_OBJECT = "DELETE FROM unused_objects WHERE name = $1";
    IMAGE_USAGE = "SELECT count(bytes) AS in_database, count(object) AS in_bucket FROM pictures
        WHERE uploaded_by IS NOT NULL OR file LIKE 'part:%'";
    IMAGE_FILES = "WITH page AS (
            SELECT file, object FROM pictures WHERE file > $1 AND (uploaded_by IS NOT NULL OR file LIKE 'part:%')
            ORDER BY file LIMIT $2)
        SELECT file, NULL::integer AS size, object FROM page
        UNION ALL
        SELECT file, s.size, s.object FROM page JOIN picture_sizes s USING (file) WHERE s.content_type IS NOT NULL
        ORDER BY file";
    MOVE_IMAGE = "UPDATE pictures SET bytes = $2, object = $3 WHERE file = $1";
    MOVE_SIZE = "UPDATE picture_sizes SET bytes = $2, object = $3 WHERE file = $1 AND size = $4";
    DELETE_SIZE = "DELETE FROM picture_sizes WHERE file = $1 AND size = $2";
}

/// The numbers of uploaded and downloaded images in each place. Each part of a file counts as one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Usage {
    /// Images in PostgreSQL.
    pub in_database: i64,
    /// Images in object storage.
    pub in_bucket: i64,
}

/// An image, or one of its sizes.
#[derive(Debug)]
pub struct ImageFile {
    /// The image's file name.
    pub file: String,
    /// The longest side in pixels; `None` for the full image.
    pub size: Option<u32>,
    /// Its object, if it is in the bucket.
    pub object: Option<String>,
}

/// The URL of the bucket with which the service last started.
pub async fn bucket(db: &Connection) -> Result<Option<String>, Error> {
    Ok(db.query_opt(IMAGE_BUCKET, &[]).await?.and_then(|row| row.get("url")))
}

/// Records the shop's bucket.
pub async fn set_bucket(tx: &Transaction, url: Option<&str>) -> Result<(), Error> {
    tx.execute(SET_IMAGE_BUCKET, &[&url]).await?;
    Ok(())
}

/// Why the last check of the shop's bucket failed, if it did.
pub async fn failure(db: &Connection) -> Result<Option<String>, Error> {
    Ok(db.query_opt(IMAGE_BUCKET, &[]).await?.and_then(|row| row.get("failure")))
}

/// Records the result of a check, if `url` is the shop's bucket.
pub async fn set_failure(tx: &Transaction, url: &str, failure: Option<&str>) -> Result<(), Error> {
    tx.execute(SET_BUCKET_FAILURE, &[&url, &failure]).await?;
    Ok(())
}

/// The object of the most recently used image that has one.
pub async fn newest(db: &Connection) -> Result<Option<String>, Error> {
    Ok(db.query_opt(NEWEST_OBJECT, &[]).await?.map(|row| row.get("object")))
}

/// Records an object before it is written. Returns false if `url` is not the shop's bucket.
pub async fn announce(tx: &Transaction, url: &str, name: &str) -> Result<bool, Error> {
    Ok(tx.execute(ANNOUNCE_OBJECT, &[&url, &name]).await? == 1)
}

/// Up to `rows` objects that have been unused for `days`. None if `url` is not the shop's bucket.
pub async fn expired(db: &Connection, url: &str, days: i32, rows: i64) -> Result<Vec<String>, Error> {
    Ok(db.query(EXPIRED_OBJECTS, &[&url, &days, &rows]).await?.iter().map(|row| row.get("name")).collect())
}

/// Removes the record of a deleted object.
pub async fn forget(tx: &Transaction, name: &str) -> Result<(), Error> {
    tx.execute(FORGET_OBJECT, &[&name]).await?;
    Ok(())
}

/// Counts the images in each place.
pub async fn usage(db: &Connection) -> Result<Usage, Error> {
    let row = db.query_one(IMAGE_USAGE, &[]).await?;
    Ok(Usage { in_database: row.get("in_database"), in_bucket: row.get("in_bucket") })
}

/// The next `images` uploads by file name, with their sizes.
pub async fn files_after(db: &Connection, after: &str, images: i64) -> Result<Vec<ImageFile>, Error> {
    let rows = db.query(IMAGE_FILES, &[&after, &images]).await?;
    let files = rows.iter().map(|row| ImageFile {
        file: row.get("file"),
        size: row.get::<_, Option<i32>>("size").map(i32::cast_unsigned),
        object: row.get("object"),
    });
    Ok(files.collect())
}

/// Records the new place of a file's bytes. Does nothing if the file has been deleted.
pub async fn relocate(tx: &Transaction, image: &ImageFile, content: &Content) -> Result<(), Error> {
    let (bytes, object) = content.columns();
    match image.size {
        Some(size) => tx.execute(MOVE_SIZE, &[&image.file, &bytes, &object, &size.cast_signed()]).await?,
        None => tx.execute(MOVE_IMAGE, &[&image.file, &bytes, &object]).await?,
    };
    Ok(())
}

/// Deletes a size, which its next request computes again.
pub async fn delete_size(tx: &Transaction, file: &str, size: u32) -> Result<(), Error> {
    tx.execute(DELETE_SIZE, &[&file, &size.cast_signed()]).await?;
    Ok(())
}
