//! Column meanings, and the lookup from headings to them.

mod headings;
mod layout;
mod translations;

use std::collections::{HashMap, HashSet};

use unicode_normalization::UnicodeNormalization;

pub(crate) use self::layout::Layout;
use crate::{Format, ReadOptions};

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
    StockPolicy,
    TrackStock,
    InStock,
    Backorders,
    Weight(WeightUnit),
    ProductWeight,
    TaxClass,
    /// Whether the variant is taxed at all.
    Taxable,
    RequiresShipping,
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
        )
    }

    pub fn holds_numbers(self) -> bool {
        self.holds_prices()
            || matches!(
                self,
                Column::Stock | Column::StockCounted | Column::Weight(_) | Column::ProductWeight | Column::NetContent
            )
    }

    pub fn holds_prices(self) -> bool {
        matches!(self, Column::Price | Column::RegionPrice | Column::CompareAtPrice | Column::SalePrice)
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
            mapped: options.heading_map.iter().map(|(heading, _)| Key::new(heading).pattern).collect(),
        }
    }

    /// Whether a text is a heading of any format, or of the heading map.
    pub fn knows(&self, text: &str) -> bool {
        let key = Key::new(text);
        let dictionaries = [&self.shopify, &self.woocommerce, &self.vendure, &self.medusa, &self.prost];
        dictionaries.iter().any(|dictionary| dictionary.get(&key).is_some())
            || (key.pattern.contains(char::is_alphabetic) && self.mapped.contains(&key.pattern))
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
