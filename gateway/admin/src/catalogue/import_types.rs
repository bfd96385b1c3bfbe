//! GraphQL types of product imports and the export.

use events::Money;
use graphql::{DateTime, ID, SimpleObject};
use products_client::imports::{
    CHUNK_BYTES, DecimalSeparator, Import, ImportFailure, ImportKind, ImportLine, ImportStatus, ImportSummary,
    RecordKind,
};
use service::Page;

/// An import of products or other records, from its upload to its report.
#[derive(Debug, SimpleObject)]
pub struct ProductImport {
    /// The import's id.
    id: ID,
    /// The name of its file.
    file_name: String,
    /// The size in bytes of every uploaded chunk except the last.
    chunk_bytes: usize,
    /// The import's status.
    status: ImportStatus,
    /// The records in the file; null until it has been read.
    kind: Option<ImportKind>,
    /// The kind of records, including those that `kind` gives as PRODUCTS.
    record_kind: Option<RecordKind>,
    /// The currency that was chosen for the last preview; null for the default.
    currency_code: Option<String>,
    /// The heading map of the last preview.
    heading_map: Vec<HeadingMapping>,
    /// The encoding that was chosen for the last preview; null if it is detected.
    encoding: Option<String>,
    /// The decimal separator that was chosen for the last preview; null if it is detected.
    decimal_separator: Option<DecimalSeparator>,
    /// Whether the file's stock replaces that of existing variants.
    reset_stock: bool,
    /// Whether the images are downloaded after the import.
    download_images: bool,
    /// Whether products keep the values that were edited in the shop since their last import.
    keep_edits: bool,
    /// The preview's totals and, once the import has started, the report's. Null until the file has been read.
    summary: Option<ProductImportSummary>,
    /// Why the import FAILED.
    failure: Option<ProductImportFailure>,
    /// The headings that a heading of the file can be mapped to.
    standard_headings: Vec<String>,
    /// When it was created.
    created_at: DateTime,
}

impl From<Import> for ProductImport {
    fn from(import: Import) -> Self {
        let Import { options, .. } = import;
        let heading_map = options.heading_map.into_iter().map(|pair| HeadingMapping { from: pair.from, to: pair.to });
        ProductImport {
            id: import.id.into(),
            file_name: import.file_name,
            chunk_bytes: CHUNK_BYTES,
            status: import.status,
            kind: import.kind,
            record_kind: import.kind.map(|kind| kind.with(import.record_kind)),
            currency_code: options.currency.map(String::from),
            heading_map: heading_map.collect(),
            encoding: options.encoding,
            decimal_separator: options.decimal_separator,
            reset_stock: options.reset_stock,
            download_images: options.download_images,
            keep_edits: options.keep_edits,
            summary: import.summary.map(Into::into),
            failure: import.failure.map(Into::into),
            standard_headings: import.standard_headings,
            created_at: import.created_at,
        }
    }
}

/// A heading of an imported file and its meaning.
#[derive(Debug, SimpleObject)]
pub struct HeadingMapping {
    /// The heading in the file.
    from: String,
    /// A standard heading; empty ignores the column.
    to: String,
}

/// The totals of a preview or an import, so far.
#[derive(Debug, SimpleObject)]
pub struct ProductImportSummary {
    /// The records that are counted.
    kind: ImportKind,
    /// The kind of records, including those that `kind` gives as PRODUCTS.
    record_kind: RecordKind,
    /// The sum of the orders that are imported, per currency.
    totals: Vec<Money>,
    /// Shopify, WooCommerce, Vendure, Medusa or Prost.
    format: String,
    /// The encoding in which the file was read.
    encoding: String,
    /// All headings of the file.
    headings: Vec<String>,
    /// Columns that have data and are not imported.
    unused_columns: Vec<String>,
    /// Records in the file. For products: variants, without rows that could not be read.
    total: u32,
    /// How many of the total are done.
    processed: u32,
    /// New products.
    created_products: u32,
    /// New variants or other records.
    created: u32,
    /// Changed variants or other records.
    changed: u32,
    /// Variants or other records that already match the file.
    unchanged: u32,
    /// Valid rows that are left out.
    skipped: u32,
    /// Invalid rows.
    refused: u32,
    /// Notices about rows that are imported.
    notices: u32,
    /// Variants that shoppers cannot see.
    drafts: u32,
    /// Existing variants whose stock differs from the file's afterwards.
    stock_kept: u32,
    /// Images to download, counted once per product.
    images: u32,
    /// Images that have been downloaded.
    images_downloaded: u32,
    /// Images that could not be downloaded, and stay at their URLs.
    images_failed: u32,
    /// New categories.
    created_categories: u32,
    /// The first 100 new categories, such as "Clothing > Hats".
    category_paths: Vec<String>,
    /// The first prices, to check the currency and the decimal separator.
    sample_prices: Vec<ProductImportLine>,
}

impl From<ImportSummary> for ProductImportSummary {
    fn from(summary: ImportSummary) -> Self {
        let samples = summary.sample_prices.into_iter().map(|sample| ImportLine {
            line: sample.line,
            name: Some(sample.name),
            price: Some(sample.price),
            ..ImportLine::default()
        });
        ProductImportSummary {
            kind: summary.kind,
            record_kind: summary.kind.with(summary.record_kind),
            totals: summary.totals,
            format: summary.format,
            encoding: summary.encoding,
            headings: summary.headings,
            unused_columns: summary.unused_columns,
            total: summary.total,
            processed: summary.processed,
            created_products: summary.created_products,
            created: summary.created,
            changed: summary.changed,
            unchanged: summary.unchanged,
            skipped: summary.skipped,
            refused: summary.refused,
            notices: summary.notices,
            drafts: summary.drafts,
            stock_kept: summary.stock_kept,
            images: summary.images,
            images_downloaded: summary.images_downloaded,
            images_failed: summary.images_failed,
            created_categories: summary.created_categories,
            category_paths: summary.category_paths,
            sample_prices: samples.map(Into::into).collect(),
        }
    }
}

/// Why an import failed as a whole.
#[derive(Debug, SimpleObject)]
pub struct ProductImportFailure {
    /// Machine code, such as UNKNOWN_FORMAT.
    code: String,
    /// The cause and the fix, in English.
    message: String,
    /// All headings of the file, if the failure is about headings.
    headings: Vec<String>,
    /// The headings that need a mapping.
    unknown_headings: Vec<String>,
}

impl From<ImportFailure> for ProductImportFailure {
    fn from(ImportFailure { code, message, headings, unknown_headings }: ImportFailure) -> Self {
        ProductImportFailure { code, message, headings, unknown_headings }
    }
}

/// A page of an import's preview or report.
#[derive(Debug, SimpleObject)]
pub struct ProductImportLineList {
    /// The entries, in file order.
    items: Vec<ProductImportLine>,
    /// The `after` of the next page; null on the last.
    next_cursor: Option<String>,
}

impl From<Page<ImportLine>> for ProductImportLineList {
    fn from(page: Page<ImportLine>) -> Self {
        ProductImportLineList { items: page.items.into_iter().map(Into::into).collect(), next_cursor: page.next_cursor }
    }
}

/// One entry of an import's preview or report.
#[derive(Debug, SimpleObject)]
pub struct ProductImportLine {
    /// The line of the file on which the row starts, counted from 1.
    line: u32,
    /// The variant's SKU, if it is known.
    sku: Option<String>,
    /// The name of the product or variant, or another record's email address, number, code or path.
    name: Option<String>,
    /// The price of a new or changed variant, or an order's total.
    price: Option<Money>,
    /// The changes to an existing variant.
    changes: Vec<ProductImportChange>,
    /// The notice, or why the row is left out, in English.
    message: Option<String>,
}

impl From<ImportLine> for ProductImportLine {
    fn from(ImportLine { line, sku, name, price, changes, message }: ImportLine) -> Self {
        let changes =
            changes.into_iter().map(|one| ProductImportChange { field: one.field, from: one.from, to: one.to });
        ProductImportLine { line, sku, name, price, changes: changes.collect(), message }
    }
}

/// A field that an import changes. Long values are shortened.
#[derive(Debug, SimpleObject)]
pub struct ProductImportChange {
    /// Such as price or compare_at_price.
    field: String,
    /// The value before the import.
    from: String,
    /// The value after the import.
    to: String,
}

/// A part of the product export.
#[derive(Debug, SimpleObject)]
pub struct ProductExport {
    /// Complete CSV rows.
    pub csv: String,
    /// The number of variants in this part.
    pub variant_count: u32,
    /// The `after` of the next part; null in the last.
    pub next_cursor: Option<String>,
}
