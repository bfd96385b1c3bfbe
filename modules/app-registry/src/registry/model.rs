//! The changes that the registry accepts. No I/O.

use apps::api::{AppDetails, CreateApp, UpdateApp};
use apps::{App, Capability};
use secrets::Keyring;
use service::{Error, guarded_client};

const MAX_ENABLED: usize = 20;
const MAX_APPS: usize = 1000;

/// A change of an existing app.
pub(super) enum Change {
    Update(UpdateApp),
    RotateSecret(Keyring),
    Delete,
}

impl Change {
    /// Returns the app's next version.
    pub fn apply(self, old: &App) -> Result<App, Error> {
        let mut app = old.clone();
        app.version += 1;
        match self {
            Change::Update(input) => update(&mut app, input)?,
            Change::RotateSecret(keyring) => drop(app.rotate_secret(&keyring)?),
            Change::Delete => app.delete(),
        }
        Ok(app)
    }
}

pub(super) fn create(input: CreateApp, keyring: &Keyring) -> Result<App, Error> {
    let CreateApp { name, url, capabilities, enabled, test_mode, allow_on_failure, hides_methods } = input;
    let (mut app, _) = App::new(&name, &url, &capabilities, keyring)?;
    update(&mut app, UpdateApp { enabled, test_mode, allow_on_failure, hides_methods, ..UpdateApp::default() })?;
    Ok(app)
}

fn update(app: &mut App, input: UpdateApp) -> Result<(), Error> {
    app.name = checked_name(input.name.as_ref().unwrap_or(&app.name))?;
    app.url = input.url.unwrap_or_else(|| app.url.clone());
    guarded_client::check_url(&app.url)?;
    app.capabilities = checked_capabilities(input.capabilities.as_ref().unwrap_or(&app.capabilities), app)?;
    app.enabled = input.enabled.unwrap_or(app.enabled);
    app.test_mode = input.test_mode.unwrap_or(app.test_mode);
    app.allow_on_failure = input.allow_on_failure.unwrap_or(app.allow_on_failure);
    app.hides_methods = input.hides_methods.unwrap_or(app.hides_methods);
    Ok(())
}

fn checked_name(name: &str) -> Result<String, Error> {
    if name.chars().count() > 60 {
        return Err(Error::invalid("name", "too_long", "name must have at most 60 characters"));
    }
    if name.trim().is_empty() || name.contains(char::is_control) {
        return Err(Error::invalid("name", "invalid", "name must be one line of text, and not empty"));
    }
    Ok(name.trim().to_owned())
}

fn checked_capabilities(wanted: &[Capability], app: &App) -> Result<Vec<Capability>, Error> {
    if !(1..=Capability::ALL.len()).contains(&wanted.len()) {
        return Err(Error::invalid("capabilities", "invalid", "capabilities must have 1 to 7 entries"));
    }
    for (kept, need) in [(Capability::Payment, "refunds"), (Capability::Labels, "parcels")] {
        if app.capabilities.contains(&kept) && !wanted.contains(&kept) {
            let name = kept.as_str();
            let message =
                format!("capabilities must keep {name}, which {need} need; disable or delete the app instead");
            return Err(Error::invalid("capabilities", "invalid", message));
        }
    }
    Ok(Capability::ALL.into_iter().filter(|it| wanted.contains(it)).collect())
}

/// Checks that the shop may have this app beside its others.
pub(super) fn check_fits(app: &App, all: &[App]) -> Result<(), Error> {
    let others = || all.iter().filter(|other| other.id != app.id && !other.deleted);
    if others().count() >= MAX_APPS || app.enabled && others().filter(|other| other.enabled).count() >= MAX_ENABLED {
        return Err(Error::conflict("too_many_apps", "a shop can have 20 enabled apps, and 1,000 in all"));
    }
    if app.offers(Capability::Tax) && others().any(|other| other.offers(Capability::Tax)) {
        return Err(Error::conflict("tax_app_exists", "another app already provides tax rates; disable it first"));
    }
    if app.offers(Capability::Labels) && others().any(|other| other.offers(Capability::Labels)) {
        return Err(Error::conflict("label_app_exists", "another app already buys labels; disable it first"));
    }
    Ok(())
}

/// Returns the app as the API shows it once the cart service has it.
pub(super) fn details(app: App) -> AppDetails {
    let payment_method = app.capabilities.contains(&Capability::Payment).then(|| app.payment_method());
    let App { id, name, url, capabilities, enabled, test_mode, allow_on_failure, hides_methods, created_at, .. } = app;
    AppDetails {
        id,
        name,
        url,
        capabilities,
        enabled,
        test_mode,
        allow_on_failure,
        hides_methods,
        payment_method,
        pending: false,
        created_at,
    }
}
