//! GraphQL fields that keep another system in step: lookup and bulk updates by SKU, and the change feeds.

use gateway_core::connections::cost;
use gateway_core::errors::{UserError, fault, settle};
use gateway_core::scalars::{MoneyInput, optional_id};
use gateway_shop::catalogue::types::Product;
use gateway_shop::orders::order::Order;
use gateway_shop::scope::Scope;
use graphql::{Context, ID, InputObject, MaybeUndefined, Object, Result, SimpleObject};
use orders_client::OrdersClient;
use orders_client::changes::OrderChangesApi;
use products_client::ProductsClient;
use products_client::sync::{MAX_SKUS, ProductSyncApi, SkuResult, SkuUpdate, SkuUpdates};
use service::Error;
use service::changes::ChangeQuery;
use service::pagination::MAX_LIMIT;

use crate::catalogue::details::converted;

/// A product that was created, changed or deleted.
#[derive(SimpleObject)]
pub struct ProductChange {
    /// The product's id.
    id: ID,
    /// The product's SKU. A new product may reuse the SKU of a deleted one.
    sku: String,
    /// Whether the product was deleted.
    deleted: bool,
    /// The product as it is now; null if it was deleted.
    product: Option<Product>,
}

/// One page of `productChanges`.
#[derive(SimpleObject)]
pub struct ProductChangePage {
    /// The changed products.
    changes: Vec<ProductChange>,
    /// Pass this as `after` in the next request, also if this page is empty.
    cursor: String,
    /// Whether more changes are waiting. If false, ask again later.
    has_more: bool,
}

/// One page of `orderChanges`.
#[derive(SimpleObject)]
pub struct OrderChangePage {
    /// The orders that were placed or changed, as they are now.
    orders: Vec<Order>,
    /// Pass this as `after` in the next request, also if this page is empty.
    cursor: String,
    /// Whether more changes are waiting. If false, ask again later.
    has_more: bool,
}

/// Sync queries.
#[derive(Default)]
pub struct SyncQueries;

#[Object]
impl SyncQueries {
    /// The product for each SKU, in the same order; null if the SKU is unknown. Drafts need CATALOGUE_READ.
    #[graphql(complexity = "child_complexity.saturating_mul(skus.len().clamp(1, MAX_SKUS))")]
    async fn products_by_sku(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "Up to 1,000 SKUs, which are compared as written.")] skus: Vec<String>,
    ) -> Result<Vec<Option<Product>>> {
        let scope = Scope::of(ctx);
        scope.loaders.products_by_sku(&scope.caller, skus).await.map_err(fault)
    }

    /// The products that were created, changed, sold or deleted after a cursor (CATALOGUE_READ). No change is missed,
    /// however late it commits. A product is listed again when it changes again.
    #[graphql(complexity = "cost(first.or(Some(100)), child_complexity)")]
    async fn product_changes(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 100, desc = "Page size, 1 to 100.")] first: Option<i32>,
        #[graphql(desc = "The cursor of the previous page. Without it, all products are listed.")] after: Option<
            String,
        >,
    ) -> Result<ProductChangePage> {
        let scope = Scope::of(ctx);
        ProductsClient::PRODUCT_CHANGES.authorise(&scope.caller).map_err(fault)?;
        let query = change_query(first, after).map_err(fault)?;
        let page = scope.clients.products.product_changes(&scope.caller, &query).await.map_err(fault)?;
        let changes = page.changes.into_iter().map(|change| ProductChange {
            id: change.id.to_string().into(),
            sku: change.sku,
            deleted: change.deleted,
            product: change.product.map(Product::from),
        });
        Ok(ProductChangePage { changes: changes.collect(), cursor: page.cursor, has_more: page.has_more })
    }

    /// The orders that were placed or changed after a cursor (ORDERS_READ). No change is missed, however late it
    /// commits. An order is listed again when it changes again.
    #[graphql(complexity = "cost(first.or(Some(100)), child_complexity)")]
    async fn order_changes(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 100, desc = "Page size, 1 to 100.")] first: Option<i32>,
        #[graphql(desc = "The cursor of the previous page. Without it, all orders are listed.")] after: Option<String>,
    ) -> Result<OrderChangePage> {
        let scope = Scope::of(ctx);
        OrdersClient::ORDER_CHANGES.authorise(&scope.caller).map_err(fault)?;
        let query = change_query(first, after).map_err(fault)?;
        let page = scope.clients.orders.order_changes(&scope.caller, &query).await.map_err(fault)?;
        let orders = page.orders.into_iter().map(|order| Order::new(order, scope.caller.clone())).collect();
        Ok(OrderChangePage { orders, cursor: page.cursor, has_more: page.has_more })
    }
}

fn change_query(first: Option<i32>, after: Option<String>) -> Result<ChangeQuery, Error> {
    if first.is_some_and(|first| !(1..=i32::from(MAX_LIMIT)).contains(&first)) {
        return Err(Error::invalid("first", "out_of_range", "must be between 1 and 100"));
    }
    Ok(ChangeQuery { limit: first.map(i64::from), cursor: after })
}

/// New stock and prices of one product. Omitted fields keep their value.
#[derive(Debug, InputObject)]
pub struct SkuUpdateInput {
    /// The product's SKU.
    sku: String,
    /// The new number of units available for sale. It excludes the units of all orders placed so far, shipped or not. For
    /// the units on the shelf, give onHand instead.
    stock_quantity: Option<i32>,
    /// The stock quantity that the client last read. If it has changed since, the item fails with STOCK_CHANGED.
    expected_stock_quantity: Option<i32>,
    /// The units on the shelf, including those that are sold and not yet shipped, as in `countStock`.
    on_hand: Option<i32>,
    /// The location's units on hand that the client last read. If they have changed since, the item fails with
    /// STOCK_CHANGED.
    expected_on_hand: Option<i32>,
    /// The id of the location of onHand. Defaults to the default location.
    location_id: Option<ID>,
    /// The `Product.version` that the client last read. If it has changed since, the item fails with PRODUCT_CHANGED.
    expected_version: Option<i32>,
    /// The price per unit; must not be negative.
    price: Option<MoneyInput>,
    /// The struck-out price: higher than the price, in the same currency. Null removes it.
    compare_at_price: MaybeUndefined<MoneyInput>,
}

impl SkuUpdateInput {
    fn update(&self) -> Result<SkuUpdate, Error> {
        Ok(SkuUpdate {
            sku: self.sku.clone(),
            stock_quantity: self.stock_quantity,
            expected_stock_quantity: self.expected_stock_quantity,
            on_hand: self.on_hand,
            expected_on_hand: self.expected_on_hand,
            location_id: optional_id(self.location_id.as_ref(), "location_id")?,
            expected_version: self.expected_version.map(i64::from),
            price: self.price.as_ref().map(|price| price.money("price")).transpose()?,
            compare_at_price: converted(&self.compare_at_price, |price| price.money("compare_at_price"))?,
        })
    }
}

/// Input for `updateProductsBySku`.
#[derive(Debug, InputObject)]
pub struct UpdateProductsBySkuInput {
    /// Up to 1,000 products. Pass a long list as a variable.
    items: Vec<SkuUpdateInput>,
    /// The reason, for the stock history; 1 to 500 characters. Defaults to "set by SKU".
    reason: Option<String>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// The result of one item of `updateProductsBySku`.
#[derive(Debug, SimpleObject)]
pub struct SkuUpdateResult {
    /// The item's SKU.
    sku: String,
    /// The product's id; null if the SKU is unknown.
    product_id: Option<ID>,
    /// False if the item failed, or if the product already had these values.
    changed: bool,
    /// Why the item was skipped; empty on success.
    user_errors: Vec<UserError>,
}

impl From<SkuResult> for SkuUpdateResult {
    fn from(result: SkuResult) -> Self {
        SkuUpdateResult {
            sku: result.sku,
            product_id: result.product_id.map(|id| id.to_string().into()),
            changed: result.changed,
            user_errors: result.error.map(|body| UserError::of(&Error::from(body))).unwrap_or_default(),
        }
    }
}

/// The result of `updateProductsBySku`.
#[derive(Debug, SimpleObject)]
pub struct UpdateProductsBySkuPayload {
    /// One result for each item, in the same order; null if there are userErrors.
    results: Option<Vec<SkuUpdateResult>>,
    /// The number of products that changed; null if there are userErrors.
    updated_count: Option<i32>,
    /// Why the whole mutation failed; empty on success. The errors of single items are in `results`.
    user_errors: Vec<UserError>,
}

/// Sync mutations.
#[derive(Default)]
pub struct SyncMutations;

#[Object]
impl SyncMutations {
    /// Sets the stock and prices of up to 1,000 products in one transaction (CATALOGUE_WRITE). An invalid item is
    /// reported in its result and skipped.
    async fn update_products_by_sku(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The products and their new values.")] input: UpdateProductsBySkuInput,
    ) -> Result<UpdateProductsBySkuPayload> {
        let (results, user_errors) = settle(update(Scope::of_mutation(ctx), input).await)?;
        let count = results.as_ref().map(|results| results.iter().filter(|result| result.changed).count());
        Ok(UpdateProductsBySkuPayload { results, updated_count: count.map(i32::try_from).transpose()?, user_errors })
    }
}

async fn update(scope: &Scope, input: UpdateProductsBySkuInput) -> Result<Vec<SkuUpdateResult>, Error> {
    let caller = scope.caller_for(ProductsClient::UPDATE_BY_SKU, input.idempotency_key.as_deref())?;
    if input.items.len() > MAX_SKUS {
        return Err(Error::invalid("items", "too_many", "must have at most 1,000 items"));
    }
    let parsed: Vec<Result<SkuUpdate, Error>> = input.items.iter().map(SkuUpdateInput::update).collect();
    // An item with an invalid amount or id is sent without values, which changes nothing and finds its product's id.
    let sent = |(item, parsed): (SkuUpdateInput, &Result<SkuUpdate, Error>)| match parsed {
        Ok(update) => update.clone(),
        Err(_) => SkuUpdate { sku: item.sku, ..SkuUpdate::default() },
    };
    let updates = SkuUpdates { items: input.items.into_iter().zip(&parsed).map(sent).collect(), reason: input.reason };
    let results = scope.clients.products.update_by_sku(&caller, updates).await?;
    let results = results.into_iter().zip(parsed).map(|(result, parsed)| {
        let error = parsed.err().map(|error| error.body()).or(result.error);
        SkuUpdateResult::from(SkuResult { error, ..result })
    });
    Ok(results.collect())
}
