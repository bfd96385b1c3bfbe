//! The table of countries, and the checks of postal codes and regions.

use std::sync::{LazyLock, OnceLock};

use regex::{Regex, RegexBuilder, RegexSet, RegexSetBuilder};

static COUNTRIES: LazyLock<Vec<Country>> = LazyLock::new(|| {
    include_str!("countries.tsv").lines().filter(|line| !line.starts_with('#')).map(Country::parse).collect()
});

/// Returns all countries and territories, sorted by code.
pub fn countries() -> &'static [Country] {
    &COUNTRIES
}

/// Finds a country by its ISO 3166-1 alpha-2 code, in any case. `UK` gives `GB`.
pub fn country(code: &str) -> Option<&'static Country> {
    let code = code.to_ascii_uppercase();
    let code = if code == "UK" { "GB" } else { code.as_str() };
    let all = countries();
    all.binary_search_by(|country| country.code.cmp(code)).ok().map(|index| &all[index])
}

/// An address field whose use depends on the country.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Field {
    /// City or town.
    City,
    /// State, province or similar.
    Region,
    /// Postal code.
    PostalCode,
}

impl Field {
    /// The field's letter in the table.
    fn letter(self) -> char {
        match self {
            Field::City => 'C',
            Field::Region => 'S',
            Field::PostalCode => 'Z',
        }
    }
}

/// A state, province or similar.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Region {
    /// The ISO 3166-2 code without the country, such as `OR`. A region without one has its abbreviation or its name.
    pub code: &'static str,
    /// The name in Latin script.
    pub name: &'static str,
    /// The text on a parcel: an abbreviation or the name.
    pub printed: &'static str,
    /// The name in the country's own language and script.
    pub native_name: &'static str,
}

/// A country or territory, with its address rules.
#[derive(Debug)]
pub struct Country {
    /// ISO 3166-1 alpha-2 code, in upper case.
    pub code: &'static str,
    /// English name.
    pub name: &'static str,
    /// A valid postal code; empty if the country has none.
    pub postal_code_example: &'static str,
    /// The lines of an address, separated by `|`. `%N` is the name, `%O` the company, `%A` the street lines, `%C` the
    /// city, `%S` the region and `%Z` the postal code.
    pub layout: &'static str,
    required: &'static str,
    city_label: &'static str,
    region_label: &'static str,
    postal_code_label: &'static str,
    pattern: &'static str,
    compiled: OnceLock<Regex>,
    regions: &'static str,
    compiled_regions: OnceLock<RegexSet>,
}

impl Country {
    fn parse(line: &'static str) -> Country {
        let mut columns = line.split('\t');
        let mut next = || columns.next().unwrap_or_default();
        Country {
            code: next(),
            name: next(),
            layout: next(),
            required: next(),
            city_label: next(),
            region_label: next(),
            postal_code_label: next(),
            pattern: next(),
            postal_code_example: next(),
            regions: next(),
            compiled: OnceLock::new(),
            compiled_regions: OnceLock::new(),
        }
    }

    /// Returns the name in a language such as `de`, or else in English.
    pub fn name_in(&self, language: &str) -> &'static str {
        let row =
            |key: &str| include_str!("names.tsv").lines().find_map(|line| line.strip_prefix(key)?.strip_prefix('\t'));
        let column = row("code").and_then(|tags| tags.split('\t').position(|tag| tag == language));
        column.and_then(|column| row(self.code)?.split('\t').nth(column)).unwrap_or(self.name)
    }

    /// Returns the fields that the country's addresses have, in the order in which they are written.
    pub fn fields(&self) -> impl Iterator<Item = Field> {
        self.layout.split('%').filter_map(|part| {
            [Field::City, Field::Region, Field::PostalCode].into_iter().find(|field| part.starts_with(field.letter()))
        })
    }

    /// Returns whether the country's postal service requires the field.
    pub fn requires(&self, field: Field) -> bool {
        self.required.contains(field.letter())
    }

    /// Returns the country's term for the field, such as `post_town`, `prefecture` or `zip`.
    pub fn label(&self, field: Field) -> &'static str {
        match field {
            Field::City => self.city_label,
            Field::Region => self.region_label,
            Field::PostalCode => self.postal_code_label,
        }
    }

    /// Returns the country's regions; none if there is no list.
    pub fn regions(&self) -> impl Iterator<Item = Region> {
        self.regions.split_terminator('~').map(|entry| {
            let mut parts = entry.split('=');
            let (code, name) = (parts.next().unwrap_or_default(), parts.next().unwrap_or_default());
            let mut or_name = || parts.next().filter(|part| !part.is_empty()).unwrap_or(name);
            Region { code, name, printed: or_name(), native_name: or_name() }
        })
    }

    /// Finds a region by its code (`OR` or `US-OR`) or name, ignoring ASCII case.
    pub fn region(&self, text: &str) -> Option<Region> {
        let text = match text.split_once('-') {
            Some((prefix, code)) if prefix.eq_ignore_ascii_case(self.code) => code,
            _ => text,
        };
        self.regions().find(|region| {
            [region.code, region.name, region.printed, region.native_name]
                .iter()
                .any(|known| known.eq_ignore_ascii_case(text))
        })
    }

    /// Returns the regions in which a postal code can lie: usually one, several near a border, and none if unknown.
    pub fn regions_at(&self, postal_code: &str) -> Vec<Region> {
        let pattern = |entry: &str| match entry.split('=').nth(4) {
            Some(beginning) => format!("^(?:{}|CP)?(?:{beginning})", self.code),
            // Matches no code, because hyphens are removed.
            None => "-".to_owned(),
        };
        let compile = || {
            let patterns = self.regions.split_terminator('~').map(pattern);
            RegexSetBuilder::new(patterns).unicode(false).build().expect("a test compiles every pattern")
        };
        let found = self.compiled_regions.get_or_init(compile).matches(&compact(postal_code));
        self.regions().enumerate().filter(|(at, _)| found.matched(*at)).map(|(_, region)| region).collect()
    }

    /// Returns the pattern that a whole postal code matches, once it is in upper case and has only letters and digits.
    /// `None` if the country has no postal codes.
    pub fn postal_code_pattern(&self) -> Option<String> {
        (!self.pattern.is_empty()).then(|| format!("^(?:{})$", self.pattern))
    }

    /// Checks the form of a postal code, ignoring case, spacing and punctuation.
    ///
    /// A country without postal codes accepts any text. Where the code is optional, a placeholder passes, too.
    pub fn accepts_postal_code(&self, text: &str) -> bool {
        let Some(pattern) = self.postal_code_pattern() else { return true };
        let code = compact(text);
        if !self.requires(Field::PostalCode) && is_placeholder(&code) {
            return true;
        }
        let compile = || RegexBuilder::new(&pattern).unicode(false).build().expect("a test compiles every pattern");
        self.compiled.get_or_init(compile).is_match(&code)
    }
}

fn compact(postal_code: &str) -> String {
    postal_code.chars().filter(|c| c.is_alphanumeric()).map(|c| c.to_ascii_uppercase()).collect()
}

/// Recognises what people enter when a form demands a postal code that they do not have.
fn is_placeholder(code: &str) -> bool {
    matches!(code, "NA" | "NONE" | "NIL") || code.chars().all(|c| c == '0') || code.chars().all(|c| c == 'X')
}

#[cfg(test)]
mod tests {
    use super::*;

    fn known(code: &str) -> &'static Country {
        country(code).expect("a country")
    }

    #[test]
    fn countries_are_found_in_any_case_and_uk_is_gb() {
        assert_eq!(["de", "uk", "XK"].map(|code| known(code).name), ["Germany", "United Kingdom", "Kosovo"]);
        assert_eq!(known("UK").code, "GB");
        for unknown in ["", "ZZ", "XX", "EU", "USA", "ü"] {
            assert!(country(unknown).is_none(), "{unknown}");
        }
    }

    #[test]
    fn every_country_is_consistent() {
        assert!(countries().len() >= 249);
        for it in countries() {
            assert_eq!(known(it.code).code, it.code);
            assert!(it.accepts_postal_code(it.postal_code_example), "{}", it.code);
            for field in [Field::City, Field::Region, Field::PostalCode] {
                assert!(!it.requires(field) || it.fields().any(|has| has == field), "{} {field:?}", it.code);
            }
            assert_eq!(it.regions_at(""), [], "{}", it.code);
            for region in it.regions() {
                assert_eq!(it.region(region.code), Some(region));
                assert!(region.code.chars().count() <= 50, "{}", region.code);
            }
        }
    }

    #[test]
    fn postal_codes_pass_in_any_case_and_spacing() {
        for (code, valid) in [
            ("GB", ["sw1y4jh", " SW1Y  4JH ", "Sw1y-4jh"]),
            ("US", ["97201", "97201 1234", "972011234"]),
            ("CA", ["h3z2y7", "H3Z\u{a0}2Y7", "H 3 Z 2 Y 7"]),
            ("PL", ["00-950", "00950", "00 950"]),
            ("LV", ["LV-1073", "lv 1073", "1073"]),
            ("CH", ["8001", "CH-8001", "80 01"]),
            ("IE", ["a65f4e2", "", "n/a"]),
            ("QA", ["", "00000", "anything"]),
        ] {
            for text in valid {
                assert!(known(code).accepts_postal_code(text), "{code} {text}");
            }
        }
        for (code, text) in [("AU", "hello"), ("AU", ""), ("AU", "20000"), ("DE", "n/a"), ("IE", "hello")] {
            assert!(!known(code).accepts_postal_code(text), "{code} {text}");
        }
    }

    #[test]
    fn a_postal_code_gives_its_regions() {
        for (code, postal_code, expected) in [
            ("US", "10001", &["NY"][..]),
            ("US", "US-97201-1234", &["OR"]),
            ("US", "06390", &["CT", "NY"]),
            ("US", "00000", &[]),
            ("CA", "v6b 1a1", &["BC"]),
            ("ES", "35001", &["GC"]),
            ("DE", "80331", &[]),
        ] {
            let found = known(code).regions_at(postal_code);
            assert_eq!(Vec::from_iter(found.iter().map(|region| region.code)), expected, "{postal_code}");
        }
    }

    #[test]
    fn regions_are_found_by_code_or_name() {
        for text in ["OR", "or", "US-OR", "oregon"] {
            assert_eq!(known("US").region(text).map(|region| region.code), Some("OR"), "{text}");
        }
        assert_eq!(known("JP").region("東京都").map(|region| (region.code, region.name)), Some(("13", "Tokyo")));
        assert_eq!(known("DE").region("BY"), None);
    }
}
