//! Implementation of [`SetupApi`].

use domain::{Language, UserId};
use service::idempotency::{self, Operation};
use service::{Caller, Error, Role, async_methods, validate};
use shop_settings::Shop;
use users_client::setup::{EmailPreview, FirstAdmin, PreviewEmail, SetupApi, SetupStatus, TestEmail};
use users_client::{LoginAnswer, Register, UsersClient};

use super::{Setup, repository};
use crate::accounts::{DEMO_LOGINS, LOCKED_HASH};
use crate::demo_admin::revoke_grants;
use crate::erasure::close;
use crate::handlers::not_found;
use crate::model::{self, Attempt};
use crate::repository::{self as accounts, Limit, roles};
use crate::resets;
use crate::sessions::{RefreshToken, token_hash};

/// Test emails of the whole shop. Anybody may be the admin of a public demo.
const TEST_EMAILS: Limit = Limit { failures: 20, window: resets::WINDOW };

fn invalid_link() -> Error {
    Error::unprocessable(
        "invalid_setup_token",
        "this setup link is invalid, has expired or was used; run `prost users setup-link` for a new one",
    )
}

fn admin_exists() -> Error {
    Error::conflict("admin_exists", "the shop already has an admin of its own; log in with that account")
}

fn own_admin_required() -> Error {
    Error::conflict("own_admin_required", "this would close the demo admin; first log in as an admin of your own")
}

#[async_methods]
impl SetupApi for Setup {
    async fn create_first_admin(&self, caller: &Caller, input: FirstAdmin) -> Result<LoginAnswer, Error> {
        let users = &self.users;
        let operation = Operation::new(UsersClient::CREATE_FIRST_ADMIN, caller, None, &input)?;
        let FirstAdmin { token, email, username, password } = input;
        let account = model::new_account(Register { email, username, password, language: None })?;
        let link = token.as_ref().map(token_hash);
        if link.is_none() && !caller.is_admin() {
            return Err(invalid_link());
        }
        let hash = users.hasher.hash(caller.address, account.password.clone()).await?;
        let demo = users.demo_logins(caller.address).await?;
        let id = UserId::new();
        let session = RefreshToken::of_registration(&users.keys, id).stored(users.config.refresh_lifetime);
        let user = idempotency::write(&users.database, operation, move |tx| {
            Box::pin(async move {
                // First, for its lock: of two concurrent requests, the second finds the first one's admin.
                let is_valid = repository::use_link(tx, link.as_deref()).await?;
                if !is_valid || repository::has_admin_besides(tx, &demo).await? {
                    return Err(if link.is_some() { invalid_link() } else { admin_exists() });
                }
                accounts::insert(tx, id, &account.email, &account.username, &hash, &session).await?;
                roles::set_role(tx, id, Role::Admin).await?.ok_or_else(not_found)
            })
        })
        .await?;
        let (refresh, signed_at) = (RefreshToken::of_registration(&users.keys, user.id), user.updated_at);
        users.session(user, refresh, signed_at)
    }

    async fn last_known_shop(&self, _: &Caller) -> Result<Shop, Error> {
        Ok(self.users.config.shop.get().without_password())
    }

    async fn setup_status(&self, caller: &Caller) -> Result<SetupStatus, Error> {
        let id = caller.authenticated()?.user_id;
        let demo = self.users.demo_logins(caller.address).await?;
        let [customer, admin] = DEMO_LOGINS;
        let (customer, admin) = (self.users.demo_account(customer).await?, self.users.demo_account(admin).await?);
        let db = self.users.database.read().await?;
        Ok(SetupStatus {
            was_demo: customer.is_some() || admin.is_some() || repository::mode(&db).await?.demo_removed,
            demo_admin_id: admin
                .filter(|admin| demo.contains(&admin.user.id) || admin.password_hash == LOCKED_HASH)
                .map(|admin| admin.user.id),
            has_backups: Some(crate::backups::are_scheduled(&db).await?),
            sends_email: self.mailer.is_enabled(),
            has_demo_logins: !demo.is_empty(),
            has_own_admin: repository::has_admin_besides(&db, &demo).await?,
            caller_is_demo: demo.contains(&id),
        })
    }

    async fn remove_demo_logins(&self, caller: &Caller) -> Result<(), Error> {
        let by = caller.authenticated()?.user_id;
        let demo = self.users.demo_logins(caller.address).await?;
        let caller = caller.clone();
        let removal = self.users.database.write(move |tx| {
            Box::pin(async move {
                if demo.contains(&by) || !(demo.is_empty() || repository::has_admin_besides(tx, &demo).await?) {
                    return Err(own_admin_required());
                }
                repository::mark_demo_removed(tx).await?;
                for id in demo {
                    // A concurrent removal, which the statement above waited for, may have closed it.
                    if accounts::find(tx, id).await?.is_some() {
                        revoke_grants(tx, id).await?;
                        close(tx, &caller, id, Language::default()).await?;
                    }
                }
                Ok(())
            })
        });
        removal.await
    }

    async fn send_test_email(&self, caller: &Caller) -> Result<TestEmail, Error> {
        let recipient = self.test_recipient(caller).await?;
        let failure =
            self.mailer.send_now(&recipient, "Test email from your shop", "Your shop can send email.\n").await.err();
        Ok(TestEmail { recipient, failure })
    }

    async fn preview_email(&self, caller: &Caller, input: PreviewEmail) -> Result<EmailPreview, Error> {
        let PreviewEmail { wording, send } = input;
        validate(&wording)?;
        let (mailer, templates) = (self.mailer.clone(), self.templates.clone());
        let rendered = tokio::task::spawn_blocking(move || mailer.preview(&templates, &wording)).await;
        let is_off = || Error::invalid("template", "invalid", "an empty file in MAIL_TEMPLATES turns this email off");
        let mail::Preview { subject, text, html } =
            rendered.map_err(Error::internal)?.map_err(Error::internal)?.ok_or_else(is_off)?;
        if send {
            let (to, subject) = (self.test_recipient(caller).await?, format!("[Test] {subject}"));
            let sent = self.mailer.send_parts(&to, &subject, &text, Some(&html)).await;
            sent.map_err(|cause| Error::conflict("mail_connection_failed", cause))?;
        }
        Ok(EmailPreview { subject, text, html })
    }
}

impl Setup {
    /// Counts a test email against the limit, and returns the caller's address.
    async fn test_recipient(&self, caller: &Caller) -> Result<String, Error> {
        if !self.mailer.is_enabled() {
            return Err(resets::email_disabled());
        }
        let id = caller.user()?.user_id;
        let counted = self.users.database.write(move |tx| {
            Box::pin(async move {
                if let Some(after) = accounts::fail(tx, &Attempt::new("test emails", None), TEST_EMAILS).await? {
                    return Err(Error::too_many_requests("too many test emails; please try again later", after));
                }
                accounts::find(tx, id).await?.ok_or_else(not_found)
            })
        });
        Ok(counted.await?.email)
    }
}
