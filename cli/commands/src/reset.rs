//! `prost reset`: stops the shop and deletes its data folder.

use crate::{
    data_folder::DataFolder,
    down,
    error::{Error, Result},
    terminal,
};

/// Options of `reset`.
#[derive(Debug, Clone, clap::Args)]
pub struct Options {
    /// Delete without asking for confirmation
    #[arg(long)]
    yes: bool,
}

/// Runs the command.
pub async fn run(folder: DataFolder, options: Options) -> Result<()> {
    let place = folder.path().display().to_string();
    if !folder.exists() {
        if folder.path().exists() {
            return Err(Error::failed(
                format!("{place} is not a Prost data folder"),
                "Nothing was deleted. Pass the right folder with --data-dir",
            ));
        }
        return terminal::print(&format!("There is nothing to delete: {place} does not exist.\n"));
    }
    if !options.yes {
        match terminal::confirm(&format!("Stop the shop and delete {place} with all orders, users and products?"))? {
            Some(true) => {}
            Some(false) => return terminal::print("Nothing was deleted.\n"),
            None => {
                return Err(Error::Usage(format!(
                    "deleting {place} needs confirmation, but there is no terminal: add --yes"
                )));
            }
        }
    }
    let progress = terminal::progress();
    let starting = folder.start_lock(&progress).await?;
    down::stop_everything(&folder, &progress).await?;
    progress.step(format!("deleting {place}"));
    folder.redis().destroy(&progress).await?;
    folder.rabbit().destroy(&progress).await?;
    folder.postgres().destroy(&progress).await?;
    if let Err(error) = std::fs::remove_dir_all(folder.path()) {
        // Whoever may not write beside the folder cannot remove the folder itself: empty is as good.
        let is_empty = std::fs::read_dir(folder.path()).is_ok_and(|mut entries| entries.next().is_none());
        if !is_empty {
            return Err(Error::system(format!("deleting {place}"))(error));
        }
    }
    drop(starting);
    terminal::finish(&progress);
    terminal::print(&format!("Deleted {place}. Downloaded programs stay in {}.\n", servers::tools_folder().display()))
}
