//! Caches for catalogue reads. The `cache` crate explains why entries are never stale.
//!
//! A list is cached at two levels: the ids on its pages, invalidated only by catalogue changes, and the full pages,
//! invalidated by every sale of a listed product. A sale therefore does not rerun the list's SQL.

use std::fmt;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::time::Duration;

use cache::{Backend, Cache, Limits, Tag};
use domain::{CategoryId, Money, ProductGroupId, ProductId};
use products_client::reviews::Rating;
use products_client::{
    AttributeFacets, Category, CategoryCover, Picture, Product, ProductFacets, ProductFilter, ProductGroup,
    RelatedQuery, SuggestionQuery,
};
use serde::{Deserialize, Serialize};
use service::{Error, Page, PageQuery};

use crate::catalogue::model::variants::Visibility;
use crate::catalogue::translations::TranslationCaches;
use crate::catalogue::view::ViewKey;

/// Cache tag for the set of products and all their data except stock.
pub const CATALOGUE: Tag = Tag::kind(1);
/// Cache tag for the stock of any product.
pub const STOCK: Tag = Tag::kind(2);
/// Cache tag for the categories.
pub const CATEGORIES: Tag = Tag::kind(3);
/// Cache tag for which products are in stock. Most sales do not change it.
pub const AVAILABILITY: Tag = Tag::kind(4);

/// Maximum age of an entry. Direct database edits that bypass the service become visible after this time.
const AGE: Duration = Duration::from_secs(5);
const PRODUCTS: u64 = 10_000;
/// Maximum number of cached lists. Each combination of filter, sort order and page counts as one.
const LISTS: u64 = 500;
const PICTURE_BYTES: u64 = 16 * 1024 * 1024;
/// Time to live of a cached image. Images are immutable, so they need no invalidation.
const PICTURE_AGE: Duration = Duration::from_secs(60);

/// Returns the cache tag of one product.
pub fn product_tag(id: &ProductId) -> Tag {
    Tag::one(id.0)
}

/// Returns the tags of one product's stock. A change to it also changes [`STOCK`], and perhaps [`AVAILABILITY`].
pub fn stock_tags(id: ProductId, group_id: ProductGroupId) -> [Tag; 2] {
    [product_tag(&id), Tag::one(group_id.0)]
}

/// All caches of the service and their shared backend.
pub struct Cached {
    /// The backend that tracks invalidations.
    pub backend: Backend,
    /// Products by id.
    pub products: Cache<ProductId, Product>,
    /// Categories by id.
    pub categories: Cache<CategoryId, Category>,
    /// Pages of the categories.
    pub category_pages: Cache<CategoryPage, Page<Category>>,
    /// Category ids by slug.
    pub category_slugs: Cache<String, CategoryId>,
    /// The largest categories, by the key of the price lists.
    pub largest_categories: Cache<String, Vec<Category>>,
    /// Covers of several categories.
    pub covers: Cache<FacetsKey, Vec<CategoryCover>>,
    /// Images by file name and size, weighted by their bytes.
    pub pictures: moka::future::Cache<(String, Option<u32>), Picture>,
    /// Facets of product lists.
    pub facets: Cache<FacetsKey, Vec<ProductFacets>>,
    /// Facets for brands, tags and options.
    pub attributes: Cache<FacetsKey, AttributeFacets>,
    /// Groups with the figures of their variants.
    pub groups: Cache<GroupsKey, Vec<ProductGroup>>,
    /// Ratings of groups.
    pub ratings: Cache<ProductGroupId, Ratings>,
    /// Group ids by slug.
    pub slugs: Cache<String, ProductGroupId>,
    /// The lowest and highest price of groups under price lists.
    pub price_ranges: Cache<RangeKey, (Money, Money)>,
    /// Translations of products, categories and options.
    pub translations: TranslationCaches,
    listings: Cache<ListKey, Listing>,
    lists: Cache<PageKey, Vec<Page<Product>>>,
}

impl Cached {
    /// Creates empty caches.
    pub fn new(backend: Backend) -> Cached {
        let limits = |values| Limits { values, age: AGE };
        Cached {
            products: Cache::new("product", &backend, limits(PRODUCTS)),
            categories: Cache::new("category", &backend, limits(LISTS)),
            category_pages: Cache::new("categories", &backend, limits(LISTS)),
            category_slugs: Cache::new("category_slug", &backend, limits(LISTS)),
            largest_categories: Cache::new("largest_categories", &backend, limits(LISTS)),
            covers: Cache::new("covers", &backend, limits(LISTS)),
            pictures: moka::future::Cache::builder()
                .max_capacity(PICTURE_BYTES)
                .time_to_live(PICTURE_AGE)
                .weigher(|_, picture: &Picture| picture.bytes.len().try_into().unwrap_or(u32::MAX))
                .build(),
            facets: Cache::new("facets", &backend, limits(LISTS)),
            attributes: Cache::new("attributes", &backend, limits(LISTS)),
            groups: Cache::new("groups", &backend, limits(LISTS)),
            ratings: Cache::new("rating", &backend, limits(PRODUCTS)),
            slugs: Cache::new("slug", &backend, limits(PRODUCTS)),
            price_ranges: Cache::new("price_range", &backend, limits(PRODUCTS)),
            translations: TranslationCaches::new(&backend),
            listings: Cache::new("listing", &backend, limits(LISTS)),
            lists: Cache::new("list", &backend, limits(LISTS)),
            backend,
        }
    }

    /// Returns the pages of a list. On a miss, `list` runs the list's query and `find` loads uncached products by id.
    pub async fn list<L, F>(
        &self,
        key: ListKey,
        list: impl FnOnce() -> L + Send,
        find: impl FnOnce(Vec<ProductId>) -> F + Send,
    ) -> Result<Vec<Page<Product>>, Error>
    where
        L: Future<Output = Result<Vec<Page<Product>>, Error>> + Send,
        F: Future<Output = Result<Vec<(ProductId, Product)>, Error>> + Send,
    {
        if !self.backend.is_trusted() {
            return Box::pin(list()).await;
        }
        let mut tags = key.tags();
        let listing = || async { list().await.map(Listing::of) };
        let listing = self.listings.get_or_load(key.clone(), &tags, listing).await?;
        let ids = || listing.0.iter().flat_map(|page| &page.items);
        tags.extend(ids().map(product_tag));
        let compose = || async {
            let ids: Vec<ProductId> = ids().copied().collect();
            let products = self.products.get_many(&ids, product_tag, find).await?;
            // Skip a product that was deleted meanwhile. Its list is already invalidated and will not be served again.
            let page = |page: &Page<ProductId>| Page {
                items: page
                    .items
                    .iter()
                    .filter_map(|id| products.get(id))
                    .map(|product| Product::clone(product))
                    .collect(),
                next_cursor: page.next_cursor.clone(),
                cursors: page.cursors.clone(),
            };
            Ok::<_, Error>(listing.0.iter().map(page).collect())
        };
        let pages = self.lists.get_or_load(PageKey(key, listing.digest()), &tags, compose).await?;
        Ok(Vec::clone(&pages))
    }
}

/// Cache key of a product list.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize)]
pub enum ListKey {
    /// One page of the products that pass a filter.
    Filter(Box<ProductFilter>, PageQuery, ViewKey),
    /// One page for each of several categories.
    Categories(Vec<CategoryId>, PageQuery, ViewKey),
    /// Search suggestions.
    Suggestions(SuggestionQuery, ViewKey),
    /// Candidates for the related products of several products.
    Neighbours(RelatedQuery),
    /// The variants of a group, drafts included.
    Variants(ProductGroupId),
}

impl ListKey {
    fn tags(&self) -> Vec<Tag> {
        match self {
            ListKey::Filter(filter, ..) => filter_tags(filter),
            ListKey::Categories(..) | ListKey::Suggestions(..) | ListKey::Neighbours(_) | ListKey::Variants(_) => {
                vec![CATALOGUE]
            }
        }
    }
}

/// The kinds of change that can alter which products pass a filter.
pub fn filter_tags(filter: &ProductFilter) -> Vec<Tag> {
    [CATALOGUE]
        .into_iter()
        .chain(filter.in_stock.map(|_| AVAILABILITY))
        .chain(filter.max_stock.map(|_| STOCK))
        .collect()
}

/// A batch of groups, as one kind of caller sees them.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize)]
pub struct GroupsKey(pub Vec<ProductGroupId>, pub Visibility);

impl GroupsKey {
    /// The figures of a group include its stock: see [`stock_tags`].
    pub fn tags(&self) -> Vec<Tag> {
        self.0.iter().map(|id| Tag::one(id.0)).chain([CATALOGUE]).collect()
    }
}

impl fmt::Display for GroupsKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&serde_json::to_string(self).map_err(|_| fmt::Error)?)
    }
}

impl fmt::Display for ListKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&serde_json::to_string(self).map_err(|_| fmt::Error)?)
    }
}

/// A list's key and the digest of its ids, so that pages built before a change are not served after it.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
struct PageKey(ListKey, u64);

impl fmt::Display for PageKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {:x}", self.0, self.1)
    }
}

/// A group as one kind of caller sees it, and the key of the price lists.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct RangeKey(pub ProductGroupId, pub Visibility, pub String);

impl fmt::Display for RangeKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {:?} {}", self.0, self.1, self.2)
    }
}

/// A group's rating in each of the shop's modes.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Ratings {
    /// In test mode.
    pub with_tests: Rating,
    /// In live mode.
    pub without_tests: Rating,
}

/// Cache key of facets.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize)]
pub enum FacetsKey {
    /// Facets of the products that match a filter.
    Filter(Box<ProductFilter>, ViewKey),
    /// Facets of each of several categories.
    Categories(Vec<CategoryId>, ViewKey),
}

impl FacetsKey {
    /// The tags that invalidate facets, one of which counts the products in stock.
    pub fn tags(&self) -> &'static [Tag] {
        match self {
            FacetsKey::Filter(filter, _) if filter.max_stock.is_some() => &[CATALOGUE, STOCK],
            FacetsKey::Filter(..) | FacetsKey::Categories(..) => &[CATALOGUE, AVAILABILITY],
        }
    }
}

impl fmt::Display for FacetsKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&serde_json::to_string(self).map_err(|_| fmt::Error)?)
    }
}

/// Cache key of a page of categories.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct CategoryPage(pub PageQuery, pub Visibility);

impl fmt::Display for CategoryPage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&serde_json::to_string(&(&self.0, self.1)).map_err(|_| fmt::Error)?)
    }
}

/// The product ids on a list's pages.
#[derive(Debug, Serialize, Deserialize)]
struct Listing(Vec<Page<ProductId>>);

impl Listing {
    fn of(pages: Vec<Page<Product>>) -> Listing {
        Listing(pages.into_iter().map(|page| page.map(|product| product.id)).collect())
    }

    /// Hashes the listing. All processes of one release compute the same value.
    fn digest(&self) -> u64 {
        let mut hasher = DefaultHasher::new();
        for page in &self.0 {
            (&page.items, &page.next_cursor, &page.cursors).hash(&mut hasher);
        }
        hasher.finish()
    }
}

#[cfg(test)]
mod tests {
    use std::time::Instant;

    use super::*;

    #[tokio::test]
    async fn a_page_cached_before_a_change_is_not_used_after_it() {
        let cached = Cached::new(Backend::in_process());
        cached.backend.trust_for(Instant::now(), Duration::from_secs(60));
        let key = || ListKey::Variants(ProductGroupId(uuid::Uuid::nil()));
        let page =
            |next: Option<&str>| Page { items: Vec::new(), next_cursor: next.map(str::to_owned), cursors: Vec::new() };
        let find = async |_| Ok(Vec::new());
        let overtaken = async || {
            drop(cached.backend.changing(vec![CATALOGUE]).await);
            Ok(vec![page(None)])
        };
        let seen = cached.list(key(), overtaken, find).await.unwrap();
        assert_eq!(seen[0].next_cursor, None);
        let seen = cached.list(key(), async || Ok(vec![page(Some("more"))]), find).await.unwrap();
        assert_eq!(seen[0].next_cursor.as_deref(), Some("more"));
    }
}
