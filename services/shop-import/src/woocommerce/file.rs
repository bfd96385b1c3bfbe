//! The file in which a job stores what it has fetched: a first line that marks it, and then one line of JSON per entry.

use std::collections::{BTreeMap, HashMap};
use std::ops::Range;

use products_client::woocommerce::WooCommerceKind;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use serde_json::{Value, json};

use super::json;
use super::lists::List;

pub const FIRST_LINE: &str = "Prost: fetched from WooCommerce, version 1\n";

/// The last line.
#[derive(Debug, Serialize, Deserialize)]
pub struct End {
    pub kind: WooCommerceKind,
    /// The number of records that WooCommerce last announced.
    pub total: Option<u32>,
}

/// Whether a job's file was fetched from WooCommerce.
pub fn is_fetched(bytes: &[u8]) -> bool {
    bytes.starts_with(FIRST_LINE.as_bytes())
}

/// The lines for a page's records.
pub fn lines(list: List, mut records: Vec<Value>) -> String {
    list.trim(&mut records);
    records
        .iter()
        .map(|record| json!([list, json::id(&record["id"]).unwrap_or(0), record]).to_string() + "\n")
        .collect()
}

/// The places of records in a [`File`], by id. Of a record that was fetched twice, the later version counts.
pub type Index = BTreeMap<u64, Range<usize>>;

/// A complete file. Its records are parsed on demand.
pub struct File {
    text: String,
    pub end: End,
    pub settings: HashMap<String, String>,
    pub records: Index,
    pub categories: Index,
    /// By the product's id.
    pub variations: HashMap<u64, Index>,
}

impl File {
    /// `None` if the fetch has not ended.
    pub fn new(bytes: Vec<u8>) -> Option<File> {
        let text = String::from_utf8(bytes).ok()?;
        let last_line = text.rfind('\n')? + 1;
        let end = serde_json::from_str(&text[last_line..]).ok()?;
        let (mut settings, mut records, mut categories) = (HashMap::new(), Index::new(), Index::new());
        let mut variations = HashMap::<u64, Index>::new();
        for line in text[..last_line].lines().skip(1) {
            let (list, id, record): (List, u64, &RawValue) = serde_json::from_str(line).ok()?;
            let index = match list {
                List::Records(_) => &mut records,
                List::Categories => &mut categories,
                List::Variations(product) => variations.entry(product).or_default(),
                List::GeneralSettings | List::ProductSettings | List::TaxSettings => {
                    let setting: Value = serde_json::from_str(record.get()).ok()?;
                    settings.insert(json::raw(&setting["id"]), json::raw(&setting["value"]));
                    continue;
                }
            };
            let start = record.get().as_ptr().addr() - text.as_ptr().addr();
            index.insert(id, start..start + record.get().len());
        }
        Some(File { text, end, settings, records, categories, variations })
    }

    /// The record at a place. One that is nested too deeply is null, and so is refused for its missing fields.
    pub fn record(&self, place: &Range<usize>) -> Value {
        serde_json::from_str(&self.text[place.clone()]).unwrap_or_default()
    }
}

/// A record's id, which takes the place of a line number in previews and reports. 0 if it does not fit.
pub fn line(id: u64) -> u32 {
    i32::try_from(id).map_or(0, i32::cast_unsigned)
}
