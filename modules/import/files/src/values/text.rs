//! Single-line texts: names, slugs, SKUs and barcodes.

use std::borrow::Cow;

use addresses::Country;
use catalogue_values::number::is_number_like;
use catalogue_values::{html, limits, slug};
use unicode_normalization::UnicodeNormalization;

use super::{ignore, invalid};
use crate::columns::Column;
use crate::issue::{Rejection, quoted};
use crate::sheet::Row;
use crate::{Field, Format, IssueCode, Kind};

pub(crate) const LOST_DIGITS: &str = "has lost digits in a spreadsheet. Format the column as text.";

/// Composes accents, so that equal names are equal strings.
pub(crate) fn composed(text: &str) -> Cow<'_, str> {
    if text.is_ascii() { text.into() } else { text.nfc().collect::<String>().into() }
}

/// The first characters of a text, if it has more than that.
pub(crate) fn cut(text: &str, max_chars: usize) -> Option<&str> {
    if text.len() <= max_chars {
        return None;
    }
    text.char_indices().nth(max_chars).map(|(end, _)| text[..end].trim_end())
}

/// A text on one line, cut to a length with a notice. `None` if nothing is left of it.
pub(crate) fn line(row: Row<'_>, text: &str, max_chars: usize) -> Option<String> {
    // WordPress stores names with HTML entities.
    let text = if row.sheet.layout.format == Format::WooCommerce { html::decode_entities(text) } else { text.into() };
    // No-break spaces stay in products, and in the inventory rows that must match them.
    let keeps_spaces = matches!(row.sheet.layout.kind, None | Some(Kind::Inventory));
    let text = composed(&text).replace(|c: char| c.is_control() || (c == '\u{a0}' && !keeps_spaces), " ");
    let text = text.trim();
    let kept = cut(text, max_chars).inspect(|_| {
        row.notice(IssueCode::Truncated, format!("{} is cut to {max_chars} characters.", quoted(text)));
    });
    Some(kept.unwrap_or(text)).filter(|text| !text.is_empty()).map(str::to_owned)
}

/// A cell as a text of up to 255 characters.
pub(crate) fn short(row: Row<'_>, column: Column) -> Option<String> {
    line(row, row.get(column)?, limits::TEXT_CHARS)
}

pub(crate) fn short_field(row: Row<'_>, column: Column) -> Field<String> {
    if row.sheet.has(column) { short(row, column).into() } else { Field::Absent }
}

/// A country, by its code or English name.
pub(crate) fn country(row: Row<'_>, column: Column) -> Option<&'static Country> {
    let text = row.get(column)?;
    let by_name = || addresses::countries().iter().find(|country| country.name.eq_ignore_ascii_case(text));
    let found = addresses::country(text).or_else(by_name);
    if found.is_none() {
        ignore(row, column, "is not a country. Write its two-letter code.");
    }
    found
}

/// The shipping class of a row.
pub(crate) fn shipping_class(row: Row<'_>) -> Field<String> {
    match row.field(Column::ShippingClass) {
        Field::Value(class) => line(row, class, domain::MAX_TAX_CLASS_CHARS).into(),
        other => other.map(str::to_owned),
    }
}

/// A cell of plain text that can have several lines, cut to a length with a notice.
pub(crate) fn block(row: Row<'_>, column: Column, max_chars: usize) -> Field<String> {
    row.field(column).map(|text| {
        let kept = cut(text, max_chars).inspect(|_| {
            row.notice(IssueCode::Truncated, format!("{} is cut to {max_chars} characters.", quoted(text)));
        });
        kept.unwrap_or(text).to_owned()
    })
}

/// The note of a customer or order. The service that stores it limits its length.
pub(crate) fn note(row: Row<'_>) -> Option<String> {
    paragraphs(row, &[Column::Note, Column::NoteAttributes])
}

/// Cells of plain text, with an empty line between them.
pub(crate) fn paragraphs(row: Row<'_>, columns: &[Column]) -> Option<String> {
    let texts: Vec<&str> = columns.iter().filter_map(|&column| row.get(column)).collect();
    (!texts.is_empty()).then(|| composed(&texts.join("\n\n")).replace('\u{a0}', " ").replace("\r\n", "\n"))
}

pub(crate) fn handle(row: Row<'_>) -> Option<String> {
    let written = composed(row.get(Column::Handle)?);
    if slug::is_valid(&written) {
        return Some(written.into_owned());
    }
    let is_shopify = row.sheet.layout.format == Format::Shopify;
    let slug = if is_shopify { row.sheet.slug_of(&written) } else { slug::from_name(&written) };
    row.notice(IssueCode::SlugChanged, format!("The slug {} is imported as {}.", quoted(&written), quoted(&slug)));
    Some(slug)
}

/// The SKU as written, or an empty string.
pub(crate) fn sku(row: Row<'_>) -> Result<String, Rejection> {
    let mut sku = code(row, Column::Sku).to_owned();
    // In Prost's format, a line break shows a missing quote.
    if row.sheet.layout.format != Format::Prost && sku.contains(['\n', '\r', '\t']) {
        let parts = sku.split(['\n', '\r', '\t']).map(str::trim).filter(|part| !part.is_empty());
        sku = parts.collect::<Vec<_>>().join(" ");
        row.notice(IssueCode::CheckValues, format!("The SKU has a line break or tab, and becomes {}.", quoted(&sku)));
    }
    if !is_valid_code(&sku) {
        let problem = format!("is not a valid SKU. Use up to {} characters on one line.", limits::TEXT_CHARS);
        return Err(invalid(row, Column::Sku, &problem));
    }
    Ok(sku)
}

pub(crate) fn barcode(row: Row<'_>, column: Column) -> Field<String> {
    if !row.sheet.has(column) {
        return Field::Absent;
    }
    let barcode = code(row, column);
    let barcode = if row.sheet.layout.format == Format::Shopify { best_barcode(row, barcode) } else { barcode };
    if is_rounded(barcode) {
        ignore(row, column, LOST_DIGITS);
    } else if !is_valid_code(barcode) {
        ignore(row, column, &format!("is not a barcode. Use up to {} characters on one line.", limits::TEXT_CHARS));
    } else {
        return Some(barcode.to_owned()).filter(|barcode| !barcode.is_empty()).into();
    }
    Field::Absent
}

/// Picks from a list such as `ean:4006381333931; upc:036000291452`.
fn best_barcode<'a>(row: Row<'_>, list: &'a str) -> &'a str {
    const TYPES: [&str; 5] = ["ean", "gtin", "upc", "isbn", "asin"];
    let ranked = |entry: &'a str| {
        let (kind, code) = entry.split_once(':').unwrap_or_default();
        let rank = TYPES.iter().position(|known| known.eq_ignore_ascii_case(kind.trim()));
        rank.map_or((TYPES.len(), entry), |rank| (rank, code.trim()))
    };
    let entries = list.split([';', '\n']).map(|entry| entry.trim().trim_start_matches('\''));
    let codes: Vec<_> = entries.map(ranked).filter(|(_, code)| !code.is_empty()).collect();
    let best = codes.iter().min_by_key(|(rank, _)| *rank).map_or("", |(_, code)| *code);
    if codes.len() > 1 {
        let message = format!("A variant has one barcode, so of {} only {} is imported.", quoted(list), quoted(best));
        row.notice(IssueCode::ValueIgnored, message);
    }
    best
}

/// Whether a spreadsheet has written a code in scientific notation.
pub(crate) fn is_rounded(code: &str) -> bool {
    let parts = code.split_once("E+").or_else(|| code.split_once("e+"));
    parts.is_some_and(|(digits, _)| digits.replace(',', ".").parse::<f64>().is_ok())
}

/// An id, phone number or postal code, without the `.0` of a program that took it for a number.
pub(crate) fn digits(row: Row<'_>, column: Column) -> &str {
    let code = code(row, column);
    let whole = code.strip_suffix(".0").or_else(|| code.strip_suffix(",0"));
    whole.filter(|whole| whole.parse::<u64>().is_ok()).unwrap_or(code)
}

/// An optional code. One that a spreadsheet has rounded or replaced by an error is left out, with a notice.
pub(crate) fn intact(row: Row<'_>, column: Column) -> Option<String> {
    let code = if column == Column::Sku { code(row, column) } else { digits(row, column) };
    // A phone number such as +1-555-0100 is calculated as a formula.
    let is_calculated = column != Column::Sku && code.parse::<i64>().is_ok_and(i64::is_negative);
    if is_rounded(code) || is_calculated || (code.starts_with('#') && code.ends_with(['!', '?'])) {
        ignore(row, column, LOST_DIGITS);
        return None;
    }
    line(row, code, limits::TEXT_CHARS)
}

/// Removes the apostrophe that Shopify's and Prost's exports put before codes.
pub(crate) fn code(row: Row<'_>, column: Column) -> &str {
    let text = row.get(column).unwrap_or_default();
    let is_escaped = |code: &&str| match row.sheet.layout.format {
        Format::Shopify => true,
        format => (format == Format::Prost || column != Column::Sku) && is_number_like(code),
    };
    text.strip_prefix('\'').filter(is_escaped).map_or(text, str::trim_start)
}

fn is_valid_code(code: &str) -> bool {
    cut(code, limits::TEXT_CHARS).is_none() && !code.contains(char::is_control)
}
