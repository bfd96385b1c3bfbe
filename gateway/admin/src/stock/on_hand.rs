//! Counts, adjustments, transfers and the export of the stock on hand.

use domain::ProductId;
use gateway_core::errors::{UserError, at_field, fault, settle};
use gateway_core::payload;
use gateway_core::scalars::{id_of, optional_id};
use gateway_shop::catalogue::stock::Stock;
use gateway_shop::scope::Scope;
use graphql::{Context, ID, InputObject, Object, Result, SimpleObject};
use products_client::ProductsClient;
use products_client::stockroom::{
    AdjustOnHand, CountStock, CountedUnits, ProductQuantity, StockExport, StockExportQuery, StockroomApi, TransferStock,
};
use service::Error;

/// Input for `countStock`.
#[derive(InputObject)]
pub struct CountStockInput {
    /// 1 to 1,000 items. Pass a long list as a variable.
    items: Vec<CountedUnitsInput>,
    /// The reason, for the history; 1 to 500 characters. Defaults to "counted".
    reason: Option<String>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// The counted units of a variant at one location.
#[derive(InputObject)]
pub struct CountedUnitsInput {
    /// The variant's id.
    product_id: ID,
    /// The location's id. Defaults to the default location.
    location_id: Option<ID>,
    /// The units on the shelf, including those that are sold and not yet shipped.
    on_hand: i32,
    /// The location's units on hand that the client last read. If they have changed since, the item fails with
    /// STOCK_CHANGED. A sale does not change them; a parcel does.
    expected_on_hand: Option<i32>,
}

fn counted((at, item): (usize, &CountedUnitsInput)) -> Result<CountedUnits, Error> {
    Ok(CountedUnits {
        product_id: id_of(&item.product_id, &format!("items[{at}].product_id"))?,
        location_id: optional_id(item.location_id.as_ref(), &format!("items[{at}].location_id"))?,
        on_hand: item.on_hand,
        expected_on_hand: item.expected_on_hand,
    })
}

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
#[derive(SimpleObject)]
pub struct CountStockPayload {
    /// One result for each item, in the same order; null if the whole count failed.
    results: Option<Vec<CountResult>>,
    /// Why the whole count failed, or else the errors of the skipped items, each with a field such as ["items", "0"].
    user_errors: Vec<UserError>,
}

/// Input for `adjustOnHand`.
#[derive(InputObject)]
pub struct AdjustOnHandInput {
    /// The variant's id.
    product_id: ID,
    /// The location's id. Defaults to the default location.
    location_id: Option<ID>,
    /// The number of units to add; negative to remove units.
    change: i32,
    /// The reason, for the history; 1 to 500 characters.
    reason: String,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `adjustOnHand`.
    AdjustOnHandPayload {
        /// The variant's stock after the change; null if there are userErrors.
        stock: Stock
    }
}

/// A number of units of a variant.
#[derive(InputObject)]
pub struct ProductQuantityInput {
    /// The variant's id.
    product_id: ID,
    /// The number of units, at least 1.
    quantity: i32,
}

/// Parses the input list `field`.
pub fn quantities(items: &[ProductQuantityInput], field: &str) -> Result<Vec<ProductQuantity>, Error> {
    let parse = |(at, item): (usize, &ProductQuantityInput)| {
        let product_id = id_of(&item.product_id, &format!("{field}[{at}].product_id"))?;
        Ok(ProductQuantity { product_id, quantity: item.quantity })
    };
    items.iter().enumerate().map(parse).collect()
}

/// Input for `transferStock`.
#[derive(InputObject)]
pub struct TransferStockInput {
    /// The id of the location that the units leave.
    from_location_id: ID,
    /// The id of the location that receives them.
    to_location_id: ID,
    /// 1 to 1,000 variants.
    items: Vec<ProductQuantityInput>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `transferStock`.
    TransferStockPayload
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

#[Object]
impl OnHandMutations {
    /// Records the units on the shelves (CATALOGUE_WRITE). Sold units stay sold. An item that fails is skipped, and the
    /// others are saved.
    async fn count_stock(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The count.")] input: CountStockInput,
    ) -> Result<CountStockPayload> {
        let scope = Scope::of_mutation(ctx);
        let count = async {
            let caller = scope.caller_for(ProductsClient::COUNT_STOCK, input.idempotency_key.as_deref())?;
            let items = input.items.iter().enumerate().map(counted).collect::<Result<_, Error>>()?;
            scope.clients.products.count_stock(&caller, CountStock { items, reason: input.reason }).await
        };
        let (results, mut user_errors) = settle(count.await)?;
        let mut converted = |(at, result): (usize, products_client::stockroom::CountResult)| {
            let error = result.error.map(|body| at_field(Error::from(body), &format!("items[{at}]")));
            let skipped = error.as_ref().map(UserError::of).unwrap_or_default();
            user_errors.extend_from_slice(&skipped);
            let stock = result.stock.map(Stock);
            CountResult { product_id: result.product_id, change: result.change, stock, user_errors: skipped }
        };
        let results = results.map(|results| results.into_iter().enumerate().map(&mut converted).collect());
        Ok(CountStockPayload { results, user_errors })
    }

    /// Adds units to a location, or removes them, for example because they are damaged (CATALOGUE_WRITE).
    async fn adjust_on_hand(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The adjustment.")] input: AdjustOnHandInput,
    ) -> Result<AdjustOnHandPayload> {
        let scope = Scope::of_mutation(ctx);
        let adjust = async {
            let caller = scope.caller_for(ProductsClient::ADJUST_ON_HAND, input.idempotency_key.as_deref())?;
            let product_id = id_of(&input.product_id, "product_id")?;
            let location_id = optional_id(input.location_id.as_ref(), "location_id")?;
            let adjustment = AdjustOnHand { product_id, location_id, change: input.change, reason: input.reason };
            scope.clients.products.adjust_on_hand(&caller, adjustment).await
        };
        AdjustOnHandPayload::new(adjust.await.map(Stock))
    }

    /// Moves units to another location (CATALOGUE_WRITE). If any are lacking, none move, and the userError is
    /// INSUFFICIENT_STOCK.
    async fn transfer_stock(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The locations and the units.")] input: TransferStockInput,
    ) -> Result<TransferStockPayload> {
        let scope = Scope::of_mutation(ctx);
        let transfer = async {
            let caller = scope.caller_for(ProductsClient::TRANSFER_STOCK, input.idempotency_key.as_deref())?;
            let from_location_id = id_of(&input.from_location_id, "from_location_id")?;
            let to_location_id = id_of(&input.to_location_id, "to_location_id")?;
            let transfer =
                TransferStock { from_location_id, to_location_id, items: quantities(&input.items, "items")? };
            scope.clients.products.transfer_stock(&caller, transfer).await
        };
        TransferStockPayload::new(transfer.await)
    }
}
