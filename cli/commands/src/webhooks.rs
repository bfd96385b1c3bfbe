//! `prost webhooks`: disables the webhooks of a restored copy.

use crate::{
    backup::connect,
    data_folder::DataFolder,
    error::Result,
    operator::Confirmation,
    session::{self, Needs},
    terminal, wire,
};

/// Subcommands of `webhooks`.
#[derive(Debug, Clone, clap::Subcommand)]
pub enum Action {
    /// Disable every webhook of the shop; the console can enable each again
    Disable(Confirmation),
}

/// Runs the command.
pub async fn run(folder: DataFolder, Action::Disable(confirmation): Action) -> Result<()> {
    confirmation.require("Disable every webhook of this shop?")?;
    let disabled = session::run(&folder, Needs::Databases, async |settings, _| {
        let client = connect(settings, analytics::SERVICE).await?;
        Ok(client.execute(webhooks::lifecycle::DISABLE_ALL, &[&wire::shop_name(settings)?]).await?)
    });
    terminal::print(&format!("Webhooks disabled: {}\n", disabled.await?))
}
