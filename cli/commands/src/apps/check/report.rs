//! The results of the checks, and the exit status that follows from them.

use crate::{
    error::{Error, Result},
    terminal::Paint,
};

/// A check's value, or the reason why it failed.
pub type Checked<T = ()> = Result<T, String>;

enum Entry {
    Heading(String),
    Passed(String),
    Failed { name: String, reason: String },
    NotChecked { name: String, reason: &'static str },
}

/// The results in the order of the checks.
#[derive(Default)]
pub struct Report(Vec<Entry>);

impl Report {
    /// Starts a capability's section.
    pub fn heading(&mut self, text: String) {
        self.0.push(Entry::Heading(text));
    }

    /// Adds a check's result, and returns its value if it passed.
    pub fn record<T>(&mut self, name: &str, result: Checked<T>) -> Option<T> {
        self.0.push(match &result {
            Ok(_) => Entry::Passed(name.to_owned()),
            Err(reason) => Entry::Failed { name: name.to_owned(), reason: reason.clone() },
        });
        result.ok()
    }

    /// Adds a check that could not run.
    pub fn not_checked(&mut self, name: &str, reason: &'static str) {
        self.0.push(Entry::NotChecked { name: name.to_owned(), reason });
    }

    /// Counts this check as failed if it could not run.
    pub fn require(&mut self, check: &str) {
        for entry in &mut self.0 {
            if let Entry::NotChecked { name, reason } = entry
                && name.as_str() == check
            {
                *entry = Entry::Failed { name: check.to_owned(), reason: (*reason).to_owned() };
            }
        }
    }

    /// Whether nothing has been reported yet.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Formats the results and their totals.
    pub fn render(&self, paint: Paint) -> String {
        let line = |entry: &Entry| match entry {
            Entry::Heading(text) => paint.bold(text),
            Entry::Passed(name) => format!("  {}  {name}", paint.green("ok")),
            Entry::Failed { name, reason } => format!("  {}  {name}\n      {reason}", paint.red("FAILED")),
            Entry::NotChecked { name, reason } => format!("  {}  {name}\n      {reason}", paint.yellow("NOT CHECKED")),
        };
        let lines: Vec<String> = self.0.iter().map(line).collect();
        let unchecked = self.0.iter().filter(|entry| matches!(entry, Entry::NotChecked { .. })).count();
        format!("{}\n\n{} passed, {} failed, {unchecked} not checked\n", lines.join("\n"), self.passed(), self.failed())
    }

    /// Fails if a check failed, or if none ran.
    pub fn verdict(&self) -> Result<()> {
        match (self.passed(), self.failed()) {
            (0, 0) => Err(Error::failed(
                "the app refused every request",
                "Check the URL, and that the app has the same secret",
            )),
            (_, 0) => Ok(()),
            _ => Err(Error::failed("the app does not follow the protocol", "See docs/developers/apps.md")),
        }
    }

    fn passed(&self) -> usize {
        self.0.iter().filter(|entry| matches!(entry, Entry::Passed(_))).count()
    }

    fn failed(&self) -> usize {
        self.0.iter().filter(|entry| matches!(entry, Entry::Failed { .. })).count()
    }
}
