//! Customers and their addresses. WooCommerce itself records no newsletter consent.

use catalogue_files::Record;
use domain::Address;
use orders_client::imported::CustomerRecord;
use serde_json::Value;

use super::json::{self, LeftOut, text};

pub fn read(customer: &Value) -> Result<Record, LeftOut> {
    if is_anonymised(&customer["email"]) {
        return Err(LeftOut::Skipped("The customer was anonymised."));
    }
    let (billing, shipping) = (&customer["billing"], &customer["shipping"]);
    let mut addresses: Vec<Address> = [shipping, billing].into_iter().filter_map(address).collect();
    let without_phone = |address: &Address| Address { phone: None, ..address.clone() };
    if matches!(addresses.as_slice(), [first, second] if without_phone(first) == without_phone(second)) {
        addresses.remove(0);
    }
    Ok(Record::Customer(Box::new(CustomerRecord {
        source_id: Some(json::id(&customer["id"]).ok_or_else(|| json::missing("id"))?.to_string()),
        email: text(&customer["email"]),
        name: [customer, billing, shipping].into_iter().find_map(full_name),
        phone: text(&billing["phone"]).or_else(|| text(&shipping["phone"])),
        addresses,
        // WordPress has users whose registration date is all zeros.
        created_at: json::time(customer, "date_created_gmt").ok().flatten().filter(|time| time.timestamp() > 0),
        ..CustomerRecord::default()
    })))
}

/// Whether an email address is the one that WordPress leaves when it erases personal data.
pub fn is_anonymised(email: &Value) -> bool {
    json::raw(email).eq_ignore_ascii_case("deleted@site.invalid")
}

fn full_name(person: &Value) -> Option<String> {
    let parts: Vec<String> = ["first_name", "last_name"].into_iter().filter_map(|part| text(&person[part])).collect();
    (!parts.is_empty()).then(|| parts.join(" "))
}

/// `None` if it has at most the country and state, which WooCommerce fills in by itself.
pub fn address(address: &Value) -> Option<Address> {
    let part = |name: &str| text(&address[name]);
    ["first_name", "last_name", "company", "address_1", "city"].into_iter().find_map(part)?;
    let country_code = part("country").unwrap_or_default();
    // Some states have their country's code in front, as in `DE-BE`.
    let prefix = format!("{country_code}-");
    Some(Address {
        full_name: full_name(address).unwrap_or_default(),
        company: part("company"),
        line1: part("address_1").unwrap_or_default(),
        line2: part("address_2"),
        city: part("city").unwrap_or_default(),
        region_code: part("state").map(|state| state.trim_start_matches(&prefix).to_owned()),
        postal_code: part("postcode").unwrap_or_default(),
        country_code,
        phone: part("phone"),
    })
}
