//! Price lists: sales, other currencies, and prices for customer groups and quantities.

use std::fmt;
use std::str::FromStr;

use axum::body::Bytes;
use chrono::{DateTime, Utc};
use domain::rules::{filled, line};
use domain::{CategoryId, Currency, CustomerGroupId, Money, Percent, PriceListId, ProductId};
use garde::Validate;
use graphql::InputObject;
use graphql::input::null_clears;
use openapi::{Bounds, IntoParams, ToSchema};
use rust_decimal::Decimal;
use serde::{Deserialize, Serialize};
use service::{Caller, Error, Page, PageQuery};

use crate::ProductsClient;

/// Maximum number of price lists.
pub const MAX_PRICE_LISTS: usize = 200;

/// Manages price lists.
#[service::api(client = ProductsClient, tag = "price lists")]
pub trait PriceListsApi: Send + Sync {
    /// Returns all price lists, newest first ({access}).
    #[get("/price-lists", staff(CatalogueRead), id = "list_price_lists")]
    async fn price_lists(&self, caller: &Caller) -> Result<Vec<PriceList>, Error>;

    /// Creates a price list ({access}). `name` and `currency_code` are required.
    #[post("/price-lists", staff(CatalogueWrite), status = 201)]
    async fn create_price_list(&self, caller: &Caller, input: PriceListFields) -> Result<PriceList, Error>;

    /// Changes a price list ({access}).
    #[patch("/price-lists/{id}", staff(CatalogueWrite))]
    async fn update_price_list(
        &self,
        caller: &Caller,
        id: PriceListId,
        input: PriceListFields,
    ) -> Result<PriceList, Error>;

    /// Deletes a price list ({access}).
    #[delete("/price-lists/{id}", staff(CatalogueWrite))]
    async fn delete_price_list(&self, caller: &Caller, id: PriceListId) -> Result<(), Error>;

    /// Lists the fixed prices of a price list, by product id ({access}).
    #[get("/price-lists/{id}/prices", staff(CatalogueRead))]
    async fn list_prices(&self, caller: &Caller, id: PriceListId, page: &PageQuery) -> Result<Page<ListPrice>, Error>;

    /// Imports all fixed prices of a CSV or xlsx file with the columns SKU and Price, or none ({access}). An empty
    /// price removes the fixed price.
    #[post("/price-lists/{id}/import", staff(CatalogueWrite),
        errors(422 = "`validation_failed`, with one entry in `fields` per invalid line"))]
    async fn import_prices(
        &self,
        caller: &Caller,
        id: PriceListId,
        #[file("text/csv")] file: Bytes,
    ) -> Result<PriceImport, Error>;

    /// Returns a part of a CSV file with every variant and its fixed price, if it has one ({access}).
    #[get("/price-lists/{id}/export", staff(CatalogueRead))]
    async fn export_prices(
        &self,
        caller: &Caller,
        id: PriceListId,
        query: &PriceExportQuery,
    ) -> Result<PriceExport, Error>;
}

/// An exact decimal number of 0 or more.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(try_from = "String", into = "String")]
#[schema(value_type = String, pattern = r"^[0-9]+(\.[0-9]+)?$", examples("0.95"))]
pub struct Number(pub Decimal);

graphql::output_as!(Number => graphql::Decimal);
graphql::input_as!(Number => graphql::Decimal, graphql::scalars::from_str);

impl fmt::Display for Number {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl FromStr for Number {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let is_plain = text.len() <= 24 && text.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.');
        let number = Decimal::from_str_exact(text).ok().filter(|_| is_plain);
        number.map(Number).ok_or_else(|| "must be a decimal number of 0 or more, such as 0.95".to_owned())
    }
}

impl TryFrom<String> for Number {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        text.parse()
    }
}

impl From<Number> for String {
    fn from(number: Number) -> String {
        number.0.to_string()
    }
}

/// The conditions of a price list, and its rule for variants without a fixed price.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct PriceListTerms {
    /// The name, for staff.
    pub name: String,
    /// The currency of the prices. The list applies to shoppers who pay in it.
    #[schema(value_type = String)]
    pub currency_code: Currency,
    /// The countries in which the list applies; empty for all.
    pub country_codes: Vec<String>,
    /// The quantity of one variant from which the list applies.
    pub min_quantity: u32,
    /// The categories to which the percentage applies, with their subcategories; empty for all products.
    pub category_ids: Vec<CategoryId>,
    /// The customer group whose members get the prices; null for all shoppers.
    pub customer_group_id: Option<CustomerGroupId>,
    /// When the list starts. A list with a start or an end is a sale.
    pub starts_at: Option<DateTime<Utc>>,
    /// When the list stops applying.
    pub ends_at: Option<DateTime<Utc>>,
    /// The percentage off the regular price of variants without a fixed price, above 0 and below 100.
    pub percent_off: Option<Percent>,
    /// Whether the list also reduces prices in all other currencies. Fixed prices are converted at the exchange rate.
    pub all_currencies: bool,
    /// Units of the list's currency per unit of the shop's, for variants without a fixed price.
    pub exchange_rate: Option<Number>,
    /// The exchange rate with which invoices state VAT in the shop's currency, if the list has none or another. It
    /// converts no product's price. Without an exchange rate, it converts discounts, limits and gift cards.
    pub invoice_rate: Option<Number>,
    /// Rounds computed prices to a multiple of this amount, such as 0.05. Reduced prices are rounded down.
    pub round_to: Option<Number>,
    /// The ending of computed prices, such as 0.99. It is less than the rounding step, which then defaults to 1.
    pub price_ending: Option<Number>,
    /// The shop's currency when the exchange rate was set. The rate converts only base prices in it.
    #[schema(value_type = Option<String>)]
    #[graphql(skip)]
    pub converts_from: Option<Currency>,
}

impl PriceListTerms {
    /// Returns whether the list has ended at a time.
    pub fn has_ended(&self, at: DateTime<Utc>) -> bool {
        self.ends_at.is_some_and(|end| end <= at)
    }

    /// Returns whether the list has started and not ended at a time.
    pub fn is_running(&self, at: DateTime<Utc>) -> bool {
        self.starts_at.is_none_or(|start| start <= at) && !self.has_ended(at)
    }
}

/// A price list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct PriceList {
    /// The price list's id.
    pub id: PriceListId,
    /// The list's terms.
    #[graphql(flatten)]
    pub terms: PriceListTerms,
    /// The number of fixed prices, including those of deleted variants.
    pub price_count: i64,
    /// When the list was created.
    pub created_at: DateTime<Utc>,
    /// When the list or one of its prices last changed.
    pub updated_at: DateTime<Utc>,
}

/// The fields of a new or changed price list. An absent field keeps its value, and null clears an optional one.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct PriceListFields {
    /// The name, for staff.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, max = 100), inner(custom(filled), custom(line)))]
    #[schema(min_length = 1)]
    #[graphql(skip)]
    pub name: Option<String>,
    /// The currency of the prices. It cannot be changed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "CHF", pattern = "^[A-Z]{3}$")]
    #[graphql(skip)]
    pub currency_code: Option<Currency>,
    /// The countries in which the list applies, such as CH; empty for all.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(max = 250))]
    #[schema(pattern = "^[A-Za-z]{2}$")]
    #[graphql(with = null_clears)]
    pub country_codes: Option<Vec<String>>,
    /// The quantity of one variant from which the list applies, 1 to 999. Defaults to 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(range(min = 1, max = 999))]
    #[graphql(with = null_is_one)]
    pub min_quantity: Option<i32>,
    /// Up to 50 categories to which the percentage applies, with their subcategories; empty for all products.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(max = 50))]
    #[graphql(with = null_clears)]
    pub category_ids: Option<Vec<CategoryId>>,
    /// The customer group whose members get the prices; null for all shoppers.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[schema(value_type = Option<CustomerGroupId>)]
    pub customer_group_id: Option<Option<CustomerGroupId>>,
    /// When the list starts. A list with a start or an end is a sale.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[schema(value_type = Option<DateTime<Utc>>)]
    pub starts_at: Option<Option<DateTime<Utc>>>,
    /// When the list stops applying.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[schema(value_type = Option<DateTime<Utc>>)]
    pub ends_at: Option<Option<DateTime<Utc>>>,
    /// The percentage off the regular price of variants without a fixed price, above 0 and below 100.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[schema(value_type = Option<Percent>)]
    pub percent_off: Option<Option<Percent>>,
    /// Whether the list also reduces prices in all other currencies. Fixed prices are converted at the exchange rate.
    /// Defaults to true for a sale, group or tier list in the shop's currency without a percentage, and else to false.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub all_currencies: Option<bool>,
    /// Units of the list's currency per unit of the shop's, for variants without a fixed price.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[schema(value_type = Option<Number>)]
    pub exchange_rate: Option<Option<Number>>,
    /// The exchange rate with which invoices state VAT in the shop's currency, if the list has none or another. It
    /// converts no product's price. Without an exchange rate, it converts discounts, limits and gift cards.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[schema(value_type = Option<Number>)]
    pub invoice_rate: Option<Option<Number>>,
    /// Rounds computed prices to a multiple of this amount, such as 0.05. Reduced prices are rounded down.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[schema(value_type = Option<Number>)]
    pub round_to: Option<Option<Number>>,
    /// The ending of computed prices, such as 0.99. It is less than the rounding step, which then defaults to 1.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[schema(value_type = Option<Number>)]
    pub price_ending: Option<Option<Number>>,
    /// Up to 10,000 fixed prices to set or remove. Those of other variants stay.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[garde(length(max = 10_000))]
    pub prices: Vec<PriceChange>,
}

/// A fixed price to set or remove.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "ListPriceInput")]
pub struct PriceChange {
    /// The variant.
    pub product_id: ProductId,
    /// The price in the list's currency. In an update, null removes the fixed price.
    pub amount: Option<Number>,
}

/// A fixed price in a price list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct ListPrice {
    /// The variant's id.
    pub product_id: ProductId,
    /// The variant's SKU.
    pub sku: String,
    /// The variant's name.
    pub name: String,
    /// The variant's price without price lists.
    pub base_price: Money,
    /// The fixed price.
    pub price: Money,
}

/// The effect of a price import.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct PriceImport {
    /// The number of added and changed prices.
    pub changed: i64,
    /// The number of removed prices.
    pub removed: i64,
    /// The number of rows that changed nothing.
    pub unchanged: i64,
    /// Things to check, such as ignored columns.
    pub warnings: Vec<String>,
}

/// Selects a part of a price export.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct PriceExportQuery {
    /// The `next_cursor` of the previous part.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// A part of a price export. The parts joined together are the file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(name = "PriceListExport")]
pub struct PriceExport {
    /// Complete CSV rows.
    pub csv: String,
    /// The cursor of the next part; null after the last.
    pub next_cursor: Option<String>,
}

fn null_is_one(quantity: Option<Option<i32>>) -> Option<i32> {
    quantity.map(|quantity| quantity.unwrap_or(1))
}
