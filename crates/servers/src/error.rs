//! Error type of this crate. Each variant names what failed, why, and how to fix it.

use std::path::{Path, PathBuf};

/// Failure to install, start, reach or stop a private server.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// A file or folder could not be read or written.
    #[error("cannot {action} {}: {source}{}", .path.display(), hint(.source))]
    File {
        /// The attempted operation, as a verb.
        action: &'static str,
        /// The file or folder.
        path: PathBuf,
        /// The underlying I/O error.
        source: std::io::Error,
    },
    /// The file system does not support Unix permissions (e.g. a Windows drive), which PostgreSQL requires.
    #[error(
        "{0} cannot be made private: its file system has no Unix permissions (a Windows or network drive?). \
             Put the data elsewhere, e.g. ./prost --data-dir ~/prost-shop up"
    )]
    Permissions(PathBuf),
    /// The server's binaries are missing and could not be installed.
    #[error("{what} is not installed, and installing it failed:{}\n  {fix}", listed(.causes))]
    NotInstalled {
        /// Name of the server.
        what: &'static str,
        /// Why each installation method failed.
        causes: Vec<String>,
        /// Suggested fix.
        fix: String,
    },
    /// A server process or a setup step failed.
    #[error("{what} failed: {cause}. {fix}")]
    Failed {
        /// Name of the server or step.
        what: &'static str,
        /// The error output, if known.
        cause: String,
        /// Suggested fix.
        fix: String,
    },
    /// The server did not start or stop in time.
    #[error("{what} took longer than {seconds} s. {fix}")]
    TooSlow {
        /// The operation that timed out.
        what: String,
        /// The timeout, in seconds.
        seconds: u64,
        /// Suggested fix.
        fix: String,
    },
    /// A state file written by this crate is corrupt.
    #[error("{} is damaged: {cause}. Stop the server, delete the file and start again", .path.display())]
    Damaged {
        /// The corrupt file.
        path: PathBuf,
        /// What is wrong with it.
        cause: String,
    },
    /// The server is running, but a request to it failed.
    #[error("{what} returned an error: {cause}")]
    Refused {
        /// Description of the request.
        what: String,
        /// The server's error message.
        cause: String,
    },
}

fn listed(causes: &[String]) -> String {
    causes.iter().map(|cause| format!("\n  - {cause}")).collect()
}

fn hint(source: &std::io::Error) -> &'static str {
    match source.kind() {
        std::io::ErrorKind::PermissionDenied => {
            ". The folder belongs to another user: run as that user, or choose another data folder"
        }
        std::io::ErrorKind::StorageFull => ". Free some disk space",
        _ => "",
    }
}

impl Error {
    pub(crate) fn file(action: &'static str, path: &Path) -> impl FnOnce(std::io::Error) -> Error {
        let path = path.to_owned();
        move |source| Error::File { action, path, source }
    }
}
