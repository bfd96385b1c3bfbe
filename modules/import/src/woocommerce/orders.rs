//! Orders. The API states every amount but the total without tax, also for a shop whose prices include it.

use catalogue_files::Record;
use catalogue_values::html;
use domain::{Currency, Money};
use orders_client::imported::{ImportedFulfillment, ImportedItem, ImportedPayment, OrderRecord};
use rust_decimal::Decimal;
use serde_json::Value;
use spreadsheets::quoted;

use super::customers::{address, is_anonymised};
use super::json::{self, LeftOut, list, missing, text};

/// Leaves room within the limit of an item's name.
const MAX_NAME_BYTES: usize = 900;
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
    let (mut items, mut notes) = (Vec::new(), Vec::from_iter(text(&order["customer_note"])));
    for line in list(&order["line_items"]) {
        let mut item = item(line, &amounts)?;
        add_metadata(line, &mut item.name, &mut notes);
        items.push(item);
    }
    for fee in list(&order["fee_lines"]) {
        items.push(ImportedItem {
            name: plain(&fee["name"]),
            sku: None,
            quantity: 1,
            total: amounts.read(fee, "total", "total_tax")?,
        });
    }
    let is_shipped = SHIPPED.contains(&status.as_str())
        || (has(order, "date_completed_gmt") && !["pending", "on-hold", "processing"].contains(&status.as_str()));
    let methods: Vec<String> = list(&order["shipping_lines"]).filter_map(|line| text(&line["method_title"])).collect();
    // An order without an email address is anonymised to a name such as "[deleted]", in the site's language.
    let surname = json::raw(&order["billing"]["last_name"]);
    let is_anonymous = is_anonymised(&order["billing"]["email"])
        || (!has(&order["billing"], "email") && surname.starts_with('[') && surname.ends_with(']'));
    let buyer = if is_anonymous { &Value::Null } else { order };
    Ok(Record::Order(Box::new(OrderRecord {
        key: json::id(&order["id"]).ok_or_else(|| missing("id"))?.to_string(),
        number: number(order),
        placed_at: json::time(order, "date_created_gmt")?.ok_or_else(|| missing("date_created_gmt"))?,
        customer_source_id: json::id(&buyer["customer_id"]).map(|id| id.to_string()),
        email: text(&buyer["billing"]["email"]),
        phone: text(&buyer["billing"]["phone"]),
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
        shipping_address: address(&buyer["shipping"]),
        billing_address: address(&buyer["billing"]),
        note: (!notes.is_empty() && !is_anonymous).then(|| notes.join("\n")),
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
        Ok(quantity) => (quantity, plain(&line["name"])),
        Err(_) => (1, format!("{written} × {}", plain(&line["name"]))),
    };
    Ok(ImportedItem { name, sku: text(&line["sku"]), quantity, total: amounts.read(line, net, tax)? })
}

/// Adds the chosen attributes that a line's name lacks. Other entries, such as an engraving, can be personal, and so go
/// to the note, which an erasure removes.
fn add_metadata(line: &Value, name: &mut String, notes: &mut Vec<String>) {
    let product = name.clone();
    let shown =
        format!(", {},", product.split_once(" - ").map_or(String::new(), |(_, values)| values.replace(" - ", ", ")));
    for entry in list(&line["meta_data"]) {
        let displayed = |field: &str| plain(entry.get(format!("display_{field}")).unwrap_or(&entry[field]));
        let (key, label, value) = (json::raw(&entry["key"]), displayed("key"), displayed("value"));
        let is_slug = !key.contains(|c: char| c.is_uppercase() || c.is_whitespace());
        if value.is_empty() || key.starts_with('_') || (is_slug && shown.contains(&format!(", {value},"))) {
            continue;
        }
        if is_slug
            && json::id(&line["variation_id"]).is_some()
            && name.len() + label.len() + value.len() < MAX_NAME_BYTES
        {
            *name += &format!(", {label}: {value}");
        } else {
            notes.push(format!("{product}, {label}: {value}"));
        }
    }
}

/// A text without tags. Translation plugins leave some in the names of variations.
pub fn plain(value: &Value) -> String {
    let name = json::raw(value);
    if name.contains("</")
        && let Ok(text) = html::to_text(&name)
    {
        text
    } else {
        html::decode_entities(&name).into_owned()
    }
}
