//! Requests that create or change one product.
//!
//! Absent fields are left out when serialised, because idempotency keys hash the request.

use domain::rules::filled;
use domain::{CategoryId, MetadataChange, Money, ProductGroupId};
use garde::Validate;
use graphql::InputObject;
use graphql::input::null_clears;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::rules::{
    MAX_CATEGORIES, MAX_DESCRIPTION_CHARS, MAX_HTML_CHARS, MAX_IMAGES, MAX_TAGS, is_label, is_picture_url, is_price,
    is_slug, is_tax_class,
};
use crate::variant::{NetContent, ProductOption, StockPolicy, are_options, is_content};

/// A new product.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct CreateProduct {
    /// The display name, 1 to 200 characters.
    #[garde(length(chars, max = 200), custom(filled))]
    #[schema(min_length = 1)]
    pub name: String,
    /// Stock keeping unit, 1 to 255 characters. Must be unique, and is stored as written.
    #[garde(custom(is_label))]
    #[schema(min_length = 1, max_length = 255)]
    pub sku: String,
    /// The price per unit; must not be negative.
    #[garde(custom(is_price))]
    pub price: Money,
    /// The description as plain text.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, max = MAX_DESCRIPTION_CHARS))]
    pub description: Option<String>,
    /// The initial number of units in stock.
    #[serde(default)]
    #[garde(range(min = 0))]
    #[schema(maximum = 1000000000)]
    #[graphql(default = 0, with = Option::unwrap_or_default)]
    pub stock_quantity: i32,
    /// The id of the product's category.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub category_id: Option<CategoryId>,
    /// The main image: a path on this server, or an https URL.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(is_picture_url)))]
    #[schema(max_length = 2048)]
    pub image_url: Option<String>,
    /// Up to 250 additional images, in gallery order.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[garde(length(max = MAX_IMAGES), inner(custom(is_picture_url)))]
    #[schema(max_length = 2048)]
    pub images: Vec<String>,
    /// The supplier's id.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    #[graphql(skip)]
    pub supplier_id: Option<Uuid>,
    /// Adds a variant to this group, which can have 2,048. It inherits description, brand, tags, categories, images,
    /// tax class, shipping class, customs data, `requires_shipping` and `final_sale` unless they are given, and is a
    /// draft by default if all other variants are.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub group_id: Option<ProductGroupId>,
    /// Up to 3 options, with the same names as the other variants have. Their values are appended to the name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(are_options)))]
    #[schema(max_items = 3)]
    pub options: Option<Vec<ProductOption>>,
    /// Shoppers cannot list, find or buy a draft.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub draft: Option<bool>,
    /// The struck-out price: higher than `price`, in the same currency.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(is_price)))]
    pub compare_at_price: Option<Money>,
    /// The cost of one unit without tax, in the currency of the price. Only staff can read it. Earlier sales keep their
    /// cost.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(is_price)))]
    pub cost: Option<Money>,
    /// Whether stock limits sales; a new product's is tracked by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub stock_policy: Option<StockPolicy>,
    /// Shipping weight in grams.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(range(min = 0)))]
    pub weight_grams: Option<i32>,
    /// Tax class of up to 100 characters, such as reduced-rate. Blank is the standard class, as is null in GraphQL. A
    /// new variant inherits it by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(is_tax_class)))]
    #[schema(max_length = 100)]
    #[graphql(with = null_clears)]
    pub tax_class: Option<String>,
    /// Shipping class of up to 100 characters, such as bulky. Blank is none, as is null in GraphQL. A new variant
    /// inherits it by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(is_tax_class)))]
    #[schema(max_length = 100)]
    #[graphql(with = null_clears)]
    pub shipping_class: Option<String>,
    /// Customs tariff (HS) code of 6 to 12 digits; dots and spaces are removed. Blank is none, as is null in GraphQL. A
    /// new variant inherits it by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, max = 30))]
    #[graphql(with = null_clears)]
    pub tariff_code: Option<String>,
    /// ISO 3166-1 alpha-2 code of the country of origin. Empty is none, as is null in GraphQL. A new variant inherits
    /// it by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, max = 2))]
    #[graphql(with = null_clears)]
    pub origin_country: Option<String>,
    /// False for a product that is not shipped, such as a download. True for a new product by default; a new variant
    /// inherits it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub requires_shipping: Option<bool>,
    /// True excludes the variant from returns in later orders, unless it is damaged, wrong or not as described. False
    /// for a new product by default; a new variant inherits it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub final_sale: Option<bool>,
    /// GTIN, ISBN or another barcode, up to 255 characters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(is_label)))]
    #[schema(min_length = 1, max_length = 255)]
    pub barcode: Option<String>,
    /// The quantity in one unit, for the unit price.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(is_content)))]
    pub net_content: Option<NetContent>,
    /// Brand or vendor, up to 255 characters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(is_label)))]
    #[schema(min_length = 1, max_length = 255)]
    pub brand: Option<String>,
    /// Up to 250 tags for search and filters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(max = MAX_TAGS), inner(custom(is_label))))]
    #[schema(min_length = 1, max_length = 255)]
    pub tags: Option<Vec<String>>,
    /// Up to 50 categories, the main one first. Use this or `category_id`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(max = MAX_CATEGORIES)))]
    pub category_ids: Option<Vec<CategoryId>>,
    /// The group's unique URL name: lower-case letters, digits and hyphens. A new product derives it from its name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(is_slug)))]
    #[schema(min_length = 1, max_length = 255)]
    pub slug: Option<String>,
    /// Formatted description, up to 100,000 characters. It is sanitised, and its text becomes the description unless
    /// that is given. For a product with several variants, change the group.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(chars, max = MAX_HTML_CHARS)))]
    pub description_html: Option<String>,
    /// Public metadata, which anyone can read. A new variant inherits none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[garde(skip)]
    #[schema(max_items = 100)]
    pub metadata: Vec<MetadataChange>,
    /// Private metadata, which shoppers cannot read.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[garde(skip)]
    #[schema(max_items = 100)]
    pub private_metadata: Vec<MetadataChange>,
}

impl CreateProduct {
    /// A simple product with only the required fields.
    pub fn new(name: impl Into<String>, sku: impl Into<String>, price: Money) -> CreateProduct {
        CreateProduct {
            name: name.into(),
            sku: sku.into(),
            price,
            stock_quantity: 0,
            images: Vec::new(),
            description: None,
            category_id: None,
            image_url: None,
            supplier_id: None,
            group_id: None,
            options: None,
            draft: None,
            compare_at_price: None,
            cost: None,
            stock_policy: None,
            weight_grams: None,
            tax_class: None,
            shipping_class: None,
            tariff_code: None,
            origin_country: None,
            requires_shipping: None,
            final_sale: None,
            barcode: None,
            net_content: None,
            brand: None,
            tags: None,
            category_ids: None,
            slug: None,
            description_html: None,
            metadata: Vec::new(),
            private_metadata: Vec::new(),
        }
    }
}

/// Changes to one variant. Absent fields keep their value; `null` clears it.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct UpdateProduct {
    /// The display name, 1 to 200 characters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, max = 200), inner(custom(filled)))]
    #[schema(min_length = 1)]
    pub name: Option<String>,
    /// Stock keeping unit, 1 to 255 characters. Must be unique, and is stored as written.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(is_label)))]
    #[schema(min_length = 1, max_length = 255)]
    pub sku: Option<String>,
    /// The price per unit; must not be negative.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(is_price)))]
    pub price: Option<Money>,
    /// The description as plain text.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(inner(length(chars, max = MAX_DESCRIPTION_CHARS)))]
    #[schema(value_type = Option<String>)]
    pub description: Option<Option<String>>,
    /// The id of the product's category.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(skip)]
    #[schema(value_type = Option<CategoryId>)]
    pub category_id: Option<Option<CategoryId>>,
    /// The main image: a path on this server, or an https URL.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(inner(inner(custom(is_picture_url))))]
    #[schema(value_type = Option<String>, max_length = 2048)]
    pub image_url: Option<Option<String>>,
    /// Up to 250 additional images, in gallery order. Replaces the existing list.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(max = MAX_IMAGES), inner(custom(is_picture_url))))]
    #[schema(max_length = 2048)]
    pub images: Option<Vec<String>>,
    /// The supplier's id.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(skip)]
    #[schema(value_type = Option<Uuid>)]
    #[graphql(skip)]
    pub supplier_id: Option<Option<Uuid>>,
    /// The new number of units available for sale, without those that are sold and not yet shipped. For the units on
    /// the shelf, record a stock count.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(range(min = 0))]
    #[schema(maximum = 1000000000)]
    pub stock_quantity: Option<i32>,
    /// The stock that the caller last read. If it has changed since, the update fails with `stock_changed`, whichever
    /// fields it changes. If it sets the stock and also names a version, it fails with `product_changed`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub expected_stock: Option<i32>,
    /// Up to 3 options, with the same names as the other variants have. Their values are appended to the name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(are_options)))]
    #[schema(max_items = 3)]
    pub options: Option<Vec<ProductOption>>,
    /// Shoppers cannot list, find or buy a draft.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub draft: Option<bool>,
    /// The struck-out price: higher than `price`, in the same currency.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(inner(inner(custom(is_price))))]
    #[schema(value_type = Option<Money>)]
    pub compare_at_price: Option<Option<Money>>,
    /// The cost of one unit without tax, in the currency of the price. Only staff can read it. Earlier sales keep their
    /// cost.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(inner(inner(custom(is_price))))]
    #[schema(value_type = Option<Money>)]
    pub cost: Option<Option<Money>>,
    /// Whether stock limits sales; a new product's is tracked by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub stock_policy: Option<StockPolicy>,
    /// The stock at which it counts as low, 0 to 1,000,000. Null returns to the shop's threshold.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(inner(inner(range(min = 0, max = 1_000_000))))]
    #[schema(value_type = Option<i32>)]
    pub low_stock_threshold: Option<Option<i32>>,
    /// Shipping weight in grams.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(inner(inner(range(min = 0))))]
    #[schema(value_type = Option<i32>)]
    pub weight_grams: Option<Option<i32>>,
    /// Tax class of up to 100 characters, such as reduced-rate. Null or blank is the standard class.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(inner(inner(custom(is_tax_class))))]
    #[schema(value_type = Option<String>, max_length = 100)]
    pub tax_class: Option<Option<String>>,
    /// Shipping class of up to 100 characters, such as bulky. Null or blank is none.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(inner(inner(custom(is_tax_class))))]
    #[schema(value_type = Option<String>, max_length = 100)]
    pub shipping_class: Option<Option<String>>,
    /// Customs tariff (HS) code of 6 to 12 digits; dots and spaces are removed. Null or blank is none.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(inner(length(chars, max = 30)))]
    #[schema(value_type = Option<String>)]
    pub tariff_code: Option<Option<String>>,
    /// ISO 3166-1 alpha-2 code of the country of origin. Null or empty is none.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(inner(length(chars, max = 2)))]
    #[schema(value_type = Option<String>)]
    pub origin_country: Option<Option<String>>,
    /// False for a product that is not shipped, such as a download. True for a new product by default; a new variant
    /// inherits it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub requires_shipping: Option<bool>,
    /// True excludes the variant from returns in later orders, unless it is damaged, wrong or not as described. False
    /// for a new product by default; a new variant inherits it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub final_sale: Option<bool>,
    /// GTIN, ISBN or another barcode, up to 255 characters.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(inner(inner(custom(is_label))))]
    #[schema(value_type = Option<String>, min_length = 1, max_length = 255)]
    pub barcode: Option<Option<String>>,
    /// The quantity in one unit, for the unit price.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(inner(inner(custom(is_content))))]
    #[schema(value_type = Option<NetContent>)]
    pub net_content: Option<Option<NetContent>>,
    /// Brand or vendor, up to 255 characters.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(inner(inner(custom(is_label))))]
    #[schema(value_type = Option<String>, min_length = 1, max_length = 255)]
    pub brand: Option<Option<String>>,
    /// Up to 250 tags for search and filters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(max = MAX_TAGS), inner(custom(is_label))))]
    #[schema(min_length = 1, max_length = 255)]
    pub tags: Option<Vec<String>>,
    /// Up to 50 categories, the main one first. Use this or `category_id`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(max = MAX_CATEGORIES)))]
    pub category_ids: Option<Vec<CategoryId>>,
    /// The group's unique URL name: lower-case letters, digits and hyphens. A new product derives it from its name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(is_slug)))]
    #[schema(min_length = 1, max_length = 255)]
    pub slug: Option<String>,
    /// Formatted description, up to 100,000 characters. It is sanitised, and its text becomes the description unless
    /// that is given. For a product with several variants, change the group.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "json::present")]
    #[garde(inner(inner(length(chars, max = MAX_HTML_CHARS))))]
    #[schema(value_type = Option<String>)]
    pub description_html: Option<Option<String>>,
    /// Changes to the public metadata. Other keys keep their values.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[garde(skip)]
    #[schema(max_items = 100)]
    pub metadata: Vec<MetadataChange>,
    /// Changes to the private metadata. Other keys keep their values. They do not raise the version.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[garde(skip)]
    #[schema(max_items = 100)]
    pub private_metadata: Vec<MetadataChange>,
}
