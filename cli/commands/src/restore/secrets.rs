//! Checks a restored shop's signing secret, and moves its stored secrets to the target's key, so that the backup's keys
//! need not be stored.

use crate::{
    backup::archive::fingerprint,
    data_folder::DataFolder,
    error::{Error, Result},
    secrets::{list_lost, survey},
    wire::{self, Settings},
};

/// Asks for the `action` that brings back the signing secret, unless one of the `present` secrets has the fingerprint
/// that is `in_backup`.
pub fn signing_advice(in_backup: Option<&str>, present: &[Option<String>], action: &str) -> String {
    let present = Vec::from_iter(present.iter().flatten().map(|secret| fingerprint(secret)));
    let condition = match in_backup {
        Some(known) if present.iter().any(|own| own == known) => return String::new(),
        Some(_) if !present.is_empty() => "The signing secret differs from the backup's. Unless you have rotated it",
        _ => "If the signing secret has changed by accident",
    };
    format!("{condition}, {action}.\nDo that before you start the shop, or the links in order emails stop working.\n")
}

/// Encrypts the readable secrets with the target's key, and returns what the merchant must keep or enter again.
/// `exported` are the keys in an encrypted backup.
pub async fn recover(folder: &DataFolder, settings: &Settings, exported: Option<&str>) -> Result<String> {
    Box::pin(reseal(folder, settings, exported)).await.map_err(|error| {
        Error::failed(format!("the data is restored, but not its secrets: {error}"), "Run the command again")
    })
}

async fn reseal(folder: &DataFolder, settings: &Settings, exported: Option<&str>) -> Result<String> {
    let own = settings.keyring();
    let Some(source) = own.source() else {
        let survey = survey(settings, &own).await?;
        let advice = "\nThe services need the earlier SECRETS_KEY or JWT_SECRET to read the stored secrets. To move these\n\
            to another key, or to list what to enter again, restore again with the services' environment.\n";
        return Ok(if survey.unreadable + survey.previous > 0 { advice.to_owned() } else { String::new() });
    };
    let damaged = || Error::failed("the keys in the backup are damaged", "Use another backup");
    let all = own.with_exported(exported.unwrap_or_default()).ok_or_else(damaged)?;
    let mut moved = 0;
    for (vault, _) in wire::vaults(settings, &all).await? {
        moved += vault.reseal().await.map_err(wire::Error::from)?;
    }
    let lost = list_lost(folder, &survey(settings, &own).await?);
    if moved == 0 {
        return Ok(lost);
    }
    // The restore may just have advised setting JWT_SECRET to the backup's.
    let caution = if folder.gives_way_to_environment() {
        format!("If you change {source}, set SECRETS_KEY_PREVIOUS to its present key, or they become unreadable.\n")
    } else {
        String::new()
    };
    Ok(format!("\nStored secrets are now encrypted with the key in {source}. Keep a copy of it.\n{caution}{lost}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unchanged_signing_secret_is_not_asked_for() {
        let known = fingerprint("old\n");
        let advice = |in_backup, present: [Option<&str>; 2]| {
            signing_advice(in_backup, &present.map(|secret| secret.map(str::to_owned)), "set it")
        };
        assert_eq!(advice(Some(known.as_str()), [Some("old"), None]), "");
        assert_eq!(advice(Some(known.as_str()), [Some("new"), Some("old")]), "");
        assert!(advice(Some(known.as_str()), [Some("new"), None]).starts_with("The signing secret differs"));
        assert!(advice(Some(known.as_str()), [None, None]).starts_with("If "));
        assert!(advice(None, [Some("old"), None]).starts_with("If "));
    }
}
