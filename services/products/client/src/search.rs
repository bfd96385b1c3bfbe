//! Types for catalogue search: filters, sort orders, facets, suggestions and related products.

use std::collections::BTreeMap;

use domain::{CategoryId, Currency, MetadataItem, Money, ProductId};
use openapi::{IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::Error;

use crate::{Product, ProductOption};

/// Filter and sort order of a product list.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct ProductFilter {
    /// Only products in this category or its subcategories.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub category: Option<CategoryId>,
    /// Like `category`, by its slug; give only one of them. An unknown slug matches no product.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(max_length = 255)]
    pub category_slug: Option<String>,
    /// Only products in any of these categories or their subcategories: up to 100 ids, separated by commas.
    #[serde(default, skip_serializing_if = "Option::is_none", with = "service::ids::optional")]
    #[param(value_type = Option<service::ids::UpTo100>, inline)]
    pub categories: Option<Vec<CategoryId>>,
    /// Search text, matched against name, SKU and description. The last word may be incomplete. Supports "quoted
    /// phrases", `or` and `-excluded` words. If there are almost no exact matches, similar words match too.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(max_length = 200)]
    pub q: Option<String>,
    /// Minimum price, inclusive, e.g. `9.50`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(pattern = r"^-?[0-9]*\.?[0-9]*$", min_length = 1, max_length = 24)]
    pub min_price: Option<String>,
    /// Maximum price, inclusive.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(pattern = r"^-?[0-9]*\.?[0-9]*$", min_length = 1, max_length = 24)]
    pub max_price: Option<String>,
    /// Currency of the price filters. Defaults to the shop's currency. A price filter excludes products in other
    /// currencies.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(value_type = Option<String>, pattern = "^[A-Z]{3}$")]
    pub currency: Option<Currency>,
    /// `true`: only products in stock; `false`: only sold-out products.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub in_stock: Option<bool>,
    /// Sort order. Defaults to `relevance` if `q` is given, otherwise to the category's order or `newest`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(inline)]
    pub sort: Option<ProductSort>,
    /// `true`: one row per group, its cheapest matching variant; counts are of groups, too.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub grouped: Option<bool>,
    /// `true`: drafts as well as published products (CATALOGUE_READ).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub include_drafts: Option<bool>,
    /// `true`: only drafts (CATALOGUE_READ); `false`: only published products.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub draft: Option<bool>,
    /// `true`: unlisted products too (CATALOGUE_READ). A list with drafts always has them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub include_unlisted: Option<bool>,
    /// Only products of any of these brands, as a JSON array of up to 100: `["Acme"]`.
    #[serde(default, skip_serializing_if = "Option::is_none", with = "json_text")]
    #[param(value_type = Option<String>)]
    pub brands: Option<Vec<String>>,
    /// Only products with any of these tags, as a JSON array of up to 100.
    #[serde(default, skip_serializing_if = "Option::is_none", with = "json_text")]
    #[param(value_type = Option<String>)]
    pub tags: Option<Vec<String>>,
    /// Only variants that have, for each option named here, one of its values, as a JSON array of up to 100 values
    /// and 10 names: `[{"name":"Size","value":"M"}]`.
    #[serde(default, skip_serializing_if = "Option::is_none", with = "json_text")]
    #[param(value_type = Option<String>)]
    pub options: Option<Vec<ProductOption>>,
    /// Only variants whose public metadata has, for each key named here, one of its values, as a JSON array of up to 100
    /// values and 10 keys: `[{"key":"material","value":"Oak"}]`.
    #[serde(default, skip_serializing_if = "Option::is_none", with = "json_text")]
    #[param(value_type = Option<String>)]
    pub fields: Option<Vec<MetadataItem>>,
    /// Only variants whose stock is counted and at most this.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub max_stock: Option<i32>,
    /// `true`: only variants at or below their low-stock threshold; `false`: only the others. A variant without its own
    /// threshold uses `max_stock`, or else the shop's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub low_stock: Option<bool>,
}

/// Lists of free text in a query string. They are JSON, because the values may contain commas.
mod json_text {
    use serde::de::DeserializeOwned;
    use serde::{Deserialize, Deserializer, Serialize, Serializer, de, ser};

    pub fn serialize<T: Serialize, S: Serializer>(value: &T, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&serde_json::to_string(value).map_err(ser::Error::custom)?)
    }

    pub fn deserialize<'de, T: DeserializeOwned, D: Deserializer<'de>>(deserializer: D) -> Result<T, D::Error> {
        json::from_str(&String::deserialize(deserializer)?).map_err(de::Error::custom)
    }
}

/// Brands, tags and options of the products that pass a filter. Each facet ignores its own filter, and lists its 50 most
/// frequent values among the newest 10,000 matching variants.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AttributeFacets {
    /// Brands, most frequent first.
    pub brands: Vec<ValueCount>,
    /// Tags, most frequent first.
    pub tags: Vec<ValueCount>,
    /// The 10 most frequent options.
    pub options: Vec<OptionFacet>,
    /// The filterable custom fields, named by their keys. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub fields: Vec<OptionFacet>,
    /// Translations of the option names, option values, tags and field values, by their stored text. Absent if there are none.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub option_labels: BTreeMap<String, String>,
}

/// A value of a facet.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ValueCount {
    /// The value.
    pub value: String,
    /// Number of products that have it.
    pub count: i32,
}

/// The values of one option.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct OptionFacet {
    /// The option's name.
    pub name: String,
    /// Its values, most frequent first.
    pub values: Vec<ValueCount>,
}

/// The sort order of a product list.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum ProductSort {
    /// Newest first. The default without a search.
    Newest,
    /// Alphabetically by name.
    Name,
    /// Price: low to high.
    PriceAsc,
    /// Price: high to low.
    PriceDesc,
    /// Best match first, which is the default with a search. Without one, newest first.
    Relevance,
}

/// Query for search suggestions.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct SuggestionQuery {
    /// The text typed so far. The last word may be incomplete.
    #[param(max_length = 200)]
    pub q: String,
    /// Maximum number of suggestions, 1 to 20. Defaults to 8.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(minimum = 1, maximum = 20)]
    pub limit: Option<i64>,
    /// `true`: only the best variant of each group.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub grouped: Option<bool>,
}

/// Facets of the products that match a filter: total count, categories, availability and price range.
///
/// Each facet applies all filters except its own, so it shows what selecting another value would return. Counts cover
/// at most the newest 10,000 matches. Prices are exact.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct ProductFacets {
    /// Number of matching products, capped at 10,000.
    #[graphql(skip)]
    pub total_count: i32,
    /// `false` if there are more than `total_count`.
    #[graphql(skip)]
    pub total_count_is_exact: bool,
    /// Categories with matching products, largest count first.
    #[graphql(skip)]
    pub categories: Vec<CategoryCount>,
    /// false if the category counts may be too low. Categories that are not listed may then have matching products too.
    pub categories_are_exact: bool,
    /// The number of products that can be bought now.
    pub in_stock: i32,
    /// The number of sold-out products.
    pub sold_out: i32,
    /// False if the counts of products in stock and sold out may be too low.
    pub stock_is_exact: bool,
    /// ISO 4217 currency code of the price range: the filter's, the request's or else the shop's, even if the catalogue
    /// is empty.
    #[schema(value_type = String, example = "EUR")]
    #[graphql(name = "currencyCode")]
    pub currency: Currency,
    /// The lowest price; null if no product matches.
    pub min_price: Option<Money>,
    /// The highest price; null if no product matches.
    pub max_price: Option<Money>,
}

impl SuggestionQuery {
    /// Returns the maximum number of suggestions. 422 unless it is 1 to 20.
    pub fn limit(&self) -> Result<u16, Error> {
        limit(self.limit, 8, 20)
    }
}

impl RelatedQuery {
    /// Returns the maximum number of related products per product. 422 unless it is 1 to 24.
    pub fn limit(&self) -> Result<u16, Error> {
        limit(self.limit, 4, 24)
    }
}

fn limit(asked: Option<i64>, default: u16, most: u16) -> Result<u16, Error> {
    let limit = u16::try_from(asked.unwrap_or(default.into())).ok().filter(|limit| (1..=most).contains(limit));
    limit.ok_or_else(|| Error::invalid("limit", "out_of_range", format!("limit must be between 1 and {most}")))
}

/// Number of matching products in a category.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct CategoryCount {
    /// Category id.
    pub category_id: CategoryId,
    /// Number of products, at least 1.
    pub count: i32,
}

/// Facets of one category's products.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct CategoryFacets {
    /// Id of the requested category.
    pub category_id: CategoryId,
    /// Facets of the category's products.
    pub facets: ProductFacets,
}

/// Products related to one product.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct RelatedProducts {
    /// Id of the requested product.
    pub product_id: ProductId,
    /// The hand-picked products, then others of its category, those in stock first.
    pub products: Vec<Product>,
}

/// Query for related products.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct RelatedQuery {
    /// Product ids, comma-separated in the query string.
    #[serde(with = "service::ids")]
    pub ids: Vec<ProductId>,
    /// Maximum number of related products per product, 1 to 24. Defaults to 4.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub limit: Option<i64>,
}
