//! Checks of a whole file of records: what is assumed, and signs that it is incomplete.

use std::collections::HashSet;

use super::{customers, inventory};
use crate::columns::Column;
use crate::issue::quoted;
use crate::sheet::{Row, Sheet};
use crate::values::time::Written;
use crate::{ErrorCode, Format, IssueCode, Kind, ReadError};

/// Number of records on a page of Shopify's lists.
const PAGE: usize = 50;

pub(super) fn check(kind: Kind, sheet: &Sheet, count: usize) -> Result<(), ReadError> {
    refuse_other_headings(sheet)?;
    let notice = |message: &str| sheet.report.notice(sheet.heading_line(), IssueCode::CheckValues, message);
    for (column, consequence) in assumptions(kind).iter().filter(|(column, _)| !sheet.has(*column)) {
        notice(&format!("The file has no column \"{}\", so {consequence}.", kind.heading(*column)));
    }
    let is_own = sheet.layout.format == Format::Prost;
    if count == PAGE && !is_own && !matches!(kind, Kind::Passwords | Kind::Translations) {
        notice("The file has 50 records, as one page in Shopify has. Check that you exported all pages.");
    }
    if kind == Kind::Customers && sheet.rows().any(customers::has_damaged_id) {
        notice("Customer ids that have lost digits in a spreadsheet are left out.");
    }
    let Some(last) = sheet.rows().next_back() else { return Ok(()) };
    let locations: Vec<String> = inventory::locations(sheet).map(|column| quoted(&last.heading(column))).collect();
    if !locations.is_empty() {
        notice(&format!("The stock is the sum of these columns: {}.", locations.join(", ")));
    }
    let rows_of = |key: String| sheet.rows().filter(|&row| inventory::key(row) == key).count();
    if !is_own && sheet.has(Column::Location) && rows_of(inventory::key(last)) < rows_of(inventory::key(sheet.row(0))) {
        notice("The last variant has fewer locations than the first. Check that the file is complete.");
    }
    let times = [Column::CreatedAt, Column::Start, Column::End].into_iter().filter_map(|column| last.peek(column));
    if times.filter_map(Written::parse).any(|time| time.offset.is_none()) && kind != Kind::GiftCards {
        notice(&format!("Times without an offset are read in the time zone {}.", sheet.options.time_zone));
    }
    let end = sheet.layout.headings.len() - 1;
    let is_read = sheet.layout.positions.values().any(|&position| position == end);
    if sheet.table.ends_mid_line && is_read && last.texts().any(|(position, _)| position == end) {
        last.notice(
            IssueCode::CheckValues,
            "The file ends without a line break. Check that its last cell is complete.",
        );
    }
    Ok(())
}

/// Optional columns whose absence changes the meaning of a record.
fn assumptions(kind: Kind) -> &'static [(Column, &'static str)] {
    match kind {
        Kind::Orders => &[
            (Column::Email, "the orders belong to no customer"),
            (Column::Currency, "the amounts are in the chosen currency"),
            (Column::FulfillmentStatus, "no order counts as shipped"),
            (Column::CancelledAt, "no order counts as cancelled"),
            (Column::Refunded, "only full refunds have an amount"),
        ],
        Kind::Reviews => &[(Column::Status, "every review waits for your approval")],
        Kind::GiftCards => {
            &[(Column::Currency, "the balances are in the chosen currency"), (Column::End, "no card expires")]
        }
        Kind::Customers => &[(Column::Consent, "no newsletter consent is imported")],
        Kind::Discounts => &[
            (Column::Minimum, "no discount has a minimum"),
            (Column::CustomerSelection, "the discounts are for all customers"),
            (Column::OncePerCustomer, "no discount has a limit per customer"),
            (Column::UsageLimit, "no discount has a usage limit"),
            (Column::TimesUsed, "every discount counts as unused"),
            (Column::End, "no discount ends"),
        ],
        Kind::Inventory | Kind::Redirects | Kind::Passwords | Kind::Translations => &[],
    }
}

/// In joined exports with different columns, the later rows would be read under the wrong headings.
fn refuse_other_headings(sheet: &Sheet) -> Result<(), ReadError> {
    let headings: HashSet<&str> = sheet.layout.headings.iter().map(String::as_str).collect();
    let is_headings = |row: &Row<'_>| {
        row.texts().take(6).filter(|(_, text)| headings.contains(text)).count() >= headings.len().min(4)
    };
    let Some(row) = sheet.rows().find(is_headings) else { return Ok(()) };
    let message = "A table with other headings starts here. Import each table as a file of its own.";
    Err(ReadError::at(row.line(), ErrorCode::UnsupportedFile, message))
}
