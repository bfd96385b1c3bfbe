//! Uploaded files, stored in chunks.

use database::{Connection, Transaction};
use products_client::imports::{CHUNK_BYTES, ImportId};
use service::Error;

use crate::model::job;

database::statements! {
    STORE_CHUNK = "INSERT INTO import_chunks (import_id, number, bytes) VALUES ($1, $2, $3)
        ON CONFLICT (import_id, number) DO UPDATE SET bytes = excluded.bytes";
    APPEND_CHUNK = "WITH appended AS (
            INSERT INTO import_chunks (import_id, number, bytes)
            SELECT $1::uuid, coalesce(max(number) + 1, 0), $2::bytea FROM import_chunks WHERE import_id = $1)
        UPDATE imports SET size_bytes = size_bytes + length($2), updated_at = now() WHERE id = $1 RETURNING size_bytes";
    COUNT_CHUNKS = "SELECT count(*) FROM import_chunks WHERE import_id = $1";
    READ_CHUNK = "SELECT bytes FROM import_chunks WHERE import_id = $1 AND number = $2";
    DELETE_CHUNKS = "DELETE FROM import_chunks WHERE import_id = $1";
}

/// Stores or replaces a chunk.
pub async fn store(tx: &Transaction, id: ImportId, number: u32, bytes: &[u8]) -> Result<(), Error> {
    tx.execute(STORE_CHUNK, &[&id.0, &number.cast_signed(), &bytes]).await?;
    Ok(())
}

/// Extends the file of a locked job. Errors: 413 `file_too_large`.
pub async fn append(tx: &Transaction, id: ImportId, bytes: &[u8]) -> Result<(), Error> {
    for chunk in bytes.chunks(CHUNK_BYTES) {
        let size_bytes: i32 = tx.query_one(APPEND_CHUNK, &[&id.0, &chunk]).await?.get(0);
        job::checked_size(size_bytes.cast_unsigned().into())?;
    }
    Ok(())
}

/// The number of stored chunks.
pub async fn count(db: &Connection, id: ImportId) -> Result<usize, Error> {
    usize::try_from(db.query_one(COUNT_CHUNKS, &[&id.0]).await?.get::<_, i64>(0)).map_err(Error::internal)
}

/// The whole file; `None` if it has been deleted. It is read chunk by chunk, so that it is in memory only once.
pub async fn read(db: &Connection, id: ImportId, size_bytes: u32) -> Result<Option<Vec<u8>>, Error> {
    let mut file = Vec::with_capacity(size_bytes as usize);
    let mut number = 0_i32;
    while file.len() < size_bytes as usize {
        let Some(row) = db.query_opt(READ_CHUNK, &[&id.0, &number]).await? else { return Ok(None) };
        file.extend_from_slice(row.get("bytes"));
        number += 1;
    }
    Ok(Some(file))
}

/// Deletes the file.
pub async fn delete(tx: &Transaction, id: ImportId) -> Result<(), Error> {
    tx.execute(DELETE_CHUNKS, &[&id.0]).await?;
    Ok(())
}
