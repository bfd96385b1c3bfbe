//! SQL for files and their uploads. Parts are rows of `pictures` without an uploader, which image pruning skips.

use std::time::Duration;

use database::{Connection, Row, Transaction};
use domain::{FileUploadId, ProductFileId, ProductId};
use products_client::files::{CreateFileUpload, FileUpload, PART_BYTES, ProductFile};
use service::{Error, PageQuery};

use super::model::part_name;
use crate::media::images::model::Content;

/// Parts deleted per transaction.
const PRUNED_PARTS: u32 = 64;

database::statements! {
    FILES_OF_PRODUCTS = "SELECT f.id, f.product_id, f.upload_id, f.updated_at, u.name, u.size_bytes
        FROM product_files f JOIN file_uploads u ON u.id = f.upload_id WHERE f.product_id = ANY($1) ORDER BY f.id";
    FILES_OF_DELETED = "SELECT f.id, f.product_id, f.upload_id, f.updated_at, u.name, u.size_bytes
        FROM product_files f JOIN file_uploads u ON u.id = f.upload_id
        WHERE ($2::uuid IS NULL OR f.id > $2)
            AND (SELECT deleted_at FROM products WHERE id = f.product_id) < now() - $1::float8 * interval '1 second'
        ORDER BY f.id LIMIT $3";
    FIND_FILE = "SELECT f.id, f.product_id, f.upload_id, f.updated_at, u.name, u.size_bytes
        FROM product_files f JOIN file_uploads u ON u.id = f.upload_id WHERE f.id = $1";
    ATTACH_FILE = "INSERT INTO product_files (id, product_id, upload_id) VALUES ($1, $2, $3)";
    /// Restarts the content's grace period, so that running downloads finish.
    DETACH_FILE = "WITH detached AS (DELETE FROM product_files WHERE id = $1 RETURNING upload_id)
        UPDATE file_uploads SET used_at = now() WHERE id = (SELECT upload_id FROM detached)";
    CREATE_UPLOAD = "INSERT INTO file_uploads (id, product_id, file_id, name, size_bytes) VALUES ($1, $2, $3, $4, $5)
        RETURNING id, product_id, file_id, size_bytes, received_bytes";
    FIND_UPLOAD = "SELECT id, product_id, file_id, size_bytes, received_bytes FROM file_uploads WHERE id = $1";
    TOUCH_UPLOAD = "UPDATE file_uploads SET used_at = now() WHERE id = $1
        RETURNING id, product_id, file_id, size_bytes, received_bytes";
    SET_RECEIVED = "UPDATE file_uploads SET received_bytes = $2 WHERE id = $1";
    STORE_PART = "INSERT INTO pictures (file, content_type, etag, bytes, object)
        VALUES ($1, 'application/octet-stream', $2, $3, $4)";
    PART_CHECKSUM = "SELECT etag FROM pictures WHERE file = $1";
    LOCK_UNUSED_UPLOAD = "SELECT id, product_id, file_id, size_bytes, received_bytes FROM file_uploads u
        WHERE used_at < now() - $1::float8 * interval '1 second'
            AND NOT EXISTS (SELECT FROM product_files WHERE upload_id = u.id)
        LIMIT 1 FOR UPDATE SKIP LOCKED";
    DELETE_PARTS = "DELETE FROM pictures WHERE file = ANY($1)";
    DELETE_UPLOAD = "DELETE FROM file_uploads WHERE id = $1";
}

fn file(row: &Row) -> ProductFile {
    ProductFile {
        id: row.get("id"),
        product_id: row.get("product_id"),
        name: row.get("name"),
        size_bytes: row.get::<_, i32>("size_bytes").cast_unsigned(),
        upload_id: row.get("upload_id"),
        updated_at: row.get("updated_at"),
    }
}

fn upload(row: &Row) -> FileUpload {
    FileUpload {
        id: row.get("id"),
        product_id: row.get("product_id"),
        file_id: row.get("file_id"),
        size_bytes: row.get::<_, i32>("size_bytes").cast_unsigned(),
        received_bytes: row.get::<_, i32>("received_bytes").cast_unsigned(),
    }
}

/// The files of these variants, oldest first.
pub async fn of_products(db: &Connection, ids: &[ProductId]) -> Result<Vec<ProductFile>, Error> {
    Ok(db.query(FILES_OF_PRODUCTS, &[&ids]).await?.iter().map(file).collect())
}

/// A page of the files whose variants were deleted more than `grace` ago.
pub async fn of_deleted(db: &Connection, grace: Duration, page: &PageQuery) -> Result<Vec<ProductFile>, Error> {
    let (after, rows) = (page.after::<ProductFileId>()?, page.rows()?);
    Ok(db.query(FILES_OF_DELETED, &[&grace.as_secs_f64(), &after, &rows]).await?.iter().map(file).collect())
}

/// A file by its id.
pub async fn find(db: &Connection, id: ProductFileId) -> Result<Option<ProductFile>, Error> {
    Ok(db.query_opt(FIND_FILE, &[&id]).await?.as_ref().map(file))
}

/// Gives a variant a file with the content of a finished upload.
pub async fn attach(
    tx: &Transaction,
    id: ProductFileId,
    variant: ProductId,
    upload: FileUploadId,
) -> Result<(), Error> {
    tx.execute(ATTACH_FILE, &[&id, &variant, &upload]).await?;
    Ok(())
}

/// Deletes a file, if it exists. Its content stays until it is pruned.
pub async fn detach(tx: &Transaction, id: ProductFileId) -> Result<(), Error> {
    tx.execute(DETACH_FILE, &[&id]).await?;
    Ok(())
}

/// Stores a new upload.
pub async fn create_upload(tx: &Transaction, new: &CreateFileUpload) -> Result<FileUpload, Error> {
    let (id, file_id) = (FileUploadId::new(), new.replaces_id.unwrap_or_else(ProductFileId::new));
    let (name, size) = (new.name.trim(), new.size_bytes.cast_signed());
    Ok(upload(&tx.query_one(CREATE_UPLOAD, &[&id, &new.product_id, &file_id, &name, &size]).await?))
}

/// An upload by its id.
pub async fn find_upload(db: &Connection, id: FileUploadId) -> Result<Option<FileUpload>, Error> {
    Ok(db.query_opt(FIND_UPLOAD, &[&id]).await?.as_ref().map(upload))
}

/// Locks an upload, and restarts its grace period.
pub async fn touch_upload(tx: &Transaction, id: FileUploadId) -> Result<Option<FileUpload>, Error> {
    Ok(tx.query_opt(TOUCH_UPLOAD, &[&id]).await?.as_ref().map(upload))
}

/// Stores the next part of a locked upload, and returns the progress.
pub async fn append(tx: &Transaction, to: FileUpload, checksum: &str, part: &Content) -> Result<FileUpload, Error> {
    let (bytes, object) = part.columns();
    tx.execute(STORE_PART, &[&part_name(to.id, to.received_bytes / PART_BYTES), &checksum, &bytes, &object]).await?;
    let received_bytes = to.size_bytes.min(to.received_bytes + PART_BYTES);
    tx.execute(SET_RECEIVED, &[&to.id, &received_bytes.cast_signed()]).await?;
    Ok(FileUpload { received_bytes, ..to })
}

/// The checksum of a stored part.
pub async fn checksum(db: &Connection, id: FileUploadId, number: u32) -> Result<Option<String>, Error> {
    Ok(db.query_opt(PART_CHECKSUM, &[&part_name(id, number)]).await?.map(|row| row.get("etag")))
}

/// Deletes the last parts of an upload that has been unused for `grace`, and the upload with its first part. Returns
/// false if there is no such upload.
pub async fn prune(tx: &Transaction, grace: Duration) -> Result<bool, Error> {
    let Some(row) = tx.query_opt(LOCK_UNUSED_UPLOAD, &[&grace.as_secs_f64()]).await? else { return Ok(false) };
    let FileUpload { id, received_bytes, .. } = upload(&row);
    let parts = received_bytes.div_ceil(PART_BYTES);
    let kept = parts.saturating_sub(PRUNED_PARTS);
    let names: Vec<String> = (kept..parts).map(|number| part_name(id, number)).collect();
    tx.execute(DELETE_PARTS, &[&names]).await?;
    match kept {
        0 => tx.execute(DELETE_UPLOAD, &[&id]).await?,
        _ => tx.execute(SET_RECEIVED, &[&id, &(kept * PART_BYTES).cast_signed()]).await?,
    };
    Ok(true)
}
