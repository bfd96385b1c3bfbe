//! Request and response types of the products REST API.

use std::collections::BTreeMap;

use chrono::{DateTime, NaiveDate, Utc};
use domain::rules::filled;
use domain::{BundleComponent, CategoryId, Metadata, Money, ProductGroupId, ProductId, PurchaseRules};
use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::Page;
use uuid::Uuid;

use crate::prices::PriceTier;
use crate::{Availability, NetContent, ProductOption, StockPolicy};

/// Version of the public catalogue without its stock. See [`crate::ProductsApi::version`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CatalogueVersion(pub u128);

/// One variant of a product: the thing that has a SKU, a price and stock, and goes into a cart.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct Product {
    /// The product's id.
    pub id: ProductId,
    /// The name, including the values of its options.
    pub name: String,
    /// The description as plain text. The product group may also have it as HTML.
    pub description: Option<String>,
    /// Stock keeping unit, unique in the catalogue.
    pub sku: String,
    /// The price per unit, after the price lists of the caller's country, currency and customer group.
    pub price: Money,
    /// Units in stock that are not reserved; never negative. It limits sales only if stock is tracked without
    /// backorders.
    pub stock_quantity: i32,
    /// Whether the smallest quantity that its quantity rule allows can be bought now.
    pub in_stock: bool,
    /// Main category, if any.
    #[graphql(skip)]
    pub category_id: Option<CategoryId>,
    /// The main image: a path on the gateway, or an https URL.
    pub image_url: Option<String>,
    /// All images of the product, starting with its main image.
    #[serde(default)]
    pub images: Vec<String>,
    /// Id of the supplier in the shop's own records.
    #[graphql(skip)]
    pub supplier_id: Option<Uuid>,
    /// Increases with every change to the product except stock movements. Pass it as the expected version of an update.
    pub version: i64,
    /// When the product was created.
    pub created_at: DateTime<Utc>,
    /// When the product or its stock was last edited. Sales do not count.
    pub updated_at: DateTime<Utc>,
    /// The id of the group that it shares with its other variants.
    #[serde(default = "unknown_group")]
    pub group_id: ProductGroupId,
    /// The choices that distinguish it within its group; empty for a simple product.
    #[serde(default)]
    #[graphql(skip)]
    pub options: Vec<ProductOption>,
    /// Whether the product is a draft. Shoppers cannot list, find or buy a draft.
    #[serde(default)]
    pub draft: bool,
    /// Whether the product sells only by its link, and is in no list, search, sitemap or feed.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub unlisted: bool,
    /// The struck-out price; always higher than the price.
    #[serde(default)]
    pub compare_at_price: Option<Money>,
    /// The lowest price of the 30 days before the current price began, which EU shops must show beside a reduction.
    /// Null without a compare-at price, or if the price has never changed.
    #[serde(default)]
    pub lowest_prior_price: Option<Money>,
    /// Whether stock limits its sales.
    #[serde(default)]
    pub stock_policy: StockPolicy,
    /// Units sold beyond the stock.
    #[serde(default)]
    pub backordered_quantity: i32,
    /// Shipping weight in grams.
    #[serde(default)]
    pub weight_grams: Option<i32>,
    /// Tax class, which selects the tax rate. Null is the standard class.
    #[serde(default)]
    pub tax_class: Option<String>,
    /// Shipping class, for which shipping methods can have a price; null if the variant has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shipping_class: Option<String>,
    /// Customs tariff (HS) code of 6 to 12 digits, for shipping labels of exports; null if it is not set.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tariff_code: Option<String>,
    /// ISO 3166-1 alpha-2 code of the country in which it was made, for customs; null if it is not set.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub origin_country: Option<String>,
    /// False for a product that is not shipped, such as a download.
    #[serde(default = "shipped")]
    pub requires_shipping: bool,
    /// GTIN, ISBN or another barcode.
    #[serde(default)]
    pub barcode: Option<String>,
    /// The quantity in one unit, for the unit price.
    #[serde(default)]
    #[graphql(skip)]
    pub net_content: Option<NetContent>,
    /// Brand or vendor.
    #[serde(default)]
    pub brand: Option<String>,
    /// Tags for search and filters.
    #[serde(default)]
    pub tags: Vec<String>,
    /// All its categories; the first is `category_id`.
    #[serde(default)]
    #[graphql(skip)]
    pub category_ids: Vec<CategoryId>,
    /// Public metadata, sorted by key.
    #[serde(default, skip_serializing_if = "Metadata::is_empty")]
    pub metadata: Metadata,
    /// The stored prices. Absent unless a price list has replaced them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub base: Option<BasePrices>,
    /// Lower unit prices for larger quantities, smallest quantity first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub price_tiers: Vec<PriceTier>,
    /// Translations of the option names, option values and tags, by their stored text. Absent if there are none.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[graphql(skip)]
    pub option_labels: BTreeMap<String, String>,
    /// Translations of the values in `metadata`, by key. Absent if there are none.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[graphql(skip)]
    pub field_texts: BTreeMap<String, String>,
    /// Inputs, quantity rule and downloads. Absent if the product has none.
    #[serde(default, skip_serializing_if = "PurchaseRules::is_empty")]
    #[graphql(skip)]
    pub rules: PurchaseRules,
    /// The contents of a bundle, from which its stock and stock policy follow. Absent for other variants.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[graphql(skip)]
    pub components: Vec<BundleComponent>,
    /// The weight of a bundle's contents. Absent for other variants.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub contents_weight: Option<ContentsWeight>,
    /// The date of the first expected delivery that has units left for a new backorder; null if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expected_on: Option<NaiveDate>,
    /// The stock at which it counts as low; null if the shop's threshold applies.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub low_stock_threshold: Option<i32>,
}

/// A product's prices without price lists.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct BasePrices {
    /// Unit price.
    pub price: Money,
    /// The struck-out price.
    pub compare_at_price: Option<Money>,
    /// The lowest price of the 30 days before the current price began.
    pub lowest_prior_price: Option<Money>,
}

fn shipped() -> bool {
    true
}

/// Responses of releases without variants name no group.
fn unknown_group() -> ProductGroupId {
    ProductGroupId(Uuid::nil())
}

/// The weight of the shipped contents of one bundle.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ContentsWeight {
    /// The sum of the known weights, in grams.
    pub grams: u32,
    /// Whether each component has a weight.
    pub is_complete: bool,
}

impl Product {
    /// A published simple product without stock, in a group that has its id.
    pub fn new(id: ProductId, name: impl Into<String>, sku: impl Into<String>, price: Money) -> Product {
        let now = Utc::now();
        Product {
            id,
            name: name.into(),
            description: None,
            sku: sku.into(),
            price,
            stock_quantity: 0,
            in_stock: false,
            category_id: None,
            image_url: None,
            images: Vec::new(),
            supplier_id: None,
            version: 1,
            created_at: now,
            updated_at: now,
            group_id: ProductGroupId(id.0),
            options: Vec::new(),
            draft: false,
            unlisted: false,
            compare_at_price: None,
            lowest_prior_price: None,
            stock_policy: StockPolicy::Tracked,
            backordered_quantity: 0,
            weight_grams: None,
            tax_class: None,
            shipping_class: None,
            tariff_code: None,
            origin_country: None,
            requires_shipping: true,
            barcode: None,
            net_content: None,
            brand: None,
            tags: Vec::new(),
            category_ids: Vec::new(),
            metadata: Metadata::default(),
            rules: PurchaseRules::default(),
            base: None,
            price_tiers: Vec::new(),
            option_labels: BTreeMap::new(),
            field_texts: BTreeMap::new(),
            components: Vec::new(),
            contents_weight: None,
            expected_on: None,
            low_stock_threshold: None,
        }
    }

    /// Returns the grams by which one unit's shipping is priced: its own weight, or else that of a bundle's contents.
    pub fn shipping_grams(&self) -> Option<u32> {
        let own = self.weight_grams.map(i32::unsigned_abs);
        own.filter(|grams| *grams > 0).or(self.contents_weight.map(|it| it.grams)).or(own)
    }

    /// Like [`Product::shipping_grams`], but `None` if the weight of a component is missing from it.
    pub fn parcel_grams(&self) -> Option<u32> {
        let has_own = self.weight_grams.is_some_and(|grams| grams > 0);
        self.shipping_grams().filter(|_| has_own || self.contents_weight.is_none_or(|it| it.is_complete))
    }

    /// Gives the components that were sold the names that this bundle has for them, which may be translated.
    pub fn name_components(&self, sold: &mut [BundleComponent]) {
        for component in sold {
            if let Some(own) = self.components.iter().find(|own| own.product_id == component.product_id) {
                component.name.clone_from(&own.name);
            }
        }
    }

    /// Returns whether and how soon it can be bought.
    pub fn availability(&self) -> Availability {
        let least = self.rules.quantity.map_or(1, |rule| rule.min.cast_signed());
        match (self.in_stock, self.stock_policy) {
            (false, _) => Availability::SoldOut,
            (true, StockPolicy::Backorder) if self.stock_quantity < least => Availability::Backorder,
            (true, _) => Availability::InStock,
        }
    }

    /// Returns the stored prices, whether or not a price list has replaced them.
    pub fn base_prices(&self) -> BasePrices {
        let Product { price, compare_at_price, lowest_prior_price, .. } = *self;
        self.base.unwrap_or(BasePrices { price, compare_at_price, lowest_prior_price })
    }

    /// Returns the entity tag, `"VERSION.STOCK"`.
    ///
    /// In `If-Match`, the stock part is checked only for an edit that replaces the stock, so a sale does not block
    /// other edits.
    pub fn etag(&self) -> String {
        format!("\"{}.{}\"", self.version, self.stock_quantity)
    }
}

/// Precondition of a product update, as given in `If-Match`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Precondition {
    /// The product has this version.
    Version(i64),
    /// The product has this version and, if the update replaces the stock, this stock.
    Representation(i64, i32),
    /// The product exists (`If-Match: *`): the last writer wins.
    Exists,
    /// At least one of these preconditions holds.
    AnyOf(Vec<Precondition>),
}

impl Precondition {
    /// Parses an `If-Match` header: one or more entity tags, or `*`. `None` if no tag could ever match.
    pub fn parse(header: &str) -> Option<Precondition> {
        if header.trim() == "*" {
            return Some(Precondition::Exists);
        }
        // Our tags contain no commas. Splitting a foreign tag at one leaves only invalid fragments.
        let mut tags: Vec<Precondition> = header.split(',').filter_map(Precondition::of_tag).collect();
        if tags.len() > 1 { Some(Precondition::AnyOf(tags)) } else { tags.pop() }
    }

    fn of_tag(tag: &str) -> Option<Precondition> {
        let tag = tag.trim().strip_prefix('"')?.strip_suffix('"')?;
        match tag.split_once('.') {
            Some((version, stock)) => {
                // Price lists and translations, whose digest follows a plus sign, do not block an edit.
                let stock = stock.split_once('+').map_or(stock, |(stock, _)| stock);
                Some(Precondition::Representation(version.parse().ok()?, stock.parse().ok()?))
            }
            None => tag.parse().ok().map(Precondition::Version),
        }
    }

    /// Formats the precondition as an `If-Match` header.
    pub fn header(&self) -> String {
        match self {
            Precondition::Version(version) => format!("\"{version}\""),
            Precondition::Representation(version, stock) => format!("\"{version}.{stock}\""),
            Precondition::Exists => "*".to_owned(),
            Precondition::AnyOf(tags) => tags.iter().map(Precondition::header).collect::<Vec<_>>().join(", "),
        }
    }
}

/// A stock adjustment. Give exactly one of `set` and `adjust`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct StockAdjustment {
    /// The new number of units available for sale, without those that are sold and not yet shipped. For the units on
    /// the shelf, record a stock count.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(range(min = 0))]
    #[schema(maximum = 1000000000)]
    #[graphql(name = "setTo")]
    pub set: Option<i32>,
    /// The number of units to add; negative to remove units.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    #[schema(minimum = -1000000000, maximum = 1000000000)]
    #[graphql(name = "change")]
    pub adjust: Option<i32>,
    /// The stock quantity that the client last read. If it has changed since, the request fails with `stock_changed`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(range(min = 0))]
    pub expected_stock: Option<i32>,
    /// The reason, for the stock history; 1 to 500 characters.
    #[garde(length(chars, max = 500), custom(filled))]
    #[schema(min_length = 1)]
    pub reason: String,
}

impl StockAdjustment {
    /// Creates an adjustment that sets the available stock to `quantity`.
    pub fn set(quantity: i32, reason: impl Into<String>) -> Self {
        Self { set: Some(quantity), adjust: None, expected_stock: None, reason: reason.into() }
    }

    /// Creates an adjustment that adds `change` units, or removes them if it is negative.
    pub fn adjust(change: i32, reason: impl Into<String>) -> Self {
        Self { set: None, adjust: Some(change), expected_stock: None, reason: reason.into() }
    }
}

/// A page of one product's stock history.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct StockHistory {
    /// Id of the requested product.
    pub product_id: ProductId,
    /// Stock adjustments, newest first. The cursors also work in the product's own stock history.
    pub entries: Page<StockEntry>,
}

/// A manual stock adjustment. Reservations and sales are not included.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(name = "StockChange")]
pub struct StockEntry {
    /// The adjustment's id. Ids sort chronologically.
    pub id: Uuid,
    /// Product id.
    #[graphql(skip)]
    pub product_id: ProductId,
    /// The number of units added; negative if units were removed.
    pub change: i32,
    /// The number of units available for sale after the adjustment.
    pub stock_quantity: i32,
    /// The reason for the adjustment.
    pub reason: String,
    /// The actor: a user's id, `key:` followed by the id of an API key, `seed`, or `orders` after a refund or return.
    #[graphql(nullable)]
    pub actor: String,
    /// When the adjustment was made.
    #[graphql(name = "at")]
    pub created_at: DateTime<Utc>,
}

/// URL path prefix of uploaded images.
pub const UPLOADS: &str = "/pictures/";

/// Whether this is a valid file name for an upload: a lower-case SHA-256 hash and an image extension.
pub fn is_upload_name(file: &str) -> bool {
    file.split_once('.').is_some_and(|(hash, ending)| {
        let is_hash = hash.len() == 64 && hash.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'));
        is_hash && ["png", "jpg", "webp", "avif"].contains(&ending)
    })
}

/// Whether this is a valid image file name: 1 to 200 ASCII letters, digits, `.`, `_` or `-`.
pub fn is_picture_name(file: &str) -> bool {
    (1..=200).contains(&file.len()) && file.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte))
}

/// An image to upload.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewPicture {
    /// `image/png`, `image/jpeg`, `image/webp`, `image/gif` or `image/avif`.
    pub content_type: String,
    /// The file, at most [`MAX_PICTURE_BYTES`](crate::MAX_PICTURE_BYTES).
    pub bytes: axum::body::Bytes,
}

/// An uploaded image.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct UploadedPicture {
    /// Its path on the gateway, for a product's `image_url` or `images`.
    pub url: String,
    /// Media type, e.g. `image/png`.
    pub content_type: String,
    /// Size in bytes.
    pub size: i32,
    /// When it was first stored.
    pub created_at: DateTime<Utc>,
}

/// An image with the metadata needed to serve it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Picture {
    /// E.g. `image/svg+xml`.
    pub content_type: String,
    /// Strong entity tag with its quotes.
    pub etag: String,
    /// The file.
    pub bytes: axum::body::Bytes,
}
