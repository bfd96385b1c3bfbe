//! The effect of orders on the locations. No I/O.
//!
//! An order reports totals. Its movements so far are subtracted from them, and the differences become new movements.

use std::collections::BTreeMap;

use domain::{LocationId, OrderId, ProductUnits, StockLine};
use products_client::StockPolicy;
use products_client::stockroom::StockMovementKind::{Restocked, Shipped, WrittenOff};
use service::Error;

use super::model::{Movement, Stockroom};

/// The reported totals of one of an order's goods.
#[derive(Debug, Clone)]
pub struct ReportedLine {
    pub order_id: OrderId,
    pub units: ProductUnits,
    /// Whether this is the first report of a line that an earlier release reserved.
    pub is_inherited: bool,
    /// False if the units were sold untracked.
    pub is_reserved: bool,
}

impl Stockroom {
    /// Records what has changed since `past`. The committed and available stock must already reflect the lines.
    pub fn follow_orders(&mut self, lines: &[ReportedLine], past: &[Movement]) {
        let default = self.locations[0].id;
        let mut new = Vec::new();
        for line in lines {
            let is_tracked =
                self.variants.get(&line.units.product_id).is_some_and(|it| it.policy != StockPolicy::Untracked);
            for mut movement in differences(line, past, default) {
                // Untracked units never came from a location's stock. They are noted, so that a later count does not
                // make them look new.
                let applies = line.is_reserved || (is_tracked && movement.kind == Restocked);
                match movement.named_location_id {
                    Some(named) if applies => {
                        movement.location_id = self.location(Some(named)).map_or(default, |it| it.id)
                    }
                    None if !line.is_reserved => continue,
                    Some(_) | None => {}
                }
                new.push(Movement { is_hidden: movement.is_hidden || !line.is_reserved, ..movement });
            }
        }
        // Until the named locations have given their units, the default one seems to lack them.
        new.sort_by_key(|movement| movement.named_location_id.is_none());
        for mut movement in new {
            if movement.named_location_id.is_none() && !movement.is_hidden {
                self.share_out(&mut movement, past);
            }
            self.record(movement);
        }
    }

    /// Takes the units that the default location lacks from other online ones, and returns units to where they came from.
    fn share_out(&mut self, movement: &mut Movement, past: &[Movement]) {
        for location in self.locations.clone().iter().filter(|it| it.sells_online && !it.is_default) {
            let Some(variant) = self.variants.get(&movement.product_id) else { return };
            let change = if movement.change < 0 {
                let (lacking, level) = (-self.level(variant, &self.locations[0]), self.level(variant, location));
                -lacking.min(level).clamp(0, -movement.change)
            } else {
                let here = past.iter().filter(|it| it.location_id == location.id && is_same_total(it, movement));
                (-here.map(|it| it.change).sum::<i32>()).clamp(0, movement.change)
            };
            self.record(Movement { location_id: location.id, change, ..movement.clone() });
            movement.change -= change;
        }
    }

    /// Takes a parcel's goods from a location, in memory only. If it lacks some, takes none and names them.
    ///
    /// Errors: `location_not_found`.
    pub fn pack(&mut self, location_id: LocationId, goods: &[StockLine]) -> Result<Option<String>, Error> {
        let location = self.location(Some(location_id))?.clone();
        let lacking = |line: &StockLine| {
            let variant = self.variants.get(&line.product_id).filter(|it| it.policy != StockPolicy::Untracked)?;
            let level = self.level(variant, &location).max(0);
            (level < line.quantity.cast_signed() && !variant.is_deleted)
                .then(|| format!("{level} of {} × {}", line.quantity, variant.name))
        };
        let lacking = Vec::from_iter(goods.iter().filter_map(lacking));
        if self.locations.len() > 1 && !lacking.is_empty() {
            return Ok(Some(format!(
                "{} has only {}; transfer or count them first",
                location.name,
                lacking.join(", ")
            )));
        }
        for line in goods {
            let Some(variant) = self.variants.get_mut(&line.product_id) else { continue };
            let units = if location.is_default {
                &mut variant.committed
            } else {
                variant.levels.entry(location.id).or_default()
            };
            *units = units.saturating_sub_unsigned(line.quantity);
        }
        Ok(None)
    }
}

fn is_same_total(one: &Movement, other: &Movement) -> bool {
    (one.order_id, one.product_id, one.kind, one.named_location_id)
        == (other.order_id, other.product_id, other.kind, other.named_location_id)
}

/// Returns the movements that a line lacks, all at the default location.
fn differences(line: &ReportedLine, past: &[Movement], default: LocationId) -> Vec<Movement> {
    let ProductUnits { product_id, shipped, cancelled, restocked, written_off, ref locations, .. } = line.units;
    // Release 0.2.0 did not count its write-offs.
    let lost = written_off.max(cancelled.saturating_sub(restocked));
    let came_back = (restocked + lost - cancelled).cast_signed();
    let mut found = Vec::new();
    for (kind, total) in [(Shipped, -shipped.cast_signed()), (Restocked, came_back), (WrittenOff, -lost.cast_signed())]
    {
        let mut changes = BTreeMap::from([(None, total)]);
        for at in locations.iter().filter(|_| kind != WrittenOff) {
            let units = if kind == Shipped { -at.shipped.cast_signed() } else { at.restocked.cast_signed() };
            *changes.entry(Some(at.location_id)).or_default() += units;
            *changes.entry(None).or_default() -= units;
        }
        let order_id = Some(line.order_id);
        for earlier in past.iter().filter(|it| (it.order_id, it.product_id, it.kind) == (order_id, product_id, kind)) {
            *changes.entry(earlier.named_location_id).or_default() -= earlier.change;
        }
        found.extend(changes.into_iter().filter(|(_, change)| *change != 0).map(|(named_location_id, change)| {
            let is_hidden = line.is_inherited && named_location_id.is_none() && kind != Restocked;
            Movement {
                product_id,
                location_id: default,
                change,
                kind,
                reason: None,
                order_id,
                named_location_id,
                is_hidden,
            }
        }));
    }
    found
}
