//! The greeting of an email, and the merchant's own subject and opening text, which are never run as a template.

use domain::Language;
use serde_json::Value;
use shop_settings::EmailText;

use crate::typed::is_name;

/// The places of the recipient's name in template data. `Recipient::name` is not used, because anybody can register
/// with a stranger's address.
const NAMES: [&str; 4] =
    ["/customer_name", "/gift/recipient", "/order/billing_address/full_name", "/order/shipping_address/full_name"];
/// Titles that are written without a full stop.
const TITLES: [&str; 10] = ["Mr", "Mrs", "Ms", "Miss", "Mx", "Dr", "Prof", "Herr", "Frau", "Mme"];

/// The values of one email's placeholders.
pub(crate) struct Wording<'a> {
    name: &'a str,
    first_name: &'a str,
    shop: &'a str,
    order: &'a str,
    salutation: &'static str,
}

impl<'a> Wording<'a> {
    pub fn new(shop: &'a str, language: Language, data: &'a Value) -> Wording<'a> {
        let name = NAMES.iter().find_map(|path| data.pointer(path)?.as_str()).filter(|name| is_name(name));
        let salutation = language.text("Hello {name},");
        let name = name.unwrap_or_default().trim();
        // Without a word before the last, other than a title or an initial, the whole name is the safer address.
        let given = name.rsplit_once(' ').map_or("", |(given, _)| given);
        let is_title = |word: &str| word.ends_with('.') || TITLES.iter().any(|title| title.eq_ignore_ascii_case(word));
        Wording {
            name,
            first_name: given.split_whitespace().find(|word| !is_title(word)).unwrap_or(name),
            shop,
            order: data["number"].as_str().unwrap_or_default(),
            salutation,
        }
    }

    /// Returns the template variable `greeting`.
    pub fn greeting(&self) -> String {
        self.fill(self.salutation)
    }

    /// Applies the merchant's texts to a rendered subject and body. Of the body, only the greeting is replaced.
    pub fn apply(&self, own: Option<&EmailText>, subject: &str, body: &str) -> (String, String) {
        let filled = |text: &str| Some(self.fill(text)).filter(|text| !text.is_empty());
        let word = self.salutation.split([' ', ',']).next().unwrap_or_default();
        let greeted = body.split_once('\n').filter(|(line, _)| line.starts_with(word) && line.ends_with([',', ':']));
        let mut rest = greeted.map_or(body, |(_, rest)| rest).trim_start().to_owned();
        let body = own.and_then(|own| filled(&own.opening)).map_or_else(
            || body.to_owned(),
            |opening| {
                // German and Italian continue in lower case after a greeting.
                if let Some(first) = rest.chars().next().filter(|_| !opening.ends_with(',')) {
                    rest.replace_range(..first.len_utf8(), &first.to_uppercase().to_string());
                }
                format!("{opening}\n\n{rest}")
            },
        );
        (own.and_then(|own| filled(&own.subject)).unwrap_or_else(|| subject.to_owned()), body)
    }

    /// Replaces the placeholders. An unknown name takes its separator with it.
    fn fill(&self, text: &str) -> String {
        let names: &[&str] =
            if self.name.is_empty() { &[", {name}", " {name}", "{name}, ", "{name}"] } else { &["{name}"] };
        let text = text.replace("{first_name}", if self.name.is_empty() { "{name}" } else { self.first_name });
        let text = names.iter().fold(text, |text, name| text.replace(name, self.name));
        text.replace("{order}", self.order).replace("{shop}", self.shop).trim().to_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_name_skips_titles_and_falls_back_to_the_whole_name() {
        for (name, expected) in [
            ("Ada King Lovelace", "Hi Ada,"),
            ("Dr. Zoë O'Neil", "Hi Zoë,"),
            ("Mrs Lovelace", "Hi Mrs Lovelace,"),
            ("Ada", "Hi Ada,"),
            ("", "Hi,"),
            ("Visit prize.example", "Hi,"),
        ] {
            let data = serde_json::json!({"customer_name": name});
            let template = "Hi {first_name},";
            assert_eq!(Wording::new("", Language::English, &data).fill(template), expected);
        }
    }
}
