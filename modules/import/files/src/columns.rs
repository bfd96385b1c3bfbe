//! Column meanings, and the lookup from headings to them.

pub(crate) mod fields;
mod headings;
mod kinds;
mod layout;
mod translations;

use std::collections::{HashMap, HashSet};

use spreadsheets::{Record, Table};
use unicode_normalization::UnicodeNormalization;

pub(crate) use self::layout::Layout;
use crate::{Format, Kind, ReadOptions};

/// The meaning of a column. All formats share these, so that a heading map works for each of them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Column {
    Id,
    Version,
    Handle,
    Name,
    Description,
    DescriptionHtml,
    ShortDescription,
    Brand,
    Tags,
    Tag(u16),
    /// One category path.
    Category,
    /// A list of category paths.
    Categories,
    MoreCategories,
    CategoryName(u16),
    ProductType,
    Collection,
    Facets,
    Images,
    Image(u16),
    ImagePosition,
    Thumbnail,
    Status,
    Published,
    /// Whether WooCommerce lists the product.
    Visibility,
    GiftCard,
    /// WooCommerce's simple, variable or variation.
    RowType,
    Parent,
    OptionName(u16),
    OptionValue(u16),
    OptionVisible(u16),
    DownloadName(u16),
    Upsells,
    CrossSells,
    /// The metafield whose handles are the values of a Shopify option.
    OptionLink(u16),
    OptionNames,
    OptionValues,
    VariantName,
    Sku,
    Price,
    RegionPrice,
    CompareAtPrice,
    SalePrice,
    SaleStart,
    SaleEnd,
    Currency,
    Stock,
    StockCounted,
    LowStock,
    Components,
    StockPolicy,
    TrackStock,
    InStock,
    Backorders,
    Weight(WeightUnit),
    ProductWeight,
    TaxClass,
    ShippingClass,
    TariffCode,
    OriginCountry,
    /// Whether the variant is taxed at all.
    Taxable,
    RequiresShipping,
    FinalSale,
    Barcode,
    Ean,
    Upc,
    VariantImage,
    NetContent,
    NetContentUnit,
    SupplierId,
    Manufacturer,
    SafetyInformation,
    Metadata,
    PrivateMetadata,
    SeoTitle,
    SeoDescription,
    /// The alt text of the row's image.
    ImageAlt,
    /// The alt texts of all images.
    ImageAlts,
    Swatches,
    Cost,
    MinQuantity,
    MaxQuantity,
    QuantityStep,
    SoldIndividually,
    Related,
    Inputs,
    /// The custom field whose heading is at this position.
    Custom(usize),

    // Inventory.
    Location,
    Available,
    OnHand,
    OnHandNew,
    ExpectedOnHand,
    Committed,
    Unavailable,
    /// The available units at the location that the heading names.
    StockAt(u16),
    /// A column that is known not to be a location.
    Unread,

    // Redirects.
    OldUrl,
    NewUrl,

    // Customers and passwords.
    Email,
    FirstName,
    LastName,
    Phone,
    Note,
    Consent,
    TaxExempt,
    Address(Side, Part),
    AddressLine(Side, u16),
    PasswordHash,
    Spam,
    Deleted,

    // Orders. `Price` and `Sku` are those of the row's item.
    CreatedAt,
    CancelledAt,
    FinancialStatus,
    FulfillmentStatus,
    Subtotal,
    ShippingPrice,
    Taxes,
    /// One of the order's taxes, with its rate: `GST 5%`.
    TaxName(u16),
    TaxValue(u16),
    Duties,
    Total,
    Refunded,
    DiscountCode,
    DiscountAmount,
    ShippingMethod,
    PaymentMethod,
    Channel,
    ItemName,
    ItemQuantity,
    ItemDiscount,
    NoteAttributes,

    // Translations.
    FieldName,
    Locale,
    Market,
    Original,
    Translation,

    // Reviews and gift cards.
    Rating,
    Author,
    Reply,
    LastCharacters,
    RecipientEmail,
    Enabled,
    Expired,

    // Discounts.
    Value,
    ValueType,
    DiscountClass,
    Minimum,
    CombinesWithOrder,
    CombinesWithProduct,
    CombinesWithShipping,
    CustomerSelection,
    Context,
    TimesUsed,
    OncePerCustomer,
    UsageLimit,
    Start,
    End,
}

/// One of the addresses in a row.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Side {
    Billing,
    Shipping,
}

/// A part of an address.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Part {
    Recipient,
    Company,
    /// Both address lines.
    Street,
    City,
    Region,
    RegionName,
    PostalCode,
    Country,
    CountryName,
    Telephone,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum WeightUnit {
    Gram,
    Kilogram,
    Pound,
    Ounce,
}

impl WeightUnit {
    /// With the symbols in WooCommerce's headings.
    pub const ALL: [(WeightUnit, &'static str); 4] =
        [(WeightUnit::Gram, "g"), (WeightUnit::Kilogram, "kg"), (WeightUnit::Pound, "lbs"), (WeightUnit::Ounce, "oz")];
}

impl Column {
    /// The number in the heading, for a column that repeats.
    pub fn number(mut self) -> Option<u16> {
        self.number_mut().copied()
    }

    fn number_mut(&mut self) -> Option<&mut u16> {
        use Column::{CategoryName, Image, OptionName, OptionValue, Tag};
        match self {
            Tag(number) | CategoryName(number) | Image(number) | OptionName(number) | OptionValue(number) => {
                Some(number)
            }
            Column::OptionLink(number) | Column::TaxName(number) | Column::TaxValue(number) => Some(number),
            Column::OptionVisible(number) | Column::DownloadName(number) => Some(number),
            Column::AddressLine(_, number) | Column::StockAt(number) => Some(number),
            _ => None,
        }
    }

    /// Whether the column is one that files of any format can have, so that it does not show the format.
    pub fn is_generic(self) -> bool {
        matches!(
            self,
            Column::Manufacturer
                | Column::SafetyInformation
                | Column::Metadata
                | Column::PrivateMetadata
                | Column::SeoTitle
                | Column::SeoDescription
                | Column::ImageAlt
                | Column::ImageAlts
                | Column::Swatches
        ) || matches!(self, Column::MinQuantity | Column::MaxQuantity | Column::QuantityStep | Column::SoldIndividually)
            || matches!(self, Column::Cost | Column::Related | Column::Inputs)
            || matches!(self, Column::OnHand | Column::LowStock | Column::Components)
    }

    fn marks_products(self) -> bool {
        matches!(self, Column::Sku | Column::Handle | Column::Price)
    }

    pub fn holds_numbers(self) -> bool {
        self.holds_prices()
            || matches!(self, Column::Cost | Column::Custom(_))
            || matches!(
                self,
                Column::Stock
                    | Column::StockCounted
                    | Column::Weight(_)
                    | Column::ProductWeight
                    | Column::NetContent
                    | Column::Available
                    | Column::OnHand
                    | Column::OnHandNew
                    | Column::ExpectedOnHand
                    | Column::LowStock
                    | Column::StockAt(_)
                    | Column::ItemQuantity
                    | Column::Rating
                    | Column::TimesUsed
                    | Column::UsageLimit
            )
    }

    pub fn holds_prices(self) -> bool {
        matches!(self, Column::Price | Column::RegionPrice | Column::CompareAtPrice | Column::SalePrice)
            || matches!(self, Column::Subtotal | Column::ShippingPrice | Column::Taxes | Column::Duties | Column::Total)
            || matches!(self, Column::Refunded | Column::DiscountAmount | Column::ItemDiscount)
            || matches!(self, Column::Value | Column::Minimum)
    }

    pub fn holds_times(self) -> bool {
        matches!(self, Column::SaleStart | Column::SaleEnd)
            || matches!(self, Column::CreatedAt | Column::CancelledAt | Column::Start | Column::End)
    }
}

/// The targets of a heading map: WooCommerce's English headings, then Prost's own.
pub fn standard_headings() -> Vec<String> {
    let mut seen = HashSet::new();
    let all = headings::WOOCOMMERCE.iter().chain(headings::PROST).map(|(heading, _)| *heading);
    all.filter(|heading| seen.insert(heading.to_lowercase())).map(str::to_owned).collect()
}

/// A heading without case, accents, spaces and punctuation, and with `#` for its number.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Key {
    pattern: String,
    number: Option<u16>,
}

impl Key {
    /// No known heading is longer, and cells of any length are tested for being headings.
    const CHARS: usize = 100;

    fn new(heading: &str) -> Key {
        let (mut pattern, mut digits) = (String::new(), String::new());
        for c in heading.chars().take(Key::CHARS).nfkd().flat_map(char::to_lowercase) {
            if c.is_ascii_digit() {
                digits.push(c);
                if !pattern.ends_with('#') {
                    pattern.push('#');
                }
            } else if c.is_alphanumeric() {
                pattern.push(c);
            }
        }
        Key { pattern, number: digits.parse().ok() }
    }
}

/// The headings of one format.
#[derive(Default)]
struct Dictionary(HashMap<String, (Column, usize)>);

impl Dictionary {
    fn new<S: AsRef<str>>(entries: impl IntoIterator<Item = (S, Column)>) -> Self {
        let mut dictionary = Dictionary::default();
        for (index, (heading, column)) in entries.into_iter().enumerate() {
            dictionary.0.entry(Key::new(heading.as_ref()).pattern).or_insert((column, index + 1));
        }
        dictionary
    }

    /// The column and its rank, from 1. Of two headings for one column, the lower rank wins.
    fn get(&self, key: &Key) -> Option<(Column, usize)> {
        let (mut column, rank) = *self.0.get(&key.pattern)?;
        if let Some(number) = column.number_mut() {
            *number = key.number?;
        }
        Some((column, rank))
    }
}

/// Every heading that a file can be expected to have.
pub(crate) struct Vocabulary {
    shopify: Dictionary,
    woocommerce: Dictionary,
    vendure: Dictionary,
    medusa: Dictionary,
    prost: Dictionary,
    kinds: HashMap<Kind, Dictionary>,
    count: Dictionary,
    mapped: HashSet<String>,
}

impl Vocabulary {
    pub fn new(options: &ReadOptions) -> Self {
        let english = headings::WOOCOMMERCE
            .iter()
            .chain(headings::WOOCOMMERCE_PLUGINS)
            .map(|&(heading, column)| (heading.to_owned(), column));
        Vocabulary {
            shopify: Dictionary::new(headings::SHOPIFY.iter().copied()),
            woocommerce: Dictionary::new(english.chain(translations::all())),
            vendure: Dictionary::new(headings::VENDURE.iter().copied()),
            medusa: Dictionary::new(headings::MEDUSA.iter().copied()),
            prost: Dictionary::new(headings::PROST.iter().chain(headings::PROST_ALIASES).copied()),
            kinds: Kind::ALL.into_iter().map(|kind| (kind, Dictionary::new(kinds::headings(kind)))).collect(),
            count: Dictionary::new(kinds::count_headings()),
            mapped: options.heading_map.iter().map(|(heading, _)| Key::new(heading).pattern).collect(),
        }
    }

    /// Finds the headings. Labels such as "Email" and "Phone" above a product list are not taken for them.
    pub fn heading_row<'a>(&self, table: &'a Table) -> Option<Record<'a>> {
        let of_products = table.record(table.heading_row(&|text| self.knows_of_products(text))?.0);
        let of_any_kind = table.record(table.heading_row(&|text| self.knows(text))?.0);
        Some(if of_products.cells().any(|cell| self.marks_products(cell.text)) { of_products } else { of_any_kind })
    }

    /// Whether a text is the heading of a SKU, handle or price.
    pub fn marks_products(&self, text: &str) -> bool {
        self.product_column(&Key::new(text)).is_some_and(Column::marks_products)
    }

    /// Whether a text is a heading of any kind of file, or of the heading map.
    pub fn knows(&self, text: &str) -> bool {
        let key = Key::new(text);
        self.kinds.values().any(|dictionary| dictionary.get(&key).is_some()) || self.knows_of_products(text)
    }

    /// Whether a text is a heading of any product format, or of the heading map.
    pub fn knows_of_products(&self, text: &str) -> bool {
        let key = Key::new(text);
        self.product_column(&key).is_some()
            || (key.pattern.contains(char::is_alphabetic) && self.mapped.contains(&key.pattern))
    }

    fn product_column(&self, key: &Key) -> Option<Column> {
        let dictionaries = [&self.shopify, &self.woocommerce, &self.vendure, &self.medusa, &self.prost];
        dictionaries.iter().find_map(|dictionary| dictionary.get(key)).map(|(column, _)| column)
    }

    fn of(&self, format: Format) -> &Dictionary {
        match format {
            Format::Shopify => &self.shopify,
            Format::WooCommerce => &self.woocommerce,
            Format::Vendure => &self.vendure,
            Format::Medusa => &self.medusa,
            Format::Prost => &self.prost,
        }
    }
}
