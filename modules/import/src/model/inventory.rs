//! Plans the rows of an inventory file. The stock of a variant that the shop lacks waits for the product file.

use std::collections::{HashMap, HashSet};

use catalogue_files::{self as file, Format, StockLevel};
use catalogue_values::slug;
use products_client::imports::{ImportLine, ImportOptions};
use products_client::locations::Location;
use products_client::{Product, StockPolicy};
use serde_json::json;
use service::imports::{Effect, Outcome};
use sha2::{Digest, Sha256};

use super::changes::Changes;
use super::edits::{self, Fate};
use super::locations::{self, Shares};
use super::plan::{Plan, StockChange};
use super::snapshot::{LastImport, Snapshot};
use super::stock::{self, Figures, StockMode};
use super::{baseline, counts};

/// Identifies a row among inventory files.
pub fn key(level: &StockLevel) -> String {
    let sku = level.sku.as_ref().filter(|_| level.handle.is_none() || level.options.is_none());
    hex::encode(&Sha256::digest(json!([level.handle, level.options, sku]).to_string())[..16])
}

/// A row as the product that it names, for loading the snapshot.
pub fn as_product(level: &StockLevel) -> file::Product {
    let row = file::Variant { sku: level.sku.clone().unwrap_or_default(), ..file::Variant::default() };
    file::Product { handle: level.handle.clone(), variants: vec![row], ..file::Product::default() }
}

/// Picks a row's variant among those of its product, each given with its SKU and option values. The values come
/// first, because SKUs can repeat.
fn pick<T: Copy>(level: &StockLevel, variants: &[(T, &str, Vec<String>)]) -> Option<T> {
    let by_values =
        variants.iter().rfind(|(.., values)| level.handle.is_some() && level.options.as_ref() == Some(values));
    // A linked option has labels in the shop, and can have handles in the file.
    let handles = |values: &[String]| Vec::from_iter(values.iter().map(|value| slug::from_name(value)));
    let by_handles = || {
        let wanted = handles(level.options.as_ref().filter(|_| level.handle.is_some())?);
        let is_repeat = |(wanted, own): (&String, &String)| wanted == own || wanted.strip_suffix("-1") == Some(own);
        let is_match = |own: Vec<String>| own.len() == wanted.len() && wanted.iter().zip(&own).all(is_repeat);
        let mut found = variants.iter().filter(|(.., values)| is_match(handles(values)));
        found.next().filter(|_| level.sku.is_none() && found.next().is_none())
    };
    let by_sku = || variants.iter().rfind(|(_, sku, _)| level.sku.as_deref() == Some(*sku));
    let only = || {
        let has_no_choice = |values: &[String]| level.options.is_none() || values.is_empty();
        variants.first().filter(|(.., values)| variants.len() == 1 && level.sku.is_none() && has_no_choice(values))
    };
    by_values.or_else(by_sku).or_else(by_handles).or_else(only).map(|(found, ..)| *found)
}

/// The stock that waits for each row of a product.
pub fn waiting_for<'a>(product: &file::Product, snapshot: &'a Snapshot) -> Vec<Option<&'a (StockLevel, Shares)>> {
    let mut found = vec![None; product.variants.len()];
    let rows = product.variants.iter().enumerate();
    let rows: Vec<_> = rows.map(|(index, row)| (index, row.sku.as_str(), baseline::option_values(row))).collect();
    for waiting @ (level, _) in &snapshot.waiting_stock {
        let index = match (&level.handle, &product.handle) {
            (Some(named), Some(handle)) if named == handle => pick(level, &rows),
            (Some(_), Some(_)) => None,
            _ => product.variants.iter().position(|row| level.sku.as_ref() == Some(&row.sku)),
        };
        // A row that shares only its SKU with the variant does not replace a better match.
        if let Some(index) = index
            && (found[index].is_none() || level.options.as_ref() == Some(&rows[index].2))
        {
            found[index] = Some(waiting);
        }
    }
    found
}

/// Finds a row's variant as the product file named it, or else as the shop does.
fn find<'a>(level: &StockLevel, snapshot: &'a Snapshot) -> Fate<&'a Product> {
    let variant = |group_id, id| snapshot.products.get(&group_id)?.variants.iter().find(|variant| variant.id == id);
    let former = edits::former(&as_product(level), snapshot).into_iter();
    let former: Vec<_> = former.map(|(one, last)| (one, last.sku.as_str(), last.option_values.clone())).collect();
    if let Some(one) = pick(level, &former) {
        return variant(one.group_id, one.id).map_or(Fate::Deleted, Fate::Exists);
    }
    let found = match level.handle.as_ref().and_then(|handle| snapshot.products.get(snapshot.slugs.get(handle)?)) {
        Some(shop) => {
            let values = |one: &Product| one.options.iter().map(|option| option.value.clone()).collect::<Vec<_>>();
            pick(level, &shop.variants.iter().map(|one| (one, one.sku.as_str(), values(one))).collect::<Vec<_>>())
        }
        None => level.sku.as_ref().and_then(|sku| snapshot.skus.get(sku)).and_then(|owner| {
            let last_handle = snapshot.last_imports.get(&owner.id).and_then(|last| last.handle.as_ref());
            let is_same_product = last_handle.zip(level.handle.as_ref()).is_none_or(|(last, named)| last == named);
            variant(owner.group_id, owner.id).filter(|_| is_same_product)
        }),
    };
    found.map_or(Fate::NotImported, Fate::Exists)
}

/// Plans a batch, and returns the result of each row. `in_file` has the shop's location for each one of the file.
pub fn plan(
    levels: &[StockLevel],
    in_file: &[Location],
    snapshot: &Snapshot,
    options: &ImportOptions,
) -> (Plan, Vec<(Outcome, ImportLine)>) {
    let (mut plan, mut results) = (Plan::default(), Vec::new());
    let waiting: HashMap<_, _> = snapshot.waiting_stock.iter().map(|row| (key(&row.0), row)).collect();
    let (mut keys, mut variants) = (HashSet::new(), HashSet::new());
    for level in levels {
        let (shares, mut line) = (locations::shares(in_file, &level.by_location), ImportLine::default());
        let fate = find(level, snapshot);
        let last = match &fate {
            Fate::Exists(variant) => snapshot.last_imports.get(&variant.id).map(|last| &last.shares),
            Fate::Deleted | Fate::NotImported => waiting.get(&key(level)).map(|(_, shares)| shares),
        };
        if let Some(refusal) = locations::incomplete(in_file, &snapshot.locations, last) {
            results.push((refusal, line));
            continue;
        }
        let outcome = match fate {
            Fate::Deleted => Outcome::skipped("The variant was deleted in Prost."),
            Fate::Exists(variant) if !variant.components.is_empty() => Outcome::skipped(stock::BUNDLE),
            Fate::Exists(variant) if variants.insert(variant.id) => {
                plan.applied_stock.push(key(level));
                line = counts::named(variant);
                follow(variant, level, shares, snapshot, options, &mut plan, &mut line).unwrap_or_else(Outcome::refused)
            }
            Fate::NotImported if keys.insert(key(level)) => {
                let is_known = waiting.get(&key(level)).is_some_and(|(known, known_shares)| {
                    (known.available, known_shares) == (level.available, &shares)
                        && (&known.tariff_code, &known.origin_country) == (&level.tariff_code, &level.origin_country)
                });
                plan.waiting_stock.extend((!is_known).then(|| (level.clone(), shares)));
                Outcome::new(if is_known { Effect::Unchanged } else { Effect::Created }).with_message(
                    "The variant is not in the shop yet. It gets this stock when its product is imported.",
                )
            }
            Fate::Exists(_) | Fate::NotImported => Outcome::refused("An earlier row has the stock of this variant."),
        };
        results.push((outcome, line));
    }
    (plan, results)
}

fn follow(
    variant: &Product,
    level: &StockLevel,
    shares: Shares,
    snapshot: &Snapshot,
    options: &ImportOptions,
    plan: &mut Plan,
    line: &mut ImportLine,
) -> Result<Outcome, String> {
    let (file, mode) = (level.available.cast_signed(), StockMode::of(Format::Shopify, options));
    let last = snapshot.last_imports.get(&variant.id).cloned().unwrap_or_default();
    let before = snapshot.stock.get(&variant.id).ok_or("The variant was deleted in Prost.")?;
    // The file's total includes its locations that do not sell online here.
    let offline =
        Vec::from_iter(snapshot.locations.iter().filter(|it| !it.sells_online && shares.contains_key(&it.id)));
    let current =
        offline.iter().fold(before.available, |sum, it| sum.saturating_add(locations::on_hand(before, it.id)));
    let opening = snapshot.never_stocked.contains(&variant.id).then_some(0);
    let figures = Figures { current, last: last.stock.or(opening), file: Some(file), counted: None };
    let total = stock::after_import(mode, figures)?;

    let wanted = locations::follow(mode, before, &last.shares, &shares);
    let (mut stock_after, mut levels) = (total, Vec::new());
    for location in offline {
        let units = wanted[&location.id].min(stock_after - before.available.min(0)).max(0);
        stock_after -= units;
        levels.extend((units != locations::on_hand(before, location.id)).then_some((location, units)));
    }
    let change = stock_after - before.available;
    let mut changes = Changes::default();
    changes.compare("stock", &before.available, &stock_after, i32::to_string);
    if snapshot.locations.len() > 1 {
        levels.extend(locations::spread(&snapshot.locations, before, &wanted, change));
        for (location, units) in levels {
            let old = locations::on_hand(before, location.id);
            changes.0.push(counts::change(old, units, Some(&location.name)));
            plan.adjustments.push((variant.id, location.id, units - old));
        }
    } else if change != 0 {
        plan.stock_changes.push(StockChange { product_id: variant.id, change, stock_after });
    }
    let now = LastImport { stock: stock::recorded(mode, figures, total), shares, ..last.clone() };
    plan.last_imports.extend((now != last).then_some((variant.id, now)));

    let changed = with_customs(variant, level, options);
    changes.compare_customs(variant, &changed);
    plan.changed_variants.extend((changed != *variant).then_some(changed));

    line.changes = changes.0;
    let mut outcome = Outcome::new(if line.changes.is_empty() { Effect::Unchanged } else { Effect::Changed });
    if total != file {
        outcome.messages.push(format!("The stock is {total}, not {file}, because of sales or edits in Prost."));
    } else if file > 0 && variant.stock_policy == StockPolicy::Untracked {
        outcome.messages.push(stock::UNTRACKED.to_owned());
    }
    outcome.messages.extend(stock::replaced(before.committed).filter(|_| mode == StockMode::Reset && change != 0));
    Ok(outcome)
}

/// An empty cell keeps the shop's value. If edits are kept, the file only fills in missing values.
fn with_customs(variant: &Product, level: &StockLevel, options: &ImportOptions) -> Product {
    let choose = |own: &Option<String>, stated: &Option<String>| match own {
        Some(text) if options.keep_edits || stated.as_deref() == Some(text.trim_start_matches('0')) => own.clone(),
        _ => stated.clone().or_else(|| own.clone()),
    };
    Product {
        tariff_code: choose(&variant.tariff_code, &level.tariff_code),
        origin_country: choose(&variant.origin_country, &level.origin_country),
        ..variant.clone()
    }
}

/// Moves the shares of a new variant's opening stock to their locations, if the shop still has those.
pub fn open_with(variant: &mut Product, shares: &Shares, snapshot: &Snapshot, plan: &mut Plan) {
    for location in &snapshot.locations {
        let units = shares.get(&location.id).map_or(0, |units| variant.stock_quantity.min(*units));
        if units > 0 {
            variant.stock_quantity -= units;
            plan.adjustments.push((variant.id, location.id, units));
        }
    }
}
