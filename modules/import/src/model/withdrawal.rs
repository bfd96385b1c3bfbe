//! Variants that WooCommerce no longer sells.

use std::collections::{BTreeMap, HashSet};

use catalogue_files::{Catalogue, SourceRow};
use domain::ProductId;
use products_client::Product;
use products_client::imports::FieldChange;

use super::baseline::{self, Baseline, Part, Values};
use super::plan::{Plan, Rules};
use super::report::Report;
use super::snapshot::Snapshot;

/// The evidence in a file.
#[derive(Debug, Default)]
pub struct Offer {
    /// `None` for a CSV file, which may have any part of a shop.
    pub site: Option<String>,
    is_whole: bool,
    rows: BTreeMap<String, SourceRow>,
    /// The source ids of the file's variants, and those of their rows.
    variants: HashSet<String>,
    priced_rows: HashSet<String>,
}

/// The id of the variation that a variant's source id belongs to.
pub fn row_id(source_id: &str) -> &str {
    source_id.split_once('/').map_or(source_id, |(id, _)| id)
}

impl Offer {
    pub fn of(Catalogue { origin, products, .. }: &Catalogue) -> Offer {
        let ids = || products.iter().flat_map(|product| &product.variants).filter_map(|row| row.source_id.as_deref());
        Offer {
            site: origin.site.clone(),
            is_whole: origin.is_whole,
            rows: origin.rows.clone(),
            variants: ids().map(str::to_owned).collect(),
            priced_rows: ids().map(|id| row_id(id).to_owned()).collect(),
        }
    }

    /// Whether the file can show that anything is withdrawn.
    pub fn has_evidence(&self) -> bool {
        self.is_whole || (self.site.is_none() && !self.rows.is_empty())
    }

    /// The line to report, if the file shows that the variant with this baseline is no longer sold.
    pub fn withdraws(&self, last: &Baseline) -> Option<u32> {
        let id = last.source_id.as_deref()?;
        let row = self.rows.get(row_id(id));
        if self.variants.contains(id) || self.priced_rows.contains(id) || row.is_some_and(|row| row.is_refused) {
            return None;
        }
        if let Some(site) = &self.site {
            let line = row_id(id).parse::<i32>().map_or(0, i32::unsigned_abs);
            return (self.is_whole && last.is_from(site)).then_some(line);
        }
        // Two shops can use the same id.
        let is_same = |row: &&SourceRow| match (&row.sku, &last.name) {
            (Some(sku), _) => last.sku == *sku || last.sku.starts_with(&format!("{sku}-")),
            (None, Some(name)) => row.name == *name || row.name.starts_with(&format!("{name} - ")),
            (None, None) => false,
        };
        // A variation that lacks its attributes in this file still sells all their values.
        row.filter(is_same).filter(|_| !self.variants.contains(row_id(id))).map(|row| row.line)
    }
}

/// Unpublishes those of `ids` that are still published.
pub fn plan(ids: &HashSet<ProductId>, snapshot: &Snapshot, rules: &Rules, report: &mut Report) -> Plan {
    let mut plan = Plan::default();
    for shop in snapshot.products.values() {
        let before = plan.changed_variants.len();
        for old in shop.variants.iter().filter(|variant| ids.contains(&variant.id) && !variant.draft) {
            let Some(last) = snapshot.baselines.get(&old.id) else { continue };
            let Some(line) = rules.offer.withdraws(last) else { continue };
            if rules.keeps_edits && baseline::edited(shop, old, snapshot).contains(&Part::Status) {
                let notice = "WooCommerce no longer sells it. It stays on sale, because it was published in Prost.";
                report.notice(line, old, notice.to_owned());
                continue;
            }
            let new = Product { draft: true, ..old.clone() };
            let values = last.values.clone().with_changes(&Values::current(shop, old), Values::current(shop, &new));
            plan.baselines.push((old.id, Baseline { values, is_withdrawn: true, ..last.clone() }));
            report.withdrawn(line, old, status("draft"), "WooCommerce no longer sells it, so it is unpublished.");
            plan.changed_variants.push(new);
        }
        plan.changed_groups.extend((plan.changed_variants.len() > before).then(|| shop.group.clone()));
    }
    plan
}

/// The change of a variant that was on sale.
pub fn status(to: &str) -> FieldChange {
    FieldChange { field: "status".to_owned(), from: "active".to_owned(), to: to.to_owned(), location_name: None }
}
