//! Expected deliveries, and their receipt.

use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::{fault, or_null};
use gateway_core::payload;
use gateway_core::scalars::{id_of, optional_id};
use gateway_shop::catalogue::types::Product;
use gateway_shop::scope::Scope;
use graphql::{ComplexObject, Context, Date, ID, InputObject, Object, Result, SimpleObject};
use products_client::ProductsClient;
use products_client::stockroom::{
    self, CreateIncomingStock, OfProduct, ReceiveStock, ReceivedUnits, StockroomApi, UpdateIncomingStock,
};
use service::Error;

use crate::stock::on_hand::{ProductQuantityInput, quantities};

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

/// Input for `createIncomingStock`.
#[derive(InputObject)]
pub struct CreateIncomingStockInput {
    /// The id of the receiving location. Defaults to the default location.
    location_id: Option<ID>,
    /// The expected date of arrival, in the years 2000 to 2100.
    expected_on: Date,
    /// 1 to 1,000 variants.
    items: Vec<ProductQuantityInput>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `createIncomingStock`.
    CreateIncomingStockPayload {
        /// One entry for each item; null if there are userErrors.
        incoming_stock: Vec<IncomingStock>
    }
}

/// Input for `updateIncomingStock`. Omitted fields keep their value.
#[derive(InputObject)]
pub struct UpdateIncomingStockInput {
    /// The id of the incoming stock.
    id: ID,
    /// The units that are still expected. 0 cancels them.
    quantity: Option<i32>,
    /// The expected date of arrival, in the years 2000 to 2100.
    expected_on: Option<Date>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `updateIncomingStock`.
    UpdateIncomingStockPayload {
        /// The entry after the change; null if there are userErrors.
        incoming_stock: IncomingStock
    }
}

/// Input for `receiveStock`.
#[derive(InputObject)]
pub struct ReceiveStockInput {
    /// 1 to 1,000 items, each named once.
    items: Vec<ReceivedUnitsInput>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// The units of one entry of incoming stock that have arrived.
#[derive(InputObject)]
pub struct ReceivedUnitsInput {
    /// The id of the incoming stock.
    id: ID,
    /// Defaults to all expected units. With fewer, the rest stays incoming.
    quantity: Option<i32>,
}

fn received((at, item): (usize, &ReceivedUnitsInput)) -> Result<ReceivedUnits, Error> {
    Ok(ReceivedUnits { id: id_of(&item.id, &format!("items[{at}].id"))?, quantity: item.quantity })
}

payload! {
    /// The result of `receiveStock`.
    ReceiveStockPayload {
        /// The entries, with the units that are still expected; null if there are userErrors.
        incoming_stock: Vec<IncomingStock>
    }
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

#[Object]
impl IncomingStockMutations {
    /// Records an expected delivery (CATALOGUE_WRITE). Its units are not on hand or on sale until `receiveStock`.
    async fn create_incoming_stock(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The delivery.")] input: CreateIncomingStockInput,
    ) -> Result<CreateIncomingStockPayload> {
        let scope = Scope::of_mutation(ctx);
        let create = async {
            let caller = scope.caller_for(ProductsClient::CREATE_INCOMING_STOCK, input.idempotency_key.as_deref())?;
            let location_id = optional_id(input.location_id.as_ref(), "location_id")?;
            let items = quantities(&input.items, "items")?;
            let delivery = CreateIncomingStock { location_id, expected_on: input.expected_on, items };
            scope.clients.products.create_incoming_stock(&caller, delivery).await
        };
        CreateIncomingStockPayload::new(create.await.map(wrapped))
    }

    /// Changes or cancels incoming stock (CATALOGUE_WRITE).
    async fn update_incoming_stock(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The entry and the fields to change.")] input: UpdateIncomingStockInput,
    ) -> Result<UpdateIncomingStockPayload> {
        let scope = Scope::of_mutation(ctx);
        let update = async {
            let caller = scope.caller_for(ProductsClient::UPDATE_INCOMING_STOCK, input.idempotency_key.as_deref())?;
            let change = UpdateIncomingStock { quantity: input.quantity, expected_on: input.expected_on };
            scope.clients.products.update_incoming_stock(&caller, id_of(&input.id, "id")?, change).await
        };
        UpdateIncomingStockPayload::new(update.await.map(IncomingStock))
    }

    /// Puts incoming stock on hand at its location (CATALOGUE_WRITE).
    async fn receive_stock(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The units that have arrived.")] input: ReceiveStockInput,
    ) -> Result<ReceiveStockPayload> {
        let scope = Scope::of_mutation(ctx);
        let receive = async {
            let caller = scope.caller_for(ProductsClient::RECEIVE_STOCK, input.idempotency_key.as_deref())?;
            let items = input.items.iter().enumerate().map(received).collect::<Result<_, Error>>()?;
            scope.clients.products.receive_stock(&caller, ReceiveStock { items }).await
        };
        ReceiveStockPayload::new(receive.await.map(wrapped))
    }
}
