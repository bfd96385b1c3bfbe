//! Demo features of a running shop.

use std::sync::Arc;

use messaging::Transport;
use service::Role;

use super::error::Error;
use super::settings::Settings;

/// Returns the demo logins that this shop accepts.
pub fn shown_logins(settings: &Settings) -> Result<Vec<users::DemoLogin>, Error> {
    let shows_admin = settings.demo_admin()? != users::DemoAdmin::Nobody;
    Ok(users::DEMO_LOGINS.into_iter().filter(|login| shows_admin || login.role != Role::Admin).collect())
}

/// Builds the gateway's demo features: the logins it shows and the poison messages it can send.
pub fn of_gateway(settings: &Settings, transport: Transport) -> Result<Arc<gateway::Demo>, Error> {
    let login = |login: &users::DemoLogin| gateway::DemoLogin {
        email: login.email.to_owned(),
        password: login.password.to_owned(),
        role: login.role,
    };
    Ok(gateway::Demo::new(shown_logins(settings)?.iter().map(login).collect(), gateway::poison_over(transport)))
}
