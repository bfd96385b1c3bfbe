//! Limits of product data, and the validators that enforce them.

use domain::{MAX_TAX_CLASS_CHARS, Money};

/// Maximum number of images of a product, not counting `image_url`.
pub const MAX_IMAGES: usize = 250;
/// Maximum number of options of a product.
pub const MAX_OPTIONS: usize = 3;
/// Maximum number of variants of a product.
pub const MAX_VARIANTS: usize = 2048;
/// Maximum number of tags of a product.
pub const MAX_TAGS: usize = 250;
/// Maximum number of categories of a product.
pub const MAX_CATEGORIES: usize = 50;
/// Maximum characters in a SKU, slug, barcode, brand, tag, option name or option value.
pub const MAX_LABEL_CHARS: usize = 255;
/// Maximum characters in a plain description.
pub const MAX_DESCRIPTION_CHARS: usize = 50_000;
/// Maximum characters in a formatted description.
pub const MAX_HTML_CHARS: usize = 100_000;
/// The highest price, in minor units (100,000,000.00 EUR): the fullest cart of such products still has a total.
pub const MAX_PRICE_MINOR: i64 = 10_000_000_000;

/// Returns the digits of a tariff code, which may be written with dots and spaces. `None` unless there are 6 to 12.
pub fn tariff_digits(text: &str) -> Option<String> {
    let digits = text.replace(|c: char| c == '.' || c.is_whitespace(), "");
    ((6..=12).contains(&digits.len()) && digits.bytes().all(|digit| digit.is_ascii_digit())).then_some(digits)
}

/// One line of text, which is compared as written.
pub(crate) fn is_label(text: &str, (): &()) -> garde::Result {
    if !(1..=MAX_LABEL_CHARS).contains(&text.chars().count()) {
        return Err(garde::Error::new(format!("must be 1 to {MAX_LABEL_CHARS} characters")));
    }
    if text.trim() != text || text.contains(char::is_control) {
        return Err(garde::Error::new("must not begin or end with a space, or contain control characters"));
    }
    Ok(())
}

pub(crate) fn is_color(color: &str, (): &()) -> garde::Result {
    match color.strip_prefix('#') {
        Some(digits) if digits.len() == 6 && digits.bytes().all(|digit| digit.is_ascii_hexdigit()) => Ok(()),
        Some(_) | None => Err(garde::Error::new("must be a colour such as #1a2b3c")),
    }
}

/// A tax or shipping class is trimmed before it is stored.
pub(crate) fn is_tax_class(class: &str, (): &()) -> garde::Result {
    let class = class.trim();
    if class.chars().count() > MAX_TAX_CLASS_CHARS || class.contains(char::is_control) {
        return Err(garde::Error::new(format!("must be one line of at most {MAX_TAX_CLASS_CHARS} characters")));
    }
    Ok(())
}

pub(crate) fn is_slug(slug: &str, (): &()) -> garde::Result {
    is_label(slug, &())?;
    let is_allowed =
        |c: char| !c.is_uppercase() && !c.is_whitespace() && (!c.is_ascii() || c.is_ascii_alphanumeric() || c == '-');
    if slug.chars().all(is_allowed) {
        Ok(())
    } else {
        Err(garde::Error::new("must consist of lower-case letters, digits and hyphens"))
    }
}

pub(crate) fn is_price(price: &Money, (): &()) -> garde::Result {
    if price.is_negative() {
        return Err(garde::Error::new("must not be negative"));
    }
    match Money::from_minor(MAX_PRICE_MINOR, price.currency()) {
        Ok(highest) if price.minor() > MAX_PRICE_MINOR => Err(garde::Error::new(format!("must be at most {highest}"))),
        _ => Ok(()),
    }
}

/// No other scheme: the address ends up in pages.
pub(crate) fn is_picture_url(url: &str, (): &()) -> garde::Result {
    let is_local = url.starts_with('/') && !url.starts_with("//");
    let is_clean = url.len() <= 2048 && !url.contains(|c: char| c.is_whitespace() || c.is_control());
    if is_clean && (is_local || url.starts_with("https://")) {
        Ok(())
    } else {
        Err(garde::Error::new("must be a path such as /images/a.svg, or an https URL"))
    }
}
