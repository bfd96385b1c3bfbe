//! Installation of Python packages, for the tests' fakes of external services.

use std::path::{Path, PathBuf};

use tokio::process::Command;

use crate::{Error, Progress, Result, process::find_program};

use super::{Unfinished, apt, run, tools_folder};

/// Installs a PyPI package with its dependencies if it is missing, and returns its folder for `PYTHONPATH`.
/// `requirement` pins a version, e.g. `localstripe==1.15.10`.
///
/// # Errors
/// [`Error::NotInstalled`] with pip's message.
pub async fn package(what: &'static str, requirement: &str, progress: &Progress) -> Result<PathBuf> {
    let folder = tools_folder().join(requirement.replace("==", "-"));
    let Some(unfinished) = Unfinished::begin(&folder).await? else { return Ok(folder) };
    progress.step(format!("installing {what} from PyPI ({requirement})"));
    let python = python(progress).await?;
    let mut install = Command::new(python);
    install
        .args(["-m", "pip", "install", "--quiet", "--disable-pip-version-check", "--no-cache-dir", "--target"])
        .arg(&unfinished.path)
        .arg(requirement)
        .env("PIP_ROOT_USER_ACTION", "ignore");
    run(what, "pip", &mut install).await?;
    unfinished.finish()?;
    Ok(folder)
}

/// Finds or installs a Python with pip, which Debian packages separately.
async fn python(progress: &Progress) -> Result<PathBuf> {
    if let Some(python) = find_program("python3")
        && has_pip(&python).await
    {
        return Ok(python);
    }
    apt::install("Python", &["python3", "python3-pip"], progress).await?;
    find_program("python3").ok_or_else(|| Error::NotInstalled {
        what: "Python",
        causes: vec!["python3 is not on PATH after installation".to_owned()],
        fix: "Add its folder to PATH".to_owned(),
    })
}

async fn has_pip(python: &Path) -> bool {
    let version = Command::new(python).args(["-m", "pip", "--version"]).output().await;
    version.is_ok_and(|output| output.status.success())
}
