//! `prost apps`: tools for apps.

mod check;
mod disconnect;

use crate::{data_folder::DataFolder, error::Result, operator::Confirmation};

/// Subcommands of `apps`.
#[derive(Debug, Clone, clap::Subcommand)]
pub enum Action {
    /// Test an app against the protocol, with test payments; needs no shop
    Check(check::Options),
    /// Delete every app in a restored copy, so that it cannot void or refund the real shop's payments
    Disconnect(Confirmation),
}

/// Runs the command.
pub async fn run(folder: DataFolder, action: Action) -> Result<()> {
    match action {
        Action::Check(options) => check::run(options).await,
        Action::Disconnect(confirmation) => Box::pin(disconnect::run(folder, confirmation)).await,
    }
}
