//! The in-memory index of all tax rates, which finds the rate for an address and a tax class.

use std::cmp::Reverse;
use std::collections::{BTreeMap, HashMap, HashSet};

use addresses::{Country, Field};
use cart_client::Region;
use cart_client::places::{Pattern, city_keys, postal_key, region_key};
use cart_client::taxes::{Place, TaxRate};
use domain::{AppliedRate, Percent, STANDARD_TAX_CLASS, TaxCategory, TaxComponent, ZERO_TAX_CLASS, tax_class_key};

/// All tax rates of the shop. A lookup reads only the rates filed under the address's postal code, city or region.
#[derive(Debug, Default)]
pub struct TaxTable {
    /// Oldest first.
    rates: Vec<TaxRate>,
    by_class: HashMap<String, Index>,
    /// The countries that have a rate above 0. `None` stands for every country.
    taxed: HashSet<Option<&'static str>>,
    /// The countries that have a rate for a region.
    regional: HashSet<&'static str>,
    /// The countries in which a class has rates of several priorities, and so several taxes.
    stacked: HashSet<Option<&'static str>>,
}

/// The rate of a line, and the rate of its share of shipping if that differs.
pub type LineRates = (AppliedRate, Option<AppliedRate>);

/// The size of the area that a rate is set for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Extent {
    /// A region, cities or postal codes.
    Local,
    Country,
    World,
}

impl Extent {
    fn of(rate: &TaxRate) -> Extent {
        if rate.region_code.is_some() || !rate.cities.is_empty() || !rate.postal_codes.is_empty() {
            Extent::Local
        } else if rate.country_code.is_some() {
            Extent::Country
        } else {
            Extent::World
        }
    }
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
#[derive(Clone)]
struct Location {
    country: Option<&'static Country>,
    /// The region that the address names.
    named_region: Option<String>,
    /// That region, or else the first that the postal code can lie in.
    region: Option<String>,
    postal_code: String,
    city: [String; 2],
}

impl TaxTable {
    /// Indexes rates that are sorted oldest first.
    pub fn new(rates: Vec<TaxRate>) -> TaxTable {
        let mut by_class: HashMap<String, Index> = HashMap::new();
        let (mut taxed, mut regional, mut stacked) = (HashSet::new(), HashSet::new(), HashSet::new());
        let mut priorities = HashMap::new();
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
            regional.extend(country.filter(|_| rate.region_code.is_some()));
            if *priorities.entry((country, rate.tax_class.as_str())).or_insert(rate.priority) != rate.priority {
                stacked.insert(country);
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
                for city in rate.cities.iter().flat_map(|city| city_keys(city)) {
                    file(Key::City(city), None);
                }
            } else {
                file(Key::Region(rate.region_code.clone()), None);
            }
        }
        TaxTable { rates, by_class, taxed, regional, stacked }
    }

    /// Returns whether the shop has no tax rates.
    pub fn is_empty(&self) -> bool {
        self.rates.is_empty()
    }

    /// Returns all rates, oldest first.
    pub fn all(&self) -> &[TaxRate] {
        &self.rates
    }

    /// Returns whether a country has a rate for one of its regions.
    pub fn has_regions(&self, country_code: &str) -> bool {
        self.regional.contains(country_code)
    }

    /// Returns whether a rate above 0 applies to every country, or to one that `includes` accepts.
    pub fn taxes_any(&self, includes: impl Fn(Region) -> bool) -> bool {
        self.taxed.iter().any(|country| country.is_none_or(|code| code.parse::<Region>().is_ok_and(&includes)))
    }

    /// Returns the rates of a line.
    ///
    /// Without a matching rate, `zero-rate` is untaxed, and other classes get the standard class's rate or else
    /// `zone_percent`.
    pub fn rates(&self, place: &Place, tax_class: Option<&str>, zone_percent: Percent) -> LineRates {
        self.rates_at(&self.locate(place), tax_class, zone_percent)
    }

    /// Like [`TaxTable::rates`], with only the rates up to an extent; `None` if none of them matches.
    pub fn rates_within(&self, place: &Place, tax_class: Option<&str>, widest: Extent) -> Option<LineRates> {
        self.found_at(&self.locate(place), tax_class, widest)
    }

    /// Returns whether the tax of these classes depends on a region that neither the place nor its postal code gives.
    /// False in a country whose addresses have no region to choose.
    pub fn lacks_region(&self, place: &Place, classes: &[Option<&str>], zone_percent: Percent) -> bool {
        let location = self.locate(place);
        let is_open = |country: &&Country| {
            location.named_region.is_none()
                && self.has_regions(country.code)
                && country.fields().any(|field| field == Field::Region)
        };
        let Some(country) = location.country.filter(is_open) else { return false };
        let mut possible = country.regions_at(&location.postal_code);
        if possible.is_empty() {
            possible = country.regions().collect();
        }
        let percents = |location: &Location, class: Option<&str>| {
            let (goods, shipping) = self.rates_at(location, class, zone_percent);
            (goods.percent, shipping.map(|rate| rate.percent))
        };
        possible.iter().filter(|region| location.region.as_deref() != Some(region.code)).any(|region| {
            let other = Location { region: Some(region.code.to_owned()), ..location.clone() };
            classes.iter().any(|class| percents(&other, *class) != percents(&location, *class))
        })
    }

    /// Returns the rates of exactly this class that apply at a place, by rising priority.
    pub fn applying(&self, place: &Place, class: &str) -> Vec<&TaxRate> {
        self.matching(&self.locate(place), class, Extent::World)
    }

    fn locate(&self, place: &Place) -> Location {
        let country = addresses::country(&place.country_code.to_string());
        let postal_code = postal_key(place.postal_code.as_deref().unwrap_or_default(), country);
        let regional = country.filter(|country| self.has_regions(country.code));
        let named_region = place.region_code.as_deref().zip(regional).and_then(|(text, it)| region_key(text, it));
        let derived = || Some(regional?.regions_at(&postal_code).first()?.code.to_owned());
        let region = named_region.clone().or_else(derived);
        let city = city_keys(place.city.as_deref().unwrap_or_default());
        Location { country, named_region, region, postal_code, city }
    }

    fn rates_at(&self, location: &Location, tax_class: Option<&str>, zone_percent: Percent) -> LineRates {
        self.found_at(location, tax_class, Extent::World).unwrap_or_else(|| {
            let is_untaxed = tax_class.is_some_and(|class| tax_class_key(class) == ZERO_TAX_CLASS);
            (AppliedRate::plain(if is_untaxed { Percent::ZERO } else { zone_percent }), None)
        })
    }

    fn found_at(&self, location: &Location, tax_class: Option<&str>, widest: Extent) -> Option<LineRates> {
        let class = tax_class.map(tax_class_key);
        let class = class.as_deref().unwrap_or(STANDARD_TAX_CLASS);
        let mut found = self.matching(location, class, widest);
        if found.is_empty() && class != ZERO_TAX_CLASS && class != STANDARD_TAX_CLASS {
            found = self.matching(location, STANDARD_TAX_CLASS, widest);
        }
        if found.is_empty() {
            return None;
        }
        // Where some places have several taxes, a single one is itemised too, so that reports can add up each tax.
        let is_itemised = found.len() > 1 || self.stacked.contains(&location.country.map(|country| country.code));
        let component = |rate: &&TaxRate| TaxComponent { name: rate.name.clone(), percent: rate.percent };
        let applied = |rates: &[&TaxRate]| AppliedRate {
            components: if is_itemised { components(rates.iter().map(component)) } else { Vec::new() },
            ..sum(rates)
        };
        let goods = applied(&found);
        found.retain(|rate| rate.taxes_shipping);
        let shipping = Some(applied(&found)).filter(|shipping| shipping.percent != goods.percent);
        Some((goods, shipping))
    }

    /// Returns the most specific matching rate of each priority. Among equally specific ones, the oldest wins.
    fn matching(&self, location: &Location, class: &str, widest: Extent) -> Vec<&TaxRate> {
        let Some(index) = self.by_class.get(class) else { return Vec::new() };
        let mut best = BTreeMap::new();
        for country in location.country.map(|country| Some(country.code)).into_iter().chain([None]) {
            for entry in location.keys().filter_map(|key| index.get(&(country, key))).flatten() {
                let (rate, pattern) = (&self.rates[entry.position], entry.pattern.as_ref());
                if Extent::of(rate) > widest || !location.meets(rate, pattern) {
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
    fn keys(&self) -> impl Iterator<Item = Key> {
        let stems = (0..=self.postal_code.len()).map(|length| Key::PostalStem(self.postal_code[..length].to_owned()));
        stems.chain(self.city.clone().map(Key::City)).chain([Key::Region(self.region.clone()), Key::Region(None)])
    }

    fn meets(&self, rate: &TaxRate, pattern: Option<&Pattern>) -> bool {
        let is_in_region = rate.region_code.is_none() || rate.region_code == self.region;
        // Without a pattern, the index has already compared the city.
        let Some(pattern) = pattern else { return is_in_region };
        // A rate's own postal code says more about the region than the table of countries does.
        (is_in_region || self.named_region.is_none())
            && pattern.matches(&self.postal_code, self.country)
            && (rate.cities.is_empty()
                || rate.cities.iter().flat_map(|city| city_keys(city)).any(|city| self.city.contains(&city)))
    }
}

/// Adds up rates of different priority.
fn sum(rates: &[&TaxRate]) -> AppliedRate {
    // Saving refuses rates that can exceed 100 % together, so the cap only guards against edits in the database.
    let millionths = rates.iter().map(|rate| rate.percent.millionths()).sum::<u32>();
    let percent = Percent::from_millionths(millionths).unwrap_or(Percent::HUNDRED);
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
        reverse_charge: None,
        home_vat: false,
        owed_to: None,
    }
}

/// Lists the rates above 0 as separate taxes. Two with the same name and percentage cannot be told apart, and are one.
pub fn components(rates: impl Iterator<Item = TaxComponent>) -> Vec<TaxComponent> {
    let mut taxes: Vec<TaxComponent> = Vec::new();
    for mut tax in rates.filter(|rate| rate.percent != Percent::ZERO) {
        while let Some(twin) = taxes.iter().position(|other| *other == tax) {
            taxes.remove(twin);
            tax.percent = Percent::from_millionths(2 * tax.percent.millionths()).unwrap_or(Percent::HUNDRED);
        }
        taxes.push(tax);
    }
    taxes
}
