//! Configuration from environment variables. Every error names the variable, its value (unless it is a secret) and the
//! expected format.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;
use std::str::FromStr;
use std::sync::{Arc, Mutex, PoisonError};

/// Source of settings: the process environment, or a map (in tests, and for the settings that `up` generates).
///
/// It records which variables were read, so that a variable that is set but never read can be reported as misspelt.
#[derive(Clone)]
pub struct Env {
    source: Source,
    asked: Arc<Mutex<BTreeSet<String>>>,
}

#[derive(Clone)]
enum Source {
    Process,
    Map(Arc<BTreeMap<String, String>>),
}

/// A missing or invalid setting.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ConfigError {
    /// A required variable is not set.
    #[error("{variable} is not set; expected {expected}")]
    Missing {
        /// Name of the variable.
        variable: String,
        /// Description of a valid value.
        expected: String,
    },
    /// A variable has an invalid value.
    #[error("{variable}={value:?} is not valid; expected {expected}")]
    Invalid {
        /// Name of the variable.
        variable: String,
        /// The invalid value.
        value: String,
        /// Description of a valid value.
        expected: String,
    },
    /// A secret has an invalid value, which is not shown.
    #[error("{variable} is not valid (value not shown); expected {expected}")]
    InvalidSecret {
        /// Name of the variable.
        variable: String,
        /// Description of a valid value.
        expected: String,
    },
}

impl ConfigError {
    /// Creates the error for a variable with an invalid value. Hides a value that may contain a secret.
    pub fn invalid(variable: impl Into<String>, value: impl Into<String>, expected: impl Display) -> Self {
        let value: String = value.into();
        if may_contain_secret(&value) {
            return Self::secret(variable, expected);
        }
        Self::Invalid { variable: variable.into(), value, expected: expected.to_string() }
    }

    /// Creates the error for an invalid secret, without its value.
    pub fn secret(variable: impl Into<String>, expected: impl Display) -> Self {
        Self::InvalidSecret { variable: variable.into(), expected: expected.to_string() }
    }
}

/// Whether a value looks like a URL with a login or a query, a connection string or a Stripe key.
fn may_contain_secret(value: &str) -> bool {
    let has_login = value.rsplit_once('@').is_some_and(|(before, _)| before.contains(':'));
    let is_key = ["sk_", "rk_", "whsec_"].iter().any(|prefix| value.starts_with(prefix));
    has_login || is_key || value.contains("password=") || value.contains('?') && value.contains('=')
}

impl Env {
    /// Reads from the environment of this process.
    pub fn process() -> Self {
        Self { source: Source::Process, asked: Arc::default() }
    }

    /// Reads from the given variables only.
    pub fn map<K: Into<String>, V: Into<String>>(variables: impl IntoIterator<Item = (K, V)>) -> Self {
        let map = variables.into_iter().map(|(k, v)| (k.into(), v.into())).collect();
        Self { source: Source::Map(Arc::new(map)), asked: Arc::default() }
    }

    /// Returns the names of all variables read so far, whether set or not.
    pub fn asked(&self) -> BTreeSet<String> {
        self.asked.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Returns the names of all variables that are set.
    pub fn names(&self) -> Vec<String> {
        match &self.source {
            Source::Process => std::env::vars_os().map(|(name, _)| name.to_string_lossy().into_owned()).collect(),
            Source::Map(map) => map.keys().cloned().collect(),
        }
    }

    /// Reads a variable, trimmed. An empty value counts as unset.
    pub fn get(&self, variable: &str) -> Option<String> {
        self.asked.lock().unwrap_or_else(PoisonError::into_inner).insert(variable.to_owned());
        let value = match &self.source {
            Source::Process => std::env::var(variable).ok(),
            Source::Map(map) => map.get(variable).cloned(),
        };
        value.map(|value| value.trim().to_owned()).filter(|value| !value.is_empty())
    }

    /// Reads a required variable. The error never contains its value.
    pub fn required(&self, variable: &str, expected: &str) -> Result<String, ConfigError> {
        self.get(variable)
            .ok_or_else(|| ConfigError::Missing { variable: variable.to_owned(), expected: expected.to_owned() })
    }

    /// Parses a variable; `None` if unset. Not for secrets: the error shows the value.
    pub fn parse<T: FromStr>(&self, variable: &str, expected: &str) -> Result<Option<T>, ConfigError> {
        let Some(value) = self.get(variable) else { return Ok(None) };
        value.parse().map(Some).map_err(|_| ConfigError::invalid(variable, value, expected))
    }

    /// Parses a variable, or returns `default` if it is unset.
    pub fn parse_or<T: FromStr>(&self, variable: &str, default: T, expected: &str) -> Result<T, ConfigError> {
        Ok(self.parse(variable, expected)?.unwrap_or(default))
    }

    /// Reads a variable that must be one of `choices`; `None` if unset.
    pub fn choice<T: Copy>(&self, variable: &str, choices: &[(&str, T)]) -> Result<Option<T>, ConfigError> {
        let Some(value) = self.get(variable) else { return Ok(None) };
        match choices.iter().find(|(word, _)| *word == value) {
            Some((_, choice)) => Ok(Some(*choice)),
            None => {
                let words: Vec<&str> = choices.iter().map(|(word, _)| *word).collect();
                Err(ConfigError::invalid(variable, value, words.join(" or ")))
            }
        }
    }

    /// Reads a comma-separated list; empty if unset.
    pub fn list(&self, variable: &str) -> Vec<String> {
        let value = self.get(variable).unwrap_or_default();
        value.split(',').map(str::trim).filter(|word| !word.is_empty()).map(str::to_owned).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_error_names_variable_value_and_what_is_expected() {
        let env = Env::map([("PORT", "eighty"), ("LOG_FORMAT", "xml"), ("EMPTY", " ")]);
        let error = env.parse::<u16>("PORT", "a port number").unwrap_err();
        assert_eq!(error.to_string(), r#"PORT="eighty" is not valid; expected a port number"#);
        let error = env.choice("LOG_FORMAT", &[("text", 1), ("json", 2)]).unwrap_err();
        assert_eq!(error.to_string(), r#"LOG_FORMAT="xml" is not valid; expected text or json"#);
        let error = env.required("EMPTY", "something").unwrap_err();
        assert_eq!(error.to_string(), "EMPTY is not set; expected something");
    }

    #[test]
    fn values_are_read() {
        let env = Env::map([("PORT", "8080"), ("LOG_FORMAT", "json"), ("ORIGINS", "a, b,,c ")]);
        assert_eq!(env.parse_or("PORT", 1, "a port"), Ok(8080));
        assert_eq!(env.parse_or("OTHER", 1, "a port"), Ok(1));
        assert_eq!(env.choice("LOG_FORMAT", &[("text", 1), ("json", 2)]), Ok(Some(2)));
        assert_eq!(env.list("ORIGINS"), ["a", "b", "c"]);
        assert!(env.list("NONE").is_empty());
    }
}
