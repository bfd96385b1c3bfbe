//! Image URLs. They are checked for their form only, and never requested.

use catalogue_values::limits;

use super::list;
use crate::issue::quoted;
use crate::sheet::Row;
use crate::{Field, IssueCode};

/// Splits at commas that end an address. Other commas, as in `/w_100,h_100/a.jpg`, and `\,` belong to the address.
pub(crate) fn split(text: &str) -> impl Iterator<Item = String> {
    let separators = text.match_indices(',').map(|(position, _)| position);
    let ends =
        separators.filter(|&at| !text[..at].ends_with('\\') && ends_address(&text[at + 1..])).chain([text.len()]);
    let mut start = 0;
    let parts = ends.map(move |end| text[std::mem::replace(&mut start, end + 1)..end].trim());
    parts.filter(|part| !part.is_empty()).map(|part| part.replace("\\,", ","))
}

/// Escapes the commas at which [`split`] would split.
pub(crate) fn escape(address: &str) -> String {
    let escaped =
        |(at, c): (usize, char)| (c == ',' && ends_address(&address[at + 1..])).then_some('\\').into_iter().chain([c]);
    address.char_indices().flat_map(escaped).collect()
}

fn ends_address(after_comma: &str) -> bool {
    after_comma.is_empty() || [" ", "\n", "\t", "/", "http://", "https://"].iter().any(|s| after_comma.starts_with(s))
}

/// A product's images. `None` if the file has only unusable ones, so that a re-import keeps those added since.
pub(crate) fn gallery<'a>(
    first_row: Row<'a>,
    addresses: impl Iterator<Item = (Row<'a>, impl AsRef<str>)>,
) -> Option<Vec<String>> {
    /// More would flood the preview.
    const REPORTED: usize = limits::IMAGES;
    let mut unusable = 0;
    let usable = addresses.filter_map(|(row, address)| {
        check(row, address.as_ref())
            .inspect_err(|problem| {
                unusable += 1;
                if unusable <= REPORTED {
                    report(row, address.as_ref(), problem);
                }
            })
            .ok()
    });
    let images = list::distinct(first_row, usable, String::clone, limits::IMAGES, "images");
    (unusable == 0 || !images.is_empty()).then_some(images)
}

/// A variant's own image.
pub(crate) fn single(row: Row<'_>, address: Field<impl AsRef<str>>) -> Field<String> {
    match address {
        Field::Absent => Field::Absent,
        Field::Empty => Field::Empty,
        Field::Value(address) => check(row, address.as_ref())
            .inspect_err(|problem| report(row, address.as_ref(), problem))
            .map_or(Field::Absent, Field::Value),
    }
}

pub(super) fn check(row: Row<'_>, address: &str) -> Result<String, &'static str> {
    let after = |scheme: &'static str| {
        let (start, rest) = address.split_at_checked(scheme.len())?;
        start.eq_ignore_ascii_case(scheme).then_some((scheme, rest))
    };
    let address = match after("https://").or_else(|| after("http://")).or_else(|| Some(("https://", after("//")?.1))) {
        Some(("http://", _)) if !row.sheet.options.accepts_http_images => {
            return Err("it uses http. Use an https address, or choose to download the images");
        }
        Some((scheme, rest)) if rest.starts_with(|c: char| c.is_alphanumeric() || c == '[') => {
            format!("{scheme}{rest}")
        }
        None if address.starts_with('/') && !address.starts_with("//") => address.to_owned(),
        _ => return Err("it is not an https address or a path such as /images/a.jpg. Upload the image in the console"),
    };
    let address = address.replace(' ', "%20");
    // Browsers read a backslash as a slash, which would make `/\host` an address on another site.
    if address.contains(|c: char| c.is_whitespace() || c.is_control() || c == '\\') {
        Err("its address contains a line break, tab or backslash")
    } else if address.len() + usize::from(address.starts_with("http:")) > limits::IMAGE_CHARS {
        Err("its address is longer than 2048 characters")
    } else {
        Ok(address)
    }
}

fn report(row: Row<'_>, address: &str, problem: &str) {
    row.notice(IssueCode::ImageUnusable, format!("The image {} is left out: {problem}.", quoted(address)));
}
