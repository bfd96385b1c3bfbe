//! `prost customers`: rebuilds the customer records.

use uuid::Uuid;

use crate::{
    backup::connect,
    data_folder::DataFolder,
    error::Result,
    session::{self, Needs},
    terminal,
};

/// Subcommands of `customers`.
#[derive(Debug, Clone, clap::Subcommand)]
pub enum Action {
    /// Compute every customer's name and totals again, in the background; staff entries stay
    Rebuild,
}

/// Runs the command.
pub async fn run(folder: DataFolder, Action::Rebuild: Action) -> Result<()> {
    let queued = session::run(&folder, Needs::Databases, async |settings, _| {
        let rows = connect(settings, users::SERVICE).await?.query(users::lifecycle::USER_IDS, &[]).await?;
        let ids: Vec<Uuid> = rows.iter().map(|row| row.get(0)).collect();
        Ok(connect(settings, orders::SERVICE).await?.execute(orders::lifecycle::REBUILD_CUSTOMERS, &[&ids]).await?)
    });
    terminal::print(&format!("Users queued: {}\n", queued.await?))
}
