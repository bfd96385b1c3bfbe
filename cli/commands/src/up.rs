//! `prost up`: runs all services in one process, with servers that it manages in the data folder.

mod detach;
mod foreground;
mod options;
mod ports;
mod ready;
mod summary;

use crate::{
    data_folder::DataFolder,
    error::{Error, Result},
    terminal,
};
use gateway::WebFiles;

pub use options::Options;
pub use ports::{SERVICE_PORTS, holder};
pub use ready::{Readiness, readiness};
pub use summary::setup_invitation;

/// Runs the command.
pub async fn run(folder: DataFolder, options: Options, web: WebFiles) -> Result<()> {
    if options.detached_child {
        // A new session keeps the shop alive when the terminal closes. EPERM means that this process is already a
        // leader.
        if let Err(errno) = nix::unistd::setsid()
            && errno != nix::errno::Errno::EPERM
        {
            return Err(Error::system("leaving the terminal's session")(errno.into()));
        }
    }
    folder.create()?;
    let progress = terminal::progress();
    let outcome = if options.detach {
        detach::run(folder, &options, &progress).await
    } else {
        // Boxed because the future contains the whole shop.
        Box::pin(foreground::run(folder, &options, web, &progress)).await
    };
    terminal::finish(&progress);
    outcome
}
