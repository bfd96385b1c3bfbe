//! Plans a product in the light of earlier imports: edits and deletions since, and stock that waits for it.

use std::collections::HashSet;

use catalogue_files::{self as file, Format};
use products_client::Product;

use super::product::{self, PlannedProduct};
use super::row::PlannedRow;
use super::{Plan, Rules};
use crate::model::baseline::{self, Baseline, Values};
use crate::model::edits::{self, Fate};
use crate::model::matching::{self, Claims, Target};
use crate::model::report::Report;
use crate::model::snapshot::{Safety, ShopProduct, Snapshot};
use crate::model::{inventory, links};

const DELETED: &str =
    "It was deleted in Prost, and stays deleted. To restore it, import the file without keeping edits.";

/// Plans a product. Its rows that were deleted in the shop are reported, and removed from `source`.
///
/// Errors: why the remaining rows are refused.
pub fn plan(
    source: &mut file::Product,
    snapshot: &Snapshot,
    rules: &Rules,
    claims: &mut Claims,
    plan: &mut Plan,
    report: &mut Report,
) -> Result<PlannedProduct, String> {
    let (key, old_paths) = (baseline::product_key(source), links::old_paths(source, rules.format));
    let fate = fate(source, snapshot, rules);
    if matches!(fate, Fate::Deleted) {
        source.variants.drain(..).for_each(|row| report.skipped(&row, DELETED.to_owned()));
        return Ok(PlannedProduct::default());
    }
    matching::drop_taken_handle(source, snapshot);
    let target = matching::target(source, fate.existing(), snapshot, rules, claims)?;
    let (shop, matches) = match target {
        Target::New => (None, vec![None; source.variants.len()]),
        Target::Product(shop) => (Some(shop), match_rows(source, shop, snapshot, rules, report)),
        Target::Variant(shop, variant) => (Some(shop), vec![Some(variant)]),
    };
    let mut product = source.clone();
    let waiting = inventory::waiting_for(source, snapshot);
    for ((row, old), waiting) in product.variants.iter_mut().zip(&matches).zip(&waiting) {
        let Some((level, _)) = waiting.filter(|_| old.is_none()) else { continue };
        row.stock = Some(level.available);
        let customs = [(&mut row.tariff_code, &level.tariff_code), (&mut row.origin_country, &level.origin_country)];
        for (field, stated) in customs.into_iter().filter(|(_, stated)| stated.is_some()) {
            *field = stated.clone().into();
        }
    }
    let kept = shop.filter(|_| rules.keeps_edits).map(|shop| edits::keep(&mut product, &matches, shop, snapshot));
    let mut planned = product::plan(&product, target, snapshot, rules)?;

    for (row, names) in planned.rows.iter_mut().zip(kept.unwrap_or_default()).filter(|(_, names)| !names.is_empty()) {
        if let Ok(row) = row {
            row.notices.push(format!("Kept as edited in Prost: {}.", names.join(", ")));
        }
    }
    let applied = waiting.iter().zip(&planned.rows).filter_map(|(level, row)| level.filter(|_| row.is_ok()));
    plan.applied_stock.extend(applied.map(|(level, _)| inventory::key(level)));
    for (waiting, row) in waiting.iter().zip(&mut planned.rows) {
        if let (Some((_, shares)), Ok(row @ PlannedRow { update: None, .. })) = (waiting, row) {
            inventory::open_with(&mut row.variant, shares, snapshot, plan);
            row.last_import.iter_mut().for_each(|last| last.shares.clone_from(shares));
        }
    }
    let is_whole = !matches!(target, Target::Variant(..));
    // A draft had no page.
    if is_whole && let Some(row) = planned.rows.iter().flatten().find(|row| !row.variant.draft) {
        plan.permalinks.extend(old_paths.iter().filter(|_| source.permalink.is_some()).cloned());
        plan.old_urls.extend(old_paths.into_iter().map(|path| (path, row.variant.group_id)));
    }
    // A file in Prost's own format is a way to edit.
    if rules.keeps_edits || rules.format != Format::Prost {
        add_baselines(source, key.filter(|_| is_whole), &planned, shop, snapshot, rules, plan);
    }
    Ok(planned)
}

/// Finds the product that an earlier import made. Unless edits are kept, only its id on the same site shows that.
pub fn fate<'a>(source: &file::Product, snapshot: &'a Snapshot, rules: &Rules) -> Fate<&'a ShopProduct> {
    let site = rules.offer.site.as_deref();
    match edits::find_product(source, site, snapshot) {
        fate if rules.keeps_edits => fate,
        Fate::Exists(shop) if site.is_some() => Fate::Exists(shop),
        _ => Fate::NotImported,
    }
}

/// Returns the variant of each row that stays in `source`.
fn match_rows<'a>(
    source: &mut file::Product,
    shop: &'a ShopProduct,
    snapshot: &Snapshot,
    rules: &Rules,
    report: &mut Report,
) -> Vec<Option<&'a Product>> {
    let current = matching::variants(source, &shop.variants, snapshot, rules);
    if !rules.keeps_edits {
        return current;
    }
    let fates = edits::find_variants(source, shop, snapshot);
    let used: HashSet<_> = fates.iter().filter_map(|fate| Some(fate.existing()?.id)).collect();
    let mut matches = Vec::new();
    for ((row, fate), current) in std::mem::take(&mut source.variants).into_iter().zip(fates).zip(current) {
        if matches!(fate, Fate::Deleted) {
            report.skipped(&row, DELETED.to_owned());
        } else {
            matches.push(fate.existing().or(current.filter(|variant| !used.contains(&variant.id))));
            source.variants.push(row);
        }
    }
    matches
}

fn add_baselines(
    source: &file::Product,
    key: Option<String>,
    planned: &PlannedProduct,
    shop: Option<&ShopProduct>,
    snapshot: &Snapshot,
    rules: &Rules,
    plan: &mut Plan,
) {
    let Some(group) = planned.group.as_ref().or(shop.map(|shop| &shop.group)) else { return };
    let safety: Safety = planned.safety.as_ref().or(shop.map(|shop| &shop.safety)).cloned().unwrap_or_default();
    // A withdrawn variant shares its product's fields, whose changes must not count as edits when it returns.
    if let Some(shop) = shop.filter(|_| source.source.is_some()) {
        let accepted: HashSet<_> = planned.rows.iter().flatten().map(|row| row.variant.id).collect();
        for old in shop.variants.iter().filter(|old| !accepted.contains(&old.id)) {
            let Some(last) = snapshot.baselines.get(&old.id) else { continue };
            let new = planned.siblings.iter().find(|new| new.id == old.id).unwrap_or(old);
            let now =
                Values::of(group, &safety, new, shop.private_metadata.get(&old.id), shop.costs.get(&old.id).copied());
            let values = last.values.clone().with_changes(&Values::current(shop, old), now);
            plan.baselines.extend((values != last.values).then(|| (old.id, Baseline { values, ..last.clone() })));
        }
    }
    for (row, planned) in source.variants.iter().zip(&planned.rows) {
        let Ok(planned) = planned else { continue };
        let id = planned.variant.id;
        let private = planned.private_metadata.as_ref().or_else(|| shop?.private_metadata.get(&id));
        let cost = planned.cost.apply(shop.and_then(|shop| shop.costs.get(&id)).copied());
        let (last, mut values) =
            (snapshot.baselines.get(&id), Values::of(group, &safety, &planned.variant, private, cost));
        if let Some(shop) = shop.filter(|_| rules.keeps_edits || last.is_some())
            && let Some(old) = shop.variants.iter().find(|old| old.id == id)
        {
            values = Values::imported(shop, old, snapshot).with_changes(&Values::current(shop, old), values);
        }
        let stock = row.stock.or_else(|| last?.stock);
        let was_on_sale = shop.is_some_and(|shop| shop.variants.iter().any(|old| old.id == id && !old.draft));
        let now = match last.filter(|_| key.is_none() || source.name.is_none()) {
            // A list of prices or quantities does not identify the product.
            Some(last) => Baseline { stock, values, ..last.clone() },
            None => Baseline {
                key: key.clone(),
                name: source.name.clone(),
                permalink: source.permalink.clone(),
                sku: row.sku.clone(),
                source_id: row.source_id.clone(),
                option_values: baseline::option_values(row),
                stock,
                values,
                site: rules.offer.site.clone().or_else(|| last?.site.clone()),
                is_withdrawn: source.source.is_some()
                    && planned.variant.draft
                    && (was_on_sale || last.is_some_and(|last| last.is_withdrawn)),
                missing_files: row.missing_files.clone(),
            },
        };
        plan.baselines.extend((last != Some(&now)).then_some((id, now)));
    }
}
