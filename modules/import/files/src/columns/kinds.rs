//! Headings of the files that do not hold products, and the detection of their kind. Of several headings for one
//! column, the first is the current one.

use std::collections::{HashMap, HashSet};

use spreadsheets::Record;

use super::Column::{self, *};
use super::{Key, Part, Side, Vocabulary, headings as products, translations};
use crate::Kind;
use crate::records::inventory;

const INVENTORY: &[(&str, Column)] = &[
    ("Handle", Handle),
    ("URL handle", Handle),
    ("Title", Name),
    ("Name", Name),
    ("Option1 Name", OptionName(1)),
    ("Option1 Value", OptionValue(1)),
    ("SKU", Sku),
    ("Variant SKU", Sku),
    ("Location", Location),
    ("Available (not editable)", Available),
    ("Available", Available),
    ("On hand (current)", OnHand),
    ("On hand", OnHand),
    ("On hand (new)", OnHandNew),
    ("expected_on_hand", ExpectedOnHand),
    ("Committed (not editable)", Committed),
    ("Committed", Committed),
    ("Unavailable (not editable)", Unavailable),
    ("Unavailable", Unavailable),
    ("Incoming (not editable)", Unread),
    ("Incoming", Unread),
    ("HS Code", TariffCode),
    ("COO", OriginCountry),
    ("Bin name", Unread),
    ("Variant Packed Length", Unread),
    ("Variant Packed Width", Unread),
    ("Variant Packed Height", Unread),
    ("Barcode", Barcode),
    ("GTIN", Barcode),
    ("EAN", Barcode),
    ("Cost per item", Unread),
    ("Total", Unread),
];

/// A stock count has these too. In Shopify's inventory, they could be the names of locations.
const COUNT: &[(Column, &[&str])] = &[
    (OnHand, &["On hand (new)", "Counted", "Count", "Stock count", "Counted quantity", "Physical count", "On hand"]),
    (OnHand, &["Quantity on hand", "Qty on hand", "Stock on hand", "Units on hand", "On hand quantity", "On hand qty"]),
    (Location, &["Location", "Location name", "Stock location", "Warehouse", "Store", "Standort", "Lager", "Lagerort"]),
];

const REDIRECTS: &[(&str, Column)] =
    &[("Redirect from", OldUrl), ("Path", OldUrl), ("Redirect to", NewUrl), ("Target", NewUrl)];

const CUSTOMERS: &[(&str, Column)] = &[
    ("Customer ID", Id),
    ("First Name", FirstName),
    ("Last Name", LastName),
    ("Email", Email),
    ("Accepts Email Marketing", Consent),
    ("Accepts Marketing", Consent),
    ("Phone", Phone),
    ("Note", Note),
    ("Tax Exempt", TaxExempt),
    ("Tags", Tags),
];

const PASSWORDS: &[(&str, Column)] =
    &[("user_email", Email), ("email", Email), ("user_pass", PasswordHash), ("spam", Spam), ("deleted", Deleted)];

const ORDERS: &[(&str, Column)] = &[
    ("Name", Name),
    ("Email", Email),
    ("Financial Status", FinancialStatus),
    ("Fulfillment Status", FulfillmentStatus),
    ("Fulfilment Status", FulfillmentStatus),
    ("Currency", Currency),
    ("Subtotal", Subtotal),
    ("Shipping", ShippingPrice),
    ("Taxes", Taxes),
    ("Tax 1 Name", TaxName(1)),
    ("Tax 1 Value", TaxValue(1)),
    ("Duties", Duties),
    ("Total", Total),
    ("Discount Code", DiscountCode),
    ("Discount Amount", DiscountAmount),
    ("Shipping Method", ShippingMethod),
    ("Created at", CreatedAt),
    ("Lineitem quantity", ItemQuantity),
    ("Lineitem name", ItemName),
    ("Lineitem price", Price),
    ("Lineitem sku", Sku),
    ("Lineitem discount", ItemDiscount),
    ("Lineitem requires shipping", RequiresShipping),
    ("Lineitem taxable", Taxable),
    ("Notes", Note),
    ("Note Attributes", NoteAttributes),
    ("Cancelled at", CancelledAt),
    ("Canceled at", CancelledAt),
    ("Payment Method", PaymentMethod),
    ("Source", Channel),
    ("Refunded Amount", Refunded),
    ("Phone", Phone),
];

const DISCOUNTS: &[(&str, Column)] = &[
    ("Name", Name),
    ("Code", DiscountCode),
    ("Value", Value),
    ("Value Type", ValueType),
    ("Type", RowType),
    ("Discount Class", DiscountClass),
    ("Minimum Purchase Requirements", Minimum),
    ("Combines with Order Discounts", CombinesWithOrder),
    ("Combines with Product Discounts", CombinesWithProduct),
    ("Combines with Shipping Discounts", CombinesWithShipping),
    ("Customer Selection", CustomerSelection),
    ("Context", Context),
    ("Times Used In Total", TimesUsed),
    ("Times Used", TimesUsed),
    ("Applies Once Per Customer", OncePerCustomer),
    ("Once Per Customer", OncePerCustomer),
    ("Usage Limit Per Code", UsageLimit),
    ("Usage Limit", UsageLimit),
    ("Status", Status),
    ("Start", Start),
    ("Starts", Start),
    ("Start Date", Start),
    ("End", End),
    ("Ends", End),
    ("End Date", End),
];

/// Judge.me's, and those of Shopify's Product Reviews.
const REVIEWS: &[(&str, Column)] = &[
    ("product_handle", Handle),
    ("rating", Rating),
    ("title", Name),
    ("body", Description),
    ("review_date", CreatedAt),
    ("created_at", CreatedAt),
    ("curated", Status),
    ("state", Status),
    ("reviewer_name", Author),
    ("author", Author),
    ("reviewer_email", Email),
    ("email", Email),
    ("reply", Reply),
];

const TRANSLATIONS: &[(&str, Column)] = &[
    ("Type", RowType),
    ("Identification", Id),
    ("Field", FieldName),
    ("Locale", Locale),
    ("Market", Market),
    ("Status", Status),
    ("Default content", Original),
    ("Translated content", Translation),
];

const GIFT_CARDS: &[(&str, Column)] = &[
    ("Id", Id),
    ("Last Characters", LastCharacters),
    ("Email", Email),
    ("Recipient Email", RecipientEmail),
    ("Current Balance", Value),
    ("Balance", Value),
    ("Currency", Currency),
    ("Expires On", End),
    ("Expired?", Expired),
    ("Enabled?", Enabled),
    ("Disabled At", CancelledAt),
];

/// Each follows a prefix such as "Billing".
const ADDRESS: [(&str, Part); 11] = [
    ("Name", Part::Recipient),
    ("Company", Part::Company),
    ("Street", Part::Street),
    ("City", Part::City),
    ("Province Code", Part::Region),
    ("Province", Part::RegionName),
    ("Province Name", Part::RegionName),
    ("Zip", Part::PostalCode),
    ("Country Code", Part::Country),
    ("Country", Part::CountryName),
    ("Phone", Part::Telephone),
];

pub(super) fn headings(kind: Kind) -> Vec<(String, Column)> {
    let (own, prefixes): (_, &[(&str, Side)]) = match kind {
        Kind::Inventory => (INVENTORY, &[]),
        Kind::Redirects => (REDIRECTS, &[]),
        Kind::Customers => (CUSTOMERS, &[("Default Address ", Side::Shipping), ("", Side::Shipping)]),
        Kind::Passwords => (PASSWORDS, &[]),
        Kind::Orders => (ORDERS, &[("Billing ", Side::Billing), ("Shipping ", Side::Shipping)]),
        Kind::Discounts => (DISCOUNTS, &[]),
        Kind::Translations => (TRANSLATIONS, &[]),
        Kind::Reviews => (REVIEWS, &[]),
        Kind::GiftCards => (GIFT_CARDS, &[]),
    };
    let mut all: Vec<_> = own.iter().map(|&(heading, column)| (heading.to_owned(), column)).collect();
    for &(prefix, side) in prefixes {
        all.extend([1, 2].map(|number| (format!("{prefix}Address{number}"), AddressLine(side, number))));
        all.extend(ADDRESS.map(|(heading, part)| (format!("{prefix}{heading}"), Address(side, part))));
    }
    all
}

impl Kind {
    /// The targets of a heading map for this kind of file.
    pub fn standard_headings(self) -> Vec<String> {
        let mut seen = HashSet::from([Unread]);
        headings(self).into_iter().filter(|(_, column)| seen.insert(*column)).map(|(heading, _)| heading).collect()
    }

    /// The current heading of a column.
    pub(crate) fn heading(self, column: Column) -> String {
        headings(self).into_iter().find(|(_, other)| *other == column).map(|(heading, _)| heading).unwrap_or_default()
    }
}

/// The headings of a stock count. A product file's quantity is the last choice for the count.
pub(super) fn count_headings() -> impl Iterator<Item = (String, Column)> {
    let own = COUNT.iter().flat_map(|&(column, headings)| headings.iter().map(move |&it| (it.to_owned(), column)));
    let english = [products::SHOPIFY, products::WOOCOMMERCE, products::PROST_ALIASES].into_iter().flatten();
    let of_products = english.map(|&(heading, column)| (heading.to_owned(), column)).chain(translations::all());
    let of_products = of_products.filter(|(_, column)| matches!(column, Sku | Barcode | Stock));
    own.chain(headings(Kind::Inventory))
        .chain(of_products.map(|(it, column)| (it, if column == Stock { OnHand } else { column })))
}

/// Whether the headings are those of a stock count, rather than of Shopify's inventory or of products with `on_hand`.
pub(super) fn is_count(keys: &[&Key], has_own_heading: bool, vocabulary: &Vocabulary) -> bool {
    let columns: Vec<Column> = keys.iter().filter_map(|key| Some(vocabulary.count.get(key)?.0)).collect();
    let has = |wanted: &[Column]| columns.iter().any(|column| wanted.contains(column));
    let of_products: Vec<Column> = keys.iter().filter_map(|key| vocabulary.product_column(key)).collect();
    let own = COUNT.iter().filter(|(column, _)| *column == OnHand).flat_map(|(_, headings)| *headings);
    let says_count = own.map(|heading| Key::new(heading)).any(|key| keys.contains(&&key));
    let has_only_stock = of_products.iter().all(|column| matches!(column, Sku | Barcode | Name | OnHand | Stock));
    let is_shopifys = !has_own_heading && has(&[Handle, Available, Committed, Unavailable]);
    // One sign is not enough: a product file can have a quantity, or `on_hand` beside other columns.
    let signs = [says_count, has(&[Location]), has_only_stock].into_iter().filter(|&it| it).count();
    has(&[OnHand])
        && has(&[Sku, Barcode])
        && (has(&[ExpectedOnHand]) || (signs >= 2 && !is_shopifys && !of_products.contains(&Price)))
}

/// `None` for a product file, or an unknown one.
pub(super) fn detect(keys: &[&Key], first_row: Record<'_>, vocabulary: &Vocabulary) -> Option<Kind> {
    let is_written = |pattern: &str| keys.iter().any(|key| key.pattern == pattern);
    let of_products: Vec<Column> = keys.iter().filter_map(|key| vocabulary.product_column(key)).collect();
    let has_products = of_products.iter().any(|column| column.marks_products());
    Kind::ALL.into_iter().find(|kind| {
        let columns: Vec<Column> = keys.iter().filter_map(|key| Some(vocabulary.kinds[kind].get(key)?.0)).collect();
        let count = |wanted: &[Column]| wanted.iter().filter(|column| columns.contains(column)).count();
        match kind {
            Kind::Passwords => is_written("userpass") || (is_written("userlogin") && is_written("useremail")),
            Kind::Orders => count(&[FinancialStatus, CreatedAt, ItemName, ItemQuantity]) >= 2,
            Kind::Inventory => {
                let identifies =
                    |column: &Column| matches!(column, Handle | Name | Sku | OptionName(_) | OptionValue(_) | OnHand);
                let has_states = count(&[Available, OnHand, OnHandNew]) > 0 && count(&[Handle, Location]) > 0;
                let is_export = is_written("handle") && is_written("sku");
                let has_customs = is_written("hscode") && is_written("coo");
                // The oldest exports have nothing between the SKU and the locations.
                let ends_in_stock = first_row.cells().next_back().is_some_and(|cell| inventory::is_quantity(cell.text));
                let is_oldest = count(&[OptionValue(3)]) > 0 && keys.len() > columns.len() && ends_in_stock;
                (of_products.iter().all(identifies) && has_products && (has_states || (is_export && is_oldest)))
                    || (is_export && has_customs && !of_products.contains(&Price))
            }
            Kind::Translations => count(&[Id, FieldName, Locale, Original, Translation]) >= 3,
            Kind::Reviews => {
                let is_judge_me = is_written("curated") && is_written("reviewername");
                (is_judge_me || count(&[Rating, Description, Author, CreatedAt]) >= 3) && !of_products.contains(&Price)
            }
            _ if has_products => false,
            Kind::GiftCards => count(&[LastCharacters]) > 0 || count(&[Value, End, Expired, CancelledAt]) >= 3,
            Kind::Redirects => count(&[OldUrl, NewUrl]) == 2 || is_written("redirectfrom") || is_written("redirectto"),
            Kind::Customers => count(&[Email, FirstName, LastName, Consent]) >= 2,
            Kind::Discounts => count(&[Value, ValueType, DiscountClass, TimesUsed]) >= 2,
        }
    })
}

/// Describes the first required column that a file lacks.
pub(super) fn missing_column(kind: Kind, positions: &HashMap<Column, usize>) -> Option<String> {
    // Each entry lists alternatives.
    let required: &[&[Column]] = match kind {
        Kind::Inventory => &[&[Available, OnHand, OnHandNew, StockAt(0)]],
        Kind::Redirects => &[&[OldUrl], &[NewUrl]],
        Kind::Customers => &[&[Email]],
        Kind::Passwords => &[&[Email], &[PasswordHash]],
        Kind::Orders => &[&[Name], &[CreatedAt], &[FinancialStatus], &[Total], &[ItemQuantity], &[ItemName], &[Price]],
        Kind::Discounts => &[&[Name, DiscountCode], &[Value], &[ValueType, RowType]],
        Kind::Translations => &[&[RowType], &[Id], &[FieldName], &[Locale], &[Original], &[Translation]],
        Kind::Reviews => &[&[Handle], &[Rating], &[Description], &[CreatedAt]],
        Kind::GiftCards => &[&[Id], &[LastCharacters], &[Value], &[Enabled, CancelledAt]],
    };
    let missing = required.iter().find(|columns| !columns.iter().any(|column| positions.contains_key(column)))?;
    Some(format!(
        "A file of {} needs the column \"{}\". Export it again, or give that name to the column's heading.",
        kind.as_str(),
        kind.heading(missing[0])
    ))
}
