//! The regions and postal codes that a method is limited to or excluded from.
//!
//! An entry such as `US-HI` or `DE-18565` applies in that country, and any other in each country of the zone.

use addresses::Country;
use service::Error;

use super::{MAX_POSTAL_CODES, MAX_REGIONS, ShippingTerms};
use crate::Region;
use crate::places::{Pattern, postal_key, region_key, region_of};
use crate::taxes::Place;

const MAX_ENTRY_CHARS: usize = 100;

impl ShippingTerms {
    /// Returns whether the method is limited to some places, and so is not offered without an address.
    pub fn is_local(&self) -> bool {
        !(self.regions.is_empty() && self.postal_codes.is_empty())
    }

    /// Returns whether the method is unavailable in a part of its zone.
    pub fn depends_on_place(&self) -> bool {
        self.is_local() || !(self.excluded_regions.is_empty() && self.excluded_postal_codes.is_empty())
    }

    /// Returns whether a place meets both limits and no exclusion. A part that the place lacks matches no entry.
    pub fn serves(&self, place: &Place) -> bool {
        if !self.depends_on_place() {
            return true;
        }
        let Some(country) = addresses::country(&place.country_code.to_string()) else { return !self.is_local() };
        let (postal_code, region) = (place.postal_code.as_deref().unwrap_or_default(), region_of(place));
        // In a zone of many countries, `JE2*` keeps the letters that are Jersey's country prefix.
        let keys = [Some(country), None].map(|it| postal_key(postal_code, it));
        let has_code = |list: &[String]| {
            entries(list, country).map(Pattern::split).any(|it| keys.iter().any(|key| it.serves(key, country)))
        };
        let has_region = |list: &[String], code: Option<&str>| entries(list, country).any(|it| Some(it) == code);
        // Naming another region neither avoids the exclusion of the postal code's, nor gets that region's methods.
        let derived = country.regions_at(postal_code);
        let has_derived = |list: &[String]| derived.iter().all(|it| has_region(list, Some(it.code)));
        let is_plausible = derived.is_empty() || derived.iter().any(|it| Some(it.code) == region.as_deref());
        let is_in_regions =
            if is_plausible { has_region(&self.regions, region.as_deref()) } else { has_derived(&self.regions) };
        let is_excluded = has_code(&self.excluded_postal_codes)
            || has_region(&self.excluded_regions, region.as_deref())
            || !derived.is_empty() && has_derived(&self.excluded_regions);
        !is_excluded
            && (self.regions.is_empty() || is_in_regions)
            && (self.postal_codes.is_empty() || has_code(&self.postal_codes))
    }

    /// Limits the entries that name no country to these countries.
    pub fn confine(&mut self, countries: &[Region]) {
        let confined = |entry: &String| match split_country(entry) {
            (None, _) => Vec::from_iter(countries.iter().map(|country| format!("{country}-{entry}"))),
            _ => vec![entry.clone()],
        };
        let Self { regions, excluded_regions, postal_codes, excluded_postal_codes, .. } = self;
        for list in [regions, excluded_regions, postal_codes, excluded_postal_codes] {
            *list = list.iter().flat_map(confined).collect();
        }
    }

    /// Adds the exclusions that another method has in a country, for that country only.
    pub fn exclude_like(&mut self, other: &ShippingTerms, country: Region) {
        let Some(country) = addresses::country(&country.to_string()) else { return };
        let own = [&mut self.excluded_regions, &mut self.excluded_postal_codes];
        for (list, others) in own.into_iter().zip([&other.excluded_regions, &other.excluded_postal_codes]) {
            let known: std::collections::HashSet<&str> = entries(list, country).collect();
            let new = Vec::from_iter(entries(others, country).filter(|entry| !known.contains(*entry)));
            list.extend(new.iter().map(|entry| format!("{}-{entry}", country.code)));
        }
    }

    /// Returns the terms with their places as a zone of these countries stores them. A list that is as `stored` is not
    /// checked again, because the zone may have had other countries. Errors: 422.
    pub fn with_checked_places(mut self, zone: &[Region], stored: Option<&Self>) -> Result<ShippingTerms, Error> {
        let stored = stored.map(|it| [&it.regions, &it.excluded_regions, &it.postal_codes, &it.excluded_postal_codes]);
        let zone = Vec::from_iter(zone.iter().filter_map(|it| addresses::country(&it.to_string())));
        let lists: [(&str, &mut Vec<String>, usize, Check); 4] = [
            ("regions", &mut self.regions, MAX_REGIONS, region),
            ("excluded_regions", &mut self.excluded_regions, MAX_REGIONS, region),
            ("postal_codes", &mut self.postal_codes, MAX_POSTAL_CODES, postal_code),
            ("excluded_postal_codes", &mut self.excluded_postal_codes, MAX_POSTAL_CODES, postal_code),
        ];
        for (at, (field, list, max, check)) in lists.into_iter().enumerate() {
            if stored.is_some_and(|stored| *stored[at] == *list) {
                continue;
            }
            if list.len() > max || list.iter().any(|text| text.chars().count() > MAX_ENTRY_CHARS) {
                let message = format!("can have at most {max} entries of {MAX_ENTRY_CHARS} characters");
                return Err(Error::invalid(field, "too_long", message));
            }
            for text in std::mem::take(list).iter().map(|text| text.trim()).filter(|text| !text.is_empty()) {
                let (named, text) = split_country(text);
                let checked = check(text, named, &zone).map_err(|message| Error::invalid(field, "invalid", message));
                let entry = match checked? {
                    (Some(country), entry) if !zone.iter().map(|it| it.code).eq([country.code]) => {
                        format!("{}-{entry}", country.code)
                    }
                    (_, entry) => entry,
                };
                if !list.contains(&entry) {
                    list.push(entry);
                }
            }
        }
        Ok(self)
    }
}

/// Checks an entry, given the country that it names and those of the zone.
type Check = fn(&str, Option<&'static Country>, &[&'static Country]) -> Checked;
/// An entry's country and stored form, or the reason why it is invalid.
type Checked = Result<(Option<&'static Country>, String), String>;

fn region(text: &str, named: Option<&'static Country>, zone: &[&'static Country]) -> Checked {
    let countries = if named.is_some() { named.as_slice() } else { zone };
    let mut listed = countries.iter().copied().filter(|it| it.regions().next().is_some()).peekable();
    if !countries.is_empty() && listed.peek().is_none() {
        return Err(format!("addresses there have no region such as `{text}`; use postal codes instead"));
    }
    match Vec::from_iter(listed.filter_map(|it| Some((it, region_key(text, it)?)))).as_slice() {
        [(country, code)] => Ok((Some(*country), code.clone())),
        _ => Err(format!("`{text}` is not exactly one region of this zone; use its ISO 3166-2 code, such as US-HI")),
    }
}

fn postal_code(text: &str, named: Option<&'static Country>, zone: &[&'static Country]) -> Checked {
    let countries = if named.is_some() { named.as_slice() } else { zone };
    let country = countries.first().copied().filter(|_| countries.len() == 1);
    match Pattern::parse(text, country, &mut Vec::new())? {
        Pattern::Exact(code) if !countries.is_empty() && !countries.iter().any(|it| it.accepts_postal_code(&code)) => {
            Err(format!("`{text}` is not a complete postal code of this zone; end a prefix with *"))
        }
        pattern => Ok((country, pattern.to_string())),
    }
}

/// Returns the entries that apply in a country, without its prefix.
fn entries<'a>(list: &'a [String], country: &'a Country) -> impl Iterator<Item = &'a str> {
    let split = list.iter().map(|entry| split_country(entry));
    split.filter(|(named, _)| named.is_none_or(|it| it.code == country.code)).map(|(_, entry)| entry)
}

/// Only capitals are a country, because a region's name can begin like `Al-`.
fn split_country(text: &str) -> (Option<&'static Country>, &str) {
    let parts = text.split_once('-').filter(|(code, _)| code.bytes().all(|byte| byte.is_ascii_uppercase()));
    parts.and_then(|(code, rest)| Some((Some(addresses::country(code)?), rest))).unwrap_or((None, text))
}
