//! The shop settings as templates see them: name, logo, colours and the footer.

use events::Language;
use serde::Deserialize;
use serde_json::{Value, json};
use shop_settings::{Shop, VatId};

/// WCAG AA contrast ratio for text.
const MIN_CONTRAST: f64 = 4.5;
/// A colour with at most this contrast to white has 7:1 to black.
const MAX_DARK_MODE_CONTRAST: f64 = 3.0;

/// A postal address in template data.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(crate) struct Address {
    full_name: Option<String>,
    company: Option<String>,
    line1: Option<String>,
    line2: Option<String>,
    city: Option<String>,
    region_code: Option<String>,
    postal_code: Option<String>,
    country_code: Option<String>,
}

impl Address {
    /// Returns the lines in the country's layout. The last is the name of the country.
    pub fn lines(&self, language: Language) -> Vec<String> {
        let code = self.country_code.as_deref().unwrap_or_default();
        let mut lines = addresses::format(&addresses::Parts {
            name: self.full_name.as_deref().unwrap_or_default(),
            company: self.company.as_deref().unwrap_or_default(),
            line1: self.line1.as_deref().unwrap_or_default(),
            line2: self.line2.as_deref().unwrap_or_default(),
            city: self.city.as_deref().unwrap_or_default(),
            region_code: self.region_code.as_deref().unwrap_or_default(),
            postal_code: self.postal_code.as_deref().unwrap_or_default(),
            country_code: code,
        });
        lines.push(addresses::country(code).map_or(code, |country| country.name_in(language.as_str())).to_owned());
        lines.retain(|line| !line.is_empty());
        lines
    }
}

/// Returns the shop's name, unless it is still the default, which is not the merchant's.
pub(crate) fn name(shop: &Shop) -> Option<String> {
    (shop.name != Shop::default().name).then(|| shop.name.replace(char::is_control, " "))
}

/// Returns the template variable `shop`.
pub(crate) fn variable(shop: &Shop, backend_url: &str, language: Language) -> Value {
    let absolute = |url: &str| if url.starts_with('/') { format!("{backend_url}{url}") } else { url.to_owned() };
    let accent = shop.accent_color.as_deref().and_then(parse_color);
    json!({
        "name": shop.name,
        "is_named": name(shop).is_some(),
        "logo_url": shop.logo_url.as_deref().map(absolute),
        "accent_color": accent.map(hex),
        "link_color": accent.map(readable_on_white).map(hex),
        "dark_mode_color": accent.map(visible_on_dark).map(hex),
        "seller": shop.seller,
        "locale": shop.locale.as_deref().unwrap_or(language.as_str()),
        "time_zone": shop.time_zone.name(),
    })
}

/// Returns the footer's lines: the seller's details, as far as they are set.
pub(crate) fn footer(shop: &Shop, language: Language) -> Vec<String> {
    let seller = shop.seller.clone();
    let address = Address {
        line1: seller.line1,
        line2: seller.line2,
        city: seller.city,
        region_code: seller.region_code,
        postal_code: seller.postal_code,
        country_code: seller.country_code,
        ..Address::default()
    };
    let contact: Vec<String> = [seller.email, seller.phone].into_iter().flatten().collect();
    let is_vat_id = |id: &str| {
        VatId::parse(id).is_some() || shop.seller.country_code.as_deref().is_some_and(|it| id.starts_with(it))
    };
    let label = |id: &str| if is_vat_id(id) { language.text("VAT ID") } else { language.text("Tax number") };
    let lines = [
        seller.company.or_else(|| name(shop)),
        Some(address.lines(language).join(", ")),
        Some(contact.join(" · ")),
        seller.registration,
        seller.vat_id.map(|id| format!("{}: {id}", label(&id))),
    ];
    lines
        .into_iter()
        .flatten()
        .filter(|line| !line.is_empty())
        .map(|line| line.replace(char::is_control, " "))
        .collect()
}

fn parse_color(text: &str) -> Option<[u8; 3]> {
    let [_, red, green, blue] = u32::from_str_radix(text.strip_prefix('#')?, 16).ok()?.to_be_bytes();
    Some([red, green, blue])
}

fn hex([red, green, blue]: [u8; 3]) -> String {
    format!("#{red:02x}{green:02x}{blue:02x}")
}

/// Darkens a colour until text in it is readable on white.
fn readable_on_white(mut color: [u8; 3]) -> [u8; 3] {
    while contrast_with_white(color) < MIN_CONTRAST {
        color = color.map(|channel| channel - channel.div_ceil(20));
    }
    color
}

/// Lightens a colour until it stands out on a dark page, and black text is readable on it.
fn visible_on_dark(mut color: [u8; 3]) -> [u8; 3] {
    while contrast_with_white(color) > MAX_DARK_MODE_CONTRAST {
        color = color.map(|channel| channel + (u8::MAX - channel).div_ceil(20));
    }
    color
}

fn contrast_with_white(color: [u8; 3]) -> f64 {
    let linear = |channel: u8| {
        let value = f64::from(channel) / 255.0;
        if value <= 0.04045 { value / 12.92 } else { ((value + 0.055) / 1.055).powf(2.4) }
    };
    let [red, green, blue] = color.map(linear);
    1.05 / (0.2126 * red + 0.7152 * green + 0.0722 * blue + 0.05)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_light_accent_is_darkened() {
        assert_eq!(parse_color("#1F5C45").map(readable_on_white).map(hex).unwrap(), "#1f5c45");
        for light in [[255, 255, 255], [255, 221, 0]] {
            assert!((MIN_CONTRAST..5.5).contains(&contrast_with_white(readable_on_white(light))));
        }
    }
}
