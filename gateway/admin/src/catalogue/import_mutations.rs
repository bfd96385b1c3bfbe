//! Mutations of product imports.

use gateway_macros::mutations;
use gateway_shop::scope::Scope;
use products_client::ProductsClient;
use products_client::imports::{CreateImport, Import, ImportId, ImportOptions, ImportsApi};
use service::{Caller, Error};

/// Mutations of product imports.
#[derive(Default)]
pub struct ImportMutations;

#[mutations]
impl ImportMutations {
    /// Creates an import of any kind (CATALOGUE_WRITE). Next, send the file in pieces of chunkBytes to
    /// `PUT /imports/{id}/chunks/{number}`, numbered from 0, and call previewProductImport. Error code: FILE_TOO_LARGE.
    #[mutation(ProductsClient::CREATE_IMPORT, returns(product_import = "The new import"))]
    async fn create_product_import(scope: &Scope, caller: &Caller, input: CreateImport) -> Result<Import, Error> {
        scope.clients.products.create_import(caller, input).await
    }

    /// Queues a preview of an uploaded file (CATALOGUE_WRITE); poll productImport until it is READY or FAILED. It can
    /// be repeated with other options. Error codes: IMPORT_NOT_FOUND, UPLOAD_INCOMPLETE, IMPORT_STATUS_CONFLICT.
    #[mutation(ProductsClient::PREVIEW_IMPORT, returns(product_import = "The import with its preview queued"))]
    async fn preview_product_import(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The import's id.")] id: ImportId,
        input: ImportOptions,
    ) -> Result<Import, Error> {
        scope.clients.products.preview_import(caller, id, input).await
    }

    /// Starts a READY import with the options of its preview (CATALOGUE_WRITE). It continues without the client. Error
    /// codes: IMPORT_NOT_FOUND, IMPORT_STATUS_CONFLICT.
    #[mutation(ProductsClient::START_IMPORT, returns(product_import = "The queued import"))]
    async fn start_product_import(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The import's id.")] id: ImportId,
    ) -> Result<Import, Error> {
        scope.clients.products.start_import(caller, id).await
    }

    /// Proposes shipping zones and tax rates from the latest 1,000 imported orders (ADMIN). The result is an import whose
    /// preview is queued: startProductImport confirms them.
    #[mutation(ProductsClient::PROPOSE_ZONES, returns(product_import = "The import that holds the proposal"))]
    async fn propose_zones(scope: &Scope, caller: &Caller) -> Result<Import, Error> {
        scope.clients.products.propose_zones(caller).await
    }

    /// Stops an import and deletes its file (CATALOGUE_WRITE). Records that were already imported stay. Error codes:
    /// IMPORT_NOT_FOUND, IMPORT_STATUS_CONFLICT.
    #[mutation(ProductsClient::CANCEL_IMPORT, returns(product_import = "The cancelled import"))]
    async fn cancel_product_import(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The import's id.")] id: ImportId,
    ) -> Result<Import, Error> {
        scope.clients.products.cancel_import(caller, id).await
    }
}
