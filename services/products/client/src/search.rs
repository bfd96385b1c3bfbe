//! Searching the catalogue: what a list is asked for, and what is told of its items as a whole.

use events::{CategoryId, Currency, Money, ProductId};
use serde::{Deserialize, Serialize};
use service::Error;
use utoipa::{IntoParams, ToSchema};

use crate::{Product, ProductOption};

/// Which products a list shows, and in which order.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct ProductFilter {
    /// Only products in this category or its subcategories.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub category: Option<CategoryId>,
    /// Only products in any of these categories or their subcategories: ids, separated by commas.
    #[serde(default, skip_serializing_if = "Option::is_none", with = "service::ids::optional")]
    #[param(value_type = Option<String>)]
    pub categories: Option<Vec<CategoryId>>,
    /// Only with these words in name, SKU or description, the last of them perhaps not typed out; understands
    /// "quoted phrases", `or` and `-without`. Where next to nothing has them, words that look like them count, too.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub q: Option<String>,
    /// Only at this price or above, e.g. `9.50`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub min_price: Option<String>,
    /// Only at this price or below.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub max_price: Option<String>,
    /// Currency of both prices; the shop's unless told. With a price, only products of that currency are shown.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(value_type = Option<String>)]
    pub currency: Option<Currency>,
    /// `true`: only what can be sold now; `false`: only what is sold out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub in_stock: Option<bool>,
    /// The order; `relevance` where `q` is given, else `newest`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(inline)]
    pub sort: Option<ProductSort>,
    /// `true`: one row per group, its cheapest matching variant; counts are of groups, too.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub grouped: Option<bool>,
    /// `true`: drafts as well as published products (admin).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub include_drafts: Option<bool>,
    /// `true`: only drafts (admin); `false`: only published products.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub draft: Option<bool>,
    /// Only products of any of these brands, as a JSON array: `["Acme"]`.
    #[serde(default, skip_serializing_if = "Option::is_none", with = "json_text")]
    #[param(value_type = Option<String>)]
    pub brands: Option<Vec<String>>,
    /// Only products with any of these tags, as a JSON array.
    #[serde(default, skip_serializing_if = "Option::is_none", with = "json_text")]
    #[param(value_type = Option<String>)]
    pub tags: Option<Vec<String>>,
    /// Only variants that have, for each option named here, one of its values, as a JSON array:
    /// `[{"name":"Size","value":"M"}]`.
    #[serde(default, skip_serializing_if = "Option::is_none", with = "json_text")]
    #[param(value_type = Option<String>)]
    pub options: Option<Vec<ProductOption>>,
    /// Only variants whose stock is counted and at most this.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub max_stock: Option<i32>,
}

/// Lists of free text in a query string. They are JSON, because the values may contain commas.
mod json_text {
    use serde::de::DeserializeOwned;
    use serde::{Deserialize, Deserializer, Serialize, Serializer, de, ser};

    pub fn serialize<T: Serialize, S: Serializer>(value: &T, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&serde_json::to_string(value).map_err(ser::Error::custom)?)
    }

    pub fn deserialize<'de, T: DeserializeOwned, D: Deserializer<'de>>(deserializer: D) -> Result<T, D::Error> {
        serde_json::from_str(&String::deserialize(deserializer)?).map_err(de::Error::custom)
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

/// The order of a list of products.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ProductSort {
    /// What came last into the catalogue first.
    Newest,
    /// By name.
    Name,
    /// Cheapest first.
    PriceAsc,
    /// Dearest first.
    PriceDesc,
    /// Best match of `q` first; without `q` the same as `newest`.
    Relevance,
}

/// What somebody has typed into the search so far.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct SuggestionQuery {
    /// The text, the last word perhaps not typed out.
    pub q: String,
    /// Suggestions at most, 1 to 20; 8 unless told.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(minimum = 1, maximum = 20)]
    pub limit: Option<i64>,
    /// `true`: only the best variant of each group.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub grouped: Option<bool>,
}

/// What is told of all products that pass a filter: how many they are, and what another choice would show.
///
/// Each facet counts with all filters but its own, so it says what choosing another value of it would give. Counts
/// end at 10,000: beyond, the newest 10,000 matches are counted. Prices are exact.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ProductFacets {
    /// Products that pass the filter; 10,000 at most.
    pub total_count: i32,
    /// `false` if there are more than `total_count`.
    pub total_count_is_exact: bool,
    /// Categories that have products, most first.
    pub categories: Vec<CategoryCount>,
    /// `false` if there may be more products than were counted by category: one that is not named may have some, too.
    pub categories_are_exact: bool,
    /// What can be sold now.
    pub in_stock: i32,
    /// What is sold out.
    pub sold_out: i32,
    /// `false` if there may be more products than were counted by stock.
    pub stock_is_exact: bool,
    /// Currency of both prices: the filter's, or else the shop's.
    #[schema(value_type = String, example = "EUR")]
    pub currency: Currency,
    /// The cheapest; `null` if there is none.
    pub min_price: Option<Money>,
    /// The dearest.
    pub max_price: Option<Money>,
}

impl SuggestionQuery {
    /// Suggestions at most; 422 unless 1 to 20.
    pub fn limit(&self) -> Result<u16, Error> {
        limit(self.limit, 8, 20)
    }
}

impl RelatedQuery {
    /// Products for each at most; 422 unless 1 to 24.
    pub fn limit(&self) -> Result<u16, Error> {
        limit(self.limit, 4, 24)
    }
}

fn limit(asked: Option<i64>, default: u16, most: u16) -> Result<u16, Error> {
    let limit = u16::try_from(asked.unwrap_or(default.into())).ok().filter(|limit| (1..=most).contains(limit));
    limit.ok_or_else(|| Error::invalid("limit", "out_of_range", format!("limit must be between 1 and {most}")))
}

/// How many products a category has.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct CategoryCount {
    /// The category.
    pub category_id: CategoryId,
    /// Its products, at least one.
    pub count: i32,
}

/// What is told of one category's products.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct CategoryFacets {
    /// The category that was asked for.
    pub category_id: CategoryId,
    /// Of its products.
    pub facets: ProductFacets,
}

/// What else somebody may like who looks at a product.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct RelatedProducts {
    /// The product that was asked for.
    pub product_id: ProductId,
    /// Others of its category, in stock first.
    pub products: Vec<Product>,
}

/// Which products' relatives are wanted.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct RelatedQuery {
    /// The products, separated by commas on the wire.
    #[serde(with = "service::ids")]
    pub ids: Vec<ProductId>,
    /// For each so many at most, 1 to 24; 4 unless told.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub limit: Option<i64>,
}
