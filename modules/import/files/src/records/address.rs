//! The addresses of customers and orders. They can be incomplete.

use addresses::Country;
use domain::Address;

use crate::IssueCode;
use crate::columns::{Column, Part, Side};
use crate::issue::quoted;
use crate::sheet::Row;
use crate::values::text;

/// `None` if the row has no part of the address.
pub(super) fn read(row: Row<'_>, side: Side) -> Option<Address> {
    let column = |part| Column::Address(side, part);
    let part = |part| text::short(row, column(part));
    let line = |number| text::short(row, Column::AddressLine(side, number));
    let country = text::country(row, column(Part::Country)).or_else(|| text::country(row, column(Part::CountryName)));
    let line2 = line(2);
    let address = Address {
        full_name: part(Part::Recipient).unwrap_or_default(),
        company: part(Part::Company),
        line1: line(1)
            .or_else(|| part(Part::Street).filter(|street| Some(street) != line2.as_ref()))
            .unwrap_or_default(),
        line2,
        city: part(Part::City).unwrap_or_default(),
        region_code: part(Part::Region).or_else(|| part(Part::RegionName)),
        postal_code: postal_code(row, column(Part::PostalCode), country).unwrap_or_default(),
        country_code: country.map_or("", |country| country.code).to_owned(),
        phone: text::intact(row, column(Part::Telephone)),
    };
    let required = [&address.full_name, &address.line1, &address.city, &address.postal_code, &address.country_code];
    let optional = [&address.company, &address.line2, &address.region_code, &address.phone];
    let is_empty = required.iter().all(|text| text.is_empty()) && optional.iter().all(|text| text.is_none());
    (!is_empty).then_some(address)
}

/// Restores the leading zeros that a spreadsheet has dropped, if the country's codes need them.
fn postal_code(row: Row<'_>, column: Column, country: Option<&Country>) -> Option<String> {
    let code = text::intact(row, column)?;
    let is_number = row.get(column)?.starts_with(|c| matches!(c, '1'..='9')) && code.parse::<u32>().is_ok();
    if let Some(country) = country
        && is_number
        && code.len() < country.postal_code_example.len()
        && !country.accepts_postal_code(&code)
        && let Some(padded) = [format!("0{code}"), format!("00{code}"), format!("000{code}")]
            .into_iter()
            .find(|padded| country.accepts_postal_code(padded))
    {
        let message = format!("Column {} has lost leading zeros, which are restored.", quoted(&row.heading(column)));
        row.notice(IssueCode::CheckValues, message);
        return Some(padded);
    }
    Some(code)
}
