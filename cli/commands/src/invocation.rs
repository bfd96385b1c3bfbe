//! Differences between an installed binary, a systemd service and a binary that the `./prost` script runs: the commands
//! in messages, the version, and the default data folder.

use std::{
    path::{Path, PathBuf},
    sync::LazyLock,
};

/// Set by the `./prost` script to the checkout's commit.
pub const CHECKOUT: &str = "PROST_CHECKOUT";

/// The path at which the manual installs the systemd unit.
const SYSTEMD_UNIT: &str = "/etc/systemd/system/prost.service";

/// Whether the `./prost` script started this process.
pub fn is_checkout() -> bool {
    std::env::var_os(CHECKOUT).is_some()
}

/// Returns the command that the user types to run this program.
pub fn program() -> &'static str {
    if is_checkout() { "./prost" } else { "prost" }
}

/// Whether the installed systemd unit runs the shop in `folder`. This also holds before the unit's first start.
pub fn is_systemd_service(folder: &Path) -> bool {
    std::fs::read_to_string(SYSTEMD_UNIT).is_ok_and(|unit| data_dir_of_unit(&unit) == Some(folder))
}

fn data_dir_of_unit(unit: &str) -> Option<&Path> {
    unit.lines().find_map(|line| line.strip_prefix("Environment=PROST_DATA_DIR=")).map(Path::new)
}

/// Like [`adapt`], for the systemd service's shop. `invocation` is the program with its data folder.
pub fn under_systemd(message: &str, invocation: &str) -> String {
    let message = message
        .replace("./prost up --port", "add to the unit's ExecStart: --port")
        .replace("./prost up --detach", "./prost up")
        .replace("./prost up", "sudo systemctl start prost")
        .replace("./prost down", "sudo systemctl stop prost");
    let run = "sudo systemd-run --pty --uid=prost --property=EnvironmentFile=/etc/prost/prost.env";
    adapt(&message, &format!("{run} {invocation}"))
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
    fn the_commands_for_the_shipped_unit_are_those_of_the_manual() {
        let folder = data_dir_of_unit(include_str!("../../../deploy/systemd/prost.service")).unwrap();
        let adapted = |message| under_systemd(message, &format!("prost --data-dir {}", folder.display()));
        let restart = adapted("Run ./prost down and ./prost up --detach");
        assert_eq!(restart, "Run sudo systemctl stop prost and sudo systemctl start prost");
        let manual = include_str!("../../../docs/operators/deploy.md");
        assert!(["./prost up", "./prost down", "./prost status"].into_iter().all(|it| manual.contains(&adapted(it))));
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
