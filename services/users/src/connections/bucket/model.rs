//! Validation of the bucket's form, and the recovery key's file.

use age::secrecy::ExposeSecret;
use chrono::{DateTime, Utc};
use service::Error;
use url::Url;
use users_client::Secret;
use users_client::backups::{BackupBucket, RecoveryKey};
use users_client::connections::{Variables, checked};

pub(super) const URL: &str = "BACKUP_TO";
pub(super) const PUBLIC_KEY: &str = "BACKUP_AGE_RECIPIENT";
pub(super) const ENDPOINT: &str = "AWS_ENDPOINT_URL";
pub(super) const REGION: &str = "AWS_REGION";

const FILE_NAME: &str = "prost-recovery-key.txt";

/// Replaces the bucket's variables. The key file has three of them in shell commands, so their characters are limited.
pub(super) fn set_bucket(variables: &mut Variables, bucket: &BackupBucket) -> Result<(), Error> {
    let url = checked("bucket.url", bucket.url.trim())?;
    let path = url.strip_prefix("s3://").unwrap_or(url).trim_end_matches('/');
    if !is_plain(path, "-._/") {
        return Err(invalid_url());
    }
    variables.set(URL, Some(&format!("s3://{path}")));
    variables.set(ENDPOINT, bucket.endpoint.as_deref().map(endpoint).transpose()?.as_deref());
    match bucket.region.as_deref().map(|region| checked("bucket.region", region.trim())).transpose()? {
        None if bucket.endpoint.is_none() => {
            return Err(Error::invalid("bucket.region", "required", "is required for Amazon S3"));
        }
        Some(region) if !is_plain(region, "-_") => {
            return Err(Error::invalid("bucket.region", "invalid", "must be a name such as eu-central-1"));
        }
        region => variables.set(REGION, region),
    }
    for (variable, field, key) in [
        ("AWS_ACCESS_KEY_ID", "bucket.access_key_id", bucket.access_key_id.trim()),
        ("AWS_SECRET_ACCESS_KEY", "bucket.secret_access_key", bucket.secret_access_key.reveal().trim()),
    ] {
        if !checked(field, key)?.bytes().all(|byte| byte.is_ascii_graphic()) {
            return Err(Error::invalid(field, "invalid", "must be ASCII without spaces"));
        }
        variables.set(variable, Some(key));
    }
    Ok(())
}

/// Providers often show their endpoint without a scheme.
fn endpoint(text: &str) -> Result<String, Error> {
    let text = checked("bucket.endpoint", text.trim())?;
    let url = if text.contains("://") { Url::parse(text) } else { Url::parse(&format!("https://{text}")) };
    let url = url.ok().filter(|url| matches!(url.scheme(), "http" | "https") && is_plain(url.as_str(), "-._/:[]"));
    url.map(|url| url.as_str().trim_end_matches('/').to_owned())
        .ok_or_else(|| Error::invalid("bucket.endpoint", "invalid", "must be a URL such as https://s3.example.com"))
}

fn is_plain(text: &str, punctuation: &str) -> bool {
    text.chars().all(|letter| letter.is_ascii_alphanumeric() || punctuation.contains(letter))
}

pub(super) fn invalid_url() -> Error {
    Error::invalid("bucket.url", "invalid", "must be a name such as my-bucket or s3://my-bucket/backups")
}

/// Returns the storage server. All regions of Amazon S3 count as one.
pub(super) fn server(variables: &Variables) -> Result<Url, Error> {
    Url::parse(variables.get(ENDPOINT).unwrap_or("https://s3.amazonaws.com")).map_err(Error::internal)
}

/// Returns a variable that the request's `field` must supply unless it is saved.
pub(super) fn required(variables: &Variables, variable: &str, field: &str) -> Result<String, Error> {
    let missing = || Error::invalid(field, "required", "is required, because none is saved");
    variables.get(variable).map(str::to_owned).ok_or_else(missing)
}

#[allow(deprecated, reason = "age-keygen creates X25519 keys by default")]
pub(super) fn set_public_key(variables: &mut Variables, key: &str) -> Result<(), Error> {
    let invalid = |_| Error::invalid("public_key", "invalid", "must be a public age key (age1…)");
    let key: age::x25519::Recipient = checked("public_key", key.trim())?.parse().map_err(invalid)?;
    variables.set(PUBLIC_KEY, Some(&key.to_string()));
    Ok(())
}

/// Generates a key, in a file that says how to restore from the bucket in `variables`.
#[allow(deprecated, reason = "the age tool of many distributions reads no post-quantum keys")]
pub(super) fn recovery_key(variables: &Variables, now: DateTime<Utc>) -> RecoveryKey {
    let key = age::x25519::Identity::generate();
    let public_key = key.to_public().to_string();
    let export = |name: &str| variables.get(name).map(|value| format!("#   export {name}='{value}'\n"));
    let file = format!(
        "# Prost recovery key, created {created}\n\
         #\n\
         # Only this key opens your backups, and the shop has no copy of it.\n\
         # Keep it secret and away from the server, for example in a password manager.\n\
         #\n\
         # To restore, install Prost, get an access key for the bucket from your storage provider, and run:\n\
         #\n\
         #   export AWS_ACCESS_KEY_ID='...' AWS_SECRET_ACCESS_KEY='...'\n\
         {server}\
         #   prost restore {url} --identity {FILE_NAME}\n\
         #\n\
         # Add --check to test the backup and this key without changing anything.\n\
         # If the shop runs as a systemd service, follow \"Restore\" in the manual, docs/operators/backup.md.\n\
         # Start a trial copy with CONSOLE_CONNECTIONS=off, or it uses your bucket, payment accounts and mail server.\n\
         #\n\
         # public key: {public_key}\n\
         {private_key}\n",
        created = now.format("%Y-%m-%d %H:%M UTC"),
        server = [ENDPOINT, REGION].into_iter().filter_map(export).collect::<String>(),
        url = variables.get(URL).unwrap_or_default(),
        private_key = key.to_string().expose_secret(),
    );
    RecoveryKey { file_name: FILE_NAME.to_owned(), file: Secret::new(file), public_key }
}
