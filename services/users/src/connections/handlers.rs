//! Implementation of [`EmailConnectionApi`] and [`ConfirmationApi`].

use std::sync::Arc;

use database::Transaction;
use database::audit::{Action, Operator, Subject};
use service::{Caller, Error, Role, async_methods};
use users_client::connections::{
    BACKEND_URL, Confirmation, ConfirmationApi, ConnectEmail, ConnectionSource, ConnectionStatus, EmailConnection,
    EmailConnectionApi, SHOP_URL, set_in_environment,
};
use users_client::{Secret, User};
use uuid::Uuid;

use super::{Console, Follower, NAME, SEALED, Saved, failed, model, repository};
use crate::{DEMO_LOGINS, Users};

pub(crate) const SAVE: Action = Action::named("connection.save");
pub(crate) const REMOVE: Action = Action::named("connection.remove");

/// Implements the operations on connections.
pub struct Connections {
    users: Arc<Users>,
    follower: Arc<Follower>,
}

impl Connections {
    /// Creates the feature. A change reaches the mailer of `follower` before the response.
    pub fn new(users: Arc<Users>, follower: Arc<Follower>) -> Arc<Connections> {
        Arc::new(Connections { users, follower })
    }

    pub(crate) fn console(&self) -> &Console {
        &self.follower.console
    }

    /// Returns the caller's account if they may change connections.
    pub(crate) async fn confirm(&self, caller: &Caller, password: Secret) -> Result<User, Error> {
        self.follower.console.allowed.check_editable()?;
        let users = &self.users;
        // The password alone decides, because anybody can change the demo admin's address.
        let is_public = DEMO_LOGINS.iter().any(|login| login.password == password.reveal());
        let tried = users.try_password(caller, "password", password).await?;
        let checked = tried.check(&users.database.write_autocommit().await?, users.limit()).await;
        let user = tried.user.clone();
        users.count_if_wrong(tried, checked).await?;
        if user.role != Role::Admin {
            return Err(Error::forbidden("the admin role is required"));
        }
        if is_public {
            return Err(Error::conflict(
                "own_admin_required",
                "the demo's password is public; log in as an admin of your own",
            ));
        }
        Ok(user)
    }
}

#[async_methods]
impl ConfirmationApi for Connections {
    async fn confirm_admin(&self, caller: &Caller, input: Confirmation) -> Result<(), Error> {
        self.confirm(caller, input.password).await.map(drop)
    }
}

#[async_methods]
impl EmailConnectionApi for Connections {
    async fn email_connection(&self, caller: &Caller) -> Result<EmailConnection, Error> {
        let console = &self.follower.console;
        let saved = self.follower.refresh(Saved::read(&self.users.database)).await?;
        let source = match saved {
            Some(_) => ConnectionSource::Console,
            None if console.is_overridden() => ConnectionSource::Environment,
            None => ConnectionSource::None,
        };
        let is_service = caller.authenticated()?.user_id.uuid().is_nil();
        Ok(EmailConnection {
            status: ConnectionStatus {
                source,
                unreadable: self.follower.mailer.is_suspended(),
                disconnecting: false,
                saved_at: saved.as_ref().map(|saved| saved.saved_at),
            },
            editable: console.allowed.check_editable().is_ok(),
            shop_url: console.environment.get(SHOP_URL).map(str::to_owned),
            backend_url: console.environment.get(BACKEND_URL).map(str::to_owned),
            sealed: saved.filter(|_| is_service).map(|saved| saved.sealed),
        })
    }

    async fn connect_email(&self, caller: &Caller, input: ConnectEmail) -> Result<ConnectionStatus, Error> {
        let console = &self.follower.console;
        if console.is_overridden() {
            return Err(set_in_environment());
        }
        let variables = model::variables(&input, &console.environment)?;
        let admin = self.confirm(caller, input.password).await?;
        if let Err(reply) = console.parse(&variables).await?.check_sender(&admin.email).await {
            // A server may quote the login that it rejects.
            return Err(failed(input.smtp_password.iter().fold(reply, |reply, it| reply.replace(it.reveal(), "…"))));
        }
        let sealed = console.keyring.seal(&SEALED, NAME, &serde_json::to_vec(&variables).map_err(Error::internal)?)?;
        let actor = caller.actor()?;
        let saved = self.users.database.write(move |tx| {
            Box::pin(async move {
                repository::save(tx, NAME, &sealed).await?;
                record(tx, actor, SAVE, NAME).await
            })
        });
        saved.await?;
        Ok(self.email_connection(caller).await?.status)
    }

    async fn disconnect_email(&self, caller: &Caller, input: Confirmation) -> Result<ConnectionStatus, Error> {
        self.confirm(caller, input.password).await?;
        let (actor, is_overridden) = (caller.actor()?, self.follower.console.is_overridden());
        let deleted = self.users.database.write(move |tx| {
            Box::pin(async move {
                if repository::delete(tx, NAME).await? {
                    return record(tx, actor, REMOVE, NAME).await;
                }
                if is_overridden { Err(set_in_environment()) } else { Ok(()) }
            })
        });
        deleted.await?;
        Ok(self.email_connection(caller).await?.status)
    }
}

pub(crate) async fn record(tx: &Transaction, actor: String, action: Action, name: &str) -> Result<(), Error> {
    let operator = Operator { actor, reason: Some(name.to_owned()) };
    Ok(operator.record(tx, action, Subject::new(Uuid::nil())).await?)
}
