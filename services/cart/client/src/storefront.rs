//! The storefront's menus, and the sections of its pages.

use domain::rules::{filled, line, lines};
use domain::{CategoryId, ProductGroupId, ProductId};
use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error};
use shop_settings::rules;

use crate::CartClient;

/// Maximum number of links in a menu, on both levels together.
pub const MAX_MENU_LINKS: usize = 100;
/// Maximum number of links in the sections of a page.
const MAX_SECTION_LINKS: usize = 100;
/// The `page` that stands for all product pages. No slug contains an @.
pub const PRODUCT_PAGES: &str = "@product";
/// The `page` that stands for all category pages.
pub const CATEGORY_PAGES: &str = "@category";

/// Returns the path that names a page's sections in the audit log and among the translations.
pub fn layout_path(page: Option<&str>) -> String {
    match page {
        None => "/".to_owned(),
        Some(PRODUCT_PAGES) => "/products/*".to_owned(),
        Some(CATEGORY_PAGES) => "/collections/*".to_owned(),
        Some(slug) => format!("/pages/{slug}"),
    }
}

/// A link. With a category, product or page as its target, the gateway shows that target's current URL.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "SiteLinkInput")]
pub struct Link {
    /// The link's text, up to 100 characters. In GraphQL, a text that is the target's name follows a rename.
    #[garde(length(chars, max = 100), custom(filled), custom(line))]
    #[schema(min_length = 1)]
    #[graphql(with = trimmed)]
    pub title: String,
    /// A path, or an http, https or mailto URL. In GraphQL, the path of a category, product or page follows that
    /// target.
    #[garde(length(chars, min = 1, max = 2048), custom(rules::link))]
    #[graphql(with = trimmed)]
    pub url: String,
    /// The target, if it is a category.
    #[garde(skip)]
    #[graphql(skip)]
    pub category_id: Option<CategoryId>,
    /// The target, if it is a product.
    #[garde(skip)]
    #[graphql(skip)]
    pub group_id: Option<ProductGroupId>,
    /// The target's slug, if it is a content page.
    #[garde(inner(length(chars, max = 60), custom(line)))]
    #[graphql(skip)]
    pub page: Option<String>,
    /// Whether the target's current name replaces `title`.
    #[serde(default)]
    #[garde(skip)]
    #[graphql(skip)]
    pub follows_name: bool,
}

/// The place of a menu.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, domain::Named)]
#[serde(rename_all = "snake_case")]
pub enum MenuHandle {
    /// The header.
    Main,
    /// The footer.
    Footer,
}

impl std::fmt::Display for MenuHandle {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.as_str())
    }
}

/// An entry on a menu's first level.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "MenuItemInput")]
pub struct MenuItem {
    /// Its link.
    #[garde(dive)]
    #[graphql(flatten)]
    pub link: Link,
    /// The second level, up to 30 links.
    #[serde(default)]
    #[garde(length(max = 30), dive)]
    pub items: Vec<Link>,
}

/// A menu as it was saved.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Menu {
    /// Number of saves so far.
    pub revision: i32,
    /// The first level.
    pub items: Vec<MenuItem>,
}

/// Request to replace a menu.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct SaveMenu {
    /// Up to 30 items, with at most 100 links on both levels. Without items, the menu shows the largest categories.
    #[garde(length(max = 30), dive, custom(has_few_links))]
    pub items: Vec<MenuItem>,
    /// The revision that this one replaces. If it is outdated, the request fails with `content_changed`.
    #[garde(range(min = 0))]
    #[schema(maximum = 2_147_483_647)]
    pub expected_revision: Option<i32>,
}

fn has_few_links(items: &[MenuItem], (): &()) -> garde::Result {
    if items.iter().map(|item| 1 + item.items.len()).sum::<usize>() > MAX_MENU_LINKS {
        return Err(garde::Error::new(format!("a menu has at most {MAX_MENU_LINKS} links")));
    }
    Ok(())
}

/// The kind of a section.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum SectionKind {
    /// A large headline with an image or products.
    #[default]
    Hero,
    /// An image beside text.
    ImageWithText,
    /// Chosen products, those of a category, or the newest.
    ProductRow,
    /// Chosen categories, or the largest.
    CategoryTiles,
    /// Markdown with images.
    RichText,
    /// Questions and answers.
    Faq,
    /// A form that emails staff.
    ContactForm,
    /// The newsletter sign-up.
    Newsletter,
    /// A grid of images.
    Gallery,
    /// A row of logos.
    Logos,
    /// The latest reviews with 4 or 5 stars and a text.
    Reviews,
    /// The latest blog posts.
    LatestPosts,
    /// The place of the product, or of the category's products. The pages @product and @category have exactly one.
    PageContent,
}

/// The point of an image that stays visible when the image is cropped.
#[derive(
    Debug,
    Clone,
    Copy,
    PartialEq,
    Eq,
    Serialize,
    Deserialize,
    ToSchema,
    Validate,
    graphql::SimpleObject,
    Bounds,
    InputObject,
)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "FocalPointInput")]
pub struct FocalPoint {
    /// The distance from the left edge, 0 to 100 percent of the width.
    #[garde(range(min = 0, max = 100))]
    pub x: i32,
    /// The distance from the top edge, 0 to 100 percent of the height.
    #[garde(range(min = 0, max = 100))]
    pub y: i32,
}

/// An image of a gallery, or a logo.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct SectionImage {
    /// URL of the image: `/pictures/…` or `https://…`.
    #[garde(length(chars, min = 1, max = 2048), custom(rules::image_url))]
    pub url: String,
    /// The alt text, or the name that a logo stands for.
    #[garde(length(chars, max = 512), custom(filled), custom(line))]
    #[schema(min_length = 1)]
    pub alt: String,
    /// The text below the image.
    #[garde(inner(length(chars, max = 200), custom(line)))]
    pub caption: Option<String>,
    /// Where the image leads. The link's title is not shown.
    #[garde(dive)]
    pub link: Option<Link>,
}

/// An entry of an FAQ.
#[derive(
    Debug,
    Clone,
    Default,
    PartialEq,
    Eq,
    Serialize,
    Deserialize,
    ToSchema,
    Validate,
    graphql::SimpleObject,
    Bounds,
    InputObject,
)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "QuestionInput")]
pub struct Question {
    /// The question: up to 200 characters of plain text.
    #[garde(length(chars, max = 200), custom(filled), custom(line))]
    #[schema(min_length = 1)]
    pub question: String,
    /// The answer: up to 2,000 characters of plain text with line breaks.
    #[garde(custom(filled), custom(lines(2000)))]
    #[schema(min_length = 1)]
    pub answer: String,
}

/// A part of a page. A field that its kind does not use is refused.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "SectionInput")]
pub struct Section {
    /// The section's kind.
    #[garde(skip)]
    pub kind: SectionKind,
    /// Whether publishing leaves the section out.
    #[serde(default)]
    #[garde(skip)]
    pub hidden: bool,
    /// The heading, up to 120 characters.
    #[garde(inner(length(chars, max = 120), custom(line)))]
    pub heading: Option<String>,
    /// Up to 2,000 characters of plain text. For RICH_TEXT, up to 20,000 of Markdown with images.
    #[garde(inner(custom(lines(20_000))))]
    pub text: Option<String>,
    /// The image of a HERO or IMAGE_WITH_TEXT: that of an upload, or starting with https://.
    #[garde(inner(length(chars, max = 2048), custom(rules::image_url)))]
    pub image_url: Option<String>,
    /// The image's alt text, up to 512 characters.
    #[garde(inner(length(chars, max = 512), custom(line)))]
    pub image_alt: Option<String>,
    /// Whether the text and the images of a HERO, IMAGE_WITH_TEXT or PRODUCT_ROW change sides.
    #[serde(default)]
    #[garde(skip)]
    pub mirrored: bool,
    /// The button of a HERO, IMAGE_WITH_TEXT or PRODUCT_ROW.
    #[garde(dive)]
    pub link: Option<Link>,
    /// The maximum number of items in a PRODUCT_ROW, CATEGORY_TILES, REVIEWS or LATEST_POSTS, 1 to 12.
    #[garde(range(min = 1, max = 12))]
    pub limit: Option<i32>,
    /// Up to 12 categories for CATEGORY_TILES, or one for a PRODUCT_ROW without `product_ids`.
    #[serde(default)]
    #[garde(length(max = 12))]
    pub category_ids: Vec<CategoryId>,
    /// Up to 12 variants for a PRODUCT_ROW or HERO.
    #[serde(default)]
    #[garde(length(max = 12))]
    pub product_ids: Vec<ProductId>,
    /// Up to 30 entries of an FAQ.
    #[serde(default)]
    #[garde(length(max = 30), dive)]
    pub questions: Vec<Question>,
    /// The focal point of the image of a HERO or IMAGE_WITH_TEXT; its centre by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(dive)]
    pub focal_point: Option<FocalPoint>,
    /// Up to 12 images for a GALLERY or LOGOS.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[garde(length(max = 12), dive)]
    pub images: Vec<SectionImage>,
}

impl Section {
    /// Returns the button and the images' links.
    pub fn links(&self) -> impl Iterator<Item = &Link> {
        self.link.iter().chain(self.images.iter().filter_map(|image| image.link.as_ref()))
    }
}

fn have_few_links(sections: &[Section], (): &()) -> garde::Result {
    if sections.iter().flat_map(Section::links).count() > MAX_SECTION_LINKS {
        return Err(garde::Error::new(format!("the sections of a page have at most {MAX_SECTION_LINKS} links")));
    }
    Ok(())
}

/// A section with its rich text rendered.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct RenderedSection {
    /// The section.
    pub section: Section,
    /// Sanitised HTML.
    pub html: Option<String>,
}

/// Selects a page's sections.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams, Validate)]
#[into_params(parameter_in = Query)]
pub struct LayoutQuery {
    /// A content page's slug, @product or @category. The home page by default.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(chars, min = 1, max = 60), custom(line)))]
    #[param(min_length = 1, max_length = 60)]
    pub page: Option<String>,
}

/// The draft of a page's sections.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Layout {
    /// Number of saves so far.
    pub revision: i32,
    /// Whether the draft differs from the published sections.
    pub has_unpublished_changes: bool,
    /// The sections, with the hidden ones.
    pub sections: Vec<RenderedSection>,
}

/// Sections, ready to be shown.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SectionList {
    /// The sections; absent if the page has never published any.
    pub sections: Option<Vec<RenderedSection>>,
}

/// Request to replace the draft of a page's sections.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct SaveSections {
    /// A content page's slug, @product or @category. The home page by default.
    #[garde(inner(length(chars, min = 1, max = 60), custom(line)))]
    pub page: Option<String>,
    /// All sections, in order: up to 25, with at most 100 links together.
    #[garde(length(max = 25), dive, custom(have_few_links))]
    pub sections: Vec<Section>,
    /// Whether to show them to shoppers. By default, only the draft changes.
    #[serde(default)]
    #[garde(skip)]
    pub publish: bool,
    /// The revision that this one replaces. If it is outdated, the request fails with `content_changed`.
    #[garde(range(min = 0))]
    #[schema(maximum = 2_147_483_647)]
    pub expected_revision: Option<i32>,
}

/// Request to render sections without saving them.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct PreviewSections {
    /// The sections.
    #[garde(length(max = 25), dive)]
    pub sections: Vec<Section>,
}

/// Reads and edits menus and sections. The gateway resolves their links, products and categories.
#[service::api(client = CartClient, tag = "storefront")]
pub trait StorefrontApi: Send + Sync {
    /// Reads a menu.
    #[get("/menus/{handle}", public)]
    async fn get_menu(
        &self,
        caller: &Caller,
        #[param(String, pattern = "^(main|footer)$")] handle: MenuHandle,
    ) -> Result<Menu, Error>;

    /// Replaces a menu ({access}).
    #[put("/menus/{handle}", staff(SettingsWrite), errors(409 = "`content_changed`"))]
    async fn save_menu(
        &self,
        caller: &Caller,
        #[param(String, pattern = "^(main|footer)$")] handle: MenuHandle,
        input: SaveMenu,
    ) -> Result<Menu, Error>;

    /// Reads the sections that shoppers see on a page.
    #[get("/sections", public)]
    async fn list_sections(&self, caller: &Caller, query: &LayoutQuery) -> Result<SectionList, Error>;

    /// Reads the draft of a page's sections ({access}).
    #[get("/layout", staff(SettingsRead))]
    async fn get_layout(&self, caller: &Caller, query: &LayoutQuery) -> Result<Layout, Error>;

    /// Replaces the draft of a page's sections, and optionally publishes it ({access}).
    #[put("/layout", staff(SettingsWrite), errors(404 = "`page_not_found`", 409 = "`content_changed`"))]
    async fn save_sections(&self, caller: &Caller, input: SaveSections) -> Result<Layout, Error>;

    /// Renders sections as saving them would ({access}). Changes nothing.
    #[post("/section-previews", staff(SettingsRead), ignores_key, idempotent)]
    async fn preview_sections(&self, caller: &Caller, input: PreviewSections) -> Result<SectionList, Error>;
}

/// An image of a GALLERY or of LOGOS.
#[derive(InputObject)]
struct SectionImageInput {
    /// The image's URL: that of an upload, or starting with https://.
    url: String,
    /// The alt text, or the name that a logo stands for, up to 512 characters.
    alt: String,
    /// The text below the image, up to 200 characters.
    caption: Option<String>,
    /// A path, or an http, https or mailto URL. In GraphQL, the path of a category, product or page follows that
    /// target.
    link_url: Option<String>,
}

graphql::input_as!(SectionImage => SectionImageInput, |SectionImageInput { url, alt, caption, link_url }| {
    let link = link_url.map(|url| Link { title: trimmed(title(alt.trim())), url: trimmed(url), ..Link::default() });
    Ok(SectionImage { url, alt, caption, link })
});

/// Cuts a name to the length that a link's title may have.
pub fn title(name: &str) -> String {
    name.chars().take(100).collect()
}

fn trimmed(text: String) -> String {
    text.trim().to_owned()
}
