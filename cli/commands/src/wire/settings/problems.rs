//! Settings of the list of problems.

use std::path::PathBuf;
use std::time::Duration;

use reqwest::Url;
use service::{ConfigError, Env, Token};

const MAX_INTERVAL_S: u64 = 3600;

/// Settings of the checks and alerts.
#[derive(Debug, Clone)]
pub struct ProblemsConfig {
    /// The pause between checks.
    pub interval: Duration,
    /// The URL that receives alerts. Its path is usually a secret.
    pub alert_url: Option<Token>,
    /// A folder on the database's disk.
    pub disk_path: Option<PathBuf>,
    /// The free space below which that disk is a problem.
    pub disk_min_mb: u64,
}

impl ProblemsConfig {
    /// Reads `ALERT_URL` and `PROBLEMS_…`.
    pub fn from_env(env: &Env) -> Result<ProblemsConfig, ConfigError> {
        let expected = format!("a whole number from 1 to {MAX_INTERVAL_S}");
        let interval_s: u64 = env.parse_or("PROBLEMS_CHECK_S", 15, &expected)?;
        if !(1..=MAX_INTERVAL_S).contains(&interval_s) {
            return Err(ConfigError::invalid("PROBLEMS_CHECK_S", interval_s.to_string(), expected));
        }
        let config = ProblemsConfig {
            interval: Duration::from_secs(interval_s),
            alert_url: env.get("ALERT_URL").map(Token::new),
            disk_path: env.get("PROBLEMS_DISK_PATH").map(PathBuf::from),
            disk_min_mb: env.parse_or("PROBLEMS_DISK_MIN_MB", 1024, "a whole number of megabytes")?,
        };
        config.url()?;
        Ok(config)
    }

    /// Parses `ALERT_URL`.
    pub fn url(&self) -> Result<Option<Url>, ConfigError> {
        let Some(url) = &self.alert_url else { return Ok(None) };
        match Url::parse(url.reveal()) {
            Ok(url) if matches!(url.scheme(), "http" | "https") => Ok(Some(url)),
            _ => Err(ConfigError::secret("ALERT_URL", "an http or https URL")),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wrong_settings_are_named_and_the_alert_url_stays_secret() {
        for (name, value) in
            [("ALERT_URL", "example.com/hidden"), ("PROBLEMS_CHECK_S", "0"), ("PROBLEMS_DISK_MIN_MB", "1G")]
        {
            let error = ProblemsConfig::from_env(&Env::map([(name, value)])).unwrap_err().to_string();
            assert!(error.contains(name) && !error.contains("hidden"), "{error}");
        }
    }
}
