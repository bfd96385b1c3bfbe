//! Product lists: filters, sort orders, counts and facets.

use std::collections::BTreeMap;
use std::sync::Arc;

use domain::{CategoryId, Currency, FieldType, Language, Market, MetadataItem};
use gateway_core::connections::{Connection, Edge, PageInfo};
use gateway_core::errors::fault;
use graphql::{ComplexObject, Context, Decimal, ID, InputObject, Object, Result, SimpleObject};
use products_client::{AttributeFacets, CategoryCount, ProductSort};
use service::{Caller, Error};
use shop_settings::FieldOwner;

use crate::catalogue::details::label;
use crate::catalogue::types::{Category, Product};
use crate::scope::Scope;

/// Filters for a product list. A product must match all given filters.
#[derive(Debug, Default, InputObject)]
pub struct ProductFilter {
    /// Only products in this category or its subcategories.
    category_id: Option<ID>,
    /// Like categoryId, by the category's slug; give only one of them. An unknown slug matches no product.
    category_slug: Option<String>,
    /// Only products in any of these categories or their subcategories; 100 at most.
    category_ids: Option<Vec<ID>>,
    /// Searches name, category, options, description, SKU, barcode, brand and tags, with plurals, compounds and synonyms.
    /// The last word may be a prefix. Supports "quoted phrases", `or` and `-excluded` words. Without results, typos are
    /// corrected.
    q: Option<String>,
    /// Only products at this price or above.
    min_price: Option<Decimal>,
    /// Only products at this price or below.
    max_price: Option<Decimal>,
    /// ISO 4217 currency code of minPrice and maxPrice, and of the price lists to apply. Defaults to the request's
    /// currency, or else the shop's.
    currency_code: Option<String>,
    /// true: only products that can be bought now; false: only sold-out products.
    in_stock: Option<bool>,
    /// true: one row per product group, its cheapest matching variant. Counts and facets are of groups, too.
    grouped: Option<bool>,
    /// true: drafts as well as published products (CATALOGUE_READ).
    include_drafts: Option<bool>,
    /// true: only drafts (CATALOGUE_READ); false: only published products.
    draft: Option<bool>,
    /// true: unlisted products too (CATALOGUE_READ). A list with drafts always has them.
    include_unlisted: Option<bool>,
    /// Only products of any of these brands; 100 at most.
    brands: Option<Vec<String>>,
    /// Only products with any of these tags; 100 at most.
    tags: Option<Vec<String>>,
    /// Only variants that have, for each option named here, one of the values given for it; 100 values at most.
    options: Option<Vec<products_client::ProductOption>>,
    /// Only variants that have, for each custom field or public metadata key named here, one of the values given for
    /// it; 100 values and 10 keys at most.
    fields: Option<Vec<FieldFilter>>,
    /// Only variants whose stock is counted and at most this.
    max_stock: Option<i32>,
    /// true: only variants at or below their low-stock threshold; false: only the others. A variant without its own
    /// threshold uses maxStock, or else the shop's.
    low_stock: Option<bool>,
    /// The language in which products are searched, sorted and returned, such as fr. Texts without a translation are in
    /// the shop's first language. Defaults to the header Prost-Language.
    language: Option<String>,
    /// Two-letter code of the country whose prices apply, such as CH. Defaults to the header Prost-Country.
    country_code: Option<String>,
}

/// A value of a custom field to filter by.
#[derive(Debug, InputObject)]
pub struct FieldFilter {
    /// The field's key.
    key: String,
    /// The value exactly as it is stored.
    value: String,
}

impl ProductFilter {
    /// Returns the caller in the filter's market and language; `None` if they are the request's.
    pub fn caller(&self, caller: &Caller) -> Result<Option<Caller>, Error> {
        let mut market = match &self.country_code {
            None => caller.market.clone(),
            Some(code) if code.len() == 2 && code.bytes().all(|byte| byte.is_ascii_alphabetic()) => {
                Market { country_code: Some(code.to_ascii_uppercase()), currency: None }
            }
            Some(_) => {
                return Err(Error::invalid("filter.country_code", "invalid", "must be a two-letter country code"));
            }
        };
        market.currency = self.currency()?.or(market.currency);
        let unsupported = || Error::invalid("filter.language", "invalid", "must be a supported language, such as de");
        let language = self.language.as_deref().map(|tag| Language::spoken(tag).ok_or_else(unsupported));
        let language = language.transpose()?.or(caller.language);
        Ok((market != caller.market || language != caller.language).then(|| caller.in_market(market, language)))
    }

    fn currency(&self) -> Result<Option<Currency>, Error> {
        let currency = self.currency_code.as_deref().map(str::parse::<Currency>).transpose();
        currency.map_err(|error| Error::invalid("filter.currency_code", "invalid", error.to_string()))
    }

    /// Converts the filter to the products service's type.
    pub fn service_filter(self, sort: Option<ProductSort>) -> Result<products_client::ProductFilter, Error> {
        let currency = self.currency()?;
        // A malformed id matches no category.
        let known = |ids: Vec<ID>| ids.iter().filter_map(|id| id.parse().ok()).collect();
        let (category, categories) = match self.category_id.map(|id| id.parse()) {
            None => (None, self.category_ids.map(known)),
            Some(Ok(id)) => (Some(id), self.category_ids.map(known)),
            Some(Err(_)) => (None, Some(Vec::new())),
        };
        let field = |FieldFilter { key, value }| MetadataItem { key, value };
        Ok(products_client::ProductFilter {
            category,
            category_slug: self.category_slug,
            categories,
            q: self.q,
            min_price: self.min_price.map(|price| price.0),
            max_price: self.max_price.map(|price| price.0),
            currency,
            in_stock: self.in_stock,
            sort,
            grouped: self.grouped,
            include_drafts: self.include_drafts,
            draft: self.draft,
            include_unlisted: self.include_unlisted,
            brands: self.brands,
            tags: self.tags,
            options: self.options,
            fields: self.fields.map(|fields| fields.into_iter().map(field).collect()),
            max_stock: self.max_stock,
            low_stock: self.low_stock,
        })
    }
}

/// One page of a product list, with the counts and facets of the whole list.
pub struct ProductConnection {
    page: Connection<Product>,
    source: ListSource,
}

/// The product list that a page belongs to.
pub enum ListSource {
    /// The products that match a filter.
    Filter(Box<products_client::ProductFilter>),
    /// The products of a category.
    Category(CategoryId),
}

impl ProductConnection {
    /// Creates a connection for one page of a list.
    pub fn new(page: Connection<Product>, source: ListSource) -> Self {
        Self { page, source }
    }

    /// Loads the list's counts and facets, once for all fields that need them.
    async fn load_facets(&self, ctx: &Context<'_>) -> Result<Arc<products_client::ProductFacets>> {
        let scope = Scope::of_catalogue(ctx);
        let loaded = match &self.source {
            ListSource::Filter(filter) => scope.loaders.facets(&scope.caller, filter).await,
            ListSource::Category(id) => scope.loaders.facets_of_category(&scope.caller, *id).await,
        };
        loaded.map_err(fault)
    }
}

/// One page of a product list, with the counts and facets of the whole list.
#[Object]
impl ProductConnection {
    /// The products on this page, in list order.
    fn edges(&self) -> &[Edge<Product>] {
        &self.page.edges
    }

    /// Pagination details for this page.
    fn page_info(&self) -> &PageInfo {
        &self.page.page_info
    }

    /// The number of products on all pages. Counting stops at 10,000.
    async fn total_count(&self, ctx: &Context<'_>) -> Result<i32> {
        Ok(self.load_facets(ctx).await?.total_count)
    }

    /// false if there are more products than totalCount.
    async fn total_count_is_exact(&self, ctx: &Context<'_>) -> Result<bool> {
        Ok(self.load_facets(ctx).await?.total_count_is_exact)
    }

    /// Counts and price range for building filter controls.
    async fn facets(&self, ctx: &Context<'_>) -> Result<ProductFacets> {
        let filter = match &self.source {
            ListSource::Filter(filter) => products_client::ProductFilter::clone(filter),
            ListSource::Category(id) => products_client::ProductFilter { category: Some(*id), ..Default::default() },
        };
        Ok(ProductFacets(self.load_facets(ctx).await?, filter))
    }
}

/// The facets of a product list. Each facet applies all filters except its own. If more than 10,000 products match,
/// only the newest are counted; the price range covers all of them.
#[derive(SimpleObject)]
#[graphql(complex)]
pub struct ProductFacets(#[graphql(flatten)] Arc<products_client::ProductFacets>, products_client::ProductFilter);

impl ProductFacets {
    async fn attributes(&self, ctx: &Context<'_>) -> Result<Arc<AttributeFacets>> {
        let scope = Scope::of_catalogue(ctx);
        scope.loaders.attribute_facets(&scope.caller, &self.1).await.map_err(fault)
    }
}

#[ComplexObject]
impl ProductFacets {
    /// The 50 most frequent brands.
    async fn brands(&self, ctx: &Context<'_>) -> Result<Vec<ValueCount>> {
        Ok(value_counts(&self.attributes(ctx).await?.brands, &BTreeMap::new()))
    }

    /// The 50 most frequent tags.
    async fn tags(&self, ctx: &Context<'_>) -> Result<Vec<ValueCount>> {
        let attributes = self.attributes(ctx).await?;
        Ok(value_counts(&attributes.tags, &attributes.option_labels))
    }

    /// The 10 most frequent options, each with its 50 most frequent values.
    async fn options(&self, ctx: &Context<'_>) -> Result<Vec<OptionFacet>> {
        let attributes = self.attributes(ctx).await?;
        let options = attributes.options.iter();
        Ok(options
            .map(|option| OptionFacet {
                name: option.name.clone(),
                label: label(&attributes.option_labels, &option.name),
                values: value_counts(&option.values, &attributes.option_labels),
            })
            .collect())
    }

    /// The filterable custom fields that have values, each with its 50 most frequent ones.
    async fn fields(&self, ctx: &Context<'_>) -> Result<Vec<FieldFacet>> {
        let (attributes, scope) = (self.attributes(ctx).await?, Scope::of_catalogue(ctx));
        let (shop, language) = (scope.shop().map_err(fault)?, scope.caller.language);
        let facet = |facet: &products_client::OptionFacet| {
            let field = shop.field(FieldOwner::Product, &facet.name)?;
            let (kind, mut values) = (field.kind, value_counts(&facet.values, &attributes.option_labels));
            for counted in values.iter_mut().filter(|_| kind == FieldType::Choice) {
                counted.label = String::from(shop.translate(language, &counted.value));
            }
            let label = shop.translate(language, &field.label).to_owned();
            Some(FieldFacet { key: field.key.clone(), label, kind, values })
        };
        Ok(attributes.fields.iter().filter_map(facet).collect())
    }

    /// Categories with matching products, highest count first. A product counts in all its categories and their
    /// ancestors.
    #[graphql(complexity = "1 + 20 * child_complexity")]
    async fn categories(&self, ctx: &Context<'_>) -> Result<Vec<CategoryFacet>> {
        let scope = Scope::of_catalogue(ctx);
        let facet = async |counted: &CategoryCount| {
            let category = scope.loaders.category(&scope.caller, counted.category_id).await?;
            Ok(category.map(|category| CategoryFacet { category, count: counted.count }))
        };
        let facets = futures_util::future::try_join_all(self.0.categories.iter().map(facet)).await.map_err(fault)?;
        Ok(facets.into_iter().flatten().collect())
    }
}

/// A category with its number of matching products.
#[derive(graphql::SimpleObject)]
pub struct CategoryFacet {
    /// The category.
    category: Category,
    /// The number of matching products in the category.
    count: i32,
}

/// A value of a facet.
#[derive(graphql::SimpleObject)]
pub struct ValueCount {
    /// The value.
    value: String,
    /// The value in the request's language. Brands are not translated.
    label: String,
    /// Number of products that have it.
    count: i32,
}

fn value_counts(values: &[products_client::ValueCount], labels: &BTreeMap<String, String>) -> Vec<ValueCount> {
    values
        .iter()
        .map(|counted| ValueCount {
            value: counted.value.clone(),
            label: label(labels, &counted.value),
            count: counted.count,
        })
        .collect()
}

/// The values of one custom field among the products of a list.
#[derive(graphql::SimpleObject)]
pub struct FieldFacet {
    /// The field's key.
    key: String,
    /// The field's name in the request's language.
    label: String,
    /// The field's type.
    #[graphql(name = "type")]
    kind: FieldType,
    /// Its values, most frequent first.
    values: Vec<ValueCount>,
}

/// The values of one option among the products of a list.
#[derive(graphql::SimpleObject)]
pub struct OptionFacet {
    /// The option's name.
    name: String,
    /// The option's name in the request's language.
    label: String,
    /// Its values, most frequent first.
    values: Vec<ValueCount>,
}
