//! Tax rates, and the way in which the shop's prices relate to them.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use cart_client::taxes::SetTaxRate;
use domain::{Percent, STANDARD_TAX_CLASS, ZERO_TAX_CLASS, tax_class_key};
use rust_decimal::Decimal;
use serde_json::Value;

use super::file::File;
use super::json;
use super::lists::List;
use crate::settings::model::{Settings, TaxRule};

/// Relates the shop's amounts to the prices that Prost stores. Prost shows prices as they are stored, so it converts
/// the net prices of a shop that displays them with tax.
#[derive(Debug, Default)]
pub struct Prices {
    /// The percentage at the shop's address, by tax class. Empty if Prost stores net prices.
    home_rates: HashMap<String, Decimal>,
    converts: bool,
    /// Whether the prices in Prost include tax.
    pub include_tax: bool,
}

impl Prices {
    pub fn of(file: &File) -> Prices {
        let (is_taxed, is_gross) = (file.setting("calc_taxes") == "yes", file.setting("prices_include_tax") == "yes");
        let converts = is_taxed && !is_gross && file.setting("tax_display_shop") == "incl";
        let (include_tax, mut home_rates) = (converts || (is_taxed && is_gross), HashMap::<String, Decimal>::new());
        for rate in at_home(file).iter().filter(|_| include_tax) {
            let percent = json::number(rate, "rate").unwrap_or_default().clamp(Decimal::ZERO, Decimal::ONE_HUNDRED);
            *home_rates.entry(class_of(rate)).or_default() += percent;
        }
        Prices { home_rates, converts, include_tax }
    }

    /// Returns a notice if it is unknown whether prices need converting. Errors: why they cannot be converted.
    pub fn check(file: &File) -> Result<Option<String>, &'static str> {
        if Prices::of(file).converts && !file.has(List::TaxRates) {
            return Err("WooCommerce did not send the tax rates that it adds to the prices. Fetch the records again.");
        }
        let unknown = "WooCommerce did not send its tax settings, so prices arrive as entered, even if it displays them with tax.";
        Ok((!file.has(List::TaxSettings)).then(|| unknown.to_owned()))
    }

    /// Whether [`Prices::gross`] adds tax.
    pub fn converts(&self) -> bool {
        self.converts
    }

    /// Returns a price that the merchant entered as the shop displays it, not yet rounded.
    pub fn gross(&self, amount: Decimal, tax_class: &str) -> Decimal {
        if self.converts { self.as_stored(amount, tax_class) } else { amount }
    }

    /// Returns a net amount as Prost stores prices, not yet rounded. An empty class is the standard one.
    pub fn as_stored(&self, net: Decimal, tax_class: &str) -> Decimal {
        let percent = self.home_rates.get(&tax_class_key(tax_class)).copied().unwrap_or_default();
        net.saturating_add(net.saturating_mul(percent) / Decimal::ONE_HUNDRED)
    }
}

/// Reads the rates. Of several for one place, class and priority, WooCommerce applies the first.
pub fn read(file: &File, wanted: &mut Settings) -> Vec<TaxRule> {
    if file.setting("calc_taxes") != "yes" {
        return Vec::new();
    }
    let is_by_origin = file.setting("tax_based_on") == "base";
    if file.setting("tax_based_on") == "billing" {
        wanted.leave_out("Tax by billing address", "Prost taxes goods by their shipping address.");
    }
    let (mut records, mut rules) =
        (if is_by_origin { at_home(file) } else { file.list(List::TaxRates).collect() }, Vec::new());
    records.sort_by_key(|rate| json::id(&rate["order"]));
    for record in &records {
        let Some(percent) = json::number(record, "rate").ok().and_then(|rate| Percent::from_decimal(rate.normalize()))
        else {
            wanted.leave_out(format!("Tax rate {}", json::raw(&record["id"])), "Its rate is not from 0 to 100 %.");
            continue;
        };
        let mut rate = SetTaxRate {
            tax_class: Some(class_of(record)),
            priority: json::raw(&record["priority"]).parse().ok(),
            name: json::text(&record["name"]),
            taxes_shipping: Some(json::flag(&record["shipping"])),
            ..SetTaxRate::new(percent)
        };
        if !is_by_origin {
            (rate.country_code, rate.region_code) = (json::text(&record["country"]), json::text(&record["state"]));
            (rate.postal_codes, rate.cities) =
                (places(record, "postcodes", "postcode"), places(record, "cities", "city"));
        }
        rules.push(TaxRule { rate, is_compound: json::flag(&record["compound"]) });
    }
    untax_the_rest(file, &mut rules, wanted);
    rules
}

/// WooCommerce does not tax a class where it has no rate. Prost would apply the standard rate, so it gets one of 0 %.
fn untax_the_rest(file: &File, rules: &mut Vec<TaxRule>, wanted: &mut Settings) {
    let named = file.list(List::TaxClasses).map(|class| tax_class_key(&json::raw(&class["slug"])));
    let classes: BTreeSet<String> = named.chain(rules.iter().filter_map(|rule| rule.rate.tax_class.clone())).collect();
    let taxed = rules.iter().filter(|rule| rule.rate.tax_class.as_deref() == Some(STANDARD_TAX_CLASS));
    let taxed: BTreeSet<Option<String>> = taxed.map(|rule| rule.rate.country_code.clone()).collect();
    for class in classes.into_iter().filter(|class| ![STANDARD_TAX_CLASS, ZERO_TAX_CLASS].contains(&class.as_str())) {
        let own =
            Vec::from_iter(rules.iter().map(|rule| &rule.rate).filter(|it| it.tax_class.as_ref() == Some(&class)));
        let has_rate = |country: &&Option<String>| {
            let is_local =
                |it: &SetTaxRate| it.region_code.is_some() || !it.postal_codes.is_empty() || !it.cities.is_empty();
            own.iter().any(|it| !is_local(it) && (it.country_code.is_none() || it.country_code == **country))
        };
        let lacking = Vec::from_iter(taxed.iter().filter(|country| !has_rate(country)).cloned());
        let priority = own.iter().filter_map(|rate| rate.priority).min();
        if !lacking.is_empty() {
            let names =
                Vec::from_iter(lacking.iter().map(|code| code.as_deref().unwrap_or("other countries"))).join(", ");
            wanted.notices.push(format!(
                "The tax class {class} has no rate in {names}. As in WooCommerce, its products are not taxed there."
            ));
        }
        rules.extend(lacking.into_iter().map(|country_code| TaxRule {
            rate: SetTaxRate {
                country_code,
                tax_class: Some(class.clone()),
                priority,
                ..SetTaxRate::new(Percent::ZERO)
            },
            is_compound: false,
        }));
    }
}

fn class_of(rate: &Value) -> String {
    tax_class_key(&json::raw(&rate["class"]))
}

/// The values of a rate's `postcodes` or `cities`. Before WooCommerce 5.3, the API had only one of each.
fn places(rate: &Value, all: &str, one: &str) -> Vec<String> {
    let values: Vec<String> = json::list(&rate[all]).filter_map(json::text).collect();
    if values.is_empty() { Vec::from_iter(json::text(&rate[one])) } else { values }
}

/// The most specific rate of each class and priority at the shop's address.
fn at_home(file: &File) -> Vec<Value> {
    let home = file.setting("default_country");
    let (country, state) = home.split_once(':').unwrap_or((home, ""));
    let mut best = BTreeMap::new();
    for rate in file.list(List::TaxRates) {
        let criteria = [
            (Vec::from_iter(json::text(&rate["country"])), country),
            (Vec::from_iter(json::text(&rate["state"])), state),
            (places(&rate, "postcodes", "postcode"), file.setting("store_postcode")),
            (places(&rate, "cities", "city"), file.setting("store_city")),
        ];
        if criteria.iter().all(|(patterns, own)| patterns.is_empty() || patterns.iter().any(|it| covers(it, own))) {
            let (found, key) =
                (criteria.map(|(patterns, _)| !patterns.is_empty()), (class_of(&rate), json::raw(&rate["priority"])));
            if best.get(&key).is_none_or(|(known, _)| found > *known) {
                best.insert(key, (found, rate));
            }
        }
    }
    best.into_values().map(|(_, rate)| rate).collect()
}

/// Matches a name, a prefix such as `902*`, or a range such as `90210...90215`.
fn covers(pattern: &str, value: &str) -> bool {
    let (pattern, value) = (pattern.to_uppercase().replace(' ', ""), value.to_uppercase().replace(' ', ""));
    match (pattern.strip_suffix('*'), pattern.split_once("...")) {
        (Some(prefix), _) => value.starts_with(prefix),
        (_, Some((from, to))) => (from..=to).contains(&value.as_str()),
        _ => pattern == value,
    }
}
