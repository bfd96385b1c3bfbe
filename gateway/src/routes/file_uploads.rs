//! The upload of a product's file, which is passed on part by part.

use std::sync::Arc;
use std::time::Duration;

use axum::body::Body;
use axum::extract::State;
use domain::FileUploadId;
use futures_util::StreamExt;
use gateway_admin::catalogue::files::apply_to_carts;
use products_client::files::{FileUpload, FilesApi, PART_BYTES};
use serde::Deserialize;
use service::{Caller, Error, Json, Path, Query};

use crate::routes::callers::FileUploader;
use crate::{Gateway, SERVICE};

/// How long a client may send nothing.
const STALL_TIMEOUT: Duration = Duration::from_secs(60);

/// The query string of an upload.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Position {
    #[serde(default)]
    offset: u32,
}

/// `GET /file-uploads/{id}`.
pub async fn progress(
    State(gateway): State<Arc<Gateway>>,
    FileUploader(caller): FileUploader,
    Path(id): Path<FileUploadId>,
) -> Result<Json<FileUpload>, Error> {
    gateway.clients.products.file_upload(&caller, id).await.map(Json)
}

/// `PUT /file-uploads/{id}`: the whole file, or some of its parts.
pub async fn receive(
    State(gateway): State<Arc<Gateway>>,
    FileUploader(caller): FileUploader,
    Path(id): Path<FileUploadId>,
    Query(Position { mut offset }): Query<Position>,
    body: Body,
) -> Result<Json<FileUpload>, Error> {
    let products = &gateway.clients.products;
    let FileUpload { size_bytes, received_bytes, .. } = products.file_upload(&caller, id).await?;
    if offset > received_bytes || !offset.is_multiple_of(PART_BYTES) {
        let message = format!("must be a multiple of {PART_BYTES}, and at most the {received_bytes} bytes received");
        return Err(Error::invalid("offset", "mismatch", message));
    }
    // The caller's token may expire during a long upload.
    let service =
        Caller { correlation_id: caller.correlation_id, ..Caller::of_service(SERVICE, &gateway.config.keys)? };
    let interrupted = || Error::bad_request("upload_interrupted", "the upload was interrupted; resume it with offset");
    let (mut frames, mut pending) = (body.into_data_stream(), Vec::<u8>::new());
    while let Some(frame) = tokio::time::timeout(STALL_TIMEOUT, frames.next()).await.map_err(|_| interrupted())? {
        pending.extend_from_slice(&frame.map_err(|error| interrupted().with_source(error))?);
        if pending.len() > (size_bytes - offset) as usize {
            return Err(Error::invalid("content", "mismatch", format!("is longer than the file's {size_bytes} bytes")));
        }
        // The last part waits for the end of the body, so that a file that is too long is never attached.
        while pending.len() > PART_BYTES as usize {
            let rest = pending.split_off(PART_BYTES as usize);
            let part = std::mem::replace(&mut pending, rest);
            products.store_file_part(&service, id, offset / PART_BYTES, part.into()).await?;
            offset += PART_BYTES;
        }
    }
    let upload = products.store_file_part(&service, id, offset / PART_BYTES, pending.into()).await?;
    if upload.received_bytes == size_bytes {
        apply_to_carts(&gateway.clients, &service, upload.product_id).await;
    }
    Ok(Json(upload))
}
