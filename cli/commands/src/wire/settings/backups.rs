//! Settings of backups.

use std::fmt;
use std::path::{Path, PathBuf};
use std::time::Duration;

use service::guarded_client::Hosts;
use service::{ConfigError, Env};
use storage::{Access, Bucket};
use users::connections::bucket::{Console, Installation};
use users_client::connections::ConsoleConnections;

use super::tunables::whole;
use super::{Error, Settings};

const CONTINUOUS: &str = "BACKUP_CONTINUOUS";
const UPLOAD_EVERY: &str = "BACKUP_UPLOAD_EVERY_S";
/// Leaves an upload 40 of the 60 seconds that a shop may lose.
const MAX_UPLOAD_EVERY_S: u64 = 20;

/// Validated `BACKUP_*` variables.
#[derive(Clone)]
pub struct BackupConfig {
    /// The destination of scheduled backups; `None` if they are off.
    pub destination: Option<Destination>,
    /// Time from the start of one scheduled backup to the start of the next.
    pub every: Duration,
    /// Number of scheduled backups that stay.
    pub keep: usize,
    /// The keys to encrypt to; `None` for plain backups.
    pub recipients: Option<Recipients>,
    /// Whether `up` takes a backup before it migrates.
    pub before_migrate: bool,
    /// Whether changes are also backed up continuously.
    pub continuous: bool,
    /// Time between two uploads of continuous backup.
    pub upload_every: Duration,
    /// Most WAL that waits for an unreachable destination. Beyond it, the WAL is dropped.
    pub wal_limit_mb: u64,
}

/// A place that holds backups.
#[derive(Clone)]
pub enum Destination {
    /// A folder of this machine.
    Folder(PathBuf),
    /// A prefix in object storage.
    Bucket(Bucket),
}

impl fmt::Display for Destination {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Destination::Folder(folder) => write!(f, "{}", folder.display()),
            Destination::Bucket(bucket) => write!(f, "{bucket}"),
        }
    }
}

/// Public `age` keys. The private key of any one opens a backup.
#[derive(Clone)]
pub struct Recipients(pub Vec<String>);

impl Recipients {
    /// Returns an encryptor for one file. Its error shows no key, in case a private one was given by mistake.
    pub fn encryptor(&self) -> Result<age::Encryptor, Error> {
        let invalid = |expected: &str| ConfigError::secret("BACKUP_AGE_RECIPIENT", expected);
        let keys: Option<Vec<_>> = self.0.iter().map(|key| recipient(key)).collect();
        let keys = keys.ok_or_else(|| invalid("public keys (age1…) from `age-keygen -y`, separated by commas"))?;
        let encryptor = age::Encryptor::with_recipients(keys.iter().map(|key| key.as_ref() as &dyn age::Recipient));
        Ok(encryptor.map_err(|_| invalid("at least one key, and either only post-quantum keys (age1pq1…) or none"))?)
    }
}

#[allow(deprecated, reason = "age-keygen creates X25519 keys by default")]
fn recipient(key: &str) -> Option<Box<dyn age::Recipient>> {
    if let Ok(classic) = key.parse::<age::x25519::Recipient>() {
        return Some(Box::new(classic));
    }
    Some(Box::new(key.parse::<age::pq::Recipient>().ok()?))
}

impl Settings {
    /// Like [`Settings::new`], for a PostgreSQL that Prost does not manage.
    pub fn outside(env: Env) -> Result<Settings, Error> {
        if env.parse_or(CONTINUOUS, false, "true or false")? {
            let expected = "false with an outside PostgreSQL. Use that server's own point-in-time recovery; see \
                docs/operators/operations.md#point-in-time-recovery";
            return Err(ConfigError::invalid(CONTINUOUS, "true", expected).into());
        }
        Settings::new(env)
    }

    /// States how this process runs. By default, it takes no backups to a saved bucket.
    pub fn installed_as(self, installation: Installation) -> Settings {
        Settings { installation, ..self }
    }

    /// Returns the settings for a bucket that is saved in the console.
    pub fn bucket_console(&self) -> Result<Console, Error> {
        let allows_private = self.env.parse_or("BACKUP_ALLOW_PRIVATE", false, "true or false")?;
        Ok(Console {
            allowed: ConsoleConnections::from_env(&self.env)?,
            hosts: if allows_private { Hosts::Any } else { Hosts::Public },
            keyring: self.keyring(),
            is_overridden: self.env.get("BACKUP_TO").is_some(),
            installation: self.installation,
        })
    }

    /// Adds the bucket that is now saved in the console, if one applies, to the result of [`Settings::backups`].
    pub fn with_saved_bucket(&self, environment: &BackupConfig) -> BackupConfig {
        let Some(Ok(saved)) = self.saved_bucket.borrow().clone() else { return environment.clone() };
        let mut recipients = Recipients(vec![saved.public_key]);
        recipients.0.extend(environment.recipients.iter().flat_map(|keys| keys.0.clone()));
        if recipients.encryptor().is_err() {
            tracing::warn!("BACKUP_AGE_RECIPIENT is post-quantum, so only the console's recovery key opens backups");
            recipients.0.truncate(1);
        }
        BackupConfig {
            destination: Some(Destination::Bucket(saved.bucket)),
            recipients: Some(recipients),
            // Without BACKUP_TO, the variable can only be false.
            continuous: self.installation == Installation::DataFolder && self.env.get(CONTINUOUS).is_none(),
            ..*environment
        }
    }

    /// Returns the environment's settings of backups.
    pub fn backups(&self) -> Result<BackupConfig, Error> {
        let env = &self.env;
        let destination = match env.get("BACKUP_TO") {
            Some(url) if url.starts_with("s3://") => {
                let bucket = Bucket::open(&url, &Access::read(&|name| env.get(name)));
                let invalid = |error| ConfigError::secret("BACKUP_TO", format!("a usable bucket, but {error}"));
                Some(Destination::Bucket(bucket.map_err(invalid)?))
            }
            // A detached shop would resolve a relative path inside its data folder.
            Some(path) if Path::new(&path).is_absolute() => Some(Destination::Folder(path.into())),
            Some(other) => {
                return Err(ConfigError::invalid("BACKUP_TO", other, "an absolute path or s3://bucket/prefix").into());
            }
            None => None,
        };
        let recipients = env.get("BACKUP_AGE_RECIPIENT").map(|_| Recipients(env.list("BACKUP_AGE_RECIPIENT")));
        recipients.as_ref().map(Recipients::encryptor).transpose()?;
        let continuous = env.parse_or(CONTINUOUS, false, "true or false")?;
        if continuous && destination.is_none() {
            let expected = "BACKUP_TO to be set too. Backups that are set up in the console need neither";
            return Err(ConfigError::invalid(CONTINUOUS, "true", expected).into());
        }
        let upload_every_s = whole(env, UPLOAD_EVERY, MAX_UPLOAD_EVERY_S, 1)?;
        if upload_every_s > MAX_UPLOAD_EVERY_S {
            return Err(ConfigError::invalid(UPLOAD_EVERY, upload_every_s.to_string(), "at most 20").into());
        }
        Ok(BackupConfig {
            destination,
            every: Duration::from_secs(whole(env, "BACKUP_EVERY_S", 86_400, 1)?),
            keep: whole(env, "BACKUP_KEEP", 7, 1)?,
            recipients,
            before_migrate: env.parse_or("BACKUP_BEFORE_MIGRATE", true, "true or false")?,
            continuous,
            upload_every: Duration::from_secs(upload_every_s),
            wal_limit_mb: whole(env, "BACKUP_WAL_LIMIT_MB", 2048, 32)?,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn continuous_backup_is_refused_with_an_outside_postgres() {
        let env = Env::map([("BACKUP_TO", "/backups"), (CONTINUOUS, "true")]);
        assert!(Settings::new(env.clone()).unwrap().backups().unwrap().continuous);
        assert!(Settings::outside(env).err().unwrap().to_string().contains("own point-in-time recovery"));
    }

    #[test]
    fn a_wrong_backup_setting_is_refused_without_showing_a_private_key() {
        for (name, value) in [
            ("BACKUP_TO", "backups"),
            ("BACKUP_TO", "s3://bucket-without-keys"),
            ("BACKUP_KEEP", "0"),
            ("BACKUP_CONTINUOUS", "true"),
            ("BACKUP_CONTINUOUS", "yes"),
            ("BACKUP_WAL_LIMIT_MB", "31"),
            ("BACKUP_EVERY_S", "1d"),
            ("BACKUP_UPLOAD_EVERY_S", "21"),
            ("BACKUP_AGE_RECIPIENT", ","),
            ("BACKUP_AGE_RECIPIENT", "AGE-SECRET-KEY-1EXAMPLE"),
        ] {
            let error = Settings::new(Env::map([(name, value)])).err().unwrap().to_string();
            assert!(error.contains(name) && !error.contains("1EXAMPLE"), "{error}");
        }
    }
}
