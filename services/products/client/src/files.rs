//! The files that the buyers of a variant can download. They travel in parts, so no call is large or long.

use std::time::Duration;

use axum::body::Bytes;
use axum::response::{IntoResponse, Response};
use chrono::{DateTime, Utc};
use domain::{FileUploadId, ProductFileId, ProductId};
use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::api::Incoming;
use service::client::Request;
use service::server::UploadRoute;
use service::{Caller, Error, Page, PageQuery};

use crate::ProductsClient;

/// Size of every part of a file except the last. Stored files depend on it.
pub const PART_BYTES: u32 = 1024 * 1024;
/// Maximum size of a file, which is also the largest `Int` of GraphQL.
pub const MAX_FILE_BYTES: u32 = i32::MAX.cast_unsigned();

/// Limits of the gateway's route, which accepts a whole file.
pub const FILE_UPLOAD: UploadRoute = UploadRoute {
    path: "/file-uploads/{id}",
    limit_bytes: MAX_FILE_BYTES as usize,
    timeout: Duration::from_secs(12 * 60 * 60),
};
/// Limits of the service's route for one part.
pub const PART_UPLOAD: UploadRoute = UploadRoute {
    path: "/file-uploads/{id}/parts/{number}",
    limit_bytes: PART_BYTES as usize,
    timeout: Duration::from_secs(30),
};

/// Files of variants. The orders service decides which shoppers get them.
#[service::api(client = ProductsClient, tag = "files")]
pub trait FilesApi: Send + Sync {
    /// Lists the files of several variants, including deleted variants, oldest first ({access}).
    #[get("/product-files", staff(CatalogueRead))]
    async fn product_files(
        &self,
        caller: &Caller,
        #[param(service::ids::UpTo100, description = "Comma-separated product ids, at most 100")] ids: &[ProductId],
    ) -> Result<Vec<ProductFile>, Error>;

    /// Lists the files of variants that have been deleted for `PRODUCTS_PICTURE_GRACE_S` (ADMIN role). For the orders
    /// service, which deletes those that no order needs.
    #[get("/files-of-deleted-products", admin)]
    async fn files_of_deleted_products(&self, caller: &Caller, page: &PageQuery) -> Result<Page<ProductFile>, Error>;

    /// Returns a file's details ({access}).
    #[get("/product-files/{id}", staff(CatalogueRead))]
    async fn product_file(&self, caller: &Caller, #[param(Uuid)] id: ProductFileId) -> Result<ProductFile, Error>;

    /// Deletes a file, also for those who have bought it, and returns it ({access}).
    #[delete("/product-files/{id}", staff(CatalogueWrite))]
    async fn delete_product_file(
        &self,
        caller: &Caller,
        #[param(Uuid)] id: ProductFileId,
    ) -> Result<ProductFile, Error>;

    /// Starts the upload of a file ({access}). An unfinished upload is deleted a day after its latest part.
    #[post("/file-uploads", staff(CatalogueWrite), status = 201, errors(404 = "`product_not_found`, `file_not_found`"))]
    async fn create_file_upload(&self, caller: &Caller, upload: CreateFileUpload) -> Result<FileUpload, Error>;

    /// Returns the progress of an upload ({access}).
    #[get("/file-uploads/{id}", staff(CatalogueWrite))]
    async fn file_upload(&self, caller: &Caller, #[param(Uuid)] id: FileUploadId) -> Result<FileUpload, Error>;

    /// Stores the next part of a file, or confirms a stored one ({access}). The last part attaches the file.
    ///
    /// Parts are numbered from 0, and all but the last have 1,048,576 bytes.
    #[put("/file-uploads/{id}/parts/{number}", staff(CatalogueWrite), ignores_key, idempotent,
        timeout = PART_UPLOAD.timeout, errors(404, 409 = "`upload_differs`", 422))]
    async fn store_file_part(
        &self,
        caller: &Caller,
        #[param(Uuid)] id: FileUploadId,
        number: u32,
        #[file("application/octet-stream")] bytes: Bytes,
    ) -> Result<FileUpload, Error>;

    /// Returns a part of a file ({access}).
    #[get("/file-uploads/{id}/parts/{number}", staff(CatalogueRead), respond = respond_part, send = fetch_part,
        responses((status = 200, content_type = "application/octet-stream", body = Vec<u8>)))]
    async fn file_part(&self, caller: &Caller, #[param(Uuid)] id: FileUploadId, number: u32) -> Result<Bytes, Error>;
}

async fn respond_part(api: &dyn FilesApi, caller: Caller, mut request: Incoming) -> Result<Response, Error> {
    let (id, number) = request.path().await?;
    Ok(api.file_part(&caller, id, number).await?.into_response())
}

async fn fetch_part(request: Request<'_>) -> Result<Bytes, Error> {
    Ok(request.send_raw().await?.1)
}

/// A file of a variant.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct ProductFile {
    /// The file's id, which stays when the file is replaced.
    pub id: ProductFileId,
    /// The variant's id.
    pub product_id: ProductId,
    /// The name under which buyers save the file.
    pub name: String,
    /// The file's size in bytes.
    pub size_bytes: u32,
    /// The upload that has its content.
    #[graphql(skip)]
    pub upload_id: FileUploadId,
    /// When the file was attached or last replaced.
    pub updated_at: DateTime<Utc>,
}

/// A file to upload.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct CreateFileUpload {
    /// The variant's id. A variant has at most 50 files.
    pub product_id: ProductId,
    /// The name under which buyers save the file, of up to 200 characters.
    #[garde(length(chars, min = 1, max = 200), custom(is_file_name))]
    pub name: String,
    /// The file's size, from 1 to 2,147,483,647 bytes.
    #[garde(range(min = 1, max = MAX_FILE_BYTES))]
    #[schema(example = 1, maximum = 2_147_483_647)]
    pub size_bytes: u32,
    /// A file of this variant to replace. Earlier buyers get the new file through their existing links.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replaces_id: Option<ProductFileId>,
}

fn is_file_name(name: &str, (): &()) -> garde::Result {
    // Direction overrides can disguise the extension.
    let is_unsafe = |c: char| c.is_control() || matches!(c, '/' | '\\' | '\u{202a}'..='\u{202e}');
    if name.contains(is_unsafe) || name.chars().all(|c| c == '.' || c.is_whitespace()) {
        return Err(garde::Error::new("must be a file name without slashes or control characters"));
    }
    Ok(())
}

/// The upload of a file. It is finished when all bytes are received.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct FileUpload {
    /// Its id.
    pub id: FileUploadId,
    /// The variant.
    pub product_id: ProductId,
    /// The file that it creates or replaces.
    pub file_id: ProductFileId,
    /// The file's size in bytes.
    pub size_bytes: u32,
    /// The number of stored bytes, from which an interrupted upload continues.
    pub received_bytes: u32,
}
