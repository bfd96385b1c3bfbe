//! The reasons why an import fails as a whole.

use catalogue_files::ReadError;
use products_client::imports::{ImportFailure, RecordKind};

use super::job::{self, Access};

/// The failure of an import whose file cannot be read.
pub fn unreadable(error: ReadError) -> ImportFailure {
    let ReadError { code, message, unknown_headings, headings, .. } = error;
    ImportFailure { code: code.as_str().to_owned(), message, headings, unknown_headings }
}

/// The failure of an import that the worker gave up.
pub fn aborted() -> ImportFailure {
    let message = "The import stopped because of an error on the server; see its log. Records that were already \
                   imported stay. Import the file again to continue.";
    failure("ABORTED", message.to_owned())
}

/// The failure of zones and tax rates of which one is refused.
pub fn refused_tariff(label: &str, reason: &str) -> ImportFailure {
    failure("ABORTED", format!("{label}: {reason} No zone or rate was saved."))
}

/// The failure of a preview whose caller may not import the file's kind.
pub fn forbidden(kind: RecordKind) -> ImportFailure {
    let needed = job::permission(kind, Access::Write)
        .map_or_else(|| "the admin role".to_owned(), |permission| format!("the permission {permission}"));
    failure("FORBIDDEN", format!("The file has {}. Importing them needs {needed}.", kind.as_str().replace('_', " ")))
}

/// The failure of an import whose records cannot be sent to the service that owns them.
pub fn unreachable(service: &str) -> ImportFailure {
    let message = format!(
        "The {service} service is unavailable. Check that all services run this release, and that products has {}_URL \
         and JWT_SECRET. Then import the file again to continue.",
        service.to_uppercase()
    );
    failure("SERVICE_UNAVAILABLE", message)
}

fn failure(code: &str, message: String) -> ImportFailure {
    ImportFailure { code: code.to_owned(), message, ..ImportFailure::default() }
}
