//! Rules of an import job: the commands that each status allows, the permissions of each kind, and the sizes of its file and chunks.

use axum::http::StatusCode;
use catalogue_values::limits::FILE_BYTES;
use products_client::imports::{CHUNK_BYTES, Import, ImportStatus, RecordKind};
use service::{Caller, Error, Permission};

/// A request that concerns an existing import.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Command {
    Upload,
    Preview,
    Start,
    Cancel,
}

/// Errors: 409 `import_status_conflict` if the status does not allow the command.
pub fn check(status: ImportStatus, command: Command) -> Result<(), Error> {
    use Command::{Cancel, Preview, Start, Upload};
    use ImportStatus::{Cancelled, Completed, Downloading, Failed, Importing, Previewing, Ready, Uploading};
    let reason = match (status, command) {
        (Uploading, Upload)
        | (Uploading | Previewing | Ready | Failed, Preview)
        | (Ready, Start)
        | (Uploading | Previewing | Ready | Importing | Downloading | Failed | Cancelled, Cancel) => return Ok(()),
        (Previewing | Ready | Failed, Upload) => "the file has already been uploaded",
        (Uploading | Previewing | Failed, Start) => "the import needs a finished preview first",
        (Importing | Downloading, Upload | Preview | Start) => "the import has already started",
        (Completed, Upload | Preview | Start | Cancel) => "the import has already finished",
        (Cancelled, Upload | Preview | Start) => "the import was cancelled; upload the file again",
    };
    Err(Error::conflict("import_status_conflict", reason))
}

/// The use of an import's records.
#[derive(Debug, Clone, Copy)]
pub enum Access {
    Read,
    Write,
}

/// The permission for a kind of records; `None` if only admins have access.
pub fn permission(kind: RecordKind, access: Access) -> Option<Permission> {
    let (read, write) = match kind {
        RecordKind::Products | RecordKind::Inventory | RecordKind::Redirects | RecordKind::Reviews => {
            (Permission::CatalogueRead, Permission::CatalogueWrite)
        }
        RecordKind::Customers => (Permission::CustomersRead, Permission::CustomersWrite),
        RecordKind::Orders => (Permission::OrdersRead, Permission::OrdersWrite),
        RecordKind::Discounts => (Permission::DiscountsRead, Permission::DiscountsWrite),
        RecordKind::Settings | RecordKind::Content | RecordKind::Translations => {
            (Permission::SettingsRead, Permission::SettingsWrite)
        }
        RecordKind::Passwords | RecordKind::GiftCards => return None,
    };
    Some(match access {
        Access::Read => read,
        Access::Write => write,
    })
}

/// Errors: 403 unless the caller has this access to a kind of records.
pub fn authorise(caller: &Caller, kind: RecordKind, access: Access) -> Result<(), Error> {
    permission(kind, access).map_or_else(|| caller.admin(), |permission| caller.require(permission)).map(drop)
}

/// The kinds to which the caller has this access.
pub fn allowed_kinds(caller: &Caller, access: Access) -> Vec<RecordKind> {
    RecordKind::ALL.into_iter().filter(|kind| authorise(caller, *kind, access).is_ok()).collect()
}

/// Removes the sums of orders from an import, unless the caller may read its records.
pub fn shown_to(caller: &Caller, mut import: Import) -> Import {
    if let Some(summary) = &mut import.summary
        && authorise(caller, summary.records(), Access::Read).is_err()
    {
        summary.totals.clear();
    }
    import
}

/// Whether the start of a file shows WordPress's password hashes.
pub fn has_hashes(file: &[u8]) -> bool {
    let start = String::from_utf8_lossy(&file[..file.len().min(16 * 1024)]);
    ["user_pass", "$P$B", "$2y$"].iter().any(|mark| start.contains(mark))
}

/// The size as it is stored. Errors: 413 `file_too_large`.
pub fn checked_size(size_bytes: u64) -> Result<i32, Error> {
    i32::try_from(size_bytes).ok().filter(|_| size_bytes <= FILE_BYTES as u64).ok_or_else(|| {
        let message =
            format!("the file is larger than the limit of {} MB; split it into several files", FILE_BYTES >> 20);
        Error::new(StatusCode::PAYLOAD_TOO_LARGE, "file_too_large", message)
    })
}

/// The number of chunks of a file.
pub fn chunk_count(size_bytes: u32) -> usize {
    (size_bytes as usize).div_ceil(CHUNK_BYTES)
}

/// Errors: 422 if the file has no chunk of this number and length.
pub fn check_chunk(size_bytes: u32, number: u32, length: usize) -> Result<(), Error> {
    let count = chunk_count(size_bytes);
    if number as usize >= count {
        return Err(Error::invalid("number", "out_of_range", format!("the file has {count} chunks, numbered from 0")));
    }
    let expected = CHUNK_BYTES.min(size_bytes as usize - number as usize * CHUNK_BYTES);
    if length != expected {
        return Err(Error::invalid("", "wrong_size", format!("chunk {number} must have {expected} bytes")));
    }
    Ok(())
}

/// 404.
pub fn no_import() -> Error {
    Error::not_found("import_not_found", "there is no such import")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_last_chunk_is_short() {
        let size = u32::try_from(CHUNK_BYTES + 5).unwrap();
        assert!(check_chunk(size, 0, CHUNK_BYTES).is_ok() && check_chunk(size, 1, 5).is_ok());
        for (number, length) in [(0, 5), (1, 6), (2, 0), (u32::MAX, 5)] {
            assert!(check_chunk(size, number, length).is_err(), "{number} {length}");
        }
    }
}
