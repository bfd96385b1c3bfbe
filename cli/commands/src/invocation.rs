//! Differences between an installed binary and one that the `./prost` script runs: the command's name in messages, the
//! version, and the default data folder.

use std::{
    path::{Path, PathBuf},
    sync::LazyLock,
};

/// Set by the `./prost` script to the checkout's commit.
pub const CHECKOUT: &str = "PROST_CHECKOUT";

/// Whether the `./prost` script started this process.
pub fn is_checkout() -> bool {
    std::env::var_os(CHECKOUT).is_some()
}

/// Returns the command that the user types to run this program.
pub fn program() -> &'static str {
    if is_checkout() { "./prost" } else { "prost" }
}

/// Replaces `./prost` in a message's commands with `invocation`. A command that names its data folder stays as it is.
pub fn adapt(message: &str, invocation: &str) -> String {
    let words: Vec<&str> = message.split(' ').collect();
    let adapted = words.iter().enumerate().map(|(index, word)| match (*word, words.get(index + 1)) {
        ("./prost", Some(&"--data-dir")) => program(),
        ("./prost", _) => invocation,
        (word, _) => word,
    });
    adapted.collect::<Vec<_>>().join(" ")
}

/// Returns the version and the commit, e.g. `0.1.0 (47371e2a)`.
pub fn version() -> &'static str {
    static VERSION: LazyLock<String> = LazyLock::new(|| {
        let checkout = std::env::var(CHECKOUT).unwrap_or_default();
        let commit = [env!("BUILD_COMMIT"), checkout.as_str()].into_iter().find(|commit| !commit.is_empty());
        format!("{} ({})", env!("CARGO_PKG_VERSION"), commit.unwrap_or("development build"))
    });
    VERSION.as_str()
}

/// Returns the default data folder: `PROST_DATA_DIR`, else `default_data_dir`.
pub fn usual_data_dir() -> PathBuf {
    let from_environment = std::env::var_os("PROST_DATA_DIR").filter(|path| !path.is_empty()).map(PathBuf::from);
    from_environment.unwrap_or_else(default_data_dir)
}

/// Returns the data folder to use if none is named: `.prost` if the working directory has one, else the user's own.
fn default_data_dir() -> PathBuf {
    let absolute = |name: &str| std::env::var_os(name).map(PathBuf::from).filter(|path| path.is_absolute());
    data_dir(Path::new(".prost"), absolute("XDG_DATA_HOME"), absolute("HOME"))
}

fn data_dir(local: &Path, data_home: Option<PathBuf>, home: Option<PathBuf>) -> PathBuf {
    match data_home.or_else(|| home.map(|home| home.join(".local/share"))) {
        Some(data_home) if !local.exists() => data_home.join("prost"),
        _ => local.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn messages_name_the_installed_command_and_keep_paths() {
        let message = "cannot read ../prost or ./prost.csv\n  ./prost down, then ./prost up";
        assert_eq!(adapt(message, "prost"), "cannot read ../prost or ./prost.csv\n  prost down, then prost up");
        assert_eq!(adapt(message, "./prost"), message);
        let adapted = adapt("./prost down, or ./prost --data-dir B up", "prost --data-dir A");
        assert_eq!(adapted, format!("prost --data-dir A down, or {} --data-dir B up", program()));
    }

    #[test]
    fn an_existing_local_data_folder_wins_over_the_home_folder() {
        let (existing, missing) = (std::env::temp_dir(), Path::new("/nowhere/.prost"));
        let home = || Some(PathBuf::from("/home/ada"));
        assert_eq!(data_dir(&existing, None, home()), existing);
        assert_eq!(data_dir(missing, None, home()), Path::new("/home/ada/.local/share/prost"));
        assert_eq!(data_dir(missing, Some("/data".into()), home()), Path::new("/data/prost"));
        assert_eq!(data_dir(missing, None, None), missing);
    }
}
