//! A theme's colours, their contrast, and the rules for changing them.

use std::fmt;

use domain::rules::filled;
use garde::Validate;
use graphql::{InputObject, SimpleObject};
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::Error;

use crate::{Shop, ShopChanges, Theme, rules};

/// The storefront's colour if the shop has no accent colour.
pub const DEFAULT_ACCENT: &str = "#22513b";
/// WCAG AA contrast ratio for text.
pub const MIN_CONTRAST: f64 = 4.5;

/// An sRGB colour, which is displayed as `#rrggbb`.
#[derive(Debug, Clone, Copy)]
pub struct Color(pub [u8; 3]);

impl Color {
    /// `#ffffff`.
    pub const WHITE: Color = Color([255; 3]);

    /// Reads a validated `#rrggbb`. Any other text is black.
    pub fn of(text: &str) -> Color {
        let [_, rgb @ ..] = u32::from_str_radix(text.trim_start_matches('#'), 16).unwrap_or(0).to_be_bytes();
        Color(rgb)
    }

    /// Returns the WCAG contrast ratio, from 1 to 21.
    pub fn contrast(self, other: Color) -> f64 {
        let linear = |value: f64| if value <= 0.04045 { value / 12.92 } else { ((value + 0.055) / 1.055).powf(2.4) };
        let [one, other] = [self, other].map(|color| {
            let [red, green, blue] = color.0.map(|channel| linear(f64::from(channel) / 255.0));
            0.2126 * red + 0.7152 * green + 0.0722 * blue + 0.05
        });
        one.max(other) / one.min(other)
    }

    /// Returns the mixture with `percent` of `other`.
    pub fn mix(self, other: Color, percent: u16) -> Color {
        Color([0, 1, 2].map(|i| ((self.0[i] as u16 * (100 - percent) + other.0[i] as u16 * percent) / 100) as u8))
    }

    /// Mixes in as much of `other` as a contrast of `ratio` on `background` needs.
    pub fn towards(self, other: Color, ratio: f64, background: Color) -> Color {
        (0..100).map(|percent| self.mix(other, percent)).find(|it| it.contrast(background) >= ratio).unwrap_or(other)
    }
}

impl fmt::Display for Color {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "#{:02x}{:02x}{:02x}", self.0[0], self.0[1], self.0[2])
    }
}

/// The three colours from which a theme derives all others.
#[derive(
    Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, SimpleObject, InputObject,
)]
#[graphql(input_name = "PaletteInput")]
pub struct Palette {
    /// The colour of the page, as `#rrggbb`.
    #[garde(length(chars, max = 7), custom(filled), custom(rules::color))]
    pub background: String,
    /// The colour of text, as `#rrggbb`.
    #[garde(length(chars, max = 7), custom(filled), custom(rules::color))]
    pub text: String,
    /// The colour of links and buttons, as `#rrggbb`.
    #[garde(length(chars, max = 7), custom(filled), custom(rules::color))]
    pub accent: String,
}

impl Palette {
    /// Returns the background, the text and the accent.
    pub fn parsed(&self) -> [Color; 3] {
        [&self.background, &self.text, &self.accent].map(|color| Color::of(color))
    }

    /// Returns the colour of text on the accent: the background if that is readable, or else white or black.
    pub fn on_accent(&self) -> Color {
        let ([background, _, accent], black) = (self.parsed(), Color([0; 3]));
        let plain = if accent.contrast(Color::WHITE) >= accent.contrast(black) { Color::WHITE } else { black };
        if accent.contrast(background) >= MIN_CONTRAST { background } else { plain }
    }

    fn new(colors: [Color; 3]) -> Palette {
        let [background, text, accent] = colors.map(|color| color.to_string());
        Palette { background, text, accent }
    }

    /// Returns the light and the dark palette of a shop that has chosen only an accent.
    fn around(accent: &str) -> [Option<Palette>; 2] {
        let (accent, night) = (Color::of(accent), Color::of("#121614"));
        let dark = [night, Color::of("#f8faf9"), accent.towards(Color::WHITE, 6.0, night)];
        [[Color::WHITE, Color::of("#121714"), accent], dark].map(|colors| Some(Palette::new(colors)))
    }
}

impl Theme {
    /// Returns the palettes that shoppers see: none, the light one, or the light and the dark one.
    pub fn palettes(&self) -> impl Iterator<Item = &Palette> {
        self.colors.iter().chain(self.dark_colors.iter().filter(|_| self.dark_mode))
    }

    /// Describes each colour that shoppers see and that is hard to read on its background.
    pub fn contrast_warnings(&self) -> Vec<String> {
        let mut warnings = Vec::new();
        for (palette, mode) in self.palettes().zip(["", " in dark mode"]) {
            let [background, text, accent] = palette.parsed();
            for (name, color) in [("text", text), ("accent", accent)] {
                let ratio = (color.contrast(background) * 10.0).floor() / 10.0;
                if ratio < MIN_CONTRAST {
                    warnings.push(format!(
                        "the {name} colour {color} has a contrast of {ratio}:1 on {background}{mode}, and needs 4.5:1"
                    ));
                }
            }
        }
        warnings
    }
}

impl Shop {
    /// Applies valid changes to the accent colour, the palettes and the dark mode, which depend on each other.
    ///
    /// Errors: 422 for two different accents, and for dark colours or a dark mode without the colours that they need.
    pub fn change_colors(&mut self, changes: &ShopChanges) -> Result<(), Error> {
        let (wanted, theme) = (changes.theme.clone().unwrap_or_default(), &mut self.theme);
        let [light, dark] = [wanted.colors, wanted.dark_colors]
            .map(|change| change.map(|palette| palette.map(|palette| Palette::new(palette.parsed()))));
        let (old, accent) = (self.accent_color.as_deref().unwrap_or_default(), changes.accent_color.as_deref());
        let new_light = light.as_ref().and_then(Option::as_ref);
        if new_light.zip(accent).is_some_and(|(light, accent)| !light.accent.eq_ignore_ascii_case(accent)) {
            return Err(Error::invalid("accent_color", "invalid", "must be the same as the accent of theme.colors"));
        }
        let lacks_dark = |theme: &Theme| theme.colors.is_some() && theme.dark_colors.is_none();
        let wants_dark = wanted.dark_mode.unwrap_or(theme.dark_mode || lacks_dark(theme));
        let before = [theme.colors.take(), theme.dark_colors.take()];
        // Palettes that came from the accent alone follow it, and go with it.
        let follows_accent = light.is_none() && dark.is_none() && before == Palette::around(old);
        let [old_light, old_dark] = before;
        theme.colors = light.unwrap_or(old_light);
        theme.dark_colors = dark.unwrap_or(old_dark.filter(|_| theme.colors.is_some()));
        if theme.colors.is_none() && theme.dark_colors.is_some() {
            return Err(Error::invalid("theme.dark_colors", "invalid", "dark colours need the light colours too"));
        }
        if let Some(accent) = accent.filter(|accent| !accent.eq_ignore_ascii_case(old)) {
            let is_readable = Color::of(accent).contrast(Color::WHITE) >= MIN_CONTRAST;
            if follows_accent || (theme.colors.is_none() && is_readable) {
                [theme.colors, theme.dark_colors] = Palette::around(accent).map(|it| it.filter(|_| !accent.is_empty()));
            } else if let Some(colors) = &mut theme.colors {
                colors.accent = if accent.is_empty() { DEFAULT_ACCENT } else { accent }.to_lowercase();
            }
            self.accent_color = Some(accent.to_owned()).filter(|accent| !accent.is_empty());
        }
        if lacks_dark(theme) && wanted.dark_mode == Some(true) {
            return Err(Error::invalid("theme.dark_mode", "invalid", "a theme with colours needs dark colours for it"));
        }
        theme.dark_mode = wants_dark && !lacks_dark(theme);
        self.accent_color = theme.colors.as_ref().map(|colors| colors.accent.clone()).or(self.accent_color.take());
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn palette(background: &str, text: &str, accent: &str) -> Value {
        json!({"background": background, "text": text, "accent": accent})
    }

    fn changed(shop: &Shop, changes: Value) -> Result<Shop, Error> {
        let mut shop = shop.clone();
        shop.change_colors(&serde_json::from_value(changes).unwrap()).map(|()| shop)
    }

    #[test]
    fn a_new_readable_accent_is_kept_and_an_upgraded_shop_is_unchanged() {
        let upgraded = Shop { accent_color: Some("#C2410C".to_owned()), ..Shop::default() };
        assert_eq!(changed(&upgraded, json!({"accent_color": "#c2410c"})).unwrap(), upgraded);
        assert_eq!(changed(&upgraded, json!({"accent_color": "#ffdd00"})).unwrap().theme, Theme::default());
        let stored = json!({"fonts": "modern", "corners": "soft", "announcement": null, "announcement_url": null});
        assert_eq!(json!(upgraded.theme), stored);

        let orange = changed(&Shop::default(), json!({"accent_color": "#c2410c"})).unwrap();
        assert_eq!(json!(orange.theme.colors), palette("#ffffff", "#121714", "#c2410c"));
        let [night, _, accent] = orange.theme.dark_colors.as_ref().unwrap().parsed();
        assert!(orange.theme.dark_mode && (6.0..6.2).contains(&accent.contrast(night)));
        let blue = json!({"accent_color": "#1d4ed8"});
        assert_eq!(changed(&orange, blue.clone()).unwrap(), changed(&upgraded, blue).unwrap());
        assert_eq!(changed(&orange, json!({"accent_color": ""})).unwrap(), Shop::default());
    }

    #[test]
    fn the_accent_is_one_value() {
        let theme = json!({"colors": palette("#FFF8F0", "#222222", "#AA0000")});
        let shop = changed(&Shop::default(), json!({"theme": theme})).unwrap();
        assert_eq!(shop.accent_color.as_deref(), Some("#aa0000"));
        for (given, saved) in [("#FFDD00", "#ffdd00"), ("", DEFAULT_ACCENT)] {
            let after = changed(&shop, json!({"accent_color": given})).unwrap();
            assert_eq!(json!(after.theme.colors), palette("#fff8f0", "#222222", saved));
            assert_eq!(after.accent_color.as_deref(), Some(saved));
            assert!(changed(&shop, json!({"accent_color": given, "theme": theme})).is_err());
        }
    }

    #[test]
    fn dark_mode_needs_dark_colours_and_warnings_cover_the_palettes_in_use() {
        let (light, dark) = (palette("#ffffff", "#111111", "#777777"), palette("#000000", "#333333", "#ffffff"));
        assert!(changed(&Shop::default(), json!({"theme": {"dark_colors": dark}})).is_err());
        let day = changed(&Shop::default(), json!({"theme": {"colors": light}})).unwrap();
        assert!(!day.theme.dark_mode && changed(&day, json!({"theme": {"dark_mode": true}})).is_err());
        let warning = "the accent colour #777777 has a contrast of 4.4:1 on #ffffff, and needs 4.5:1";
        assert_eq!(day.theme.contrast_warnings(), [warning]);

        let both = changed(&day, json!({"theme": {"dark_colors": dark}})).unwrap();
        assert_eq!(both.theme.contrast_warnings().len(), 2);
        let off = changed(&both, json!({"theme": {"dark_mode": false}})).unwrap().theme;
        assert_eq!((json!(off.dark_colors), off.contrast_warnings().len()), (dark, 1));
        assert_eq!(changed(&both, json!({"theme": {"colors": null}})).unwrap().theme, Theme::default());
    }
}
