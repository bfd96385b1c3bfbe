//! The file in which a job stores what it has fetched: a first line that marks it, and then one line of JSON per entry.

#![expect(clippy::disallowed_methods, reason = "json cannot read a RawValue")]

use std::collections::{BTreeMap, HashMap};
use std::ops::Range;

use products_client::imports::RecordKind;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use serde_json::{Value, json};

use super::json;
use super::lists::List;

pub const FIRST_LINE: &str = "Prost: fetched from WooCommerce, version 1\n";

/// The first key of records that have no id.
const WITHOUT_ID: u64 = 1 << 63;

/// The last line.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct End {
    pub kind: RecordKind,
    /// The number of records that WooCommerce last announced.
    pub total: Option<u32>,
    /// The URL of the site's API.
    #[serde(default)]
    pub root: Option<String>,
    /// The lists that could not be read, or not completely.
    #[serde(default)]
    pub missing: Vec<List>,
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
    others: HashMap<List, Index>,
}

impl File {
    /// `None` if the fetch has not ended.
    pub fn new(bytes: Vec<u8>) -> Option<File> {
        let text = String::from_utf8(bytes).ok()?;
        let last_line = text.rfind('\n')? + 1;
        let end = serde_json::from_str(&text[last_line..]).ok()?;
        let (mut settings, mut records, mut categories) = (HashMap::new(), Index::new(), Index::new());
        let (mut variations, mut others) = (HashMap::<u64, Index>::new(), HashMap::<List, Index>::new());
        for line in text[..last_line].lines().skip(1) {
            let (list, id, record): (List, u64, &RawValue) = serde_json::from_str(line).ok()?;
            let index = match list {
                List::Records(_) => &mut records,
                List::Categories => &mut categories,
                List::Variations(product) => variations.entry(product).or_default(),
                _ if list.is_settings() => {
                    let setting: Value = serde_json::from_str(record.get()).ok()?;
                    let values = json::list(&setting["value"]).chain([&setting["value"]]).map(json::raw);
                    let values: Vec<String> = values.filter(|value| !value.is_empty()).collect();
                    settings.insert(json::raw(&setting["id"]), values.join(","));
                    continue;
                }
                _ => others.entry(list).or_default(),
            };
            let start = record.get().as_ptr().addr() - text.as_ptr().addr();
            let key = if id == 0 && !list.has_pages() { WITHOUT_ID + index.len() as u64 } else { id };
            index.insert(key, start..start + record.get().len());
        }
        Some(File { text, end, settings, records, categories, variations, others })
    }

    /// The records of a list, by id. Those without one come last, in their order.
    pub fn list(&self, list: List) -> impl Iterator<Item = Value> {
        let index = match list {
            List::Records(_) => Some(&self.records),
            List::Categories => Some(&self.categories),
            List::Variations(product) => self.variations.get(&product),
            _ => self.others.get(&list),
        };
        index.into_iter().flat_map(Index::values).map(|place| self.record(place))
    }

    /// A setting by its name without `woocommerce_`; empty if it is unknown. A list is joined by commas.
    pub fn setting(&self, name: &str) -> &str {
        self.settings.get(&format!("woocommerce_{name}")).map_or("", String::as_str)
    }

    /// Whether a list that was requested has been read completely.
    pub fn has(&self, list: List) -> bool {
        !self.end.missing.contains(&list)
    }

    /// Whether the main list is known to be complete, so that a record which it lacks is gone from the source.
    pub fn is_whole(&self) -> bool {
        self.has(List::Records(self.end.kind))
            && self.end.total.is_some_and(|total| total as usize <= self.records.len())
    }

    /// Identifies the site: its host, port and folder, without `www`.
    pub fn site(&self) -> String {
        let root = self.end.root.as_deref().unwrap_or_default();
        let root = root.split_once("://").map_or(root, |(_, rest)| rest).trim_start_matches("www.");
        let folders = root.split('/').take_while(|part| !["", "wp-json", "index.php"].contains(part));
        folders.collect::<Vec<_>>().join("/")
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
