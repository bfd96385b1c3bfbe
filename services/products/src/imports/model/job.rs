//! Rules of an import job: the commands that each status allows, and the sizes of its file and chunks.

use axum::http::StatusCode;
use catalogue_files::limits::FILE_BYTES;
use products_client::imports::{CHUNK_BYTES, ImportStatus};
use service::Error;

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
