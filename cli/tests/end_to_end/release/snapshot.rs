//! Access to the release snapshots in `cli/tests/release`.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/release");

/// The recorded interfaces and data of one release.
pub struct Snapshot(PathBuf);

impl Snapshot {
    pub fn of(version: &str) -> Snapshot {
        Snapshot(Path::new(FOLDER).join(version))
    }

    pub fn all() -> Vec<Snapshot> {
        let entries = fs::read_dir(FOLDER).expect("list the snapshots");
        let paths = entries.map(|entry| entry.expect("list the snapshots").path());
        let snapshots: Vec<Snapshot> = paths.filter(|path| path.is_dir()).map(Snapshot).collect();
        assert!(!snapshots.is_empty(), "there are no snapshots");
        snapshots
    }

    pub fn version(&self) -> String {
        self.0.file_name().expect("a folder name").to_string_lossy().into_owned()
    }

    pub fn path(&self, file: &str) -> PathBuf {
        self.0.join(file)
    }

    pub fn text(&self, file: &str) -> String {
        let path = self.path(file);
        fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
    }

    pub fn json(&self, file: &str) -> Value {
        serde_json::from_str(&self.text(file)).unwrap_or_else(|error| panic!("{file}: {error}"))
    }

    /// Returns the names of the files in a subfolder, without their extensions.
    pub fn names_in(&self, folder: &str) -> Vec<String> {
        let entries = fs::read_dir(self.0.join(folder)).expect("list a folder");
        let paths = entries.map(|entry| entry.expect("list a folder").path());
        paths.map(|path| path.file_stem().expect("a file name").to_string_lossy().into_owned()).collect()
    }

    /// Fails with the list of breaking changes, unless it is empty. Stating a bound that the release enforced is no
    /// such change.
    #[track_caller]
    pub fn assert_compatible(&self, breaks: &[String]) {
        let unstated = fs::read_to_string(self.0.join("unstated-bounds.txt")).unwrap_or_default();
        let was_enforced = |change: &str| {
            change.split_once(" has a stricter ").is_some_and(|(path, bound)| {
                let line = format!("{} {bound}", path.rsplit([' ', '.']).next().unwrap_or_default());
                unstated.lines().any(|known| known == line)
            })
        };
        let breaks: Vec<&str> = breaks.iter().map(String::as_str).filter(|change| !was_enforced(change)).collect();
        let release = self.version();
        assert!(breaks.is_empty(), "breaking changes since release {release}:\n  {}", breaks.join("\n  "));
    }
}
