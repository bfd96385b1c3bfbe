//! Translates an order's products into the goods that leave the shelves: a bundle counts as its components.

use std::collections::BTreeMap;

use domain::{LocationUnits, ProductId, ProductUnits, SoldBundle, StockLine};

/// Returns the goods in one unit of a product, each with its quantity.
pub fn parts(bundles: &[SoldBundle], id: ProductId) -> Vec<(ProductId, u32)> {
    match bundles.iter().find(|bundle| bundle.product_id == id) {
        Some(bundle) => bundle.components.iter().map(|it| (it.product_id, it.quantity)).collect(),
        None => vec![(id, 1)],
    }
}

/// Returns the total of each of the goods in these quantities of products, sorted by id.
pub fn goods(bundles: &[SoldBundle], products: impl IntoIterator<Item = (ProductId, u32)>) -> Vec<StockLine> {
    let mut totals: BTreeMap<ProductId, u32> = BTreeMap::new();
    for (id, quantity) in products {
        for (part, each) in parts(bundles, id) {
            let total = totals.entry(part).or_default();
            *total = total.saturating_add(quantity.saturating_mul(each));
        }
    }
    totals.into_iter().map(|(product_id, quantity)| StockLine { product_id, quantity }).collect()
}

/// Like [`goods`], for lines.
pub fn goods_of_lines(bundles: &[SoldBundle], lines: &[StockLine]) -> Vec<StockLine> {
    goods(bundles, lines.iter().map(|line| (line.product_id, line.quantity)))
}

/// Like [`goods`], for all counts of an order's products. Each count is cut off at 500,000,000.
pub fn goods_of_units(bundles: &[SoldBundle], lines: &[ProductUnits]) -> Vec<ProductUnits> {
    let mut totals: BTreeMap<ProductId, ProductUnits> = BTreeMap::new();
    for line in lines {
        for (product_id, each) in parts(bundles, line.product_id) {
            let plus = |total: u32, units: u32| total.saturating_add(units.saturating_mul(each)).min(500_000_000);
            let [ordered, shipped, cancelled, restocked, written_off] = [0; 5];
            let none =
                ProductUnits { product_id, ordered, shipped, cancelled, restocked, written_off, locations: vec![] };
            let total = totals.entry(product_id).or_insert(none);
            total.ordered = plus(total.ordered, line.ordered);
            total.shipped = plus(total.shipped, line.shipped);
            total.cancelled = plus(total.cancelled, line.cancelled);
            total.restocked = plus(total.restocked, line.restocked);
            total.written_off = plus(total.written_off, line.written_off);
            let times = |at: &LocationUnits| LocationUnits {
                shipped: plus(0, at.shipped),
                restocked: plus(0, at.restocked),
                ..*at
            };
            total.locations.extend(line.locations.iter().map(times));
        }
    }
    totals.into_values().collect()
}
