//! Loads the demo data.

use super::accounts::open_users;
use super::demo::shown_logins;
use super::error::Error;
use super::open::open_database;
use super::operators::open_catalogue;
use super::settings::Settings;
use crate::service_name::ServiceName;

/// Loads the demo catalogue into an empty shop. In a demo shop it also sets a theme, and creates and returns the demo
/// logins, whose passwords are public. Existing data is left unchanged. Does nothing and returns `None` if [`is_past_demo`].
pub async fn seed(settings: &Settings) -> Result<Option<Vec<users::DemoLogin>>, Error> {
    // A deployment may give this command only the database login of products.
    if settings.database_url(ServiceName::Users).is_ok() && is_past_demo(settings).await? {
        return Ok(None);
    }
    let products = open_catalogue(settings).await?;
    let added = products::seed(&products).await?;
    if !settings.is_demo()? {
        return Ok(Some(Vec::new()));
    }
    if added.products > 0 && settings.database_url(ServiceName::Cart).is_ok() {
        content::seed_theme(&open_database(settings, ServiceName::Cart).await?).await?;
    }
    open_users(settings).await?.seed().await?;
    shown_logins(settings).map(Some)
}

/// Whether the shop is live or its demo was removed.
pub async fn is_past_demo(settings: &Settings) -> Result<bool, Error> {
    Ok(users::setup::is_past_demo(&open_database(settings, ServiceName::Users).await?).await?)
}
