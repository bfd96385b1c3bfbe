//! Settings of the users service.

use std::ops::RangeInclusive;
use std::time::Duration;

use secrets::Keyring;
use service::guarded_client::Hosts;
use service::{ConfigError, Env, Quota};
use shop_settings::CurrentShop;

use crate::DemoAdmin;

/// Minimum bcrypt cost. Lower settings are rejected.
const MIN_COST: u32 = 10;
const MAX_COST: u32 = 16;
/// More threads than the largest machines have cores would not add throughput.
const MAX_THREADS: usize = 256;
/// Bounds the number of passwords in memory. Requests in a longer queue would time out anyway.
const MAX_QUEUE: usize = 100_000;
const GUESTS_KEPT: &str = "GUESTS_KEPT_DAYS";
/// No request lasts longer than this, whatever its timeout.
const MAX_WAIT_S: u64 = 600;

/// Settings of the users service.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UsersConfig {
    /// The shop settings.
    pub shop: CurrentShop,
    /// The keys of stored secrets.
    pub keyring: Keyring,
    /// The bcrypt cost of new password hashes. A hash with a lower cost is upgraded at the next login.
    pub bcrypt_cost: u32,
    /// Number of hashing threads. Defaults to the number of cores minus one, and at least one.
    pub hashing_threads: usize,
    /// Maximum number of requests waiting for a hash. Further requests get 503 immediately.
    pub hashing_queue: usize,
    /// How long a request waits for its hash before it gets 503.
    pub hashing_wait: Duration,
    /// Failed logins allowed per account and client address within `login_window`.
    pub login_failures: u32,
    /// Time window for `login_failures`.
    pub login_window: Duration,
    /// How long a refresh token can be used.
    pub refresh_lifetime: Duration,
    /// The age in days at which a guest expires, in place of the shop's retention period.
    pub guests_kept_days: Option<i32>,
    /// The limit per network on guests who have not ordered.
    pub new_guests: Quota,
    /// Whether the shop sends email.
    pub sends_email: mail::Enabled,
    /// The gateway's public URL, if it is known, for invitation links that are not emailed.
    pub backend_url: Option<String>,
    /// Grace period in which a used refresh token returns its next unused successor instead of ending the session.
    pub refresh_grace: Duration,
    /// Who may log in as the demo admin while its password is public.
    pub demo_admin: DemoAdmin,
    /// The addresses that the login provider may have.
    pub provider_hosts: Hosts,
}

impl UsersConfig {
    /// Returns the default configuration for a shop.
    pub fn new(shop: CurrentShop) -> UsersConfig {
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        UsersConfig {
            shop,
            keyring: Keyring::default(),
            bcrypt_cost: MIN_COST,
            hashing_threads: cores.saturating_sub(1).clamp(1, MAX_THREADS),
            hashing_queue: 256,
            hashing_wait: Duration::from_secs(10),
            login_failures: 10,
            login_window: Duration::from_secs(15 * 60),
            refresh_lifetime: Duration::from_secs(30 * 24 * 60 * 60),
            guests_kept_days: None,
            new_guests: Quota { limit: 5000, window: Duration::from_secs(60 * 60) },
            sends_email: false.into(),
            backend_url: None,
            refresh_grace: Duration::from_secs(30),
            demo_admin: DemoAdmin::Loopback,
            provider_hosts: Hosts::Public,
        }
    }

    /// Reads `BCRYPT_COST`, `BCRYPT_THREADS`, `BCRYPT_QUEUE`, `BCRYPT_WAIT_S`, `LOGIN_FAILURES`, `LOGIN_WINDOW_S`,
    /// `LOGIN_ALLOW_PRIVATE`, `REFRESH_TOKEN_DAYS`, the `GUESTS_…` settings, the public URLs, and whether there is a
    /// `SMTP_URL`.
    pub fn from_env(env: &Env, shop: CurrentShop) -> Result<UsersConfig, ConfigError> {
        let default = UsersConfig::new(shop);
        let wait_s = within(env, "BCRYPT_WAIT_S", default.hashing_wait.as_secs(), 1..=MAX_WAIT_S)?;
        let window_s = positive(env, "LOGIN_WINDOW_S", default.login_window.as_secs())?;
        let guests_window_s = positive(env, "GUESTS_WINDOW_S", default.new_guests.window.as_secs())?;
        let days = |variable, default: Duration| {
            positive(env, variable, default.as_secs() / 86_400).map(|days| Duration::from_secs(days * 86_400))
        };
        let allows_private = env.parse_or("LOGIN_ALLOW_PRIVATE", false, "true or false")?;
        Ok(UsersConfig {
            provider_hosts: if allows_private { Hosts::Any } else { Hosts::Public },
            bcrypt_cost: within(env, "BCRYPT_COST", default.bcrypt_cost, MIN_COST..=MAX_COST)?,
            hashing_threads: within(env, "BCRYPT_THREADS", default.hashing_threads, 1..=MAX_THREADS)?,
            hashing_queue: within(env, "BCRYPT_QUEUE", default.hashing_queue, 1..=MAX_QUEUE)?,
            hashing_wait: Duration::from_secs(wait_s),
            login_failures: positive(env, "LOGIN_FAILURES", default.login_failures)?,
            login_window: Duration::from_secs(window_s),
            refresh_lifetime: days("REFRESH_TOKEN_DAYS", default.refresh_lifetime)?,
            guests_kept_days: env.get(GUESTS_KEPT).map(|_| within(env, GUESTS_KEPT, 1, 1..=1_000_000)).transpose()?,
            new_guests: Quota {
                limit: positive(env, "GUESTS_PER_NETWORK", default.new_guests.limit)?,
                window: Duration::from_secs(guests_window_s),
            },
            sends_email: env.get("SMTP_URL").is_some().into(),
            // Optional here. With email, `MailConfig` rejects a missing or invalid value.
            backend_url: mail::backend_url(env)?.or(mail::shop_url(env).ok()),
            ..default
        })
    }
}

/// Reads a number from 1 to 1,000,000. Larger values are of no use and could overflow a time calculation.
fn positive<T>(env: &Env, variable: &str, default: T) -> Result<T, ConfigError>
where
    T: std::str::FromStr + Copy + PartialOrd + From<u32> + std::fmt::Display,
{
    within(env, variable, default, T::from(1)..=T::from(1_000_000))
}

fn within<T>(env: &Env, variable: &str, default: T, range: RangeInclusive<T>) -> Result<T, ConfigError>
where
    T: std::str::FromStr + Copy + PartialOrd + std::fmt::Display,
{
    let expected = format!("a number from {} to {}", range.start(), range.end());
    let value = env.parse_or(variable, default, &expected)?;
    if range.contains(&value) { Ok(value) } else { Err(ConfigError::invalid(variable, value.to_string(), &expected)) }
}

#[cfg(test)]
mod tests {
    use shop_settings::Shop;

    use super::*;

    fn read(env: &Env) -> Result<UsersConfig, ConfigError> {
        UsersConfig::from_env(env, Shop::default().into())
    }

    #[test]
    fn defaults_match_the_specification() {
        let config = read(&Env::map([("", "")])).unwrap();
        assert_eq!(config, UsersConfig::new(Shop::default().into()));
        assert_eq!((config.bcrypt_cost, config.login_failures), (10, 10));
        assert_eq!(config.login_window, Duration::from_secs(900));
    }

    #[test]
    fn the_hashing_threads_can_be_set() {
        let set = [("BCRYPT_THREADS", "3"), ("BCRYPT_QUEUE", "7"), ("BCRYPT_WAIT_S", "2")];
        let config = read(&Env::map(set)).unwrap();
        assert_eq!((config.hashing_threads, config.hashing_queue), (3, 7));
        assert_eq!(config.hashing_wait, Duration::from_secs(2));
    }

    #[test]
    fn the_bcrypt_cost_can_only_be_raised_and_every_setting_is_bounded() {
        assert_eq!(read(&Env::map([("BCRYPT_COST", "12")])).unwrap().bcrypt_cost, 12);
        for (variable, value) in [
            ("BCRYPT_COST", "9"),
            ("BCRYPT_COST", "17"),
            ("BCRYPT_COST", "x"),
            ("BCRYPT_THREADS", "0"),
            ("BCRYPT_THREADS", "257"),
            ("BCRYPT_QUEUE", "0"),
            ("BCRYPT_QUEUE", "100001"),
            ("BCRYPT_WAIT_S", "0"),
            ("BCRYPT_WAIT_S", "601"),
            ("LOGIN_FAILURES", "0"),
        ] {
            let error = read(&Env::map([(variable, value)])).unwrap_err();
            assert!(error.to_string().starts_with(&format!("{variable}=\"{value}\"")), "{error}");
        }
    }
}
