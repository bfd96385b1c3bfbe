//! The format of a tracking file.

use domain::Tracking;
use orders_client::OrderNumber;
use orders_client::tracking_files::{TrackingRow, TrackingRowStatus};
use service::{Error, validate};
use spreadsheets::{CellKind, Record, Table};

const MAX_ROWS: usize = 1000;
/// A spreadsheet keeps this many digits of a number.
const EXACT_DIGITS: usize = 15;

/// The headings of order number, tracking number, carrier and URL, in lower case and with only letters and digits. Where a
/// file has several, the first wins.
const HEADINGS: [&str; 4] = [
    "ordernumber orderno ordername order orderreference bestellnummer bestellnr bestellung auftragsnummer reference \
     reference1 customerreference referenz sendungsreferenz kundenreferenz orderid",
    "trackingnumber trackingno trackingcode trackingid tracking sendungsnummer sendungsnr trackingnummer paketnummer parcelnumber \
     shipmenttrackingnumber",
    "carrier carriername trackingcompany shippingcarrier versanddienstleister versanddienst paketdienst shipmentcarrier",
    "trackingurl trackinglink sendungslink",
];

/// Reads the rows, without their orders. `carrier` applies to rows that name none.
pub fn read(bytes: &[u8], carrier: &str) -> Result<Vec<TrackingRow>, Error> {
    if carrier.chars().count() > 100 || carrier.contains(char::is_control) {
        return Err(Error::invalid("carrier", "invalid", "the carrier must be one line of at most 100 characters"));
    }
    let is_heading = |text: &str| HEADINGS.iter().flat_map(|names| names.split(' ')).any(|name| name == key(text));
    let table = Table::read(bytes, None, &is_heading).map_err(|error| match error.line {
        Some(line) => invalid(format!("Line {line}: {}", error.message)),
        None => invalid(error.message),
    })?;
    let (columns, first_row) = layout(&table, table.heading_row(&is_heading))
        .ok_or_else(|| invalid("The file needs the columns \"Order number\" and \"Tracking number\".".to_owned()))?;
    let records = table.records().skip(first_row);
    if !(1..=MAX_ROWS).contains(&records.len()) {
        return Err(invalid(format!("The file must have 1 to {MAX_ROWS} rows, but has {}.", records.len())));
    }
    Ok(records.map(|record| row(record, columns, carrier.trim())).collect())
}

fn invalid(message: String) -> Error {
    Error::unprocessable("invalid_tracking_file", message)
}

fn key(heading: &str) -> String {
    heading.to_lowercase().replace(|c: char| !c.is_alphanumeric(), "")
}

/// Returns the columns of [`HEADINGS`], and the index of the first row of data. A short file may have no headings.
fn layout(table: &Table, heading_row: Option<(usize, usize)>) -> Option<([Option<usize>; 4], usize)> {
    let (index, known) = heading_row?;
    let headings = table.records().nth(index)?;
    if known == 0 {
        let is_plain = (2..=3).contains(&headings.width()) && headings.text(0).parse::<OrderNumber>().is_ok();
        return is_plain.then_some(([Some(0), Some(1), Some(2), None], 0));
    }
    let column = |name: &str| headings.cells().find(|cell| key(cell.text) == name).map(|cell| cell.column);
    let columns = HEADINGS.map(|names| names.split(' ').find_map(column));
    columns[0].and(columns[1]).map(|_| (columns, index + 1))
}

fn row(record: Record<'_>, columns: [Option<usize>; 4], default_carrier: &str) -> TrackingRow {
    let cells = columns.map(|column| record.cell(column?));
    let [order, number, carrier, url] = cells.map(|cell| cell.map(|cell| unwrapped(cell.text)));
    let tracking = Tracking {
        carrier: carrier.unwrap_or(default_carrier).to_owned(),
        number: number.unwrap_or_default().to_owned(),
        url: url.map(str::to_owned),
    };
    let is_rounded = cells[1].is_some_and(|cell| cell.kind == CellKind::Number && cell.text.len() > EXACT_DIGITS);
    // The characters also rule out a spreadsheet's 3.4E+19.
    let is_code = tracking.number.chars().all(|c| c.is_ascii_alphanumeric() || " -_/".contains(c));
    let status = if tracking.carrier.is_empty() {
        TrackingRowStatus::NoCarrier
    } else if is_rounded || !is_code || validate(&tracking).is_err() {
        TrackingRowStatus::InvalidTracking
    } else {
        TrackingRowStatus::Ready
    };
    TrackingRow {
        line: record.line(),
        order_number: order.unwrap_or_default().chars().take(100).collect(),
        order_id: None,
        recipient: None,
        tracking: (status == TrackingRowStatus::Ready).then_some(tracking),
        status,
    }
}

/// Tools write `="0034…"` or `'0034…`, so that spreadsheets keep all digits.
fn unwrapped(text: &str) -> &str {
    let formula = text.strip_prefix("=\"").and_then(|rest| rest.strip_suffix('"'));
    formula.or(text.strip_prefix('\'')).unwrap_or(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn columns_are_found_by_heading_or_position() {
        for file in [
            "Order number,Tracking number\nP-100001,00340434161094042557\n",
            "Name;Sendungsnummer;Referenz\r\nInes;\"=\"\"00340434161094042557\"\"\";P-100001",
            "Order ID,Order #,Tracking #\n7,P-100001,'00340434161094042557\n",
            "Order - Number,Carrier - Name,Shipment - Tracking Number\nP-100001,USPS,00340434161094042557\n",
            "P-100001,00340434161094042557\n",
        ] {
            let [row] = &read(file.as_bytes(), "DHL").unwrap()[..] else { panic!("{file}") };
            assert_eq!(row.order_number, "P-100001", "{file}");
            assert_eq!(row.tracking.as_ref().unwrap().number, "00340434161094042557", "{file}");
        }
    }

    #[test]
    fn bad_rows_are_named_by_line() {
        use TrackingRowStatus::*;
        let file =
            "Order,Tracking,Carrier\nP-100001,3.40434E+17,DHL\n\nP-100002,,DHL\nP-100003,1Z9,\nP-100004,1Z9,UPS\n";
        let rows: Vec<_> = read(file.as_bytes(), "").unwrap().iter().map(|row| (row.line, row.status)).collect();
        assert_eq!(rows, [(2, InvalidTracking), (4, InvalidTracking), (5, NoCarrier), (6, Ready)]);
    }

    #[test]
    fn a_file_without_the_columns_or_with_too_many_rows_is_rejected() {
        for file in ["", "Order,Name\nP-100001,Ines\n", "Order,Tracking\n", &"P-100001,1\n".repeat(1001)] {
            assert_eq!(read(file.as_bytes(), "DHL").unwrap_err().code, "invalid_tracking_file");
        }
    }
}
