//! The report that ends the move of a shop.

use chrono::{DateTime, Utc};
use domain::Money;
use openapi::ToSchema;
use serde::{Deserialize, Serialize};

use super::{ImportKind, RecordKind};

/// The result of moving a shop, from the imports of the last 90 days.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct MoveReport {
    /// The kinds that were imported, without those that the caller may not read.
    pub kinds: Vec<MoveReportKind>,
    /// The number of product images that are loaded from other sites.
    pub remote_images: i32,
    /// The number of old URLs that lead to nothing.
    pub broken_url_count: u32,
    /// The first 100 old URLs that lead to nothing.
    pub broken_urls: Vec<BrokenUrl>,
}

/// The imported records of one kind. A record counts once, with the result of its latest import.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(complex)]
pub struct MoveReportKind {
    /// The kind of records.
    pub kind: ImportKind,
    /// The kind of records, if `kind` cannot name it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub record_kind: Option<RecordKind>,
    /// The format of the latest file, such as Shopify.
    pub format: String,
    /// The files that are counted, newest first.
    pub file_names: Vec<String>,
    /// When the latest import started.
    pub imported_at: DateTime<Utc>,
    /// Whether each of the files was imported to its end.
    pub is_complete: bool,
    /// The number of records in the files.
    pub source_count: u32,
    /// The number of records that the shop had after their import.
    pub shop_count: u32,
    /// The sums of orders, per currency.
    pub totals: Vec<MoveReportTotal>,
    /// The first 100 records that were skipped or refused.
    pub left_out: Vec<MoveReportLine>,
}

#[graphql::ComplexObject]
impl MoveReportKind {
    /// The kind of records, including those that `kind` gives as PRODUCTS.
    fn record_kind(&self) -> RecordKind {
        self.records()
    }
}

impl MoveReportKind {
    /// Returns the kind of records.
    pub fn records(&self) -> RecordKind {
        self.kind.with(self.record_kind)
    }
}

/// The sum of the imported orders in one currency.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct MoveReportTotal {
    /// The sum in the files, without orders that could not be read.
    pub source: Money,
    /// The sum in the shop.
    pub shop: Money,
}

/// A record that an import left out.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct MoveReportLine {
    /// The name of the record's file.
    pub file_name: String,
    /// The line in the file, or the record's id in WooCommerce.
    pub line: u32,
    /// The reason, in English.
    pub message: String,
}

/// An old URL that leads to nothing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct BrokenUrl {
    /// The path in the old shop.
    pub path: String,
    /// The missing target of its redirect, if it has one.
    pub target: Option<String>,
}
