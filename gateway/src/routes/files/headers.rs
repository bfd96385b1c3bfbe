//! The headers of a resumable download: RFC 9110 section 14, and RFC 6266.
//!
//! `tower_http::services::ServeFile` handles ranges only for files on a disk.

use std::ops::Range;

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

/// Characters that are escaped in `filename*`.
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'.').remove(b'-').remove(b'_');

/// Returns the bytes that a `Range` header selects, which are empty if the file has none of them. `None` selects the
/// whole file, as the RFC allows for several ranges and for an invalid header.
pub fn range(header: &str, size: u32) -> Option<Range<u32>> {
    let position = |text: &str| Some(u32::try_from(text.parse::<u64>().ok()?).unwrap_or(size).min(size));
    match header.strip_prefix("bytes=")?.trim().split_once('-')? {
        ("", suffix) => Some(size - position(suffix)?..size),
        (first, "") => Some(position(first)?..size),
        (first, last) => Some(position(first)?..size.min(position(last)? + 1)),
    }
}

/// Returns the `Content-Disposition` that saves a file under this name.
pub fn attachment(name: &str) -> String {
    let ascii = name.replace(|c: char| !c.is_ascii_alphanumeric() && !" .-()".contains(c), "_");
    format!("attachment; filename=\"{ascii}\"; filename*=UTF-8''{}", utf8_percent_encode(name, ESCAPED))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_range_stays_within_the_file() {
        for (header, bytes) in [("0-0", 0..1), ("4-", 4..10), ("4-99999999999", 4..10), ("-3", 7..10), ("-30", 0..10)] {
            assert_eq!(range(&format!("bytes={header}"), 10), Some(bytes), "{header}");
        }
        for header in ["bytes=10-", "bytes=11-12", "bytes=-0", "bytes=5-2"] {
            assert!(range(header, 10).unwrap().is_empty(), "{header}");
        }
        for header in ["bytes=0-1,4-5", "lines=1-2", "bytes=-", "bytes=a-"] {
            assert_eq!(range(header, 10), None, "{header}");
        }
    }

    #[test]
    fn a_name_cannot_leave_its_parameter() {
        assert_eq!(attachment("Ü\";.pdf"), "attachment; filename=\"___.pdf\"; filename*=UTF-8''%C3%9C%22%3B.pdf");
    }
}
