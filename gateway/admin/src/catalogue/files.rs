//! The files that the buyers of a variant can download.

use cart_client::metadata::{CartMetadataApi, RefreshProducts};
use domain::ProductId;
use gateway_core::clients::Clients;
use gateway_core::errors::fault;
use gateway_core::payload;
use gateway_core::scalars::id_of;
use gateway_shop::scope::Scope;
use graphql::{ComplexObject, Context, ID, InputObject, Object, Result, SimpleObject};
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

/// Input for `createFileUpload`.
#[derive(Debug, InputObject)]
pub struct CreateFileUploadInput {
    /// The variant's id. A variant has at most 50 files.
    product_id: ID,
    /// The name under which buyers save the file, of up to 200 characters.
    name: String,
    /// The file's size, from 1 to 2,147,483,647 bytes.
    size_bytes: i32,
    /// A file of this variant to replace. Earlier buyers get the new file through their existing links.
    replaces_id: Option<ID>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `deleteProductFile`.
#[derive(Debug, InputObject)]
pub struct DeleteProductFileInput {
    /// The file's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `createFileUpload`.
    CreateFileUploadPayload {
        /// The new upload; null if there are userErrors.
        upload: FileUpload
    }
}

payload! {
    /// The result of `deleteProductFile`.
    DeleteProductFilePayload {
        /// The id of the deleted file; null if there are userErrors.
        deleted_id: ID
    }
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

#[Object]
impl FileMutations {
    /// Starts the upload of a file that the buyers of a variant can download (CATALOGUE_WRITE). Next, PUT the file to the
    /// upload's url. It is attached when its last byte arrives.
    async fn create_file_upload(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The variant and the file.")] input: CreateFileUploadInput,
    ) -> Result<CreateFileUploadPayload> {
        let scope = Scope::of_mutation(ctx);
        let create = async {
            let caller = scope.caller_for(ProductsClient::CREATE_FILE_UPLOAD, input.idempotency_key.as_deref())?;
            let upload = CreateFileUpload {
                product_id: id_of(&input.product_id, "productId")?,
                name: input.name,
                // The service refuses 0.
                size_bytes: input.size_bytes.max(0).cast_unsigned(),
                replaces_id: input.replaces_id.map(|id| id_of(&id, "replacesId")).transpose()?,
            };
            scope.clients.products.create_file_upload(&caller, upload).await
        };
        CreateFileUploadPayload::new(create.await.map(|upload| FileUpload {
            id: upload.id.to_string().into(),
            url: format!("/file-uploads/{}", upload.id),
            part_bytes: PART_BYTES,
        }))
    }

    /// Deletes a variant's file, which earlier buyers then lose too (CATALOGUE_WRITE).
    async fn delete_product_file(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The file to delete.")] input: DeleteProductFileInput,
    ) -> Result<DeleteProductFilePayload> {
        let scope = Scope::of_mutation(ctx);
        let delete = async {
            let caller = scope.caller_for(ProductsClient::DELETE_PRODUCT_FILE, input.idempotency_key.as_deref())?;
            let file = scope.clients.products.delete_product_file(&caller, id_of(&input.id, "id")?).await?;
            apply_to_carts(&scope.clients, &caller, file.product_id).await;
            Ok::<_, Error>(file)
        };
        DeleteProductFilePayload::new(delete.await.map(|file| ID(file.id.to_string())))
    }
}
