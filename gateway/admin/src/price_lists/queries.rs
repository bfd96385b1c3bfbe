//! Queries about price lists.

use chrono::Utc;
use events::Money;
use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::fault;
use gateway_core::scalars::id_of;
use gateway_shop::scope::Scope;
use graphql::{Context, DateTime, Decimal, Enum, ID, Object, Result, SimpleObject};
use products_client::ProductsClient;
use products_client::price_lists::{self, Number, PriceExportQuery, PriceListsApi};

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
pub struct PriceList {
    /// The price list's id.
    id: ID,
    /// The name, for staff.
    name: String,
    /// The currency of the prices. The list applies to shoppers who pay in it.
    currency_code: String,
    /// The countries in which the list applies; empty for all.
    country_codes: Vec<String>,
    /// The categories to which the percentage applies, with their subcategories; empty for all products.
    category_ids: Vec<ID>,
    /// The quantity of one variant from which the list applies.
    min_quantity: u32,
    /// The customer group whose members get the prices; null for all shoppers.
    customer_group_id: Option<ID>,
    /// When the list starts. A list with a start or an end is a sale.
    starts_at: Option<DateTime>,
    /// When the list stops applying.
    ends_at: Option<DateTime>,
    /// The percentage off the regular price of variants without a fixed price, above 0 and below 100.
    percent_off: Option<Decimal>,
    /// Whether the list also reduces prices in all other currencies. Fixed prices are converted at the exchange rate.
    all_currencies: bool,
    /// Units of the list's currency per unit of the shop's, for variants without a fixed price.
    exchange_rate: Option<Decimal>,
    /// The exchange rate with which invoices state VAT in the shop's currency, if the list has none or another. It
    /// converts no product's price. Without an exchange rate, it converts discounts, limits and gift cards.
    invoice_rate: Option<Decimal>,
    /// Rounds computed prices to a multiple of this amount, such as 0.05. Reduced prices are rounded down.
    round_to: Option<Decimal>,
    /// The ending of computed prices, such as 0.99. It is less than the rounding step, which then defaults to 1.
    price_ending: Option<Decimal>,
    /// Whether the list applies now.
    status: PriceListStatus,
    /// The number of fixed prices, including those of deleted variants.
    price_count: i64,
    /// When the list was created.
    created_at: DateTime,
    /// When the list or one of its prices last changed.
    updated_at: DateTime,
}

impl From<price_lists::PriceList> for PriceList {
    fn from(list: price_lists::PriceList) -> Self {
        let (terms, now) = (list.terms, Utc::now());
        let decimal = |number: Number| Decimal(number.into());
        let status = if terms.has_ended(now) {
            PriceListStatus::Ended
        } else if terms.is_running(now) {
            PriceListStatus::Active
        } else {
            PriceListStatus::Scheduled
        };
        Self {
            id: ID::from(list.id),
            name: terms.name,
            currency_code: terms.currency_code.into(),
            country_codes: terms.country_codes,
            category_ids: terms.category_ids.into_iter().map(ID::from).collect(),
            min_quantity: terms.min_quantity,
            customer_group_id: terms.customer_group_id.map(ID::from),
            starts_at: terms.starts_at,
            ends_at: terms.ends_at,
            percent_off: terms.percent_off.map(|percent| Decimal(percent.into())),
            exchange_rate: terms.exchange_rate.map(decimal),
            all_currencies: terms.all_currencies,
            invoice_rate: terms.invoice_rate.map(decimal),
            round_to: terms.round_to.map(decimal),
            price_ending: terms.price_ending.map(decimal),
            status,
            price_count: list.price_count,
            created_at: list.created_at,
            updated_at: list.updated_at,
        }
    }
}

/// A fixed price in a price list.
#[derive(Debug, Clone, SimpleObject)]
pub struct ListPrice {
    /// The variant's id.
    product_id: ID,
    /// The variant's SKU.
    sku: String,
    /// The variant's name.
    name: String,
    /// The variant's price without price lists.
    base_price: Money,
    /// The fixed price.
    price: Money,
}

/// A part of a price list's CSV file.
#[derive(Debug, Clone, SimpleObject)]
pub struct PriceListExport {
    /// Complete CSV rows.
    csv: String,
    /// The cursor of the next part; null after the last.
    next_cursor: Option<String>,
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
        Ok(lists.into_iter().map(PriceList::from).collect())
    }

    /// A price list; null if it does not exist (CATALOGUE_READ).
    #[graphql(complexity = "cost(Some(20), child_complexity)")]
    async fn price_list(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The price list's id.")] id: ID,
    ) -> Result<Option<PriceList>> {
        Ok(self.price_lists(ctx).await?.into_iter().find(|list| list.id.eq_ignore_ascii_case(&id)))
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
        Ok(page.connection(found, |fixed| ListPrice {
            product_id: ID::from(fixed.product_id),
            sku: fixed.sku,
            name: fixed.name,
            base_price: fixed.base_price,
            price: fixed.price,
        }))
    }

    /// A part of a CSV file with every variant and its fixed price in a list, if it has one (CATALOGUE_READ). The parts
    /// joined together are the file.
    #[graphql(complexity = "cost(Some(100), child_complexity)")]
    async fn price_list_export(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The price list's id.")] id: ID,
        #[graphql(desc = "The `nextCursor` of the previous part.")] after: Option<String>,
    ) -> Result<PriceListExport> {
        let scope = Scope::of(ctx);
        ProductsClient::EXPORT_PRICES.authorise(&scope.caller).map_err(fault)?;
        let (id, query) = (id_of(&id, "id").map_err(fault)?, PriceExportQuery { cursor: after });
        let part = scope.clients.products.export_prices(&scope.caller, id, &query).await.map_err(fault)?;
        Ok(PriceListExport { csv: part.csv, next_cursor: part.next_cursor })
    }
}
