//! Rules of a bulk update by SKU. Each item is checked like an edit of one product.

use std::collections::{HashMap, HashSet};

use products_client::sync::{SkuResult, SkuUpdate};
use products_client::{Product, UpdateProduct, product_changed};
use service::{Error, validate};

use crate::editor::no_product;
use crate::model::entry;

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

/// Applies the items to the locked products. Of several items with one SKU, only the first counts.
pub fn plan(products: &[Product], items: Vec<SkuUpdate>) -> Plan {
    let by_sku: HashMap<&str, &Product> = products.iter().map(|product| (product.sku.as_str(), product)).collect();
    let (mut plan, mut seen) = (Plan::default(), HashSet::new());
    for item in items {
        let product = by_sku.get(item.sku.as_str()).copied();
        let changed = match product {
            None => Err(no_product()),
            Some(product) if seen.insert(product.id) => plan.add(product, &item),
            Some(_) => Err(Error::invalid("sku", "invalid", "must not appear twice")),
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
    fn add(&mut self, product: &Product, item: &SkuUpdate) -> Result<bool, Error> {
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
        self.repriced.extend(is_repriced.then_some(edited));
        self.restocked.extend(stock.map(|stock_quantity| Product { stock_quantity, ..product.clone() }));
        Ok(is_repriced || stock.is_some())
    }
}
