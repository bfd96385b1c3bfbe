//! Keeps an admin with a public demo password out of a shop that others can reach.
//!
//! The password stays as it is, so the login works again when the shop is local again or runs with `DEMO=true`.

use std::net::IpAddr;
use std::time::Duration;

use database::Transaction;
use domain::UserId;
use service::{Error, Role};
use tokio::time::{Instant, sleep};
use users_client::{Secret, User};

use crate::lifecycle::live::FOLLOW_INTERVAL;
use crate::{DEMO_LOGINS, DemoLogin, SERVICE, Users, api_keys, repository, staff};

/// How long a demo login waits for the shop settings.
const MODE_WAIT: Duration = Duration::from_secs(2);

/// The clients that may use a demo login that has the admin role and its public password.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DemoAdmin {
    /// All clients.
    Anybody,
    /// Clients on this machine. A gateway or proxy in front of the service may have others.
    Loopback,
    /// No client.
    Nobody,
}

/// Revokes a demo login's API keys and invitations, which anybody could have made. New ones wait for the transaction.
///
/// To avoid deadlocks with changes to staff, call it before locking any account.
pub(crate) async fn revoke_grants(tx: &Transaction, id: UserId) -> Result<(), Error> {
    let actor = format!("service:{SERVICE}");
    staff::revoke_invitations_by(tx, &actor, id).await?;
    api_keys::revoke_created_by(tx, &actor, id).await
}

fn unknown_mode() -> Error {
    let mut error = Error::unavailable("the shop settings are missing or outdated; check CART_URL");
    error.message = "demo logins cannot be checked while the cart service is unreachable; check CART_URL".into();
    error
}

impl Users {
    /// Whether the user has a public password that the client at `address` may not use: as an admin or staff member, or
    /// in a shop that is live or whose demo was removed. 503 for such a password if the shop may have gone live unnoticed.
    pub(crate) async fn is_barred_demo_login(&self, user: &User, address: Option<IpAddr>) -> Result<bool, Error> {
        let login = DEMO_LOGINS.iter().find(|login| login.email.eq_ignore_ascii_case(&user.email));
        let Some(login) = login else { return Ok(false) };
        let is_barred = self.bars(user, address).await?;
        if !is_barred && self.knows_mode() || !self.has_public_password(user, login, address).await? {
            return Ok(false);
        }
        if is_barred {
            return Ok(true);
        }
        // The cart service may have started a moment ago.
        let deadline = Instant::now() + MODE_WAIT;
        while !self.knows_mode() {
            if Instant::now() > deadline {
                return Err(unknown_mode());
            }
            sleep(FOLLOW_INTERVAL).await;
        }
        self.is_past_demo().await
    }

    fn knows_mode(&self) -> bool {
        self.config.shop.confirmed().is_some()
    }

    /// Whether the client at `address` may not use this account with a public password.
    async fn bars(&self, user: &User, address: Option<IpAddr>) -> Result<bool, Error> {
        let is_allowed = match self.config.demo_admin {
            DemoAdmin::Anybody => true,
            DemoAdmin::Loopback => address.is_none_or(|address| address.is_loopback()),
            DemoAdmin::Nobody => false,
        };
        let is_customer = user.role != Role::Admin && user.permissions.is_empty();
        Ok(!(is_allowed || is_customer) || self.is_past_demo().await?)
    }

    async fn has_public_password(
        &self,
        user: &User,
        login: &DemoLogin,
        address: Option<IpAddr>,
    ) -> Result<bool, Error> {
        let found = {
            let db = self.database.read().await?;
            repository::credentials_of(&db, user.id).await?
        };
        self.hasher.verify(address, Secret::new(login.password), found.map(|found| found.password_hash)).await
    }

    /// Ends the sessions and revokes the tokens of demo admins whom no client may use. Call it before serving.
    pub async fn log_out_demo_admins(&self) -> Result<(), Error> {
        let is_past_demo = self.is_past_demo().await?;
        for login in DEMO_LOGINS {
            let Some(found) = self.demo_account(login).await? else { continue };
            if self.bars(&found.user, None).await? && self.has_public_password(&found.user, &login, None).await? {
                let id = found.user.id;
                self.database.write(move |tx| Box::pin(async move { repository::end_sessions(tx, id).await })).await?;
                if is_past_demo {
                    continue;
                }
                tracing::warn!(
                    "the demo admin {0} cannot log in, because its password is public and HOST is not a loopback \
                     address. Run `prost users new-password {0}`, or set DEMO=true to let anybody in",
                    login.email
                );
            }
        }
        Ok(())
    }
}
