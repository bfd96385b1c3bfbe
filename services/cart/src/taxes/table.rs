//! The in-memory index of all tax rates, which finds the rate for an address and a tax class.

use std::cmp::Reverse;
use std::collections::{BTreeMap, HashMap, HashSet};

use addresses::Country;
use cart_client::Region;
use cart_client::taxes::{Place, TaxRate};
use events::{AppliedRate, Percent, STANDARD_TAX_CLASS, TaxCategory, ZERO_TAX_CLASS, tax_class_key};

use super::places::{Pattern, city_key, postal_key, region_key};

/// All tax rates of the shop. A lookup reads only the rates filed under the address's postal code, city or region.
#[derive(Debug, Default)]
pub struct TaxTable {
    /// Oldest first.
    rates: Vec<TaxRate>,
    by_class: HashMap<String, Index>,
    /// The countries that have a rate above 0. `None` stands for every country.
    taxed: HashSet<Option<&'static str>>,
}

/// Entries by country (`None` for every country) and key.
type Index = HashMap<(Option<&'static str>, Key), Vec<Entry>>;

/// The most specific condition of a rate.
#[derive(Debug, PartialEq, Eq, Hash)]
enum Key {
    PostalStem(String),
    City(String),
    Region(Option<String>),
}

#[derive(Debug)]
struct Entry {
    position: usize,
    pattern: Option<Pattern>,
}

/// A place in the form in which it is compared.
struct Location {
    country: Option<&'static Country>,
    region: Option<String>,
    postal_code: String,
    city: String,
}

impl TaxTable {
    /// Indexes rates that are sorted oldest first.
    pub fn new(rates: Vec<TaxRate>) -> TaxTable {
        let mut by_class: HashMap<String, Index> = HashMap::new();
        let mut taxed = HashSet::new();
        for (position, rate) in rates.iter().enumerate() {
            let country = match rate.country_code.as_deref().map(addresses::country) {
                Some(Some(country)) => Some(country.code),
                // No address can name a country that has left the list.
                Some(None) => continue,
                None => None,
            };
            if rate.percent != Percent::ZERO {
                taxed.insert(country);
            }
            let index = by_class.entry(rate.tax_class.clone()).or_default();
            let mut file = |key: Key, pattern: Option<Pattern>| {
                let entries = index.entry((country, key)).or_insert_with(|| Vec::with_capacity(1));
                entries.push(Entry { position, pattern });
            };
            if !rate.postal_codes.is_empty() {
                for pattern in rate.postal_codes.iter().map(|text| Pattern::split(text)) {
                    file(Key::PostalStem(pattern.stem().to_owned()), Some(pattern));
                }
            } else if !rate.cities.is_empty() {
                for city in &rate.cities {
                    file(Key::City(city_key(city)), None);
                }
            } else {
                file(Key::Region(rate.region_code.clone()), None);
            }
        }
        TaxTable { rates, by_class, taxed }
    }

    /// Returns whether the shop has no tax rates.
    pub fn is_empty(&self) -> bool {
        self.rates.is_empty()
    }

    /// Returns whether a rate above 0 applies to every country, or to one that `includes` accepts.
    pub fn taxes_any(&self, includes: impl Fn(Region) -> bool) -> bool {
        self.taxed.iter().any(|country| country.is_none_or(|code| code.parse::<Region>().is_ok_and(&includes)))
    }

    /// Returns the rate of a line, and the rate of its share of shipping if that differs.
    ///
    /// Without a matching rate, `zero-rate` is untaxed, and other classes get the standard class's rate or else
    /// `zone_percent`.
    pub fn rates(
        &self,
        place: &Place,
        tax_class: Option<&str>,
        zone_percent: Percent,
    ) -> (AppliedRate, Option<AppliedRate>) {
        let class = tax_class.map(tax_class_key);
        let class = class.as_deref().unwrap_or(STANDARD_TAX_CLASS);
        let mut found = self.matching(place, class);
        if found.is_empty() && class != ZERO_TAX_CLASS && class != STANDARD_TAX_CLASS {
            found = self.matching(place, STANDARD_TAX_CLASS);
        }
        if found.is_empty() {
            return (AppliedRate::plain(if class == ZERO_TAX_CLASS { Percent::ZERO } else { zone_percent }), None);
        }
        let goods = sum(&found);
        found.retain(|rate| rate.taxes_shipping);
        let shipping = Some(sum(&found)).filter(|shipping| shipping.percent != goods.percent);
        (goods, shipping)
    }

    /// Returns the most specific matching rate of each priority. Among equally specific ones, the oldest wins.
    fn matching(&self, place: &Place, class: &str) -> Vec<&TaxRate> {
        let Some(index) = self.by_class.get(class) else { return Vec::new() };
        let location = Location::of(place);
        let mut best = BTreeMap::new();
        for country in location.country.map(|country| Some(country.code)).into_iter().chain([None]) {
            for entry in location.keys().filter_map(|key| index.get(&(country, key))).flatten() {
                let (rate, pattern) = (&self.rates[entry.position], entry.pattern.as_ref());
                if !location.meets(rate, pattern) {
                    continue;
                }
                let named = [!rate.cities.is_empty(), rate.region_code.is_some(), rate.country_code.is_some()];
                let rank = (pattern.map(Pattern::specificity), named, Reverse(entry.position));
                let leader = best.entry(rate.priority).or_insert((rank, rate));
                if rank > leader.0 {
                    *leader = (rank, rate);
                }
            }
        }
        best.into_values().map(|(_, rate)| rate).collect()
    }
}

impl Location {
    fn of(place: &Place) -> Location {
        let country = addresses::country(&place.country_code.to_string());
        Location {
            country,
            region: place.region_code.as_deref().zip(country).and_then(|(text, country)| region_key(text, country)),
            postal_code: postal_key(place.postal_code.as_deref().unwrap_or_default(), country),
            city: city_key(place.city.as_deref().unwrap_or_default()),
        }
    }

    fn keys(&self) -> impl Iterator<Item = Key> {
        let stems = (0..=self.postal_code.len()).map(|length| Key::PostalStem(self.postal_code[..length].to_owned()));
        stems.chain([Key::City(self.city.clone()), Key::Region(self.region.clone()), Key::Region(None)])
    }

    fn meets(&self, rate: &TaxRate, pattern: Option<&Pattern>) -> bool {
        let is_in_region = rate.region_code.is_none() || rate.region_code == self.region;
        // Without a pattern, the index has already compared the city.
        let Some(pattern) = pattern else { return is_in_region };
        // The region is optional in an address, and the postal code implies it.
        (is_in_region || self.region.is_none())
            && pattern.matches(&self.postal_code, self.country)
            && (rate.cities.is_empty() || rate.cities.iter().any(|city| city_key(city) == self.city))
    }
}

/// Adds up rates of different priority.
fn sum(rates: &[&TaxRate]) -> AppliedRate {
    // Saving refuses rates that can exceed 100 % together, so the cap only guards against edits in the database.
    let thousandths = rates.iter().map(|rate| rate.percent.thousandths()).sum::<u32>().min(100_000);
    let percent = Percent::from_thousandths(thousandths).expect("at most 100 %");
    let charged = rates.iter().filter(|rate| percent == Percent::ZERO || rate.percent != Percent::ZERO);
    let mut names: Vec<&str> = charged.clone().filter_map(|rate| rate.name.as_deref()).collect();
    names.dedup();
    let exemption = charged.clone().find(|rate| matches!(rate.category, TaxCategory::Exempt | TaxCategory::Export));
    AppliedRate {
        percent,
        category: exemption.map_or(TaxCategory::of(percent), |rate| rate.category),
        name: (!names.is_empty()).then(|| names.join(" + ")),
        exemption_reason: exemption.and_then(|rate| rate.exemption_reason.clone()),
        components: Vec::new(),
    }
}
