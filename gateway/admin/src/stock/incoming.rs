//! Expected deliveries, and their receipt.

use domain::IncomingStockId;
use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::{fault, or_null};
use gateway_macros::mutations;
use gateway_shop::catalogue::types::Product;
use gateway_shop::scope::Scope;
use graphql::{ComplexObject, Context, ID, Object, Result, SimpleObject};
use products_client::ProductsClient;
use products_client::stockroom::{
    self, CreateIncomingStock, OfProduct, ReceiveStock, StockroomApi, UpdateIncomingStock,
};
use service::{Caller, Error};

/// Units of a variant that are expected at a location.
#[derive(Debug, Clone, SimpleObject)]
#[graphql(complex)]
pub struct IncomingStock(#[graphql(flatten)] stockroom::IncomingStock);

#[ComplexObject]
impl IncomingStock {
    /// The variant; null if it is deleted.
    async fn product(&self, ctx: &Context<'_>) -> Option<Product> {
        let scope = Scope::of(ctx);
        or_null(ctx, scope.loaders.product(&scope.caller, self.0.product_id).await).flatten()
    }
}

fn wrapped(entries: Vec<stockroom::IncomingStock>) -> Vec<IncomingStock> {
    entries.into_iter().map(IncomingStock).collect()
}

/// Queries for incoming stock.
#[derive(Default)]
pub struct IncomingStockQueries;

#[Object]
impl IncomingStockQueries {
    /// The expected deliveries, the earliest first (CATALOGUE_READ).
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn incoming_stock(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 20, desc = "Page size, 0 to 100.")] first: Option<i32>,
        #[graphql(desc = "Returns the items after this cursor.")] after: Option<String>,
        #[graphql(desc = "Only the deliveries of this variant.")] product_id: Option<ID>,
    ) -> Result<Connection<IncomingStock>> {
        let scope = Scope::of(ctx);
        ProductsClient::INCOMING_STOCK.authorise(&scope.caller).map_err(fault)?;
        let page = PageArguments::new(ctx, first, after).map_err(fault)?;
        let Ok(product_id) = product_id.map(|id| id.parse()).transpose() else { return Ok(page.nothing()) };
        let found =
            scope.clients.products.incoming_stock(&scope.caller, &OfProduct { product_id }, &page.query()).await;
        Ok(page.connection(found.map_err(fault)?, IncomingStock))
    }
}

/// Mutations of incoming stock.
#[derive(Default)]
pub struct IncomingStockMutations;

#[mutations]
impl IncomingStockMutations {
    /// Records an expected delivery (CATALOGUE_WRITE). Its units are not on hand or on sale until `receiveStock`.
    #[mutation(ProductsClient::CREATE_INCOMING_STOCK, returns(incoming_stock = "One entry for each item"))]
    async fn create_incoming_stock(
        scope: &Scope,
        caller: &Caller,
        input: CreateIncomingStock,
    ) -> Result<Vec<IncomingStock>, Error> {
        scope.clients.products.create_incoming_stock(caller, input).await.map(wrapped)
    }

    /// Changes or cancels incoming stock (CATALOGUE_WRITE). Omitted fields keep their value.
    #[mutation(ProductsClient::UPDATE_INCOMING_STOCK, returns(incoming_stock = "The entry after the change"))]
    async fn update_incoming_stock(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The id of the incoming stock.")] id: IncomingStockId,
        input: UpdateIncomingStock,
    ) -> Result<IncomingStock, Error> {
        scope.clients.products.update_incoming_stock(caller, id, input).await.map(IncomingStock)
    }

    /// Puts incoming stock on hand at its location (CATALOGUE_WRITE).
    #[mutation(
        ProductsClient::RECEIVE_STOCK,
        returns(incoming_stock = "The entries, with the units that are still expected")
    )]
    async fn receive_stock(scope: &Scope, caller: &Caller, input: ReceiveStock) -> Result<Vec<IncomingStock>, Error> {
        scope.clients.products.receive_stock(caller, input).await.map(wrapped)
    }
}
