//! Error type of the commands. Every message names the cause and the fix.

use std::process::ExitCode;

/// A command's failure.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// Invalid usage: exit code 2.
    #[error("{0}")]
    Usage(String),
    /// The command failed: exit code 1.
    #[error("{cause}\n  {fix}")]
    Failed {
        /// What went wrong.
        cause: String,
        /// What the user can do.
        fix: String,
    },
    /// A managed server failed.
    #[error(transparent)]
    Servers(#[from] servers::Error),
    /// A service, its configuration or its database failed.
    #[error(transparent)]
    Shop(#[from] crate::wire::Error),
    /// An I/O error from the terminal, a file or a process.
    #[error("{what}: {source}{}", advice(source))]
    System {
        /// The operation that failed.
        what: String,
        /// The underlying error.
        source: std::io::Error,
    },
}

fn advice(error: &std::io::Error) -> &'static str {
    match error.kind() {
        std::io::ErrorKind::ReadOnlyFilesystem => {
            "\n  Choose a writable folder: /var/backups/prost with Compose, or /var/lib/prost/backups under systemd"
        }
        _ => "",
    }
}

impl Error {
    /// A failure with its cause and its fix.
    pub fn failed(cause: impl Into<String>, fix: impl Into<String>) -> Error {
        Error::Failed { cause: cause.into(), fix: fix.into() }
    }

    /// Returns a `map_err` function that adds `what` as context to an I/O error.
    pub fn system(what: impl Into<String>) -> impl FnOnce(std::io::Error) -> Error {
        let what = what.into();
        move |source| Error::System { what, source }
    }

    /// The process's exit code.
    pub fn exit_code(&self) -> ExitCode {
        match self {
            Error::Usage(_) => ExitCode::from(2),
            _ => ExitCode::FAILURE,
        }
    }
}

impl From<service::Error> for Error {
    fn from(error: service::Error) -> Error {
        Error::Shop(error.into())
    }
}

impl From<tokio_postgres::Error> for Error {
    fn from(error: tokio_postgres::Error) -> Error {
        Error::Shop(error.into())
    }
}

/// Result type of the commands.
pub type Result<T, E = Error> = std::result::Result<T, E>;

#[cfg(test)]
mod tests {
    use std::io::ErrorKind;

    use super::*;

    #[test]
    fn the_error_for_a_read_only_folder_names_a_writable_one() {
        let message = |kind: ErrorKind| Error::system("writing to .")(kind.into()).to_string();
        assert!(message(ErrorKind::ReadOnlyFilesystem).contains("/var/backups/prost"));
        assert!(!message(ErrorKind::NotFound).contains('\n'));
    }
}
