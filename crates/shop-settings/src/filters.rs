//! Settings of the storefront's product filters.

use domain::rules::{filled, line, require};
use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};

/// The filters and tags that the storefront shows.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[serde(default)]
pub struct FilterSettings {
    /// Whether filters and product pages show only the tags in `tags`, instead of all.
    pub limit_tags: bool,
    /// Up to 100 tags that shoppers see.
    pub tags: Vec<String>,
    /// Up to 100 filters that are not offered: `brand`, or `option.` and the name of an option.
    pub hidden: Vec<String>,
}

/// Changes to the filters and tags that the storefront shows.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "FilterSettingsInput")]
pub struct FilterChanges {
    /// Whether filters and product pages show only the tags in `tags`, instead of all.
    #[garde(skip)]
    pub limit_tags: Option<bool>,
    /// Up to 100 tags that shoppers see.
    #[garde(length(max = 100), inner(inner(length(chars, max = 255), custom(filled), custom(line))))]
    #[schema(max_length = 255)]
    pub tags: Option<Vec<String>>,
    /// Up to 100 filters that are not offered: `brand`, or `option.` and the name of an option.
    #[garde(length(max = 100), inner(inner(length(chars, max = 255), custom(is_filter), custom(line))))]
    #[schema(max_length = 255)]
    pub hidden: Option<Vec<String>>,
}

fn is_filter(text: &str, (): &()) -> garde::Result {
    require(text == "brand" || text.starts_with("option."), "must be brand, or an option such as option.Size")
}
