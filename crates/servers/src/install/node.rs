//! Installation of npm packages, for the tests' checks against the official types of external services.

use std::path::PathBuf;

use crate::{Progress, Result, process::find_program};

use super::{Unfinished, portable::npm_command, run, tools_folder};

/// Installs npm packages if they are missing, and returns the folder that contains their `node_modules`. Each of
/// `packages` pins a version, e.g. `stripe@20.1.0`.
///
/// # Errors
/// [`crate::Error::NotInstalled`] with npm's message.
pub async fn packages(what: &'static str, packages: &[&str], progress: &Progress) -> Result<PathBuf> {
    let folder = tools_folder().join(packages.join("+").replace(['@', '/', '.'], "-"));
    let Some(unfinished) = Unfinished::begin(&folder).await? else { return Ok(folder) };
    progress.step(format!("installing {what} from npm ({})", packages.join(", ")));
    let mut install = npm_command()?;
    install
        .args(["install", "--ignore-scripts", "--no-audit", "--no-fund", "--prefix"])
        .arg(&unfinished.path)
        .args(packages)
        .current_dir(&unfinished.path);
    run(what, "npm", &mut install).await?;
    unfinished.finish()?;
    Ok(folder)
}

/// Returns the system's Node.js, or else the one that `./prost` fetches for the web build.
pub fn program() -> PathBuf {
    find_program("node").unwrap_or_else(|| tools_folder().join("node/bin/node"))
}
