//! GraphQL inputs of menus and sections.

use cart_client::storefront::{FocalPoint, Link, MenuItem, Question, Section, SectionImage, SectionKind};
use gateway_shop::storefront::links::title;
use graphql::{ID, InputObject};
use service::Error;

use crate::settings::inputs::ids;

/// A link of the storefront.
#[derive(InputObject)]
struct SiteLinkInput {
    /// The link's text, up to 100 characters. If it is the target's name, it follows a rename.
    title: String,
    /// A path, or an http, https or mailto URL. The path of a category, product or page follows that target.
    url: String,
}

impl From<SiteLinkInput> for Link {
    fn from(input: SiteLinkInput) -> Link {
        Link { title: input.title.trim().to_owned(), url: input.url.trim().to_owned(), ..Link::default() }
    }
}

/// An entry on a menu's first level.
#[derive(InputObject)]
pub struct MenuItemInput {
    #[graphql(flatten)]
    link: SiteLinkInput,
    /// The second level, up to 30 links.
    items: Option<Vec<SiteLinkInput>>,
}

impl From<MenuItemInput> for MenuItem {
    fn from(input: MenuItemInput) -> MenuItem {
        MenuItem { link: input.link.into(), items: input.items.into_iter().flatten().map(Link::from).collect() }
    }
}

/// An entry of an FAQ.
#[derive(InputObject)]
struct QuestionInput {
    /// The question, up to 200 characters.
    question: String,
    /// The answer, as up to 2,000 characters of plain text.
    answer: String,
}

/// The point of an image that stays visible when the image is cropped.
#[derive(InputObject)]
struct FocalPointInput {
    /// The distance from the left edge, 0 to 100 percent of the width.
    x: i32,
    /// The distance from the top edge, 0 to 100 percent of the height.
    y: i32,
}

/// An image of a GALLERY or of LOGOS.
#[derive(InputObject)]
struct SectionImageInput {
    /// The image's URL: from `uploadPicture`, or starting with https://.
    url: String,
    /// The alt text, or the name that a logo stands for, up to 512 characters.
    alt: String,
    /// The text below the image, up to 200 characters.
    caption: Option<String>,
    /// A path, or an http, https or mailto URL. The path of a category, product or page follows that target.
    link_url: Option<String>,
}

impl From<SectionImageInput> for SectionImage {
    fn from(SectionImageInput { url, alt, caption, link_url }: SectionImageInput) -> SectionImage {
        let link = link_url.map(|url| Link::from(SiteLinkInput { title: title(alt.trim()), url }));
        SectionImage { url, alt, caption, link }
    }
}

/// A part of a page. A field that its kind does not use is refused.
#[derive(InputObject)]
pub struct SectionInput {
    /// The section's kind.
    kind: SectionKind,
    /// Whether publishing leaves the section out.
    hidden: Option<bool>,
    /// The heading, up to 120 characters.
    heading: Option<String>,
    /// Up to 2,000 characters of plain text. For RICH_TEXT, up to 20,000 of Markdown with images.
    text: Option<String>,
    /// The image of a HERO or IMAGE_WITH_TEXT: from `uploadPicture`, or starting with https://.
    image_url: Option<String>,
    /// The image's alt text, up to 512 characters.
    image_alt: Option<String>,
    /// Whether the text and the images of a HERO, IMAGE_WITH_TEXT or PRODUCT_ROW change sides.
    mirrored: Option<bool>,
    /// The button of a HERO, IMAGE_WITH_TEXT or PRODUCT_ROW.
    link: Option<SiteLinkInput>,
    /// The maximum number of items in a PRODUCT_ROW, CATEGORY_TILES, REVIEWS or LATEST_POSTS, 1 to 12.
    limit: Option<i32>,
    /// Up to 12 categories for CATEGORY_TILES, or one for a PRODUCT_ROW without `productIds`.
    category_ids: Option<Vec<ID>>,
    /// Up to 12 variants for a PRODUCT_ROW or HERO.
    product_ids: Option<Vec<ID>>,
    /// Up to 30 entries of an FAQ.
    questions: Option<Vec<QuestionInput>>,
    /// The focal point of the image of a HERO or IMAGE_WITH_TEXT; its centre by default.
    focal_point: Option<FocalPointInput>,
    /// Up to 12 images for a GALLERY or LOGOS.
    images: Option<Vec<SectionImageInput>>,
}

/// Converts sections. The cart service checks the values.
pub fn sections(inputs: Vec<SectionInput>) -> Result<Vec<Section>, Error> {
    let question = |QuestionInput { question, answer }| Question { question, answer };
    let convert = |(index, input): (usize, SectionInput)| {
        Ok(Section {
            kind: input.kind,
            hidden: input.hidden.unwrap_or_default(),
            heading: input.heading,
            text: input.text,
            image_url: input.image_url,
            image_alt: input.image_alt,
            mirrored: input.mirrored.unwrap_or_default(),
            link: input.link.map(Link::from),
            limit: input.limit,
            category_ids: ids(&format!("sections[{index}].category_ids"), input.category_ids)?.unwrap_or_default(),
            product_ids: ids(&format!("sections[{index}].product_ids"), input.product_ids)?.unwrap_or_default(),
            questions: input.questions.into_iter().flatten().map(question).collect(),
            focal_point: input.focal_point.map(|FocalPointInput { x, y }| FocalPoint { x, y }),
            images: input.images.into_iter().flatten().map(SectionImage::from).collect(),
        })
    };
    inputs.into_iter().enumerate().map(convert).collect()
}
