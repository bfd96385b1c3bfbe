//! Settings of the storefront's theme and password page.

use std::fmt;

use events::rules::{line, lines};
use garde::Validate;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};

use crate::rules;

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

/// The storefront's appearance.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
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
}

/// Changes to the theme.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct ThemeChanges {
    /// Fonts.
    #[garde(skip)]
    pub fonts: Option<FontPair>,
    /// Corners.
    #[garde(skip)]
    pub corners: Option<CornerStyle>,
    /// Text of the bar above the header.
    #[garde(inner(length(chars, max = 200), custom(line)))]
    pub announcement: Option<String>,
    /// Link of that bar: a path, or an http, https or mailto URL.
    #[garde(inner(length(chars, max = 2048), custom(rules::link)))]
    pub announcement_url: Option<String>,
    /// The merchant's style sheet. It must load nothing from other origins.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(lines(20_000)), custom(crate::custom_css::same_origin)))]
    pub custom_css: Option<String>,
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
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct PasswordPageChanges {
    /// Whether visitors need the password.
    #[garde(skip)]
    pub enabled: Option<bool>,
    /// Text for visitors.
    #[garde(inner(custom(lines(500))))]
    pub message: Option<String>,
    /// At least 6 characters. Changing it locks out all visitors again.
    #[garde(inner(length(chars, max = 100), custom(line)))]
    pub password: Option<String>,
}
