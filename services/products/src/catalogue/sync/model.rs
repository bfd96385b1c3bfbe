//! Rules of a bulk update by SKU. Each item is checked like an edit of one product.

use std::collections::HashMap;

use domain::{Money, ProductId};
use products_client::stockroom::CountedUnits;
use products_client::sync::{SkuResult, SkuUpdate};
use products_client::{Product, UpdateProduct, product_changed};
use service::{Error, validate};

use crate::catalogue::editor::no_product;
use crate::catalogue::model::entry;
use crate::prices::costs;
use crate::stock::counts::Stockroom;

/// The writes and results of a bulk update.
#[derive(Debug, Default)]
pub struct Plan {
    /// Products with their new values, including those of which only the cost changes.
    pub edited: Vec<Product>,
    /// The costs that change.
    pub costs: Vec<(ProductId, Option<Money>)>,
    /// Products with their new stock.
    pub restocked: Vec<Product>,
    /// One result for each item.
    pub results: Vec<SkuResult>,
    stored_costs: HashMap<ProductId, Money>,
}

/// Applies the items to the locked products. Of several items with one SKU, only the first counts, unless the others
/// have nothing but the units on hand at further locations.
pub fn plan(
    products: &[Product],
    stored_costs: HashMap<ProductId, Money>,
    items: Vec<SkuUpdate>,
    room: &mut Stockroom,
    reason: &str,
) -> Plan {
    let by_sku: HashMap<&str, &Product> = products.iter().map(|product| (product.sku.as_str(), product)).collect();
    let (mut plan, mut seen) = (Plan { stored_costs, ..Plan::default() }, HashMap::new());
    for item in items {
        let product = by_sku.get(item.sku.as_str()).copied();
        let changed = match product {
            None => Err(no_product()),
            Some(product) => {
                let location = item.on_hand.map(|_| item.location_id.unwrap_or(room.locations()[0].id));
                let is_only_count = location.is_some() && edit_of(&item) == UpdateProduct::default();
                let earlier: &mut Vec<_> = seen.entry(product.id).or_default();
                if earlier.iter().all(|other: &Option<_>| is_only_count && other.is_some() && *other != location) {
                    earlier.push(location);
                    plan.add(product, &item, room, reason)
                } else {
                    Err(Error::invalid("sku", "invalid", "must not appear twice"))
                }
            }
        };
        plan.results.push(SkuResult {
            sku: item.sku,
            product_id: product.map(|product| product.id),
            changed: matches!(changed, Ok(true)),
            error: changed.err().map(|error| error.body()),
        });
    }
    plan
}

/// The part of an item that is not about stock.
fn edit_of(item: &SkuUpdate) -> UpdateProduct {
    UpdateProduct {
        price: item.price,
        compare_at_price: item.compare_at_price,
        cost: item.cost,
        weight_grams: item.weight_grams,
        barcode: item.barcode.clone(),
        tariff_code: item.tariff_code.clone(),
        origin_country: item.origin_country.clone(),
        ..Default::default()
    }
}

/// Whether a field that an item can set differs.
fn differs(old: &Product, new: &Product) -> bool {
    (old.price, old.compare_at_price, old.weight_grams) != (new.price, new.compare_at_price, new.weight_grams)
        || (&old.barcode, &old.tariff_code, &old.origin_country)
            != (&new.barcode, &new.tariff_code, &new.origin_country)
}

impl Plan {
    /// Adds the writes of a valid item, and returns whether it has any.
    fn add(&mut self, product: &Product, item: &SkuUpdate, room: &mut Stockroom, reason: &str) -> Result<bool, Error> {
        let edit = edit_of(item);
        validate(&edit)?;
        item.stock_quantity.map_or(Ok(()), entry::check_units)?;
        item.expected_stock_quantity.map_or(Ok(()), |expected| entry::check_stock(product, expected))?;
        if item.expected_version.is_some_and(|version| version != product.version) {
            return Err(product_changed());
        }
        let edited = entry::changed(product, &product.name, edit)?;
        costs::check_currency(&edited, item.cost.flatten())?;
        let cost = item.cost.filter(|cost| cost.as_ref() != self.stored_costs.get(&product.id));
        let is_edited = cost.is_some() || differs(product, &edited);
        let stock = item.stock_quantity.filter(|units| *units != product.stock_quantity);
        if stock.is_some() {
            entry::check_own_stock(product)?;
        }
        let SkuUpdate { on_hand, expected_on_hand, location_id, .. } = *item;
        let counted = match on_hand {
            Some(_) if item.stock_quantity.is_some() => {
                return Err(Error::invalid(
                    "on_hand",
                    "one_of",
                    "give the available stock or the stock on hand, not both",
                ));
            }
            Some(on_hand) => {
                room.count(&CountedUnits { product_id: product.id, location_id, on_hand, expected_on_hand }, reason)?
            }
            None if expected_on_hand.is_some() || location_id.is_some() => {
                return Err(Error::invalid(
                    "on_hand",
                    "missing",
                    "is required with a location or an expected stock on hand",
                ));
            }
            None => 0,
        };
        self.edited.extend(is_edited.then_some(edited));
        self.costs.extend(cost.map(|cost| (product.id, cost)));
        self.restocked.extend(stock.map(|stock_quantity| Product { stock_quantity, ..product.clone() }));
        Ok(is_edited || stock.is_some() || counted != 0)
    }
}
