//! Catalogue model that every file format is read into.
//!
//! `None` and [`Field::Absent`] mean that the file does not say, so a re-import keeps the shop's value. An empty list
//! and [`Field::Empty`] clear it. Everything that [`read`](crate::read) returns is within the [`limits`](catalogue_values::limits).

use std::collections::BTreeMap;
use std::fmt;
use std::str::FromStr;

use chrono::{DateTime, Utc};
use domain::{Currency, MetadataChange, Money, ProductInput};
use rust_decimal::Decimal;
use serde::{Deserialize, Serialize};
use shop_settings::FieldDefinition;

use crate::Issue;

/// The contents of a product file.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Catalogue {
    /// The format that the headings belong to.
    pub format: Format,
    /// Name of the text encoding, such as `UTF-8` or `windows-1250`. `UTF-8` for xlsx.
    pub encoding: String,
    /// Number of non-empty rows below the headings.
    pub rows: u32,
    /// All headings, as written.
    pub headings: Vec<String>,
    /// Headings of the columns that have data and are not imported.
    pub unused_columns: Vec<String>,
    /// The custom fields that have a column.
    pub fields: Vec<FieldDefinition>,
    /// Products in file order, without skipped and refused rows.
    pub products: Vec<Product>,
    /// WooCommerce's API only: all categories, including empty ones.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub categories: Vec<Category>,
    /// WooCommerce only.
    #[serde(skip)]
    pub origin: Box<Origin>,
    /// Notices, skipped rows and refused rows, ordered by line.
    pub issues: Vec<Issue>,
}

/// The state of the exporting shop, beyond the products that can be imported.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Origin {
    /// From the API only: identifies the shop.
    pub site: Option<String>,
    /// From the API only: whether every product and variation of the shop has a row.
    pub is_whole: bool,
    /// From the API only: the slugs of tags and brands, by the field of the API and the name.
    pub slugs: BTreeMap<(&'static str, String), String>,
    /// All rows, by id.
    pub rows: BTreeMap<String, SourceRow>,
    /// The public products that are not imported, without variants.
    pub left_out: Vec<Product>,
}

/// The row of a product or variation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SourceRow {
    /// Line on which the row starts.
    pub line: u32,
    /// Empty if it has none.
    pub name: String,
    /// As written.
    pub sku: Option<String>,
    /// Whether it has a mistake, so that it does not show whether the product is for sale.
    pub is_refused: bool,
}

/// The shop software whose columns a file has.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Format {
    /// Shopify's product CSV, with either set of headings.
    Shopify,
    /// WooCommerce's product export.
    WooCommerce,
    /// Vendure's import format.
    Vendure,
    /// Medusa's export, in either template.
    Medusa,
    /// Prost's own export, or a hand-made list with similar headings.
    Prost,
}

impl Format {
    /// The name to show to a merchant.
    pub fn name(self) -> &'static str {
        match self {
            Format::Shopify => "Shopify",
            Format::WooCommerce => "WooCommerce",
            Format::Vendure => "Vendure",
            Format::Medusa => "Medusa",
            Format::Prost => "Prost",
        }
    }
}

impl fmt::Display for Format {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// A value that a file can leave out, clear or set.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Field<T> {
    /// The file does not say: keep the shop's value.
    #[default]
    Absent,
    /// The cell is empty: clear the shop's value.
    Empty,
    /// Set this value.
    Value(T),
}

impl<T> Field<T> {
    /// The value, if the file sets one.
    pub fn value(&self) -> Option<&T> {
        match self {
            Field::Value(value) => Some(value),
            Field::Absent | Field::Empty => None,
        }
    }

    /// Whether the file does not say.
    pub fn is_absent(&self) -> bool {
        matches!(self, Field::Absent)
    }

    /// The value after the import, given the shop's current one.
    pub fn apply(self, current: Option<T>) -> Option<T> {
        match self {
            Field::Absent => current,
            Field::Empty => None,
            Field::Value(value) => Some(value),
        }
    }

    /// Converts the value.
    pub fn map<U>(self, convert: impl FnOnce(T) -> U) -> Field<U> {
        match self {
            Field::Absent => Field::Absent,
            Field::Empty => Field::Empty,
            Field::Value(value) => Field::Value(convert(value)),
        }
    }
}

/// `None` becomes [`Field::Empty`].
impl<T> From<Option<T>> for Field<T> {
    fn from(value: Option<T>) -> Self {
        value.map_or(Field::Empty, Field::Value)
    }
}

/// Category names from the top level down, such as `["Clothing", "Hats"]`. Never empty.
pub type CategoryPath = Vec<String>;

/// A category of the exporting shop.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Category {
    /// Its place in the tree, as in [`Product::categories`].
    pub path: CategoryPath,
    /// Identifies it among the categories of all shops.
    pub source: String,
    /// Its image's URL.
    pub image: Option<String>,
    /// The last segment of its URL.
    pub slug: String,
    /// Plain text.
    pub description: Option<String>,
    /// Sanitised HTML, if the description has images or links. Its images can have http URLs.
    pub description_html: Option<String>,
}

/// A product with its variants. A row that only updates a SKU is a product with one variant and no name.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Product {
    /// Line of the product's first row, counted from 1 as in a text editor.
    pub line: u32,
    /// URL slug, unique in the file. See [`slug::is_valid`](catalogue_values::slug::is_valid).
    pub handle: Option<String>,
    /// WooCommerce only: the product's identity in the exporting shop.
    pub source: Option<Source>,
    /// The product's URL in the exporting shop: from WooCommerce's API, or the path of a Shopify handle that is no slug.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub permalink: Option<String>,
    /// Never empty. A new product needs one.
    pub name: Option<String>,
    /// Plain text.
    pub description: Field<String>,
    /// Sanitised HTML. `Empty` if the file has a description without markup. If it is `Absent`, another `description`
    /// still removes the shop's.
    pub description_html: Field<String>,
    /// Brand or vendor.
    pub brand: Field<String>,
    /// The manufacturer's name and contact details, as plain text.
    pub manufacturer: Field<String>,
    /// Warnings, as plain text.
    pub safety_information: Field<String>,
    /// The page title for search engines.
    pub seo_title: Field<String>,
    /// The page description for search engines.
    pub seo_description: Field<String>,
    /// Alt texts by image address.
    pub image_alts: Option<BTreeMap<String, String>>,
    /// Colours as `#rrggbb`, by option value.
    pub swatches: Option<BTreeMap<String, String>>,
    /// Tags, without duplicates.
    pub tags: Option<Vec<String>>,
    /// Categories, without duplicates. The first is the main one.
    pub categories: Option<Vec<CategoryPath>>,
    /// https URLs (http if the options accept it), or local paths that start with one slash, without duplicates.
    pub images: Option<Vec<String>>,
    /// Whether the file has no column for further categories, so that an existing product keeps its own.
    pub keeps_more_categories: bool,
    /// Whether the product sells only by its link.
    pub unlisted: Option<bool>,
    /// The minimum, maximum and step of the quantity in an order.
    pub quantity: [Field<u32>; 3],
    /// Whether the product is stated not to be sold individually, which lifts a maximum of 1.
    #[serde(default)]
    pub allows_several: bool,
    /// The hand-picked related products: their slugs, or [references](Product::reference_to).
    pub related: Option<Vec<String>>,
    /// Shoppers' inputs, not yet validated.
    pub inputs: Option<Vec<ProductInput>>,
    /// At least one.
    pub variants: Vec<Variant>,
}

impl Product {
    /// The entry of [`Product::related`] for the product on a line of the same file. No slug has this form.
    pub fn reference_to(line: u32) -> String {
        format!("#{line}")
    }
}

/// A product's identity in the shop that exported it. Two shops can use the same id, so the SKU is part of it.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Source {
    /// The id, as written.
    pub id: String,
    /// The first SKU in the product's rows, as written.
    pub sku: Option<String>,
}

/// One item that can be bought.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Variant {
    /// Line on which the variant's row starts.
    pub line: u32,
    /// Up to three. All variants of a product have the same names in the same order, and different values.
    pub options: Option<Vec<OptionValue>>,
    /// Unique in the file (case-sensitive).
    pub sku: String,
    /// Whether `sku` was generated, because the file's was missing or repeated.
    pub sku_generated: bool,
    /// The price charged. A new variant needs one.
    pub price: Option<Money>,
    /// The struck-out price. Higher than `price` if the file has both.
    pub compare_at_price: Field<Money>,
    /// A running or future sale that has dates. `price` is then the regular price.
    #[serde(default)]
    pub sale: Field<Sale>,
    /// The currency that the file names. If `None`, the amounts are in the default currency, and an existing variant
    /// keeps its own currency. Prost's format can name a currency without a price, which keeps the amount.
    pub currency: Option<Currency>,
    /// Stock that a new variant starts with. With `stock_counted`, the stock that the shop is expected to have.
    pub stock: Option<u32>,
    /// Prost's format only: the available stock, which also replaces that of an existing variant. For an existing
    /// variant, refuse it if `stock` is missing, or if the shop's stock equals neither `stock` nor this.
    pub stock_counted: Option<u32>,
    /// The units at the default location, including those that are sold and not yet shipped. It overrides `stock`.
    #[serde(default)]
    pub on_hand: Option<u32>,
    /// The stock at which the variant counts as low.
    #[serde(default)]
    pub low_stock_threshold: Field<u32>,
    /// The contents of a bundle: 1 to 30 different SKUs.
    #[serde(default)]
    pub components: Field<Vec<Component>>,
    /// How stock is counted.
    pub stock_policy: Option<StockPolicy>,
    /// WooCommerce only: whether the variant is in stock, if the row says so without a quantity.
    pub in_stock: Option<bool>,
    /// Whether the variant is hidden from shoppers. All variants of a draft product are drafts.
    pub draft: Option<bool>,
    /// The values that only follow from empty or missing cells.
    pub assumed: Assumed,
    /// Shipping weight.
    pub weight_grams: Field<u32>,
    /// Tax class of up to [`domain::MAX_TAX_CLASS_CHARS`] characters. `Empty` is the standard class.
    #[serde(default)]
    pub tax_class: Field<String>,
    /// Shipping class of up to [`domain::MAX_TAX_CLASS_CHARS`] characters.
    #[serde(default)]
    pub shipping_class: Field<String>,
    /// Customs tariff code of 6 to 12 digits.
    #[serde(default)]
    pub tariff_code: Field<String>,
    /// Two-letter code of the country of origin.
    #[serde(default)]
    pub origin_country: Field<String>,
    /// Whether the file says that the variant is taxed. If it names no class, `zero-rate` becomes the standard class,
    /// and any other class stays.
    #[serde(default)]
    pub marked_taxable: bool,
    /// Whether the variant is shipped.
    pub requires_shipping: Option<bool>,
    /// Whether the variant is excluded from returns.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub final_sale: Option<bool>,
    /// GTIN or other barcode, as written.
    pub barcode: Field<String>,
    /// The variant's own image, which need not be among the product's.
    pub image: Field<String>,
    /// Net content, for the unit price.
    pub net_content: Field<NetContent>,
    /// The supplier's id, as written.
    pub supplier_id: Field<String>,
    /// The cost per unit, in the currency of `price`.
    pub cost: Field<Money>,
    /// Changes from the columns of custom fields. `metadata` overrides them.
    pub fields: Vec<MetadataChange>,
    /// Like `fields`, for the private metadata.
    pub private_fields: Vec<MetadataChange>,
    /// Changes to the public metadata, sorted by key.
    pub metadata: Vec<MetadataChange>,
    /// Changes to the private metadata, sorted by key.
    pub private_metadata: Vec<MetadataChange>,
    /// WooCommerce only: a sentence about the download files that the variant needs.
    pub missing_files: Option<String>,
    /// WooCommerce only: the id of the variant's row, followed by `/` and a value for each "any" attribute.
    pub source_id: Option<String>,
    /// Prost's format only: the variant's id in the exporting shop, as written. It is a precondition: the id must
    /// belong to the variant that has this SKU.
    pub id: Option<String>,
    /// Prost's format only: the exported version. It is a precondition for every change except the stock.
    pub version: Option<i64>,
}

/// A variant in a bundle.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Component {
    /// The variant's SKU.
    pub sku: String,
    /// The units in one bundle: 1 to 999.
    pub quantity: u32,
}

/// A sale price with a start, an end or both.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sale {
    /// Lower than the regular price, if the file has that.
    pub price: Money,
    /// The first moment of the sale.
    pub starts_at: Option<DateTime<Utc>>,
    /// The first moment after the sale.
    pub ends_at: Option<DateTime<Utc>>,
}

/// Values of a [`Variant`] that its row does not state. A new variant gets them, and an existing one keeps its own.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Assumed {
    /// Whether `stock_policy` counts the stock.
    pub tracking: bool,
    /// Whether `stock_policy` allows backorders.
    pub backorders: bool,
    /// That a row which allows backorders is untracked. An existing variant that is tracked gets the backorders.
    pub untracked_despite_backorders: bool,
    /// `draft`.
    pub draft: bool,
    /// That `price` is the regular price: it is a sale price, in a file that has no other.
    pub regular_price: bool,
}

/// A variant's value for one option, such as Size: L.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct OptionValue {
    /// Never empty.
    pub name: String,
    /// Never empty.
    pub value: String,
}

/// How a variant's stock is counted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, domain::Named)]
#[serde(rename_all = "snake_case")]
pub enum StockPolicy {
    /// Sold while there is stock.
    Tracked,
    /// Sold without counting.
    Untracked,
    /// Counted, and also sold when out of stock.
    Backorder,
}

/// How much a variant contains, such as 0.75 l.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct NetContent {
    /// Positive.
    #[serde(with = "decimal_text")]
    pub amount: Decimal,
    /// Unit of `amount`.
    pub unit: Unit,
}

/// Unit of a net content.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, domain::Named)]
#[serde(rename_all = "snake_case")]
pub enum Unit {
    /// Gram.
    G,
    /// Kilogram.
    Kg,
    /// Millilitre.
    Ml,
    /// Litre.
    L,
    /// Metre.
    M,
    /// Square metre.
    M2,
    /// Piece.
    Item,
}

/// A word that is not a [`Unit`].
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("\"{0}\" is not a unit; use g, kg, ml, l, m, m2 or item")]
pub struct UnknownUnit(String);

impl FromStr for Unit {
    type Err = UnknownUnit;

    fn from_str(word: &str) -> Result<Self, UnknownUnit> {
        let known = Unit::ALL.into_iter().find(|unit| unit.as_str().eq_ignore_ascii_case(word));
        known.ok_or_else(|| UnknownUnit(word.to_owned()))
    }
}

mod decimal_text {
    use rust_decimal::Decimal;
    use serde::{Deserialize, Deserializer, Serializer};

    pub fn serialize<S: Serializer>(amount: &Decimal, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(amount)
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Decimal, D::Error> {
        String::deserialize(deserializer)?.parse().map_err(serde::de::Error::custom)
    }
}
