//! Stored images: those of the demo, uploads and downloads, and their smaller sizes.

use std::time::Duration;

use axum::body::Bytes;
use database::{Connection, Row, Transaction};
use events::UserId;
use product_images::Encoded;
use products_client::{Picture, UPLOADS, UploadedPicture};
use service::Error;

use crate::model::picture::Upload;

database::statements! {
    FIND = "SELECT content_type, etag, bytes FROM pictures WHERE file = $1";
    FIND_SIZE = "SELECT coalesce(s.content_type, p.content_type) AS content_type, p.etag, coalesce(s.bytes, p.bytes) AS bytes
        FROM picture_sizes s JOIN pictures p USING (file) WHERE s.file = $1 AND s.size = $2";
    /// Storing a file again restarts its grace period.
    STORE = "INSERT INTO pictures (file, content_type, etag, bytes, uploaded_by) VALUES ($1, $2, $3, $4, $5)
        ON CONFLICT (file) DO UPDATE SET used_at = now()
        RETURNING content_type, size, created_at";
    STORE_SIZE = "INSERT INTO picture_sizes (file, size, content_type, bytes)
        SELECT file, $2, $3, $4 FROM pictures WHERE file = $1 FOR KEY SHARE ON CONFLICT DO NOTHING";
    /// Locks in the order of the names, so that writers cannot deadlock.
    TOUCH = "UPDATE pictures SET used_at = now()
        FROM (SELECT file FROM pictures WHERE file = ANY($1) ORDER BY file FOR NO KEY UPDATE) touched
        WHERE pictures.file = touched.file";
    /// Deletes uploads that no category or product shows, deleted products included. A writer touches an image before
    /// it uses it, so the row is then locked or no longer old. EXCEPT, because NOT IN takes quadratic time once the
    /// list exceeds `work_mem`.
    PRUNE = "DELETE FROM pictures USING (
            SELECT file FROM pictures
            WHERE uploaded_by IS NOT NULL AND used_at < now() - $1::float8 * interval '1 second'
              AND file = ANY (ARRAY(
                  SELECT file FROM pictures
                  WHERE uploaded_by IS NOT NULL AND used_at < now() - $1::float8 * interval '1 second'
                  EXCEPT
                  SELECT substr(image, length($2::text) + 1) FROM (
                      SELECT image FROM products p CROSS JOIN LATERAL unnest(p.images || p.image_url) AS image
                      UNION ALL
                      SELECT image_url FROM categories WHERE deleted_at IS NULL
                      UNION ALL
                      SELECT image FROM product_groups g CROSS JOIN LATERAL unnest(g.images) AS image
                      WHERE EXISTS (SELECT FROM products WHERE group_id = g.id AND options <> '[]')) shown
                  WHERE image LIKE $2::text || '%'
                  LIMIT $3))
            ORDER BY file FOR UPDATE SKIP LOCKED) unused
        WHERE pictures.file = unused.file";
}

/// An image by its file name.
pub async fn find(db: &Connection, file: &str) -> Result<Option<Picture>, Error> {
    Ok(db.query_opt(FIND, &[&file]).await?.as_ref().map(picture))
}

/// A size of an image, if it has been stored. It has the full image's entity tag.
pub async fn find_size(db: &Connection, file: &str, size: u32) -> Result<Option<Picture>, Error> {
    Ok(db.query_opt(FIND_SIZE, &[&file, &size.cast_signed()]).await?.as_ref().map(picture))
}

fn picture(row: &Row) -> Picture {
    let bytes = Bytes::from(row.get::<_, Vec<u8>>("bytes"));
    Picture { content_type: row.get("content_type"), etag: row.get("etag"), bytes }
}

/// Stores an image, unless the same file is already stored.
pub async fn store(tx: &Transaction, upload: &Upload, by: UserId) -> Result<UploadedPicture, Error> {
    let bytes: &[u8] = &upload.bytes;
    let row = tx.query_one(STORE, &[&upload.file, &upload.format.content_type(), &upload.etag, &bytes, &by]).await?;
    Ok(UploadedPicture {
        url: format!("{UPLOADS}{}", upload.file),
        content_type: row.get("content_type"),
        size: row.get("size"),
        created_at: row.get("created_at"),
    })
}

/// Stores a size of an image. `None` records that the full image serves as this size.
pub async fn store_size(tx: &Transaction, file: &str, size: u32, copy: Option<&Encoded>) -> Result<(), Error> {
    let (content_type, bytes) = copy.map(|copy| (copy.format.content_type(), copy.bytes.as_slice())).unzip();
    tx.execute(STORE_SIZE, &[&file, &size.cast_signed(), &content_type, &bytes]).await?;
    Ok(())
}

/// Restarts the grace period of these images, and returns how many of them exist.
pub async fn touch(tx: &Transaction, files: &[String]) -> Result<u64, Error> {
    if files.is_empty() {
        return Ok(0);
    }
    Ok(tx.execute(TOUCH, &[&files]).await?)
}

/// Deletes up to `rows` unused uploads that were last touched more than `grace` ago, and returns their number.
pub async fn prune(tx: &Transaction, grace: Duration, rows: i64) -> Result<u64, Error> {
    Ok(tx.execute(PRUNE, &[&grace.as_secs_f64(), &UPLOADS, &rows]).await?)
}
