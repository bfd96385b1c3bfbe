//! `prost completions`: shell completion scripts.

use clap::{Args, Command};
use clap_complete::Shell;

use crate::{error::Result, terminal};

/// Options of `completions`.
#[derive(Debug, Args)]
pub struct Options {
    /// Shell to print the script for
    shell: Shell,
}

/// Prints the script that completes `command`.
pub fn run(mut command: Command, options: &Options) -> Result<()> {
    let mut script = Vec::new();
    clap_complete::generate(options.shell, &mut command, "prost", &mut script);
    terminal::print(&String::from_utf8_lossy(&script))
}
