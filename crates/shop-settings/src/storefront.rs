//! Settings of the storefront's theme and password page.

use std::fmt;

use domain::rules::{line, lines};
use garde::Validate;
use graphql::InputObject;
use graphql::input::null_clears;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};

use crate::shop::is_default;
use crate::{Palette, rules};

/// A pair of fonts for headings and text.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum FontPair {
    /// Sans-serif throughout.
    #[default]
    Modern,
    /// Serif headings.
    Classic,
    /// High-contrast headings.
    Elegant,
    /// Rounded letters.
    Friendly,
}

/// The corners of buttons, fields and images.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum CornerStyle {
    /// Not rounded.
    Square,
    /// Slightly rounded.
    #[default]
    Soft,
    /// Strongly rounded.
    Round,
}

/// The space between the parts of a page.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum ThemeSpacing {
    /// The standard space.
    #[default]
    Regular,
    /// Less space.
    Compact,
    /// More space.
    Airy,
}

/// The layout of the storefront's header.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum HeaderStyle {
    /// The logo at the start.
    #[default]
    Plain,
    /// The logo in the centre.
    Centered,
    /// A band in the accent colour.
    Filled,
    /// A menu that is split into cells across the page.
    Split,
    /// A band in the accent colour that includes the hero.
    Cover,
}

/// The look of buttons.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum ButtonStyle {
    /// Filled with the accent colour.
    #[default]
    Solid,
    /// A border in the accent colour.
    Outline,
    /// Filled, with round ends.
    Pill,
    /// Filled, with a heavy label.
    Bold,
}

/// The look of products in lists.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum CardStyle {
    /// An image with text below it.
    #[default]
    Plain,
    /// With a border.
    Framed,
    /// With a tall image.
    Portrait,
    /// On a tinted tile.
    Tiled,
    /// With an arched image.
    Arched,
}

/// The width of a hero.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum HeroWidth {
    /// Within the page's margins.
    #[default]
    Inset,
    /// From edge to edge.
    Full,
}

/// The layout of category pages and search results.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum ListLayout {
    /// Filters beside the products.
    #[default]
    Sidebar,
    /// A centred title above large images, with the filters behind a button.
    Gallery,
    /// The title and the filters on tinted panels.
    Banner,
    /// More products in a row, with the filters after them.
    Dense,
    /// The title on a band in the accent colour, with the filters behind a button.
    Cover,
}

/// The layout of product pages.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum ProductLayout {
    /// A square image beside the text.
    #[default]
    Standard,
    /// A tall image beside a narrow, centred column.
    Portrait,
    /// The price and the buttons on a panel.
    Panel,
    /// An image that reaches the screen's edge.
    Wide,
    /// The text first, and an arched image on a tinted band.
    Arched,
}

/// The storefront's appearance.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[serde(default)]
pub struct Theme {
    /// The fonts of headings and text.
    pub fonts: FontPair,
    /// The corners of buttons, fields and images.
    pub corners: CornerStyle,
    /// The text of the bar above the header.
    pub announcement: Option<String>,
    /// The link of the bar above the header.
    pub announcement_url: Option<String>,
    /// The merchant's style sheet for the storefront.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub custom_css: Option<String>,
    /// The colours. Until they are set, the shop has the standard colours, and its accent is adjusted for contrast.
    #[serde(skip_serializing_if = "is_default")]
    pub colors: Option<Palette>,
    /// The colours of dark mode. They stay stored while dark mode is off.
    #[serde(skip_serializing_if = "is_default")]
    pub dark_colors: Option<Palette>,
    /// Whether shoppers get a dark mode. It is off while the theme has colours but no dark colours.
    #[serde(skip_serializing_if = "Clone::clone")]
    pub dark_mode: bool,
    /// The space between the parts of a page.
    #[serde(skip_serializing_if = "is_default")]
    pub spacing: ThemeSpacing,
    /// The layout of the header.
    #[serde(skip_serializing_if = "is_default")]
    pub header: HeaderStyle,
    /// The look of buttons.
    #[serde(skip_serializing_if = "is_default")]
    pub buttons: ButtonStyle,
    /// The look of products in lists.
    #[serde(skip_serializing_if = "is_default")]
    pub cards: CardStyle,
    /// The width of heroes.
    #[serde(skip_serializing_if = "is_default")]
    pub hero: HeroWidth,
    /// The layout of category pages and search results.
    #[serde(skip_serializing_if = "is_default")]
    pub list_layout: ListLayout,
    /// The layout of product pages.
    #[serde(skip_serializing_if = "is_default")]
    pub product_layout: ProductLayout,
    /// The path of an uploaded font for headings.
    #[serde(skip_serializing_if = "is_default")]
    pub heading_font_url: Option<String>,
    /// The path of an uploaded font for text.
    #[serde(skip_serializing_if = "is_default")]
    pub text_font_url: Option<String>,
    /// The path of an uploaded font for bold text.
    #[serde(skip_serializing_if = "is_default")]
    pub bold_font_url: Option<String>,
}

impl Default for Theme {
    fn default() -> Theme {
        Theme {
            fonts: FontPair::default(),
            corners: CornerStyle::default(),
            announcement: None,
            announcement_url: None,
            custom_css: None,
            colors: None,
            dark_colors: None,
            dark_mode: true,
            spacing: ThemeSpacing::default(),
            header: HeaderStyle::default(),
            buttons: ButtonStyle::default(),
            cards: CardStyle::default(),
            hero: HeroWidth::default(),
            list_layout: ListLayout::default(),
            product_layout: ProductLayout::default(),
            heading_font_url: None,
            text_font_url: None,
            bold_font_url: None,
        }
    }
}

impl Theme {
    /// Returns the paths of the uploaded fonts for headings, text and bold text.
    pub fn font_urls(&self) -> [Option<&str>; 3] {
        [&self.heading_font_url, &self.text_font_url, &self.bold_font_url].map(Option::as_deref)
    }
}

/// Changes to the theme.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "ThemeInput")]
pub struct ThemeChanges {
    /// The fonts of headings and text.
    #[garde(skip)]
    pub fonts: Option<FontPair>,
    /// The corners of buttons, fields and images.
    #[garde(skip)]
    pub corners: Option<CornerStyle>,
    /// The text of the bar above the header, up to 200 characters.
    #[garde(inner(length(chars, max = 200), custom(line)))]
    #[graphql(with = null_clears)]
    pub announcement: Option<String>,
    /// Link of that bar: a path, or an http, https or mailto URL.
    #[garde(inner(length(chars, max = 2048), custom(rules::link)))]
    #[graphql(with = null_clears)]
    pub announcement_url: Option<String>,
    /// A style sheet for the storefront, up to 20,000 characters, without @import or URLs that have a host.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(lines(20_000)), custom(crate::custom_css::same_origin)))]
    #[graphql(with = null_clears)]
    pub custom_css: Option<String>,
    /// Colours. Their accent is also `accent_color`. Null removes them, and the dark colours.
    #[serde(default, deserialize_with = "json::present", skip_serializing_if = "Option::is_none")]
    #[garde(dive)]
    #[schema(value_type = Option<Palette>)]
    pub colors: Option<Option<Palette>>,
    /// Colours of dark mode, which need `colors`. Null removes them.
    #[serde(default, deserialize_with = "json::present", skip_serializing_if = "Option::is_none")]
    #[garde(dive)]
    #[schema(value_type = Option<Palette>)]
    pub dark_colors: Option<Option<Palette>>,
    /// Whether shoppers get a dark mode. With `colors`, it needs `dark_colors`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub dark_mode: Option<bool>,
    /// The space between the parts of a page.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub spacing: Option<ThemeSpacing>,
    /// The layout of the header.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub header: Option<HeaderStyle>,
    /// The look of buttons.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub buttons: Option<ButtonStyle>,
    /// The look of products in lists.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub cards: Option<CardStyle>,
    /// The width of heroes.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub hero: Option<HeroWidth>,
    /// The layout of category pages and search results.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub list_layout: Option<ListLayout>,
    /// The layout of product pages.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub product_layout: Option<ProductLayout>,
    /// The font of headings: the path of an uploaded font.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(chars, max = 100), custom(rules::font_url)))]
    #[graphql(with = null_clears)]
    pub heading_font_url: Option<String>,
    /// The font of text: the path of an uploaded font.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(chars, max = 100), custom(rules::font_url)))]
    #[graphql(with = null_clears)]
    pub text_font_url: Option<String>,
    /// The font of bold text: the path of an uploaded font.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(chars, max = 100), custom(rules::font_url)))]
    #[graphql(with = null_clears)]
    pub bold_font_url: Option<String>,
}

/// The page that hides the storefront from the public.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(default)]
pub struct PasswordPage {
    /// Whether visitors need the password.
    pub enabled: bool,
    /// Text for visitors.
    pub message: Option<String>,
    /// Not hashed, because staff look it up to pass it on. Never absent while enabled.
    pub password: Option<String>,
}

impl fmt::Debug for PasswordPage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("PasswordPage").field("enabled", &self.enabled).finish_non_exhaustive()
    }
}

/// Changes to the password page.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "PasswordPageInput")]
pub struct PasswordPageChanges {
    /// Whether visitors need the password. Staff and API keys never do.
    #[garde(skip)]
    pub enabled: Option<bool>,
    /// The text for visitors, up to 500 characters.
    #[garde(inner(custom(lines(500))))]
    #[graphql(with = null_clears)]
    pub message: Option<String>,
    /// The password, 6 to 100 characters. Staff can read it. Changing it locks out all visitors again.
    #[garde(inner(length(chars, max = 100), custom(line)))]
    #[graphql(with = null_clears)]
    pub password: Option<String>,
}
