//! WordPress's `wp_users`. No message quotes a cell, because in a damaged row any cell can be the hash.

use spreadsheets::Record;
use users_client::Secret;
use users_client::imports::ImportedPassword;

use crate::columns::Column;
use crate::issue::Rejection;
use crate::sheet::Row;
use crate::values::{is_any, parse_flag};
use crate::{ErrorCode, IssueCode, ReadError};

/// Refuses a table or SQL dump without headings, before the error about unknown headings can list a hash.
pub(crate) fn check_headings(headings: Record<'_>) -> Result<(), ReadError> {
    let has = |test: fn(&str) -> bool| headings.cells().any(|cell| test(cell.text));
    if has(has_hash) || (has(has_md5) && has(|text| text.contains('@'))) {
        let message =
            "The file has passwords, but no headings. Export it as CSV with the column names in the first row.";
        return Err(ReadError::at(headings.line(), ErrorCode::UnsupportedFile, message));
    }
    Ok(())
}

fn has_hash(text: &str) -> bool {
    ["$P$", "$H$", "$2y$", "$2a$", "$2b$", "$argon2"].iter().any(|prefix| text.contains(prefix))
}

fn has_md5(text: &str) -> bool {
    text.split(|c: char| !c.is_ascii_hexdigit()).any(|digits| digits.len() == 32)
}

pub(super) fn email(row: Row<'_>) -> Option<&str> {
    row.get(Column::Email).filter(|text| text.contains('@') && !has_hash(text))
}

pub(super) fn read(row: Row<'_>) -> Result<ImportedPassword, Rejection> {
    let filled = |column| row.get(column).filter(|text| !is_any(text, &["null", "\\n"]));
    let (Some(_), Some(hash)) = (filled(Column::Email), filled(Column::PasswordHash)) else {
        return Err(Rejection::skipped(IssueCode::MissingValue, "The user has no email address or no password."));
    };
    if [Column::Spam, Column::Deleted].into_iter().any(|column| row.get(column).and_then(parse_flag) == Some(true)) {
        return Err(Rejection::skipped(IssueCode::UnsupportedType, "The user is marked as spam or deleted."));
    }
    let email =
        email(row).ok_or_else(|| Rejection::refused(IssueCode::InvalidValue, "The email address is invalid."))?;
    Ok(ImportedPassword { email: email.to_owned(), hash: Secret::new(hash) })
}
