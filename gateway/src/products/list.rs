//! Lists of products: which, in what order, and what is told of them as a whole.

use std::sync::Arc;

use async_graphql::{Context, Enum, ID, InputObject, Object, Result};
use events::CategoryId;
use products_client::{AttributeFacets, CategoryCount};
use service::Error;

use super::details::{ProductOption, service_options};
use super::types::{Category, Product};
use crate::connections::{Connection, Edge, PageInfo};
use crate::errors::fault;
use crate::scalars::{Decimal, Money};
use crate::scope::Scope;

/// Which products are wanted; all that is given must hold.
#[derive(Debug, Default, InputObject)]
pub struct ProductFilter {
    /// Only products in this category or its subcategories.
    category_id: Option<ID>,
    /// Only products in any of these categories or their subcategories; 100 at most.
    category_ids: Option<Vec<ID>>,
    /// Search in name, description, SKU, barcode, brand and tags, the last word perhaps not typed out; understands "quoted phrases", or, and
    /// -without. Where next to nothing is found, words that look alike count, too.
    q: Option<String>,
    /// Only at this price or above.
    min_price: Option<Decimal>,
    /// Only at this price or below.
    max_price: Option<Decimal>,
    /// Currency of both prices; the shop's unless told.
    currency_code: Option<String>,
    /// true: only what can be sold now; false: only what is sold out.
    in_stock: Option<bool>,
    /// true: one row per product group, its cheapest matching variant. Counts and facets are of groups, too.
    grouped: Option<bool>,
    /// true: drafts as well as published products (admin).
    include_drafts: Option<bool>,
    /// true: only drafts (admin); false: only published products.
    draft: Option<bool>,
    /// Only products of any of these brands; 100 at most.
    brands: Option<Vec<String>>,
    /// Only products with any of these tags; 100 at most.
    tags: Option<Vec<String>>,
    /// Only variants that have, for each option named here, one of the values given for it; 100 values at most.
    options: Option<Vec<ProductOption>>,
    /// Only variants whose stock is counted and at most this.
    max_stock: Option<i32>,
}

impl ProductFilter {
    /// The same for the service.
    pub(super) fn service_filter(self, sort: Option<ProductSort>) -> Result<products_client::ProductFilter, Error> {
        // What is no id is no category either.
        let known = |ids: Vec<ID>| ids.iter().filter_map(|id| id.parse().ok()).collect();
        let (category, categories) = match self.category_id.map(|id| id.parse()) {
            None => (None, self.category_ids.map(known)),
            Some(Ok(id)) => (Some(id), self.category_ids.map(known)),
            Some(Err(_)) => (None, Some(Vec::new())),
        };
        let currency = self.currency_code.map(|code| code.parse()).transpose();
        Ok(products_client::ProductFilter {
            category,
            categories,
            q: self.q,
            min_price: self.min_price.map(|price| price.0),
            max_price: self.max_price.map(|price| price.0),
            currency: currency.map_err(|error: events::MoneyError| {
                Error::invalid("filter.currency_code", "invalid", error.to_string())
            })?,
            in_stock: self.in_stock,
            sort: sort.map(Into::into),
            grouped: self.grouped,
            include_drafts: self.include_drafts,
            draft: self.draft,
            brands: self.brands,
            tags: self.tags,
            options: self.options.as_deref().map(service_options),
            max_stock: self.max_stock,
        })
    }
}

/// The order of a list of products.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[graphql(remote = "products_client::ProductSort")]
pub enum ProductSort {
    /// What came last into the catalogue first. The default without a search.
    Newest,
    /// By name.
    Name,
    /// Cheapest first.
    PriceAsc,
    /// Dearest first.
    PriceDesc,
    /// Best match of the search first. The default of a search.
    Relevance,
}

/// One page of a list of products, and the list as a whole.
pub struct ProductConnection {
    page: Connection<Product>,
    whole: Whole,
}

/// Which products a page is of.
pub enum Whole {
    /// What passes a filter.
    Filter(Box<products_client::ProductFilter>),
    /// A category's.
    Category(CategoryId),
}

impl ProductConnection {
    /// A page of the whole.
    pub fn new(page: Connection<Product>, whole: Whole) -> Self {
        Self { page, whole }
    }

    /// Asked for once, whichever fields need it.
    async fn told(&self, ctx: &Context<'_>) -> Result<Arc<products_client::ProductFacets>> {
        let scope = Scope::of(ctx);
        let told = match &self.whole {
            Whole::Filter(filter) => scope.loaders.facets(&scope.caller, filter).await,
            Whole::Category(id) => scope.loaders.facets_of_category(&scope.caller, *id).await,
        };
        told.map_err(fault)
    }
}

/// One page of a list of products.
#[Object]
impl ProductConnection {
    /// The items of the page, in the order of the list.
    async fn edges(&self) -> &[Edge<Product>] {
        &self.page.edges
    }

    /// Where the page lies in the list.
    async fn page_info(&self) -> &PageInfo {
        &self.page.page_info
    }

    /// Products on all pages; counted to 10,000.
    async fn total_count(&self, ctx: &Context<'_>) -> Result<i32> {
        Ok(self.told(ctx).await?.total_count)
    }

    /// false if there are more than totalCount says.
    async fn total_count_is_exact(&self, ctx: &Context<'_>) -> Result<bool> {
        Ok(self.told(ctx).await?.total_count_is_exact)
    }

    /// What another choice of a filter would show.
    async fn facets(&self, ctx: &Context<'_>) -> Result<ProductFacets> {
        let filter = match &self.whole {
            Whole::Filter(filter) => products_client::ProductFilter::clone(filter),
            Whole::Category(id) => products_client::ProductFilter { category: Some(*id), ..Default::default() },
        };
        Ok(ProductFacets(self.told(ctx).await?, filter))
    }
}

/// What is told of all products of a list.
pub struct ProductFacets(Arc<products_client::ProductFacets>, products_client::ProductFilter);

impl ProductFacets {
    async fn attributes(&self, ctx: &Context<'_>) -> Result<Arc<AttributeFacets>> {
        let scope = Scope::of(ctx);
        scope.loaders.attribute_facets(&scope.caller, &self.1).await.map_err(fault)
    }
}

/// What is told of all products of a list. Each facet counts with all filters but its own. Of more than 10,000 matches
/// the newest are counted; prices are of all.
#[Object]
impl ProductFacets {
    /// The 50 most frequent brands.
    async fn brands(&self, ctx: &Context<'_>) -> Result<Vec<ValueCount>> {
        Ok(value_counts(&self.attributes(ctx).await?.brands))
    }

    /// The 50 most frequent tags.
    async fn tags(&self, ctx: &Context<'_>) -> Result<Vec<ValueCount>> {
        Ok(value_counts(&self.attributes(ctx).await?.tags))
    }

    /// The 10 most frequent options, each with its 50 most frequent values.
    async fn options(&self, ctx: &Context<'_>) -> Result<Vec<OptionFacet>> {
        let attributes = self.attributes(ctx).await?;
        let options = attributes.options.iter();
        Ok(options
            .map(|option| OptionFacet { name: option.name.clone(), values: value_counts(&option.values) })
            .collect())
    }

    /// Categories that have products, most first. A product counts in all its categories and their ancestors.
    #[graphql(complexity = "1 + 20 * child_complexity")]
    async fn categories(&self, ctx: &Context<'_>) -> Result<Vec<CategoryFacet>> {
        let scope = Scope::of(ctx);
        let facet = async |counted: &CategoryCount| {
            let category = scope.loaders.category(&scope.caller, counted.category_id).await?;
            Ok(category.map(|category| CategoryFacet { category, count: counted.count }))
        };
        let facets = futures_util::future::try_join_all(self.0.categories.iter().map(facet)).await.map_err(fault)?;
        Ok(facets.into_iter().flatten().collect())
    }

    /// false if there may be more products than were counted by category: one that is not named may have some, too.
    async fn categories_are_exact(&self) -> bool {
        self.0.categories_are_exact
    }

    /// Products that can be sold now.
    async fn in_stock(&self) -> i32 {
        self.0.in_stock
    }

    /// Products that are sold out.
    async fn sold_out(&self) -> i32 {
        self.0.sold_out
    }

    /// false if there may be more products than were counted by stock.
    async fn stock_is_exact(&self) -> bool {
        self.0.stock_is_exact
    }

    /// ISO 4217 code of the prices' currency: the filter's, or else the shop's, also where nothing is sold yet.
    async fn currency_code(&self) -> &str {
        self.0.currency.code()
    }

    /// The cheapest; null if there is none.
    async fn min_price(&self) -> Option<Money> {
        self.0.min_price.map(Money)
    }

    /// The dearest.
    async fn max_price(&self) -> Option<Money> {
        self.0.max_price.map(Money)
    }
}

/// A category and how many products of the list it has.
#[derive(async_graphql::SimpleObject)]
pub struct CategoryFacet {
    /// The category.
    category: Category,
    /// Its products.
    count: i32,
}

/// A value of a facet.
#[derive(async_graphql::SimpleObject)]
pub struct ValueCount {
    /// The value.
    value: String,
    /// Number of products that have it.
    count: i32,
}

fn value_counts(values: &[products_client::ValueCount]) -> Vec<ValueCount> {
    values.iter().map(|counted| ValueCount { value: counted.value.clone(), count: counted.count }).collect()
}

/// The values of one option among the products of a list.
#[derive(async_graphql::SimpleObject)]
pub struct OptionFacet {
    /// The option's name.
    name: String,
    /// Its values, most frequent first.
    values: Vec<ValueCount>,
}
