//! Categories, and the requests that create or change one.

use chrono::{DateTime, Utc};
use domain::rules::filled;
use domain::{CategoryId, ProductGroupId};
use garde::Validate;
use graphql::InputObject;
use graphql::input::null_clears;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::Page;

use crate::Product;
use crate::rules::{is_label, is_picture_url, is_slug};

/// A category of the catalogue.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct Category {
    /// The category's id.
    pub id: CategoryId,
    /// The category's name, unique among its siblings, ignoring case.
    pub name: String,
    /// The id of the parent category; null at the top level.
    #[serde(default)]
    pub parent_id: Option<CategoryId>,
    /// A short description of the category.
    pub description: Option<String>,
    /// When the category was created.
    #[graphql(skip)]
    pub created_at: DateTime<Utc>,
    /// When it was last changed.
    #[graphql(skip)]
    pub updated_at: DateTime<Utc>,
    /// Unique name for URLs, as in /collections/SLUG. A rename does not change it.
    // Empty in a response that a release without slugs stored.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub slug: String,
    /// The category's own image: a path on the gateway, or an https URL.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub image_url: Option<String>,
    /// The description as sanitised HTML; null if there is only plain text.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub description_html: Option<String>,
    /// The order of the category's products in a list without a sort order or search text.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sort: Option<CategorySort>,
    /// The ids of the product groups that come first if the category is sorted manually.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub product_order: Vec<ProductGroupId>,
    /// Products that match these rules are in the category, besides those assigned by hand.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rules: Option<CategoryRules>,
}

impl Category {
    /// A top-level category that has only a name.
    pub fn new(id: CategoryId, name: impl Into<String>) -> Category {
        let now = Utc::now();
        Category {
            id,
            name: name.into(),
            parent_id: None,
            description: None,
            created_at: now,
            updated_at: now,
            slug: String::new(),
            image_url: None,
            description_html: None,
            sort: None,
            product_order: Vec::new(),
            rules: None,
        }
    }
}

/// The default order of a category's products.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum CategorySort {
    /// The products in the category's product order, then the others, newest first.
    Manual,
    /// Newest first.
    Newest,
    /// Alphabetically by name.
    Name,
    /// Price: low to high.
    PriceAsc,
    /// Price: high to low.
    PriceDesc,
}

/// Conditions that fill a category. A product must meet each one that is set. Case and accents are ignored.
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
#[graphql(input_name = "CategoryRulesInput")]
pub struct CategoryRules {
    /// If not empty, the product must have one of these tags, ignoring case and accents; 50 at most.
    #[serde(default)]
    #[garde(length(max = 50), inner(custom(is_label)))]
    #[schema(min_length = 1, max_length = 255)]
    pub tags: Vec<String>,
    /// If not empty, the product must be of one of these brands, ignoring case and accents; 50 at most.
    #[serde(default)]
    #[garde(length(max = 50), inner(custom(is_label)))]
    #[schema(min_length = 1, max_length = 255)]
    pub brands: Vec<String>,
    /// If true, the product must have a compare-at price.
    #[serde(default)]
    #[garde(skip)]
    pub on_sale: bool,
}

/// A new category.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct CreateCategory {
    /// The category's name, 1 to 100 characters. Must be unique among its siblings, ignoring case.
    #[garde(length(chars, max = 100), custom(filled))]
    #[schema(min_length = 1)]
    pub name: String,
    /// A short description of the category.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, max = 2000))]
    pub description: Option<String>,
    /// The id of the parent category. Categories nest up to 10 levels deep.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub parent_id: Option<CategoryId>,
    /// Unique name for URLs: lower-case letters, digits and hyphens, but not "all". Derived from the name by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(is_category_slug)))]
    #[schema(min_length = 1, max_length = 255)]
    pub slug: Option<String>,
    /// The category's image: a path on this server, or an https URL.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(is_picture_url)))]
    #[schema(max_length = 2048)]
    pub image_url: Option<String>,
    /// Formatted description, up to 20,000 characters. It is sanitised, and the start of its text becomes the
    /// description unless that is given.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(chars, max = 20_000)))]
    pub description_html: Option<String>,
    /// The default order of the category's products.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub sort: Option<CategorySort>,
    /// The ids of up to 1,000 product groups that come first if the sort is manual. This adds none to the category.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(max = 1000)))]
    pub product_order: Option<Vec<ProductGroupId>>,
    /// Products that match these rules are in the category too.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(dive)]
    pub rules: Option<CategoryRules>,
}

/// A category update. Omitted fields are unchanged; `null` clears a field.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct UpdateCategory {
    /// The category's name, 1 to 100 characters. Must be unique among its siblings, ignoring case.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, max = 100), inner(custom(filled)))]
    #[schema(min_length = 1)]
    pub name: Option<String>,
    /// Short description. `null` removes it.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(inner(length(chars, max = 2000)))]
    #[schema(value_type = Option<String>)]
    pub description: Option<Option<String>>,
    /// The id of the parent category; null moves the category to the top level.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(skip)]
    #[schema(value_type = Option<CategoryId>)]
    pub parent_id: Option<Option<CategoryId>>,
    /// Unique name for URLs: lower-case letters, digits and hyphens, but not "all". A change adds a redirect; null
    /// derives it from the name again.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(inner(inner(custom(is_category_slug))))]
    #[schema(value_type = Option<String>, min_length = 1, max_length = 255)]
    pub slug: Option<Option<String>>,
    /// The category's image: a path on this server, or an https URL.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(inner(inner(custom(is_picture_url))))]
    #[schema(value_type = Option<String>, max_length = 2048)]
    pub image_url: Option<Option<String>>,
    /// Formatted description, up to 20,000 characters. It is sanitised, and the start of its text becomes the
    /// description unless that is given.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(inner(inner(length(chars, max = 20_000))))]
    #[schema(value_type = Option<String>)]
    pub description_html: Option<Option<String>>,
    /// The default order of the category's products.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(skip)]
    #[schema(value_type = Option<CategorySort>)]
    pub sort: Option<Option<CategorySort>>,
    /// The ids of up to 1,000 product groups that come first if the sort is manual. This adds none to the category.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(max = 1000)))]
    #[graphql(with = null_clears)]
    pub product_order: Option<Vec<ProductGroupId>>,
    /// Products that match these rules are in the category too.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(dive)]
    #[schema(value_type = Option<CategoryRules>)]
    pub rules: Option<Option<CategoryRules>>,
}

/// A page of one category's products.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct CategoryProducts {
    /// Id of the requested category.
    pub category_id: CategoryId,
    /// The category's products, in its default order or else by name. The cursors also work in the product list with
    /// the same order.
    pub products: Page<Product>,
}

/// Several categories.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct CategoryList {
    /// The categories.
    pub items: Vec<Category>,
}

/// A product image that can stand for a category.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct CategoryCover {
    /// Id of the requested category.
    pub category_id: CategoryId,
    /// A path on the gateway, or an https URL.
    pub url: String,
}

fn is_category_slug(slug: &str, (): &()) -> garde::Result {
    if slug == "all" {
        return Err(garde::Error::new("must not be \"all\", which is the list of all products"));
    }
    is_slug(slug, &())
}
