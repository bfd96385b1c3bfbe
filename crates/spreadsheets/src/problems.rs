//! Errors that make a file unreadable, and notices about a readable one.

use crate::FILE_BYTES;

/// Why a file cannot be read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Error {
    /// The cause.
    pub kind: ErrorKind,
    /// The line at fault, if there is one.
    pub line: Option<u32>,
    /// English text that names the cause and the fix, but not the line.
    pub message: String,
}

/// Kind of an [`Error`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ErrorKind {
    /// The file, or its unpacked contents, exceed the size limit.
    FileTooLarge,
    /// The file exceeds the row limit.
    TooManyRows,
    /// The file is neither text nor a readable xlsx workbook.
    UnsupportedFile,
    /// The chosen encoding is unknown, or does not fit the file.
    InvalidEncoding,
    /// A quoted cell is not closed properly.
    InvalidQuotes,
}

impl Error {
    pub(crate) fn new(kind: ErrorKind, message: impl Into<String>) -> Self {
        Error { kind, line: None, message: message.into() }
    }

    pub(crate) fn at(line: u32, kind: ErrorKind, message: impl Into<String>) -> Self {
        Error { kind, line: Some(line), message: message.into() }
    }

    /// `subject` starts the sentence, such as "The file is".
    pub(crate) fn too_large(subject: &str) -> Self {
        let megabytes = FILE_BYTES / (1024 * 1024);
        let message = format!("{subject} larger than the limit of {megabytes} MB. Split it into several files.");
        Error::new(ErrorKind::FileTooLarge, message)
    }

    /// The error for a file with more than [`ROWS`](crate::ROWS) rows below its headings.
    pub fn too_many_rows() -> Self {
        let message = "The file has more rows than the limit of 1,000,000. Split it into several files.";
        Error::new(ErrorKind::TooManyRows, message)
    }
}

/// Something to check in a file that was read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Notice {
    /// The subject.
    pub kind: NoticeKind,
    /// The first line concerned.
    pub line: u32,
    /// English text that names what to check, but not the line.
    pub message: String,
}

/// Kind of a [`Notice`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NoticeKind {
    /// The file is not Unicode, so its encoding was guessed.
    EncodingGuessed,
    /// A UTF-8 file has bytes of another encoding.
    EncodingMixed,
    /// Only one sheet of the workbook is read.
    SheetsIgnored,
    /// An archive has several files.
    SeveralFiles,
}

/// A value for a message: in quotes, on one line and at most 80 characters long.
pub fn quoted(value: &str) -> String {
    let mut chars = value.chars().map(|c| if c.is_control() { ' ' } else { c });
    let start: String = chars.by_ref().take(80).collect();
    format!("\"{start}{}\"", if chars.next().is_some() { "…" } else { "" })
}
