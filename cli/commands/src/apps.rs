//! `prost apps`: tools for apps.

mod check;

use crate::error::Result;

/// Subcommands of `apps`.
#[derive(Debug, Clone, clap::Subcommand)]
pub enum Action {
    /// Test an app against the protocol, with test payments; needs no shop
    Check(check::Options),
}

/// Runs the command.
pub async fn run(action: Action) -> Result<()> {
    match action {
        Action::Check(options) => check::run(options).await,
    }
}
