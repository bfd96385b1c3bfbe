//! Imports, and the export of products.
//!
//! An import is a stored job: create it, upload the file in chunks, request a preview, then start it. Previews and
//! imports run in the background; poll [`ImportsApi::import`] for their progress.

mod kinds;
mod move_report;
mod proof;

use std::fmt;
use std::str::FromStr;

use axum::body::Bytes;
use chrono::{DateTime, Utc};
use domain::{Currency, Money, OrderId};
use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error, Page, PageQuery};
use uuid::Uuid;

use crate::ProductsClient;

pub use self::kinds::{ImportKind, RecordKind};
pub use self::move_report::{BrokenUrl, MoveReport, MoveReportKind, MoveReportLine, MoveReportTotal};
pub use self::proof::{DifferenceCause, MoveDifference, MoveProof};

/// Size of every chunk of a file except the last. It fits the default body limit of Prost and of common proxies.
pub const CHUNK_BYTES: usize = 512 * 1024;

/// Imports, and the export of products. A file of another kind than products also needs the permission of that kind.
#[service::api(client = ProductsClient, tag = "imports")]
pub trait ImportsApi: Send + Sync {
    /// Creates an import ({access}). Upload its file next.
    #[post("/imports", staff(CatalogueWrite), status = 201, errors(413 = "`file_too_large`"))]
    async fn create_import(&self, caller: &Caller, new: CreateImport) -> Result<Import, Error>;

    /// Stores a chunk of the file ({access}). Chunks are numbered from 0, and all but the last have 524,288 bytes.
    // Chunks are numbered from 0, and can be sent again and in any order. Errors: 404 `import_not_found`, 409
    // `import_status_conflict`, 422 for a wrong number or size.
    #[put("/imports/{id}/chunks/{number}", staff(CatalogueWrite), errors(404, 409, 422))]
    async fn upload_chunk(
        &self,
        caller: &Caller,
        #[param(Uuid)] id: ImportId,
        number: u32,
        #[file("application/octet-stream")] bytes: Bytes,
    ) -> Result<(), Error>;

    /// Queues a preview ({access}). The import becomes `ready` or `failed`.
    // It can be repeated with other options until the import starts. Errors: 404 `import_not_found`, 409
    // `import_status_conflict`, 409 `upload_incomplete`.
    #[post("/imports/{id}/preview", staff(CatalogueWrite), status = 202, errors(409))]
    async fn preview_import(
        &self,
        caller: &Caller,
        #[param(Uuid)] id: ImportId,
        options: ImportOptions,
    ) -> Result<Import, Error>;

    /// Queues an import that is `ready` ({access}).
    // Errors: 404 `import_not_found`, 409 `import_status_conflict`.
    #[post("/imports/{id}/start", staff(CatalogueWrite), status = 202, errors(409))]
    async fn start_import(&self, caller: &Caller, #[param(Uuid)] id: ImportId) -> Result<Import, Error>;

    /// Stops an import and deletes its file ({access}). Records that were already imported stay.
    // Errors: 404 `import_not_found`, 409 `import_status_conflict`.
    #[post("/imports/{id}/cancel", staff(CatalogueWrite), errors(409))]
    async fn cancel_import(&self, caller: &Caller, #[param(Uuid)] id: ImportId) -> Result<Import, Error>;

    /// One import, with its progress ({access}).
    #[get("/imports/{id}", staff(CatalogueRead), id = "get_import")]
    async fn import(&self, caller: &Caller, #[param(Uuid)] id: ImportId) -> Result<Import, Error>;

    /// The imports of the last 7 days, newest first ({access}).
    #[get("/imports", staff(CatalogueRead), id = "list_imports")]
    async fn imports(&self, caller: &Caller, page: &PageQuery) -> Result<Page<Import>, Error>;

    /// A section of the preview or report, in file order ({access}).
    #[get("/imports/{id}/lines", staff(CatalogueRead))]
    async fn import_lines(
        &self,
        caller: &Caller,
        #[param(Uuid)] id: ImportId,
        #[query(LineQuery.kind)] kind: LineKind,
        page: &PageQuery,
    ) -> Result<Page<ImportLine>, Error>;

    /// A part of the catalogue as CSV ({access}). The parts joined together are the file.
    #[get("/exports/products", staff(CatalogueRead), id = "export_products")]
    async fn export(&self, caller: &Caller, query: &ExportQuery) -> Result<ExportPart, Error>;

    /// Counts the product images that are loaded from other sites ({access}).
    #[get("/remote-images", staff(SettingsRead))]
    async fn remote_images(&self, caller: &Caller) -> Result<RemoteImages, Error>;

    /// Compares the records of the last 90 days' imports with those that arrived in the shop ({access}).
    #[get("/move-report", staff(CatalogueRead))]
    async fn move_report(&self, caller: &Caller) -> Result<MoveReport, Error>;

    /// Prices the latest 200 imported orders again with the shop's zones and tax rates ({access}). Places nothing.
    #[get("/move-proof", staff(SettingsRead))]
    async fn move_proof(&self, caller: &Caller) -> Result<MoveProof, Error>;

    /// Proposes shipping zones and tax rates from the latest 1,000 imported orders ({access}). The result is an import
    /// whose preview is queued: start it to confirm them.
    #[post("/proposed-zones", admin, status = 202)]
    async fn propose_zones(&self, caller: &Caller) -> Result<Import, Error>;
}

/// The images of products and their descriptions that the shop does not store.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct RemoteImages {
    /// Number of different URLs, among the first 100,000 uses.
    pub count: i32,
}

/// The id of an import.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(transparent)]
#[schema(value_type = Uuid)]
pub struct ImportId(pub Uuid);

graphql::output_as!(ImportId => graphql::ID);
graphql::input_as!(ImportId => Uuid, |id| Ok(ImportId(id)));

impl fmt::Display for ImportId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl FromStr for ImportId {
    type Err = uuid::Error;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        Uuid::parse_str(text).map(ImportId)
    }
}

/// A file that is about to be uploaded.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct CreateImport {
    /// The name to show, up to 255 characters. The format is detected from the contents.
    #[garde(length(chars, min = 1, max = 255))]
    pub file_name: String,
    /// The file's size in bytes; 200 MB at most.
    #[garde(skip)]
    #[schema(maximum = 209715200)]
    pub size_bytes: u64,
}

/// How a file is read and applied.
#[derive(
    Debug,
    Clone,
    Default,
    PartialEq,
    Eq,
    Serialize,
    Deserialize,
    ToSchema,
    Validate,
    graphql::SimpleObject,
    Bounds,
    InputObject,
)]
#[serde(default, deny_unknown_fields)]
pub struct ImportOptions {
    /// Currency of prices for which the file names none. By default new variants get the shop's currency, and
    /// existing ones keep theirs.
    #[garde(skip)]
    #[schema(value_type = Option<String>, example = "EUR", pattern = "^[A-Z]{3}$")]
    #[graphql(name = "currencyCode")]
    pub currency: Option<Currency>,
    /// Headings that are read as other headings.
    #[garde(length(max = 1000), dive)]
    pub heading_map: Vec<HeadingMapping>,
    /// Encoding of a CSV file, such as `windows-1250`. Detected by default.
    #[garde(length(chars, max = 40))]
    pub encoding: Option<String>,
    /// The decimal separator. Detected by default.
    #[garde(skip)]
    pub decimal_separator: Option<DecimalSeparator>,
    /// Whether the file's stock replaces that of existing variants, even if units have been sold since the last import.
    #[garde(skip)]
    pub reset_stock: bool,
    /// Whether the images are downloaded from their URLs after the import, and stored in the shop.
    #[garde(skip)]
    pub download_images: bool,
    /// Whether products keep the values that were edited in the shop since their last import.
    #[garde(skip)]
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub keep_edits: bool,
    /// Whether the reviews that nobody has moderated in Judge.me are published. Otherwise they are pending.
    #[garde(skip)]
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub publish_reviews: bool,
}

/// A heading of an imported file and its meaning.
#[derive(
    Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, graphql::SimpleObject, Bounds, InputObject,
)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "HeadingMappingInput")]
pub struct HeadingMapping {
    /// The heading in the file.
    #[garde(length(chars, max = 1000))]
    pub from: String,
    /// A standard heading; empty ignores the column.
    #[garde(length(chars, max = 1000))]
    pub to: String,
}

/// The sign before the fraction of a number in a product file.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum DecimalSeparator {
    /// 1,299.50
    Point,
    /// 1.299,50
    Comma,
}

/// An import of products or other records, from its upload to its report. It is deleted 7 days after its last change.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(name = "ProductImport", complex)]
pub struct Import {
    /// The import's id.
    pub id: ImportId,
    /// The name of its file.
    pub file_name: String,
    /// The size of its file.
    #[graphql(skip)]
    pub size_bytes: u32,
    /// The import's status.
    pub status: ImportStatus,
    /// The records in the file; null until it has been read.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub kind: Option<ImportKind>,
    /// The kind of records, if `kind` cannot name it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub record_kind: Option<RecordKind>,
    /// The options of the last preview.
    #[graphql(flatten)]
    pub options: ImportOptions,
    /// The preview's totals and, once the import has started, the report's. Null until the file has been read.
    pub summary: Option<ImportSummary>,
    /// Why the import failed.
    pub failure: Option<ImportFailure>,
    /// The headings that a heading of the file can be mapped to.
    pub standard_headings: Vec<String>,
    /// When it was created.
    pub created_at: DateTime<Utc>,
}

#[graphql::ComplexObject]
impl Import {
    /// The size in bytes of every uploaded chunk except the last.
    fn chunk_bytes(&self) -> usize {
        CHUNK_BYTES
    }

    /// The kind of records, including those that `kind` gives as PRODUCTS.
    fn record_kind(&self) -> Option<RecordKind> {
        self.kind.map(|kind| kind.with(self.record_kind))
    }
}

impl Import {
    /// Returns the kind of its records, once the file has been read.
    pub fn records(&self) -> Option<RecordKind> {
        self.kind.map(|kind| kind.with(self.record_kind))
    }
}

/// The state of a product import.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
#[graphql(name = "ProductImportStatus")]
pub enum ImportStatus {
    /// Waits for its file.
    Uploading,
    /// The preview is queued or running.
    Previewing,
    /// The preview is complete, and nothing has been changed.
    Ready,
    /// The import is queued or running.
    Importing,
    /// Every row was imported, skipped or refused, and images are being downloaded.
    Downloading,
    /// Every row was imported, skipped or refused, and every requested image was downloaded or has failed.
    Completed,
    /// The file cannot be read, or the import could not continue. It can be previewed again.
    Failed,
    /// Stopped on request.
    Cancelled,
}

/// The totals of a preview or an import, so far.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[serde(default)]
#[graphql(name = "ProductImportSummary", complex)]
pub struct ImportSummary {
    /// The records that are counted.
    pub kind: ImportKind,
    /// The kind of records, if `kind` cannot name it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub record_kind: Option<RecordKind>,
    /// The sum of the orders that are imported, per currency.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub totals: Vec<Money>,
    /// Shopify, WooCommerce, Vendure, Medusa or Prost.
    pub format: String,
    /// The encoding in which the file was read.
    pub encoding: String,
    /// All headings of the file.
    pub headings: Vec<String>,
    /// Columns that have data and are not imported.
    pub unused_columns: Vec<String>,
    /// Records in the file. For products: variants, without rows that could not be read.
    pub total: u32,
    /// How many of the total are done.
    pub processed: u32,
    /// New products.
    pub created_products: u32,
    /// New variants or other records.
    pub created: u32,
    /// Changed variants or other records.
    pub changed: u32,
    /// Variants or other records that already match the file.
    pub unchanged: u32,
    /// Valid rows that are left out.
    pub skipped: u32,
    /// Invalid rows.
    pub refused: u32,
    /// Notices about rows that are imported.
    pub notices: u32,
    /// Variants that shoppers cannot see.
    pub drafts: u32,
    /// Existing variants whose stock differs from the file's afterwards.
    pub stock_kept: u32,
    /// Images to download, counted once per product.
    pub images: u32,
    /// Images that have been downloaded.
    pub images_downloaded: u32,
    /// Images that could not be downloaded, and stay at their URLs.
    pub images_failed: u32,
    /// The file's reviews that nobody has moderated in Judge.me, which shows them by default.
    pub unmoderated_reviews: u32,
    /// New categories.
    pub created_categories: u32,
    /// The first 100 new categories, such as "Clothing > Hats".
    pub category_paths: Vec<String>,
    /// The first prices, to check the currency and the decimal separator.
    #[graphql(skip)]
    pub sample_prices: Vec<SamplePrice>,
}

#[graphql::ComplexObject]
impl ImportSummary {
    /// The kind of records, including those that `kind` gives as PRODUCTS.
    fn record_kind(&self) -> RecordKind {
        self.kind.with(self.record_kind)
    }

    /// The first prices, to check the currency and the decimal separator.
    fn sample_prices(&self) -> Vec<ImportLine> {
        let line = |SamplePrice { line, name, price }| ImportLine {
            line,
            name: Some(name),
            price: Some(price),
            ..ImportLine::default()
        };
        self.sample_prices.iter().cloned().map(line).collect()
    }
}

impl ImportSummary {
    /// Returns the kind of records that are counted.
    pub fn records(&self) -> RecordKind {
        self.kind.with(self.record_kind)
    }
}

/// A price as it is imported.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct SamplePrice {
    /// The line in the file.
    pub line: u32,
    /// The variant's name.
    pub name: String,
    /// Its price.
    pub price: Money,
}

/// Why an import failed as a whole.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(name = "ProductImportFailure")]
pub struct ImportFailure {
    /// Machine code, such as UNKNOWN_FORMAT.
    pub code: String,
    /// The cause and the fix, in English.
    pub message: String,
    /// All headings of the file, if the failure is about headings.
    pub headings: Vec<String>,
    /// The headings that need a mapping.
    pub unknown_headings: Vec<String>,
}

/// A section of an import's preview or report.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum, domain::Named)]
#[serde(rename_all = "snake_case")]
#[graphql(name = "ProductImportLineKind")]
pub enum LineKind {
    /// New variants or other records.
    Created,
    /// Changed variants or other records.
    Changed,
    /// Valid rows that are left out.
    Skipped,
    /// Invalid rows.
    Refused,
    /// Notices about rows that are imported.
    Notice,
    /// Images that could not be downloaded.
    ImageFailed,
}

/// Selects a section of a preview or report.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct LineQuery {
    /// The section.
    #[param(inline)]
    pub kind: LineKind,
}

/// One entry of an import's preview or report.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[serde(default)]
#[graphql(name = "ProductImportLine")]
pub struct ImportLine {
    /// The line of the file on which the row starts, counted from 1.
    pub line: u32,
    /// The variant's SKU, if it is known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sku: Option<String>,
    /// The name of the product or variant, or another record's email address, number, code or path.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The price of a new or changed variant, or an order's total.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub price: Option<Money>,
    /// The changes to an existing variant.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub changes: Vec<FieldChange>,
    /// The notice, or why the row is left out, in English.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// The ids of up to 20 orders that lack units after this line's count.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub short_order_ids: Vec<OrderId>,
}

/// A field that an import changes. Long values are shortened.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(name = "ProductImportChange")]
pub struct FieldChange {
    /// Such as price or compare_at_price.
    pub field: String,
    /// The value before the import.
    pub from: String,
    /// The value after the import.
    pub to: String,
    /// The location whose units on hand change, if the shop has several.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub location_name: Option<String>,
}

/// Selects a part of the export.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct ExportQuery {
    /// `next_cursor` of the previous part; absent for the first, which has the headings.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
    /// `point` by default. With `comma`, cells are separated by semicolons.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(inline)]
    pub decimal_separator: Option<DecimalSeparator>,
}

/// A part of the export.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ExportPart {
    /// Complete CSV rows.
    pub csv: String,
    /// The number of variants in this part.
    pub variants: u32,
    /// Null in the last part.
    pub next_cursor: Option<String>,
}
