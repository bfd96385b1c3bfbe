//! Account operations for commands such as `prost users`, `prost up` and `prost bench`.

use std::sync::Arc;

use super::error::Error;
use super::open::open_database;
use super::settings::Settings;
use super::shop;
use crate::service_name::ServiceName;

/// Creates the link that creates the first admin at the storefront `origin`, and voids earlier ones. `None` if the
/// shop has an admin who is not a demo login. The token is in the fragment, which browsers do not send.
pub async fn new_setup_link(settings: &Settings, origin: &str) -> Result<Option<String>, Error> {
    let token = open_users(settings).await?.new_setup_token().await?;
    Ok(token.map(|token| format!("{origin}/setup#token={}", token.reveal())))
}

/// Whether the shop has accounts but no demo accounts, which means that it was never a demo.
pub async fn is_no_demo(settings: &Settings) -> Result<bool, Error> {
    Ok(open_users(settings).await?.is_no_demo().await?)
}

/// Replaces the public passwords of demo logins, and returns the email addresses of those it changed.
pub async fn lock_demo_logins(settings: &Settings) -> Result<Vec<&'static str>, Error> {
    Ok(open_users(settings).await?.lock_demo_logins().await?)
}

/// Gives a user the admin role.
pub async fn promote(settings: &Settings, email: &str) -> Result<(), Error> {
    users::promote(&open_database(settings, ServiceName::Users).await?, email).await?;
    Ok(())
}

/// Resets a user's password, and returns the new one.
pub async fn renew_password(settings: &Settings, email: &str) -> Result<users_client::Secret, Error> {
    Ok(open_users(settings).await?.renew_password(email).await?)
}

/// Turns off a user's two-factor authentication. `caller` is named in the audit log.
pub async fn reset_totp(settings: &Settings, caller: &service::Caller, email: &str) -> Result<(), Error> {
    Ok(users::reset_totp(&open_database(settings, ServiceName::Users).await?, caller, email).await?)
}

/// Registers users for a load test, all with this password. The schema may be an earlier release's, so it is not checked.
pub async fn bulk_register(
    settings: &Settings,
    count: usize,
    password: users_client::Secret,
) -> Result<Vec<users::Account>, Error> {
    let login = super::login(settings, ServiceName::Users).await?;
    let database = database::Database::connect(&login, &settings.pool_limits(ServiceName::Users)?)?;
    // Registering reads no shop setting, and an earlier release has no cache of them.
    let config = settings.tunables.users(&settings.tunables.shop_defaults.clone().into())?;
    let users = users::Users::new(database, settings.keys()?, config);
    Ok(users.register_many(count, password).await?)
}

/// Opens the users service.
pub async fn open_users(settings: &Settings) -> Result<Arc<users::Users>, Error> {
    let database = open_database(settings, ServiceName::Users).await?;
    let config = settings.tunables.users(&shop::for_command(settings, &database).await?)?;
    Ok(users::Users::new(database, settings.keys()?, config))
}
