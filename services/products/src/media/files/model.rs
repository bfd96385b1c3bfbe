//! Rules for the parts of a file.

use domain::FileUploadId;
use products_client::files::{FileUpload, PART_BYTES};
use service::Error;

/// Maximum number of files of a variant.
const MAX_FILES: usize = 50;

/// The place of a received part in its upload.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Part {
    /// It follows the stored parts.
    Next,
    /// A part with its number is stored.
    Repeated,
}

impl Part {
    /// Errors: 422 if the part leaves a gap, or has the wrong size.
    pub fn of(upload: &FileUpload, number: u32, length: usize) -> Result<Part, Error> {
        let FileUpload { size_bytes, received_bytes, .. } = *upload;
        let start = number.saturating_mul(PART_BYTES);
        if start > received_bytes || start >= size_bytes {
            let message = format!("must continue the upload, which has {received_bytes} of {size_bytes} bytes");
            return Err(Error::invalid("number", "mismatch", message));
        }
        let expected = PART_BYTES.min(size_bytes - start);
        if length != expected as usize {
            let message = format!("part {number} of a file of {size_bytes} bytes has {expected} bytes, not {length}");
            return Err(Error::invalid("content", "mismatch", message));
        }
        Ok(if start == received_bytes { Part::Next } else { Part::Repeated })
    }
}

/// Names a part among the images. The colons keep every image route from serving it.
pub fn part_name(upload: FileUploadId, number: u32) -> String {
    format!("part:{upload}:{number}")
}

/// Errors: 422 if a variant cannot have this many files.
pub fn check_file_count(files: usize) -> Result<(), Error> {
    if files > MAX_FILES {
        return Err(Error::invalid("product_id", "too_many", format!("a variant has at most {MAX_FILES} files")));
    }
    Ok(())
}
