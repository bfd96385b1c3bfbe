//! Lookup of the repository's tests by searching its source files.

use std::fs;
use std::path::{Path, PathBuf};

/// Returns the directory of a test binary's sources.
fn folder_of(binary: &str) -> Option<PathBuf> {
    let root = concat!(env!("CARGO_MANIFEST_DIR"), "/..");
    let folders = ["tests", "proof/tests"].map(|parent| PathBuf::from(format!("{root}/{parent}/{binary}")));
    folders.into_iter().find(|folder| folder.is_dir())
}

/// Reads all Rust files in a directory, recursively.
fn sources_of(folder: &Path) -> Vec<(PathBuf, String)> {
    let paths = fs::read_dir(folder).expect("a folder").map(|entry| entry.expect("an entry").path());
    let of_path = |path: PathBuf| match path.extension() {
        _ if path.is_dir() => sources_of(&path),
        Some(ending) if ending == "rs" => vec![(path.clone(), fs::read_to_string(path).expect("a source"))],
        _ => Vec::new(),
    };
    paths.flat_map(of_path).collect()
}

/// Whether a binary has a test with this path. Its module, if given, is a file, a directory, or one of the inline
/// modules that a list of tests is expanded into.
pub fn exists(binary: &str, path: &str) -> bool {
    let (module, test) = path.rsplit_once("::").map_or((None, path), |(module, test)| (Some(module), test));
    let sources = sources_of(&folder_of(binary).expect("it has tests"));
    let is_written = |(path, source): &(PathBuf, String)| {
        let file = path.with_extension("");
        let is_there =
            |module: &str| module.split("::").all(|name| file.components().any(|part| part.as_os_str() == name));
        source.contains(&format!("fn {test}(")) && module.is_none_or(is_there)
    };
    let is_listed = |(_, source): &(PathBuf, String)| {
        let is_made =
            |module: &str| source.contains(&format!("mod {} {{", module.rsplit("::").next().unwrap_or(module)));
        source.contains(&format!("::{test},")) && module.is_some_and(is_made)
    };
    sources.iter().any(|source| is_written(source) || is_listed(source))
}
