//! Fits imported records to Prost's limits. Each function returns its notices, or why the record is refused.

use chrono::{DateTime, Datelike, TimeDelta, Utc};
use domain::Address;
use orders_client::imported::{CustomerRecord, OrderRecord};
use orders_client::summaries::is_tag;
use serde::Serialize;
use service::{Error, email_address, validate};

/// Maximum number of a customer's tags, and of their addresses.
pub const MAX_LISTED: usize = 20;
/// No online shop has older records.
pub const FIRST_YEAR: i32 = 1990;
/// Maximum amount of an order in minor units, which leaves room for sums.
const MAX_MINOR: i64 = 100_000_000_000;

/// Tidies a customer.
pub fn customer(record: &mut CustomerRecord) -> Result<Vec<String>, String> {
    refuse_nul(record)?;
    let mut notices = Notices::default();
    notices.line("id", &mut record.source_id, 100);
    notices.email(&mut record.email);
    notices.line("name", &mut record.name, 200);
    notices.line("phone number", &mut record.phone, 40);
    notices.text("note", &mut record.note, 5000);
    let tags = Vec::from_iter(record.tags.iter().map(|tag| tag.trim().to_owned()).filter(|tag| !tag.is_empty()));
    record.tags = tags.iter().filter(|tag| is_tag(tag, &()).is_ok()).take(MAX_LISTED).cloned().collect();
    if record.tags.len() < tags.len() {
        notices.0.push("Some tags are left out: a customer has up to 20 tags of up to 40 characters.".to_owned());
    }
    for address in std::mem::take(&mut record.addresses).into_iter().map(Address::tidy) {
        // Sources give a country to customers without an address.
        let is_blank = address.company.is_none()
            && [&address.line1, &address.city, &address.postal_code].iter().all(|part| part.is_empty());
        record.phone = record.phone.take().or_else(|| address.phone.clone());
        notices.line("phone number", &mut record.phone, 40);
        match validate(&address) {
            _ if is_blank || record.addresses.contains(&address) => {}
            Err(error) => notices.0.push(format!("An address is left out ({}).", first_fault(&error))),
            Ok(()) if record.addresses.len() < MAX_LISTED => record.addresses.push(address),
            Ok(()) => notices.0.push("An address is left out: a customer has up to 20.".to_owned()),
        }
    }
    Ok(notices.0)
}

/// Tidies an order.
pub fn order(record: &mut OrderRecord) -> Result<Vec<String>, String> {
    refuse_nul(record)?;
    validate(record).map_err(|error| format!("The order is invalid ({}).", first_fault(&error)))?;
    if !is_plausible(&record.placed_at) {
        return Err(format!("The order's date is before {FIRST_YEAR} or in the future."));
    }
    let sums = [record.discount, record.shipping, record.tax, record.total, record.refunded];
    for amount in record.items.iter().map(|item| item.total).chain(sums) {
        if amount.currency() != record.total.currency() {
            return Err("The order's amounts have different currencies.".to_owned());
        }
        if amount.minor().abs() > MAX_MINOR {
            return Err("An amount of the order is too large.".to_owned());
        }
    }
    if record.refunded.is_negative() {
        return Err("The refunded amount is negative.".to_owned());
    }
    let mut notices = Notices::default();
    notices.line("customer id", &mut record.customer_source_id, 100);
    notices.email(&mut record.email);
    notices.line("phone number", &mut record.phone, 40);
    notices.line("shipping method", &mut record.shipping_method, 255);
    notices.line("payment method", &mut record.payment_method, 255);
    notices.text("note", &mut record.note, 5000);
    for address in [&mut record.shipping_address, &mut record.billing_address].into_iter().flatten() {
        *address = address.clone().tidy();
        let Address { full_name, company, line1, line2, city, region_code, postal_code, country_code, phone } = address;
        let optional = [company, line2, region_code, phone].into_iter().flatten();
        for part in optional.chain([full_name, line1, city, postal_code, country_code]) {
            notices.shorten("address line", part, 200);
        }
    }
    Ok(notices.0)
}

/// Returns whether an online shop can have recorded this time.
pub fn is_plausible(time: &DateTime<Utc>) -> bool {
    time.year() >= FIRST_YEAR && *time < Utc::now() + TimeDelta::days(2)
}

/// PostgreSQL cannot store NUL, so one would fail the whole batch.
fn refuse_nul(record: &impl Serialize) -> Result<(), String> {
    let json = serde_json::to_string(record).map_err(|error| error.to_string())?;
    if json.split(r"\\").any(|part| part.contains(r"\u0000")) {
        Err("A text contains a NUL character.".to_owned())
    } else {
        Ok(())
    }
}

fn first_fault(error: &Error) -> String {
    error
        .fields
        .first()
        .map_or_else(|| error.message.to_string(), |fault| format!("{}: {}", fault.field, fault.message))
}

#[derive(Default)]
struct Notices(Vec<String>);

impl Notices {
    fn email(&mut self, email: &mut Option<String>) {
        let Some(given) = email.take().filter(|text| !text.trim().is_empty()) else { return };
        *email = email_address::parse(&given).ok();
        if email.is_none() {
            self.0.push("The email address is invalid, and is left out.".to_owned());
        }
    }

    fn line(&mut self, name: &str, value: &mut Option<String>, max_chars: usize) {
        *value = value.take().map(|text| text.replace(char::is_control, " "));
        self.text(name, value, max_chars);
    }

    fn text(&mut self, name: &str, value: &mut Option<String>, max_chars: usize) {
        *value = value.take().map(|text| text.trim().to_owned()).filter(|text| !text.is_empty());
        if let Some(text) = value {
            self.shorten(name, text, max_chars);
        }
    }

    fn shorten(&mut self, name: &str, text: &mut String, max_chars: usize) {
        if let Some((end, _)) = text.char_indices().nth(max_chars) {
            text.truncate(end);
            self.0.push(format!("The {name} is shortened to {max_chars} characters."));
        }
    }
}
