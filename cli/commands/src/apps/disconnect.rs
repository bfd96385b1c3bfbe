//! `prost apps disconnect`: keeps a restored copy from calling the real shop's apps.

use apps::lifecycle::DELETE_ALL;

use crate::{
    backup::connect,
    data_folder::DataFolder,
    error::Result,
    operator::Confirmation,
    session::{self, Needs},
    terminal,
};

/// Runs the command.
pub async fn run(folder: DataFolder, confirmation: Confirmation) -> Result<()> {
    confirmation.require("Delete every app of this shop, even with unfinished payments?")?;
    let deleted = session::run(&folder, Needs::Databases, async |settings, _| {
        let deleted = connect(settings, payments::SERVICE).await?.execute(DELETE_ALL, &[]).await?;
        let in_cart = format!("{DELETE_ALL}; {}", cart::lifecycle::REVISE_RULES);
        connect(settings, cart::SERVICE).await?.batch_execute(&in_cart).await?;
        Ok(deleted)
    });
    terminal::print(&format!("Apps deleted: {}\n", deleted.await?))
}
