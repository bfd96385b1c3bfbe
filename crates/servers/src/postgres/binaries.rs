//! Discovery and installation of PostgreSQL binaries.

use std::{
    path::{Path, PathBuf},
    process::Command,
};

use crate::{
    Error, Progress, Result,
    folder::enterable_by,
    install::{self, apt, brew, portable},
    process::RunAs,
};

/// The oldest major version that is supported.
const OLDEST: u32 = 15;

/// A PostgreSQL installation: a folder with `initdb` and `postgres`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PostgresBinaries {
    /// The folder of the binaries.
    pub folder: PathBuf,
    /// Major version.
    pub version: u32,
}

impl PostgresBinaries {
    /// Returns all supported installations on this machine, newest first.
    pub fn all() -> Vec<PostgresBinaries> {
        let mut found: Vec<PostgresBinaries> = candidate_folders()
            .into_iter()
            .filter_map(|folder| PostgresBinaries::at(&folder))
            .filter(|binaries| binaries.version >= OLDEST)
            .collect();
        found.sort_by_key(|binaries| std::cmp::Reverse(binaries.version));
        found
    }

    fn at(folder: &Path) -> Option<PostgresBinaries> {
        // Resolve a symlink on PATH: only the real location has the other binaries and the share folder.
        let postgres = folder.join("postgres").canonicalize().ok()?;
        let folder = postgres.parent()?.to_owned();
        if !folder.join("initdb").exists() {
            return None;
        }
        let output = Command::new(&postgres).arg("--version").output().ok()?;
        let version = major_version(&String::from_utf8_lossy(&output.stdout))?;
        Some(PostgresBinaries { folder, version })
    }

    /// Finds or installs binaries of major version `wanted` (any version if `None`) that `user` can run.
    pub(crate) async fn find_or_install(
        wanted: Option<u32>,
        user: Option<RunAs>,
        progress: &Progress,
    ) -> Result<PostgresBinaries> {
        if let Some(found) = usable(wanted, user) {
            return Ok(found);
        }
        if let Some(version) = wanted {
            let here = usable(None, user).map_or("none".to_owned(), |newest| newest.version.to_string());
            progress.step(format!("the data needs PostgreSQL {version} (installed: {here}): downloading {version}"));
        }
        let unfit = |place: &str| format!("{place}: the package does not run here");
        let mut causes = Vec::new();
        if apt::is_available() || brew::is_available() {
            let debian = wanted.map_or("postgresql".to_owned(), |v| format!("postgresql-{v}"));
            let homebrew = wanted.map_or("postgresql".to_owned(), |v| format!("postgresql@{v}"));
            match install::package("PostgreSQL", &debian, &homebrew, progress).await {
                Ok(()) => causes.push("the system's package is too old".to_owned()),
                Err(error) => causes.extend(install::causes(error)),
            }
            if let Some(found) = usable(wanted, user) {
                return Ok(found);
            }
        }
        match portable::conda(wanted, progress).await {
            Ok(()) => causes.push(unfit("conda-forge")),
            Err(error) => causes.extend(install::causes(error)),
        }
        if let Some(found) = usable(wanted, user) {
            return Ok(found);
        }
        match portable::wheel(wanted, progress).await {
            Ok(()) => causes.push(unfit("PyPI")),
            Err(error) => causes.extend(install::causes(error)),
        }
        if let Some(found) = usable(wanted, user) {
            return Ok(found);
        }
        match portable::npm(wanted, progress).await {
            Ok(()) => causes.push(unfit("npm")),
            Err(error) => causes.extend(install::causes(error)),
        }
        usable(wanted, user).ok_or_else(|| not_installed(wanted, causes))
    }

    /// Returns the path of a binary in this installation.
    pub fn program(&self, name: &str) -> PathBuf {
        self.folder.join(name)
    }
}

fn usable(wanted: Option<u32>, user: Option<RunAs>) -> Option<PostgresBinaries> {
    PostgresBinaries::all()
        .into_iter()
        .filter(|binaries| wanted.is_none_or(|version| version == binaries.version))
        .find(|binaries| user.is_none_or(|u| enterable_by(&binaries.folder, u).unwrap_or(false)))
}

fn not_installed(wanted: Option<u32>, causes: Vec<String>) -> Error {
    let Some(version) = wanted else {
        let fix = format!("Check the network connection, or install PostgreSQL {OLDEST} or later and start again");
        return Error::NotInstalled { what: "PostgreSQL", causes, fix };
    };
    let fix = format!(
        "Only PostgreSQL {version} can read the data, which is unchanged. Check the network connection, or install \
         PostgreSQL {version} and start again. On Debian and Ubuntu:\n    \
         sudo apt-get install postgresql-common ca-certificates\n    \
         sudo /usr/share/postgresql-common/pgdg/apt.postgresql.org.sh -y\n    \
         sudo apt-get install postgresql-{version}"
    );
    Error::NotInstalled { what: "The PostgreSQL version that created the data", causes, fix }
}

fn candidate_folders() -> Vec<PathBuf> {
    let mut folders = Vec::new();
    for (parent, inner) in [
        ("/usr/lib/postgresql", "bin"),
        ("/opt/homebrew/opt", "bin"),
        ("/usr/local/opt", "bin"),
        ("/Applications/Postgres.app/Contents/Versions", "bin"),
    ] {
        let Ok(entries) = std::fs::read_dir(parent) else {
            continue;
        };
        folders.extend(entries.flatten().map(|entry| entry.path().join(inner)));
    }
    if let Some(path) = std::env::var_os("PATH") {
        folders.extend(std::env::split_paths(&path));
    }
    folders.extend(portable::known_folders());
    folders.into_iter().filter(|folder| folder.join("postgres").exists()).collect()
}

/// Parses the major version from the output of `postgres --version`.
fn major_version(output: &str) -> Option<u32> {
    let number = output.split_whitespace().find(|word| word.starts_with(|first: char| first.is_ascii_digit()))?;
    let digits: String = number.chars().take_while(char::is_ascii_digit).collect();
    digits.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_major_version_is_parsed_from_surrounding_text() {
        assert_eq!(major_version("postgres (PostgreSQL) 15.18 (Debian 15.18-0)"), Some(15));
        assert_eq!(major_version("postgres (PostgreSQL) 18beta1"), Some(18));
        assert_eq!(major_version("no such thing"), None);
    }
}
