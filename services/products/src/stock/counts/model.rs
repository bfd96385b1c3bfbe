//! Rules for the stock on hand. No I/O.
//!
//! The default location has no figure of its own: it holds what remains of available + committed after the other online
//! locations. So sales, restocks and writes by earlier releases cannot make the figures disagree.

use std::collections::{BTreeMap, BTreeSet};

use domain::{LocationId, OrderId, ProductId};
use products_client::StockPolicy;
use products_client::locations::Location;
use products_client::stockroom::{CountedUnits, MAX_UNITS, ShortOrder, Stock, StockLevel, StockMovementKind};
use service::Error;

use crate::catalogue::editor::no_product;
use crate::catalogue::model::entry::has_no_own_stock;

/// The figures of one variant.
#[derive(Debug, Clone, Default)]
pub struct Variant {
    pub name: String,
    pub policy: StockPolicy,
    pub is_bundle: bool,
    /// Orders can still ship and restock a deleted variant.
    pub is_deleted: bool,
    pub available: i32,
    pub committed: i32,
    /// Units on hand, except at the default location.
    pub levels: BTreeMap<LocationId, i32>,
    pub incoming: BTreeMap<LocationId, i32>,
    pub short_orders: Vec<ShortOrder>,
}

/// A change of the stock on hand.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Movement {
    pub product_id: ProductId,
    pub location_id: LocationId,
    pub change: i32,
    pub kind: StockMovementKind,
    pub reason: Option<String>,
    pub order_id: Option<OrderId>,
    /// The location that the order named.
    pub named_location_id: Option<LocationId>,
    /// Whether the units had left before the stock on hand was recorded.
    pub is_hidden: bool,
}

/// The stock of some variants at all locations, and the changes made to it.
#[derive(Debug, Clone)]
pub struct Stockroom {
    /// The default location comes first.
    pub(super) locations: Vec<Location>,
    pub(super) variants: BTreeMap<ProductId, Variant>,
    pub(super) is_complete: bool,
    pub(super) movements: Vec<Movement>,
    /// The change of each variant's available stock, with its reason.
    pub(super) offered: BTreeMap<ProductId, (i32, String)>,
    pub(super) counted: BTreeSet<ProductId>,
}

impl Stockroom {
    pub(super) fn new(locations: Vec<Location>, variants: BTreeMap<ProductId, Variant>) -> Stockroom {
        let (movements, offered, counted) = Default::default();
        Stockroom { locations, variants, is_complete: true, movements, offered, counted }
    }

    /// Returns all locations, the default one first.
    pub fn locations(&self) -> &[Location] {
        &self.locations
    }

    /// Returns whether the committed units of all orders are known.
    pub fn is_complete(&self) -> bool {
        self.is_complete
    }

    /// Returns a variant's figures, including the changes made so far.
    pub fn stock(&self, id: ProductId) -> Option<Stock> {
        let variant = self.variants.get(&id).filter(|variant| !variant.is_deleted)?;
        let level = |location: &Location| StockLevel {
            location_id: location.id,
            on_hand: self.level(variant, location),
            incoming: variant.incoming.get(&location.id).copied().unwrap_or(0),
        };
        Some(Stock {
            product_id: id,
            on_hand: variant.available.saturating_add(variant.committed),
            committed: variant.committed,
            available: variant.available,
            incoming: variant.incoming.values().fold(0, |sum, units| sum.saturating_add(*units)),
            levels: self.locations.iter().filter(|_| !variant.is_bundle).map(level).collect(),
            short_orders: variant.short_orders.clone(),
            complete: self.is_complete,
        })
    }

    /// Returns the units on hand at a location, by default the default one.
    ///
    /// Errors: `product_not_found`, `product_is_bundle`, `location_not_found`.
    pub fn on_hand(&self, id: ProductId, location: Option<LocationId>) -> Result<i32, Error> {
        let variant = self.variants.get(&id).filter(|variant| !variant.is_deleted).ok_or_else(no_product)?;
        if variant.is_bundle {
            return Err(has_no_own_stock(&variant.name));
        }
        Ok(self.level(variant, self.location(location)?))
    }

    /// Records a count, and returns the difference. It may find fewer units than are committed.
    ///
    /// Errors: as [`Stockroom::on_hand`], `stock_not_ready`, `stock_changed`, and 422 for a quantity out of range.
    pub fn count(&mut self, item: &CountedUnits, reason: &str) -> Result<i32, Error> {
        let before = self.on_hand(item.product_id, item.location_id)?;
        if !(0..=MAX_UNITS).contains(&item.on_hand) {
            return Err(too_many("on_hand"));
        }
        if !self.is_complete {
            return Err(not_ready());
        }
        if let Some(expected) = item.expected_on_hand.filter(|expected| *expected != before) {
            let name = &self.variants[&item.product_id].name;
            let message = format!("{name}: the stock on hand has changed from {expected} to {before}; count again");
            return Err(Error::conflict("stock_changed", message));
        }
        let change = item.on_hand.saturating_sub(before);
        self.change(item.product_id, item.location_id, change, StockMovementKind::Counted, reason)?;
        // A count that only repeats the figure which its client read says nothing about the parcels since that read.
        if change == 0 && item.expected_on_hand.is_none() {
            let location = self.location(item.location_id)?.id;
            self.movements.push(manual(item.product_id, location, 0, StockMovementKind::Counted, reason));
        }
        self.counted.insert(item.product_id);
        Ok(change)
    }

    /// Adds units to a location, or removes them.
    ///
    /// Errors: as [`Stockroom::on_hand`], `insufficient_stock`, and 422 for too many units.
    pub fn change(
        &mut self,
        id: ProductId,
        location: Option<LocationId>,
        change: i32,
        kind: StockMovementKind,
        reason: &str,
    ) -> Result<(), Error> {
        let (before, location) = (self.on_hand(id, location)?, self.location(location)?);
        let variant = &self.variants[&id];
        if change < 0 && before < -change {
            let message = format!("{}: {} has only {} on hand", variant.name, location.name, before.max(0));
            return Err(Error::conflict("insufficient_stock", message));
        }
        if change > 0 && before.max(variant.available).saturating_add(change) > MAX_UNITS {
            return Err(too_many("quantity"));
        }
        self.record(manual(id, location.id, change, kind, reason));
        Ok(())
    }

    /// Moves units between two locations. Committed units stay among those that sell online.
    ///
    /// Errors: as [`Stockroom::change`].
    pub fn transfer(&mut self, id: ProductId, from: LocationId, to: LocationId, quantity: i32) -> Result<(), Error> {
        let (source, target) = (self.location(Some(from))?.clone(), self.location(Some(to))?.clone());
        if self.on_hand(id, Some(from))? >= quantity && source.sells_online && !target.sells_online {
            self.require_unsold(id, quantity)?;
        }
        self.change(id, Some(from), -quantity, StockMovementKind::Transferred, &target.name)?;
        self.change(id, Some(to), quantity, StockMovementKind::Transferred, &source.name)?;
        if let Some((_, reason)) = self.offered.get_mut(&id) {
            *reason = format!("moved from {} to {}", source.name, target.name);
        }
        Ok(())
    }

    /// Puts the units of a location on sale or takes them off, as the location's new setting says.
    ///
    /// Errors: `insufficient_stock`.
    pub fn follow_setting(&mut self, location: &Location) -> Result<(), Error> {
        let levels = self.variants.iter().filter_map(|(id, variant)| Some((*id, *variant.levels.get(&location.id)?)));
        for (id, units) in levels.collect::<Vec<_>>() {
            if location.sells_online {
                if self.variants[&id].available.saturating_add(units) > MAX_UNITS {
                    return Err(too_many("sells_online"));
                }
                self.offer(id, units, &format!("{} sells online", location.name));
            } else {
                self.require_unsold(id, units)?;
                self.offer(id, -units, &format!("{} no longer sells online", location.name));
            }
        }
        Ok(())
    }

    /// Removes all units of a variant, except the committed ones.
    pub fn clear(&mut self, id: ProductId, reason: &str) {
        let levels = self.variants.get(&id).map(|variant| variant.levels.clone()).unwrap_or_default();
        for (location_id, units) in levels {
            self.record(manual(id, location_id, -units, StockMovementKind::Adjusted, reason));
        }
        let available = self.variants.get(&id).map_or(0, |variant| variant.available);
        self.record(manual(id, self.locations[0].id, -available, StockMovementKind::Adjusted, reason));
    }

    /// Returns a location, by default the default one. Errors: `location_not_found`.
    pub fn location(&self, id: Option<LocationId>) -> Result<&Location, Error> {
        self.locations.iter().find(|location| id.is_none_or(|id| id == location.id)).ok_or_else(no_location)
    }

    pub(super) fn level(&self, variant: &Variant, location: &Location) -> i32 {
        let stored = |location: &Location| variant.levels.get(&location.id).copied().unwrap_or(0);
        if !location.is_default {
            return stored(location);
        }
        let online = self.locations.iter().filter(|other| other.sells_online).map(stored);
        online.fold(variant.available.saturating_add(variant.committed), i32::saturating_sub)
    }

    /// Applies a movement without checks. An order's reservation has already changed the stock of the online locations,
    /// except for the correction of a count.
    pub(super) fn record(&mut self, movement: Movement) {
        let Movement { product_id, location_id, change, .. } = movement;
        let location = self.locations.iter().find(|location| location.id == location_id).filter(|_| change != 0);
        let (Some(location), Some(variant)) = (location, self.variants.get_mut(&product_id)) else { return };
        if !location.is_default {
            *variant.levels.entry(location_id).or_default() += change;
        }
        match (movement.order_id.filter(|_| movement.kind != StockMovementKind::Counted), location.sells_online) {
            (None, true) => {
                self.offer(product_id, change, movement.reason.as_deref().unwrap_or(movement.kind.as_str()))
            }
            (Some(order_id), false) => {
                let reason = format!("{} at {}, order {order_id}", movement.kind.as_str(), location.name);
                self.offer(product_id, -change, &reason);
            }
            (None, false) | (Some(_), true) => {}
        }
        self.movements.push(movement);
    }

    fn offer(&mut self, id: ProductId, change: i32, reason: &str) {
        if let Some(variant) = self.variants.get_mut(&id) {
            variant.available += change;
            self.offered.entry(id).or_insert_with(|| (0, reason.to_owned())).0 += change;
        }
    }

    fn require_unsold(&self, id: ProductId, units: i32) -> Result<(), Error> {
        let Variant { name, available, is_deleted, .. } = &self.variants[&id];
        if units <= (*available).max(0) || *is_deleted {
            return Ok(());
        }
        let message = format!("{name}: only {} of {units} units can go off sale; the rest are sold", available.max(&0));
        Err(Error::conflict("insufficient_stock", message))
    }
}

fn manual(
    product_id: ProductId,
    location_id: LocationId,
    change: i32,
    kind: StockMovementKind,
    reason: &str,
) -> Movement {
    let reason = Some(reason.trim().to_owned()).filter(|reason| !reason.is_empty());
    Movement {
        product_id,
        location_id,
        change,
        kind,
        reason,
        order_id: None,
        named_location_id: None,
        is_hidden: false,
    }
}

fn too_many(field: &str) -> Error {
    Error::invalid(field, "out_of_range", format!("the stock must be between 0 and {MAX_UNITS} units"))
}

/// 404.
pub fn no_location() -> Error {
    Error::not_found("location_not_found", "location not found")
}

/// 409, until the open orders of an earlier release have been reported.
pub fn not_ready() -> Error {
    Error::conflict(
        "stock_not_ready",
        "the units of open orders are still being added up after an upgrade; try again soon",
    )
}
