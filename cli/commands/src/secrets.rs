//! `prost secrets`: shows how stored secrets are encrypted, encrypts them, and rotates a data folder's key.

use secrets::{Keyring, Survey};
use service::Env;

use crate::{
    data_folder::DataFolder,
    error::{Error, Result},
    operator,
    session::{self, Needs},
    terminal,
    wire::{self, Settings},
};

/// Options of `secrets`.
#[derive(Debug, Clone, clap::Args)]
pub struct Options {
    #[command(subcommand)]
    action: Action,
}

#[derive(Debug, Clone, Copy, clap::Subcommand)]
enum Action {
    /// Count the stored secrets by their key, and list those that cannot be decrypted
    Status,
    /// Encrypt all stored secrets with the current key; 0.2.0 then cannot read them
    Encrypt,
    /// Give a stopped shop's data folder a new key, and encrypt all stored secrets with it
    Rotate,
}

/// Runs the command.
pub async fn run(folder: DataFolder, options: Options) -> Result<()> {
    let report = session::run(&folder, Needs::Databases, async |settings, _| {
        Box::pin(apply(&folder, settings, options.action)).await
    });
    terminal::print(&report.await?)
}

/// Runs the action and returns the text to print.
async fn apply(folder: &DataFolder, settings: &Settings, action: Action) -> Result<String> {
    let keyring = match action {
        Action::Status | Action::Encrypt => settings.keyring(),
        Action::Rotate => rotate(folder, settings)?,
    };
    let source = keyring.source().ok_or_else(|| {
        Error::failed("neither SECRETS_KEY nor JWT_SECRET is set", "Give this command the services' environment")
    })?;
    if !matches!(action, Action::Status) {
        encrypt(settings, &keyring).await?;
    }
    let survey = survey(settings, &keyring).await?;
    let Survey { current, previous, plain, unreadable, .. } = &survey;
    let advice = match action {
        Action::Rotate => {
            "Keep a copy of the key file. Its first line is the new key; older backups need the others.\n"
        }
        _ if previous + plain > 0 => "To encrypt all with this key, run ./prost secrets encrypt\n",
        _ => "",
    };
    Ok(format!(
        "Key: {source}\nEncrypted with this key: {current}\nEncrypted with a previous key: {previous}\n\
         Not encrypted: {plain}\nUnreadable: {unreadable}\n{}{}",
        folder.adapt(advice),
        list_lost(folder, &survey)
    ))
}

/// Adds a key to the data folder, and returns the keyring with it. The session keeps a stopped shop from starting.
fn rotate(folder: &DataFolder, settings: &Settings) -> Result<Keyring> {
    if folder.gives_way_to_environment() || settings.keyring().is_explicit() {
        return Err(Error::failed(
            "this shop's key comes from its environment",
            "Set SECRETS_KEY to a new key and SECRETS_KEY_PREVIOUS to the old one; see docs/operators/security.md",
        ));
    }
    if folder.running_shop()?.is_some() {
        return Err(Error::failed("the shop is running", format!("Stop it first: {}", folder.command("down"))));
    }
    folder.add_secrets_key()?;
    Ok(Settings::new(Env::map(session::private_environment(folder, None)?))?.keyring())
}

async fn encrypt(settings: &Settings, keyring: &Keyring) -> Result<()> {
    for (vault, database) in wire::vaults(settings, keyring).await? {
        let (starting, caller) = (vault.clone(), operator::caller()?);
        let started = database.write(move |tx| Box::pin(async move { starting.start_encrypting(tx, &caller).await }));
        started.await.map_err(wire::Error::from)?;
        vault.reseal().await.map_err(wire::Error::from)?;
    }
    Ok(())
}

/// Counts the secrets of all services.
pub async fn survey(settings: &Settings, keyring: &Keyring) -> Result<Survey> {
    let mut all = Survey::default();
    for (vault, _) in wire::vaults(settings, keyring).await? {
        let one = vault.survey().await.map_err(wire::Error::from)?;
        all.current += one.current;
        all.previous += one.previous;
        all.plain += one.plain;
        all.unreadable += one.unreadable;
        all.lost.extend(one.lost);
    }
    Ok(all)
}

/// Lists the secrets to enter again. Empty if there are none.
pub fn list_lost(folder: &DataFolder, survey: &Survey) -> String {
    if survey.lost.is_empty() {
        return String::new();
    }
    let lines: Vec<String> = survey.lost.iter().map(|(label, remedy)| format!("  {label}: {remedy}\n")).collect();
    folder.adapt(&format!(
        "\nThese secrets cannot be decrypted. If you have their key (the contents of secrets-key, or the earlier\n\
         SECRETS_KEY or JWT_SECRET), start the shop with SECRETS_KEY_PREVIOUS set to it. Otherwise enter them again:\n{}",
lines.concat()))
}
