//! Shop setup: the link that creates the first admin, the end of the demo logins, and the test email.
//!
//! A *demo login* is an account with a demo email address and its public password. With another password it is an
//! ordinary account. The live mode is described in ADR 39.

mod handlers;
pub(crate) mod repository;

use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use database::Database;
use domain::UserId;
use include_dir::Dir;
use mail::Mailer;
use service::Error;
use users_client::Secret;

use crate::sessions::token_hash;
use crate::{DEMO_LOGINS, Users};

/// How long a setup link is valid.
pub const LINK_LIFETIME: Duration = Duration::from_secs(24 * 60 * 60);

/// Implements [`users_client::setup::SetupApi`].
pub struct Setup {
    users: Arc<Users>,
    mailer: Arc<Mailer>,
    templates: Vec<&'static Dir<'static>>,
}

impl Setup {
    /// Creates the feature. `templates` are the built-in email templates of all services.
    pub fn new(users: Arc<Users>, mailer: Arc<Mailer>, templates: Vec<&'static Dir<'static>>) -> Arc<Setup> {
        Arc::new(Setup { users, mailer, templates })
    }
}

/// The shop settings that decide whether demo logins work.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Mode {
    pub is_live: bool,
    pub demo_removed: bool,
}

impl Mode {
    pub(crate) fn is_past_demo(self) -> bool {
        self.is_live || self.demo_removed
    }
}

/// Whether the shop is live or its demo was removed, as last stored by a running users service.
pub async fn is_past_demo(database: &Database) -> Result<bool, Error> {
    let db = database.read().await?;
    Ok(repository::mode(&db).await?.is_past_demo())
}

impl Users {
    /// Creates the token of a setup link, which replaces any earlier one. Database access is the only authorisation.
    /// `None` if the shop has an admin who is not a demo login.
    pub async fn new_setup_token(&self) -> Result<Option<Secret>, Error> {
        let demo = self.demo_logins(None).await?;
        let token = Secret::new(hex::encode(rand::random::<[u8; 32]>()));
        let hash = token_hash(&token);
        let stored = self.database.write(move |tx| {
            Box::pin(async move {
                if repository::has_admin_besides(tx, &demo).await? {
                    return Ok::<_, Error>(false);
                }
                repository::set_link(tx, &hash, LINK_LIFETIME).await?;
                Ok(true)
            })
        });
        Ok(stored.await?.then_some(token))
    }

    /// Whether the shop is live or its demo was removed. While cart is down, either last known value counts.
    pub(crate) async fn is_past_demo(&self) -> Result<bool, Error> {
        let db = self.database.read().await?;
        let stored = repository::mode(&db).await?;
        let known = self.config.shop.get();
        Ok(stored.demo_removed || known.live || known.demo_removed || self.current_mode().unwrap_or(stored).is_live)
    }

    pub(crate) fn current_mode(&self) -> Option<Mode> {
        self.config.shop.confirmed().map(|shop| Mode { is_live: shop.live, demo_removed: shop.demo_removed })
    }

    /// Returns the ids of the demo logins. `address` is the client that the hashing is charged to.
    pub(crate) async fn demo_logins(&self, address: Option<IpAddr>) -> Result<Vec<UserId>, Error> {
        let mut ids = Vec::new();
        for login in DEMO_LOGINS {
            let Some(found) = self.demo_account(login).await? else { continue };
            if self.hasher.verify(address, Secret::new(login.password), Some(found.password_hash)).await? {
                ids.push(found.user.id);
            }
        }
        Ok(ids)
    }
}
