//! Orders as the move report prices them again: at the prices that the catalogue had.

use catalogue_files::{PastSale, PastSaleLine};
use events::{Money, ZERO_TAX_CLASS};
use orders_client::imported::OrderRecord;
use rust_decimal::Decimal;
use serde_json::Value;

use super::json::{self, list};
use super::taxes::Prices;

/// `None` for an order that cannot be priced again, such as one with a fraction of a unit.
pub fn read(order: &Value, record: &OrderRecord, prices: &Prices) -> Option<PastSale> {
    let currency = record.total.currency();
    let money = |amount| json::money(amount, currency).ok();
    let (mut lines, mut rebates) = (Vec::new(), Decimal::ZERO);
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
        if before.is_sign_negative() {
            rebates -= before;
            continue;
        }
        let converted = prices.as_stored(number(undiscounted)?, &class);
        let listed = if (converted - before).abs() < Decimal::new(1, currency.digits()) { before } else { converted };
        let is_product = line.get("quantity").is_some();
        let quantity: u32 = if is_product { number("quantity")?.normalize().to_string().parse().ok()? } else { 1 };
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
    let is_free = list(&order["shipping_lines"]).any(|line| line["method_id"] == "free_shipping");
    let waives_shipping = sale.waives_shipping || (is_free && !record.discount_codes.is_empty());
    Some(PastSale { discount: money(rebates).unwrap_or(Money::zero(currency)), waives_shipping, ..sale })
}
