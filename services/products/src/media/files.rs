//! Handlers for the files that buyers download. See ADR 79.

mod model;
pub mod repository;

use axum::body::Bytes;
use database::Transaction;
use domain::{FileUploadId, ProductFileId, ProductId};
use products_client::files::{CreateFileUpload, FileUpload, FilesApi, ProductFile};
use products_client::{MAX_LISTS, ProductsClient};
use service::idempotency::{self, Operation};
use service::{Caller, Error, Page, PageQuery, async_methods, validate};
use sha2::{Digest, Sha256};

use self::model::{Part, check_file_count, part_name};
use crate::Products;
use crate::catalogue::editor::{Editor, no_product};
use crate::catalogue::handlers::check_count;
use crate::catalogue::repository::{groups, products};
use crate::media::images::model::Content;
use crate::media::images::repository as pictures;

#[async_methods]
impl FilesApi for Products {
    async fn product_files(&self, _caller: &Caller, ids: &[ProductId]) -> Result<Vec<ProductFile>, Error> {
        check_count(ids.len(), MAX_LISTS)?;
        repository::of_products(&self.database.read().await?, ids).await
    }

    async fn files_of_deleted_products(&self, _caller: &Caller, page: &PageQuery) -> Result<Page<ProductFile>, Error> {
        let files = repository::of_deleted(&self.database.read().await?, self.config.picture_grace, page).await?;
        Page::new(page, files, |file| file.id)
    }

    async fn product_file(&self, _caller: &Caller, id: ProductFileId) -> Result<ProductFile, Error> {
        repository::find(&self.database.read().await?, id).await?.ok_or_else(no_file)
    }

    async fn delete_product_file(&self, caller: &Caller, id: ProductFileId) -> Result<ProductFile, Error> {
        let editor = Editor::new(self, caller)?;
        let operation = Operation::new(ProductsClient::DELETE_PRODUCT_FILE, caller, None, &id)?;
        idempotency::write(&self.database, operation, move |tx| Box::pin(delete(tx, editor, id))).await
    }

    async fn create_file_upload(&self, caller: &Caller, upload: CreateFileUpload) -> Result<FileUpload, Error> {
        validate(&upload)?;
        let operation = Operation::new(ProductsClient::CREATE_FILE_UPLOAD, caller, None, &upload)?;
        idempotency::write(&self.database, operation, move |tx| Box::pin(create_upload(tx, upload))).await
    }

    async fn file_upload(&self, _caller: &Caller, id: FileUploadId) -> Result<FileUpload, Error> {
        repository::find_upload(&self.database.read().await?, id).await?.ok_or_else(no_upload)
    }

    async fn store_file_part(
        &self,
        caller: &Caller,
        id: FileUploadId,
        number: u32,
        bytes: Bytes,
    ) -> Result<FileUpload, Error> {
        let editor = Editor::new(self, caller)?;
        // The bucket is written outside the transaction, which checks the part again.
        let content = match Part::of(&self.file_upload(caller, id).await?, number, bytes.len())? {
            Part::Next => self.save_upload(&bytes).await,
            Part::Repeated => Content::Bytes(bytes.clone()),
        };
        let (length, checksum) = (bytes.len(), hex::encode(Sha256::digest(&bytes)));
        let store = self.database.write(move |tx| {
            Box::pin(async move {
                let upload = repository::touch_upload(tx, id).await?.ok_or_else(no_upload)?;
                if Part::of(&upload, number, length)? == Part::Next {
                    return append(tx, &editor, upload, &checksum, &content).await;
                }
                if repository::checksum(tx, id, number).await? != Some(checksum) {
                    return Err(Error::conflict(
                        "upload_differs",
                        "this upload began with another file; start a new one",
                    ));
                }
                Ok(upload)
            })
        });
        store.await
    }

    async fn file_part(&self, _caller: &Caller, id: FileUploadId, number: u32) -> Result<Bytes, Error> {
        let part = pictures::find(&self.database.read().await?, &part_name(id, number)).await?.ok_or_else(no_file)?;
        Ok(self.image_store.load(part.content).await?)
    }
}

impl Products {
    /// Deletes abandoned uploads, and the content of replaced and deleted files.
    pub(crate) async fn prune_file_uploads(&self) -> Result<(), Error> {
        let grace = self.config.picture_grace;
        while self.database.write(move |tx| Box::pin(repository::prune(tx, grace))).await? {}
        Ok(())
    }
}

/// Gives a new variant the files of a locked one. They share the stored content.
pub async fn duplicate(tx: &Transaction, original: ProductId, variant: ProductId) -> Result<(), Error> {
    for file in repository::of_products(tx, &[original]).await? {
        repository::attach(tx, ProductFileId::new(), variant, file.upload_id).await?;
    }
    Ok(())
}

async fn create_upload(tx: &Transaction, new: CreateFileUpload) -> Result<FileUpload, Error> {
    products::find(tx, new.product_id).await?.ok_or_else(no_product)?;
    let files = repository::of_products(tx, &[new.product_id]).await?;
    match new.replaces_id {
        Some(id) if files.iter().all(|file| file.id != id) => return Err(no_file()),
        Some(_) => {}
        None => check_file_count(files.len() + 1)?,
    }
    repository::create_upload(tx, &new).await
}

async fn append(
    tx: &Transaction,
    editor: &Editor,
    upload: FileUpload,
    checksum: &str,
    part: &Content,
) -> Result<FileUpload, Error> {
    let upload = repository::append(tx, upload, checksum, part).await?;
    if upload.received_bytes == upload.size_bytes {
        groups::lock_of_product(tx, upload.product_id).await?.ok_or_else(no_product)?;
        repository::detach(tx, upload.file_id).await?;
        repository::attach(tx, upload.file_id, upload.product_id, upload.id).await?;
        update_variant(tx, editor, upload.product_id).await?;
    }
    Ok(upload)
}

async fn delete(tx: &Transaction, editor: Editor, id: ProductFileId) -> Result<ProductFile, Error> {
    let file = repository::find(tx, id).await?.ok_or_else(no_file)?;
    groups::lock_of_product(tx, file.product_id).await?;
    repository::detach(tx, id).await?;
    update_variant(tx, &editor, file.product_id).await?;
    Ok(file)
}

/// Records whether a variant of a locked group has files, unless the variant is deleted.
async fn update_variant(tx: &Transaction, editor: &Editor, id: ProductId) -> Result<(), Error> {
    let files = repository::of_products(tx, &[id]).await?.len();
    check_file_count(files)?;
    let download = files > 0;
    let outdated = products::find_locked(tx, id).await?.filter(|variant| variant.rules.download != download);
    let Some(mut variant) = outdated else { return Ok(()) };
    variant.rules.download = download;
    editor.write(tx, &[variant]).await
}

fn no_file() -> Error {
    Error::not_found("file_not_found", "file not found")
}

fn no_upload() -> Error {
    Error::not_found("upload_not_found", "upload not found")
}
