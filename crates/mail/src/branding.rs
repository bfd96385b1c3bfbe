//! The shop settings as templates see them: name, logo, colours and the footer.

use domain::Language;
use serde::Deserialize;
use serde_json::{Value, json};
use shop_settings::{Color, MIN_CONTRAST, Palette, Shop, VatId};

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
    let (accent, theme) = (shop.accent_color.as_deref().map(Color::of), &shop.theme);
    let mut palettes = theme.palettes().map(colors);
    let theme = palettes.next().map(|light| {
        json!({"colors": light, "dark_colors": palettes.next(), "fonts": theme.fonts, "corners": theme.corners,
            "header": theme.header, "buttons": theme.buttons})
    });
    json!({
        "name": shop.name,
        "is_named": name(shop).is_some(),
        "logo_url": shop.logo_url.as_deref().map(absolute),
        "accent_color": accent.map(|color| color.to_string()),
        "link_color": accent.map(readable_on_white),
        "dark_mode_color": accent.map(visible_on_dark),
        "theme": theme,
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

/// Returns a palette's colours, and those that the layout derives from them.
fn colors(palette: &Palette) -> Value {
    let [background, text, accent] = palette.parsed();
    let shade = background.mix(text, 5);
    let muted = background.mix(text, 70).towards(text, MIN_CONTRAST, shade);
    let derived = [("shade", shade), ("rule", background.mix(text, 15)), ("muted", muted)];
    let own = [("background", background), ("text", text), ("accent", accent), ("on_accent", palette.on_accent())];
    own.into_iter().chain(derived).map(|(name, color)| (name, color.to_string())).collect()
}

/// Darkens a colour until text in it is readable on white.
fn readable_on_white(mut color: Color) -> String {
    while color.contrast(Color::WHITE) < MIN_CONTRAST {
        color = Color(color.0.map(|channel| channel - channel.div_ceil(20)));
    }
    color.to_string()
}

/// Lightens a colour until it stands out on a dark page, and black text is readable on it.
fn visible_on_dark(mut color: Color) -> String {
    while color.contrast(Color::WHITE) > MAX_DARK_MODE_CONTRAST {
        color = Color(color.0.map(|channel| channel + (u8::MAX - channel).div_ceil(20)));
    }
    color.to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_light_accent_is_darkened() {
        assert_eq!(readable_on_white(Color::of("#1F5C45")), "#1f5c45");
        for light in [Color::WHITE, Color([255, 221, 0])] {
            assert!((MIN_CONTRAST..5.5).contains(&Color::of(&readable_on_white(light)).contrast(Color::WHITE)));
        }
    }

    #[test]
    fn derived_colours_are_readable() {
        for (background, text, accent, on_accent) in [
            ("#fff8f0", "#666666", "#7a1f1f", "#fff8f0"),
            ("#101010", "#999999", "#1d4ed8", "#ffffff"),
            ("#ffffff", "#000000", "#ffdd00", "#000000"),
        ] {
            let all = colors(&Palette { background: background.into(), text: text.into(), accent: accent.into() });
            let color = |name: &str| Color::of(all[name].as_str().unwrap());
            assert_eq!(all["on_accent"], on_accent);
            assert!(["background", "shade"].iter().all(|on| color("muted").contrast(color(on)) >= MIN_CONTRAST));
        }
    }
}
