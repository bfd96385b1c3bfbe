//! Counts, adjustments, transfers and the export of the stock on hand.

use domain::ProductId;
use gateway_core::errors::{UserError, at_field, fault};
use gateway_macros::mutations;
use gateway_shop::catalogue::stock::Stock;
use gateway_shop::scope::Scope;
use graphql::{Context, Object, Result, SimpleObject};
use products_client::ProductsClient;
use products_client::stockroom::{
    AdjustOnHand, CountStock, StockExport, StockExportQuery, StockroomApi, TransferStock,
};
use service::{Caller, Error};

/// The result of one item of `countStock`.
#[derive(SimpleObject)]
pub struct CountResult {
    /// The variant's id.
    product_id: ProductId,
    /// The units that the count added; negative if units were missing.
    change: i32,
    /// The variant's stock after the whole count; null if the variant is unknown.
    stock: Option<Stock>,
    /// Why the item was skipped; empty on success.
    user_errors: Vec<UserError>,
}

/// The result of `countStock`.
#[derive(Default, SimpleObject)]
struct CountStockPayload {
    /// One result for each item, in the same order; null if the whole count failed.
    results: Option<Vec<CountResult>>,
    /// Why the whole count failed, or else the errors of the skipped items, each with a field such as ["items", "0"].
    user_errors: Vec<UserError>,
}

/// Queries for the stock on hand.
#[derive(Default)]
pub struct OnHandQueries;

#[Object]
impl OnHandQueries {
    /// A part of a CSV file with the stock of each counted variant and location, and its value at cost (CATALOGUE_READ).
    /// Importing the file records a count of the rows whose `on_hand` was changed.
    #[graphql(complexity = "2000 + child_complexity")]
    async fn stock_export(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The `nextCursor` of the previous part.")] after: Option<String>,
    ) -> Result<StockExport> {
        let scope = Scope::of(ctx);
        scope.clients.products.export_stock(&scope.caller, &StockExportQuery { cursor: after }).await.map_err(fault)
    }
}

/// Mutations of the stock on hand.
#[derive(Default)]
pub struct OnHandMutations;

#[mutations]
impl OnHandMutations {
    /// Records the units on the shelves (CATALOGUE_WRITE). Sold units stay sold. An item that fails is skipped, and the
    /// others are saved.
    #[mutation(ProductsClient::COUNT_STOCK)]
    async fn count_stock(scope: &Scope, caller: &Caller, input: CountStock) -> Result<CountStockPayload, Error> {
        let mut user_errors = Vec::new();
        let converted = |(at, result): (usize, products_client::stockroom::CountResult)| {
            let error = result.error.map(|body| at_field(Error::from(body), &format!("items[{at}]")));
            let skipped = error.as_ref().map(UserError::of).unwrap_or_default();
            user_errors.extend_from_slice(&skipped);
            let stock = result.stock.map(Stock);
            CountResult { product_id: result.product_id, change: result.change, stock, user_errors: skipped }
        };
        let results = scope.clients.products.count_stock(caller, input).await?;
        let results = Some(results.into_iter().enumerate().map(converted).collect());
        Ok(CountStockPayload { results, user_errors })
    }

    /// Adds units to a location, or removes them, for example because they are damaged (CATALOGUE_WRITE).
    #[mutation(ProductsClient::ADJUST_ON_HAND, returns(stock = "The variant's stock after the change"))]
    async fn adjust_on_hand(scope: &Scope, caller: &Caller, input: AdjustOnHand) -> Result<Stock, Error> {
        scope.clients.products.adjust_on_hand(caller, input).await.map(Stock)
    }

    /// Moves units to another location (CATALOGUE_WRITE). If any are lacking, none move, and the userError is
    /// INSUFFICIENT_STOCK.
    #[mutation(ProductsClient::TRANSFER_STOCK)]
    async fn transfer_stock(scope: &Scope, caller: &Caller, input: TransferStock) -> Result<(), Error> {
        scope.clients.products.transfer_stock(caller, input).await
    }
}
