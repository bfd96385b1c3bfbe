//! GraphQL fields that keep another system in step: lookup and bulk updates by SKU, and the change feeds.

use gateway_core::connections::cost;
use gateway_core::errors::{UserError, fault, valid};
use gateway_macros::mutations;
use gateway_shop::catalogue::types::Product;
use gateway_shop::orders::order::Order;
use gateway_shop::scope::Scope;
use graphql::input::{Deferred, Input, Parsed};
use graphql::{Context, ID, Object, Result, SimpleObject, Value};
use orders_client::OrdersClient;
use orders_client::changes::OrderChangesApi;
use products_client::ProductsClient;
use products_client::sync::{MAX_SKUS, ProductSyncApi, SkuResult, SkuUpdate, SkuUpdates};
use service::changes::ChangeQuery;
use service::pagination::MAX_LIMIT;
use service::{Caller, Error};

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

/// An item of `updateProductsBySku`, which keeps its SKU even if it is invalid.
struct SkuItem {
    sku: String,
    update: Deferred<SkuUpdate>,
}

impl Input for SkuItem {
    const TYPE: graphql::description::Type = SkuUpdate::TYPE;

    fn parse(value: Option<Value>) -> Parsed<Self> {
        let sku = if let Some(Value::Object(fields)) = &value { fields.get("sku").cloned() } else { None };
        Ok(Self { update: Deferred::parse(value)?, sku: <String as Input>::parse(sku)? })
    }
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

/// Sync mutations.
#[derive(Default)]
pub struct SyncMutations;

#[mutations]
impl SyncMutations {
    /// Sets the stock, prices, cost, weight, barcode and customs data of up to 1,000 products in one transaction
    /// (CATALOGUE_WRITE). An invalid item is reported in its result and skipped.
    #[mutation(
        ProductsClient::UPDATE_BY_SKU,
        returns(
            results = "One result for each item, in the same order",
            updated_count = "The number of products that changed"
        )
    )]
    async fn update_products_by_sku(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "Up to 1,000 products. Pass a long list as a variable.")] items: Vec<SkuItem>,
        #[graphql(desc = "The reason, for the stock history; 1 to 500 characters. Defaults to \"set by SKU\".")]
        reason: Option<String>,
    ) -> Result<(Vec<SkuUpdateResult>, usize), Error> {
        let results = update(scope, caller, items, reason).await?;
        let count = results.iter().filter(|result| result.changed).count();
        Ok((results, count))
    }
}

async fn update(
    scope: &Scope,
    caller: &Caller,
    items: Vec<SkuItem>,
    reason: Option<String>,
) -> Result<Vec<SkuUpdateResult>, Error> {
    if items.len() > MAX_SKUS {
        return Err(Error::invalid("items", "too_many", "must have at most 1,000 items"));
    }
    // An item with an invalid amount or id is sent without values, which changes nothing and finds its product's id.
    let sent = |SkuItem { sku, update }| match valid(update.0) {
        Ok(update) => (update, None),
        Err(error) => (SkuUpdate { sku, ..SkuUpdate::default() }, Some(error)),
    };
    let (items, errors): (Vec<_>, Vec<_>) = items.into_iter().map(sent).unzip();
    let results = scope.clients.products.update_by_sku(caller, SkuUpdates { items, reason }).await?;
    let results = results.into_iter().zip(errors).map(|(result, error)| {
        let error = error.map(|error| error.body()).or(result.error);
        SkuUpdateResult::from(SkuResult { error, ..result })
    });
    Ok(results.collect())
}
