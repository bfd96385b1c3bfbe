//! The pickup locations of the checkout block. They belong to no zone and have no route, so only orders show them.

use std::collections::BTreeMap;

use cart_client::shipping::MAX_DESCRIPTION_CHARS;
use chrono::TimeDelta;
use serde_json::{Value, json};

use crate::settings::model::Settings;
use crate::woocommerce::file::File;
use crate::woocommerce::lists::List;
use crate::woocommerce::{json, orders};

/// A location counts as closed if the shop has sold for this long without it.
const CLOSED_AFTER_DAYS: i64 = 90;
/// The number of a location's latest orders whose highest cost is taken, because staff can waive it.
const PRICED_ORDERS: usize = 5;
/// Leaves room for the zone's own methods.
const MAX_LOCATIONS: usize = 10;

/// Returns the open locations in the form of a zone's methods.
pub fn read(file: &File, wanted: &mut Settings) -> Vec<Value> {
    if !file.has(List::LatestOrders) {
        wanted.leave_out("Pickup locations", "WooCommerce did not send the orders that name them.");
    }
    let latest = Vec::from_iter(file.list(List::LatestOrders));
    let placed_at = |order: &Value| json::time(order, "date_created_gmt").ok().flatten();
    let mut locations = BTreeMap::<String, Vec<(&Value, &Value)>>::new();
    for order in latest.iter().rev() {
        for line in json::list(&order["shipping_lines"]).filter(|line| line["method_id"] == "pickup_location") {
            let title = json::text(&line["method_title"]).unwrap_or_else(|| "Pickup".to_owned());
            locations.entry(title).or_default().push((order, line));
        }
    }
    let (newest, mut methods) = (latest.iter().filter_map(placed_at).max(), Vec::new());
    for (title, uses) in locations {
        let (order, line) = uses[0];
        let evidence = format!("{} of the latest {} orders used it", uses.len(), latest.len());
        let idle = newest.zip(placed_at(order)).map(|(newest, last)| newest - last);
        if idle > Some(TimeDelta::days(CLOSED_AFTER_DAYS)) {
            let reason = format!("{evidence}, but none in the last {CLOSED_AFTER_DAYS} days. Add it if it is open.");
            wanted.leave_out(format!("Pickup location {title}"), reason);
        } else if methods.len() == MAX_LOCATIONS {
            let reason = format!("{evidence}, but only {MAX_LOCATIONS} locations move.");
            wanted.leave_out(format!("Pickup location {title}"), reason);
        } else {
            let amount = |record: &Value, name: &str| json::number(record, name).unwrap_or_default();
            let costs = uses.iter().take(PRICED_ORDERS).map(|(_, line)| amount(line, "total"));
            let is_untaxed = |(order, line): &(&Value, &Value)| {
                !amount(line, "total").is_zero()
                    && amount(line, "total_tax").is_zero()
                    && !amount(order, "total_tax").is_zero()
            };
            let tax_status = if uses.iter().all(is_untaxed) { "none" } else { "taxable" };
            let settings = json!({"cost": costs.max().unwrap_or_default().to_string(), "tax_status": tax_status});
            wanted.notices.push(format!("{title} becomes a pickup method: {evidence}."));
            methods.push(
                json!({"title": title, "method_id": "local_pickup", "settings": settings, "location": describe(line)}),
            );
        }
    }
    methods
}

/// The address and details of a shipping line's location.
fn describe(line: &Value) -> String {
    let parts = json::list(&line["meta_data"]).map(|entry| orders::plain(&entry["value"]));
    let text = Vec::from_iter(parts.filter(|part| !part.is_empty())).join("\n");
    text.chars().filter(|&c| c == '\n' || !c.is_control()).take(MAX_DESCRIPTION_CHARS).collect()
}
