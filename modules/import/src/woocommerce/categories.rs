//! Product categories.

use std::collections::BTreeMap;

use catalogue_files::{Category, CategoryPath};
use catalogue_values::{html, limits, slug};
use percent_encoding::percent_decode_str;
use serde_json::Value;

use super::file::File;
use super::json;

const HTML_CHARS: usize = 20_000;

/// Categories by WooCommerce's id.
pub type Categories = BTreeMap<u64, Category>;

/// Reads the categories, and adds a notice for each description that is left out.
pub fn read(file: &File, notices: &mut Vec<String>) -> Categories {
    let records: BTreeMap<u64, Value> = file.categories.iter().map(|(&id, place)| (id, file.record(place))).collect();
    let mut category = |record: &Value| {
        let ancestors = std::iter::successors(Some(record), |child| records.get(&json::id(&child["parent"])?));
        let mut path: CategoryPath = ancestors.take(limits::CATEGORY_DEPTH).filter_map(name).collect();
        path.reverse();
        let slug = slug_of(record).unwrap_or(slug::from_name(path.last()?));
        let description = html::to_text(&json::raw(&record["description"])).unwrap_or_else(|limit| {
            notices.push(format!("The description of the category {slug} is left out, because it {limit}."));
            String::new()
        });
        let clean = html::sanitize_for_download(&html::mark_line_breaks(&json::raw(&record["description"]))).ok();
        let description_html = clean.filter(|html| html.contains("<img ") || html.contains("<a ")).filter(|html| {
            let fits = html.chars().count() <= HTML_CHARS;
            notices.extend(
                (!fits).then(|| format!("The description of the category {slug} is long, and becomes plain text.")),
            );
            fits
        });
        let source = format!("{} {}", file.site(), json::raw(&record["id"]));
        let image = url::Url::parse(&json::raw(&record["image"]["src"])).ok().map(String::from);
        Some(Category {
            path,
            slug,
            source,
            image,
            description_html,
            description: Some(description).filter(|text| !text.is_empty()),
        })
    };
    records.iter().filter_map(|(&id, record)| Some((id, category(record)?))).collect()
}

fn name(category: &Value) -> Option<String> {
    let name: String = json::text(&category["name"])?.chars().take(limits::CATEGORY_NAME_CHARS).collect();
    Some(name.replace(char::is_control, " ").trim().to_owned()).filter(|name| !name.is_empty())
}

/// The slug of a category or product. WordPress percent-encodes letters outside ASCII, and gives a draft no slug.
pub fn slug_of(record: &Value) -> Option<String> {
    let decoded = percent_decode_str(&json::text(&record["slug"])?).decode_utf8_lossy().into_owned();
    Some(if slug::is_valid(&decoded) { decoded } else { slug::from_name(&decoded) })
}
