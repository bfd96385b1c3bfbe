//! Stored images: those of the demo, uploads and downloads, and their smaller sizes.

use std::time::Duration;

use axum::body::Bytes;
use database::{Connection, Row, Transaction};
use domain::UserId;
use product_images::Format;
use products_client::{UPLOADS, UploadedPicture};
use service::Error;

use crate::media::images::model::{Content, Upload};

database::statements! {
    FIND = "SELECT content_type, etag, bytes, object FROM pictures WHERE file = $1";
    FIND_SIZE = "SELECT coalesce(s.content_type, p.content_type) AS content_type, p.etag,
            CASE WHEN s.content_type IS NULL THEN p.bytes ELSE s.bytes END AS bytes,
            CASE WHEN s.content_type IS NULL THEN p.object ELSE s.object END AS object
        FROM picture_sizes s JOIN pictures p USING (file) WHERE s.file = $1 AND s.size = $2";
    /// Storing a file again restarts its grace period, and replaces its object, which may be lost.
    STORE = "INSERT INTO pictures AS p (file, content_type, etag, bytes, object, uploaded_by) VALUES ($1, $2, $3, $4, $5, $6)
        ON CONFLICT (file) DO UPDATE SET used_at = now(), object = excluded.object,
            bytes = CASE WHEN excluded.object IS NULL THEN coalesce(p.bytes, excluded.bytes) END
        RETURNING content_type, created_at";
    STORE_SIZE = "INSERT INTO picture_sizes AS s (file, size, content_type, bytes, object)
        SELECT file, $2, $3, $4, $5 FROM pictures WHERE file = $1 FOR KEY SHARE
        ON CONFLICT (file, size) DO UPDATE
            SET content_type = excluded.content_type, bytes = excluded.bytes, object = excluded.object
            WHERE s.object IS NOT NULL";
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
                      SELECT (regexp_matches(html, $2::text || '[0-9a-f]+[.][a-z]+', 'g'))[1] FROM (
                          SELECT description_html FROM product_groups WHERE deleted_at IS NULL
                          UNION ALL SELECT description_html FROM categories WHERE deleted_at IS NULL
                          UNION ALL SELECT concat(metadata, private_metadata) FROM products
                          UNION ALL SELECT texts::text FROM translations) texts (html)
                      WHERE strpos(html, $2::text) > 0
                      UNION ALL
                      SELECT image FROM product_groups g CROSS JOIN LATERAL unnest(g.images) AS image
                      WHERE EXISTS (SELECT FROM products WHERE group_id = g.id AND options <> '[]')) shown
                  WHERE image LIKE $2::text || '%'
                  LIMIT $3))
            ORDER BY file FOR UPDATE SKIP LOCKED) unused
        WHERE pictures.file = unused.file";
}

/// The row of an image, or of one of its sizes.
#[derive(Debug)]
pub struct StoredPicture {
    /// Its media type.
    pub content_type: String,
    /// The full image's entity tag.
    pub etag: String,
    /// Its bytes, or their object.
    pub content: Content,
}

/// An image by its file name.
pub async fn find(db: &Connection, file: &str) -> Result<Option<StoredPicture>, Error> {
    Ok(db.query_opt(FIND, &[&file]).await?.as_ref().map(picture))
}

/// A size of an image, if it has been stored. It has the full image's entity tag.
pub async fn find_size(db: &Connection, file: &str, size: u32) -> Result<Option<StoredPicture>, Error> {
    Ok(db.query_opt(FIND_SIZE, &[&file, &size.cast_signed()]).await?.as_ref().map(picture))
}

fn picture(row: &Row) -> StoredPicture {
    let bytes = || Content::Bytes(Bytes::from(row.get::<_, Vec<u8>>("bytes")));
    let content = row.get::<_, Option<String>>("object").map_or_else(bytes, Content::Object);
    StoredPicture { content_type: row.get("content_type"), etag: row.get("etag"), content }
}

/// Stores an image. The same file is stored only once.
pub async fn store(tx: &Transaction, upload: &Upload, content: &Content, by: UserId) -> Result<UploadedPicture, Error> {
    let (bytes, object) = content.columns();
    let row =
        tx.query_one(STORE, &[&upload.file, &upload.format.content_type(), &upload.etag, &bytes, &object, &by]).await?;
    Ok(UploadedPicture {
        url: format!("{UPLOADS}{}", upload.file),
        content_type: row.get("content_type"),
        size: upload.bytes.len().try_into().map_err(Error::internal)?,
        created_at: row.get("created_at"),
    })
}

/// Stores a size of an image. `None` records that the full image serves as this size.
pub async fn store_size(
    tx: &Transaction,
    file: &str,
    size: u32,
    copy: Option<&(Format, Content)>,
) -> Result<(), Error> {
    let content_type = copy.map(|(format, _)| format.content_type());
    let (bytes, object) = copy.map(|(_, content)| content.columns()).unwrap_or_default();
    tx.execute(STORE_SIZE, &[&file, &size.cast_signed(), &content_type, &bytes, &object]).await?;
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
