//! GraphQL types of the report that ends the move of a shop.

use events::Money;
use graphql::{DateTime, SimpleObject};
use products_client::imports as client;
use products_client::imports::{ImportKind, RecordKind};

/// The result of moving a shop, from the imports of the last 90 days.
#[derive(Debug, SimpleObject)]
pub struct MoveReport {
    /// The kinds that were imported, without those that the caller may not read.
    kinds: Vec<MoveReportKind>,
    /// The number of product images that are loaded from other sites.
    remote_images: i32,
    /// The number of old URLs that lead to nothing.
    broken_url_count: u32,
    /// The first 100 old URLs that lead to nothing.
    broken_urls: Vec<BrokenUrl>,
}

/// The imported records of one kind. A record counts once, with the result of its latest import.
#[derive(Debug, SimpleObject)]
pub struct MoveReportKind {
    /// The kind of records.
    kind: ImportKind,
    /// The kind of records, including those that `kind` gives as PRODUCTS.
    record_kind: RecordKind,
    /// The format of the latest file, such as Shopify.
    format: String,
    /// The files that are counted, newest first.
    file_names: Vec<String>,
    /// When the latest import started.
    imported_at: DateTime,
    /// Whether each of the files was imported to its end.
    is_complete: bool,
    /// The number of records in the files.
    source_count: u32,
    /// The number of records that the shop had after their import.
    shop_count: u32,
    /// The sums of orders, per currency.
    totals: Vec<MoveReportTotal>,
    /// The first 100 records that were skipped or refused.
    left_out: Vec<MoveReportLine>,
}

/// The sum of the imported orders in one currency.
#[derive(Debug, SimpleObject)]
pub struct MoveReportTotal {
    /// The sum in the files, without orders that could not be read.
    source: Money,
    /// The sum in the shop.
    shop: Money,
}

/// A record that an import left out.
#[derive(Debug, SimpleObject)]
pub struct MoveReportLine {
    /// The name of the record's file.
    file_name: String,
    /// The line in the file, or the record's id in WooCommerce.
    line: u32,
    /// The reason, in English.
    message: String,
}

/// An old URL that leads to nothing.
#[derive(Debug, SimpleObject)]
pub struct BrokenUrl {
    /// The path in the old shop.
    path: String,
    /// The missing target of its redirect, if it has one.
    target: Option<String>,
}

impl From<client::MoveReport> for MoveReport {
    fn from(report: client::MoveReport) -> Self {
        let url = |client::BrokenUrl { path, target }| BrokenUrl { path, target };
        MoveReport {
            kinds: report.kinds.into_iter().map(Into::into).collect(),
            remote_images: report.remote_images,
            broken_url_count: report.broken_url_count,
            broken_urls: report.broken_urls.into_iter().map(url).collect(),
        }
    }
}

impl From<client::MoveReportKind> for MoveReportKind {
    fn from(report: client::MoveReportKind) -> Self {
        let total = |client::MoveReportTotal { source, shop }| MoveReportTotal { source, shop };
        let line = |client::MoveReportLine { file_name, line, message }| MoveReportLine { file_name, line, message };
        MoveReportKind {
            kind: report.kind,
            record_kind: report.records(),
            format: report.format,
            file_names: report.file_names,
            imported_at: report.imported_at,
            is_complete: report.is_complete,
            source_count: report.source_count,
            shop_count: report.shop_count,
            totals: report.totals.into_iter().map(total).collect(),
            left_out: report.left_out.into_iter().map(line).collect(),
        }
    }
}
