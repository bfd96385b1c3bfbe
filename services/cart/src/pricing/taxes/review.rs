//! Checks of rates that were just saved, against all other rates. No I/O.

use std::collections::HashMap;

use cart_client::Region;
use cart_client::places::Pattern;
use cart_client::taxes::{Place, TaxRate};
use domain::Percent;

use super::TaxTable;
use super::model::scope;

/// Returns the sum of all rates that apply in the first place of this one.
pub fn resulting_percent(table: &TaxTable, rate: &TaxRate) -> Option<Percent> {
    Some(table.rates(&places(rate).next()?, Some(rate.tax_class.as_str()), Percent::ZERO).0.percent)
}

/// Finds a compound rate that applies together with another rate, and so would tax a tax. `compound` has the line of
/// each such rate, by scope. Returns the first of those lines.
pub fn compounded_line(table: &TaxTable, compound: &HashMap<String, u32>) -> Option<u32> {
    let all = table.all();
    if compound.is_empty() || all.windows(2).all(|pair| pair[0].priority == pair[1].priority) {
        return None;
    }
    let line_at = |place: &Place, class: &str| {
        let mut charged = table.applying(place, class);
        charged.retain(|rate| rate.percent != Percent::ZERO);
        charged.iter().filter(|_| charged.len() > 1).filter_map(|rate| compound.get(&scope(rate)).copied()).min()
    };
    all.iter().filter_map(|rate| places(rate).find_map(|place| line_at(&place, &rate.tax_class))).min()
}

/// Returns a place for each of a rate's postal codes or cities, or one for its whole region or country.
pub fn places(rate: &TaxRate) -> impl Iterator<Item = Place> {
    let country_code = rate.country_code.as_deref().and_then(|code| code.parse().ok()).unwrap_or(Region::Elsewhere);
    let count = if rate.postal_codes.is_empty() { rate.cities.len().max(1) } else { rate.postal_codes.len() };
    (0..count).map(move |at| Place {
        country_code,
        region_code: rate.region_code.clone(),
        postal_code: rate.postal_codes.get(at).map(|text| Pattern::split(text).first().to_owned()),
        city: rate.cities.get(at).or(rate.cities.first()).cloned(),
    })
}
