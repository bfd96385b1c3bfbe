//! Zip archives of CSV files, as Shopify mails its large exports.

use std::io::{Cursor, Read};

use zip::ZipArchive;

use crate::delimited::line_breaks;
use crate::xlsx::unreadable;
use crate::{Error, ErrorKind, FILE_BYTES, Notice, NoticeKind, quoted};

/// Joins the archive's CSV files, which must have the same headings. `None` for a workbook, or if it has no CSV file.
pub(super) fn unpack(bytes: &[u8], notices: &mut Vec<Notice>) -> Result<Option<Vec<u8>>, Error> {
    let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(unreadable)?;
    if archive.index_for_name("[Content_Types].xml").is_some() {
        return Ok(None);
    }
    let (mut joined, mut line, mut remaining, mut others) = (Vec::new(), 1, FILE_BYTES, 0);
    for index in 0..archive.len() {
        let entry = archive.by_index(index).map_err(unreadable)?;
        let name = String::from_utf8_lossy(entry.name_raw()).into_owned();
        // Folders, and the hidden files that macOS adds.
        if name.rsplit('/').next().is_none_or(|file| file.is_empty() || file.starts_with('.')) {
            continue;
        }
        if !name.to_lowercase().ends_with(".csv") {
            others += 1;
            continue;
        }
        if joined.last().is_some_and(|&byte| byte != b'\n') {
            line += u32::from(!joined.ends_with(b"\r"));
            joined.push(b'\n');
        }
        let start = joined.len();
        let size = entry.take(remaining as u64 + 1).read_to_end(&mut joined).map_err(unreadable)?;
        remaining = remaining.checked_sub(size).ok_or_else(|| Error::too_large("The archive's contents are"))?;
        if start > 0 {
            remove_headings(&mut joined, start, &name)?;
            let message =
                format!("Lines are numbered through the archive. This is the first line of {}.", quoted(&name));
            notices.push(Notice { kind: NoticeKind::SeveralFiles, line, message });
        }
        line += line_breaks(&joined[start..]);
    }
    if others > 0 {
        let message = "Only the archive's CSV files are read.".to_owned();
        notices.push(Notice { kind: NoticeKind::SeveralFiles, line: 1, message });
    }
    Ok((!joined.is_empty()).then_some(joined))
}

/// Empties the first line of the file at `start`.
fn remove_headings(joined: &mut Vec<u8>, start: usize, name: &str) -> Result<(), Error> {
    let headings = first_line(&joined[start..]);
    // Zeros show UTF-16, whose line breaks have two bytes.
    if headings != first_line(joined) || headings.contains(&0) {
        let message =
            format!("{} does not continue the archive's first file. Unpack it, and import each file.", quoted(name));
        return Err(Error::new(ErrorKind::UnsupportedFile, message));
    }
    let end = start + headings.len();
    joined.drain(start..end);
    Ok(())
}

fn first_line(bytes: &[u8]) -> &[u8] {
    bytes.split(|byte| b"\r\n".contains(byte)).next().unwrap_or_default()
}
