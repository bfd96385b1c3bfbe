//! xlsx reader. It streams cells, so a sheet's declared range costs nothing.

use std::borrow::Cow;
use std::fmt::Display;
use std::io::{self, Cursor, Read};

use calamine::{DataRef, Reader, SheetType, SheetVisible, Xlsx};
use zip::ZipArchive;

use crate::{
    CellKind, Error, ErrorKind, FILE_BYTES, HEADING_SEARCH_ROWS, IsHeading, Notice, NoticeKind, Table, quoted,
};

type Workbook<'a> = Xlsx<Cursor<&'a [u8]>>;

/// How many sheets are searched for the headings.
const SHEETS: usize = 50;

/// Reads the visible sheet with the most known headings.
pub(super) fn read(bytes: &[u8], is_heading: IsHeading<'_>) -> Result<Table, Error> {
    check_unpacked_size(bytes)?;
    let mut workbook = Xlsx::new(Cursor::new(bytes)).map_err(unreadable)?;
    let sheets = workbook.sheets_metadata().iter();
    let visible = sheets.filter(|sheet| sheet.typ == SheetType::WorkSheet && sheet.visible == SheetVisible::Visible);
    let names: Vec<String> = visible.take(SHEETS).map(|sheet| sheet.name.clone()).collect();

    let mut filled = Vec::new();
    for name in &names {
        if let Some((_, known)) = read_sheet(&mut workbook, name, HEADING_SEARCH_ROWS)?.heading_row(is_heading) {
            filled.push((name, known));
        }
    }
    let Some((name, _)) = filled.iter().rev().max_by_key(|(_, known)| known) else { return Ok(Table::default()) };
    let mut table = read_sheet(&mut workbook, name, usize::MAX)?;
    if filled.len() > 1 {
        let message = format!("Only the sheet {} is read. Save other sheets as files of their own.", quoted(name));
        table.notices.push(Notice { kind: NoticeKind::SheetsIgnored, line: 1, message });
    }
    Ok(table)
}

/// Unpacks every entry and counts the bytes, because an archive's own figures can be false.
fn check_unpacked_size(bytes: &[u8]) -> Result<(), Error> {
    let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(unreadable)?;
    let mut remaining = FILE_BYTES as u64;
    for index in 0..archive.len() {
        let entry = archive.by_index(index).map_err(unreadable)?;
        if entry.size() > remaining {
            return Err(too_large());
        }
        let size = io::copy(&mut entry.take(remaining + 1), &mut io::sink()).map_err(unreadable)?;
        remaining = remaining.checked_sub(size).ok_or_else(too_large)?;
    }
    Ok(())
}

fn read_sheet(workbook: &mut Workbook<'_>, name: &str, max_rows: usize) -> Result<Table, Error> {
    let mut cells = workbook.worksheet_cells_reader(name).map_err(unreadable)?;
    let mut table = Table::default();
    let (mut line, mut width) = (0, 0);
    while let Some(cell) = cells.next_cell().map_err(unreadable)? {
        let (row, column) = cell.get_position();
        let position = (row.saturating_add(1), column as usize);
        if position < (line, width) {
            return Err(unreadable("its cells are out of order"));
        }
        if position.0 > line {
            table.end_row(line, width)?;
            if table.rows.len() >= max_rows {
                return Ok(table);
            }
        }
        (line, width) = (position.0, position.1 + 1);
        let (text, kind) = text_of(cell.get_value());
        table.push_cell(line, position.1, &text, kind)?;
        // Many cells can refer to one long shared string.
        if table.text.len() > FILE_BYTES {
            return Err(too_large());
        }
    }
    table.end_row(line, width)?;
    Ok(table)
}

fn text_of<'a>(value: &'a DataRef<'_>) -> (Cow<'a, str>, CellKind) {
    let text = match value {
        DataRef::Int(number) => return (number.to_string().into(), CellKind::Number),
        DataRef::Float(number) => return (number.to_string().into(), CellKind::Number),
        DataRef::String(text) | DataRef::DateTimeIso(text) | DataRef::DurationIso(text) => text.as_str().into(),
        DataRef::SharedString(text) => (*text).into(),
        DataRef::Bool(flag) => flag.to_string().into(),
        DataRef::DateTime(time) => {
            let (year, month, day, hour, minute, second, _) = time.to_ymd_hms_milli();
            let text = format!("{year:04}-{month:02}-{day:02} {hour:02}:{minute:02}:{second:02}");
            text.trim_end_matches(" 00:00:00").to_owned().into()
        }
        DataRef::Error(error) => error.to_string().into(),
        DataRef::Empty => "".into(),
    };
    (text, CellKind::Text)
}

fn too_large() -> Error {
    Error::too_large("The workbook's unpacked contents are")
}

pub(super) fn unreadable(cause: impl Display) -> Error {
    let message = format!(
        "The file is a zip archive, but has no readable workbook or CSV file ({cause}). Download it again, or save \
         the table as CSV or xlsx."
    );
    Error::new(ErrorKind::UnsupportedFile, message)
}
