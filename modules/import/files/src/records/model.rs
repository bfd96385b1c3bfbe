//! The records in a file that does not hold products.

use std::fmt;

use cart_client::imports::ImportedDiscount;
use chrono::{DateTime, Utc};
use domain::Money;
use orders_client::imported::{CustomerRecord, OrderRecord};
use payments_client::gift_cards::ImportedGiftCard;
use products_client::reviews::ReviewStatus;
use users_client::imports::ImportedPassword;

use crate::{Format, Issue};

/// The subject of a file that does not hold products.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Kind {
    /// Stock by variant and location.
    Inventory,
    /// URL redirects.
    Redirects,
    /// Customers.
    Customers,
    /// WordPress's `wp_users`.
    Passwords,
    /// Orders.
    Orders,
    /// Discounts.
    Discounts,
    /// Product reviews.
    Reviews,
    /// The balances of gift cards.
    GiftCards,
    /// Shopify's translations.
    Translations,
}

impl Kind {
    /// Every kind. A file has the first one that fits its headings.
    pub const ALL: [Kind; 9] = [
        Kind::Passwords,
        Kind::Translations,
        Kind::Orders,
        Kind::Reviews,
        Kind::GiftCards,
        Kind::Inventory,
        Kind::Redirects,
        Kind::Customers,
        Kind::Discounts,
    ];

    /// The name in lower case.
    pub fn as_str(self) -> &'static str {
        match self {
            Kind::Inventory => "inventory",
            Kind::Redirects => "redirects",
            Kind::Customers => "customers",
            Kind::Passwords => "passwords",
            Kind::Orders => "orders",
            Kind::Discounts => "discounts",
            Kind::Reviews => "reviews",
            Kind::Translations => "translations",
            Kind::GiftCards => "gift cards",
        }
    }

    pub(crate) fn format(self) -> Format {
        if self == Kind::Passwords { Format::WooCommerce } else { Format::Shopify }
    }
}

/// An open file, whose records are read on request.
pub struct RecordFile {
    /// The subject of its records.
    pub kind: Kind,
    /// The shop software that exported it.
    pub format: Format,
    /// The site that it was fetched from. A later fetch from there withdraws the records that are gone.
    pub site: Option<String>,
    /// Name of the text encoding.
    pub encoding: String,
    /// Number of non-empty rows below the headings.
    pub rows: u32,
    /// All headings, as written.
    pub headings: Vec<String>,
    /// Headings of the columns that have data and are not imported.
    pub unused_columns: Vec<String>,
    /// The issues that belong to no entry, ordered by line.
    pub issues: Vec<Issue>,
    /// Number of entries.
    pub count: usize,
    /// Number of reviews that are [unmoderated](Review::is_unmoderated).
    pub unmoderated_reviews: usize,
    /// The locations of Shopify's inventory, in the order of the file.
    pub locations: Vec<String>,
    /// Reads the entry at an index below `count`. The result is the same each time.
    pub read_entry: Box<dyn Fn(usize) -> Entry + Send + Sync>,
}

impl RecordFile {
    /// Number of entries.
    pub fn count(&self) -> usize {
        self.count
    }

    /// Reads the entry at an index below `count`.
    pub fn entry(&self, index: usize) -> Entry {
        (self.read_entry)(index)
    }

    /// Reads the entries in file order.
    pub fn entries(&self) -> impl Iterator<Item = Entry> {
        (0..self.count).map(|index| self.entry(index))
    }
}

impl fmt::Debug for RecordFile {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("RecordFile").field("kind", &self.kind).field("count", &self.count).finish_non_exhaustive()
    }
}

/// A record, or the reason why it is left out.
#[derive(Debug, Clone, PartialEq)]
pub struct Entry {
    /// Line of the record's first row.
    pub line: u32,
    /// The record's key, such as an email address or order number. Empty if it has none, or repeats an earlier one.
    pub label: String,
    /// `None` if one of the issues skips or refuses the record.
    pub record: Option<Record>,
    /// Notices, or the one reason why the record is left out.
    pub issues: Vec<Issue>,
    /// An order's total, even if the order is refused for another cell.
    pub total: Option<Money>,
    /// An order that can be priced again.
    pub sale: Option<crate::PastSale>,
}

/// A record of any [`Kind`].
#[derive(Debug, Clone, PartialEq)]
pub enum Record {
    /// A variant's stock.
    Stock(StockLevel),
    /// A row of a stock count.
    Count(StockCount),
    /// A redirect.
    Redirect(Redirect),
    /// A customer.
    Customer(Box<CustomerRecord>),
    /// A password hash.
    Password(ImportedPassword),
    /// An order.
    Order(Box<OrderRecord>),
    /// A discount.
    Discount(Box<ImportedDiscount>),
    /// An object's translations.
    Translations(Box<crate::TranslatedObject>),
    /// A review.
    Review(Box<Review>),
    /// A gift card, with the email address of its holder.
    GiftCard(ImportedGiftCard, Option<String>),
    /// The source no longer has the record of the entry's label.
    Withdrawn,
}

/// A review with a rating.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Review {
    /// The product's URL or path in the source.
    pub product_url: String,
    /// The product's id in WooCommerce.
    pub product_id: Option<String>,
    /// 1 to 5 stars.
    pub rating: i32,
    /// Plain text; may be empty.
    pub text: String,
    /// The name to show.
    pub author_name: Option<String>,
    /// The author's email address.
    pub email: Option<String>,
    /// Its status in the source.
    pub status: ReviewStatus,
    /// Whether it is pending in a source that may show it all the same.
    pub is_unmoderated: bool,
    /// The shop's reply, as plain text.
    pub reply: Option<String>,
    /// When it was written.
    pub created_at: DateTime<Utc>,
}

/// A variant's stock. It has a handle, a SKU or both.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StockLevel {
    /// The product's slug.
    pub handle: Option<String>,
    /// The option values, of which a product without options has none. `None` if the file has no such columns.
    pub options: Option<Vec<String>>,
    /// The SKU, which several variants can share.
    pub sku: Option<String>,
    /// The units that can be sold, at all locations.
    pub available: u32,
    /// Those at each of [`RecordFile::locations`]. A negative quantity is 0 here, and lowers only `available`.
    pub by_location: Vec<u32>,
    /// The customs tariff code, if the row has one.
    pub tariff_code: Option<String>,
    /// The country of origin, if the row has one.
    pub origin_country: Option<String>,
}

/// The counted units of a variant at one location. It has a SKU or a barcode.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StockCount {
    /// The variant's SKU.
    pub sku: Option<String>,
    /// Its barcode, if the row has no SKU.
    pub barcode: Option<String>,
    /// The location's name; `None` for the default one.
    pub location: Option<String>,
    /// The units on the shelf. Negative only if it equals `expected_on_hand`.
    pub on_hand: i32,
    /// The units that the shop had on hand when the file was exported.
    pub expected_on_hand: Option<i32>,
}

/// A redirect. Each side is a path or an absolute URL, as written.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Redirect {
    /// The old URL.
    pub from: String,
    /// The target.
    pub to: String,
}
