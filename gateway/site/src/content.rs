//! Page content for clients without JavaScript: reads what a route shows, and describes it.

use cart_client::pages::PagesApi;
use domain::{Language, Money, ProductId};
use gateway_core::clients::Clients;
use gateway_core::offers::backorder_date;
use gateway_core::paths::{blog_path, category_path, page_path, post_path, product_path, variant_path};
use products_client::reviews::Rating;
use products_client::{Availability, Category, GroupsApi, Product, ProductFilter, ProductGroup, ProductsApi};
use serde::Serialize;
use serde_json::{Value, json};
use service::pagination::MAX_LIMIT;
use service::{Caller, Error, PageQuery};
use shop_settings::Shop;

use crate::address::Route;
use crate::blog;
use crate::catalogue::{add_tax, available_at, feed_id, gtin, listed, properties, property_of, shortened};
use crate::edition::Edition;

/// Number of products that a list links to, as on the app's first page. The sitemap has the rest.
const LISTED_PRODUCTS: u16 = 24;
/// Maximum number of variants that a product page describes.
const MAX_VARIANTS: usize = 100;
/// Maximum length of a description in JSON-LD, in characters.
const MAX_DESCRIPTION_CHARS: usize = 5_000;

/// The content of a page. All of it is plain text, except `html`.
#[derive(Debug, Default, Serialize)]
pub struct Content {
    /// The heading; `None` for the shop's name.
    pub title: Option<String>,
    /// The merchant's title for search engines, which is used without the shop's name.
    pub seo_title: Option<String>,
    /// The merchant's description for search engines.
    pub seo_description: Option<String>,
    /// The canonical path, without a language.
    pub path: Option<String>,
    /// The main text, with blank lines between paragraphs. Its start is the page's description.
    #[serde(skip)]
    pub text: String,
    /// Sanitised HTML that is shown in place of `text`.
    pub html: Option<String>,
    /// The absolute URL of the preview image.
    pub image: Option<String>,
    /// The page's image as it is stored. A path loads from whichever host served the page.
    pub image_src: Option<String>,
    /// That image's alt text.
    pub image_alt: Option<String>,
    /// A product's price: amount and currency code.
    pub price: Option<(String, &'static str)>,
    /// Links to categories, products, variants and pages.
    pub links: Vec<Link>,
    /// The URL of the blog's Atom feed.
    pub feed: Option<String>,
    /// Whether search engines should leave the page out.
    pub noindex: bool,
    /// The schema.org description.
    #[serde(skip)]
    pub json_ld: Option<Value>,
}

/// A link in a page's text.
#[derive(Debug, Serialize)]
pub struct Link {
    /// The target.
    pub path: String,
    name: String,
    note: Option<String>,
}

/// Describes the pages of one shop in one edition.
pub struct Describer<'a> {
    /// The shop's settings.
    pub shop: &'a Shop,
    /// The origin, language and market.
    pub edition: &'a Edition,
    /// The languages that have translations.
    pub translated: &'a [Language],
}

impl Describer<'_> {
    /// Reads the content of a route. Errors: 404 if it does not exist or is not published.
    pub async fn read(&self, clients: &Clients, route: &Route) -> Result<Content, Error> {
        let caller = self.edition.caller();
        match route {
            Route::Home => {
                // The home page needs only the settings, so it does without the links of a service that is down.
                let links = page_links(clients, &caller).await;
                let links = links.inspect_err(|error| tracing::debug!(%error, "home page served without its links"));
                Ok(Content { links: links.unwrap_or_default(), ..self.home() })
            }
            Route::Products => {
                let links = self.catalogue_links(clients, None).await?;
                Ok(Content { links, ..self.plain("CollectionPage", "/products", self.products_title(), "") })
            }
            Route::Categories => {
                let categories = clients.products.all_categories(&caller).await?;
                let links =
                    categories.into_iter().filter(|category| category.parent_id.is_none()).map(category_link).collect();
                Ok(Content {
                    links,
                    ..self.plain("CollectionPage", "/collections", self.language().text("Categories"), "")
                })
            }
            Route::Category(id) => self.category(clients, clients.products.category(&caller, *id).await?).await,
            Route::Collection(slug) => {
                self.category(clients, clients.products.category_by_slug(&caller, slug).await?).await
            }
            Route::Product(slug, chosen) => {
                let (group, named) = find_product(clients, &caller, slug).await?;
                let mut variants = clients.products.variants(&caller, group.id).await?;
                let taxed = add_tax(clients, &caller, variants.iter_mut().collect()).await;
                let mut content = self.product(&group, &variants, named.or(*chosen)).ok_or_else(missing)?;
                if let Err(error) = taxed {
                    tracing::debug!(%error, "product page served without its offers");
                    (content.price, content.json_ld) = (None, None);
                }
                Ok(content)
            }
            Route::Page(slug) => {
                let page = clients.cart.get_page(&caller, slug).await?;
                let content = self.plain("WebPage", &page_path(slug), &page.title, &page.text);
                Ok(Content { html: Some(page.html), ..content })
            }
            Route::Blog(name, slug) => self.blog(clients, name, slug.as_ref()).await,
            Route::Feed(_) | Route::Moved(_) | Route::Missing | Route::Unknown => Err(missing()),
            Route::Unlisted => Ok(Content::default()),
        }
    }

    /// Returns the title of the product list.
    pub fn products_title(&self) -> &'static str {
        self.language().text("Products")
    }

    /// Returns the content of a 404 page.
    pub fn not_found(&self) -> Content {
        let title = self.language().text("Page not found");
        Content { title: Some(title.to_owned()), ..Content::default() }
    }

    /// Returns the language of the texts.
    pub fn language(&self) -> Language {
        self.edition.language(self.shop)
    }

    fn money(&self, money: Money) -> String {
        format!("{} {}", money.amount().replace('.', self.language().decimal_separator()), money.currency().code())
    }

    fn shop_image(&self) -> Option<String> {
        self.shop.home.image_url.as_deref().or(self.shop.logo_url.as_deref()).map(|url| self.edition.origin.url(url))
    }

    fn home(&self) -> Content {
        let home = &self.shop.home;
        let content = self.plain("WebSite", "/", &self.shop.name, home.text.as_deref().unwrap_or_default());
        Content { title: home.headline.clone(), ..content }
    }

    /// Describes a page that is not a product. `kind` is its schema.org type.
    fn plain(&self, kind: &str, path: &str, title: &str, text: &str) -> Content {
        let url = self.edition.url(path);
        let json_ld = json!({"@type": kind, "name": title, "url": url, "description": description(text)});
        Content {
            title: Some(title.to_owned()),
            path: Some(path.to_owned()),
            text: text.to_owned(),
            image: self.shop_image(),
            json_ld: Some(with_context(json_ld)),
            ..Content::default()
        }
    }

    async fn blog(&self, clients: &Clients, name: &str, slug: Option<&String>) -> Result<Content, Error> {
        let mut posts = blog::posts(clients, self.edition, name, slug.cloned()).await?.into_iter();
        let feed = Some(self.edition.url(&blog_path(name)) + ".atom");
        let Some(post) = slug.and_then(|_| posts.next()) else {
            let links =
                posts.map(|it| Link { path: post_path(name, &it.slug), name: it.title, note: Some(it.summary) });
            let plain = self.plain("Blog", &blog_path(name), &blog::title(name), "");
            return Ok(Content { links: links.collect(), feed, ..plain });
        };
        let plain = self.plain("BlogPosting", &post_path(name, &post.slug), &post.title, &post.summary);
        let image = post.image_url.as_deref().map(|url| self.edition.origin.url(url)).or(plain.image);
        let json_ld = Some(with_context(json!({
            "@type": "BlogPosting", "headline": post.title, "description": post.summary, "image": image,
            "datePublished": post.published_at, "author": post.author.map(|name| json!({"@type": "Person", "name": name})),
        })));
        Ok(Content { html: Some(post.html), image, image_src: post.image_url, json_ld, feed, ..plain })
    }

    async fn category(&self, clients: &Clients, category: Category) -> Result<Content, Error> {
        let links = self.catalogue_links(clients, Some(&category)).await?;
        let text = category.description.as_deref().unwrap_or_default();
        let plain = self.plain("CollectionPage", &category_path(&category), &category.name, text);
        let image = category.image_url.as_deref().map(|url| self.edition.origin.url(url)).or(plain.image);
        Ok(Content { links, html: category.description_html, image, image_src: category.image_url, ..plain })
    }

    /// Returns links to the subcategories and first products of a category, or of the whole catalogue.
    async fn catalogue_links(&self, clients: &Clients, category: Option<&Category>) -> Result<Vec<Link>, Error> {
        let parent = category.map(|category| category.id);
        let filter = ProductFilter { category: parent, grouped: Some(true), ..ProductFilter::default() };
        let (caller, some, many) =
            (self.edition.caller(), PageQuery::first(LISTED_PRODUCTS), PageQuery::first(MAX_LIMIT));
        let (categories, products) =
            tokio::try_join!(clients.products.categories(&caller, &many), listed(clients, &caller, &filter, &some))?;
        let children = categories.items.into_iter().filter(|category| category.parent_id == parent);
        let children = children.map(category_link);
        let products = products.items.into_iter().map(|item| Link {
            path: product_path(&item.group),
            name: item.group.name.clone(),
            note: Some(self.money(item.variant.price)),
        });
        Ok(children.chain(products).collect())
    }

    /// Describes a product, with the price and image of the chosen variant. `None` if it has no variants.
    pub fn product(&self, group: &ProductGroup, variants: &[Product], chosen: Option<ProductId>) -> Option<Content> {
        let named = variants.iter().find(|variant| Some(variant.id) == chosen);
        let shown = named.or_else(|| variants.iter().find(|variant| variant.in_stock)).or(variants.first())?;
        let others = variants.iter().filter(|variant| variant.id != shown.id);
        let described: Vec<&Product> = std::iter::once(shown).chain(others).take(MAX_VARIANTS).collect();
        let image = shown.image_url.as_ref().or(group.images.first());
        Some(Content {
            title: Some(group.name.clone()),
            path: Some(product_path(group)),
            text: shown.description.clone().unwrap_or_default(),
            html: None,
            feed: None,
            seo_title: group.seo_title.clone(),
            seo_description: group.seo_description.clone(),
            image_alt: group.image_alts.iter().find(|alt| Some(&alt.url) == image).map(|alt| alt.alt.clone()),
            image: image.map(|url| self.edition.origin.url(url)),
            image_src: image.cloned(),
            noindex: shown.unlisted,
            price: Some((shown.price.amount(), shown.price.currency().code())),
            links: described.iter().map(|variant| self.variant_link(group, variant)).collect(),
            json_ld: Some(with_context(self.structured_product(group, shown, &described))),
        })
    }

    fn variant_link(&self, group: &ProductGroup, variant: &Product) -> Link {
        let availability = match variant.availability() {
            Availability::InStock => self.language().text("In stock"),
            Availability::Backorder => self.language().text("On backorder"),
            Availability::SoldOut => self.language().text("Out of stock"),
        };
        let date = backorder_date(variant, self.shop).map(|day| format!(" ({day})")).unwrap_or_default();
        let mut note = format!("{} · {availability}{date}", self.money(variant.price));
        if variant.rules.download {
            note = format!("{note} · {}", self.language().text("Digital download"));
        }
        if !variant.components.is_empty() {
            let contents: Vec<_> =
                variant.components.iter().map(|it| format!("{} × {}", it.quantity, it.name)).collect();
            let contents = self.language().fill("Contains: {contents}", &[("contents", &contents.join(", "))]);
            note = format!("{note} · {contents}");
        }
        Link { path: variant_path(group, variant), name: variant.name.clone(), note: Some(note) }
    }

    /// Returns a `ProductGroup` if the product has options, and otherwise a `Product`, as the app does.
    fn structured_product(&self, group: &ProductGroup, shown: &Product, variants: &[&Product]) -> Value {
        let mut product = if group.options.is_empty() {
            self.structured_variant(group, shown)
        } else {
            let properties = group.options.iter().filter_map(|option| property_of(&option.name));
            let varies_by: Vec<String> = properties.map(|name| format!("https://schema.org/{name}")).collect();
            let variants: Vec<Value> = variants.iter().map(|variant| self.structured_variant(group, variant)).collect();
            json!({"@type": "ProductGroup", "productGroupID": group.id, "variesBy": varies_by, "hasVariant": variants})
        };
        let images: Vec<String> = group.images.iter().map(|url| self.edition.origin.url(url)).collect();
        if !images.is_empty() {
            product["image"] = json!(images);
        }
        product["name"] = json!(group.name);
        product["url"] = json!(self.edition.url(&product_path(group)));
        product["description"] = json!(shown.description.as_deref().and_then(description));
        if let Some(Rating { average: Some(average), count }) = group.rating {
            product["aggregateRating"] =
                json!({"@type": "AggregateRating", "ratingValue": average, "ratingCount": count});
        }
        if let Some(name) = &shown.brand {
            product["brand"] = json!({"@type": "Brand", "name": name});
        }
        product
    }

    fn structured_variant(&self, group: &ProductGroup, variant: &Product) -> Value {
        let availability = match variant.availability() {
            Availability::InStock => "https://schema.org/InStock",
            Availability::Backorder => "https://schema.org/BackOrder",
            Availability::SoldOut => "https://schema.org/OutOfStock",
        };
        let image = variant.image_url.as_deref().map(|url| self.edition.origin.url(url));
        let mut product = json!({
            "@type": "Product",
            "name": variant.name,
            "sku": feed_id(variant),
            "gtin": gtin(variant),
            "image": image,
            "offers": without_nulls(json!({
                "@type": "Offer",
                "url": self.edition.offer_url(&variant_path(group, variant)),
                "price": variant.price.amount(),
                "priceCurrency": variant.price.currency().code(),
                "availability": availability,
                "availabilityStarts": available_at(variant, self.shop),
                "itemCondition": "https://schema.org/NewCondition",
            })),
        });
        for (property, value) in properties(variant) {
            product[property] = json!(value);
        }
        without_nulls(product)
    }
}

fn category_link(category: Category) -> Link {
    Link { path: category_path(&category), name: category.name, note: None }
}

async fn page_links(clients: &Clients, caller: &Caller) -> Result<Vec<Link>, Error> {
    let pages = clients.cart.list_pages(caller).await?;
    Ok(pages.items.into_iter().map(|page| Link { path: page_path(&page.slug), name: page.title, note: None }).collect())
}

/// Finds a product by the id of a variant, which is then returned too, or else by its slug.
pub async fn find_product(
    clients: &Clients,
    caller: &Caller,
    slug: &str,
) -> Result<(ProductGroup, Option<ProductId>), Error> {
    if let Ok(id) = slug.parse::<ProductId>() {
        match clients.products.product(caller, id).await {
            Ok(variant) => {
                let mut groups = clients.products.groups_by_ids(caller, &[variant.group_id]).await?;
                return Ok((groups.pop().ok_or_else(missing)?, Some(id)));
            }
            Err(error) if error.is_not_found() => {}
            Err(error) => return Err(error),
        }
    }
    Ok((clients.products.group_by_slug(caller, slug).await?, None))
}

fn missing() -> Error {
    crate::assets::path_not_found()
}

fn description(text: &str) -> Option<String> {
    Some(shortened(text, MAX_DESCRIPTION_CHARS)).filter(|text| !text.is_empty())
}

fn with_context(mut object: Value) -> Value {
    object["@context"] = json!("https://schema.org");
    without_nulls(object)
}

fn without_nulls(mut object: Value) -> Value {
    if let Some(fields) = object.as_object_mut() {
        fields.retain(|_, value| !value.is_null());
    }
    object
}
