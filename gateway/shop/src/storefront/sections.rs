//! Sections of the storefront's pages.

use cart_client::posts::{Post, PostFilter, PostsApi};
use cart_client::storefront::{self, FocalPoint, LayoutQuery, Question, RenderedSection, SectionKind, StorefrontApi};
use gateway_core::clients::Clients;
use gateway_core::errors::fault;
use graphql::{ComplexObject, Context, ID, Object, Result, SimpleObject};
use products_client::reviews::{ReviewFilter, ReviewsApi};
use products_client::{GroupsApi, ProductFilter, ProductsApi};
use service::{Caller, Error, Found, PageQuery};

use crate::catalogue::reviews::Review;
use crate::catalogue::types::{Category, Product};
use crate::scope::Scope;
use crate::storefront::default_sections;
use crate::storefront::links::{SiteLink, Targets};
use crate::storefront::menus::largest_categories;

/// Maximum number of items in a section.
const MAX_ITEMS: u16 = 12;
/// Number of latest reviews among which a section selects.
const REVIEWS_SEARCHED: u16 = 100;

/// An image of a GALLERY or of LOGOS.
#[derive(SimpleObject)]
pub struct SectionImage {
    /// The image's URL.
    url: String,
    /// The alt text, or the name that a logo stands for.
    alt: String,
    /// The text below the image.
    caption: Option<String>,
    /// Where the image leads; also null if its target is gone.
    link_url: Option<String>,
}

/// A part of a page. Fields that its kind does not use are null or empty. Skip kinds that you do not know.
#[derive(SimpleObject)]
#[graphql(complex)]
pub struct Section {
    /// The section's kind.
    kind: SectionKind,
    /// Whether publishing leaves the section out.
    hidden: bool,
    /// The heading; null if the storefront chooses one.
    heading: Option<String>,
    /// Plain text with line breaks. For RICH_TEXT the Markdown, which `sections` leaves out.
    text: Option<String>,
    /// The content of RICH_TEXT, as sanitised HTML.
    html: Option<String>,
    /// The image's URL.
    image_url: Option<String>,
    /// The image's alt text.
    image_alt: Option<String>,
    /// Whether the text and the images change sides.
    mirrored: bool,
    /// The button; also null if its target is gone.
    link: Option<SiteLink>,
    /// The maximum number of items; null for all chosen ones, or else 4 products, 6 categories, or 3 reviews or posts.
    limit: Option<i32>,
    /// The ids of the chosen categories.
    category_ids: Vec<ID>,
    /// The ids of the chosen variants.
    product_ids: Vec<ID>,
    /// The entries of an FAQ.
    questions: Vec<Question>,
    /// The point of the image that a crop must keep; null for its centre.
    focal_point: Option<FocalPoint>,
    /// The images of a GALLERY or of LOGOS.
    images: Vec<SectionImage>,
    /// The slug of the product whose page this is.
    #[graphql(skip)]
    own_product: Option<String>,
}

#[ComplexObject]
impl Section {
    /// The products of a PRODUCT_ROW, or up to 3 for a HERO without an image.
    #[graphql(complexity = "100 + 8 * child_complexity")]
    async fn products(&self, ctx: &Context<'_>) -> Result<Vec<Product>> {
        let count = match self.kind {
            SectionKind::ProductRow => self.count(&self.product_ids, 4),
            SectionKind::Hero if self.image_url.is_none() => 3,
            _ => return Ok(Vec::new()),
        };
        let scope = Scope::of(ctx);
        let mut products = self.candidates(scope).await.map_err(fault)?;
        if let Some(slug) = &self.own_product {
            let own = scope.clients.products.group_by_slug(&scope.visitor(), slug).await.found().map_err(fault)?;
            products.retain(|product| own.as_ref().is_none_or(|own| own.id != product.group_id));
        }
        products.retain(|product| self.kind != SectionKind::Hero || product.image_url.is_some());
        Ok(products.into_iter().take(count).map(Product::from).collect())
    }

    /// The categories of CATEGORY_TILES, or the category of a PRODUCT_ROW.
    #[graphql(complexity = "100 + 6 * child_complexity")]
    async fn categories(&self, ctx: &Context<'_>) -> Result<Vec<Category>> {
        let (scope, ids) = (Scope::of(ctx), parsed(&self.category_ids));
        let mut found = Vec::new();
        if !ids.is_empty() {
            found = scope.clients.products.categories_by_ids(&scope.visitor(), &ids).await.map_err(fault)?;
            found.sort_by_key(|category| ids.iter().position(|id| *id == category.id));
        }
        if found.is_empty() && self.takes_others(&self.category_ids) && self.kind == SectionKind::CategoryTiles {
            found = largest_categories(&scope.clients, &scope.visitor()).await.map_err(fault)?;
        }
        Ok(found.into_iter().take(self.count(&self.category_ids, 6)).map(Category::from).collect())
    }

    /// For REVIEWS, those with 4 or 5 stars and a text among the 100 latest published ones. Say that it is a selection.
    #[graphql(complexity = "100 + 6 * child_complexity")]
    async fn reviews(&self, ctx: &Context<'_>) -> Result<Vec<Review>> {
        if self.kind != SectionKind::Reviews {
            return Ok(Vec::new());
        }
        let (scope, filter, page) = (Scope::of(ctx), ReviewFilter::default(), PageQuery::first(REVIEWS_SEARCHED));
        let latest = scope.clients.products.reviews(&scope.visitor(), &filter, &page).await.map_err(fault)?;
        let good = latest.items.into_iter().filter(|review| review.rating >= 4 && !review.text.is_empty());
        Ok(good.take(self.count(&[], 3)).map(Review).collect())
    }

    /// For LATEST_POSTS, the latest published posts of all blogs. Their `html` and `markdown` are empty.
    #[graphql(complexity = "100 + 6 * child_complexity")]
    async fn posts(&self, ctx: &Context<'_>) -> Result<Vec<Post>> {
        if self.kind != SectionKind::LatestPosts {
            return Ok(Vec::new());
        }
        let (scope, filter, page) = (Scope::of(ctx), PostFilter::default(), PageQuery::first(MAX_ITEMS));
        let latest = scope.clients.cart.list_posts(&scope.visitor(), &filter, &page).await.map_err(fault)?;
        Ok(latest.items.into_iter().take(self.count(&[], 3)).collect())
    }
}

impl Section {
    /// Converts sections, with the links whose targets `caller` can see.
    pub async fn resolve(
        clients: &Clients,
        caller: &Caller,
        sections: Vec<RenderedSection>,
        own_product: Option<String>,
    ) -> Result<Vec<Section>, Error> {
        let links: Vec<_> = sections.iter().flat_map(|rendered| rendered.section.links()).collect();
        let targets = Targets::of(clients, caller, &links).await?;
        let image = |storefront::SectionImage { url, alt, caption, link }| {
            let link_url = link.and_then(|link| targets.resolve(&link)).map(|link| link.url);
            SectionImage { url, alt, caption, link_url }
        };
        let convert = |RenderedSection { section, html }| Section {
            kind: section.kind,
            hidden: section.hidden,
            heading: section.heading,
            text: section.text,
            html,
            image_url: section.image_url,
            image_alt: section.image_alt,
            mirrored: section.mirrored,
            link: section.link.and_then(|link| targets.resolve(&link)),
            limit: section.limit,
            category_ids: section.category_ids.iter().map(ID::from).collect(),
            product_ids: section.product_ids.iter().map(ID::from).collect(),
            questions: section.questions,
            focal_point: section.focal_point,
            images: section.images.into_iter().map(image).collect(),
            own_product: own_product.clone(),
        };
        Ok(sections.into_iter().map(convert).collect())
    }

    /// Whether other items may replace chosen ones that are gone. The merchant's own words might not suit them.
    fn takes_others(&self, chosen: &[ID]) -> bool {
        chosen.is_empty() || (self.heading.is_none() && self.text.is_none())
    }

    fn count(&self, chosen: &[ID], default: usize) -> usize {
        self.limit.and_then(|limit| limit.try_into().ok()).unwrap_or(chosen.len().max(default))
    }

    /// Returns the chosen products that are published and listed; or else the first of the list, in stock if any is.
    async fn candidates(&self, scope: &Scope) -> Result<Vec<products_client::Product>, Error> {
        let (products, caller, ids) = (&scope.clients.products, scope.visitor(), parsed(&self.product_ids));
        let mut found = Vec::new();
        if !ids.is_empty() {
            found = products.products_by_ids(&caller, &ids).await?;
            found.retain(|product| !product.unlisted);
            found.sort_by_key(|product| ids.iter().position(|id| *id == product.id));
        }
        for in_stock in [Some(true), None] {
            if found.is_empty() && self.takes_others(&self.product_ids) {
                let category = parsed(&self.category_ids).pop();
                let filter = ProductFilter { category, in_stock, grouped: Some(true), ..ProductFilter::default() };
                // One more, because the page's own product may be among them.
                found = products.products(&caller, &filter, &PageQuery::first(MAX_ITEMS + 1)).await?.items;
            }
        }
        Ok(found)
    }
}

fn parsed<T: std::str::FromStr>(ids: &[ID]) -> Vec<T> {
    ids.iter().flat_map(|id| id.parse()).collect()
}

/// The query for a page's sections.
#[derive(Default)]
pub struct SectionQueries;

#[Object]
impl SectionQueries {
    /// The sections that shoppers see on a page. On a content page, they follow its own text. On product and category
    /// pages, they surround PAGE_CONTENT.
    #[graphql(complexity = "1000 + 5 * child_complexity")]
    async fn sections(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "A content page's slug, @product or @category. The home page by default.")] page: Option<
            String,
        >,
        #[graphql(desc = "The slug of the product whose page this is. The sections leave it out.")] product: Option<
            String,
        >,
    ) -> Result<Vec<Section>> {
        let (scope, query) = (Scope::of(ctx), LayoutQuery { page });
        let read = async {
            let published = scope.clients.cart.list_sections(&scope.visitor(), &query).await.found()?;
            let sections = match published.and_then(|list| list.sections) {
                Some(sections) => sections,
                None => default_sections::of(scope, &query).await?,
            };
            Section::resolve(&scope.clients, &scope.visitor(), sections, product).await
        };
        read.await.map_err(fault)
    }
}
