//! Shopify's customers, with the old or the new headings.

use domain::Address;
use orders_client::imported::CustomerRecord;

use super::address;
use crate::IssueCode;
use crate::columns::{Column, Part, Side};
use crate::issue::Rejection;
use crate::sheet::Row;
use crate::values::{self, list, text};

const PHONE_OF_ADDRESS: Column = Column::Address(Side::Shipping, Part::Telephone);
const CONSENT: [(&str, bool); 5] =
    [("yes", true), ("no", false), ("subscribed", true), ("not_subscribed", false), ("unsubscribed", false)];

pub(super) fn key(row: Row<'_>) -> String {
    let phone = || {
        [Column::Phone, PHONE_OF_ADDRESS].map(|column| text::digits(row, column)).into_iter().find(|it| !it.is_empty())
    };
    row.get(Column::Email).or_else(|| id(row)).or_else(phone).unwrap_or_default().to_lowercase()
}

/// A rounded id, such as 7.12346E+12 or 7123460000000, is the same for many customers.
pub(super) fn id(row: Row<'_>) -> Option<&str> {
    let id = text::digits(row, Column::Id);
    let has_lost_digits = id.len() >= 12 && id.ends_with("000000") && !row.get(Column::Id)?.starts_with('\'');
    (id.contains(|c: char| c.is_ascii_digit()) && !id.contains(['.', ',', '+', '#', ' ']) && !has_lost_digits)
        .then_some(id)
}

pub(super) fn has_damaged_id(row: Row<'_>) -> bool {
    row.get(Column::Id).is_some() && id(row).is_none()
}

pub(super) fn read(row: Row<'_>) -> Result<CustomerRecord, Rejection> {
    let (email, id) = (row.get(Column::Email), id(row));
    let address = address::read(row, Side::Shipping);
    let phone = text::intact(row, Column::Phone).or_else(|| address.as_ref()?.phone.clone());
    if email.or(id).is_none() && phone.is_none() {
        let damaged = [Column::Id, Column::Phone].into_iter().find(|&column| row.get(column).is_some());
        let unknown =
            || Rejection::skipped(IssueCode::MissingValue, "The customer has no email address, id or phone number.");
        return Err(damaged.map_or_else(unknown, |column| values::invalid(row, column, text::LOST_DIGITS)));
    }
    if row.get(Column::TaxExempt).is_some_and(|text| values::parse_flag(text) != Some(false)) {
        row.notice(IssueCode::ValueIgnored, "The customer's tax exemption is not imported.");
    }
    let names: Vec<String> =
        [Column::FirstName, Column::LastName].into_iter().filter_map(|column| text::short(row, column)).collect();
    let name = match &address {
        Some(address) if names.is_empty() => address.full_name.clone(),
        _ => names.join(" "),
    };
    // Shopify gives many subscribers an address with nothing but a country.
    let address =
        address.filter(|address| !address.line1.is_empty() || !address.city.is_empty() || address.company.is_some());
    Ok(CustomerRecord {
        source_id: id.map(str::to_owned),
        email: email.map(str::to_owned),
        phone,
        note: text::note(row),
        tags: list::tags_column(row).unwrap_or_default(),
        addresses: address.into_iter().map(|address| Address { full_name: name.clone(), ..address }).collect(),
        name: (!name.is_empty()).then_some(name),
        newsletter_consent: values::flag(row, Column::Consent, &CONSENT)?,
        created_at: None,
    })
}
