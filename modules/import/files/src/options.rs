//! Options for reading a file.

use catalogue_values::number::DecimalSeparator;
use chrono::NaiveDate;
use chrono_tz::Tz;
use domain::Currency;
use serde::{Deserialize, Serialize};
use shop_settings::FieldDefinition;

/// Settings that cannot be read from the file.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ReadOptions {
    /// Currency of prices for which the file names none. Also selects Medusa's price column.
    pub currency: Currency,
    /// Decides which of WooCommerce's sale prices apply.
    pub today: NaiveDate,
    /// Time zone of times that have no offset.
    pub time_zone: Tz,
    /// Pairs of a heading in the file and one of the [`standard_headings`](crate::standard_headings). An empty
    /// standard heading ignores the column.
    pub heading_map: Vec<(String, String)>,
    /// Encoding label such as `windows-1250` or `macintosh`. Detected by default. A byte order mark overrides it.
    pub encoding: Option<String>,
    /// Decides numbers that can be read in two ways, such as 1.299. By default the other numbers in the column do.
    pub decimal_separator: Option<DecimalSeparator>,
    /// Names of the shop's top-level categories. A cell in Prost's `category` column that equals one of them is that
    /// category even if it contains `>`, as in files from before categories could be nested.
    pub category_names: Vec<String>,
    /// Accepts images at http URLs. A page cannot show them, but the shop can download them.
    pub accepts_http_images: bool,
    /// The shop's product fields.
    pub fields: Vec<FieldDefinition>,
}

impl ReadOptions {
    /// Options that detect everything else.
    pub fn new(currency: Currency, today: NaiveDate) -> Self {
        ReadOptions {
            currency,
            today,
            time_zone: Tz::UTC,
            heading_map: Vec::new(),
            encoding: None,
            decimal_separator: None,
            category_names: Vec::new(),
            accepts_http_images: false,
            fields: Vec::new(),
        }
    }
}
