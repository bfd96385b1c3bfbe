//! Mutations of product imports.

use domain::MoneyError;
use gateway_core::payload;
use gateway_core::scalars::id_of;
use gateway_shop::scope::Scope;
use graphql::{Context, ID, InputObject, Object, Result};
use products_client::ProductsClient;
use products_client::imports::{CreateImport, DecimalSeparator, HeadingMapping, Import, ImportOptions, ImportsApi};
use service::Error;

/// A file that is about to be uploaded.
#[derive(Debug, InputObject)]
pub struct CreateProductImportInput {
    /// The name to show, up to 255 characters. The format is detected from the contents.
    file_name: String,
    /// The file's size in bytes; 200 MB at most.
    size_bytes: u64,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// How an uploaded file is read and applied.
#[derive(Debug, InputObject)]
pub struct PreviewProductImportInput {
    /// The import's id.
    id: ID,
    /// Currency of prices for which the file names none. By default new variants get the shop's currency, and existing
    /// ones keep theirs.
    currency_code: Option<String>,
    /// Headings that are read as other headings.
    heading_map: Option<Vec<HeadingMappingInput>>,
    /// Encoding of a CSV file, such as windows-1250. Detected by default.
    encoding: Option<String>,
    /// The sign before the fraction of a number. Detected by default.
    decimal_separator: Option<DecimalSeparator>,
    /// Sets the stock of existing variants to the file's, even if units have been sold since the last import.
    reset_stock: Option<bool>,
    /// Downloads the images from their URLs after the import, and stores them in the shop. False by default.
    download_images: Option<bool>,
    /// Keeps the products' values that were edited in the shop since their last import. False by default.
    keep_edits: Option<bool>,
    /// Publishes the reviews that nobody has moderated in Judge.me. By default they are pending.
    publish_reviews: Option<bool>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// A heading of an imported file and its meaning.
#[derive(Debug, InputObject)]
pub struct HeadingMappingInput {
    /// The heading in the file.
    from: String,
    /// One of the import's standardHeadings; empty ignores the column.
    to: String,
}

/// The import to start.
#[derive(Debug, InputObject)]
pub struct StartProductImportInput {
    /// The import's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// The import to cancel.
#[derive(Debug, InputObject)]
pub struct CancelProductImportInput {
    /// The import's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// The request to propose zones.
#[derive(Debug, InputObject)]
pub struct ProposeZonesInput {
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `proposeZones`.
    ProposeZonesPayload {
        /// The import that holds the proposal; null if there are userErrors.
        product_import: Import
    }
}

payload! {
    /// The result of `createProductImport`.
    CreateProductImportPayload {
        /// The new import; null if there are userErrors.
        product_import: Import
    }
}

payload! {
    /// The result of `previewProductImport`.
    PreviewProductImportPayload {
        /// The import with its preview queued; null if there are userErrors.
        product_import: Import
    }
}

payload! {
    /// The result of `startProductImport`.
    StartProductImportPayload {
        /// The queued import; null if there are userErrors.
        product_import: Import
    }
}

payload! {
    /// The result of `cancelProductImport`.
    CancelProductImportPayload {
        /// The cancelled import; null if there are userErrors.
        product_import: Import
    }
}

/// Mutations of product imports.
#[derive(Default)]
pub struct ImportMutations;

#[Object]
impl ImportMutations {
    /// Creates an import of any kind (CATALOGUE_WRITE). Next, send the file in pieces of chunkBytes to
    /// `PUT /imports/{id}/chunks/{number}`, numbered from 0, and call previewProductImport. Error code: FILE_TOO_LARGE.
    async fn create_product_import(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The file's name and size.")] input: CreateProductImportInput,
    ) -> Result<CreateProductImportPayload> {
        let scope = Scope::of_mutation(ctx);
        let create = async {
            let caller = scope.caller_for(ProductsClient::CREATE_IMPORT, input.idempotency_key.as_deref())?;
            let new = CreateImport { file_name: input.file_name, size_bytes: input.size_bytes };
            scope.clients.products.create_import(&caller, new).await
        };
        CreateProductImportPayload::new(create.await)
    }

    /// Queues a preview of an uploaded file (CATALOGUE_WRITE); poll productImport until it is READY or FAILED. It can
    /// be repeated with other options. Error codes: IMPORT_NOT_FOUND, UPLOAD_INCOMPLETE, IMPORT_STATUS_CONFLICT.
    async fn preview_product_import(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The import and its options.")] input: PreviewProductImportInput,
    ) -> Result<PreviewProductImportPayload> {
        let scope = Scope::of_mutation(ctx);
        let preview = async {
            let caller = scope.caller_for(ProductsClient::PREVIEW_IMPORT, input.idempotency_key.as_deref())?;
            let invalid = |error: MoneyError| Error::invalid("currency_code", "invalid", error.to_string());
            let mapping = |HeadingMappingInput { from, to }| HeadingMapping { from, to };
            let options = ImportOptions {
                currency: input.currency_code.map(|code| code.parse()).transpose().map_err(invalid)?,
                heading_map: input.heading_map.into_iter().flatten().map(mapping).collect(),
                encoding: input.encoding,
                decimal_separator: input.decimal_separator,
                reset_stock: input.reset_stock.unwrap_or_default(),
                download_images: input.download_images.unwrap_or_default(),
                keep_edits: input.keep_edits.unwrap_or_default(),
                publish_reviews: input.publish_reviews.unwrap_or_default(),
            };
            scope.clients.products.preview_import(&caller, id_of(&input.id, "id")?, options).await
        };
        PreviewProductImportPayload::new(preview.await)
    }

    /// Starts a READY import with the options of its preview (CATALOGUE_WRITE). It continues without the client. Error
    /// codes: IMPORT_NOT_FOUND, IMPORT_STATUS_CONFLICT.
    async fn start_product_import(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The import.")] input: StartProductImportInput,
    ) -> Result<StartProductImportPayload> {
        let scope = Scope::of_mutation(ctx);
        let start = async {
            let caller = scope.caller_for(ProductsClient::START_IMPORT, input.idempotency_key.as_deref())?;
            scope.clients.products.start_import(&caller, id_of(&input.id, "id")?).await
        };
        StartProductImportPayload::new(start.await)
    }

    /// Proposes shipping zones and tax rates from the latest 1,000 imported orders (ADMIN). The result is an import whose
    /// preview is queued: startProductImport confirms them.
    async fn propose_zones(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The idempotency key.")] input: ProposeZonesInput,
    ) -> Result<ProposeZonesPayload> {
        let scope = Scope::of_mutation(ctx);
        let propose = async {
            let caller = scope.caller_for(ProductsClient::PROPOSE_ZONES, input.idempotency_key.as_deref())?;
            scope.clients.products.propose_zones(&caller).await
        };
        ProposeZonesPayload::new(propose.await)
    }

    /// Stops an import and deletes its file (CATALOGUE_WRITE). Records that were already imported stay. Error codes:
    /// IMPORT_NOT_FOUND, IMPORT_STATUS_CONFLICT.
    async fn cancel_product_import(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The import.")] input: CancelProductImportInput,
    ) -> Result<CancelProductImportPayload> {
        let scope = Scope::of_mutation(ctx);
        let cancel = async {
            let caller = scope.caller_for(ProductsClient::CANCEL_IMPORT, input.idempotency_key.as_deref())?;
            scope.clients.products.cancel_import(&caller, id_of(&input.id, "id")?).await
        };
        CancelProductImportPayload::new(cancel.await)
    }
}
