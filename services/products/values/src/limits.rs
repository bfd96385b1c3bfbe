//! Limits of a file and of the values in it. Lengths count characters.

pub use spreadsheets::{COLUMNS, FILE_BYTES, ROWS};

/// Length of a name, slug, SKU, brand, tag, barcode, supplier id, option name or option value.
pub const TEXT_CHARS: usize = 255;
/// Length of a plain description.
pub const DESCRIPTION_CHARS: usize = 50_000;
/// Length of a sanitised HTML description.
pub const DESCRIPTION_HTML_CHARS: usize = 100_000;
/// Length of a manufacturer's details.
pub const MANUFACTURER_CHARS: usize = 2_000;
/// Length of safety information.
pub const SAFETY_INFORMATION_CHARS: usize = 10_000;
/// Length of a description for search engines.
pub const SEO_DESCRIPTION_CHARS: usize = 1_000;
/// Length of an image's alt text.
pub const ALT_CHARS: usize = 512;
/// Swatches per product.
pub const SWATCHES: usize = 250;
/// Tags per product.
pub const TAGS: usize = 250;
/// Categories per product.
pub const CATEGORIES: usize = 50;
/// Names in a category path.
pub const CATEGORY_DEPTH: usize = 10;
/// Length of a category name.
pub const CATEGORY_NAME_CHARS: usize = 100;
/// Images per product.
pub const IMAGES: usize = 250;
/// Length of an image URL or path.
pub const IMAGE_CHARS: usize = 2048;
/// Variants per product.
pub const VARIANTS: usize = 2048;
/// Options per product.
pub const OPTIONS: usize = 3;
/// Highest price, in minor units.
pub const PRICE_MINOR: i64 = 10_000_000_000;
/// Highest stock.
pub const STOCK: u32 = 1_000_000_000;
/// Highest weight.
pub const WEIGHT_GRAMS: u32 = 1_000_000_000;
/// Highest amount of a net content.
pub const NET_CONTENT: u32 = 1_000_000;
/// Decimal places of a net content.
pub const NET_CONTENT_DECIMALS: u32 = 3;
