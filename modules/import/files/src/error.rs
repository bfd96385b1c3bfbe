//! Errors that make a whole file unreadable.

use serde::{Deserialize, Serialize};
use spreadsheets::ErrorKind;

/// Why nothing in a file can be imported.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error, Serialize, Deserialize)]
#[error("{message}")]
pub struct ReadError {
    /// Machine code.
    pub code: ErrorCode,
    /// English text that names the cause, the line and the fix.
    pub message: String,
    /// The line at fault, if there is one.
    pub line: Option<u32>,
    /// For [`ErrorCode::UnknownFormat`]: the headings that need a mapping.
    pub unknown_headings: Vec<String>,
    /// For errors about headings: all of the file's headings.
    pub headings: Vec<String>,
}

impl ReadError {
    /// Creates an error without a line.
    pub fn new(code: ErrorCode, message: impl Into<String>) -> Self {
        ReadError { code, message: message.into(), line: None, unknown_headings: Vec::new(), headings: Vec::new() }
    }

    pub(crate) fn at(line: u32, code: ErrorCode, message: impl AsRef<str>) -> Self {
        ReadError { line: Some(line), ..ReadError::new(code, format!("Line {line}: {}", message.as_ref())) }
    }

    pub(crate) fn empty() -> Self {
        let message = "The file has no rows to import. It needs a row of headings and at least one row below it.";
        ReadError::new(ErrorCode::EmptyFile, message)
    }
}

impl From<spreadsheets::Error> for ReadError {
    fn from(error: spreadsheets::Error) -> Self {
        let code = match error.kind {
            ErrorKind::FileTooLarge => ErrorCode::FileTooLarge,
            ErrorKind::TooManyRows => ErrorCode::TooManyRows,
            ErrorKind::UnsupportedFile => ErrorCode::UnsupportedFile,
            ErrorKind::InvalidEncoding => ErrorCode::InvalidEncoding,
            ErrorKind::InvalidQuotes => ErrorCode::InvalidQuotes,
        };
        match error.line {
            Some(line) => ReadError::at(line, code, error.message),
            None => ReadError::new(code, error.message),
        }
    }
}

/// Kind of a [`ReadError`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, domain::Named)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum ErrorCode {
    /// The file, or its unpacked contents, exceed the size limit.
    FileTooLarge,
    /// The file exceeds the row limit.
    TooManyRows,
    /// The file has no rows below its headings.
    EmptyFile,
    /// The file is neither text nor a readable xlsx workbook.
    UnsupportedFile,
    /// The encoding in the options is unknown, or does not fit the file.
    InvalidEncoding,
    /// A quoted cell is not closed properly.
    InvalidQuotes,
    /// The headings belong to no known format.
    UnknownFormat,
    /// Two columns have the same meaning.
    DuplicateColumn,
    /// The heading map names a heading that is not in the file, or not a standard heading.
    InvalidMapping,
    /// The file has prices, but none in the requested currency.
    CurrencyNotInFile,
}
