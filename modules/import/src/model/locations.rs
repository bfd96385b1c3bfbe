//! The locations of Shopify's inventory: which of the shop's they are, and how a variant's units spread over them.

use std::collections::BTreeMap;

use domain::LocationId;
use products_client::locations::{Location, MAX_LOCATIONS};
use products_client::stockroom::Stock;
use service::imports::Outcome;

use super::stock::{self, Figures, StockMode};

/// A file's available units at locations other than the default one, which has the rest of the total.
pub type Shares = BTreeMap<LocationId, i32>;

/// The shop's locations for those of a file.
#[derive(Debug, Default)]
pub struct Mapping {
    /// One for each in the file.
    pub locations: Vec<Location>,
    /// The positions of those to create, whose ids are placeholders, and of the default one if it gets a new name.
    pub missing: Vec<usize>,
    pub notices: Vec<String>,
}

/// Finds a location by its name, in any case.
pub fn named<'a>(all: &'a [Location], name: &str) -> Option<&'a Location> {
    all.iter().find(|location| location.name.to_lowercase() == name.to_lowercase())
}

/// Matches by name. The default location takes the first name without a match, as long as it has its initial one.
pub fn map(names: &[String], shop: &[Location]) -> Mapping {
    let (mut mapping, mut all) = (Mapping::default(), shop.to_vec());
    let Some(default) = shop.iter().position(|location| location.is_default) else { return mapping };
    let template = Location { is_default: false, address: None, ..shop[default].clone() };
    let new = |name: &String| Location { id: LocationId::new(), name: name.clone(), ..template.clone() };
    if !names.iter().any(|name| named(shop, name) == Some(&shop[default])) {
        let first = names.iter().position(|name| named(shop, name).is_none() && shop[default].name == "Main location");
        // Every row will be refused, so nothing is created.
        let Some(first) = first else { return Mapping { locations: names.iter().map(new).collect(), ..mapping } };
        all[default].name.clone_from(&names[first]);
        mapping.notices.push(format!("The import renames the default location to \"{}\".", names[first]));
        mapping.missing.push(first);
    }
    for (position, name) in names.iter().enumerate() {
        if let Some(known) = named(&all, name) {
            mapping.locations.push(known.clone());
        } else if all.len() >= MAX_LOCATIONS {
            mapping.notices.push(format!("The units of \"{name}\" go to the default location."));
            mapping.locations.push(all[default].clone());
        } else {
            let new = new(name);
            mapping.notices.push(format!("The import creates the location \"{name}\". Its units are sold online."));
            mapping.missing.push(position);
            mapping.locations.push(new.clone());
            all.push(new);
        }
    }
    if let Some(absent) = all.iter().find(|one| one.sells_online && !mapping.locations.contains(one)) {
        let name = &absent.name;
        mapping.notices.push(format!("The file lacks the location \"{name}\", but its sum counts as the whole stock."));
    }
    mapping
}

/// Why a row is refused if its file lacks the default location, or one that the last file gave units.
pub fn incomplete(in_file: &[Location], shop: &[Location], last: Option<&Shares>) -> Option<Outcome> {
    let is_needed = |one: &&Location| one.is_default || last.and_then(|last| last.get(&one.id)) > Some(&0);
    let is_absent = |one: &&Location| !in_file.is_empty() && in_file.iter().all(|it| it.id != one.id);
    let name = &shop.iter().filter(is_needed).find(is_absent)?.name;
    Some(Outcome::refused(format!(
        "The file lacks the location \"{name}\". Export all locations in one file, or rename it as in the file."
    )))
}

/// Pairs a row's units with the shop's locations.
pub fn shares(locations: &[Location], units: &[u32]) -> Shares {
    let others = locations.iter().zip(units).filter(|(location, _)| !location.is_default);
    others.map(|(location, units)| (location.id, units.cast_signed())).collect()
}

/// The units on hand at a location, which may be new.
pub fn on_hand(stock: &Stock, id: LocationId) -> i32 {
    stock.levels.iter().find(|level| level.location_id == id).map_or(0, |level| level.on_hand)
}

/// The units at each location that has a share. Each follows its own figure as the total does, so transfers in the
/// shop stay.
pub fn follow(mode: StockMode, stock: &Stock, last: &Shares, file: &Shares) -> Shares {
    let units = |(&id, &file): (&LocationId, &i32)| {
        let figures =
            Figures { current: on_hand(stock, id), last: last.get(&id).copied(), file: Some(file), counted: None };
        (id, figures.last.and_then(|_| stock::after_import(mode, figures).ok()).unwrap_or(file))
    };
    file.iter().map(units).collect()
}

/// Spreads the units of the locations that sell online, after their total has changed by `change`. Returns those whose
/// units change, each with its new ones. The default location gets what the others leave.
pub fn spread<'a>(all: &'a [Location], stock: &Stock, wanted: &Shares, change: i32) -> Vec<(&'a Location, i32)> {
    let mut online = Vec::from_iter(all.iter().filter(|location| location.sells_online));
    online.sort_by_key(|location| (location.is_default, wanted.contains_key(&location.id)));
    // A negative figure stays until a count corrects it.
    let mut left = online.iter().fold(change, |sum, location| sum.saturating_add(on_hand(stock, location.id).max(0)));
    let mut changed = Vec::new();
    for location in online {
        let before = on_hand(stock, location.id);
        let own = wanted.get(&location.id).map_or(before, |units| units - before.min(0));
        let units = if location.is_default { left } else { own.clamp(0, left.max(0)) };
        left -= units;
        changed.extend((units != before.max(0)).then_some((location, units + before.min(0))));
    }
    changed
}

#[cfg(test)]
mod tests {
    use domain::ProductId;
    use products_client::stockroom::StockLevel;

    use super::*;

    fn shop(names: &[&str]) -> Vec<Location> {
        let location = |(position, name): (usize, &&str)| Location {
            id: LocationId::new(),
            name: (*name).to_owned(),
            sells_online: true,
            is_default: position == 0,
            address: None,
        };
        names.iter().enumerate().map(location).collect()
    }

    #[test]
    fn only_a_default_location_with_its_initial_name_takes_an_unknown_one() {
        for (file, in_shop, expected, missing, notices) in [
            (&["Store"][..], &["Main location"][..], &["Store"][..], &[0][..], 1),
            (&["Store", "Depot"], &["Main location"], &["Store", "Depot"], &[0, 1], 2),
            (&["depot", "Store"], &["Main location", "Depot"], &["Depot", "Store"], &[1], 1),
            (&["Annex", "STORE", "Depot"], &["Store", "Depot"], &["Annex", "Store", "Depot"], &[0], 1),
            (&["Depot"], &["Store"], &["Depot"], &[], 0),
        ] {
            let mapping = map(&Vec::from_iter(file.iter().map(|name| (*name).to_owned())), &shop(in_shop));
            let names = Vec::from_iter(mapping.locations.iter().map(|location| location.name.as_str()));
            assert_eq!((&names[..], &mapping.missing[..], mapping.notices.len()), (expected, missing, notices));
        }
    }

    #[test]
    fn locations_follow_their_own_figures_within_the_total() {
        let all = shop(&["Main", "Depot", "Stall"]);
        for (before, last, file, change, expected) in [
            ([0, 0, 0], None, 6, 10, [4, 6, 0]),
            ([7, 0, 0], None, 9, 0, [0, 7, 0]),
            ([4, 3, 3], Some(6), 6, 0, [4, 3, 3]),
            ([4, 3, 3], Some(6), 8, 2, [4, 5, 3]),
            ([1, 6, 3], Some(6), 6, -4, [0, 3, 3]),
            ([-2, 6, 0], Some(6), 6, 0, [-2, 6, 0]),
        ] {
            let level =
                |(location, on_hand): (&Location, i32)| StockLevel { location_id: location.id, on_hand, incoming: 0 };
            let stock = Stock {
                product_id: ProductId::new(),
                on_hand: 0,
                committed: 0,
                available: 0,
                incoming: 0,
                levels: all.iter().zip(before).map(level).collect(),
                short_orders: Vec::new(),
                complete: true,
            };
            let [last, file] = [last, Some(file)].map(|units| Shares::from_iter(units.map(|units| (all[1].id, units))));
            let mut after = before;
            for (location, units) in spread(&all, &stock, &follow(StockMode::Difference, &stock, &last, &file), change)
            {
                after[all.iter().position(|one| one == location).unwrap()] = units;
            }
            assert_eq!(after, expected, "{before:?}");
        }
    }
}
