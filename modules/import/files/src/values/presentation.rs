//! Texts for search engines, alt texts and swatches.

use std::collections::BTreeMap;

use catalogue_values::limits;
use serde_json::Value;

use super::{ignore, images, json_cell, list, text, unreadable};
use crate::columns::Column;
use crate::issue::Rejection;
use crate::sheet::Row;
use crate::{Field, Format};

type Texts = BTreeMap<String, String>;

/// A title or description for search engines.
pub(crate) fn seo_text(row: Row<'_>, column: Column, max_chars: usize) -> Field<String> {
    let is_wordpress = row.sheet.layout.format == Format::WooCommerce;
    match row.get(column) {
        Some(cell) if is_wordpress && has_placeholder(cell) => {
            ignore(row, column, "has placeholders of a WordPress plugin. Write the text in full.");
            Field::Absent
        }
        Some(cell) if is_wordpress || column == Column::SeoTitle => text::line(row, cell, max_chars).into(),
        Some(_) | None => text::block(row, column, max_chars),
    }
}

/// Yoast writes `%%title%%`, and Rank Math `%title%`.
fn has_placeholder(text: &str) -> bool {
    let is_name = |part: &str| !part.is_empty() && part.chars().all(|c| c.is_ascii_lowercase() || c == '_');
    text.rsplit_once('%').is_some_and(|(start, _)| start.split('%').skip(1).any(is_name))
}

/// The alt texts of rows that have one image each.
pub(crate) fn alts_of_rows(first: Row<'_>, rows: &[Row<'_>]) -> Option<Texts> {
    let pairs = rows.iter().filter_map(|row| Some((row.peek(Column::Images)?, row.get(Column::ImageAlt)?)));
    first.sheet.has(Column::ImageAlt).then(|| alts(first, pairs))
}

/// The alt texts in a cell such as `{"/a.jpg": "Front"}`.
pub(crate) fn alts_of_cell(row: Row<'_>) -> Result<Texts, Rejection> {
    let entries: Texts = json_cell(row, Column::ImageAlts, r#"{"/images/a.jpg": "Front"}"#)?;
    Ok(alts(row, entries.iter().map(|(address, alt)| (address.as_str(), alt.as_str()))))
}

/// An unusable address is reported with the gallery.
fn alts<'a>(row: Row<'_>, pairs: impl Iterator<Item = (&'a str, &'a str)>) -> Texts {
    let usable = pairs
        .filter_map(|(address, alt)| images::check(row, address).ok().zip(text::line(row, alt, limits::ALT_CHARS)));
    list::distinct(row, usable, |(address, _)| address.clone(), limits::IMAGES, "alt texts").into_iter().collect()
}

/// The swatches in a cell such as `{"Navy": "#001f3f"}`, or in the WooCommerce plugin's
/// `{"Colour": {"terms": {"Navy": {"color": "#001f3f"}}}}`, which also lists terms without a colour.
pub(crate) fn swatches(row: Row<'_>) -> Result<Texts, Rejection> {
    const EXAMPLE: &str = r##"{"Navy": "#001f3f"}"##;
    let mut colors = Texts::new();
    for (name, entry) in json_cell::<BTreeMap<String, Value>>(row, Column::Swatches, EXAMPLE)? {
        if let Some(color) = color(&entry) {
            colors.insert(name, color);
        } else if entry["terms"].is_object() || row.sheet.layout.format == Format::WooCommerce {
            let terms = entry["terms"].as_object().into_iter().flatten();
            colors.extend(terms.filter_map(|(name, term)| Some((name.clone(), color(&term["color"])?))));
        } else {
            return Err(unreadable(row, Column::Swatches, &format!("`{name}` has no colour"), EXAMPLE));
        }
    }
    let named =
        colors.into_iter().filter_map(|(value, color)| Some((text::line(row, &value, limits::TEXT_CHARS)?, color)));
    Ok(list::distinct(row, named, |(value, _)| value.clone(), limits::SWATCHES, "swatches").into_iter().collect())
}

fn color(value: &Value) -> Option<String> {
    let digits = value.as_str()?.strip_prefix('#')?.to_ascii_lowercase();
    let digits = if digits.len() == 3 { digits.chars().flat_map(|digit| [digit; 2]).collect() } else { digits };
    (digits.len() == 6 && digits.bytes().all(|digit| digit.is_ascii_hexdigit())).then(|| format!("#{digits}"))
}

/// The cell for alt texts or swatches, which is empty if there are none.
pub(crate) fn write(texts: Option<&Texts>) -> String {
    texts.filter(|texts| !texts.is_empty()).map(|texts| Value::from_iter(texts.clone()).to_string()).unwrap_or_default()
}
