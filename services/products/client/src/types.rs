//! Requests and answers, as they stand in JSON.

use chrono::{DateTime, Utc};
use events::{CategoryId, Money, ProductGroupId, ProductId};
use garde::Validate;
use serde::{Deserialize, Serialize};
use service::Page;
use utoipa::ToSchema;
use uuid::Uuid;

use crate::rules::{named, not_blank};
use crate::{NetContent, ProductOption, StockPolicy};

/// The state of all that a catalogue tells: see [`crate::ProductsApi::version`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CatalogueVersion(pub u128);

/// One variant of a product: the thing that has a SKU, a price and stock, and goes into a cart.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct Product {
    /// Its id.
    pub id: ProductId,
    /// Name as shown.
    pub name: String,
    /// What there is to say about it.
    pub description: Option<String>,
    /// Stock keeping unit, unique in the catalogue.
    pub sku: String,
    /// Price of one.
    pub price: Money,
    /// What can be sold now, holds taken off; never negative.
    pub stock_quantity: i32,
    /// Can at least one be sold now?
    pub in_stock: bool,
    /// Its category, if it has one.
    pub category_id: Option<CategoryId>,
    /// Where its picture lies: a path on the gateway, or an https URL.
    pub image_url: Option<String>,
    /// All its pictures: the one of `image_url` first, then further views.
    #[serde(default)]
    pub images: Vec<String>,
    /// Who delivers it, in the shop's own books.
    pub supplier_id: Option<Uuid>,
    /// Counted up by every change of the catalogue entry; stock moves do not count.
    pub version: i64,
    /// When it came into the catalogue.
    pub created_at: DateTime<Utc>,
    /// When its entry or its stock was last changed by hand.
    pub updated_at: DateTime<Utc>,
    /// The group that it shares with its other variants.
    #[serde(default = "unknown_group")]
    pub group_id: ProductGroupId,
    /// The choices that distinguish it within its group; empty for a simple product.
    #[serde(default)]
    pub options: Vec<ProductOption>,
    /// Shoppers cannot list, find or buy a draft.
    #[serde(default)]
    pub draft: bool,
    /// The struck-out price; always higher than `price`.
    #[serde(default)]
    pub compare_at_price: Option<Money>,
    /// The lowest price of the 30 days before the current price began. Only with a compare-at price.
    #[serde(default)]
    pub lowest_prior_price: Option<Money>,
    /// Whether stock limits sales.
    #[serde(default)]
    pub stock_policy: StockPolicy,
    /// Units sold beyond the stock.
    #[serde(default)]
    pub backordered_quantity: i32,
    /// Shipping weight in grams.
    #[serde(default)]
    pub weight_grams: Option<i32>,
    /// GTIN, ISBN or another barcode.
    #[serde(default)]
    pub barcode: Option<String>,
    /// The quantity in one unit, for the unit price.
    #[serde(default)]
    pub net_content: Option<NetContent>,
    /// Brand or vendor.
    #[serde(default)]
    pub brand: Option<String>,
    /// Tags for search and filters.
    #[serde(default)]
    pub tags: Vec<String>,
    /// All its categories; the first is `category_id`.
    #[serde(default)]
    pub category_ids: Vec<CategoryId>,
}

/// Responses of releases without variants name no group.
fn unknown_group() -> ProductGroupId {
    ProductGroupId(Uuid::nil())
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
            compare_at_price: None,
            lowest_prior_price: None,
            stock_policy: StockPolicy::Tracked,
            backordered_quantity: 0,
            weight_grams: None,
            barcode: None,
            net_content: None,
            brand: None,
            tags: Vec::new(),
            category_ids: Vec::new(),
        }
    }

    /// Tells one representation from another: version, and stock after the point.
    ///
    /// As `If-Match` the stock counts only for an edit that replaces it: a sale in between does not stand in the way of
    /// any other.
    pub fn etag(&self) -> String {
        format!("\"{}.{}\"", self.version, self.stock_quantity)
    }
}

/// What a write has to find unchanged.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Precondition {
    /// The product has this version.
    Version(i64),
    /// It has this version, and this stock if the write replaces that.
    Representation(i64, i32),
    /// The product exists (`If-Match: *`): the last writer wins.
    Exists,
    /// One of these is so.
    AnyOf(Vec<Precondition>),
}

impl Precondition {
    /// Reads an `If-Match` header: one entity tag or several, or `*`. `None` if it names nothing that could ever be current.
    pub fn parse(header: &str) -> Option<Precondition> {
        if header.trim() == "*" {
            return Some(Precondition::Exists);
        }
        // A comma within a tag is none of ours: what it leaves on either side is no tag.
        let mut tags: Vec<Precondition> = header.split(',').filter_map(Precondition::of_tag).collect();
        if tags.len() > 1 { Some(Precondition::AnyOf(tags)) } else { tags.pop() }
    }

    fn of_tag(tag: &str) -> Option<Precondition> {
        let tag = tag.trim().strip_prefix('"')?.strip_suffix('"')?;
        match tag.split_once('.') {
            Some((version, stock)) => Some(Precondition::Representation(version.parse().ok()?, stock.parse().ok()?)),
            None => tag.parse().ok().map(Precondition::Version),
        }
    }

    /// The same as an `If-Match` header.
    pub fn header(&self) -> String {
        match self {
            Precondition::Version(version) => format!("\"{version}\""),
            Precondition::Representation(version, stock) => format!("\"{version}.{stock}\""),
            Precondition::Exists => "*".to_owned(),
            Precondition::AnyOf(tags) => tags.iter().map(Precondition::header).collect::<Vec<_>>().join(", "),
        }
    }
}

/// A category of the catalogue.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Category {
    /// Its id.
    pub id: CategoryId,
    /// Unique among its siblings, ignoring case.
    pub name: String,
    /// The category that contains it; null at the top.
    #[serde(default)]
    pub parent_id: Option<CategoryId>,
    /// A sentence or two.
    pub description: Option<String>,
    /// When it was made.
    pub created_at: DateTime<Utc>,
    /// When it was last changed.
    pub updated_at: DateTime<Utc>,
}

/// A new category.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate)]
#[serde(deny_unknown_fields)]
pub struct CreateCategory {
    /// Unique among its siblings, ignoring case.
    #[garde(length(chars, max = 100), custom(not_blank))]
    #[schema(min_length = 1, max_length = 100)]
    pub name: String,
    /// A sentence or two.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, max = 2000))]
    #[schema(max_length = 2000)]
    pub description: Option<String>,
    /// The category that contains it; categories nest up to 10 levels deep.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub parent_id: Option<CategoryId>,
}

/// What to change of a category; what is absent stays, `null` takes the description away.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate)]
#[serde(deny_unknown_fields)]
pub struct UpdateCategory {
    /// Unique among its siblings, ignoring case.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, max = 100), inner(custom(not_blank)))]
    #[schema(min_length = 1, max_length = 100)]
    pub name: Option<String>,
    /// A sentence or two.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "named")]
    #[garde(inner(length(chars, max = 2000)))]
    #[schema(value_type = Option<String>, max_length = 2000)]
    pub description: Option<Option<String>>,
    /// The category that contains it; `null` moves it to the top.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "named")]
    #[garde(skip)]
    #[schema(value_type = Option<CategoryId>)]
    pub parent_id: Option<Option<CategoryId>>,
}

/// A page of one category's products.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct CategoryProducts {
    /// The category that was asked for.
    pub category_id: CategoryId,
    /// Its products, by name; the cursors are those of the list with `sort=name`.
    pub products: Page<Product>,
}

/// A change of the stock: exactly one of `set` and `adjust`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate)]
#[serde(deny_unknown_fields)]
pub struct StockAdjustment {
    /// What can be sold from now on, e.g. after a stock-take.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(range(min = 0))]
    #[schema(minimum = 0)]
    pub set: Option<i32>,
    /// So many more, or fewer if negative.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub adjust: Option<i32>,
    /// The stock that was read. If it is another by now, nothing is changed: a count would bring sold units back.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(range(min = 0))]
    #[schema(minimum = 0)]
    pub expected_stock: Option<i32>,
    /// Why, for the history.
    #[garde(length(chars, max = 500), custom(not_blank))]
    #[schema(min_length = 1, max_length = 500)]
    pub reason: String,
}

impl StockAdjustment {
    /// From now on `quantity` can be sold.
    pub fn set(quantity: i32, reason: impl Into<String>) -> Self {
        Self { set: Some(quantity), adjust: None, expected_stock: None, reason: reason.into() }
    }

    /// `change` more can be sold; fewer if it is negative.
    pub fn adjust(change: i32, reason: impl Into<String>) -> Self {
        Self { set: None, adjust: Some(change), expected_stock: None, reason: reason.into() }
    }
}

/// A page of one product's history.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct StockHistory {
    /// The product that was asked for.
    pub product_id: ProductId,
    /// What was received, taken out and corrected, newest first; the cursors are those of the product's own list.
    pub entries: Page<StockEntry>,
}

/// One change of the stock by hand.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct StockEntry {
    /// Its id; time-ordered.
    pub id: Uuid,
    /// The product.
    pub product_id: ProductId,
    /// So many more; fewer if negative.
    pub change: i32,
    /// What could be sold after it.
    pub stock_quantity: i32,
    /// Why.
    pub reason: String,
    /// Who: a user's id, or `seed`.
    pub actor: String,
    /// When.
    pub created_at: DateTime<Utc>,
}

/// Where uploads are served; their file name comes after it.
pub const UPLOADS: &str = "/pictures/";

/// An uploaded picture has at most so many bytes: as much as fits into a GraphQL request.
pub const MAX_PICTURE_BYTES: usize = 700_000;

/// Is this a file name that an upload can have? A SHA-256 in lower case, and an ending.
pub fn is_upload_name(file: &str) -> bool {
    file.split_once('.').is_some_and(|(hash, ending)| {
        let is_hash = hash.len() == 64 && hash.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'));
        is_hash && ["png", "jpg", "webp", "avif"].contains(&ending)
    })
}

/// Is this a file name that a picture can have? Letters, digits, `.`, `_` and `-`, at most 200.
pub fn is_picture_name(file: &str) -> bool {
    (1..=200).contains(&file.len()) && file.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte))
}

/// A picture to be stored.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewPicture {
    /// `image/png`, `image/jpeg`, `image/webp` or `image/avif`.
    pub content_type: String,
    /// The file, at most [`MAX_PICTURE_BYTES`].
    pub bytes: axum::body::Bytes,
}

/// A picture that was stored.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct UploadedPicture {
    /// Its path on the gateway, for a product's `image_url` or `images`.
    pub url: String,
    /// What it is.
    pub content_type: String,
    /// Its bytes.
    pub size: i32,
    /// When it was first stored.
    pub created_at: DateTime<Utc>,
}

/// A picture as it is served.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Picture {
    /// E.g. `image/svg+xml`.
    pub content_type: String,
    /// Strong entity tag with its quotes.
    pub etag: String,
    /// The file.
    pub bytes: axum::body::Bytes,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_etag_round_trips_as_a_precondition() {
        assert_eq!(Precondition::parse("\"7.12\""), Some(Precondition::Representation(7, 12)));
        assert_eq!(Precondition::parse(" * "), Some(Precondition::Exists));
        for header in ["7", "W/\"7.1\"", "\"abc\"", "\"\"", ""] {
            assert_eq!(Precondition::parse(header), None, "{header}");
        }
        let (version, representation) = (Precondition::Version(3), Precondition::Representation(3, 0));
        let any_of = Precondition::AnyOf(vec![version.clone(), representation.clone()]);
        assert_eq!(Precondition::parse("\"3\",W/\"7.1\", \"a,b\", \"3.0\""), Some(any_of.clone()));
        for seen in [version, representation, Precondition::Exists, any_of] {
            assert_eq!(Precondition::parse(&seen.header()), Some(seen));
        }
    }
}
