//! Queries about product imports, and the export.

use gateway_core::errors::{fault, found};
use gateway_shop::scope::Scope;
use graphql::{Context, ID, Object, Result};
use products_client::ProductsClient;
use products_client::imports::{DecimalSeparator, ExportQuery, Import, ImportsApi, LineKind, MoveProof, MoveReport};
use service::PageQuery;

use crate::catalogue::import_types::{ProductExport, ProductImportLineList};

/// Queries about imports and the export.
#[derive(Default)]
pub struct ImportQueries;

#[Object]
impl ImportQueries {
    /// A product import with its progress (CATALOGUE_READ); null if there is none with this id.
    async fn product_import(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The import's id.")] id: ID,
    ) -> Result<Option<Import>> {
        let scope = Scope::of(ctx);
        ProductsClient::IMPORT.authorise(&scope.caller).map_err(fault)?;
        let Ok(id) = id.parse() else { return Ok(None) };
        Ok(found(ctx, scope.clients.products.import(&scope.caller, id).await))
    }

    /// The 50 latest imports, newest first (CATALOGUE_READ). Imports are kept for 7 days.
    async fn product_imports(&self, ctx: &Context<'_>) -> Result<Vec<Import>> {
        let scope = Scope::of(ctx);
        let page = scope.clients.products.imports(&scope.caller, &PageQuery::first(50)).await.map_err(fault)?;
        Ok(page.items)
    }

    /// One section of an import's preview or report, in file order (CATALOGUE_READ); null if there is no such import.
    async fn product_import_lines(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The import's id.")] id: ID,
        #[graphql(desc = "The section.")] kind: LineKind,
        #[graphql(desc = "Page size, 1 to 100; 20 by default.")] first: Option<i32>,
        #[graphql(desc = "nextCursor of the previous page.")] after: Option<String>,
    ) -> Result<Option<ProductImportLineList>> {
        let scope = Scope::of(ctx);
        ProductsClient::IMPORT_LINES.authorise(&scope.caller).map_err(fault)?;
        let Ok(id) = id.parse() else { return Ok(None) };
        let page = PageQuery { limit: first.map(i64::from), cursor: after, with_cursors: None };
        let lines = scope.clients.products.import_lines(&scope.caller, id, kind, &page).await;
        Ok(found(ctx, lines).map(ProductImportLineList::from))
    }

    /// Compares the records of the last 90 days' imports with those that arrived in the shop (CATALOGUE_READ).
    #[graphql(complexity = "2_000 + child_complexity")]
    async fn move_report(&self, ctx: &Context<'_>) -> Result<MoveReport> {
        let scope = Scope::of(ctx);
        scope.clients.products.move_report(&scope.caller).await.map_err(fault)
    }

    /// Prices the latest 200 imported orders again with the shop's zones and tax rates, and places nothing (SETTINGS_READ).
    #[graphql(complexity = "5_000 + child_complexity")]
    async fn move_proof(&self, ctx: &Context<'_>) -> Result<MoveProof> {
        let scope = Scope::of(ctx);
        scope.clients.products.move_proof(&scope.caller).await.map_err(fault)
    }

    /// A part of the catalogue as CSV, drafts included (CATALOGUE_READ). The parts joined together are the file.
    #[graphql(complexity = "5_000 + child_complexity")]
    async fn product_export(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "nextCursor of the previous part. The first part has the headings.")] after: Option<String>,
        #[graphql(desc = "POINT by default. With COMMA, cells are separated by semicolons.")] decimal_separator: Option<
            DecimalSeparator,
        >,
    ) -> Result<ProductExport> {
        let scope = Scope::of(ctx);
        ProductsClient::EXPORT.authorise(&scope.caller).map_err(fault)?;
        let query = ExportQuery { cursor: after, decimal_separator };
        let part = scope.clients.products.export(&scope.caller, &query).await.map_err(fault)?;
        Ok(ProductExport { csv: part.csv, variant_count: part.variants, next_cursor: part.next_cursor })
    }
}
