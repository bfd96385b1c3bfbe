//! GraphQL types of product imports and the export.

use graphql::SimpleObject;
use products_client::imports::ImportLine;
use service::Page;

/// A page of an import's preview or report.
#[derive(Debug, SimpleObject)]
pub struct ProductImportLineList {
    /// The entries, in file order.
    items: Vec<ImportLine>,
    /// The `after` of the next page; null on the last.
    next_cursor: Option<String>,
}

impl From<Page<ImportLine>> for ProductImportLineList {
    fn from(page: Page<ImportLine>) -> Self {
        ProductImportLineList { items: page.items, next_cursor: page.next_cursor }
    }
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
