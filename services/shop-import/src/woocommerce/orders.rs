//! Orders. The API states every amount but the total without tax, also for a shop whose prices include it.

use catalogue_files::Record;
use catalogue_values::html;
use events::{Currency, Money};
use orders_client::imported::{ImportedFulfillment, ImportedItem, ImportedPayment, OrderRecord};
use rust_decimal::Decimal;
use serde_json::Value;
use tables::quoted;

use super::customers::address;
use super::json::{self, LeftOut, list, missing, text};

const STATUSES: [&str; 7] = ["pending", "on-hold", "processing", "completed", "cancelled", "refunded", "failed"];
/// `completed`, and the statuses that shipment tracking plugins add.
const SHIPPED: [&str; 3] = ["completed", "shipped", "delivered"];

pub fn read(order: &Value, notices: &mut Vec<String>) -> Result<Record, LeftOut> {
    let status = json::raw(&order["status"]);
    if ["checkout-draft", "auto-draft", "draft", "trash"].contains(&status.as_str()) {
        return Err(LeftOut::Skipped("The order is a draft or in the trash."));
    }
    if !STATUSES.iter().chain(&SHIPPED).any(|&known| known == status) {
        notices.push(format!(
            "The status {} is not known, so the order's dates of payment and completion decide.",
            quoted(&status)
        ));
    }
    let total = total(order)?;
    let amounts = Amounts { currency: total.currency(), tax_included: json::flag(&order["prices_include_tax"]) };
    let refunds: Decimal = list(&order["refunds"]).map(|refund| json::number(refund, "total")).sum::<Result<_, _>>()?;
    let refunded =
        if status == "refunded" && refunds.is_zero() { total } else { json::money(refunds.abs(), amounts.currency)? };
    let mut items = Vec::new();
    for line in list(&order["line_items"]) {
        items.push(item(line, &amounts)?);
    }
    for fee in list(&order["fee_lines"]) {
        items.push(ImportedItem {
            name: name(fee),
            sku: None,
            quantity: 1,
            total: amounts.read(fee, "total", "total_tax")?,
        });
    }
    let is_shipped = SHIPPED.contains(&status.as_str())
        || (has(order, "date_completed_gmt") && !["pending", "on-hold", "processing"].contains(&status.as_str()));
    let methods: Vec<String> = list(&order["shipping_lines"]).filter_map(|line| text(&line["method_title"])).collect();
    Ok(Record::Order(Box::new(OrderRecord {
        key: json::id(&order["id"]).ok_or_else(|| missing("id"))?.to_string(),
        number: number(order),
        placed_at: json::time(order, "date_created_gmt")?.ok_or_else(|| missing("date_created_gmt"))?,
        customer_source_id: json::id(&order["customer_id"]).map(|id| id.to_string()),
        email: text(&order["billing"]["email"]),
        phone: text(&order["billing"]["phone"]),
        payment: payment(order, &status, total, refunded),
        fulfillment: if is_shipped { ImportedFulfillment::Fulfilled } else { ImportedFulfillment::Unfulfilled },
        is_cancelled: status == "cancelled" || status == "failed",
        items,
        discount: amounts.read(order, "discount_total", "discount_tax")?,
        shipping: amounts.read(order, "shipping_total", "shipping_tax")?,
        tax: json::money(json::number(order, "total_tax")?, amounts.currency)?,
        tax_included: amounts.tax_included,
        total,
        refunded,
        discount_codes: list(&order["coupon_lines"]).filter_map(|line| text(&line["code"])).collect(),
        shipping_method: (!methods.is_empty()).then(|| methods.join(", ")),
        payment_method: text(&order["payment_method_title"]),
        shipping_address: address(&order["shipping"]),
        billing_address: address(&order["billing"]),
        note: text(&order["customer_note"]),
    })))
}

/// The number as WooCommerce shows it. A plugin can make it differ from the id.
pub fn number(order: &Value) -> String {
    format!("#{}", text(&order["number"]).unwrap_or_else(|| json::raw(&order["id"])).trim_start_matches('#'))
}

pub fn total(order: &Value) -> Result<Money, String> {
    let currency = json::field(order, "currency", |code| code.parse().ok())?.ok_or_else(|| missing("currency"))?;
    if has(order, "total") { json::money(json::number(order, "total")?, currency) } else { Err(missing("total")) }
}

fn has(record: &Value, field: &str) -> bool {
    !json::raw(&record[field]).is_empty()
}

fn payment(order: &Value, status: &str, total: Money, refunded: Money) -> ImportedPayment {
    match status {
        _ if !refunded.is_zero() && refunded.minor() < total.minor() => ImportedPayment::PartiallyRefunded,
        _ if !refunded.is_zero() || status == "refunded" => ImportedPayment::Refunded,
        "failed" => ImportedPayment::Voided,
        _ if has(order, "date_paid_gmt") || SHIPPED.contains(&status) => ImportedPayment::Paid,
        // Cash on delivery is processed before it is paid.
        "processing" if order["payment_method"] != "cod" => ImportedPayment::Paid,
        "cancelled" => ImportedPayment::Voided,
        _ => ImportedPayment::Pending,
    }
}

struct Amounts {
    currency: Currency,
    tax_included: bool,
}

impl Amounts {
    /// An amount as the buyer saw it.
    fn read(&self, record: &Value, net: &str, tax: &str) -> Result<Money, String> {
        let tax = if self.tax_included { json::number(record, tax)? } else { Decimal::ZERO };
        json::money(json::number(record, net)? + tax, self.currency)
    }
}

fn item(line: &Value, amounts: &Amounts) -> Result<ImportedItem, String> {
    let (net, tax) = if has(line, "subtotal") { ("subtotal", "subtotal_tax") } else { ("total", "total_tax") };
    let written = json::number(line, "quantity")?.normalize().to_string();
    // Plugins sell fractions, such as 1.5 metres.
    let (quantity, name) = match written.parse() {
        Ok(quantity) => (quantity, name(line)),
        Err(_) => (1, format!("{written} × {}", name(line))),
    };
    Ok(ImportedItem { name, sku: text(&line["sku"]), quantity, total: amounts.read(line, net, tax)? })
}

/// Translation plugins leave tags in the names of variations.
fn name(line: &Value) -> String {
    let name = json::raw(&line["name"]);
    if name.contains("</")
        && let Ok(text) = html::to_text(&name)
    {
        text
    } else {
        html::decode_entities(&name).into_owned()
    }
}
