//! The files that the buyers of a variant can download.

use cart_client::metadata::{CartMetadataApi, RefreshProducts};
use domain::{ProductFileId, ProductId};
use gateway_core::clients::Clients;
use gateway_core::errors::fault;
use gateway_core::scalars::id_of;
use gateway_macros::mutations;
use gateway_shop::scope::Scope;
use graphql::{ComplexObject, Context, ID, Object, Result, SimpleObject};
use products_client::files::{self, CreateFileUpload, FilesApi, PART_BYTES};
use products_client::{MAX_LISTS, ProductsClient};
use service::{Caller, Error};

/// A file that the buyers of a variant can download.
#[derive(Debug, Clone, SimpleObject)]
#[graphql(complex)]
pub struct ProductFile(#[graphql(flatten)] pub files::ProductFile);

#[ComplexObject]
impl ProductFile {
    /// The path from which staff download the file with their bearer token.
    fn url(&self) -> String {
        format!("/downloads/product-files/{}", self.0.id)
    }
}

/// An upload that waits for a file's bytes.
#[derive(Debug, Clone, SimpleObject)]
pub struct FileUpload {
    /// The upload's id.
    id: ID,
    /// The path to PUT the file to. After an interruption, a GET returns `received_bytes`: send the rest with that
    /// number as the query parameter `offset`.
    url: String,
    /// If the file is sent in several requests, each but the last has a multiple of this many bytes.
    part_bytes: u32,
}

/// Makes the next checkout see whether a variant has files. If that fails, the product's event does it shortly.
pub async fn apply_to_carts(clients: &Clients, caller: &Caller, variant: ProductId) {
    if let Err(error) =
        clients.cart.refresh_purchase_rules(caller, RefreshProducts { product_ids: vec![variant] }).await
    {
        tracing::warn!(%error, "cannot apply a variant's files to carts at once");
    }
}

/// Queries about products' files.
#[derive(Default)]
pub struct FileQueries;

#[Object]
impl FileQueries {
    /// The files that the buyers of some variants can download, oldest first (CATALOGUE_READ).
    #[graphql(complexity = "child_complexity.saturating_mul(product_ids.len().clamp(1, MAX_LISTS))")]
    async fn product_files(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The ids of up to 100 variants, which may be deleted.")] product_ids: Vec<ID>,
    ) -> Result<Vec<ProductFile>> {
        let scope = Scope::of(ctx);
        ProductsClient::PRODUCT_FILES.authorise(&scope.caller).map_err(fault)?;
        if product_ids.len() > MAX_LISTS {
            return Err(fault(Error::invalid("productIds", "too_many", format!("must have at most {MAX_LISTS} ids"))));
        }
        let ids: Result<Vec<ProductId>, Error> = product_ids.iter().map(|id| id_of(id, "productIds")).collect();
        let found = scope.clients.products.product_files(&scope.caller, &ids.map_err(fault)?).await;
        Ok(found.map_err(fault)?.into_iter().map(ProductFile).collect())
    }
}

/// Mutations of products' files.
#[derive(Default)]
pub struct FileMutations;

#[mutations]
impl FileMutations {
    /// Starts the upload of a file that the buyers of a variant can download (CATALOGUE_WRITE). Next, PUT the file to the
    /// upload's url. It is attached when its last byte arrives.
    #[mutation(ProductsClient::CREATE_FILE_UPLOAD, returns(upload = "The new upload"))]
    async fn create_file_upload(scope: &Scope, caller: &Caller, input: CreateFileUpload) -> Result<FileUpload, Error> {
        let id = scope.clients.products.create_file_upload(caller, input).await?.id;
        Ok(FileUpload { id: id.to_string().into(), url: format!("/file-uploads/{id}"), part_bytes: PART_BYTES })
    }

    /// Deletes a variant's file, which earlier buyers then lose too (CATALOGUE_WRITE).
    #[mutation(ProductsClient::DELETE_PRODUCT_FILE, returns(deleted_id = "The id of the deleted file"))]
    async fn delete_product_file(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The file's id.")] id: ProductFileId,
    ) -> Result<ProductFileId, Error> {
        let file = scope.clients.products.delete_product_file(caller, id).await?;
        apply_to_carts(&scope.clients, caller, file.product_id).await;
        Ok(file.id)
    }
}
