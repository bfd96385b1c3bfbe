//! Orders as the move report prices them again: at the prices that the catalogue had.

use cart_client::Region;
use cart_client::shipping::ShippingTerms;
use catalogue_files::{PastSale, PastSaleLine};
use domain::{Money, ZERO_TAX_CLASS};
use orders_client::imported::OrderRecord;
use rust_decimal::Decimal;
use serde_json::Value;

use super::file::File;
use super::json::{self, list};
use super::taxes::Prices;
use super::zones;
use crate::settings::model::{Settings, Zone};

/// The old shop's zones; none if they could not be read.
pub fn old_zones(file: &File, prices: &Prices) -> Vec<Zone> {
    let currency = file.setting("currency").parse().ok().filter(|_| zones::are_known(file));
    currency.map(|currency| zones::read(file, currency, prices, &mut Settings::default())).unwrap_or_default()
}

/// `None` for an order that cannot be priced again, such as one with a fraction of a unit, or one that does not add up.
pub fn read(order: &Value, record: &OrderRecord, prices: &Prices, zones: &[Zone]) -> Option<PastSale> {
    let currency = record.total.currency();
    let money = |amount| json::money(amount, currency).ok();
    let (mut lines, mut rebates) = (Vec::new(), Decimal::ZERO);
    let mut goods = Decimal::ZERO;
    let mut sum = json::number(order, "shipping_total").ok()? + json::number(order, "total_tax").ok()?;
    let items = list(&order["line_items"]).map(|line| (line, "subtotal"));
    for (line, undiscounted) in items.chain(list(&order["fee_lines"]).map(|fee| (fee, "total"))) {
        let number = |name: &str| json::number(line, name).ok();
        let is_untaxed = line["tax_status"] == "none";
        let class = if is_untaxed { ZERO_TAX_CLASS.to_owned() } else { json::raw(&line["tax_class"]) };
        // Discounts are taken off the prices that the buyer sees, whose tax may not be that of the catalogue.
        let seen = |net: &str| {
            Some(number(net)? + if prices.include_tax { number(&format!("{net}_tax"))? } else { Decimal::ZERO })
        };
        let (net, paid, before) = (number("total")?, seen("total")?, seen(undiscounted)?);
        sum += net;
        if before.is_sign_negative() {
            rebates -= before;
            continue;
        }
        let converted = prices.as_stored(number(undiscounted)?, &class);
        let listed = if (converted - before).abs() < Decimal::new(1, currency.digits()) { before } else { converted };
        let is_product = line.get("quantity").is_some();
        let quantity: u32 = if is_product { number("quantity")?.normalize().to_string().parse().ok()? } else { 1 };
        goods += if is_product { paid } else { Decimal::ZERO };
        let unit_price = money(listed.checked_div(quantity.into())?)?;
        let discount = money(before - paid)?;
        lines.push(PastSaleLine {
            sku: json::text(&line["sku"]),
            source_ids: ["product_id", "variation_id"].map(|name| json::id(&line[name]).map(|id| id.to_string())),
            quantity,
            unit_price,
            discount: Some(discount).filter(|discount| discount.minor() > 0),
            taxed: money(net).zip(money(number("total_tax")?)),
            tax_class: Some(class).filter(|class| !class.is_empty()),
            requires_shipping: is_product && record.shipping_method.is_some(),
        });
    }
    let sale = PastSale::new(record, lines)?;
    if (money(sum)?.minor() - record.total.minor()).abs() > crate::proof::rounding_slack(&sale) {
        return None;
    }
    let has_method =
        |ids: &[&str]| list(&order["shipping_lines"]).any(|it| ids.iter().any(|&id| it["method_id"] == id));
    // Older versions do not say which coupons give free shipping.
    let has_coupon = list(&order["coupon_lines"]).any(|line| line["free_shipping"] != false);
    Some(PastSale {
        discount: money(rebates).unwrap_or(Money::zero(currency)),
        waives_shipping: sale.waives_shipping || (has_method(&["free_shipping"]) && has_coupon),
        pickup: has_method(&["local_pickup", "legacy_local_pickup", "local_pickup_plus", "pickup_location"]),
        cheapest_delivery: cheapest_delivery(zones, &sale, money(goods)?),
        ..sale
    })
}

/// Orders do not name shipping classes, so this leaves out their costs, and the methods that need one.
fn cheapest_delivery(zones: &[Zone], sale: &PastSale, goods: Money) -> Option<Money> {
    let serving = |region: Region| zones.iter().find(|zone| zone.countries.contains(&region));
    let zone = serving(sale.place.country_code).or_else(|| serving(Region::Elsewhere))?;
    let units = sale.lines.iter().filter(|line| line.requires_shipping).map(|line| line.quantity);
    let units = units.fold(0, u32::saturating_add);
    let is_offered = |it: &&ShippingTerms| {
        !it.pickup && it.allows_classes(&[]) && it.min_subtotal.is_none_or(|min| goods.minor() >= min.minor())
    };
    let price = |terms: &ShippingTerms| match terms.surcharges.as_ref().and_then(|it| it.item_price) {
        Some(each) => each.times(units).ok()?.plus(terms.price).ok(),
        None => Some(terms.price),
    };
    let prices = zone.methods.iter().filter(is_offered).filter(|it| it.serves(&sale.place)).filter_map(price);
    prices.filter(|price| price.currency() == goods.currency()).min_by_key(|price| price.minor())
}
