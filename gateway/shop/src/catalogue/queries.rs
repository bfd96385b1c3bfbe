//! Queries for products, search suggestions, currencies and categories.

use domain::{CategoryId, Currency, ProductId};
use gateway_core::connections::{PageArguments, cost};
use gateway_core::errors::{fault, found};
use graphql::{Context, ID, Object, Result};
use products_client::{ProductSort, ProductsApi, SuggestionQuery};

use crate::catalogue::list::{ListSource, ProductConnection, ProductFilter};
use crate::catalogue::types::{Category, Product};
use crate::scope::Scope;

/// Catalogue queries.
#[derive(Default)]
pub struct ProductQueries;

#[Object]
impl ProductQueries {
    /// Lists, filters and searches the products in the catalogue.
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn products(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 20, desc = "Page size, 0 to 100.")] first: Option<i32>,
        #[graphql(desc = "Returns the items after this cursor.")] after: Option<String>,
        #[graphql(desc = "Filters and search text. No filter by default.")] filter: Option<ProductFilter>,
        #[graphql(desc = "The sort order. Defaults to RELEVANCE with a search, otherwise Category.sort or NEWEST.")]
        sort: Option<ProductSort>,
    ) -> Result<ProductConnection> {
        let page = PageArguments::new(ctx, first, after).map_err(fault)?;
        let filter = filter.unwrap_or_default();
        if let Some(caller) = filter.caller(&Scope::of(ctx).caller).map_err(fault)? {
            Scope::set_catalogue_caller(ctx, caller);
        }
        let scope = Scope::of_catalogue(ctx);
        let filter = filter.service_filter(sort).map_err(fault)?;
        let products = scope.clients.products.products(&scope.caller, &filter, &page.query()).await.map_err(fault)?;
        Ok(ProductConnection::new(page.connection(products, Product::from), ListSource::Filter(Box::new(filter))))
    }

    /// A product by id; null if it is not in the catalogue. Drafts need CATALOGUE_READ.
    async fn product(&self, ctx: &Context<'_>, #[graphql(desc = "The product's id.")] id: ID) -> Option<Product> {
        let Ok(id) = id.parse::<ProductId>() else { return None };
        let scope = Scope::of(ctx);
        found(ctx, scope.clients.products.product(&scope.caller, id).await).map(Product::from)
    }

    /// Search-as-you-type product suggestions, best match first. Tolerates small spelling mistakes.
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn suggestions(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The search text typed so far.")] q: String,
        #[graphql(default = 8, desc = "Maximum number of suggestions, 1 to 20.")] first: Option<i32>,
        #[graphql(desc = "true: only the best variant of each product group.")] grouped: Option<bool>,
    ) -> Result<Vec<Product>> {
        let scope = Scope::of(ctx);
        let query = SuggestionQuery { q, limit: first.map(i64::from), grouped };
        let found = scope.clients.products.suggestions(&scope.caller, &query).await.map_err(fault)?;
        Ok(found.into_iter().map(Product::from).collect())
    }

    /// ISO 4217 codes of the supported currencies. The shop's own currency is `ProductFacets.currencyCode`.
    fn currencies(&self) -> Vec<&'static str> {
        let mut codes: Vec<_> = Currency::current().map(Currency::code).collect();
        codes.sort_unstable();
        codes
    }

    /// All categories at all levels, sorted by name.
    #[graphql(complexity = "1 + 8 * child_complexity")]
    async fn categories(&self, ctx: &Context<'_>) -> Result<Vec<Category>> {
        let scope = Scope::of(ctx);
        let categories = scope.clients.products.all_categories(&scope.caller).await.map_err(fault)?;
        Ok(categories.into_iter().map(Category::from).collect())
    }

    /// A category by slug; null if it does not exist.
    async fn category_by_slug(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The category's slug.")] slug: String,
    ) -> Option<Category> {
        let scope = Scope::of(ctx);
        found(ctx, scope.clients.products.category_by_slug(&scope.caller, &slug).await).map(Category::from)
    }

    /// A category by id; null if it does not exist.
    async fn category(&self, ctx: &Context<'_>, #[graphql(desc = "The category's id.")] id: ID) -> Option<Category> {
        let Ok(id) = id.parse::<CategoryId>() else { return None };
        let scope = Scope::of(ctx);
        found(ctx, scope.clients.products.category(&scope.caller, id).await).map(Category::from)
    }
}
