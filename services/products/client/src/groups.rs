//! Product groups: the variants of one product, read and edited together.

use std::collections::BTreeMap;

use domain::rules::line;
use domain::{CategoryId, MetadataChange, Money, ProductGroupId, ProductId, ProductInput, QuantityRule};
use garde::Validate;
use graphql::InputObject;
use graphql::input::null_clears;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::reviews::Rating;
use crate::rules::{
    MAX_CATEGORIES, MAX_DESCRIPTION_CHARS, MAX_HTML_CHARS, MAX_IMAGES, MAX_TAGS, is_color, is_label, is_picture_url,
    is_price, is_slug,
};
use crate::variant::are_option_names;
use crate::{AttributeFacets, MAX_LISTS, PastPrice, Product, ProductFilter, ProductsClient};

/// Groups, their variants and their attributes. Reads are public, and show drafts only with CATALOGUE_READ.
#[service::api(client = ProductsClient, tag = "product groups")]
pub trait GroupsApi: Send + Sync {
    /// Several product groups by id. Those without a variant that the caller can see are left out.
    #[get("/product-groups/batch", public)]
    async fn groups_by_ids(
        &self,
        caller: &Caller,
        #[param(service::ids::UpTo100, description = "Up to 100 ids, separated by commas")] ids: &[ProductGroupId],
    ) -> Result<Vec<ProductGroup>, Error>;

    /// The product group with a slug.
    #[get("/product-groups/by-slug", public, errors(404))]
    async fn group_by_slug(
        &self,
        caller: &Caller,
        #[query(SlugQuery.slug)]
        #[param(String)]
        slug: &str,
    ) -> Result<ProductGroup, Error>;

    /// One product group.
    #[get("/product-groups/{id}", public, id = "get_group")]
    async fn group(&self, caller: &Caller, #[param(Uuid)] id: ProductGroupId) -> Result<ProductGroup, Error>;

    /// The variants of a group, oldest first. Drafts need CATALOGUE_READ.
    #[get("/product-groups/{id}/variants", public, id = "list_variants")]
    async fn variants(&self, caller: &Caller, #[param(Uuid)] id: ProductGroupId) -> Result<Vec<Product>, Error>;

    /// Brands, tags and options of the products that pass a filter, with counts.
    #[get("/products/attributes", public, tag = "products", errors(403 = "Drafts need CATALOGUE_READ"))]
    async fn attribute_facets(&self, caller: &Caller, filter: &ProductFilter) -> Result<AttributeFacets, Error>;

    /// The last 100 prices of each product, newest first ({access}).
    #[get("/products/prices", staff(CatalogueRead), tag = "products")]
    async fn past_prices(
        &self,
        caller: &Caller,
        #[param(service::ids::UpTo100, description = "Up to 100 ids, separated by commas")] ids: &[ProductId],
    ) -> Result<Vec<PastPrice>, Error>;

    /// Changes a group and all its variants ({access}).
    // Errors: 404 `product_group_not_found`, 409 `slug_already_exists` or `variant_already_exists`, 412
    // `product_changed`, 422.
    #[patch("/product-groups/{id}", staff(CatalogueWrite),
        errors(409 = "`slug_already_exists`, `variant_already_exists`", 412))]
    async fn update_group(
        &self,
        caller: &Caller,
        #[param(Uuid)] id: ProductGroupId,
        change: UpdateGroup,
    ) -> Result<ProductGroup, Error>;

    /// Publishes, reprices or recategorises all variants of several groups in one transaction ({access}).
    #[patch("/product-groups", staff(CatalogueWrite), errors(404))]
    async fn update_in_bulk(&self, caller: &Caller, change: BulkUpdate) -> Result<AffectedVariants, Error>;

    /// Duplicates a group as a draft with new SKUs and no stock, and returns its first variant ({access}).
    #[post("/product-groups/{id}/duplicate", staff(CatalogueWrite), errors(409 = "`sku_already_exists`"))]
    async fn duplicate_group(
        &self,
        caller: &Caller,
        #[param(Uuid)] id: ProductGroupId,
        duplicate: DuplicateGroup,
    ) -> Result<Product, Error>;

    /// Deletes a group with all its variants ({access}).
    #[delete("/product-groups/{id}", staff(CatalogueWrite))]
    async fn delete_group(&self, caller: &Caller, #[param(Uuid)] id: ProductGroupId)
    -> Result<AffectedVariants, Error>;
}

/// A product with all its variants. The figures cover the variants that the caller can see.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct ProductGroup {
    /// The group's id.
    pub id: ProductGroupId,
    /// The product's name, without options.
    pub name: String,
    /// Unique name for URLs.
    pub slug: String,
    /// The description as sanitised HTML; null if there is only the variants' plain text.
    pub description_html: Option<String>,
    /// The manufacturer's name and contact details, as plain text with line breaks.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub manufacturer: Option<String>,
    /// Warnings and safety information, as plain text with line breaks.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub safety_information: Option<String>,
    /// The page title for search engines; null if the name is used.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seo_title: Option<String>,
    /// The page description for search engines; null if the description is used.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seo_description: Option<String>,
    /// The alt texts of those images that have one.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub image_alts: Vec<ImageAlt>,
    /// The colours of those option values that were given one.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub swatches: Vec<Swatch>,
    /// The hand-picked related groups. Absent if there are none, and without CATALOGUE_READ.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[graphql(skip)]
    pub related_ids: Vec<ProductGroupId>,
    /// The gallery: paths on the gateway, or https URLs.
    pub images: Vec<String>,
    /// The options with their values; empty for a simple product.
    #[graphql(skip)]
    pub options: Vec<GroupOption>,
    /// Translations of the option names and values, by their stored text. Absent if there are none.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[graphql(skip)]
    pub option_labels: BTreeMap<String, String>,
    /// Number of variants.
    pub variant_count: i32,
    /// Number of variants that are drafts; 0 for shoppers.
    pub draft_count: i32,
    /// The summary of the published reviews; null while reviews are off.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rating: Option<Rating>,
    /// The price of the cheapest variant.
    pub min_price: Money,
    /// The price of the most expensive variant.
    pub max_price: Money,
    /// Whether any variant can be bought now.
    pub in_stock: bool,
    /// Total stock of the variants whose stock is counted; null if all are untracked.
    pub stock_quantity: Option<i32>,
    /// Increases with every change to the group as a whole. Pass it as the expected version of an update.
    pub version: i64,
    /// The inputs that shoppers fill in, in the caller's language and currency. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[graphql(skip)]
    pub inputs: Vec<ProductInput>,
}

/// The alt text of a product image.
#[derive(
    Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, graphql::SimpleObject, InputObject, Bounds,
)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "ImageAltInput")]
pub struct ImageAlt {
    /// The image's address, as the product has it.
    #[garde(custom(is_picture_url))]
    #[schema(max_length = 2048)]
    pub url: String,
    /// Describes the image, in up to 512 characters. A blank text is not stored.
    #[garde(length(chars, max = 512), custom(line))]
    pub alt: String,
}

/// The colour of an option value.
#[derive(
    Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, graphql::SimpleObject, InputObject,
)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "SwatchInput")]
pub struct Swatch {
    /// The option value, such as Navy.
    #[garde(custom(is_label))]
    #[schema(min_length = 1, max_length = 255)]
    pub value: String,
    /// The colour, as #rrggbb.
    #[garde(custom(is_color))]
    #[schema(pattern = "^#[0-9a-fA-F]{6}$")]
    pub color: String,
}

/// An option of a group.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct GroupOption {
    /// Its name, such as Size.
    pub name: String,
    /// The values in use, in the order of the variants.
    pub values: Vec<String>,
}

/// Changes to a group and all its variants. Absent fields keep their value; `null` clears it.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct UpdateGroup {
    /// The product's name without options, 1 to 255 characters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(is_label)))]
    #[schema(min_length = 1, max_length = 255)]
    pub name: Option<String>,
    /// Unique name for URLs: lower-case letters, digits and hyphens. A change adds a redirect.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(is_slug)))]
    #[schema(min_length = 1, max_length = 255)]
    pub slug: Option<String>,
    /// Plain description, up to 50,000 characters. Changing it alone removes the formatted one.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(inner(inner(length(chars, max = MAX_DESCRIPTION_CHARS))))]
    #[schema(value_type = Option<String>)]
    pub description: Option<Option<String>>,
    /// Formatted description, up to 100,000 characters. It is sanitised, and its text becomes the description unless
    /// that is given.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(inner(inner(length(chars, max = MAX_HTML_CHARS))))]
    #[schema(value_type = Option<String>)]
    pub description_html: Option<Option<String>>,
    /// Brand or vendor, up to 255 characters.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(inner(inner(custom(is_label))))]
    #[schema(value_type = Option<String>, min_length = 1, max_length = 255)]
    pub brand: Option<Option<String>>,
    /// The manufacturer's name and contact details, as plain text of up to 2,000 characters.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(inner(inner(length(chars, max = 2000))))]
    #[schema(value_type = Option<String>)]
    pub manufacturer: Option<Option<String>>,
    /// Warnings and safety information, as plain text of up to 10,000 characters.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(inner(inner(length(chars, max = 10_000))))]
    #[schema(value_type = Option<String>)]
    pub safety_information: Option<Option<String>>,
    /// The page title for search engines, up to 255 characters.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(inner(inner(length(chars, max = 255), custom(line))))]
    #[schema(value_type = Option<String>)]
    pub seo_title: Option<Option<String>>,
    /// The page description for search engines, up to 1,000 characters.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(inner(inner(length(chars, max = 1000))))]
    #[schema(value_type = Option<String>)]
    pub seo_description: Option<Option<String>>,
    /// The complete new list of up to 250 alt texts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(dive, length(max = 250))]
    #[graphql(with = null_clears)]
    pub image_alts: Option<Vec<ImageAlt>>,
    /// The complete new list of up to 250 swatches.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(dive, length(max = 250))]
    #[graphql(with = null_clears)]
    pub swatches: Option<Vec<Swatch>>,
    /// Up to 250 tags for search and filters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(max = MAX_TAGS), inner(custom(is_label))))]
    #[schema(min_length = 1, max_length = 255)]
    pub tags: Option<Vec<String>>,
    /// Up to 50 categories, the main one first.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(max = MAX_CATEGORIES)))]
    pub category_ids: Option<Vec<CategoryId>>,
    /// The gallery, up to 250 images. A variant keeps an image of its own unless that is removed from the gallery.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(max = MAX_IMAGES), inner(custom(is_picture_url))))]
    #[schema(max_length = 2048)]
    pub images: Option<Vec<String>>,
    /// true unpublishes all variants; false publishes them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub draft: Option<bool>,
    /// An unlisted product sells by its link, and is in no list, search, sitemap or feed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub unlisted: Option<bool>,
    /// The quantities of each variant that a shopper can order. Drafts and order edits are exempt.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(skip)]
    #[schema(value_type = Option<QuantityRule>)]
    pub quantity_rule: Option<Option<QuantityRule>>,
    /// True excludes all variants from returns in later orders, unless they are damaged, wrong or not as described.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub final_sale: Option<bool>,
    /// The complete new list of up to 24 hand-picked related product groups.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(max = 24)))]
    #[graphql(with = null_clears)]
    pub related_ids: Option<Vec<ProductGroupId>>,
    /// Changes to the public metadata of every variant, such as custom fields. Other keys keep their values.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[garde(skip)]
    #[schema(max_items = 100)]
    pub metadata: Vec<MetadataChange>,
    /// The complete new list of up to 3 options: adds, renames, reorders and removes them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(are_option_changes)))]
    #[schema(max_items = 3)]
    pub options: Option<Vec<OptionChange>>,
    /// The version that was read. If it has changed since, the request fails with `product_changed`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub expected_version: Option<i64>,
    /// The complete new list of up to 20 inputs that shoppers fill in.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    #[schema(max_items = 20)]
    #[graphql(skip)]
    pub inputs: Option<Vec<ProductInput>>,
}

/// An option that a group keeps, renames or gains.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "GroupOptionInput")]
pub struct OptionChange {
    /// The option's new name.
    #[schema(min_length = 1, max_length = 255)]
    pub name: String,
    /// The option's current name, if it is being renamed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub previous_name: Option<String>,
    /// For a new option: the value of the existing variants.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 255)]
    pub value: Option<String>,
}

fn are_option_changes(options: &[OptionChange], (): &()) -> garde::Result {
    are_option_names(options.iter().map(|option| option.name.as_str()))?;
    options.iter().filter_map(|option| option.value.as_deref()).try_for_each(|value| is_label(value, &()))
}

/// One change to all variants of several groups.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct BulkUpdate {
    /// The groups: 1 to 100, with at most 5,000 variants in total.
    #[garde(length(min = 1, max = MAX_LISTS))]
    pub group_ids: Vec<ProductGroupId>,
    /// true unpublishes the variants; false publishes them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub draft: Option<bool>,
    /// The new price. Use this or `price_change_percent`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(is_price)))]
    pub price: Option<Money>,
    /// A decimal number from -100 to 1000: `-10` lowers prices by 10 %. Results are rounded half up.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    #[schema(pattern = r"^[+-]?[0-9]*\.?[0-9]*$")]
    #[graphql(skip)]
    pub price_change_percent: Option<String>,
    /// A category to add.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub add_category_id: Option<CategoryId>,
    /// A category to remove.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub remove_category_id: Option<CategoryId>,
    /// Tags to add. A product has at most 250.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(max = MAX_TAGS), inner(custom(is_label))))]
    #[schema(min_length = 1, max_length = 255)]
    pub add_tags: Option<Vec<String>>,
    /// Tags to remove, ignoring case.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(max = MAX_TAGS), inner(custom(is_label))))]
    #[schema(min_length = 1, max_length = 255)]
    pub remove_tags: Option<Vec<String>>,
}

/// Request to duplicate a group.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, InputObject)]
#[serde(deny_unknown_fields)]
pub struct DuplicateGroup {
    /// The duplicate's name without options, 1 to 255 characters.
    #[garde(custom(is_label))]
    #[schema(min_length = 1, max_length = 255)]
    pub name: String,
}

/// The result of a change to several variants.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AffectedVariants {
    /// Number of variants that were changed or deleted.
    pub count: usize,
}

/// A lookup by slug.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SlugQuery {
    /// The slug.
    pub slug: String,
}
