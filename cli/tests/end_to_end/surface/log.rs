//! Captures the shop's log and checks it for errors and leaked data.

use std::fs::{self, File};
use std::path::PathBuf;

use uuid::Uuid;

use super::fixtures::{PASSWORD, address};

/// Prefixes of JWTs, bcrypt hashes, API keys and webhook secrets.
pub const SECRETS: [&str; 5] = ["eyJ0eXAi", "eyJhbGci", "$2b$10$", service::API_KEY_PREFIX, "whsec_"];

/// Errors that the tests cause on purpose: unreadable messages and stuck sagas.
const MADE_BY_TESTS: [&str; 2] = [
    "messaging::session: moving a message to the dead-letter queue",
    "orders::accounting::reconciliation: an order and its payment",
];

/// A log in a file of its own, deleted when it is dropped.
pub struct Log(PathBuf);

impl Log {
    /// Returns the log, and the file for the shop to write to.
    pub fn new() -> (Log, File) {
        let path = std::env::temp_dir().join(format!("prost-log-{}", Uuid::now_v7().simple()));
        let file = File::create(&path).expect("make a log");
        (Log(path), file)
    }

    pub fn read(&self) -> String {
        fs::read_to_string(&self.0).expect("read the log")
    }

    /// Returns the problems in a log that should reflect only client errors: error lines, panics, injected lines,
    /// secrets, and any of the `sent` texts.
    pub fn violations(&self, sent: &[&str]) -> Vec<String> {
        let log = self.read();
        assert!(log.contains("request rejected"), "the log lacks the expected lines");
        let address = address();
        let private = ["full_name", "line1", "city", "phone"].map(|line| address[line].as_str().expect("a line"));
        let forbidden: Vec<&str> =
            SECRETS.iter().chain(&private).chain(&[PASSWORD, "panicked"]).chain(sent).copied().collect();
        let is_bad = |line: &&str| {
            let is_made = MADE_BY_TESTS.iter().any(|made| line.contains(made));
            level(line).is_none_or(|level| level == "ERROR" && !is_made)
                || line.contains(char::is_control)
                || forbidden.iter().any(|text| line.contains(text))
        };
        log.lines()
            .filter(is_bad)
            .map(|line| format!("logged: {}", line.chars().take(600).collect::<String>()))
            .collect()
    }
}

impl Drop for Log {
    fn drop(&mut self) {
        if let Err(error) = fs::remove_file(&self.0) {
            eprintln!("cannot delete {}: {error}", self.0.display());
        }
    }
}

/// `2026-01-31T12:00:00.000000Z  INFO target: what happened` is of level INFO.
fn level(line: &str) -> Option<&str> {
    let mut words = line.split_whitespace();
    let time = words.next()?;
    let level = words.next()?;
    (time.ends_with('Z') && ["ERROR", "WARN", "INFO", "DEBUG", "TRACE"].contains(&level)).then_some(level)
}
