//! Rules of a bulk update by SKU. Each item is checked like an edit of one product.

use std::collections::HashMap;

use products_client::stockroom::CountedUnits;
use products_client::sync::{SkuResult, SkuUpdate};
use products_client::{Product, UpdateProduct, product_changed};
use service::{Error, validate};

use crate::catalogue::editor::no_product;
use crate::catalogue::model::entry;
use crate::stock::counts::Stockroom;

/// The writes and results of a bulk update.
#[derive(Debug, Default)]
pub struct Plan {
    /// Products with their new prices.
    pub repriced: Vec<Product>,
    /// Products with their new stock.
    pub restocked: Vec<Product>,
    /// One result for each item.
    pub results: Vec<SkuResult>,
}

/// Applies the items to the locked products. Of several items with one SKU, only the first counts, unless the others
/// have nothing but the units on hand at further locations.
pub fn plan(products: &[Product], items: Vec<SkuUpdate>, room: &mut Stockroom, reason: &str) -> Plan {
    let by_sku: HashMap<&str, &Product> = products.iter().map(|product| (product.sku.as_str(), product)).collect();
    let (mut plan, mut seen) = (Plan::default(), HashMap::new());
    for item in items {
        let product = by_sku.get(item.sku.as_str()).copied();
        let changed = match product {
            None => Err(no_product()),
            Some(product) => {
                let location = item.on_hand.map(|_| item.location_id.unwrap_or(room.locations()[0].id));
                let is_only_count = location.is_some() && item.price.is_none() && item.compare_at_price.is_none();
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

impl Plan {
    /// Adds the writes of a valid item, and returns whether it has any.
    fn add(&mut self, product: &Product, item: &SkuUpdate, room: &mut Stockroom, reason: &str) -> Result<bool, Error> {
        let prices = UpdateProduct { price: item.price, compare_at_price: item.compare_at_price, ..Default::default() };
        validate(&prices)?;
        item.stock_quantity.map_or(Ok(()), entry::check_units)?;
        item.expected_stock_quantity.map_or(Ok(()), |expected| entry::check_stock(product, expected))?;
        if item.expected_version.is_some_and(|version| version != product.version) {
            return Err(product_changed());
        }
        let edited = entry::changed(product, &product.name, prices)?;
        let is_repriced = (edited.price, edited.compare_at_price) != (product.price, product.compare_at_price);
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
        self.repriced.extend(is_repriced.then_some(edited));
        self.restocked.extend(stock.map(|stock_quantity| Product { stock_quantity, ..product.clone() }));
        Ok(is_repriced || stock.is_some() || counted != 0)
    }
}
