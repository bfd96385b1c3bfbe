//! Queries about price lists.

use std::convert::identity;

use chrono::Utc;
use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::fault;
use gateway_core::scalars::id_of;
use gateway_shop::scope::Scope;
use graphql::{ComplexObject, Context, Enum, ID, Object, Result, SimpleObject};
use products_client::ProductsClient;
use products_client::price_lists::{self, ListPrice, PriceExport, PriceExportQuery, PriceListsApi};

/// Whether a price list applies now.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
enum PriceListStatus {
    /// The list has not started.
    Scheduled,
    /// The list applies.
    Active,
    /// The list has ended.
    Ended,
}

/// Prices that replace the base prices: a sale, another currency, or prices for a customer group or a quantity.
#[derive(Debug, Clone, SimpleObject)]
#[graphql(complex)]
pub struct PriceList(#[graphql(flatten)] pub price_lists::PriceList);

#[ComplexObject]
impl PriceList {
    /// Whether the list applies now.
    fn status(&self) -> PriceListStatus {
        let (terms, now) = (&self.0.terms, Utc::now());
        if terms.has_ended(now) {
            PriceListStatus::Ended
        } else if terms.is_running(now) {
            PriceListStatus::Active
        } else {
            PriceListStatus::Scheduled
        }
    }
}

/// Queries about price lists.
#[derive(Default)]
pub struct PriceListQueries;

#[Object]
impl PriceListQueries {
    /// All price lists, at most 200, newest first (CATALOGUE_READ).
    #[graphql(complexity = "cost(Some(20), child_complexity)")]
    async fn price_lists(&self, ctx: &Context<'_>) -> Result<Vec<PriceList>> {
        let scope = Scope::of(ctx);
        ProductsClient::PRICE_LISTS.authorise(&scope.caller).map_err(fault)?;
        let lists = scope.clients.products.price_lists(&scope.caller).await.map_err(fault)?;
        Ok(lists.into_iter().map(PriceList).collect())
    }

    /// A price list; null if it does not exist (CATALOGUE_READ).
    #[graphql(complexity = "cost(Some(20), child_complexity)")]
    async fn price_list(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The price list's id.")] id: ID,
    ) -> Result<Option<PriceList>> {
        Ok(self.price_lists(ctx).await?.into_iter().find(|list| list.0.id.to_string().eq_ignore_ascii_case(&id)))
    }

    /// The fixed prices of a price list (CATALOGUE_READ).
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn list_prices(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The price list's id.")] price_list_id: ID,
        #[graphql(default = 20, desc = "Page size, 0 to 100.")] first: Option<i32>,
        #[graphql(desc = "Returns the items after this cursor.")] after: Option<String>,
    ) -> Result<Connection<ListPrice>> {
        let scope = Scope::of(ctx);
        ProductsClient::LIST_PRICES.authorise(&scope.caller).map_err(fault)?;
        let id = id_of(&price_list_id, "price_list_id").map_err(fault)?;
        let page = PageArguments::new(ctx, first, after).map_err(fault)?;
        let found = scope.clients.products.list_prices(&scope.caller, id, &page.query()).await.map_err(fault)?;
        Ok(page.connection(found, identity))
    }

    /// A part of a CSV file with every variant and its fixed price in a list, if it has one (CATALOGUE_READ). The parts
    /// joined together are the file.
    #[graphql(complexity = "cost(Some(100), child_complexity)")]
    async fn price_list_export(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The price list's id.")] id: ID,
        #[graphql(desc = "The `nextCursor` of the previous part.")] after: Option<String>,
    ) -> Result<PriceExport> {
        let scope = Scope::of(ctx);
        ProductsClient::EXPORT_PRICES.authorise(&scope.caller).map_err(fault)?;
        let (id, query) = (id_of(&id, "id").map_err(fault)?, PriceExportQuery { cursor: after });
        scope.clients.products.export_prices(&scope.caller, id, &query).await.map_err(fault)
    }
}
