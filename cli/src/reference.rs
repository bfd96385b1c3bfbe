//! Tests that generate the pages `docs/reference/cli.md` and `docs/reference/errors.md`, and check the committed ones.

mod commands;
mod errors;
mod source;

use std::path::{Path, PathBuf};

/// Resolves a path relative to the repository's root.
fn in_repository(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(path)
}

/// Escapes text for a cell of a Markdown table. Code spans keep their angle brackets.
fn cell(text: &str) -> String {
    let escape = |(index, part): (usize, &str)| if index % 2 == 0 { part.replace('<', "\\<") } else { part.to_owned() };
    text.split('`').enumerate().map(escape).collect::<Vec<_>>().join("`").replace('|', "\\|").replace('\n', " ")
}

/// Compares a committed page with the generated text. `./prost generate` sets `UPDATE_SCHEMA`, which writes it first.
fn check(page: &str, generated: &str) {
    let path = in_repository(page);
    if std::env::var_os("UPDATE_SCHEMA").is_some() {
        std::fs::write(&path, generated).unwrap();
    }
    let committed = std::fs::read_to_string(path).unwrap_or_default();
    assert!(committed == generated, "{page} is out of date; run ./prost generate");
}

#[test]
fn the_committed_command_reference_is_that_of_the_code() {
    check("docs/reference/cli.md", &commands::page());
}

#[test]
fn the_committed_error_reference_is_that_of_the_code() {
    check("docs/reference/errors.md", &errors::page());
}
